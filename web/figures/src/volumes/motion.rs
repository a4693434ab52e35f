//! Turns the events of the last action into motion.

use super::picture::column;
use crate::figure::motion::Cue;
use crate::storage::Script;
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text as messages;
use tsunagu_lessons::volumes::{Cluster, NODE_A, Scene};
use tsunagu_model::Step;
use tsunagu_model::volume::{AccessMode, Event};

const CLAIM: &str = ".claim [data-term=pvc]";
const CENTRAL: &str = ".central";
const CONTROLLER: &str = ".central .service";
const DISK: &str = ".file-disk";
/// How long provisioning takes in [`Scene::Zones`], in milliseconds. It is long enough to be felt.
const PROVISIONING_TIME: u32 = 1400;

/// Returns the animations for the reader's last action in a cluster.
pub(super) fn cues(cluster: &Cluster) -> Vec<Cue> {
    let binding = cluster.settings.binding.as_str();
    let mut script = Script::new(format!("[data-binding={binding}]"));
    let has_services = cluster.scene.has_services();
    let mut mounted = Vec::new();
    for event in cluster.last_steps().iter().flat_map(Step::events) {
        match event {
            Event::Provisioned { .. } => provision(&mut script, cluster.scene),
            Event::VolumeDeleted { .. } => ask_storage(&mut script),
            Event::Attached { node, .. } => {
                if has_services {
                    ask_storage(&mut script);
                }
                script.attach(column(*node));
            }
            Event::Detached { node, .. } | Event::ForceDetached { node, .. } => {
                script.detach(column(*node));
            }
            Event::Mounted { node, pod, .. } => {
                if has_services {
                    script.call(&format!(".node.{}", column(*node).class()));
                }
                script.appear(".milestones .started");
                script.start(pod.as_str());
                mounted.push((column(*node), pod.as_str()));
            }
            _ => {}
        }
    }
    // The pod of a node that has just been cut off, or not heard a request, writes on.
    if cluster.last_steps().is_empty() && cluster.is_mounted_out_of_reach() {
        mounted.extend(
            cluster
                .writes
                .last()
                .map(|(pod, _)| (column(NODE_A), pod.as_str())),
        );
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

    // Where the services are drawn, the rejected request never leaves its caller.
    let rejection = cluster.rejection().filter(|_| !has_services);
    let refusal = rejection.and_then(|it| messages::refusal(cluster, it, Lang::En));
    if let Some(refusal) = refusal.filter(|refusal| refusal.is_attach) {
        script.reject(column(refusal.node));
    }
    script.finish()
}

/// The PVC's request travels to the place of the volume, which then appears.
fn provision(script: &mut Script, scene: Scene) {
    if scene.has_services() {
        script.send(CLAIM, ".central .caller");
        ask_storage(script);
    } else {
        script.send(CLAIM, DISK);
    }
    if scene == Scene::Zones {
        let empty = r#""backgroundSize":"0% 100%""#;
        let flat = r#""scale":"1 0","opacity":0"#;
        script.grow(
            PROVISIONING_TIME,
            &[(DISK, flat), (".milestones .provisioning", empty)],
        );
        script.appear(".milestones .unschedulable");
    } else {
        script.appear(DISK);
    }
}

/// A call travels to the Controller service, which then instructs the storage.
fn ask_storage(script: &mut Script) {
    script.call(CENTRAL);
    script.send(CONTROLLER, DISK);
}
