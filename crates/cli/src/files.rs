//! Reading input files.

use std::fmt;
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// An input that could not be read.
#[derive(Debug)]
pub(crate) struct Unread {
    pub(crate) file: String,
    pub(crate) why: String,
}

impl Unread {
    pub(crate) fn new(file: impl Into<String>, why: impl fmt::Display) -> Unread {
        Unread { file: file.into(), why: why.to_string() }
    }
}

impl fmt::Display for Unread {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.file, self.why)
    }
}

/// The path that stands for standard input.
const INPUT: &str = "-";

/// Reads a file, or standard input for `-`, as text. Invalid UTF-8 is replaced.
pub(crate) fn text(path: &Path) -> Result<String, Unread> {
    let mut bytes = Vec::new();
    let read = match path.as_os_str() == INPUT {
        true => io::stdin().lock().read_to_end(&mut bytes),
        false => File::open(path).and_then(|mut file| file.read_to_end(&mut bytes)),
    };
    read.map_err(|error| Unread::new(path.display().to_string(), error))?;
    // Windows PowerShell writes redirected output as UTF-16.
    if let Some(wide) = bytes.strip_prefix(b"\xff\xfe") {
        let units: Vec<u16> = wide.as_chunks().0.iter().copied().map(u16::from_le_bytes).collect();
        return Ok(String::from_utf16_lossy(&units));
    }
    Ok(String::from_utf8(bytes).unwrap_or_else(|bad| String::from_utf8_lossy(bad.as_bytes()).into_owned()))
}
