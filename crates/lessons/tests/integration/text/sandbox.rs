//! Checks that every rule of the `sandbox` model can be triggered, that rules apply in order of
//! precedence, and that every message renders in both languages.
//!
//! A *guard* is a rule that enforces the safe order of steps. Unlike other rules, it can be
//! bypassed.

use std::collections::BTreeSet;
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::latency::{Basis, cold_start, warm_start};
use tsunagu_lessons::late_binding::matrix::{FinalizerEffect, TerminationPath};
use tsunagu_lessons::late_binding::text::sandbox as messages;
use tsunagu_model::Model;
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::{
    ClaimId, ClaimSpec, Command, Event, FileOwner, MountMethod, MountMode, MountPropagation,
    MountTarget, ObjectRefs, PodId, ReadyLocation, Rejection, Rule, SandboxId, Setup, TamperAction,
    VolumeId, VolumeSpec, World, presets,
};
use tsunagu_model::testing::Explorable;
use tsunagu_tests::variant_name;

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

#[track_caller]
fn apply_all(world: &mut World, commands: &[Command]) {
    for command in commands {
        world
            .apply(command)
            .unwrap_or_else(|rejection| panic!("{command:?}: {rejection:?}"));
    }
}

fn settled(setup: Setup) -> World {
    let mut world = World::new(setup);
    world.run_until_stable();
    world
}

/// Returns the state of the example after these commands.
fn after(commands: &[Command]) -> World {
    let mut world = presets::warm_world();
    apply_all(&mut world, commands);
    world
}

// IDs are allocated sequentially, so the first object of each kind always has the same ID.
const CLAIM: ClaimId = presets::SESSION;
const POD: PodId = presets::POD;
const SANDBOX: SandboxId = presets::SANDBOX;
const VOLUME: VolumeId = presets::VOLUME;

fn bypass(guard: Rule) -> Command {
    Command::BypassGuard {
        guard,
        bypass: true,
    }
}

fn select_volume(claim: ClaimId) -> Command {
    Command::SelectVolume {
        claim,
        volume: VOLUME,
    }
}

fn mount(pod: PodId, mode: MountMode, target: MountTarget) -> Command {
    Command::BindMount {
        pod,
        volume: VOLUME,
        mode,
        target,
    }
}

fn bind_mount() -> Command {
    mount(POD, MountMode::ReadWrite, MountTarget::Subdirectory)
}

fn signal_ready() -> Command {
    Command::SignalReady {
        pod: POD,
        location: ReadyLocation::Directory,
    }
}

/// Returns the commands for a session whose pod is protected by a finalizer.
fn protected_session() -> Vec<Command> {
    vec![
        presets::claim(1),
        presets::volume(1),
        select_volume(CLAIM),
        Command::Settle,
        Command::AddFinalizer { pod: POD },
    ]
}

/// Returns the commands for a session whose volume is mounted.
fn mounted_session() -> Vec<Command> {
    [protected_session(), vec![bind_mount()]].concat()
}

/// Returns the commands for a session whose agent is working on its volume.
fn working_session() -> Vec<Command> {
    [mounted_session(), vec![signal_ready(), Command::Settle]].concat()
}

/// Returns a scenario that triggers `rule`. There is no wildcard arm, so a new rule does not
/// compile until it has a scenario.
fn scenario(rule: Rule) -> (World, Command) {
    let node = presets::warm_world().node_ids().next().unwrap();
    let without_nodes = || {
        let mut setup = presets::setup();
        setup.nodes.clear();
        settled(setup)
    };
    let after_session = |mut session: Vec<Command>, commands: &[Command]| {
        session.extend_from_slice(commands);
        after(&session)
    };
    match rule {
        Rule::UnknownClaim => (after(&[]), Command::RemoveFinalizers { claim: CLAIM }),
        Rule::UnknownSandbox => (
            World::new(presets::setup()),
            Command::Suspend { sandbox: SANDBOX },
        ),
        Rule::UnknownPod => (
            World::new(presets::setup()),
            Command::AddFinalizer { pod: POD },
        ),
        Rule::UnknownVolume => (after(&[presets::claim(1)]), select_volume(CLAIM)),
        Rule::UnknownNode => (without_nodes(), Command::PowerOff { node }),
        Rule::ClaimExists => (after(&[presets::claim(1)]), presets::claim(1)),
        Rule::VolumeExists => (after(&[presets::volume(1)]), presets::volume(1)),
        Rule::NotDue => (after(&[]), Command::StopContainers { pod: POD }),
        Rule::PodTerminating => {
            let world = after(&[Command::DeletePod {
                pod: POD,
                force: false,
            }]);
            (world, Command::AddFinalizer { pod: POD })
        }
        Rule::PvcNotBound => (after(&[presets::volume(1)]), bind_mount()),
        Rule::NodeUnreachable => (
            after_session(protected_session(), &[Command::Disconnect { node }]),
            bind_mount(),
        ),
        Rule::NodeStillReachable => (after(&[]), Command::Fence { node }),
        // Without nodes, the pod is never scheduled.
        Rule::PodNotScheduled => (without_nodes(), signal_ready()),
        Rule::StorageUnreachable => (
            after_session(protected_session(), &[Command::StorageDown]),
            bind_mount(),
        ),
        Rule::AgentNotRunning => (after(&protected_session()), Command::Write { pod: POD }),
        Rule::StaleHandle => {
            let world = after_session(
                working_session(),
                &[
                    bypass(Rule::VolumeInUse),
                    Command::DeleteVolume { volume: VOLUME },
                ],
            );
            (world, Command::Write { pod: POD })
        }
        Rule::ReadOnly => {
            let read_only_mount = mount(POD, MountMode::ReadOnly, MountTarget::Subdirectory);
            let world = after_session(
                protected_session(),
                &[read_only_mount, signal_ready(), Command::Settle],
            );
            (world, Command::Write { pod: POD })
        }
        Rule::PermissionDenied => (
            after(&working_session()),
            Command::UnmountInside { pod: POD },
        ),
        Rule::Busy => (
            after_session(working_session(), &[bypass(Rule::StopWritersFirst)]),
            Command::Unmount {
                pod: POD,
                lazy: false,
            },
        ),
        Rule::NotVisible => (
            after(&protected_session()),
            Command::RemoveFiles { pod: POD },
        ),
        Rule::ClaimFinalizer => {
            let spec = ClaimSpec {
                finalizer: false,
                ..ClaimSpec::new(name("session-1"))
            };
            (after(&[]), Command::CreateClaim { spec })
        }
        Rule::MountBeforeOwnership => (
            after(&[
                presets::volume(1),
                Command::Settle,
                Command::AddFinalizer { pod: POD },
            ]),
            bind_mount(),
        ),
        Rule::PodUnprotected => {
            let mut commands = protected_session();
            // Omit the last command, which adds the pod's finalizer.
            commands.pop();
            (after(&commands), bind_mount())
        }
        Rule::MountOnRoot => (
            after(&protected_session()),
            mount(POD, MountMode::ReadWrite, MountTarget::Root),
        ),
        Rule::MountPointOutside => (
            after_session(
                protected_session(),
                &[Command::Tamper {
                    pod: POD,
                    action: TamperAction::Symlink,
                }],
            ),
            bind_mount(),
        ),
        Rule::IncompatibleTemplate => {
            let mut setup = presets::setup();
            setup.template.propagation = MountPropagation::None;
            let mut world = settled(setup);
            apply_all(&mut world, &protected_session());
            (world, bind_mount())
        }
        Rule::AlreadyMounted => (after(&mounted_session()), bind_mount()),
        Rule::VolumeHasLiveWriter => {
            let mut world = after(&mounted_session());
            apply_all(&mut world, &[presets::claim(2)]);
            let claim = world.claim_named(&name("session-2")).unwrap();
            apply_all(&mut world, &[select_volume(claim)]);
            apply_all(&mut world, &[Command::Settle]);
            let pod = world.pod_of(claim).unwrap();
            apply_all(&mut world, &[Command::AddFinalizer { pod }]);
            (
                world,
                mount(pod, MountMode::ReadWrite, MountTarget::Subdirectory),
            )
        }
        Rule::SignalBeforeMount => (after(&protected_session()), signal_ready()),
        Rule::ReadyOnVolume => (
            after(&mounted_session()),
            Command::SignalReady {
                pod: POD,
                location: ReadyLocation::Volume,
            },
        ),
        Rule::StopWritersFirst => (
            after(&working_session()),
            Command::Unmount {
                pod: POD,
                lazy: true,
            },
        ),
        Rule::FinalizerBeforeUnmount => (
            after(&mounted_session()),
            Command::RemoveFinalizers { claim: CLAIM },
        ),
        Rule::UnmountFirst => (after(&mounted_session()), Command::Drain { node }),
        Rule::NodeNotFenced => (
            after_session(mounted_session(), &[Command::PowerOff { node }]),
            Command::RemoveFinalizers { claim: CLAIM },
        ),
        Rule::VolumeInUse => (
            after(&mounted_session()),
            Command::DeleteVolume { volume: VOLUME },
        ),
    }
}

#[test]
fn every_rule_is_triggered_and_guards_can_be_bypassed() {
    for rule in Rule::ALL {
        let (mut world, command) = scenario(*rule);
        let before = world.clone();
        let result = world.apply(&command).map_err(|rejection| rejection.rule);
        assert_eq!(result, Err(*rule), "{command:?}");
        assert_eq!(
            world, before,
            "a rejected command changed the state: {command:?}"
        );
        if rule.is_guard() {
            apply_all(&mut world, &[bypass(*rule)]);
            let events = world
                .apply(&command)
                .unwrap_or_else(|rejection| panic!("{rule:?}: {rejection:?}"));
            assert_eq!(events[0], Event::GuardBypassed { guard: *rule });
        }
    }
    assert!(Rule::ALL.is_sorted(), "rules are ordered by precedence");
    assert!(Rule::GUARDS.iter().all(|rule| rule.is_guard()) && !Rule::ALL[0].is_guard());
}

#[test]
fn every_rule_has_a_slug_that_matches_its_name_and_a_source() {
    let slugs: BTreeSet<&str> = Rule::ALL.iter().map(|rule| rule.as_str()).collect();
    assert_eq!(slugs.len(), Rule::ALL.len());
    for rule in Rule::ALL {
        let is_slug_char = |byte: u8| byte.is_ascii_lowercase() || byte == b'-';
        assert!(rule.as_str().bytes().all(is_slug_char), "{rule:?}");
        let capitalize = |word: &str| word[..1].to_uppercase() + &word[1..];
        let variant: String = rule.as_str().split('-').map(capitalize).collect();
        assert_eq!(variant, format!("{rule:?}"));
        assert!(
            !rule.source().document.is_empty() && !rule.source().location.is_empty(),
            "{rule:?}"
        );
    }
}

/// When several rules reject a command, the earliest is reported. This test starts with a bind
/// mount that violates many rules, and then fixes the violations one at a time.
#[test]
fn bind_mount_is_rejected_in_order_of_precedence() {
    let mut setup = presets::setup();
    setup.template.propagation = MountPropagation::None;
    let mut world = settled(setup);
    let node = world.node_ids().next().unwrap();
    let spec = ClaimSpec {
        finalizer: false,
        ..ClaimSpec::new(name("session-1"))
    };
    let causes = [
        bypass(Rule::ClaimFinalizer),
        Command::CreateClaim { spec },
        Command::BypassGuard {
            guard: Rule::ClaimFinalizer,
            bypass: false,
        },
        Command::Settle,
        Command::StorageDown,
        Command::Disconnect { node },
        Command::Tamper {
            pod: POD,
            action: TamperAction::Symlink,
        },
    ];
    apply_all(&mut world, &causes);

    let mount_on_root = mount(POD, MountMode::ReadWrite, MountTarget::Root);
    let rejecting_rule = |world: &World, command: &Command| world.decide(command).unwrap_err().rule;
    let fixes = [
        (Rule::UnknownVolume, vec![presets::volume(1)]),
        (
            Rule::PvcNotBound,
            vec![Command::BindVolume { volume: VOLUME }],
        ),
        (Rule::NodeUnreachable, vec![Command::RestoreNode { node }]),
        (Rule::StorageUnreachable, vec![Command::StorageUp]),
        (Rule::ClaimFinalizer, vec![bypass(Rule::ClaimFinalizer)]),
        (Rule::MountBeforeOwnership, vec![select_volume(CLAIM)]),
        (
            Rule::PodUnprotected,
            vec![Command::AddFinalizer { pod: POD }],
        ),
        // This is fixed below, by mounting on a subdirectory instead.
        (Rule::MountOnRoot, vec![]),
    ];
    for (rule, fix) in fixes {
        assert_eq!(rejecting_rule(&world, &mount_on_root), rule);
        apply_all(&mut world, &fix);
    }
    for rule in [Rule::MountPointOutside, Rule::IncompatibleTemplate] {
        assert_eq!(rejecting_rule(&world, &bind_mount()), rule);
        apply_all(&mut world, &[bypass(rule)]);
    }
    apply_all(&mut world, &[bind_mount()]);
    assert_eq!(rejecting_rule(&world, &bind_mount()), Rule::AlreadyMounted);
}

/// Like [`super::assert_well_formed`], but also rejects any `?`, which stands for a missing name.
/// The word "kubelet" is not translated, so a message that contains it needs no Japanese text.
#[track_caller]
fn assert_well_formed(text: &str, lang: Lang) {
    assert!(!text.contains('?'), "a name is missing: {text}");
    let is_untranslated = text.contains("kubelet") && !text.chars().any(super::is_japanese);
    super::assert_well_formed(text, if is_untranslated { Lang::En } else { lang });
}

/// Applies many sequences of random commands, with guards both bypassed and enforced. After each
/// command, calls `observe` with the new state and the outcome.
fn walk(mut observe: impl FnMut(&World, Result<&[Event], &Rejection>)) {
    const ROUNDS: usize = 600;
    const STEPS_PER_ROUND: usize = 80;

    // A linear congruential generator keeps the walk deterministic.
    let mut seed = 1_u32;
    let mut random_below = |limit: usize| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (seed >> 8) as usize % limit.max(1)
    };
    for round in 0..ROUNDS {
        // Each setting varies with a different period, so that the rounds cover many combinations.
        let mut setup = presets::setup();
        setup.storage.mount_method = [MountMethod::Nfs, MountMethod::Bind][round % 2];
        setup.storage.root_squash = round % 5 == 4;
        setup.template.propagation = if round % 3 == 2 {
            MountPropagation::None
        } else {
            MountPropagation::HostToContainer
        };
        setup.template.privileged = round % 4 == 3;
        let mut world = settled(setup);
        if round % 4 > 0 {
            for &guard in Rule::GUARDS.iter() {
                world.apply(&bypass(guard)).unwrap();
            }
        }
        if round % 2 > 0 {
            for command in working_session() {
                // If the setup rejects the command, start the walk without it.
                let _ = world.apply(&command);
            }
        }

        for step in 0..STEPS_PER_ROUND {
            let mut commands = world.candidate_commands();
            // Allow failures and user actions only on every sixth step, so that the controllers can
            // make progress in between.
            if step % 6 > 0 {
                commands.retain(|command| !is_disruption(command));
            }
            commands.push(Command::Settle);
            commands.extend(parameterized_commands(&world, step));
            let command = commands[random_below(commands.len())].clone();
            let outcome = world.apply(&command);
            assert_eq!(world.violated_invariant(), None, "{command:?}");
            observe(&world, outcome.as_deref());
        }
    }
}

/// Returns whether a candidate command is a failure, or a user's action that stops pods.
fn is_disruption(command: &Command) -> bool {
    matches!(
        command,
        Command::Suspend { .. }
            | Command::DeleteSandbox { .. }
            | Command::DeletePod { .. }
            | Command::Drain { .. }
            | Command::Fence { .. }
            | Command::PowerOff { .. }
            | Command::Disconnect { .. }
            | Command::RestoreNode { .. }
            | Command::StorageDown
            | Command::StorageUp
    )
}

/// Returns additional candidate commands, with arguments that vary with `step`.
fn parameterized_commands(world: &World, step: usize) -> Vec<Command> {
    let mut commands = vec![
        presets::claim(1 + step % 3),
        presets::volume(1 + step % 3),
        Command::BypassGuard {
            guard: Rule::GUARDS[step % Rule::GUARDS.len()],
            bypass: !step.is_multiple_of(3),
        },
    ];
    let spec = VolumeSpec {
        files: 9,
        nested: false,
        owner: FileOwner::Agent,
        ..VolumeSpec::new(name("flat"))
    };
    commands.push(Command::CreateVolume { spec });
    for claim in world.claim_ids() {
        commands.push(Command::PickSandbox { claim });
    }
    for pod in world.pod_ids() {
        commands.extend([
            Command::RemovePodFinalizer { pod },
            Command::RemoveFiles { pod },
            Command::UnmountInside { pod },
            Command::RestartContainer { pod },
            Command::Tamper {
                pod,
                action: [
                    TamperAction::Symlink,
                    TamperAction::OwnDirectory,
                    TamperAction::Remove,
                ][step % 3],
            },
            Command::SignalReady {
                pod,
                location: [ReadyLocation::Volume, ReadyLocation::Server][step % 2],
            },
        ]);
        if let Some(volume) = world.volume_ids().last() {
            let target = [
                MountTarget::Root,
                MountTarget::Subdirectory,
                MountTarget::HostPath,
            ][step % 3];
            commands.push(Command::BindMount {
                pod,
                volume,
                mode: MountMode::ReadWrite,
                target,
            });
        }
    }
    commands.extend(
        world
            .sandbox_ids()
            .map(|sandbox| Command::ExpireSandbox { sandbox }),
    );
    commands
}

#[test]
fn random_walk_keeps_invariants_and_rejections_render_in_both_languages() {
    // All but `VolumePartlyWiped` and `WriteFailed`, which need a rare order of commands.
    const EVENT_KINDS: usize = 58;
    const VIOLATION_KINDS: usize = 11;
    let (mut events, mut violations) = (BTreeSet::new(), BTreeSet::new());
    walk(|world, outcome| {
        match outcome {
            Ok(emitted) => events.extend(emitted.iter().map(variant_name)),
            Err(rejection) => {
                for lang in Lang::ALL {
                    assert_well_formed(&messages::rejection(world, rejection, lang), lang);
                }
            }
        }
        violations.extend(world.violations().iter().map(variant_name));
    });
    assert_eq!(
        (events.len(), violations.len()),
        (EVENT_KINDS, VIOLATION_KINDS),
        "an event or violation kind was not covered: {events:?} {violations:?}"
    );
}

#[test]
fn rules_and_labels_render_in_both_languages() {
    for lang in Lang::ALL {
        for rule in Rule::ALL {
            assert_well_formed(messages::rule(*rule, lang), lang);
            let (world, command) = scenario(*rule);
            let rejection = world.decide(&command).unwrap_err();
            assert_well_formed(&messages::rejection(&world, &rejection, lang), lang);
        }
        for path in TerminationPath::ALL {
            assert_well_formed(messages::termination_path(path, lang), lang);
        }
        for effect in [
            FinalizerEffect::KeepsRunning,
            FinalizerEffect::NoEffect,
            FinalizerEffect::KeepsObject,
            FinalizerEffect::NotNeeded,
        ] {
            assert_well_formed(messages::finalizer_effect(effect, lang), lang);
        }
        let warm = warm_start(1);
        for latency in cold_start().iter().chain(&warm) {
            assert_well_formed(messages::phase_name(latency.phase, lang), lang);
        }
        for basis in [Basis::Published, Basis::Estimate] {
            assert_well_formed(messages::basis(basis, lang), lang);
        }
        let unnamed = Rejection {
            rule: Rule::UnknownNode,
            refs: ObjectRefs::default(),
        };
        assert_well_formed(
            &messages::rejection(&presets::warm_world(), &unnamed, lang),
            lang,
        );
    }
}
