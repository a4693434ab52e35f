//! The PVs with their files and their PVCs, the PVCs that have no PV, and the snapshots.

use super::layout::Storage;
use super::{Painter, plain, warning};
use crate::steps::Verb;
use crate::text::Text;
use crate::view::{LABEL_LENGTH, clip};
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{Claim, Volume, VolumeId};
use tsunagu_model::names::NodeId;
use tsunagu_playground::{Snapshot, main_file};
use tsunagu_protocol::picture::{Disk, Object, Selection, Span};

impl Painter<'_> {
    /// Describes a PV, a PVC without a PV, or a snapshot as a [`Disk`]. `id` is its index in the
    /// layout's row of disks.
    pub(super) fn disk(&self, id: usize, storage: &Storage<'_>) -> Disk {
        let (volume, claim) = (storage.volume_id(), storage.claim_id());
        let is_active = self.steps.iter().any(|step| match step.verb {
            Verb::Provision | Verb::DeleteClaim => step.claim == claim,
            Verb::Expand | Verb::DeleteVolume => step.volume == volume,
            _ => false,
        });

        let disk = match storage {
            Storage::Volume {
                id, volume, claim, ..
            } => {
                let claim = claim.map(|(_, claim)| claim);
                Disk {
                    claim: claim.map(|claim| self.claim(claim)),
                    ..self.volume(storage, *id, volume, claim)
                }
            }
            Storage::Claim(id, claim) => Disk {
                name: self.text(Text::NoVolume).into(),
                claim: Some(self.claim(claim)),
                is_changed: self.before.world().claim(*id).is_none(),
                ..Disk::default()
            },
            Storage::Snapshot(snapshot) => self.snapshot(snapshot),
        };
        Disk {
            id,
            is_active,
            ..disk
        }
    }

    fn snapshot(&self, snapshot: &Snapshot<'_>) -> Disk {
        let Snapshot {
            namespace,
            name,
            contents,
        } = *snapshot;
        Disk {
            name: name.into(),
            exists: contents.is_some(),
            is_snapshot: true,
            facts: Some(Object {
                label: vec![plain("VolumeSnapshot")],
                offers: self.offers(&["describe volumesnapshot"], namespace, name),
                selects: None,
            }),
            is_changed: self.before.snapshots().all(|earlier| earlier.name != name),
            ..self.contents(contents)
        }
    }

    fn volume(
        &self,
        storage: &Storage<'_>,
        id: VolumeId,
        volume: &Volume,
        claim: Option<&Claim>,
    ) -> Disk {
        let (spec, name) = (&volume.spec, volume.spec.name.as_str());
        let (contents, is_destroyed) = (
            storage.contents(self.cluster),
            self.cluster.is_destroyed(id),
        );
        let mut label = vec![Span::Hidden(format!("PV {name}"))];
        let heading = if is_destroyed {
            let lost = contents.and_then(main_file);
            label.extend(lost.map(|(name, _)| Span::Deleted(clip(&name, LABEL_LENGTH))));
            let fate = if volume.exists() {
                Text::DiskLost
            } else {
                Text::VolumeDeleted
            };
            fill(self.text(fate), &[("volume", name)])
        } else {
            label.extend(storage.node().and_then(|node| self.directory_fact(node)));
            let has_files = contents.and_then(main_file).is_some();
            label.extend(self.facts(volume, claim, has_files));
            format!("{name} · {}", spec.size)
        };

        let earlier = self.before.world().volume(id);
        let is_same_object =
            earlier.is_some_and(|earlier| earlier.phase == volume.phase && earlier.spec == *spec);
        Disk {
            facts: Some(Object {
                label,
                offers: self.offers(&["describe pv"], "", name),
                selects: Some(Selection::Storage),
            }),
            name: heading,
            exists: !is_destroyed,
            is_corrupt: !is_destroyed && volume.damage().is_some(),
            usage: self.cluster.usage(id).filter(|percent| *percent > 0),
            is_changed: !is_same_object || storage.contents(self.before) != contents,
            ..self.contents(contents)
        }
    }

    /// Says that a disk stands for the directory of one node.
    fn directory_fact(&self, node: NodeId) -> Option<Span> {
        let name = self.world.node(node)?.spec.name.as_str();
        Some(plain(&fill(self.text(Text::Directory), &[("node", name)])))
    }

    /// Returns what is unusual about a PV, and where it can be used if that restricts its pods.
    fn facts(&self, volume: &Volume, claim: Option<&Claim>, has_files: bool) -> Vec<Span> {
        let (spec, name) = (&volume.spec, volume.spec.name.as_str());
        let mut facts = Vec::new();
        if volume.damage().is_some() {
            facts.push(warning(self.text(Text::Damaged)));
        }

        // Another PV may have taken over its name.
        let status = if volume.exists() {
            self.status("PersistentVolume", "", name)
        } else {
            self.text(Text::ObjectDeleted).into()
        };
        if status != "Bound" {
            facts.push(warning(&status));
        }
        if !volume.exists() && has_files {
            facts.push(plain(self.text(Text::FilesRemain)));
        }

        // The usual policy is worth a mention only when it is about to apply.
        let is_imminent = claim.is_some_and(|claim| claim.deletion_requested_at.is_some());
        if volume.exists()
            && let Some(policy) = self.cluster.reclaim_policy(name)
            && (policy != "Delete" || is_imminent)
        {
            facts.push(plain(&format!("reclaim: {policy}")));
        }

        let nodes = &self.cluster.domains().placement().nodes;
        let is_zone = |place: &str| nodes.iter().any(|node| node.zone == place);
        let places = spec
            .requirements()
            .flat_map(|requirement| &requirement.values);
        let places = places.filter(|place| self.layout.shows_zones || !is_zone(place));
        facts.extend(places.map(|place| plain(place)));
        facts
    }

    fn claim(&self, claim: &Claim) -> Object {
        let (namespace, name) = (claim.spec.namespace.as_str(), claim.spec.name.as_str());
        let status = self.status("PersistentVolumeClaim", namespace, name);
        let mut label = vec![plain("PVC"), Span::Name(self.namespaced(namespace, name))];
        if status != "Bound" {
            label.push(warning(&status));
        }
        Object {
            label,
            offers: self.offers(&["describe pvc"], namespace, name),
            selects: Some(Selection::Storage),
        }
    }
}
