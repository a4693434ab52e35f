//! Messages for the `rollout` lesson.

pub mod truth;

use crate::Verdict;
use crate::rollout::{DEADLOCK_WAIT, Frame, Health, PodStatus, Run, Scenario, Setup, Target};
use alloc::borrow::ToOwned;
use alloc::string::String;
use tsunagu_cluster_text::format_duration;
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::time::Millis;

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "どのノードに置く？", "Which node gets the new pod?";
        Setup: "設定", "Configuration";
        Default: "デフォルト", "Default";
        Schedule: "新 Pod をここへ", "New pod here";
        Old: "旧", "old";
        New: "新", "new";
        WaitsForVolume: "ボリューム待ち", "waits for volume";
        WaitsForReady: "Ready 待ち", "waits for Ready";
        Timeline: "更新の経過", "Timeline of the update";
        Before: "更新前", "Before";
        OldPod: "旧 Pod", "Old pod";
        NewPod: "新 Pod", "New pod";
        App: "アプリ", "App";
        Serving: "稼働", "Up";
        Down: "停止", "Down";
        TwoWriters: "同時書き込み", "2 writers";
        Scenario: "設定 → 新 Pod のノード", "Configuration → node of the new pod";
        Result: "結果", "Result";
        Downtime: "停止時間", "Downtime";
        NoDowntime: "なし", "none";
        Deadlock: "デッドロック", "deadlock";
        Takeaway:
            "ボリュームが 1 つなら、アプリを止めるか、同時書き込みを許すかの二択になる。",
            "With one volume, an update means either downtime or two writers.";
    }
}

texts! {
    /// An idea that the figure is meant to show. Its text is the hint for the click that shows it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        SameNode:
            "まずはいつもどおり、node-a の「新 Pod をここへ」を押す。",
            "Start with the usual case: “New pod here” on node-a.";
        Deadlock:
            "node-b に置いても更新できるだろうか。「新 Pod をここへ」で試そう。",
            "Will the update work on node-b? Click “New pod here”.";
        Downtime:
            "「Recreate」なら、古い Pod が先に止まる。",
            "“Recreate” stops the old pod first.";
        Shared:
            "止めたくなければ、「ReadWriteMany」という手もある。",
            "To avoid the downtime, there is “ReadWriteMany”.";
    }
}

texts! {
    /// The first line of a verdict.
    enum Summary {
        Before: "古い Pod が node-a で動いている。", "The old pod is running on node-a.";
        Deadlock:
            "{time}たっても更新は終わらない。デッドロックだ。",
            "Deadlock: after {time}, nothing has moved.";
        NoDowntime:
            "止めずに更新できたが、{time}間は両方の Pod が書き込んだ。",
            "Updated with no downtime, but both pods wrote for {time}.";
        Downtime: "更新できたが、アプリは {time}間止まった。", "Updated after {time} of downtime.";
        Serving:
            "新しい Pod が起動する間も、古い Pod は書き込む。",
            "The old pod keeps writing while the new one starts.";
        HandedOver: "新しい Pod が引き継いだ。", "The new pod has taken over.";
        Down:
            "古い Pod が先に止まり、書き込みが途絶える。",
            "The old pod stops first, and so do the writes.";
        Moving:
            "ボリュームがデタッチされ、新しい Pod のもとへ向かう。",
            "The volume is detached, and on its way to the new pod.";
        Starting:
            "新しい Pod の準備ができるまで、誰も書き込まない。",
            "Nothing is written until the new pod is ready.";
        TwoWriters:
            "古い Pod が終了するまで、両方の Pod が書き込む。",
            "Until the old pod exits, both pods can write.";
        Waiting:
            "古い Pod は書き続け、新しい Pod は待たされる。",
            "The old pod keeps writing, and the new one waits.";
        Transient:
            "ボリュームが空くまで、新しい Pod は起動できない。",
            "The new pod is blocked until the volume is free.";
    }
}

texts! {
    /// The explanation below the first line.
    enum Reason {
        Deadlock:
            "新しい Pod が Ready になるまで、古い Pod はボリュームを手放さない。",
            "The old pod holds the volume until the new pod is Ready.";
        SameNode:
            "同じノードの Pod なら、ボリュームを共有できるからだ。",
            "Pods on one node share the volume.";
        Shared:
            "共有ストレージと、同時に書かれても壊れないアプリが要る。",
            "The app must tolerate that, and the storage must be shared.";
        Recreate:
            "古い Pod が消えてから新しい Pod を作るので、同時には動かない。",
            "The new pod is created only after the old one is gone, so they never overlap.";
        NoSurgeOtherNode:
            "maxUnavailable: 1 なので古い Pod が先に止まり、ボリュームが移る。",
            "maxUnavailable: 1 lets the old pod stop first, and the volume moves.";
        NoSurgeSameNode:
            "古い Pod の終了を待たないので、終了が遅いと新旧が同時に書き込む。",
            "The new pod does not wait, so a slow shutdown would mean two writers.";
    }
}

texts! {
    /// A cell of the comparison table.
    enum Cell {
        Range: "{typical}（{min}〜{max}）", "{typical} ({min} to {max})";
    }
}

/// Returns the name of a setup.
#[must_use]
pub fn setup(setup: Setup, lang: Lang) -> &'static str {
    match setup {
        Setup::Default => Label::Default.text(lang),
        Setup::Recreate => "Recreate",
        Setup::NoSurge => "maxSurge: 0",
        Setup::ReadWriteMany => "ReadWriteMany",
    }
}

/// Formats a typical duration with its range.
#[must_use]
pub fn duration_range(typical: Millis, min: Millis, max: Millis, lang: Lang) -> String {
    if max == Millis::ZERO {
        return Label::NoDowntime.text(lang).to_owned();
    }
    let [typical, min, max] = [typical, min, max].map(|time| format_duration(time, lang));
    let values = [("typical", &*typical), ("min", &min), ("max", &max)];
    fill(Cell::Range.text(lang), &values)
}

/// Returns the verdict on a frame of a run. For the final frame, it sums up the whole run.
#[must_use]
pub fn verdict(scenario: Scenario, run: &Run, frame: &Frame, lang: Lang) -> Verdict {
    let (tone, summary, reason) = explain(scenario, run, frame);
    let time = match summary {
        Summary::NoDowntime => run.time_in(Health::TwoWriters),
        Summary::Downtime => run.time_in(Health::Down),
        _ => DEADLOCK_WAIT,
    };
    Verdict {
        tone,
        summary: fill(
            summary.text(lang),
            &[("time", &format_duration(time, lang))],
        ),
        reason: reason.map_or("", |reason| reason.text(lang)).into(),
    }
}

/// Chooses the summary and the reason of a [`verdict`].
fn explain(scenario: Scenario, run: &Run, frame: &Frame) -> (Tone, Summary, Option<Reason>) {
    match (frame.elapsed, scenario.target) {
        (None, _) | (_, None) => (Tone::Plain, Summary::Before, None),
        (elapsed, Some(target)) if elapsed == run.last().elapsed => {
            explain_result(scenario.setup, target, run)
        }
        _ => {
            let (tone, summary) = explain_progress(frame);
            (tone, summary, None)
        }
    }
}

/// Describes the result of an update, including any downtime or concurrent writes.
fn explain_result(setup: Setup, target: Target, run: &Run) -> (Tone, Summary, Option<Reason>) {
    if run.last().is_deadlocked {
        return (Tone::Danger, Summary::Deadlock, Some(Reason::Deadlock));
    }
    let summary = match run.time_in(Health::Down) {
        Millis::ZERO => Summary::NoDowntime,
        _ => Summary::Downtime,
    };
    let reason = match (setup, target) {
        (Setup::Default, _) => Reason::SameNode,
        (Setup::Recreate, _) => Reason::Recreate,
        (Setup::NoSurge, Target::SameNode) => Reason::NoSurgeSameNode,
        (Setup::NoSurge, Target::OtherNode) => Reason::NoSurgeOtherNode,
        (Setup::ReadWriteMany, _) => Reason::Shared,
    };
    (Tone::Success, summary, Some(reason))
}

/// Describes an intermediate frame of an update.
fn explain_progress(frame: &Frame) -> (Tone, Summary) {
    let old_pod = frame.old_pod.as_ref().map(|pod| pod.status);
    match frame.health {
        _ if frame.is_deadlocked => (Tone::Danger, Summary::Waiting),
        _ if frame.multi_attach.is_some() => (Tone::Plain, Summary::Transient),
        Health::Serving if old_pod == Some(PodStatus::Running) => (Tone::Plain, Summary::Serving),
        Health::Serving => (Tone::Plain, Summary::HandedOver),
        Health::Down if old_pod.is_some() => (Tone::Plain, Summary::Down),
        Health::Down if frame.volume_nodes.is_empty() => (Tone::Plain, Summary::Moving),
        Health::Down => (Tone::Plain, Summary::Starting),
        Health::TwoWriters => (Tone::Danger, Summary::TwoWriters),
    }
}
