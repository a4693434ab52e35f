//! The diagnosis page and the error reference.
//!
//! [`page`] diagnoses pasted output in a web worker, which calls [`respond`]. `reference` renders
//! the static pages of the known errors at build time.

pub mod page;
mod panel;
#[cfg(not(target_arch = "wasm32"))]
pub mod reference;
mod text;

pub use panel::{answer, respond};
