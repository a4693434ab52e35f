//! What a paste can leave open, and the command that shows it.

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
                "テイントのあるノードが、今は Ready に戻っているか",
                "whether a tainted node is Ready again by now"
            ),
            Self::NodeAnswers(node) => say!("{node} が今は応答しているか", "whether {node} answers now"),
            Self::OutOfService(node) => say!(
                "{node} に out-of-service のテイントがあるか",
                "whether {node} has the taint out-of-service"
            ),
            Self::NodeJoins => say!("新しいノードが来るか", "whether the new node comes"),
            Self::PodRuns(pod) => say!("{pod} がまだ動いているか", "whether {pod} still runs"),
            Self::PodFinishes(pod) => say!("{pod} の仕事が終わるか", "whether {pod} finishes its work"),
            Self::PodOnNode(pod, node) => {
                say!("{pod} が本当に {node} にあるか", "whether {pod} really is on {node}")
            }
            Self::MakesRoom(pod) => {
                say!("終了中の {pod} が場所を空けるか", "whether {pod}, which is ending, makes room")
            }
            Self::AttachedElsewhere => {
                say!("ディスクが別のノードにつながっているか", "whether the disk is attached to another node")
            }
            Self::DetachFails => say!("切り離しが失敗しているか", "whether the detach fails"),
            Self::DiskAtNode(node) => {
                say!("ディスクが {node} の側にあるか", "whether the disk is where {node} is")
            }
            Self::ClaimPending(claim) => {
                say!("PVC {claim} が今も Pending か", "whether the claim {claim} is still Pending")
            }
            Self::ClaimUsed(claim) => {
                say!("PVC {claim} を使う Pod があるか", "whether a pod uses the claim {claim}")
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
                "クラス {class} が自分でボリュームを作るか",
                "whether the class {class} makes volumes by itself"
            ),
            Self::VolumeReleased(volume) => say!("{volume} が Released か", "whether {volume} is Released"),
            Self::KeepsFailing(..) => say!("このエラーが続いているか", "whether the error goes on"),
            Self::HeldUp(_, name) => {
                say!("{name} を止めているものがあるか", "whether anything holds {name} up")
            }
        }
    }

    /// The verb of kubectl that shows it, and of which object.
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

/// The one command that settles the first question, and with it those of the others that it can.
pub(crate) fn ask(questions: &[&Question], namespace: &str) -> Option<Ask> {
    let (verb, _, name) = questions.first()?.shown_by();

    let mut settled = questions.to_vec();
    settled.retain(|one| {
        one.shown_by().0 == verb && (*one == questions[0] || !matches!(one, Question::HeldUp(..)))
    });
    let mut objects: Vec<(Kind, &str)> =
        settled.iter().map(|one| (one.shown_by().1, one.shown_by().2)).collect();
    // Only pods and attachments say which of the nodes that is.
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
