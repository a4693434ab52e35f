//! The links to the playground.

use std::fmt;

/// The version of links and of saved work. Raise it when the same inputs come to mean something
/// else, such as after a change to the setup of a challenge.
pub const FORMAT_VERSION: u32 = 5;

/// The name of the introduction, which opens on a first visit.
pub const INTRO: &str = "intro";
/// The name of the challenge that is free play in the default cluster. Free play has no goal.
pub const EXAMPLE: &str = "example";

/// Returns the file name of a built-in challenge's page, in the playground's directory of the site.
#[must_use]
pub fn page_file(start: &str) -> String {
    format!("{start}.html")
}

/// The URL fragment of a link to the playground: `vVERSION.playground.START~STEPS`, or only
/// `START`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Permalink<'a> {
    /// The name of a built-in challenge, the permalink of a figure, the hash of an embedded
    /// challenge, or [`Permalink::PACKED`] and a compressed challenge file.
    pub start: &'a str,
    /// The encoded inputs to replay. Empty if there are none.
    pub steps: &'a str,
}

impl<'a> Permalink<'a> {
    /// The prefix of a [`start`](Self::start) that contains a compressed challenge file.
    pub const PACKED: &'static str = "shared-";

    /// Splits a fragment. Returns `None` if it has another [`FORMAT_VERSION`].
    #[must_use]
    pub fn parse(code: &'a str) -> Option<Permalink<'a>> {
        let Some((version, body)) = code.split_once(".playground.") else {
            return Some(Permalink {
                start: code,
                ..Permalink::default()
            });
        };
        let (start, steps) = body.split_once('~').unwrap_or((body, ""));
        (version == format!("v{FORMAT_VERSION}")).then_some(Permalink { start, steps })
    }
}

impl fmt::Display for Permalink<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Permalink { start, steps } = self;
        let separator = if steps.is_empty() { "" } else { "~" };
        write!(
            formatter,
            "v{FORMAT_VERSION}.playground.{start}{separator}{steps}"
        )
    }
}
