//! Tests replication and the example placements. The other cases are in `tests/stories/quorum`.

use std::collections::BTreeSet;
use tsunagu_lessons::permalink;
use tsunagu_lessons::quorum::{FigureState, Plan, Preset, SLUG};
use tsunagu_model::Model;
use tsunagu_model::quorum::{
    Command, DomainKind, Domains, Event, MemberId, Members, Settings, World,
};
use tsunagu_model::testing::Explorable;
use tsunagu_model::time::Millis;
use tsunagu_tests::placements::{member, mesh};
use tsunagu_tests::variant_name;

#[test]
fn rejoining_member_drops_uncommitted_entries() {
    let settings = Settings {
        continuous_writes: true,
        ..Settings::default()
    };
    let mut world = World::new(mesh(3, 0), settings, None).unwrap();
    let links = Domains::from_iter(["1-2", "1-3"].map(|name| world.domain_named(name).unwrap()));
    let events = world.apply(&Command::Fail(links)).unwrap();
    assert_eq!(world.violated_invariant(), None);
    let replicas = Members::singleton(member(1));
    assert!(events.contains(&Event::UncommittedAppended { replicas }));
    assert_eq!(world.leader(), Some(member(2)));
    let events = world.apply(&Command::Repair(links)).unwrap();
    assert_eq!(world.violated_invariant(), None);
    let dropped = events
        .iter()
        .any(|event| matches!(event, Event::CaughtUp { dropped: 1, .. }));
    assert!(dropped, "{events:?}");
    assert_eq!(
        world.leader(),
        Some(member(2)),
        "pre-vote prevents a disruption"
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
        ["site-a", "switch-a", "ups-a", "array-a"]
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
fn random_command(world: &World, random: u64) -> Command {
    let placement = world.placement();
    let members: Vec<MemberId> = placement.current_members().iter().collect();
    let chosen = members[(random >> 40) as usize % members.len()];

    let mut commands = world.candidate_commands();
    commands.push(Command::Write {
        via: chosen,
        replicate_to: Some(Members::singleton(chosen)),
    });
    commands[(random >> 33) as usize % commands.len()].clone()
}

/// Applies 2000 random candidate commands under every combination of settings.
#[test]
fn random_walks_preserve_invariants() {
    let (mut rejections, mut event_kinds) = (BTreeSet::new(), BTreeSet::new());
    for (index, preset) in Preset::ALL.into_iter().enumerate() {
        for bits in 0..4_u64 {
            let is_set = |bit: u64| (bits >> bit) & 1 == 1;
            let settings = Settings {
                pre_vote: is_set(0),
                continuous_writes: is_set(1),
                ..Settings::default()
            };
            let mut world = World::new(preset.placement(), settings, None).unwrap();
            let mut random = 1234 + 8 * index as u64 + bits;
            for step in 0..2000_u64 {
                random = next_random(random);
                let command = random_command(&world, random);
                let committed = world.committed_writes();
                match world.apply(&command) {
                    Ok(events) => {
                        assert!(!events.is_empty());
                        assert!(
                            world.committed_writes() >= committed,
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
    // Check how many kinds of events and rejections the walks cover.
    assert_eq!(event_kinds.len(), 16, "{event_kinds:?}");
    assert_eq!(rejections.len(), 3, "{rejections:?}");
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
        let link = permalink::decode(&link).unwrap();
        let decoded = FigureState::parse_permalink(&link.body).unwrap();
        assert_eq!((link.figure, decoded.plan.preset()), (SLUG, Some(preset)));
        assert_eq!(decoded.replay(), timeline);
    }
}
