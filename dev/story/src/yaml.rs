//! YAML and JSON input with source locations.
//!
//! [`parse`] reads a file into a tree of [`YamlNode`]s with `serde-saphyr`, and [`from_node`]
//! deserializes a type from that tree. The intermediate tree is needed because the types depend on
//! the story's `model` field, and because reports quote each step as it was written.

mod de;
mod node;
mod parse;

pub(crate) use de::{Spanned, from_node};
pub(crate) use node::YamlNode;
pub(crate) use parse::parse;
