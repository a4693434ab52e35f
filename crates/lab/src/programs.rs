//! Where the real programs come from.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fmt};

/// The versions of Kubernetes that the model is held against; the first is the usual one.
pub const VERSIONS: [&str; 2] = ["1.34.3", "1.33.4"];
const ETCD: &str = "3.4.16";
const NEEDED: [&str; 5] = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"];

/// etcd, `kubectl` and the three programs of a control plane of one version.
#[derive(Clone, Debug)]
pub struct Programs {
    folders: Vec<PathBuf>,
    version: String,
}

/// Why the programs cannot be had here, and what to install: a reason to skip, not a failure.
#[derive(Clone, Debug)]
pub struct Missing(String);

impl Programs {
    /// Those of the version in `TSUNAGU_KUBERNETES`; without it those on the `PATH`, else those of
    /// the first of [`VERSIONS`].
    ///
    /// # Errors
    /// As [`Programs::of`].
    pub fn find() -> Result<Programs, Missing> {
        match env::var("TSUNAGU_KUBERNETES") {
            Ok(version) => Programs::of(&version),
            Err(_) => Programs::on_path().map_or_else(|| Programs::of(VERSIONS[0]), Ok),
        }
    }

    /// Those of a version such as `1.34.3`: from the `PATH`, or installed once by micromamba into
    /// `~/.cache/tsunagu` (or `TSUNAGU_CACHE`).
    ///
    /// # Errors
    /// When they are neither there nor to be installed.
    pub fn of(version: &str) -> Result<Programs, Missing> {
        if !version.split('.').all(|part| part.parse::<u16>().is_ok()) {
            return Err(Missing(format!("`{version}` is not a version such as {}", VERSIONS[0])));
        }
        let there = Programs::on_path().filter(|programs| programs.version == version);
        there.map_or_else(|| install(version), Ok).map_err(|why| {
            let needed = NEEDED.join(", ");
            Missing(format!(
                "Kubernetes {version} is not here ({why}): install micromamba, or put {needed} on the PATH"
            ))
        })
    }

    /// The version that they say they have, without a `v`.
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
    let cache = own.or_else(|| Some(env::home_dir()?.join(".cache/tsunagu"))).ok_or("there is no home")?;
    // Tests that start side by side install once.
    let _lock = lock(&cache).map_err(|error| format!("{}: {error}", cache.display()))?;
    let prefix = cache.join(format!("kubernetes-{version}"));
    let installed = || Programs::within(vec![prefix.join("bin")]);
    if let Some(programs) = installed() {
        return Ok(programs);
    }
    Command::new("micromamba").arg("--version").output().map_err(|_| "there is no micromamba")?;
    eprintln!("Installing Kubernetes {version} into {}, once", prefix.display());
    let output = Command::new("micromamba")
        .args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--prefix"])
        .arg(&prefix)
        .args(["kubernetes-server", "kubernetes-client"].map(|package| format!("{package}={version}")))
        .arg(format!("etcd={ETCD}"))
        .output()
        .map_err(|error| format!("micromamba: {error}"))?;
    let said = String::from_utf8_lossy(&output.stderr);
    installed()
        .ok_or_else(|| format!("micromamba: {}", said.trim().lines().last().unwrap_or("installed nothing")))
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
