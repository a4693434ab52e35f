//! The stylesheet of the lessons.

use tsunagu_ui::style::BASE_STYLE;

/// The CSS for the shared components and all lessons. Works in a page and in a shadow root.
#[must_use]
pub fn stylesheet() -> String {
    [
        BASE_STYLE,
        include_str!("lessons/volumes/volumes.css"),
        include_str!("lessons/rollout/rollout.css"),
        include_str!("lessons/blackout/blackout.css"),
        include_str!("lessons/blackout/request_path.css"),
        include_str!("lessons/quorum/quorum.css"),
        include_str!("lessons/rule_book/rule_book.css"),
        include_str!("lessons/reclaim/reclaim.css"),
        include_str!("lessons/late_binding/late_binding.css"),
        include_str!("lessons/late_binding/cold_start.css"),
        include_str!("lessons/late_binding/warm_pool.css"),
        include_str!("lessons/late_binding/steps.css"),
        include_str!("lessons/node_death/node_death.css"),
    ]
    .concat()
}
