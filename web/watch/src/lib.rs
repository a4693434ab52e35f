//! The page of `tsunagu watch`.
//!
//! Whoever opens it runs the cluster and knows its names. They look for the top line, press the wait
//! that is theirs, and can say afterwards who holds the disk, until when, and what to type.
//!
//! It is drawn here, with the lessons' components, and not in the browser: so the program is whole
//! without a WebAssembly build, and of a large cluster only what is on the screen travels. All that
//! is chosen stands in the address (`Route`); `watch.js` follows links and changes without reloading.

mod nodes;
mod page;
mod route;
mod server;
mod timeline;
mod waits;

pub use server::Server;
pub use timeline::clock;
