//! Permalinks: `v<version>.<figure>.<body>.<checksum>`, with a [`Moment`] before the checksum if
//! the figure's clock is paused.
//!
//! The body is the figure's state, serialized with [postcard] and encoded as URL-safe base64. A
//! link contains only letters, digits, `-`, `_` and `.`, so it needs no quoting in a URL or a
//! shell. The checksum detects truncation and typos. It is not a signature, so every figure
//! validates the state that it decodes.
//!
//! Postcard identifies fields and enum variants by position. Renaming them or appending a variant
//! keeps existing links valid. Any other change to a serialized type needs a new [`VERSION`], and a
//! step in `migration`. The links of the other figures keep their version, so they still open in a
//! book with an older copy of the embed.

mod migration;
pub mod text;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use core::fmt;
use crc::{CRC_24_OPENPGP, Crc, NoTable};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The newest version of the link format.
pub const VERSION: u8 = 3;
/// The version that introduced the [`Moment`].
const MOMENT_VERSION: u8 = 2;

/// The maximum length of a link in bytes. This also bounds the number of steps to replay.
pub const MAX_LEN: usize = 8192;

/// The contents of a permalink. [`Display`](fmt::Display) writes the link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link<'a> {
    /// The name of the figure.
    pub figure: &'a str,
    /// The figure's state, in its current encoding.
    pub body: String,
    /// Where the figure's clock is paused, unless the state says that already.
    pub moment: Option<Moment>,
}

/// A point in the playback of a figure, written as `<event>-<offset>`. It counts from an event, so
/// that it keeps its meaning if the pace of the playback changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The index of the latest event that has happened.
    pub event: usize,
    /// The playback time since that event, in milliseconds.
    pub offset: u32,
}

impl Moment {
    fn parse(text: &str) -> Option<Moment> {
        let (event, offset) = text.split_once('-')?;
        Some(Moment {
            event: event.parse().ok()?,
            offset: offset.parse().ok()?,
        })
    }
}

impl fmt::Display for Link<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Link { figure, body, .. } = self;
        let version = migration::body_version(figure);
        let content = match self.moment {
            None => format!("v{version}.{figure}.{body}"),
            Some(Moment { event, offset }) => {
                let version = version.max(MOMENT_VERSION);
                format!("v{version}.{figure}.{body}.{event}-{offset}")
            }
        };
        write!(formatter, "{content}.{}", checksum(&content))
    }
}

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
    encode(figure, &write(state))
}

/// Serializes a state as the body of a link.
fn write(state: &impl Serialize) -> String {
    URL_SAFE_NO_PAD.encode(serialize(state))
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
    postcard::to_vec(state).expect("postcard can serialize the state")
}

/// Adds the version, figure name and checksum to an encoded body.
#[must_use]
pub fn encode(figure: &str, body: &str) -> String {
    let (body, moment) = (body.into(), None);
    Link {
        figure,
        body,
        moment,
    }
    .to_string()
}

/// Verifies a link and splits it into its parts. The body of an older link is migrated.
///
/// # Errors
/// If the text is not a link, has a newer version, is too long, fails the checksum or cannot be
/// migrated. A link that needs no migration must also be spelled as [`Link`] writes it.
pub fn decode(link: &str) -> Result<Link<'_>, LinkError> {
    let (prefix, _) = link.split_once('.').ok_or(LinkError::NotALink)?;
    let version = prefix
        .strip_prefix('v')
        .and_then(|number| number.parse().ok());
    let version = match version {
        // `parse` also accepts other spellings, such as `v01`.
        Some(version @ 1..=VERSION) if prefix == format!("v{version}") => version,
        Some(version) if version > VERSION => {
            return Err(LinkError::UnsupportedVersion { version });
        }
        _ => return Err(LinkError::NotALink),
    };
    if link.len() > MAX_LEN {
        return Err(LinkError::TooLong);
    }
    let (figure, state) = link
        .rsplit_once('.')
        .filter(|(content, expected)| checksum(content) == *expected)
        .and_then(|(content, _)| content.split_once('.'))
        .and_then(|(_, figure_and_state)| figure_and_state.split_once('.'))
        .ok_or(LinkError::ChecksumMismatch)?;
    let (body, moment) = match state.split_once('.') {
        Some((body, moment)) => (
            body,
            Some(Moment::parse(moment).ok_or(LinkError::InvalidState)?),
        ),
        None => (state, None),
    };
    let decoded = Link {
        figure,
        body: migration::upgrade(figure, version, body)?,
        moment,
    };
    // Each state has only one link, besides those of its older encodings.
    let is_older = version < migration::body_version(figure);
    if !is_older && decoded.to_string() != link {
        return Err(LinkError::InvalidState);
    }
    Ok(decoded)
}

/// Returns whether a link is short enough to open, even with the longest [`Moment`] added.
#[must_use]
pub fn fits(link: &str) -> bool {
    link.len() + ".4294967295-4294967295".len() <= MAX_LEN
}

/// Returns the CRC-24 of `text` as six hexadecimal digits.
#[must_use]
pub fn checksum(text: &str) -> String {
    let crc = Crc::<u32, NoTable>::new(&CRC_24_OPENPGP);
    format!("{:06x}", crc.checksum(text.as_bytes()))
}

/// Returns the body of a valid link.
#[cfg(test)]
pub(crate) fn body(link: &str) -> String {
    decode(link).expect("a valid link").body
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn state_round_trips() {
        let link = create("volumes", &(7_u8, "繋ぐ"));
        let Link { figure, body, .. } = decode(&link).expect("a valid link");
        assert_eq!(
            (figure, read(&body)),
            ("volumes", Ok((7_u8, String::from("繋ぐ"))))
        );
    }

    #[test]
    fn only_a_moment_or_a_changed_encoding_raises_the_version() {
        let paused = Some(Moment {
            event: 3,
            offset: 250,
        });
        for (figure, moment, start) in [
            ("rollout", None, "v1.rollout.AA."),
            ("rollout", paused, "v2.rollout.AA.3-250."),
            ("request-path", None, "v2.request-path.AA."),
        ] {
            let body = "AA".into();
            let link = Link {
                figure,
                body,
                moment,
            };
            let text = link.to_string();
            assert!(text.starts_with(start), "{text}");
            assert_eq!(decode(&text), Ok(link));
        }
    }

    #[test]
    fn a_version_and_a_moment_have_only_one_spelling() {
        for content in [
            "v2.volumes.AA",
            "v1.rollout.AA.1-2",
            "v2.rollout.AA.+1-2",
            "v2.rollout.AA.1-02",
        ] {
            let link = format!("{content}.{}", checksum(content));
            assert_eq!(decode(&link), Err(LinkError::InvalidState), "{link}");
        }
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
            decode(&encode("volumes", "AA.soon")),
            Err(LinkError::InvalidState)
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
            read::<Vec<String>>(&body(&link)),
            Err(LinkError::InvalidState)
        );
    }
}
