//! Takes commands as web pages give them: after a prompt, in a Markdown fence, or with special
//! spaces.
//!
//! Only the lines that a prompt reads are changed, and only outside quotes. A smart quote or a dash
//! could be meant, so it is typed as it is, and a note names it.

mod quoting;

use super::Terminal;
use crate::Status;
use quoting::Quoting;
use tsunagu_i18n::{Text, localized};
use tsunagu_manifests::prompt;

const SMART_QUOTES: &str = "“”„＂‘’＇";
const DASHES: &str = "‐‑‒–—―−－ー";
/// The byte order mark, the zero-width space and the word joiner.
const INVISIBLE: [char; 3] = ['\u{feff}', '\u{200b}', '\u{2060}'];

/// What has been found in the lines of one input so far.
#[derive(Default)]
pub(super) struct Paste<'t> {
    text: &'t str,
    /// Set once a line has had a prompt, which makes the text a transcript. It says whether that
    /// line went to a remote shell, because a page may leave out the prompts of one that it enters.
    transcript: Option<bool>,
    has_skipped_output: bool,
    /// Whether a comment looks like a command after the prompt of root.
    has_root_prompt: bool,
    /// Whether a command follows the last such comment.
    has_command: bool,
    is_yaml: bool,
    smart_quote: Option<char>,
    /// A smart quote inside a quote that is still open, which it was probably meant to close.
    closing_quote: Option<char>,
    dash: Option<char>,
}

impl<'t> Paste<'t> {
    pub(super) fn new(text: &'t str) -> Paste<'t> {
        Paste {
            text,
            ..Paste::default()
        }
    }

    /// Returns whether a line is more than spaces or a fence.
    pub(super) fn has_content(line: &str) -> bool {
        !line.trim().is_empty() && !is_fence(line)
    }

    /// Returns what to type for the next line, or `None` if it is not meant for the terminal.
    pub(super) fn tidy(&mut self, line: &str, terminal: &Terminal) -> Option<String> {
        let continued = line
            .strip_prefix("> ")
            .or(line.strip_prefix('>').filter(|rest| rest.trim().is_empty()));
        match terminal.foreground().group.typed_command() {
            Some(("", _)) => {
                let command = self.command_in(line, terminal.is_remote())?;
                Some(self.tidy_words(command, Quoting::default()))
            }
            // The lines of a here-document have prompts only if its last line has one.
            Some((_, Some(delimiter))) => {
                let continued = continued.filter(|_| {
                    self.text
                        .lines()
                        .any(|line| line.strip_prefix("> ") == Some(delimiter))
                });
                Some(continued.unwrap_or(line).into())
            }
            Some((earlier, None)) => {
                let line = continued
                    .filter(|_| self.transcript.is_some())
                    .unwrap_or(line);
                if line.is_ascii() && !is_fence(line) && self.closing_quote.is_none() {
                    return Some(line.into());
                }
                let quoting = Quoting::after(earlier);
                (!quoting.is_bare() || !is_fence(line)).then(|| self.tidy_words(line, quoting))
            }
            // The client of a database has quoting rules of its own.
            None => (!terminal.is_at_prompt() || !is_fence(line)).then(|| line.into()),
        }
    }

    /// Removes the Markdown and the prompt from the first line of a command.
    fn command_in<'l>(&mut self, line: &'l str, is_remote: bool) -> Option<&'l str> {
        let bare = line.trim_start_matches(|c: char| c.is_whitespace() || INVISIBLE.contains(&c));
        if is_fence(bare) {
            // The next block need not be a transcript.
            self.transcript = None;
            return None;
        }
        let bare = inline_code(bare).unwrap_or(bare);
        let prompted = prompt::strip(bare);
        if let Some(comment) = bare.strip_prefix('#') {
            let first = comment.split_whitespace().next().unwrap_or_default();
            let mut programs = tsunagu_shell::utilities().chain(["kubectl", "k", "helm"]);
            if programs.any(|program| program == first) {
                (self.has_root_prompt, self.has_command) = (true, false);
            }
        } else if prompted.is_some() {
            self.transcript = Some(is_remote);
            self.has_command = true;
        } else if self
            .transcript
            .is_some_and(|was_remote| was_remote || !is_remote)
        {
            self.has_skipped_output |= !bare.is_empty();
            return None;
        } else {
            self.is_yaml |= bare.starts_with("apiVersion:") || bare.starts_with("kind:");
            self.has_command |= !bare.is_empty();
        }
        let command = prompted.unwrap_or(bare);
        let is_only_indented = line.trim_start_matches([' ', '\t']) == command;
        Some(if is_only_indented { line } else { command })
    }

    /// Replaces the special spaces between words, and looks for smart quotes and dashes.
    fn tidy_words(&mut self, line: &str, mut quoting: Quoting) -> String {
        let mut tidy = String::new();
        for mut c in line.chars() {
            if !quoting.is_bare() {
                self.closing_quote = SMART_QUOTES.contains(c).then_some(c).or(self.closing_quote);
            } else if INVISIBLE.contains(&c) {
                continue;
            } else if SMART_QUOTES.contains(c) {
                self.smart_quote.get_or_insert(c);
            } else if DASHES.contains(c) && tidy.trim_end_matches('-').ends_with(' ') {
                self.dash.get_or_insert(c);
            } else if c.is_whitespace() && !c.is_ascii() {
                c = ' ';
            }
            tidy.push(c);
            quoting.advance(c);
            self.closing_quote.take_if(|_| !quoting.is_in_quotes());
        }
        tidy
    }

    /// Says why the result may not be the one that the page promised.
    pub(super) fn notes(&self, terminal: &Terminal, status: Status) -> Vec<Text> {
        let quote = self.smart_quote.or(self.closing_quote).map(|quote| localized!(
            "{quote} はスマートクォートで、シェルの引用符ではない。\" か ' を入力しよう。",
            "{quote} is a smart quote, which the shell does not take for a quote. Type \" or ' instead."
        ));
        let dash = self.dash.map(|dash| {
            localized!(
                "{dash} はダッシュで、ハイフンではない。オプションなら - か -- を入力しよう。",
                "{dash} is a dash, not a hyphen. For an option, type - or -- instead."
            )
        });
        let output = self.has_skipped_output.then(|| {
            localized!(
                "プロンプトのない行は出力とみなし、実行していない。",
                "The lines without a prompt were taken for output, and were not run."
            )
        });
        let has_worked = self.has_command && status != Status::NotSimulated;
        let comment = (self.has_root_prompt && !has_worked).then(|| localized!(
            "# で始まる行はコメントになる。# が root のプロンプトなら、# と出力を除いて実行しよう。",
            "A line that starts with # is a comment. If that is root's prompt, run the command without it and without its output."
        ));
        let yaml = self.is_yaml.then(|| {
            localized!(
                "これはコマンドではなく YAML だ。エディターの新しいファイルに貼り付けよう。",
                "This is YAML, not a command. Paste it into a new file in the editor."
            )
        });
        let delimiter = terminal
            .foreground()
            .group
            .typed_command()
            .and_then(|(_, it)| it);
        let delimiter = delimiter.filter(|it| self.text.lines().any(|line| line.trim() == *it));
        let document = delimiter.map(|delimiter| {
            localized!(
                "ヒアドキュメントを終えるには、前後に空白のない {delimiter} だけの行が必要だ。",
                "The here-document ends only at a line with {delimiter} and no spaces around it."
            )
        });
        [quote, dash, output, comment, yaml, document]
            .into_iter()
            .flatten()
            .collect()
    }
}

/// Returns whether a line opens or closes a code block in Markdown.
fn is_fence(line: &str) -> bool {
    let line = line.trim();
    let is_backticks = line.starts_with("```") && !line.trim_start_matches('`').contains('`');
    is_backticks || line.starts_with("~~~")
}

/// Returns the code in a line that is one code span of Markdown.
fn inline_code(line: &str) -> Option<&str> {
    let code = line.trim_end().strip_circumfix("`", "`")?.trim_matches('`');
    (!code.contains('`')).then_some(code)
}
