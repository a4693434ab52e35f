//! Messages for [`tsunagu_model::cluster`].

mod happened;
pub(crate) mod waits;

use crate::Lang;
use crate::fill::fill;
use crate::texts::texts;
use happened::Happened;
use tsunagu_model::cluster::{About, Actor, Ends, Event, Link, Refusal, Rule, What, World};
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::time::Millis;
use waits::{Reason, Stands};

/// Describes an event.
#[must_use]
pub fn event(world: &World, event: &Event, lang: Lang) -> String {
    let mut told = named(world, &event.about, happened(event.what).text(lang));
    if let Some(rule) = event.about.rule.filter(|_| says_why(event.what)) {
        told += Joint::Space.text(lang);
        told += &named(world, &event.about, waits(rule).text(lang));
    }
    told
}

/// Returns whether events of this kind are followed by their reason.
fn says_why(what: What) -> bool {
    matches!(
        what,
        What::AttachFailed
            | What::DetachFailed
            | What::ProvisioningFailed
            | What::GrowthFailed
            | What::SnapshotWaits
            | What::ClaimWaits
            | What::Unschedulable
            | What::VolumeStays
    )
}

/// Lists the driver calls of an event with their status codes. These are CSI names, so they are the
/// same in both languages.
#[must_use]
pub fn calls(world: &World, event: &Event) -> Vec<String> {
    let mut told: Vec<String> = Vec::new();
    for call in world.calls(event) {
        let one = format!("{} {}", call.rpc.as_str(), call.code.as_str());
        if !told.contains(&one) {
            told.push(one);
        }
    }
    told
}

/// Explains why a command was rejected, naming the objects involved.
#[must_use]
pub fn refusal(world: &World, refusal: &Refusal, lang: Lang) -> String {
    named(world, &refusal.about, waits(refusal.rule).text(lang))
}

/// Describes one blocker in the chain from symptom to root cause, and when it resolves.
#[must_use]
pub fn link(world: &World, link: &Link, lang: Lang) -> String {
    let stands = match link.rule {
        // A pending PVC names its StorageClass, so the message can too.
        Rule::UnknownClass => Joint::NoClass.text(lang),
        rule => waits(rule).text(lang),
    };
    let mut told = named(world, &link.about, stands);
    let when = match link.ends {
        Ends::WithNext => return told,
        Ends::Never => Joint::Never.text(lang).to_string(),
        Ends::Between(from, to) => {
            let now = world.now();
            let [from, to] = [from - now, to - now].map(|time| length(time, lang));
            let joint = if from == to { Joint::In } else { Joint::Within };
            fill(joint.text(lang), &[("from", &from), ("to", &to)])
        }
    };
    told += Joint::Space.text(lang);
    told + &when
}

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    Reason::ALL[rule as usize].text(lang)
}

/// Returns the name of an actor.
#[must_use]
pub fn actor(actor: Actor, lang: Lang) -> &'static str {
    Who::ALL[actor as usize].text(lang)
}

/// Formats a duration in minutes and seconds, rounded up to a whole second.
#[must_use]
pub fn length(time: Millis, lang: Lang) -> String {
    let seconds = time.0.div_ceil(1000);
    let [minutes, rest] = [seconds / 60, seconds % 60].map(|part| part.to_string());
    let joint = match (seconds / 60, seconds % 60) {
        (0, _) => Joint::Seconds,
        (_, 0) => Joint::Minutes,
        _ => Joint::MinutesSeconds,
    };
    fill(joint.text(lang), &[("minutes", &minutes), ("seconds", &rest)])
}

fn happened(what: What) -> Happened {
    Happened::ALL[what as usize]
}

fn waits(rule: Rule) -> Stands {
    Stands::ALL[rule as usize]
}

// Each table has one text per variant. The test below checks that the order matches.
const _: () = assert!(Stands::ALL.len() == Rule::ALL.len() && Reason::ALL.len() == Rule::ALL.len());
const _: () = assert!(Happened::ALL.len() == What::ALL.len());
const _: () = assert!(Who::ALL.len() == Actor::ALL.len());

/// The name shown for an ID that is not in this cluster.
const NOBODY: &str = "?";

/// Fills a template with the names of the referenced objects.
fn named(world: &World, about: &About, template: &str) -> String {
    let node = |id: Option<NodeId>| id.and_then(|id| world.node(id)).map(|node| &node.spec.name);
    let pod = |id: Option<_>| id.and_then(|id| world.pod(id)).map(|pod| &pod.name);
    let volume = about.volume.and_then(|id| world.volume(id)).map(|volume| &volume.spec.name);
    let claim = about.claim.and_then(|id| world.claim(id)).map(|claim| &claim.spec.name);
    let class = about.claim.and_then(|id| world.claim(id)).and_then(|claim| claim.spec.class.as_ref());
    let snapshot = about.snapshot.and_then(|id| world.snapshot(id)).map(|one| &one.spec.name);
    let workload = about.workload.and_then(|id| world.workload(id)).map(|workload| workload.name());
    let text = |name: Option<&Name>| name.map_or(NOBODY, Name::as_str).to_string();
    fill(
        template,
        &[
            ("pod", &text(pod(about.pod))),
            ("other", &text(pod(about.other))),
            ("node", &text(node(about.node))),
            ("holder", &text(node(about.holder))),
            ("volume", &text(volume)),
            ("claim", &text(claim)),
            ("class", &text(class)),
            ("snapshot", &text(snapshot)),
            ("workload", &text(workload)),
            ("name", &text(about.name.as_ref())),
            ("count", &about.count.to_string()),
        ],
    )
}

texts! {
    /// The actor names, in the order of [`Actor`].
    enum Who {
        Person: "ユーザー", "the user";
        Nature: "マシン", "the machines";
        Clock: "時間経過", "the clock";
        Workloads: "Deployment / StatefulSet コントローラー", "the Deployment and StatefulSet controllers";
        Volumes: "PersistentVolume コントローラー", "the PersistentVolume controller";
        Provisioner: "external-provisioner", "the external-provisioner";
        Resizer: "external-resizer", "the external-resizer";
        Snapshotter: "csi-snapshotter", "the csi-snapshotter";
        Scheduler: "スケジューラー", "the scheduler";
        AttachDetach: "attach/detach コントローラー", "the attach/detach controller";
        Attacher: "external-attacher", "the external-attacher";
        Kubelet: "ノードの kubelet", "the node's kubelet";
        NodeLifecycle: "ノードライフサイクルコントローラー", "the node lifecycle controller";
        TaintEviction: "taint eviction コントローラー", "the taint eviction controller";
        PodGc: "Pod ガベージコレクター", "the pod garbage collector";
    }
}

texts! {
    /// Fragments and separators for composing messages.
    enum Joint {
        NoClass: "StorageClass {class} は存在しない。", "StorageClass {class} does not exist.";
        Space: "", " ";
        Never: "対処しない限り復旧しない。", "This will not recover without action.";
        In: "あと {from}。", "{from} left.";
        Within: "あと {from}から {to}。", "{from} to {to} left.";
        Seconds: "{seconds} 秒", "{seconds} s";
        Minutes: "{minutes} 分", "{minutes} min";
        MinutesSeconds: "{minutes} 分 {seconds} 秒", "{minutes} min {seconds} s";
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_text_is_of_its_own() {
        let named = |one: &dyn std::fmt::Debug| format!("{one:?}");
        for (rule, (stands, reason)) in Rule::ALL.iter().zip(Stands::ALL.iter().zip(Reason::ALL)) {
            assert_eq!([named(rule), named(rule)], [named(stands), named(reason)]);
        }
        for (what, text) in What::ALL.iter().zip(Happened::ALL) {
            assert_eq!(named(what), named(text));
        }
        for (actor, who) in Actor::ALL.iter().zip(Who::ALL) {
            assert_eq!(named(actor), named(who));
        }
    }

    #[test]
    fn times_are_told_in_whole_seconds() {
        let told = [0, 1, 59_001, 60_000, 360_200].map(|time| length(Millis(time), Lang::En));
        assert_eq!(told, ["0 s", "1 s", "1 min", "1 min", "6 min 1 s"]);
    }
}
