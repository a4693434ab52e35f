//! Translates an action into the changes whose effects are reported.

use crate::Action;
use crate::simulation::Simulation;
use crate::target::Target;
use tsunagu_convert::ObjectRef;
use tsunagu_effects::Change;
use tsunagu_model::cluster::DrainBlocker;
use tsunagu_parser::observed::{Kind, Pod};

/// Returns the changes that an action makes, followed by those that only its simulation shows: the
/// pods that are preempted, or that a Deployment picks when it scales down.
pub(crate) fn changes(
    action: &Action,
    target: &Target<'_>,
    simulation: &Simulation<'_>,
) -> Vec<Change> {
    let object = |pod: &&Pod| ObjectRef::from_object(*pod);
    let pods = target.pods.iter().map(object);
    let workload = (target.scaled.or(target.deleted_workload)).map(|workload| {
        let (kind, namespace, name) = workload.key();
        ObjectRef::new(kind, namespace, name)
    });
    let mut changes: Vec<Change> = match action {
        Action::Drain(..) if action.uses_eviction() => {
            let blocked = simulation.likely.blocked.iter();
            let refused = blocked.filter(|(_, it)| **it != DrainBlocker::StuckTerminating);
            let refused = refused.filter_map(|(id, _)| simulation.pod(*id));
            let refused = Vec::from_iter(refused.map(ObjectRef::from_object));
            let evicted = pods.filter(|pod| !refused.contains(pod));
            evicted.map(Change::Evict).collect()
        }
        // The pods stay Terminating until someone intervenes.
        Action::LoseNode(_) | Action::LoseZone(_) => pods.map(Change::Interrupt).collect(),
        Action::Scale { replicas, .. } => {
            Vec::from_iter(workload.map(|workload| Change::Scale(workload, *replicas)))
        }
        Action::Delete { orphan: true, .. } if workload.is_some() => Vec::new(),
        Action::Delete { kind, name, .. } if *kind != Kind::Pod => {
            let namespace = (*kind == Kind::Namespace).then(|| ObjectRef::new(*kind, "", name));
            let claims = target.claims.iter().map(|it| ObjectRef::from_object(*it));
            let volume = target.volume.map(ObjectRef::from_object);
            let deleted = (namespace.into_iter().chain(workload)).chain(claims.chain(volume));
            deleted
                .map(Change::Delete)
                .chain(pods.map(Change::Restart))
                .collect()
        }
        _ => {
            let claims = target.claims.iter().map(|it| ObjectRef::from_object(*it));
            pods.map(Change::Stop)
                .chain(claims.map(Change::Delete))
                .collect()
        }
    };
    let removed = (simulation.likely.removed_pods).union(&simulation.arbitrary.removed_pods);
    let removed = removed.filter_map(|id| simulation.pod(*id));
    changes.extend(removed.map(|pod| Change::Restart(ObjectRef::from_object(pod))));
    changes
}
