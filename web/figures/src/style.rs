//! The stylesheet of the figures.

use crate::Bundle;
use tsunagu_ui::style::BASE_STYLE;

/// Returns the CSS for the shared components and the figures of these bundles. It works in a page
/// and in a shadow root.
#[must_use]
pub fn stylesheet(bundles: &[Bundle]) -> String {
    let shared = [
        BASE_STYLE,
        include_str!("figure/figure.css"),
        include_str!("storage.css"),
        include_str!("parts.css"),
    ];
    let own = bundles.iter().map(|bundle| bundle.style);
    shared.into_iter().chain(own).collect()
}
