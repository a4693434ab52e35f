//! Messages for the `node-death` lesson.

use crate::template::fill;
use crate::texts::texts;
pub use crate::volume::Verdict;
use crate::{Lang, Tone};
use tsunagu_lessons::node_death::history::{OutageTrace, TimeSeries, WaitReason};
use tsunagu_lessons::node_death::{GUESSES, LessonState};
use tsunagu_model::cluster::examples::{Failure, Fix, Outcome, Workload};
use tsunagu_model::cluster::{Damage, Rule};
use tsunagu_model::time::Millis;

texts! {
    /// The lesson's labels and message templates.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "ノードが落ちたとき", "When a node fails";
        PowerQuestion:
            "node-a が落ちた。{pod} はいつ復旧する？",
            "node-a fails. When does {pod} run again?";
        NetworkQuestion:
            "node-a が応答しない。{pod} はいつ別のノードで動く？",
            "node-a is unreachable. When does {pod} move?";
        Guess: "予想", "Your guess";
        Never: "戻らない", "never";
        Picture: "node-a と node-b で起きること", "What happens on node-a and node-b";
        ActionTime: "対処する時刻", "When you act";
        Fixes: "対処方法", "What you can do";
        Workload: "Pod の所有者", "Pod owner";
        Volume: "ボリューム", "Volume";
        Failure: "障害の種類", "Failure";
        Power: "停止", "Power off";
        Network: "応答なし", "Unreachable";

        // Labels in the diagram.
        Running: "✓ {pod}", "✓ {pod}";
        StillRunning: "✓ {pod} は動き続けている", "✓ {pod} still runs";
        Off: "✕ 停止", "✕ off";
        OffAttached: "✕ 停止。アタッチされたまま", "✕ off, volume still attached";
        Unreachable: "✕ 応答なし", "✕ unreachable";
        Free: "空きあり。{pod} はここでも動ける", "free: {pod} could run here";
        BothRunning: "✕ 二重書き込み", "✕ two writers";
        Toleration: "退避まで {span}", "{span} toleration";
        Unconfirmed: "確認待ち", "unconfirmed";
        UnconfirmedForever: "node-a の確認を待ち続ける", "waits for node-a forever";
        DetachWait: "デタッチ待ち {span}", "{span} to detach";
        PodGc: "Pod GC", "pod GC";
        ScheduledOnFailedNode: "node-a に配置", "sent to node-a";
        Unmanaged: "再作成されない", "not recreated";
        ActAfter: "{span}後に対処", "you act after {span}";
        ActImmediately: "すぐに対処", "you act at once";

        // Labels on the cards.
        Wait: "待つ", "Wait";
        ForceDelete: "Pod を強制削除", "Force delete the pod";
        Taint: "out-of-service を付ける", "Taint it out-of-service";
        DeleteNode: "Node を削除", "Delete the Node";
        PowerOn: "電源を入れる", "Power it on";
        Reconnect: "再接続する", "Reconnect it";
        Uncertain: "間に合えば", "maybe";
        NotNeeded: "不要", "unneeded";
        Safe: "データは無事", "data is safe";
        SafeIfOff: "本当に停止していれば無事", "safe only if it is off";
        TwoWriters: "二重書き込み", "two writers at once";
        TwoPods: "2 Pod が書き込む", "two pods write";
        WritesLost: "未保存分を失う", "unflushed data is lost";

        // The table below the lesson.
        Combinations: "すべての組み合わせ", "Every combination";
        CombinationsLead:
            "障害の 10 分後に対処した場合の、対処から Pod の復旧までの時間。✕ はデータの破損または消失、? は 2 つの Pod による書き込みを示す。",
            "Time from your action until the pod runs again, if you act 10 minutes after the failure. ✕: data is corrupted or lost. ?: two pods write to the volume.";

        // Durations.
        Minutes: "{minutes} 分", "{minutes} min";
        About: "約 {minutes} 分", "about {minutes} min";
        Within: "{minutes} 分以内", "within {minutes} min";
        Between: "{from}〜{minutes} 分", "{from}–{minutes} min";

        // Shown before the reader guesses.
        Intro:
            "Kubernetes は失われた Pod を再作成する。node-b も空いている。",
            "Kubernetes replaces lost pods, and node-b is free.";
        Question: "では、{pod} が復旧するのはいつ？", "So when will {pod} be running again?";
        StatefulSetQuestion:
            "StatefulSet の {pod} が復旧するのはいつ？",
            "{pod} belongs to a StatefulSet. When will it be back?";

        // Outcomes and their reasons.
        NeverRecovers: "{pod} は、待っていても復旧しない。", "{pod} never recovers on its own.";
        NeverMoves:
            "{pod} は、待っていても node-b では動かない。",
            "{pod} will not move to node-b on its own.";
        FixFails: "それでも {pod} は復旧しない。", "{pod} still does not recover.";
        RecoversAutomatically:
            "{pod} は{span}で自動的に復旧する。",
            "{pod} recovers on its own in {span}.";
        RecoversAfterFix:
            "{pod} が {node} で動くまで、対処から {span}。",
            "{pod} runs on {node} {span} after you act.";
        MayRecover: "{pod} は、間に合えば復旧する。", "{pod} may recover.";
        ConcurrentWriters:
            "2 つの Pod が同じディスクに書き込む。",
            "Two pods write to the same disk.";
        DetachedWhileRunning:
            "実行中の Pod からデタッチされる。",
            "A running pod loses its volume.";
        WhyUniqueIdentity:
            "{pod} は同時に 1 つだけ。古い Pod の停止を確認できるのは node-a だけだが、応答がない。",
            "Only one {pod} may exist. Only node-a can confirm that the old one stopped, and it is unreachable.";
        WhyStillAttached:
            "新しい Pod はボリューム待ち。古い Pod の停止を確認できる node-a が応答しない。",
            "The new pod waits for the volume. Only node-a can confirm the old pod stopped, and it is unreachable.";
        WhyNotElevenMinutes:
            "5 分 + 6 分ではない。6 分は、node-a が古い Pod の停止を報告してから数える。",
            "Not 5 + 6: the six minutes start once node-a confirms the old pod stopped, but node-a is unreachable.";
        WhyUnmanaged:
            "Deployment にも StatefulSet にも属さない Pod は再作成されない。",
            "A pod without a Deployment or StatefulSet is not recreated.";
        WhyTooEarly:
            "早すぎた。node-a はまだ Ready で、新しい Pod もそこに配置された。",
            "Too early: node-a was still Ready, so the new pod was scheduled there.";
        WhyShared:
            "Kubernetes は node-a の復帰を {grace}待つ。共有ボリュームなら、その後すぐに起動できる。",
            "Kubernetes waits {grace} for node-a. A shared volume then needs no detach.";
        WhyBothWrite:
            "node-a の古い Pod も動き続けている。共有ボリュームは同時書き込みを防がない。",
            "The old pod still runs on node-a, and a shared volume lets both write.";
        WhyForced:
            "新しい Pod はすぐ作成される。だが node-a からのデタッチは {detach}後。",
            "The new pod is created at once, but the detach from node-a waits {detach}.";
        WhyForcedShared:
            "新しい Pod がすぐ作成され、共有ボリュームは待たずに使える。",
            "The new pod is created at once; a shared volume needs no detach.";
        WhyTainted:
            "node-a の停止を宣言したので、Pod の削除とデタッチがすぐに行われる。",
            "The taint lets Kubernetes delete the pod and detach its volume now.";
        WhyDeleted:
            "古い Pod は GC で削除される。デタッチはその {detach}後。",
            "The old pod is garbage collected; the volume detaches {detach} later.";
        WhyDeletedShared:
            "Node を削除すると、その Pod も GC される。",
            "Without its Node, the old pod is removed.";
        WhyRepaired:
            "node-a 自身が、古い Pod の停止を報告する。",
            "node-a itself confirms that the old pod stopped.";
        WhyInTime:
            "間に合った。Pod はまだ退避されていない。",
            "In time: the pod had not been evicted yet.";
        WhyRace:
            "Pod の退避前に node-a が復帰すれば、復旧する。",
            "It does if node-a returns before the pod is evicted.";
        WhyStillRunning:
            "node-a は応答しないだけで、古い Pod は実行中。データが破損しうる。",
            "node-a was only unreachable, and its old pod still runs. Data can be corrupted.";
        WhyDetachedWhileRunning:
            "node-a は応答しないだけだった。未保存分は失われ、Pod も再作成されない。",
            "node-a was only unreachable. Unflushed data is lost, and the pod is not recreated.";
    }
}

/// Renders a label with the name of a pod.
#[must_use]
pub fn with_pod(label: Label, pod: &str, lang: Lang) -> String {
    fill(label.text(lang), &[("pod", pod)])
}

/// Returns the label for a kind of failure.
#[must_use]
pub const fn failure_label(failure: Failure) -> Label {
    match failure {
        Failure::Power => Label::Power,
        Failure::Network => Label::Network,
    }
}

/// Returns the label for the state of node-a after the failure.
#[must_use]
pub const fn failed_node_label(failure: Failure, has_volume: bool) -> Label {
    match (failure, has_volume) {
        (Failure::Power, true) => Label::OffAttached,
        (Failure::Power, false) => Label::Off,
        (Failure::Network, _) => Label::Unreachable,
    }
}

/// Formats a guess in minutes, where `None` means never.
#[must_use]
pub fn guess_label(minutes: Option<u64>, lang: Lang) -> String {
    minutes.map_or_else(
        || Label::Never.text(lang).into(),
        |minutes| format_minutes(Millis::minutes(minutes), lang),
    )
}

/// Formats a duration to the nearest minute.
#[must_use]
pub fn format_minutes(time: Millis, lang: Lang) -> String {
    fill(
        Label::Minutes.text(lang),
        &[("minutes", &nearest_minute(time).to_string())],
    )
}

/// Formats a range of durations.
#[must_use]
pub fn format_range(from: Millis, to: Millis, lang: Lang) -> String {
    let (label, minutes) = match (nearest_minute(from), nearest_minute(to)) {
        (0, _) => (Label::Within, to.0.div_ceil(60_000).max(1)),
        (a, b) if a == b => (Label::About, b),
        (_, b) => (Label::Between, b),
    };
    fill(
        label.text(lang),
        &[
            ("from", &nearest_minute(from).to_string()),
            ("minutes", &minutes.to_string()),
        ],
    )
}

fn nearest_minute(time: Millis) -> u64 {
    (time.0 + 30_000) / 60_000
}

/// Formats the time from the reader's action until the pod runs again.
#[must_use]
pub fn recovery_time(state: &LessonState, outcome: &Outcome, lang: Lang) -> String {
    match outcome.recovery {
        None => Label::Never.text(lang).into(),
        Some(_) if !outcome.certain => Label::Uncertain.text(lang).into(),
        Some((from, to)) if state.outage.fix == Fix::Wait => format_range(from, to, lang),
        Some((_, to)) if to < state.outage.fix_delay => Label::NotNeeded.text(lang).into(),
        Some((from, to)) => format_range(
            from - state.outage.fix_delay,
            to - state.outage.fix_delay,
            lang,
        ),
    }
}

/// Returns the label for a fix.
#[must_use]
pub const fn fix_label(fix: Fix, failure: Failure) -> Label {
    match (fix, failure) {
        (Fix::Wait, _) => Label::Wait,
        (Fix::ForceDelete, _) => Label::ForceDelete,
        (Fix::Taint, _) => Label::Taint,
        (Fix::DeleteNode, _) => Label::DeleteNode,
        (Fix::Repair, Failure::Power) => Label::PowerOn,
        (Fix::Repair, Failure::Network) => Label::Reconnect,
    }
}

/// Returns the risk label for a fix, given its actual outcome and the outcome if the node were
/// still running.
#[must_use]
pub const fn risk_label(outcome: &Outcome, if_partitioned: &Outcome) -> Label {
    match (outcome.damage, if_partitioned.damage) {
        (Some(Damage::ConcurrentWriters), _) => Label::TwoWriters,
        (Some(Damage::DetachedWhileMounted), _) => Label::WritesLost,
        _ if outcome.writers > 1 => Label::TwoPods,
        (None, None) if if_partitioned.writers < 2 => Label::Safe,
        (None, _) => Label::SafeIfOff,
    }
}

/// Returns the command that applies a fix or, if the fix is not a command, one that shows whether
/// it worked.
#[must_use]
pub fn command(fix: Fix, pod: &str) -> String {
    match fix {
        Fix::Wait => format!("kubectl get pod {pod} --watch"),
        Fix::ForceDelete => format!("kubectl delete pod {pod} --force --grace-period=0"),
        Fix::Taint => {
            "kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
                .into()
        }
        Fix::DeleteNode => "kubectl delete node node-a".into(),
        Fix::Repair => "kubectl get node node-a --watch".into(),
    }
}

/// Returns a short label for what the pod is waiting on. Waits of only a few seconds have an empty
/// label.
#[must_use]
pub fn wait_label(wait: WaitReason, duration: Option<Millis>, lang: Lang) -> String {
    let label = match wait {
        WaitReason::Blocked(Rule::TaintTolerated) => Label::Toleration,
        WaitReason::Blocked(Rule::TerminationUnconfirmed) if duration.is_none() => {
            Label::UnconfirmedForever
        }
        WaitReason::Blocked(Rule::TerminationUnconfirmed) => Label::Unconfirmed,
        WaitReason::Blocked(Rule::StillInUse) => Label::DetachWait,
        WaitReason::Blocked(Rule::NodeDeleted) => Label::PodGc,
        WaitReason::Blocked(Rule::NodeUnreachable) => Label::ScheduledOnFailedNode,
        WaitReason::Unmanaged => Label::Unmanaged,
        WaitReason::Blocked(_) | WaitReason::Ready => return String::new(),
    };
    let span = duration
        .map(|duration| format_minutes(duration, lang))
        .unwrap_or_default();
    fill(label.text(lang), &[("span", &span)])
}

/// Formats the time at which the reader acts.
#[must_use]
pub fn action_time(delay: Millis, lang: Lang) -> String {
    let label = if delay == Millis::ZERO {
        Label::ActImmediately
    } else {
        Label::ActAfter
    };
    fill(label.text(lang), &[("span", &format_minutes(delay, lang))])
}

/// Returns the outcome of an outage and its reason. `pod` is the pod that recovers, and `node` is
/// where it runs.
#[must_use]
pub fn verdict(
    state: &LessonState,
    outcome: &Outcome,
    trace: &OutageTrace,
    pod: &str,
    node: &str,
    lang: Lang,
) -> Verdict {
    if state.guess.is_none() {
        let question = if state.outage.workload == Workload::StatefulSet {
            Label::StatefulSetQuestion
        } else {
            Label::Question
        };
        let [summary, reason] = [Label::Intro, question].map(|label| with_pod(label, pod, lang));
        return Verdict {
            tone: Tone::Plain,
            summary,
            reason,
        };
    }

    let (tone, summary, reason) = verdict_labels(state, outcome, trace);
    let span = match outcome.recovery {
        Some((from, to)) if recovers_before_fix(state, outcome) => format_range(from, to, lang),
        _ => recovery_time(state, outcome, lang),
    };
    let [grace, detach] = [Rule::TaintTolerated, Rule::StillInUse].map(|rule| {
        let duration = duration_of(&trace.wait_reasons, WaitReason::Blocked(rule));
        duration
            .map(|duration| format_minutes(duration, lang))
            .unwrap_or_default()
    });
    let values = [
        ("pod", pod),
        ("node", node),
        ("span", &span),
        ("grace", &grace),
        ("detach", &detach),
    ];
    let [summary, reason] = [summary, reason].map(|label| fill(label.text(lang), &values));
    Verdict {
        tone,
        summary,
        reason,
    }
}

fn recovers_before_fix(state: &LessonState, outcome: &Outcome) -> bool {
    outcome
        .recovery
        .is_some_and(|(_, latest)| latest < state.outage.fix_delay)
}

/// Selects the tone, summary and reason of the verdict once the reader has guessed.
fn verdict_labels(
    state: &LessonState,
    outcome: &Outcome,
    trace: &OutageTrace,
) -> (Tone, Label, Label) {
    let outage = &state.outage;
    let waited_for = |rule| {
        trace
            .wait_reasons
            .iter()
            .any(|(_, wait)| *wait == WaitReason::Blocked(rule))
    };
    let guessed_eleven = state.guess.is_some_and(|guess| GUESSES[guess] == Some(11));

    match (outcome.damage, outcome.recovery, outage.fix) {
        (Some(Damage::ConcurrentWriters), ..) => (
            Tone::Danger,
            Label::ConcurrentWriters,
            Label::WhyStillRunning,
        ),
        (Some(Damage::DetachedWhileMounted), ..) => (
            Tone::Danger,
            Label::DetachedWhileRunning,
            Label::WhyDetachedWhileRunning,
        ),
        (None, None, fix) => {
            let summary = match (fix, outage.failure) {
                (Fix::Wait, Failure::Power) => Label::NeverRecovers,
                (Fix::Wait, Failure::Network) => Label::NeverMoves,
                _ => Label::FixFails,
            };
            let reason = match outage.workload {
                Workload::Pod => Label::WhyUnmanaged,
                _ if waited_for(Rule::NodeUnreachable) => Label::WhyTooEarly,
                _ if guessed_eleven && !outage.shared => Label::WhyNotElevenMinutes,
                Workload::StatefulSet => Label::WhyUniqueIdentity,
                Workload::Deployment => Label::WhyStillAttached,
            };
            (Tone::Plain, summary, reason)
        }
        (None, Some(_), _) if !outcome.certain => (Tone::Danger, Label::MayRecover, Label::WhyRace),
        (None, Some(_), fix) if recovers_before_fix(state, outcome) || fix == Fix::Wait => {
            let reason = if outcome.writers > 1 {
                Label::WhyBothWrite
            } else {
                Label::WhyShared
            };
            (Tone::Success, Label::RecoversAutomatically, reason)
        }
        (None, Some(_), fix) => {
            let reason = match fix {
                _ if outcome.writers > 1 => Label::WhyBothWrite,
                Fix::ForceDelete if outage.shared => Label::WhyForcedShared,
                Fix::ForceDelete => Label::WhyForced,
                Fix::DeleteNode if outage.shared => Label::WhyDeletedShared,
                Fix::DeleteNode => Label::WhyDeleted,
                Fix::Repair if !waited_for(Rule::TerminationUnconfirmed) => Label::WhyInTime,
                Fix::Repair => Label::WhyRepaired,
                Fix::Taint | Fix::Wait => Label::WhyTainted,
            };
            (Tone::Success, Label::RecoversAfterFix, reason)
        }
    }
}

/// Returns how long a state lasts, or `None` if it never ends.
fn duration_of(series: &TimeSeries<WaitReason>, state: WaitReason) -> Option<Millis> {
    let index = series.iter().position(|(_, other)| *other == state)?;
    Some(series.get(index + 1)?.0 - series[index].0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_are_formatted_in_minutes() {
        let render = |from, to| format_range(Millis::secs(from), Millis::secs(to), Lang::En);
        assert_eq!(render(3, 60), "within 1 min");
        assert_eq!(render(11, 130), "within 3 min");
        assert_eq!(render(341, 370), "about 6 min");
        assert_eq!(render(363, 400), "6–7 min");
    }
}
