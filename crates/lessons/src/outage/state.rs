//! The reader's choices in the `outage` lesson, which simulates the outage of a failure domain,
//! and their permalink.

use super::example::Example;
use super::world::{Command, Outage, World};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Deserializer, Serialize, de};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::quorum::Domains;
use tsunagu_model::time::Millis;
use tsunagu_model::{Model, variants};

/// The figure's name in permalinks.
pub const SLUG: &str = "outage";

/// The duration of an outage.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
pub enum OutageDuration {
    /// Longer than the node monitor grace period.
    #[strum(serialize = "1m")]
    OneMinute,
    /// Longer than the grace period plus the default toleration, so pods are evicted.
    #[strum(serialize = "15m")]
    FifteenMinutes,
    /// The domain never recovers.
    #[strum(serialize = "permanent")]
    Permanent,
}

impl OutageDuration {
    /// All durations.
    pub const ALL: [OutageDuration; 3] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the duration, or `None` if the outage is permanent.
    #[must_use]
    pub const fn to_millis(self) -> Option<Millis> {
        match self {
            OutageDuration::OneMinute => Some(Millis::minutes(1)),
            OutageDuration::FifteenMinutes => Some(Millis::minutes(15)),
            OutageDuration::Permanent => None,
        }
    }

    /// Returns the times after the failure that the figure can show, before the end of the outage.
    /// The index after the last one stands for that end.
    #[must_use]
    pub fn moments(self) -> Vec<Millis> {
        let seconds = [1, 15, 30, 45].map(Millis::secs).into_iter();
        let times = seconds.chain((1..=15).map(Millis::minutes));
        let is_during = |time: &Millis| self.to_millis().is_none_or(|end| *time < end);
        times.filter(is_during).collect()
    }
}

/// The name of a failure domain in one of the examples.
pub type DomainName = &'static str;

/// Deserializes a domain name, rejecting names that no example has.
fn known_domain<'de, D: Deserializer<'de>>(deserializer: D) -> Result<DomainName, D::Error> {
    let name = String::deserialize(deserializer)?;
    Example::ALL
        .into_iter()
        .flat_map(Example::domains)
        .find(|known| *known == name)
        .ok_or_else(|| de::Error::custom("unknown failure domain"))
}

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UserAction {
    /// Switches to another cluster, keeping the same outage.
    SelectExample(Example),
    /// Fails the named domain instead of the current one, or restores it if it is already down.
    ToggleFailure(#[serde(deserialize_with = "known_domain")] DomainName),
    /// Sets the duration of the outage.
    SetDuration(OutageDuration),
    /// Shows the moment with this index in [`OutageDuration::moments`].
    Seek(usize),
}

/// The outage that the reader has selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// The cluster.
    pub example: Example,
    /// The failed domain, or `None` if nothing has failed.
    pub failed_domain: Option<DomainName>,
    /// The duration of the outage.
    pub duration: OutageDuration,
    /// The time since the failure that is shown, or `None` for the end of the outage.
    pub moment: Option<Millis>,
}

impl Scenario {
    /// Returns the scenario after `actions`, starting from the healthy cluster `example`.
    #[must_use]
    pub fn after(mut example: Example, actions: &[UserAction]) -> Scenario {
        let mut duration = OutageDuration::FifteenMinutes;
        // The failure carries over to any other cluster that has a domain of the same name.
        let mut failed = None;
        let mut moment = None;
        for action in actions {
            moment = None;
            match *action {
                UserAction::Seek(index) => moment = duration.moments().get(index).copied(),
                UserAction::SelectExample(selected) => example = selected,
                UserAction::ToggleFailure(name) if failed == Some(name) => failed = None,
                UserAction::ToggleFailure(name) => failed = Some(name),
                UserAction::SetDuration(selected) => duration = selected,
            }
        }
        Scenario {
            example,
            failed_domain: example.domains().find(|&name| Some(name) == failed),
            duration,
            moment,
        }
    }

    /// Builds the example cluster and simulates the outage in it. An outage cannot depend on when
    /// it will end, so a [`moment`](Scenario::moment) is simulated as an outage that ends then.
    #[must_use]
    pub fn simulate(self) -> World {
        let mut world = self.example.world();
        let layout = world.layout();
        if let Some(id) = self
            .failed_domain
            .and_then(|name| layout.domain_named(name))
        {
            let outage = Outage {
                failed: Domains::singleton(id),
                duration: self.moment.or(self.duration.to_millis()),
            };
            // The domain belongs to this cluster, so the command is never rejected.
            let _ = world.apply(&Command::SimulateOutage(outage));
        }
        world
    }
}

/// The state of the lesson, as stored in a permalink.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonState {
    /// The initial cluster.
    pub example: Example,
    /// The reader's actions, in order.
    pub actions: Vec<UserAction>,
}

impl LessonState {
    /// Returns the scenario after the actions.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        Scenario::after(self.example, &self.actions)
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, self)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed or refers to an unknown domain.
    pub fn parse_permalink(body: &str) -> Result<LessonState, LinkError> {
        permalink::read(body)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    fn read(link: &str) -> Result<LessonState, LinkError> {
        permalink::decode(link).and_then(|(lesson, body)| {
            assert_eq!(lesson, SLUG);
            LessonState::parse_permalink(body)
        })
    }

    #[test]
    fn every_action_round_trips() {
        let toggles = Example::ALL
            .into_iter()
            .flat_map(Example::domains)
            .map(UserAction::ToggleFailure);
        let actions = toggles
            .chain(Example::ALL.map(UserAction::SelectExample))
            .chain(OutageDuration::ALL.map(UserAction::SetDuration))
            .chain([UserAction::Seek(3)]);
        let state = LessonState {
            example: Example::ThreeSites,
            actions: actions.collect(),
        };
        assert_eq!(read(&state.permalink()), Ok(state));
    }

    #[test]
    fn failure_carries_over_to_the_other_cluster() {
        let actions = [
            UserAction::ToggleFailure("hv-a"),
            UserAction::SelectExample(Example::ThreeSites),
            UserAction::SetDuration(OutageDuration::Permanent),
            UserAction::ToggleFailure("hv-a"),
        ];
        let scenario = Scenario::after(Example::TwoSites, &actions[..3]);
        assert_eq!(scenario.failed_domain, Some("hv-a"));
        assert_eq!(scenario.example, Example::ThreeSites);
        assert_eq!(scenario.duration, OutageDuration::Permanent);
        assert_eq!(
            Scenario::after(Example::TwoSites, &actions).failed_domain,
            None,
            "a second toggle restores the domain"
        );
    }

    #[test]
    fn failure_is_ignored_in_a_cluster_without_that_domain() {
        let actions = [
            UserAction::ToggleFailure("site-c"),
            UserAction::SelectExample(Example::TwoSites),
            UserAction::SelectExample(Example::ThreeSites),
        ];
        let after = |count| Scenario::after(Example::ThreeSites, &actions[..count]);
        assert_eq!(
            [0, 1, 2, 3].map(|count| after(count).failed_domain),
            [None, Some("site-c"), None, Some("site-c")]
        );
    }

    #[test]
    fn an_unknown_domain_is_rejected() {
        let state = LessonState {
            example: Example::TwoSites,
            actions: vec![UserAction::ToggleFailure("nowhere")],
        };
        assert_eq!(read(&state.permalink()), Err(LinkError::InvalidState));
    }
}
