//! A claim that has no volume, does not grow, or does not go.

use super::pod::Life;
use super::{Judge, claim_name, lines, namespace, object};
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::What;
use crate::situation::{Claim, Event, Kind, Pod, text};
use tsunagu_model::cluster::Quantity;

/// How long a provisioner may take until it says that it has begun.
pub(super) const SILENT: u64 = 20;
/// How long making a volume may take before anybody doubts it.
pub(super) const MAKING: u64 = 120;
/// How long after its last word on a claim the binder is done with it.
const MADE: u64 = 45;
/// Of an event that came 25 times only one in five minutes is written (client-go `EventCorrelator`).
const SPARING: u64 = 330;
/// How long the same fault lasts until nobody calls it passing.
pub(super) const LONG: u64 = 600;

impl<'s> Judge<'s> {
    /// Whether a claim has its volume.
    pub(super) fn bound(&self, claim: &Claim) -> bool {
        match text(&claim.status) {
            Some(status) => status == "Bound",
            None => {
                use What::{
                    ClassMissing, NoClass, Provisioned, ProvisioningFailed, ResizeFailed, ResizeOnNode,
                    Resized, Resizing, VolumeTaken, VolumeUnfit,
                };
                let last = self.newest_of(claim, |event| {
                    matches!(
                        event.message.what,
                        ClassMissing
                            | NoClass
                            | Provisioned
                            | ProvisioningFailed
                            | ResizeFailed
                            | ResizeOnNode
                            | Resized
                            | Resizing
                            | VolumeTaken
                            | VolumeUnfit
                    )
                });
                last.is_some_and(|event| {
                    matches!(
                        event.message.what,
                        Provisioned | ResizeFailed | ResizeOnNode | Resized | Resizing
                    )
                })
            }
        }
    }

    pub(super) fn claim(&self, claim: &'s Claim) -> Option<Answer> {
        if let Some(event) = self.newest_of(claim, |event| event.message.what == What::ResizeRefused) {
            let name = claim_name(claim);
            let sentence = say!(
                "PVC {name} の大きさの変更は断られました。何も変わっておらず、何も待っていません。",
                "The change of size of the claim {name} was refused. Nothing was changed, and nothing waits."
            );
            let class = text(&claim.class).unwrap_or_default();
            let about = if class.is_empty() { vec![] } else { vec![object(Kind::StorageClass, class)] };
            return Some(
                Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Healthy, Cause::Resize, sentence)
                    .because(say!("大きくできるのは、Bound で、クラスが拡張を許す PVC だけです。小さくはできません。", "Only a bound claim whose class allows expansion can grow. None can shrink."), &about, &[event.lines])
                    .way(say!("クラスに allowVolumeExpansion: true を付ける(ドライバーが拡張できるとき)。", "Set allowVolumeExpansion: true on the class, if its driver can grow volumes."), &["kubectl get storageclass".into()], None, None),
            );
        }
        let lost = self.newest_of(claim, |event| event.message.what == What::ClaimLost);
        match text(&claim.status) {
            Some("Terminating") => Some(self.claim_ending(claim)),
            Some("Lost") => Some(self.claim_lost(claim, lost)),
            Some("Bound") => self.growing(claim),
            None if lost.is_some() => Some(self.claim_lost(claim, lost)),
            None if self.bound(claim) || claim.meta.deleted.is_some() => self.growing(claim),
            _ => self.pending(claim),
        }
    }

    /// The pods that mount a claim.
    pub(super) fn users_of(&self, claim: &'s Claim) -> Vec<&'s Pod> {
        self.index.users(&claim.meta.namespace, &claim.meta.name).collect()
    }

    fn claim_ending(&self, claim: &'s Claim) -> Answer {
        let name = claim_name(claim);
        let space = namespace(claim);
        let at = if claim.meta.deleted.is_some() { lines(&claim.meta.deleted) } else { lines(&claim.status) };
        let of = object(Kind::Pvc, &claim.meta.name);
        let named = claim.used_by.as_ref().filter(|users| !users.value.is_empty());
        let users = self.users_of(claim);
        let names: Vec<&str> = match named {
            Some(named) => named.value.iter().map(String::as_str).collect(),
            None => users.iter().map(|pod| self.name(pod)).collect(),
        };
        if names.is_empty() {
            let others = claim.meta.finalizers.iter().flat_map(|all| &all.value);
            let other: Vec<&str> =
                others.map(String::as_str).filter(|one| *one != "kubernetes.io/pvc-protection").collect();
            if !other.is_empty() {
                let who = other.join(", ");
                let sentence = say!(
                    "PVC {name} の削除は、ファイナライザー {who} を待っています。",
                    "The deletion of the claim {name} waits for its finalizer {who}."
                );
                return Answer::new(of, Ends::Never, Cause::Finalizer, sentence)
                    .because(
                        say!(
                            "ファイナライザーを付けたコントローラーが外すまで消えません。",
                            "It goes only when the controller that set the finalizer removes it."
                        ),
                        &[],
                        &[at, lines(&claim.meta.finalizers)],
                    )
                    .way(
                        say!(
                            "そのコントローラーが動いているか確かめる。",
                            "See whether that controller runs."
                        ),
                        &[],
                        None,
                        None,
                    );
            }
            let sentence = say!(
                "PVC {name} の削除は、それを使う Pod がなくなるのを待っています。",
                "The deletion of the claim {name} waits until no pod uses it."
            );
            return Answer::new(of, Ends::Unknown, Cause::InUseProtection, sentence)
                .because(
                    say!("削除され、まだ残っています。", "It was deleted and is still there."),
                    &[],
                    &[at],
                )
                .ask(
                    format!("kubectl describe pvc {name}{space}"),
                    say!("誰が使っているか(Used By)", "who uses it (Used By)"),
                );
        }
        let first = names[0];
        let all = names.join(", ");
        let done = users.iter().find(|pod| self.life(pod) == Life::Over);
        let sentence = say!(
            "PVC {name} の削除は、それを使う {all} がなくなるのを待っています。",
            "The deletion of the claim {name} waits for {all}, which uses it."
        );
        let where_named = named.map_or_else(
            || users.first().map_or((0, 0), |pod| self.seen_at(pod)),
            |named| (named.line, named.line),
        );
        let objects: Vec<String> = names.iter().map(|name| object(Kind::Pod, name)).collect();
        let answer = Answer::new(of, Ends::Never, Cause::InUseProtection, sentence)
            .because(
                say!(
                    "{name} は削除されましたが、使われている間は残ります。",
                    "{name} was deleted, but stays while it is used."
                ),
                &[],
                &[at],
            )
            .because(say!("使っているのは {all} です。", "It is used by {all}."), &objects, &[where_named]);
        let answer = match done {
            Some(pod) => {
                let done = self.name(pod);
                answer.because(
                    say!(
                        "{done} はもう終わっていますが、終わった Pod も数えられます。",
                        "{done} has ended, but an ended pod still counts."
                    ),
                    &[],
                    &[self.seen_at(pod)],
                )
            }
            None => answer,
        };
        answer.way(
            say!("{first} を削除する。", "Delete {first}."),
            &names.iter().take(5).map(|name| format!("kubectl delete pod {name}{space}")).collect::<Vec<_>>(),
            Some([0, 30 + self.letting_go()]),
            Some(say!(
                "PVC も消え、クラスが Delete ならディスクの中身も失われます。動いている Pod の代わりは、この PVC では起動しません。",
                "The claim goes as well, and with reclaim policy Delete all that is on the disk. A pod made in its place will not start with this claim."
            )),
        )
    }

    fn claim_lost(&self, claim: &'s Claim, event: Option<&Event>) -> Answer {
        let name = claim_name(claim);
        let volume = text(&claim.volume).unwrap_or_default();
        let at = event.map_or(lines(&claim.status), |event| event.lines);
        let sentence = say!(
            "PVC {name} のボリューム {volume} がなくなっています。",
            "The volume {volume} of the claim {name} is gone."
        );
        Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Never, Cause::ClaimLost, sentence)
            .because(
                say!(
                    "{name} は Lost です。今の Pod は動き続けても、次の Pod は起動しません。",
                    "{name} is Lost. Pods that run may go on, but no new one will start."
                ),
                &[object(Kind::Pv, volume)],
                &[at],
            )
            .way(
                say!(
                    "ディスクが残っていれば、同じ名前の PV を作り直す。",
                    "If the disk still exists, make a PersistentVolume with the same name for it."
                ),
                &[],
                Some([0, 60]),
                None,
            )
            .way(
                say!(
                    "なければ PVC を作り直して、バックアップから戻す。",
                    "If not, make the claim anew and restore a backup."
                ),
                &[],
                None,
                Some(say!("ディスクにあったデータは失われています。", "What was on the disk is lost.")),
            )
    }

    /// A claim without a volume.
    fn pending(&self, claim: &'s Claim) -> Option<Answer> {
        let name = claim_name(claim);
        let newest = |what: What| self.newest_of(claim, |event| event.message.what == what);
        if let Some(answer) = self.named_volume(claim) {
            return Some(answer);
        }
        let class = text(&claim.class);
        let class_missing = newest(What::ClassMissing);
        let no_class = newest(What::NoClass);
        let made = self.made_by_hand(claim);
        if let Some(answer) = made.filter(|_| {
            class_missing.is_some() || no_class.is_some() || !self.dynamic(claim) || class == Some("")
        }) {
            return Some(answer);
        }
        if let Some(event) = class_missing {
            let class = event.message.get("class").unwrap_or_default();
            return Some(self.unless_by_hand(claim, self.no_such_class(claim, class, event.lines)));
        }
        if let Some(event) = no_class {
            return Some(self.unless_by_hand(claim, self.without_class(claim, event.lines)));
        }
        let failed = newest(What::ProvisioningFailed);
        if let Some(event) = failed {
            return Some(self.provisioning_failed(claim, event));
        }
        let asked = newest(What::ProvisionerAsked);
        let begun = newest(What::Provisioning);
        // The binder says every 15 s that it waits: when it stopped, the volume has come.
        let waits = text(&claim.status).is_some()
            || asked.or(begun).is_some_and(|event| {
                event
                    .last
                    .ago
                    .is_none_or(|ago| ago < MADE || (ago < SPARING && event.first.ago > Some(ago + 60)))
            });
        if (asked.is_some() || begun.is_some()) && waits {
            return Some(self.provisioning(claim, asked, begun));
        }
        if asked.is_some() && text(&claim.status).is_none() {
            return None;
        }
        if let Some(answer) = self.waits_for_pod(claim) {
            return Some(answer);
        }
        // No event tells: the lists may.
        let at = lines(&claim.class);
        match class {
            Some("")
                if self.seen.lists(Kind::StorageClass)
                    && !self.seen.classes.iter().any(|class| class.default == Some(true)) =>
            {
                return Some(self.without_class(claim, at));
            }
            Some(class)
                if !class.is_empty()
                    && self.seen.lists(Kind::StorageClass)
                    && self.seen.classes.get("", class).is_none() =>
            {
                return Some(self.no_such_class(claim, class, at));
            }
            _ => {}
        }
        let sentence = say!(
            "PVC {name} にはまだボリュームがありません。理由はここにはありません。",
            "The claim {name} has no volume yet. This does not say why."
        );
        Some(
            Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Unknown, Cause::Unknown, sentence)
                .because(say!("状態は Pending です。", "It is Pending."), &[], &[lines(&claim.status)])
                .ask(
                    format!("kubectl describe pvc {name}{}", namespace(claim)),
                    say!("最後のイベント", "its latest events"),
                ),
        )
    }

    /// The binder complains of the class also when a volume made by hand does not fit. And a list of
    /// events keeps that for an hour after one has come that does.
    fn unless_by_hand(&self, claim: &Claim, mut answer: Answer) -> Answer {
        if claim.status.is_none()
            && !claim.meta.name.is_empty()
            && self.newest_of(claim, |event| event.last.ago.is_some() && event.first == event.last).is_some()
        {
            answer.ends = Ends::Unknown;
            answer.outlook = say!(
                "合うボリュームが手で作られていないかぎり、終わりません。",
                "This does not end unless a volume that fits is made by hand."
            );
        } else if self.seen.lists(Kind::Pv) {
            return answer;
        }
        answer.ask(
            format!("kubectl get pvc,pv{} -o yaml", namespace(claim)),
            say!(
                "この PVC のために手で作られたボリュームがあるか、なぜ合わないか",
                "whether a volume was made by hand for it, and why that does not fit"
            ),
        )
    }

    /// Whether a provisioner is to make its volume.
    fn dynamic(&self, claim: &Claim) -> bool {
        let by_hand = |provisioner: &str| provisioner.ends_with("no-provisioner");
        let class = text(&claim.class).and_then(|class| self.seen.classes.get("", class));
        match class.and_then(|class| text(&class.provisioner)) {
            Some(provisioner) => !by_hand(provisioner),
            None => {
                text(&claim.provisioner).is_some_and(|provisioner| !by_hand(provisioner))
                    || !self
                        .events(Kind::Pvc, &claim.meta.namespace, &claim.meta.name)
                        .any(|event| matches!(event.message.what, What::ClassMissing | What::NoClass))
            }
        }
    }
}

/// Whether one quantity is larger than another; what is no quantity is not.
pub(super) fn larger(one: &str, other: &str) -> bool {
    match (Quantity::parse(one), Quantity::parse(other)) {
        (Ok(one), Ok(other)) => one > other,
        _ => false,
    }
}
