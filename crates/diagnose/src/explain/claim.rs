//! Why a claim gets no volume, does not grow or does not go.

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
    /// Tells a link if it is of this kind, and says whether it is.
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
                        "PVC {name} が求めるボリューム {wanted} はありません。",
                        "The volume {wanted}, which the claim {name} names, does not exist."
                    ),
                );
                self.because(
                    say!(
                        "名指しした PVC は、ほかのボリュームを取りません。",
                        "A claim that names a volume takes no other."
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
                        "PVC {name} のボリュームは、作られているところです。",
                        "The volume for the claim {name} is being made."
                    ),
                );
                self.because(say!("失敗を伝えるものはありません。", "Nothing tells of a failure."), &[], &at);
            }
            Rule::SelectorUnsupported => {
                self.claim_waits(
                    name,
                    Cause::ProvisioningFailed,
                    say!(
                        "ストレージが PVC {name} のボリュームを作れません。",
                        "The storage cannot make the volume for the claim {name}."
                    ),
                );
                self.because(
                    say!(
                        "selector のある PVC には、ボリュームは作られません。",
                        "No volume is made for a claim with a selector."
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
                        "PVC {name} のファイルシステムは、Pod がマウントするまで大きくなりません。",
                        "The file system of the claim {name} grows only when a pod mounts it."
                    ),
                );
                self.unless(say!(
                    "{name} を使う Pod が起動すれば、すぐ終わります。",
                    "It ends as soon as a pod with {name} starts."
                ));
                self.because(
                    say!(
                        "ディスクはもう大きくなっています。残りはノードの仕事です。",
                        "The disk has grown already. The rest is done on a node."
                    ),
                    &[],
                    &[lines(&claim.request)],
                );
            }
            Rule::NodeResizePending | Rule::Growing => {
                self.waits(
                    Cause::Resize,
                    say!("PVC {name} は大きくなっているところです。", "The claim {name} is growing."),
                );
                self.because(
                    say!("求めた大きさにまだなっていません。", "It does not yet have the size it asks for."),
                    &[],
                    &[lines(&claim.request)],
                );
            }
            Rule::VolumeBound => {
                let (name, claim) = (self.name, owner(&of.volume));
                self.waits(
                    Cause::InUseProtection,
                    say!(
                        "{name} の削除は、PVC {claim} がなくなるのを待っています。",
                        "The deletion of {name} waits for the claim {claim} to go."
                    ),
                );
                self.because(
                    say!(
                        "PVC が使っているボリュームは消えません。動いている Pod はそのまま動きます。",
                        "A volume that a claim uses does not go. Pods that run go on running."
                    ),
                    &[],
                    &[lines(&of.volume.status)],
                );
                self.because(
                    say!("使っているのは {claim} です。", "It belongs to {claim}."),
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
                        "PVC {name} のクラス {class} がありません。",
                        "The claim {name} names the class {class}, which does not exist."
                    ),
                );
                self.because(
                    say!("StorageClass {class} はありません。", "There is no StorageClass {class}."),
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
                            "同じ理由で待っている PVC: {all}",
                            "Other claims wait for the same reason: {all}"
                        ),
                        &[],
                        &at,
                    );
                }
            }
            Rule::NoClass => {
                let sentence = match seen.default_class() {
                    _ if claim.classless => say!(
                        "PVC {name} は、クラスのないボリュームだけを求めています。",
                        "The claim {name} asks for a volume without a class, and none fits."
                    ),
                    Some(_) => say!(
                        "PVC {name} にはクラスがなく、既定のクラスも付いていません。",
                        "The claim {name} has no class, and was not given the default one."
                    ),
                    None => say!(
                        "PVC {name} にはクラスがなく、既定のクラスもありません。",
                        "The claim {name} names no class, and there is no default class."
                    ),
                };
                self.claim_waits(name, Cause::NoClass, sentence);
                self.because(
                    say!(
                        "合うボリュームも、それを作るクラスもありません。",
                        "No volume fits, and no class can make one."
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
                    say!("PVC {name} に合うボリュームがありません。", "No volume fits the claim {name}."),
                );
                self.because(
                    say!(
                        "クラス {class_name} は自分ではボリュームを作りません。",
                        "The class {class_name} makes no volumes by itself."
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
                    "どんなクラスがあるか、手で作られたボリュームがあるか",
                    "which classes there are, and whether a volume was made by hand"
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
                    say!("{ja}(PV は {has}、PVC は {wants})", "{en} ({has}, while the claim wants {wants})")
                }
                None => Text { ja, en },
            }
        };
        let Text { ja, en } = match rule {
            Rule::VolumeTaken if released => say!(
                "削除された {owner} のものとして残っています",
                "is still kept for {owner}, which was deleted"
            ),
            Rule::VolumeTaken if volume.status.is(VolumeStatus::Available) => {
                say!("{owner} のために取ってあります", "is reserved for {owner}")
            }
            Rule::VolumeTaken => say!("{owner} のものです", "belongs to {owner}"),
            Rule::VolumeDeleting => say!("削除中です", "is being deleted"),
            Rule::VolumeTooSmall => compared(
                displayed(&volume.capacity),
                displayed(&claim.request),
                say!("小さすぎます", "is too small"),
            ),
            Rule::ClassMismatch => compared(
                displayed(&volume.class),
                displayed(&claim.class),
                say!("クラスが違います", "has another class"),
            ),
            Rule::VolumeModeMismatch => compared(
                displayed(&volume.volume_mode),
                displayed(&claim.volume_mode),
                say!("volumeMode が違います", "has another volumeMode"),
            ),
            Rule::AccessModesMismatch => compared(
                displayed(&volume.modes),
                displayed(&claim.modes),
                say!("アクセスモードが足りません", "lacks an access mode"),
            ),
            _ if lines(&claim.selector).0 > 0 => {
                say!("ラベルが PVC の selector に合いません", "lacks the labels that the claim selects")
            }
            _ => {
                self.see_also(
                    format!("kubectl get pvc,pv{} -o yaml", self.space),
                    say!("どこが合わないか", "which of these it is"),
                );
                say!(
                    "大きさ、アクセスモード、ラベルのどれかが合いません",
                    "is too small, or lacks an access mode or a label"
                )
            }
        };
        let sentence = match filled(&claim.volume) {
            Some(wanted) => say!(
                "PVC {name} が求めるボリューム {wanted} は、{ja}。",
                "The volume {wanted}, which the claim {name} names, {en}."
            ),
            None => say!(
                "PVC {name} に合うボリュームがありません。いちばん近い {other} は、{ja}。",
                "No volume fits the claim {name}. The nearest, {other}, {en}."
            ),
        };
        self.claim_waits(name, if released { Cause::ReleasedPv } else { Cause::NoMatchingVolume }, sentence);
        self.because(say!("{name} は Pending です。", "{name} is Pending."), &[], at);
        let wanted = other;
        let sentence = if released {
            say!(
                "{wanted} は Released です。同じ名前で作り直した PVC も、別のものと見なされます。",
                "{wanted} is Released. Even a new claim with the old name counts as another one."
            )
        } else {
            say!("{wanted} は {name} に合いません。", "{wanted} does not fit {name}.")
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
                    "{name} は PVC {claim_name} を待ち、{claim_name} はスケジューラーを待っています。",
                    "{name} waits for its claim {claim_name}, which waits for a scheduler that never comes."
                ),
            );
            self.because(
                say!(
                    "{name} は nodeName で {node} を自分で選んだので、スケジューラーを通りません。",
                    "{name} chose {node} by itself (nodeName), so no scheduler sees it."
                ),
                &[(Kind::Node, node)],
                &[lines(&pod.node), told],
            );
            return self.because(
                say!(
                    "{claim_name} の場所を決めるのはスケジューラーだけです。",
                    "Only a scheduler chooses the place for {claim_name}."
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
                "PVC {name} は、{pod} がノードに置かれるのを待っています。",
                "The claim {name} waits for {pod} to get a node."
            )
        };
        self.waits(Cause::WaitsForFirstConsumer, sentence);
        self.because(
            say!(
                "クラス {class} は、Pod の場所が決まるまでボリュームを作りません。",
                "The class {class} makes no volume before a pod has a place."
            ),
            &[(Kind::StorageClass, class), (Kind::Pod, pod)],
            at,
        );
        if user.is_none() {
            self.unless(say!(
                "そういう Pod を作ると、数秒で Bound になります。",
                "It is bound within seconds when there is such a pod."
            ));
            // Nobody is kept waiting by it.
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
                "PVC {name} のボリューム {volume} がなくなっています。",
                "The volume {volume} of the claim {name} is gone."
            ),
        );
        self.because(
            say!(
                "{name} は Lost です。今の Pod は動き続けても、次の Pod は起動しません。",
                "{name} is Lost. Pods that run may go on, but no new one will start."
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
                "PVC {name} の削除は、それを使う {all} がなくなるのを待っています。",
                "The deletion of the claim {name} waits for {all} to go."
            ),
        );
        self.because(
            say!(
                "{name} は削除されましたが、使われている間は残ります。",
                "{name} was deleted, but stays while it is used."
            ),
            &[],
            at,
        );
        self.because(say!("使っているのは {all} です。", "It is used by {all}."), &objects, &seen);
        if let Some((done, at)) = finished.map(|pod| (pod.name(), pod.lines())) {
            self.because(
                say!(
                    "{done} はもう終わっていますが、終わった Pod も数えられます。",
                    "{done} has ended, but an ended pod still counts."
                ),
                &[],
                &[at],
            );
        }
    }
}

/// The claim in a volume's `claimRef`.
fn owner(volume: &Volume) -> &str {
    filled(&volume.claim).map_or(placeholder::OTHER_CLAIM, |claim| claim.trim_start_matches('/'))
}
