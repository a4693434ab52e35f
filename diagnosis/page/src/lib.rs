//! The diagnosis page and the error reference.
//!
//! [`page`] diagnoses pasted output in a web worker, which calls [`respond`]. `reference` renders
//! the static pages of the known errors at build time.

pub mod page;
mod panel;
mod playground;
#[cfg(not(target_arch = "wasm32"))]
pub mod reference;
mod text;
mod view;

pub use panel::respond;
pub use playground::answer;

/// The CSS of a diagnosis, and of the page around it.
#[cfg(not(target_arch = "wasm32"))]
const STYLE: &str = include_str!("why.css");
