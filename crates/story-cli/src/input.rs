//! Finding and reading story files.

use std::fmt;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use tsunagu_story::{Error, Location, Story, limits};

/// An input that is unreadable or is not a valid story.
#[derive(Debug)]
pub(crate) struct InputError {
    pub(crate) file: String,
    /// `None` if the error concerns the whole file.
    pub(crate) location: Option<Location>,
    pub(crate) message: String,
}

impl InputError {
    pub(crate) fn new(file: impl Into<String>, message: impl fmt::Display) -> InputError {
        InputError {
            file: file.into(),
            location: None,
            message: message.to_string(),
        }
    }
}

impl From<Error> for InputError {
    fn from(error: Error) -> InputError {
        InputError {
            file: error.file,
            location: Some(error.location),
            message: error.message,
        }
    }
}

impl fmt::Display for InputError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.location {
            Some(location) => write!(f, "{}:{location}: {}", self.file, self.message),
            None => write!(f, "{}: {}", self.file, self.message),
        }
    }
}

/// Reads a story from a file, or from standard input if `path` is `-`.
pub(crate) fn read_story(path: &Path) -> Result<Story, InputError> {
    let (name, bytes) = if path.as_os_str() == "-" {
        ("<stdin>".to_owned(), read_limited(io::stdin().lock()))
    } else {
        (
            path.display().to_string(),
            File::open(path).and_then(read_limited),
        )
    };
    let bytes = bytes.map_err(|error| InputError::new(&name, error))?;
    Ok(Story::read(&name, &bytes)?)
}

/// Reads at most one byte more than the size limit, so that an endless pipe is rejected.
fn read_limited(reader: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    reader
        .take(limits::MAX_BYTES as u64 + 1)
        .read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Expands a directory to the story files below it. Any other path is returned unchanged.
pub(crate) fn expand(path: &Path) -> Result<Vec<PathBuf>, InputError> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let name = path.display().to_string();
    match tsunagu_story::files(path) {
        Ok(files) if files.is_empty() => {
            Err(InputError::new(name, "no .yaml, .yml or .json files found"))
        }
        Ok(files) => Ok(files),
        Err(error) => Err(InputError::new(name, error)),
    }
}
