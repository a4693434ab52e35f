//! Messages for the `pv-binding` lesson.

pub mod puzzle;
pub mod truth;

use crate::Verdict;
use crate::pv_binding::static_provisioning::{
    Field, MatchResult, Outcome, Preference, Request, VOLUMES, VolumeMatch,
};
use crate::pv_binding::{RESTORED_VOLUME, Scene, UserAction, inspected};
use alloc::borrow::ToOwned;
use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::cluster::Rule;

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "選ばれる PV は？", "Which PV does it get?";
        SizeTitle: "その PV で足りる？", "Is the PV large enough?";
        ClassTitle: "復元した注文は見える？", "Will the pod see the restored orders?";
        NodeTitle: "Pod はその PV を使える？", "Can the pod reach its PV?";
        SizeTakeaway:
            "PVC は、要求以上の大きさの PV を丸ごと使う。G と Gi は別の単位だ。",
            "A PVC gets one whole PV that is large enough. G is not Gi.";
        ClassTakeaway:
            "省略すればデフォルトのクラスになる。クラスのない PV が欲しければ \"\" と書く。",
            "Omitting the class selects the default. Only \"\" means no class.";
        NodeTakeaway:
            "Pod のノードを見て PV を選ぶのは、WaitForFirstConsumer だけだ。",
            "Only WaitForFirstConsumer takes the pod's node into account.";
        PodSees: "Pod から見えるもの", "What the pod sees";
        NotBound: "未バインド", "not bound";
        Recreated: "値を変えるたびに、PVC を作り直す。", "Each change starts over with a new PVC.";
        Volumes: "PV", "PVs";
        Omitted: "省略", "omitted";
        NoClass: "クラスなし", "no class";
        Unused: "使用しない", "not used";
        NewVolume: "新しい PV", "a new PV";
        Empty: "中身は空", "empty";
        Orders: "注文データ", "your orders";
        OnlyOn: "{node} 専用", "{node} only";
        ReservedBy: "{claim} が予約", "held for {claim}";
    }
}

texts! {
    /// An idea that a figure is meant to show. Its text is the hint that leads to it, in which
    /// `{control}` is the label of the next control to click.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        ExactSize:
            "まずは pv-1 と同じ「{control}」を要求してみよう。",
            "Start by requesting “{control}”, the size of pv-1.";
        TooSmall:
            "では「{control}」なら、どちらが選ばれるだろう。",
            "Now which PV will “{control}” get?";
        Provisioned:
            "pv-2 にはクラスがない。PVC のクラスも「{control}」にすると、どの PV になるだろう。",
            "pv-2 has no class. Which PV does the PVC get if its class is “{control}”?";
        NoClass:
            "pv-2 を使うには、空文字列の {control} を選ぶ。",
            "To get pv-2, choose the empty string, {control}.";
        WrongNode: "Pod の行き先を「{control}」にしてみよう。", "Send the pod to “{control}”.";
        RightNode:
            "バインドを待つ場合と比べよう。「{control}」を選ぶと、どの PV になるだろう。",
            "Now delay the binding. Which PV does “{control}” pick?";
    }
}

texts! {
    /// The short note shown next to a PV.
    enum Note {
        Chosen: "バインド先", "bound";
        Larger: "最小ではない", "not smallest";
        Outranked: "順位が下", "ranks lower";
        TooSmall: "容量不足", "too small";
        WrongClass: "クラスが違う", "wrong class";
        WrongVolumeMode: "volumeMode 違い", "wrong volumeMode";
        ModeMissing: "モードが違う", "wrong access mode";
        LabelMissing: "ラベルがない", "label missing";
        Reserved: "予約済み", "reserved";
        WrongNode: "別ノード用", "wrong node";
        Provisioned: "新規作成", "provisioned";
        NotNeeded: "不要", "not needed";
        NotProvisioned: "作成不可", "not possible";
    }
}

texts! {
    /// The outcome for the PVC, or for the PV that the reader clicked.
    enum Summary {
        Initial: "PVC は {requested} を要求している。", "The PVC requests {requested}.";
        NoClaim: "PVC はまだない。", "There is no PVC yet.";
        Chosen: "PVC は {volume} にバインドされる。", "Yes, the PVC binds to {volume}.";
        TooSmall:
            "{size} は {requested} より小さいので、バインドできない。",
            "No: {size} is less than {requested}.";
        WrongClass:
            "{volume} はクラスが違うので、バインドできない。",
            "No: {volume} has a different class.";
        WrongVolumeMode:
            "{volume} は volumeMode が違うので、バインドできない。",
            "No: {volume} has the wrong volumeMode.";
        ModeMissing:
            "{volume} にはそのアクセスモードがないので、バインドできない。",
            "No: {volume} lacks that access mode.";
        LabelMissing:
            "{volume} は selector に一致しないので、バインドできない。",
            "No: {volume} does not match the selector.";
        Reserved:
            "{volume} は PVC「{owner}」が予約しているので、バインドできない。",
            "No: {volume} is reserved for PVC {owner}.";
        WrongNode:
            "{volume} は {node} から使えないので、バインドできない。",
            "No: {volume} cannot be used on {node}.";
        Outranked:
            "{volume} も条件に合うが、{chosen} が優先される。",
            "{volume} also matches, but {chosen} is preferred.";
        MoreModes:
            "{volume} も条件に合うが、アクセスモードの少ない {chosen} が優先される。",
            "{volume} also matches, but {chosen} wins by having fewer access modes.";
        Bound:
            "{requested} の要求に、{size} の {volume} がバインドされる。",
            "The PVC requests {requested} and binds to {volume} ({size}).";
        Units:
            "10Gi は 10G より約 7% 大きいので、{volume} にバインドされる。",
            "10Gi is about 7% more than 10G, so the PVC binds to {volume}.";
        BoundExactly:
            "PVC はちょうど {size} の {volume} にバインドされる。",
            "The PVC binds to {volume}, which has exactly {size}.";
        PodStarts:
            "{node} から使える {volume} にバインドされ、web は起動する。",
            "The PVC binds to {volume}, which {node} can use, so web starts.";
        PodUnschedulable:
            "バインドはされたが、web は {node} で起動できない。",
            "The PVC is bound, but web cannot start on {node}.";
        Provisioned:
            "{requested} の PV が新たにプロビジョニングされる。",
            "A new {requested} PV is provisioned.";
        Restored:
            "{volume} がバインドされ、注文が見えるようになった。",
            "The PVC binds to {volume}, and the pod sees the orders.";
        EmptyInstead:
            "Pod は起動したが、見えるのは新しく作られた空の PV だ。",
            "The pod starts, but on a new, empty PV.";
        OtherInstead:
            "別の {volume} にバインドされ、注文は見えない。",
            "The PVC binds to {volume} instead, without the orders.";
        Pending:
            "合う PV がないので、PVC は Pending のまま待つ。",
            "No PV matches, so the PVC stays Pending.";
        Unsupported:
            "このクラスでは PV を作れず、PVC は Pending のまま待つ。",
            "This class cannot provision ReadWriteMany, so the PVC stays Pending.";
        Invalid: "PVC 自体が拒否される。", "The PVC itself is rejected.";
        InvalidQuantity:
            "「{requested}」はサイズとして無効で、PVC は拒否される。",
            "Invalid quantity \"{requested}\": PVC rejected.";
    }
}

texts! {
    /// The reason for each outcome.
    enum Reason {
        BoundWhole:
            "バインドは 1 対 1 なので、この PVC が PV を丸ごと占有する。",
            "Binding is one-to-one: the PVC gets the entire PV.";
        Fits:
            "サイズ、アクセスモード、クラスがすべて合う。",
            "Size, access mode and class all match.";
        TooSmall:
            "{size} は {size_bytes} バイト、{requested} は {requested_bytes} バイト。",
            "{size} is {size_bytes} bytes, {requested} is {requested_bytes}.";
        NoClass: "空のクラス名は、クラスなしの PV だけに一致する。", "An empty class name matches only PVs without a class.";
        WrongClass:
            "サイズが合っていても、StorageClass が一致しなければ選ばれない。",
            "The StorageClass must match, regardless of size.";
        ReservedForOther:
            "claimRef が指す PVC にしかバインドされない。",
            "It binds only to the PVC named in its claimRef.";
        ReservedForClaim:
            "claimRef でこの PVC を指す PV が優先される。",
            "A PV whose claimRef names the PVC is preferred.";
        FewerModes:
            "Immediate は、サイズより先にアクセスモードの少なさを比べる。",
            "Immediate ranks PVs by fewest access modes, then by smallest size.";
        Smaller:
            "合う PV が複数あれば、最も小さいものが選ばれる。",
            "The smallest matching PV is preferred.";
        SizeOnly:
            "WaitForFirstConsumer では、サイズだけで順位が決まる。",
            "With WaitForFirstConsumer, the scheduler ranks PVs by size only.";
        DelayedBinding:
            "Pod を置くノードで使える PV のうち、最も小さいものが選ばれる。",
            "The scheduler picks the PV along with the node, and ranks by size only.";
        BoundTooEarly:
            "Pod のノードが決まる前に、{volume_node} 専用の {volume} が選ばれたからだ。",
            "{volume} works only on {volume_node}, and was bound before the pod had a node.";
        DefaultClass:
            "省略するとデフォルトの standard になり、PV がその場で作られる。",
            "The default class, standard, applies and provisions a PV.";
        HasProvisioner: "standard にはプロビジョナーがある。", "The standard class has a provisioner.";
        InvalidQuantity:
            "単位は G か Gi で、B は付けない。",
            "Use the suffix G or Gi, without a B.";
    }
}

/// Returns the note next to a PV that says whether the PVC binds to it and, if not, why. It is
/// empty if the PV was not checked.
#[must_use]
pub fn note(volume_match: VolumeMatch, lang: Lang) -> &'static str {
    let note = match volume_match {
        VolumeMatch::NotChecked => return "",
        VolumeMatch::Chosen => Note::Chosen,
        VolumeMatch::Outranked(Preference::Smaller) => Note::Larger,
        VolumeMatch::Outranked(_) => Note::Outranked,
        VolumeMatch::Mismatch(rule) => match rule {
            Rule::VolumeTooSmall => Note::TooSmall,
            Rule::StorageClassMismatch => Note::WrongClass,
            Rule::VolumeModeMismatch => Note::WrongVolumeMode,
            Rule::AccessModesMismatch => Note::ModeMissing,
            Rule::LabelsMismatch => Note::LabelMissing,
            Rule::VolumeNodeAffinityConflict => Note::WrongNode,
            // The only other mismatch in this lesson is a PV that is reserved for another PVC.
            _ => Note::Reserved,
        },
    };
    note.text(lang)
}

/// Returns the note that says whether a new PV is provisioned for the PVC. It is empty if the PVC
/// is invalid.
#[must_use]
pub fn note_on_new_volume(outcome: Outcome, lang: Lang) -> &'static str {
    let note = match outcome {
        Outcome::InvalidQuantity(_) | Outcome::Invalid(_) => return "",
        Outcome::Bound(_) => Note::NotNeeded,
        Outcome::Provisioned => Note::Provisioned,
        Outcome::Pending(_) => Note::NotProvisioned,
    };
    note.text(lang)
}

/// The source of a verdict's reason.
enum Explanation {
    Text(Reason),
    /// The rationale of a cluster rule.
    Rule(Rule),
}

/// A verdict before it is localized.
struct VerdictTexts {
    tone: Tone,
    summary: Summary,
    explanation: Option<Explanation>,
}

impl VerdictTexts {
    const fn new(tone: Tone, summary: Summary, explanation: Explanation) -> VerdictTexts {
        VerdictTexts {
            tone,
            summary,
            explanation: Some(explanation),
        }
    }
}

/// Returns the verdict after the last of `actions`.
#[must_use]
pub fn verdict(
    request: &Request,
    result: &MatchResult,
    actions: &[UserAction],
    lang: Lang,
) -> Verdict {
    let (inspected, chosen) = (inspected(actions), result.bound_volume());
    let volume = &VOLUMES[inspected.or(chosen).unwrap_or_default()];
    let format_bytes = |size: Option<i64>| size.map(group_digits).unwrap_or_default();
    let values = [
        ("requested", request.size.trim()),
        ("volume", volume.name),
        ("size", volume.size),
        ("owner", volume.claim.unwrap_or_default()),
        ("volume_node", volume.node.unwrap_or_default()),
        ("node", request.value_of(Field::Node)),
        ("chosen", chosen.map_or("", |index| VOLUMES[index].name)),
        ("size_bytes", &format_bytes(volume.quantity().value())),
        (
            "requested_bytes",
            &format_bytes(request.quantity().ok().and_then(|size| size.value())),
        ),
    ];
    let texts = explain(request, result, actions);
    let reason = texts.explanation.map(|explanation| match explanation {
        Explanation::Text(reason) => fill(reason.text(lang), &values),
        Explanation::Rule(rule) => tsunagu_cluster_text::rule(rule, lang).to_owned(),
    });
    Verdict {
        tone: texts.tone,
        summary: fill(texts.summary.text(lang), &values),
        reason: reason.unwrap_or_default(),
    }
}

/// Chooses the sentences of a [`verdict`].
fn explain(request: &Request, result: &MatchResult, actions: &[UserAction]) -> VerdictTexts {
    if actions.is_empty() {
        return VerdictTexts {
            tone: Tone::Plain,
            summary: match request.scene {
                Scene::Full => Summary::Initial,
                _ => Summary::NoClaim,
            },
            explanation: None,
        };
    }
    inspected(actions)
        // If the chosen PV blocks the pod, that matters more than that it was chosen.
        .filter(|&index| Some(index) != result.bound_volume() || result.pod.is_ok())
        .and_then(|index| volume_verdict(request, result.matches[index]))
        .unwrap_or_else(|| claim_verdict(request, result))
}

/// Returns the verdict on the PV that the reader clicked, or `None` if it was not checked.
fn volume_verdict(request: &Request, volume_match: VolumeMatch) -> Option<VerdictTexts> {
    let (summary, explanation) = match volume_match {
        VolumeMatch::NotChecked => return None,
        VolumeMatch::Chosen => {
            return Some(VerdictTexts::new(
                Tone::Success,
                Summary::Chosen,
                Explanation::Text(Reason::BoundWhole),
            ));
        }
        VolumeMatch::Outranked(Preference::Smaller) if request.waits_for_consumer() => {
            (Summary::Outranked, Explanation::Text(Reason::SizeOnly))
        }
        VolumeMatch::Outranked(preference) => (
            match preference {
                Preference::FewerModes => Summary::MoreModes,
                _ => Summary::Outranked,
            },
            Explanation::Text(preference_reason(preference)),
        ),
        VolumeMatch::Mismatch(rule) => match rule {
            Rule::VolumeTooSmall => (Summary::TooSmall, Explanation::Text(Reason::TooSmall)),
            Rule::StorageClassMismatch => {
                (Summary::WrongClass, Explanation::Text(Reason::WrongClass))
            }
            Rule::VolumeModeMismatch => (Summary::WrongVolumeMode, Explanation::Rule(rule)),
            Rule::AccessModesMismatch => (Summary::ModeMissing, Explanation::Rule(rule)),
            Rule::LabelsMismatch => (Summary::LabelMissing, Explanation::Rule(rule)),
            Rule::VolumeNodeAffinityConflict => (Summary::WrongNode, Explanation::Rule(rule)),
            // The only other mismatch in this lesson is a PV that is reserved for another PVC.
            _ => (
                Summary::Reserved,
                Explanation::Text(Reason::ReservedForOther),
            ),
        },
    };
    Some(VerdictTexts::new(Tone::Plain, summary, explanation))
}

/// Returns the verdict on the PVC and the pod that uses it.
fn claim_verdict(request: &Request, result: &MatchResult) -> VerdictTexts {
    let (summary, explanation) = match result.outcome {
        Outcome::Bound(_) if result.pod.is_err() => (
            Summary::PodUnschedulable,
            Explanation::Text(Reason::BoundTooEarly),
        ),
        Outcome::Bound(index) if request.scene == Scene::Class && index != RESTORED_VOLUME => {
            return VerdictTexts::new(
                Tone::Danger,
                Summary::OtherInstead,
                Explanation::Text(Reason::WrongClass),
            );
        }
        Outcome::Bound(index) => {
            let is_exact = request
                .quantity()
                .is_ok_and(|size| size == VOLUMES[index].quantity());
            let reason = if VOLUMES[index].claim.is_some() {
                Reason::ReservedForClaim
            } else if request.waits_for_consumer() {
                Reason::DelayedBinding
            } else if request.storage_class().is_none() {
                Reason::NoClass
            } else if is_exact {
                Reason::Fits
            } else {
                Reason::BoundWhole
            };
            let summary = match request.scene {
                Scene::Node if request.waits_for_consumer() => Summary::PodStarts,
                Scene::Class => Summary::Restored,
                _ if is_exact => Summary::BoundExactly,
                Scene::Size => Summary::Units,
                _ => Summary::Bound,
            };
            return VerdictTexts::new(Tone::Success, summary, Explanation::Text(reason));
        }
        Outcome::Provisioned => {
            let reason = if request.omits_class() {
                Reason::DefaultClass
            } else {
                Reason::HasProvisioner
            };
            let (tone, summary) = match request.scene {
                Scene::Class => (Tone::Danger, Summary::EmptyInstead),
                _ => (Tone::Success, Summary::Provisioned),
            };
            return VerdictTexts::new(tone, summary, Explanation::Text(reason));
        }
        Outcome::Pending(rule @ Rule::MultiNodeUnsupported) => {
            (Summary::Unsupported, Explanation::Rule(rule))
        }
        Outcome::Pending(rule) => (Summary::Pending, Explanation::Rule(rule)),
        Outcome::Invalid(rule) => (Summary::Invalid, Explanation::Rule(rule)),
        Outcome::InvalidQuantity(_) => (
            Summary::InvalidQuantity,
            Explanation::Text(Reason::InvalidQuantity),
        ),
    };
    VerdictTexts::new(Tone::Plain, summary, explanation)
}

/// Explains why one matching PV is preferred over the others.
#[must_use]
pub fn preference(preference: Preference, lang: Lang) -> &'static str {
    preference_reason(preference).text(lang)
}

fn preference_reason(preference: Preference) -> Reason {
    match preference {
        Preference::Reserved => Reason::ReservedForClaim,
        Preference::FewerModes => Reason::FewerModes,
        Preference::Smaller => Reason::Smaller,
    }
}

/// Formats a number with thousands separators.
fn group_digits(number: i64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}
