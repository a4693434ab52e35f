//! Finds or installs the Kubernetes binaries.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fmt};

/// The Kubernetes versions that the model is tested against. The first is the default.
pub const VERSIONS: [&str; 2] = ["1.34.3", "1.33.4"];
const ETCD: &str = "3.4.16";
const NEEDED: [&str; 5] = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"];

/// The etcd, `kubectl` and control plane binaries of one Kubernetes version.
#[derive(Clone, Debug)]
pub struct Programs {
    folders: Vec<PathBuf>,
    version: String,
}

/// Explains why the binaries are unavailable and what to install. Tests treat this as a reason to
/// skip, not as a failure.
#[derive(Clone, Debug)]
pub struct Missing(String);

impl Programs {
    /// Finds the binaries of the version in `TSUNAGU_KUBERNETES`. If that is unset, uses the
    /// binaries on the `PATH`, or else the first of [`VERSIONS`].
    ///
    /// # Errors
    /// See [`Binaries::for_version`].
    pub fn find() -> Result<Programs, Missing> {
        match env::var("TSUNAGU_KUBERNETES") {
            Ok(version) => Programs::of(&version),
            Err(_) => Programs::on_path().map_or_else(|| Programs::of(VERSIONS[0]), Ok),
        }
    }

    /// Finds the binaries of a version such as `1.34.3` on the `PATH`, or installs them once with
    /// micromamba into `~/.cache/tsunagu` (or `TSUNAGU_CACHE`).
    ///
    /// # Errors
    /// If the binaries are not present and cannot be installed.
    pub fn of(version: &str) -> Result<Programs, Missing> {
        if !version.split('.').all(|part| part.parse::<u16>().is_ok()) {
            return Err(Missing(format!("invalid version `{version}`: expected a version such as {}", VERSIONS[0])));
        }
        let there = Programs::on_path().filter(|programs| programs.version == version);
        there.map_or_else(|| install(version), Ok).map_err(|why| {
            let needed = NEEDED.join(", ");
            Missing(format!(
                "Kubernetes {version} is not available ({why}): install micromamba, or put {needed} on the PATH"
            ))
        })
    }

    /// Returns the version that the binaries report, without the `v` prefix.
    #[must_use]
    pub fn version(&self) -> &str {
        &self.version
    }

    pub(crate) fn path(&self, program: &str) -> PathBuf {
        lookup(&self.folders, program).unwrap_or_else(|| program.into())
    }

    fn on_path() -> Option<Programs> {
        Programs::within(env::split_paths(&env::var_os("PATH")?).collect())
    }

    fn within(folders: Vec<PathBuf>) -> Option<Programs> {
        NEEDED.iter().try_for_each(|program| lookup(&folders, program).map(drop))?;
        let says = |program| {
            let said = Command::new(lookup(&folders, program)?).arg("--version").output().ok()?.stdout;
            let said = String::from_utf8(said).ok()?;
            Some(said.trim().strip_prefix("Kubernetes v")?.split(['-', '+']).next()?.to_owned())
        };
        let version = says("kube-apiserver")?;
        let same = says("kube-controller-manager")? == version && says("kube-scheduler")? == version;
        same.then_some(Programs { folders, version })
    }
}

fn lookup(folders: &[PathBuf], program: &str) -> Option<PathBuf> {
    let found = folders.iter().map(|folder| folder.join(program)).find(|path| path.is_file())?;
    std::path::absolute(found).ok()
}

fn install(version: &str) -> Result<Programs, String> {
    let own = env::var_os("TSUNAGU_CACHE").map(PathBuf::from);
    let cache = own.or_else(|| Some(env::home_dir()?.join(".cache/tsunagu"))).ok_or("no home directory")?;
    // The lock keeps concurrent tests from installing twice.
    let _lock = lock(&cache).map_err(|error| format!("{}: {error}", cache.display()))?;
    let prefix = cache.join(format!("kubernetes-{version}"));
    let installed = || Programs::within(vec![prefix.join("bin")]);
    if let Some(programs) = installed() {
        return Ok(programs);
    }
    Command::new("micromamba").arg("--version").output().map_err(|_| "micromamba not found")?;
    eprintln!("Installing Kubernetes {version} into {} (first run only)", prefix.display());
    let output = Command::new("micromamba")
        .args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--prefix"])
        .arg(&prefix)
        .args(["kubernetes-server", "kubernetes-client"].map(|package| format!("{package}={version}")))
        .arg(format!("etcd={ETCD}"))
        .output()
        .map_err(|error| format!("micromamba: {error}"))?;
    let said = String::from_utf8_lossy(&output.stderr);
    installed()
        .ok_or_else(|| format!("micromamba: {}", said.trim().lines().last().unwrap_or("nothing was installed")))
}

fn lock(cache: &Path) -> std::io::Result<File> {
    fs::create_dir_all(cache)?;
    let file = File::create(cache.join("kubernetes.lock"))?;
    file.lock()?;
    Ok(file)
}

impl fmt::Display for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Missing {}
