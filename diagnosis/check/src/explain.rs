//! Builds the message of a finding, and locates the fields that cause the failure.

mod claim;
mod contention;
mod drain;
mod upgrade;

use crate::problem::{Failure, Problem, Pvc};
use crate::report::{Certainty, CheckRule, Finding, Location, Severity};
use tsunagu_convert::manifests::environment::{ASSUMED_CLASS, Assumption, Environment};
use tsunagu_convert::manifests::group;
use tsunagu_convert::manifests::release::{ClaimSource, Release};
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::Rule;
use tsunagu_model::names::Name;
use tsunagu_parser::observed::Kind;
use tsunagu_parser::unapplied::{FieldPath, Manifest, Spec};

/// Describes a failure. The caller adds its fixes.
pub(crate) fn finding(
    failure: &Failure<'_>,
    release: &Release<'_>,
    environment: &Environment<'_>,
    assumptions: &[Assumption],
    lang: Lang,
) -> Finding {
    let mut explainer = Explainer {
        failure,
        release,
        environment,
        lang,
        locations: Vec::new(),
        steps: Vec::new(),
        note: None,
        assumption: None,
    };
    explainer.assumption = explainer.find_assumption(assumptions);
    let message = explainer.explain();
    let claim = failure.problem.claim().map(|claim| &claim.spec);
    let modes = claim.iter().flat_map(|claim| claim.access_modes.iter());
    let Explainer {
        mut locations,
        steps,
        note,
        assumption,
        ..
    } = explainer;
    let location = if locations.is_empty() {
        Location::new(failure.object, &"metadata.name".into(), "")
    } else {
        locations.remove(0)
    };
    Finding {
        object: failure.object.object(),
        namespace: failure.object.namespace().into(),
        when: failure.step,
        rule: failure.rule(),
        certainty: failure.certainty,
        severity: if failure.problem.is_deliberate() {
            Severity::Note
        } else {
            Severity::of(failure.certainty, assumption.is_some())
        },
        assumption: assumption.map(|text| text.get(lang).into()),
        application: String::new(),
        also_in: Vec::new(),
        message: message.get(lang).into(),
        location,
        related: locations,
        claim: claim.map(|claim| claim.name.to_string()),
        access_modes: modes.map(|mode| mode.as_str().into()).collect(),
        steps: steps.iter().map(|step| step.get(lang).into()).collect(),
        fixes: Vec::new(),
        note: note.map(|note| note.get(lang).into()),
        assumes_cluster: environment.is_assumed && depends_on_cluster(&failure.problem, release),
    }
}

/// Returns whether other nodes, StorageClasses or PVs could make a problem go away.
fn depends_on_cluster(problem: &Problem<'_>, release: &Release<'_>) -> bool {
    match problem {
        Problem::InUse(contention) => !contention.claim.is_single_pod(),
        Problem::Unbound { claim, .. } => claim.spec.volume_name.is_none(),
        Problem::Inaccessible { .. } | Problem::Stranded { .. } => true,
        Problem::Resize { claim, reason, .. } => {
            *reason != Rule::ShrinkForbidden && class_of(release, claim).is_none()
        }
        _ => false,
    }
}

/// Returns the manifest of a PVC's StorageClass, if it is in the input.
pub(crate) fn class_of<'m>(release: &Release<'m>, claim: &Pvc) -> Option<&'m Manifest> {
    release.cluster_object("StorageClass", claim.spec.class.as_ref()?.as_str())
}

/// Returns where a PVC is defined, if it is in the input.
pub(crate) fn source_of<'m>(release: &Release<'m>, claim: &Pvc) -> Option<ClaimSource<'m>> {
    release.claim_source(claim.spec.namespace.as_str(), claim.spec.name.as_str())
}

/// Formats an object for a sentence, such as `Deployment web` or `PVC data`.
pub(crate) fn describe(manifest: &Manifest) -> String {
    let kind = match manifest.spec {
        Spec::Claim(_) => "PVC",
        Spec::Volume(_) => "PV",
        _ => manifest.kind(),
    };
    format!("{kind} {}", manifest.name())
}

/// Suggests a file share instead of a single-node volume. This is a note rather than a fix, because
/// the cluster may have no such StorageClass.
fn file_share_note() -> Text {
    localized!(
        "複数のノードで共有するには、NFS などのファイル共有を作成する StorageClass と ReadWriteMany の PVC が必要です。",
        "To share files between nodes, use a ReadWriteMany PVC from a StorageClass that provisions file shares, such as NFS."
    )
}

/// Collects the locations, steps and note of one finding.
struct Explainer<'a, 'm> {
    failure: &'a Failure<'m>,
    release: &'a Release<'m>,
    environment: &'a Environment<'a>,
    lang: Lang,
    /// The offending field, followed by the related ones.
    locations: Vec<Location>,
    steps: Vec<Text>,
    note: Option<Text>,
    assumption: Option<Text>,
}

impl<'a> Explainer<'a, '_> {
    /// Adds the locations and steps, and returns the headline.
    fn explain(&mut self) -> Text {
        match &self.failure.problem {
            Problem::InUse(contention) if contention.is_rolling_update => {
                self.rolling_update(contention)
            }
            Problem::InUse(contention) => self.shared_volume(contention),
            Problem::Invalid { claim, reason } => self.invalid(claim, *reason),
            Problem::MissingClaim { pod, claim } => self.missing_claim(pod, claim),
            Problem::Unbound {
                claim,
                reason,
                cause,
                closest,
            } => self.unbound(claim, *reason, cause, closest.as_ref()),
            Problem::VolumeTaken {
                claim,
                volume,
                other,
            } => self.volume_taken(claim, volume, other),
            Problem::VolumeMode(mount) => self.volume_mode(mount),
            Problem::Inaccessible { pod, claims } => self.inaccessible(pod, claims),
            Problem::Stranded {
                pod,
                claim,
                node,
                is_local,
            } => self.stranded(pod, claim, node, *is_local),
            Problem::BudgetBlocked { pod, budget, cause } => self.budget(pod, budget, cause),
            Problem::Immutable(changes) => self.immutable(changes),
            Problem::Resize {
                claim,
                reason,
                installed,
                requested,
            } => self.resize(claim, *reason, installed, requested),
            Problem::Deleted(claims) => self.deleted(claims),
        }
    }

    /// Returns the assumption about storage outside the input on which the failure depends.
    fn find_assumption(&self, assumptions: &[Assumption]) -> Option<Text> {
        let problem = &self.failure.problem;
        let claim = problem
            .claim()
            .filter(|_| depends_on_cluster(problem, self.release))?;
        if self.failure.rule() == CheckRule::UnboundPvc {
            return self.environment.is_assumed.then(|| localized!(
                "この PVC に使えるのは、入力にある PV と StorageClass だけだと想定しています。ほかにもある場合は、そのマニフェストを入力に追加してください。",
                "Only the PVs and StorageClasses in the input can serve this PVC. If the cluster has others, add their manifests."
            ));
        }
        let about = |kind: Kind, name: Option<&Name>| {
            let name = name?.as_str();
            let found = assumptions
                .iter()
                .find(|a| a.kind == kind && a.name == name)?;
            Some(found.text.clone())
        };
        let class = claim
            .spec
            .class
            .as_ref()
            .filter(|_| self.volume_of(claim).is_none());
        let default_class = || {
            (class?.as_str() == ASSUMED_CLASS).then(|| localized!(
                "デフォルトの StorageClass は、1 台のノード用のディスクを作成すると想定しています。異なる場合は、そのマニフェストを入力に追加してください。",
                "The default StorageClass provisions single-node disks. If not, add its manifest."
            ))
        };
        about(Kind::Pvc, Some(&claim.spec.name))
            .or_else(|| about(Kind::Pv, claim.volume.as_ref()))
            .or_else(|| about(Kind::StorageClass, class))
            .or_else(default_class)
    }

    fn point_at(&mut self, manifest: &Manifest, field: &FieldPath, label: &Text) {
        self.locations
            .push(Location::new(manifest, field, label.get(self.lang)));
    }

    /// Points at a field within the `spec` of a PVC, if the input defines the PVC.
    fn point_at_claim(&mut self, claim: &Pvc, field: &str, label: &Text) {
        if let Some(source) = source_of(self.release, claim) {
            // For a list, quote the first item. In block style, the line with the key has no value.
            let field = source.spec.join(field);
            let first_item = source.manifest.items(field.clone()).next();
            self.point_at(source.manifest, &first_item.unwrap_or(field), label);
        }
    }

    fn point_at_mount(&mut self, workload: &Manifest, claim: &Name, label: &Text) {
        if let Some(field) = group::claim_name_field(workload, claim.as_str()) {
            self.point_at(workload, &field, label);
        }
    }

    fn point_at_access_mode(&mut self, claim: &Pvc) {
        let label = if claim.is_single_pod() {
            localized!("同時に使えるのは Pod 1 個", "one pod at a time")
        } else {
            localized!("同時に使えるのはノード 1 台", "one node at a time")
        };
        self.point_at_claim(claim, "accessModes", &label);
    }

    /// Returns the Japanese sentence ending and the English modal verb that express how certain the
    /// failure is.
    fn modality(&self) -> (&'static str, &'static str) {
        match (self.failure.certainty, &self.assumption) {
            (Certainty::WillFail, None) => ("します", "will"),
            _ => ("することがあります", "can"),
        }
    }

    /// Adds an assumption if the PVC's volume comes from a StorageClass whose parameters
    /// could make the finding a false positive.
    ///
    /// The parameters of a StorageClass in a real cluster are not read, so such a class may have
    /// some.
    fn add_parameters_caveat(&mut self, claim: &Pvc) {
        let Some(class) = claim.spec.class.as_ref().map(Name::as_str) else {
            return;
        };
        let may_have_parameters = match class_of(self.release, claim) {
            Some(manifest) => manifest.has(&"parameters".into()),
            None => !self.environment.is_assumed,
        };
        let existing = &self.environment.index.observed.volumes;
        let is_existing = |volume: &Name| existing.get("", volume.as_str()).is_some();
        let is_newly_provisioned =
            self.volume_of(claim).is_none() && !claim.volume.as_ref().is_some_and(is_existing);
        if may_have_parameters && is_newly_provisioned {
            let caveat = localized!(
                "StorageClass {class} の parameters は、複数のゾーンやノードから使えるディスクを指定していないと想定しています。異なる場合は、このルールを抑制してください。",
                "The parameters of StorageClass {class} do not make its disks regional or multi-attach. If they do, suppress the rule."
            );
            self.assumption.get_or_insert(caveat);
        }
    }

    /// Returns the manifest of a PVC's PV, if it is in the input.
    fn volume_of(&self, claim: &Pvc) -> Option<&'a Manifest> {
        self.release
            .cluster_object("PersistentVolume", claim.volume.as_ref()?.as_str())
    }
}
