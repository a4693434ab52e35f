//! The elements that the figures of the `volumes` lesson must render for a permalink, as CSS
//! selectors with their expected number of matches.

use crate::Expected;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::volumes::{Cluster, NODE_A, NODE_B, Scene, Service, Session, to_cluster};
use tsunagu_model::Step;
use tsunagu_model::volume::{AccessMode, Event, Rule};

pub(crate) fn expected(scene: Scene, body: &str) -> Result<Expected, LinkError> {
    let session = Session::parse_permalink(scene, body)?;
    let mut expected = Expected::default();
    expected.one(format!("[data-figure][data-outcome={}]", session.outcome()));
    expected.count("[data-binding]", session.clusters().len());
    for cluster in session.clusters() {
        expect_cluster(&mut expected, cluster);
    }
    Ok(expected)
}

fn expect_cluster(expected: &mut Expected, cluster: &Cluster) {
    let binding = cluster.settings.binding.as_str();
    let mut count = |selector: &str, count: usize| {
        expected.count(format!("[data-binding={binding}] {selector}"), count);
    };
    let world = cluster.history.now();
    let volume = cluster.volume();
    let outcome = cluster.last_steps().last().map_or("ok", Step::slug);
    // The scheduler, not the attach, rejects a second pod for ReadWriteOncePod.
    let is_scheduled = cluster.settings.mode != AccessMode::ReadWriteOncePod
        || volume.is_none_or(|it| it.mount_count() == 0);
    let is_held = |node| {
        cluster
            .attach_rejection(node)
            .is_some_and(|it| it.rule() == Rule::AttachedElsewhere)
    };
    let rejected_node = to_cluster::implied_pod(cluster).map(|pod| pod.node);
    let mut wanted = cluster
        .waiting
        .iter()
        .map(|pod| pod.node)
        .chain(rejected_node);
    let is_blocked = is_scheduled && wanted.any(is_held);
    let attachments = volume.map_or(0, |volume| volume.attachments.len());
    let mounts = cluster
        .history
        .events()
        .filter(|it| matches!(it, Event::Mounted { .. }))
        .count();
    let has_lines =
        volume.is_some() && (mounts > 0 || cluster.settings.mode == AccessMode::ReadOnlyMany);

    count(".file-disk.present", volume.is_some().into());
    count(".file ol", has_lines.into());
    count(".zone", 2 * usize::from(cluster.settings.zones));
    count(".attachment.attached", attachments);
    count(".attachment.blocked", is_blocked.into());
    count("[data-pod].waiting", cluster.waiting.len());
    count(".file:has(.garbled)", cluster.is_damaged().into());
    count(".node.left.cut-off", cluster.is_cut_off().into());
    if cluster.scene.has_services() {
        let has_called = |service| cluster.last_call_to(service).is_some();
        count(".central .call", has_called(Service::Controller).into());
        count(".node .call", has_called(Service::Node(NODE_A)).into());
    }
    if outcome == "still-mounted" {
        count(".attachment.attached .refusal", 1);
    }
    for (id, name, side) in [(NODE_A, "node-a", "left"), (NODE_B, "node-b", "right")] {
        let zone = world.node(id).and_then(|node| node.zone.as_ref());
        let is_here = match cluster.scene.has_services() {
            // The storage is to the right of the Controller service.
            true => id == NODE_B,
            false => zone.is_some() && zone == volume.and_then(|volume| volume.zone.as_ref()),
        };
        let attachment = volume.and_then(|volume| volume.attachment_on(id));
        let unconfirmed = cluster.unconfirmed().iter();
        count(&format!(".volume.{side}"), is_here.into());
        count(
            &format!("[data-node={name}][data-attached=true]"),
            attachment.is_some().into(),
        );
        count(
            &format!(".attachment.{side}.attached ~ .node.{side}[data-attached=false]"),
            0,
        );
        count(
            &format!("[data-node={name}] [data-pod]:not([data-unconfirmed], .waiting)"),
            attachment.map_or(0, |attachment| attachment.pods.len()),
        );
        count(
            &format!("[data-node={name}] [data-unconfirmed]"),
            unconfirmed.filter(|pod| pod.node == id).count(),
        );
    }
}
