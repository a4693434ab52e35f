//! Splits the manifests into groups that cannot affect each other, so that the time to check them
//! grows linearly.

use std::collections::{HashMap, HashSet};
use tsunagu_model::cluster::{PodSelector, Requirement, SelectorKey};
use tsunagu_parser::observed::{Claim, StorageClass, Volume, Workload, non_empty};
use tsunagu_parser::unapplied::{Controller, FieldPath, Manifest, Spec};

const CLAIM: &str = "PersistentVolumeClaim";
const VOLUME: &str = "PersistentVolume";

/// The kind, namespace and name of an object, which stay the same across an upgrade.
pub type ObjectKey<'m> = (&'m str, &'m str, &'m str);

/// Returns the [`ObjectKey`] of a manifest.
pub fn object_key(manifest: &Manifest) -> ObjectKey<'_> {
    (manifest.kind(), manifest.namespace(), manifest.name())
}

/// Indexes manifests by their [`ObjectKey`].
pub fn by_key<'m>(manifests: &[&'m Manifest]) -> HashMap<ObjectKey<'m>, &'m Manifest> {
    manifests
        .iter()
        .map(|&manifest| (object_key(manifest), manifest))
        .collect()
}

/// Returns whether the simulation uses objects of this kind.
pub fn is_simulated(manifest: &Manifest) -> bool {
    !matches!(
        manifest.spec,
        Spec::OtherBuiltIn | Spec::Custom | Spec::Invalid(..) | Spec::NotAnObject
    )
}

/// Returns the workloads among `manifests`.
pub fn workloads<'m>(
    manifests: &[&'m Manifest],
) -> impl Iterator<Item = (&'m Manifest, Controller, &'m Workload)> {
    manifests
        .iter()
        .filter_map(|&manifest| match &manifest.spec {
            Spec::Workload(controller, workload) => Some((manifest, *controller, &**workload)),
            _ => None,
        })
}

/// Returns the PVs among `manifests`.
pub fn volumes<'m>(manifests: &[&'m Manifest]) -> impl Iterator<Item = (&'m Manifest, &'m Volume)> {
    manifests
        .iter()
        .filter_map(|&manifest| match &manifest.spec {
            Spec::Volume(volume) => Some((manifest, &**volume)),
            _ => None,
        })
}

/// Returns the StorageClasses among `manifests`.
pub fn classes<'m>(
    manifests: &[&'m Manifest],
) -> impl Iterator<Item = (&'m Manifest, &'m StorageClass)> {
    manifests
        .iter()
        .filter_map(|&manifest| match &manifest.spec {
            Spec::Class(class) => Some((manifest, &**class)),
            _ => None,
        })
}

/// Returns the PVC that a manifest defines, or the PVC templates of a workload.
pub fn claims(manifest: &Manifest) -> impl Iterator<Item = &Claim> {
    let (own, ephemeral): (&[Claim], &[Claim]) = match &manifest.spec {
        Spec::Claim(claim) => (std::slice::from_ref(claim), &[]),
        Spec::Workload(_, workload) => (
            &workload.claim_templates,
            &workload.template.ephemeral_templates,
        ),
        _ => (&[], &[]),
    };
    own.iter().chain(ephemeral)
}

/// Returns a name for the PVC of each generic ephemeral volume, and the path of its template.
pub fn ephemeral_templates(manifest: &Manifest) -> impl Iterator<Item = (String, FieldPath)> {
    pod_volumes(manifest).filter_map(|volume| {
        let name = manifest.text(&volume.join("name")).unwrap_or("volume");
        let template = volume.join("ephemeral.volumeClaimTemplate");
        manifest
            .has(&template)
            .then(|| (ephemeral_claim_name(manifest, name), template))
    })
}

/// Returns the name of the one PVC that stands for a generic ephemeral volume of all of a
/// workload's pods.
pub(super) fn ephemeral_claim_name(workload: &Manifest, volume: &str) -> String {
    format!("{}-{volume}", workload.name())
}

/// Returns the paths of the entries in the `volumes` of a workload's pods.
pub fn pod_volumes(manifest: &Manifest) -> impl Iterator<Item = FieldPath> + use<> {
    let volumes = match manifest.spec {
        Spec::Workload(controller, _) => {
            Some(manifest.items(controller.template_path().join("spec.volumes")))
        }
        _ => None,
    };
    volumes.into_iter().flatten()
}

/// Returns the paths of the `claimName` fields in a workload's `volumes`, apart from those that a
/// volume claim template of the same name replaces.
pub fn claim_name_fields(workload: &Manifest) -> impl Iterator<Item = (FieldPath, &str)> {
    pod_volumes(workload).filter_map(|volume| {
        let field = volume.join("persistentVolumeClaim.claimName");
        let claim = workload.text(&field)?;
        let is_used =
            matches!(&workload.spec, Spec::Workload(_, spec) if spec.template.mounts(claim));
        is_used.then_some((field, claim))
    })
}

/// Returns the path of the `claimName` with which a workload refers to a PVC.
pub fn claim_name_field(workload: &Manifest, claim: &str) -> Option<FieldPath> {
    claim_name_fields(workload).find_map(|(field, name)| (name == claim).then_some(field))
}

/// Returns whether the pods of a workload use any PVC.
pub fn has_storage(workload: &Workload) -> bool {
    !workload.claim_templates.is_empty() || workload.template.claim_names().next().is_some()
}

/// Returns the names of the PVCs in a workload's `volumes`, apart from generic ephemeral volumes.
pub fn referenced_claims(workload: &Workload) -> impl Iterator<Item = &str> {
    let pod = &workload.template;
    pod.claim_names()
        .filter(|name| !pod.ephemeral.iter().any(|ephemeral| ephemeral == name))
}

/// Manifests that are simulated together.
#[derive(Clone, Default)]
pub struct Group<'m> {
    /// The version that is about to be applied.
    pub current: Vec<&'m Manifest>,
    /// `None` if the installed version is not known.
    pub previous: Option<Vec<&'m Manifest>>,
}

impl<'m> Group<'m> {
    /// Collects the objects to simulate. As with `kubectl apply`, the last definition of an object
    /// takes effect.
    pub fn new(current: &'m [Manifest], previous: Option<&'m [Manifest]>) -> Group<'m> {
        let effective = |manifests: &'m [Manifest]| {
            let mut seen = HashSet::new();
            let mut last: Vec<&Manifest> = manifests
                .iter()
                .rev()
                .filter(|manifest| is_simulated(manifest) && seen.insert(object_key(manifest)))
                .collect();
            last.reverse();
            last
        };
        Group {
            current: effective(current),
            previous: previous.map(effective),
        }
    }

    /// Returns the previous manifests, followed by the current ones.
    pub fn both_versions(&self) -> Vec<&'m Manifest> {
        let previous = self.previous.iter().flatten();
        previous.chain(&self.current).copied().collect()
    }

    /// Splits the group into smaller groups of objects that refer to each other.
    ///
    /// All StorageClasses and CSIDrivers are added to every group, as is any Namespace that the
    /// upgrade removes. At least one group is returned, even if it has only these shared objects.
    /// `existing_volumes` are the PVs that are available in the cluster.
    pub fn partition(&self, default_class: &str, existing_volumes: &[&Volume]) -> Vec<Group<'m>> {
        let manifests = self.both_versions();
        let links = Links::new(&manifests, default_class, existing_volumes);
        let previous_count = manifests.len() - self.current.len();
        let current: HashSet<_> = self
            .current
            .iter()
            .map(|manifest| object_key(manifest))
            .collect();
        let is_shared = |manifest: &Manifest| match manifest.spec {
            Spec::Class(_) | Spec::Driver(_) => true,
            Spec::Namespace => !current.contains(&object_key(manifest)),
            _ => false,
        };
        let (shared, own): (Vec<usize>, Vec<usize>) =
            (0..manifests.len()).partition(|&index| is_shared(manifests[index]));

        let mut sets = connected_sets(&own, |index| links.of(manifests[index]));
        if sets.is_empty() {
            sets.push(Vec::new());
        }
        let to_group = |mut indices: Vec<usize>| {
            indices.extend(&shared);
            indices.sort_unstable();
            let (previous, current) =
                indices.split_at(indices.partition_point(|&index| index < previous_count));
            let resolve =
                |indices: &[usize]| indices.iter().map(|&index| manifests[index]).collect();
            Group {
                current: resolve(current),
                previous: self.previous.is_some().then(|| resolve(previous)),
            }
        };
        sets.into_iter().map(to_group).collect()
    }
}

/// A key that puts all objects that share it into the same group.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Link<'a> {
    Object(ObjectKey<'a>),
    /// The unreserved PVs of a StorageClass, for which its PVCs compete.
    Pool(&'a str),
}

/// Returns the sets of `members` that are connected through shared links.
fn connected_sets<'a>(
    members: &[usize],
    links_of: impl Fn(usize) -> Vec<Link<'a>>,
) -> Vec<Vec<usize>> {
    let mut unvisited: HashMap<usize, Vec<Link<'_>>> = HashMap::new();
    let mut linked: HashMap<Link<'_>, Vec<usize>> = HashMap::new();
    for &member in members {
        for link in unvisited.entry(member).or_insert(links_of(member)) {
            linked.entry(*link).or_default().push(member);
        }
    }
    let mut sets = Vec::new();
    for &start in members {
        let (mut set, mut queue) = (Vec::new(), vec![start]);
        while let Some(member) = queue.pop() {
            if let Some(links) = unvisited.remove(&member) {
                set.push(member);
                queue.extend(
                    links
                        .iter()
                        .filter_map(|link| linked.remove(link))
                        .flatten(),
                );
            }
        }
        if !set.is_empty() {
            sets.push(set);
        }
    }
    sets
}

/// Resolves the references between manifests.
struct Links<'a> {
    /// The workloads, under the keys of their pods' namespace and labels.
    by_label: HashMap<SelectorKey, Vec<(&'a Manifest, &'a Workload)>>,
    /// The StatefulSets, by the namespace and name of their PVCs without the ordinal.
    by_claim_prefix: HashMap<(&'a str, String), &'a Manifest>,
    /// The StorageClasses that have both an unreserved PV and a PVC that could bind to it.
    pools: HashSet<&'a str>,
    default_class: &'a str,
    /// Whether there is a PV without a class that no PVC names.
    has_spare_classless_volume: bool,
}

impl<'a> Links<'a> {
    fn new(
        manifests: &[&'a Manifest],
        default_class: &'a str,
        existing_volumes: &[&'a Volume],
    ) -> Links<'a> {
        let mut links = Links {
            by_label: HashMap::new(),
            by_claim_prefix: HashMap::new(),
            pools: HashSet::new(),
            default_class,
            has_spare_classless_volume: false,
        };
        for (manifest, _, workload) in workloads(manifests) {
            let labels = &workload.template.constraints.scheduling.labels;
            for key in SelectorKey::of_pod(manifest.namespace(), labels) {
                let entry = links.by_label.entry(key);
                entry.or_default().push((manifest, workload));
            }
            for template in &workload.claim_templates {
                let prefix = format!("{}-{}", template.meta.name, manifest.name());
                links
                    .by_claim_prefix
                    .insert((manifest.namespace(), prefix), manifest);
            }
        }
        let all_claims = || manifests.iter().flat_map(|manifest| claims(manifest));
        let named: HashSet<&str> = all_claims()
            .filter_map(|claim| non_empty(&claim.volume))
            .collect();
        let mut classes_with_volumes = HashSet::new();
        let all_volumes = volumes(manifests)
            .map(|(_, volume)| volume)
            .chain(existing_volumes.iter().copied());
        for volume in all_volumes.filter(|volume| volume.claim_ref().is_none()) {
            let class = non_empty(&volume.class).unwrap_or_default();
            classes_with_volumes.insert(class);
            links.has_spare_classless_volume |=
                class.is_empty() && !named.contains(&*volume.meta.name);
        }
        links.pools = all_claims()
            .filter(|claim| non_empty(&claim.volume).is_none())
            .flat_map(|claim| links.classes_of(claim))
            .filter(|class| classes_with_volumes.contains(class))
            .collect();
        links
    }

    /// Returns the two StorageClass names whose PVs a PVC may be intended for, where `""` means no
    /// class. They are equal unless the PVC omits `storageClassName`.
    fn classes_of(&self, claim: &'a Claim) -> [&'a str; 2] {
        match non_empty(&claim.class) {
            Some(class) => [class; 2],
            None if claim.classless => [""; 2],
            None if self.has_spare_classless_volume => [self.default_class, ""],
            None => [self.default_class; 2],
        }
    }

    /// Returns the links of one object, including the one to itself.
    fn of(&self, manifest: &'a Manifest) -> Vec<Link<'a>> {
        let namespace = manifest.namespace();
        let pool = |class| self.pools.contains(class).then_some(Link::Pool(class));
        let mut links = vec![Link::Object(object_key(manifest))];
        for claim in claims(manifest) {
            match non_empty(&claim.volume) {
                Some(volume) => links.push(Link::Object((VOLUME, "", volume))),
                None => links.extend(self.classes_of(claim).into_iter().filter_map(pool)),
            }
        }
        match &manifest.spec {
            Spec::Workload(_, workload) => {
                for claim in referenced_claims(workload) {
                    links.extend(self.claim(namespace, claim));
                }
                for selector in workload.template.constraints.scheduling.selectors() {
                    links.extend(self.selected(selector));
                }
            }
            Spec::Claim(_) => links.extend(self.claim(namespace, manifest.name())),
            Spec::Volume(volume) => match volume.claim_ref() {
                Some((namespace, claim)) => links.extend(self.claim(namespace, claim)),
                None => links.extend(pool(non_empty(&volume.class).unwrap_or_default())),
            },
            Spec::Budget(budget) => {
                links.extend(self.selected(&budget_selector(manifest, budget.selector.as_deref())));
            }
            Spec::Autoscaler(autoscaler) => {
                let target = (
                    &*autoscaler.target_kind,
                    namespace,
                    &*autoscaler.target_name,
                );
                links.push(Link::Object(target));
            }
            _ => {}
        }
        links
    }

    /// Returns the link to a PVC. If the PVC is named like one that a StatefulSet creates from its
    /// `volumeClaimTemplates`, also returns the link to that StatefulSet.
    fn claim(&self, namespace: &'a str, name: &'a str) -> impl Iterator<Item = Link<'a>> + use<'a> {
        let stateful_set = name
            .rsplit_once('-')
            .and_then(|(prefix, _)| self.by_claim_prefix.get(&(namespace, prefix.into())))
            .map(|manifest| object_key(manifest));
        [Some((CLAIM, namespace, name)), stateful_set]
            .into_iter()
            .flatten()
            .map(Link::Object)
    }

    /// Returns the links to the workloads whose pods a selector matches.
    fn selected(&self, selector: &PodSelector) -> Vec<Link<'a>> {
        let keys = selector.keys();
        keys.iter()
            .filter_map(|key| self.by_label.get(key))
            .flatten()
            .filter(|(manifest, workload)| {
                selector.matches(
                    manifest.namespace(),
                    &workload.template.constraints.scheduling.labels,
                )
            })
            .map(|(manifest, _)| Link::Object(object_key(manifest)))
            .collect()
    }
}

/// Returns the selector for the pods that a PodDisruptionBudget covers.
pub(super) fn budget_selector(budget: &Manifest, labels: Option<&[Requirement]>) -> PodSelector {
    PodSelector {
        namespaces: Vec::from_iter(crate::snapshot::name(budget.namespace())),
        namespace_selector: None,
        labels: labels.map(<[Requirement]>::to_vec),
    }
}
