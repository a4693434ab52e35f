//! What the lesson `node-death` says.

use crate::fill::fill;
use crate::texts::texts;
use crate::{Lang, Tone};
use tsunagu_lessons::node_death::history::{Course, Scenes, Wait};
use tsunagu_lessons::node_death::{GUESSES, Saved};
use tsunagu_model::cluster::small::{Failure, Outcome, Remedy, Workload};
use tsunagu_model::cluster::{Damage, Rule};
use tsunagu_model::time::Millis;

texts! {
    /// Labels, and sentences with names in braces.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        Title: "ノードが死んだとき", "When a node dies";
        AskPower: "node-a が死んだ。{pod} はいつまた動く？", "node-a dies. When does {pod} run again?";
        AskNetwork: "node-a が応答しない。{pod} はいつ別のノードで動く？", "node-a is silent. When does {pod} run elsewhere?";
        Guess: "予想", "Your guess";
        Never: "戻らない", "never";
        Picture: "node-a と node-b で起きること", "What happens on node-a and node-b";
        Moment: "手を打つ時刻", "When you act";
        Remedies: "手を打つ", "What you can do";
        Workload: "Pod の持ち主", "What the pod belongs to";
        Volume: "ボリューム", "Its volume";
        Failure: "起きたこと", "What happened";
        Power: "停止", "Dead";
        Network: "応答なし", "Silent";

        // In the picture.
        Runs: "✓ {pod}", "✓ {pod}";
        RunsOn: "✓ {pod} は動き続けている", "✓ {pod} runs on";
        Off: "✕ 停止", "✕ off";
        OffAttached: "✕ 停止。ディスクは繋がったまま", "✕ off, the disk still attached";
        Silent: "✕ 応答なし", "✕ no answer";
        Free: "空いている。{pod} はここでも動ける", "free: {pod} could run here";
        Both: "✕ 二重書き込み", "✕ two writers";
        Grace: "戻るのを {span}待つ", "{span} to return";
        Word: "返事待ち", "no answer";
        WordEver: "node-a の返事を待ち続ける", "waits for node-a, for ever";
        Held: "ディスク待ち {span}", "{span} for the disk";
        Cleared: "片づけ", "clean-up";
        Misplaced: "node-a に置かれた", "placed on node-a";
        Unmanaged: "誰も作り直さない", "nothing replaces it";
        Acts: "{span}後に手を打つ", "you act after {span}";
        ActsAtOnce: "すぐに手を打つ", "you act at once";

        // On the cards.
        Wait: "待つ", "Wait";
        ForceDelete: "Pod を強制削除", "Force-delete the pod";
        Taint: "out-of-service を付ける", "Taint it out-of-service";
        DeleteNode: "Node を消す", "Delete the Node";
        PowerOn: "電源を入れる", "Power it on";
        Reconnect: "通信を戻す", "Reconnect it";
        Perhaps: "間に合えば", "perhaps";
        Already: "不要", "no need";
        Safe: "データは無事", "data is safe";
        SafeIfOff: "本当に停止していれば無事", "safe only if it is off";
        TwoWriters: "二重書き込み", "two writers at once";
        TwoPods: "二つの Pod が書く", "two pods write";
        Cut: "書きかけを失う", "unwritten data is lost";

        // Below the lesson.
        All: "すべての組み合わせ", "Every combination";
        AllLead:
            "障害から 10 分後に手を打つと、何分後にまた動くか。✕ は、データが壊れるか失われる。? は、二つの Pod が書く。",
            "How long after you act the pod runs again, if you act 10 minutes after the failure. ✕: data is destroyed or lost. ?: two pods write.";

        // Lengths of time.
        Minutes: "{m} 分", "{m} min";
        About: "約 {m} 分", "about {m} min";
        Within: "{m} 分以内", "within {m} min";
        Between: "{from}〜{m} 分", "{from}–{m} min";

        // Before the guess.
        Before: "Kubernetes は、失った Pod を作り直す。node-b も空いている。", "Kubernetes replaces lost pods, and node-b is free.";
        Where: "では、{pod} が戻るのは線のどこ？", "So where on the line is {pod} back?";
        WhereOfSet: "StatefulSet の {pod} が戻るのは線のどこ？", "{pod} belongs to a StatefulSet. Where on the line is it back?";

        // How it ends, and why.
        NeverAgain: "{pod} は、待っていても戻らない。", "{pod} never runs again by itself.";
        NeverElsewhere: "{pod} は、待っていても node-b では動かない。", "{pod} never comes to node-b by itself.";
        NeverThen: "それでも {pod} は戻らない。", "{pod} still never runs again.";
        ByItself: "{pod} は{span}でひとりでに戻る。", "{pod} is back by itself after {span}.";
        After: "{pod} が {node} で動くまで、手を打ってから {span}。", "{pod} runs again {span} after you act, on {node}.";
        MayReturn: "{pod} は、間に合えば戻る。", "{pod} may come back.";
        TwoWrite: "二つの Pod が、同じディスクに書き込む。", "Two pods write to the same disk.";
        Torn: "動いている Pod から、ディスクが外れる。", "The disk is taken from a running pod.";
        WhyOne:
            "{pod} は二つあってはならない。古い方が終わったと言えるのは node-a だけで、答えない。",
            "There must never be two {pod}. Only node-a can say that the old one has ended, and it does not answer.";
        WhyHeld:
            "新しい Pod はディスクを待つ。古い Pod が終わったと言えるのは node-a だけで、答えない。",
            "The new pod waits for the disk. Only node-a can say that the old pod has ended, and it does not answer.";
        WhyEleven:
            "5 分 + 6 分ではない。6 分は、古い Pod が終わったと node-a が答えてから数える。",
            "Not 5 + 6: the six minutes begin when node-a says that the old pod has ended, and it does not answer.";
        WhyUnmanaged:
            "Deployment にも StatefulSet にも属さない Pod は、誰も作り直さない。",
            "Nothing replaces a pod that belongs to no Deployment or StatefulSet.";
        WhyTooEarly:
            "早すぎた。node-a はまだ正常と見なされ、新しい Pod もそこに置かれた。",
            "Too early: node-a still counted as healthy, and the new pod was placed there.";
        WhyShared: "Kubernetes は node-a が戻るのを {grace}待つ。共有ボリュームなら、そのあとすぐに動ける。", "Kubernetes gives node-a {grace} to return. A shared volume then needs no move.";
        WhyBoth:
            "node-a の古い Pod も動き続けている。共有ボリュームは、二つが書くのを止めない。",
            "The old pod on node-a runs on as well, and a shared volume lets both write.";
        WhyForced: "新しい Pod はすぐにできる。でもディスクは、あと {held}は node-a から外れない。", "The new pod is there at once, but node-a keeps the disk for {held} more.";
        WhyForcedShared:
            "新しい Pod がすぐにでき、共有ボリュームは待たずに使える。",
            "The new pod is there at once, and a shared volume need not move.";
        WhyTainted:
            "node-a は止まっていると告げたので、Pod もディスクもすぐに手放される。",
            "You vouch that node-a is off, so its pod and its disk are let go at once.";
        WhyDeleted: "古い Pod は片づけられる。ディスクが外れるのは、それから {held}後。", "The old pod is cleaned up, and {held} after that the disk is let go.";
        WhyDeletedShared: "Node がなければ、その Pod も片づけられる。", "Without its Node the old pod is cleaned up.";
        WhyRepaired:
            "古い Pod が終わったと、node-a が自分で答える。",
            "node-a itself says that the old pod has ended.";
        WhyInTime: "間に合った。Pod はまだ置き換えられていない。", "In time: the pod had not been given up yet.";
        WhyRace:
            "Pod が諦められる前に node-a が答えれば、戻る。",
            "It does if node-a answers before the pod is given up.";
        WhyAlive: "node-a は応答しないだけで、古い Pod は動き続けている。中身が壊れうる。", "node-a was only silent, and its old pod runs on. The data can be destroyed.";
        WhyTorn: "node-a は応答しないだけだった。書きかけは失われ、Pod は誰も作り直さない。", "node-a was only silent. What was not written out is lost, and nothing replaces the pod.";
    }
}

/// What is said of an outage: one bold sentence and one reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// How strongly it is to be shown.
    pub tone: Tone,
    /// What comes of it.
    pub sentence: String,
    /// Why.
    pub reason: String,
}

/// A text about a pod.
#[must_use]
pub fn of_pod(label: Label, pod: &str, lang: Lang) -> String {
    fill(label.text(lang), &[("pod", pod)])
}

/// What a failure is called.
#[must_use]
pub const fn failure(failure: Failure) -> Label {
    match failure {
        Failure::Power => Label::Power,
        Failure::Network => Label::Network,
    }
}

/// What is left on node-a.
#[must_use]
pub const fn left(failure: Failure, disk: bool) -> Label {
    match (failure, disk) {
        (Failure::Power, true) => Label::OffAttached,
        (Failure::Power, false) => Label::Off,
        (Failure::Network, _) => Label::Silent,
    }
}

/// What can be guessed.
#[must_use]
pub fn guess(minutes: Option<u64>, lang: Lang) -> String {
    minutes.map_or_else(|| Label::Never.text(lang).into(), |minutes| length(Millis::minutes(minutes), lang))
}

/// A length of time, to the nearest minute.
#[must_use]
pub fn length(time: Millis, lang: Lang) -> String {
    fill(Label::Minutes.text(lang), &[("m", &nearest(time).to_string())])
}

/// A length of time that is known within bounds.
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

/// How long after somebody acts the pod runs again.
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

/// What a remedy is called.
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

/// What it risks: what comes of it now, and what would if the machine ran on unseen.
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

/// How it is done; of what is no command, how to see that it worked.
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

/// What is waited for, in a few words. What takes only seconds has none.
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

/// When somebody acts.
#[must_use]
pub fn acts(after: Millis, lang: Lang) -> String {
    let label = if after == Millis::ZERO { Label::ActsAtOnce } else { Label::Acts };
    fill(label.text(lang), &[("span", &length(after, lang))])
}

/// What comes of an outage and why. `pod` is what runs again, `node` where.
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

/// How long a state lasts, unless for ever.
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
