//! The initial state of the `quorum` figure, and its permalink.

use super::examples::Preset;
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::quorum::{
    Command, Domain, Domains, Link, Member, MemberId, Placement, Rejection, Settings, World,
};
use tsunagu_model::{Start, Timeline};

/// The figure's name in permalinks.
pub const SLUG: &str = "quorum";

/// What a link to the figure contains.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FigureState {
    /// The initial state.
    pub plan: Plan,
    /// The commands to replay on it.
    pub commands: Vec<Command>,
    /// The placement that the reader has just switched from, if anything had failed there.
    pub previous: Option<PreviousPlacement>,
}

impl FigureState {
    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, self)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or the placement, timers or leader are
    /// invalid.
    pub fn parse_permalink(body: &str) -> Result<FigureState, LinkError> {
        permalink::read(body)
    }

    /// Returns the cluster after the commands, with their history.
    #[must_use]
    pub fn replay(self) -> Timeline<World, Plan> {
        self.plan.replay(self.commands)
    }
}

/// A placement and its failures, with which the figure compares the current placement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviousPlacement {
    /// The placement.
    pub preset: Preset,
    /// Its failed domains.
    pub failed: Domains,
}

impl PreviousPlacement {
    /// Returns the cluster after those failures.
    #[must_use]
    pub fn world(self) -> World {
        let timeline = Plan::from_preset(self.preset).replay([Command::Fail(self.failed)]);
        timeline.now().clone()
    }
}

/// The initial state of the figure: a placement, the etcd settings and the first leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "EncodedPlan", into = "EncodedPlan")]
pub struct Plan {
    preset: Option<Preset>,
    placement: Placement,
    settings: Settings,
    leader: Option<MemberId>,
}

impl Plan {
    /// Creates a plan from a preset, with the default settings.
    #[must_use]
    pub fn from_preset(preset: Preset) -> Plan {
        Plan {
            preset: Some(preset),
            placement: preset.placement(),
            settings: Settings::default(),
            leader: None,
        }
    }

    /// Creates a plan with any placement, settings and leader.
    ///
    /// # Errors
    /// See [`World::new`].
    pub fn new(
        placement: Placement,
        settings: Settings,
        leader: Option<MemberId>,
    ) -> Result<Plan, Rejection> {
        World::new(placement.clone(), settings, leader)?;
        let preset = matching_preset(&placement);
        Ok(Plan {
            preset,
            placement,
            settings,
            leader,
        })
    }

    /// Returns the preset that has this placement, if any.
    #[must_use]
    pub fn preset(&self) -> Option<Preset> {
        self.preset
    }

    /// Returns the first leader, if the plan specifies one.
    #[must_use]
    pub fn leader(&self) -> Option<MemberId> {
        self.leader
    }

    /// Returns the members and their dependencies.
    #[must_use]
    pub fn placement(&self) -> &Placement {
        &self.placement
    }

    /// Returns a link to the state after `commands`.
    ///
    /// ```
    /// use tsunagu_lessons::permalink;
    /// use tsunagu_lessons::quorum::{FigureState, Plan, Preset};
    /// use tsunagu_model::quorum::{Command, Domains};
    ///
    /// let plan = Plan::from_preset(Preset::TwoSites);
    /// let vpn = plan.placement().domain_named("vpn").expect("the domain exists");
    /// let commands = [Command::Fail(Domains::singleton(vpn))];
    /// let link = plan.permalink(&commands);
    /// let state = FigureState::parse_permalink(&permalink::decode(&link)?.body)?;
    /// assert_eq!((state.plan, state.commands), (plan, commands.to_vec()));
    /// # Ok::<(), permalink::LinkError>(())
    /// ```
    #[must_use]
    pub fn permalink<'c>(&self, commands: impl IntoIterator<Item = &'c Command>) -> String {
        let state = FigureState {
            plan: self.clone(),
            commands: commands.into_iter().cloned().collect(),
            previous: None,
        };
        state.permalink()
    }

    /// Applies the commands to the initial state in order, and returns the resulting cluster with
    /// the history of those commands.
    #[must_use]
    pub fn replay(self, commands: impl IntoIterator<Item = Command>) -> Timeline<World, Plan> {
        let mut timeline = Timeline::from_start(self);
        for command in commands {
            timeline.apply(command);
        }
        timeline
    }
}

impl Start<World> for Plan {
    fn initial_state(&self) -> World {
        World::new(self.placement.clone(), self.settings, self.leader)
            .expect("`Plan::new` validated the leader")
    }
}

/// Returns the preset that has this placement, if any.
fn matching_preset(placement: &Placement) -> Option<Preset> {
    Preset::ALL
        .into_iter()
        .find(|preset| preset.placement() == *placement)
}

/// The serialized form of a [`Plan`], before validation.
#[derive(Serialize, Deserialize)]
struct EncodedPlan {
    placement: EncodedPlacement,
    settings: Settings,
    leader: Option<MemberId>,
}

/// A preset is stored by its ID, which keeps most links short.
#[derive(Serialize, Deserialize)]
enum EncodedPlacement {
    Preset(Preset),
    Custom {
        domains: Vec<Domain>,
        members: Vec<Member>,
        links: Vec<Link>,
    },
}

impl From<Plan> for EncodedPlan {
    fn from(plan: Plan) -> EncodedPlan {
        let placement = match plan.preset {
            Some(preset) => EncodedPlacement::Preset(preset),
            None => EncodedPlacement::Custom {
                domains: plan.placement.domains().to_vec(),
                members: plan.placement.members().to_vec(),
                links: plan.placement.links().to_vec(),
            },
        };
        EncodedPlan {
            placement,
            settings: plan.settings,
            leader: plan.leader,
        }
    }
}

impl TryFrom<EncodedPlan> for Plan {
    type Error = &'static str;

    fn try_from(encoded: EncodedPlan) -> Result<Plan, Self::Error> {
        let placement = match encoded.placement {
            EncodedPlacement::Preset(preset) => preset.placement(),
            EncodedPlacement::Custom {
                domains,
                members,
                links,
            } => Placement::new(domains, members, links).map_err(|_| "invalid placement")?,
        };
        let timers = encoded.settings.timers;
        timers.validate().map_err(|_| "invalid timers")?;
        Plan::new(placement, encoded.settings, encoded.leader).map_err(|_| "invalid leader")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_model::quorum::{
        Dependencies, DomainId, DomainKind, Domains, LinkEnds, Members, Numbered, Timers,
    };
    use tsunagu_model::time::Millis;

    #[test]
    fn a_custom_placement_and_every_command_round_trip() {
        let domain = |name: &str, kind| Domain {
            name: name.into(),
            kind,
        };
        let domains = [
            domain("192.0.2.12", DomainKind::Host),
            domain("東京 A—B", DomainKind::Site),
        ]
        .into();
        let host = DomainId::numbered(0);
        let site = DomainId::numbered(1);
        let group = Domains::singleton(host).with(site);
        let members = [
            Member::voter(
                "node-two.example",
                Dependencies([Domains::singleton(site), group].into()),
            ),
            Member::learner("学習者", Dependencies::default()),
        ];
        let link = Link {
            ends: LinkEnds::Members(MemberId::numbered(0), MemberId::numbered(1)),
            dependencies: Dependencies::all([host]),
            round_trip: Millis(20),
        };
        let placement =
            Placement::new(domains, members.into(), [link].into()).expect("a valid placement");
        let settings = Settings {
            pre_vote: false,
            continuous_writes: true,
            ..Settings::default()
        };
        let plan =
            Plan::new(placement, settings, Some(MemberId::numbered(0))).expect("a valid leader");

        let commands = [
            Command::Fail(group),
            Command::Repair(Domains::singleton(host)),
            Command::Write {
                via: MemberId::numbered(0),
                replicate_to: None,
            },
            Command::Write {
                via: MemberId::numbered(0),
                replicate_to: Some(Members::EMPTY),
            },
            Command::Write {
                via: MemberId::numbered(0),
                replicate_to: Some(Members::first_n(2)),
            },
            Command::MoveLeader(MemberId::numbered(0)),
        ];

        let link = plan.permalink(&commands);
        assert!(
            link.bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte)),
            "{link}"
        );
        let link = permalink::decode(&link).expect("a valid link");
        assert_eq!(link.figure, SLUG);
        assert_eq!(
            FigureState::parse_permalink(&link.body).map(|state| (state.plan, state.commands)),
            Ok((plan.clone(), commands.to_vec()))
        );
    }

    #[test]
    fn invalid_plans_are_rejected() {
        let read = |plan: EncodedPlan, commands: &[Command]| {
            let link = permalink::create(SLUG, &(plan, commands, None::<PreviousPlacement>));
            FigureState::parse_permalink(&permalink::body(&link)).err()
        };
        let valid = || EncodedPlan::from(Plan::from_preset(Preset::TwoSites));
        let invalid = Some(LinkError::InvalidState);
        assert_eq!(read(valid(), &[]), None);

        let timers = Timers {
            heartbeat: Millis(100),
            election: Millis(200),
        };
        let settings = Settings {
            timers,
            ..Settings::default()
        };
        let plan = EncodedPlan {
            settings,
            ..valid()
        };
        assert_eq!(read(plan, &[]), invalid, "election timeout too short");

        let leader = Some(MemberId::numbered(9));
        let plan = EncodedPlan { leader, ..valid() };
        assert_eq!(read(plan, &[]), invalid, "unknown leader");

        let member = Member::voter("m1", Dependencies::all([DomainId::numbered(9)]));
        let placement = EncodedPlacement::Custom {
            domains: Vec::new(),
            members: [member].into(),
            links: Vec::new(),
        };
        let plan = EncodedPlan {
            placement,
            ..valid()
        };
        assert_eq!(read(plan, &[]), invalid, "unknown domain");

        assert_eq!(
            read(valid(), &[Command::MoveLeader(MemberId::numbered(64))]),
            invalid,
            "ID out of range"
        );
    }
}
