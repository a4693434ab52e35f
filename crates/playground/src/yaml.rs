//! Reads and writes files with one YAML document.

use serde::de::DeserializeOwned;
use serde_path_to_error::{Path, Segment};
use tsunagu_manifests::{FieldPath, json};

/// Parses a document. An error has the line and the reason.
pub(crate) fn parse<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    let mut documents = json::parse(text)?;
    let (Some(mut document), None) = (documents.pop(), documents.pop()) else {
        return Err("expected one YAML document".into());
    };
    serde_path_to_error::deserialize(document.value.take()).map_err(|error| {
        let line = document.line_of(&field_path(error.path()));
        format!("line {line}: {}", error.inner())
    })
}

/// Parses one of this crate's own files, and panics if it is not valid.
pub(crate) fn built_in<T: DeserializeOwned>(text: &str) -> T {
    parse(text).expect("the file is valid")
}

/// Writes a document, without folding long lines.
pub(crate) fn print(value: &impl serde::Serialize) -> Result<String, String> {
    let options = serde_saphyr::ser_options! { folded_wrap_chars: usize::MAX };
    serde_saphyr::to_string_with_options(value, options).map_err(|error| error.to_string())
}

fn field_path(path: &Path) -> FieldPath {
    path.iter()
        .fold(FieldPath::default(), |parent, segment| match segment {
            Segment::Seq { index } => parent.index(*index),
            key => parent.key(&key.to_string()),
        })
}
