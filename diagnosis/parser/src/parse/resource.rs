//! Parses individual objects from a live API server. Unlike pasted input, they are complete and the
//! current time is known.

use super::manifest;
use crate::message::MessageKind;
use crate::observed::{
    Attachment, Autoscaler, Claim, DisruptionBudget, Driver, Event, Kind, LimitRange, Namespace,
    Node, Object, Observation, ObservedState, Pod, ResourceQuota, StorageClass, Table, Volume,
    VolumeStatus, Workload, is_multi_node, text,
};
use crate::syntax::yaml::{parse_json, replace_unsupported};
use std::borrow::Borrow;
use std::collections::HashSet;

/// One parsed object.
#[derive(Clone, Debug)]
pub struct Resource(ResourceData);

#[derive(Clone, Debug)]
enum ResourceData {
    Pod(Box<Pod>),
    Claim(Box<Claim>),
    Volume(Box<Volume>),
    Node(Box<Node>),
    CsiNode(Box<Node>),
    Class(Box<StorageClass>),
    Attachment(Box<Attachment>),
    Driver(Box<Driver>),
    Workload(Kind, Box<Workload>),
    Budget(Box<DisruptionBudget>),
    Quota(Box<ResourceQuota>),
    LimitRange(Box<LimitRange>),
    Autoscaler(Box<Autoscaler>),
    Namespace(Box<Namespace>),
    Event(Box<Event>),
}

impl Resource {
    /// Parses an object from JSON. Returns `None` if it is irrelevant to any diagnostic.
    #[must_use]
    pub fn from_json(json: &str) -> Option<Resource> {
        // Remove newlines so that every value is on line 0, which marks a value that has no input
        // line to cite.
        let json = replace_unsupported(json).replace(char::is_control, " ");
        let node = parse_json(&json, 0).ok()?;
        let mut observed = ObservedState::default();
        let data = match Kind::from_name(manifest::parse(&node, &mut observed)) {
            Kind::Pod => ResourceData::Pod(take_object(observed.pods)?),
            Kind::Pvc => ResourceData::Claim(take_object(observed.claims)?),
            Kind::Pv => ResourceData::Volume(take_object(observed.volumes)?),
            Kind::Node => ResourceData::Node(take_object(observed.nodes)?),
            Kind::CsiNode => ResourceData::CsiNode(take_object(observed.nodes)?),
            Kind::StorageClass => ResourceData::Class(take_object(observed.classes)?),
            Kind::VolumeAttachment => ResourceData::Attachment(take_object(observed.attachments)?),
            Kind::CsiDriver => ResourceData::Driver(take_object(observed.drivers)?),
            Kind::DisruptionBudget => ResourceData::Budget(take_object(observed.budgets)?),
            Kind::ResourceQuota => ResourceData::Quota(take_object(observed.quotas)?),
            Kind::LimitRange => ResourceData::LimitRange(take_object(observed.limit_ranges)?),
            Kind::Autoscaler => ResourceData::Autoscaler(take_object(observed.autoscalers)?),
            Kind::Namespace => ResourceData::Namespace(take_object(observed.namespaces)?),
            Kind::Event => ResourceData::Event(observed.events.pop().filter(is_relevant)?.into()),
            kind if Kind::WORKLOADS.contains(&kind) => {
                let workloads = std::mem::take(observed.workloads_mut(kind));
                ResourceData::Workload(kind, take_object(workloads)?)
            }
            _ => return None,
        };
        Some(Resource(data))
    }
}

impl ObservedState {
    /// Builds the state of a cluster at `now`, in Unix seconds. `resources` has every object of the
    /// `listed` kinds. If `scope` is a namespace, a PV that is bound in another one is left out,
    /// unless a PVC names it in `spec.volumeName`.
    #[must_use]
    pub fn from_resources(
        resources: impl Iterator<Item = impl Borrow<Resource>>,
        listed: &[Kind],
        scope: Option<&str>,
        now: i64,
    ) -> ObservedState {
        let events_listed = listed.contains(&Kind::Event);
        let mut observed = ObservedState {
            listed: listed.into(),
            all_events_complete: events_listed,
            now: Some(now),
            has_clock: true,
            request_known: true,
            is_from_api: true,
            scope: scope.map(Into::into),
            ..ObservedState::default()
        };
        let mut csi_nodes = Vec::new();
        let mut volumes = Vec::new();
        for resource in resources {
            match &resource.borrow().0 {
                ResourceData::Pod(pod) => insert_copy(&mut observed.pods, pod),
                ResourceData::Claim(claim) => insert_copy(&mut observed.claims, claim),
                ResourceData::Volume(_) => volumes.push(resource),
                ResourceData::Node(node) => insert_copy(&mut observed.nodes, node),
                ResourceData::CsiNode(csi_node) => csi_nodes.push(csi_node.clone()),
                ResourceData::Class(class) => insert_copy(&mut observed.classes, class),
                ResourceData::Attachment(attachment) => {
                    insert_copy(&mut observed.attachments, attachment)
                }
                ResourceData::Driver(driver) => insert_copy(&mut observed.drivers, driver),
                ResourceData::Workload(kind, workload) => {
                    insert_copy(observed.workloads_mut(*kind), workload)
                }
                ResourceData::Budget(budget) => insert_copy(&mut observed.budgets, budget),
                ResourceData::Quota(quota) => insert_copy(&mut observed.quotas, quota),
                ResourceData::LimitRange(range) => insert_copy(&mut observed.limit_ranges, range),
                ResourceData::Autoscaler(object) => insert_copy(&mut observed.autoscalers, object),
                ResourceData::Namespace(object) => insert_copy(&mut observed.namespaces, object),
                ResourceData::Event(event) => observed.events.push(Event::clone(event)),
            }
        }
        let claims = observed.claims.iter();
        let named: HashSet<&str> = claims.filter_map(|claim| text(&claim.volume)).collect();
        let mut outside = HashSet::new();
        for resource in &volumes {
            let ResourceData::Volume(volume) = &resource.borrow().0 else {
                continue;
            };
            if named.contains(&*volume.meta.name)
                || scope.is_none_or(|namespace| !is_bound_outside(volume, namespace))
            {
                insert_copy(&mut observed.volumes, volume);
            } else {
                outside.extend(volume.disk());
                (observed.claims_outside_scope).extend(text(&volume.claim).map(String::from));
            }
        }
        observed.shares_disk_outside_scope = (observed.volumes.iter())
            .filter(|volume| volume.is_bound() && !is_multi_node(&volume.modes))
            .any(|volume| volume.disk().is_some_and(|disk| outside.contains(&disk)));
        for csi_node in csi_nodes {
            if let Some(node) = observed.nodes.get_mut("", &csi_node.meta.name) {
                node.drivers = csi_node.drivers;
            }
        }

        // Timestamps have a resolution of one second.
        observed.finalize(1);
        observed
    }
}

/// Returns whether a PV is bound to a PVC in a namespace other than this one.
fn is_bound_outside(volume: &Volume, namespace: &str) -> bool {
    let is_unbound = volume.status.value().is_some_and(VolumeStatus::is_unbound);
    !is_unbound
        && volume
            .claim_ref()
            .is_some_and(|(other, _)| other != namespace)
}

/// Returns the object of a table that a single manifest was parsed into.
fn take_object<T: Object>(table: Table<T>) -> Option<Box<T>> {
    table.into_last().map(Box::new)
}

fn insert_copy<T: Object>(table: &mut Table<T>, object: &T) {
    table.insert(object.clone());
}

/// Whether any diagnostic can depend on an event.
fn is_relevant(event: &Event) -> bool {
    event.message.kind != MessageKind::Other
        || event.is_unrecognized_failure()
        || event.reason == "Evicted"
        // Volume health monitoring reports free-form text from the driver.
        || event.reason.starts_with("VolumeCondition")
}

#[cfg(test)]
mod tests {
    use super::Resource;

    #[test]
    fn an_object_with_unprintable_characters_is_not_dropped() {
        let note = "\u{7f}\u{85}\u{9f}\u{2028}\u{feff}\u{ffff}\\u0000\\ud83d";
        let json = format!(
            r#"{{"kind":"Pod","metadata":{{"name":"a","annotations":{{"note":"{note}"}}}}}}"#
        );
        assert!(Resource::from_json(&json).is_some());
    }
}
