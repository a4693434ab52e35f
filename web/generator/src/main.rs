//! Builds the modules, assets and pages of the [`site`] or the [`embed`].
//!
//! xtask runs this program, for the site as Trunk's hook.

#[cfg(feature = "playground")]
mod embed;
mod output;
#[cfg(feature = "playground")]
mod playground;
mod site;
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
