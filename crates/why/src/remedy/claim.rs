//! Against a claim that gets no volume or does not go. Where somebody has to write a new object, the model
//! is given one that fits.

use super::{Proposals, WAIT};
use crate::answer::{listed, say};
use crate::diagnosis::Objects;
use crate::situation::{self, Claim, text};
use crate::unnamed;
use crate::world::name;
use tsunagu_model::cluster::seen::{self, Node, Volume};
use tsunagu_model::cluster::{
    self, ClaimId, ClaimSpec, Class, Command, Label, Link, Operation, PodSpec, Rule, VolumeId, VolumeSpec,
};
use tsunagu_model::place::Name;
use tsunagu_model::volume::{Binding, Reclaim};

impl Proposals<'_> {
    pub(super) fn for_claim(&mut self, link: &Link, of: &Objects) -> Option<()> {
        if link.rule == Rule::ClaimMissing {
            return self.missing(link);
        }
        let troubled = |claim: &cluster::Claim| !claim.bound || claim.deleted.is_some();
        let mut claims = self.outcome.claims(link);
        let id = link.about.claim.or_else(|| {
            claims.find(|id| self.world.lost(*id) || self.world.claim(*id).is_some_and(troubled))
        })?;
        let (spec, claim) = (&self.world.claim(id)?.spec, self.seen_claim(id));
        if let Some((volume, seen, _)) = self.outcome.misfit(link) {
            return self.misfit(id, volume, seen);
        }
        let (name, space, class) = (claim.name(), self.space.clone(), text(&claim.class).unwrap_or_default());
        let delete = [format!("kubectl delete pvc {name}{space}")];
        let by_hand =
            self.outcome.hypothesis.cluster.classes.get("", class).is_some_and(|class| class.by_hand());
        match link.rule {
            Rule::UnknownClass => {
                let sentence = match self
                    .seen
                    .default_class()
                    .or(self.seen.classes.iter().next())
                    .map(|class| &class.meta.name)
                {
                    Some(other) => say!(
                        "PVC を削除し、あるクラス({other} など)で作り直す。クラスは後から変えられません。",
                        "Delete the claim and make it anew with a class that exists, such as {other}. A claim's class cannot be changed."
                    ),
                    None => say!(
                        "PVC を削除し、あるクラスで作り直す。クラスは後から変えられません。",
                        "Delete the claim and make it anew with a class that exists. A claim's class cannot be changed."
                    ),
                };
                self.propose(sentence, self.provisioned_anew(id)?).by(&delete);
                self.propose(
                    say!(
                        "{class} という名前の StorageClass を作る。",
                        "Create a StorageClass with the name {class}."
                    ),
                    [Command::CreateClass(Class { name: spec.class.clone()?, ..working_class()? })],
                );
            }
            Rule::NoClass => {
                let mut classes = self.seen.classes.iter().filter(|class| !class.by_hand());
                if let Some(class) = classes
                    .next()
                    .filter(|_| self.seen.default_class().is_none())
                    .map(|class| &class.meta.name)
                {
                    self.propose(say!("{class} を既定のクラスにする。待っている PVC にも付きます。", "Make {class} the default class. Waiting claims get it as well."), [Command::CreateClass(Class { default: true, ..working_class()? })])
                        .by(&[format!("kubectl annotate storageclass {class} storageclass.kubernetes.io/is-default-class=true")])
                        .risking(say!("これからクラスなしで作られる PVC もすべて {class} になります。", "All later claims without a class get {class}, too."));
                }
                self.propose(
                    say!(
                        "storageClassName を書いて、PVC を作り直す。",
                        "Make the claim anew with a storageClassName."
                    ),
                    self.provisioned_anew(id)?,
                )
                .by(&delete);
            }
            Rule::NoVolumeToBind if !by_hand => self
                .propose(
                    say!(
                        "ノードのある場所を許すクラスを使う(allowedTopologies)。",
                        "Use a class whose allowedTopologies name a place that has nodes."
                    ),
                    self.provisioned_anew(id)?,
                )
                .risking(say!("PVC は作り直しになります。", "The claim has to be made anew.")),
            Rule::VolumeLost if self.world.lost(id) => {
                self.propose(
                    say!(
                        "ディスクが残っていれば、同じ名前の PV を作り直す。",
                        "If the disk still exists, make a PersistentVolume with the same name for it."
                    ),
                    [fitting_volume(spec)?],
                );
                self.propose(
                    say!(
                        "なければ PVC を作り直して、バックアップから戻す。",
                        "If not, make the claim anew and restore a backup."
                    ),
                    self.provisioned_anew(id)?,
                )
                .risking(say!("ディスクにあったデータは失われています。", "What was on the disk is lost."));
            }
            Rule::NoVolumeToBind | Rule::NoProvisioner | Rule::VolumeLost => {
                _ = self.propose(
                    say!("合うボリュームを作る。", "Make a volume that fits."),
                    [fitting_volume(spec)?],
                )
            }
            Rule::SelectorUnsupported => {
                _ = self
                    .propose(
                        say!("selector なしで PVC を作り直す。", "Make the claim anew without its selector."),
                        self.provisioned_anew(id)?,
                    )
                    .by(&delete)
            }
            Rule::WaitsForFirstConsumer | Rule::NodeResizePending => match self.users(spec).first() {
                Some(&pod) => self.through_scheduler(pod)?,
                None => {
                    let pod = PodSpec {
                        namespace: spec.namespace.clone(),
                        ..PodSpec::new(new_name()?, vec![spec.name.clone()])
                    };
                    self.propose(
                        say!("{name} を使う Pod を起動する。", "Start a pod that uses {name}."),
                        [Command::Join(Node::ready(new_name()?).spec), Command::CreatePod(pod)],
                    );
                }
            },
            Rule::ClaimInUse => {
                let users = self.users(spec);
                let names: Vec<&str> = users.iter().map(|id| self.outcome.pod_name(*id)).collect();
                let first = listed(&names);
                self.propose(say!("{first} を削除する。", "Delete {first}."), users.into_iter().map(Command::DeletePod))
                    .by(&[format!("kubectl delete pod {}{space}", names.join(" "))])
                    .risking(say!("PVC も消え、クラスが Delete ならディスクの中身も失われます。動いている Pod の代わりは、この PVC では起動しません。", "The claim goes as well, and with reclaim policy Delete all that is on the disk. A pod made in its place will not start with this claim."));
            }
            Rule::ClaimTerminating => {
                let claim = name;
                let moves = [vec![Command::Repair(Operation::FinalizeClaim(id))], self.provisioned_anew(id)?]
                    .concat();
                self.propose(say!("{claim} を使っている Pod が全部なくなると削除が終わる。そのあと PVC を作り直します。", "Its deletion ends when no pod uses {claim} any more. Then make the claim anew."), moves).risking(say!("ディスクの中身は、クラスが Delete なら失われます。", "What is on the disk is lost if its reclaim policy is Delete."));
            }
            Rule::VolumeBound => {
                let claim = text(&of.volume.claim)?.trim_start_matches('/');
                self.propose(say!("必要なデータを別の PVC に移してから、{claim} を削除する。", "Move what you need to another claim, then delete {claim}."), [Command::DeleteClaim(id)])
                    .risking(say!("削除は取り消せません。今の Pod が止まると、このボリュームは二度とつながりません。", "The deletion cannot be taken back. Once the pod stops, this volume is never attached again."));
            }
            _ => {}
        }
        Some(())
    }

    fn seen_claim(&self, id: ClaimId) -> Claim {
        self.outcome.hypothesis.cluster.claims.iter().nth(id.index()).cloned().unwrap_or_default()
    }

    /// The pods that mount a claim now.
    fn users(&self, claim: &ClaimSpec) -> Vec<cluster::PodId> {
        self.outcome
            .forecast
            .world()
            .pods()
            .filter(|(_, pod)| pod.spec.claims.contains(&claim.name))
            .map(|(id, _)| id)
            .collect()
    }

    /// A claim is deleted, and made again with a class that works.
    fn provisioned_anew(&self, id: ClaimId) -> Option<Vec<Command>> {
        let spec = ClaimSpec {
            class: new_name(),
            volume: None,
            selector: Vec::new(),
            ..self.world.claim(id)?.spec.clone()
        };
        Some(vec![
            Command::CreateClass(working_class()?),
            Command::DeleteClaim(id),
            WAIT,
            Command::CreateClaim(spec),
        ])
    }

    fn missing(&mut self, link: &Link) -> Option<()> {
        let pod = &self.world.pod(link.about.pod?)?.spec;
        let missing =
            pod.claims.iter().find(|name| self.world.claim_named(&pod.namespace, name).is_none())?;
        let spec = ClaimSpec {
            class: new_name(),
            ..seen::Claim::pending(pod.namespace.clone(), missing.clone()).spec
        };
        self.propose(
            say!(
                "その PVC を同じ Namespace に作るか、Pod の claimName を直す。",
                "Create that claim in the pod's namespace, or correct the pod's claimName."
            ),
            [Command::CreateClass(working_class()?), Command::CreateClaim(spec)],
        );
        Some(())
    }

    /// A pod gives up a disk that is in the wrong place. Of several, the paste has to show which that is.
    pub(super) fn elsewhere(&mut self, link: &Link) -> Option<()> {
        let (all, space) = (self.outcome.claims(link).collect::<Vec<_>>(), self.space.clone());
        for &id in &all {
            let found = self.seen_claim(id);
            let placed = text(&found.volume)
                .and_then(|name| self.seen.volumes.get("", name)?.places.as_ref())
                .is_some();
            if placed || all.len() == 1 {
                let claim = found.name();
                self.propose(
                    say!(
                        "PVC {claim} を作り直す。クラスは WaitForFirstConsumer のものにします。",
                        "Make the claim {claim} anew, with a class that binds WaitForFirstConsumer."
                    ),
                    self.provisioned_anew(id)?,
                )
                .by(&[format!("kubectl delete pvc {claim}{space}")])
                .risking(say!(
                    "先にスナップショットかコピーを取らないと、中身は失われます。",
                    "Its contents are lost unless you take a snapshot or a copy first."
                ));
            }
        }
        Some(())
    }

    fn misfit(&mut self, id: ClaimId, at: VolumeId, seen: &situation::Volume) -> Option<()> {
        let (spec, volume) = (&self.world.claim(id)?.spec, self.world.volume(at)?);

        let wanted = &seen.meta.name;
        if spec.volume.is_none() {
            self.propose(say!("合うボリュームを作る。", "Make a volume that fits."), [fitting_volume(spec)?]);
        }
        if text(&seen.status) == Some("Released") {
            let patch = r#"[{"op":"remove","path":"/spec/claimRef"}]"#;
            self.propose(
                say!(
                    "{wanted} から前の持ち主の印(claimRef)を消す。データはそのままです。",
                    "Remove the mark of the old owner (claimRef) from {wanted}. The data stays."
                ),
                [Command::ClearClaimRef(at, false)],
            )
            .by(&[format!("kubectl patch pv {wanted} --type=json -p '{patch}'")])
            .risking(say!(
                "この PVC は、前の持ち主のデータをそのまま受け取ります。渡してよいときだけ。",
                "This claim then gets the old owner's data. Only if it may have them."
            ));
        }
        if volume.free() {
            let VolumeSpec { class, size, modes, block, .. } = volume.spec.clone();
            let fitting = ClaimSpec { class, size, modes, block, selector: Vec::new(), ..spec.clone() };
            self.propose(
                say!("PVC を {wanted} に合わせて作り直す。", "Make the claim anew so that it fits {wanted}."),
                [Command::DeleteClaim(id), WAIT, Command::CreateClaim(fitting)],
            );
        } else if spec.volume.is_some() {
            self.propose(
                say!("別のボリュームを求める PVC を作り直す。", "Make the claim anew with another volume."),
                self.provisioned_anew(id)?,
            );
        }
        Some(())
    }
}

/// For an object that somebody has yet to write.
fn new_name() -> Option<Name> {
    name(&unnamed::nth(unnamed::CLASS, 1))
}

/// A class whose volumes are made at once, and can be used everywhere.
fn working_class() -> Option<Class> {
    Some(Class {
        name: new_name()?,
        driver: name(unnamed::DRIVER)?,
        binding: Binding::Immediate,
        reclaim: Reclaim::Delete,
        expand: false,
        default: false,
        allowed: Vec::new(),
    })
}

fn fitting_volume(claim: &ClaimSpec) -> Option<Command> {
    let ClaimSpec { class, size, modes, block, volume, selector, namespace, name: claim, .. } = claim.clone();
    let labels = selector
        .iter()
        .filter(|one| !one.holds(&[]))
        .map(|one| Label::new(&one.key, one.values.first().map_or("", |value| value)))
        .collect();
    let plain = Volume::bound(volume.or(new_name())?, name(unnamed::DRIVER)?, namespace, claim).spec;
    Some(Command::CreateVolume(VolumeSpec { class, size, modes, block, labels, claim_ref: None, ..plain }))
}
