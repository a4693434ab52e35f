//! The site of the interactive lessons.
//!
//! Every page is static HTML, which `page` renders at build time from the `lessons`. In the browser,
//! only the figures are interactive: each is an [`island`]. The diagnosis page is a separate application,
//! which shares the [`banner`].

pub mod banner;
pub mod island;
#[cfg(not(target_arch = "wasm32"))]
pub mod lesson;
#[cfg(not(target_arch = "wasm32"))]
pub mod lessons;
#[cfg(not(target_arch = "wasm32"))]
pub mod page;
mod panel;
pub mod paths;
mod text;

pub use text::SiteText;
