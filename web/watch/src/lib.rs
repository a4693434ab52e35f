//! The web page of `tsunagu watch`.
//!
//! It is meant for cluster operators, who know their object names. They read the headline, click
//! their stuck object, and learn what holds the disk, for how long, and which command to run.
//!
//! The page is rendered on the server with the lessons' components. The binary therefore needs no
//! WebAssembly build, and only the visible part of a large cluster is transferred. All view state
//! is in the URL (`Route`); `watch.js` follows links and applies updates without reloading.

mod diagnostics;
mod nodes;
mod page;
mod route;
mod server;
mod timeline;

pub use server::Server;
pub use timeline::format_time;
