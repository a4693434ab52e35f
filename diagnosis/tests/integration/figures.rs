//! Tests that the diagnosis of a figure's terminal output agrees with the figure.

use tsunagu_figures::figure::HintStep;
use tsunagu_figures::{self as figures, terminal};
use tsunagu_lessons::late_binding::Scenario as _;
use tsunagu_lessons::late_binding::steps::{GuideRun, Omission};
use tsunagu_lessons::pv_binding::static_provisioning::Field;
use tsunagu_lessons::quorum::{self, Plan, Preset};
use tsunagu_lessons::rollout::{FigureState, Scenario, Setup, Target};
use tsunagu_lessons::volumes::{NODE_A, NODE_B, Scene, Session, Settings, UserAction};
use tsunagu_lessons::{node_failure, outage, permalink, pv_binding, reclaim};
use tsunagu_model::quorum::Command;
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};
use tsunagu_why::Cause;

/// Returns the diagnosed cause for the state in a permalink code.
fn cause(code: &str) -> Option<Cause> {
    cause_of(&output(code)?)
}

/// Returns the diagnosed cause for the output of a terminal.
fn cause_of(output: &str) -> Option<Cause> {
    let state = tsunagu_parser::read(output);
    let diagnostics = tsunagu_why::diagnose_all(&state, tsunagu_i18n::Lang::En);
    assert_eq!(diagnostics.unparsed_lines, [], "{output}");
    diagnostics.items.first().map(|diagnostic| diagnostic.cause)
}

fn body(code: &str) -> String {
    permalink::decode(code).unwrap().body
}

fn output(code: &str) -> Option<String> {
    terminal::observe(code)
        .expect("the permalink should be valid")?
        .dump()
}

fn expect_output(code: &str) -> String {
    output(code).expect("there should be output")
}

/// Returns a link to the `volumes` figure.
fn volumes_link(settings: Settings, actions: impl IntoIterator<Item = UserAction>) -> String {
    Session::replay(Scene::Full, settings, actions).permalink()
}

#[test]
fn states_that_no_hint_leads_to_are_diagnosed() {
    use UserAction::{Attach, Mount, UnmountAll};
    let single_pod = Settings {
        mode: AccessMode::ReadWriteOncePod,
        ..Settings::default()
    };
    assert_eq!(
        cause(&volumes_link(
            single_pod,
            [Attach(NODE_A), Mount(NODE_A), Mount(NODE_A)]
        )),
        Some(Cause::ReadWriteOncePodInUse)
    );
    let delayed = Settings {
        binding: VolumeBindingMode::WaitForFirstConsumer,
        ..Settings::default()
    };
    assert_eq!(
        cause(&volumes_link(delayed, [])),
        Some(Cause::WaitsForFirstConsumer)
    );
    let volumes =
        |actions: &[UserAction]| cause(&volumes_link(Settings::default(), actions.iter().copied()));
    // These resolve with time: the volume has yet to be attached, or to be detached from the
    // other node.
    assert_eq!(volumes(&[Mount(NODE_A)]), Some(Cause::SlowButNormal));
    assert_eq!(
        volumes(&[Attach(NODE_A), Mount(NODE_A), UnmountAll, Attach(NODE_B)]),
        Some(Cause::SlowButNormal)
    );
    // In order, these indexes select the StorageClass `manual`, the binding mode
    // `WaitForFirstConsumer`, and no StorageClass.
    for (field, option) in [(Field::Class, 0), (Field::Binding, 1), (Field::Class, 2)] {
        let actions = [
            pv_binding::UserAction::SetSize("60Gi".into()),
            pv_binding::UserAction::SelectOption(field, option),
        ];
        assert_eq!(
            cause(&pv_binding::Scene::Full.permalink(&actions)),
            Some(Cause::NoMatchingVolume),
            "{actions:?}"
        );
    }
    let actions = [
        reclaim::UserAction::ToggleClaim,
        reclaim::UserAction::TogglePod,
        reclaim::UserAction::TogglePod,
    ];
    assert_eq!(
        cause(&reclaim::Scene::Deletion.permalink(&actions)),
        Some(Cause::ClaimMissing)
    );
}

#[test]
fn outage_and_sandbox_diagnoses_match_their_figures() {
    let outage = |example: outage::Example, domain| {
        cause_of(&terminal::during_outage(&example.after_losing(domain)).dump()?)
    };
    assert_eq!(
        outage(outage::Example::TwoSites, "hv-a"),
        Some(Cause::QuorumLost)
    );
    assert_eq!(
        outage(outage::Example::ThreeSites, "site-a"),
        Some(Cause::NodeUnreachable)
    );
    for omission in Omission::ALL {
        let code = GuideRun::permalink(&[omission]);
        // `kubectl get` does not show why a pod is terminating, so the cause may be unknown.
        let is_terminating = expect_output(&code).contains("Terminating");
        assert!(
            cause(&code).is_some_and(|cause| cause != Cause::Unknown || is_terminating),
            "{omission:?}"
        );
    }
    let skipped = GuideRun::permalink(&[Omission::Unmount]);
    assert!(expect_output(&skipped).contains("Terminating"));
    assert_eq!(cause(&GuideRun::permalink(&[])), Some(Cause::Healthy));
}

#[test]
fn fix_for_a_bare_pod_deletes_it_instead_of_scaling_down() {
    let code = volumes_link(
        Settings::default(),
        [
            UserAction::Attach(NODE_A),
            UserAction::Mount(NODE_A),
            UserAction::Attach(NODE_B),
        ],
    );
    let state = tsunagu_parser::read(&expect_output(&code));
    let diagnostics = tsunagu_why::diagnose_all(&state, tsunagu_i18n::Lang::En);
    assert!(
        diagnostics.items[0].fixes[1]
            .commands
            .concat()
            .contains("kubectl delete pod web-1 ")
    );
}

#[test]
fn volumes_is_diagnosed_at_every_step() {
    for HintStep { code, outcome } in (figures::volumes::FIGURE.hints)("") {
        let session = Session::parse_permalink(Scene::Full, &body(&code)).unwrap();
        let expected = match outcome {
            "attached-elsewhere" => Cause::HeldByRunningPod,
            "zone-mismatch" => Cause::ZoneConflict,
            _ if session.cluster().volume().is_none() => Cause::WaitsForFirstConsumer,
            _ => Cause::Healthy,
        };
        assert_eq!(cause(&code), Some(expected), "{code}");
    }
}

#[test]
fn only_the_rollout_deadlock_is_diagnosed_as_held_by_a_running_pod() {
    for HintStep { code, .. } in (figures::rollout::FIGURE.hints)("") {
        let state = FigureState::parse_permalink(&body(&code)).unwrap();
        let run = state.scenario.simulate(TimingCase::Typical);
        let cause = cause(&code);
        assert_eq!(
            cause == Some(Cause::HeldByRunningPod),
            run.frames()[state.frame].is_deadlocked,
            "{cause:?} for {state:?}"
        );
    }
}

#[test]
fn attach_after_the_old_pod_has_gone_is_not_diagnosed_as_a_conflict() {
    for setup in [Setup::Recreate, Setup::NoSurge] {
        let target = Some(Target::OtherNode);
        let scenario = Scenario { setup, target };
        let frames = scenario.simulate(TimingCase::Typical).frames().len();
        for frame in 0..frames {
            let cause = cause(&FigureState { scenario, frame }.permalink());
            assert!(
                !matches!(
                    cause,
                    Some(Cause::HeldByRunningPod | Cause::ForceDetachWait)
                ),
                "{setup:?}, frame {frame}: {cause:?}"
            );
        }
    }
}

#[test]
fn node_failure_is_diagnosed_as_an_unreachable_node() {
    for HintStep { code, .. } in (figures::node_failure::FAILOVER.hints)("") {
        // One minute before the fix.
        let state = node_failure::Scene::Failover
            .parse_permalink(&body(&code))
            .unwrap();
        let code = node_failure::Scene::Full.permalink(node_failure::FigureState {
            elapsed: Millis::minutes(9),
            ..state
        });
        assert_eq!(cause(&code), Some(Cause::NodeUnreachable), "{code}");
    }
}

#[test]
fn reclaim_is_diagnosed_while_it_has_a_pvc_a_pod_or_a_released_pv() {
    let figures = [figures::reclaim::FIGURE, figures::reclaim::REBIND];
    for HintStep { code, outcome } in figures.iter().flat_map(|figure| (figure.hints)("")) {
        let world = reclaim::replay(&reclaim::parse_permalink(&body(&code)).unwrap());
        let has_objects =
            reclaim::current_claim(&world).is_some() || reclaim::current_pod(&world).is_some();
        let expected = match outcome {
            "claim-in-use" => Some(Cause::InUseProtection),
            // The data on a Released PV is stranded, whether or not a new PVC exists.
            _ if output(&code).is_some_and(|text| text.contains(" Released ")) => {
                Some(Cause::ReleasedPv)
            }
            // So is that on a PV that is reserved for a PVC that has another one.
            "available" if has_objects => Some(Cause::ReleasedPv),
            _ => has_objects.then_some(Cause::Healthy),
        };
        assert_eq!(cause(&code), expected, "{code}");
    }
}

#[test]
fn quorum_is_diagnosed_as_lost_quorum_exactly_when_there_is_no_leader() {
    let mut steps = (figures::quorum::FIGURE.hints)("");
    for preset in Preset::ALL {
        let fail_all = Command::Fail(preset.placement().domain_ids());
        for failure in [None, Some(&fail_all)] {
            let start = Plan::from_preset(preset).permalink(failure);
            steps.extend((figures::quorum::FIGURE.hints)(&body(&start)));
        }
    }
    for HintStep { code, .. } in steps {
        let state = quorum::FigureState::parse_permalink(&body(&code)).unwrap();
        assert_eq!(
            cause(&code) == Some(Cause::QuorumLost),
            state.replay().now().leader().is_none(),
            "{code}"
        );
    }
}

#[test]
fn pv_binding_diagnoses_agree_with_the_figure() {
    use pv_binding::UserAction::{CheckVolume, SelectOption, SetAccessMode, SetSize};
    let mode = |mode: AccessMode| SetAccessMode(mode as usize);
    let select = |field: Field, value| {
        let index = field.options().iter().position(|&option| option == value);
        SelectOption(field, index.expect("the option should exist"))
    };
    let mut clicks = Vec::new();
    for (click, expected) in [
        (CheckVolume(0), Cause::Healthy),
        (SetSize("10G".into()), Cause::Healthy),
        (mode(AccessMode::ReadWriteMany), Cause::Healthy),
        (select(Field::Class, ""), Cause::ProvisioningFailed),
        (mode(AccessMode::ReadWriteOnce), Cause::Healthy),
        (select(Field::Class, "manual"), Cause::Healthy),
        (select(Field::Node, "node-b"), Cause::ZoneConflict),
        (
            select(Field::Binding, "WaitForFirstConsumer"),
            Cause::Healthy,
        ),
    ] {
        clicks.push(click);
        assert_eq!(
            cause(&pv_binding::Scene::Full.permalink(&clicks)),
            Some(expected),
            "{clicks:?}"
        );
    }
}
