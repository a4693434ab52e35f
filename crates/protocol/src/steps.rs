//! The encoding of a session's inputs, in links and in saved work.
//!
//! It is the [packed](packing) JSON `[[[START, INPUT], …], END, POSITION]`. Every release must be
//! able to decode it, and `tests/stored` has samples.

use crate::{Input, SESSION_INPUTS, packing};
use serde_json::json;

/// The inputs of a session, without their results. Times are in simulated milliseconds.
#[derive(Clone, Debug, PartialEq)]
pub struct Steps {
    /// Each input and the time at which it started, including those that are undone.
    pub inputs: Vec<(u64, Input)>,
    /// The time after the last input.
    pub end: u64,
    /// The number of inputs that are not undone.
    pub position: usize,
}

impl Steps {
    /// Returns the steps in characters that are safe in a URL.
    #[must_use]
    pub fn encode(&self) -> String {
        let inputs = self.inputs.iter().map(|(start, input)| match input {
            // Every release reads the fields by position. One that does not know their names would
            // replace the commands in a storage that it shares with this release.
            Input::Save { name, text } => json!([start, {"Save": [name, text]}]),
            _ => json!([start, input]),
        });
        packing::pack(&json!([Vec::from_iter(inputs), self.end, self.position]).to_string())
    }

    /// Returns `None` if the text is damaged, or has more inputs than a session can.
    #[must_use]
    pub fn decode(code: &str) -> Option<Steps> {
        let (inputs, end, position): (Vec<_>, _, _) =
            serde_json::from_str(&packing::unpack(code)?).ok()?;
        (inputs.len() <= SESSION_INPUTS).then_some(Steps {
            inputs,
            end,
            position,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{FILE_BYTES, SESSION_BYTES};

    fn steps(inputs: Vec<Input>) -> Steps {
        Steps {
            position: inputs.len(),
            inputs: inputs.into_iter().map(|input| (1, input)).collect(),
            end: 2,
        }
    }

    #[test]
    fn a_saved_file_is_written_as_the_first_release_reads_it() {
        let (name, text) = ("a".into(), "b".into());
        let json = packing::unpack(&steps(vec![Input::Save { name, text }]).encode());
        assert_eq!(json.as_deref(), Some(r#"[[[1,{"Save":["a","b"]}]],2,1]"#));
    }

    #[test]
    fn the_largest_session_can_be_decoded() {
        let input = Input::Run("\u{1}".repeat(FILE_BYTES));
        let largest = steps(vec![input; SESSION_BYTES.div_ceil(FILE_BYTES) + 1]);
        assert!(Steps::decode(&largest.encode()) == Some(largest));
    }

    #[test]
    fn damaged_steps_and_too_many_inputs_are_refused() {
        let code = steps(vec![Input::Interrupt; SESSION_INPUTS]).encode();
        assert!(Steps::decode(&code).is_some());
        assert_eq!(Steps::decode(&code[..code.len() - 4]), None);
        let code = steps(vec![Input::Interrupt; SESSION_INPUTS + 1]).encode();
        assert_eq!(Steps::decode(&code), None);
    }
}
