//! Finds the end of a statement, as the clients do before they send it.
//!
//! Source: PostgreSQL 16 `src/fe_utils/psqlscan.l`, and MySQL 8.4 `client/mysql.cc`.
//!
//! Not modeled: dollar quotes, nested comments, psql's variables, and MySQL's `DELIMITER`.

/// The input that a client has not sent yet.
#[derive(Clone)]
pub(crate) struct Buffer {
    rules: Rules,
    /// It never starts with white space, and has a space in place of a comment.
    statement: String,
    context: Context,
    /// How many are open. Only psql counts them.
    parentheses: usize,
}

/// The client whose rules for quotes and comments apply.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Rules {
    Psql,
    MySql,
}

/// A character that, outside quotes and comments, makes a client send the statement or run a
/// command of its own.
#[derive(PartialEq)]
pub(crate) enum Terminator {
    Semicolon,
    /// It starts a command of the client itself.
    Backslash,
}

/// What the end of the input so far is in.
#[derive(Clone, Copy, PartialEq)]
enum Context {
    Code,
    /// A string or a name, with its opening quote.
    Quoted(char),
    BlockComment,
}

impl Buffer {
    pub(crate) fn new(rules: Rules) -> Buffer {
        Buffer {
            rules,
            statement: String::new(),
            context: Context::Code,
            parentheses: 0,
        }
    }

    /// Takes text from the start of `input`, up to and including the next terminator, and returns
    /// the terminator. Returns `None` once `input` is used up.
    pub(crate) fn scan(&mut self, input: &mut &str) -> Option<Terminator> {
        while let Some(character) = input.chars().next() {
            if let Some(terminator) = self.terminator(character) {
                *input = &input[1..];
                return Some(terminator);
            }

            let (length, kept) = match self.scan_comment(character, input) {
                Some(length) => (length, " "),
                None => {
                    let length = self.scan_code(character, input);
                    (length, &input[..length])
                }
            };
            self.statement += if self.statement.is_empty() {
                kept.trim_start()
            } else {
                kept
            };
            *input = &input[length..];
        }
        None
    }

    /// Returns what is unfinished, as a prompt shows it: a quote, `*` for a comment, `(`, or `-`
    /// for a statement.
    pub(crate) fn unfinished(&self) -> Option<char> {
        match self.context {
            Context::Quoted(quote) => Some(quote),
            Context::BlockComment => Some('*'),
            Context::Code if self.parentheses > 0 => Some('('),
            Context::Code if !self.statement.is_empty() => Some('-'),
            Context::Code => None,
        }
    }

    /// Removes the statement, and returns it unless it is empty.
    pub(crate) fn take(&mut self) -> Option<String> {
        let statement = std::mem::take(&mut self.statement);
        self.clear();
        (!statement.is_empty()).then(|| statement.trim_end().into())
    }

    pub(crate) fn clear(&mut self) {
        *self = Buffer::new(self.rules);
    }

    fn terminator(&self, character: char) -> Option<Terminator> {
        match (self.context, character) {
            (Context::Code, ';') if self.parentheses == 0 => Some(Terminator::Semicolon),
            (Context::Code, '\\') => Some(Terminator::Backslash),
            _ => None,
        }
    }

    /// If `input`, which starts with `first`, starts in a comment, returns how many bytes to skip.
    fn scan_comment(&mut self, first: char, input: &str) -> Option<usize> {
        match self.context {
            Context::BlockComment if input.starts_with("*/") => {
                self.context = Context::Code;
                Some(2)
            }
            Context::BlockComment => Some(first.len_utf8()),
            // MySQL runs what is in `/*! */`.
            Context::Code if input.starts_with("/*") && !input.starts_with("/*!") => {
                self.context = Context::BlockComment;
                Some(2)
            }
            Context::Code if self.starts_line_comment(input) => {
                Some(input.find('\n').unwrap_or(input.len()))
            }
            Context::Code | Context::Quoted(_) => None,
        }
    }

    /// Tracks quotes and parentheses. Returns the length in bytes of `first`, with which `input`
    /// starts, or of the escape sequence that it begins.
    fn scan_code(&mut self, first: char, input: &str) -> usize {
        match (self.context, first) {
            (Context::Quoted('\'' | '"'), '\\') if self.rules == Rules::MySql => {
                return input.ceil_char_boundary(2);
            }
            (Context::Quoted(quote), _) if first == quote => self.context = Context::Code,
            (Context::Code, '\'' | '"' | '`') => self.context = Context::Quoted(first),
            (Context::Code, '(') if self.rules == Rules::Psql => self.parentheses += 1,
            (Context::Code, ')') => self.parentheses = self.parentheses.saturating_sub(1),
            _ => {}
        }
        first.len_utf8()
    }

    fn starts_line_comment(&self, text: &str) -> bool {
        match (self.rules, text.strip_prefix("--")) {
            (Rules::Psql, rest) => rest.is_some(),
            (Rules::MySql, Some(rest)) => rest.chars().next().is_none_or(char::is_whitespace),
            (Rules::MySql, None) => text.starts_with('#'),
        }
    }
}
