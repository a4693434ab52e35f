//! Messages for the `pv-binding` lesson.

use crate::Verdict;
use crate::pv_binding::static_provisioning::{
    Field, MatchResult, Outcome, Preference, Request, VOLUMES, VolumeMatch,
};
use crate::pv_binding::{Scene, UserAction};
use alloc::borrow::ToOwned;
use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::cluster::Rule;

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "バインド先はどの PV？", "Which PV does this PVC bind to?";
        SizeTitle: "その PV で足りる？", "Is the PV large enough?";
        ClassTitle: "クラスを書かないと？", "What if you name no class?";
        NodeTitle: "Pod はその PV を使える？", "Can the pod reach its PV?";
        Takeaway:
            "合う PV の順位はバインドのモードで、作れる PV はクラスで決まる。",
            "The binding mode ranks the PVs that match. The class limits what can be provisioned.";
        SizeTakeaway:
            "PVC は、要求以上の大きさの PV を丸ごと使う。G と Gi は違う。",
            "A PVC gets one whole PV that is large enough. G is not Gi.";
        ClassTakeaway:
            "省略はデフォルトのクラス。クラスなしの PV が欲しければ \"\" と書く。",
            "Omitting the class selects the default. Only \"\" asks for none.";
        NodeTakeaway:
            "Pod のノードを考慮するのは、WaitForFirstConsumer だけ。",
            "Only WaitForFirstConsumer takes the pod's node into account.";
        Recreated: "値を変えるたびに、PVC を作り直す。", "Each change starts over with a new PVC.";
        Volumes: "PV", "PVs";
        Omitted: "省略", "omitted";
        NoClass: "クラスなし", "no class";
        Unused: "使われない", "not used";
        NewVolume: "新しい PV", "a new PV";
    }
}

texts! {
    /// Something to discover, as the question that it answers.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Question {
        ExactSize: "10G を要求すると、どれが選ばれる？", "Which PV does a request for 10G get?";
        TooSmall: "pv-1 は 10G。10Gi の要求に足りる？", "Is pv-1, with 10G, large enough for 10Gi?";
        Provisioned: "クラスを省略すれば、クラスなしの pv-2 になる？", "Does omitting the class select pv-2, which has none?";
        NoClass: "pv-2 を使うには、何と書く？", "What must you write to get pv-2?";
        WrongNode: "すぐにバインドした後、Pod が node-b を求めたら？", "What if binding comes first, and the pod needs node-b?";
        RightNode: "Pod が node-b に決まるまでバインドを待ったら？", "What if binding waits until the pod is on node-b?";
        Outranked:
            "pv-3 は pv-4 より要求に近い。Immediate で選ばれる？",
            "pv-3 is a closer fit than pv-4. Does Immediate choose it?";
        SizeOnly: "スケジューラーが選んでも、同じ PV になる？", "Does the scheduler choose the same PV?";
        Unsupported: "ReadWriteMany の PV も作ってもらえる？", "Can a ReadWriteMany PV be provisioned too?";
    }
}

texts! {
    /// The short note shown next to a PV.
    enum Note {
        Chosen: "バインド先", "bound";
        Outranked: "他の PV を優先", "matches, ranks lower";
        TooSmall: "容量不足", "too small";
        WrongClass: "クラスが違う", "wrong class";
        WrongVolumeMode: "volumeMode が違う", "wrong volumeMode";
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
            "バインド不可。{size} は {requested} より小さい。",
            "No: {size} is less than {requested}.";
        WrongClass:
            "バインド不可。{volume} はクラスが違う。",
            "No: {volume} has a different class.";
        WrongVolumeMode:
            "バインド不可。{volume} は volumeMode が違う。",
            "No: {volume} has the wrong volumeMode.";
        ModeMissing:
            "バインド不可。{volume} にそのアクセスモードはない。",
            "No: {volume} lacks that access mode.";
        LabelMissing:
            "バインド不可。{volume} は selector に一致しない。",
            "No: {volume} does not match the selector.";
        Reserved:
            "バインド不可。{volume} は PVC {owner} 用。",
            "No: {volume} is reserved for PVC {owner}.";
        WrongNode:
            "バインド不可。{volume} は {node} から使えない。",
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
        Pending:
            "合う PV がなく、PVC は Pending のまま。",
            "No PV matches, so the PVC stays Pending.";
        Unsupported:
            "このクラスは ReadWriteMany の PV を作れず、PVC は Pending のまま。",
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
            "バインドは 1 対 1。余った容量もほかの PVC は使えない。",
            "Binding is one-to-one: the PVC gets the entire PV.";
        Fits:
            "サイズ、アクセスモード、クラスがすべて合う。",
            "Size, access mode and class all match.";
        TooSmall:
            "{size} は {size_bytes} バイト、{requested} は {requested_bytes} バイト。",
            "{size} is {size_bytes} bytes, {requested} is {requested_bytes}.";
        NoClass: "空のクラス名は、クラスなしの PV だけに一致する。", "An empty class name matches only PVs without a class.";
        WrongClass:
            "サイズが合っても、StorageClass の一致が必要。",
            "The StorageClass must match, regardless of size.";
        ReservedForOther:
            "claimRef が指す PVC にしかバインドされない。",
            "It binds only to the PVC named in its claimRef.";
        ReservedForClaim:
            "claimRef でこの PVC を指す PV が優先される。",
            "A PV whose claimRef names the PVC is preferred.";
        FewerModes:
            "Immediate はアクセスモードの少なさが優先で、サイズはその次。",
            "Immediate ranks PVs by fewest access modes, then by smallest size.";
        Smaller: "合う PV のうち、最小のものが優先。", "The smallest matching PV is preferred.";
        SizeOnly:
            "WaitForFirstConsumer では、サイズだけで順位が決まる。",
            "With WaitForFirstConsumer, the scheduler ranks PVs by size only.";
        DelayedBinding:
            "スケジューラーがノードと一緒に選ぶ。順位はサイズだけで決まる。",
            "The scheduler picks the PV along with the node, and ranks by size only.";
        BoundTooEarly:
            "{volume} は {volume_node} 専用。Pod のノードが決まる前にバインドされた。",
            "{volume} works only on {volume_node}, and was bound before the pod had a node.";
        DefaultClass:
            "省略するとデフォルトの standard になり、動的に作成される。",
            "The default class, standard, applies and provisions a PV.";
        HasProvisioner: "standard にはプロビジョナーがある。", "The standard class has a provisioner.";
        InvalidQuantity: "単位は G か Gi。B は付けない。", "Use the suffix G or Gi, without a B.";
    }
}

/// Returns the note shown next to a PV.
#[must_use]
pub fn note(volume_match: VolumeMatch, lang: Lang) -> &'static str {
    let note = match volume_match {
        VolumeMatch::NotChecked => return "",
        VolumeMatch::Chosen => Note::Chosen,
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

/// Returns the note shown next to the PV that could be provisioned.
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
    explanation: Explanation,
}

/// Returns the verdict after the last of `actions`.
#[must_use]
pub fn verdict(
    request: &Request,
    result: &MatchResult,
    actions: &[UserAction],
    lang: Lang,
) -> Verdict {
    let inspected = match actions.last() {
        Some(&UserAction::CheckVolume(index)) => Some(index),
        _ => None,
    };
    let chosen = match result.outcome {
        Outcome::Bound(index) => Some(index),
        _ => None,
    };
    let VerdictTexts {
        tone,
        summary,
        explanation,
    } = inspected
        // If the chosen PV blocks the pod, that matters more than that it was chosen.
        .filter(|_| inspected != chosen || result.pod.is_ok())
        .and_then(|index| volume_verdict(request, result.matches[index]))
        .unwrap_or_else(|| claim_verdict(request, result));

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
    if actions.is_empty() {
        let summary = match request.scene {
            Scene::Full => Summary::Initial,
            _ => Summary::NoClaim,
        };
        return Verdict::new(Tone::Plain, fill(summary.text(lang), &values));
    }
    let reason = match explanation {
        Explanation::Text(reason) => fill(reason.text(lang), &values),
        Explanation::Rule(rule) => tsunagu_cluster_text::rule(rule, lang).to_owned(),
    };
    Verdict {
        tone,
        summary: fill(summary.text(lang), &values),
        reason,
    }
}

/// Returns the verdict on the PV that the reader clicked, or `None` if it was not checked.
fn volume_verdict(request: &Request, volume_match: VolumeMatch) -> Option<VerdictTexts> {
    let (summary, explanation) = match volume_match {
        VolumeMatch::NotChecked => return None,
        VolumeMatch::Chosen => {
            return Some(VerdictTexts {
                tone: Tone::Success,
                summary: Summary::Chosen,
                explanation: Explanation::Text(Reason::BoundWhole),
            });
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
    Some(VerdictTexts {
        tone: Tone::Plain,
        summary,
        explanation,
    })
}

/// Returns the verdict on the PVC and the pod that uses it.
fn claim_verdict(request: &Request, result: &MatchResult) -> VerdictTexts {
    let (summary, explanation) = match result.outcome {
        Outcome::Bound(_) if result.pod.is_err() => (
            Summary::PodUnschedulable,
            Explanation::Text(Reason::BoundTooEarly),
        ),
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
                _ if is_exact => Summary::BoundExactly,
                Scene::Size => Summary::Units,
                _ => Summary::Bound,
            };
            return VerdictTexts {
                tone: Tone::Success,
                summary,
                explanation: Explanation::Text(reason),
            };
        }
        Outcome::Provisioned => {
            let reason = if request.omits_class() {
                Reason::DefaultClass
            } else {
                Reason::HasProvisioner
            };
            return VerdictTexts {
                tone: Tone::Success,
                summary: Summary::Provisioned,
                explanation: Explanation::Text(reason),
            };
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
    VerdictTexts {
        tone: Tone::Plain,
        summary,
        explanation,
    }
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
