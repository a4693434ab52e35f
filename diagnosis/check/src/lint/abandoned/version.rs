//! A workload before or after an upgrade, and what its settings say about where its data is.

use super::container_named;
use crate::lint::{database, setting_words, volumes};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use tsunagu_convert::manifests::group;
use tsunagu_effects::{NamedSpec, rebase};
use tsunagu_model::cluster::{HOSTNAME, NODE_NAME_FIELD, NodeSelectorTerm, Operator};
use tsunagu_parser::observed::{Mount, Pod};
use tsunagu_parser::unapplied::{Controller, FieldPath, Manifest};

pub(super) struct Version<'m> {
    pub(super) workload: &'m Manifest,
    pub(super) controller: Controller,
    pub(super) template: &'m Pod,
    /// The name of the first pod of a StatefulSet, after which its PVCs are named.
    first_pod: String,
    directories: Vec<(&'m str, PathBuf)>,
}

impl<'m> Version<'m> {
    /// Returns the workloads among `objects`. Data is reported only once, so those that serve it
    /// come before those that back it up or migrate it.
    pub(super) fn all(objects: &[&'m Manifest], manifests: &'m [Manifest]) -> Vec<Version<'m>> {
        let workloads = group::workloads(objects).map(|(workload, controller, spec)| Version {
            workload,
            controller,
            template: &spec.template,
            first_pod: format!("{}-{}", workload.name(), spec.stateful.start_ordinal),
            directories: database::directories(workload, manifests),
        });
        let mut versions = Vec::from_iter(workloads);
        versions.sort_by_key(|it| !it.controller.is_scalable());
        versions
    }

    pub(super) fn spec(&self) -> NamedSpec<'_> {
        NamedSpec {
            spec: self.template,
            name: &self.first_pod,
            directories: &self.directories,
        }
    }

    pub(super) fn is_batch(&self) -> bool {
        matches!(self.controller, Controller::Job | Controller::CronJob)
    }

    /// Returns whether `new` mounts the same directory at another path, and each setting that named
    /// the earlier path names that one. The directory of a known database is compared instead.
    pub(super) fn is_followed(&self, mount: &Mount, new: &Version<'_>) -> bool {
        let is_same = |it: &&Mount| {
            (&it.container, &it.source, &it.sub_path)
                == (&mount.container, &mount.source, &mount.sub_path)
                && self.spec().claim_of(mount) == new.spec().claim_of(it)
        };
        let Some(moved) = new.template.mounts.iter().find(is_same) else {
            return false;
        };
        let [before, after] = [self, new].map(|it| it.settings(&mount.container));
        let (from, to) = (Path::new(&mount.path), Path::new(&moved.path));
        let rebased = |(name, path): (String, PathBuf)| Some((name, rebase(&path, from, to)?));
        let expected = BTreeSet::from_iter(before.into_iter().filter_map(rebased));
        let hides = |it: &Mount| {
            it != moved && it.container == moved.container && Path::new(&it.path).starts_with(to)
        };
        new.spec().directory(&mount.container).is_none()
            && from != to
            && !expected.is_empty()
            && expected.is_subset(&after)
            && !new.template.mounts.iter().any(hides)
    }

    /// Returns the absolute paths in the command, the arguments and the variables of a container,
    /// each with the option or name before it.
    fn settings(&self, container: &str) -> BTreeSet<(String, PathBuf)> {
        let container = container_named(self.workload, container).unwrap_or_default();
        let fields = ["command", "args", "env"].map(|it| self.workload.leaves(&container.join(it)));
        let texts = fields.iter().flat_map(|it| it.values());
        let words = texts.flat_map(|it| setting_words(it));
        let words = Vec::from_iter([""].into_iter().chain(words));
        let settings = words.array_windows().filter(|[_, it]| it.starts_with('/'));
        settings
            .map(|&[name, path]| (name.into(), path.into()))
            .collect()
    }

    /// Returns a rule that `new` changes, so that its pods may run on another node.
    pub(super) fn loosened_rule(&self, new: &Version<'_>) -> Option<FieldPath> {
        let hosts = self.hosts().zip(new.hosts());
        if hosts.is_some_and(|(before, after)| after.is_subset(&before)) {
            return None;
        }
        let mut rules = volumes::node_rules(self.workload).into_iter();
        rules.find(|it| self.workload.leaves(it) != new.workload.leaves(it))
    }

    /// Returns the nodes that the pods can run on, if the template lists them by name.
    fn hosts(&self) -> Option<BTreeSet<&'m str>> {
        let pod = self.template;
        let mut labels = pod.selector.iter().map(|it| &it.value);
        let selected = labels.find_map(|(key, value)| (key == HOSTNAME).then_some(value.as_str()));
        if let Some(host) = pod.node_name().or(selected) {
            return Some(BTreeSet::from([host]));
        }
        let named = |term: &'m NodeSelectorTerm| {
            let mut lists = term
                .expressions
                .iter()
                .filter(|it| it.operator == Operator::In);
            let list = lists.find(|it| [HOSTNAME, NODE_NAME_FIELD].contains(&&*it.key))?;
            Some(list.values.iter().map(|it| &**it))
        };
        let terms = pod.constraints.scheduling.node_affinity.as_ref()?;
        let lists: Option<Vec<_>> = terms.iter().map(named).collect();
        Some(lists?.into_iter().flatten().collect())
    }
}
