//! Messages for the `node-failure` lesson.

pub mod truth;

use crate::Verdict;
use crate::node_failure::simulation::{FixResult, Risk, Simulation};
use crate::node_failure::trace::WaitReason;
use crate::node_failure::{Guess, MIN_FIX_DELAY};
use alloc::format;
use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::cluster::examples::{Failure, Fix, Workload};
use tsunagu_model::cluster::{Damage, Rule};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;

const MILLIS_PER_MINUTE: u64 = 60_000;

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "ノードが落ちたとき", "When a node fails";
        DowntimeTitle: "何もしないと、何分止まる？", "How long if you do nothing?";
        FailoverTitle: "10 分後に対処する", "You act after 10 minutes";
        Takeaway:
            "どの設定でも、停止を確かめずに移せば二重書き込みの危険がある。",
            "Moving a pod that may still be running always risks two writers.";
        DowntimeTakeaway:
            "Pod の停止を確認できない限り、Kubernetes は待ち続ける。",
            "Without proof that the pod has stopped, Kubernetes keeps waiting.";
        FailoverTakeaway:
            "最も速いのはテイントだが、電源が切れていると確かめてから使う。",
            "The taint is fastest, but only safe once you know that the node is off.";
        Guess: "予想", "Your guess";
        Correct: "（正解）", " (correct)";
        Incorrect: "（不正解）", " (incorrect)";
        Never: "戻らない", "never";
        Picture: "node-a と node-b で起きること", "What happens on node-a and node-b";
        ActionTime: "対処する時刻", "When you act";
        Fixes: "対処方法", "What you can do";
        Workload: "Pod の所有者", "Pod owner";
        AccessMode: "アクセスモード", "Access mode";
        Failure: "障害の種類", "Failure";
        Power: "電源断", "Power loss";
        Network: "通信断", "Network loss";

        // The timeline.
        StillRunning: "応答はないが実行中", "unreachable, still running";
        Off: "停止", "off";
        OffAttached: "停止、アタッチは残る", "off, still attached";
        Unreachable: "応答なし", "unreachable";
        Free: "空きあり", "available";
        BothRunning: "✕ 二重書き込み", "✕ two writers";
        GracePeriod: "NotReady まで", "until NotReady";
        Toleration: "退避の猶予", "toleration";
        Unconfirmed: "確認待ち", "unconfirmed";
        UnconfirmedForever: "停止の報告を待ち続ける", "waits for node-a";
        DetachWait: "デタッチ待ち", "detach timer";
        PodGc: "Pod の GC", "pod GC";
        ScheduledOnFailedNode: "node-a に配置", "on node-a";
        Unmanaged: "再作成されない", "not recreated";

        // The fix cards.
        Wait: "待つ", "Wait";
        ForceDelete: "Pod を強制削除", "Force delete";
        Taint: "テイントを付ける", "Taint the node";
        DeleteNode: "Node を削除", "Delete Node";
        PowerOn: "電源を入れる", "Power it on";
        Reconnect: "再接続する", "Reconnect it";
        Uncertain: "間に合えば", "maybe";
        NotNeeded: "不要", "not needed";
        OneWriter: "二重書き込みなし", "no second writer";
        SafeOnlyIfOff: "本当に停止中なら安全", "safe only if node is off";
        OnlyIfOff:
            "node-a の電源が切れていないと、データが壊れうる",
            "Can corrupt data unless node-a is powered off:";
        AssumesOff: "停止したと見なされる", "assumes node is off";
        SameAsWaiting: "待つ場合と同じ", "same as waiting";
        Unsafe: "危険: 停止は未確認", "unsafe: node still on";
        TwoWriters: "二重書き込み", "two writers at once";
        TwoPods: "2 つの Pod が書く", "two pods write";
        WritesLost: "未保存分を失う", "unflushed data is lost";
    }
}

texts! {
    /// An idea that a figure is meant to show. Its text is the hint that leads to it, in which
    /// `{control}` is the label of the next control to click.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        Guess:
            "このまま放っておくと、web-0 は何分で戻るだろう。予想を 1 つ選ぼう。",
            "Left alone, when will web-0 run again? Pick your guess.";
        ForceDelete:
            "まず思いつくのは、「{control}」だろう。",
            "The obvious thing to try is “{control}”.";
        Taint: "「{control}」なら、もっと速くなるだろうか。", "Is “{control}” any faster?";
        Repair: "正攻法は「{control}」だ。", "The safe fix is “{control}”.";
        TwoWriters:
            "稼働中のノードから Pod を強制的に移すには、「{control}」を選ぶ。",
            "To force the move from a node that still runs, choose “{control}”.";
        Unaided:
            "放っておいても復旧するには、条件が 2 つ要る。その 1 つが「{control}」だ。",
            "Automatic recovery needs two settings together. One is “{control}”.";
    }
}

texts! {
    /// The hint for a click on the way to a [`Discovery`].
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        ResetToRecover:
            "何もしなくても復旧する設定もある。「リセット」して探そう。",
            "With the right settings, no fix is needed. “Reset”, and find them.";
    }
}

texts! {
    /// The verdict on a moment before the outage has run its course.
    enum Moment {
        Silent:
            "node-a は応答しないが、まだ Ready のままだ。",
            "node-a is unreachable but still Ready.";
        Tolerated:
            "node-a は NotReady だが、Pod の退避には猶予がある。",
            "node-a is NotReady, which its pod tolerates for a while.";
        Unconfirmed:
            "Pod は Terminating のまま、node-a の確認を待つ。",
            "The pod is Terminating, and waits for node-a to confirm.";
        Detaching:
            "古い Pod オブジェクトは消えたが、ボリュームはデタッチを待つ。",
            "The old Pod object is deleted, but the volume waits to be detached.";
        TooEarly:
            "node-a がまだ Ready なので、新しい Pod もそこに配置された。",
            "node-a is still Ready, so the new pod is scheduled there too.";
        Tainted:
            "テイントで、node-a は停止したと宣言する。",
            "The taint declares that node-a is off.";
        NodeDeleted:
            "Node は消え、残った Pod は GC を待つ。",
            "The Node is gone, and its pod waits for garbage collection.";
        Returning:
            "node-a を復帰させ、Pod の状態を報告させる。",
            "You bring node-a back, so that it can report on its pod.";
        Releasing:
            "node-a が古い Pod を片付け、ボリュームを手放す。",
            "node-a cleans up the old pod, and releases the volume.";
        NotReady: "使える Pod がない。", "No pod is usable.";
        Starting:
            "Pod がボリュームを受け取り、起動していく。",
            "The pod gets its volume, and is starting.";
    }
}

texts! {
    /// Short phrases with placeholders.
    enum Phrase {
        Minutes: "{minutes} 分", "{minutes} min";
        About: "約 {minutes} 分", "about {minutes} min";
        Within: "{minutes} 分以内", "within {minutes} min";
        Between: "{from}〜{minutes} 分", "{from}–{minutes} min";
        ActAfter: "{span}後に対処", "act after {span}";
        ActImmediately: "すぐに対処", "act at once";
        NewPod: "新しい {pod}", "new {pod}";
        Guessed: "あなたの予想：{guess}", "Your guess: {guess}";
    }
}

texts! {
    /// The first sentence of a verdict.
    enum Summary {
        Quiz:
            "web-0 が動いていた node-a の電源が落ちた。",
            "node-a, which was running web-0, has lost power.";
        NeverRecovers: "{pod} は、待っていても復旧しない。", "{pod} never recovers on its own.";
        NeverMoves:
            "{pod} は、待っていても node-b に移らない。",
            "{pod} will not move to node-b on its own.";
        FixFails: "それでも {pod} は復旧しない。", "{pod} still does not recover.";
        Unmanaged:
            "{pod} には所有者がなく、誰も作り直さない。",
            "{pod} has no owner, so nothing recreates it.";
        RecoversUnaided:
            "{pod} は{span}で自動的に復旧する。",
            "{pod} recovers on its own in {span}.";
        RecoversAfterFix:
            "{pod} は {node} で動き出す。かかる時間は、対処から {span}だ。",
            "{pod} runs on {node} {span} after you act.";
        NeverStopped:
            "{pod} は止まらないまま、対処から {span}で Ready に戻る。",
            "{pod} never stopped, and is Ready again {span} after you act.";
        MayRecover: "{pod} は、間に合えば復旧する。", "{pod} may recover.";
        ConcurrentWriters:
            "2 つの Pod が同じボリュームに書き込む。",
            "Two pods write to the same volume.";
        SharedWriters:
            "古い Pod が書き込んでいる間に、代わりの Pod が起動した。",
            "A new pod started while the old one was still writing.";
        DetachedWhileRunning:
            "実行中の Pod が、ボリュームを取り上げられる。",
            "A running pod loses its volume.";
    }
}

texts! {
    /// The reason for a verdict.
    enum Reason {
        UniqueIdentity:
            "同名の Pod は 2 つ作れず、古い Pod の停止は node-a にしか確認できない。",
            "Only one {pod} may exist, and only node-a can confirm that the old one stopped.";
        StillAttached:
            "古い Pod の停止を確認できないので、新しい Pod はボリュームを待ち続ける。",
            "The new pod waits for the volume, and only node-a can confirm that the old one stopped.";
        DetachTimerNeverStarts:
            "5 分の猶予が過ぎても古い Pod は消えないので、6 分のデタッチ待ちはいつまでも始まらない。",
            "Not 5 min of toleration plus the 6 min detach timer: the old pod is never removed, so the timer never starts.";
        Unmanaged:
            "Deployment にも StatefulSet にも属さない Pod は再作成されない。",
            "A pod without a Deployment or StatefulSet is not recreated.";
        TooEarly:
            "node-a が Ready のうちに Pod を消したので、新しい Pod もそこに配置された。",
            "Too early: node-a was still Ready, so the new pod was scheduled there.";
        SharedVolume:
            "Kubernetes は node-a の復帰を {grace}待つ。共有ボリュームなら、その後すぐに起動できる。",
            "Kubernetes waits {grace} for node-a. A shared volume then needs no detach.";
        BothWrite:
            "node-a の古い Pod も止まっていない。共有ボリュームは同時書き込みを防がない。",
            "The old pod has not stopped on node-a, and a shared volume lets both write.";
        BothWrote:
            "古い Pod は再接続まで動いていた。共有ボリュームは同時書き込みを防がない。",
            "The old pod ran until node-a was reconnected, and a shared volume let both write.";
        ForceDeleted:
            "古い Pod はすぐに消えるが、node-a からのデタッチまでに {detach}待たされる。",
            "The old pod is removed at once, but the detach from node-a waits {detach}.";
        ForceDeletedShared:
            "新しい Pod がすぐ作成され、共有ボリュームは待たずに使える。",
            "The new pod is created at once, and a shared volume needs no detach.";
        Tainted:
            "テイントは node-a が止まったという宣言で、Kubernetes は確かめずに信じる。",
            "The taint declares that node-a is off, and Kubernetes trusts it without checking.";
        NodeDeleted:
            "古い Pod の GC から {detach}後に、ボリュームがデタッチされる。",
            "The old pod is garbage collected, and the volume is detached {detach} later.";
        NodeDeletedShared:
            "Node を削除すると、その Pod も GC される。",
            "Pods of a deleted Node are garbage collected.";
        Repaired:
            "node-a 自身が古い Pod の停止を報告するので、危険はない。",
            "node-a itself confirms that the old pod stopped.";
        RepairedBeforeEviction:
            "Pod が退避される前に、node-a が復帰した。",
            "node-a came back before the pod was evicted.";
        RepairRacesEviction:
            "Pod の退避前に node-a が復帰すれば、復旧する。図は典型的な場合の結果だ。",
            "It recovers if node-a returns before the eviction. The timeline shows the typical case.";
        StillRunning:
            "node-a は応答しないだけで、古い Pod は動いている。データが壊れかねない。",
            "node-a is only unreachable, and its old pod still runs. Data can be corrupted.";
        DetachedWhileRunning:
            "node-a は応答しないだけだった。未保存分は失われ、Pod も再作成されない。",
            "node-a is only unreachable. Unflushed data is lost, and the pod is not recreated.";
        DetachedAndStuck:
            "node-a は応答しないだけだった。未保存分は失われ、新しい Pod も node-a で待ち続ける。",
            "node-a is only unreachable. Unflushed data is lost, and the new pod is stuck there too.";
    }
}

/// Returns the label for a kind of failure.
#[must_use]
pub const fn failure_label(failure: Failure) -> Label {
    match failure {
        Failure::Power => Label::Power,
        Failure::Network => Label::Network,
    }
}

/// Returns the label of a guess.
#[must_use]
pub fn guess_label(guess: Guess, lang: Lang) -> String {
    guess.minutes().map_or_else(
        || Label::Never.text(lang).into(),
        |minutes| format_minutes(Millis::minutes(minutes), lang),
    )
}

/// Formats the reader's guess.
#[must_use]
pub fn guessed(guess: Guess, lang: Lang) -> String {
    fill(
        Phrase::Guessed.text(lang),
        &[("guess", &guess_label(guess, lang))],
    )
}

/// Returns the label of the pod that replaces `pod`. A StatefulSet gives both the same name.
#[must_use]
pub fn new_pod(pod: &str, lang: Lang) -> String {
    fill(Phrase::NewPod.text(lang), &[("pod", pod)])
}

/// Formats a duration to the nearest minute.
#[must_use]
pub fn format_minutes(time: Millis, lang: Lang) -> String {
    fill(
        Phrase::Minutes.text(lang),
        &[("minutes", &nearest_minute(time).to_string())],
    )
}

/// Formats a range of durations.
fn format_range(from: Millis, to: Millis, lang: Lang) -> String {
    let (phrase, minutes) = match (nearest_minute(from), nearest_minute(to)) {
        (0, _) => (Phrase::Within, to.0.div_ceil(MILLIS_PER_MINUTE).max(1)),
        (first, last) if first == last => (Phrase::About, last),
        (_, last) => (Phrase::Between, last),
    };
    fill(
        phrase.text(lang),
        &[
            ("from", &nearest_minute(from).to_string()),
            ("minutes", &minutes.to_string()),
        ],
    )
}

fn nearest_minute(time: Millis) -> u64 {
    (time.0 + MILLIS_PER_MINUTE / 2) / MILLIS_PER_MINUTE
}

/// Formats the time from the fix until the pod runs again, or from the failure if the fix is to
/// wait. Returns a label instead if the pod never recovers, may not recover, or would recover
/// without the fix.
#[must_use]
pub fn recovery_time(result: &FixResult, lang: Lang) -> String {
    let delay = result.outage.fix_delay;
    match result.outcome.recovery {
        None => Label::Never.text(lang).into(),
        Some(_) if !result.outcome.certain => Label::Uncertain.text(lang).into(),
        Some((from, to)) if result.outage.fix == Fix::Wait => format_range(from, to, lang),
        Some(_) if result.recovers_unaided() => Label::NotNeeded.text(lang).into(),
        Some((from, to)) => format_range(from - delay, to - delay, lang),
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

/// Returns the label for the risk of a fix.
#[must_use]
pub fn risk_label(result: &FixResult) -> Label {
    match result.risk {
        // Kubernetes replaces the pod on its own here, so the risk does not come from a fix.
        Risk::SafeOnlyIfOff if result.outage.fix == Fix::Wait => Label::AssumesOff,
        Risk::SafeOnlyIfOff if result.recovers_unaided() => Label::SameAsWaiting,
        Risk::OneWriter => Label::OneWriter,
        Risk::SafeOnlyIfOff => Label::SafeOnlyIfOff,
        Risk::Unconfirmed => Label::Unsafe,
        Risk::SharedWriters => Label::TwoPods,
        Risk::Damage(Damage::ConcurrentWriters) => Label::TwoWriters,
        Risk::Damage(Damage::DetachedWhileMounted) => Label::WritesLost,
    }
}

/// Returns the `kubectl` command for a fix, after a shell prompt and below a comment that warns
/// that node-a must be powered off. Returns `None` for a fix that has no command.
#[must_use]
pub fn command(fix: Fix, pod: &str, lang: Lang) -> Option<String> {
    let arguments = match fix {
        Fix::Wait | Fix::Repair => return None,
        Fix::ForceDelete => &format!("delete pod {pod} --force --grace-period=0"),
        Fix::Taint => "taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
        Fix::DeleteNode => "delete node node-a",
    };
    Some(format!(
        "# {}\n$ kubectl {arguments}",
        Label::OnlyIfOff.text(lang)
    ))
}

/// Returns the label for a wait of the given duration, where `None` means forever. Reasons that
/// last only seconds have no label.
#[must_use]
pub const fn wait_label(wait: WaitReason, duration: Option<Millis>) -> Option<Label> {
    Some(match wait {
        WaitReason::Blocked(Rule::NodeMonitorGracePeriod) => Label::GracePeriod,
        WaitReason::Blocked(Rule::TaintTolerated) => Label::Toleration,
        WaitReason::Blocked(Rule::TerminationUnconfirmed) if duration.is_none() => {
            Label::UnconfirmedForever
        }
        WaitReason::Blocked(Rule::TerminationUnconfirmed) => Label::Unconfirmed,
        WaitReason::Blocked(Rule::StillInUse) => Label::DetachWait,
        WaitReason::Blocked(Rule::NodeDeleted) => Label::PodGc,
        WaitReason::Blocked(Rule::NodeUnreachable) => Label::ScheduledOnFailedNode,
        WaitReason::Unmanaged => Label::Unmanaged,
        WaitReason::Blocked(_) | WaitReason::Ready => return None,
    })
}

/// Returns the phrase that says how long after the failure the fix is applied.
#[must_use]
pub fn action_time(delay: Millis, lang: Lang) -> String {
    let phrase = if delay <= MIN_FIX_DELAY {
        Phrase::ActImmediately
    } else {
        Phrase::ActAfter
    };
    fill(phrase.text(lang), &[("span", &format_minutes(delay, lang))])
}

/// Returns the description of the outage that is shown until the reader answers the quiz.
#[must_use]
pub fn quiz_verdict(lang: Lang) -> Verdict {
    Verdict::new(Tone::Plain, Summary::Quiz.text(lang))
}

/// Returns the verdict at a time after the failure. Until the outage has run its course, it
/// describes only that moment.
#[must_use]
pub fn verdict(simulation: &Simulation, guess: Option<Guess>, now: Millis, lang: Lang) -> Verdict {
    match moment(simulation, now) {
        Some(moment) => Verdict::new(Tone::Plain, moment.text(lang)),
        None => final_verdict(simulation, guess, lang),
    }
}

/// Chooses the sentence for a time after the failure, or `None` if the outage has run its course.
fn moment(simulation: &Simulation, now: Millis) -> Option<Moment> {
    let fix = (now == simulation.outage.fix_delay).then_some(simulation.outage.fix);
    Some(match simulation.in_progress(now) {
        None | Some(WaitReason::Ready) => return None,
        _ if fix == Some(Fix::Taint) => Moment::Tainted,
        _ if fix == Some(Fix::Repair) => Moment::Returning,
        _ if fix == Some(Fix::DeleteNode) => Moment::NodeDeleted,
        Some(WaitReason::Blocked(Rule::NodeMonitorGracePeriod)) => Moment::Silent,
        Some(WaitReason::Blocked(Rule::TaintTolerated)) => Moment::Tolerated,
        Some(WaitReason::Blocked(Rule::TerminationUnconfirmed)) => Moment::Unconfirmed,
        Some(WaitReason::Blocked(Rule::StillInUse)) => match simulation.outage.fix {
            Fix::Repair => Moment::Releasing,
            _ => Moment::Detaching,
        },
        Some(WaitReason::Blocked(Rule::NodeUnreachable)) => Moment::TooEarly,
        Some(wait) if wait.is_part_of_start() => Moment::Starting,
        Some(_) => Moment::NotReady,
    })
}

/// Returns the outcome of the selected fix and its reason.
fn final_verdict(simulation: &Simulation, guess: Option<Guess>, lang: Lang) -> Verdict {
    let Simulation { trace, .. } = simulation;
    let result = simulation.selected();
    let tone = match (result.risk, result.outcome.recovery) {
        (Risk::OneWriter, None) => Tone::Plain,
        (Risk::OneWriter, Some(_)) if result.outcome.certain => Tone::Success,
        _ => Tone::Danger,
    };

    let span = match result.outcome.recovery {
        Some((from, to)) if result.recovers_unaided() => format_range(from, to, lang),
        _ => recovery_time(result, lang),
    };
    let wait_time = |rule| format_minutes(trace.wait_duration(rule).unwrap_or_default(), lang);
    let values = [
        ("pod", simulation.display_name.as_str()),
        ("node", ["node-a", "node-b"][final_node(simulation).index()]),
        ("span", &span),
        ("grace", &wait_time(Rule::TaintTolerated)),
        ("detach", &wait_time(Rule::StillInUse)),
    ];
    Verdict {
        tone,
        summary: fill(summary(simulation).text(lang), &values),
        reason: fill(reason(simulation, guess).text(lang), &values),
    }
}

/// Returns the node on which the pod runs if it recovers.
fn final_node(simulation: &Simulation) -> NodeId {
    let [_, running_on_node_b] = &simulation.trace.running;
    NodeId::from_index(matches!(running_on_node_b.last(), Some((_, true))).into())
}

fn summary(simulation: &Simulation) -> Summary {
    let result = simulation.selected();
    let FixResult {
        outage, outcome, ..
    } = result;
    let was_evicted = simulation.trace.waits_for(Rule::TerminationUnconfirmed);
    match (outcome.damage, outcome.recovery) {
        (Some(Damage::ConcurrentWriters), _) => Summary::ConcurrentWriters,
        (None, _) if result.risk == Risk::SharedWriters => Summary::SharedWriters,
        (Some(Damage::DetachedWhileMounted), _) => Summary::DetachedWhileRunning,
        (None, None) => match (outage.fix, outage.failure) {
            (Fix::Wait, Failure::Power) => Summary::NeverRecovers,
            (Fix::Wait, Failure::Network) => Summary::NeverMoves,
            _ if outage.workload == Workload::Pod => Summary::Unmanaged,
            _ => Summary::FixFails,
        },
        (None, Some(_)) if !outcome.certain => Summary::MayRecover,
        (None, Some(_)) if result.recovers_unaided() => Summary::RecoversUnaided,
        (None, Some(_)) if outage.failure == Failure::Network && !was_evicted => {
            Summary::NeverStopped
        }
        (None, Some(_)) => Summary::RecoversAfterFix,
    }
}

fn reason(simulation: &Simulation, guess: Option<Guess>) -> Reason {
    let Simulation { outage, trace, .. } = simulation;
    let result = simulation.selected();
    match (result.risk, result.outcome.recovery) {
        (Risk::Damage(Damage::ConcurrentWriters), _) => Reason::StillRunning,
        (Risk::Damage(Damage::DetachedWhileMounted), _) => match outage.workload {
            Workload::Pod => Reason::DetachedWhileRunning,
            Workload::StatefulSet | Workload::Deployment => Reason::DetachedAndStuck,
        },
        (Risk::SharedWriters, _) if outage.fix == Fix::Repair => Reason::BothWrote,
        (Risk::SharedWriters, _) => Reason::BothWrite,
        _ if trace.waits_for(Rule::NodeUnreachable) => Reason::TooEarly,
        // This guess adds the 6 min detach timer to the 5 min toleration, so explain why it is
        // wrong.
        _ if guess == Some(Guess::ElevenMinutes) => Reason::DetachTimerNeverStarts,
        (_, None) => match outage.workload {
            Workload::Pod => Reason::Unmanaged,
            Workload::StatefulSet => Reason::UniqueIdentity,
            Workload::Deployment => Reason::StillAttached,
        },
        _ if !result.outcome.certain => Reason::RepairRacesEviction,
        // A pod recovers without a fix only if its volume is shared, and so needs no detach.
        _ if result.recovers_unaided() => Reason::SharedVolume,
        _ => match outage.fix {
            Fix::Wait => Reason::SharedVolume,
            Fix::ForceDelete if outage.shared => Reason::ForceDeletedShared,
            Fix::ForceDelete => Reason::ForceDeleted,
            Fix::Taint => Reason::Tainted,
            Fix::DeleteNode if outage.shared => Reason::NodeDeletedShared,
            Fix::DeleteNode => Reason::NodeDeleted,
            Fix::Repair if trace.waits_for(Rule::TerminationUnconfirmed) => Reason::Repaired,
            Fix::Repair => Reason::RepairedBeforeEviction,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_model::cluster::examples::Outage;

    #[test]
    fn a_pod_that_is_recreated_on_the_unreachable_node_is_reported_as_stuck() {
        let simulation = Simulation::new(Outage {
            fix_delay: MIN_FIX_DELAY,
            ..Outage::new(Workload::StatefulSet, Failure::Network, Fix::ForceDelete)
        });
        assert_eq!(reason(&simulation, None), Reason::DetachedAndStuck);
    }

    #[test]
    fn ranges_are_formatted_in_minutes() {
        let render = |from, to| format_range(Millis::secs(from), Millis::secs(to), Lang::En);
        assert_eq!(render(3, 60), "within 1 min");
        assert_eq!(render(11, 130), "within 3 min");
        assert_eq!(render(341, 370), "about 6 min");
        assert_eq!(render(363, 400), "6–7 min");
    }
}
