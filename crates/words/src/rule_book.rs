//! What the lesson `rule-book` says.

use crate::fill::fill;
use crate::texts::texts;
pub use crate::volume::Verdict;
use crate::{Lang, Tone};
use tsunagu_lessons::rule_book::Press;
use tsunagu_lessons::rule_book::static_provisioning::{
    Answer, Field, Fit, Outcome, Preference, Request, VOLUMES,
};
use tsunagu_model::cluster::Rule;

texts! {
    /// A text that names nothing.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        Title: "どの実体をもらえる?", "Which volume does this claim get?";
        Claim: "要求", "claim";
        Volumes: "実体", "Volumes";
        LeftOut: "書かない", "left out";
        NoClass: "class なし", "no class";
        Later: "もらったあとのこと", "What happens later";
        NewDisk: "新しいディスク", "a new disk";
    }
}

texts! {
    /// What happens to a volume once a claim has it, for the article below the lesson.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Later {
        Grows:
            "実体は後から大きくできる。class に allowVolumeExpansion があれば、Pod を動かしたまま。",
            "A volume can grow later, while its pod runs, if its class says allowVolumeExpansion.";
        GrowthFails:
            "大きすぎて失敗したら、もっと小さく求め直す。ただし、いまの容量より小さくはならない。",
            "If a growth fails, ask for less; but never for less than there is, for volumes do not shrink.";
        Snapshot:
            "スナップショットにあるのは、撮った時までに書いたもの。ドライバーによっては、別の区画にも戻せる。",
            "A snapshot holds what was written before it was taken. Some drivers restore it in another zone.";
        Clone: "クローンは、元の実体と同じ区画にできる。", "A clone is made in the zone of its source.";
        ScaleDown:
            "StatefulSet を縮めても、要求は残る。また増やせば、同じデータを使う。",
            "A StatefulSet that shrinks leaves its claims behind, and finds the same data when it grows again.";
        NeverAttached:
            "ReadWriteOnce と ReadOnlyMany を一つの要求に並べると、実体はもらえても、繋がらない。",
            "A claim that lists both ReadWriteOnce and ReadOnlyMany gets a volume, and it is never attached.";
        NobodyChecks:
            "ファイル共有には繋ぐ操作がなく、ReadWriteOnce でも二つのノードから書けてしまう。",
            "A file share is not attached at all, so even with ReadWriteOnce two nodes can write to it.";
        Contents:
            "fsync していない書き込みは、ノードの電源が落ちると消える。",
            "What was not synced is lost when its node loses power.";
    }
}

texts! {
    /// Beside a volume: what is said of it in two or three words.
    enum Note {
        Chosen: "これをもらう", "the claim gets it";
        After: "合うが、後回し", "fits, but comes later";
        Small: "小さい", "too small";
        Class: "class が違う", "another class";
        VolumeMode: "volumeMode が違う", "another volumeMode";
        Modes: "モードが足りない", "mode missing";
        Labels: "ラベルがない", "label missing";
        Taken: "ほかの要求のもの", "another claim's";
        OutOfReach: "届かない", "out of reach";
        Made: "作ってもらう", "made for the claim";
        NotNeeded: "いらない", "not needed";
        NotMade: "作れない", "cannot be made";
    }
}

texts! {
    /// What becomes of the claim, or of the volume that was asked about.
    enum Sentence {
        Question: "{claim} が求めるのは {asked}、{volume} は {size}。", "{claim} wants {asked}, and {volume} has {size}.";
        Yes: "そのとおり。{claim} は {volume} をもらう。", "Yes, {claim} gets {volume}.";
        Small: "もらえない。{size} は {asked} より小さい。", "No: {size} is less than {asked}.";
        Class: "もらえない。{volume} は class が違う。", "No: {volume} is of another class.";
        VolumeMode: "もらえない。{volume} は volumeMode が違う。", "No: {volume} has another volumeMode.";
        Modes: "もらえない。{volume} にはそのアクセスモードがない。", "No: {volume} does not offer that access mode.";
        Labels: "もらえない。{volume} には selector のラベルがない。", "No: {volume} has not the label of the selector.";
        Taken: "もらえない。{volume} は要求 {owner} のもの。", "No: {volume} is kept for the claim {owner}.";
        OutOfReach: "もらえない。{volume} は {node} から使えない。", "No: {volume} cannot be used on {node}.";
        After: "{volume} も合う。でも、先に選ばれるのは {chosen}。", "{volume} fits as well, but {chosen} comes first.";
        Gets: "{claim} は {asked} を求めて、{size} の {volume} をもらう。", "{claim} asks for {asked} and gets {volume} with {size}.";
        GetsExactly: "{claim} は {volume} をもらう。ぴったり {size}。", "{claim} gets {volume}: {size}, just as it asked.";
        Stuck:
            "{claim} は {volume} をもらった。なのに web は {node} で動けない。",
            "{claim} has its volume, and still web cannot start on {node}.";
        Made: "どれももらわず、{asked} のディスクが新しく作られる。", "A new disk of {asked} is made.";
        Pending: "もらえる実体がなく、{claim} は Pending のまま。", "No volume for {claim}: it stays Pending.";
        Invalid: "要求そのものが断られる。", "The claim itself is refused.";
        Unreadable: "「{asked}」は大きさとして読めず、要求は断られる。", "\"{asked}\" is no size, so the claim is refused.";
    }
}

texts! {
    /// Why.
    enum Reason {
        Question: "これをもらえるだろうか。", "Is that the one it gets?";
        Whole: "実体は丸ごと渡る。余りをほかの要求が使うことはない。", "A volume is given whole: nobody else gets the rest.";
        Fits: "大きさも、アクセスモードも、class も合う。", "Size, access mode and class all fit.";
        Small: "{size} は {have} バイト、{asked} は {want} バイト。", "{size} is {have} bytes, {asked} is {want}.";
        Class: "大きさが合っても、class が同じでなければもらえない。", "However well the size fits, the class has to be the same.";
        Taken: "claimRef に名前のある要求だけがもらえる。", "It goes only to the claim that its claimRef names.";
        Reserved: "claimRef に名前のある要求には、その実体が先。", "A volume whose claimRef names the claim comes first.";
        FewerModes: "アクセスモードの少ない実体が先で、大きさはその次。", "Fewer access modes come first, and only then the smaller size.";
        Smaller: "合うものの中では、小さい実体が先。", "Of those that fit, the smaller comes first.";
        Waited: "WaitForFirstConsumer は、Pod のノードが決まってから選ぶ。", "WaitForFirstConsumer chooses when the pod has a node.";
        Stuck:
            "{volume} が使えるのは {home} だけ。Pod のノードが決まる前に選ばれていた。",
            "{volume} works on {home} only, and was chosen before the pod had a node.";
        Default: "class を書かないと既定の standard になり、ディスクを作ってもらえる。", "No class written means the default, and standard makes disks.";
        Driver: "standard には、ディスクを作るドライバーがいる。", "standard has a driver that makes disks.";
        Unreadable: "数のあとは G か Gi。B は付けない。", "After the number stands G or Gi, and no B.";
    }
}

/// What is said beside a volume.
#[must_use]
pub fn note(fit: Fit, lang: Lang) -> &'static str {
    let note = match fit {
        Fit::Unseen => return "",
        Fit::Chosen => Note::Chosen,
        Fit::After(_) => Note::After,
        Fit::Mismatch(rule) => match rule {
            Rule::VolumeTooSmall => Note::Small,
            Rule::ClassMismatch => Note::Class,
            Rule::VolumeModeMismatch => Note::VolumeMode,
            Rule::AccessModesMismatch => Note::Modes,
            Rule::LabelsMismatch => Note::Labels,
            Rule::VolumeAffinity => Note::OutOfReach,
            _ => Note::Taken,
        },
    };
    note.text(lang)
}

/// What is said beside the disk that could be made.
#[must_use]
pub fn note_on_new_disk(outcome: Outcome, lang: Lang) -> &'static str {
    let note = match outcome {
        Outcome::Unreadable(_) | Outcome::Invalid(_) => return "",
        Outcome::Bound(_) => Note::NotNeeded,
        Outcome::Provisioned => Note::Made,
        Outcome::Pending(_) => Note::NotMade,
    };
    note.text(lang)
}

/// Why something is so.
enum Why {
    Said(Reason),
    /// As the rule says it.
    Rule(Rule),
}

/// What there is to say after the last press, and why.
#[must_use]
pub fn verdict(request: &Request, answer: &Answer, last: Option<&Press>, lang: Lang) -> Verdict {
    let asked = match last {
        // The lesson begins with a question about the first.
        None => Some(0),
        Some(&Press::Ask(at)) => Some(at),
        _ => None,
    };
    let chosen = match answer.outcome {
        Outcome::Bound(at) => Some(at),
        _ => None,
    };
    let (tone, told, why) = match asked.and_then(|at| about(answer.fits[at])) {
        _ if last.is_none() => (Tone::Plain, Sentence::Question, Why::Said(Reason::Question)),
        Some(about) => about,
        None => becomes(request, answer),
    };
    let volume = &VOLUMES[asked.or(chosen).unwrap_or_default()];
    let bytes = |size: Option<i64>| size.map(thousands).unwrap_or_default();
    let values = [
        ("claim", request.written(Field::Name)),
        ("asked", request.size.trim()),
        ("volume", volume.name),
        ("size", volume.size),
        ("owner", volume.claim),
        ("home", volume.node),
        ("node", request.written(Field::Node)),
        ("chosen", chosen.map_or("", |at| VOLUMES[at].name)),
        ("have", &bytes(volume.quantity().value())),
        ("want", &bytes(request.quantity().ok().and_then(|size| size.value()))),
    ];
    let reason = match why {
        Why::Said(reason) => fill(reason.text(lang), &values),
        Why::Rule(rule) => crate::cluster::rule(rule, lang).to_owned(),
    };
    Verdict { tone, sentence: fill(told.text(lang), &values), reason }
}

/// Of a volume that was asked about.
fn about(fit: Fit) -> Option<(Tone, Sentence, Why)> {
    let (told, why) = match fit {
        Fit::Unseen => return None,
        Fit::Chosen => return Some((Tone::Works, Sentence::Yes, Why::Said(Reason::Whole))),
        Fit::After(first) => (Sentence::After, Why::Said(comes_first(first))),
        Fit::Mismatch(rule) => match rule {
            Rule::VolumeTooSmall => (Sentence::Small, Why::Said(Reason::Small)),
            Rule::ClassMismatch => (Sentence::Class, Why::Said(Reason::Class)),
            Rule::VolumeModeMismatch => (Sentence::VolumeMode, Why::Rule(rule)),
            Rule::AccessModesMismatch => (Sentence::Modes, Why::Rule(rule)),
            Rule::LabelsMismatch => (Sentence::Labels, Why::Rule(rule)),
            Rule::VolumeAffinity => (Sentence::OutOfReach, Why::Rule(rule)),
            _ => (Sentence::Taken, Why::Said(Reason::Taken)),
        },
    };
    Some((Tone::Plain, told, why))
}

/// Of the claim, and of the pod that uses it.
fn becomes(request: &Request, answer: &Answer) -> (Tone, Sentence, Why) {
    let (told, why) = match answer.outcome {
        Outcome::Bound(_) if answer.pod.is_err() => (Sentence::Stuck, Why::Said(Reason::Stuck)),
        Outcome::Bound(at) => {
            let exactly = request.quantity().is_ok_and(|size| size == VOLUMES[at].quantity());
            let reason = match (request.waits(), exactly) {
                _ if !VOLUMES[at].claim.is_empty() => Reason::Reserved,
                (true, _) => Reason::Waited,
                (_, true) => Reason::Fits,
                (_, false) => Reason::Whole,
            };
            let told = if exactly { Sentence::GetsExactly } else { Sentence::Gets };
            return (Tone::Works, told, Why::Said(reason));
        }
        Outcome::Provisioned => {
            let default = request.written(Field::Class).is_empty();
            return (
                Tone::Works,
                Sentence::Made,
                Why::Said(if default { Reason::Default } else { Reason::Driver }),
            );
        }
        Outcome::Pending(rule) => (Sentence::Pending, Why::Rule(rule)),
        Outcome::Invalid(rule) => (Sentence::Invalid, Why::Rule(rule)),
        Outcome::Unreadable(_) => (Sentence::Unreadable, Why::Said(Reason::Unreadable)),
    };
    (Tone::Plain, told, why)
}

/// What comes first among the volumes that fit.
#[must_use]
pub fn preference(first: Preference, lang: Lang) -> &'static str {
    comes_first(first).text(lang)
}

fn comes_first(first: Preference) -> Reason {
    match first {
        Preference::Reserved => Reason::Reserved,
        Preference::FewerModes => Reason::FewerModes,
        Preference::Smaller => Reason::Smaller,
    }
}

/// With a comma at every third digit.
fn thousands(count: i64) -> String {
    let digits = count.to_string();
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}
