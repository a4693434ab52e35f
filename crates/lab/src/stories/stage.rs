//! Runs one story on a cluster: its actions as API requests and lab operations, and its waits in
//! real time.

use super::manifest;
use super::moves::Move;
use super::names::Names;
use super::observe;
use super::recording::{Recording, field};
use super::script::{QUIET, QUIET_IN_TROUBLE, Script, passes};
use crate::api::{Json, Kind};
use crate::cache::Cache;
use crate::control_plane::CONTROLLER_MANAGER;
use crate::lab::{Lab, named};
use crate::player::attacher_finalizer;
use anyhow::Result;
use kube::api::DeleteParams;
use serde_json::json;
use std::time::{Duration, Instant};
use tokio::time::{sleep, timeout};
use tsunagu_model::Model;
use tsunagu_model::cluster::{Command, Driver, HOSTNAME, Label, NodeSpec, Rule, World};
use tsunagu_model::time::Millis;

/// Substrings of API server errors and the corresponding rules.
const REFUSALS: [(&str, Rule); 8] = [
    ("already exists", Rule::NameTaken),
    ("updates to statefulset spec", Rule::TemplateFrozen),
    ("must support resize", Rule::NoExpansion),
    ("spec is immutable after creation", Rule::ClaimNotBound),
    ("only bound persistent volume claims", Rule::ClaimNotBound),
    ("can not be less than", Rule::Shrinks),
    ("must be greater than zero", Rule::InvalidSize),
    ("spec.accessModes", Rule::InvalidModes),
];

/// Runs a script. `number` distinguishes it from the others on the same control plane.
pub(super) fn play(lab: &Lab, number: usize, script: &Script) -> Result<Recording> {
    let stage = Stage {
        lab,
        script,
        cache: lab.player().cache.clone(),
        names: Names::new(number, script),
        world: script.timelines[0].start().clone(),
        start: Instant::now(),
        recording: Recording::default(),
    };
    lab.block_on(stage.set())?;
    for (_, node) in stage.world.nodes() {
        lab.until_untainted(&stage.names.real(&node.spec.name))?;
    }
    lab.block_on(stage.perform())
}

struct Stage<'s> {
    lab: &'s Lab,
    script: &'s Script,
    cache: Cache,
    names: Names,
    /// The model state after the current step, used to resolve the IDs in a command.
    world: World,
    start: Instant,
    recording: Recording,
}

impl Stage<'_> {
    /// Creates the objects that exist before the first action.
    async fn set(&self) -> Result<()> {
        let (player, end) = (self.lab.player(), self.script.timelines[0].now());
        let templates = end.workloads().map(|(_, workload)| &workload.template);
        let pods: Vec<_> = end.pods().map(|(_, pod)| &pod.spec).chain(templates).collect();
        let namespaces =
            pods.iter().map(|pod| &pod.namespace).chain(end.claims().map(|(_, claim)| &claim.spec.namespace));
        for namespace in namespaces.chain([&named("default")?]) {
            player.api.ensure(&self.names.global(Kind::Namespace, namespace), json!({})).await?;
        }
        for (class, value) in
            pods.iter().filter_map(|pod| Some((manifest::priority_class(pod)?, pod.priority)))
        {
            player.api.ensure(&Kind::PriorityClass.named(&class), json!({"value": value})).await?;
        }
        for driver in self.drivers()? {
            player.add_driver(&driver).await?;
        }
        let classes = self.world.classes().iter().cloned().map(Command::CreateClass);
        let volumes = self.world.volumes().map(|(_, volume)| Command::CreateVolume(volume.spec.clone()));
        let nodes = self.world.nodes().map(|(_, node)| Command::Join(node.spec.clone()));
        for made in classes.chain(volumes).chain(nodes).filter_map(|command| self.meaning(&command)) {
            self.make(made).await?;
        }
        // Give the PVs time to become Available and the controllers time to sync their caches.
        sleep(Duration::from_secs(2)).await;
        Ok(())
    }

    async fn perform(mut self) -> Result<Recording> {
        self.recording.facts.note(0, observe::facts(&self.cache, &mut self.names));
        self.start = Instant::now();

        for (step, least) in self.script.timelines[0].past().iter().zip(&self.script.waits) {
            let _ = self.world.apply(&step.command);
            let mut outcome = None;
            if let Some(most) = passes(&step.command) {
                let now = Millis(self.now());
                self.watch(now + *least, now + most).await?;
            } else if let Some(made) = self.meaning(&step.command) {
                outcome = self.outcome(made).await?;
            }
            self.recording.steps.push((self.now(), outcome));
        }
        // The effect that a short final wait is meant to show may take a little longer.
        let end = Millis(self.now()) + Millis::secs(3);
        self.watch(end, end).await?;
        Ok(self.recording)
    }

    fn now(&self) -> u64 {
        self.start.elapsed().as_millis() as u64
    }

    /// Records all changes until `earliest_end`, then continues until the cluster has settled or
    /// `latest_end` is reached.
    async fn watch(&mut self, least: Millis, most: Millis) -> Result<()> {
        let mut foreseen = tsunagu_story::cluster::facts(&self.world);
        foreseen.retain(|path, _| matches!(field(path), "status" | "phase"));
        let mut changed = true;
        loop {
            if changed {
                self.recording.facts.note(self.now(), observe::facts(&self.cache, &mut self.names));
            }
            // A cluster that differs from the model may just be slow, so give it more time.
            let facts = &self.recording.facts;
            let there = foreseen.iter().all(|(path, value)| facts.before(path, u64::MAX).1 == value);
            let end = (facts.last_change() + if there { QUIET.0 } else { QUIET_IN_TROUBLE.0 })
                .clamp(least.0, most.0);
            let Some(left) = end.checked_sub(self.now()).filter(|left| *left > 0) else {
                // Make sure that the last recorded change falls within this step.
                sleep(Duration::from_millis(1)).await;
                return Ok(());
            };
            changed = timeout(Duration::from_millis(left), self.cache.tick()).await.unwrap_or(true);
            let mut plane = self.lab.plane();
            match plane.ended() {
                // A component that loses its leader lease exits. Restart it, as a kubelet would.
                Some(program) if self.script.flags.leader_elect => plane.start(program)?,
                _ => plane.check()?,
            }
        }
    }

    /// Executes an action. For an API request, returns the response as a rule slug, or verbatim if
    /// no rule matches.
    async fn outcome(&self, made: Move) -> Result<Option<String>> {
        if matches!(made, Move::Switch(..) | Move::RestartControllers | Move::FreezeEtcd(_)) {
            return self.make(made).await.map(|()| None);
        }
        let patience = Duration::from_secs(if self.world.unwritable().is_some() { 2 } else { 60 });
        let status = match timeout(patience, self.make(made)).await {
            Err(_) => return Ok(Some(Rule::NoWrites.as_str().into())),
            Ok(Ok(())) => return Ok(Some("ok".into())),
            Ok(Err(error)) => match error.downcast()? {
                kube::Error::Api(status) => status,
                other => return Err(other.into()),
            },
        };
        let rule = match status.message.split(['.', ' ']).next().filter(|_| status.code == 404) {
            Some("nodes") => Some(Rule::UnknownNode),
            Some("pods") => Some(Rule::UnknownPod),
            Some("persistentvolumeclaims") => Some(Rule::UnknownClaim),
            Some("persistentvolumes") => Some(Rule::UnknownVolume),
            Some("volumeattachments") => Some(Rule::UnknownAttachment),
            Some("deployments" | "statefulsets") => Some(Rule::UnknownWorkload),
            _ => REFUSALS.iter().find(|(part, _)| status.message.contains(part)).map(|(_, rule)| *rule),
        };
        Ok(Some(rule.map_or(status.message.as_str(), |rule| rule.as_str()).into()))
    }

    fn meaning(&self, command: &Command) -> Option<Move> {
        Move::of(command, &self.world, &self.names, &self.cache)
    }

    async fn make(&self, made: Move) -> Result<()> {
        let player = self.lab.player();
        // Admission observes a StorageClass with a delay. Also, the newer of two default
        // StorageClasses wins, and timestamps have a resolution of one second.
        let pause = match &made {
            Move::Create(key, _) | Move::Patch(key, _) if key.kind == Kind::Class => Duration::from_secs(1),
            _ => Duration::ZERO,
        };
        match made {
            Move::Create(key, body) => player.api.create(&key, body).await?,
            Move::Patch(key, patch) => player.api.patch(&key, patch).await?,
            Move::Delete(key, how) => {
                player.api.delete(&key, &how).await?;
                // Wait as kubectl does: the name stays taken until the garbage collector has
                // orphaned the pods.
                while how == DeleteParams::orphan() && self.cache.get(&key).is_some() {
                    sleep(Duration::from_millis(20)).await;
                }
            }
            Move::Join(spec) => player.add_node(self.machine(spec)?, self.drivers()?).await?,
            Move::RemoveAttachment { volume, node } => {
                let found = self.cache.attachments_of(&volume).find(|one| one.spec["nodeName"] == node);
                let key = Kind::Attachment.named(found.as_ref().map_or("none", |one| one.name()));
                player.unplug(&volume, &node);
                player.api.delete(&key, &DeleteParams::default()).await?;
                let driver = found.as_ref().map_or("", |one| one.spec["attacher"].text());
                player.api.remove_finalizer(&key, &attacher_finalizer(driver)).await?;
            }
            Move::Switch(node, power) => player.switch(&node, power)?,
            Move::RestartControllers => self.lab.plane().start(CONTROLLER_MANAGER)?,
            Move::FreezeEtcd(frozen) => self.lab.plane().freeze_etcd(frozen)?,
        }
        sleep(pause).await;
        Ok(())
    }

    fn drivers(&self) -> Result<Vec<Driver>> {
        let real =
            |driver: &Driver| Ok(Driver { name: named(&self.names.real(&driver.name))?, ..driver.clone() });
        self.world.drivers().iter().map(real).collect()
    }

    /// Returns the node spec with cluster names. A separate region gives the story its own zones,
    /// which the node lifecycle controller uses for counting and rate limiting.
    fn machine(&self, mut spec: NodeSpec) -> Result<NodeSpec> {
        let region = Label::new("topology.kubernetes.io/region", &self.names.real("region"));
        spec.labels.splice(..0, [Label::new(HOSTNAME, spec.name.as_str()), region]);
        for name in spec.limits.iter_mut().map(|limit| &mut limit.driver).chain([&mut spec.name]) {
            *name = named(&self.names.real(&name))?;
        }
        Ok(spec)
    }
}
