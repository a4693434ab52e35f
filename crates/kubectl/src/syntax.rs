//! The text formats of the input. Nothing here knows about Kubernetes objects.

pub(crate) mod document;
pub(crate) mod lines;
pub(crate) mod prompt;
pub(crate) mod time;
pub(crate) mod tree;
pub(crate) mod yaml;
