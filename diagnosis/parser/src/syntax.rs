//! The text formats of the input: lines, prompts, timestamps, YAML and JSON.

pub(crate) mod document;
pub(crate) mod large_list;
pub(crate) mod lines;
mod list_item;
pub(crate) mod prompt;
pub(crate) mod time;
pub(crate) mod wrap;
pub(crate) mod yaml;

pub(crate) use tsunagu_manifests::tree;
