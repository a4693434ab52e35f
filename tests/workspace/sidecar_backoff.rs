//! Once the cause of a failure is removed, a CSI sidecar succeeds only at its next retry.

use tsunagu_model::Model;
use tsunagu_model::cluster::EventKind;
use tsunagu_model::time::TimingCase;
use tsunagu_story::{Story, cluster};

/// Returns the seconds from the last `cause` to the last `effect` in a story, with the earliest and
/// with the latest timings.
fn delay_secs(story: &str, cause: EventKind, effect: EventKind) -> [u64; 2] {
    let story = Story::read("story", story.as_bytes()).expect("valid story");
    [TimingCase::Earliest, TimingCase::Latest].map(|timing_case| {
        let timeline = cluster::timeline(&story, timing_case)
            .expect("the story runs")
            .expect("a cluster story");
        let mut world = timeline.start().clone();
        let events: Vec<_> = timeline
            .past()
            .iter()
            .flat_map(|step| world.apply(&step.command))
            .flatten()
            .collect();
        let last = |kind| {
            events
                .iter()
                .rfind(|event| event.kind == kind)
                .expect("the event occurs")
                .at
        };
        (last(effect) - last(cause)).as_secs_ceil()
    })
}

#[test]
fn a_failed_delete_is_retried_within_five_minutes() {
    let story = include_str!("../stories/cluster/R28-pv-deletion-waits-for-detach.yaml");
    assert_eq!(
        delay_secs(story, EventKind::Detached, EventKind::VolumeDeleted),
        [0, 300]
    );
}

#[test]
fn a_failed_attach_is_retried_within_five_minutes() {
    let story = include_str!("../stories/cluster/R26-orphaned-attachment.yaml");
    // The delay also includes the failed call and the retry, which take 1 to 15 seconds each.
    assert_eq!(
        delay_secs(story, EventKind::Attaching, EventKind::Attached),
        [2, 330]
    );
}

#[test]
fn rescheduling_resets_the_backoff_of_the_provisioner() {
    // Let provisioning fail for an hour before the pod is replaced, so that the backoff is long.
    let story = include_str!("../stories/pv-binding/clone.yaml").replace("{by: 5s}", "{by: 1h}");
    assert_eq!(
        delay_secs(&story, EventKind::PodCreated, EventKind::Provisioning),
        [0, 0]
    );
}
