//! Replaces the `gloo` crate, which only re-exports the `gloo-*` crates, through `[patch]`.
//!
//! Yew enables all of them but uses only these. The others would add an HTTP library, a TOML parser
//! and much of `web-sys` to every build.

pub use {gloo_console as console, gloo_events as events};
pub use {gloo_timers as timers, gloo_utils as utils};
