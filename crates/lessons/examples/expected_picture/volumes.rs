//! The elements that the `volumes` figure must render for a permalink, as CSS selectors with
//! their expected number of matches. A count of `true` means one match, and `false` means none.

use crate::Expected;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::volumes::{NODE_A, NODE_B, Settings, UserAction, latest_claim};
use tsunagu_model::Step;

pub(crate) fn expected(body: &str) -> Result<Expected, LinkError> {
    let (settings, actions) = Settings::parse_permalink(body)?;
    let timeline = UserAction::replay(settings, actions);
    let world = timeline.now();
    let volume = world.volume_of(latest_claim(world)).ok();
    let outcome = timeline.last().map_or("ok", Step::slug);

    let mut expected = Expected::default();
    expected.one(format!("[data-lesson][data-outcome={outcome}]"));
    expected.count(".disk.present", volume.is_some());
    expected.count(".zone", 2 * usize::from(settings.zones));
    expected.count(
        ".attachment.blocked",
        matches!(outcome, "attached-elsewhere" | "zone-mismatch"),
    );
    for (id, name, side) in [(NODE_A, "node-a", "left"), (NODE_B, "node-b", "right")] {
        let zone = world.node(id).and_then(|node| node.zone.as_ref());
        let attachment = volume.and_then(|volume| volume.attachment_on(id));
        let unconfirmed = volume.into_iter().flat_map(|volume| &volume.unconfirmed);
        expected.count(
            format!(".volume.{side}"),
            zone.is_some() && zone == volume.and_then(|volume| volume.zone.as_ref()),
        );
        expected.count(format!(".attachment.{side}.attached"), attachment.is_some());
        expected.count(
            format!("[data-node={name}][data-attached=true]"),
            attachment.is_some(),
        );
        expected.count(
            format!("[data-node={name}] [data-pod]:not([data-unconfirmed])"),
            attachment.map_or(0, |attachment| attachment.pods.len()),
        );
        expected.count(
            format!("[data-node={name}] [data-unconfirmed]"),
            unconfirmed.filter(|pod| pod.node == id).count(),
        );
    }
    Ok(expected)
}
