//! A running lab: the real control plane together with the fakes.

use crate::api::{Api, Json, Kind};
use crate::control_plane::{API_SERVER, CONTROLLER_MANAGER, ControlPlane, ETCD, Flags, SCHEDULER, Speed};
use crate::player::{Call, Player, Power, locked};
use crate::programs::Programs;
use anyhow::{Context, Result, anyhow, ensure};
use kube::api::DeleteParams;
use kube::config::{KubeConfigOptions, Kubeconfig};
use serde_json::json;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};
use std::thread;
use std::time::{Duration, Instant};
use tokio::runtime::{self, Runtime};
use tsunagu_model::cluster::{Driver, Limit, NodeSpec};
use tsunagu_model::place::{Name, Zone};

/// The timeout for all waits. It is far longer than any of them should take, even on a busy
/// machine.
const PATIENCE: Duration = Duration::from_secs(240);

/// A running cluster. Its processes and files are removed when it is dropped or when this process
/// exits for any reason, so it can be kept in a `static`.
///
/// Its methods block. They may be called from multiple threads, but not from async code. Errors
/// contain the message from `kubectl` or the API server, or the last log line of a process that has
/// exited.
pub struct Lab {
    runtime: Runtime,
    api: Api,
    player: OnceLock<Arc<Player>>,
    plane: Mutex<ControlPlane>,
    kubeconfig: PathBuf,
    kubectl: PathBuf,
    speed: Speed,
}

impl Lab {
    /// Starts a cluster that is ready for pods. It has `node-a` and `node-b` in `zone-1`, `node-c`
    /// in `zone-2`, and the following StorageClasses, none of which is the default:
    ///
    #[doc = concat!("```yaml\n", include_str!("classes.yaml"), "```")]
    pub fn start(programs: &Programs) -> Result<Lab> {
        let lab = Lab::empty(programs, Flags::default())?;
        for (driver, _) in drivers()? {
            lab.block_on(lab.player().add_driver(&driver))?;
        }
        lab.apply(include_str!("classes.yaml"))?;
        for (node, zone) in [("node-a", "zone-1"), ("node-b", "zone-1"), ("node-c", "zone-2")] {
            lab.add_node(node, zone)?;
        }
        Ok(lab)
    }

    /// Starts only etcd and the API server. No controller runs, so objects and their statuses stay
    /// as written.
    pub fn api_server(programs: &Programs) -> Result<Lab> {
        Lab::serving(programs, Flags::default())
    }

    fn serving(programs: &Programs, flags: Flags) -> Result<Lab> {
        let mut plane = ControlPlane::new(programs, flags)?;
        plane.start(ETCD)?;
        plane.start(API_SERVER)?;
        let kubeconfig = plane.folder.join("admin.kubeconfig");
        let runtime = runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
        let api = runtime.block_on(connect(&kubeconfig))?;
        let kubectl = programs.path("kubectl");
        let lab = Lab {
            runtime,
            api,
            player: OnceLock::new(),
            plane: Mutex::new(plane),
            kubeconfig,
            kubectl,
            speed: flags.speed,
        };
        lab.until(|| Ok(lab.block_on(lab.api.patch(&Kind::Namespace.named("default"), json!({})))?))?;
        lab.wait_for("get --raw /readyz", "ok")?;
        Ok(lab)
    }

    /// Starts the full control plane, without nodes or CSI drivers.
    pub(crate) fn empty(programs: &Programs, flags: Flags) -> Result<Lab> {
        let lab = Lab::serving(programs, flags)?;
        lab.plane().start(CONTROLLER_MANAGER)?;
        lab.plane().start(SCHEDULER)?;
        // The controllers have no health port. A pod that the controller manager creates and the
        // scheduler rejects shows that both are running.
        let (probe, labels) = (Kind::Deployment.within("kube-system", "probe"), json!({"app": "probe"}));
        let template = json!({"metadata": {"labels": labels}, "spec": {"containers": [{"name": "app", "image": "app"}]}});
        lab.block_on(
            lab.api
                .create(&probe, json!({"spec": {"selector": {"matchLabels": labels}, "template": template}})),
        )?;
        let pods = || lab.player().cache.all(Kind::Pod);
        lab.until(|| {
            pods().find(|pod| !pod.condition("PodScheduled").is_null()).context("the scheduler has not processed the probe pod")
        })?;
        lab.block_on(lab.api.delete(&probe, &DeleteParams::background()))?;
        lab.until(|| pods().next().is_none().then_some(()).context("the probe pod has not been garbage collected"))?;
        Ok(lab)
    }

    /// Returns the path of the cluster admin's kubeconfig. The component logs are in the same
    /// directory.
    pub fn kubeconfig(&self) -> &Path {
        &self.kubeconfig
    }

    /// Creates a kubeconfig for a user with the `edit` role in one namespace, who cannot read
    /// nodes, PVs, VolumeAttachments or StorageClasses. The namespace is created if needed. Does
    /// not work with [`Lab::api_server`].
    pub fn kubeconfig_of(&self, namespace: &str) -> Result<PathBuf> {
        self.block_on(self.api.ensure(&Kind::Namespace.named(namespace), json!({})))?;
        let metadata = json!({"namespace": namespace, "name": "developer"});
        let account = json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata});
        let binding = json!({
            "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "metadata": metadata,
            "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "edit"},
            "subjects": [{"kind": "ServiceAccount", "namespace": namespace, "name": "developer"}],
        });
        self.apply(&format!("{account}\n{binding}"))?;
        self.wait_for(
            &format!("auth can-i list pods -n {namespace} --as system:serviceaccount:{namespace}:developer"),
            "yes",
        )?;
        let token = self.kubectl(&format!("create token developer -n {namespace} --duration 240h"))?;
        self.plane().write_kubeconfig(&format!("developer-of-{namespace}"), token.trim(), namespace)
    }

    /// Returns the path of the `kubectl` binary.
    pub fn kubectl_path(&self) -> &Path {
        &self.kubectl
    }

    /// Runs `kubectl` as the admin and returns its output. `args` is split on whitespace; quoting
    /// is not supported.
    pub fn kubectl(&self, line: &str) -> Result<String> {
        printed(line, self.command(line).output()?)
    }

    /// Runs `kubectl apply` on YAML or JSON manifests.
    pub fn apply(&self, manifests: &str) -> Result<()> {
        // Validation would make the API server build its OpenAPI document, which takes seconds.
        let line = "apply --server-side --force-conflicts --validate=false -f -";
        let mut child =
            self.command(line).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn()?;
        let written = child.stdin.take().context("kubectl has no stdin")?.write_all(manifests.as_bytes());
        printed(line, child.wait_with_output()?)?;
        Ok(written?)
    }

    /// Retries [`Lab::kubectl`] for up to four minutes until its output contains `text`, and
    /// returns that output.
    pub fn wait_for(&self, line: &str, text: &str) -> Result<String> {
        self.until(|| {
            let printed = self.kubectl(line)?;
            ensure!(printed.contains(text), "the output of `kubectl {line}` does not contain `{text}`:\n{printed}");
            Ok(printed)
        })
    }

    /// Adds a node with 16 cores, 16 GiB of memory and all drivers, and waits until it is
    /// schedulable.
    pub fn add_node(&self, name: &str, zone: &str) -> Result<()> {
        let limit =
            |(driver, told): (Driver, _)| (Limit { driver: driver.name.clone(), told, real: None }, driver);
        let (limits, drivers) = drivers()?.into_iter().map(limit).unzip();
        let zone = Zone::new(zone).map_err(|bad| anyhow!("invalid zone name `{zone}`: {bad:?}"))?;
        let spec = NodeSpec { zone: Some(zone), room: 16, limits, ..NodeSpec::new(named(name)?) };
        self.block_on(self.player().add_node(spec, drivers))?;
        self.until_untainted(name)
    }

    /// Powers a machine off or on, or disconnects it. An unreachable node becomes `NotReady` after
    /// 40 to 60 seconds.
    pub fn switch(&self, node: &str, to: Power) -> Result<()> {
        self.player().switch(node, to)
    }

    /// Makes the driver fail `call` for an object from now on: `namespace/shop`,
    /// `pvc/data -n shop`, `pv/old` or `node/node-a`. `error` may start with a gRPC code:
    /// `NotFound: no such disk`.
    pub fn fail(&self, call: Call, object: &str, answer: &str) -> Result<()> {
        let line = format!("annotate --overwrite {object}");
        printed(&line, self.command(&line).arg(format!("{}={answer}", call.annotation())).output()?).map(drop)
    }

    /// Undoes [`Lab::fail`]. A sidecar notices on its next retry.
    pub fn mend(&self, call: Call, object: &str) -> Result<()> {
        self.kubectl(&format!("annotate {object} {}-", call.annotation())).map(drop)
    }

    /// Fails if one of the control plane processes has exited.
    pub fn check(&self) -> Result<()> {
        self.plane().check()
    }

    /// Waits until a new Node has no taints. It is tainted until the node lifecycle controller has
    /// observed it.
    pub(crate) fn until_untainted(&self, name: &str) -> Result<()> {
        let node = || self.player().cache.get(&Kind::Node.named(name));
        let free = || node().filter(|node| node.spec["taints"].items().len() == 0);
        self.until(|| free().map(drop).with_context(|| format!("{name} is not schedulable")))
    }

    pub(crate) fn player(&self) -> &Arc<Player> {
        let _within = self.runtime.enter();
        self.player.get_or_init(|| Player::start(self.api.clone(), self.speed))
    }

    pub(crate) fn plane(&self) -> MutexGuard<'_, ControlPlane> {
        locked(&self.plane)
    }

    pub(crate) fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        self.runtime.block_on(future)
    }

    pub(crate) fn until<T>(&self, attempt: impl Fn() -> Result<T>) -> Result<T> {
        let start = Instant::now();
        loop {
            self.check()?;
            match attempt() {
                Err(_) if start.elapsed() < PATIENCE => {
                    thread::sleep(
                        (start.elapsed() / 4).clamp(Duration::from_millis(100), Duration::from_secs(2)),
                    );
                }
                last => return last.with_context(|| format!("timed out after {} s", PATIENCE.as_secs())),
            }
        }
    }

    fn command(&self, line: &str) -> Command {
        let mut kubectl = Command::new(&self.kubectl);
        kubectl
            .env("KUBECONFIG", &self.kubeconfig)
            .env("KUBECACHEDIR", self.kubeconfig.with_file_name("cache"));
        kubectl.args(line.split_whitespace());
        kubectl
    }
}

async fn connect(kubeconfig: &Path) -> Result<Api> {
    let file = Kubeconfig::read_from(kubeconfig)?;
    let mut config = kube::Config::from_custom_kubeconfig(file, &KubeConfigOptions::default()).await?;
    // A proxy from the environment cannot reach the loopback address.
    config.proxy_url = None;
    Ok(Api(config.try_into()?))
}

fn printed(line: &str, output: Output) -> Result<String> {
    ensure!(output.status.success(), "kubectl {line}: {}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(String::from_utf8(output.stdout)?)
}

/// Returns the drivers used by `classes.yaml`, each with its volume limit per node.
pub(crate) fn drivers() -> Result<[(Driver, Option<u32>); 3]> {
    Ok([
        (Driver::disk(named("disk.csi.example")?), Some(25)),
        (Driver::disk(named("few.csi.example")?), Some(2)),
        (Driver::file(named("share.csi.example")?), None),
    ])
}

pub(crate) fn named(name: &str) -> Result<Name> {
    Name::new(name).map_err(|bad| anyhow!("invalid name `{name}`: {bad:?}"))
}
