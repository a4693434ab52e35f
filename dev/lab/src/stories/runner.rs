//! Runs one story on a cluster. Actions become API requests or lab operations, and waits take real
//! time.
//!
//! A story is a test scenario written in YAML (see `docs/story-format.md`). It has already been
//! simulated, and [`Script::typical`] returns that run: its initial state, its commands and its
//! final state. The runner repeats the commands on the cluster and records how the objects change.

use super::actions::Action;
use super::manifest;
use super::names::Names;
use super::observe;
use super::recording::{Recording, field};
use super::script::{QUIET, QUIET_NODE_DOWN, Script, wait_duration};
use crate::api::{JsonExt, Kind};
use crate::cache::Cache;
use crate::control_plane::CONTROLLER_MANAGER;
use crate::fake::attacher_finalizer;
use crate::lab::{Lab, WAIT_TIMEOUT, parse_name};
use anyhow::{Context, Result};
use kube::api::DeleteParams;
use serde_json::json;
use std::time::{Duration, Instant};
use tokio::time::{sleep, timeout};
use tsunagu_model::Model;
use tsunagu_model::cluster::{Command, CsiDriver, HOSTNAME, Label, NodeSpec, Rule, World};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;

const POLL_INTERVAL: Duration = Duration::from_millis(20);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
/// The timeout while etcd is suspended, when every write is expected to hang.
const OUTAGE_REQUEST_TIMEOUT: Duration = Duration::from_secs(2);

/// Substrings of API server errors and the corresponding rules.
const REJECTIONS: [(&str, Rule); 8] = [
    ("already exists", Rule::AlreadyExists),
    ("updates to statefulset spec", Rule::ClaimTemplateImmutable),
    ("must support resize", Rule::ExpansionNotAllowed),
    (
        "spec is immutable after creation",
        Rule::UnboundClaimImmutable,
    ),
    (
        "only bound persistent volume claims",
        Rule::UnboundClaimImmutable,
    ),
    ("can not be less than", Rule::ShrinkForbidden),
    ("must be greater than zero", Rule::InvalidSize),
    ("spec.accessModes", Rule::InvalidAccessModes),
];

/// Returns the rule that corresponds to an error from the API server.
fn rejection_rule(code: u16, message: &str) -> Option<Rule> {
    // A NotFound message starts with the resource, as in `deployments.apps "web" not found`.
    let missing_resource = message.split(['.', ' ']).next().filter(|_| code == 404);
    match missing_resource {
        Some("nodes") => Some(Rule::NodeNotFound),
        Some("pods") => Some(Rule::PodNotFound),
        Some("persistentvolumeclaims") => Some(Rule::ClaimNotFound),
        Some("persistentvolumes") => Some(Rule::VolumeNotFound),
        Some("volumeattachments") => Some(Rule::AttachmentNotFound),
        Some("deployments" | "statefulsets") => Some(Rule::WorkloadNotFound),
        _ => REJECTIONS
            .iter()
            .find(|(part, _)| message.contains(part))
            .map(|(_, rule)| *rule),
    }
}

/// Runs a script. `number` becomes part of the prefix of its object names, so that several scripts
/// can share a control plane.
pub(super) fn run(lab: &Lab, number: usize, script: &Script) -> Result<Recording> {
    let runner = Runner {
        lab,
        script,
        cache: lab.fakes.cache.clone(),
        names: Names::new(number, script),
        world: script.typical().start().clone(),
        start: Instant::now(),
        recording: Recording::default(),
    };
    lab.block_on(runner.set_up())?;
    for (_, node) in runner.world.nodes() {
        lab.wait_until_untainted(&runner.names.cluster_name(&node.spec.name))?;
    }
    lab.block_on(runner.run_steps())
}

struct Runner<'s> {
    lab: &'s Lab,
    script: &'s Script,
    cache: Cache,
    names: Names,
    /// The model state after the current step, used to resolve the IDs in a command.
    world: World,
    start: Instant,
    recording: Recording,
}

impl Runner<'_> {
    /// Creates the objects that exist before the first action.
    async fn set_up(&self) -> Result<()> {
        let fakes = &self.lab.fakes;
        let final_state = self.script.typical().now();
        let templates = final_state
            .workloads()
            .map(|(_, workload)| &workload.template);
        let pods: Vec<_> = final_state
            .pods()
            .map(|(_, pod)| &pod.spec)
            .chain(templates)
            .collect();
        let namespaces = pods
            .iter()
            .map(|pod| &pod.namespace)
            .chain(final_state.claims().map(|(_, claim)| &claim.spec.namespace));
        for namespace in namespaces.chain([&parse_name("default")?]) {
            let key = self.names.global_key(Kind::Namespace, namespace);
            fakes.api.ensure(&key, json!({})).await?;
        }
        for pod in &pods {
            if let Some(class) = manifest::priority_class(pod) {
                let key = Kind::PriorityClass.named(&class);
                fakes
                    .api
                    .ensure(&key, json!({"value": pod.priority}))
                    .await?;
            }
        }
        for driver in self.drivers()? {
            fakes.add_driver(&driver).await?;
        }

        let classes = self
            .world
            .classes()
            .iter()
            .cloned()
            .map(Command::CreateStorageClass);
        let volumes = self
            .world
            .volumes()
            .map(|(_, volume)| Command::CreateVolume(volume.spec.clone()));
        let nodes = self
            .world
            .nodes()
            .map(|(_, node)| Command::RegisterNode(node.spec.clone()));
        for command in classes.chain(volumes).chain(nodes) {
            if let Some(action) = self.translate(&command) {
                self.execute(action).await?;
            }
        }

        timeout(WAIT_TIMEOUT, self.wait_for_nodes_and_volumes())
            .await
            .context("the nodes and PVs did not become available")?;
        // Nothing shows when the scheduler and the controllers have synced their caches.
        sleep(Duration::from_secs(2)).await;
        Ok(())
    }

    /// Waits until the initial nodes have lost the taint of a new node, and no PV is Pending.
    async fn wait_for_nodes_and_volumes(&self) {
        let get = |kind, name: &Name| self.cache.get(&self.names.global_key(kind, name));
        for (_, node) in self.world.nodes() {
            while get(Kind::Node, &node.spec.name)
                .is_none_or(|node| node.spec["taints"].items().len() > 0)
            {
                sleep(POLL_INTERVAL).await;
            }
        }
        for (_, volume) in self.world.volumes() {
            while get(Kind::Volume, &volume.spec.name)
                .is_none_or(|volume| volume.status["phase"] == "Pending")
            {
                sleep(POLL_INTERVAL).await;
            }
        }
    }

    async fn run_steps(mut self) -> Result<Recording> {
        self.recording
            .facts
            .record(0, observe::facts(&self.cache, &mut self.names));
        self.start = Instant::now();

        let steps = self.script.typical().past();
        for (step, min_wait) in steps.iter().zip(&self.script.waits) {
            // A story may expect a rejection, which leaves the model unchanged.
            let _ = self.world.apply(&step.command);
            let mut outcome = None;
            if let Some(max_wait) = wait_duration(&step.command) {
                let now = Millis(self.now());
                self.watch(now + *min_wait, now + max_wait).await?;
            } else if let Some(action) = self.translate(&step.command) {
                outcome = self.execute_with_outcome(action).await?;
            }
            self.recording.steps.push((self.now(), outcome));
        }
        // Keep recording briefly, because the cluster may lag behind a short final wait.
        let end = Millis(self.now()) + Millis::secs(3);
        self.watch(end, end).await?;
        Ok(self.recording)
    }

    /// Returns the milliseconds since the first action.
    fn now(&self) -> u64 {
        self.start.elapsed().as_millis() as u64
    }

    /// Records all changes until `earliest_end`, then continues until the cluster has settled or
    /// `latest_end` is reached.
    async fn watch(&mut self, earliest_end: Millis, latest_end: Millis) -> Result<()> {
        let mut expected = tsunagu_story::cluster::facts(&self.world);
        expected.retain(|path, _| matches!(field(path), "status" | "phase"));
        let mut changed = true;
        loop {
            if changed {
                self.recording
                    .facts
                    .record(self.now(), observe::facts(&self.cache, &mut self.names));
            }
            // A cluster that differs from the model may just be slow, so wait as long as for an
            // unreachable node, which is the longest quiet period.
            let facts = &self.recording.facts;
            let matches_model = expected.iter().all(|(path, value)| {
                let (_, latest_value) = facts.before(path, u64::MAX);
                latest_value == value
            });
            let quiet_period = if matches_model {
                QUIET
            } else {
                QUIET_NODE_DOWN
            };
            let end = (facts.last_change() + quiet_period.0).clamp(earliest_end.0, latest_end.0);
            let remaining = end.saturating_sub(self.now());
            if remaining == 0 {
                // Make sure that the last recorded change falls within this step.
                sleep(Duration::from_millis(1)).await;
                return Ok(());
            }
            changed = timeout(Duration::from_millis(remaining), self.cache.tick())
                .await
                .unwrap_or(true);

            let mut control_plane = self.lab.control_plane();
            match control_plane.exited_process() {
                // A component that loses its leader lease exits. Restart it, as a kubelet would.
                Some(binary) if self.script.flags.leader_elect => control_plane.start(binary)?,
                _ => control_plane.check()?,
            }
        }
    }

    /// Executes an action. Returns `None` unless it is an API request. The outcome of a request is
    /// `ok`, the slug of the [`Rule`] that corresponds to the error or timeout, or the API server's
    /// error message if no rule matches.
    async fn execute_with_outcome(&self, action: Action) -> Result<Option<String>> {
        if matches!(
            action,
            Action::SetPower(..)
                | Action::RestartControllers
                | Action::FreezeEtcd
                | Action::UnfreezeEtcd
        ) {
            self.execute(action).await?;
            return Ok(None);
        }

        let is_outage = self.world.api_outage_since().is_some();
        let request_timeout = if is_outage {
            OUTAGE_REQUEST_TIMEOUT
        } else {
            REQUEST_TIMEOUT
        };
        let status = match timeout(request_timeout, self.execute(action)).await {
            Err(_) => return Ok(Some(Rule::ApiNotWritable.as_str().into())),
            Ok(Ok(())) => return Ok(Some("ok".into())),
            Ok(Err(error)) => match error.downcast()? {
                kube::Error::Api(status) => status,
                other => return Err(other.into()),
            },
        };
        let rule = rejection_rule(status.code, &status.message);
        let outcome = rule.map_or(status.message.as_str(), |rule| rule.as_str());
        Ok(Some(outcome.into()))
    }

    fn translate(&self, command: &Command) -> Option<Action> {
        Action::from_command(command, &self.world, &self.names, &self.cache)
    }

    async fn execute(&self, action: Action) -> Result<()> {
        let fakes = &self.lab.fakes;
        // The admission plugins see a new StorageClass only after a delay. Also, the newer of two
        // default StorageClasses wins, and timestamps have a resolution of one second.
        let pause = match &action {
            Action::Create(key, _) | Action::Patch(key, _) if key.kind == Kind::StorageClass => {
                Duration::from_secs(1)
            }
            _ => Duration::ZERO,
        };
        match action {
            Action::Create(key, body) => fakes.api.create(&key, body).await?,
            Action::Patch(key, patch) => fakes.api.patch(&key, patch).await?,
            Action::Delete(key, params) => {
                fakes.api.delete(&key, &params).await?;
                // Wait as kubectl does: the name stays taken until the garbage collector has
                // orphaned the pods.
                while params == DeleteParams::orphan() && self.cache.get(&key).is_some() {
                    sleep(POLL_INTERVAL).await;
                }
            }
            Action::AddNode(spec) => {
                fakes
                    .add_node(self.node_spec(spec)?, self.drivers()?)
                    .await?
            }
            Action::RemoveAttachment { volume, node } => {
                let found = self
                    .cache
                    .attachments_of(&volume)
                    .find(|attachment| attachment.spec["nodeName"] == node);
                // Without an attachment, still send the request so that the API server rejects it.
                let (name, driver) = match &found {
                    Some(attachment) => (attachment.name(), attachment.spec["attacher"].text()),
                    None => ("none", ""),
                };
                let key = Kind::Attachment.named(name);
                fakes.detach_disk(&volume, &node);
                fakes.api.delete(&key, &DeleteParams::default()).await?;
                fakes
                    .api
                    .remove_finalizer(&key, &attacher_finalizer(driver))
                    .await?;
            }
            Action::SetPower(node, power) => fakes.set_power(&node, power)?,
            Action::RestartControllers => self.lab.control_plane().start(CONTROLLER_MANAGER)?,
            Action::FreezeEtcd => self.lab.control_plane().freeze_etcd(true)?,
            Action::UnfreezeEtcd => self.lab.control_plane().freeze_etcd(false)?,
        }
        sleep(pause).await;
        Ok(())
    }

    fn drivers(&self) -> Result<Vec<CsiDriver>> {
        let rename = |driver: &CsiDriver| {
            Ok(CsiDriver {
                name: parse_name(&self.names.cluster_name(&driver.name))?,
                ..driver.clone()
            })
        };
        self.world.drivers().iter().map(rename).collect()
    }

    /// Returns the node spec with prefixed names. A separate region gives the story its own zones,
    /// which the node lifecycle controller uses for counting and rate limiting.
    fn node_spec(&self, mut spec: NodeSpec) -> Result<NodeSpec> {
        let region = Label::new(
            "topology.kubernetes.io/region",
            &self.names.cluster_name("region"),
        );
        spec.labels
            .splice(..0, [Label::new(HOSTNAME, spec.name.as_str()), region]);
        let driver_names = spec.limits.iter_mut().map(|limit| &mut limit.driver);
        for name in driver_names.chain([&mut spec.name]) {
            *name = parse_name(&self.names.cluster_name(&name))?;
        }
        Ok(spec)
    }
}
