//! The replies of Redis, and how `redis-cli` prints them.
//!
//! Not modeled: nested arrays, and the types of RESP3.

pub(super) enum Reply {
    Status(&'static str),
    /// It starts with a code, such as `ERR`.
    Error(String),
    Integer(i64),
    /// A string, or `None` for nil.
    Bulk(Option<String>),
    /// Each element is a string, or `None` for nil.
    Array(Vec<Option<String>>),
    /// The server has closed the connection. Nothing is printed for it.
    Closed,
}

impl Reply {
    pub(super) const OK: Reply = Reply::Status("OK");

    pub(super) fn error(text: &str) -> Reply {
        Reply::Error(text.into())
    }

    pub(super) fn count(count: usize) -> Reply {
        Reply::Integer(count as i64)
    }

    /// Returns the text for a pipe, which has only the values.
    pub(super) fn into_raw(self) -> String {
        match self {
            Reply::Status(text) => text.into(),
            Reply::Error(text) => text + "\n",
            Reply::Integer(number) => number.to_string(),
            Reply::Bulk(value) => value.unwrap_or_default(),
            Reply::Array(values) => {
                let lines: Vec<String> =
                    values.into_iter().map(Option::unwrap_or_default).collect();
                lines.join("\n")
            }
            Reply::Closed => String::new(),
        }
    }

    /// Returns the text for a terminal, which shows the types too.
    pub(super) fn into_annotated(self) -> String {
        match self {
            Reply::Status(text) => text.into(),
            Reply::Error(text) => format!("(error) {text}"),
            Reply::Integer(number) => format!("(integer) {number}"),
            Reply::Bulk(value) => quoted(value),
            Reply::Array(values) if values.is_empty() => "(empty array)".into(),
            Reply::Array(values) => {
                let digits = values.len().to_string().len();
                let lines: Vec<String> = (1..)
                    .zip(values)
                    .map(|(number, value)| format!("{number:digits$}) {}", quoted(value)))
                    .collect();
                lines.join("\n")
            }
            Reply::Closed => String::new(),
        }
    }
}

fn quoted(value: Option<String>) -> String {
    match value {
        // Redis escapes as Rust does, except for single quotes.
        Some(text) => format!("\"{}\"", text.as_bytes().escape_ascii()).replace("\\'", "'"),
        None => "(nil)".into(),
    }
}
