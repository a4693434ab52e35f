//! The site of the interactive lessons.
//!
//! Every page is static HTML, which `page` renders at build time from the `lessons`. In the browser,
//! only the figures are interactive: each is an [`island`]. The diagnosis page is a separate application,
//! which shares the [`banner`].
//!
//! The articles are Markdown, and their prose is never in a WebAssembly module. The figures are in
//! four modules, grouped by the simulator that they need, because together they would exceed the
//! download budget. A page loads the one module of `src/bin` that has its figures. The front page
//! has a fifth module, `site-front`, and afterward loads `site-cluster` for the figure
//! `unreachable`.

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
