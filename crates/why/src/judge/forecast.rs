//! Where enough was seen, the model plays the situation on. It has the last word on whether and
//! when a wait ends, and on how long each way out takes.

use super::Judge;
use crate::answer::{Answer, Cause, Ends, Text, say};
use crate::message::What;
use crate::picture::part;
use crate::situation::{Kind, Pod, text};
use crate::world::{Slice, command, named, world};
use tsunagu_model::cluster::{self, About, Command, Forecast, Link, PodId, Rule, When, World};
use tsunagu_model::time::Millis;
use tsunagu_words::{Lang, cluster as words};

/// A wait that hangs on more pods is not played: the answer has to come at once.
const MOST_PODS: usize = 60;

impl<'s> Judge<'s> {
    pub(super) fn forecast(&self, answer: &mut Answer) -> Option<()> {
        let pod = self.seen.pods.get(&answer.namespace, answer.object.strip_prefix("pod/")?)?;
        let Some(slice) = self.playable(pod, answer.cause) else {
            // Less was seen: the ways out are tried on the pods, disk and nodes that the answer names.
            let forecast = Forecast::new(&world(&part(self.seen, &answer.localized(Lang::En))?)?).ok()?;
            times(&forecast, named(&forecast, pod)?, answer, false);
            return Some(());
        };
        let forecast = Forecast::new(&self.index.world(&slice)?).ok()?;
        let id = named(&forecast, pod)?;
        // A list without one healthy node is rather a part of a cluster than all of it.
        times(&forecast, id, answer, slice.nodes.iter().any(|node| node.ready()));
        let mut attachments =
            slice.volumes.iter().flat_map(|volume| self.index.attachments(&volume.meta.name));
        ending(&forecast, id, answer, attachments.any(|one| self.index.released(one).is_some()));
        Some(())
    }

    /// What a pod's start hangs on, if all of it was seen, and no fault that the model does not know.
    fn playable(&self, pod: &'s Pod, cause: Cause) -> Option<Slice<'s>> {
        let bound = |name: &str| {
            let claim = self.seen.claims.get(&pod.meta.namespace, name);
            let volume = claim
                .filter(|claim| text(&claim.status) == Some("Bound"))
                .and_then(|claim| self.index.volume_of(claim));
            volume.is_some_and(|volume| {
                let mut all = self.index.attachments(&volume.meta.name).iter();
                all.all(|one| one.attach_error.is_none() && one.detach_error.is_none())
            })
        };
        let failed =
            self.newest(pod, |event| matches!(event.message.what, What::MountFailed | What::AttachFailed));
        let whole = [Kind::Pod, Kind::Node, Kind::VolumeAttachment].into_iter().all(|kind| self.seen.lists(kind))
            && !self.seen.cut
            // A table of pods does not say which claims they mount.
            && self.seen.pods.iter().all(|pod| pod.claims.is_some());
        // Why else a pod has no node the real scheduler knows better.
        let ours = cause != Cause::NotStorage && (pod.on().is_some() || cause == Cause::Rwop);
        let enough = whole && ours && failed.is_none() && pod.claim_names().all(bound);
        enough.then(|| self.index.around(pod)).filter(|slice| slice.pods.len() <= MOST_PODS)
    }
}

fn commands(world: &World, lines: &[String]) -> Option<Vec<Command>> {
    lines.iter().map(|line| command(world, line)).collect()
}

/// How long each way out takes until the pod runs. Where the `whole` was seen, no time is promised
/// for one that is not enough.
fn times(forecast: &Forecast, pod: PodId, answer: &mut Answer, whole: bool) {
    for way in answer.ways.iter_mut().filter(|way| !way.commands.is_empty()) {
        let Some(commands) = commands(forecast.world(), &way.commands) else { continue };
        way.after = match forecast.try_out(pod, commands).map(|way| way.ready) {
            Some(When::Within(from, to)) => Some([seconds(from), seconds(to)]),
            None if whole => {
                let Text { ja, en } = way.risk.take().unwrap_or_default();
                let text = say!(
                    "このクラスターでは、これだけでは Pod がすべては戻りません。{ja}",
                    "In this cluster that alone does not bring every pod back. {en}"
                );
                way.risk = Some(Text { en: text.en.trim_end().into(), ..text });
                None
            }
            _ => way.after.filter(|_| !whole),
        };
    }
}

/// Where the model is certain and the answer is another, the model's is taken, with its reasons.
/// `timed`: it is known when the controller began to wait, which no object says.
fn ending(forecast: &Forecast, pod: PodId, answer: &mut Answer, timed: bool) {
    let (ends, within) = match forecast.ready(pod) {
        When::Within(_, Millis::ZERO) | When::Perhaps(..) => return,
        When::Within(from, to) => (Ends::Itself, Some((seconds(from), seconds(to)))),
        When::Never => (Ends::Never, None),
    };
    if answer.ends == ends {
        if let Some((from, to)) = within.filter(|_| timed && answer.cause == Cause::ForceDetachWait) {
            *answer = answer.clone().within(from, to);
        }
        return;
    }
    // The detach is overdue, for a reason that the model does not see.
    if answer.cause == Cause::ForceDetachWait && answer.ends == Ends::Unknown && !timed {
        return;
    }
    let world = forecast.world();
    let why = world.why(pod);
    let Some((last, cause)) = why.last().and_then(|last| Some((last, cause(world, last, answer.cause)?)))
    else {
        return;
    };
    let sentence = if cause == answer.cause { answer.sentence.clone() } else { sentence(world, last) };
    let mut fresh = Answer::new(answer.object.clone(), ends, cause, sentence);
    fresh.namespace.clone_from(&answer.namespace);
    if let Some((from, to)) = within {
        fresh = fresh.within(from, to);
    }
    let lines: Vec<_> = answer.because.iter().flat_map(|link| link.lines.clone()).collect();
    for link in &why {
        fresh = fresh.because(self::sentence(world, link), &objects(world, &link.about), &lines);
    }
    for way in forecast.ways_out(pod) {
        let kept =
            answer.ways.iter().find(|one| commands(world, &one.commands).as_ref() == Some(&way.commands));
        fresh.ways.extend(kept.cloned());
    }
    *answer = fresh;
}

/// The cause of an answer, of those waits that the model sees whole.
fn cause(world: &World, link: &Link, before: Cause) -> Option<Cause> {
    // That a healthy node does not let go has a reason that the model does not see.
    let unwell = link.about.node.and_then(|id| world.node(id)).is_none_or(|node| !node.ready());
    Some(match link.rule {
        _ if before == Cause::Rwop && !link.ends.never() => Cause::Rwop,
        Rule::AffinityHere => Cause::ZoneConflict,
        Rule::NodeSilent | Rule::NodeGone if unwell => Cause::NodeDead,
        Rule::UnconfirmedEnd | Rule::Tolerated if unwell && link.ends.never() => Cause::NodeDead,
        Rule::StillInUse if unwell && !link.ends.never() => Cause::ForceDetachWait,
        _ => return None,
    })
}

/// What a link of the model's chain says, without when it ends.
pub(crate) fn sentence(world: &World, link: &Link) -> Text {
    let plain = Link { ends: cluster::Ends::WithNext, ..link.clone() };
    let [ja, en] = [Lang::Ja, Lang::En].map(|lang| words::link(world, &plain, lang));
    Text { ja, en }
}

fn objects(world: &World, about: &About) -> Vec<String> {
    let pods = [about.pod, about.other].into_iter().flatten().filter_map(|id| world.pod(id));
    let nodes = [about.node, about.holder].into_iter().flatten().filter_map(|id| world.node(id));
    let volume = about.volume.and_then(|id| world.volume(id)).map(|one| format!("pv/{}", one.spec.name));
    let claim = about.claim.and_then(|id| world.claim(id)).map(|one| format!("pvc/{}", one.spec.name));
    let pods = pods.map(|one| format!("pod/{}", one.name));
    pods.chain(nodes.map(|one| format!("node/{}", one.spec.name))).chain(volume).chain(claim).collect()
}

pub(crate) const fn seconds(time: Millis) -> u64 {
    time.0.div_ceil(1000)
}
