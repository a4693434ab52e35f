//! Checks that random commands keep the invariants of the `sandbox` model, and that every message
//! renders in both languages.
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
    Command, Event, FileOwner, MountMethod, MountMode, MountPropagation, MountTarget, ObjectRefs,
    ReadyLocation, Rejection, Rule, Setup, TamperAction, VolumeSpec, World, presets,
};
use tsunagu_model::testing::Explorable;
use tsunagu_tests::text::assert_statement;
use tsunagu_tests::variant_name;

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

fn settled(setup: Setup) -> World {
    let mut world = World::new(setup);
    world.run_until_stable();
    world
}

fn bypass(guard: Rule) -> Command {
    Command::BypassGuard {
        guard,
        bypass: true,
    }
}

/// Returns the commands for a session whose agent is working on its volume.
fn working_session() -> Vec<Command> {
    // IDs are allocated sequentially, so the first object of each kind always has the same ID.
    let (claim, pod, volume) = (presets::SESSION, presets::POD, presets::VOLUME);
    vec![
        presets::claim(1),
        presets::volume(1),
        Command::SelectVolume { claim, volume },
        Command::Settle,
        Command::AddFinalizer { pod },
        Command::BindMount {
            pod,
            volume,
            mode: MountMode::ReadWrite,
            target: MountTarget::Subdirectory,
        },
        Command::SignalReady {
            pod,
            location: ReadyLocation::Directory,
        },
        Command::Settle,
    ]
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
                    assert_statement(&messages::rejection(world, rejection, lang), lang);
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
            assert_statement(messages::rule(*rule, lang), lang);
        }
        for path in TerminationPath::ALL {
            assert_statement(messages::termination_path(path, lang), lang);
        }
        for effect in [
            FinalizerEffect::KeepsRunning,
            FinalizerEffect::NoEffect,
            FinalizerEffect::KeepsObject,
            FinalizerEffect::NotNeeded,
        ] {
            assert_statement(messages::finalizer_effect(effect, lang), lang);
        }
        let warm = warm_start(1);
        for latency in cold_start().iter().chain(&warm) {
            assert_statement(messages::phase_name(latency.phase, lang), lang);
        }
        for basis in [Basis::Published, Basis::Estimate] {
            assert_statement(messages::basis(basis, lang), lang);
        }
        let unnamed = Rejection {
            rule: Rule::UnknownNode,
            refs: ObjectRefs::default(),
        };
        assert_statement(
            &messages::rejection(&presets::warm_world(), &unnamed, lang),
            lang,
        );
    }
}
