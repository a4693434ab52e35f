//! Builds the cluster into which a group of manifests is installed.

use super::drivers::{
    DriverFamily, REGIONAL_DISK, ZONE_REDUNDANT_DISK, is_in_tree_disk, known_class,
};
use super::group::{self, referenced_claims};
use super::nodes::{self, NodeConstraints};
use crate::snapshot::{self, Index, Slice, is_zone_key};
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::observed::{Claim, ClusterSnapshot, Volume};
use tsunagu_model::cluster::{StorageClass, VolumePhase, World, ZONE};
use tsunagu_model::names::Name;
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};
use tsunagu_parser::observed::{
    self, Kind, NO_PROVISIONER, Observation, ObservedState, VolumeStatus, non_empty, text,
};
use tsunagu_parser::unapplied::{Manifest, Spec};

/// The model's name for the default StorageClass of the assumed cluster, and for its driver.
pub const ASSUMED_CLASS: &str = "assumed-default";
/// The model's name for the driver and StorageClass of storage that the input does not describe. It
/// is also the prefix of the drivers that stand in for well-known ones.
pub const UNKNOWN_STORAGE: &str = "unknown-storage";
/// The driver that stands in for every in-tree disk. It attaches a volume to one node in any zone.
const IN_TREE_DISK: &str = "kubernetes.io/rbd";

/// How many interchangeable nodes of a real cluster are simulated, beyond one for each pod.
const SPARE_NODES: usize = 2;

/// Storage of an unknown kind attaches to one node in any zone, unless it is ReadWriteMany.
const UNKNOWN_FAMILY: DriverFamily = DriverFamily::ExportableDisk;

/// What is assumed about a PVC, PV or StorageClass that the input does not fully describe.
#[derive(Clone, PartialEq, Eq)]
pub struct Assumption {
    /// The kind of the object.
    pub kind: Kind,
    /// Its name.
    pub name: String,
    /// The assumption and how to override it.
    pub text: Text,
}

/// The real or assumed cluster.
pub struct Environment<'c> {
    /// The real cluster, which is empty if there is none.
    pub index: Index<'c>,
    /// Whether there is no real cluster, so that a small one is assumed.
    pub is_assumed: bool,
}

/// A simulated cluster without the objects of the manifests.
pub struct Cluster {
    /// The nodes, drivers, StorageClasses and existing storage.
    pub world: World,
    /// The assumptions behind the stand-ins.
    pub assumptions: Vec<Assumption>,
}

impl<'c> Environment<'c> {
    /// Returns the assumptions about the cluster that are printed with the report.
    pub fn assumptions(&self, lang: Lang) -> Vec<String> {
        let nodes = self.index.observed.nodes.iter();
        let count = nodes.filter(|node| node.is_schedulable()).count();
        let cluster = if self.is_assumed {
            localized!(
                "クラスターが指定されていないため、デフォルトの StorageClass は、1 台のノードにだけアタッチできる拡張可能なゾーンディスクを WaitForFirstConsumer で作成すると想定します。また、zone-1 に node-a と node-b、zone-2 に node-c があると想定します（マニフェストが指定するノード、ゾーン、ラベルは追加）。",
                "No cluster was specified, so this check assumes that the default StorageClass provisions expandable, zonal, single-node disks with WaitForFirstConsumer. It also assumes node-a and node-b in zone-1, node-c in zone-2, and any nodes, zones and labels that the manifests select."
            )
        } else {
            localized!(
                "クラスターのスケジュール可能なノード（{count} 台）、StorageClass、PV、PVC を使用しました。既存の Pod は考慮していません。",
                "Used the cluster's schedulable nodes ({count}), StorageClasses, PVs and PVCs. Its existing pods are not taken into account."
            )
        };
        let limits = localized!(
            "リソース要求、クォータ、Admission Webhook はシミュレートしません。",
            "Resource requests, quotas and admission webhooks are not simulated."
        );
        [cluster, limits].map(|text| text.get(lang).into()).into()
    }

    /// Returns the name of the StorageClass for PVCs that name none, or `""` if there is none.
    pub fn default_class<'a>(&self, manifests: &[&'a Manifest]) -> &'a str
    where
        'c: 'a,
    {
        match find_class(self.index.observed, manifests, None) {
            Some(class) => &class.meta.name,
            None if self.is_assumed => ASSUMED_CLASS,
            None => "",
        }
    }

    /// Returns whether a PVC gets a newly formatted disk, rather than a directory, a file share or
    /// an existing PV. An unknown provisioner is assumed to provide disks.
    pub fn provisions_disk(&self, claim: &observed::Claim, manifests: &[&Manifest]) -> bool {
        let name = non_empty(&claim.class);
        let provisioner = match find_class(self.index.observed, manifests, name) {
            Some(class) => text(&class.provisioner),
            None => name.and_then(known_class).map(|class| class.provisioner),
        };
        let modes = claim.modes.value();
        let is_shared = modes.is_some_and(|modes| modes.contains(AccessMode::ReadWriteMany));
        let is_directory = matches!(
            provisioner.and_then(DriverFamily::of),
            Some(DriverFamily::FileShare | DriverFamily::Local | DriverFamily::Static)
        );
        !(is_shared || is_directory || claim.classless) && non_empty(&claim.volume).is_none()
    }

    /// Returns the PVs of the real cluster that a new PVC could bind to.
    pub fn available_volumes(&self) -> impl Iterator<Item = &'c observed::Volume> + use<'c> {
        let volumes = self.index.observed.volumes.iter();
        volumes.filter(|volume| volume.status.is(VolumeStatus::Available))
    }

    /// Builds the cluster for `manifests`, which will run about `pod_count` pods. Returns `None` if
    /// an object lacks a required field, or the objects of the real cluster contradict each other.
    pub fn cluster(&self, manifests: &[&Manifest], pod_count: usize) -> Option<Cluster> {
        let slice = self.existing_storage(manifests);
        let mut builder = ClusterBuilder {
            cluster: self.index.observed,
            manifests,
            snapshot: self.index.snapshot(&slice)?,
            assumptions: Vec::new(),
        };
        let constraints = NodeConstraints {
            pods: group::workloads(manifests)
                .map(|(.., workload)| &workload.template)
                .collect(),
            volumes: group::volumes(manifests)
                .map(|(_, volume)| volume)
                .chain(slice.volumes)
                .collect(),
            classes: group::classes(manifests).map(|(_, class)| class).collect(),
        };
        // Existing pods are not simulated, so nothing holds a volume.
        builder.snapshot.attachments.clear();
        if self.is_assumed {
            builder.snapshot.nodes = nodes::assumed(&constraints);
        } else {
            builder.snapshot.nodes =
                nodes::real(self.index.observed, &constraints, pod_count + SPARE_NODES);
            for claim in &mut builder.snapshot.claims {
                claim.selected_node = None;
                claim.owner = None;
            }
        }
        builder.add_drivers(&constraints);
        if self.is_assumed {
            let name = Name::new_unchecked(ASSUMED_CLASS);
            builder
                .snapshot
                .drivers
                .push(DriverFamily::ZonalDisk.driver(name.clone()));
            builder.snapshot.classes.push(StorageClass {
                is_default: true,
                ..stand_in_class(name.clone(), name)
            });
        }
        builder.add_stand_ins()?;
        Some(Cluster {
            world: World::from_snapshot(builder.snapshot).ok()?,
            assumptions: builder.assumptions,
        })
    }

    /// Returns the PVCs and PVs of the real cluster that `manifests` could use.
    fn existing_storage(&self, manifests: &[&Manifest]) -> Slice<'c> {
        let cluster = self.index.observed;
        let mut slice = Slice::default();
        for manifest in manifests {
            let namespace = manifest.namespace();
            match &manifest.spec {
                Spec::Claim(_) => slice
                    .claims
                    .extend(cluster.claims.get(namespace, manifest.name())),
                Spec::Volume(_) => slice
                    .volumes
                    .extend(cluster.volumes.get("", manifest.name())),
                Spec::Workload(_, workload) => {
                    let mounted = referenced_claims(workload)
                        .filter_map(|name| cluster.claims.get(namespace, name));
                    let own = cluster
                        .claims
                        .in_namespace(namespace)
                        .filter(|claim| workload.creates_claim(&claim.meta.name));
                    slice.claims.extend(mounted.chain(own));
                }
                _ => {}
            }
            let named = group::claims(manifest).filter_map(|claim| self.index.volume_of(claim));
            slice.volumes.extend(named);
        }
        let bound = slice
            .claims
            .iter()
            .filter_map(|claim| self.index.volume_of(claim));
        slice.volumes.extend(bound.chain(self.available_volumes()));
        slice
            .claims
            .sort_by_key(|claim| (&claim.meta.namespace, &claim.meta.name));
        slice.claims.dedup_by(|a, b| std::ptr::eq(*a, *b));
        slice.volumes.sort_by_key(|volume| &volume.meta.name);
        slice.volumes.dedup_by(|a, b| std::ptr::eq(*a, *b));
        slice
    }
}

/// Returns the StorageClass with this name, or the default one for `None`. The manifests take
/// precedence over the cluster.
fn find_class<'a>(
    cluster: &'a ObservedState,
    manifests: &[&'a Manifest],
    name: Option<&str>,
) -> Option<&'a observed::StorageClass> {
    let defined = group::classes(manifests).map(|(_, class)| class);
    let is_match = |class: &&observed::StorageClass| match name {
        Some(name) => class.meta.name == name,
        None => class.default == Some(true),
    };
    defined.filter(is_match).last().or_else(|| match name {
        Some(name) => cluster.classes.get("", name),
        None => cluster.default_class(),
    })
}

/// Returns the name of the CSI driver of a PV, or of a driver that behaves like its volume source.
pub fn volume_driver(volume: &observed::Volume) -> &str {
    let is_disk = volume
        .meta
        .unmodeled
        .iter()
        .any(|field| is_in_tree_disk(field));
    text(&volume.driver).unwrap_or(if is_disk {
        IN_TREE_DISK
    } else {
        NO_PROVISIONER
    })
}

/// Converts a StorageClass. A driver's own zone key is replaced by the standard one.
pub(super) fn convert_class(class: &observed::StorageClass) -> Option<StorageClass> {
    let mut converted = snapshot::class(class)?;
    for label in &mut converted.allowed_topologies {
        if is_zone_key(&label.key) {
            label.key = ZONE.into();
        }
    }
    Some(converted)
}

/// Returns a StorageClass with the settings that managed clusters give their default one.
fn stand_in_class(name: Name, driver: Name) -> StorageClass {
    StorageClass {
        binding_mode: VolumeBindingMode::WaitForFirstConsumer,
        allow_volume_expansion: true,
        ..StorageClass::new(name, driver)
    }
}

/// Adds the drivers, StorageClasses and stand-ins that some manifests need to a snapshot.
struct ClusterBuilder<'a> {
    cluster: &'a ObservedState,
    manifests: &'a [&'a Manifest],
    snapshot: ClusterSnapshot,
    assumptions: Vec<Assumption>,
}

impl ClusterBuilder<'_> {
    /// Adds the driver of every StorageClass and PV, with the capabilities that are known for it.
    fn add_drivers(&mut self, constraints: &NodeConstraints<'_>) {
        let classes = Vec::from_iter(
            self.cluster
                .classes
                .iter()
                .chain(constraints.classes.iter().copied()),
        );
        let provisioners = classes.iter().filter_map(|class| text(&class.provisioner));
        let volumes = constraints
            .volumes
            .iter()
            .map(|volume| volume_driver(volume));
        for driver in provisioners
            .chain(volumes)
            .chain([REGIONAL_DISK, ZONE_REDUNDANT_DISK])
        {
            let Some(name) = snapshot::driver_name(driver) else {
                continue;
            };
            let mut converted = DriverFamily::of(driver)
                .unwrap_or(UNKNOWN_FAMILY)
                .driver(name);
            converted.attach_required = self
                .attach_required(driver)
                .unwrap_or(converted.attach_required);
            self.snapshot
                .drivers
                .retain(|other| other.name != converted.name);
            self.snapshot.drivers.push(converted);
        }

        self.snapshot.classes = self
            .cluster
            .classes
            .iter()
            .filter_map(convert_class)
            .collect();
        snapshot::keep_newest_default(&mut self.snapshot.classes, self.cluster);
        // If a StorageClass has `allowedTopologies`, its label key replaces the zone label as the
        // topology key of the driver.
        for class in classes.into_iter().filter_map(convert_class) {
            let mut drivers = self.snapshot.drivers.iter_mut();
            if let Some(label) = class.allowed_topologies.first()
                && let Some(driver) = drivers.find(|driver| driver.name == class.driver)
                && driver.topology_key.as_deref() == Some(ZONE)
            {
                driver.topology_key = Some(label.key.clone());
            }
        }
    }

    /// Returns `attachRequired` from a CSIDriver in the manifests or the cluster.
    fn attach_required(&self, driver: &str) -> Option<bool> {
        let defined = self
            .manifests
            .iter()
            .find_map(|manifest| match &manifest.spec {
                Spec::Driver(object) if manifest.name() == driver => Some(&**object),
                _ => None,
            });
        defined
            .or(self.cluster.drivers.get("", driver))?
            .attach_required
    }

    /// Adds a stand-in for each PVC, PV and StorageClass that may exist outside the input.
    /// Returns `None` if an object lacks a required field.
    fn add_stand_ins(&mut self) -> Option<()> {
        for &manifest in self.manifests {
            if let Spec::Volume(volume) = &manifest.spec {
                self.note_unknown_driver(Kind::Pv, manifest.name(), volume_driver(volume));
            }
            for (_, claim) in group::claim_name_fields(manifest) {
                self.add_claim(manifest.namespace(), claim)?;
            }
            for claim in group::claims(manifest) {
                self.add_volume(claim)?;
                self.add_class(claim)?;
            }
        }
        Some(())
    }

    /// Adds a stand-in for a PVC, if the input does not show whether it exists. Returns `None` if
    /// the name is invalid.
    fn add_claim(&mut self, namespace: &str, name: &str) -> Option<()> {
        let defines_it = |other: &&Manifest| {
            other.namespace() == namespace
                && match &other.spec {
                    Spec::Claim(_) => other.name() == name,
                    Spec::Workload(_, workload) => workload.creates_claim(name),
                    _ => false,
                }
        };
        if self.manifests.iter().any(defines_it)
            || self.cluster.claims.get(namespace, name).is_some()
            || self.cluster.lacks_claim(namespace, name)
        {
            return Some(());
        }
        // A PVC with a name such as `media-nfs` is most likely a file share.
        let provisioner = known_class(name)
            .map(|class| class.provisioner)
            .filter(|driver| DriverFamily::of(driver) == Some(DriverFamily::FileShare));
        let driver = self.add_stand_in_driver(Kind::Pvc, name, provisioner)?;
        self.add_stand_in_class(stand_in_class(driver.clone(), driver.clone()));
        let mut claim = Claim::pending(snapshot::name(namespace)?, snapshot::name(name)?);
        claim.spec.class = Some(driver);
        if !self.snapshot.claims.contains(&claim) {
            self.snapshot.claims.push(claim);
        }
        Some(())
    }

    /// Adds a stand-in for the PV in a PVC's `volumeName`, if the input does not show whether that
    /// PV exists. Returns `None` if the name is invalid.
    fn add_volume(&mut self, claim: &observed::Claim) -> Option<()> {
        let Some(name) = non_empty(&claim.volume) else {
            return Some(());
        };
        if group::volumes(self.manifests).any(|(volume, _)| volume.name() == name)
            || self.cluster.volumes.get("", name).is_some()
            || self.cluster.lists(Kind::Pv)
        {
            return Some(());
        }
        // Such a PV is usually of the kind that its PVC's StorageClass provisions.
        let class = non_empty(&claim.class).unwrap_or(name);
        let defined = find_class(self.cluster, self.manifests, Some(class));
        let provisioner = defined
            .and_then(|class| text(&class.provisioner))
            .or(known_class(class).map(|class| class.provisioner))
            .filter(|provisioner| *provisioner != NO_PROVISIONER);
        let driver = self.add_stand_in_driver(Kind::Pv, name, provisioner)?;

        // Give the PV what the PVC requests and reserve it, so that the two bind.
        let name = snapshot::name(name)?;
        let Some(claim) = snapshot::claim(claim, None).map(|claim| claim.spec) else {
            return Some(());
        };
        let mut volume = Volume::bound(name, driver, claim.namespace, claim.name);
        volume.phase = VolumePhase::Available;
        volume.spec.size = claim.size;
        volume.spec.access_modes = claim.access_modes;
        if self
            .snapshot
            .volumes
            .iter()
            .all(|other| other.spec.name != volume.spec.name)
        {
            self.snapshot.volumes.push(volume);
        }
        Some(())
    }

    /// Adds a stand-in for a PVC's StorageClass, if the input does not show whether that class
    /// exists. Returns `None` if the name is invalid or the class has no `provisioner`.
    fn add_class(&mut self, claim: &observed::Claim) -> Option<()> {
        let name = non_empty(&claim.class);
        if !claim.classless
            && let Some(class) = find_class(self.cluster, self.manifests, name)
        {
            let provisioner = text(&class.provisioner)?;
            self.note_unknown_driver(Kind::StorageClass, &class.meta.name, provisioner);
            return Some(());
        }
        let Some(name) = name.filter(|_| !self.cluster.lists(Kind::StorageClass)) else {
            return Some(());
        };
        // Static PVs often have a class name, such as `manual` or `nfs`, that provisions nothing.
        let known = known_class(name);
        let has_volumes = group::volumes(self.manifests)
            .any(|(_, volume)| non_empty(&volume.class) == Some(name));
        if has_volumes && !known.as_ref().is_some_and(|class| class.is_exact) {
            return Some(());
        }
        let provisioner = known.as_ref().map(|class| class.provisioner);
        let driver = self.add_stand_in_driver(Kind::StorageClass, name, provisioner)?;
        let mut class = stand_in_class(snapshot::name(name)?, driver);
        class.binding_mode = known.map_or(class.binding_mode, |known| known.binding_mode);
        self.add_stand_in_class(class);
        Some(())
    }

    fn add_stand_in_class(&mut self, class: StorageClass) {
        if !self.snapshot.classes.contains(&class) {
            self.snapshot.classes.push(class);
        }
    }

    /// Adds the driver for an object that is not in the input, and records the assumption that it
    /// behaves like `provisioner`. Returns the name of the driver.
    fn add_stand_in_driver(
        &mut self,
        kind: Kind,
        name: &str,
        provisioner: Option<&str>,
    ) -> Option<Name> {
        let object = match kind {
            Kind::Pvc => format!("PVC {name}"),
            Kind::Pv => format!("PV {name}"),
            _ => format!("StorageClass {name}"),
        };
        let known = provisioner.and_then(|driver| Some((driver, DriverFamily::of(driver)?)));
        let text = match known {
            Some((driver, _)) => localized!(
                "入力にない {object} は、{driver} と同様に動作すると想定しています。",
                "{object}, which is not in the input, behaves like {driver}."
            ),
            None => localized!(
                "入力にない {object} のボリュームは、同時に 1 台のノードにだけアタッチできると想定しています。",
                "{object}, which is not in the input, is backed by a single-node disk."
            ),
        };
        let remedy = localized!(
            "異なる場合は、そのマニフェストを入力に追加してください。",
            "If not, add its manifest."
        );
        self.assume(kind, name, text.and(&remedy));

        let (suffix, family) = known.unwrap_or(("disk", UNKNOWN_FAMILY));
        let name = snapshot::driver_name(&format!("{UNKNOWN_STORAGE}.{suffix}"))?;
        let drivers = &mut self.snapshot.drivers;
        if drivers.iter().all(|driver| driver.name != name) {
            drivers.push(family.driver(name.clone()));
        }
        Some(name)
    }

    /// Records an assumption if the driver of a PV or StorageClass is not known.
    fn note_unknown_driver(&mut self, kind: Kind, name: &str, driver: &str) {
        if DriverFamily::of(driver).is_none() && self.attach_required(driver).is_none() {
            let text = localized!(
                "ドライバー {driver} は、ReadWriteOnce のボリュームを同時に 1 台のノードにだけアタッチすると想定しています。異なる場合は、その CSIDriver を入力に追加してください。",
                "Driver {driver} attaches a ReadWriteOnce volume to one node at a time. If not, add its CSIDriver object."
            );
            self.assume(kind, name, text);
        }
    }

    fn assume(&mut self, kind: Kind, name: &str, text: Text) {
        let name = name.into();
        self.assumptions.push(Assumption { kind, name, text });
    }
}
