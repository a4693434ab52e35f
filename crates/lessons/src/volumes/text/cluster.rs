//! The verdict on a cluster, which also accounts for its settings, its file and the pods that wait.

use super::messages::StatusText;
use super::state::State;
use super::{command, in_words_of, step_verdict};
use crate::Verdict;
use crate::volumes::{Cluster, NODE_B, Scene, Settings, UserAction, latest_claim};
use tsunagu_i18n::template::{Punctuation, fill};
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::Step;
use tsunagu_model::volume::{AccessMode, Event, Rule, VolumeBindingMode, World};

texts! {
    /// A sentence that the simulator's state alone does not determine.
    enum Text {
        Waits:
            "{pod} は {node} で、ボリュームがデタッチされるのを待っている。",
            "{pod} waits on {node} until the volume is detached.";
        NeedsMount: "{pod} は、マウントされるまで起動できない。", "{pod} cannot start until it is mounted.";
        Started:
            "ボリュームが使えるようになったので、待っていた Pod が自動で起動した。",
            "The waiting pod started by itself as soon as the volume was free.";
        HasWritten: "Pod はファイルに 1 行書いた。", "The pod has written a line to the file.";
        Moved:
            "ファイルは壊れずに node-b へ移った。",
            "The file has reached node-b intact.";
        StaysCorrupted: "壊れたファイルは元に戻らない。", "The file stays corrupted.";
        NoClaim: "PVC がないので、{pod} はスケジュールされない。", "{pod} is not scheduled: its PVC does not exist.";
        ZoneFull:
            "{pod} はスケジュールされない。pv-1 のある zone-a に空きがない。",
            "{pod} is not scheduled: pv-1 is in zone-a, which is full.";

        // Only the chapter's demo has the settings that lead to these.
        Immediate:
            "Immediate は、使うノードが決まる前に区画を決める。",
            "Immediate picks the zone before any node is chosen.";
        Waited:
            "ノードが決まるまで待ち、その区画に作った。",
            "Provisioning waited for a node, and took its zone.";
        ReadOnly:
            "何台からでも読めるが、書けない。中身はバックアップから用意した。",
            "Many nodes can read, but none can write. The file comes from a backup.";
        NowReadOnly:
            "ReadOnlyMany なら何台でも読めるが、どの Pod も書けない。",
            "ReadOnlyMany lets many nodes read, and no pod write.";
        FileShare:
            "複数のノードで書くには NFS などのファイルストレージが要る。実物はふつう、繋ぐ段を省く。",
            "Writing from many nodes needs file storage such as NFS. Real NFS usually skips the attach.";
        NowShared:
            "ReadWriteMany なら何台でも書けるが、NFS などのファイルストレージが要る。",
            "ReadWriteMany lets many nodes write, but needs file storage such as NFS.";
        ZonalShare:
            "区画への固定はデモの簡略化。実際の NFS はふつう区画をまたげる。",
            "This demo ties every volume to a zone. Real NFS usually spans zones.";
        Replayed: "「{setting}」でやり直した。{summary}", "Replayed with {setting}: {summary}";
        NowAccepted:
            "「{setting}」でやり直すと、{command}が通る。",
            "Replayed with {setting}: the {command} succeeds.";
        Rejected:
            "「{setting}」でやり直すと、{command}は拒否される。",
            "Replayed with {setting}: the {command} is rejected.";
    }
}

/// Returns the verdict after the reader's `last` action, in the words of the cluster's scene.
#[must_use]
pub fn cluster_verdict(cluster: &Cluster, last: Option<UserAction>, lang: Lang) -> Verdict {
    // Stopping pods always ends with a detach, even if there is nothing to detach.
    let step = cluster
        .history
        .last()
        .filter(|_| !matches!(last, Some(UserAction::StopPods(_))));
    in_scene(cluster.scene, describe(cluster, step, last, lang), lang)
}

/// Returns the verdict after the option labeled `setting` has replayed the actions of `before`.
/// Like the picture, it is only about the last step and the state that this left.
#[must_use]
pub fn replay_verdict(before: &Cluster, cluster: &Cluster, setting: &str, lang: Lang) -> Verdict {
    let (world, step) = (cluster.history.now(), cluster.history.last());
    let rejected = step.filter(|step| step.outcome.is_err());
    let verdict = describe(cluster, rejected, None, lang);
    // If the replay refused the attach, a detach only seems to succeed.
    let had_no_volume = matches!(
        step.map(Step::events),
        Some([Event::NothingAttached { .. }])
    );
    let now_succeeds = before.rejection().is_some() && !had_no_volume;
    // These modes replace the storage under the reader's eyes, which is then the news.
    let new_mode = Some(cluster.settings.mode)
        .filter(|&mode| mode != before.settings.mode && verdict.tone != Tone::Danger);
    let (headline, reason) = match rejected {
        // The detail is about the simplification, so the cause stays in the headline.
        Some(_) if cluster.settings.mode == AccessMode::ReadWriteMany => {
            (Text::Replayed, verdict.reason)
        }
        Some(_) => (Text::Rejected, verdict.summary.clone()),
        None if new_mode == Some(AccessMode::ReadOnlyMany) => {
            (Text::NowReadOnly, verdict.full_text(lang))
        }
        None if now_succeeds && verdict.tone != Tone::Danger => (Text::NowAccepted, verdict.reason),
        None if new_mode == Some(AccessMode::ReadWriteMany) => {
            (Text::NowShared, verdict.full_text(lang))
        }
        None => (Text::Replayed, verdict.reason),
    };
    let command = step
        .map(|step| command(world, &step.command, lang))
        .unwrap_or_default();
    let names = [
        ("setting", setting),
        ("command", &command),
        ("summary", &verdict.summary),
    ];
    let summary = fill(headline.text(lang), &names);
    in_scene(
        cluster.scene,
        Verdict {
            summary,
            reason,
            ..verdict
        },
        lang,
    )
}

/// Returns the verdict on a step or, without one, on the current state.
fn describe(
    cluster: &Cluster,
    step: Option<&Step<World>>,
    last: Option<UserAction>,
    lang: Lang,
) -> Verdict {
    let world = cluster.history.now();
    let mut verdict = step_verdict(world, latest_claim(world), step, lang);
    let is_accepted = step.and_then(Step::rejection).is_none();
    let is_routine = is_accepted && verdict.tone != Tone::Danger;
    let status = State::new(world, latest_claim(world)).status;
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
    } else {
        let Settings {
            mode,
            zones,
            binding,
            ..
        } = cluster.settings;
        let mut events = cluster.last_steps().iter().flat_map(Step::events);
        let mounted_on = events.find_map(|event| match *event {
            Event::Mounted { node, .. } => Some(node),
            _ => None,
        });
        let is_by_hand = matches!(
            last,
            None | Some(UserAction::StartPod(_) | UserAction::Mount(_))
        );
        let is_about_pods = !cluster.unconfirmed().is_empty()
            || cluster
                .rejection()
                .is_some_and(|it| it.rule() == Rule::StillMounted);
        let reason = match (mode, status) {
            (AccessMode::ReadWriteMany, _) if zones => Some(Text::ZonalShare),
            _ if is_about_pods => None,
            (AccessMode::ReadWriteMany, _) => Some(Text::FileShare),
            _ if !is_routine => None,
            (_, StatusText::Waiting) => None,
            (AccessMode::ReadOnlyMany, _) => Some(Text::ReadOnly),
            (_, StatusText::Zoned | StatusText::AttachedInZone) => Some(match binding {
                VolumeBindingMode::Immediate => Text::Immediate,
                VolumeBindingMode::WaitForFirstConsumer => Text::Waited,
            }),
            _ if mounted_on.is_some() && !is_by_hand => Some(Text::Started),
            // What the access mode allows is for the reader to find out. A replay, which has no
            // `step`, states it, because it may be why a pod is gone.
            (AccessMode::ReadWriteOnce, StatusText::Used) if is_by_hand && step.is_some() => {
                Some(Text::HasWritten)
            }
            _ => None,
        };
        if let Some(reason) = reason {
            verdict.reason = reason.text(lang).into();
        }
        let has_moved =
            (cluster.scene, status, mounted_on) == (Scene::Moving, StatusText::Used, Some(NODE_B));
        if has_moved && is_routine && !cluster.is_damaged() {
            verdict.reason = verdict.full_text(lang);
            verdict.summary = Text::Moved.text(lang).into();
        }
    }
    if is_accepted && status != StatusText::ConcurrentWriters && cluster.is_damaged() {
        verdict.reason =
            [&verdict.reason, Text::StaysCorrupted.text(lang)].join(Punctuation::Space.text(lang));
    }
    verdict
}

fn in_scene(scene: Scene, verdict: Verdict, lang: Lang) -> Verdict {
    Verdict {
        summary: in_words_of(scene, verdict.summary, lang),
        reason: in_words_of(scene, verdict.reason, lang),
        ..verdict
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::volumes::{NODE_A, Session};
    use UserAction::{Attach, ForceDetach, Mount, UnmountAll};

    #[test]
    fn a_volume_is_not_called_unused_while_a_force_detached_pod_may_run() {
        let actions = [
            Attach(NODE_A),
            Mount(NODE_A),
            ForceDetach,
            Attach(NODE_B),
            Mount(NODE_B),
            UnmountAll,
        ];
        for mode in AccessMode::ALL {
            let is_called_unused = |actions: &[UserAction]| {
                let settings = Settings {
                    mode,
                    ..Settings::default()
                };
                let session = Session::replay(Scene::Full, settings, actions.iter().copied());
                let verdict = cluster_verdict(session.cluster(), Some(UnmountAll), Lang::En);
                verdict.summary.starts_with("No pod uses")
            };
            assert!(is_called_unused(&actions[3..]), "{mode:?}");
            assert!(!is_called_unused(&actions), "{mode:?}");
        }
    }
}
