//! The questions that the input can leave open, and the commands that answer them.

use crate::answer::Ask;
use crate::hypothesis::Question;
use crate::shell::{in_namespace, is_safe};
use crate::text::{Text, say};
use tsunagu_kubectl::observed::Kind;
use tsunagu_kubectl::placeholder;

impl Question {
    pub(crate) fn whether(&self) -> Text {
        match self {
            Self::NodeAnswers(node) if node == placeholder::LOST_NODE => say!(
                "taint のあるノードが、現在は Ready に戻っているか",
                "whether a tainted node has become Ready again"
            ),
            Self::NodeAnswers(node) => say!("{node} が現在 Ready か", "whether {node} is currently Ready"),
            Self::OutOfService(node) => say!(
                "{node} に out-of-service taint があるか",
                "whether {node} has the out-of-service taint"
            ),
            Self::NodeJoins => say!("新しいノードがクラスターに参加するか", "whether a new node joins the cluster"),
            Self::PodRuns(pod) => say!("{pod} がまだ実行中か", "whether {pod} is still running"),
            Self::PodFinishes(pod) => say!("{pod} の処理が完了するか", "whether {pod} runs to completion"),
            Self::PodOnNode(pod, node) => {
                say!("{pod} が実際に {node} 上にあるか", "whether {pod} is actually on {node}")
            }
            Self::MakesRoom(pod) => {
                say!("Terminating の {pod} が終了して空きができるか", "whether the termination of {pod} frees enough capacity")
            }
            Self::AttachedElsewhere => {
                say!("ボリュームが別のノードにアタッチされているか", "whether the volume is attached to another node")
            }
            Self::DetachFails => say!("デタッチが失敗しているか", "whether the detach is failing"),
            Self::DiskAtNode(node) => {
                say!("PV のノードアフィニティが {node} に一致するか", "whether the PV's node affinity matches {node}")
            }
            Self::ClaimPending(claim) => {
                say!("PVC {claim} が現在も Pending か", "whether PVC {claim} is still Pending")
            }
            Self::ClaimUsed(claim) => {
                say!("PVC {claim} を使う Pod があるか", "whether a pod is using PVC {claim}")
            }
            Self::ClaimExists(claim) => {
                say!("PVC {claim} がまだ存在するか", "whether PVC {claim} still exists")
            }
            Self::DefaultClass => say!(
                "デフォルトの StorageClass が PVC に設定されるか",
                "whether a default StorageClass is assigned to the PVC"
            ),
            Self::UnmountFails(pod) => say!(
                "{pod} のボリュームのアンマウントが失敗しているか",
                "whether unmounting a volume of {pod} is failing"
            ),
            Self::ClassProvisions(class) => say!(
                "ストレージクラス {class} が動的プロビジョニングを行うか",
                "whether the storage class {class} provisions volumes dynamically"
            ),
            Self::VolumeReleased(volume) => say!("{volume} が Released か", "whether {volume} is Released"),
            Self::KeepsFailing(..) => say!("このエラーが続いているか", "whether the error persists"),
            Self::HeldUp(_, name) => {
                say!("{name} をブロックしているものがあるか", "whether anything is blocking {name}")
            }
        }
    }

    /// Returns the kubectl verb that answers the question, and the kind and name of the object.
    fn shown_by(&self) -> (&'static str, Kind, &str) {
        match self {
            Self::NodeAnswers(node) => ("get", Kind::Node, node),
            Self::NodeJoins => ("get", Kind::Node, ""),
            Self::PodRuns(pod) | Self::PodOnNode(pod, _) => ("get", Kind::Pod, pod),
            Self::MakesRoom(_) => ("get", Kind::Pod, ""),
            Self::AttachedElsewhere => ("get", Kind::VolumeAttachment, ""),
            Self::ClaimPending(claim) => ("get", Kind::Pvc, claim),
            Self::ClaimExists(_) => ("get", Kind::Pvc, ""),
            Self::DefaultClass => ("get", Kind::StorageClass, ""),
            Self::VolumeReleased(volume) => ("get", Kind::Pv, volume),
            Self::OutOfService(node) => ("describe", Kind::Node, node),
            Self::PodFinishes(pod) | Self::UnmountFails(pod) => ("describe", Kind::Pod, pod),
            Self::DetachFails => ("describe", Kind::VolumeAttachment, ""),
            Self::DiskAtNode(_) => ("describe", Kind::Pv, ""),
            Self::ClaimUsed(claim) => ("describe", Kind::Pvc, claim),
            Self::ClassProvisions(class) => ("describe", Kind::StorageClass, class),
            Self::KeepsFailing(kind, name) | Self::HeldUp(kind, name) => ("describe", *kind, name),
        }
    }
}

/// Returns one command that answers the first question, and as many of the others as it can.
pub(crate) fn ask(questions: &[&Question], namespace: &str) -> Option<Ask> {
    let (verb, _, name) = questions.first()?.shown_by();

    let mut settled = questions.to_vec();
    settled.retain(|one| {
        one.shown_by().0 == verb && (*one == questions[0] || !matches!(one, Question::HeldUp(..)))
    });
    let mut objects: Vec<(Kind, &str)> =
        settled.iter().map(|one| (one.shown_by().1, one.shown_by().2)).collect();
    // Only the pods and VolumeAttachments show which node that is.
    if objects.contains(&(Kind::Node, placeholder::OTHER_NODE)) {
        objects.extend([(Kind::Pod, ""), (Kind::VolumeAttachment, "")]);
    } else if objects.contains(&(Kind::Node, placeholder::NODE)) {
        objects.push((Kind::Pod, ""));
    }
    objects.sort_unstable();
    objects.dedup();
    let alone = objects.len() == 1 && !name.is_empty() && is_safe(name);
    objects.dedup_by_key(|(kind, _)| *kind);
    let has = |wanted| objects.iter().any(|(kind, _)| *kind == wanted);
    let kinds: Vec<&str> = objects.iter().map(|(kind, _)| kind.short()).collect();
    let mut command = format!("kubectl {verb} {}", kinds.join(","));
    if alone {
        command = format!("{command} {name}");
    }
    // That question is about a PV, which has no namespace.
    if matches!(questions[0], Question::ClaimExists(_)) {
        command += " -A";
    } else if has(Kind::Pod) || has(Kind::Pvc) {
        command += &in_namespace(namespace);
    }
    if verb == "get" && has(Kind::Pod) {
        command += " -o wide";
    }
    let (ja, en): (Vec<_>, Vec<_>) =
        settled.iter().take(2).map(|one| one.whether()).map(|text| (text.ja, text.en)).unzip();
    is_safe(&command).then(|| Ask { command, settles: Text { ja: ja.join("、"), en: en.join(", and ") } })
}
