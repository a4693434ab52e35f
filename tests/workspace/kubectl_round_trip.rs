//! Checks that at every step of every story, diagnosing the `kubectl` output gives the same result
//! as the model.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use tsunagu_diagnose::{Cause, LocalizedDiagnostic, Resolution, diagnose_all, diagnose_objects};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::print::Kubectl;
use tsunagu_kubectl::read;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Command, Eta, Event, Forecast, Goal, Rule, TaintEffect, WorkloadKind, World,
};
use tsunagu_model::place::Name;
use tsunagu_model::time::{Millis, Pace};
use tsunagu_story::{Story, cluster};
use tsunagu_tests::fix_search;

/// The stories or steps whose outcome depends on something that `kubectl` does not print, and what
/// that is.
const UNOBSERVABLE: [(&str, &str); 7] = [
    (
        "R22-no-schedule-effect 5 text",
        "a taint, which the node table does not show",
    ),
    ("R18-node-returns", "that a machine is rebooting"),
    ("event-missed 6 ", "that the scheduler will miss an event"),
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
        "that an empty PV table is missing among the others",
    ),
    ("brief-write-outage", "that the API server rejects writes"),
];

/// Prints the state as YAML, and as tables, descriptions and events.
fn kubectl_outputs(world: &World, history: &[Event]) -> [(&'static str, String); 2] {
    let kubectl = Kubectl::new(world, history);
    let get = "$ kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments";
    let pods = world
        .pods()
        .filter(|(_, pod)| !pod.removed)
        .filter_map(|(_, pod)| kubectl.describe_pod(&pod.spec.namespace, &pod.name));
    let claims = world
        .claims()
        .filter_map(|(_, claim)| kubectl.describe_claim(&claim.spec.namespace, &claim.spec.name));
    let described = pods.chain(claims).collect::<Vec<_>>().join("\n");
    [
        (
            "yaml",
            format!(
                "{get},csinodes,csidrivers,events -A -o yaml\n{}",
                kubectl.yaml()
            ),
        ),
        (
            "text",
            format!(
                "{get} -A -o wide\n{}\n{described}\n{}$\n",
                kubectl.get(),
                kubectl.events()
            ),
        ),
    ]
}

/// Translates a suggested kubectl command into a model command, independently of the translation in
/// `tsunagu-diagnose` that it checks.
fn command(world: &World, namespace: &Name, line: &str) -> Option<Command> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let name = |text: &str| Name::new(text.rsplit('/').next().unwrap()).unwrap();
    let pod = |text| world.pod_named(namespace, &name(text)).unwrap();
    let node = |text| world.node_named(&name(text)).unwrap();
    let workload = |text| world.workload_named(namespace, &name(text)).unwrap();
    Some(match words[1..] {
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
            Command::ClearClaimRef(world.volume_named(&name(target)).unwrap(), false)
        }
        // The other commands need input that the user has to write.
        _ => return None,
    })
}

/// Returns the causes that a diagnosis may name if the model's last blocker has this rule.
fn causes(rule: Rule) -> &'static [Cause] {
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

/// Describes how a conclusive diagnosis differs from the full model in resolution, time, cause or
/// fixes.
fn difference(
    world: &World,
    goal: Goal,
    diagnosis: &LocalizedDiagnostic,
    fixes_checked: &mut usize,
) -> Option<String> {
    let forecast = Forecast::from(world);
    let overlaps = |eta, predicted: [u64; 2]| matches!(eta, Eta::Within(from, to) if predicted[0] <= to.as_secs_ceil() && from.as_secs_ceil() <= predicted[1]);
    let (eta, last) = (forecast.eta(goal), world.goal_blockers(goal).pop());
    let correct = match (eta, diagnosis.resolution) {
        (Eta::Within(_, Millis::ZERO), resolution) => resolution == Resolution::Healthy,
        (Eta::Never, Resolution::Healthy) => diagnosis.cause == Cause::WaitsForFirstConsumer,
        (Eta::Never, Resolution::Never) => last.as_ref().is_none_or(|last| {
            !last.resolution.is_never() || causes(last.rule).contains(&diagnosis.cause)
        }),
        (_, resolution) => {
            resolution == Resolution::Automatic
                && diagnosis
                    .within
                    .is_some_and(|predicted| overlaps(eta, predicted))
        }
    };
    if !correct {
        return Some(format!(
            "{eta:?} {:?}, diagnosed {:?} {:?}: {}",
            last.map(|blocker| blocker.rule),
            diagnosis.resolution,
            diagnosis.within,
            diagnosis.sentence
        ));
    }
    if let (Goal::Pod(pod), Resolution::Never) = (goal, diagnosis.resolution)
        && !diagnosis
            .fixes
            .iter()
            .any(|fix| !fix.manual || !fix.manual_steps.is_empty())
        && let Some(fix) = fix_search::search_fixes(&forecast, pod).first()
    {
        return Some(format!("no fix offered, although {:?} works", fix.commands));
    }
    diagnosis.fixes.iter().find_map(|fix| {
        // Only single commands are translated back.
        let ([line], false) = (&fix.commands[..], fix.commands.concat().contains('\n')) else {
            return None;
        };
        let command = command(world, &Name::new(&diagnosis.namespace).unwrap(), line)
            .filter(|_| !fix.manual)?;
        // A fix without a duration still has to work.
        let predicted = fix.after.unwrap_or([0, u64::MAX]);
        let eta = fix_search::evaluate_fix(&forecast, goal, vec![command])
            .map_or(Eta::Never, |fix| fix.ready);
        *fixes_checked += 1;
        (!overlaps(eta, predicted)).then(|| format!("{line}: {eta:?}, predicted {predicted:?}"))
    })
}

#[test]
fn diagnosis_of_kubectl_output_matches_the_model() {
    let (mut mismatches, mut counts, mut fixes_checked, mut known_mismatches) =
        (Vec::new(), BTreeMap::new(), 0, BTreeSet::new());
    for file in
        tsunagu_story::files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("stories")).unwrap()
    {
        let name = file.file_stem().unwrap().to_str().unwrap().to_owned();
        let story = Story::read(&name, &fs::read(&file).unwrap()).unwrap();
        let Some(timeline) = cluster::timeline(&story, Pace::Typical).unwrap() else {
            continue;
        };
        let mut world = timeline.start().clone();
        let mut history = Vec::new();
        for (index, step) in timeline.past().iter().enumerate() {
            history.extend(world.apply(&step.command).unwrap_or_default());
            // A user cannot observe the state between two steps at the same instant.
            if !world.due_actions().is_empty() {
                continue;
            }
            for (format, text) in kubectl_outputs(&world, &history) {
                let (state, location) = (read(&text), format!("{name} {index} {format}"));
                let pods = world.pods().filter(|(_, pod)| !pod.removed);
                let pods = pods.map(|(id, pod)| {
                    (
                        Goal::Pod(id),
                        &pod.spec.namespace,
                        format!("pod/{}", pod.name),
                    )
                });
                let claims = world.claims().filter(|(_, claim)| !claim.removed);
                let claims = claims.map(|(id, claim)| {
                    (
                        Goal::Claim(id),
                        &claim.spec.namespace,
                        format!("pvc/{}", claim.spec.name),
                    )
                });
                let overall = diagnose_all(&state, Lang::En).items;
                for (goal, namespace, object) in pods.chain(claims) {
                    let targeted = diagnose_objects(&state, &[&object], Lang::En)
                        .unwrap()
                        .items;
                    let Some(diagnosis) = overall.iter().chain(&targeted).find(|candidate| {
                        candidate.object == object && candidate.namespace == namespace.as_str()
                    }) else {
                        continue;
                    };
                    *counts
                        .entry(format!("{:?}", diagnosis.resolution))
                        .or_insert(0) += 1;
                    if diagnosis.resolution != Resolution::Unknown
                        && let Some(difference) =
                            difference(&world, goal, diagnosis, &mut fixes_checked)
                    {
                        match UNOBSERVABLE
                            .iter()
                            .find(|(step, _)| location.starts_with(step))
                        {
                            Some(known) => _ = known_mismatches.insert(known),
                            None => mismatches.push(format!("{location} {object}: {difference}")),
                        }
                    }
                }
            }
        }
    }
    println!("{counts:?}, {fixes_checked} fixes");
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
    assert_eq!(known_mismatches, UNOBSERVABLE.iter().collect());
    assert!(
        counts["Never"] + counts["Automatic"] > 420
            && counts["Unknown"] < 135
            && fixes_checked > 100,
        "{counts:?}"
    );
}
