//! The elements that each figure of the `late-binding` lesson must render for a permalink, as CSS
//! selectors with the expected number of matches.

use crate::Expected;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::cold_start::{Comparison, POOL_SIZE};
use tsunagu_lessons::late_binding::host_mount::{HostMount, Setting};
use tsunagu_lessons::late_binding::steps::{GuideRun, Stage};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::sandbox::MountView;
use tsunagu_model::sandbox::presets::{POD, VOLUME};

/// Replays a permalink. Returns the resulting state and an expectation for its `data-outcome`.
fn replay_link<S: Scenario>(body: &str) -> Result<(S, Expected), LinkError> {
    let state = S::replay(&S::parse_permalink(body)?);
    let mut expected = Expected::default();
    expected.one(format!(
        "[data-figure][data-outcome={}]",
        state.outcome_slug()
    ));
    Ok((state, expected))
}

/// Returns the picture at the end of the playback, when the pool is full and every user is served.
pub(crate) fn cold_start(body: &str) -> Result<Expected, LinkError> {
    let comparison = Comparison::parse_permalink(body)?;
    let mut expected = Expected::default();
    expected.one(format!(
        "[data-figure][data-outcome={}]",
        comparison.outcome()
    ));
    expected.count(".pool .running", POOL_SIZE);
    expected.none("[data-state=waiting], .starting");
    // The figure has room for the last eight users.
    for (user, session) in comparison.warm.sessions.iter().enumerate().rev().take(8) {
        let row = format!("[data-user='{user}']");
        expected.count(format!("{row} [data-wait=mount]"), 2_usize);
        expected.one(format!("{row} [data-side=cold] [data-wait=pull]"));
        let is_from_pool = session.slot.is_some();
        expected.count(format!("{row} [data-side=warm] .assigned"), is_from_pool);
        expected.count(
            format!("{row} [data-side=warm] [data-wait=pull]"),
            !is_from_pool,
        );
    }
    Ok(expected)
}

pub(crate) fn host_mount(figure: &str, body: &str) -> Result<Expected, LinkError> {
    let (state, mut expected) = replay_link::<HostMount>(body)?;
    let (world, pod) = (&state.world, state.world.pod(POD));
    expected.count(".file li span", world.volume(VOLUME).files() as usize);
    expected.count(".session.stopped", !world.is_running(pod));
    expected.count(".host .mount.present", pod.mounts.len());
    expected.count(
        ".sandbox .mount.present",
        matches!(world.mount_view(pod), MountView::Volume(_)),
    );
    if figure == HostMount::SLUG {
        for setting in Setting::ALL {
            let (name, is_on): (&str, _) = (setting.into(), setting.is_on(world.template()));
            expected.one(format!("[data-action={name}][aria-checked={is_on}]"));
        }
        expected.count(".host .ready.present", pod.has_ready_file);
        expected.count(".sandbox .ready.present", world.sees_ready_file(pod));
    }
    Ok(expected)
}

pub(crate) fn steps(body: &str) -> Result<Expected, LinkError> {
    let (run, mut expected) = replay_link::<GuideRun>(body)?;
    for frame in &run.frames {
        if matches!(frame.stage, Stage::PodFinalizer | Stage::Mount) {
            continue;
        }
        let row = format!("[data-stage={}]", frame.stage.as_str());
        let world = &frame.world;
        expected.count(
            format!("{row} [aria-checked={}]", run.performs(frame.stage)),
            frame.stage.omission().is_some(),
        );
        let files = world.volume(VOLUME).files();
        expected.none(format!("{row} .volume:not([data-files='{files}'])"));
        expected.count(
            format!("{row}.concurrent-writers"),
            world.writers(VOLUME).count() > 1,
        );
        for (column, id) in [("first", POD), ("next", run.next_pod())] {
            let pod = world.pod(id);
            let has_volume = !pod.mounts.is_empty() || world.can_write(pod, VOLUME);
            expected.count(format!("{row} .lane.{column}"), has_volume);
            expected.count(format!("{row} .pod.{column}.gone"), pod.removed);
        }
    }
    Ok(expected)
}
