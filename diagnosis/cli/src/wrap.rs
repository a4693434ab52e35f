//! Wraps text to the width of the terminal without breaking a command.

use crate::style::VERBATIM;
use console::{Term, measure_text_width, strip_ansi_codes};
use textwrap::core::Word;
use textwrap::{Options, WordSeparator, WordSplitter};

/// A narrower terminal is treated as this wide, so that indented text has some room.
const MIN_WIDTH: usize = 40;
/// The program names that mark the start of a command inside a sentence. Any word that ends in
/// `ctl` or `adm` also counts as a program name.
const PROGRAMS: [&str; 18] = [
    "aws",
    "az",
    "ceph",
    "chmod",
    "chown",
    "etcdutl",
    "gcloud",
    "helm",
    "linstor",
    "microk8s",
    "minikube",
    "modprobe",
    "openstack",
    "rbd",
    "tsunagu",
    "velero",
    "zfs",
    "zpool",
];
/// The words that end an unquoted command inside a sentence.
const CONNECTIVES: [&str; 16] = [
    "after", "and", "as", "before", "first", "for", "if", "in", "is", "on", "or", "that", "the",
    "this", "to", "with",
];

/// Returns the width of a stream in columns: `$COLUMNS`, or else the width of the terminal. Returns
/// `None` if the output is piped and `$COLUMNS` is not set, in which case it is not wrapped.
pub(crate) fn width_of(stream: &Term) -> Option<usize> {
    let columns = std::env::var("COLUMNS")
        .ok()
        .and_then(|text| text.parse().ok());
    let width = columns.or_else(|| Some(stream.size_checked()?.1.into()));
    width
        .filter(|&width| width > 0)
        .map(|width: usize| width.max(MIN_WIDTH))
}

/// Wraps text for standard output.
pub(crate) fn for_stdout(text: &str) -> String {
    wrap(text, width_of(&Term::stdout()))
}

/// Wraps each line to `width` columns, with a hanging indent. A line in the [`VERBATIM`] style is
/// left alone, and so is a command inside a sentence, even if it does not fit.
pub(crate) fn wrap(text: &str, width: Option<usize>) -> String {
    let Some(width) = width else {
        return text.into();
    };
    let verbatim = VERBATIM.to_string();
    let wrap_line = |line: &str| {
        if line.contains(&verbatim) || measure_text_width(line) <= width {
            return line.to_owned();
        }
        let indent = " ".repeat(hanging_indent(&strip_ansi_codes(line), width));
        let content = line.trim_start();
        let options = Options::new(width)
            .initial_indent(&line[..line.len() - content.len()])
            .subsequent_indent(&indent)
            .break_words(false)
            .word_splitter(WordSplitter::NoHyphenation)
            .word_separator(WordSeparator::Custom(find_words));
        textwrap::fill(content, options)
    };
    text.split('\n')
        .map(wrap_line)
        .collect::<Vec<_>>()
        .join("\n")
}

/// Returns whether the last column of a table starts early enough for its text to wrap inside it.
pub(crate) fn can_hang_at(column: usize, width: usize) -> bool {
    column <= width / 2
}

/// Returns the indentation for the continuation of a wrapped line. It aligns with the last column
/// of a table row, with the text after a list marker, or else with the start of the line.
fn hanging_indent(line: &str, width: usize) -> usize {
    let content = line.trim_start();
    let column_of = |rest: &str| measure_text_width(&line[..line.len() - rest.len()]);
    let last_column = content.rsplit_once("  ").map(|(_, rest)| column_of(rest));
    let after_marker = content.split_once(' ').filter(|(marker, _)| {
        let is_number = marker
            .strip_suffix('.')
            .is_some_and(|digits| digits.parse::<u8>().is_ok());
        is_number || ["-", "!", "?", "✓", "✗"].contains(marker)
    });
    last_column
        .filter(|&column| can_hang_at(column, width))
        .unwrap_or_else(|| column_of(after_marker.map_or(content, |(_, rest)| rest)))
}

/// Splits a line where it may be broken: at spaces and between Japanese characters, but not inside
/// a name, a quotation or a command.
fn find_words(line: &str) -> Box<dyn Iterator<Item = Word<'_>> + '_> {
    let mut words = Vec::new();
    // The start of the text that is not in `words` yet, and the last possible break.
    let (mut start, mut previous_break) = (0, 0);
    let mut commands = CommandTracker::default();
    for (end, _) in unicode_linebreak::linebreaks(line) {
        let (before, after) = line.split_at(end);
        // Unicode also allows a break after `-` and `/`, which are part of many names.
        let is_between_words = after.is_empty()
            || before.ends_with(' ')
            || before.ends_with(is_break_opportunity)
            || after.starts_with(is_break_opportunity);
        if !is_between_words {
            continue;
        }
        let word = strip_ansi_codes(line[previous_break..end].trim_end());
        let next = after.split(' ').next().unwrap_or_default();
        previous_break = end;

        let is_in_command = commands.advance(&word, next);
        let is_quoted = ['"', '`']
            .into_iter()
            .any(|quote| line[start..end].matches(quote).count() % 2 == 1 && after.contains(quote));
        let precedes_option = next.starts_with('-') && next.len() > 1 && word.is_ascii();
        if after.is_empty() || !(is_in_command || is_quoted || precedes_option) {
            words.push(Word::from(&line[start..end]));
            start = end;
        }
    }
    Box::new(words.into_iter())
}

/// Returns whether a line may break next to a character without a space, as in Japanese. All
/// non-ASCII characters are treated this way.
fn is_break_opportunity(character: char) -> bool {
    !character.is_ascii()
}

/// Finds the unquoted commands in a sentence, word by word. A command starts at the name of a
/// program or after the word "run", and ends at punctuation, a connective or Japanese text.
#[derive(Default)]
struct CommandTracker {
    is_in_command: bool,
    follows_run: bool,
}

impl CommandTracker {
    /// Advances past `word`. Returns whether it belongs to a command that includes `next`.
    fn advance(&mut self, word: &str, next: &str) -> bool {
        let name = word.trim_start_matches(|character: char| !character.is_alphanumeric());
        let is_program = PROGRAMS.contains(&name) || name.ends_with("ctl") || name.ends_with("adm");
        let starts = is_program || (self.follows_run && !CONNECTIVES.contains(&name));
        let ends = !name.is_ascii()
            || word.ends_with([',', '.', ';', ':', ')', '"', '`'])
            || next.starts_with(is_break_opportunity)
            || CONNECTIVES.contains(&next);
        self.is_in_command = (self.is_in_command || starts) && !ends;
        self.follows_run = word.trim_end_matches(':').eq_ignore_ascii_case("run");
        self.is_in_command
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::style::BOLD;

    #[test]
    fn list_items_have_a_hanging_indent_and_names_stay_whole() {
        let text =
            format!("  1. {BOLD}Pod{BOLD:#} web-6d4ff5896c-wsr49 uses pvc/data-web-0 on node-a.");
        assert_eq!(
            strip_ansi_codes(&wrap(&text, Some(40))),
            "  1. Pod web-6d4ff5896c-wsr49 uses\n     pvc/data-web-0 on node-a."
        );
    }

    #[test]
    fn commands_are_never_broken() {
        let command = "kubectl get pvc,pv -n shop --context production";
        let sentences = [
            format!("Caution: Run \"{command}\" first to check for Terminating PVCs."),
            format!("Compare it with {command}, and then repeat that."),
            format!("先に {command} を実行して、削除中の PVC がないか確認してください。"),
            format!("先に「{command}」を実行して、削除中の PVC がないか確認してください。"),
            format!("    {VERBATIM}{command} | grep a or b{VERBATIM:#}"),
        ];
        for width in 20..80 {
            for sentence in &sentences {
                let wrapped = wrap(sentence, Some(width));
                assert!(wrapped.contains(command), "{wrapped}");
            }
            let wrapped = wrap(
                "On the node, run mount --make-rshared / and retry.",
                Some(width),
            );
            assert!(wrapped.contains("mount --make-rshared /"), "{wrapped}");
        }
    }

    #[test]
    fn japanese_is_wrapped_by_display_width() {
        let text = "ボリュームは少し前まで、別のノードにアタッチされていました。".repeat(3);
        let wrapped = wrap(&text, Some(40));
        assert_eq!(wrapped.replace('\n', ""), text);
        for line in wrapped.lines() {
            assert!(
                measure_text_width(line) <= 40 && !line.starts_with(['。', '、']),
                "{line}"
            );
        }
    }
}
