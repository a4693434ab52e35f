//! A volume that does not go, or that stays where it is.

use super::{Judge, lines, object};
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::What;
use crate::situation::{Kind, Volume, many_nodes, text};

impl<'s> Judge<'s> {
    /// A volume for one node that is on two: the controller gives it to the second only after it
    /// has failed to take it from the first.
    fn attached_twice(&self, volume: &'s Volume) -> Option<Answer> {
        let name = &volume.meta.name;
        let modes = text(&volume.modes)?;
        if modes.is_empty() || many_nodes(&volume.modes) {
            return None;
        }
        let attached = self
            .index
            .attachments(name)
            .iter()
            .filter(|one| one.attached.as_ref().is_some_and(|attached| attached.value));
        let attached: Vec<_> = attached.collect();
        let used = |node: &str| self.seen.pods.iter().any(|pod| text(&pod.node) == Some(node));
        let left = attached.iter().find(|one| text(&one.node).is_some_and(|node| !used(node)))?;
        let other = attached.iter().find(|one| text(&one.node) != text(&left.node))?;
        let (old, new) = (text(&left.node).unwrap_or_default(), text(&other.node).unwrap_or_default());
        let sentence = say!(
            "{name} は {new} で使われていますが、{old} からも外れていません。",
            "{name} is used on {new}, but has not been detached from {old} either."
        );
        Some(
            Answer::new(object(Kind::Pv, name), Ends::Never, Cause::DetachFailed, sentence)
                .outlook(say!(
                    "ストレージが外せるようになるまで残ります。",
                    "That stays until the storage can detach it."
                ))
                .because(
                    say!(
                        "ReadWriteOnce のディスクが 2 つのノードにつながっています。",
                        "A ReadWriteOnce disk is attached to two nodes."
                    ),
                    &[object(Kind::Node, old), object(Kind::Node, new)],
                    &[lines(&left.attached), lines(&other.attached)],
                )
                .ask(
                    "kubectl describe volumeattachment".into(),
                    say!("外せない理由(Detach Error)", "why it cannot be detached (Detach Error)"),
                ),
        )
    }

    pub(super) fn volume(&self, volume: &'s Volume) -> Option<Answer> {
        let name = &volume.meta.name;
        let stuck = self.index.attachments(name).iter().find_map(|one| self.left_behind(one));
        if stuck.is_some() {
            return stuck;
        }
        if let Some(answer) = self.attached_twice(volume) {
            return Some(answer);
        }
        if text(&volume.status) != Some("Terminating") {
            let failed =
                self.events(Kind::Pv, "", name).find(|event| event.message.what == What::DeleteFailed)?;
            let node = failed.message.get("node").unwrap_or_default();
            let sentence = say!(
                "{name} は、{node} から外れるまで削除されません。",
                "{name} is not deleted until it is detached from {node}."
            );
            return Some(
                Answer::new(object(Kind::Pv, name), Ends::Unknown, Cause::InUseProtection, sentence)
                    .because(
                        say!("まだノードにつながっています。", "It is still attached to a node."),
                        &[object(Kind::Node, node)],
                        &[failed.lines],
                    )
                    .ask(
                        "kubectl get volumeattachments".into(),
                        say!("どこにつながっているか", "where it is attached"),
                    ),
            );
        }
        let claim = text(&volume.claim).filter(|claim| !claim.is_empty());
        let at = lines(&volume.status);
        match claim {
            Some(claim) => {
                let sentence = say!(
                    "{name} の削除は、PVC {claim} がなくなるのを待っています。",
                    "The deletion of {name} waits for the claim {claim} to go."
                );
                Some(
                    Answer::new(object(Kind::Pv, name), Ends::Never, Cause::InUseProtection, sentence)
                        .because(say!("PVC が使っているボリュームは消えません。動いている Pod はそのまま動きます。", "A volume that a claim uses does not go. Pods that run go on running."), &[], &[at])
                        .because(say!("使っているのは {claim} です。", "It belongs to {claim}."), &[object(Kind::Pvc, claim)], &[lines(&volume.claim)])
                        .way(
                            say!("必要なデータを別の PVC に移してから、{claim} を削除する。", "Move what you need to another claim, then delete {claim}."),
                            &[],
                            None,
                            Some(say!("削除は取り消せません。今の Pod が止まると、このボリュームは二度とつながりません。", "The deletion cannot be taken back. Once the pod stops, this volume is never attached again.")),
                        ),
                )
            }
            None => {
                let finalizers =
                    volume.meta.finalizers.as_ref().map(|all| (all.value.join(", "), (all.line, all.line)));
                let (who, line) = finalizers.unwrap_or_default();
                let sentence =
                    say!("{name} の削除は終わっていません。", "The deletion of {name} has not finished.");
                Some(
                    Answer::new(object(Kind::Pv, name), Ends::Unknown, Cause::Finalizer, sentence)
                        .because(say!("ファイナライザー: {who}", "Its finalizers: {who}"), &[], &[at, line])
                        .ask(format!("kubectl describe pv {name}"), say!("誰が残しているか", "who keeps it")),
                )
            }
        }
    }
}
