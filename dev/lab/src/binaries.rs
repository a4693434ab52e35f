//! Finds or installs the Kubernetes binaries.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fmt};

/// The Kubernetes versions that the model is tested against. The first is the default.
pub const VERSIONS: [&str; 2] = ["1.34.3", "1.33.4"];
const ETCD_VERSION: &str = "3.4.16";
const REQUIRED: [&str; 5] = [
    "etcd",
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
    "kubectl",
];

/// The etcd, `kubectl` and control plane binaries of one Kubernetes version.
#[derive(Clone, Debug)]
pub struct Binaries {
    dirs: Vec<PathBuf>,
    version: String,
}

/// Explains why the binaries are unavailable and what to install. Tests treat this as a reason to
/// skip, not as a failure.
#[derive(Clone, Debug)]
pub struct MissingBinaries(String);

impl Binaries {
    /// Finds the binaries of the version in `TSUNAGU_KUBERNETES`. If that is unset, uses the
    /// binaries on the `PATH`, or else the first of [`VERSIONS`].
    ///
    /// # Errors
    /// See [`Binaries::for_version`].
    pub fn find() -> Result<Binaries, MissingBinaries> {
        match env::var("TSUNAGU_KUBERNETES") {
            Ok(version) => Binaries::for_version(&version),
            Err(_) => Binaries::on_path().map_or_else(|| Binaries::for_version(VERSIONS[0]), Ok),
        }
    }

    /// Finds the binaries of a version such as `1.34.3` on the `PATH`, or installs them once with
    /// micromamba into `~/.cache/tsunagu` (or `TSUNAGU_CACHE`).
    ///
    /// # Errors
    /// If the binaries are not present and cannot be installed.
    pub fn for_version(version: &str) -> Result<Binaries, MissingBinaries> {
        if !version.split('.').all(|part| part.parse::<u16>().is_ok()) {
            return Err(MissingBinaries(format!(
                "invalid version `{version}`: expected a version such as {}",
                VERSIONS[0]
            )));
        }
        if let Some(binaries) = Binaries::on_path().filter(|binaries| binaries.version == version) {
            return Ok(binaries);
        }
        install(version).map_err(|reason| {
            let required = REQUIRED.join(", ");
            MissingBinaries(format!(
                "Kubernetes {version} is not available ({reason}): \
                 install micromamba, or put {required} on the PATH"
            ))
        })
    }

    /// Returns the version that the binaries report, without the `v` prefix.
    #[must_use]
    pub fn version(&self) -> &str {
        &self.version
    }

    /// Returns the path of a program such as `kubectl`.
    #[must_use]
    pub fn path(&self, binary: &str) -> PathBuf {
        lookup(&self.dirs, binary).unwrap_or_else(|| binary.into())
    }

    fn on_path() -> Option<Binaries> {
        Binaries::in_dirs(env::split_paths(&env::var_os("PATH")?).collect())
    }

    /// Returns `None` unless `dirs` contain every required binary and the versions match.
    fn in_dirs(dirs: Vec<PathBuf>) -> Option<Binaries> {
        if REQUIRED
            .iter()
            .any(|binary| lookup(&dirs, binary).is_none())
        {
            return None;
        }
        let version_of = |binary| reported_version(&lookup(&dirs, binary)?);
        let version = version_of("kube-apiserver")?;
        let versions_match = version_of("kube-controller-manager")? == version
            && version_of("kube-scheduler")? == version;
        versions_match.then_some(Binaries { dirs, version })
    }
}

/// Runs `binary --version` and returns the version without its pre-release or build suffix.
fn reported_version(binary: &Path) -> Option<String> {
    let output = Command::new(binary).arg("--version").output().ok()?;
    let stdout = String::from_utf8(output.stdout).ok()?;
    let version = stdout.trim().strip_prefix("Kubernetes v")?;
    version.split(['-', '+']).next().map(str::to_owned)
}

fn lookup(dirs: &[PathBuf], binary: &str) -> Option<PathBuf> {
    let found = dirs
        .iter()
        .map(|dir| dir.join(binary))
        .find(|path| path.is_file())?;
    std::path::absolute(found).ok()
}

fn install(version: &str) -> Result<Binaries, String> {
    let configured = env::var_os("TSUNAGU_CACHE").map(PathBuf::from);
    let cache = configured
        .or_else(|| Some(env::home_dir()?.join(".cache/tsunagu")))
        .ok_or("no home directory")?;
    // The lock keeps concurrent tests from installing twice.
    let _lock = lock(&cache).map_err(|error| format!("{}: {error}", cache.display()))?;
    let prefix = cache.join(format!("kubernetes-{version}"));
    let installed = || Binaries::in_dirs(vec![prefix.join("bin")]);
    if let Some(binaries) = installed() {
        return Ok(binaries);
    }

    Command::new("micromamba")
        .arg("--version")
        .output()
        .map_err(|_| "micromamba not found")?;
    eprintln!(
        "Installing Kubernetes {version} into {} (first run only)",
        prefix.display()
    );
    let output = Command::new("micromamba")
        .args([
            "create",
            "--yes",
            "--quiet",
            "--override-channels",
            "--channel",
            "conda-forge",
            "--prefix",
        ])
        .arg(&prefix)
        .arg(format!("kubernetes-server={version}"))
        .arg(format!("kubernetes-client={version}"))
        .arg(format!("etcd={ETCD_VERSION}"))
        .output()
        .map_err(|error| format!("micromamba: {error}"))?;
    let stderr = String::from_utf8_lossy(&output.stderr);
    installed().ok_or_else(|| {
        let last_line = stderr.trim().lines().last();
        format!(
            "micromamba: {}",
            last_line.unwrap_or("nothing was installed")
        )
    })
}

fn lock(cache: &Path) -> std::io::Result<File> {
    fs::create_dir_all(cache)?;
    let file = File::create(cache.join("kubernetes.lock"))?;
    file.lock()?;
    Ok(file)
}

impl fmt::Display for MissingBinaries {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for MissingBinaries {}
