//! The names of databases, tables, columns and users.
//!
//! Source: the lists of reserved words were queried from PostgreSQL 16 and MySQL 8.4.
//!
//! Not modeled: names that a server would shorten, or that cannot be the name of a file.

use super::Result;
use crate::gap::Gap;
use crate::{Release, has_word};
use sqlparser::ast::Ident;

/// The length up to which no server shortens or refuses a name.
const MAX_NAME_BYTES: usize = 63;

/// Returns whether a name is safe to use as a file name.
pub(crate) fn is_simple_name(name: &str) -> bool {
    let is_allowed = |character: char| character.is_alphanumeric() || "_- ".contains(character);
    (1..=MAX_NAME_BYTES).contains(&name.len()) && name.chars().all(is_allowed)
}

/// Returns the name that an identifier stands for. Without quotes, PostgreSQL takes it in lower
/// case. A reserved word without quotes is unsupported, and so is a name that is not simple.
pub(super) fn fold(ident: &Ident, release: &Release) -> Result<String> {
    let lower = ident.value.to_ascii_lowercase();
    match ident.quote_style {
        None if is_reserved(&lower, release) => Err(Gap::ReservedWord(&ident.value).into()),
        Some(quote) if quote != name_quote(release) => Err(Gap::Name(&ident.value).into()),
        _ if !is_simple_name(&ident.value) => Err(Gap::Name(&ident.value).into()),
        None if release.is_postgres() => Ok(lower),
        _ => Ok(ident.value.clone()),
    }
}

/// Returns whether a word in lower case needs quotes to be a name.
pub(super) fn is_reserved(word: &str, release: &Release) -> bool {
    let reserved = if release.is_postgres() {
        include_str!("../postgres/reserved.txt")
    } else {
        include_str!("../mysql/reserved.txt")
    };
    has_word(reserved, word)
}

/// Returns the character that quotes a name.
pub(super) fn name_quote(release: &Release) -> char {
    if release.is_postgres() { '"' } else { '`' }
}
