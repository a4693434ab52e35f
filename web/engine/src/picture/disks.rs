//! The PVs with their files and their PVCs, the PVCs that have no PV, and the snapshots.

use super::layout::Storage;
use super::{Painter, SMALL_FILE, last_lines, plain, title, warning};
use crate::steps::Verb;
use crate::text::Text;
use crate::view::{LABEL_LENGTH, clip};
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{Claim, Volume, VolumeId};
use tsunagu_playground::{Inode, Snapshot, has_rows, main_file};
use tsunagu_protocol::picture::{Disk, Object, Selection, Span};
use tsunagu_ui::components::File;

impl Painter<'_> {
    pub(super) fn disk(&self, storage: &Storage<'_>) -> Disk {
        let (volume, claim) = storage.ids();
        let is_active = self.steps.iter().any(|step| match step.verb {
            Verb::Provision | Verb::DeleteClaim => step.claim == claim,
            Verb::Expand | Verb::DeleteVolume => step.volume == volume,
            _ => false,
        });
        let disk = match storage {
            Storage::Volume(id, volume, claim) => {
                let claim = claim.map(|(_, claim)| claim);
                Disk {
                    claim: claim.map(|claim| self.claim(claim)),
                    ..self.volume(*id, volume, claim)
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
        Disk { is_active, ..disk }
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
            ..self.listing(contents)
        }
    }

    fn volume(&self, id: VolumeId, volume: &Volume, claim: Option<&Claim>) -> Disk {
        let (spec, name) = (&volume.spec, volume.spec.name.as_str());
        let (contents, is_destroyed) = (self.cluster.contents(id), self.cluster.is_destroyed(id));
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
            label.extend(self.facts(volume, claim));
            format!("{name} · {}", spec.size)
        };
        let earlier = self.before.world().volume(id);
        Disk {
            volume: Some(id.index()),
            facts: Some(Object {
                label,
                offers: self.offers(&["describe pv"], "", name),
                selects: Some(Selection::Storage),
            }),
            name: heading,
            exists: !is_destroyed,
            usage: self.cluster.usage(id).filter(|percent| *percent > 0),
            is_changed: earlier.is_none_or(|it| (it.phase, &it.spec) != (volume.phase, spec))
                || self.before.contents(id) != contents,
            ..self.listing(contents)
        }
    }

    /// Returns what is unusual about a PV, and where it can be used if that restricts its pods.
    fn facts(&self, volume: &Volume, claim: Option<&Claim>) -> Vec<Span> {
        let (spec, name) = (&volume.spec, volume.spec.name.as_str());
        let mut facts = Vec::from_iter(volume.damage().map(|_| warning(self.text(Text::Damaged))));
        let status = match volume.exists() {
            true => self.status(["PersistentVolume", "", name]),
            false => self.text(Text::Deleted).into(),
        };
        facts.extend((status != "Bound").then(|| warning(&status)));

        let policy = self
            .cluster
            .reclaim_policy(name)
            .unwrap_or(spec.reclaim_policy.as_str());
        let is_imminent = claim.is_some_and(|claim| claim.deletion_requested_at.is_some());
        facts.extend(
            (policy != "Delete" || is_imminent).then(|| plain(&format!("reclaim: {policy}"))),
        );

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
        let status = self.status(["PersistentVolumeClaim", namespace, name]);
        let mut label = vec![plain("PVC"), self.qualified(namespace, name)];
        label.extend((status != "Bound").then(|| warning(&status)));
        Object {
            label,
            offers: self.offers(&["describe pvc"], namespace, name),
            selects: Some(Selection::Storage),
        }
    }

    /// Returns a disk with the end of the largest table or of the only file below a directory, or
    /// else with the names in that directory.
    fn listing(&self, root: Option<&Inode>) -> Disk {
        let Some(root) = root else {
            return Disk::default();
        };
        let files = root.files();
        let tables = files.iter().filter(|(_, file)| has_rows(file)).count();
        let (title, lines, is_listing) = match main_file(root) {
            Some((name, table)) if tables > 0 => (title(&name, tables), last_lines(table), false),
            Some((_, file)) if files.len() == 1 && (1..=SMALL_FILE).contains(&file.len()) => {
                (title(&files[0].0, 1), last_lines(file), false)
            }
            // What else a new disk has is of no interest once it has files.
            Some(_) => ("/".into(), names(root, |name| name != "lost+found"), true),
            None => (self.text(Text::NoFiles).into(), names(root, |_| true), true),
        };
        Disk {
            title,
            lines,
            is_listing,
            ..Disk::default()
        }
    }
}

/// Returns the first names in a directory, with the size of each file of a mebibyte or more.
fn names(directory: &Inode, is_listed: fn(&str) -> bool) -> Vec<String> {
    let entries: Vec<_> = directory
        .entries()
        .filter(|(name, _)| is_listed(name))
        .collect();
    let shown = match entries.len() {
        ..=File::VISIBLE_LINES => &entries[..],
        _ => &entries[..File::VISIBLE_LINES - 1],
    };
    let lines = shown.iter().map(|(name, entry)| {
        let name = clip(name, LABEL_LENGTH);
        match entry.data().map(|file| file.len() >> 20) {
            _ if entry.is_directory() => format!("{name}/"),
            Some(mebibytes @ 1..) => format!("{name} {mebibytes}Mi"),
            _ => name,
        }
    });
    let hidden = entries.len() - shown.len();
    lines
        .chain((hidden > 0).then(|| format!("+{hidden}")))
        .collect()
}
