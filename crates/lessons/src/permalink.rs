//! Permalinks: `v1.<figure>.<body>.<checksum>`.
//!
//! The body is the figure's state, serialized with [postcard] and encoded as URL-safe base64. A
//! link contains only letters, digits, `-`, `_` and `.`, so it needs no quoting in a URL or a
//! shell. The checksum detects truncation and typos. It is not a signature, so every figure
//! validates the state that it decodes.
//!
//! Postcard identifies fields and enum variants by position. Renaming them or appending a variant
//! keeps existing links valid. Any other change to a serialized type needs a new [`VERSION`].

pub mod text;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use crc::{CRC_24_OPENPGP, Crc, NoTable};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The version of the link format.
pub const VERSION: u8 = 1;

/// The maximum length of a link in bytes. This also bounds the number of steps to replay.
pub const MAX_LEN: usize = 8192;

/// Why a link cannot be opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    /// The text does not start with `v` and a version number.
    #[error("the text is not a permalink")]
    NotALink,
    /// The link was created by a newer release.
    #[error("the permalink has the unsupported format version {version}")]
    UnsupportedVersion {
        /// The format version in the link.
        version: u8,
    },
    /// The link is longer than [`MAX_LEN`].
    #[error("the permalink is longer than {MAX_LEN} bytes")]
    TooLong,
    /// The checksum is missing or wrong: the link was truncated or modified.
    #[error("the permalink is truncated or modified")]
    ChecksumMismatch,
    /// The checksum matches, but the body is not a valid state of the figure.
    #[error("the permalink does not describe a valid state of the figure")]
    InvalidState,
}

/// Returns a link to `state` in `figure`.
///
/// The length is not checked here; [`decode`] rejects links longer than [`MAX_LEN`].
///
/// # Panics
/// If postcard cannot represent `state`, such as a sequence of unknown length.
#[must_use]
pub fn create(figure: &str, state: &impl Serialize) -> String {
    encode(figure, &URL_SAFE_NO_PAD.encode(serialize(state)))
}

/// Deserializes the body of a link.
///
/// # Errors
/// [`LinkError::InvalidState`] unless `body` is exactly what [`create`] writes for a `T`.
pub fn read<T: Serialize + DeserializeOwned>(body: &str) -> Result<T, LinkError> {
    let bytes = URL_SAFE_NO_PAD
        .decode(body)
        .map_err(|_| LinkError::InvalidState)?;
    let state = postcard::from_bytes(&bytes).map_err(|_| LinkError::InvalidState)?;
    // Postcard accepts trailing bytes and padded integers, but each state has only one link.
    if serialize(&state) != bytes {
        return Err(LinkError::InvalidState);
    }
    Ok(state)
}

fn serialize(state: &impl Serialize) -> Vec<u8> {
    postcard::to_allocvec(state).expect("postcard can serialize the state")
}

/// Adds the version, figure name and checksum to an encoded body.
#[must_use]
pub fn encode(figure: &str, body: &str) -> String {
    let content = format!("v{VERSION}.{figure}.{body}");
    format!("{content}.{}", checksum(&content))
}

/// Verifies a link and splits it into the figure name and the encoded body.
///
/// # Errors
/// If the text is not a link, has an unsupported version, is too long or fails the checksum.
pub fn decode(link: &str) -> Result<(&str, &str), LinkError> {
    let (prefix, _) = link.split_once('.').ok_or(LinkError::NotALink)?;
    let version = prefix
        .strip_prefix('v')
        .and_then(|number| number.parse().ok());
    match version {
        // `parse` also accepts other spellings, such as `v01`.
        Some(VERSION) if prefix == format!("v{VERSION}") => {}
        Some(version) if version > VERSION => {
            return Err(LinkError::UnsupportedVersion { version });
        }
        _ => return Err(LinkError::NotALink),
    }
    if link.len() > MAX_LEN {
        return Err(LinkError::TooLong);
    }
    link.rsplit_once('.')
        .filter(|(content, expected)| checksum(content) == *expected)
        .and_then(|(content, _)| content.split_once('.'))
        .and_then(|(_, figure_and_body)| figure_and_body.split_once('.'))
        .ok_or(LinkError::ChecksumMismatch)
}

/// Returns the CRC-24 of `text` as six hexadecimal digits.
#[must_use]
pub fn checksum(text: &str) -> String {
    let crc = Crc::<u32, NoTable>::new(&CRC_24_OPENPGP);
    format!("{:06x}", crc.checksum(text.as_bytes()))
}

/// Returns the body of a valid link.
#[cfg(test)]
pub(crate) fn body(link: &str) -> &str {
    decode(link).expect("a valid link").1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn state_round_trips() {
        let link = create("volumes", &(7_u8, "繋ぐ"));
        let (figure, body) = decode(&link).expect("a valid link");
        assert_eq!(
            (figure, read(body)),
            ("volumes", Ok((7_u8, String::from("繋ぐ"))))
        );
    }

    #[test]
    fn every_truncation_and_changed_character_is_detected() {
        let link = create("volumes", &"some state of a figure");
        for index in 0..link.len() {
            assert!(decode(&link[..index]).is_err(), "truncated at {index}");
            let mut other = link.clone().into_bytes();
            other[index] = if other[index] == b'z' { b'y' } else { b'z' };
            let other = String::from_utf8(other).expect("ASCII");
            assert!(decode(&other).is_err(), "changed at {index}: {other}");
        }
    }

    #[test]
    fn each_kind_of_bad_link_has_its_own_error() {
        assert_eq!(decode(""), Err(LinkError::NotALink));
        assert_eq!(decode("繋ぐ"), Err(LinkError::NotALink));
        assert_eq!(decode("v0.volumes.x.000000"), Err(LinkError::NotALink));
        assert_eq!(decode("v01.volumes.x.000000"), Err(LinkError::NotALink));
        assert_eq!(
            decode("v9.anything"),
            Err(LinkError::UnsupportedVersion { version: 9 })
        );
        assert_eq!(
            decode("v1.volumes.x.000000"),
            Err(LinkError::ChecksumMismatch)
        );
        assert_eq!(
            decode("v1.volumes.x.+00000"),
            Err(LinkError::ChecksumMismatch)
        );
        assert_eq!(
            decode(&encode("volumes", &"A".repeat(MAX_LEN))),
            Err(LinkError::TooLong)
        );
    }

    #[test]
    fn only_the_canonical_encoding_is_accepted() {
        let read_bytes = |bytes: &[u8]| read::<u32>(&URL_SAFE_NO_PAD.encode(bytes));
        assert_eq!(read_bytes(&[1]), Ok(1));
        assert_eq!(read_bytes(&[]), Err(LinkError::InvalidState));
        assert_eq!(
            read_bytes(&[1, 0]),
            Err(LinkError::InvalidState),
            "trailing byte"
        );
        assert_eq!(
            read_bytes(&[0x81, 0]),
            Err(LinkError::InvalidState),
            "padded integer"
        );
        assert_eq!(read::<u32>("not base64"), Err(LinkError::InvalidState));
    }

    #[test]
    fn a_huge_length_prefix_is_rejected() {
        let link = create("volumes", &u32::MAX);
        assert_eq!(
            read::<Vec<String>>(body(&link)),
            Err(LinkError::InvalidState)
        );
    }
}
