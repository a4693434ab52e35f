//! Checks that at every step of every story, diagnosing the `kubectl` output gives the same result
//! as the model.

use crate::support::cluster_stories;
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_i18n::Lang;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimRef, Command, Eta, Event, Forecast, Goal, Rule, TaintEffect, WorkloadKind, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_parser::read;
use tsunagu_printer::Printer;
use tsunagu_tests::fix_search;
use tsunagu_why::{Cause, LocalizedDiagnostic, Resolution, diagnose_all, diagnose_objects};

/// The cases whose outcome depends on something that `kubectl` does not print. Each entry pairs a
/// prefix of the case's label (`STORY STEP FORMAT`) with the information that is missing.
const UNOBSERVABLE: [(&str, &str); 6] = [
    (
        "R22-no-schedule-effect 5 text",
        "a taint, which the node table does not show",
    ),
    ("R18-node-returns", "that a machine is rebooting"),
    (
        "force-detach-disabled 3 ",
        "the flags of the controller manager",
    ),
    (
        "R48-expansion-rejected 12 text",
        "the requested size of a PVC, an hour after the last event",
    ),
    (
        "pv-without-deleter 15 text",
        "that there are no PVs, because an empty table is not printed",
    ),
    ("brief-write-outage", "that the API server rejects writes"),
];

/// Returns the `kubectl` output for the state in two formats: `yaml`, and `text` (tables,
/// `kubectl describe` and events).
fn kubectl_outputs(world: &World, history: &[Event]) -> [(&'static str, String); 2] {
    let printer = Printer::new(world, history);
    let get = "$ kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments";
    let pods = world
        .pods()
        .filter(|(_, pod)| !pod.removed)
        .filter_map(|(_, pod)| printer.describe_pod(&pod.spec.namespace, &pod.name));
    let claims = world
        .claims()
        .filter_map(|(_, claim)| printer.describe_claim(&claim.spec.namespace, &claim.spec.name));
    let described = pods.chain(claims).collect::<Vec<_>>().join("\n");
    let yaml = format!(
        "{get},csinodes,csidrivers,events -A -o yaml\n{}",
        printer.yaml().unwrap()
    );
    let text = format!(
        "{get} -A -o wide\n{}\n{described}\n{}$\n",
        printer.get(),
        printer.events()
    );
    [("yaml", yaml), ("text", text)]
}

/// Translates a suggested kubectl command into a model command, independently of the translation in
/// `tsunagu-why` that it checks.
fn parse_command(world: &World, namespace: &Name, line: &str) -> Option<Command> {
    let args: Vec<&str> = line.split_whitespace().collect();
    let name = |text: &str| Name::new(text.rsplit('/').next().unwrap()).unwrap();
    let pod = |text| world.pod_named(namespace, &name(text)).unwrap();
    let node = |text| world.node_named(&name(text)).unwrap();
    let workload = |text| world.workload_named(namespace, &name(text)).unwrap();
    Some(match args[1..] {
        ["delete", "pod", target, ..] if line.contains("--force") => {
            Command::ForceDeletePod(pod(target))
        }
        ["uncordon", target] => Command::Uncordon(node(target)),
        [
            "taint",
            "nodes",
            target,
            "node.kubernetes.io/out-of-service-",
        ] => Command::RemoveOutOfServiceTaint(node(target)),
        ["taint", "nodes", target, _, "--overwrite"] => {
            Command::TaintOutOfService(node(target), TaintEffect::NoExecute)
        }
        ["rollout", "undo", target, ..] => Command::RolloutUndo(workload(target)),
        ["scale", _, target, .., count] => Command::Scale(
            workload(target),
            count["--replicas=".len()..].parse().unwrap(),
        ),
        ["patch", "deployment", target, ..] if line.contains("Recreate") => {
            Command::SetStrategy(workload(target), WorkloadKind::Recreate)
        }
        ["patch", "pv", target, ..] => {
            let (_, rest) = line.split_once(r#""name":""#)?;
            let claim = ClaimRef {
                namespace: namespace.clone(),
                name: name(rest.split_once('"')?.0),
            };
            Command::SetClaimRef(world.volume_named(&name(target)).unwrap(), claim)
        }
        // The other commands need input that the user has to write.
        _ => return None,
    })
}

/// Returns the causes that a diagnosis may report if `rule` is the root cause in the model.
fn allowed_causes(rule: Rule) -> &'static [Cause] {
    use Cause::*;
    match rule {
        Rule::StillDesired | Rule::RolloutWaiting => {
            &[HeldByRunningPod, ReadWriteOncePodInUse, NodeUnreachable]
        }
        Rule::TerminationUnconfirmed
        | Rule::TaintTolerated
        | Rule::EvictionStopped
        | Rule::NodeUnreachable => &[NodeUnreachable],
        Rule::VolumeNodeAffinityConflict
        | Rule::VolumeZoneConflict
        | Rule::MountNodeAffinityMismatch => &[ZoneConflict, NodeUnreachable],
        Rule::NodeUnavailable
        | Rule::NodeAffinityMismatch
        | Rule::PodAntiAffinity
        | Rule::InsufficientResources => &[NotStorage, NodeUnreachable],
        Rule::NoVolumeToBind => &[NoMatchingVolume, ZoneConflict],
        Rule::MaxVolumeCount | Rule::AttachLimitReached => &[TooManyVolumes],
        Rule::ClaimMissing => &[ClaimMissing],
        Rule::ClaimTerminating | Rule::ClaimInUse => &[InUseProtection],
        Rule::VolumeLost => &[ClaimLost, NoMatchingVolume],
        Rule::StorageClassNotFound => &[StorageClassNotFound, NoMatchingVolume, ReleasedPv],
        Rule::NoStorageClass => &[NoStorageClass, NoMatchingVolume, ReleasedPv],
        Rule::WaitForFirstConsumer => &[WaitsForFirstConsumer, NodeNameSet],
        Rule::SizeOutOfRange => &[ProvisioningFailed, Resize],
        Rule::InstanceNotFound | Rule::AttachmentDeleting => &[DetachFailed],
        Rule::AccessModesConflict | Rule::VolumeMarkedForDeletion => &[AttachFailed],
        Rule::NoProvisioner => &[NoMatchingVolume, ProvisionerUnresponsive, ReleasedPv],
        // The following ranges rely on the declaration order of `Rule`.
        rule if (Rule::NoProvisioner..=Rule::LabelsMismatch).contains(&rule) => {
            &[NoMatchingVolume, ReleasedPv]
        }
        rule if (Rule::SelectorUnsupported..=Rule::TopologyNotAllowed).contains(&rule) => {
            &[ProvisioningFailed]
        }
        rule if (Rule::NoResizer..=Rule::FileSystemResizePending).contains(&rule) => &[Resize],
        _ => &[],
    }
}

/// Returns `true` if the simulated time overlaps the predicted range of seconds.
fn overlaps(eta: Eta, [earliest, latest]: [u64; 2]) -> bool {
    match eta {
        Eta::Within(from, to) => earliest <= to.as_secs_ceil() && from.as_secs_ceil() <= latest,
        Eta::Uncertain(..) | Eta::Never => false,
    }
}

/// Describes how a conclusive diagnosis differs from the full model in resolution, time, cause or
/// fixes. Returns `None` if they agree. Increments `fixes_checked` for each fix that it simulates.
fn find_mismatch(
    world: &World,
    goal: Goal,
    diagnosis: &LocalizedDiagnostic,
    fixes_checked: &mut usize,
) -> Option<String> {
    let forecast = Forecast::from(world);
    let eta = forecast.eta(goal);
    let root_cause = world.goal_blockers(goal).pop();
    let is_correct = match (eta, diagnosis.resolution) {
        (Eta::Within(_, Millis::ZERO), resolution) => resolution == Resolution::Healthy,
        // A WaitForFirstConsumer PVC that no pod uses never binds, but is healthy.
        (Eta::Never, Resolution::Healthy) => diagnosis.cause == Cause::WaitsForFirstConsumer,
        (Eta::Never, Resolution::NeedsAction) => root_cause.as_ref().is_none_or(|blocker| {
            !blocker.resolution.is_never()
                || allowed_causes(blocker.rule).contains(&diagnosis.cause)
        }),
        (_, resolution) => {
            resolution == Resolution::SelfResolving
                && diagnosis
                    .recovery_secs
                    .is_some_and(|predicted| overlaps(eta, predicted))
        }
    };
    if !is_correct {
        return Some(format!(
            "{eta:?} {:?}, diagnosed {:?} {:?}: {}",
            root_cause.map(|blocker| blocker.rule),
            diagnosis.resolution,
            diagnosis.recovery_secs,
            diagnosis.headline
        ));
    }

    let offers_fix = !diagnosis.fixes.is_empty();
    if let Goal::Pod(pod) = goal
        && diagnosis.resolution == Resolution::NeedsAction
        && !offers_fix
        && let Some(fix) = fix_search::search_fixes(&forecast, pod).first()
    {
        return Some(format!("no fix offered, although {:?} works", fix.commands));
    }

    for fix in &diagnosis.fixes {
        // Only a fix that needs a single command, apart from its checks, is translated back.
        let automatic = fix.steps.iter().filter(|step| step.manual.is_none());
        let [line] = Vec::from_iter(automatic.flat_map(|step| &step.command))[..] else {
            continue;
        };
        if !fix.manual_work().is_empty() {
            continue;
        }
        let namespace = Name::new(&diagnosis.namespace).unwrap();
        let Some(command) = parse_command(world, &namespace, line) else {
            continue;
        };
        // A fix without a duration still has to work.
        let predicted = fix.recovery_secs.unwrap_or([0, u64::MAX]);
        let eta = fix_search::evaluate_fix(&forecast, goal, vec![command])
            .map_or(Eta::Never, |fix| fix.ready);
        *fixes_checked += 1;
        if !overlaps(eta, predicted) {
            return Some(format!("{line}: {eta:?}, predicted {predicted:?}"));
        }
    }
    None
}

/// Diagnoses every pod and PVC of `world` from nothing but the `kubectl` output in `text`.
fn diagnose_output(world: &World, text: &str) -> Vec<(Goal, LocalizedDiagnostic)> {
    let mut objects = Vec::new();
    for (id, pod) in world.pods().filter(|(_, pod)| !pod.removed) {
        let object = format!("pod/{}", pod.name);
        objects.push((Goal::Pod(id), &pod.spec.namespace, object));
    }
    for (id, claim) in world.claims().filter(|(_, claim)| !claim.removed) {
        let object = format!("pvc/{}", claim.spec.name);
        objects.push((Goal::Claim(id), &claim.spec.namespace, object));
    }

    let state = read(text);
    let overall = diagnose_all(&state, Lang::En).items;
    let mut diagnoses = Vec::new();
    for (goal, namespace, object) in objects {
        let targeted = diagnose_objects(&state, &[&object], Lang::En).unwrap();
        let found = overall.iter().chain(&targeted.items).find(|candidate| {
            candidate.object == object && candidate.namespace == namespace.as_str()
        });
        if let Some(diagnosis) = found {
            diagnoses.push((goal, diagnosis.clone()));
        }
    }
    diagnoses
}

#[test]
fn diagnosis_of_kubectl_output_matches_the_model() {
    let mut mismatches = Vec::new();
    let mut known_mismatches = BTreeSet::new();
    let mut counts = BTreeMap::new();
    let mut fixes_checked = 0;
    for (name, timeline) in cluster_stories(TimingCase::Typical) {
        let mut world = timeline.start().clone();
        let mut history = Vec::new();
        for (index, step) in timeline.past().iter().enumerate() {
            history.extend(world.apply(&step.command).unwrap_or_default());
            // A user cannot observe the state between two steps at the same instant.
            if !world.due_actions().is_empty() {
                continue;
            }
            for (format, text) in kubectl_outputs(&world, &history) {
                let label = format!("{name} {index} {format}");
                let known = UNOBSERVABLE
                    .iter()
                    .find(|(prefix, _)| label.starts_with(prefix));
                for (goal, diagnosis) in diagnose_output(&world, &text) {
                    let resolution = diagnosis.resolution;
                    *counts.entry(format!("{resolution:?}")).or_insert(0) += 1;
                    if resolution == Resolution::Unknown {
                        continue;
                    }
                    let Some(mismatch) =
                        find_mismatch(&world, goal, &diagnosis, &mut fixes_checked)
                    else {
                        continue;
                    };
                    if let Some(known) = known {
                        known_mismatches.insert(known);
                    } else {
                        mismatches.push(format!("{label} {}: {mismatch}", diagnosis.object));
                    }
                }
            }
        }
    }

    println!("{counts:?}, {fixes_checked} fixes");
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
    assert_eq!(known_mismatches, UNOBSERVABLE.iter().collect());
    // Inconclusive diagnoses are not compared, so make sure that most are conclusive.
    assert!(
        counts["NeedsAction"] + counts["SelfResolving"] > 390,
        "{counts:?}"
    );
    assert!(counts["Unknown"] < 135, "{counts:?}");
    assert!(fixes_checked > 100, "only {fixes_checked} fixes checked");
}

#[test]
fn the_scheduler_event_names_a_lost_pvc_and_its_pv() {
    let mut stories = cluster_stories(TimingCase::Typical).into_iter();
    let (_, timeline) = stories.find(|(name, _)| name == "lost-pvc").unwrap();
    let mut world = timeline.start().clone();
    let mut history = Vec::new();
    let mut apply = |command| history.extend(world.apply(command).unwrap());
    let commands = timeline.past().iter().map(|step| &step.command);
    // Stop before the story's long wait, during which the events expire.
    let long_wait = Command::Advance(Millis::hours(1));
    let short_wait = Command::Advance(Millis::secs(10));
    commands
        .take_while(|command| **command != long_wait)
        .for_each(&mut apply);
    apply(&short_wait);

    let events = Printer::new(&world, &history).events();
    let expected = r#""uid-cleared" bound to non-existent persistentvolume "pv-b""#;
    assert!(events.contains(expected), "{events}");
}
