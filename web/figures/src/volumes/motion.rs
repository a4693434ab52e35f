//! Turns the events of the last action into motion.

use super::picture::{column_of, pods};
use super::volume_of;
use crate::figure::motion::{Cue, Direction, Token};
use crate::storage::Script;
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text as messages;
use tsunagu_lessons::volumes::{Cluster, NODE_A, NODE_B, Scene};
use tsunagu_model::Step;
use tsunagu_model::volume::{AccessMode, Event};
use tsunagu_ui::components::{MAX_VISIBLE_PODS, PodState};

/// Returns the cues for the last action in a cluster, followed by the I/O of its pods.
pub(super) fn cues(scene: Scene, cluster: &Cluster) -> Vec<Cue> {
    let binding = cluster.settings.binding.as_str();
    let mut script = Script::new(format!("[data-binding={binding}]"));
    for step in cluster.last_steps() {
        if let Some((node, _)) = messages::refusal(cluster.history.now(), step, Lang::En) {
            script.reject(column_of(scene, node));
        }
        for event in step.events() {
            match event {
                Event::Provisioned { .. } => script.provision(),
                Event::Attached { node, .. } => script.attach(column_of(scene, *node)),
                Event::Mounted { pod, .. } => script.appear(&format!("[data-pod='{pod}']")),
                Event::Detached { node, .. } | Event::ForceDetached { node, .. } => {
                    script.detach(column_of(scene, *node));
                }
                _ => {}
            }
        }
    }

    let Some(volume) = volume_of(cluster) else {
        return script.finish();
    };
    let visible = [NODE_A, NODE_B].map(|node| (column_of(scene, node), pods(volume, node)));
    let mut users = Vec::new();
    for (column, pods) in &visible {
        for pod in pods.iter().take(MAX_VISIBLE_PODS) {
            let token = match pod.state {
                PodState::Unconfirmed => Token::StaleData,
                _ => Token::Data,
            };
            users.push((*column, pod.name.as_str(), token));
        }
    }
    let direction = match volume.mode {
        AccessMode::ReadOnlyMany => Direction::Forward,
        _ => Direction::Backward,
    };
    script.transfer(&users, direction);
    let mut events = cluster.last_steps().iter().flat_map(Step::events);
    if events.any(|event| matches!(event, Event::ConcurrentWritersPossible { .. })) {
        script.appear(".damage");
    }
    script.finish()
}
