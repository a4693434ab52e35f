//! Messages for the `rollout` lesson.

use crate::Verdict;
use crate::rollout::{Frame, Health, Run, Scenario, Setup, Target};
use alloc::borrow::ToOwned;
use alloc::string::String;
use alloc::vec::Vec;
use tsunagu_cluster_text::{self as cluster, format_duration};
use tsunagu_i18n::template::{Punctuation, fill};
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::time::Millis;

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "新しい Pod はどのノードへ？", "Which node gets the new pod?";
        Setup: "設定", "Configuration";
        Default: "デフォルト", "Default";
        BlockStorage: "ブロック型", "Block storage";
        FileShare: "共有ストレージ", "File share";
        Schedule: "新 Pod をここへ", "New pod here";
        Old: "旧", "old";
        New: "新", "new";
        WaitsForVolume: "ボリューム待ち", "waits for volume";
        WaitsForReady: "Ready 待ち", "waits for Ready";
        Timeline: "更新の経過", "Timeline of the update";
        Time: "時刻", "Time";
        Before: "更新前", "Before";
        OldPod: "旧 Pod", "Old pod";
        NewPod: "新 Pod", "New pod";
        App: "アプリ", "App";
        Starting: "起動待ち", "Waiting";
        BothNodes: "両方", "both";
        Serving: "稼働", "Up";
        Down: "停止", "Down";
        TwoWriters: "同時書き込み", "2 writers";
        Scenario: "設定 → 新 Pod のノード", "Configuration → node of the new pod";
        Result: "結果", "Result";
        Downtime: "停止時間", "Downtime";
        NoDowntime: "なし", "none";
        Deadlock: "デッドロック", "deadlock";
        Takeaway:
            "ボリュームが 1 つなら、更新には停止時間か同時書き込みのどちらかが伴う。",
            "With one volume, an update means either downtime or two writers.";
    }
}

texts! {
    /// Something to discover, as the question that it answers.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Question {
        SameNode:
            "デフォルトで、新 Pod が同じノードなら？",
            "By default, what happens on the same node?";
        Deadlock:
            "デフォルトで、新 Pod が別のノードなら？",
            "By default, what happens on the other node?";
        Downtime: "古い Pod を先に止めれば、node-b に移れる？", "Can it move to node-b if the old pod stops first?";
        Shared: "両方のノードからボリュームを使えたら？", "What if both nodes can use the volume?";
    }
}

texts! {
    /// The first line of a verdict.
    enum Summary {
        Before: "古い Pod が node-a で動いている。", "The old pod is running on node-a.";
        Deadlock: "デッドロック。更新は終わらない。", "Deadlock: the update never finishes.";
        NoDowntime: "停止せずに更新できた。", "Updated with no downtime.";
        Downtime: "{time}の停止で更新できた。", "Updated after {time} of downtime.";
        Serving: "{time}後: アプリは動いている。", "At {time}, the app is up.";
        Down: "{time}後: アプリは止まっている。", "At {time}, the app is down.";
        TwoWriters: "{time}後: 両方の Pod が書き込める。", "At {time}, both pods can write.";
        Waiting: "{time}後: 2 つの Pod が互いを待つ。", "At {time}, the pods wait for each other.";
        Transient:
            "{time}後: エラーだが、ボリュームが移れば進む。",
            "At {time}, the new pod is blocked until the volume moves.";
        Replayed: "{setup} で再実行: {summary}", "Replayed with {setup}. {summary}";
    }
}

texts! {
    /// The explanation below the first line.
    enum Reason {
        Before:
            "新しいバージョンに更新する。スケジューラーの代わりに、ノードを選ぼう。",
            "A new version is about to roll out. You are the scheduler: pick a node.";
        Rewound:
            "更新が始まる直前の状態。",
            "This is the moment before the update starts.";
        Deadlock:
            "新しい Pod が Ready になるまで、古い Pod は動き続け、ボリュームも使う。",
            "The old pod keeps serving, and holds the volume, until the new pod is Ready.";
        SameNode:
            "同じノードならボリュームを共有でき、{time}間、両方の Pod が書き込めた。",
            "Pods on one node share the volume. For {time}, both could write to it.";
        Shared:
            "{time}間、両方の Pod が書き込めた。それに耐えるアプリと共有ストレージが要る。",
            "Both pods could write for {time}. The app must tolerate that, and the storage must be shared.";
        Recreate:
            "古い Pod が消えてから新しい Pod を作るので、2 つは重ならない。",
            "The new pod is created only after the old one is gone, so they never overlap.";
        NoSurgeOtherNode:
            "maxUnavailable: 1 なので古い Pod が先に止まり、ボリュームが移る。",
            "maxUnavailable: 1 lets the old pod stop first, and the volume moves.";
        NoSurgeSameNode:
            "新しい Pod は古い Pod の終了を待たない。終了が遅ければ、同時書き込みになる。",
            "The new pod does not wait for the old one to exit. A slow shutdown would mean two writers.";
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
    let (tone, summary, reason) = match (frame.elapsed, scenario.target) {
        // The reader has not picked a node yet.
        (_, None) => (Tone::Plain, Summary::Before, Reason::Before),
        // The reader has moved the timeline back to before the update.
        (None, _) => (Tone::Plain, Summary::Before, Reason::Rewound),
        (Some(_), Some(target)) if frame.elapsed == run.last().elapsed => {
            return final_verdict(scenario.setup, target, run, lang);
        }
        (Some(elapsed), _) => return progress_verdict(frame, elapsed, lang),
    };
    Verdict {
        tone,
        summary: summary.text(lang).to_owned(),
        reason: reason.text(lang).to_owned(),
    }
}

/// Prefixes `summary` with a note that the update was replayed with `new_setup`.
#[must_use]
pub fn replayed(new_setup: Setup, summary: &str, lang: Lang) -> String {
    let values = [("setup", setup(new_setup, lang)), ("summary", summary)];
    fill(Summary::Replayed.text(lang), &values)
}

/// Describes the result of an update, including any downtime or concurrent writes.
fn final_verdict(setup: Setup, target: Target, run: &Run, lang: Lang) -> Verdict {
    let downtime = run.time_in(Health::Down);
    let is_deadlocked = run.last().is_deadlocked;
    let (tone, summary) = match downtime {
        _ if is_deadlocked => (Tone::Danger, Summary::Deadlock),
        Millis::ZERO => (Tone::Success, Summary::NoDowntime),
        _ => (Tone::Success, Summary::Downtime),
    };
    let reason = match (setup, target) {
        _ if is_deadlocked => Reason::Deadlock,
        (Setup::Default, _) => Reason::SameNode,
        (Setup::Recreate, _) => Reason::Recreate,
        (Setup::NoSurge, Target::SameNode) => Reason::NoSurgeSameNode,
        (Setup::NoSurge, Target::OtherNode) => Reason::NoSurgeOtherNode,
        (Setup::ReadWriteMany, _) => Reason::Shared,
    };
    Verdict {
        tone,
        summary: with_time(summary.text(lang), downtime, lang),
        reason: with_time(reason.text(lang), run.time_in(Health::TwoWriters), lang),
    }
}

/// Describes an intermediate frame of an update, and the events that led to it.
fn progress_verdict(frame: &Frame, elapsed: Millis, lang: Lang) -> Verdict {
    let (tone, summary) = match frame.health {
        _ if frame.is_deadlocked => (Tone::Danger, Summary::Waiting),
        _ if frame.multi_attach.is_some() => (Tone::Plain, Summary::Transient),
        Health::Serving => (Tone::Plain, Summary::Serving),
        Health::Down => (Tone::Plain, Summary::Down),
        Health::TwoWriters => (Tone::Danger, Summary::TwoWriters),
    };
    let sentences: Vec<String> = frame
        .events()
        .filter_map(|event| cluster::event(&frame.world, event, lang))
        .collect();
    Verdict {
        tone,
        summary: with_time(summary.text(lang), elapsed, lang),
        reason: sentences.join(Punctuation::Space.text(lang)),
    }
}

fn with_time(template: &str, time: Millis, lang: Lang) -> String {
    fill(template, &[("time", &format_duration(time, lang))])
}
