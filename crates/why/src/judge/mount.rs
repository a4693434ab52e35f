//! A pod that has a node and waits there for its volumes.

use super::claim::LONG;
use super::node::Life as NodeLife;
use super::{Judge, lines, namespace, object, older};
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::{Fault, What, rpc_description};
use crate::situation::{Event, Kind, Pod, Volume, many_nodes, text};
use crate::world::reaches;

impl<'s> Judge<'s> {
    pub(super) fn placed(&self, pod: &'s Pod) -> Answer {
        let failed = |event: &Event| {
            use What::{
                AttachFailed, AttachedElsewhere, ConfigMissing, HeldSomehow, MountFailed, UsedByOthers,
                UsedByPods,
            };
            matches!(
                event.message.what,
                AttachFailed
                    | AttachedElsewhere
                    | HeldSomehow
                    | ConfigMissing
                    | MountFailed
                    | UsedByOthers
                    | UsedByPods
            )
        };
        let attached = self.newest(pod, |event| event.message.what == What::Attached);
        let over = |event: &Event| {
            use What::{AttachFailed, AttachedElsewhere, HeldSomehow, UsedByOthers, UsedByPods};
            let attaching = matches!(
                event.message.what,
                AttachFailed | AttachedElsewhere | HeldSomehow | UsedByOthers | UsedByPods
            );
            let same = |done: &Event| done.message.get("volume") == event.message.get("volume");
            attaching && attached.is_some_and(|done| same(done) && !older(done, event))
        };
        let (node, life) = self.home(pod);
        match life {
            NodeLife::Silent(at) => return self.node_dead(pod, pod, &node, at),
            NodeLife::Gone if self.seen.nodes.get("", &node).is_none() && pod.status.is_some() => {
                return self.forced_detach(pod, &node, life, None, self.seen_at(pod));
            }
            _ => {}
        }
        match self.newest(pod, |event| failed(event) && !over(event)) {
            Some(event) => self.trouble(pod, event),
            None => self.quiet(pod),
        }
    }

    fn trouble(&self, pod: &'s Pod, event: &'s Event) -> Answer {
        let message = &event.message;
        let volume = message.get("volume");
        match (message.what, message.fault) {
            (What::UsedByPods | What::UsedByOthers | What::AttachedElsewhere | What::HeldSomehow, _) => {
                self.held(pod, volume, Some(event))
            }
            (_, Fault::Secret | Fault::ConfigMap) | (What::ConfigMissing, _) => {
                let names = ["name", "secret", "configmap"];
                let what = names.iter().find_map(|name| message.get(name)).unwrap_or_default();
                self.config_missing(pod, what, event)
            }
            (_, Fault::DriverMissing) => self.driver_missing(pod, event),
            (_, Fault::TooMany) => self.machine_full(pod, event),
            (_, Fault::SinglePod) => self.single_pod(pod, event.lines),
            (_, Fault::WrongPlace) => self.not_there(pod, event.lines),
            (_, Fault::AttachmentDeleted) => self.attachment_deleted(pod, event),
            (What::AttachFailed, Fault::HeldElsewhere) if self.knows_where(pod, volume) => {
                self.held(pod, volume, Some(event))
            }
            (What::AttachFailed, _) => self.attach_failed(pod, event),
            _ => self.mount_failed(pod, event),
        }
    }

    fn knows_where(&self, pod: &Pod, volume: Option<&str>) -> bool {
        let all = self.index.attachments(volume.unwrap_or_default());
        all.iter().any(|one| text(&one.node) != text(&pod.node))
    }

    /// Whether a failure is of a kind that often passes, and has not lasted long.
    fn may_pass(event: &Event) -> bool {
        let lasts = event.first.ago.is_some_and(|ago| ago > LONG);
        event.message.cut_off()
            || (matches!(
                event.message.fault,
                Fault::Silent | Fault::Passing | Fault::Busy | Fault::HeldElsewhere
            ) && !lasts)
    }

    fn attach_failed(&self, pod: &'s Pod, event: &'s Event) -> Answer {
        let name = self.name(pod);
        let node = text(&pod.node).unwrap_or_default();
        let volume = event.message.get("volume").unwrap_or_default();
        let error = event.message.error();
        let open = Self::may_pass(event);
        let sentence = if node.is_empty() {
            say!(
                "{name} のディスクを、ストレージがつなげません。",
                "The storage does not attach the disk of {name}."
            )
        } else {
            say!(
                "{name} のディスクを、ストレージが {node} につなげません。",
                "The storage does not attach the disk of {name} to {node}."
            )
        };
        let answer = Answer::new(
            object(Kind::Pod, &pod.meta.name),
            if open { Ends::Unknown } else { Ends::Never },
            Cause::AttachFailed,
            sentence,
        );
        let answer = answer.because(
            say!("ドライバーの返事: {error}", "The driver says: {error}"),
            &[object(Kind::Pv, volume)],
            &[event.lines],
        );
        if open {
            answer
                .outlook(say!(
                    "何度も試されるので、ストレージが応えれば自分で終わります。",
                    "It is tried again and again, and ends by itself if the storage answers."
                ))
                .ask(
                    "kubectl describe volumeattachment".into(),
                    say!("つなげない理由", "why it is not attached"),
                )
        } else {
            answer
                .outlook(say!(
                    "何度も試されますが、原因が直るまで終わりません。",
                    "It is tried again and again, but does not end until the cause is repaired."
                ))
                .way(
                    say!(
                        "ストレージ側の原因を直す。次の試みは自分で始まります。",
                        "Repair the cause at the storage. The next try comes by itself."
                    ),
                    &[],
                    Some([0, 300]),
                    None,
                )
        }
    }

    fn mount_failed(&self, pod: &'s Pod, event: &'s Event) -> Answer {
        let name = self.name(pod);
        let node = text(&pod.node).unwrap_or_default();
        let error = event.message.error();
        let open = Self::may_pass(event);
        let on = |answer: Answer| match node {
            "" => answer,
            node => answer.because(
                say!("{name} は {node} にあります。", "{name} is on {node}."),
                &[object(Kind::Node, node)],
                &[lines(&pod.node)],
            ),
        };
        let sentence =
            say!("{name} のボリュームをマウントできません。", "A volume of {name} cannot be mounted.");
        let answer = Answer::new(
            object(Kind::Pod, &pod.meta.name),
            if open { Ends::Unknown } else { Ends::Never },
            Cause::MountFailed,
            sentence,
        );
        let answer =
            on(answer).because(say!("ノードの返事: {error}", "The node says: {error}"), &[], &[event.lines]);
        if open {
            return answer
                .outlook(say!(
                    "何度も試されるので、相手が応えれば自分で終わります。",
                    "It is tried again and again, and ends by itself if the other side answers."
                ))
                .ask(
                    format!("kubectl describe pod {name}{}", namespace(pod)),
                    say!("まだ失敗しているか", "whether it still fails"),
                );
        }
        let answer = answer.outlook(say!(
            "何度も試されますが、原因が直るまで終わりません。",
            "It is tried again and again, but does not end until the cause is repaired."
        ));
        let repair = match (event.message.fault, event.message.get("path")) {
            (Fault::PathMissing, Some(path)) => say!(
                "ノードに {path} を作るか、Pod の hostPath を直す。",
                "Create {path} on the node, or correct the pod's hostPath."
            ),
            _ => say!(
                "上のエラーの原因を直す。次の試みは 2 分以内に自分で始まります。",
                "Repair what the error names. The next try comes by itself within 2 minutes."
            ),
        };
        answer.way(repair, &[], Some([0, 130]), None)
    }

    fn driver_missing(&self, pod: &'s Pod, event: &'s Event) -> Answer {
        let name = self.name(pod);
        let driver = event.message.get("driver").unwrap_or_default().trim_end_matches(['.', ',', ')', '"']);
        let node = event.message.get("node").or(text(&pod.node)).unwrap_or_default();
        let place = if node.is_empty() {
            say!("Pod のノード", "the pod's node")
        } else {
            say!("{node}", "{node}")
        };
        let (ja, en) = (&place.ja, &place.en);
        let sentence = say!(
            "{name} は、{ja} に CSI ドライバー {driver} が現れるのを待っています。",
            "{name} waits for the CSI driver {driver} to appear on {en}."
        );
        let answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::DriverMissing, sentence);
        let ask = if node.is_empty() {
            "kubectl get csinode".to_owned()
        } else {
            format!("kubectl get csinode {node} -o yaml")
        };
        answer
            .because(say!("{ja} の kubelet は {driver} を知りません。", "The kubelet of {en} does not know {driver}."), &[], &[event.lines])
            .way(
                say!("ドライバーの DaemonSet の Pod を {ja} で動かす(テイント、nodeSelector、Pod のログを見る)。", "Get the driver's DaemonSet pod to run on {en}: look at taints, its node selector, its log."),
                &[],
                Some([0, 300]),
                None,
            )
            .ask(ask, say!("ノードに登録されているドライバー", "which drivers the node has"))
    }

    /// The machine takes no more disks, and the scheduler did not know.
    fn machine_full(&self, pod: &'s Pod, event: &'s Event) -> Answer {
        let name = self.name(pod);
        let node = text(&pod.node).unwrap_or_default();
        let space = namespace(pod);
        let place =
            if node.is_empty() { say!("このノード", "this node") } else { say!("{node}", "{node}") };
        let (ja, en) = (&place.ja, &place.en);
        let error = event.message.error();
        let sentence = say!(
            "{name} のディスクは {ja} につながりません。これ以上ディスクを持てないためです。",
            "The disk of {name} cannot be attached to {en}, which takes no more disks."
        );
        let answer =
            Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::TooManyVolumes, sentence)
                .because(
                    say!("クラウドの返事: {error}", "The cloud says: {error}"),
                    &[object(Kind::Node, node)],
                    &[event.lines],
                );
        if node.is_empty() || pod.meta.name.is_empty() {
            return answer.ask(
                "kubectl get volumeattachments".into(),
                say!("どのノードが満杯か", "which node is full"),
            );
        }
        answer.way(
            say!(
                "{node} を閉じてから Pod を作り直し、別のノードに置く。",
                "Close {node} for new pods and make the pod anew, so that it lands elsewhere."
            ),
            &[
                format!("kubectl cordon {node}"),
                format!("kubectl delete pod {name}{space}"),
                format!("kubectl uncordon {node}"),
            ],
            Some([5, 30 + self.moving()]),
            Some(say!(
                "コントローラーのない Pod は、自分で作り直す必要があります。",
                "A pod without a controller has to be created again by hand."
            )),
        )
    }

    /// The volume cannot be had on the pod's node.
    fn not_there(&self, pod: &'s Pod, at: crate::Lines) -> Answer {
        let name = self.name(pod);
        let node = text(&pod.node).unwrap_or_default();
        let place =
            if node.is_empty() { say!("このノード", "its node") } else { say!("{node}", "{node}") };
        let (ja, en) = (&place.ja, &place.en);
        let sentence = say!(
            "{name} のディスクは、{ja} からは使えない場所にあります。",
            "The disk of {name} is in a place that {en} cannot reach."
        );
        Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::ZoneConflict, sentence)
            .because(
                say!(
                    "{name} は、ディスクのゾーンやノードの外に置かれました。",
                    "{name} was placed outside the zone or node of its disk."
                ),
                &[object(Kind::Node, node)],
                &[at],
            )
            .way(
                say!(
                    "nodeName を使わず、スケジューラーに場所を選ばせて、Pod を作り直す。",
                    "Make the pod anew and let the scheduler choose its node (no nodeName)."
                ),
                &[format!("kubectl delete pod {name}{}", namespace(pod))],
                Some([5, 60]),
                None,
            )
            .ask(
                "kubectl describe pv".into(),
                say!(
                    "ディスクがどのノードかゾーンのものか(Node Affinity)",
                    "to which node or zone the disk belongs (Node Affinity)"
                ),
            )
    }

    /// The record that ties the volume to the node never goes.
    fn attachment_deleted(&self, pod: &'s Pod, event: &'s Event) -> Answer {
        let name = self.name(pod);
        let volume = event.message.get("volume").unwrap_or_default();
        let lasts = event.first.ago.is_none_or(|ago| ago > LONG);
        let sentence = say!(
            "{name} は、切り離しが終わらないディスク {volume} を待っています。",
            "{name} waits for its disk {volume}, whose detach does not finish."
        );
        let ends = if lasts { Ends::Never } else { Ends::Unknown };
        Answer::new(object(Kind::Pod, &pod.meta.name), ends, Cause::DetachFailed, sentence)
            .because(
                say!("VolumeAttachment は削除中のまま残っています。消えるまで、つなぎ直せません。", "Its VolumeAttachment is stuck in deletion. Until it is gone, the disk cannot be attached anew."),
                &[object(Kind::Pv, volume)],
                &[event.lines],
            )
            .way(say!("ドライバーの attacher が動いているか、切り離しのエラーが何かを見て直す。", "See whether the driver's attacher runs and why the detach fails, and repair that."), &[], Some([0, 300]), None)
            .ask("kubectl describe volumeattachment".into(), say!("切り離しのエラー(Detach Error)", "the error of the detach"))
    }

    /// No event tells of a failure.
    fn quiet(&self, pod: &'s Pod) -> Answer {
        let name = self.name(pod);
        let here = text(&pod.node).unwrap_or_default();
        let of = object(Kind::Pod, &pod.meta.name);
        let claims = self.wanted(pod);
        // Only the scheduler chooses a place for a claim, and this pod did not pass it.
        let scheduled = self.newest(pod, |event| event.message.what == What::Scheduled);
        let unbound = claims.iter().find(|claim| text(&claim.status) == Some("Pending"));
        if let (Some(claim), None) = (unbound, scheduled) {
            return self.node_named(pod, claim);
        }
        if let (Some(event), None) = (
            self.newest(pod, |event| event.message.what == What::ChangingOwner),
            self.newest(pod, |event| event.message.what == What::Started),
        ) {
            let sentence = say!(
                "{name} のボリュームでは、すべてのファイルの所有者を変えているところです。",
                "On a volume of {name}, every file is being given a new owner."
            );
            return Answer::new(of, Ends::Itself, Cause::SlowButNormal, sentence)
                .outlook(say!(
                    "ファイルの数だけ時間がかかり、自分で終わります。",
                    "It takes as long as there are files, and ends by itself."
                ))
                .because(
                    say!(
                        "fsGroup があるので、マウントのたびに変えています。",
                        "The pod has an fsGroup, so this happens at each mount."
                    ),
                    &[],
                    &[event.lines],
                )
                .way(
                    say!(
                        "次から速くするには、fsGroupChangePolicy を OnRootMismatch にする。",
                        "To have it fast next time, set fsGroupChangePolicy to OnRootMismatch."
                    ),
                    &[],
                    None,
                    None,
                );
        }
        let outside = |volume: &&Volume| {
            let node = self.seen.nodes.get("", here).filter(|node| !node.labels.is_empty());
            node.is_some_and(|node| !reaches(volume, node))
        };
        let volumes = claims.iter().filter_map(|claim| self.seen.volumes.get("", text(&claim.volume)?));
        if let Some(volume) = volumes.into_iter().find(outside) {
            return self.not_there(pod, lines(&volume.places));
        }
        let mut here_too = None;
        for volume in claims.iter().filter_map(|claim| text(&claim.volume)) {
            let all = self.index.attachments(volume);
            let mine = all.iter().find(|one| text(&one.node) == Some(here));
            let other = all.iter().find(|one| {
                text(&one.node) != Some(here) && one.attached.as_ref().is_some_and(|attached| attached.value)
            });
            here_too = here_too.or(mine);
            let shared = self.seen.volumes.get("", volume).is_some_and(|one| many_nodes(&one.modes));
            if mine.is_none() && other.is_some() && !shared && !here.is_empty() {
                return self.held(pod, Some(volume), None);
            }
        }
        if let Some((one, error)) = here_too.and_then(|one| Some((one, one.attach_error.as_ref()?))) {
            let error_text = rpc_description(&error.value);
            let sentence = say!(
                "{name} のディスクを、ストレージが {here} につなげません。",
                "The storage does not attach the disk of {name} to {here}."
            );
            return Answer::new(of, Ends::Never, Cause::AttachFailed, sentence).because(
                say!("ドライバーの返事: {error_text}", "The driver says: {error_text}"),
                &[object(Kind::VolumeAttachment, &one.meta.name)],
                &[(error.line, error.line)],
            );
        }
        let since = scheduled.and_then(|event| event.last.most()).or(pod.meta.made.most());
        let timeout = self.newest(pod, |event| event.message.what == What::MountTimeout);
        let attaching = here_too.filter(|one| one.attached.as_ref().is_some_and(|attached| !attached.value));
        // The kubelet waits two minutes for the volumes and then says so.
        let patience = if attaching.is_some() { 120 } else { 60 };
        // That nothing tells of a failure counts only where it would stand.
        let told = self.seen.all_events_of(Kind::Pod, &pod.meta.name);
        // Without the scheduler nobody has checked that the node can reach the volumes.
        let checked =
            scheduled.is_some() || self.seen.nodes.get("", here).is_some_and(|node| !node.labels.is_empty());
        let young = told && checked && timeout.is_none() && since.is_some_and(|since| since < patience);
        let at = attaching.map_or(self.seen_at(pod), |one| lines(&one.attached));
        if young {
            let sentence = match attaching {
                Some(_) => say!(
                    "{name} のディスクは {here} につながれているところです。",
                    "The disk of {name} is being attached to {here}."
                ),
                None => say!("{name} は起動しているところです。", "{name} is starting."),
            };
            return Answer::new(of, Ends::Itself, Cause::SlowButNormal, sentence)
                .within(0, patience)
                .because(say!("失敗を伝えるものはありません。", "Nothing tells of a failure."), &[], &[at]);
        }
        let fresh = timeout.is_none() && since.is_some_and(|since| since < patience);
        // The Multi-Attach event is told once, and is gone after an hour.
        let exclusive = matches!(claims[..], [claim] if text(&claim.modes) == Some("RWO"));
        let unattached = !self.seen.lists(Kind::VolumeAttachment)
            && here_too.is_none()
            && self.newest(pod, |event| event.message.what == What::Attached).is_none();
        if exclusive
            && unattached
            && told
            && !fresh
            && !here.is_empty()
            && self.other_user(pod, here).is_some()
        {
            return self.held(pod, None, None);
        }
        let sentence = if fresh {
            say!(
                "{name} は置かれたばかりで、ここまでに失敗はありません。",
                "{name} got its node only just now, and nothing has failed so far."
            )
        } else if timeout.is_none() {
            say!(
                "{name} は起動していません。ボリュームのせいかどうかは、ここにはありません。",
                "{name} has not started. This does not say whether its volumes are the reason."
            )
        } else {
            say!(
                "{name} はボリュームを待っています。理由はここにはありません。",
                "{name} waits for its volumes. This does not say why."
            )
        };
        let answer = Answer::new(of, Ends::Unknown, Cause::Unknown, sentence);
        let answer = match timeout {
            Some(event) => answer.because(
                say!(
                    "kubelet はボリュームを待ちくたびれて、やり直しています。",
                    "The kubelet gave up waiting for them and begins again."
                ),
                &[],
                &[event.lines],
            ),
            None => answer.because(
                say!("{name} はまだ起動していません。", "{name} has not started yet."),
                &[],
                &[at],
            ),
        };
        answer
            .ask(
                format!("kubectl describe pod {name}{}", namespace(pod)),
                say!("最後のイベント", "its latest events"),
            )
            .ask(
                "kubectl get volumeattachments".into(),
                say!("ディスクがどこにつながっているか", "where its disk is attached"),
            )
    }
}
