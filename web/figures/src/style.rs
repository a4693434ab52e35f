//! The stylesheet of the figures.

use tsunagu_ui::style::BASE_STYLE;

/// The CSS for the shared components and all figures. Works in a page and in a shadow root.
#[must_use]
pub fn stylesheet() -> String {
    [
        BASE_STYLE,
        include_str!("volumes/volumes.css"),
        include_str!("rollout/rollout.css"),
        include_str!("outage/outage.css"),
        include_str!("outage/request_path.css"),
        include_str!("quorum/quorum.css"),
        include_str!("pv_binding/pv_binding.css"),
        include_str!("reclaim/reclaim.css"),
        include_str!("late_binding/late_binding.css"),
        include_str!("late_binding/cold_start.css"),
        include_str!("late_binding/warm_pool.css"),
        include_str!("late_binding/steps.css"),
        include_str!("node_failure/node_failure.css"),
    ]
    .concat()
}
