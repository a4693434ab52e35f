//! Builds the cluster into which a group of manifests is installed.

use super::drivers::{DriverFamily, REGIONAL_DISK, ZONE_REDUNDANT_DISK, is_in_tree_disk};
use super::gap::Gap;
use super::group::{self, referenced_claims};
use super::nodes::{self, NodeConstraints};
use crate::snapshot::{self, Index, Slice, is_zone_key};
use crate::text::localized;
use tsunagu_i18n::Lang;
use tsunagu_kubectl::observed::{
    self, Kind, NO_PROVISIONER, Observation, ObservedState, VolumeStatus, non_empty, text,
};
use tsunagu_kubectl::unapplied::{FieldPath, Manifest, Spec};
use tsunagu_model::cluster::observed::{Claim, ClusterSnapshot, Volume};
use tsunagu_model::cluster::{CsiDriver, StorageClass, VolumePhase, World, ZONE};
use tsunagu_model::names::Name;
use tsunagu_model::volume::{ReclaimPolicy, VolumeBindingMode};

/// The model's name for the default StorageClass of the assumed cluster, and for its driver.
pub const ASSUMED_CLASS: &str = "assumed-default";
/// The model's name for the driver and StorageClass of storage that the input does not describe.
pub const UNKNOWN_STORAGE: &str = "unknown-storage";
/// The driver that stands in for every in-tree disk. It attaches a volume to one node in any zone.
const IN_TREE_DISK: &str = "kubernetes.io/rbd";

/// How many interchangeable nodes of a real cluster are simulated, beyond one for each pod.
const SPARE_NODES: usize = 2;

/// How to simulate storage that the input refers to but does not describe.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum UnknownStorage {
    /// As a file share, which cannot cause a failure.
    Shared,
    /// As a disk that attaches to one node, unless it is ReadWriteMany.
    Disk,
}

/// The real or assumed cluster.
pub struct Environment<'c> {
    /// The real cluster, which is empty if there is none.
    pub index: Index<'c>,
    /// Whether there is no real cluster, so that a small one is assumed.
    pub is_assumed: bool,
}

/// A simulated cluster without the objects of the manifests.
pub struct Cluster<'m> {
    /// The nodes, drivers, StorageClasses and existing storage.
    pub world: World,
    /// The references to storage that is replaced by a stand-in.
    pub unknown: Vec<Gap<'m>>,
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

    /// Returns the PVs of the real cluster that a new PVC could bind to.
    pub fn available_volumes(&self) -> impl Iterator<Item = &'c observed::Volume> + use<'c> {
        let volumes = self.index.observed.volumes.iter();
        volumes.filter(|volume| volume.status.is(VolumeStatus::Available))
    }

    /// Builds the cluster for `manifests`, which will run about `pod_count` pods. Returns `None` if
    /// an object lacks a required field, or the objects of the real cluster contradict each other.
    pub fn cluster<'m>(
        &self,
        manifests: &[&'m Manifest],
        pod_count: usize,
        unknown_storage: UnknownStorage,
    ) -> Option<Cluster<'m>> {
        let slice = self.existing_storage(manifests);
        let mut builder = ClusterBuilder {
            cluster: self.index.observed,
            manifests,
            unknown_storage,
            snapshot: self.index.snapshot(&slice)?,
            unknown: Vec::new(),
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
            unknown: builder.unknown,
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
        name,
        driver,
        binding_mode: VolumeBindingMode::WaitForFirstConsumer,
        reclaim_policy: ReclaimPolicy::Delete,
        allow_volume_expansion: true,
        is_default: false,
        allowed_topologies: Vec::new(),
    }
}

/// Adds the drivers, StorageClasses and stand-ins that some manifests need to a snapshot.
struct ClusterBuilder<'a, 'm> {
    cluster: &'a ObservedState,
    manifests: &'a [&'m Manifest],
    unknown_storage: UnknownStorage,
    snapshot: ClusterSnapshot,
    /// The references to storage that is replaced by a stand-in.
    unknown: Vec<Gap<'m>>,
}

impl<'m> ClusterBuilder<'_, 'm> {
    fn unknown_driver(&self, name: Name) -> CsiDriver {
        match self.unknown_storage {
            UnknownStorage::Shared => DriverFamily::FileShare.driver(name),
            UnknownStorage::Disk => DriverFamily::AttachedShare.driver(name),
        }
    }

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
        for driver in
            provisioners
                .chain(volumes)
                .chain([REGIONAL_DISK, ZONE_REDUNDANT_DISK, UNKNOWN_STORAGE])
        {
            let Some(name) = snapshot::driver_name(driver) else {
                continue;
            };
            let mut converted = match DriverFamily::of(driver) {
                Some(family) => family.driver(name),
                None => self.unknown_driver(name),
            };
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
        let unknown = Name::new_unchecked(UNKNOWN_STORAGE);
        self.snapshot
            .classes
            .push(stand_in_class(unknown.clone(), unknown));
        for &manifest in self.manifests {
            if let Spec::Volume(volume) = &manifest.spec {
                self.note_unknown_driver(manifest, "spec.csi.driver".into(), volume_driver(volume));
            }
            for volume in group::pod_volumes(manifest) {
                self.add_claim(manifest, volume.join("persistentVolumeClaim.claimName"));
            }
            for (claim, spec) in group::claims(manifest).zip(group::claim_spec_paths(manifest)) {
                self.add_volume(manifest, claim, &spec)?;
                self.add_class(manifest, claim, &spec)?;
            }
        }
        Some(())
    }

    /// Adds a stand-in for the PVC that `field` refers to, if the input does not show whether that
    /// PVC exists.
    fn add_claim(&mut self, manifest: &'m Manifest, field: FieldPath) {
        let namespace = manifest.namespace();
        let Some(name) = manifest.text(&field) else {
            return;
        };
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
            return;
        }
        let reason = localized!(
            "PVC {name} は入力にありません。",
            "PVC {name} is not in the input."
        );
        self.unknown.push(Gap::new(manifest, field, reason));

        let (Some(namespace), Some(name)) = (snapshot::name(namespace), snapshot::name(name))
        else {
            return;
        };
        let mut claim = Claim::pending(namespace, name);
        claim.spec.class = Some(Name::new_unchecked(UNKNOWN_STORAGE));

        if !self.snapshot.claims.contains(&claim) {
            self.snapshot.claims.push(claim);
        }
    }

    /// Adds a stand-in for the PV in a PVC's `volumeName`, if the input does not show whether that
    /// PV exists. Returns `None` if the name is invalid.
    fn add_volume(
        &mut self,
        manifest: &'m Manifest,
        claim: &observed::Claim,
        spec: &FieldPath,
    ) -> Option<()> {
        let Some(name) = non_empty(&claim.volume) else {
            return Some(());
        };
        if group::volumes(self.manifests).any(|(volume, _)| volume.name() == name)
            || self.cluster.volumes.get("", name).is_some()
            || self.cluster.lists(Kind::Pv)
        {
            return Some(());
        }
        let reason = localized!(
            "PV {name} は入力にありません。",
            "PV {name} is not in the input."
        );
        self.unknown
            .push(Gap::new(manifest, spec.join("volumeName"), reason));

        // Give the PV what the PVC requests and reserve it, so that the two bind.
        let name = snapshot::name(name)?;
        let Some(claim) = snapshot::claim(claim, None).map(|claim| claim.spec) else {
            return Some(());
        };
        let mut volume = Volume::bound(
            name,
            Name::new_unchecked(UNKNOWN_STORAGE),
            claim.namespace,
            claim.name,
        );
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
    fn add_class(
        &mut self,
        manifest: &'m Manifest,
        claim: &observed::Claim,
        spec: &FieldPath,
    ) -> Option<()> {
        let field = spec.join("storageClassName");
        let name = non_empty(&claim.class);
        if !claim.classless
            && let Some(class) = find_class(self.cluster, self.manifests, name)
        {
            self.note_unknown_driver(manifest, field, text(&class.provisioner)?);
            return Some(());
        }
        // Static PVs often have a class name, such as `manual`, for which there is no object.
        let has_volumes =
            group::volumes(self.manifests).any(|(_, volume)| non_empty(&volume.class) == name);
        let Some(name) = name.filter(|_| !has_volumes && !self.cluster.lists(Kind::StorageClass))
        else {
            return Some(());
        };
        let reason = localized!(
            "StorageClass {name} は入力にありません。",
            "StorageClass {name} is not in the input."
        );
        self.unknown.push(Gap::new(manifest, field, reason));
        let class = stand_in_class(snapshot::name(name)?, Name::new_unchecked(UNKNOWN_STORAGE));
        if !self.snapshot.classes.contains(&class) {
            self.snapshot.classes.push(class);
        }
        Some(())
    }

    /// Records a gap if the capabilities of a driver are not known.
    fn note_unknown_driver(&mut self, manifest: &'m Manifest, field: FieldPath, driver: &str) {
        if DriverFamily::of(driver).is_none() {
            let reason = localized!(
                "ドライバー {driver} が対応するアクセスモードとトポロジーは不明です。",
                "The access modes and topology that driver {driver} supports are not known."
            );
            self.unknown.push(Gap::new(manifest, field, reason));
        }
    }
}
