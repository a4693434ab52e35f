//! Compiles WebAssembly modules, and generates their JavaScript bindings by calling wasm-bindgen as
//! a library.

use crate::output::{Output, WORKSPACE_ROOT};
use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use wasm_bindgen_cli_support::Bindgen;

/// A module as Cargo has built it.
pub(crate) struct Module {
    /// The name of the Cargo target. A module named `*-worker` gets a classic script for a web
    /// worker, and all others get an ES module.
    pub(crate) name: String,
    /// A hash of the module and of the options for its bindings.
    hash: u64,
    bytes: Vec<u8>,
    /// The directory in which the bindings are cached. Generating them takes seconds, and most
    /// edits change few modules.
    cache: PathBuf,
}

/// A line of Cargo's JSON output.
#[derive(Deserialize)]
struct Message {
    #[serde(default)]
    filenames: Vec<PathBuf>,
}

/// Compiles packages with only these features, and returns a module for each binary and `cdylib`.
///
/// Cargo chooses the features of a dependency anew for each selection of packages. The selections
/// for the site and for the embed both include the playground's packages, so their dependencies get
/// the same features and are built only once.
pub(crate) fn compile(packages: &[&str], features: &str, profile: &str) -> Result<Vec<Module>> {
    let cargo = Command::new(env!("CARGO"))
        .args(["build", "--profile", profile])
        .args(packages.iter().flat_map(|package| ["--package", package]))
        .args(["--no-default-features", "--features", features])
        .args(["--target", "wasm32-unknown-unknown"])
        .args(["--message-format", "json-render-diagnostics"])
        .current_dir(WORKSPACE_ROOT)
        .stderr(Stdio::inherit())
        .output()
        .context("cannot start cargo")?;
    ensure!(
        cargo.status.success(),
        "cannot compile {}",
        packages.join(", ")
    );

    let mut paths = Vec::new();
    for message in serde_json::Deserializer::from_slice(&cargo.stdout).into_iter::<Message>() {
        paths.extend(message?.filenames);
    }
    paths.retain(|path| path.extension().is_some_and(|it| it == "wasm"));
    paths.iter().map(|path| Module::open(path)).collect()
}

impl Module {
    fn open(path: &Path) -> Result<Module> {
        let bytes = fs::read(path)?;
        let mut hasher = DefaultHasher::new();
        hasher.write(&bytes);
        hasher.write(include_bytes!("wasm.rs"));
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        Ok(Module {
            cache: path.with_file_name("bindgen"),
            name: name.into_owned(),
            hash: hasher.finish(),
            bytes,
        })
    }

    /// Writes `NAME.js` and `NAME_bg.wasm`.
    pub(crate) fn write(&self, name: &str, output: &Output) -> Result<()> {
        let cache = &self.cache.join(name);
        let stamp = cache.join(format!("{:x}", self.hash));
        if !stamp.exists() {
            if cache.exists() {
                fs::remove_dir_all(cache)?;
            }
            let is_worker = self.name.ends_with("-worker");
            Bindgen::new()
                .input_bytes(name, self.bytes.clone())
                .web(!is_worker)?
                .no_modules(is_worker)?
                // Function names would take up a quarter of the download.
                .remove_name_section(true)
                .remove_producers_section(true)
                .demangle(false)
                .generate(cache)
                .with_context(|| format!("cannot generate the bindings of {name}"))?;
            fs::write(stamp, "")?;
        }
        output.copy(cache, &format!("{name}.js"))?;
        output.copy(cache, &format!("{name}_bg.wasm"))
    }
}
