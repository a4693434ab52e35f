//! A test cluster that consists of a real control plane, with fake kubelets and CSI drivers.

use crate::api::{Api, JsonExt, Kind};
use crate::binaries::Binaries;
use crate::control_plane::{API_SERVER, CONTROLLER_MANAGER, ControlPlane, ETCD, Flags, SCHEDULER};
use crate::fake::{Call, Fakes, Power, lock};
use anyhow::{Context, Result, anyhow, ensure};
use kube::api::DeleteParams;
use kube::config::{KubeConfigOptions, Kubeconfig};
use serde_json::json;
use std::ffi::OsStr;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};
use std::{env, thread};
use tokio::runtime::{self, Runtime};
use tsunagu_model::cluster::{CsiDriver, NodeSpec, VolumeLimit};
use tsunagu_model::names::{Name, Zone};
use tsunagu_playground::{Placement, STORAGE_CLASSES};

/// The timeout for all waits. It is far longer than any of them should take, even on a busy
/// machine.
pub(crate) const WAIT_TIMEOUT: Duration = Duration::from_secs(240);

/// A running cluster. Its processes and files are removed when it is dropped or when this process
/// exits for any reason, so it can be kept in a `static`.
///
/// Its methods block. They may be called from multiple threads, but not from async code. Errors
/// contain the message from `kubectl` or the API server, or the last log line of a process that has
/// exited.
pub struct Lab {
    runtime: Runtime,
    pub(crate) fakes: Arc<Fakes>,
    control_plane: Mutex<ControlPlane>,
    kubeconfig: PathBuf,
    kubectl: PathBuf,
}

impl Lab {
    /// Starts a cluster that is ready for pods. It has `node-a` and `node-b` in `zone-1`, `node-c`
    /// in `zone-2`, and the following StorageClasses, none of which is the default:
    ///
    #[doc = concat!("```yaml\n", include_str!("classes.yaml"), "```")]
    pub fn start(binaries: &Binaries) -> Result<Lab> {
        Lab::with_classes(binaries, Flags::default(), include_str!("classes.yaml"))
    }

    /// Starts a cluster with the same nodes, and with the StorageClasses of the playground. As on
    /// any real cluster, its pods get the token of a ServiceAccount.
    pub fn like_playground(binaries: &Binaries) -> Result<Lab> {
        let flags = Flags {
            service_accounts: true,
            ..Flags::default()
        };
        Lab::with_classes(binaries, flags, STORAGE_CLASSES)
    }

    fn with_classes(binaries: &Binaries, flags: Flags, classes: &str) -> Result<Lab> {
        let lab = Lab::empty(binaries, flags)?;
        for (driver, _) in drivers()? {
            lab.block_on(lab.fakes.add_driver(&driver))?;
        }
        lab.apply(classes)?;
        for (node, zone) in Placement::DEFAULT_NODES {
            lab.add_node(node, zone)?;
        }
        Ok(lab)
    }

    /// Starts only etcd and the API server.
    pub(crate) fn without_controllers(binaries: &Binaries, flags: Flags) -> Result<Lab> {
        let mut control_plane = ControlPlane::new(binaries, flags)?;
        control_plane.start(ETCD)?;
        control_plane.start(API_SERVER)?;
        let kubeconfig = control_plane.dir.join("admin.kubeconfig");
        let runtime = runtime::Builder::new_multi_thread()
            .worker_threads(2)
            .enable_all()
            .build()?;
        let api = runtime.block_on(connect(&kubeconfig))?;
        let fakes = runtime.block_on(async { Fakes::start(api, flags.speed) });
        let kubectl = binaries.path("kubectl");
        let lab = Lab {
            runtime,
            fakes,
            control_plane: Mutex::new(control_plane),
            kubeconfig,
            kubectl,
        };
        // An empty patch succeeds once the API server has created the `default` namespace.
        let namespace = Kind::Namespace.named("default");
        lab.retry(|| Ok(lab.block_on(lab.fakes.api.patch(&namespace, json!({})))?))?;
        lab.wait_for("get --raw /readyz", "ok")?;
        Ok(lab)
    }

    /// Starts the control plane, without nodes or CSI drivers.
    pub(crate) fn empty(binaries: &Binaries, flags: Flags) -> Result<Lab> {
        let lab = Lab::without_controllers(binaries, flags)?;
        lab.control_plane().start(CONTROLLER_MANAGER)?;
        lab.control_plane().start(SCHEDULER)?;

        // The controller manager and the scheduler run without health endpoints. To check that both
        // are up, create a Deployment and wait until its pod is marked as unschedulable.
        let probe = Kind::Deployment.namespaced("kube-system", "probe");
        let labels = json!({"app": "probe"});
        let deployment = json!({"spec": {
            "selector": {"matchLabels": labels},
            "template": {
                "metadata": {"labels": labels},
                "spec": {"containers": [{"name": "app", "image": "app"}]},
            },
        }});
        lab.block_on(lab.fakes.api.create(&probe, deployment))?;
        let pods = || lab.fakes.cache.all(Kind::Pod);
        lab.retry(|| {
            pods()
                .find(|pod| !pod.condition("PodScheduled").is_null())
                .context("the scheduler has not processed the probe pod")
        })?;

        lab.block_on(lab.fakes.api.delete(&probe, &DeleteParams::background()))?;
        lab.retry(|| {
            ensure!(
                pods().next().is_none(),
                "the probe pod has not been garbage collected"
            );
            Ok(())
        })?;
        Ok(lab)
    }

    /// Returns the path of the cluster admin's kubeconfig. The component logs are in the same
    /// directory.
    pub fn kubeconfig(&self) -> &Path {
        &self.kubeconfig
    }

    /// Creates a kubeconfig for a user with the `edit` role in one namespace, who cannot read
    /// nodes, PVs, VolumeAttachments or StorageClasses. The namespace is created if needed.
    pub fn namespaced_kubeconfig(&self, namespace: &str) -> Result<PathBuf> {
        let key = Kind::Namespace.named(namespace);
        self.block_on(self.fakes.api.ensure(&key, json!({})))?;

        let metadata = json!({"namespace": namespace, "name": "developer"});
        let account = json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata});
        let binding = json!({
            "apiVersion": "rbac.authorization.k8s.io/v1",
            "kind": "RoleBinding",
            "metadata": metadata,
            "roleRef": {
                "apiGroup": "rbac.authorization.k8s.io",
                "kind": "ClusterRole",
                "name": "edit",
            },
            "subjects": [{"kind": "ServiceAccount", "namespace": namespace, "name": "developer"}],
        });
        self.apply(&format!("{account}\n{binding}"))?;
        let user = format!("system:serviceaccount:{namespace}:developer");
        let can_list_pods = format!("auth can-i list pods -n {namespace} --as {user}");
        self.wait_for(&can_list_pods, "yes")?;

        let token = self.kubectl(&format!(
            "create token developer -n {namespace} --duration 240h"
        ))?;
        self.control_plane().write_kubeconfig(
            &format!("developer-of-{namespace}"),
            token.trim(),
            namespace,
        )
    }

    /// Returns the path of the `kubectl` binary.
    pub fn kubectl_path(&self) -> &Path {
        &self.kubectl
    }

    /// Runs `kubectl` as the admin and returns its output. `args` is split on whitespace; quoting
    /// is not supported.
    pub fn kubectl(&self, args: &str) -> Result<String> {
        check_output(args, self.command(args).output()?)
    }

    /// Returns a shell that will run `script`, in which `kubectl` acts as the admin.
    pub fn shell(&self, script: &str) -> Result<Command> {
        let kubectl_dir = self.kubectl.parent().map(Path::to_owned);
        let inherited_path = env::var_os("PATH").unwrap_or_default();
        let path = kubectl_dir
            .into_iter()
            .chain(env::split_paths(&inherited_path));
        let mut shell = self.as_admin("sh");
        shell
            .args(["-c", script])
            .env("PATH", env::join_paths(path)?);
        Ok(shell)
    }

    /// Runs `kubectl apply` on YAML or JSON manifests.
    pub fn apply(&self, manifests: &str) -> Result<()> {
        // Validation would make the API server build its OpenAPI document, which takes seconds.
        let args = "apply --server-side --force-conflicts --validate=false -f -";
        let mut child = self
            .command(args)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()?;
        let written = child
            .stdin
            .take()
            .context("kubectl has no stdin")?
            .write_all(manifests.as_bytes());
        check_output(args, child.wait_with_output()?)?;
        Ok(written?)
    }

    /// Retries [`Lab::kubectl`] for up to four minutes until its output contains `text`, and
    /// returns that output.
    pub fn wait_for(&self, args: &str, text: &str) -> Result<String> {
        self.retry(|| {
            let output = self.kubectl(args)?;
            ensure!(
                output.contains(text),
                "the output of `kubectl {args}` does not contain `{text}`:\n{output}"
            );
            Ok(output)
        })
    }

    /// Adds a node with 16 cores, 16 GiB of memory and all drivers, and waits until it is
    /// schedulable.
    pub fn add_node(&self, name: &str, zone: &str) -> Result<()> {
        let (node_drivers, limits) = split_volume_limits(drivers()?);
        let zone =
            Zone::new(zone).map_err(|error| anyhow!("invalid zone name `{zone}`: {error}"))?;
        let spec = NodeSpec {
            zone: Some(zone),
            capacity: 16,
            limits,
            ..NodeSpec::new(parse_name(name)?)
        };
        self.block_on(self.fakes.add_node(spec, node_drivers))?;
        self.wait_until_untainted(name)
    }

    /// Powers a machine off or on, or disconnects it. An unreachable node becomes `NotReady` after
    /// 40 to 60 seconds.
    pub fn set_power(&self, node: &str, power: Power) -> Result<()> {
        self.fakes.set_power(node, power)
    }

    /// Makes the driver fail `call` for `object` until [`Lab::clear_failure`] is called.
    ///
    /// `object` uses `kubectl` syntax, such as `namespace/shop`, `pvc/data -n shop`, `pv/old` or
    /// `node/node-a`. `error` may start with a gRPC code, as in `NotFound: no such disk`.
    pub fn fail(&self, call: Call, object: &str, error: &str) -> Result<()> {
        let args = format!("annotate --overwrite {object}");
        let annotation = format!("{}={error}", call.annotation());
        check_output(&args, self.command(&args).arg(annotation).output()?)?;
        Ok(())
    }

    /// Undoes [`Lab::fail`]. The call succeeds when it is next retried.
    pub fn clear_failure(&self, call: Call, object: &str) -> Result<()> {
        self.kubectl(&format!("annotate {object} {}-", call.annotation()))?;
        Ok(())
    }

    /// Fails if one of the control plane processes has exited.
    pub fn check(&self) -> Result<()> {
        self.control_plane().check()
    }

    /// Waits until a new Node has no taints. It is tainted until the node lifecycle controller has
    /// observed it.
    pub(crate) fn wait_until_untainted(&self, name: &str) -> Result<()> {
        self.retry(|| {
            let node = self.fakes.cache.get(&Kind::Node.named(name));
            let is_untainted = node.is_some_and(|node| node.spec["taints"].items().len() == 0);
            ensure!(is_untainted, "{name} is not schedulable");
            Ok(())
        })
    }

    pub(crate) fn control_plane(&self) -> MutexGuard<'_, ControlPlane> {
        lock(&self.control_plane)
    }

    pub(crate) fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        self.runtime.block_on(future)
    }

    /// Calls `attempt` until it succeeds, a control plane process exits, or the wait times out.
    pub(crate) fn retry<T>(&self, attempt: impl Fn() -> Result<T>) -> Result<T> {
        let start = Instant::now();
        loop {
            self.check()?;
            match attempt() {
                Err(_) if start.elapsed() < WAIT_TIMEOUT => {
                    let delay = start.elapsed() / 4;
                    thread::sleep(delay.clamp(Duration::from_millis(100), Duration::from_secs(2)));
                }
                result => {
                    return result
                        .with_context(|| format!("timed out after {} s", WAIT_TIMEOUT.as_secs()));
                }
            }
        }
    }

    pub(crate) fn command(&self, args: &str) -> Command {
        let mut kubectl = self.as_admin(&self.kubectl);
        kubectl.args(args.split_whitespace());
        kubectl
    }

    fn as_admin(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = Command::new(program);
        command
            .env("KUBECONFIG", &self.kubeconfig)
            .env("KUBECACHEDIR", self.kubeconfig.with_file_name("cache"));
        command
    }
}

async fn connect(kubeconfig: &Path) -> Result<Api> {
    let file = Kubeconfig::read_from(kubeconfig)?;
    let mut config =
        kube::Config::from_custom_kubeconfig(file, &KubeConfigOptions::default()).await?;
    // A proxy from the environment cannot reach the loopback address.
    config.proxy_url = None;
    Ok(Api(config.try_into()?))
}

fn check_output(args: &str, output: Output) -> Result<String> {
    ensure!(
        output.status.success(),
        "kubectl {args}: {}",
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(String::from_utf8(output.stdout)?)
}

/// Returns the drivers used by `classes.yaml`, each with its volume limit per node.
pub(crate) fn drivers() -> Result<[(CsiDriver, Option<u32>); 3]> {
    Ok([
        (CsiDriver::disk(parse_name("disk.csi.example")?), Some(25)),
        (CsiDriver::disk(parse_name("few.csi.example")?), Some(2)),
        (CsiDriver::file(parse_name("share.csi.example")?), None),
    ])
}

/// Unzips `(driver, limit)` pairs into the drivers and the [`VolumeLimit`]s of a node.
pub(crate) fn split_volume_limits(
    drivers: impl IntoIterator<Item = (CsiDriver, Option<u32>)>,
) -> (Vec<CsiDriver>, Vec<VolumeLimit>) {
    drivers
        .into_iter()
        .map(|(driver, advertised)| {
            let limit = VolumeLimit {
                driver: driver.name.clone(),
                advertised,
                actual: None,
            };
            (driver, limit)
        })
        .unzip()
}

pub(crate) fn parse_name(name: &str) -> Result<Name> {
    Name::new(name).map_err(|error| anyhow!("invalid name `{name}`: {error}"))
}
