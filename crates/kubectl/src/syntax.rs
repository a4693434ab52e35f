//! The text formats of the input: lines, prompts, timestamps, YAML and JSON.

pub(crate) mod document;
pub(crate) mod lines;
pub(crate) mod prompt;
pub(crate) mod time;
pub(crate) mod tree;
pub(crate) mod yaml;
