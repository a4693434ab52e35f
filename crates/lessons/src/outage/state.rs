//! The reader's choices in the `outage` lesson, which simulates the outage of a failure domain,
//! and their permalink.

use super::example::Example;
use super::simulation::Outage;
use super::world::{Command, World};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Deserializer, Serialize, de};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::quorum::Domains;
use tsunagu_model::time::Millis;
use tsunagu_model::{Model, variants};

/// A figure of the whole cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Scene {
    /// Four failure domains of the two-site cluster.
    SharedDomains,
    /// The loss of a site or a node, with two and with three sites.
    ThirdSite,
    /// Every domain and setting.
    Full,
}

impl Scene {
    /// All scenes, in reading order.
    pub const ALL: [Scene; 3] = variants();

    /// Returns the figure's name in permalinks.
    #[must_use]
    pub const fn slug(self) -> &'static str {
        match self {
            Scene::SharedDomains => "shared-domains",
            Scene::ThirdSite => "third-site",
            Scene::Full => "outage",
        }
    }

    /// Returns the scene with this slug.
    #[must_use]
    pub fn from_slug(slug: &str) -> Option<Scene> {
        Scene::ALL.into_iter().find(|scene| scene.slug() == slug)
    }

    /// Returns the actions that have a control, or `None` if all do.
    #[must_use]
    pub const fn controls(self) -> Option<&'static [UserAction]> {
        use UserAction::{SelectExample, ToggleFailure};
        match self {
            Scene::SharedDomains => Some(&[
                ToggleFailure("hv-a"),
                ToggleFailure("site-a"),
                ToggleFailure("power-b"),
                ToggleFailure("site-b"),
            ]),
            Scene::ThirdSite => Some(&[
                SelectExample(Example::ThreeSites),
                SelectExample(Example::TwoSites),
                ToggleFailure("site-a"),
                ToggleFailure("node-a1"),
            ]),
            Scene::Full => None,
        }
    }

    /// Returns whether an action has a control.
    #[must_use]
    pub fn has_control(self, action: UserAction) -> bool {
        self.controls()
            .is_none_or(|controls| controls.contains(&action))
    }

    /// Returns a link to the state after `actions`.
    #[must_use]
    pub fn permalink(self, actions: &[UserAction]) -> String {
        permalink::create(self.slug(), &actions)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or the scene lacks one of its actions.
    pub fn parse_permalink(self, body: &str) -> Result<Vec<UserAction>, LinkError> {
        let actions: Vec<UserAction> = permalink::read(body)?;
        let is_valid = actions.iter().all(|&action| self.has_control(action));
        is_valid.then_some(actions).ok_or(LinkError::InvalidState)
    }
}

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

    /// Returns the last time that the figure's clock shows. A permanent outage has settled by then.
    #[must_use]
    pub fn end(self) -> Millis {
        self.to_millis().unwrap_or(Millis::minutes(30))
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
    /// Shows this time after the failure, if it is during the outage.
    Seek(Millis),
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
    /// Returns the scenario after `actions`, starting from the healthy two-site cluster.
    #[must_use]
    pub fn after(actions: &[UserAction]) -> Scenario {
        let mut example = Example::TwoSites;
        let mut duration = OutageDuration::FifteenMinutes;
        // The failure carries over to any other cluster that has a domain of the same name.
        let mut failed = None;
        let mut moment = None;
        for action in actions {
            moment = None;
            match *action {
                UserAction::Seek(time) => {
                    moment = (Millis::ZERO < time && time < duration.end()).then_some(time)
                }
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

#[cfg(test)]
mod tests {
    use super::*;

    fn round_trip(scene: Scene, actions: &[UserAction]) -> Result<Vec<UserAction>, LinkError> {
        scene.parse_permalink(permalink::body(&scene.permalink(actions)))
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
            .chain([UserAction::Seek(Millis(3))]);
        let actions = Vec::from_iter(actions);
        assert_eq!(
            round_trip(Scene::ThirdSite, &actions),
            Err(LinkError::InvalidState)
        );
        assert_eq!(round_trip(Scene::Full, &actions), Ok(actions));
    }

    #[test]
    fn failure_carries_over_to_the_other_cluster() {
        let actions = [
            UserAction::ToggleFailure("hv-a"),
            UserAction::SelectExample(Example::ThreeSites),
            UserAction::SetDuration(OutageDuration::Permanent),
            UserAction::ToggleFailure("hv-a"),
        ];
        let scenario = Scenario::after(&actions[..3]);
        assert_eq!(scenario.failed_domain, Some("hv-a"));
        assert_eq!(scenario.example, Example::ThreeSites);
        assert_eq!(scenario.duration, OutageDuration::Permanent);
        assert_eq!(
            Scenario::after(&actions).failed_domain,
            None,
            "a second toggle restores the domain"
        );
    }

    #[test]
    fn failure_is_ignored_in_a_cluster_without_that_domain() {
        let actions = [
            UserAction::SelectExample(Example::ThreeSites),
            UserAction::ToggleFailure("site-c"),
            UserAction::SelectExample(Example::TwoSites),
            UserAction::SelectExample(Example::ThreeSites),
        ];
        let after = |count| Scenario::after(&actions[..=count]);
        assert_eq!(
            [0, 1, 2, 3].map(|count| after(count).failed_domain),
            [None, Some("site-c"), None, Some("site-c")]
        );
    }

    #[test]
    fn an_unknown_domain_is_rejected() {
        let actions = [UserAction::ToggleFailure("nowhere")];
        assert_eq!(
            round_trip(Scene::Full, &actions),
            Err(LinkError::InvalidState)
        );
    }
}
