//! Triggers every `quorum` rule in order of precedence, and tests etcd's reconfiguration checks and
//! the writes lost in a forced recovery.

use std::collections::BTreeSet;
use tsunagu_lessons::permalink;
use tsunagu_lessons::quorum::{Plan, Preset, SLUG};
use tsunagu_model::Model;
use tsunagu_model::quorum::{
    ClusterFunction, Command, Dependencies, DomainKind, Domains, Event, MemberId, Members, Rule,
    Settings, World, WritePause,
};
use tsunagu_model::testing::Explorable;
use tsunagu_model::time::Millis;
use tsunagu_tests::placements::{member, mesh};

/// A cluster of voting members and learners. Each member and each link is a failure domain, with a
/// name such as `m1` or `1-2`.
struct Fixture {
    world: World,
}

impl Fixture {
    fn new(voters: usize, learners: usize) -> Fixture {
        Fixture::with_settings(voters, learners, Settings::default())
    }

    fn with_settings(voters: usize, learners: usize, settings: Settings) -> Fixture {
        let placement = mesh(voters, learners);
        Fixture {
            world: World::new(placement, settings, None).unwrap(),
        }
    }

    fn domains(&self, names: &[&str]) -> Domains {
        names
            .iter()
            .map(|name| self.world.domain_named(name).unwrap())
            .collect()
    }

    #[track_caller]
    fn apply_ok(&mut self, command: &Command) -> Vec<Event> {
        let events = self
            .world
            .apply(command)
            .unwrap_or_else(|rejection| panic!("{command:?}: {rejection:?}"));
        assert!(!events.is_empty(), "{command:?} emitted no event");
        assert_eq!(
            self.world.violated_invariant(),
            None,
            "after {command:?}: {events:?}"
        );
        events
    }

    #[track_caller]
    fn rejected_by(&mut self, command: &Command) -> &'static str {
        let before = self.world.clone();
        let rejection = self
            .world
            .apply(command)
            .expect_err(&format!("{command:?}"));
        assert_eq!(before, self.world, "a rejected command changed the state");
        World::slug(&rejection)
    }

    fn fail(&mut self, names: &[&str]) -> Vec<Event> {
        self.apply_ok(&Command::Fail(self.domains(names)))
    }

    fn repair(&mut self, names: &[&str]) -> Vec<Event> {
        self.apply_ok(&Command::Repair(self.domains(names)))
    }

    fn leader(&self) -> Option<u64> {
        self.world.leader().map(|id| id.index() as u64 + 1)
    }
}

fn write(number: usize) -> Command {
    Command::Write {
        via: member(number),
        replicate_to: None,
    }
}

fn write_replicated_to(number: usize, replicas: &[usize]) -> Command {
    Command::Write {
        via: member(number),
        replicate_to: Some(replicas.iter().copied().map(member).collect()),
    }
}

fn add_voter(name: &str) -> Command {
    Command::AddMember {
        name: name.into(),
        dependencies: Dependencies::default(),
        learner: false,
        links: Vec::new(),
    }
}

fn add_learner(name: &str) -> Command {
    Command::AddMember {
        name: name.into(),
        dependencies: Dependencies::default(),
        learner: true,
        links: Vec::new(),
    }
}

/// Returns a scenario that triggers `rule`, and the next rule in precedence. There is no wildcard
/// arm, so a new rule does not compile until it has a scenario and a position.
fn scenario(rule: Rule) -> (Fixture, Command, Option<Rule>) {
    let mut fixture = Fixture::new(3, 0);
    let (command, next) = match rule {
        Rule::UnknownDomain => (Command::Fail(Domains::EMPTY), Some(Rule::UnknownMember)),
        Rule::UnknownMember => (write(9), Some(Rule::MemberExists)),
        Rule::MemberExists => (add_voter("m2"), Some(Rule::TooManyMembers)),
        Rule::TooManyMembers => {
            // Member IDs are not reused, so this uses up all of them.
            for _ in 3..Members::CAPACITY {
                fixture.apply_ok(&add_learner("next"));
                let id = fixture.world.member_named("next").unwrap();
                fixture.apply_ok(&Command::RemoveMember(id));
            }
            (add_learner("next"), Some(Rule::MemberDown))
        }
        Rule::MemberDown => {
            fixture.fail(&["m2"]);
            (write(2), Some(Rule::LearnerOnlyReads))
        }
        Rule::LearnerOnlyReads => {
            fixture = Fixture::new(3, 1);
            (write(4), Some(Rule::NoLeader))
        }
        Rule::NoLeader => {
            fixture.fail(&["m2", "m3"]);
            (write(1), Some(Rule::LeaderUnreachable))
        }
        Rule::LeaderUnreachable => {
            fixture.fail(&["1-2"]);
            (write(2), Some(Rule::NotALearner))
        }
        Rule::NotALearner => (Command::PromoteMember(member(2)), Some(Rule::NotAVoter)),
        Rule::NotAVoter => {
            fixture = Fixture::new(3, 1);
            (Command::MoveLeader(member(4)), Some(Rule::TooManyLearners))
        }
        Rule::TooManyLearners => {
            fixture = Fixture::new(3, 1);
            (add_learner("m5"), Some(Rule::LearnerNotReady))
        }
        Rule::LearnerNotReady => {
            fixture.apply_ok(&add_learner("m4"));
            (
                Command::PromoteMember(member(4)),
                Some(Rule::NotEnoughStartedMembers),
            )
        }
        Rule::NotEnoughStartedMembers => {
            // m3 is added but never started, so only one of the two remaining members would be
            // started.
            fixture = Fixture::new(2, 0);
            fixture.apply_ok(&add_voter("m3"));
            (
                Command::RemoveMember(member(2)),
                Some(Rule::UnhealthyCluster),
            )
        }
        Rule::UnhealthyCluster => {
            fixture.fail(&["m3"]);
            (add_voter("m4"), Some(Rule::NoSnapshot))
        }
        Rule::NoSnapshot => (Command::RestoreSnapshot, None),
    };
    (fixture, command, next)
}

#[test]
fn every_rule_is_triggered_in_order_of_precedence() {
    let mut triggered = Vec::new();
    let mut next = Some(Rule::UnknownDomain);
    while let Some(rule) = next {
        let (mut fixture, command, successor) = scenario(rule);
        let decided = fixture.world.decide(&command);
        assert_eq!(
            decided.map_err(|rejection| rejection.rule()),
            Err(rule),
            "{command:?}"
        );
        assert_eq!(fixture.rejected_by(&command), rule.as_str());
        triggered.push(rule);
        next = successor;
    }
    assert_eq!(
        triggered,
        Rule::ALL,
        "Rule::ALL lists every rule in order of precedence"
    );
    assert!(Rule::ALL.is_sorted(), "rules are ordered by precedence");
    let slugs: BTreeSet<&str> = Rule::ALL.iter().map(|rule| rule.as_str()).collect();
    assert_eq!(slugs.len(), Rule::ALL.len());
    let has_source =
        |rule: &Rule| !rule.source().document.is_empty() && !rule.source().location.is_empty();
    assert!(Rule::ALL.iter().all(has_source));
}

/// After `etcdctl member add`, a single-member cluster has no quorum until the second member
/// starts. The `unstarted-no-quorum-*` fixtures record the same behavior in a real etcd cluster.
#[test]
fn adding_a_second_member_loses_quorum_until_it_starts() {
    let mut fixture = Fixture::new(1, 0);
    fixture.apply_ok(&write(1));
    let events = fixture.apply_ok(&add_voter("m2"));
    assert!(
        matches!(events[1], Event::LeaderPartitioned(id) if id == member(1)),
        "{events:?}"
    );
    assert_eq!(fixture.rejected_by(&write(1)), "no-leader");
    assert_eq!(
        fixture.rejected_by(&Command::RemoveMember(member(2))),
        "no-leader",
        "the new member cannot be removed without quorum"
    );
    let events = fixture.apply_ok(&Command::StartMember(member(2)));
    let Some(Event::CaughtUp {
        member: caught_up, ..
    }) = events.last()
    else {
        panic!("no member caught up: {events:?}");
    };
    assert_eq!(*caught_up, member(2));
    assert_eq!(fixture.leader(), Some(1));
    assert_eq!(fixture.world.committed_writes_on(member(2)), 1);
    fixture.apply_ok(&write(2));
}

/// The strict reconfiguration check rejects a new member while another one is down.
#[test]
fn failed_member_must_be_removed_before_adding_another() {
    let mut fixture = Fixture::new(3, 0);
    fixture.fail(&["m3"]);
    assert_eq!(fixture.rejected_by(&add_voter("m4")), "unhealthy-cluster");
    assert_eq!(
        fixture.rejected_by(&add_learner("m4")),
        "unhealthy-cluster",
        "a learner is rejected too"
    );
    assert_eq!(
        fixture.rejected_by(&Command::RemoveMember(member(2))),
        "unhealthy-cluster",
        "a healthy member cannot be removed"
    );
    fixture.apply_ok(&Command::RemoveMember(member(3)));
    fixture.apply_ok(&add_voter("m3"));
    assert_eq!(fixture.world.placement().voters().len(), 3);
    assert_eq!(
        fixture.leader(),
        Some(1),
        "two of three members are a quorum"
    );
    // Member IDs are not reused, so the new m3 is member 4.
    fixture.apply_ok(&Command::StartMember(member(4)));
    fixture.fail(&["m2"]);
    assert_eq!(
        fixture.leader(),
        Some(1),
        "the new member counts toward the quorum"
    );

    // Without the check, adding the member loses quorum, and the member can no longer be removed.
    let settings = Settings {
        strict_reconfig: false,
        ..Settings::default()
    };
    let mut fixture = Fixture::with_settings(3, 0, settings);
    fixture.fail(&["m3"]);
    let events = fixture.apply_ok(&add_voter("m4"));
    let no_quorum = Event::NoQuorum { up: 2, quorum: 3 };
    assert!(events.contains(&no_quorum), "{events:?}");
    assert_eq!(
        fixture.rejected_by(&Command::RemoveMember(member(4))),
        "no-leader"
    );
}

/// kubeadm's procedure: add a learner, start it, promote it.
#[test]
fn learner_does_not_affect_quorum_until_promoted() {
    let mut fixture = Fixture::new(2, 0);
    fixture.apply_ok(&add_learner("m3"));
    assert_eq!(
        fixture.leader(),
        Some(1),
        "a learner does not count toward the quorum"
    );
    assert_eq!(
        fixture.rejected_by(&Command::PromoteMember(member(3))),
        "learner-not-ready"
    );
    fixture.apply_ok(&Command::StartMember(member(3)));
    fixture.apply_ok(&Command::PromoteMember(member(3)));
    fixture.fail(&["m2"]);
    assert_eq!(
        fixture.leader(),
        Some(1),
        "two of three members are a quorum"
    );
    let endpoint = fixture.world.endpoint(member(3));
    assert!(endpoint.writes && !endpoint.stale);
}

/// Destroying two of three members at once loses quorum, but removing them one at a time does not.
#[test]
fn members_must_be_removed_one_at_a_time() {
    let mut fixture = Fixture::new(3, 0);
    fixture.apply_ok(&write(1));
    fixture.apply_ok(&Command::LoseDisk(member(2)));
    fixture.apply_ok(&Command::LoseDisk(member(3)));
    assert_eq!(
        (fixture.leader(), fixture.rejected_by(&write(1))),
        (None, "no-leader")
    );
    assert_eq!(
        fixture.rejected_by(&Command::RemoveMember(member(2))),
        "no-leader"
    );
    assert_eq!(
        fixture.rejected_by(&Command::StartMember(member(2))),
        "member-down",
        "a member without its data cannot restart with its old ID"
    );
    let events = fixture.apply_ok(&Command::ForceNewCluster(member(1)));
    assert!(matches!(
        events[0],
        Event::NewClusterForced { lost_writes: 0, .. }
    ));
    fixture.apply_ok(&add_voter("m2"));

    let mut fixture = Fixture::new(3, 0);
    fixture.apply_ok(&Command::RemoveMember(member(3)));
    fixture.fail(&["m3"]);
    assert_eq!(fixture.leader(), Some(1));
    fixture.apply_ok(&Command::RemoveMember(member(2)));
    fixture.fail(&["m2"]);
    fixture.apply_ok(&write(1));
    assert_eq!(
        fixture.rejected_by(&Command::RemoveMember(member(1))),
        "not-enough-started-members",
        "the last member cannot be removed"
    );
    assert_eq!(fixture.rejected_by(&write(2)), "unknown-member");
}

#[test]
fn the_leader_may_remove_itself() {
    let mut fixture = Fixture::new(4, 0);
    let events = fixture.apply_ok(&Command::RemoveMember(member(1)));
    let elected = Event::Elected {
        leader: member(2),
        pause: WritePause::Election,
    };
    assert_eq!(events, [Event::MemberRemoved(member(1)), elected]);
    assert_eq!(fixture.leader(), Some(2));
}

/// Site A has m1 and m2, and site B has m3. Writes that were replicated only within site A are lost
/// when that site fails. If the leader is in site B, nothing is lost.
#[test]
fn force_new_cluster_loss_depends_on_leader_location() {
    let site_a = ["m1", "m2"];
    let mut fixture = Fixture::new(3, 0);
    fixture.apply_ok(&write(1));
    fixture.apply_ok(&write_replicated_to(1, &[2]));
    fixture.apply_ok(&write_replicated_to(1, &[2]));
    assert!(
        !fixture.world.have_all_writes(Members::singleton(member(3))),
        "both members that acknowledged the writes are in site A"
    );
    let site_a_members = [member(1), member(2)].into_iter().collect();
    assert!(fixture.world.have_all_writes(site_a_members));
    fixture.fail(&site_a);
    assert_eq!(fixture.rejected_by(&write(3)), "no-leader");
    let events = fixture.apply_ok(&Command::ForceNewCluster(member(3)));
    assert!(
        matches!(events[0], Event::NewClusterForced { lost_writes: 2, .. }),
        "{events:?}"
    );
    assert_eq!(fixture.world.committed_writes(), 1);
    // When site A returns, its two members form a second cluster with the old membership.
    let events = fixture.repair(&site_a);
    let split_brain = Event::SplitBrain {
        leaders: site_a_members,
    };
    assert_eq!(events.last(), Some(&split_brain));

    let mut fixture = Fixture::new(3, 0);
    fixture.apply_ok(&Command::MoveLeader(member(3)));
    fixture.apply_ok(&write_replicated_to(3, &[1]));
    assert!(fixture.world.have_all_writes(Members::singleton(member(3))));
    fixture.fail(&site_a);
    let events = fixture.apply_ok(&Command::ForceNewCluster(member(3)));
    assert!(
        matches!(events[0], Event::NewClusterForced { lost_writes: 0, .. }),
        "{events:?}"
    );
}

#[test]
fn restore_loses_writes_after_the_snapshot() {
    let mut fixture = Fixture::new(3, 0);
    fixture.apply_ok(&write(1));
    let events = fixture.apply_ok(&Command::SaveSnapshot(member(2)));
    assert!(matches!(
        events[..],
        [Event::SnapshotTaken { writes: 1, .. }]
    ));
    fixture.apply_ok(&write(1));
    fixture.apply_ok(&write(1));
    for number in [1, 2] {
        fixture.apply_ok(&Command::LoseDisk(member(number)));
    }
    fixture.fail(&["m3"]);
    let events = fixture.apply_ok(&Command::RestoreSnapshot);
    let restored = Event::SnapshotRestored {
        members: [member(1), member(2)].into_iter().collect(),
        lost_writes: 2,
    };
    assert_eq!(events[0], restored);
    assert_eq!(
        (fixture.leader(), fixture.world.committed_writes()),
        (Some(1), 1)
    );
    fixture.apply_ok(&write(1));
    let events = fixture.repair(&["m3"]);
    assert!(
        fixture.world.split_brain_leaders().is_empty(),
        "one member of three cannot elect a leader: {events:?}"
    );
}

#[test]
fn restore_can_recover_writes_lost_by_force_new_cluster() {
    let mut fixture = Fixture::new(3, 0);
    fixture.fail(&["m3"]);
    fixture.apply_ok(&write(1));
    fixture.apply_ok(&Command::SaveSnapshot(member(1)));
    fixture.fail(&["m1", "m2"]);
    fixture.repair(&["m3"]);
    fixture.apply_ok(&Command::ForceNewCluster(member(3)));
    assert_eq!(fixture.world.committed_writes(), 0);
    let events = fixture.apply_ok(&Command::RestoreSnapshot);
    assert!(
        matches!(events[0], Event::SnapshotRestored { lost_writes: 0, .. }),
        "{events:?}"
    );
    assert_eq!(
        fixture.world.committed_writes(),
        1,
        "the write is recovered"
    );
}

#[test]
fn rejoining_member_drops_uncommitted_entries() {
    let settings = Settings {
        continuous_writes: true,
        ..Settings::default()
    };
    let mut fixture = Fixture::with_settings(3, 0, settings);
    let links = ["1-2", "1-3"];
    let events = fixture.fail(&links);
    let replicas = Members::singleton(member(1));
    assert!(events.contains(&Event::UncommittedAppended { replicas }));
    assert_eq!(fixture.leader(), Some(2));
    let events = fixture.repair(&links);
    let dropped = events
        .iter()
        .any(|event| matches!(event, Event::CaughtUp { dropped: 1, .. }));
    assert!(dropped, "{events:?}");
    assert_eq!(fixture.leader(), Some(2), "pre-vote prevents a disruption");
}

/// With stacked etcd, an API server depends on its local member. With external etcd, it uses all
/// members.
#[test]
fn api_server_is_available_if_one_of_its_endpoints_is() {
    let mut fixture = Fixture::new(3, 0);
    fixture.fail(&["1-2"]);
    let serving = |world: &World| {
        (0..3)
            .map(|index| world.api_server_status(index).serving)
            .collect::<Vec<_>>()
    };
    assert_eq!(serving(&fixture.world), [true, false, true]);

    let mut external = fixture.world.api_servers().to_vec();
    for server in &mut external {
        server.dependencies = Dependencies::default();
        server.etcd_endpoints = (1..=3)
            .map(|number| (member(number), Dependencies::default()))
            .collect();
    }
    assert_eq!(
        serving(&fixture.world.clone().with_api_servers(external)),
        [true; 3]
    );
    fixture.fail(&["m3"]);
    assert_eq!(serving(&fixture.world), [false; 3]);
    let available: Vec<ClusterFunction> = ClusterFunction::ALL
        .into_iter()
        .filter(|&function| fixture.world.is_available(function))
        .collect();
    assert_eq!(
        available,
        [
            ClusterFunction::RunningPods,
            ClusterFunction::ContainerRestarts,
            ClusterFunction::ExistingServices
        ]
    );
}

/// The leader's location determines the write latency.
#[test]
fn commit_latency_is_the_round_trip_that_completes_the_quorum() {
    let placement = Preset::TwoSites.placement();
    let [a, b] =
        ["site-a", "site-b"].map(|name| Domains::singleton(placement.domain_named(name).unwrap()));
    let latency = |leader, failed| placement.commit_latency(member(leader), failed);
    assert_eq!(
        latency(1, Domains::EMPTY),
        Some(Millis::ZERO),
        "the other member in site A is local"
    );
    assert_eq!(
        latency(3, Domains::EMPTY),
        Some(Millis(20)),
        "every write crosses the VPN"
    );
    assert_eq!((latency(1, b), latency(3, a)), (Some(Millis::ZERO), None));
    let hub = Preset::HubAndSpoke.placement();
    assert_eq!(
        hub.commit_latency(member(2), Domains::EMPTY),
        Some(Millis(20))
    );
}

#[test]
fn presets_have_the_expected_single_points_of_failure() {
    let single_points = |preset: Preset| {
        let placement = preset.placement();
        let cuts = placement.minimal_cuts(Domains::EMPTY, 1);
        let names = cuts.iter().flat_map(|cut| cut.iter());
        names
            .map(|id| placement.domain(id).unwrap().name.to_string())
            .collect::<Vec<_>>()
    };
    assert_eq!(
        single_points(Preset::TwoSites),
        ["site-a", "switch-a", "ups-a"]
    );
    assert_eq!(
        single_points(Preset::SharedHypervisor),
        ["site-a", "host-1"]
    );
    assert_eq!(single_points(Preset::OneHypervisor), ["host-1", "switch-1"]);
    assert!(single_points(Preset::ThreeSites).is_empty());
    assert_eq!(single_points(Preset::HubAndSpoke), ["site-a"]);
    let recommended_change = |preset: Preset| {
        let change = preset
            .placement()
            .recommend_change(DomainKind::Site)
            .unwrap();
        let changed_members = change.moved + change.added + change.removed;
        let sites_to_bypass = change.transit_domains.len();
        (changed_members, sites_to_bypass)
    };
    assert_eq!(
        recommended_change(Preset::HubAndSpoke),
        (0, 1),
        "the members are spread across sites, but all links go through one site"
    );
    assert_eq!(recommended_change(Preset::TwoSites), (1, 0));
    assert_eq!(
        Preset::ThreeSites
            .placement()
            .recommend_change(DomainKind::Site),
        None
    );
}

/// Advances a linear congruential generator, with Knuth's MMIX constants.
fn next_random(state: u64) -> u64 {
    state
        .wrapping_mul(6_364_136_223_846_793_005)
        .wrapping_add(1_442_695_040_888_963_407)
}

/// Picks one of the candidate commands, or one that affects a random member. Each choice uses
/// different high bits of `random`, because the low bits of the generator have short periods.
fn random_command(world: &World, step: u64, random: u64) -> Command {
    let placement = world.placement();
    let members: Vec<MemberId> = placement.current_members().iter().collect();
    let chosen = members[(random >> 40) as usize % members.len()];

    let mut commands = world.candidate_commands();
    if members.len() < 6 {
        commands.push(Command::AddMember {
            name: format!("n{step}").into(),
            dependencies: placement.member(chosen).unwrap().dependencies.clone(),
            learner: (random >> 50) & 1 == 0,
            links: Vec::new(),
        });
    }
    if step.is_multiple_of(50) {
        commands.push(Command::LoseDisk(chosen));
    }
    commands.push(Command::Write {
        via: chosen,
        replicate_to: Some(Members::singleton(chosen)),
    });
    commands[(random >> 33) as usize % commands.len()].clone()
}

fn variant_name(event: &Event) -> String {
    let debug = format!("{event:?}");
    debug.split(['(', ' ']).next().unwrap().to_owned()
}

/// Applies 2000 random candidate commands under every combination of settings.
#[test]
fn random_walks_preserve_invariants() {
    let (mut rejections, mut event_kinds) = (BTreeSet::new(), BTreeSet::new());
    for (index, preset) in Preset::ALL.into_iter().enumerate() {
        for bits in 0..8_u64 {
            let is_set = |bit: u64| (bits >> bit) & 1 == 1;
            let settings = Settings {
                strict_reconfig: is_set(0),
                pre_vote: is_set(1),
                continuous_writes: is_set(2),
                ..Settings::default()
            };
            let mut world = World::new(preset.placement(), settings, None).unwrap();
            let mut random = 1234 + 8 * index as u64 + bits;
            for step in 0..2000_u64 {
                random = next_random(random);
                let command = random_command(&world, step, random);
                let committed = world.committed_writes();
                match world.apply(&command) {
                    Ok(events) => {
                        assert!(!events.is_empty());
                        let may_lose_writes = matches!(
                            command,
                            Command::LoseDisk(_)
                                | Command::ForceNewCluster(_)
                                | Command::RestoreSnapshot
                        );
                        assert!(
                            may_lose_writes || world.committed_writes() >= committed,
                            "{command:?} lost committed writes: {events:?}"
                        );
                        event_kinds.extend(events.iter().map(variant_name));
                    }
                    Err(rejection) => {
                        rejections.insert(World::slug(&rejection));
                    }
                }
                assert_eq!(
                    world.violated_invariant(),
                    None,
                    "{preset:?} {settings:?}: step {step}, {command:?}"
                );
            }
        }
    }
    // Check how many kinds of events and rejections the walks cover. No walk reaches
    // `ElectionBlockedByLogs`, which is tested in `tests/conformance/raft.rs`.
    assert_eq!(event_kinds.len(), 24, "{event_kinds:?}");
    assert_eq!(rejections.len(), 10, "{rejections:?}");
}

/// Decodes and replays a link as the page does.
#[test]
fn link_round_trips_the_history() {
    for preset in Preset::ALL {
        let plan = Plan::from_preset(preset);
        let mut timeline = plan.clone().replay([]);
        let mut random = 5;
        for _ in 0..40 {
            let commands = timeline.now().candidate_commands();
            random = next_random(random);
            timeline.apply(commands[(random >> 33) as usize % commands.len()].clone());
        }
        let link = timeline
            .start()
            .permalink(timeline.past().iter().map(|step| &step.command));
        let (lesson, body) = permalink::decode(&link).unwrap();
        let (decoded, commands) = Plan::parse_permalink(body).unwrap();
        assert_eq!((lesson, decoded.preset()), (SLUG, Some(preset)));
        assert_eq!(decoded.replay(commands), timeline);
    }
}
