//! Compresses text for the fragment of a URL, with zlib and Base64.

use crate::SESSION_BYTES;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::{deflate, inflate};

/// The default level of zlib.
const LEVEL: u8 = 6;
/// The size of the largest text, in bytes. JSON takes up to six bytes for one of a session, whose
/// last input can exceed [`SESSION_BYTES`].
const MAX_BYTES: usize = 7 * SESSION_BYTES;

/// Encodes a text in letters, digits, `-` and `_`.
#[must_use]
pub fn pack(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(deflate::compress_to_vec_zlib(text.as_bytes(), LEVEL))
}

/// Decodes the result of [`pack`]. Returns `None` if it is damaged, or larger than any session.
#[must_use]
pub fn unpack(code: &str) -> Option<String> {
    let compressed = URL_SAFE_NO_PAD.decode(code).ok()?;
    let bytes = inflate::decompress_to_vec_zlib_with_limit(&compressed, MAX_BYTES);
    String::from_utf8(bytes.ok()?).ok()
}
