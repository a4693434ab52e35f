//! The lesson `blackout` as a link, which can be read aloud: `two-sites.site-a.good.three-sites`.
//! It begins with a cluster; then come the presses.

use super::example::Example;
use crate::permalink::{self, BadLink, dot};
use alloc::string::String;
use alloc::vec::Vec;
use tsunagu_model::time::Millis;

/// The lesson's name in links.
pub const LESSON: &str = "blackout";

/// For how long something disappears.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lasts {
    /// Longer than the grace period of a silent node.
    Minute,
    /// Longer than that and the toleration, so that pods are evicted.
    Quarter,
    /// It does not return.
    Good,
}

impl Lasts {
    /// All of them.
    pub const ALL: [Lasts; 3] = [Lasts::Minute, Lasts::Quarter, Lasts::Good];

    /// The stable name.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Lasts::Minute => "1m",
            Lasts::Quarter => "15m",
            Lasts::Good => "good",
        }
    }

    /// As a question has it.
    #[must_use]
    pub const fn time(self) -> Option<Millis> {
        match self {
            Lasts::Minute => Some(Millis::minutes(1)),
            Lasts::Quarter => Some(Millis::minutes(15)),
            Lasts::Good => None,
        }
    }
}

/// What the reader does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Press {
    /// Asks the same of the other cluster.
    Example(Example),
    /// Loses a domain, by its name; the one that is lost already comes back.
    Lose(&'static str),
    /// For how long.
    Lasts(Lasts),
}

/// What is asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Asked {
    /// Of which cluster.
    pub example: Example,
    /// The domain that is lost, by its place in [`Example::domains`]; `None`: nothing yet.
    pub lost: Option<usize>,
    /// For how long.
    pub lasts: Lasts,
}

/// Where the reader is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Saved {
    /// The cluster that it began with.
    pub example: Example,
    /// What the reader did.
    pub presses: Vec<Press>,
}

/// A press of older links, which put an answer beside the next one. It asks nothing.
const KEEP: &str = "keep";

impl Saved {
    /// What is asked after so many of the presses.
    #[must_use]
    pub fn asked(&self, done: usize) -> Asked {
        let mut now = Asked { example: self.example, lost: None, lasts: Lasts::Quarter };
        // By its name the same thing is found in the other cluster, where there is one.
        let mut name = "";
        for press in self.presses.iter().take(done) {
            match *press {
                Press::Example(example) => now.example = example,
                Press::Lose(other) => name = if name == other { "" } else { other },
                Press::Lasts(lasts) => now.lasts = lasts,
            }
        }
        now.lost = now.example.domains().position(|one| one == name);
        now
    }

    /// The link that leads here, after so many of the presses.
    #[must_use]
    pub fn link(&self, done: usize) -> String {
        let mut body = String::from(self.example.as_str());
        for press in self.presses.iter().take(done) {
            body.push('.');
            body += match press {
                Press::Example(example) => example.as_str(),
                Press::Lose(name) => name,
                Press::Lasts(lasts) => lasts.as_str(),
            };
        }
        permalink::encode(LESSON, &body)
    }

    /// What a link's body says.
    ///
    /// # Errors
    /// When a part is not known here.
    pub fn read(body: &str) -> Result<Saved, BadLink> {
        let mut parts = body.split(dot).enumerate();
        let first = parts.next().and_then(|(_, part)| example(part)).ok_or(BadLink::Unknown { part: 1 })?;
        let mut presses = Vec::new();
        for (at, part) in parts.filter(|(_, part)| *part != KEEP) {
            presses.push(press(part).ok_or(BadLink::Unknown { part: at + 1 })?);
        }
        Ok(Saved { example: first, presses })
    }
}

fn example(part: &str) -> Option<Example> {
    Example::ALL.into_iter().find(|example| example.as_str() == part)
}

fn press(part: &str) -> Option<Press> {
    let lasts = || Lasts::ALL.into_iter().find(|lasts| lasts.as_str() == part).map(Press::Lasts);
    let lost =
        || Example::ALL.into_iter().flat_map(Example::domains).find(|name| *name == part).map(Press::Lose);
    example(part).map(Press::Example).or_else(lasts).or_else(lost)
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    fn read(link: &str) -> Result<Saved, BadLink> {
        permalink::decode(link).and_then(|(lesson, body)| {
            assert_eq!(lesson, LESSON);
            Saved::read(body)
        })
    }

    fn name(asked: Asked) -> Option<&'static str> {
        asked.lost.and_then(|at| asked.example.domains().nth(at))
    }

    #[test]
    fn every_press_comes_back() {
        let named = Example::ALL.into_iter().flat_map(Example::domains).map(Press::Lose);
        let presses = named.chain(Example::ALL.map(Press::Example)).chain(Lasts::ALL.map(Press::Lasts));
        let saved = Saved { example: Example::ThreeSites, presses: presses.collect() };
        assert_eq!(read(&saved.link(usize::MAX)), Ok(saved));
    }

    #[test]
    fn the_same_is_lost_in_the_other_cluster() {
        let presses = [
            Press::Lose("hv-a"),
            Press::Example(Example::ThreeSites),
            Press::Lasts(Lasts::Good),
            Press::Lose("hv-a"),
        ];
        let saved = Saved { example: Example::TwoSites, presses: presses.into() };
        let now = saved.asked(3);
        assert_eq!((name(now), now.example, now.lasts), (Some("hv-a"), Example::ThreeSites, Lasts::Good));
        assert_eq!(name(saved.asked(4)), None, "pressed again it is back");
    }

    #[test]
    fn what_one_cluster_has_not_is_lost_only_in_the_other() {
        let presses = vec![
            Press::Lose("site-c"),
            Press::Example(Example::TwoSites),
            Press::Example(Example::ThreeSites),
        ];
        let saved = Saved { example: Example::ThreeSites, presses };
        assert_eq!(
            [0, 1, 2, 3].map(|done| name(saved.asked(done))),
            [None, Some("site-c"), None, Some("site-c")]
        );
    }

    #[test]
    fn links_that_kept_an_answer_still_ask_the_same() {
        let saved = Saved::read("two-sites.site-a.15m.keep.three-sites").map(|saved| saved.asked(usize::MAX));
        let asked = Asked { example: Example::ThreeSites, lost: Some(0), lasts: Lasts::Quarter };
        assert_eq!(saved, Ok(asked));
    }

    #[test]
    fn each_part_that_is_not_known_is_told() {
        for (body, part) in [("", 1), ("hv-a", 1), ("two-sites.", 2), ("two-sites.hv-a.2m", 3)] {
            assert_eq!(Saved::read(body), Err(BadLink::Unknown { part }), "{body}");
        }
    }
}
