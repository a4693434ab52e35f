//! Checks the admission that the simulator does not model: Terminating namespaces, Pod Security
//! and injected containers.

use std::collections::HashSet;
use tsunagu_convert::coverage::Gap;
use tsunagu_convert::{Index, workload_key};
use tsunagu_i18n::{Text, localized};
use tsunagu_parser::observed::{
    FormatObject, Kind, Namespace, Pod, ResourceQuota, Workload, WorkloadKey,
};

const ENFORCE_LABEL: &str = "pod-security.kubernetes.io/enforce";
const VERSION_LABEL: &str = "pod-security.kubernetes.io/enforce-version";

/// The result of checking a new pod.
#[derive(Default)]
pub(crate) struct Review {
    /// Why the API server rejects the pod, if it does.
    pub(crate) rejection: Option<Text>,
    pub(crate) gaps: Vec<Gap>,
}

/// Checks new pods against their namespaces.
pub(crate) struct Admission<'a, 's> {
    index: &'a Index<'s>,
    /// The namespaces in which some pod has a container that its template lacks.
    injected: HashSet<&'s str>,
}

impl<'a, 's> Admission<'a, 's> {
    pub(crate) fn new(index: &'a Index<'s>) -> Admission<'a, 's> {
        let observed = index.observed;
        let injected = observed.pods.iter().filter(|pod| {
            let owner = observed.controller_of(pod);
            owner.is_some_and(|owner| has_extra_containers(pod, owner))
        });
        let injected = injected.map(|pod| &*pod.meta.namespace).collect();
        Admission { index, injected }
    }

    /// Checks the pod that replaces `old`.
    pub(crate) fn review_replacement(&self, old: &'s Pod) -> Review {
        if old.controller().is_none() {
            return Review::default();
        }
        let owner = self.index.observed.controller_of(old);
        let has_copy = owner.is_none_or(|owner| owner.is_source_of(old));
        let mut review = self.review(&self.index.replacement(old), owner, has_copy);
        // During a rollout, the replacement may have the latest revision instead.
        if let Some(key) = workload_key(old).filter(|key| self.index.is_rolling_out(*key)) {
            let latest = self.review_added(key);
            review.gaps.extend(latest.gaps);
            let object = key.0.format_object(key.2);
            review
                .gaps
                .extend(latest.rejection.map(|_| Gap::Unhealthy(object)));
        }
        review
    }

    /// Checks a pod that a workload adds.
    pub(crate) fn review_added(&self, key: WorkloadKey<'s>) -> Review {
        let (index, (kind, namespace, name)) = (self.index, key);
        let owner = index.newest_replica_set(key);
        let owner = owner.or(index.observed.manifest(kind, namespace, name));
        let is_copy = |pod: &&Pod| owner.is_some_and(|owner| owner.is_source_of(pod));
        let has_copy = index.replicas(key).iter().any(is_copy);
        let review = |pod| self.review(&pod, owner, has_copy);
        index.latest_pod(key).map(review).unwrap_or_default()
    }

    /// Checks a new pod of `owner`. `has_copy` is whether an existing pod shows what admission does
    /// to the same template.
    fn review(&self, pod: &Pod, owner: Option<&Workload>, has_copy: bool) -> Review {
        let observed = self.index.observed;
        let name = pod.meta.namespace_or_default();
        let namespace = observed.namespaces.get("", name);
        let label = |key| namespace?.label(key);
        let mut review = Review::default();
        let is_expected = observed.lists(Kind::Namespace) || namespace.is_some();
        if is_expected && namespace.is_none_or(|namespace| namespace.labels.is_none()) {
            review
                .gaps
                .push(Gap::MissingObject(Kind::Namespace.format_object(name)));
        }

        let level = label(ENFORCE_LABEL).filter(|level| *level != "privileged");
        let violation = level.and_then(|level| match level {
            "baseline" => pod.constraints.baseline_violation,
            // The API server treats an invalid level as `restricted`.
            _ => pod.constraints.restricted_violation,
        });
        // Versions before v1.25 lack some of the controls.
        let minor = label(VERSION_LABEL).and_then(|version| version.strip_prefix("v1."));
        let is_old = minor.is_some_and(|minor| minor.parse().is_ok_and(|minor: u32| minor < 25));
        if namespace.is_some_and(Namespace::is_terminating) {
            review.rejection = Some(localized!(
                "Namespace {name} は Terminating のため、Pod を作成できません。",
                "Namespace {name} is Terminating, so no pod can be created in it."
            ));
        } else if let Some((level, violation)) = level.zip(violation) {
            let field = violation.field;
            if violation.is_certain && !is_old {
                review.rejection = Some(localized!(
                    "Namespace {name} は Pod セキュリティのレベル {level} を強制しており、新しい Pod の {field} がこれに違反します。",
                    "Namespace {name} enforces the Pod Security level {level}, which the new pod violates in {field}."
                ));
            } else {
                let pod = pod.name().into();
                review.gaps.push(Gap::PodSecurity { pod, field });
            }
        }

        // An injection label may have been added after the existing pods were created.
        let is_injected = owner.is_some_and(|owner| has_extra_containers(pod, owner));
        let may_be_injected = (!is_injected && namespace.is_some_and(has_injection_label))
            || (!has_copy && self.injected.contains(&*pod.meta.namespace));
        let mut quotas = observed.quotas.in_namespace(&pod.meta.namespace);
        if may_be_injected && (level.is_some() || quotas.any(depends_on_containers)) {
            review.gaps.push(Gap::InjectedContainers(pod.name().into()));
        }
        review
    }
}

/// Returns whether a pod has a container that the template of `owner` lacks.
fn has_extra_containers(pod: &Pod, owner: &Workload) -> bool {
    let template = &owner.template.constraints.resources.containers;
    let mut containers = pod.constraints.resources.containers.iter();
    containers.any(|container| template.iter().all(|other| other.name != container.name))
}

/// Returns whether a label asks for sidecar injection, as `istio-injection=enabled`, `istio.io/rev`
/// and `kuma.io/sidecar-injection` do.
fn has_injection_label(namespace: &Namespace) -> bool {
    namespace.labels.iter().flatten().any(|label| {
        let (key, value) = &label.value;
        (key.to_ascii_lowercase().contains("inject") || key == "istio.io/rev")
            && !matches!(value.as_str(), "disabled" | "false")
    })
}

/// Returns whether another container can change what a pod counts against a quota.
fn depends_on_containers(quota: &ResourceQuota) -> bool {
    let is_compute = |name: &str| {
        name.starts_with("limits.") || (name.starts_with("requests.") && name != "requests.storage")
    };
    !quota.scopes.is_empty() || quota.hard.iter().any(|(name, _)| is_compute(name))
}
