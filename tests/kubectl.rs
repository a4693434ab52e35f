//! Checks that at every step of every story, diagnosing the `kubectl` output gives the same result
//! as the model.
// An unreadable file should fail the test, so helpers may unwrap.
#![allow(clippy::unwrap_used)]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use tsunagu_diagnose::{Cause, Ends, LocalizedAnswer, answer, answer_about};
use tsunagu_kubectl::print::Kubectl;
use tsunagu_kubectl::read;
use tsunagu_model::Model;
use tsunagu_model::cluster::{Command, Effect, Event, Forecast, Goal, Rule, When, WorkloadKind, World};
use tsunagu_model::place::Name;
use tsunagu_model::time::{Millis, Pace};
use tsunagu_story::{Story, cluster};
use tsunagu_tests::fix_search;
use tsunagu_words::Lang;

/// The stories or steps whose outcome depends on something that `kubectl` does not print, and what
/// that is.
const INVISIBLE: [(&str, &str); 7] = [
    ("R22-no-schedule-effect 5 text", "a taint, which the node table does not show"),
    ("R18-node-returns", "that a machine is rebooting"),
    ("event-missed 6 ", "that the scheduler will miss an event"),
    ("force-detach-disabled 3 ", "the flags of the controller manager"),
    ("R48-expansion-rejected 12 text", "the requested size of a PVC, an hour after the last event"),
    ("pv-without-deleter 15 text", "that an empty PV table is missing among the others"),
    ("brief-write-outage", "that the API server rejects writes"),
];

/// Prints the state as YAML, and as tables, descriptions and events.
fn printed(world: &World, history: &[Event]) -> [(&'static str, String); 2] {
    let kubectl = Kubectl::new(world, history);
    let get = "$ kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments";
    let pods = world
        .pods()
        .filter(|(_, pod)| !pod.gone)
        .filter_map(|(_, pod)| kubectl.describe_pod(&pod.spec.namespace, &pod.name));
    let claims = world
        .claims()
        .filter_map(|(_, claim)| kubectl.describe_claim(&claim.spec.namespace, &claim.spec.name));
    let described = pods.chain(claims).collect::<Vec<_>>().join("\n");
    [
        ("yaml", format!("{get},csinodes,csidrivers,events -A -o yaml\n{}", kubectl.yaml())),
        ("text", format!("{get} -A -o wide\n{}\n{described}\n{}$\n", kubectl.get(), kubectl.events())),
    ]
}

/// Translates a suggested kubectl command into a model command, independently of the translation in
/// `why` that it checks.
fn command(world: &World, namespace: &Name, line: &str) -> Option<Command> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let name = |text: &str| Name::new(text.rsplit('/').next().unwrap()).unwrap();
    let pod = |text| world.pod_named(namespace, &name(text)).unwrap();
    let node = |text| world.node_named(&name(text)).unwrap();
    let workload = |text| world.workload_named(namespace, &name(text)).unwrap();
    Some(match words[1..] {
        ["delete", "pod", one, ..] if line.contains("--force") => Command::ForceDeletePod(pod(one)),
        ["uncordon", one] => Command::Uncordon(node(one)),
        ["taint", "nodes", one, "node.kubernetes.io/out-of-service-"] => Command::Untaint(node(one)),
        ["taint", "nodes", one, _, "--overwrite"] => Command::TaintOutOfService(node(one), Effect::NoExecute),
        ["rollout", "undo", one, ..] => Command::Undo(workload(one)),
        ["scale", _, one, .., count] => {
            Command::Scale(workload(one), count["--replicas=".len()..].parse().unwrap())
        }
        ["patch", "deployment", one, ..] if line.contains("Recreate") => {
            Command::SetStrategy(workload(one), WorkloadKind::Recreate)
        }
        ["patch", "pv", one, ..] => Command::ClearClaimRef(world.volume_named(&name(one)).unwrap(), false),
        // The other commands need input that the user has to write.
        _ => return None,
    })
}

/// Returns the causes that a diagnosis may name if the model's last blocker has this rule.
fn causes(rule: Rule) -> &'static [Cause] {
    use Cause::*;
    match rule {
        Rule::StillWanted | Rule::RolloutWaits => &[HeldByRunningPod, Rwop, NodeDead],
        Rule::UnconfirmedEnd | Rule::Tolerated | Rule::EvictionStopped | Rule::NodeSilent => &[NodeDead],
        Rule::VolumeAffinity | Rule::VolumeZone | Rule::AffinityHere => &[ZoneConflict, NodeDead],
        Rule::NodeUnavailable | Rule::SelectorMismatch | Rule::PodsApart | Rule::NoRoom => {
            &[NotStorage, NodeDead]
        }
        Rule::NoVolumeToBind => &[NoMatchingVolume, ZoneConflict],
        Rule::TooManyVolumes | Rule::LimitReached => &[TooManyVolumes],
        Rule::ClaimMissing => &[ClaimMissing],
        Rule::ClaimTerminating | Rule::ClaimInUse => &[InUseProtection],
        Rule::VolumeLost => &[ClaimLost, NoMatchingVolume],
        Rule::UnknownClass => &[ClassUnknown, NoMatchingVolume, ReleasedPv],
        Rule::NoClass => &[NoClass, NoMatchingVolume, ReleasedPv],
        Rule::WaitsForFirstConsumer => &[WaitsForFirstConsumer, NodeNameSet],
        Rule::SizeOutOfRange => &[ProvisioningFailed, Resize],
        Rule::MachineGone | Rule::AttachmentDeleting => &[DetachFailed],
        Rule::ModesConflict | Rule::VolumeMarked => &[AttachFailed],
        rule if (Rule::NoProvisioner..=Rule::LabelsMismatch).contains(&rule) => {
            &[NoMatchingVolume, ReleasedPv]
        }
        rule if (Rule::SelectorUnsupported..=Rule::TopologyNotAllowed).contains(&rule) => {
            &[ProvisioningFailed]
        }
        rule if (Rule::NoResizer..=Rule::NodeResizePending).contains(&rule) => &[Resize],
        _ => &[],
    }
}

/// Describes how a conclusive diagnosis differs from the full model in resolution, time, cause or
/// fixes.
fn difference(world: &World, goal: Goal, answer: &LocalizedAnswer, ways: &mut usize) -> Option<String> {
    let forecast = Forecast::from(world);
    let meets = |when, said: [u64; 2]| matches!(when, When::Within(from, to) if said[0] <= to.as_secs() && from.as_secs() <= said[1]);
    let (when, last) = (forecast.ready(goal), world.why_not(goal).pop());
    let right = match (when, answer.ends) {
        (When::Within(_, Millis::ZERO), ends) => ends == Ends::Healthy,
        (When::Never, Ends::Healthy) => answer.cause == Cause::WaitsForFirstConsumer,
        (When::Never, Ends::Never) => {
            last.as_ref().is_none_or(|last| !last.ends.never() || causes(last.rule).contains(&answer.cause))
        }
        (_, ends) => ends == Ends::Itself && answer.within.is_some_and(|said| meets(when, said)),
    };
    if !right {
        return Some(format!(
            "{when:?} {:?}, diagnosed {:?} {:?}: {}",
            last.map(|link| link.rule),
            answer.ends,
            answer.within,
            answer.sentence
        ));
    }
    if let (Goal::Pod(pod), Ends::Never) = (goal, answer.ends)
        && !answer.ways.iter().any(|way| !way.manual || !way.manual_steps.is_empty())
        && let Some(way) = fix_search::ways_out(&forecast, pod).first()
    {
        return Some(format!("no fix offered, although {:?} works", way.commands));
    }
    answer.ways.iter().find_map(|way| {
        // Only single commands are translated back.
        let ([line], false) = (&way.commands[..], way.commands.concat().contains('\n')) else { return None };
        let command = command(world, &Name::new(&answer.namespace).unwrap(), line).filter(|_| !way.manual)?;
        // A fix without a duration still has to work.
        let said = way.after.unwrap_or([0, u64::MAX]);
        let when = fix_search::try_out(&forecast, goal, vec![command]).map_or(When::Never, |way| way.ready);
        *ways += 1;
        (!meets(when, said)).then(|| format!("{line}: {when:?}, promised {said:?}"))
    })
}

#[test]
fn what_kubectl_shows_of_a_world_is_answered_as_the_world_answers() {
    let (mut wrong, mut counts, mut ways, mut excused) = (Vec::new(), BTreeMap::new(), 0, BTreeSet::new());
    for file in tsunagu_story::files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("stories")).unwrap() {
        let name = file.file_stem().unwrap().to_str().unwrap().to_owned();
        let story = Story::read(&name, &fs::read(&file).unwrap()).unwrap();
        let Some(timeline) = cluster::timeline(&story, Pace::Usual).unwrap() else { continue };
        let mut world = timeline.start().clone();
        let mut history = Vec::new();
        for (at, step) in timeline.past().iter().enumerate() {
            history.extend(world.apply(&step.command).unwrap_or_default());
            // A user cannot observe the state between two steps at the same instant.
            if !world.due().is_empty() {
                continue;
            }
            for (form, text) in printed(&world, &history) {
                let (seen, place) = (read(&text), format!("{name} {at} {form}"));
                let pods = world.pods().filter(|(_, pod)| !pod.gone);
                let pods =
                    pods.map(|(id, pod)| (Goal::Pod(id), &pod.spec.namespace, format!("pod/{}", pod.name)));
                let claims = world.claims().filter(|(_, claim)| !claim.gone);
                let claims = claims.map(|(id, claim)| {
                    (Goal::Claim(id), &claim.spec.namespace, format!("pvc/{}", claim.spec.name))
                });
                let unasked = answer(&seen, Lang::En).answers;
                for (goal, namespace, object) in pods.chain(claims) {
                    let asked = answer_about(&seen, &[&object], Lang::En).unwrap().answers;
                    let Some(found) = unasked
                        .iter()
                        .chain(&asked)
                        .find(|one| one.object == object && one.namespace == namespace.as_str())
                    else {
                        continue;
                    };
                    *counts.entry(format!("{:?}", found.ends)).or_insert(0) += 1;
                    if found.ends != Ends::Unknown
                        && let Some(difference) = difference(&world, goal, found, &mut ways)
                    {
                        match INVISIBLE.iter().find(|(step, _)| place.starts_with(step)) {
                            Some(known) => _ = excused.insert(known),
                            None => wrong.push(format!("{place} {object}: {difference}")),
                        }
                    }
                }
            }
        }
    }
    println!("{counts:?}, {ways} fixes");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert_eq!(excused, INVISIBLE.iter().collect());
    assert!(counts["Never"] + counts["Itself"] > 420 && counts["Unknown"] < 135 && ways > 100, "{counts:?}");
}
