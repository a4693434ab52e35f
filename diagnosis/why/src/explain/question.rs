//! Formats each [`Question`], a yes-or-no fact that the input does not determine, and builds the
//! kubectl command that the user can run to answer it.

use crate::diagnostic::NextStep;
use crate::hypothesis::Question;
use crate::text::localized;
use tsunagu_convert::shell::{is_safe, namespace_option};
use tsunagu_convert::text::format_object;
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{Kind, ObservedState};
use tsunagu_parser::unnamed::Unnamed;

/// The maximum number of questions that are listed in [`NextStep::topic`].
const MAX_TOPICS: usize = 2;

/// A `kubectl get` or `kubectl describe` command.
struct Query<'a> {
    verb: &'static str,
    kind: Kind,
    /// The name of the object, or an empty string for all objects of the kind.
    name: &'a str,
}

impl<'a> Query<'a> {
    fn get(kind: Kind, name: &'a str) -> Query<'a> {
        Query {
            verb: "get",
            kind,
            name,
        }
    }

    fn describe(kind: Kind, name: &'a str) -> Query<'a> {
        Query {
            verb: "describe",
            kind,
            name,
        }
    }
}

impl Question {
    /// Returns the question as a clause, such as "whether node-a is currently Ready".
    pub(crate) fn to_clause(&self) -> Text {
        let Text { ja, en } = self.to_statement(true);
        localized!("{ja}か", "whether {en}")
    }

    /// Returns what the command for this question checks, as a phrase that completes "To check …".
    fn to_topic(&self) -> Text {
        match self {
            Self::Blocked(_, name) if name.is_empty() => {
                localized!(
                    "現在のステータスとイベント",
                    "the current status and events"
                )
            }
            Self::Blocked(kind, name) => {
                let subject = format_object(*kind, name);
                localized!(
                    "{subject} のステータスとイベント",
                    "the status and events of {subject}"
                )
            }
            // A VolumeAttachment does not show whether the unmount is failing.
            Self::DetachFails => localized!(
                "デタッチが失敗しているか",
                "whether the detach operation is failing"
            ),
            _ => self.to_clause(),
        }
    }

    /// Returns an answer to the question as a clause, such as "node-a is NotReady".
    pub(crate) fn to_statement(&self, answer: bool) -> Text {
        let [yes, no] = match self {
            Self::NodeReachable(node) if node == Unnamed::LostNode.name() => [
                localized!(
                    "Pod に必要なノードが Ready で、toleration のない taint を持っていない",
                    "the nodes that the pod needs are Ready and have no untolerated taints"
                ),
                localized!(
                    "Pod に必要なノードが Ready でないか、toleration のない taint を持っている",
                    "a node that the pod needs is NotReady, or has a taint for which the pod has no toleration"
                ),
            ],
            Self::NodeReachable(node) => [
                localized!("{node} が現在 Ready である", "{node} is currently Ready"),
                localized!("{node} が Ready でない", "{node} is NotReady"),
            ],
            Self::OutOfService(node) => [
                localized!(
                    "{node} に out-of-service taint がある",
                    "{node} has the out-of-service taint"
                ),
                localized!(
                    "{node} に out-of-service taint がない",
                    "{node} does not have the out-of-service taint"
                ),
            ],
            Self::NodeJoins => [
                localized!(
                    "新しいノードがクラスターに参加する",
                    "a new node joins the cluster"
                ),
                localized!(
                    "新しいノードがクラスターに参加しない",
                    "no new node joins the cluster"
                ),
            ],
            Self::NominatedNodeFits(node) => [
                localized!("{node} で Pod を実行できる", "{node} can run the pod"),
                localized!(
                    "{node} で Pod を実行できず、条件を満たすノードも追加されない",
                    "{node} cannot run the pod and no suitable node is added"
                ),
            ],
            Self::PodRuns(pod) => [
                localized!("{pod} がまだ実行されている", "Pod {pod} is still running"),
                localized!("{pod} がすでに停止している", "Pod {pod} has stopped"),
            ],
            Self::PodFinishes(pod) => [
                localized!("{pod} の処理が完了する", "Pod {pod} runs to completion"),
                localized!("{pod} が実行され続ける", "Pod {pod} keeps running"),
            ],
            Self::PodOnNode(pod, node) => [
                localized!(
                    "{pod} が実際に {node} 上にある",
                    "Pod {pod} is actually on {node}"
                ),
                localized!("{pod} が {node} 上にない", "Pod {pod} is not on {node}"),
            ],
            Self::FreesCapacity(pod) => [
                localized!(
                    "Terminating の {pod} が終了して空きができる",
                    "enough capacity is freed when Pod {pod} terminates"
                ),
                localized!(
                    "{pod} が終了しても空きが足りない",
                    "the node still lacks capacity after Pod {pod} terminates"
                ),
            ],
            Self::AttachedElsewhere => [
                localized!(
                    "ボリュームが別のノードにアタッチされている",
                    "the volume is attached to another node"
                ),
                localized!(
                    "ボリュームが別のノードにアタッチされていない",
                    "the volume is not attached to another node"
                ),
            ],
            Self::DetachFails => [
                localized!(
                    "アンマウントまたはデタッチが失敗している",
                    "the unmount or detach operation is failing"
                ),
                localized!(
                    "デタッチが進行している",
                    "the detach operation is in progress"
                ),
            ],
            Self::VolumeAccessibleFrom(node) => [
                localized!(
                    "PV のノードアフィニティが {node} に一致する",
                    "the PV's node affinity matches {node}"
                ),
                localized!(
                    "PV のノードアフィニティが {node} に一致しない",
                    "the PV's node affinity does not match {node}"
                ),
            ],
            Self::ClaimPending(claim) => [
                localized!(
                    "PVC {claim} が現在も Pending である",
                    "PVC {claim} is still Pending"
                ),
                localized!(
                    "PVC {claim} がすでにバインドされている",
                    "PVC {claim} has since been bound"
                ),
            ],
            Self::ClaimUsed(claim) => [
                localized!(
                    "PVC {claim} を使う Pod がある",
                    "a pod is using PVC {claim}"
                ),
                localized!(
                    "PVC {claim} を使う Pod がない",
                    "no pod is using PVC {claim}"
                ),
            ],
            Self::ClaimExists(claim) => [
                localized!("PVC {claim} がまだ存在する", "PVC {claim} still exists"),
                localized!(
                    "PVC {claim} がすでに存在しない",
                    "PVC {claim} no longer exists"
                ),
            ],
            Self::DefaultClass => [
                localized!(
                    "クラスターにデフォルトの StorageClass がある",
                    "the cluster has a default StorageClass"
                ),
                localized!(
                    "クラスターにデフォルトの StorageClass がない",
                    "the cluster has no default StorageClass"
                ),
            ],
            Self::UnmountFails(pod) => [
                localized!(
                    "{pod} のボリュームのアンマウントが失敗している",
                    "a volume used by Pod {pod} is failing to unmount"
                ),
                localized!(
                    "{pod} のボリュームのアンマウントが進行している",
                    "the volumes of Pod {pod} are unmounting normally"
                ),
            ],
            Self::ClassProvisions(class) => [
                localized!(
                    "StorageClass {class} が動的プロビジョニングを行う",
                    "StorageClass {class} provisions volumes dynamically"
                ),
                localized!(
                    "StorageClass {class} が動的プロビジョニングを行わない",
                    "StorageClass {class} does not provision volumes"
                ),
            ],
            Self::VolumeExists(volume) => [
                localized!(
                    "volumeName で指定された PV {volume} が存在する",
                    "the requested PV {volume} exists"
                ),
                localized!(
                    "volumeName で指定された PV {volume} が存在しない",
                    "PV {volume}, which the PVC requests in spec.volumeName, does not exist"
                ),
            ],
            Self::VolumeReleased(volume) => [
                localized!("{volume} が Released である", "PV {volume} is Released"),
                localized!(
                    "{volume} が別の PVC にバインドされている",
                    "PV {volume} is bound to another PVC"
                ),
            ],
            Self::KeepsFailing(..) => [
                localized!("このエラーが続いている", "the error persists"),
                localized!("このエラーが解消している", "the error has cleared"),
            ],
            Self::Blocked(kind, name) => {
                let subject = format_object(*kind, name);
                [
                    localized!(
                        "{name} をブロックしているものがある",
                        "anything is blocking {subject}"
                    ),
                    localized!(
                        "{name} をブロックしているものがない",
                        "nothing is blocking {subject}"
                    ),
                ]
            }
        };
        if answer { yes } else { no }
    }

    /// Returns the likely answer as a sentence, such as "node-a is probably NotReady."
    pub(crate) fn to_likely_sentence(&self, answer: bool) -> Text {
        let Text { ja, en } = self.to_statement(answer);
        let en = match (self, answer) {
            (Self::NodeReachable(node), _) if node != Unnamed::LostNode.name() => {
                let status = if answer { "Ready" } else { "NotReady" };
                format!("{node} is probably {status}.")
            }
            (Self::NodeJoins, true) => "A new node will probably join the cluster.".into(),
            (Self::PodRuns(pod), true) => format!("Pod {pod} is probably still running."),
            (Self::DetachFails, true) => "The unmount or detach operation is probably failing.".into(),
            (Self::DetachFails, false) => "The detach operation is probably in progress.".into(),
            (Self::ClaimPending(claim), true) => format!("PVC {claim} is probably still Pending."),
            (Self::UnmountFails(pod), true) => {
                format!("A volume used by Pod {pod} is probably failing to unmount.")
            }
            (Self::NodeReachable(_), false) => "A node that the pod needs is probably NotReady, or has a taint that the pod does not tolerate.".into(),
            (Self::OutOfService(node), false) => {
                format!("{node} probably does not have the out-of-service taint.")
            }
            (Self::ClaimUsed(claim), true) => format!("A pod is probably using PVC {claim}."),
            _ => format!("It is likely that {en}."),
        };
        localized!("{ja}可能性が高いです。", "{en}")
    }

    /// Returns the kubectl query that answers the question.
    fn kubectl_query(&self) -> Query<'_> {
        match self {
            // `kubectl get` does not show taints.
            Self::NodeReachable(node) if node == Unnamed::LostNode.name() => {
                Query::describe(Kind::Node, "")
            }
            Self::NodeReachable(node) => Query::get(Kind::Node, node),
            Self::NodeJoins => Query::get(Kind::Node, ""),
            Self::NominatedNodeFits(node) => Query::describe(Kind::Node, node),
            Self::PodRuns(pod) | Self::PodOnNode(pod, _) => Query::get(Kind::Pod, pod),
            Self::FreesCapacity(_) => Query::get(Kind::Pod, ""),
            Self::AttachedElsewhere => Query::get(Kind::VolumeAttachment, ""),
            Self::ClaimPending(claim) => Query::get(Kind::Pvc, claim),
            Self::ClaimExists(_) => Query::get(Kind::Pvc, ""),
            Self::DefaultClass => Query::get(Kind::StorageClass, ""),
            Self::VolumeExists(volume) | Self::VolumeReleased(volume) => {
                Query::get(Kind::Pv, volume)
            }
            Self::OutOfService(node) => Query::describe(Kind::Node, node),
            Self::PodFinishes(pod) | Self::UnmountFails(pod) => Query::describe(Kind::Pod, pod),
            Self::DetachFails => Query::describe(Kind::VolumeAttachment, ""),
            Self::VolumeAccessibleFrom(_) => Query::describe(Kind::Pv, ""),
            Self::ClaimUsed(claim) => Query::describe(Kind::Pvc, claim),
            Self::ClassProvisions(class) => Query::describe(Kind::StorageClass, class),
            Self::KeepsFailing(kind, name) | Self::Blocked(kind, name) => {
                Query::describe(*kind, name)
            }
        }
    }
}

/// Returns one command that answers the first question, and as many of the others as it can.
/// `namespace` is that of the diagnosed object, or empty if the input does not show it.
pub(crate) fn next_step(
    questions: &[&Question],
    namespace: &str,
    observed: &ObservedState,
) -> Option<NextStep> {
    let Query { verb, kind, name } = questions.first()?.kubectl_query();
    // A pod is in the same namespace as its PVC.
    let namespace = match observed.claims.get(namespace, name) {
        Some(claim) if kind == Kind::Pvc && namespace.is_empty() => &claim.meta.namespace,
        _ => namespace,
    };

    // One command can only answer questions that use the same verb. `Blocked` is kept only if it
    // is the first question, because it adds nothing to a more specific one.
    let mut answered = questions.to_vec();
    answered.retain(|question| {
        question.kubectl_query().verb == verb
            && (*question == questions[0] || !matches!(question, Question::Blocked(..)))
    });
    let mut objects: Vec<(Kind, &str)> = answered
        .iter()
        .map(|question| question.kubectl_query())
        .map(|query| (query.kind, query.name))
        .collect();
    // If the node's name is unknown, also list the pods or VolumeAttachments that show it.
    if objects.contains(&(Kind::Node, Unnamed::OtherNode.name())) {
        objects.extend([(Kind::Pod, ""), (Kind::VolumeAttachment, "")]);
    } else if objects.contains(&(Kind::Node, Unnamed::Node.name())) {
        objects.push((Kind::Pod, ""));
    }
    objects.sort_unstable();
    objects.dedup();
    let single_object = objects.len() == 1 && !name.is_empty() && is_safe(name);
    objects.dedup_by_key(|(kind, _)| *kind);

    let has_kind = |wanted| objects.iter().any(|(kind, _)| *kind == wanted);
    let kinds: Vec<&str> = objects.iter().map(|(kind, _)| kind.short_name()).collect();
    let mut command = format!("kubectl {verb} {}", kinds.join(","));
    if single_object {
        command = format!("{command} {name}");
    }
    // `ClaimExists` arises when a PV is diagnosed, and the PV's PVC may be in any namespace.
    if matches!(questions[0], Question::ClaimExists(_)) {
        command += " -A";
    } else if has_kind(Kind::Pod) || has_kind(Kind::Pvc) {
        command += &namespace_option(namespace);
    }
    if verb == "get" && has_kind(Kind::Pod) {
        command += " -o wide";
    }

    let (ja, en): (Vec<_>, Vec<_>) = answered
        .iter()
        .take(MAX_TOPICS)
        .map(|question| question.to_topic())
        .map(|text| (text.ja, text.en))
        .unzip();
    is_safe(&command).then(|| NextStep {
        command,
        topic: Text {
            ja: ja.join("、"),
            en: en.join(", and "),
        },
        reads_logs: false,
    })
}
