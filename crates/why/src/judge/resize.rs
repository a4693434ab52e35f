//! A claim that asks for more than it has.

use super::claim::larger;
use super::pod::Life;
use super::{Judge, claim_name, namespace, object};
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::{What, rpc_description};
use crate::situation::{Claim, Event, Kind, Node, Pod, text};

impl<'s> Judge<'s> {
    /// A bound claim that asks for more than it has.
    pub(super) fn growing(&self, claim: &'s Claim) -> Option<Answer> {
        let name = claim_name(claim);
        let space = namespace(claim);
        let of = object(Kind::Pvc, &claim.meta.name);
        let done = self.newest_of(claim, |event| event.message.what == What::Resized);
        let newer = |event: &&Event| done.is_none_or(|done| super::older(done, event));
        let failed = self.newest_of(claim, |event| event.message.what == What::ResizeFailed).filter(newer);
        let on_node = self.newest_of(claim, |event| event.message.what == What::ResizeOnNode).filter(newer);
        let pending = claim.conditions.iter().find(|one| one.value.contains("FileSystemResizePending"));
        let volume = text(&claim.volume).and_then(|volume| self.seen.volumes.get("", volume));
        let has = text(&claim.capacity).unwrap_or_default();
        let wants = claim.request.as_ref().or_else(|| {
            volume?
                .capacity
                .as_ref()
                .filter(|_| volume.is_some_and(|volume| volume.provisioned != Some(false)))
        });
        let small = wants.filter(|wants| larger(&wants.value, has));
        let refused = claim.conditions.iter().find(|one| one.value.contains("ResizeError"));
        let refused = refused.map(|one| (rpc_description(&one.value), (one.line, one.line)));
        if let Some((error, at)) = failed.map(|event| (event.message.error(), event.lines)).or(refused) {
            let sentence = say!("PVC {name} を大きくできません。", "The claim {name} cannot grow.");
            return Some(
                Answer::new(of, Ends::Never, Cause::Resize, sentence)
                    .because(say!("ドライバーの返事: {error}", "The driver says: {error}"), &[], &[at])
                    .way(
                        say!(
                            "使用中に大きくできないドライバーなら、Pod を止めてから待つ。",
                            "If the driver grows only what is not in use, stop the pods that use it and wait."
                        ),
                        &[],
                        Some([0, 300]),
                        Some(say!("その間、サービスは止まります。", "The service is down meanwhile.")),
                    ),
            );
        }
        if pending.is_none() && on_node.is_none() && small.is_none() {
            return None;
        }
        let users: Vec<&Pod> = self
            .users_of(claim)
            .into_iter()
            .filter(|pod| !matches!(self.life(pod), Life::Over | Life::Stopped))
            .collect();
        // A node says which volumes it uses: when none uses this one, no pod does.
        let handle = volume.and_then(|volume| text(&volume.handle));
        let uses = |handle: &str, node: &Node| {
            node.in_use
                .as_ref()
                .is_none_or(|all| all.iter().any(|one| one.value.ends_with(&format!("^{handle}"))))
        };
        let idle = handle.is_some_and(|handle| {
            !self.seen.nodes.is_empty() && !self.seen.nodes.iter().any(|node| uses(handle, node))
        });
        let unused = users.is_empty() && idle
            || claim
                .used_by
                .as_ref()
                .map_or(users.is_empty() && self.seen.lists(Kind::Pod), |used| used.value.is_empty());
        let at = pending
            .map(|one| (one.line, one.line))
            .or(on_node.map(|event| event.lines))
            .or(small.map(|one| (one.line, one.line)))
            .unwrap_or_default();
        let grown = volume.and_then(|volume| text(&volume.capacity)).is_some_and(|size| larger(size, has));
        if unused && (pending.is_some() || on_node.is_some() || grown) {
            let sentence = say!(
                "PVC {name} のファイルシステムは、Pod がマウントするまで大きくなりません。",
                "The file system of the claim {name} grows only when a pod mounts it."
            );
            return Some(
                Answer::new(of, Ends::Never, Cause::Resize, sentence)
                    .outlook(say!(
                        "{name} を使う Pod が起動すれば、すぐ終わります。",
                        "It ends as soon as a pod with {name} starts."
                    ))
                    .because(
                        say!(
                            "ディスクはもう大きくなっています。残りはノードの仕事です。",
                            "The disk has grown already. The rest is done on a node."
                        ),
                        &[],
                        &[at],
                    )
                    .way(
                        say!("{name} を使う Pod を起動する。", "Start a pod that uses {name}."),
                        &[],
                        Some([1, 60]),
                        None,
                    ),
            );
        }
        let (ends, outlook) = if users.is_empty() || !self.seen.all_events_of(Kind::Pvc, &claim.meta.name) {
            (Ends::Unknown, false)
        } else {
            (Ends::Itself, true)
        };
        let sentence = say!("PVC {name} は大きくなっているところです。", "The claim {name} is growing.");
        let answer = Answer::new(of, ends, Cause::Resize, sentence);
        let answer = if outlook {
            answer.within(0, 120)
        } else {
            answer.ask(
                format!("kubectl describe pvc {name}{space}"),
                say!("どこまで進んだか", "how far it has got"),
            )
        };
        Some(answer.because(
            say!("求めた大きさにまだなっていません。", "It does not yet have the size it asks for."),
            &[],
            &[at],
        ))
    }
}
