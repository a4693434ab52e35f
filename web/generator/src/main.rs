//! Builds the modules, assets and pages of the [`site`] or the [`embed`].
//!
//! Trunk watches the sources, serves the site and reloads the browser, but its own Rust pipeline
//! allows only one WebAssembly module. A Trunk hook therefore runs this program, through
//! `xtask/src/web.rs`. For the embed, xtask runs it directly.
//!
//! The modules are compiled with the Cargo profile on the command line. For the site, that is
//! `dev`, or `web` for `trunk build --release`.
//!
//! Without Cargo features, the site has only the lessons. The `playground` and `diagnosis` features
//! add the other pages. `cargo xtask serve` first builds without them, to show the lessons sooner.

#[cfg(feature = "playground")]
mod embed;
mod output;
#[cfg(feature = "playground")]
mod playground;
mod site;
mod style;
mod wasm;

use anyhow::{Result, bail};
use output::Output;
use std::env;

fn main() -> Result<()> {
    let args: Vec<String> = env::args().skip(1).collect();
    match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["site", profile, directory] => site::build(profile, &Output::new(directory)),
        #[cfg(feature = "playground")]
        ["embed", profile, directory] => embed::build(profile, &Output::new(directory)),
        _ => bail!("usage: tsunagu-generator site|embed CARGO_PROFILE DIRECTORY"),
    }
}
