//! Explains why a PVC is not bound, not expanded or not deleted.

use super::{Teller, displayed};
use crate::answer::Cause;
use crate::simulation::{Ends, Objects};
use crate::text::{Text, listed, say};
use tsunagu_kubectl::observed::{
    Claim, ClaimStatus, Kind, Observation, Pod, TextFact, Volume, VolumeStatus, filled, lines, text,
};
use tsunagu_kubectl::{Lines, placeholder};
use tsunagu_model::cluster::{Link, Rule};

impl Teller<'_> {
    /// Appends the explanation of a PVC blocker. Returns `false` if `blocker` is not one.
    pub(super) fn claim(&mut self, link: &Link, of: &Objects) -> bool {
        let (claim, name) = (&of.claim, of.claim.name());
        let at = [self.message_lines(Kind::Pvc, name), (claim.meta.line, claim.meta.line)];
        if let Some((_, volume, rule)) = self.outcome.misfit(link) {
            self.misfit(claim, volume, rule, &at);
            return true;
        }
        match link.rule {
            Rule::UnknownClass | Rule::NoClass | Rule::NoProvisioner => {
                self.nobody_provisions(link.rule, claim, &at)
            }
            Rule::WaitsForFirstConsumer => self.first_consumer(claim, &at),
            Rule::VolumeLost if claim.status.is(ClaimStatus::Lost) => self.lost(claim, at[0]),
            Rule::VolumeLost => {
                let wanted = text(&claim.volume).unwrap_or_default();
                self.claim_waits(
                    name,
                    Cause::NoMatchingVolume,
                    say!(
                        "PVC {name} が volumeName で指定している PV {wanted} は存在しません。",
                        "PVC {name} requests PV {wanted} in volumeName, but that PV does not exist."
                    ),
                );
                self.because(
                    say!(
                        "volumeName を指定した PVC は、ほかの PV にはバインドされません。",
                        "A PVC that sets volumeName cannot bind to any other PV."
                    ),
                    &[],
                    &[lines(&claim.volume)],
                );
            }
            Rule::VolumesPending => {
                self.claim_waits(
                    name,
                    Cause::SlowButNormal,
                    say!(
                        "PVC {name} のボリュームはプロビジョニング中です。",
                        "The volume for PVC {name} is being provisioned."
                    ),
                );
                self.because(say!("エラーは報告されていません。", "No errors have been reported."), &[], &at);
            }
            Rule::SelectorUnsupported => {
                self.claim_waits(
                    name,
                    Cause::ProvisioningFailed,
                    say!(
                        "PVC {name} のボリュームのプロビジョニングに失敗しています。",
                        "Provisioning failed for PVC {name}."
                    ),
                );
                self.because(
                    say!(
                        "selector を指定した PVC は、動的プロビジョニングできません。",
                        "Dynamic provisioning does not support a PVC with a selector."
                    ),
                    &[],
                    &[at[0], lines(&claim.selector)],
                );
            }
            Rule::ClaimInUse => self.in_use(claim, &at),
            Rule::NodeResizePending if link.ends.never() => {
                self.waits(
                    Cause::Resize,
                    say!(
                        "PVC {name} のファイルシステムは、Pod がマウントするまで拡張されません。",
                        "The file system of PVC {name} will not be resized until a pod mounts it."
                    ),
                );
                self.unless(say!(
                    "{name} を使う Pod が起動すれば、すぐに完了します。",
                    "The resize completes as soon as a pod that uses {name} starts."
                ));
                self.because(
                    say!(
                        "ボリューム自体は拡張済みです。残りはノード上でのファイルシステムの拡張です。",
                        "The volume has already been expanded. Only the file system resize on a node is pending."
                    ),
                    &[],
                    &[lines(&claim.request)],
                );
            }
            Rule::NodeResizePending | Rule::Growing => {
                self.waits(
                    Cause::Resize,
                    say!("PVC {name} は拡張中です。", "PVC {name} is being expanded."),
                );
                self.because(
                    say!("容量がまだ要求サイズに達していません。", "Its capacity has not yet reached the requested size."),
                    &[],
                    &[lines(&claim.request)],
                );
            }
            Rule::VolumeBound => {
                let (name, claim) = (self.name, owner(&of.volume));
                self.waits(
                    Cause::InUseProtection,
                    say!(
                        "{name} は、バインド先の PVC がなくなるまで削除されません({claim})。",
                        "{name} cannot be deleted while it is bound to a PVC ({claim})."
                    ),
                );
                self.because(
                    say!(
                        "PVC にバインドされている PV は、pv-protection ファイナライザーにより削除されません。実行中の Pod には影響しません。",
                        "The pv-protection finalizer keeps a PV while it is bound to a PVC. Running pods are not affected."
                    ),
                    &[],
                    &[lines(&of.volume.status)],
                );
                self.because(
                    say!("{claim} にバインドされています。", "It is bound to {claim}."),
                    &[(Kind::Pvc, claim)],
                    &[lines(&of.volume.claim)],
                );
            }
            _ => return false,
        }
        true
    }

    fn nobody_provisions(&mut self, rule: Rule, claim: &Claim, at: &[Lines]) {
        let (seen, name, class) = (self.evidence.seen, claim.name(), text(&claim.class).unwrap_or_default());
        let named = [(Kind::StorageClass, class)];
        match rule {
            Rule::UnknownClass => {
                self.claim_waits(
                    name,
                    Cause::ClassUnknown,
                    say!(
                        "PVC {name} が指定している StorageClass {class} は存在しません。",
                        "PVC {name} requests StorageClass {class}, which does not exist."
                    ),
                );
                self.because(
                    say!("StorageClass {class} が見つかりません。", "StorageClass {class} was not found."),
                    &named,
                    at,
                );
                let missing = |class: &&str| {
                    seen.would_list(Kind::StorageClass, class) && seen.classes.get("", class).is_none()
                };
                let others = seen
                    .claims
                    .iter()
                    .filter(|other| other.meta.name != name && other.status.is(ClaimStatus::Pending));
                let others = others.filter_map(|other| {
                    Some((
                        format!("{} ({})", other.meta.name, filled(&other.class).filter(missing)?),
                        lines(&other.class),
                    ))
                });
                let (all, at): (Vec<_>, Vec<_>) = others.take(5).unzip();
                if !all.is_empty() {
                    let all = all.join(", ");
                    self.because(
                        say!(
                            "同じ理由で Pending の PVC: {all}",
                            "Other PVCs are Pending for the same reason: {all}"
                        ),
                        &[],
                        &at,
                    );
                }
            }
            Rule::NoClass => {
                let sentence = match seen.default_class() {
                    _ if claim.classless => say!(
                        "PVC {name} は StorageClass のない PV を要求していますが、一致する PV がありません。",
                        "PVC {name} requests a PV with no StorageClass, and no such PV matches."
                    ),
                    Some(_) => say!(
                        "PVC {name} には storageClassName がなく、デフォルトの StorageClass も設定されていません。",
                        "PVC {name} has no storageClassName, and was not assigned the default StorageClass."
                    ),
                    None => say!(
                        "PVC {name} には storageClassName がなく、デフォルトの StorageClass もありません。",
                        "PVC {name} has no storageClassName, and there is no default StorageClass."
                    ),
                };
                self.claim_waits(name, Cause::NoClass, sentence);
                self.because(
                    say!(
                        "一致する PV がなく、プロビジョニングに使う StorageClass もありません。",
                        "No existing PV matches, and there is no StorageClass to provision one."
                    ),
                    &[],
                    at,
                );
            }
            _ => {
                let class_name = class;
                self.claim_waits(
                    name,
                    Cause::NoMatchingVolume,
                    say!("PVC {name} に一致する PV がありません。", "No available PV matches PVC {name}."),
                );
                self.because(
                    say!(
                        "ストレージクラス {class_name} は動的プロビジョニングを行いません。",
                        "The storage class {class_name} does not provision volumes dynamically."
                    ),
                    &named,
                    at,
                );
            }
        }
        let other_class = seen.volumes.iter().find(|volume| {
            volume.status.is(VolumeStatus::Available)
                && filled(&volume.claim).is_none()
                && text(&volume.class).is_some_and(|other| other != class)
        });
        if let Some(volume) = other_class {
            let (pv, other) = (&volume.meta.name, text(&volume.class).unwrap_or_default());
            self.because(say!("PV {pv} は Available ですが、storageClassName が「{class}」ではなく「{other}」なのでバインドできません。",
"PV {pv} is Available but cannot bind: its storageClassName is \"{other}\", not \"{class}\"."), &[(Kind::Pv, pv)], &[lines(&volume.class)]);
        }
        if !seen.lists(Kind::Pv) {
            self.see_also(
                format!("kubectl get pvc,pv,storageclass{}", self.space),
                say!(
                    "どの StorageClass があるか、静的にプロビジョニングされた PV があるか",
                    "which StorageClasses exist, and whether there is a statically provisioned PV"
                ),
            );
        }
    }

    pub(super) fn misfit(&mut self, claim: &Claim, volume: &Volume, rule: Rule, at: &[Lines]) {
        let (name, other, owner) = (claim.name(), volume.meta.name.as_str(), owner(volume));
        let released = volume.status.is(VolumeStatus::Released);
        let compared = |has: TextFact, wants: TextFact, Text { ja, en }| {
            let seen =
                |fact: &TextFact| (lines(fact).0 > 0).then(|| filled(fact).unwrap_or("\"\"").to_owned());
            match seen(&has).zip(seen(&wants)) {
                Some((has, wants)) => {
                    say!("{ja}(PV は {has}、PVC は {wants})", "{en} (the PV has {has}, the PVC requests {wants})")
                }
                None => Text { ja, en },
            }
        };
        let Text { ja, en } = match rule {
            Rule::VolumeTaken if released => say!(
                "削除済みの {owner} を claimRef で参照したままです",
                "still has a claimRef to {owner}, which was deleted"
            ),
            Rule::VolumeTaken if volume.status.is(VolumeStatus::Available) => {
                say!("claimRef で {owner} 用に予約されています", "is reserved for {owner} by its claimRef")
            }
            Rule::VolumeTaken => say!("すでに {owner} にバインドされています", "is already bound to {owner}"),
            Rule::VolumeDeleting => say!("削除中です", "is being deleted"),
            Rule::VolumeTooSmall => compared(
                displayed(&volume.capacity),
                displayed(&claim.request),
                say!("容量が足りません", "is too small"),
            ),
            Rule::ClassMismatch => compared(
                displayed(&volume.class),
                displayed(&claim.class),
                say!("StorageClass が異なります", "has a different StorageClass"),
            ),
            Rule::VolumeModeMismatch => compared(
                displayed(&volume.volume_mode),
                displayed(&claim.volume_mode),
                say!("volumeMode が異なります", "has a different volumeMode"),
            ),
            Rule::AccessModesMismatch => compared(
                displayed(&volume.modes),
                displayed(&claim.modes),
                say!("要求されたアクセスモードに対応していません", "does not support the requested access mode"),
            ),
            _ if lines(&claim.selector).0 > 0 => {
                say!("ラベルが PVC の selector に一致しません", "has labels that do not match the PVC's selector")
            }
            _ => {
                self.see_also(
                    format!("kubectl get pvc,pv{} -o yaml", self.space),
                    say!("どの条件が一致しないか", "which requirement does not match"),
                );
                say!(
                    "容量、アクセスモード、ラベルのいずれかが一致しません",
                    "does not match in capacity, access modes or labels"
                )
            }
        };
        let sentence = match filled(&claim.volume) {
            Some(wanted) => say!(
                "PVC {name} が volumeName で指定している {wanted} は、{ja}。",
                "The volume {wanted}, which PVC {name} requests in volumeName, {en}."
            ),
            None => say!(
                "PVC {name} に一致する PV がありません。最も条件に近い {other} は、{ja}。",
                "No available PV matches PVC {name}. The closest match, {other}, {en}."
            ),
        };
        self.claim_waits(name, if released { Cause::ReleasedPv } else { Cause::NoMatchingVolume }, sentence);
        self.because(say!("{name} は Pending です。", "{name} is Pending."), &[], at);
        let wanted = other;
        let sentence = if released {
            say!(
                "{wanted} は Released です。同じ名前で再作成した PVC も、UID が異なるためバインドされません。",
                "{wanted} is Released. Even a PVC recreated with the same name cannot bind to it, because its UID differs."
            )
        } else {
            say!("{wanted} は {name} の要求に一致しません。", "{wanted} does not match {name}.")
        };
        self.because(
            sentence,
            &[(Kind::Pv, other)],
            &[if lines(&volume.status).0 > 0 { lines(&volume.status) } else { at[0] }],
        );
    }

    fn first_consumer(&mut self, claim: &Claim, at: &[Lines]) {
        let (name, class) = (claim.name(), filled(&claim.class).unwrap_or(placeholder::CLASS));
        let user = self.outcome.hypothesis.cluster.pods.iter().find(|pod| pod.mounts(name));
        if let Some((pod, node)) = user.and_then(|pod| Some((pod, pod.on()?))) {
            let (claim_name, name) = (name, pod.name());
            let told = self.message_lines(Kind::Pod, name);
            let at = &[at, &[told]].concat();
            self.waits(
                Cause::NodeNameSet,
                say!(
                    "{name} は PVC {claim_name} を待っていますが、スケジューラーを経由しないため、WaitForFirstConsumer の PVC はバインドされません。",
                    "{name} is waiting for PVC {claim_name}, which uses WaitForFirstConsumer and never binds because the pod bypasses the scheduler."
                ),
            );
            self.because(
                say!(
                    "{name} は nodeName で {node} を指定しているため、スケジューラーを経由しません。",
                    "{name} sets nodeName to {node}, so the scheduler never sees it."
                ),
                &[(Kind::Node, node)],
                &[lines(&pod.node), told],
            );
            return self.because(
                say!(
                    "{claim_name} のノードを選択できるのはスケジューラーだけです。",
                    "Only the scheduler selects a node for {claim_name}."
                ),
                &[(Kind::Pvc, claim_name)],
                at,
            );
        }
        let pod = user.map_or("", Pod::name);
        let sentence = if pod.is_empty() {
            say!(
                "PVC {name} は、それを使う Pod を待っています。",
                "PVC {name} is waiting for a pod that uses it."
            )
        } else {
            say!(
                "PVC {name} は、{pod} がスケジュールされるのを待っています。",
                "PVC {name} is waiting for {pod} to be scheduled."
            )
        };
        self.waits(Cause::WaitsForFirstConsumer, sentence);
        self.because(
            say!(
                "ストレージクラス {class} は WaitForFirstConsumer のため、Pod がスケジュールされるまでボリュームをプロビジョニングしません。",
                "The storage class {class} uses WaitForFirstConsumer, so no volume is provisioned until a pod is scheduled."
            ),
            &[(Kind::StorageClass, class), (Kind::Pod, pod)],
            at,
        );
        if user.is_none() {
            self.unless(say!(
                "この PVC を使う Pod を作成すると、数秒で Bound になります。",
                "It will be Bound within seconds once such a pod is created."
            ));
            // No pod is blocked by it.
            if self.answer.ends == Ends::Never && self.evidence.unused(claim) {
                self.answer.ends = Ends::Healthy;
                self.answer.sentence =
                    self.answer.sentence.clone().and(&say!("問題はありません。", "Nothing is wrong."));
            }
        }
    }

    pub(super) fn lost(&mut self, claim: &Claim, told: Lines) {
        let (name, volume) = (claim.name(), text(&claim.volume).unwrap_or(placeholder::VOLUME));
        self.claim_waits(
            name,
            Cause::ClaimLost,
            say!(
                "PVC {name} にバインドされていた {volume} が存在しません。",
                "The volume {volume} that was bound to PVC {name} no longer exists."
            ),
        );
        self.because(
            say!(
                "{name} は Lost です。実行中の Pod は動き続けることがありますが、新しい Pod は起動しません。",
                "{name} is Lost. Running pods may keep working, but new pods will not start."
            ),
            &[(Kind::Pvc, name), (Kind::Pv, volume)],
            &[told, (claim.meta.line, claim.meta.line)],
        );
    }

    fn in_use(&mut self, claim: &Claim, at: &[Lines]) {
        let name = claim.name();
        let users = || self.outcome.hypothesis.cluster.pods.iter().filter(|pod| pod.mounts(name));
        let all = listed(&users().map(Pod::name).collect::<Vec<_>>());
        let (objects, seen): (Vec<_>, Vec<_>) =
            users().map(|pod| ((Kind::Pod, pod.name()), pod.lines())).unzip();
        let finished = users().find(|pod| pod.finished());
        self.waits(
            Cause::InUseProtection,
            say!(
                "PVC {name} は、{all} が使用しているため Terminating のままです。",
                "PVC {name} is Terminating because it is still used by {all}."
            ),
        );
        self.because(
            say!(
                "{name} は削除されましたが、使用中の間は pvc-protection ファイナライザーにより残ります。",
                "{name} was deleted, but the pvc-protection finalizer keeps it while a pod uses it."
            ),
            &[],
            at,
        );
        self.because(say!("{all} が使用しています。", "It is used by {all}."), &objects, &seen);
        if let Some((done, at)) = finished.map(|pod| (pod.name(), pod.lines())) {
            self.because(
                say!(
                    "{done} は終了済みですが、終了した Pod も PVC を使用中とみなされます。",
                    "{done} has terminated, but a terminated pod still counts as using the PVC."
                ),
                &[],
                &[at],
            );
        }
    }
}

/// Returns the PVC in the `claimRef` of a PV.
fn owner(volume: &Volume) -> &str {
    filled(&volume.claim).map_or(placeholder::OTHER_CLAIM, |claim| claim.trim_start_matches('/'))
}
