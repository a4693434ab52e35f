//! The web page of `tsunagu watch`.
//!
//! It lists the stuck objects of a cluster. For the selected object, it shows the cause, the
//! expected recovery time and the commands that fix it.
//!
//! The page is rendered on the server with the lessons' components. The binary therefore needs no
//! WebAssembly build, and only the visible part of a large cluster is transferred. All view state
//! is in the URL (`Route`); `watch.js` follows links and applies updates without reloading.

mod diagnostics;
mod nodes;
mod page;
mod route;
mod server;
pub mod text;
mod timeline;

pub use server::Server;
pub use timeline::format_time;
