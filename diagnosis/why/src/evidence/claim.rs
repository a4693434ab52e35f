//! Determines the lifecycle state of a PVC.

use super::pod::is_attach_or_mount;
use super::{Evidence, newest};
use tsunagu_model::cluster::ResizeCondition;
use tsunagu_parser::message::{Fault, Message, MessageKind};
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Event, Fact, Kind, Node, Observation, ObservedState, Pod, Size, text,
};

/// The number of seconds without a new `ExternalProvisioning` event after which a PVC of unknown
/// status is assumed to be bound.
const PROVISIONING_EVENT_GAP_SECS: u64 = 45;
/// The longest expected interval in seconds between repeats of a throttled event. After 25
/// occurrences, an event is recorded only once every five minutes (client-go `EventCorrelator`).
const THROTTLED_INTERVAL_SECS: u64 = 330;
/// The number of seconds that an event must have been repeating before it may be throttled.
const THROTTLING_START_SECS: u64 = 60;

/// The lifecycle state of a PVC.
pub(crate) enum ClaimState<'s> {
    Pending,
    Bound,
    Expanding(Expansion<'s>),
    Lost,
    Terminating,
}

/// The progress of a PVC that requests more than its current capacity.
pub(crate) struct Expansion<'s> {
    /// Whether only the file system resize remains.
    pub(crate) controller_expanded: bool,
    /// The latest event that reports a failed resize.
    pub(crate) failed: Option<&'s Event>,
    /// A PVC condition that reports a resize error.
    pub(crate) error_condition: Option<&'s Fact<String>>,
    /// Seconds since an event first reported the expansion.
    pub(crate) age_secs: Option<u64>,
    /// The input line that shows the expansion.
    pub(crate) line: u32,
}

impl Evidence<'_> {
    pub(crate) fn claim_state<'a>(&'a self, claim: &'a Claim) -> ClaimState<'a> {
        match claim.status.value() {
            Some(ClaimStatus::Terminating) => ClaimState::Terminating,
            Some(ClaimStatus::Lost) => ClaimState::Lost,
            None if self.has_event(claim, MessageKind::ClaimLost) => ClaimState::Lost,
            _ if self.is_unbound(claim) && !self.was_used_since(claim) => ClaimState::Pending,
            _ => self
                .expansion(claim)
                .map_or(ClaimState::Bound, ClaimState::Expanding),
        }
    }

    /// Returns whether a PVC is waiting to be bound, as opposed to Bound, Lost or Terminating.
    pub(crate) fn is_pending(&self, claim: &Claim) -> bool {
        matches!(self.claim_state(claim), ClaimState::Pending)
    }

    /// Returns whether a PVC has any status other than Bound, including Lost and Terminating.
    ///
    /// If the input does not show the status, it is inferred from the PVC's events. If there are
    /// none, the PVC is assumed to be Pending.
    fn is_unbound(&self, claim: &Claim) -> bool {
        use MessageKind::*;
        if let Some(status) = claim.status.value() {
            return *status != ClaimStatus::Bound;
        }
        let failures = [
            ClassMissing,
            NoClass,
            ProvisioningFailed,
            VolumeAlreadyBound,
            VolumeMismatch,
        ];
        let implies_bound = [
            Provisioned,
            ResizeFailed,
            ResizeOnNode,
            Resized,
            Resizing,
            ResizeRejected,
        ];
        if let Some(last) = self.latest_event(claim, &[&failures[..], &implies_bound].concat()) {
            return failures.contains(&last.message.kind);
        }

        // The PV controller repeats this event every 15 seconds until the volume is provisioned,
        // so the PVC is still unbound if the event is recent. An event that has been repeating for
        // a while may be throttled, so a longer gap is allowed for it.
        let Some(request) = self.latest_event(claim, &[ExternalProvisioning]) else {
            return true;
        };
        request.last_seen.min_age_secs.is_none_or(|age| {
            let may_be_throttled = request
                .first_seen
                .min_age_secs
                .is_some_and(|first_age| first_age.saturating_sub(age) > THROTTLING_START_SECS);
            if may_be_throttled {
                age < THROTTLED_INTERVAL_SECS
            } else {
                age < PROVISIONING_EVENT_GAP_SECS
            }
        })
    }

    /// Returns whether a pod that uses a PVC has reached a stage that needs it to be bound, after
    /// the last sign that it was unbound. A paste often has output from several attempts.
    fn was_used_since(&self, claim: &Claim) -> bool {
        let (observed, name) = (self.observed, &claim.meta.name);
        let is_consumer = |pod: &&Pod| match (&pod.claims, &claim.used_by) {
            _ if !claim.meta.may_be_in(&pod.meta.namespace) => false,
            // Output that names only one of the two is taken to be about a single problem.
            (None, _) if name.is_empty() || pod.meta.name.is_empty() => {
                observed.claims.iter().len() == 1
            }
            (None, Some(pods)) => pods.value.contains(&pod.meta.name),
            // A StatefulSet names a PVC after its pod.
            (None, None) => name
                .strip_suffix(&pod.meta.name)
                .is_some_and(|rest| rest.ends_with('-')),
            (Some(_), _) => pod.mounts(name),
        };
        let is_later = |event: &Event| {
            let claim_age = claim.meta.creation_timestamp.max_age_secs();
            let ages = event.last_seen.min_age_secs.zip(claim_age);
            claim
                .status
                .as_ref()
                .is_none_or(|status| status.line < event.lines.0)
                && ages.is_none_or(|(event, claim)| event <= claim)
                && newest(self.events_of(claim).chain([event]))
                    .is_some_and(|last| last.lines == event.lines)
        };
        let proves_binding = |pod: &Pod| {
            use MessageKind::{Scheduled, Unschedulable};
            let has = |check: fn(&Message) -> bool| {
                self.events_of(pod).any(|event| check(&event.message))
            };
            // The scheduler waits for every PVC. A pod with `nodeName` bypasses it, and gets its
            // other volumes, such as ConfigMaps, even if this PVC is unbound.
            self.scheduling_evidence(pod).is_some_and(is_later)
                && !has(|message| message.fault == Fault::ClaimUnbound)
                && has(|message| {
                    matches!(message.kind, Scheduled | Unschedulable)
                        || (is_attach_or_mount(message.kind) && message.missing_object().is_none())
                })
        };
        !claim.meta.has_manifest && observed.pods.iter().filter(is_consumer).any(proves_binding)
    }

    /// Returns the expansion of a PVC that is in progress, if any.
    fn expansion<'a>(&'a self, claim: &'a Claim) -> Option<Expansion<'a>> {
        let resized = self.latest_event(claim, &[MessageKind::Resized]);
        let event = |kind| {
            self.latest_event(claim, &[kind])
                .filter(|event| resized.is_none_or(|resized| resized.is_older_than(event)))
        };
        let condition = |name| {
            claim
                .conditions
                .iter()
                .find(|fact| fact.value.contains(name))
        };
        let exceeds_capacity = |size: &&Fact<Size>| {
            let capacity = claim.capacity.value().and_then(Size::quantity);
            capacity
                .zip(size.value.quantity())
                .is_some_and(|(capacity, size)| size > capacity)
        };

        // The size of a statically provisioned PV is set manually, so it implies no expansion.
        let volume_capacity = self
            .index
            .volume_of(claim)
            .filter(|volume| volume.provisioned != Some(false))
            .and_then(|volume| volume.capacity.as_ref());
        let expanded_line = condition(ResizeCondition::FileSystemResizePending.as_str())
            .map(|fact| fact.line)
            .or(event(MessageKind::ResizeOnNode).map(|event| event.lines.0))
            .or(volume_capacity
                .filter(exceeds_capacity)
                .map(|size| size.line));

        // Matches both `ControllerResizeError` and `NodeResizeError`.
        let error_condition = condition("ResizeError");
        let resize_condition = error_condition.or(condition(ResizeCondition::Resizing.as_str()));
        let requested_line = claim
            .request
            .as_ref()
            .filter(exceeds_capacity)
            .map(|size| size.line)
            .or(resize_condition.map(|fact| fact.line));

        let failed = event(MessageKind::ResizeFailed);
        let event_line = failed
            .or(event(MessageKind::Resizing))
            .map(|event| event.lines.0);
        let line = expanded_line.or(requested_line).or(event_line)?;

        // The PVC already has the requested capacity, so the expansion has finished. Its events
        // remain for an hour after that.
        if requested_line.is_none()
            && claim.request.is_some()
            && claim.capacity.value().is_some_and(|size| !size.is_blank())
        {
            return None;
        }
        let age_secs = event(MessageKind::ResizeOnNode)
            .or(event(MessageKind::Resizing))
            .and_then(|event| event.first_seen.min_age_secs);
        Some(Expansion {
            controller_expanded: expanded_line.is_some(),
            failed,
            error_condition,
            age_secs,
            line,
        })
    }

    /// Returns whether the input has every pod of a namespace, with its PVCs.
    pub(crate) fn all_consumers_known(&self, namespace: &str) -> bool {
        self.observed.lists(Kind::Pod)
            && self
                .observed
                .pods
                .iter()
                .all(|pod| pod.claims.is_some() || !pod.meta.may_be_in(namespace))
    }

    /// Returns whether the input names every pod that uses a PVC, either in the `Used By` field of
    /// `kubectl describe` or in a complete list of pods.
    pub(crate) fn knows_consumers_of(&self, claim: &Claim) -> bool {
        claim.used_by.is_some() || self.all_consumers_known(&claim.meta.namespace)
    }

    /// Returns whether the nodes in the input all report a `status.volumesInUse` that does not
    /// include the volume of a PVC. Returns `false` if the input has no nodes or no volume handle.
    pub(crate) fn is_volume_idle(&self, claim: &Claim) -> bool {
        // Each entry has the form `kubernetes.io/csi/DRIVER^HANDLE`.
        let may_use = |handle: &str, node: &Node| {
            node.volumes_in_use.as_ref().is_none_or(|in_use| {
                in_use
                    .iter()
                    .any(|fact| fact.value.ends_with(&format!("^{handle}")))
            })
        };
        let handle = self
            .index
            .volume_of(claim)
            .and_then(|volume| text(&volume.handle));
        handle.is_some_and(|handle| {
            !self.observed.nodes.is_empty()
                && !self.observed.nodes.iter().any(|node| may_use(handle, node))
        })
    }
}

/// Returns a PVC in `namespace` whose name is easily confused with `name`. A PVC that a pod uses
/// or that belongs to another replica is skipped, because two pods would then share its volume.
pub(crate) fn similar_claim<'s>(
    observed: &'s ObservedState,
    namespace: &str,
    name: &str,
) -> Option<&'s Claim> {
    let is_used = |claim: &Claim| {
        let mut pods = observed.pods.iter();
        claim
            .used_by
            .as_ref()
            .is_some_and(|used_by| !used_by.value.is_empty())
            || pods.any(|pod| pod.meta.may_be_in(namespace) && pod.mounts(&claim.meta.name))
    };
    let prefix = without_ordinal(name);
    observed.claims.iter().find(|claim| {
        let other = &claim.meta.name;
        claim.meta.may_be_in(namespace)
            && other != name
            && !other.is_empty()
            && is_similar(other, name)
            && (prefix.is_none() || without_ordinal(other) != prefix)
            && !is_used(claim)
    })
}

/// Returns `data-db` for `data-db-0`, or `None` if the name does not end in an ordinal.
fn without_ordinal(name: &str) -> Option<&str> {
    let (prefix, ordinal) = name.rsplit_once('-')?;
    ordinal.parse::<u32>().is_ok().then_some(prefix)
}

/// Returns whether two names are easily confused, which is the case if any of these is true:
///
/// - One contains the other.
/// - They are one typo apart, and `name` has at least five characters.
/// - They share a prefix of at least three characters, and at most two characters follow it.
fn is_similar(name: &str, other: &str) -> bool {
    let common_prefix = name
        .bytes()
        .zip(other.bytes())
        .take_while(|(a, b)| a == b)
        .count();
    name.contains(other)
        || other.contains(name)
        || (name.len() >= 5 && strsim::osa_distance(name, other) == 1)
        || (common_prefix >= 3 && common_prefix + 2 >= name.len().max(other.len()))
}

#[cfg(test)]
mod tests {
    use super::{Evidence, similar_claim};

    #[test]
    fn a_pvc_of_another_replica_or_pod_is_not_suggested() {
        let observed = tsunagu_parser::read(
            "\
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: shop}, status: {phase: Bound}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: upload, namespace: shop}, status: {phase: Bound}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: shop}
  spec: {volumes: [{name: files, persistentVolumeClaim: {claimName: upload}}]}
  status: {phase: Running}
",
        );
        let similar =
            |name| similar_claim(&observed, "shop", name).map(|claim| claim.meta.name.as_str());
        assert_eq!(similar("data-db-1"), None);
        assert_eq!(similar("uploads"), None);
        assert_eq!(similar("data-bd-0"), Some("data-db-0"));
    }

    #[test]
    fn only_a_pending_pvc_is_guessed_to_be_the_unbound_pvc_of_a_pod() {
        let observed = tsunagu_parser::read(
            "\
NAME   READY   STATUS    RESTARTS   AGE
new    0/1     Pending   0          5m
old    1/1     Running   0          1h

NAME   STATUS        VOLUME   AGE
a      Lost          pv-a     1h
b      Terminating   pv-b     1h
c      Pending                5m

5m  Warning  FailedScheduling  pod/new  0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims.
",
        );
        let claims = Evidence::new(&observed).claims_of(&observed.pods[0]);
        let names: Vec<_> = claims.iter().map(|claim| &claim.meta.name).collect();
        assert_eq!(names, ["c"]);
    }
}
