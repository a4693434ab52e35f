//! Messages for the `node-death` lesson.

use crate::fill::fill;
use crate::texts::texts;
use crate::{Lang, Tone};
use tsunagu_lessons::node_death::history::{Course, Scenes, Wait};
use tsunagu_lessons::node_death::{GUESSES, Saved};
use tsunagu_model::cluster::small::{Failure, Outcome, Remedy, Workload};
use tsunagu_model::cluster::{Damage, Rule};
use tsunagu_model::time::Millis;

texts! {
    /// The lesson's labels and message templates.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "ノードが落ちたとき", "When a node fails";
        AskPower: "node-a が落ちた。{pod} はいつ復旧する？", "node-a fails. When does {pod} run again?";
        AskNetwork: "node-a が応答しない。{pod} はいつ別のノードで動く？", "node-a is unreachable. When does {pod} move?";
        Guess: "予想", "Your guess";
        Never: "戻らない", "never";
        Picture: "node-a と node-b で起きること", "What happens on node-a and node-b";
        Moment: "対処する時刻", "When you act";
        Remedies: "対処方法", "What you can do";
        Workload: "Pod の所有者", "Pod owner";
        Volume: "ボリューム", "Volume";
        Failure: "障害の種類", "Failure";
        Power: "停止", "Shut down";
        Network: "応答なし", "Unreachable";

        // Labels in the diagram.
        Runs: "✓ {pod}", "✓ {pod}";
        RunsOn: "✓ {pod} は動き続けている", "✓ {pod} still runs";
        Off: "✕ 停止", "✕ off";
        OffAttached: "✕ 停止。アタッチされたまま", "✕ off, volume still attached";
        Silent: "✕ 応答なし", "✕ unreachable";
        Free: "空きあり。{pod} はここでも動ける", "free: {pod} could run here";
        Both: "✕ 二重書き込み", "✕ two writers";
        Grace: "退避まで {span}", "{span} toleration";
        Word: "確認待ち", "unconfirmed";
        WordEver: "node-a の確認を待ち続ける", "waits for node-a forever";
        Held: "デタッチ待ち {span}", "{span} to detach";
        Cleared: "Pod GC", "pod GC";
        Misplaced: "node-a に配置", "back on node-a";
        Unmanaged: "再作成されない", "not recreated";
        Acts: "{span}後に対処", "you act after {span}";
        ActsAtOnce: "すぐに対処", "you act at once";

        // Labels on the cards.
        Wait: "待つ", "Wait";
        ForceDelete: "Pod を強制削除", "Force delete the pod";
        Taint: "out-of-service を付ける", "Taint it out-of-service";
        DeleteNode: "Node を削除", "Delete the Node";
        PowerOn: "電源を入れる", "Power it on";
        Reconnect: "通信を戻す", "Reconnect it";
        Perhaps: "間に合えば", "maybe";
        Already: "不要", "no need";
        Safe: "データは無事", "data is safe";
        SafeIfOff: "本当に停止していれば無事", "safe only if it is off";
        TwoWriters: "二重書き込み", "two writers at once";
        TwoPods: "2 つの Pod が書く", "two pods write";
        Cut: "書きかけを失う", "unflushed data is lost";

        // The table below the lesson.
        All: "すべての組み合わせ", "Every combination";
        AllLead:
            "障害の 10 分後に対処した場合の、対処から Pod の復旧までの時間。✕ はデータの破損または消失、? は 2 つの Pod による書き込みを示す。",
            "Time from your action until the pod runs again, if you act 10 minutes after the failure. ✕: data is corrupted or lost. ?: two pods write to the volume.";

        // Durations.
        Minutes: "{m} 分", "{m} min";
        About: "約 {m} 分", "about {m} min";
        Within: "{m} 分以内", "within {m} min";
        Between: "{from}〜{m} 分", "{from}–{m} min";

        // Shown before the reader guesses.
        Before: "Kubernetes は失われた Pod を再作成する。node-b も空いている。", "Kubernetes replaces lost pods, and node-b is free.";
        Where: "では、{pod} が復旧するのはいつ？", "So when on the timeline is {pod} back?";
        WhereOfSet: "StatefulSet の {pod} が復旧するのはいつ？", "{pod} belongs to a StatefulSet. When will it be back?";

        // Outcomes and their reasons.
        NeverAgain: "{pod} は、待っていても復旧しない。", "{pod} never recovers on its own.";
        NeverElsewhere: "{pod} は、待っていても node-b では動かない。", "{pod} will not move to node-b on its own.";
        NeverThen: "それでも {pod} は復旧しない。", "{pod} still does not recover.";
        ByItself: "{pod} は{span}で自動的に復旧する。", "{pod} recovers on its own in {span}.";
        After: "{pod} が {node} で動くまで、対処から {span}。", "{pod} runs on {node} {span} after you act.";
        MayReturn: "{pod} は、間に合えば復旧する。", "{pod} may recover.";
        TwoWrite: "2 つの Pod が同じディスクに書き込む。", "Two pods write to the same disk.";
        Torn: "実行中の Pod からデタッチされる。", "A running pod loses its volume.";
        WhyOne:
            "{pod} は同時に 1 つだけ。古い Pod の停止を確認できるのは node-a だけだが、応答がない。",
            "Only one {pod} may exist. Only node-a can confirm that the old one stopped, and it is unreachable.";
        WhyHeld:
            "新しい Pod はボリューム待ち。古い Pod の停止を確認できる node-a が応答しない。",
            "The new pod waits for the volume. Only node-a can confirm the old pod stopped, and it is unreachable.";
        WhyEleven:
            "5 分 + 6 分ではない。6 分は、node-a が古い Pod の停止を報告してから数える。",
            "Not 5 + 6: the six-minute timer starts once node-a confirms the old pod stopped, and it is unreachable.";
        WhyUnmanaged:
            "Deployment にも StatefulSet にも属さない Pod は再作成されない。",
            "A pod without a Deployment or StatefulSet is not recreated.";
        WhyTooEarly:
            "早すぎた。node-a はまだ Ready で、新しい Pod もそこに配置された。",
            "Too early: node-a was still Ready, so the new pod was scheduled there.";
        WhyShared: "Kubernetes は node-a の復帰を {grace}待つ。共有ボリュームなら、その後すぐに起動できる。", "Kubernetes waits {grace} for node-a. A shared volume then needs no detach.";
        WhyBoth:
            "node-a の古い Pod も動き続けている。共有ボリュームは同時書き込みを防がない。",
            "The old pod still runs on node-a, and a shared volume lets both write.";
        WhyForced: "新しい Pod はすぐ作成される。だが node-a からのデタッチは {held}後。", "The new pod is created at once, but the detach from node-a takes {held}.";
        WhyForcedShared:
            "新しい Pod がすぐ作成され、共有ボリュームは待たずに使える。",
            "The new pod is created at once; a shared volume needs no detach.";
        WhyTainted:
            "node-a の停止を宣言したので、Pod の削除とデタッチがすぐに行われる。",
            "You declare node-a off, so its pod and volume are released at once.";
        WhyDeleted: "古い Pod は GC で削除される。デタッチはその {held}後。", "The old pod is garbage collected; the volume detaches {held} later.";
        WhyDeletedShared: "Node を削除すると、その Pod も GC される。", "Without its Node, the old pod is removed.";
        WhyRepaired:
            "node-a 自身が、古い Pod の停止を報告する。",
            "node-a itself confirms that the old pod stopped.";
        WhyInTime: "間に合った。Pod はまだ退避されていない。", "In time: the pod had not been evicted yet.";
        WhyRace:
            "Pod の退避前に node-a が復帰すれば、復旧する。",
            "It does if node-a returns before the pod is evicted.";
        WhyAlive: "node-a は応答しないだけで、古い Pod は実行中。データが破損しうる。", "node-a was only unreachable, and its old pod still runs. Data can be corrupted.";
        WhyTorn: "node-a は応答しないだけだった。書きかけは失われ、Pod も再作成されない。", "node-a was only unreachable. Unflushed data is lost, and the pod is not recreated.";
    }
}

/// The verdict on an outage: a bold one-sentence outcome and its reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The emphasis with which the verdict is displayed.
    pub tone: Tone,
    /// The outcome.
    pub sentence: String,
    /// The reason for the outcome.
    pub reason: String,
}

/// Renders a label with the name of a pod.
#[must_use]
pub fn of_pod(label: Label, pod: &str, lang: Lang) -> String {
    fill(label.text(lang), &[("pod", pod)])
}

/// Returns the label for a kind of failure.
#[must_use]
pub const fn failure(failure: Failure) -> Label {
    match failure {
        Failure::Power => Label::Power,
        Failure::Network => Label::Network,
    }
}

/// Returns the label for the state of node-a after the failure.
#[must_use]
pub const fn left(failure: Failure, disk: bool) -> Label {
    match (failure, disk) {
        (Failure::Power, true) => Label::OffAttached,
        (Failure::Power, false) => Label::Off,
        (Failure::Network, _) => Label::Silent,
    }
}

/// Formats a guess in minutes, where `None` means never.
#[must_use]
pub fn guess(minutes: Option<u64>, lang: Lang) -> String {
    minutes.map_or_else(|| Label::Never.text(lang).into(), |minutes| length(Millis::minutes(minutes), lang))
}

/// Formats a duration to the nearest minute.
#[must_use]
pub fn length(time: Millis, lang: Lang) -> String {
    fill(Label::Minutes.text(lang), &[("m", &nearest(time).to_string())])
}

/// Formats a range of durations.
#[must_use]
pub fn span(from: Millis, to: Millis, lang: Lang) -> String {
    let (label, minutes) = match (nearest(from), nearest(to)) {
        (0, _) => (Label::Within, to.0.div_ceil(60_000).max(1)),
        (a, b) if a == b => (Label::About, b),
        (_, b) => (Label::Between, b),
    };
    fill(label.text(lang), &[("from", &nearest(from).to_string()), ("m", &minutes.to_string())])
}

fn nearest(time: Millis) -> u64 {
    (time.0 + 30_000) / 60_000
}

/// Formats the time from the reader's action until the pod runs again.
#[must_use]
pub fn back(saved: &Saved, outcome: &Outcome, lang: Lang) -> String {
    match outcome.back {
        None => Label::Never.text(lang).into(),
        Some(_) if !outcome.sure => Label::Perhaps.text(lang).into(),
        Some((from, to)) if saved.outage.remedy == Remedy::Wait => span(from, to, lang),
        Some((_, to)) if to < saved.outage.acts => Label::Already.text(lang).into(),
        Some((from, to)) => span(from - saved.outage.acts, to - saved.outage.acts, lang),
    }
}

/// Returns the label for a fix.
#[must_use]
pub const fn remedy(remedy: Remedy, failure: Failure) -> Label {
    match (remedy, failure) {
        (Remedy::Wait, _) => Label::Wait,
        (Remedy::ForceDelete, _) => Label::ForceDelete,
        (Remedy::Taint, _) => Label::Taint,
        (Remedy::DeleteNode, _) => Label::DeleteNode,
        (Remedy::Repair, Failure::Power) => Label::PowerOn,
        (Remedy::Repair, Failure::Network) => Label::Reconnect,
    }
}

/// Returns the risk label for a fix, given its actual outcome and the outcome if the node were
/// still running.
#[must_use]
pub const fn risk(now: &Outcome, unseen: &Outcome) -> Label {
    match (now.damage, unseen.damage) {
        (Some(Damage::TwoWriters), _) => Label::TwoWriters,
        (Some(Damage::Cut), _) => Label::Cut,
        _ if now.writers > 1 => Label::TwoPods,
        (None, None) if unseen.writers < 2 => Label::Safe,
        (None, _) => Label::SafeIfOff,
    }
}

/// Returns the command that applies a fix or, if the fix is not a command, one that shows whether
/// it worked.
#[must_use]
pub fn command(remedy: Remedy, pod: &str) -> String {
    match remedy {
        Remedy::Wait => format!("kubectl get pod {pod} --watch"),
        Remedy::ForceDelete => format!("kubectl delete pod {pod} --force --grace-period=0"),
        Remedy::Taint => {
            "kubectl taint node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute".into()
        }
        Remedy::DeleteNode => "kubectl delete node node-a".into(),
        Remedy::Repair => "kubectl get node node-a --watch".into(),
    }
}

/// Returns a short label for what the pod is waiting on. Waits of only a few seconds have an empty
/// label.
#[must_use]
pub fn wait(wait: Wait, lasts: Option<Millis>, lang: Lang) -> String {
    let label = match wait {
        Wait::For(Rule::Tolerated) => Label::Grace,
        Wait::For(Rule::UnconfirmedEnd) if lasts.is_none() => Label::WordEver,
        Wait::For(Rule::UnconfirmedEnd) => Label::Word,
        Wait::For(Rule::StillInUse) => Label::Held,
        Wait::For(Rule::NodeGone) => Label::Cleared,
        Wait::For(Rule::NodeSilent) => Label::Misplaced,
        Wait::Unmanaged => Label::Unmanaged,
        Wait::For(_) | Wait::Over => return String::new(),
    };
    fill(label.text(lang), &[("span", &lasts.map(|lasts| length(lasts, lang)).unwrap_or_default())])
}

/// Formats the time at which the reader acts.
#[must_use]
pub fn acts(after: Millis, lang: Lang) -> String {
    let label = if after == Millis::ZERO { Label::ActsAtOnce } else { Label::Acts };
    fill(label.text(lang), &[("span", &length(after, lang))])
}

/// Returns the outcome of an outage and its reason. `pod` is the pod that recovers, and `node` is
/// where it runs.
#[must_use]
pub fn verdict(
    saved: &Saved,
    outcome: &Outcome,
    scenes: &Scenes,
    [pod, node]: [&str; 2],
    lang: Lang,
) -> Verdict {
    use Label as L;
    let outage = &saved.outage;
    let waited = |rule| scenes.waits.iter().any(|(_, wait)| *wait == Wait::For(rule));
    let early = outcome.back.is_some_and(|(_, to)| to < outage.acts);
    if saved.guess.is_none() {
        let asks = if outage.workload == Workload::StatefulSet { L::WhereOfSet } else { L::Where };
        let [sentence, reason] = [L::Before, asks].map(|label| of_pod(label, pod, lang));
        return Verdict { tone: Tone::Plain, sentence, reason };
    }
    let eleven = saved.guess.is_some_and(|guess| GUESSES[guess] == Some(11));
    let (tone, sentence, reason) = match (outcome.damage, outcome.back, outage.remedy) {
        (Some(Damage::TwoWriters), ..) => (Tone::Danger, L::TwoWrite, L::WhyAlive),
        (Some(Damage::Cut), ..) => (Tone::Danger, L::Torn, L::WhyTorn),
        (None, None, remedy) => {
            let sentence = match (remedy, outage.failure) {
                (Remedy::Wait, Failure::Power) => L::NeverAgain,
                (Remedy::Wait, Failure::Network) => L::NeverElsewhere,
                _ => L::NeverThen,
            };
            let reason = match outage.workload {
                Workload::Pod => L::WhyUnmanaged,
                _ if waited(Rule::NodeSilent) => L::WhyTooEarly,
                _ if eleven && !outage.shared => L::WhyEleven,
                Workload::StatefulSet => L::WhyOne,
                Workload::Deployment => L::WhyHeld,
            };
            (Tone::Plain, sentence, reason)
        }
        (None, Some(_), _) if !outcome.sure => (Tone::Danger, L::MayReturn, L::WhyRace),
        (None, Some(_), remedy) if early || remedy == Remedy::Wait => {
            let reason = if outcome.writers > 1 { L::WhyBoth } else { L::WhyShared };
            (Tone::Works, L::ByItself, reason)
        }
        (None, Some(_), remedy) => {
            let reason = match remedy {
                _ if outcome.writers > 1 => L::WhyBoth,
                Remedy::ForceDelete if outage.shared => L::WhyForcedShared,
                Remedy::ForceDelete => L::WhyForced,
                Remedy::DeleteNode if outage.shared => L::WhyDeletedShared,
                Remedy::DeleteNode => L::WhyDeleted,
                Remedy::Repair if !waited(Rule::UnconfirmedEnd) => L::WhyInTime,
                Remedy::Repair => L::WhyRepaired,
                Remedy::Taint | Remedy::Wait => L::WhyTainted,
            };
            (Tone::Works, L::After, reason)
        }
    };
    let span = match outcome.back {
        Some((from, to)) if early => span(from, to, lang),
        _ => back(saved, outcome, lang),
    };
    let [grace, held] = [Rule::Tolerated, Rule::StillInUse].map(|rule| {
        let lasts = lasting(&scenes.waits, Wait::For(rule));
        lasts.map(|lasts| length(lasts, lang)).unwrap_or_default()
    });
    let values = [("pod", pod), ("node", node), ("span", &span), ("grace", &grace), ("held", &held)];
    let [sentence, reason] = [sentence, reason].map(|label| fill(label.text(lang), &values));
    Verdict { tone, sentence, reason }
}

/// Returns how long a state lasts, or `None` if it never ends.
fn lasting(course: &Course<Wait>, state: Wait) -> Option<Millis> {
    let at = course.iter().position(|(_, one)| *one == state)?;
    Some(course.get(at + 1)?.0 - course[at].0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_is_told_in_minutes() {
        let told = |from, to| span(Millis::secs(from), Millis::secs(to), Lang::En);
        assert_eq!(told(3, 60), "within 1 min");
        assert_eq!(told(11, 130), "within 3 min");
        assert_eq!(told(341, 370), "about 6 min");
        assert_eq!(told(363, 400), "6–7 min");
    }
}
