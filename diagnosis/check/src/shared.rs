//! Finds the StorageClasses, PVs and PVCs that one application uses and another defines.

use crate::Application;
use std::collections::{HashMap, HashSet};
use std::path::Path;
use tsunagu_convert::manifests::environment::Assumption;
use tsunagu_convert::manifests::group::{self, ObjectKey, object_key};
use tsunagu_i18n::localized;
use tsunagu_parser::ObservedState;
use tsunagu_parser::observed::{Claim, Kind, non_empty, text};
use tsunagu_parser::unapplied::{FieldPath, Manifest, Spec};

/// A way to refer to an object.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Reference<'a> {
    /// By kind and name.
    Named(&'a str, &'a str),
    /// As the default StorageClass.
    DefaultClass,
    /// As a PV whose `claimRef` has this name.
    ReservedFor(&'a str),
    /// As a PV of this class, which no PVC of its own application can use.
    Spare(&'a str),
    /// As any other PV in this folder and of that class. Only the applications inside can use it.
    InFolder(&'a str, &'a str),
}

/// The storage objects of all applications.
pub(crate) struct SharedStorage<'a> {
    /// The objects, each with the name of its application.
    objects: HashMap<Reference<'a>, Vec<(&'a str, &'a Manifest)>>,
    /// The names of the PVCs that some application mounts without defining them, or that a custom
    /// resource refers to.
    pub(crate) imported_claims: HashSet<&'a str>,
    /// The names of the PVCs in the installed version of any application.
    pub(crate) installed_claims: HashSet<&'a str>,
    cluster: Option<&'a ObservedState>,
}

impl<'a> SharedStorage<'a> {
    pub(crate) fn new(
        applications: &[Application<'a>],
        cluster: Option<&'a ObservedState>,
    ) -> Self {
        let mut objects: HashMap<_, Vec<_>> = HashMap::new();
        let (mut imported_claims, mut installed_claims) = (HashSet::new(), HashSet::new());
        for application in applications {
            let own = claim_names(application.manifests);
            let mounted = application
                .manifests
                .iter()
                .flat_map(group::claim_name_fields);
            imported_claims.extend(
                mounted
                    .map(|(_, name)| name)
                    .filter(|name| !own.contains(name)),
            );
            imported_claims.extend(application.manifests.iter().flat_map(custom_references));
            installed_claims.extend(claim_names(application.previous.unwrap_or_default()));

            let claims = application.manifests.iter().flat_map(group::claims);
            let used_classes: HashSet<&str> = claims.map(class_name).collect();
            for manifest in application.manifests {
                let other = match &manifest.spec {
                    Spec::Class(class) => {
                        (class.default == Some(true)).then_some(Reference::DefaultClass)
                    }
                    Spec::Volume(volume) => match volume.claim_ref() {
                        Some((_, claim)) => Some(Reference::ReservedFor(claim)),
                        None => match non_empty(&volume.class).unwrap_or_default() {
                            class if used_classes.contains(class) => {
                                Some(Reference::InFolder(application.name, class))
                            }
                            class => Some(Reference::Spare(class)),
                        },
                    },
                    Spec::Claim(_) | Spec::Driver(_) => None,
                    _ => continue,
                };
                let named = Reference::Named(manifest.kind(), manifest.name());
                for reference in std::iter::once(named).chain(other) {
                    objects
                        .entry(reference)
                        .or_default()
                        .push((application.name, manifest));
                }
            }
        }
        SharedStorage {
            objects,
            imported_claims,
            installed_claims,
            cluster,
        }
    }

    /// Returns the objects that `own` refers to, directly or not, and that are defined neither
    /// there, nor in its `installed` version, nor in the cluster.
    pub(crate) fn used_by(
        &self,
        application: &str,
        own: &[Manifest],
        installed: &[Manifest],
    ) -> Vec<Manifest> {
        let mut defined: HashSet<ObjectKey<'_>> =
            own.iter().chain(installed).map(object_key).collect();
        let mut borrowed = Vec::new();
        for manifest in own {
            let namespace = manifest.namespace();
            for (_, name) in group::claim_name_fields(manifest) {
                let exists =
                    |cluster: &ObservedState| cluster.claims.get(namespace, name).is_some();
                if defined.insert(("PersistentVolumeClaim", namespace, name))
                    && !self.cluster.is_some_and(exists)
                {
                    borrowed.extend(self.claim(application, namespace, name));
                }
            }
        }

        let has_default = own.iter().any(is_default_class) || self.cluster.is_some();
        let mut references: Vec<_> = own
            .iter()
            .chain(&borrowed)
            .flat_map(references_of)
            .collect();
        references.retain(|reference| *reference != Reference::DefaultClass || !has_default);
        let mut cluster_scoped = Vec::new();
        while let Some(reference) = references.pop() {
            for manifest in self.resolve(application, reference) {
                if !self.is_in_cluster(manifest) && defined.insert(object_key(manifest)) {
                    references.extend(references_of(manifest));
                    cluster_scoped.push(manifest.clone());
                }
            }
        }
        borrowed.extend(cluster_scoped);
        borrowed
    }

    /// Returns the PVC of another application that a workload mounts. One without a namespace must
    /// be in a neighboring folder, because unrelated applications reuse names.
    fn claim(&self, application: &str, namespace: &str, name: &str) -> Option<Manifest> {
        let is_below_parent = |a: &str, b: &str| {
            Path::new(b)
                .parent()
                .is_none_or(|parent| Path::new(a).starts_with(parent))
        };
        let mut candidates = self
            .objects
            .get(&Reference::Named("PersistentVolumeClaim", name))?
            .clone();
        candidates.retain(|(other, claim)| match claim.namespace() {
            "" => is_below_parent(application, other) || is_below_parent(other, application),
            own => own == namespace,
        });
        let claim = unambiguous(nearest(application, &candidates))?;
        Some(claim.with_default_namespace(namespace))
    }

    /// Returns the objects for a reference from the closest applications that have any.
    fn resolve(&self, application: &str, reference: Reference<'_>) -> Vec<&'a Manifest> {
        let in_folder = match (reference, application.rsplit_once('/')) {
            (Reference::Spare(class), split) => self.objects.get(&Reference::InFolder(
                split.map_or(".", |(parent, _)| parent),
                class,
            )),
            _ => None,
        };
        let candidates = in_folder
            .or(self.objects.get(&reference))
            .map_or(&[][..], Vec::as_slice);
        let found = nearest(application, candidates);
        match reference {
            Reference::Named(..) | Reference::DefaultClass => Vec::from_iter(unambiguous(found)),
            Reference::ReservedFor(_) | Reference::Spare(_) | Reference::InFolder(..) => found,
        }
    }

    fn is_in_cluster(&self, manifest: &Manifest) -> bool {
        self.cluster.is_some_and(|cluster| match manifest.spec {
            Spec::Class(_) => cluster.classes.get("", manifest.name()).is_some(),
            Spec::Volume(_) => cluster.volumes.get("", manifest.name()).is_some(),
            _ => false,
        })
    }
}

/// Returns the objects of the other applications whose path has the most in common with that of
/// `application`. Those of the unnamed application take precedence.
fn nearest<'a>(application: &str, objects: &[(&str, &'a Manifest)]) -> Vec<&'a Manifest> {
    let closeness = |other: &str| {
        let pairs = Path::new(application).iter().zip(Path::new(other));
        (other.is_empty(), pairs.take_while(|(a, b)| a == b).count())
    };
    let best = objects.iter().map(|(other, _)| closeness(other)).max();
    let found = objects
        .iter()
        .filter(|(other, _)| Some(closeness(other)) == best);
    found.map(|(_, manifest)| *manifest).collect()
}

/// Returns the first of several definitions, unless they disagree.
fn unambiguous(definitions: Vec<&Manifest>) -> Option<&Manifest> {
    let content = |manifest: &Manifest| {
        let mut fields = manifest.leaves(&FieldPath::default());
        fields.retain(|field, _| field.keys().next() != Some("metadata"));
        (manifest.object(), fields)
    };
    let (first, others) = definitions.split_first()?;
    others
        .iter()
        .all(|other| content(other) == content(first))
        .then_some(first)
}

/// Returns the values in a custom resource that may be names of PVCs.
pub(crate) fn custom_references(manifest: &Manifest) -> impl Iterator<Item = &str> {
    let leaves = matches!(manifest.spec, Spec::Custom).then(|| manifest.leaves(&"spec".into()));
    leaves.into_iter().flatten().filter_map(|(field, _)| {
        let path = field.to_string().to_lowercase();
        manifest
            .text(&field)
            .filter(|_| path.contains("claim") || path.contains("pvc"))
    })
}

fn claim_names(manifests: &[Manifest]) -> HashSet<&str> {
    manifests
        .iter()
        .filter(|manifest| matches!(manifest.spec, Spec::Claim(_)))
        .map(Manifest::name)
        .collect()
}

/// Returns the assumption behind a `borrowed` default StorageClass, if `group` relies on it.
pub(crate) fn default_class_assumption(
    borrowed: &[Manifest],
    group: &[&Manifest],
) -> Option<Assumption> {
    let name = borrowed
        .iter()
        .find(|class| is_default_class(class))?
        .name();
    let mut references = group.iter().flat_map(|manifest| references_of(manifest));
    references.any(|reference| reference == Reference::DefaultClass).then(|| Assumption {
        kind: Kind::StorageClass,
        name: name.into(),
        text: localized!(
            "入力のほかの場所にある StorageClass {name} がデフォルトだと想定しています。異なる場合は、デフォルトのマニフェストをコマンドラインで指定してください。",
            "StorageClass {name}, from elsewhere in the input, is the default. If not, name the default's manifest on the command line."
        ),
    })
}

fn is_default_class(manifest: &Manifest) -> bool {
    matches!(&manifest.spec, Spec::Class(class) if class.default == Some(true))
}

fn class_name(claim: &Claim) -> &str {
    non_empty(&claim.class).unwrap_or_default()
}

/// Returns the cluster-scoped objects that a manifest may use.
fn references_of(manifest: &Manifest) -> Vec<Reference<'_>> {
    let driver = match &manifest.spec {
        Spec::Class(class) => text(&class.provisioner),
        Spec::Volume(volume) => text(&volume.driver),
        _ => None,
    };
    let mut references = Vec::from_iter(driver.map(|name| Reference::Named("CSIDriver", name)));
    for claim in group::claims(manifest) {
        let class = class_name(claim);
        let is_default = class.is_empty() && !claim.classless;
        references.push(if is_default {
            Reference::DefaultClass
        } else {
            Reference::Named("StorageClass", class)
        });
        match non_empty(&claim.volume) {
            Some(volume) => references.push(Reference::Named("PersistentVolume", volume)),
            None => {
                references.push(Reference::ReservedFor(&claim.meta.name));
                references.extend((!is_default).then_some(Reference::Spare(class)));
            }
        }
    }
    references
}
