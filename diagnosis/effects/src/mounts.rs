//! Compares, for every writable persistent mount of every pod that starts or moves, where its data
//! is with what it gets.
//!
//! A mount of a PVC has two parts: the PV, which is compared once for each PVC, and the directory
//! in it, which is compared for each pod.

use crate::analysis::Analysis;
use crate::location::{NamedSpec, Place, relocations};
use crate::{Binding, Comparison, Data, Destination, MissingData, Placement};
use tsunagu_convert::{Index, ObjectRef, VolumeRef, workload_key};
use tsunagu_model::cluster::HOSTNAME;
use tsunagu_parser::observed::{Claim, Kind, Mount, MountSource, Node, Pod, Volume};

/// The number of seconds by which a PV may precede the first pod of the same install.
const INSTALL_SECS: i64 = 300;

/// Returns the data that a pod lacks, or may lack, because of its node or its spec, if it starts
/// where it is or has done so. The PVs of its PVCs are not compared.
#[must_use]
pub fn missing_at_start(index: &Index<'_>, pod: &Pod) -> Vec<MissingData> {
    let mut analysis = Analysis::new(index);
    analysis
        .starting
        .extend(index.observed.pods.counterpart(pod));
    analysis.compare_directories();
    analysis.effects.missing_data
}

/// A pod that starts.
struct Start<'s> {
    /// The pod, or its workload if it does not exist yet.
    object: ObjectRef,
    /// The pod in the input, or else its template.
    current: &'s Pod,
    /// The spec with which it starts.
    spec: &'s Pod,
    /// Whether `current` is replaced by another pod, which is scheduled anew.
    is_replaced: bool,
}

impl<'s> Analysis<'_, 's> {
    /// Compares the PV that a PVC ends up with, which is that of `binding` if there is one and
    /// otherwise `own`, with its data.
    pub(crate) fn compare_volume(
        &mut self,
        claim: &ObjectRef,
        own: Option<&VolumeRef>,
        binding: Option<&Binding>,
    ) {
        let earlier = self.index.earlier_data(claim);
        let is_earlier = |name: &str| earlier.volumes.iter().any(|it| it.meta.name == name);
        let is_used = || self.index.users_of(claim).into_iter().any(Pod::has_started);
        let (pod, gets) = match binding.map(|it| (it, &it.after)) {
            Some((_, Destination::Missing)) if own.is_some() => return,
            Some((it, Destination::Volume(name))) if self.awaits_released(claim, name) => {
                (it.user.clone(), Place::Nowhere)
            }
            // To bind one of the candidates is to say that it is the right one.
            Some((it, Destination::Volume(name))) if is_earlier(name) => {
                return self.compare_unseen_mount(it, name);
            }
            Some((it, Destination::Volume(name))) => (it.user.clone(), Place::volume(name)),
            Some((it, Destination::Existing)) if own.is_none() && !earlier.is_own => {
                let mut volumes = earlier.volumes.iter();
                if volumes.all(|it| it.claim_ref().is_none()) {
                    return;
                }
                (it.user.clone(), Place::Nowhere)
            }
            Some((it, _)) => (it.user.clone(), Place::Nowhere),
            None if earlier.volumes.is_empty() || is_used() => return,
            None => match own.zip(self.next_user(claim)) {
                Some((own, user)) => (user, Place::volume(&own.name)),
                None => return,
            },
        };
        let (place, data) = match (own, &earlier.volumes[..]) {
            (Some(own), volumes) if volumes.is_empty() || is_used() => {
                (Place::volume(&own.name), Data::Replaced(own.clone()))
            }
            (own, volumes) => {
                let place = match volumes {
                    [] => Place::Nowhere,
                    [only] if earlier.is_own && own.is_none() => Place::volume(&only.meta.name),
                    // A pod may have used the bound PV, although none in the input has.
                    _ => Place::Unknown,
                };
                let volumes = volumes
                    .iter()
                    .copied()
                    .map(VolumeRef::from_volume)
                    .collect();
                let claim = claim.clone();
                (place, Data::Earlier { claim, volumes })
            }
        };
        self.note(pod, data, Comparison::of(&place, &gets));
    }

    /// Notes that a pod whose mounts the input does not show may start away from the files of the
    /// `hostPath` PV that its PVC gets back.
    fn compare_unseen_mount(&mut self, binding: &Binding, volume: &str) {
        let pod = binding.user.find(&self.input.pods);
        let is_unseen =
            binding.user.kind == Kind::Pvc || pod.is_some_and(|it| it.mounts.is_empty());
        let has_one_node = self.input.lists(Kind::Node) && self.input.nodes.iter().count() == 1;
        let volume = self.input.volumes.get("", volume);
        let volume = volume.filter(|it| it.affinity.is_none() && it.claim_ref().is_some());
        if let Some(path) = volume.and_then(|it| it.host_path.clone())
            && is_unseen
            && !has_one_node
        {
            let data = Data::Files { path, node: None };
            self.note(binding.user.clone(), data, Comparison::Unknown);
        }
    }

    /// Returns whether a Pending PVC names a PV that stays Released, and so never binds to it.
    fn awaits_released(&self, claim: &ObjectRef, volume: &str) -> bool {
        claim
            .find(&self.input.claims)
            .is_some_and(Claim::is_pending)
            && (self.input.volumes.get("", volume)).is_some_and(Volume::is_released)
            && !self.reserved.contains_key(claim)
    }

    fn note(&mut self, pod: ObjectRef, data: Data, comparison: Comparison) {
        let missing = &mut self.effects.missing_data;
        let mut of_pod = missing.iter().rev().take_while(|it| it.pod == pod);
        if !comparison.keeps_data() && of_pod.all(|it| it.data != data) {
            missing.push(MissingData {
                pod,
                data,
                comparison,
            });
        }
    }

    /// Compares the directories and the nodes of the pods that start.
    pub(crate) fn compare_directories(&mut self) {
        for start in self.starts() {
            for previous in self.earlier_specs(&start) {
                self.compare_specs(&start, previous);
            }
            let current = start.current;
            if matches!(
                current.controller(),
                Some((Kind::DaemonSet | Kind::Node, _))
            ) {
                continue;
            }
            for mount in current.mounts.iter().filter(|it| it.is_writable) {
                self.compare_mount(&start, mount);
            }
        }
    }

    fn starts(&self) -> Vec<Start<'s>> {
        let replaced = (self.effects.stops.iter()).filter(|it| it.is_replaced != Some(false));
        let replaced = replaced.filter_map(|stop| stop.observed);
        let replaced = replaced.chain(self.interrupted.iter().copied());
        let waiting = self
            .unblocked
            .iter()
            .copied()
            .filter(|it| !it.has_started());
        let waiting = waiting.chain(self.starting.iter().copied());
        let waiting = waiting.filter(|pod| !self.stops(pod));
        let pods = (replaced.map(|it| (it, true))).chain(waiting.map(|it| (it, false)));
        let pods = pods.filter(|(pod, _)| !pod.is_finished() || pod.controller().is_some());
        let mut starts = Vec::from_iter(pods.filter_map(|(pod, is_replaced)| {
            let owner = self.input.controller_of(pod);
            let outdated = owner.filter(|it| is_replaced && !it.is_source_of(pod));
            let spec = match self.placement(pod) {
                // The pods of a Deployment's later revisions are not replaced.
                Some(Placement::AsPod(_)) if owner.is_some_and(|it| it.revision.is_some()) => None,
                Some(Placement::AsPod(other)) => other.find(&self.input.pods),
                _ => Some(
                    outdated
                        .filter(|it| it.updates(pod))
                        .map_or(pod, |it| &it.template),
                ),
            };
            Some(Start {
                object: ObjectRef::from_object(pod),
                current: pod,
                spec: spec?,
                is_replaced,
            })
        }));
        for (object, state) in &self.workloads {
            let manifest = self.manifest(object).filter(|_| state.adds_pods);
            starts.extend(manifest.map(|workload| Start {
                object: object.clone(),
                current: &workload.template,
                spec: &workload.template,
                is_replaced: false,
            }));
        }
        starts.sort_by(|a, b| a.object.cmp(&b.object));
        starts.dedup_by(|a, b| a.object == b.object);
        starts
    }

    /// Returns how a change has altered the scheduling constraints of a pod.
    fn placement(&self, pod: &Pod) -> Option<&Placement> {
        let workload =
            workload_key(pod).map(|(kind, space, name)| ObjectRef::new(kind, space, name));
        let objects = workload.into_iter().chain([ObjectRef::from_object(pod)]);
        objects.into_iter().find_map(|it| self.placements.get(&it))
    }

    /// Returns the specs with which a pod, or those before it, ran.
    fn earlier_specs(&self, start: &Start<'s>) -> Vec<&'s Pod> {
        let current = start.current;
        let mut specs = match self.placement(current) {
            Some(Placement::AsPod(_)) => Vec::new(),
            _ if current.has_started() && start.is_replaced => vec![current],
            _ => {
                let waits = !current.has_started();
                let previous = self.index.predecessor(current).filter(|_| waits);
                Vec::from_iter(
                    previous
                        .into_iter()
                        .chain(self.index.replaced_templates(current)),
                )
            }
        };
        specs.retain(|it| !std::ptr::eq(*it, start.spec));
        specs
    }

    /// Compares the mounts of a pod with those of one that ran before it.
    fn compare_specs(&mut self, start: &Start<'s>, previous: &'s Pod) {
        let current = start.current;
        let [old, new] = [previous, start.spec].map(|spec| NamedSpec {
            spec,
            name: current.name(),
            directories: &[],
        });
        let owner = self.input.controller_of(current);
        let is_dropped = |name: &str| {
            !start.spec.mounts(name)
                && !previous.ephemeral.iter().any(|it| it == name)
                && !owner.is_some_and(|it| it.creates_claim(name))
        };
        for name in previous.claim_names().filter(|it| is_dropped(it)) {
            let claim = self.input.claims.get(&current.meta.namespace, name);
            if let Some((claim, volume)) = claim.zip(claim.and_then(|it| self.index.volume_of(it)))
            {
                let data = Data::Unmounted(VolumeRef::of(&volume.meta.name, claim));
                self.note(start.object.clone(), data, Comparison::Different);
            }
        }
        for moved in relocations(old, new) {
            if !old.claim_of(moved.old).is_some_and(|it| is_dropped(&it)) {
                let data = Data::Directory(moved.old_path.display().to_string());
                self.note(start.object.clone(), data, moved.comparison);
            }
        }
    }

    /// Compares the part of a mount's location that neither its PV nor the pod's spec decides.
    fn compare_mount(&mut self, start: &Start<'s>, mount: &Mount) {
        let pod = start.current;
        let is_moving = start.is_replaced && pod.has_started();
        let is_first = !is_moving && start.object.kind == Kind::Pod && self.index.is_first_pod(pod);
        let keeps_name = matches!(pod.controller(), None | Some((Kind::StatefulSet, _)));
        let is_stable = keeps_name && mount.sub_path.contains("POD_NAME");
        let field = match &mount.source {
            MountSource::Other(kind) => Some(kind.as_str()),
            MountSource::Scratch => return,
            _ => {
                (is_moving && !is_stable && mount.sub_path.contains("$(")).then_some("subPathExpr")
            }
        };
        if let Some(field) = field {
            let place = if is_first {
                Place::Nowhere
            } else {
                Place::Unknown
            };
            let (volume, field) = (mount.volume.clone(), field.into());
            let comparison = Comparison::of(&place, &Place::Unknown);
            return self.note(
                start.object.clone(),
                Data::Opaque { volume, field },
                comparison,
            );
        }

        let volume = self.unpinned_volume(pod, mount);
        let path = match (&mount.source, volume) {
            (MountSource::HostPath(path), _) => path,
            (
                _,
                Some(Volume {
                    host_path: Some(path),
                    ..
                }),
            ) => path,
            _ => return,
        };
        let is_recent = |it: &Volume| {
            let age = (pod.meta.creation_timestamp).seconds_after(it.meta.creation_timestamp);
            it.is_bound() && age.is_some_and(|it| it <= INSTALL_SECS)
        };
        let placement = self.placement(pod);
        let node = match is_moving {
            true => pod.node_name(),
            false => self.index.earlier_node(pod),
        };
        let place = match placement {
            Some(Placement::WithFiles) => return,
            // A pod that asks for certain nodes may do so because they have its files.
            None if is_first && volume.is_none_or(is_recent) => Place::Nowhere,
            _ => Place::on_node(node, path),
        };
        let gets = Place::on_node(self.next_node(start, node), path);
        let data = Data::Files {
            path: path.clone(),
            node: node.map(Into::into),
        };
        self.note(start.object.clone(), data, Comparison::of(&place, &gets));
    }

    /// Returns the PV behind a mount, or else the one with its earlier data, unless its node
    /// affinity keeps the pod near it.
    fn unpinned_volume(&self, pod: &'s Pod, mount: &Mount) -> Option<&'s Volume> {
        let name = pod.name();
        let claim = NamedSpec {
            spec: pod,
            name,
            directories: &[],
        }
        .claim_of(mount)?;
        let claim = ObjectRef::new(Kind::Pvc, &pod.meta.namespace, &claim);
        let bound = claim
            .find(&self.input.claims)
            .and_then(|it| self.index.volume_of(it));
        let earlier = || {
            let earlier = self.index.earlier_data(&claim);
            earlier
                .volumes
                .into_iter()
                .find(|it| it.claim_ref().is_some())
        };
        bound.or_else(earlier).filter(|it| it.affinity.is_none())
    }

    /// Returns the node on which a pod starts, if only one is possible. `files` has its files.
    fn next_node(&self, start: &Start<'s>, files: Option<&'s str>) -> Option<&str> {
        let (spec, placement) = (start.spec, self.placement(start.current));
        let is_relaxed = match placement {
            Some(Placement::Host(host)) => {
                let label = (HOSTNAME.to_owned(), host.clone());
                let node = self
                    .input
                    .nodes
                    .iter()
                    .find(|it| it.labels.contains(&label));
                return Some(node.map_or(host, |it| &it.meta.name));
            }
            None if !start.is_replaced && spec.node_name().is_some() => return spec.node_name(),
            placement => placement == Some(&Placement::Anywhere),
        };
        if let Some(only) = self.index.only_node(spec).filter(|_| !is_relaxed) {
            let mut labels = spec.selector.iter();
            let is_by_name = labels.any(|it| it.value.0 == HOSTNAME);
            return (is_by_name || !self.adds_node).then_some(only);
        }
        let is_open = |node: &&Node| {
            let name = node.meta.name.as_str();
            (is_relaxed || spec.selects(node))
                && (Some(name) == files
                    || self.reopened.contains(name)
                    || (node.is_schedulable() && (is_relaxed || spec.allows(node))))
        };
        let mut nodes = self.index.nodes_for(spec).filter(is_open);
        let only = nodes.next().filter(|_| nodes.next().is_none())?;
        (self.input.lists(Kind::Node) && !self.adds_node).then_some(&only.meta.name)
    }
}
