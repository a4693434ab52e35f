//! Parses objects as an API server sends them: one at a time, complete, and at a known time.

use super::manifest;
use crate::message::MessageKind;
use crate::observed::{
    Attachment, Claim, DisruptionBudget, Driver, Event, Kind, LimitRange, Node, Observation,
    ObservedState, Pod, ResourceQuota, StorageClass, Volume, VolumeStatus, When, Workload, text,
};
use crate::syntax::yaml::{parse_json, replace_unsupported};

/// One parsed object. A watcher keeps these so that it only has to parse what has changed.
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
    Event(Box<Event>),
}

impl Resource {
    /// Parses an object from JSON. Returns `None` if it is irrelevant to any diagnostic.
    #[must_use]
    pub fn from_json(json: &str) -> Option<Resource> {
        // Puts every value on line 0, which means that there is no input text to refer to.
        let json = replace_unsupported(json).replace(char::is_control, " ");
        let node = parse_json(&json, 0).ok()?;
        let mut observed = ObservedState::default();
        Some(Resource(
            match Kind::from_name(manifest::parse(&node, &mut observed)) {
                Kind::Pod => ResourceData::Pod(observed.pods.into_last()?.into()),
                Kind::Pvc => ResourceData::Claim(observed.claims.into_last()?.into()),
                Kind::Pv => ResourceData::Volume(observed.volumes.into_last()?.into()),
                Kind::Node => ResourceData::Node(observed.nodes.into_last()?.into()),
                Kind::CsiNode => ResourceData::CsiNode(observed.nodes.into_last()?.into()),
                Kind::StorageClass => ResourceData::Class(observed.classes.into_last()?.into()),
                Kind::VolumeAttachment => {
                    ResourceData::Attachment(observed.attachments.into_last()?.into())
                }
                Kind::CsiDriver => ResourceData::Driver(observed.drivers.into_last()?.into()),
                kind if Kind::WORKLOADS.contains(&kind) => ResourceData::Workload(
                    kind,
                    std::mem::take(observed.workloads_mut(kind))
                        .into_last()?
                        .into(),
                ),
                Kind::DisruptionBudget => {
                    ResourceData::Budget(observed.budgets.into_last()?.into())
                }
                Kind::ResourceQuota => ResourceData::Quota(observed.quotas.into_last()?.into()),
                Kind::LimitRange => {
                    ResourceData::LimitRange(observed.limit_ranges.into_last()?.into())
                }
                Kind::Event => {
                    let relevant = |object: &Event| {
                        object.message.kind != MessageKind::Other
                            || object.is_unrecognized_failure()
                            || object.reason.starts_with("VolumeCondition")
                    };
                    ResourceData::Event(observed.events.pop().filter(relevant)?.into())
                }
                _ => return None,
            },
        ))
    }

    /// Returns whether the object is relevant to a namespace. Only a PV that belongs to a PVC of
    /// another namespace is not.
    #[must_use]
    pub fn is_relevant_to(&self, namespace: &str) -> bool {
        let ResourceData::Volume(volume) = &self.0 else {
            return true;
        };
        let owner = volume.claim_ref();
        matches!(
            volume.status.value(),
            Some(VolumeStatus::Available | VolumeStatus::Released)
        ) || owner.is_none_or(|(claim_namespace, _)| claim_namespace == namespace)
    }
}

impl ObservedState {
    /// Builds the state of a cluster at `now`, in Unix seconds. `resources` has every object of the
    /// `listed` kinds. `removed` has the objects whose deletion was observed, in order, each with
    /// its Unix time.
    #[must_use]
    pub fn from_resources<'r>(
        resources: impl Iterator<Item = &'r Resource>,
        removed: impl Iterator<Item = (i64, &'r Resource)>,
        listed: &[Kind],
        now: i64,
    ) -> ObservedState {
        let events_listed = listed.contains(&Kind::Event);
        let mut observed = ObservedState {
            listed: listed.into(),
            all_events_complete: events_listed,
            now: Some(now),
            has_clock: true,
            request_known: true,
            ..ObservedState::default()
        };
        let mut csi_nodes = Vec::new();
        for Resource(data) in resources {
            match data {
                ResourceData::Pod(object) => _ = observed.pods.insert((**object).clone()),
                ResourceData::Claim(object) => _ = observed.claims.insert((**object).clone()),
                ResourceData::Volume(object) => _ = observed.volumes.insert((**object).clone()),
                ResourceData::Node(object) => _ = observed.nodes.insert((**object).clone()),
                ResourceData::CsiNode(object) => csi_nodes.push(object),
                ResourceData::Class(object) => _ = observed.classes.insert((**object).clone()),
                ResourceData::Attachment(object) => {
                    _ = observed.attachments.insert((**object).clone())
                }
                ResourceData::Driver(object) => _ = observed.drivers.insert((**object).clone()),
                ResourceData::Workload(kind, object) => {
                    _ = observed.workloads_mut(*kind).insert((**object).clone())
                }
                ResourceData::Budget(object) => _ = observed.budgets.insert((**object).clone()),
                ResourceData::Quota(object) => _ = observed.quotas.insert((**object).clone()),
                ResourceData::LimitRange(object) => {
                    _ = observed.limit_ranges.insert((**object).clone())
                }
                ResourceData::Event(object) => observed.events.push(Event::clone(object)),
            }
        }
        for object in csi_nodes {
            if let Some(node) = observed.nodes.get_mut("", &object.meta.name) {
                node.drivers.clone_from(&object.drivers);
            }
        }
        for (removed_at, Resource(data)) in removed {
            let ResourceData::Pod(pod) = data else {
                continue;
            };
            for claim in pod.claims.iter().flatten() {
                let volume = observed
                    .claims
                    .get(&pod.meta.namespace, &claim.value)
                    .and_then(|object| text(&object.volume));
                if let Some((volume, node)) = volume.zip(text(&pod.node)) {
                    observed.released.insert(
                        (volume.into(), node.into()),
                        When::min_age_secs(Some(now.abs_diff(removed_at))),
                    );
                }
            }
        }
        observed.finalize(1);
        observed
    }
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
