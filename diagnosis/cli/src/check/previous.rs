//! Decides which application each object of `--previous` belongs to.

use super::application::{Application, display};
use super::helm::PLACEHOLDER_NAME;
use crate::args::Check;
use std::collections::{HashMap, HashSet};
use std::path::PathBuf;
use tsunagu_check::{Scope, is_deployer};
use tsunagu_convert::manifests::group;
use tsunagu_i18n::{Text, localized};
use tsunagu_parser::unapplied::{Manifest, Spec};

/// Sets the `previous` manifests of the `current` applications, which were loaded from `paths`.
///
/// The successor of an application is the one at the same relative path. An object that its successor
/// lacks may have moved to another, which is a guess and is reported as not checked.
pub(super) fn assign(
    installed: &[Application],
    current: &mut Vec<Application>,
    paths: &[PathBuf],
    args: &Check,
) {
    let successors = successors(installed, current, paths, args);
    let pairs = successors
        .iter()
        .zip(installed)
        .filter_map(|(new, old)| Some(((*new)?, old)));
    let mut upgrade = Upgrade {
        predecessors: pairs.collect(),
        current,
        doubts: Application::default(),
        args,
    };
    upgrade.compare_deployers(installed);
    for (old, successor) in installed.iter().zip(successors) {
        upgrade.assign(old, successor);
    }
    upgrade.current.push(upgrade.doubts);
}

struct Upgrade<'a> {
    current: &'a mut Vec<Application>,
    /// The installed version of each application, by its index in `current`.
    predecessors: HashMap<usize, &'a Application>,
    /// Holds what is not checked.
    doubts: Application,
    args: &'a Check,
}

impl Upgrade<'_> {
    fn doubt(&mut self, object: &Manifest, reason: &Text) {
        self.doubts
            .skip_object(Scope::Object, object, reason.get(self.args.language.lang()));
    }

    /// Reports the GitOps objects that are removed or deploy elsewhere, even if their files remain.
    fn compare_deployers(&mut self, installed: &[Application]) {
        let target = |deployer: &Manifest| {
            let fields = [
                "kind",
                "metadata.name",
                "metadata.namespace",
                "spec.targetNamespace",
                "spec.destination.namespace",
            ];
            fields.map(|field| deployer.text(&field.into()).map(String::from))
        };
        let targets: HashSet<_> = self
            .current
            .iter()
            .flat_map(deployers)
            .map(target)
            .collect();
        for deployer in installed.iter().flat_map(deployers) {
            if !targets.contains(&target(deployer)) {
                self.doubt(deployer, &localized!(
                    "削除されるか Namespace が変わるため、デプロイした PVC が削除されることがあります。",
                    "It is removed or changes its namespace, which can delete the PVCs that it deployed."
                ));
            }
        }
    }

    fn assign(&mut self, old: &Application, successor: Option<usize>) {
        let unknown = self.why_deletions_are_unknown(old, successor);
        let home = successor.unwrap_or_else(|| {
            self.current.push(Application::new(old.name.clone()));
            self.current.len() - 1
        });
        let namespace = self.args.cluster.namespace.as_deref();
        for object in old
            .manifests
            .iter()
            .filter(|object| group::is_simulated(object))
        {
            let object = namespace.map_or_else(
                || object.clone(),
                |name| object.with_default_namespace(name),
            );
            let has_data = group::claims(&object).next().is_some();
            let owners = if defines(&self.current[home], &object) {
                home..home + 1
            } else if let Some(owner) = self.new_owner(&object) {
                if has_data && !old.name.is_empty() {
                    let name = &self.current[owner].name;
                    self.doubt(&object, &localized!(
                        "{name} に移動したと想定しました。それがデプロイされないか、移動元が prune されると、削除されます。",
                        "It is assumed to have moved to {name}. It is deleted if that is not deployed, or its old application prunes it."
                    ));
                }
                owner..owner + 1
            } else if let Some(reason) = &unknown {
                self.doubt(&object, reason);
                continue;
            } else if matches!(object.spec, Spec::Namespace) {
                // Deleting a Namespace deletes the PVCs of every application in it.
                0..self.current.len()
            } else {
                home..home + 1
            };
            for application in &mut self.current[owners] {
                application
                    .previous
                    .get_or_insert_default()
                    .push(object.clone());
            }
        }
        // These can set the data directory of a database.
        let is_settings = |it: &&Manifest| ["ConfigMap", "Secret"].contains(&it.kind());
        if let Some(previous) = &mut self.current[home].previous {
            previous.extend(old.manifests.iter().filter(is_settings).cloned());
        }
    }

    /// Returns the application that defines an object now. One that always had a namespaced object
    /// of this name has not taken this one over.
    fn new_owner(&self, object: &Manifest) -> Option<usize> {
        let had_its_own = |index| {
            object.is_namespaced()
                && self
                    .predecessors
                    .get(&index)
                    .is_some_and(|old| defines(old, object))
        };
        (0..self.current.len())
            .find(|&index| defines(&self.current[index], object) && !had_its_own(index))
    }

    /// Returns why an object of `old` may still exist although no application defines it.
    fn why_deletions_are_unknown(
        &self,
        old: &Application,
        successor: Option<usize>,
    ) -> Option<Text> {
        let is_heir = |index: &usize| {
            successor.map_or_else(
                || !self.predecessors.contains_key(index),
                |only| only == *index,
            )
        };
        let mut heirs = (0..self.current.len())
            .filter(is_heir)
            .map(|index| &self.current[index]);
        if heirs
            .clone()
            .any(|new| new.lacks(Scope::File) || new.lacks(Scope::Application))
        {
            return Some(localized!(
                "新しいバージョンの一部を読み込めないため、アップグレードで削除されるかどうかは不明です。",
                "The upgrade may delete it, unless it is in the part of the new version that was not loaded."
            ));
        }
        let has_default_name = |each: &Application| {
            each.manifests
                .iter()
                .any(|object| object.name().contains(PLACEHOLDER_NAME))
        };
        (heirs.any(has_default_name) && !has_default_name(old)).then(|| {
            localized!(
                "アップグレードで削除されるかどうかを調べるには、`helm template` にリリース名を指定してください。",
                "The upgrade may delete it. Pass the release name to `helm template` to find out."
            )
        })
    }
}

/// Returns the index of each installed application's successor. For files on the command line, which
/// have no path, that is the application with the most objects in common.
fn successors(
    installed: &[Application],
    current: &[Application],
    paths: &[PathBuf],
    args: &Check,
) -> Vec<Option<usize>> {
    let key = |application: &Application, roots: &[PathBuf]| {
        let mut roots = roots.iter().flat_map(|root| root.canonicalize());
        let relative = roots.find_map(|root| application.name.strip_prefix(&display(&root)));
        relative
            .unwrap_or(&application.name)
            .trim_start_matches(['/', '.'])
            .to_owned()
    };
    let mut by_path: HashMap<_, Vec<usize>> = HashMap::new();
    for (index, new) in current.iter().enumerate() {
        by_path.entry(key(new, paths)).or_default().push(index);
    }
    let successor = |old: &Application| {
        let common = |new: &usize| {
            old.manifests
                .iter()
                .filter(|object| defines(&current[*new], object))
                .count()
        };
        if old.name.is_empty() || matches!(current, [only] if only.name.is_empty()) {
            return (0..current.len())
                .max_by_key(common)
                .filter(|new| common(new) > 0 || current.len() == 1);
        }
        let candidates = by_path.get_mut(&key(old, &args.previous))?;
        candidates.sort_by_key(common);
        candidates.pop()
    };
    installed.iter().map(successor).collect()
}

fn deployers(application: &Application) -> impl Iterator<Item = &Manifest> {
    application
        .manifests
        .iter()
        .filter(|object| is_deployer(object))
}

fn defines(application: &Application, object: &Manifest) -> bool {
    let (name, kind, namespace) = (object.name(), object.kind(), object.namespace());
    application.manifests.iter().any(|other| {
        other.name() == name
            && other.kind() == kind
            && (namespace.is_empty() || ["", namespace].contains(&other.namespace()))
    })
}
