//! From what was seen to answers: each object that waits is followed to its first cause.
//!
//! How long things may take is the model's ([`Timings`], [`MAX_WAIT_FOR_UNMOUNT`]); a wait that is
//! longer than the model's longest is no wait of a healthy cluster.

mod claim;
mod detach;
mod etcd;
pub(crate) mod forecast;
mod held;
mod matching;
mod mount;
mod node;
mod place;
mod pod;
mod provisioning;
mod resize;
mod topology;
mod unusable;
mod volume;

pub(crate) use held::workload;
pub(crate) use node::cordoned;

use crate::answer::{Answer, Cause, Ends, SOME_CLAIM, SOME_POD, say};
use crate::message::What;
use crate::situation::{Claim, Event, Kind, Object, Pod, Situation, TextFact, text};
use crate::world::Index;
use std::collections::{BTreeMap, HashMap};
use tsunagu_model::cluster::Timings;
use tsunagu_model::cluster::attach::MAX_WAIT_FOR_UNMOUNT;
use tsunagu_model::time::Millis;

/// How long after a move its old node is still asked about, in seconds.
const MAKING_SURE: u64 = 120;

/// How many pods, claims and volumes of a paste are answered for, each.
const MOST: usize = 200;
/// How many of the answers the model plays on.
const PLAYED: usize = 30;

/// Answers for everything that waits; where nothing does, one that says so.
pub(crate) fn answers(seen: &Situation) -> Vec<Answer> {
    let judge = Judge::new(seen);
    let mut answers = judge.etcd();
    let (diskless, others): (Vec<_>, Vec<_>) =
        seen.pods.iter().partition(|pod| pod.claims.as_ref().is_some_and(Vec::is_empty));
    answers.extend(judge.waiting(others.into_iter().chain(diskless), MOST));
    answers.extend(judge.refusals());
    if answers.is_empty() {
        answers = judge.healthy();
    }
    judge.played(answers)
}

/// Answers for what waits and has to do with storage, however much it is.
pub(crate) fn storage_waits(seen: &Situation) -> Vec<Answer> {
    let judge = Judge::new(seen);
    let pods = seen
        .pods
        .iter()
        .filter(|pod| pod.claim_names().next().is_some() && judge.life(pod) != pod::Life::Failing);
    let mut answers = judge.waiting(pods, usize::MAX);
    answers.retain(|answer| answer.ends != Ends::Healthy && answer.cause != Cause::WaitsForFirstConsumer);
    judge.played(answers)
}

/// The answer about one object, such as `pod/web-0`; nothing when it was not seen.
pub(crate) fn about(seen: &Situation, object: &str) -> Option<Answer> {
    let judge = Judge::new(seen);
    let (kind, name) = object.split_once('/').unwrap_or(("pod", object));
    let volume = |volume| judge.volume(volume);
    let answer = match Kind::named(kind) {
        Kind::Pod => {
            seen.pods.get("", name).map(|pod| of(pod, judge.pod(pod).unwrap_or_else(|| judge.running(pod))))
        }
        Kind::Pvc => seen.claims.get("", name).map(|claim| {
            let waits = judge.claim(claim).or_else(|| judge.index.volume_of(claim).and_then(volume));
            of(claim, waits.unwrap_or_else(|| has_volume(claim)))
        }),
        Kind::Pv => seen
            .volumes
            .get("", name)
            .map(|one| volume(one).unwrap_or_else(|| at_rest(Kind::Pv, name, &one.status))),
        _ => None,
    };
    judge.played(vec![answer?]).pop()
}

/// An answer with the namespace of its object.
fn of(object: &impl Object, answer: Answer) -> Answer {
    Answer { namespace: object.meta().namespace.clone(), ..answer }
}

/// The situation with what is looked up again and again.
struct Judge<'s> {
    seen: &'s Situation,
    index: Index<'s>,
    events: BTreeMap<Kind, BTreeMap<&'s str, Vec<&'s Event>>>,
    timings: Timings,
}

impl<'s> Judge<'s> {
    fn new(seen: &'s Situation) -> Judge<'s> {
        let mut judge =
            Judge { seen, index: Index::new(seen), events: BTreeMap::new(), timings: Timings::default() };
        for event in &seen.events {
            judge.events.entry(event.kind).or_default().entry(&event.name).or_default().push(event);
        }
        judge
    }

    /// Those of these pods that wait; then claims and volumes, unless a pod's answer tells of them.
    fn waiting(&self, pods: impl Iterator<Item = &'s Pod>, most: usize) -> Vec<Answer> {
        let (waiting, mut answers): (Vec<&Pod>, Vec<Answer>) =
            pods.filter_map(|pod| Some((pod, of(pod, self.pod(pod)?)))).take(most).unzip();
        // For each object that an answer tells of, the namespaces in which one does.
        let mut told: HashMap<String, Vec<&str>> = HashMap::new();
        for (pod, answer) in waiting.iter().zip(&answers) {
            let linked =
                answer.because.iter().flat_map(|link| &link.objects).filter(|one| **one != answer.object);
            let claims = pod.claim_names().map(|claim| object(Kind::Pvc, claim));
            let volumes =
                self.wanted(pod).into_iter().filter_map(|claim| Some(object(Kind::Pv, text(&claim.volume)?)));
            linked
                .cloned()
                .chain(claims)
                .chain(volumes)
                .for_each(|one| told.entry(one).or_default().push(&pod.meta.namespace));
        }
        let explained = |answer: &Answer| {
            let same = |namespace: &&str| {
                namespace.is_empty() || answer.namespace.is_empty() || *namespace == answer.namespace
            };
            told.get(&answer.object).is_some_and(|namespaces| namespaces.iter().any(same))
        };
        let waits_with_pod = |answer: &Answer| {
            let named = |pod: &&Pod| {
                answer.because.iter().any(|link| link.objects.contains(&object(Kind::Pod, &pod.meta.name)))
            };
            matches!(answer.cause, Cause::WaitsForFirstConsumer | Cause::Unknown)
                && waiting.iter().any(|pod| pod.meta.name.is_empty() || named(pod))
        };
        answers.retain(|answer| answer.cause != Cause::NodeDead || !explained(answer));
        let claims = self.seen.claims.iter().filter_map(|claim| Some(of(claim, self.claim(claim)?)));
        answers.extend(claims.filter(|answer| !explained(answer) && !waits_with_pod(answer)).take(most));
        let volumes = self.seen.volumes.iter().filter_map(|volume| self.volume(volume));
        answers.extend(volumes.filter(|answer| !explained(answer)).take(most));
        answers
    }

    /// What controllers could not create.
    fn refusals(&self) -> impl Iterator<Item = Answer> {
        let controllers = [Kind::StatefulSet, Kind::ReplicaSet, Kind::Job, Kind::DaemonSet, Kind::Pod];
        let named = controllers.into_iter().filter_map(|kind| Some((kind, self.events.get(&kind)?)));
        let refused = named.flat_map(move |(kind, named)| {
            named.iter().filter_map(move |(name, events)| self.not_created(kind, name, events))
        });
        refused.take(MOST)
    }

    /// What is certain stands first, and what is open before what is well.
    fn played(&self, mut answers: Vec<Answer>) -> Vec<Answer> {
        let rank = |answer: &Answer| {
            [Ends::Never, Ends::Itself, Ends::Unknown, Ends::Healthy]
                .iter()
                .position(|ends| *ends == answer.ends)
        };
        // The clock of a forced detach gains the most from it.
        answers.sort_by_key(|answer| {
            (answer.cause != Cause::ForceDetachWait || answer.ends != Ends::Itself, rank(answer))
        });
        answers.iter_mut().take(PLAYED).for_each(|answer| _ = self.forecast(answer));
        answers.sort_by_key(rank);
        answers
    }

    /// Nothing waits, and something was seen that works. Of a claim that was only mentioned nobody
    /// knows how it stands.
    fn healthy(&self) -> Vec<Answer> {
        let mut answers = Vec::new();
        if let Some(pod) = self.seen.pods.iter().find(|pod| self.life(pod) == pod::Life::Running) {
            answers.push(of(pod, self.running(pod)));
        }
        if let Some(bound) = self.seen.claims.iter().find(|claim| text(&claim.status) == Some("Bound"))
            && answers.is_empty()
        {
            answers.push(of(bound, has_volume(bound)));
        }
        let mentioned = self.seen.pods.iter().flat_map(|pod| {
            pod.claims.iter().flatten().map(move |claim| (&pod.meta.namespace, &claim.value, claim.line))
        });
        let only_events =
            self.seen.claims.iter().map(|claim| (&claim.meta.namespace, &claim.meta.name, claim.meta.line));
        let mut unseen: Vec<&str> = Vec::new();
        for (namespace, name, line) in mentioned.chain(only_events).take(MOST) {
            let status = self.seen.claims.get(namespace, name).and_then(|claim| claim.status.as_ref());
            if status.is_some() || name.is_empty() || unseen.contains(&name.as_str()) {
                continue;
            }
            unseen.push(name);
            let space = if matches!(namespace.as_str(), "" | "default") {
                String::new()
            } else {
                format!(" -n {namespace}")
            };
            let sentence = say!(
                "PVC {name} の今の状態は、ここにはありません。",
                "How the claim {name} stands now is not in this."
            );
            answers.push(
                Answer::new(object(Kind::Pvc, name), Ends::Unknown, Cause::Unknown, sentence)
                    .outlook(crate::answer::Text::default())
                    .because(
                        say!("{name} は名前だけ出てきます。", "{name} is only mentioned."),
                        &[],
                        &[(line, line)],
                    )
                    .ask(
                        format!("kubectl get pvc {name}{space}"),
                        say!("PVC {name} の状態", "how the claim {name} stands"),
                    ),
            );
        }
        answers
    }

    /// A pod that runs. Right after a move its old node may still have trouble letting go.
    fn running(&self, pod: &Pod) -> Answer {
        let name = self.name(pod);
        if pod.finished() {
            return at_rest(Kind::Pod, name, &pod.status);
        }
        let line = pod.status.as_ref().map_or(pod.meta.line, |status| status.line);
        let of = object(Kind::Pod, &pod.meta.name);
        let old = self.newest(pod, |event| {
            use What::{AttachFailed, AttachedElsewhere, MountFailed, MountTimeout, UsedByPods};
            matches!(
                event.message.what,
                UsedByPods | AttachedElsewhere | AttachFailed | MountFailed | MountTimeout
            )
        });
        let moved = old.filter(|event| {
            event.message.what == What::AttachedElsewhere
                && event.last.ago.is_some_and(|ago| ago < MAKING_SURE)
        });
        if let Some(event) = moved.filter(|_| self.seen.attachments.is_empty()) {
            let sentence = say!("{name} は動いています。", "{name} runs.");
            return Answer::new(of, Ends::Unknown, Cause::SlowButNormal, sentence)
                .outlook(say!(
                    "前のノードがディスクを手放したかは、まだ見えません。",
                    "Whether its old node has let go of the disk cannot be seen yet."
                ))
                .because(
                    say!(
                        "ディスクは少し前まで、別のノードにつながっていました。",
                        "A moment ago the disk was still attached to another node."
                    ),
                    &[],
                    &[event.lines],
                )
                .ask(
                    "kubectl get volumeattachments".into(),
                    say!(
                        "ディスクがまだ前のノードにもつながっているか",
                        "whether the disk is still attached to the old node as well"
                    ),
                );
        }
        let started =
            pod.status.is_some() && self.newest(pod, |event| event.message.what == What::Started).is_some();
        let sure = pod.ready.is_some() || started || self.seen.all_events_of(Kind::Pod, &pod.meta.name);
        if !sure {
            let sentence = say!("{name} は動いているようです。", "{name} seems to run.");
            return Answer::new(of, Ends::Unknown, Cause::Unknown, sentence)
                .outlook(say!("見えているのは途中までです。", "This shows only a part of it."))
                .because(say!("{name} は一度起動しました。", "{name} has started."), &[], &[(line, line)])
                .ask(
                    format!("kubectl get pod {name}{} -o wide", namespace(pod)),
                    say!("{name} が今も動いているか", "whether {name} still runs"),
                );
        }
        let sentence = say!(
            "{name} は動いています。ストレージを待っているものはありません。",
            "{name} runs. Nothing waits for storage."
        );
        let answer = Answer::new(of, Ends::Healthy, Cause::Healthy, sentence).because(
            say!("{name} は Running です。", "{name} is Running."),
            &[],
            &[(line, line)],
        );
        match old {
            Some(event) => answer.because(
                say!("この警告は過去のもので、もう解消しています。", "This warning is old; it is over."),
                &[],
                &[event.lines],
            ),
            None => answer,
        }
    }

    /// The events of an object.
    fn events<'a>(
        &'a self,
        kind: Kind,
        namespace: &str,
        name: &str,
    ) -> impl DoubleEndedIterator<Item = &'s Event> + use<'s, 'a> {
        let namespace = namespace.to_owned();
        let all =
            self.events.get(&kind).and_then(|named| named.get(name)).map(Vec::as_slice).unwrap_or_default();
        all.iter().copied().filter(move |event| {
            event.namespace.is_empty() || namespace.is_empty() || event.namespace == namespace
        })
    }

    /// The last event of a pod that is so.
    fn newest(&self, pod: &Pod, is: impl Fn(&Event) -> bool) -> Option<&'s Event> {
        let events = self.events(Kind::Pod, &pod.meta.namespace, &pod.meta.name);
        newest(events.filter(|event| !before(event, pod) && is(event)))
    }

    /// The last event of a claim that is so.
    fn newest_of(&self, claim: &Claim, is: impl Fn(&Event) -> bool) -> Option<&'s Event> {
        let events = self.events(Kind::Pvc, &claim.meta.namespace, &claim.meta.name);
        newest(events.filter(|event| !before(event, claim) && is(event)))
    }

    /// What a pod is called in a sentence.
    fn name<'p>(&self, pod: &'p Pod) -> &'p str {
        if pod.meta.name.is_empty() { SOME_POD } else { &pod.meta.name }
    }

    /// Seconds that a controller may take for something, at most.
    fn latest(&self, of: &[fn(&Timings) -> Millis]) -> u64 {
        of.iter().map(|of| seconds(of(&self.timings))).sum()
    }

    /// From the end of a pod's last container until its node lets go of the volume and says so.
    fn letting_go(&self) -> u64 {
        self.latest(&[|times| times.unmount.latest, |times| times.report.latest])
    }

    /// A whole move: the old pod ends, the volume is detached and attached, the new one starts.
    fn moving(&self) -> u64 {
        let calls = self.latest(&[
            |times| times.detach.latest,
            |times| times.attach.latest,
            |times| times.start.latest,
        ]);
        self.letting_go() + calls
    }
}

/// A pod that has ended, or a volume with which nothing is the matter.
fn at_rest(kind: Kind, name: &str, status: &TextFact) -> Answer {
    let status = text(status).unwrap_or_default();
    let sentence =
        say!("{name} は {status} で、何も待っていません。", "{name} is {status} and waits for nothing.");
    Answer::new(object(kind, name), Ends::Healthy, Cause::Healthy, sentence)
}

/// A claim that is as it should be.
fn has_volume(claim: &Claim) -> Answer {
    let name = claim_name(claim);
    let sentence = say!(
        "PVC {name} にはボリュームがあり、何も待っていません。",
        "The claim {name} has its volume. Nothing waits."
    );
    Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Healthy, Cause::Healthy, sentence).because(
        say!("{name} は Bound です。", "{name} is Bound."),
        &[],
        &[lines(&claim.status)],
    )
}

/// The six minutes after which a volume is taken from a silent node.
fn forced() -> u64 {
    seconds(MAX_WAIT_FOR_UNMOUNT)
}

fn seconds(time: Millis) -> u64 {
    time.0 / 1000
}

/// The newest of some events; of those equally old the last.
fn newest<'e>(events: impl Iterator<Item = &'e Event>) -> Option<&'e Event> {
    events.reduce(|best, event| if older(event, best) { best } else { event })
}

/// Whether one event was surely seen before another.
fn older(one: &Event, other: &Event) -> bool {
    matches!((one.last.ago, other.last.ago), (Some(one), Some(other)) if one > other)
}

/// Whether an event is about an earlier object of the same name. kubectl rounds ages down.
fn before(event: &Event, object: &impl Object) -> bool {
    let made = object.meta().made.most();
    matches!((event.last.ago, made), (Some(seen), Some(made)) if seen > made.saturating_add(made / 8 + 5))
}

/// An object as answers name it.
fn object(kind: Kind, name: &str) -> String {
    format!("{}/{}", kind.short(), if name.is_empty() { "?" } else { name })
}

fn claim_name(claim: &Claim) -> &str {
    if claim.meta.name.is_empty() { SOME_CLAIM } else { &claim.meta.name }
}

/// ` -n shop`, where the paste says the namespace and it is not the usual one.
fn namespace(object: &impl Object) -> String {
    match object.meta().namespace.as_str() {
        "" | "default" => String::new(),
        other => format!(" -n {other}"),
    }
}

/// The line of a fact, as a range.
fn lines<T>(fact: &Option<crate::situation::Fact<T>>) -> crate::Lines {
    fact.as_ref().map_or((0, 0), |fact| (fact.line, fact.line))
}
