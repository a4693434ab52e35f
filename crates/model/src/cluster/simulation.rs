//! Runs the cluster: creates its state, handles commands and advances the clock.

pub(crate) mod api_server;
#[cfg(feature = "testing")]
mod candidates;
pub(crate) mod clock;
pub(crate) mod drain;
pub(crate) mod export;
pub(crate) mod import;
pub(crate) mod initial_state;
pub(crate) mod invariants;
pub(crate) mod storage_api;
