//! The `given` block and the actions of the `outage` model.

use crate::format::{Duration, Keyword, Name, Set, vocabulary};
use serde::Deserialize;
use tsunagu_lessons::outage::Example;

vocabulary! {
    Example,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Given {
    /// The built-in example cluster to simulate.
    pub(super) example: Keyword<Example>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) enum Action {
    /// Simulates an outage. Every step starts again from the healthy cluster.
    SimulateOutage {
        /// The domains that fail simultaneously.
        domains: Set<Name>,
        /// The duration of the outage. By default, it is permanent.
        duration: Option<Duration>,
    },
}
