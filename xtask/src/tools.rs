//! Finds or installs the tools that the build and the tests need.

use crate::process::{command, output, run, run_command, workspace_root};
use anyhow::{Context, Result, bail, ensure};
use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Something that a command needs besides Rust.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Requirement {
    WasmTarget,
    /// A target without `std`. Compiling for it proves that a crate is `no_std`.
    BareMetalTarget,
    Trunk,
    /// The wasm-bindgen CLI, with the wasm target. Trunk would otherwise download it.
    WasmBindgen,
    /// wasm-pack, with [`Requirement::WasmBindgen`].
    WasmPack,
    MdBook,
    CargoDeny,
    BundleLicenses,
    /// Node and the packages in `tests/package.json`.
    NodePackages,
    /// Node and the packages in `web/playground/editor/package.json`.
    EditorPackages,
    Chrome,
    ChromeDriver,
    /// Firefox with geckodriver.
    Firefox,
    /// WebKitGTK with its driver, and the X server that it needs. It is tested only on Linux.
    WebKit,
}

/// What the browser tests and benchmarks need.
pub(crate) const PLAYWRIGHT: &[Requirement] = &[Requirement::NodePackages, Requirement::Chrome];

impl Requirement {
    /// Installs those of `requirements` that are missing.
    ///
    /// # Errors
    /// If a requirement cannot be installed. Everything that the user has to install is reported
    /// at once, before anything is compiled.
    pub(crate) fn install_all(requirements: &[Requirement]) -> Result<()> {
        let requirements = BTreeSet::from_iter(requirements);
        let missing: Vec<String> = requirements
            .iter()
            .filter_map(|requirement| requirement.ensure_system_package().err())
            .map(|error| format!("{error:#}"))
            .collect();
        ensure!(missing.is_empty(), "{}", missing.join("\n\n"));
        requirements
            .iter()
            .try_for_each(|requirement| requirement.install())
    }

    fn ensure_system_package(self) -> Result<()> {
        match self {
            Requirement::NodePackages | Requirement::EditorPackages => check_node(),
            Requirement::Chrome => CHROME.install(),
            Requirement::ChromeDriver => CHROMEDRIVER.install(),
            Requirement::Firefox => FIREFOX.install(),
            Requirement::WebKit if cfg!(target_os = "linux") => {
                WEBKIT_DRIVER.install()?;
                XVFB.install()
            }
            _ => Ok(()),
        }
    }

    fn install(self) -> Result<()> {
        match self {
            Requirement::WasmTarget => install_target("wasm32-unknown-unknown"),
            Requirement::BareMetalTarget => install_target("x86_64-unknown-none"),
            Requirement::Trunk => TRUNK.install(),
            Requirement::WasmBindgen => {
                Requirement::WasmTarget.install()?;
                WASM_BINDGEN.install()
            }
            Requirement::WasmPack => {
                Requirement::WasmBindgen.install()?;
                WASM_PACK.install()
            }
            Requirement::MdBook => MDBOOK.install(),
            Requirement::CargoDeny => CARGO_DENY.install(),
            Requirement::BundleLicenses => BUNDLE_LICENSES.install(),
            Requirement::NodePackages => install_node_packages("tests"),
            Requirement::EditorPackages => install_node_packages("web/playground/editor"),
            Requirement::Firefox => GECKODRIVER.install(),
            Requirement::Chrome | Requirement::ChromeDriver | Requirement::WebKit => Ok(()),
        }
    }
}

/// A Rust tool at a pinned version, installed into a cache that all checkouts share.
struct CargoTool {
    binary: &'static str,
    package: &'static str,
    /// The pinned version, or `None` to match the `wasm-bindgen` library in `Cargo.lock`.
    version: Option<&'static str>,
    /// Options for `cargo install`. Most tools are built without their default features, which
    /// avoids a dependency on a TLS library.
    options: &'static str,
    /// Whether to prefer conda-forge's binary, for tools that take minutes to compile.
    prebuilt: bool,
}

const TRUNK: CargoTool = CargoTool {
    // It does not compile without a TLS library, and this one needs no system package.
    options: "--no-default-features --features rustls --locked",
    prebuilt: true,
    ..CargoTool::new("trunk", "0.22.1")
};
const WASM_BINDGEN: CargoTool = CargoTool {
    binary: "wasm-bindgen",
    package: "wasm-bindgen-cli",
    version: None,
    options: "--no-default-features --locked --bin wasm-bindgen --bin wasm-bindgen-test-runner",
    prebuilt: false,
};
/// Not 0.15.2, whose lock file pins a version of `webpki-roots` that Cargo could not download.
const WASM_PACK: CargoTool = CargoTool {
    prebuilt: true,
    ..CargoTool::new("wasm-pack", "0.14.0")
};
const MDBOOK: CargoTool = CargoTool::new("mdbook", "0.5.4");
const GECKODRIVER: CargoTool = CargoTool {
    prebuilt: true,
    ..CargoTool::new("geckodriver", "0.37.1")
};
const CARGO_DENY: CargoTool = CargoTool {
    prebuilt: true,
    ..CargoTool::new("cargo-deny", "0.19.0")
};
const BUNDLE_LICENSES: CargoTool = CargoTool {
    options: "--locked",
    ..CargoTool::new("cargo-bundle-licenses", "5.0.0")
};

impl CargoTool {
    const fn new(name: &'static str, version: &'static str) -> CargoTool {
        CargoTool {
            binary: name,
            package: name,
            version: Some(version),
            options: "--no-default-features --locked",
            prebuilt: false,
        }
    }

    fn version(&self) -> Result<String> {
        match self.version {
            Some(version) => Ok(version.to_owned()),
            None => locked_version("wasm-bindgen"),
        }
    }

    fn prefix(&self) -> Result<PathBuf> {
        Ok(cache_dir()?.join(format!("{}-{}", self.package, self.version()?)))
    }

    /// Returns whether the pinned version is in the cache or on the user's `PATH`.
    fn is_installed(&self) -> Result<bool> {
        let (version, cached) = (
            self.version()?,
            self.prefix()?.join("bin").join(self.binary),
        );
        let is_pinned = |text: String| text.split(' ').any(|word| word == version);
        Ok(cached.exists() || output(&format!("{} --version", self.binary)).is_some_and(is_pinned))
    }

    fn install(&self) -> Result<()> {
        if self.is_installed()? {
            return Ok(());
        }
        let prefix = self.prefix()?;
        let package = self.package;
        let version = self.version()?;

        if self.prebuilt && output("micromamba --version").is_some() {
            println!("Installing {package} {version} from conda-forge");
            let mut create = command(
                "micromamba create --yes --quiet --override-channels --channel conda-forge",
            );
            create
                .arg("--prefix")
                .arg(&prefix)
                .arg(format!("{package}={version}"));
            if run_command(&mut create).is_ok() {
                return Ok(());
            }
        }

        println!("Compiling {package} {version}. This takes a few minutes the first time.");
        // A debug build compiles in a quarter of the time and is fast enough. `--quiet` is set
        // because users cannot act on Cargo's warnings about a tool's dependencies.
        let mut install = command(&format!("cargo install --quiet --debug {}", self.options));
        install
            .arg(format!("{package}@{version}"))
            .arg("--root")
            .arg(&prefix);
        install
            .env("CARGO_PROFILE_DEV_DEBUG", "0")
            .env_remove("CARGO_TARGET_DIR");
        run_command(&mut install)
    }
}

/// A browser or browser driver, which is installed on the system and not into the cache.
struct SystemTool {
    name: &'static str,
    /// The environment variable that holds the path of the tool. If set, it overrides the search.
    variable: &'static str,
    /// Names on the `PATH`, and absolute paths on macOS.
    candidates: &'static [&'static str],
    debian_packages: &'static str,
    /// How to install the tool on macOS, or `None` if it does not run there.
    on_macos: Option<&'static str>,
}

const CHROME: SystemTool = SystemTool {
    name: "Google Chrome or Chromium",
    variable: "TSUNAGU_CHROMIUM",
    candidates: &[
        // Opens a page in a third of the time, because it has no browser UI.
        "chromium-headless-shell",
        "chromium",
        "google-chrome",
        "google-chrome-stable",
        "chromium-browser",
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
    ],
    debian_packages: "chromium chromium-headless-shell fonts-noto-cjk",
    on_macos: Some("brew install --cask google-chrome"),
};

const CHROMEDRIVER: SystemTool = SystemTool {
    name: "chromedriver (of the same version as the browser)",
    variable: "CHROMEDRIVER",
    candidates: &["chromedriver"],
    debian_packages: "chromium-driver",
    // Homebrew has disabled its cask.
    on_macos: Some(
        "download it from https://googlechromelabs.github.io/chrome-for-testing/, and set\n          \
         CHROMEDRIVER to the unpacked program. With Node, this does both, where MAJOR is the\n          \
         first number of Chrome's version:\n          \
         export CHROMEDRIVER=\"$(npx --yes @puppeteer/browsers install chromedriver@MAJOR \
         --path ~/.cache/tsunagu --format '{{path}}')\"",
    ),
};

const FIREFOX: SystemTool = SystemTool {
    name: "Firefox",
    variable: "TSUNAGU_FIREFOX",
    candidates: &[
        "firefox-esr",
        "firefox",
        "/Applications/Firefox.app/Contents/MacOS/firefox",
    ],
    debian_packages: "firefox-esr",
    on_macos: Some("brew install --cask firefox"),
};

const WEBKIT_DRIVER: SystemTool = SystemTool {
    name: "WebKitWebDriver",
    variable: "TSUNAGU_WEBKIT_DRIVER",
    candidates: &["WebKitWebDriver"],
    debian_packages: "webkit2gtk-driver",
    on_macos: None,
};

const XVFB: SystemTool = SystemTool {
    name: "Xvfb",
    variable: "TSUNAGU_XVFB",
    candidates: &["Xvfb"],
    debian_packages: "xvfb",
    on_macos: None,
};

impl SystemTool {
    fn find(&self) -> Option<OsString> {
        env::var_os(self.variable).or_else(|| {
            let path = self
                .candidates
                .iter()
                .find_map(|candidate| which::which(candidate).ok());
            path.map(PathBuf::into_os_string)
        })
    }

    fn install(&self) -> Result<()> {
        if let Some(path) = self.find() {
            let variable = self.variable;
            ensure!(
                which::which(&path).is_ok(),
                "{variable} is {path:?}, which is not a program"
            );
            return Ok(());
        }
        let apt_install = format!("apt-get install --yes --quiet {}", self.debian_packages);
        if output("id -u").as_deref() == Some("0") && which::which("apt-get").is_ok() {
            run("apt-get update --quiet")?;
            return run(&apt_install);
        }
        let on_macos = match self.on_macos {
            Some(advice) => format!("\n  macOS:  {advice}"),
            None => String::new(),
        };
        bail!(
            "{} was not found. Install it, or set {} to its path.\n  \
             Debian: sudo {apt_install}{on_macos}",
            self.name,
            self.variable
        );
    }
}

/// Returns the environment variables through which child processes find the tools.
pub(crate) fn environment() -> Vec<(&'static str, OsString)> {
    let pinned = [
        TRUNK,
        WASM_BINDGEN,
        WASM_PACK,
        MDBOOK,
        GECKODRIVER,
        CARGO_DENY,
        BUNDLE_LICENSES,
    ]
    .into_iter()
    .filter_map(|tool| Some(tool.prefix().ok()?.join("bin")));
    let inherited = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths(pinned.chain(env::split_paths(&inherited))).unwrap_or(inherited);

    let browsers = [CHROME, FIREFOX, WEBKIT_DRIVER, XVFB]
        .into_iter()
        .filter_map(|tool| Some((tool.variable, tool.find()?)));
    browsers.chain([("PATH", path)]).collect()
}

fn install_target(target: &str) -> Result<()> {
    let libraries = output(&format!("rustc --print target-libdir --target {target}"));
    if libraries.is_some_and(|directory| Path::new(&directory).exists()) {
        return Ok(());
    }
    let line = format!("rustup target add {target}");
    run(&line).with_context(|| {
        format!("cannot install {target}; run `{line}` as the user who owns the Rust toolchain")
    })
}

fn check_node() -> Result<()> {
    let version = output("node --print process.versions.node");
    let major = version.and_then(|version| version.split('.').next()?.parse::<u32>().ok());
    ensure!(
        major >= Some(26) && which::which("npm").is_ok(),
        "Node 26 or later with npm was not found. Install it.\n  \
         With nvm: nvm install 26\n  \
         macOS:    brew install node"
    );
    Ok(())
}

fn install_node_packages(directory: &str) -> Result<()> {
    let modified = |path| {
        fs::metadata(workspace_root().join(directory).join(path))
            .and_then(|file| file.modified())
            .ok()
    };
    // npm writes this file on each install. A missing file gives `None`, which compares as older.
    if modified("node_modules/.package-lock.json") >= modified("package-lock.json") {
        return Ok(());
    }
    run(&format!(
        "npm ci --prefix {directory} --no-audit --no-fund --ignore-scripts"
    ))
}

fn cache_dir() -> Result<PathBuf> {
    if let Some(directory) = env::var_os("TSUNAGU_CACHE") {
        return Ok(workspace_root().join(directory));
    }
    let home = env::home_dir().context("no home directory was found; set TSUNAGU_CACHE")?;
    Ok(home.join(".cache/tsunagu"))
}

/// Returns the version of a package in `Cargo.lock`.
fn locked_version(package: &str) -> Result<String> {
    let lock = fs::read_to_string(workspace_root().join("Cargo.lock"))?;
    let entry = lock.split_once(&format!("name = \"{package}\"\nversion = \""));
    let version = entry.and_then(|(_, rest)| rest.split('"').next());
    Ok(version
        .with_context(|| format!("{package} is not in Cargo.lock"))?
        .to_owned())
}
