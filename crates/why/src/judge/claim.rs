//! A claim that has no volume, does not grow, or does not go.

use super::pod::Life;
use super::{Judge, claim_name, lines, namespace, object};
use crate::Lines;
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::{Fault, What};
use crate::situation::{Claim, Event, Kind, Node, Pod, Volume, text};
use tsunagu_model::cluster::Quantity;

/// How long a provisioner may take until it says that it has begun.
const SILENT: u64 = 20;
/// How long making a volume may take before anybody doubts it.
const MAKING: u64 = 120;
/// How long after its last word on a claim the binder is done with it.
const MADE: u64 = 45;
/// Of an event that came 25 times only one in five minutes is written (client-go `EventCorrelator`).
const SPARING: u64 = 330;
/// How long the same fault lasts until nobody calls it passing.
const LONG: u64 = 600;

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
    fn users_of(&self, claim: &'s Claim) -> Vec<&'s Pod> {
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

    /// A bound claim that asks for more than it has.
    fn growing(&self, claim: &'s Claim) -> Option<Answer> {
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
        let refused =
            refused.map(|one| (one.value.rsplit("desc = ").next().unwrap_or_default(), (one.line, one.line)));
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

    /// The claim names the volume that it wants.
    fn named_volume(&self, claim: &'s Claim) -> Option<Answer> {
        let name = claim_name(claim);
        let taken = self.newest_of(claim, |event| event.message.what == What::VolumeTaken);
        let unfit = self.newest_of(claim, |event| event.message.what == What::VolumeUnfit);
        let wanted = text(&claim.volume).filter(|volume| !volume.is_empty());
        let wanted = wanted.or_else(|| taken.or(unfit).and_then(|event| event.message.get("volume")))?;
        let of = object(Kind::Pvc, &claim.meta.name);
        let volume = self.seen.volumes.get("", wanted);
        if let Some(event) = unfit.filter(|_| taken.is_none()) {
            let reason = event.message.error();
            let (ja, en) = match reason.trim_end_matches('.') {
                "requested PV is too small" => ("小さすぎます", "is too small"),
                "storageClassName does not match" => ("クラスが違います", "has another class"),
                "incompatible volumeMode" => ("volumeMode が違います", "has another volumeMode"),
                "incompatible accessMode" => ("アクセスモードが足りません", "lacks an access mode"),
                other => (other, other),
            };
            let sentence = say!(
                "PVC {name} が求めるボリューム {wanted} は、{ja}。",
                "The volume {wanted}, which the claim {name} names, {en}."
            );
            let answer = Answer::new(of, Ends::Never, Cause::NoMatchingVolume, sentence).because(
                say!("{wanted} は {name} に合いません。", "{wanted} does not fit {name}."),
                &[object(Kind::Pv, wanted)],
                &[event.lines],
            );
            return Some(answer.way(
                say!("PVC を {wanted} に合わせて作り直す。", "Make the claim anew so that it fits {wanted}."),
                &[],
                Some([1, 30]),
                None,
            ));
        }
        let status = volume.and_then(|volume| text(&volume.status));
        let owner = volume.and_then(|volume| text(&volume.claim)).filter(|owner| !owner.is_empty());
        let short = owner.and_then(|owner| owner.rsplit('/').next());
        let other = short.is_some_and(|short| short != claim.meta.name);
        if status == Some("Bound") && other {
            let owner = owner.unwrap_or_default();
            let sentence = say!(
                "PVC {name} が求めるボリューム {wanted} は、{owner} のものです。",
                "The volume {wanted}, which the claim {name} names, belongs to {owner}."
            );
            return Some(
                Answer::new(of, Ends::Never, Cause::NoMatchingVolume, sentence)
                    .because(
                        say!("{wanted} は {owner} に Bound です。", "{wanted} is Bound to {owner}."),
                        &[object(Kind::Pv, wanted), object(Kind::Pvc, owner)],
                        &[volume.map_or((0, 0), |volume| lines(&volume.claim))],
                    )
                    .way(
                        say!(
                            "別のボリュームを求める PVC を作り直す。",
                            "Make the claim anew with another volume."
                        ),
                        &[],
                        Some([1, 30]),
                        None,
                    ),
            );
        }
        if taken.is_none() && status != Some("Released") {
            return None;
        }
        let at = taken.map_or((0, 0), |event| event.lines);
        let sentence = match short {
            Some(owner) if other => say!(
                "PVC {name} が求めるボリューム {wanted} は、もうない PVC {owner} のものとして残っています。",
                "The volume {wanted}, which the claim {name} names, is still kept for the claim {owner}, which is gone."
            ),
            _ => say!(
                "PVC {name} が求めるボリューム {wanted} は、削除された前の PVC のものとして残っています。",
                "The volume {wanted}, which the claim {name} names, is still kept for a claim that was deleted."
            ),
        };
        let answer = Answer::new(of, Ends::Never, Cause::ReleasedPv, sentence).because(
            say!("{wanted} は {name} のものになりません。", "{wanted} is not given to {name}."),
            &[object(Kind::Pv, wanted)],
            &[at],
        );
        let answer = match volume {
            Some(volume) => answer.because(
                say!(
                    "{wanted} は Released です。同じ名前で作り直した PVC も、別のものと見なされます。",
                    "{wanted} is Released. Even a new claim with the old name counts as another one."
                ),
                &[],
                &[lines(&volume.status)],
            ),
            None => answer.ask(
                format!("kubectl get pv {wanted}"),
                say!(
                    "{wanted} が Released か、今も使われているか",
                    "whether {wanted} is Released or still used"
                ),
            ),
        };
        Some(answer.way(
            say!("{wanted} から前の持ち主の印(claimRef)を消す。データはそのままです。", "Remove the mark of the old owner (claimRef) from {wanted}. The data stays."),
            &[format!("kubectl patch pv {wanted} --type=json -p '[{{\"op\":\"remove\",\"path\":\"/spec/claimRef\"}}]'")],
            Some([1, 20]),
            Some(say!("{wanted} が本当に誰にも使われていないときだけ。", "Only if nobody uses {wanted} any more.")),
        ))
    }

    /// Volumes made by hand, none of which fits.
    fn made_by_hand(&self, claim: &'s Claim) -> Option<Answer> {
        let name = claim_name(claim);
        let open = |volume: &&Volume| {
            matches!(text(&volume.status), Some("Available" | "Released"))
                && volume.provisioned != Some(true)
                && !volume.meta.name.starts_with("pvc-")
        };
        let mut unfit = Vec::new();
        for volume in self.seen.volumes.iter().filter(open) {
            let mut faults = misfits(claim, volume);
            if faults.is_empty() {
                // It should have been taken within seconds.
                // Unless it waits for a pod, as is usual for local disks.
                let late = self.waits_for_pod(claim).is_some();
                if late || claim.selector != Some(true) && claim.meta.made.ago.is_none_or(|ago| ago < SILENT)
                {
                    return None;
                }
                faults.push(hidden(claim)?);
            }
            unfit.push((faults.len(), volume, faults));
        }
        let (_, volume, faults) = unfit.into_iter().min_by_key(|(count, ..)| *count)?;
        let other = &volume.meta.name;
        let (ja, en): (Vec<String>, Vec<String>) = faults.into_iter().unzip();
        let (ja, en) = (ja.join("、"), en.join(" and "));
        let sentence = say!(
            "PVC {name} に合うボリュームがありません。いちばん近い {other} は{ja}。",
            "No volume fits the claim {name}. The nearest, {other}, {en}."
        );
        let released = text(&volume.status) == Some("Released");
        let cause = if released { Cause::ReleasedPv } else { Cause::NoMatchingVolume };
        let answer = Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Never, cause, sentence)
            .because(say!("{name} は Pending です。", "{name} is Pending."), &[], &[lines(&claim.status)])
            .because(
                say!("{other} は{ja}。", "{other} {en}."),
                &[object(Kind::Pv, other)],
                &[lines(&volume.status)],
            );
        Some(answer.way(
            say!(
                "{name} に合うボリュームを作るか、{other} に合う PVC を作り直す。",
                "Make a volume that fits {name}, or make the claim anew so that it fits {other}."
            ),
            &[],
            Some([1, 30]),
            None,
        ))
    }

    fn no_such_class(&self, claim: &'s Claim, class: &str, at: Lines) -> Answer {
        let name = claim_name(claim);
        let space = namespace(claim);
        let sentence = say!(
            "PVC {name} のクラス {class} がありません。",
            "The claim {name} names the class {class}, which does not exist."
        );
        let near = self.seen.classes.iter().find(|other| other.default == Some(true)).or(self
            .seen
            .classes
            .iter()
            .next());
        let answer =
            Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Never, Cause::ClassUnknown, sentence)
                .because(
                    say!("StorageClass {class} はありません。", "There is no StorageClass {class}."),
                    &[object(Kind::StorageClass, class)],
                    &[at],
                );
        let others = self
            .seen
            .claims
            .iter()
            .filter(|other| !std::ptr::eq(*other, claim) && text(&other.status) == Some("Pending"));
        let others: Vec<String> = others
            .filter_map(|other| {
                let class = text(&other.class).filter(|class| {
                    !class.is_empty()
                        && self.seen.lists(Kind::StorageClass)
                        && self.seen.classes.get("", class).is_none()
                })?;
                Some(format!("{} ({class})", other.meta.name))
            })
            .take(5)
            .collect();
        let answer = if others.is_empty() {
            answer
        } else {
            let all = others.join(", ");
            answer.because(
                say!("同じ理由で待っている PVC: {all}", "Other claims wait for the same reason: {all}"),
                &[],
                &[],
            )
        };
        let answer = match near {
            Some(other) => {
                let other = &other.meta.name;
                answer.way(
                    say!("PVC を削除し、あるクラス({other} など)で作り直す。クラスは後から変えられません。", "Delete the claim and make it anew with a class that exists, such as {other}. A claim's class cannot be changed."),
                    &[format!("kubectl delete pvc {name}{space}")],
                    Some([5, 60]),
                    None,
                )
            }
            None => answer.way(
                say!("PVC を削除し、あるクラスで作り直す。クラスは後から変えられません。", "Delete the claim and make it anew with a class that exists. A claim's class cannot be changed."),
                &["kubectl get storageclass".into(), format!("kubectl delete pvc {name}{space}")],
                Some([5, 60]),
                None,
            ),
        };
        answer.way(
            say!(
                "{class} という名前の StorageClass を作る。",
                "Create a StorageClass with the name {class}."
            ),
            &[],
            Some([1, 60]),
            None,
        )
    }

    fn without_class(&self, claim: &'s Claim, at: Lines) -> Answer {
        let name = claim_name(claim);
        let sentence = say!(
            "PVC {name} にはクラスがなく、既定のクラスもありません。",
            "The claim {name} names no class, and there is no default class."
        );
        let answer = Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Never, Cause::NoClass, sentence)
            .because(
                say!(
                    "合うボリュームも、それを作るクラスもありません。",
                    "No volume fits, and no class can make one."
                ),
                &[],
                &[at],
            );
        match self.seen.classes.iter().next() {
            Some(class) => {
                let class = &class.meta.name;
                answer.way(
                    say!("{class} を既定のクラスにする。待っている PVC にも付きます。", "Make {class} the default class. Waiting claims get it as well."),
                    &[format!("kubectl annotate storageclass {class} storageclass.kubernetes.io/is-default-class=true")],
                    Some([1, 45]),
                    Some(say!("これからクラスなしで作られる PVC もすべて {class} になります。", "All later claims without a class get {class}, too.")),
                )
            }
            None => answer
                .way(
                    say!(
                        "クラスを 1 つ既定にするか、クラスを書いて PVC を作り直す。",
                        "Make one class the default, or make the claim anew with a class."
                    ),
                    &["kubectl get storageclass".into()],
                    Some([1, 60]),
                    None,
                )
                .ask(
                    "kubectl get storageclass".into(),
                    say!("どんなクラスがあるか", "which classes there are"),
                ),
        }
    }

    fn provisioning_failed(&self, claim: &'s Claim, event: &'s Event) -> Answer {
        let name = claim_name(claim);
        let error = event.message.error();
        let passing = event.message.cut_off()
            || matches!(event.message.fault, Fault::Passing | Fault::Silent | Fault::Busy)
                && event.first.ago.is_none_or(|ago| ago < LONG);
        let sentence = say!(
            "ストレージが PVC {name} のボリュームを作れません。",
            "The storage cannot make the volume for the claim {name}."
        );
        let ends = if passing { Ends::Unknown } else { Ends::Never };
        let class = event.message.get("class").or(text(&claim.class)).unwrap_or_default();
        let answer =
            Answer::new(object(Kind::Pvc, &claim.meta.name), ends, Cause::ProvisioningFailed, sentence);
        let about = if class.is_empty() { vec![] } else { vec![object(Kind::StorageClass, class)] };
        let answer = answer.because(
            say!("ドライバーの返事: {error}", "The driver says: {error}"),
            &about,
            &[event.lines],
        );
        if passing {
            return answer
                .outlook(say!(
                    "何度も試されるので、ストレージが応えれば自分で終わります。",
                    "It is tried again and again, and ends by itself if the storage answers."
                ))
                .ask(
                    format!("kubectl describe pvc {name}{}", namespace(claim)),
                    say!("まだ失敗しているか", "whether it still fails"),
                );
        }
        let answer = answer.outlook(say!(
            "5 分以内の間隔で試されますが、原因が直るまで終わりません。",
            "It is tried again at least every 5 minutes, but does not end until the cause is repaired."
        ));
        let repair = match event.message.fault {
            Fault::Full => say!(
                "空きを作る: 使っていないボリューム(Released)を消すか、上限を上げる。",
                "Make room: delete volumes that nobody needs (status Released), or raise the limit."
            ),
            _ => say!(
                "上のエラーの原因を直す。次の試みは自分で始まります。",
                "Repair what the error names. The next try comes by itself."
            ),
        };
        answer.way(repair, &[], Some([0, 300]), None)
    }

    /// A provisioner was asked, or has begun.
    fn provisioning(&self, claim: &'s Claim, asked: Option<&'s Event>, begun: Option<&'s Event>) -> Answer {
        let name = claim_name(claim);
        let of = object(Kind::Pvc, &claim.meta.name);
        // The scheduler tells of a claim without a volume, too.
        let unbound = self.seen.events.iter().filter(|event| {
            claim.meta.made.ago.is_none()
                && event.message.what == What::Unschedulable
                && event.message.text.contains("unbound")
        });
        let lasts = unbound.filter_map(|event| event.first.ago).max().max(claim.meta.made.ago);
        let age = |event: &Event| {
            self.events(Kind::Pvc, &claim.meta.namespace, &claim.meta.name)
                .filter_map(|event| event.first.ago)
                .max()
                .max(event.last.ago)
                .max(lasts)
        };
        match (begun, asked) {
            (Some(begun), _) => {
                let since = age(begun).or(claim.meta.made.ago);
                let sentence = say!(
                    "PVC {name} のボリュームは、作られているところです。",
                    "The volume for the claim {name} is being made."
                );
                let told = self.seen.all_events_of(Kind::Pvc, &claim.meta.name);
                let slow = !told || since.is_none_or(|since| since > MAKING);
                let answer = Answer::new(
                    of,
                    if slow { Ends::Unknown } else { Ends::Itself },
                    Cause::SlowButNormal,
                    sentence,
                );
                let answer = if slow {
                    answer.ask(
                        format!("kubectl describe pvc {name}{}", namespace(claim)),
                        say!("作り終わったか、失敗したか", "whether it was made or failed"),
                    )
                } else {
                    answer.within(0, MAKING)
                };
                answer.because(
                    say!(
                        "プロビジョナーが始めていて、失敗は伝えられていません。",
                        "The provisioner has begun, and nothing tells of a failure."
                    ),
                    &[],
                    &[begun.lines],
                )
            }
            (None, Some(asked)) => {
                let who = asked.message.get("provisioner").unwrap_or_default();
                let since = age(asked).or(claim.meta.made.ago);
                // Its provisioner's first event comes at once, if it comes and was not cut off.
                let told = self.seen.all_events_of(Kind::Pvc, &claim.meta.name)
                    || asked.last.ago.is_none()
                    || asked.first.ago > Some(60 + asked.last.ago.unwrap_or_default());
                let young = claim.meta.made.most().is_some_and(|made| made < SILENT);
                // A row that names its object has had an age in front.
                let beheaded = since.is_none() && claim.status.is_none() && !asked.name.is_empty();
                match since {
                    _ if beheaded || since.is_some_and(|since| !told || (since < SILENT && !young)) => {
                        let sentence = say!(
                            "PVC {name} は、{who} がボリュームを作るのを待っています。",
                            "The claim {name} waits for {who} to make its volume."
                        );
                        Answer::new(of, Ends::Unknown, Cause::ProvisionerSilent, sentence)
                            .outlook(say!(
                                "{who} が動いていれば、すぐに終わります。",
                                "It ends soon if {who} runs."
                            ))
                            .because(
                                say!(
                                    "{who} からのイベントはまだありません。",
                                    "There is no event of {who} yet."
                                ),
                                &[],
                                &[asked.lines],
                            )
                            .ask(
                                format!("kubectl describe pvc {name}{}", namespace(claim)),
                                say!("{who} が応えたか", "whether {who} has answered"),
                            )
                    }
                    Some(since) if since < SILENT => {
                        let sentence = say!(
                            "PVC {name} は、{who} がボリュームを作るのを待っています。",
                            "The claim {name} waits for {who} to make its volume."
                        );
                        Answer::new(of, Ends::Itself, Cause::SlowButNormal, sentence)
                            .within(0, MAKING)
                            .because(
                                say!("頼んだばかりです。", "It was asked only just now."),
                                &[],
                                &[asked.lines],
                            )
                    }
                    _ => {
                        let sentence = say!(
                            "PVC {name} は、{who} がボリュームを作るのを待っていますが、{who} は応えていません。",
                            "The claim {name} waits for {who} to make its volume, but {who} does not answer."
                        );
                        let answer = Answer::new(of, Ends::Never, Cause::ProvisionerSilent, sentence)
                            .because(say!("頼まれた {who} からのイベントが 1 つもありません。", "There is not one event of {who}, which was asked."), &[], &[asked.lines])
                            .way(
                                say!("{who} の Pod を入れるか、直す。名前がクラスの provisioner と同じか確かめる。", "Install or repair the pod of {who}, and check that its name is the class's provisioner."),
                                &[],
                                Some([5, 60]),
                                None,
                            );
                        answer.ask(
                            "kubectl get pods -A".into(),
                            say!("{who} の Pod が動いているか", "whether the pod of {who} runs"),
                        )
                    }
                }
            }
            (None, None) => unreachable_wait(of, name),
        }
    }

    /// The claim's volume is made when a pod needs it.
    fn waits_for_pod(&self, claim: &'s Claim) -> Option<Answer> {
        let name = claim_name(claim);
        let space = namespace(claim);
        let waits = self.newest_of(claim, |event| {
            matches!(event.message.what, What::WaitsForConsumer | What::WaitsForPod)
        });
        let class = text(&claim.class).and_then(|class| self.seen.classes.get("", class));
        let late = class.is_some_and(|class| text(&class.binding) == Some("WaitForFirstConsumer"));
        if waits.is_none() && !late {
            return None;
        }
        let at = waits.map_or(lines(&claim.status), |event| event.lines);
        let of = object(Kind::Pvc, &claim.meta.name);
        let users = self.users_of(claim);
        if let Some(pod) =
            users.iter().find(|pod| matches!(self.life(pod), Life::Placed) && claim.selected_node.is_none())
        {
            let scheduled = self.newest(pod, |event| event.message.what == What::Scheduled);
            if scheduled.is_none() {
                return Some(self.node_named(pod, claim));
            }
        }
        let class_name = text(&claim.class).unwrap_or_default();
        let pod = waits.and_then(|event| event.message.get("pod")).map(str::to_owned);
        let pod = pod.or_else(|| users.first().map(|pod| self.name(pod).to_owned()));
        let pod = pod.or_else(|| claim.used_by.as_ref()?.value.first().cloned());
        Some(match pod {
            Some(pod) => {
                let sentence = say!(
                    "PVC {name} は、{pod} がノードに置かれるのを待っています。",
                    "The claim {name} waits for {pod} to get a node."
                );
                Answer::new(of, Ends::Unknown, Cause::WaitsForFirstConsumer, sentence)
                    .outlook(say!(
                        "PVC に問題はありません。{pod} が置かれない理由は、その Pod のイベントにあります。",
                        "Nothing is wrong with the claim. Why {pod} has no node stands in that pod's events."
                    ))
                    .because(
                        say!(
                            "ボリュームは、Pod の場所が決まってから作られます。",
                            "Its volume is made when the pod's place is known."
                        ),
                        &[object(Kind::Pod, &pod)],
                        &[at],
                    )
                    .ask(
                        format!("kubectl describe pod {pod}{space}"),
                        say!("{pod} が置かれない理由", "why {pod} has no node"),
                    )
            }
            // Every such claim is told so once, at its beginning.
            None if claim.status.is_none()
                && (self.seen.cut
                    || !claim.meta.name.is_empty()
                        && waits.is_some_and(|event| event.first.ago <= event.last.ago)) =>
            {
                let sentence = say!(
                    "PVC {name} は、それを使う Pod を待っていました。それ自体は正常です。",
                    "The claim {name} was waiting for a pod that uses it, which is normal."
                );
                Answer::new(of, Ends::Unknown, Cause::WaitsForFirstConsumer, sentence)
                    .because(
                        say!(
                            "ボリュームは、Pod の場所が決まってから作られます。",
                            "Its volume is made when the pod's place is known."
                        ),
                        &[],
                        &[at],
                    )
                    .ask(
                        format!("kubectl describe pvc {name}{space}"),
                        say!("その後、使う Pod ができたか", "whether such a pod has come since"),
                    )
            }
            None => {
                let sentence = say!(
                    "PVC {name} は、それを使う Pod を待っています。問題はありません。",
                    "The claim {name} waits for a pod that uses it. Nothing is wrong."
                );
                let answer = Answer::new(
                    of,
                    if claim.used_by.is_some()
                        || self.seen.lists(Kind::Pod) && self.seen.pods.iter().all(|pod| pod.claims.is_some())
                    {
                        Ends::Healthy
                    } else {
                        Ends::Never
                    },
                    Cause::WaitsForFirstConsumer,
                    sentence,
                )
                .outlook(say!(
                    "そういう Pod を作ると、数秒で Bound になります。",
                    "It is bound within seconds when there is such a pod."
                ));
                let about =
                    if class_name.is_empty() { vec![] } else { vec![object(Kind::StorageClass, class_name)] };
                let by = if class_name.is_empty() {
                    say!("このクラス", "Its class")
                } else {
                    say!("クラス {class_name}", "The class {class_name}")
                };
                let (ja, en) = (&by.ja, &by.en);
                answer
                    .because(
                        say!(
                            "{ja} は、Pod が必要とするまでボリュームを作りません。",
                            "{en} makes no volume before a pod needs it."
                        ),
                        &about,
                        &[at],
                    )
                    .way(
                        say!("{name} を使う Pod を作る。", "Create a pod that uses {name}."),
                        &[],
                        Some([1, 60]),
                        None,
                    )
            }
        })
    }
}

fn unreachable_wait(of: String, name: &str) -> Answer {
    Answer::new(
        of,
        Ends::Unknown,
        Cause::Unknown,
        say!("PVC {name} は待っています。", "The claim {name} waits."),
    )
}

/// Whether one quantity is larger than another; what is no quantity is not.
fn larger(one: &str, other: &str) -> bool {
    match (Quantity::parse(one), Quantity::parse(other)) {
        (Ok(one), Ok(other)) => one > other,
        _ => false,
    }
}

/// What kubectl's tables do not show of a claim without a volume.
fn hidden(claim: &Claim) -> Option<(String, String)> {
    let modes = text(&claim.modes).is_some_and(|modes| !modes.is_empty());
    if claim.selector == Some(true) {
        return Some((
            "ラベルが PVC の selector に合いません".into(),
            "lacks the labels that the claim selects".into(),
        ));
    }
    (claim.request.is_none() || !modes)
        .then(|| ("大きさかアクセスモードが足りません".into(), "is too small or lacks an access mode".into()))
}

/// Why a volume does not fit a claim, in both languages, each to stand behind the volume's name.
fn misfits(claim: &Claim, volume: &Volume) -> Vec<(String, String)> {
    let mut faults = Vec::new();
    let mut fault = |ja: String, en: String| faults.push((ja, en));
    let mine = |owner: &str| owner.rsplit('/').next() == Some(&claim.meta.name);
    if let Some(owner) = text(&volume.claim).filter(|owner| !owner.is_empty()) {
        if text(&volume.status) == Some("Released") {
            fault(
                format!("削除された PVC {owner} のものとして残っています"),
                format!("is still kept for {owner}, which was deleted"),
            );
        } else if !mine(owner) {
            fault(
                format!(" PVC {owner} のために取ってあります"),
                format!("is reserved for the claim {owner}"),
            );
        }
    }
    if let (Some(wants), Some(has)) = (text(&claim.class), text(&volume.class))
        && wants != has
    {
        let named = |class: &str| if class.is_empty() { "-".to_owned() } else { class.to_owned() };
        let (wants, has) = (named(wants), named(has));
        fault(
            format!("クラスが {has} で、PVC は {wants} を求めています"),
            format!("has the class {has}, while the claim wants {wants}"),
        );
    }
    if let (Some(wants), Some(has)) = (text(&claim.request), text(&volume.capacity))
        && larger(wants, has)
    {
        fault(
            format!("{has} しかなく、PVC は {wants} を求めています"),
            format!("has {has} only, while the claim wants {wants}"),
        );
    }
    if let (Some(wants), Some(has)) =
        (text(&claim.modes).filter(|modes| !modes.is_empty()), text(&volume.modes))
        && !wants.split(',').all(|mode| has.split(',').any(|other| other == mode))
    {
        fault(
            format!("{has} で、PVC は {wants} を求めています"),
            format!("offers {has}, while the claim wants {wants}"),
        );
    }
    if let (Some(wants), Some(has)) = (text(&claim.volume_mode), text(&volume.volume_mode))
        && wants != has
    {
        fault(
            format!("volumeMode が {has} で、PVC は {wants} を求めています"),
            format!("has the volumeMode {has}, while the claim wants {wants}"),
        );
    }
    faults
}
