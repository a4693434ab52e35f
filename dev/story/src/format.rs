//! The parts of the file format that all models share.

mod document;
mod names;
mod values;

pub(crate) use document::{Document, ShortText, Step};
pub(crate) use names::Names;
pub(crate) use values::{
    Duration, Gibibytes, Keyword, Name, NameOrEmpty, NameRef, Quantity, Set, Text, Vocabulary,
    Zone, vocabulary,
};
