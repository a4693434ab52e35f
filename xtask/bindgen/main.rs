//! Generates the JavaScript bindings of a WebAssembly module.
//!
//! It accepts one form of the `wasm-bindgen` command line. That CLI takes more than twice as long
//! to compile, because its package includes a test server and an HTTP client.

use anyhow::{Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let [
        "--no-typescript",
        "--target",
        target,
        module,
        "--out-dir",
        directory,
    ] = args[..]
    else {
        bail!("usage: xtask-bindgen --no-typescript --target TARGET MODULE --out-dir DIRECTORY");
    };
    let mut bindgen = Bindgen::new();
    match target {
        "web" => bindgen.web(true)?,
        "no-modules" => bindgen.no_modules(true)?,
        _ => bail!("unknown target `{target}`; expected `web` or `no-modules`"),
    };
    bindgen
        .input_path(module)
        .omit_default_module_path(false)
        .generate(directory)
}
