//! Takes the here-documents out of a script. The tokenizer of `brush-parser` 0.4 garbles a
//! substitution that shares a line with one, as in `cat <<EOF | kubectl apply -n ${NS} -f -`.

use crate::error::{Result, Stop};
use brush_parser::{TokenizerError, TokenizerOptions, uncached_tokenize_str, unquote_str};

/// Starts the placeholder word for a here-document. The index of the document follows.
pub(crate) const DOCUMENT: char = '\u{1}';
/// The placeholder for the shift operator `<<` in arithmetic, so that the tokenizer does not take
/// it for the start of a here-document.
pub(crate) const SHIFT: &str = "\u{2}";

#[derive(Clone)]
pub(crate) struct Document {
    pub(crate) body: String,
    /// Whether its delimiter is quoted, so that nothing in it is expanded.
    pub(crate) is_literal: bool,
}

pub(crate) enum Extracted {
    /// The script, in which each here-document is replaced by `<<<`, [`DOCUMENT`] and its index.
    Script(String),
    /// A document has not reached this delimiter yet.
    Unterminated(String),
}

/// Moves the here-documents of `script` to `documents`, and returns the remaining script. `check`
/// is called with each text that is about to be tokenized, and can reject it.
pub(crate) fn extract(
    script: &str,
    documents: &mut Vec<Document>,
    check: impl Fn(&str) -> Result,
) -> Result<Extracted> {
    if script.contains("<\\\n") {
        return Err(Stop::unsupported("a line break after <"));
    }
    let (mut done, mut rest) = (String::new(), script.to_owned());
    while let Some((before, after)) = rest.split_once("<<") {
        done += before;
        check(&done)?;
        // A quote opens only where an operator could stand.
        let probe = uncached_tokenize_str(&format!("{done}'"), &TokenizerOptions::default());
        let is_operator = matches!(
            probe,
            Err(TokenizerError::UnterminatedSingleQuote(_)
                | TokenizerError::UnterminatedAnsiCQuote(_))
        );
        let (replacement, tail) = match after.strip_prefix('<') {
            _ if !is_operator => ("<".into(), format!("<{after}")),
            Some(after) => ("<<<".into(), after.into()),
            None if is_in_arithmetic(&done) => (SHIFT.into(), after.into()),
            None => match take_document(after) {
                Ok((document, tail)) => {
                    documents.push(document);
                    (format!("<<<{DOCUMENT}{} ", documents.len() - 1), tail)
                }
                Err(delimiter) if delimiter.is_empty() => {
                    return Err(Stop::failed("syntax error: unexpected newline"));
                }
                Err(delimiter) => return Ok(Extracted::Unterminated(delimiter)),
            },
        };
        done.push_str(&replacement);
        rest = tail;
    }
    Ok(Extracted::Script(done + &rest))
}

fn is_in_arithmetic(before: &str) -> bool {
    let line = before.rsplit('\n').next().unwrap_or_default();
    line.rsplit_once("((")
        .is_some_and(|(_, open)| open.matches('(').count() + 2 > open.matches(')').count())
}

/// Splits what follows `<<` into the document and the rest of the script, or returns the delimiter
/// if the document does not end.
fn take_document(text: &str) -> std::result::Result<(Document, String), String> {
    let strips_tabs = text.starts_with('-');
    let text = text[strips_tabs.into()..].trim_start_matches([' ', '\t']);
    let mut is_quoted = false;
    let ends_word = |character: char| {
        is_quoted ^= "'\"".contains(character);
        character == '\n' || (!is_quoted && " \t;&|<>()".contains(character))
    };
    let (word, text) = text.split_at(text.find(ends_word).unwrap_or(text.len()));
    let delimiter = unquote_str(word);
    let mut lines = text.split_inclusive('\n');
    let mut command = String::new();
    for line in lines.by_ref() {
        command += line;
        if !line.ends_with("\\\n") {
            break;
        }
    }
    let mut body = String::new();
    while let Some(line) = lines.next() {
        let line = if strips_tabs {
            line.trim_start_matches('\t')
        } else {
            line
        };
        if !word.is_empty() && line.trim_end_matches('\n') == delimiter {
            let is_literal = word != delimiter;
            command.extend(lines);
            return Ok((Document { body, is_literal }, command));
        }
        body += line;
    }
    Err(delimiter)
}
