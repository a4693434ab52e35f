//! Against a node that does not answer, a pod that keeps a disk, and the lack of a node that fits.

use super::{Proposals, WAIT};
use crate::answer::say;
use crate::diagnosis::Objects;
use crate::situation::{Kind, Pod};
use crate::unnamed;
use crate::world::{name, workload_key};
use tsunagu_model::cluster::seen::Node;
use tsunagu_model::cluster::{
    Command, Effect, Goal, HOSTNAME, Label, Link, NodeSpec, PodId, PodSpec, Rule, WorkloadKind,
};
use tsunagu_model::place::{Name, NodeId};

impl Proposals<'_> {
    pub(super) fn for_pod(&mut self, link: &Link, of: &Objects) -> Option<()> {
        if let Some(node) = self.outcome.dead_node(link) {
            return self.dead_node(node, link, of);
        }
        match link.rule {
            Rule::StillWanted => self.holder(link.about.pod?, &of.pod),
            Rule::SinglePodHere => self.holder(link.about.other?, &self.outcome.other(link).pod),
            Rule::AffinityHere => self.through_scheduler(link.about.pod?),
            Rule::TooManyVolumes => {
                let join = self.join(link, true)?;
                self.propose(
                    say!(
                        "ノードを足す。ディスクを使うほかの Pod を移しても、場所が空きます。",
                        "Add a node. Moving another pod with a disk away makes room, too."
                    ),
                    [join],
                );
                Some(())
            }
            Rule::NodeUnavailable
            | Rule::SelectorMismatch
            | Rule::PodsApart
            | Rule::NoRoom
            | Rule::VolumeAffinity
            | Rule::VolumeZone => self.no_node(link),
            _ => None,
        }
    }

    /// Deletes a pod; its controller makes it again, or else the person does.
    pub(super) fn anew(&self, id: PodId) -> Option<Vec<Command>> {
        let pod = self.world.pod(id)?;
        let by_hand =
            [WAIT, Command::CreatePod((*pod.spec).clone())].into_iter().filter(|_| pod.owner.is_none());
        Some([Command::DeletePod(id)].into_iter().chain(by_hand).collect())
    }

    /// The same with a manifest that no longer asks for certain nodes, or asks for this one.
    fn unconstrained(&self, id: PodId, node_name: Option<Name>) -> Option<Vec<Command>> {
        let pod = self.world.pod(id)?;
        let spec = PodSpec { selector: Vec::new(), node_name, ..(*pod.spec).clone() };
        let orphan = pod.owner.map(|owner| Command::DeleteWorkload(owner.workload, true));
        Some(orphan.into_iter().chain([Command::DeletePod(id), WAIT, Command::CreatePod(spec)]).collect())
    }

    pub(super) fn through_scheduler(&mut self, id: PodId) -> Option<()> {
        let (name, space) = (self.outcome.pod_name(id), self.space.clone());
        self.propose(say!("nodeName を使わずに Pod を作り直し、スケジューラーに任せる。ノードを選ぶなら nodeSelector で。", "Make the pod anew without nodeName, so that it passes the scheduler. To choose a node, use a nodeSelector."), self.unconstrained(id, None)?)
            .by(&[format!("kubectl delete pod {name}{space}")]);
        Some(())
    }

    /// A pod without a controller is not made again by itself.
    pub(super) fn create_again(&mut self) -> Option<()> {
        let Goal::Pod(id) = self.outcome.goal else { return None };
        let (pod, name) = (self.world.pod(id).filter(|pod| pod.owner.is_none())?, self.outcome.pod_name(id));
        self.propose(
            say!(
                "{name} にはコントローラーがないので、消えたら作り直す。",
                "When {name} is gone, create it again: it has no controller."
            ),
            [WAIT, Command::CreatePod((*pod.spec).clone())],
        );
        Some(())
    }

    fn restart(&mut self, id: NodeId, node: &str) {
        self.propose(
            say!("{node} か、その kubelet を起動し直す。", "Start {node}, or its kubelet, again."),
            [Command::PowerOn(id), Command::Connect(id)],
        );
    }

    fn dead_node(&mut self, id: NodeId, link: &Link, of: &Objects) -> Option<()> {
        let (node, other, space) = (&of.node.meta.name, of.pod.name(), self.space.clone());
        if of.node.status.is_none() {
            return self.create_again();
        }
        let off = say!(
            "{node} の電源が切れていると確かめてから。動いていると、2 つの Pod が同じディスクに書き込みます。",
            "Only if you are sure that {node} is off: else two pods write to one disk."
        );
        self.restart(id, node);
        self.propose(
            say!(
                "{node} を使用停止(out-of-service)にする(1.26 以降)。戻すときはテイントを外します。",
                "Declare {node} out of service (1.26 and later). Remove the taint when it returns."
            ),
            [Command::TaintOutOfService(id, Effect::NoExecute)],
        )
        .by(&[format!("kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute")])
        .risking(off.clone());
        let pod = link.about.pod.filter(|_| self.outcome.within.is_none())?;
        let attached = self.world.attachments().iter().any(|one| one.node == id);
        let sentence = if attached {
            say!(
                "{other} を強制削除する。ディスクが外れるのは 6 分後です。",
                "Delete {other} by force. The disk is detached 6 minutes later."
            )
        } else {
            say!("{other} を強制削除する。", "Delete {other} by force.")
        };
        self.propose(sentence, [Command::ForceDeletePod(pod)])
            .by(&[format!("kubectl delete pod {other}{space} --force --grace-period=0")])
            .risking(off);
        Some(())
    }

    /// A pod keeps what another waits for.
    fn holder(&mut self, id: PodId, holder: &Pod) -> Option<()> {
        let (other, space) = (holder.name(), self.space.clone());
        let Goal::Pod(waiting) = self.outcome.goal else { return None };
        let (ours, its) = (
            self.outcome.chain.first().and_then(|link| self.world.pod(link.about.pod?))?.owner,
            self.world.pod(id)?.owner,
        );
        let seen = self.outcome.hypothesis.cluster.pods.iter().nth(waiting.index())?;
        let siblings = self
            .seen
            .pods
            .get(&seen.meta.namespace, seen.name())
            .and_then(Pod::controller)
            .is_some_and(|own| Some(own) == holder.controller())
            || workload_key(seen).is_some() && workload_key(seen) == workload_key(holder);
        if !siblings && seen.on().is_some() && seen.on() != holder.on() {
            let (waits, node) = (seen.name(), holder.on()?);
            self.propose(say!("{waits} を {other} と同じノードで動かす(podAffinity)。同じノードなら、ディスクを一緒に使えます。", "Run {waits} on the node of {other} (podAffinity): pods of one node can share the disk."), self.unconstrained(waiting, name(node))?)
.risking(say!("2 つが同じファイルに書き込まないときだけ。", "Only if the two do not write to the same files."));
        }
        match holder.controller() {
            // Deleted, it would be back at once.
            Some((Kind::DaemonSet, set)) => {
                self.propose(say!("この PVC を DaemonSet {set} から外す。全ノードで使うには ReadWriteMany が必要です。", "Take this claim out of the DaemonSet {set}. A volume for all nodes has to be ReadWriteMany."), [Command::Scale(its?.workload, 0)]);
                return Some(());
            }
            Some((Kind::StatefulSet, set)) if siblings => {
                self.propose(
                    say!(
                        "{set} の Pod ごとに PVC を分ける(volumeClaimTemplates)。",
                        "Give each pod of {set} a claim of its own (volumeClaimTemplates)."
                    ),
                    [Command::Scale(its?.workload, 0)],
                )
                .risking(say!(
                    "StatefulSet は作り直しになり、新しいディスクは空です。",
                    "The StatefulSet has to be made anew, and the new disks are empty."
                ));
                return Some(());
            }
            _ => {}
        }
        let Some(((kind, _, theirs), its)) = workload_key(holder).zip(its) else {
            self.propose(
                say!("{other} を削除して、ディスクを空ける。", "Delete {other} to free the disk."),
                [Command::DeletePod(id)],
            )
            .by(&[format!("kubectl delete pod {other}{space}")])
            .risking(say!("{other} は止まります。コントローラーがあると作り直され、先にディスクを取り返すことがあります。", "{other} stops. If it has a controller, it is made again and may take the disk back first."));
            return Some(());
        };
        let scale =
            |replicas| [format!("kubectl scale {} {theirs}{space} --replicas={replicas}", kind.short())];
        match ours.filter(|ours| ours.workload == its.workload) {
            Some(ours) if ours.revision != its.revision && kind == Kind::Deployment => {
                self.propose(say!("更新を取り消す。古い Pod は動き続けます。", "Take the update back. The old pod keeps running."), [Command::Undo(its.workload)])
                    .by(&[format!("kubectl rollout undo deployment/{theirs}{space}")]);
                let patch = r#"{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}"#;
                self.propose(say!("更新の方法を Recreate にする。古い Pod が先に終わります。", "Change the strategy to Recreate. The old pod then ends first."), [Command::SetStrategy(its.workload, WorkloadKind::Recreate)])
                    .by(&[format!("kubectl patch deployment {theirs}{space} -p '{patch}'")])
                    .risking(say!("入れ替わる間、サービスは止まります。", "The service is down while the pods change places."));
            }
            Some(_) => self.propose(say!("レプリカを 1 つにする。このディスクは 1 つのノードにしかつながりません。", "Scale to one replica: this disk can be on one node only."), [Command::Scale(its.workload, 1)])
                .by(&scale(1))
                .risking(say!("待っている Pod が消えます。両方必要なら ReadWriteMany のストレージを使います。", "The waiting pod goes away. If you need both, use storage with ReadWriteMany.")),
            None => self.propose(say!("{theirs} を止めて、ディスクを空ける。", "Stop {theirs} to free the disk."), [Command::Scale(its.workload, 0)])
                .by(&scale(0))
                .risking(say!("{theirs} は止まります。両方必要なら、同じノードに置くか ReadWriteMany のストレージを使います。", "{theirs} is down then. If you need both, put them on one node or use storage with ReadWriteMany.")),
        }
        Some(())
    }

    /// A new node where the volumes of a link's pod are; `fitting`: with the labels that the pod asks for.
    fn join(&self, link: &Link, fitting: bool) -> Option<Command> {
        let volumes = self.outcome.volumes(link);
        let places = volumes.iter().flat_map(|volume| volume.spec.requirements());
        let mut labels: Vec<Label> =
            places.filter_map(|one| Some(Label::new(&one.key, one.values.first()?))).collect();
        labels.extend(self.world.pod(link.about.pod?)?.spec.selector.iter().filter(|_| fitting).cloned());
        Some(Command::Join(NodeSpec {
            labels,
            ..Node::ready(name(&unnamed::nth(unnamed::SPARE_NODE, 1))?).spec
        }))
    }

    fn no_node(&mut self, link: &Link) -> Option<()> {
        let near = self.outcome.nodes_near(link).into_iter().map(|id| (id, self.outcome.node(id)));
        let reached = near.len() > 0;
        let closed: Vec<_> = near.filter(|(_, node)| !node.open()).collect();

        for (id, node) in &closed {
            let node_name = &node.meta.name;
            let now = self.world.node(*id)?;
            if !now.ready() {
                self.restart(*id, node_name);
            } else if now.out_of_service.is_some() {
                self.propose(
                    say!(
                        "{node_name} から out-of-service のテイントを外す。",
                        "Remove the taint out-of-service from {node_name}."
                    ),
                    [Command::Untaint(*id)],
                )
                .by(&[format!("kubectl taint nodes {node_name} node.kubernetes.io/out-of-service-")]);
            } else if now.cordoned {
                self.propose(
                    say!("{node_name} を開ける(uncordon)。", "Open {node_name} again (uncordon)."),
                    [Command::Uncordon(*id)],
                )
                .by(&[format!("kubectl uncordon {node_name}")]);
            }
        }
        let mut places = self
            .outcome
            .hypothesis
            .cluster
            .volumes
            .iter()
            .flat_map(|volume| &volume.places)
            .flat_map(|places| &places.value);
        let local = places.any(|(key, _)| key == HOSTNAME);
        let tied = self.outcome.volumes(link).iter().any(|volume| volume.spec.affinity.is_some());
        if !matches!(link.rule, Rule::VolumeAffinity | Rule::VolumeZone) && (closed.is_empty() || !tied) {
            self.propose(
                say!(
                    "その条件を満たすノードを用意するか、Pod の条件を変える。",
                    "Provide a node that meets this, or change what the pod asks for."
                ),
                [self.join(link, true)?],
            );
            return Some(());
        }
        if closed.is_empty() {
            let moves = [vec![self.join(link, false)?], self.unconstrained(link.about.pod?, None)?].concat();
            self.propose(say!("ディスクのある場所で Pod を動かす: そこに空きのあるノードを用意し、nodeSelector と affinity を合わせる。", "Let the pod run where its disk is: have a node with room there, and a node selector and affinity that allow it."), moves);
            // No data are given up where the node of the disk is only full, or tainted.
            if !reached || !self.outcome.objects(&link.about).pod.selector.is_empty() {
                self.elsewhere(link);
            }
        } else if !local {
            self.propose(
                say!(
                    "同じゾーンにノードを足す(ゾーンのディスクの場合)。",
                    "Add a node in the same zone, if the disk belongs to a zone and not to that node."
                ),
                [self.join(link, true)?],
            );
        }
        Some(())
    }
}
