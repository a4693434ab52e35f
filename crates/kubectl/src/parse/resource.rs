//! Parses objects as an API server sends them: one at a time, complete, and at a known time.

use super::manifest;
use crate::message::What;
use crate::observed::{
    Attachment, Claim, Class, DisruptionBudget, Driver, Event, Kind, LimitRange, Node, Observation, Pod,
    ResourceQuota, Situation, Volume, VolumeStatus, When, Workload, text,
};
use crate::syntax::yaml::parse_json;

/// One parsed object. A watcher keeps these so that it only has to parse what has changed.
#[derive(Clone, Debug)]
pub struct Resource(Facts);

#[derive(Clone, Debug)]
enum Facts {
    Pod(Box<Pod>),
    Claim(Box<Claim>),
    Volume(Box<Volume>),
    Node(Box<Node>),
    CsiNode(Box<Node>),
    Class(Box<Class>),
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
    pub fn read(json: &str) -> Option<Resource> {
        // JSON strings may contain a few characters that YAML forbids. This also joins all lines into one.
        let json =
            json.replace(|next: char| next.is_control() || matches!(next, '\u{fffe}' | '\u{ffff}'), " ");
        // Line 0 means no line, because there is no input text to refer to.
        let node = parse_json(&json, 0).ok()?;
        let mut seen = Situation::default();
        Some(Resource(match Kind::named(manifest::take(&node, &mut seen)) {
            Kind::Pod => Facts::Pod(seen.pods.into_last()?.into()),
            Kind::Pvc => Facts::Claim(seen.claims.into_last()?.into()),
            Kind::Pv => Facts::Volume(seen.volumes.into_last()?.into()),
            Kind::Node => Facts::Node(seen.nodes.into_last()?.into()),
            Kind::CsiNode => Facts::CsiNode(seen.nodes.into_last()?.into()),
            Kind::StorageClass => Facts::Class(seen.classes.into_last()?.into()),
            Kind::VolumeAttachment => Facts::Attachment(seen.attachments.into_last()?.into()),
            Kind::CsiDriver => Facts::Driver(seen.drivers.into_last()?.into()),
            kind if Kind::WORKLOADS.contains(&kind) => {
                Facts::Workload(kind, std::mem::take(seen.workloads_mut(kind)).into_last()?.into())
            }
            Kind::DisruptionBudget => Facts::Budget(seen.budgets.into_last()?.into()),
            Kind::ResourceQuota => Facts::Quota(seen.quotas.into_last()?.into()),
            Kind::LimitRange => Facts::LimitRange(seen.limit_ranges.into_last()?.into()),
            Kind::Event => {
                let relevant = |one: &Event| {
                    one.message.what != What::Other
                        || one.unrecognized_failure()
                        || one.reason.starts_with("VolumeCondition")
                };
                Facts::Event(seen.events.pop().filter(relevant)?.into())
            }
            _ => return None,
        }))
    }

    /// Returns whether the object is relevant to a namespace. Only a PV that belongs to a PVC of
    /// another namespace is not.
    #[must_use]
    pub fn concerns(&self, namespace: &str) -> bool {
        let Facts::Volume(volume) = &self.0 else { return true };
        let owner = volume.claim_ref();
        matches!(volume.status.value(), Some(VolumeStatus::Available | VolumeStatus::Released))
            || owner.is_none_or(|(theirs, _)| theirs == namespace)
    }
}

impl Situation {
    /// Builds the state of a cluster at `now`, in Unix seconds. `resources` has every object of the
    /// `listed` kinds. `removed` has the objects whose deletion was observed, in order, each with
    /// its Unix time.
    #[must_use]
    pub fn of<'r>(
        resources: impl Iterator<Item = &'r Resource>,
        removed: impl Iterator<Item = (i64, &'r Resource)>,
        listed: &[Kind],
        now: i64,
    ) -> Situation {
        let all_followed = listed.contains(&Kind::Event);
        let mut seen = Situation {
            listed: listed.into(),
            all_followed,
            now: Some(now),
            has_clock: true,
            request_known: true,
            ..Situation::default()
        };
        let mut csi_nodes = Vec::new();
        for Resource(facts) in resources {
            match facts {
                Facts::Pod(one) => _ = seen.pods.insert((**one).clone()),
                Facts::Claim(one) => _ = seen.claims.insert((**one).clone()),
                Facts::Volume(one) => _ = seen.volumes.insert((**one).clone()),
                Facts::Node(one) => _ = seen.nodes.insert((**one).clone()),
                Facts::CsiNode(one) => csi_nodes.push(one),
                Facts::Class(one) => _ = seen.classes.insert((**one).clone()),
                Facts::Attachment(one) => _ = seen.attachments.insert((**one).clone()),
                Facts::Driver(one) => _ = seen.drivers.insert((**one).clone()),
                Facts::Workload(kind, one) => _ = seen.workloads_mut(*kind).insert((**one).clone()),
                Facts::Budget(one) => _ = seen.budgets.insert((**one).clone()),
                Facts::Quota(one) => _ = seen.quotas.insert((**one).clone()),
                Facts::LimitRange(one) => _ = seen.limit_ranges.insert((**one).clone()),
                Facts::Event(one) => seen.events.push(Event::clone(one)),
            }
        }
        for one in csi_nodes {
            if let Some(node) = seen.nodes.get_mut("", &one.meta.name) {
                node.drivers.clone_from(&one.drivers);
            }
        }
        for (at, Resource(facts)) in removed {
            let Facts::Pod(pod) = facts else { continue };
            for claim in pod.claims.iter().flatten() {
                let volume =
                    seen.claims.get(&pod.meta.namespace, &claim.value).and_then(|one| text(&one.volume));
                if let Some((volume, node)) = volume.zip(text(&pod.node)) {
                    seen.released.insert((volume.into(), node.into()), When::ago(Some(now.abs_diff(at))));
                }
            }
        }
        seen.settle(1);
        seen
    }
}

#[cfg(test)]
mod tests {
    use super::Resource;

    #[test]
    fn an_object_with_unprintable_characters_is_not_dropped() {
        let note = "\u{7f}\u{85}\u{9f}\u{2028}\u{feff}\u{ffff}\\u0000";
        let json = format!(r#"{{"kind":"Pod","metadata":{{"name":"a","annotations":{{"note":"{note}"}}}}}}"#);
        assert!(Resource::read(&json).is_some());
    }
}
