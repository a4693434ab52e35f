//! Turns the events of the last action into motion.

use super::picture::column_of;
use crate::figure::motion::Cue;
use crate::storage::Script;
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::Cluster;
use tsunagu_lessons::volumes::text as messages;
use tsunagu_model::Step;
use tsunagu_model::volume::{AccessMode, Event};

/// Returns the animations for the reader's last action in a cluster.
pub(super) fn cues(cluster: &Cluster) -> Vec<Cue> {
    let binding = cluster.settings.binding.as_str();
    let mut script = Script::new(format!("[data-binding={binding}]"));
    let column = |node| column_of(cluster.scene, node);
    let mut mounted = Vec::new();
    for event in cluster.last_steps().iter().flat_map(Step::events) {
        match event {
            Event::Provisioned { .. } => script.provision(),
            Event::Attached { node, .. } => script.attach(column(*node)),
            Event::Detached { node, .. } | Event::ForceDetached { node, .. } => {
                script.detach(column(*node));
            }
            Event::Mounted { node, pod, .. } => {
                script.start(pod.as_str());
                mounted.push((column(*node), pod.as_str()));
            }
            _ => {}
        }
    }
    let mut lines = mounted.len();
    if let Some(volume) = cluster.volume().filter(|_| lines > 0) {
        let rivals = volume.rival_writers();
        mounted.extend(rivals.map(|old| (column(old.node), old.pod.as_str())));
        lines += usize::from(mounted.len() > lines);
    }
    match mounted[..] {
        [(node, pod)] if cluster.settings.mode == AccessMode::ReadOnlyMany => {
            script.read(node, pod)
        }
        _ => script.write(&mounted, lines),
    }

    let rejection = cluster.last_steps().last().and_then(Step::rejection);
    let refusal = rejection.and_then(|it| messages::refusal(cluster, it, Lang::En));
    if let Some(refusal) = refusal.filter(|refusal| refusal.is_attach) {
        script.reject(column(refusal.node));
    }
    script.finish()
}
