//! Runs the real control plane processes in a temporary directory. Only the API server listens on a
//! TCP port, on loopback.

use crate::binaries::Binaries;
use anyhow::{Context, Result, bail, ensure};
use serde_json::json;
use std::collections::BTreeMap;
use std::fs::{self, DirBuilder, File};
use std::io::Write;
use std::net::TcpListener;
use std::os::unix::{fs::DirBuilderExt, process::CommandExt};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

pub(crate) const ETCD: &str = "etcd";
pub(crate) const API_SERVER: &str = "kube-apiserver";
pub(crate) const CONTROLLER_MANAGER: &str = "kube-controller-manager";
pub(crate) const SCHEDULER: &str = "kube-scheduler";

/// A shell script that kills the processes and removes the directory. It receives a line with the
/// running PIDs on every change. Its stdin is closed no matter how this process exits (Ctrl-C,
/// abort, `kill -9`), so no signal handler is needed.
const CLEANUP_SCRIPT: &str = r#"pids=
while read -r line; do pids=$line; done
[ -n "$pids" ] && kill -9 $pids && sleep 1
rm -rf "$0""#;

/// Options for the control plane components. All other settings keep their Kubernetes defaults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Flags {
    /// Enables leader election: the controllers hold leases and exit when they lose them. This
    /// accounts for most writes in an idle cluster.
    pub(crate) leader_elect: bool,
    pub(crate) disable_force_detach: bool,
    /// Enables the admission plugin that gives each pod a token. It rejects the pods of a new
    /// namespace until that has its default ServiceAccount.
    pub(crate) service_accounts: bool,
    pub(crate) speed: Speed,
}

/// Whether the control plane and the fakes use their default timers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Speed {
    #[default]
    RealTime,
    /// Short timers, high rate limits, and only the controllers that affect pods and volumes.
    Accelerated,
}

impl Speed {
    /// Returns `default`, capped at `max` when accelerated.
    pub(crate) fn limit(self, default: Duration, max: Duration) -> Duration {
        match self {
            Speed::RealTime => default,
            Speed::Accelerated => default.min(max),
        }
    }

    /// Returns the environment of the processes. Several accelerated control planes run at once, so
    /// each uses one thread and collects garbage less often, to save CPU time.
    fn environment(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Speed::RealTime => &[],
            Speed::Accelerated => &[("GOMAXPROCS", "1"), ("GOGC", "200")],
        }
    }

    /// Returns the additional arguments of `binary`.
    fn arguments(self, binary: &str) -> &'static str {
        match (self, binary) {
            (Speed::RealTime, _) => "",
            (_, ETCD) => "--heartbeat-interval=500 --election-timeout=2500",
            (_, API_SERVER) => {
                "--default-unreachable-toleration-seconds=1 --default-not-ready-toleration-seconds=1
                --enable-priority-and-fairness=false"
            }
            (_, CONTROLLER_MANAGER) => {
                "--kube-api-qps=500 --kube-api-burst=500 --pvclaimbinder-sync-period=1s
                --node-monitor-period=500ms --node-monitor-grace-period=10s --node-eviction-rate=100
                --controllers=deployment,replicaset,statefulset,daemonset,job,disruption
                --controllers=namespace,resourcequota,garbagecollector,podgc,nodelifecycle
                --controllers=taint-eviction-controller,attachdetach,ephemeral-volume
                --controllers=horizontalpodautoscaling --horizontal-pod-autoscaler-sync-period=500ms
                --controllers=persistentvolume-binder,pv-protection,pvc-protection"
            }
            _ => "--config=scheduler.yaml --pod-max-in-unschedulable-pods-duration=5s",
        }
    }
}

/// A configuration file that shortens the scheduler's backoff, which has no command-line flag.
const ACCELERATED_SCHEDULER: &str = "
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: {kubeconfig: admin.kubeconfig}
podMaxBackoffSeconds: 1
";

/// The processes of one control plane, which are killed when it is dropped.
pub(crate) struct ControlPlane {
    pub(crate) dir: PathBuf,
    binaries: Binaries,
    flags: Flags,
    port: u16,
    running: BTreeMap<&'static str, Child>,
    cleanup: Child,
}

impl ControlPlane {
    /// Creates the directory with the keys and `admin.kubeconfig`, without starting any process.
    pub(crate) fn new(binaries: &Binaries, flags: Flags) -> Result<ControlPlane> {
        let port = TcpListener::bind("127.0.0.1:0")?.local_addr()?.port();
        let dir = std::env::temp_dir().join(format!("tsunagu-lab-{}", random_hex::<4>()?));
        DirBuilder::new()
            .mode(0o700)
            .create(&dir)
            .with_context(|| dir.display().to_string())?;
        let cleanup = Command::new("sh")
            .args(["-c", CLEANUP_SCRIPT])
            .arg(&dir)
            .process_group(0)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()?;
        let control_plane = ControlPlane {
            dir,
            binaries: binaries.clone(),
            flags,
            port,
            running: BTreeMap::new(),
            cleanup,
        };

        let dir = &control_plane.dir;
        let keys = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()])?;
        fs::write(dir.join("tls.crt"), keys.cert.pem())?;
        fs::write(dir.join("tls.key"), keys.signing_key.serialize_pem())?;
        fs::write(dir.join("scheduler.yaml"), ACCELERATED_SCHEDULER)?;
        let token = random_hex::<16>()?;
        let token_entry = format!("{token},admin,admin,system:masters\n");
        fs::write(dir.join("tokens.csv"), token_entry)?;
        control_plane.write_kubeconfig("admin", &token, "default")?;
        Ok(control_plane)
    }

    /// Writes a kubeconfig for a user with a bearer token, and returns its path.
    pub(crate) fn write_kubeconfig(
        &self,
        user: &str,
        token: &str,
        namespace: &str,
    ) -> Result<PathBuf> {
        let server = format!("https://127.0.0.1:{}", self.port);
        let cluster =
            json!({"server": server, "certificate-authority": self.dir.join("tls.crt").to_str()});
        let context = json!({"cluster": "lab", "user": user, "namespace": namespace});
        let config = json!({
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "lab", "cluster": cluster}],
            "users": [{"name": user, "user": {"token": token}}],
            "contexts": [{"name": "lab", "context": context}],
            "current-context": "lab",
        });
        let path = self.dir.join(format!("{user}.kubeconfig"));
        fs::write(&path, format!("{config:#}\n"))?;
        Ok(path)
    }

    /// Returns the arguments of `binary`. Paths of files and sockets are relative to the directory,
    /// which is the working directory of each process.
    fn arguments(&self, binary: &str) -> String {
        let Flags {
            leader_elect,
            disable_force_detach,
            service_accounts,
            ..
        } = self.flags;
        let disabled_plugins = if service_accounts {
            ""
        } else {
            "ServiceAccount"
        };
        let client =
            format!("--kubeconfig=admin.kubeconfig --secure-port=0 --leader-elect={leader_elect}");
        match binary {
            ETCD => "--data-dir=etcd --unsafe-no-fsync --log-level=warn
                --listen-client-urls=unix://client:0 --advertise-client-urls=unix://client:0
                --listen-peer-urls=unix://peer:0"
                .to_owned(),
            API_SERVER => format!(
                "--etcd-servers=unix://client:0
                --bind-address=127.0.0.1 --advertise-address=127.0.0.1
                --secure-port={} --tls-cert-file=tls.crt --tls-private-key-file=tls.key
                --token-auth-file=tokens.csv --authorization-mode=RBAC
                --service-account-issuer=https://kubernetes.default.svc
                --service-account-key-file=tls.crt --service-account-signing-key-file=tls.key
                --disable-admission-plugins={disabled_plugins} --allow-privileged
                --service-cluster-ip-range=10.96.0.0/16 --endpoint-reconciler-type=none",
                self.port
            ),
            CONTROLLER_MANAGER => {
                format!(
                    "{client} --disable-force-detach-on-timeout={disable_force_detach}
                    --flex-volume-plugin-dir=flex"
                )
            }
            _ => client,
        }
    }

    /// Starts a binary, first killing it if it is already running.
    pub(crate) fn start(&mut self, binary: &'static str) -> Result<()> {
        if let Some(child) = self.running.remove(binary) {
            kill(child);
        }
        let log = File::options()
            .create(true)
            .append(true)
            .open(self.log_path(binary))?;
        let child = Command::new(self.binaries.path(binary))
            .args(self.arguments(binary).split_whitespace())
            .args(self.flags.speed.arguments(binary).split_whitespace())
            .current_dir(&self.dir)
            .env_clear()
            .envs(self.flags.speed.environment().iter().copied())
            .process_group(0)
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log)
            .spawn()
            .with_context(|| format!("cannot start {binary}"))?;
        self.running.insert(binary, child);
        self.send_pids_to_cleanup()
    }

    /// Returns the name of a process that has exited on its own, if any.
    pub(crate) fn exited_process(&mut self) -> Option<&'static str> {
        self.running
            .iter_mut()
            .find_map(|(name, child)| child.try_wait().ok()?.map(|_| *name))
    }

    /// Fails if a process has exited. The error contains the last line of its log.
    pub(crate) fn check(&mut self) -> Result<()> {
        let Some(binary) = self.exited_process() else {
            return Ok(());
        };
        let log = fs::read_to_string(self.log_path(binary))?;
        bail!(
            "{binary} exited: {}",
            log.trim().lines().last().unwrap_or("no log output")
        )
    }

    /// Suspends or resumes etcd. To its clients, a suspended etcd looks like a lost quorum.
    pub(crate) fn freeze_etcd(&self, frozen: bool) -> Result<()> {
        let pid = self.running.get(ETCD).context("etcd is not running")?.id();
        let command = format!("kill -{} {pid}", if frozen { "STOP" } else { "CONT" });
        ensure!(
            Command::new("sh")
                .args(["-c", &command])
                .status()?
                .success(),
            "`{command}` failed"
        );
        Ok(())
    }

    fn log_path(&self, binary: &str) -> PathBuf {
        self.dir.join(format!("{binary}.log"))
    }

    fn send_pids_to_cleanup(&mut self) -> Result<()> {
        let pids: Vec<String> = self
            .running
            .values()
            .map(|child| child.id().to_string())
            .collect();
        let stdin = self
            .cleanup
            .stdin
            .as_mut()
            .context("the cleanup process has exited")?;
        writeln!(stdin, "{}", pids.join(" "))?;
        Ok(())
    }
}

impl Drop for ControlPlane {
    fn drop(&mut self) {
        for child in std::mem::take(&mut self.running).into_values() {
            kill(child);
        }
        let _ = self.send_pids_to_cleanup();
        // `wait` closes the script's stdin, which triggers the cleanup.
        let _ = self.cleanup.wait();
    }
}

/// Kills a process. No state is kept, so a graceful shutdown is unnecessary.
fn kill(mut child: Child) {
    let _ = child.kill();
    let _ = child.wait();
}

fn random_hex<const BYTES: usize>() -> Result<String> {
    let mut bytes = [0; BYTES];
    getrandom::fill(&mut bytes).map_err(anyhow::Error::msg)?;
    Ok(bytes.map(|byte| format!("{byte:02x}")).concat())
}
