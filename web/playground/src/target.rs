//! Which challenge a link or an attribute selects, and under which name its work is saved.

use std::num::NonZeroU32;
use std::rc::Rc;
use tsunagu_protocol::{INTRO, Permalink, short_hash};

/// The name of the challenge in which a reader writes a challenge of their own, starting from the
/// template `docs/challenge.yaml`. The names of the other challenges that they write have this
/// prefix.
pub(crate) const PREVIEW: &str = "preview";
/// The prefixes of the keys of work: the reader's own, and that which continues a link.
pub(crate) const OWN: &str = "work.";
pub(crate) const LINKED: &str = "link.";

/// Identifies the challenge to open, and where the reader's work on it is saved. It is derived from
/// the `challenge` and `state` properties of the playground.
#[derive(Clone, Default)]
pub(crate) struct Target {
    /// Identifies the challenge, in the form of a [`Permalink::start`]. For a built-in challenge,
    /// this is its name.
    pub(crate) name: Rc<str>,
    /// The storage key of the work. Each link that carries inputs or a challenge file has its own
    /// key.
    pub(crate) key: Rc<str>,
    /// Which of the records under that key to open, if that is not left to the storage.
    pub(crate) number: Option<NonZeroU32>,
    /// The link or the name that has selected it, without the number.
    pub(crate) code: Rc<str>,
    pub(crate) is_embedded: bool,
    /// The encoded inputs in the link.
    pub(crate) steps: Rc<str>,
    /// The digest in the link.
    pub(crate) digest: Rc<str>,
}

impl Target {
    /// Creates the target. Without a challenge or a state, it selects `last`, the challenge that was
    /// open last, or else the introduction.
    pub(crate) fn new(challenge: &str, state: &str, last: Option<&str>) -> Target {
        let is_unset = challenge.is_empty() && Permalink::parse(state).start.is_empty();
        let (code, number) = split_number(if is_unset {
            last.unwrap_or(INTRO)
        } else {
            state
        });
        let link = Permalink::parse(code);
        let name = match challenge {
            "" => link.start.into(),
            _ => start_of(challenge),
        };
        // A link with another start belongs to another playground on the same page. A preview
        // exists only in this browser.
        let number = number.filter(|_| name == link.start);
        let (code, link) = match name == link.start && !name.starts_with(PREVIEW) {
            true => (code, link),
            false => (&*name, Permalink::to(&name)),
        };
        let key = match link.steps.is_empty() && !name.starts_with(Permalink::PACKED) {
            true => own_key(&name),
            // Work is stored under this hash, so the text of a link without a digest must stay.
            false => format!(
                "{LINKED}{}",
                hash(&Permalink { digest: "", ..link }.to_string())
            ),
        };
        Target {
            name: link.start.into(),
            key: key.into(),
            number,
            code: code.into(),
            is_embedded: is_file(challenge),
            steps: link.steps.into(),
            digest: link.digest.into(),
        }
    }

    /// Returns the URL fragment that selects it in this browser.
    pub(crate) fn fragment(&self) -> String {
        with_number(&self.code, self.number)
    }

    /// Returns whether the link contains the compressed challenge file, rather than only a name.
    pub(crate) fn is_shared(&self) -> bool {
        self.name.starts_with(Permalink::PACKED)
    }

    pub(crate) fn is_own(&self) -> bool {
        *self.key == own_key(&self.name)
    }
}

/// Returns whether the `challenge` property is the text of a file, rather than a name.
fn is_file(challenge: &str) -> bool {
    challenge.contains([':', '\n'])
}

/// Returns the [`Permalink::start`] in the links of a playground with this `challenge` property.
#[must_use]
pub fn start_of(challenge: &str) -> String {
    match is_file(challenge) {
        true => hash(challenge),
        false => challenge.into(),
    }
}

/// Returns the storage key of the reader's own work on the challenge `name`. Work that continues
/// from a link with inputs or a challenge file is stored under another key.
pub(crate) fn own_key(name: &str) -> String {
    format!("{OWN}{name}")
}

/// Appends the number of a record to a URL fragment or a storage key, as in `example@2`.
pub(crate) fn with_number(text: &str, number: Option<NonZeroU32>) -> String {
    number.map_or(text.into(), |number| format!("{text}@{number}"))
}

/// Reverses [`with_number`].
pub(crate) fn split_number(text: &str) -> (&str, Option<NonZeroU32>) {
    let parts = text.rsplit_once('@');
    let parts = parts.and_then(|(start, number)| Some((start, Some(number.parse().ok()?))));
    parts.unwrap_or((text, None))
}

/// Returns a name for a text. It is so long that nobody can craft a link with the storage key of
/// another link.
pub(crate) fn hash(text: &str) -> String {
    short_hash(text, 24)
}
