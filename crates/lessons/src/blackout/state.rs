//! The reader's choices in the `blackout` lesson, and their permalink.

use super::example::Example;
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Deserializer, Serialize, de};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::time::Millis;
use tsunagu_model::variants;

/// The lesson's name in permalinks.
pub const LESSON: &str = "blackout";

/// The duration of an outage.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
pub enum Lasts {
    /// Longer than the node monitor grace period.
    #[strum(serialize = "1m")]
    Minute,
    /// Longer than the grace period plus the default toleration, so pods are evicted.
    #[strum(serialize = "15m")]
    Quarter,
    /// The domain never recovers.
    #[strum(serialize = "good")]
    Good,
}

impl Lasts {
    /// All durations.
    pub const ALL: [Lasts; 3] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the duration, or `None` if the outage is permanent.
    #[must_use]
    pub const fn time(self) -> Option<Millis> {
        match self {
            Lasts::Minute => Some(Millis::minutes(1)),
            Lasts::Quarter => Some(Millis::minutes(15)),
            Lasts::Good => None,
        }
    }
}

/// The name of a failure domain in one of the examples.
pub type DomainName = &'static str;

/// Deserializes a domain name, rejecting names that no example has.
fn known_domain<'de, D: Deserializer<'de>>(deserializer: D) -> Result<DomainName, D::Error> {
    let name = String::deserialize(deserializer)?;
    let mut known = Example::ALL.into_iter().flat_map(Example::domains);
    known
        .find(|known| *known == name)
        .ok_or_else(|| de::Error::custom("unknown failure domain"))
}

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Press {
    /// Switches to another cluster, keeping the same outage.
    Example(Example),
    /// Fails the named domain instead of the current one, or restores it if it is already down.
    Lose(#[serde(deserialize_with = "known_domain")] DomainName),
    /// Sets the duration of the outage.
    Lasts(Lasts),
}

/// The outage that the reader has selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Asked {
    /// The cluster.
    pub example: Example,
    /// The index of the failed domain in [`Example::domains`], or `None` if nothing has failed.
    pub lost: Option<usize>,
    /// The duration of the outage.
    pub lasts: Lasts,
}

/// The state of the lesson, as stored in a permalink.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Saved {
    /// The initial cluster.
    pub example: Example,
    /// The reader's actions, in order.
    pub presses: Vec<Press>,
}

impl Saved {
    /// Returns the scenario after the first `count` actions.
    #[must_use]
    pub fn asked(&self, done: usize) -> Asked {
        let mut now = Asked {
            example: self.example,
            lost: None,
            lasts: Lasts::Quarter,
        };
        // Track the domain by name, so that the failure carries over to another cluster.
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

    /// Returns a link to the state after the first `count` actions.
    #[must_use]
    pub fn link(&self, count: usize) -> String {
        let presses = self.presses.iter().copied().take(count).collect();
        permalink::create(
            LESSON,
            &Saved {
                example: self.example,
                presses,
            },
        )
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed or names an unknown domain.
    pub fn read(body: &str) -> Result<Saved, LinkError> {
        permalink::read(body)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    fn read(link: &str) -> Result<Saved, LinkError> {
        permalink::decode(link).and_then(|(lesson, body)| {
            assert_eq!(lesson, LESSON);
            Saved::read(body)
        })
    }

    fn name(asked: Asked) -> Option<&'static str> {
        asked.lost.and_then(|at| asked.example.domains().nth(at))
    }

    #[test]
    fn every_action_round_trips() {
        let named = Example::ALL
            .into_iter()
            .flat_map(Example::domains)
            .map(Press::Lose);
        let presses = named
            .chain(Example::ALL.map(Press::Example))
            .chain(Lasts::ALL.map(Press::Lasts));
        let saved = Saved {
            example: Example::ThreeSites,
            presses: presses.collect(),
        };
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
        let saved = Saved {
            example: Example::TwoSites,
            presses: presses.into(),
        };
        let now = saved.asked(3);
        assert_eq!(
            (name(now), now.example, now.lasts),
            (Some("hv-a"), Example::ThreeSites, Lasts::Good)
        );
        assert_eq!(
            name(saved.asked(4)),
            None,
            "a second click restores the domain"
        );
    }

    #[test]
    fn what_one_cluster_has_not_is_lost_only_in_the_other() {
        let presses = vec![
            Press::Lose("site-c"),
            Press::Example(Example::TwoSites),
            Press::Example(Example::ThreeSites),
        ];
        let saved = Saved {
            example: Example::ThreeSites,
            presses,
        };
        assert_eq!(
            [0, 1, 2, 3].map(|done| name(saved.asked(done))),
            [None, Some("site-c"), None, Some("site-c")]
        );
    }

    #[test]
    fn an_unknown_domain_is_rejected() {
        let state = Saved {
            example: Example::TwoSites,
            presses: vec![Press::Lose("nowhere")],
        };
        assert_eq!(read(&state.link(1)), Err(LinkError::InvalidState));
    }
}
