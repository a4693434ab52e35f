//! The elements that the `reclaim` figure must render for a permalink, as CSS selectors with
//! their expected number of matches. A count of `true` means one match, and `false` means none.

use crate::Expected;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::reclaim::{self, DataLocation};
use tsunagu_model::cluster::{PodPhase, VolumePhase};

pub(crate) fn expected(body: &str) -> Result<Expected, LinkError> {
    let world = reclaim::replay(&reclaim::parse_permalink(body)?);
    let location = DataLocation::from_world(&world);
    let pod = reclaim::current_pod(&world).and_then(|id| world.pod(id));
    let claim = reclaim::current_claim(&world).and_then(|id| world.claim(id));

    let mut expected = Expected::default();
    expected.one(format!("[data-figure][data-outcome={}]", location.slug()));
    expected.count("[data-object=Pod].absent", pod.is_none());
    expected.count("[data-object=PVC].absent", claim.is_none());
    expected.count(
        "[data-status=Running]",
        pod.is_some_and(|pod| pod.phase == PodPhase::Running),
    );
    expected.count(
        "[data-status=Terminating]",
        claim.is_some_and(|claim| claim.deletion_requested_at.is_some()),
    );
    expected.count(".volume.claimed", claim.is_some_and(|claim| claim.bound));
    expected.one(".file ol");
    expected.count(".file:has(del)", location == DataLocation::Deleted);
    expected.count(
        "[data-action=reserve]",
        matches!(location, DataLocation::Released | DataLocation::Available),
    );
    expected.count("[data-policy=Retain]", reclaim::is_retained(&world));

    // The figure shows only the original PV and the newest one.
    let mut volumes = world.volumes();
    for (_, volume) in [volumes.next(), volumes.last()].into_iter().flatten() {
        let name = &volume.spec.name;
        expected.one(match volume.phase {
            VolumePhase::Deleted => format!("[data-volume={name}]:not([data-phase])"),
            phase => format!("[data-volume={name}][data-phase={phase:?}]"),
        });
    }
    Ok(expected)
}
