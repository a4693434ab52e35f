//! The links to the playground.

use crate::DIGEST_LENGTH;
use std::fmt;

/// The name of the introduction, which opens on a first visit.
pub const INTRO: &str = "intro";
/// The name of the challenge that is free play in the default cluster. Free play has no goal.
pub const EXAMPLE: &str = "example";

/// Returns the file name of a built-in challenge's page, in the playground's directory of the site.
#[must_use]
pub fn page_file(start: &str) -> String {
    format!("{start}.html")
}

/// The URL fragment of a link to the playground: `v6.playground.START~STEPS~DIGEST`,
/// `v5.playground.START~STEPS`, `v5.playground.START`, or only `START`.
///
/// The version describes only this syntax. A correction of the simulator needs no new one, because
/// the digest reveals it. A link has the lowest version that can express it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Permalink<'a> {
    /// The name of a built-in challenge, the permalink of a figure, the hash of an embedded
    /// challenge, or [`Permalink::PACKED`] and a compressed challenge file.
    pub start: &'a str,
    /// The encoded inputs to replay. Empty if there are none.
    pub steps: &'a str,
    /// The digest of the result that the sender saw. Empty if it is unknown.
    pub digest: &'a str,
}

impl<'a> Permalink<'a> {
    /// The prefix of a [`start`](Self::start) that contains a compressed challenge file.
    pub const PACKED: &'static str = "shared-";
    const VERSION: u32 = 6;
    const VERSION_WITHOUT_DIGEST: u32 = 5;

    /// Returns the link to a challenge without any inputs.
    #[must_use]
    pub fn to(start: &'a str) -> Permalink<'a> {
        Permalink {
            start,
            ..Permalink::default()
        }
    }

    /// Splits a fragment of any version. Whether it opens depends on whether its parts can be
    /// decoded.
    #[must_use]
    pub fn parse(code: &'a str) -> Permalink<'a> {
        let Some((_, body)) = code.split_once(".playground.") else {
            return Permalink::to(code);
        };
        let mut parts = body.split('~');
        let [start, steps, digest] = [(); 3].map(|()| parts.next().unwrap_or_default());
        // A chat program can cut the end off a link, or include the punctuation after it.
        let is_hexadecimal = |digest: &str| digest.bytes().all(|byte| byte.is_ascii_hexdigit());
        let digest = digest
            .get(..DIGEST_LENGTH)
            .filter(|digest| is_hexadecimal(digest) && !steps.is_empty())
            .unwrap_or_default();
        Permalink {
            start,
            steps,
            digest,
        }
    }

    /// Returns whether a later release has written this fragment.
    #[must_use]
    pub fn is_newer(code: &str) -> bool {
        let version = code
            .split_once(".playground.")
            .and_then(|(version, _)| version.strip_prefix('v')?.parse::<u32>().ok());
        version > Some(Permalink::VERSION)
    }
}

impl fmt::Display for Permalink<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Permalink {
            start,
            steps,
            digest,
        } = *self;
        let (new, old) = (Permalink::VERSION, Permalink::VERSION_WITHOUT_DIGEST);
        match (steps, digest) {
            ("", _) => write!(formatter, "v{old}.playground.{start}"),
            (_, "") => write!(formatter, "v{old}.playground.{start}~{steps}"),
            _ => write!(formatter, "v{new}.playground.{start}~{steps}~{digest}"),
        }
    }
}
