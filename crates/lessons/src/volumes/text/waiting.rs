//! The verdict on a cluster, which also accounts for the pods that wait.

use super::{in_words_of, step_verdict};
use crate::Verdict;
use crate::volumes::{Cluster, Scene, UserAction, latest_claim};
use tsunagu_i18n::template::{Punctuation, fill};
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::Step;
use tsunagu_model::volume::{Event, Rule, Volume};

texts! {
    /// A sentence about a pod that waits, or did.
    enum Text {
        Waits:
            "{pod} は {node} で、ボリュームがデタッチされるのを待っている。",
            "{pod} waits on {node} until the volume is detached.";
        NeedsMount: "{pod} は、マウントされるまで起動できない。", "{pod} cannot start until it is mounted.";
        Started:
            "ボリュームが使えるようになったので、待っていた Pod が自動で起動した。",
            "The waiting pod started by itself as soon as the volume was free.";
        HasWritten: "Pod はファイルに 1 行書いた。", "The pod has written a line to the file.";
        StaysCorrupted: "壊れたファイルは元に戻らない。", "The file stays corrupted.";
        NoClaim: "PVC がないので、{pod} はスケジュールされない。", "{pod} is not scheduled: its PVC does not exist.";
        ZoneFull:
            "{pod} はスケジュールされない。pv-1 のある zone-a に空きがない。",
            "{pod} is not scheduled: pv-1 is in zone-a, which is full.";
    }
}

/// Returns the verdict after the reader's `last` action, in the words of the cluster's scene.
#[must_use]
pub fn cluster_verdict(cluster: &Cluster, last: Option<UserAction>, lang: Lang) -> Verdict {
    let (world, scene) = (cluster.history.now(), cluster.scene);
    // Stopping pods always ends with a detach, even if there is nothing to detach.
    let step = cluster
        .history
        .last()
        .filter(|_| !matches!(last, Some(UserAction::StopPods(_))));
    let mut verdict = step_verdict(world, latest_claim(world), step, lang);
    let is_routine = verdict.tone != Tone::Danger && step.and_then(Step::rejection).is_none();
    if let Some(waiting) = cluster.waiting.first() {
        let node = world
            .node(waiting.node)
            .map_or("", |node| node.name.as_str());
        let render = |text: Text| {
            fill(
                text.text(lang),
                &[("pod", waiting.pod.as_str()), ("node", node)],
            )
        };
        match cluster.obstacle(waiting.node).map(|it| it.rule()) {
            Some(Rule::ZoneMismatch) => verdict.summary = render(Text::ZoneFull),
            Some(Rule::UnknownClaim) => verdict.summary = render(Text::NoClaim),
            Some(_) if is_routine => verdict.reason = render(Text::Waits),
            None if is_routine => verdict.reason = render(Text::NeedsMount),
            _ => {}
        }
    } else if is_routine
        && matches!(
            (scene, last),
            (Scene::AttachMount, Some(UserAction::Mount(_))) | (Scene::Sharing, None)
        )
    {
        // What the access mode allows is for the reader to find out in `Scene::Sharing`.
        verdict.reason = Text::HasWritten.text(lang).into();
    } else if is_routine && !matches!(last, Some(UserAction::StartPod(_) | UserAction::Mount(_))) {
        let mut events = cluster.last_steps().iter().flat_map(Step::events);
        if scene != Scene::Full && events.any(|event| matches!(event, Event::Mounted { .. })) {
            verdict.reason = Text::Started.text(lang).into();
        }
    }
    let has_two_writers = cluster
        .volume()
        .is_some_and(Volume::may_have_concurrent_writers);
    if cluster.is_damaged() && !has_two_writers && step.and_then(Step::rejection).is_none() {
        verdict.tone = Tone::Danger;
        verdict.reason =
            [&verdict.reason, Text::StaysCorrupted.text(lang)].join(Punctuation::Space.text(lang));
    }
    Verdict {
        summary: in_words_of(scene, verdict.summary, lang),
        reason: in_words_of(scene, verdict.reason, lang),
        ..verdict
    }
}
