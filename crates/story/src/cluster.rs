//! Stories of [`tsunagu_model::cluster`]. Each is run at every pace, and has to hold at all.

pub(crate) mod facts;
mod given;
mod shapes;

use crate::fact::Fact;
use crate::item::Item;
use crate::model::{Labels, Plug, Rule};
use crate::place::{Bad, Fault};
use crate::run::play;
use crate::shape::Shapes;
use crate::story::Story;
use crate::unit::Unit;
use std::collections::BTreeMap;
use tsunagu_model::Timeline;
use tsunagu_model::cluster::{
    Claim, ClaimId, ClassId, Command, Effect, Event, Move, Pod, PodId, Refusal, Rule as Reason, SnapshotId,
    VolumeId, What, WorkloadId, World,
};
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::time::{Millis, Pace};
use tsunagu_words::{Lang, cluster as words};

pub(crate) struct Cluster;

type Asked<'a> = crate::model::Asked<'a, Cluster>;

/// Longest time that one step lets pass: ten days.
const LONGEST: u64 = 864_000_000;

impl Plug for Cluster {
    type World = World;
    type Thing = PodId;

    const NAME: &'static str = "cluster";
    const SHAPES: Shapes = shapes::SHAPES;
    const VARIANTS: &'static [&'static str] = &["usual", "earliest", "latest"];

    fn begin(given: &Item, variant: usize) -> Result<World, Fault> {
        given::world(given, variant)
    }

    fn command(asked: &Asked<'_>) -> Result<Command, Fault> {
        let takes = asked.takes;
        Ok(match asked.name {
            "create-claim" => Command::CreateClaim(given::claim(takes)?),
            "delete-claim" => Command::DeleteClaim(claim(asked)?),
            "resize-claim" => Command::ResizeClaim(claim(asked)?, given::size(takes)?),
            "resize-template" => Command::ResizeTemplate(workload(asked)?, given::size(takes)?),
            "allow-expansion" => {
                Command::AllowExpansion(class(asked)?, takes.truth("allowVolumeExpansion").unwrap_or(true))
            }
            "create-snapshot" => Command::CreateSnapshot(given::snapshot(takes)?),
            "delete-snapshot" => Command::DeleteSnapshot(snapshot(asked)?),
            "create-class" => Command::CreateClass(given::class(takes)?),
            "create-volume" => Command::CreateVolume(given::volume(takes)?),
            "delete-volume" => Command::DeleteVolume(volume(asked)?),
            "clear-claim-ref" => {
                Command::ClearClaimRef(volume(asked)?, takes.truth("uidOnly").unwrap_or(false))
            }
            "set-reclaim-policy" => Command::SetReclaim(volume(asked)?, given::reclaim(takes)),
            "finish-pod" => Command::FinishPod(pod(asked)?, takes.text("as") != Some("Failed")),
            "create-pod" => Command::CreatePod(given::pod(takes)?),
            "write" => Command::Write {
                pod: pod(asked)?,
                claim: takes.name("claim")?,
                word: takes.name("word")?,
                sync: takes.truth("sync").unwrap_or(false),
            },
            "delete-pod" => Command::DeletePod(pod(asked)?),
            "force-delete-pod" => Command::ForceDeletePod(pod(asked)?),
            "create-deployment" => Command::CreateWorkload(given::deployment(takes)?),
            "create-stateful-set" => Command::CreateWorkload(given::stateful_set(takes)?),
            "rollout" => Command::Rollout(workload(asked)?),
            "undo-rollout" => Command::Undo(workload(asked)?),
            "set-strategy" => Command::SetStrategy(workload(asked)?, given::strategy(takes)),
            "delete-workload" => {
                Command::DeleteWorkload(workload(asked)?, takes.truth("orphan").unwrap_or(false))
            }
            "scale" => Command::Scale(workload(asked)?, takes.number("replicas").unwrap_or(1) as u32),
            "power-off" => Command::PowerOff(node(asked)?),
            "power-on" => Command::PowerOn(node(asked)?),
            "disconnect" => Command::Disconnect(node(asked)?),
            "connect" => Command::Connect(node(asked)?),
            "taint-out-of-service" => {
                let gentle = takes.text("effect") == Some("NoSchedule");
                let effect = if gentle { Effect::NoSchedule } else { Effect::NoExecute };
                Command::TaintOutOfService(node(asked)?, effect)
            }
            "untaint" => Command::Untaint(node(asked)?),
            "cordon" => Command::Cordon(node(asked)?),
            "uncordon" => Command::Uncordon(node(asked)?),
            "delete-node" => Command::DeleteNode(node(asked)?),
            "join" => Command::Join(given::node(takes)?),
            "restart-controllers" => Command::RestartControllers,
            "lose-writes" => Command::LoseWrites,
            "regain-writes" => Command::RegainWrites,
            "remove-attachment" => Command::RemoveAttachment(volume(asked)?, node(asked)?),
            "miss-event" => Command::MissEvent(pod(asked)?),
            "lose-answer" => Command::LoseAnswer(volume(asked)?, node(asked)?),
            "fail-call" => Command::FailCall(volume(asked)?, node(asked)?),
            "advance" => Command::Advance(length(takes, "by")?),
            "settle" => Command::Settle(length(takes, "within")?),
            other => return takes.at.no(format!("the model has no move `{other}`")),
        })
    }

    fn made(events: &[Event]) -> Option<PodId> {
        events.iter().find(|event| event.what == What::PodCreated).and_then(|event| event.about.pod)
    }

    fn facts(world: &World, labels: &Labels<PodId>) -> Fact {
        facts::facts(world, labels)
    }

    fn time(world: &World) -> Option<u64> {
        Some(world.now().0)
    }

    fn rules(lang: Lang) -> Vec<Rule> {
        Rule::listed(Reason::ALL, |rule| (rule.as_str(), words::rule(rule, lang), rule.source()))
    }

    fn actor(command: &Command) -> &'static str {
        shapes::actor(command.actor())
    }

    fn who(command: &Command, lang: Lang) -> &'static str {
        words::actor(command.actor(), lang)
    }

    fn event(world: &World, event: &Event, lang: Lang) -> String {
        let at = Unit::Time.write(event.at.0);
        let mut told =
            format!("{at} {}: {}", words::actor(event.actor, lang), words::event(world, event, lang));
        for call in words::calls(world, event) {
            told += &format!(" [{call}]");
        }
        told
    }

    fn refusal(world: &World, refusal: &Refusal, lang: Lang) -> String {
        words::refusal(world, refusal, lang)
    }

    /// Why each thing waits that does.
    fn state(world: &World, command: &Command, lang: Lang) -> Vec<String> {
        if matches!(command, Command::Move(Move::Pass)) {
            return Vec::new();
        }
        let pods = world.pods().map(|(id, pod)| (&pod.name, world.why(id)));
        let claims = world.claims().map(|(id, claim)| (&claim.spec.name, world.why_claim(id)));
        let snapshots = world.snapshots().map(|(id, one)| (&one.spec.name, world.why_snapshot(id)));
        let waiting = pods.chain(claims).chain(snapshots).filter(|(_, why)| !why.is_empty());
        let told = waiting.map(|(name, why)| {
            let links: Vec<String> = why.iter().map(|link| words::link(world, link, lang)).collect();
            format!("{name}: {}", links.join(" <- "))
        });
        told.collect()
    }
}

fn length(takes: &Item, key: &str) -> Result<Millis, Fault> {
    let length = takes.number(key).ok_or_else(|| takes.lacks(key))?;
    if length > LONGEST {
        return takes.at.no("a step lets at most 240h pass".to_owned());
    }
    Ok(Millis(length))
}

/// What a name under a key means; of what is gone too, if nothing that lives has the name.
fn found<'a, T>(
    asked: &Asked<'_>,
    kind: &str,
    find: impl FnOnce(&Name, &Name) -> Option<T>,
    stranger: T,
    known: impl Iterator<Item = &'a Name>,
) -> Result<T, Fault> {
    let name = asked.takes.name(kind)?;
    let found = find(&given::namespace(asked.takes), &name);
    asked.found(kind, found, || Some(stranger), known.map(Name::as_str))
}

fn node(asked: &Asked<'_>) -> Result<NodeId, Fault> {
    let world = asked.world;
    let known = world.nodes().map(|(_, node)| &node.spec.name);
    found(asked, "node", |_, name| world.node_named(name), NodeId::nth(u32::MAX), known)
}

fn pod(asked: &Asked<'_>) -> Result<PodId, Fault> {
    let world = asked.world;
    let find = |namespace: &Name, name: &Name| {
        if let Some(labelled) = asked.labels.get(name.as_str()) {
            return Some(*labelled);
        }
        let had = |pod: &Pod| pod.name == *name && pod.spec.namespace == *namespace;
        let gone = || world.pods().filter(|(_, pod)| had(pod)).last().map(|(id, _)| id);
        world.pod_named(namespace, name).or_else(gone)
    };
    let known = world.pods().filter(|(_, pod)| !pod.gone).map(|(_, pod)| &pod.name);
    found(asked, "pod", find, PodId::nth(u32::MAX), known)
}

fn claim(asked: &Asked<'_>) -> Result<ClaimId, Fault> {
    let world = asked.world;
    let find = |namespace: &Name, name: &Name| {
        let had = |claim: &Claim| claim.spec.name == *name && claim.spec.namespace == *namespace;
        let gone = || world.claims().filter(|(_, claim)| had(claim)).last().map(|(id, _)| id);
        world.claim_named(namespace, name).or_else(gone)
    };
    let known = world.claims().map(|(_, claim)| &claim.spec.name);
    found(asked, "claim", find, ClaimId::nth(u32::MAX), known)
}

fn snapshot(asked: &Asked<'_>) -> Result<SnapshotId, Fault> {
    let world = asked.world;
    let find = |namespace: &Name, name: &Name| world.snapshot_named(namespace, name);
    let known = world.snapshots().map(|(_, one)| &one.spec.name);
    found(asked, "snapshot", find, SnapshotId::nth(u32::MAX), known)
}

fn class(asked: &Asked<'_>) -> Result<ClassId, Fault> {
    let classes = asked.world.classes();
    let find = |name: &Name| (0..).map(ClassId::nth).zip(classes).find(|(_, class)| class.name == *name);
    let known = classes.iter().map(|class| &class.name);
    found(asked, "class", |_, name| Some(find(name)?.0), ClassId::nth(u32::MAX), known)
}

fn volume(asked: &Asked<'_>) -> Result<VolumeId, Fault> {
    let world = asked.world;
    let known = world.volumes().map(|(_, volume)| &volume.spec.name);
    found(asked, "volume", |_, name| world.volume_named(name), VolumeId::nth(u32::MAX), known)
}

fn workload(asked: &Asked<'_>) -> Result<WorkloadId, Fault> {
    let world = asked.world;
    let known = world.workloads().map(|(_, workload)| workload.name());
    let find = |namespace: &Name, name: &Name| world.workload_named(namespace, name);
    found(asked, "workload", find, WorkloadId::nth(u32::MAX), known)
}

/// The timeline of a story of `cluster`, at a pace; `None` for one of another model. What `given`
/// stands for comes first.
///
/// # Errors
/// When a step names what is not there at that point.
pub fn timeline(story: &Story, pace: Pace) -> Result<Option<Timeline<World>>, Bad> {
    if story.model.name != Cluster::NAME {
        return Ok(None);
    }
    let variant = [Pace::Usual, Pace::Earliest, Pace::Latest].iter().position(|one| *one == pace);
    let played = play::<Cluster>(story, variant.unwrap_or_default());
    played.map(|played| Some(played.timeline)).map_err(|fault| fault.of(&story.file))
}

/// What is so of each thing in a world, by the paths of `expect`, such as `pods.web-0.status`. What is
/// absent is left out; a value with several members is a sorted list.
#[must_use]
pub fn facts(world: &World) -> BTreeMap<String, String> {
    fn parts((path, fact): (String, Fact)) -> impl Iterator<Item = (String, Fact)> {
        let fields = if let Fact::Record(fields) = fact { fields } else { Vec::new() };
        fields
            .into_iter()
            .map(move |(key, fact)| (if path.is_empty() { key } else { format!("{path}.{key}") }, fact))
    }
    let written = |(path, fact)| {
        let mut members: Vec<String> = match fact {
            Fact::Absent => return None,
            Fact::List(members) => members.iter().map(Fact::to_string).collect(),
            Fact::Record(fields) => fields.iter().map(|(key, fact)| format!("{key}: {fact}")).collect(),
            single => return Some((path, single.to_string())),
        };
        members.sort();
        Some((path, format!("[{}]", members.join(", "))))
    };
    let kinds = parts((String::new(), facts::facts(world, &Labels::new())));
    kinds.flat_map(parts).flat_map(parts).filter_map(written).collect()
}
