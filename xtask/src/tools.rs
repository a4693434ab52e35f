//! Programs that this machine may not have yet.

use anyhow::{Context, Result, bail, ensure};
use std::{
    env,
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

pub(crate) const WASM: &str = "wasm32-unknown-unknown";
/// Has no std, so that a build for it proves `no_std`.
pub(crate) const BARE: &str = "thumbv7em-none-eabi";

/// A program that Cargo compiles once, into a cache that all checkouts share.
#[derive(Clone, Copy)]
pub(crate) struct Tool {
    program: &'static str,
    package: &'static str,
    /// Empty: the one of the library in Cargo.lock, whose exact partner it is.
    version: &'static str,
}

pub(crate) const TRUNK: Tool = Tool { program: "trunk", package: "trunk", version: "0.21.14" };
pub(crate) const BINDGEN: Tool = Tool { program: "wasm-bindgen", package: "wasm-bindgen-cli", version: "" };
pub(crate) const WASM_PACK: Tool = Tool { program: "wasm-pack", package: "wasm-pack", version: "0.15.1" };
pub(crate) const MDBOOK: Tool = Tool { program: "mdbook", package: "mdbook", version: "0.5.4" };

impl Tool {
    fn folder(self) -> Result<PathBuf> {
        let version = match self.version {
            "" => locked("wasm-bindgen")?,
            version => version.to_owned(),
        };
        Ok(cache()?.join(format!("{}-{version}", self.package)))
    }

    fn install(self) -> Result<()> {
        let folder = self.folder()?;
        if folder.join("bin").join(self.program).exists() {
            return Ok(());
        }
        // Trunk alone takes as long to compile as all else that the first page needs.
        if self.program == TRUNK.program && says("micromamba --version").is_some() {
            println!("Fetching {} from conda-forge, once", self.program);
            let mut create =
                command("micromamba create --yes --quiet --override-channels --channel conda-forge --prefix");
            create.arg(&folder).arg(format!("{}={}", self.package, self.version));
            if finish(create).is_ok() {
                return Ok(());
            }
        }
        println!("Compiling {}, once, for a few minutes", self.program);
        let version = folder.to_string_lossy().rsplit('-').next().unwrap_or_default().to_owned();
        // Without TLS and optimisation it takes a quarter of the time, and nobody waits for these programs.
        // With newer dependencies Trunk does not compile; the lock file of wasm-bindgen-cli names one that is gone.
        let locked = if self.version.is_empty() { "" } else { "--locked " };
        let install =
            format!("cargo install --quiet --debug --no-default-features {locked}{}@{version}", self.package);
        let mut install = command(&install);
        install.arg("--root").arg(&folder).env("CARGO_PROFILE_DEV_DEBUG", "0").env_remove("CARGO_TARGET_DIR");
        finish(install)
    }
}

/// Gets what is missing of the browser's target and these tools.
pub(crate) fn set_up(tools: &[Tool]) -> Result<()> {
    set_up_target(WASM)?;
    tools.iter().try_for_each(|tool| tool.install())
}

pub(crate) fn set_up_target(target: &str) -> Result<()> {
    let libraries = says(&format!("rustc --print target-libdir --target {target}"));
    if libraries.is_some_and(|folder| Path::new(&folder).exists()) {
        return Ok(());
    }
    run(&format!("rustup target add {target}"))
}

/// What the tests in `tests/browser` need: npm packages, Chromium, its driver, Firefox and a Japanese font.
pub(crate) fn set_up_browser() -> Result<()> {
    let node = says("node --version").context("Node 20 or later is missing")?;
    let major = node.trim_start_matches('v').split('.').next().and_then(|major| major.parse().ok());
    ensure!(major.is_some_and(|major: u32| major >= 20), "Node {node} is too old: 20 or later is needed");
    if !root().join("tests/node_modules/puppeteer-core").exists() {
        run("npm ci --prefix tests --no-audit --no-fund")?;
    }
    let browser = env::var_os("TSUNAGU_CHROMIUM").is_some() || says("chromium --version").is_some();
    let firefox = env::var_os("TSUNAGU_FIREFOX").is_some() || says("firefox-esr --version").is_some();
    if browser && firefox && says("chromedriver --version").is_some() {
        return Ok(());
    }
    if says("id -u").as_deref() != Some("0") || says("apt-get --version").is_none() {
        bail!("install Chromium, chromedriver of the same version, and firefox-esr (or set TSUNAGU_FIREFOX)");
    }
    run("apt-get update --quiet")?;
    run("apt-get install --yes --quiet chromium chromium-driver firefox-esr fonts-noto-cjk")
}

pub(crate) fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("xtask lies in the checkout")
}

/// Runs a command line in the checkout, with our tools before the machine's.
pub(crate) fn run(line: &str) -> Result<()> {
    finish(command(line))
}

fn finish(mut command: Command) -> Result<()> {
    let name = command.get_program().to_string_lossy().into_owned();
    let status = command.status().with_context(|| format!("cannot start {name}"))?;
    ensure!(status.success(), "{command:?} ended with {status}");
    Ok(())
}

/// What a program prints, if it is there and content.
pub(crate) fn says(line: &str) -> Option<String> {
    let output =
        command(line).stderr(Stdio::null()).output().ok().filter(|output| output.status.success())?;
    Some(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

pub(crate) fn command(line: &str) -> Command {
    let mut words = line.split(' ');
    let mut command = Command::new(words.next().unwrap_or_default());
    command.args(words).current_dir(root()).env("PATH", path());
    // Trunk 0.21 takes NO_COLOR=1 for a malformed switch and stops.
    command.env_remove("NO_COLOR");
    command
}

fn path() -> OsString {
    let ours = [TRUNK, BINDGEN, WASM_PACK, MDBOOK]
        .into_iter()
        .filter_map(|tool| Some(tool.folder().ok()?.join("bin")));
    let old = env::var_os("PATH").unwrap_or_default();
    env::join_paths(ours.chain(env::split_paths(&old))).unwrap_or(old)
}

fn cache() -> Result<PathBuf> {
    match env::var_os("TSUNAGU_CACHE") {
        Some(own) => Ok(root().join(own)),
        None => Ok(env::home_dir().context("set TSUNAGU_CACHE: there is no home")?.join(".cache/tsunagu")),
    }
}

/// The version of a package in Cargo.lock.
fn locked(package: &str) -> Result<String> {
    let lock = fs::read_to_string(root().join("Cargo.lock"))?;
    let entry = lock.split_once(&format!("name = \"{package}\"\nversion = \""));
    let version = entry.and_then(|(_, rest)| rest.split('"').next());
    Ok(version.with_context(|| format!("Cargo.lock has no {package}"))?.to_owned())
}
