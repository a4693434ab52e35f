//! Starts, restarts and stops the containers of a pod, and reports its status.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/kuberuntime` and `pkg/kubelet/status`.

mod probes;

pub(super) use probes::{Observation, Probes};

use super::container::{self, Container, Exit, KILLED, Log, START_ERROR, State};
use super::images::Image;
use super::network::{node_address, pod_address};
use super::volumes::Location;
use super::{Place, ProcessId, Runtime};
use crate::error::{describe_abort, suggestion};
use crate::json::{JsonExt, non_empty};
use crate::objects::{PodExt, PodSpecExt, ResourceExt, meta};
use crate::seeds::{address, allocate, hash};
use crate::store::{DeleteOptions, Notice, Object, Store};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_databases::{ENTRY_POINT, Server};
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::{Command, Pod, PodId, PodPhase, World};
use tsunagu_model::time::Millis;
use tsunagu_printer::unschedulable_message;
use tsunagu_printer::yaml::{remove_nulls, timestamp};
use tsunagu_shell::{Inode, Mount, ProcessGroup};

const SOURCE: &str = "kubelet";
/// What containerd puts before the reason why a container cannot start.
const RUNC_FAILED: &str = "failed to create containerd task: failed to create shim task: \
    OCI runtime create failed: runc create failed: unable to start container process: \
    error during container init";
/// The exit code of a container whose machine went down.
const LOST: u8 = 255;
/// A container that has run this long restarts without a delay.
const STABLE: Millis = Millis::minutes(10);
/// The longest delay before it tries again to remove the volumes of a pod.
const TEARDOWN_RETRY: Millis = Millis::minutes(2);

/// What a kubelet knows of a pod.
#[derive(Clone)]
pub(super) struct Sandbox {
    /// The last version that it has seen. The pod can outlive its object.
    pub(super) pod: Object,
    /// Its address on the network of the pods.
    pub(super) address: String,
    pub(super) containers: Vec<Container>,
    /// The volumes by name, while they are mounted.
    pub(super) volumes: Option<BTreeMap<String, Location>>,
    /// When the kubelet has to look at the pod again.
    timer: Option<Millis>,
    /// Why the volumes could not be mounted.
    mount_error: Option<String>,
    /// The reason and the message, if the kubelet has ended the pod for good.
    failure: Option<(&'static str, String)>,
    is_stopping: bool,
}

impl Sandbox {
    /// Returns its timer, or the next probe of a container that started at or after `start`.
    pub(super) fn next_wakeup(&self, start: Millis) -> Option<Millis> {
        let recent = self
            .containers
            .iter()
            .filter(|it| matches!(it.state, State::Running { since, .. } if since >= start));
        recent
            .filter_map(Container::next_probe)
            .chain(self.timer)
            .min()
    }

    /// Returns whether it runs, relies on no other object, and has seen its own last version.
    pub(super) fn is_steady(&self, store: &Store) -> bool {
        let is_current = |it: &Object| Rc::ptr_eq(&it.manifest, &self.pod.manifest);
        let is_claim = |volume: &Value| volume["persistentVolumeClaim"].is_object();
        self.timer.is_none()
            && self.containers.iter().all(|it| it.process().is_some())
            && self.pod.spec().volumes().iter().all(is_claim)
            && store.get(&self.pod.key).is_some_and(is_current)
    }
}

/// One look of a kubelet at a pod.
struct Sync<'a> {
    runtime: &'a mut Runtime,
    store: &'a mut Store,
    world: &'a World,
    id: PodId,
    pod: &'a Pod,
    object: Object,
}

impl Runtime {
    /// Brings the containers of a pod up to date with the model, and returns what the model has to
    /// learn. `object` is `None` if the pod has been removed from the API.
    pub(crate) fn sync_pod(
        &mut self,
        store: &mut Store,
        world: &World,
        id: PodId,
        object: Option<Object>,
    ) -> Vec<Command> {
        let exists = object.is_some();
        let (Some(pod), Some(object)) = (
            world.pod(id),
            object.or_else(|| Some(self.sandboxes.get(&id)?.pod.clone())),
        ) else {
            return Vec::new();
        };
        let is_taken = |ip: &String| self.sandboxes.values().any(|it| it.address == *ip);
        let address = match self.sandboxes.contains_key(&id) {
            true => None,
            false => allocate(object.uid(), |it| address("10.244", it), is_taken),
        };
        let sandbox = Rc::make_mut(self.sandboxes.entry(id).or_insert_with(|| {
            let containers = object
                .spec()
                .all_containers()
                .map(|_| Container::default())
                .collect();
            Rc::new(Sandbox {
                pod: object.clone(),
                address: address.unwrap_or_default(),
                containers,
                volumes: None,
                timer: None,
                mount_error: None,
                failure: None,
                is_stopping: false,
            })
        }));
        (sandbox.pod, sandbox.timer) = (object.clone(), None);
        let mut sync = Sync {
            runtime: self,
            store,
            world,
            id,
            pod,
            object,
        };
        if pod.process_running {
            sync.run();
        } else {
            sync.stop();
        }
        let commands = if pod.removed {
            Vec::new()
        } else {
            sync.commands()
        };
        if exists {
            sync.report();
        }
        if (pod.removed || pod.is_finished()) && !pod.process_running {
            sync.tear_down(exists);
        }
        commands
    }
}

impl Sync<'_> {
    fn sandbox(&mut self) -> &mut Sandbox {
        Rc::make_mut(
            self.runtime
                .sandboxes
                .get_mut(&self.id)
                .expect("sync_pod has created it"),
        )
    }

    fn containers(&self) -> &[Container] {
        self.runtime
            .sandboxes
            .get(&self.id)
            .map_or(&[], |it| &it.containers)
    }

    fn init_count(&self) -> usize {
        self.object.spec().init_containers().len()
    }

    fn is_connected(&self) -> bool {
        self.pod
            .node_id()
            .and_then(|id| self.world.node(id))
            .is_some_and(|node| node.is_reachable())
    }

    fn record(&mut self, notice: Notice<'_>) {
        if self.is_connected() && !self.pod.removed {
            self.store.record(&self.object.key, notice);
        }
    }

    fn wake_at(&mut self, time: Millis) {
        let timer = &mut self.sandbox().timer;
        *timer = timer.iter().copied().chain([time]).min();
    }

    fn run(&mut self) {
        let object = self.object.clone();
        if let Err(error) = self.runtime.mount_volumes(self.store, self.world, self.id) {
            if self.sandbox().mount_error.replace(error.clone()).as_ref() != Some(&error) {
                self.record(Notice::warning(SOURCE, "FailedMount", error));
            }
            if self.sandbox().volumes.is_none() {
                return;
            }
        }
        if self.pod.deletion_requested_at.is_some()
            && self.is_connected()
            && !std::mem::replace(&mut self.sandbox().is_stopping, true)
        {
            for (index, spec) in object.spec().all_containers().enumerate() {
                self.signal(index, spec);
            }
        }
        if self.sandbox().failure.is_none()
            && let Some((reason, message)) = self.exceeded_limit()
        {
            self.record(Notice::warning(SOURCE, reason, &message));
            self.sandbox().failure = Some((reason, message));
            self.sandbox().is_stopping = true;
            for index in 0..self.containers().len() {
                self.stop_server(index);
                self.end(index, KILLED);
            }
        }
        let mut may_start = true;
        for (index, spec) in object.spec().all_containers().enumerate() {
            self.tend_server(index);
            while self.step(index, spec, may_start) {}
            let is_starting = self.is_in_hook(index) && !self.sandbox().is_stopping;
            self.sandbox().containers[index].is_starting = is_starting;
            if self.containers()[index].is_running() {
                self.probe(index, spec);
            }
            let container = &self.containers()[index];
            may_start &= index >= self.init_count()
                || if spec["restartPolicy"] == "Always" {
                    container.has_started() && container.probes.has_started()
                } else {
                    container.exit_code() == Some(0)
                };
        }
    }

    /// Lets the database of a container do its background work, or its program exit.
    fn tend_server(&mut self, index: usize) {
        let place = Place::Container(self.id, index);
        if let Some(Some(time)) = self.runtime.with_server(self.world, place, Server::tick) {
            self.wake_at(super::from_unix(time));
        }
        let container = &mut self.sandbox().containers[index];
        if container.server.take_if(|it| it.has_stopped()).is_some()
            && let Some(process) = container
                .process()
                .and_then(|it| self.runtime.process_mut(it))
        {
            process.group.wake();
            self.runtime.mark_dirty(self.id);
        }
    }

    /// Returns the reason and the message, if the pod has used too much space or time.
    fn exceeded_limit(&mut self) -> Option<(&'static str, String)> {
        if let Some(message) = self.runtime.exceeded_limit(self.id) {
            return Some(("Evicted", message));
        }
        let seconds = self.object.at("/spec/activeDeadlineSeconds").as_u64()?;
        let (_, scheduled_at) = self.pod.node?;
        let deadline = scheduled_at + Millis::secs(seconds.min(u32::MAX.into()));
        if deadline > self.world.now() {
            self.wake_at(deadline);
            return None;
        }
        let message = "Pod was active on the node longer than the specified deadline";
        Some(("DeadlineExceeded", message.into()))
    }

    /// Takes a container to its next state, and returns whether it has one.
    fn step(&mut self, index: usize, spec: &Value, may_start: bool) -> bool {
        let (now, container) = (self.world.now(), &self.containers()[index]);
        let is_outdated = spec["image"] != container.image;
        match (
            container.state.clone(),
            container.failures,
            self.sandbox().is_stopping,
        ) {
            (State::Running { .. }, _, false) if self.has_hook_failed(index) => {
                self.record(Notice::warning(
                    SOURCE,
                    "FailedPostStartHook",
                    "PostStartHook failed",
                ));
                self.end(index, KILLED);
            }
            (State::Running { process, .. }, ..) => {
                let group = self.runtime.process(process).map(|it| &it.group);
                match (
                    group.map_or(Some(KILLED), ProcessGroup::exit_code),
                    self.containers()[index].kill_at,
                ) {
                    (Some(code), _) => self.end(index, code),
                    _ if is_outdated => {
                        self.stop_server(index);
                        self.end(index, 0);
                    }
                    (_, Some(time)) if time <= now => self.end(index, KILLED),
                    (_, deadline) => {
                        deadline.into_iter().for_each(|it| self.wake_at(it));
                        return false;
                    }
                }
            }
            (.., true) => return false,
            (State::Terminated(exit), failures, _) if self.restarts(index, spec, exit.code) => {
                let failures = if exit.finished_at - exit.started_at >= STABLE {
                    0
                } else {
                    failures
                };
                let seconds = if failures == 0 {
                    0
                } else {
                    (10 << (failures - 1).min(5)).min(300)
                };
                let (name, pod) = (spec.text("/name"), self.object.key.name.clone());
                if seconds > 0 {
                    self.record(Notice::warning(
                        SOURCE,
                        "BackOff",
                        format!("Back-off restarting failed container {name} in pod {pod}"),
                    ));
                }
                let message =
                    format!("back-off {seconds}s restarting failed container={name} pod={pod}");
                let container = &mut self.sandbox().containers[index];
                container.state = State::Waiting {
                    reason: "CrashLoopBackOff",
                    message,
                    until: now + Millis::secs(seconds),
                };
                (container.last_exit, container.failures) = (Some(exit), failures + 1);
            }
            (State::Waiting { until, .. }, ..) if until > now && !is_outdated => {
                self.wake_at(until);
                return false;
            }
            (State::New | State::Waiting { .. }, ..) if may_start => {
                return self.start(index, spec);
            }
            _ => return false,
        }
        true
    }

    fn restarts(&self, index: usize, spec: &Value, code: u8) -> bool {
        match self.object.spec().restart_policy() {
            _ if spec["restartPolicy"] == "Always" => true,
            "Never" => false,
            "Always" if index >= self.init_count() => true,
            _ => code != 0 || self.containers()[index].kill_at.is_some(),
        }
    }

    /// Returns whether the container has started.
    fn start(&mut self, index: usize, spec: &Value) -> bool {
        let place = Place::Container(self.id, index);
        let now = self.world.now();
        let name = spec.text("/name");
        let mut pod = Value::clone(&self.object);
        json_patch::merge(&mut pod, &json!({"status": self.addresses()}));
        let pod = Object::new(self.object.key.clone(), pod);
        let image = Image::new(spec.text("/image"));
        let prepared =
            container::environment(self.store, &pod, spec, &image).and_then(|environment| {
                let mut disk =
                    container::file_system(&pod, &image, pod.pod_ip().unwrap_or_default(), now);
                if disk.get(&environment.directory).is_none() {
                    disk.install(
                        &environment.directory,
                        Inode::directory(0o755, super::to_unix(now)),
                    )
                    .map_err(|it| it.to_string())?;
                }
                let root = Mount {
                    is_read_only: spec.at("/securityContext/readOnlyRootFilesystem") == true,
                    ..Mount::root(root_disk(self.id, index))
                };
                self.runtime.disks.insert(root.disk.clone(), disk);
                Ok((
                    self.runtime.container_mounts(
                        self.world,
                        self.id,
                        spec,
                        root,
                        image.volume.as_deref(),
                        &environment,
                    )?,
                    environment,
                ))
            });
        let prepared = if !super::is_valid_image(spec.text("/image")) {
            let image = &spec["image"];
            Err((
                "InvalidImageName",
                format!(
                    "Failed to apply default image tag {image}: \
                     couldn't parse image name {image}: invalid reference format"
                ),
            ))
        } else {
            prepared.map_err(|message| ("CreateContainerConfigError", message))
        };
        let (table, environment) = match prepared {
            Ok(prepared) => prepared,
            Err((reason, message)) => {
                let state = State::Waiting {
                    reason,
                    message: message.clone(),
                    until: now,
                };
                let old = std::mem::replace(&mut self.sandbox().containers[index].state, state);
                if !matches!(old, State::Waiting { message: old, .. } if old == message) {
                    let mut message = &*message;
                    if reason == "InvalidImageName" {
                        self.record(Notice::warning(SOURCE, "InspectFailed", message));
                        message = reason;
                    }
                    self.record(Notice::warning(
                        SOURCE,
                        "Failed",
                        format!("Error: {message}"),
                    ));
                }
                return false;
            }
        };
        let command = container::command(spec, &image, &environment);
        let has_entry_point = spec["command"].is_null() && !image.runs("sh");
        let script = (has_entry_point && image.release.is_some()).then(|| ENTRY_POINT.into());
        let mut group =
            ProcessGroup::new(&[script.as_slice(), &command].concat(), environment.clone());
        group.has_entry_point = has_entry_point;
        (group.input().is_closed, group.input().is_terminal) = (
            spec["stdin"] != true,
            spec["stdin"] == true && spec["tty"] == true,
        );
        let process = self.runtime.start(place, group, false, now);
        let initial_disk = self.runtime.disks.get(&root_disk(self.id, index)).cloned();
        let container = &mut self.sandbox().containers[index];
        if container.has_started() {
            container.restarts += 1;
            container.previous_log = Some(std::mem::take(&mut container.log));
        }
        container.state = State::Running {
            since: now,
            process,
        };
        container.image = spec.text("/image").into();
        container.image_facts = Rc::new(image);
        container.kill_at = None;
        container.probes = Probes::new(spec, now);
        container.initial_disk = initial_disk;
        container.command = command;
        container.seed = hash(&format!("{} {index} {}", pod.uid(), container.restarts));
        let mount_error = table.as_ref().err().cloned();
        (container.mounts, container.bindings) = table.unwrap_or_default();
        container.environment = environment;
        self.record(Notice::normal(
            SOURCE,
            "Pulled",
            format!(
                "Container image {} already present on machine",
                spec["image"]
            ),
        ));
        self.record(Notice::normal(
            SOURCE,
            "Created",
            format!("Created container: {name}"),
        ));
        let reason = mount_error.or_else(|| self.execute(index, process));
        self.sandbox().containers[index].start_error =
            reason.map(|it| format!("{RUNC_FAILED}: {it}"));
        if let Some(error) = &self.containers()[index].start_error {
            self.record(Notice::warning(SOURCE, "Failed", format!("Error: {error}")));
            self.end(index, START_ERROR);
            return true;
        }
        self.record(Notice::normal(
            SOURCE,
            "Started",
            format!("Started container {name}"),
        ));
        if let Some(abort) = self
            .runtime
            .process(process)
            .and_then(|it| it.group.abort())
        {
            self.record(Notice::normal(
                SOURCE,
                "NotSimulated",
                format!(
                    "Container {name} idles. Not simulated: {}",
                    describe_abort(abort).get(Lang::En)
                ),
            ));
        }
        self.run_hook(index, spec.at("/lifecycle/postStart"));
        true
    }

    /// Runs the command of a container, or returns why the runtime cannot. That is not logged.
    fn execute(&mut self, index: usize, process: ProcessId) -> Option<String> {
        self.runtime.run(self.store, self.world, process);
        let (error, meant) = self.runtime.process(process)?.group.exec_error()?.clone();
        self.sandbox().containers[index].log = Log::default();
        if let Some(name) = meant {
            let Text { ja, en } = suggestion(&name);
            self.runtime
                .notes
                .say(localized!("{error}。{ja}", "{error}. {en}"));
        }
        Some(error)
    }

    fn run_hook(&mut self, index: usize, hook: &Value) {
        let place = Place::Container(self.id, index);
        let command = Vec::from_iter(hook.items("/exec/command").iter().map(|it| it.text("")));
        if !command.is_empty() {
            let process = self.runtime.start(
                place,
                ProcessGroup::new(&command, self.runtime.environment(place)),
                false,
                self.world.now(),
            );
            self.sandbox().containers[index].hook = Some(process);
            self.runtime.run(self.store, self.world, process);
        }
    }

    fn hook(&self, index: usize) -> Option<&ProcessGroup> {
        Some(&self.runtime.process(self.containers()[index].hook?)?.group)
    }

    fn has_hook_failed(&self, index: usize) -> bool {
        self.hook(index).and_then(ProcessGroup::exit_code) > Some(0)
    }

    /// A hook that is not simulated counts as finished.
    fn is_in_hook(&self, index: usize) -> bool {
        self.hook(index)
            .is_some_and(|it| it.exit_code().is_none() && it.abort().is_none())
    }

    /// Says why a container is stopped, and runs its `preStop` hook.
    fn prepare_stop(&mut self, index: usize, spec: &Value, message: &str) {
        self.record(Notice::normal(SOURCE, "Killing", message));
        self.run_hook(index, spec.at("/lifecycle/preStop"));
        if self.has_hook_failed(index) {
            self.record(Notice::warning(
                SOURCE,
                "FailedPreStopHook",
                "PreStopHook failed",
            ));
        }
    }

    /// Asks a container of a deleted pod to stop. nginx, and a database whose hook has not
    /// finished, go on until the model stops the pod.
    fn signal(&mut self, index: usize, spec: &Value) {
        if let Some(id) = self.containers()[index].process() {
            self.prepare_stop(
                index,
                spec,
                &format!("Stopping container {}", spec.text("/name")),
            );
            if !self.is_in_hook(index) {
                self.stop_server(index);
            }
            if let Some(process) = self.runtime.process_mut(id) {
                process.group.terminate();
            }
        }
    }

    fn stop_server(&mut self, index: usize) {
        self.runtime.with_server(
            self.world,
            Place::Container(self.id, index),
            Server::terminate,
        );
    }

    /// Stops a container that has failed a probe, by force after the grace period.
    fn kill_unhealthy(&mut self, index: usize, spec: &Value, probe: &Value, message: &str) {
        const GRACE: &str = "/terminationGracePeriodSeconds";
        if self.sandbox().is_stopping || self.containers()[index].kill_at.is_some() {
            return;
        }
        let seconds = probe
            .at(GRACE)
            .as_u64()
            .unwrap_or(self.object["spec"].count(GRACE));
        let deadline = self.world.now() + Millis::secs(seconds.min(u32::MAX.into()));
        self.prepare_stop(index, spec, message);
        let container = &mut self.sandbox().containers[index];
        (container.kill_at, container.hook) = (Some(deadline), None);
        self.runtime
            .terminate(self.world, Place::Container(self.id, index));
        self.runtime.mark_dirty(self.id);
    }

    /// Ends the processes of a container, whose own files are lost.
    fn end(&mut self, index: usize, code: u8) {
        let finished_at = self.world.now();
        let container = &mut self.sandbox().containers[index];
        if let State::Running { since, .. } = container.state {
            container.state = State::Terminated(Exit {
                code,
                started_at: since,
                finished_at,
            });
            container.runs_nginx = false;
            (container.server, container.observation) = (None, None);
            container.probes = Probes::default();
            self.runtime.kill_all(Place::Container(self.id, index));
            self.runtime.disks.remove(&root_disk(self.id, index));
        }
    }

    /// Ends all containers, because the pod is being deleted or has finished, or its node is off.
    fn stop(&mut self) {
        if self.sandbox().volumes.take().is_none() {
            return;
        }
        let is_lost =
            self.pod.mounted_at.is_none() && self.pod.is_active() && !self.pod.is_finished();
        for index in 0..self.containers().len() {
            if self.sandbox().is_stopping {
                self.note_if_cut_short(index);
            }
            let is_init = index < self.init_count();
            let node = self.pod.node_id().and_then(|it| self.world.node(it));
            if !is_lost && node.is_some_and(|it| it.powered) {
                self.stop_server(index);
            }
            let runs_nginx = self.containers()[index].runs_nginx;
            self.end(
                index,
                if is_lost {
                    LOST
                } else if runs_nginx {
                    0
                } else {
                    KILLED
                },
            );
            if is_lost && is_init && self.object.spec().restart_policy() != "Never" {
                self.sandbox().containers[index].state = State::New;
            }
        }
        self.runtime.unmount_volumes(self.world, self.id);
    }

    /// The model stops a pod within seconds, whatever its containers are doing.
    fn note_if_cut_short(&mut self, index: usize) {
        let main = self.containers()[index]
            .process()
            .and_then(|it| self.runtime.process(it));
        let deadline = super::to_unix(self.object.deletion_deadline());
        let is_busy = |it: &ProcessGroup| {
            it.is_handling_signal() || it.next_wakeup().is_some_and(|it| it < deadline)
        };
        if main.is_some_and(|it| is_busy(&it.group)) || self.is_in_hook(index) {
            self.runtime.notes.say(localized!(
                "ここでは Pod が数秒で止まるため、スクリプト、フック、TERM ハンドラーのいずれかを途中で打ち切った。実際の kubelet は terminationGracePeriodSeconds まで待つ。",
                "Pods stop within seconds here, which has cut a script, a hook or a TERM handler short. A real kubelet waits up to terminationGracePeriodSeconds."
            ));
        }
    }

    /// Removes the directory of a pod that has ended. Finalizers do not delay this. The deletion of
    /// the object, if it `exists`, is completed only once no mount is in the way.
    fn tear_down(&mut self, exists: bool) {
        if !self.runtime.host_mounts(self.world, self.id).is_empty() {
            self.runtime
                .remove_through_mounts(self.world, self.id, &self.object);
            self.wake_at(self.world.now() + TEARDOWN_RETRY);
        } else if self.pod.removed {
            self.runtime.remove_volumes(self.world, self.id);
            self.runtime.sandboxes.remove(&self.id);
            if exists {
                self.store
                    .delete(&self.object.key, DeleteOptions::IMMEDIATE);
            }
        }
    }

    /// Those of the sidecars count too.
    fn are_probes_passing(&self) -> bool {
        self.containers().iter().all(|it| it.probes.is_ready())
    }

    fn commands(&mut self) -> Vec<Command> {
        let are_ready = self.containers()[self.init_count()..]
            .iter()
            .all(Container::is_running)
            && self.are_probes_passing();
        let mut commands = Vec::from_iter(
            (self.pod.containers_ready != are_ready)
                .then_some(Command::SetContainersReady(self.id, are_ready)),
        );

        let (is_ended, (init, main)) = (
            self.sandbox().failure.is_some(),
            self.containers().split_at(self.init_count()),
        );
        let has_failed = is_ended
            || init
                .iter()
                .any(|it| it.exit_code().is_some_and(|code| code != 0));
        if self.pod.process_running
            && self.pod.is_active()
            && (has_failed || main.iter().all(|it| it.exit_code().is_some()))
        {
            let succeeded = !has_failed && main.iter().all(|it| it.exit_code() == Some(0));
            commands.push(Command::FinishPod {
                pod: self.id,
                succeeded,
            });
        }
        commands
    }

    fn addresses(&self) -> Value {
        json!({
            "hostIP": self.pod.node_id().map(|it| node_address(it.index())),
            "podIP": pod_address(self.world, self.id, &self.runtime.sandboxes[&self.id]),
        })
    }

    fn report(&mut self) {
        let failure = self.sandbox().failure.clone();
        let is_up = self.sandbox().volumes.is_some();
        let pod = self.pod;
        let object = &self.object;
        let mut status = self.object["status"].clone();
        let (init, main) = self.containers().split_at(self.init_count());
        let is_initialized =
            init.is_empty() || main.iter().any(|it| !matches!(it.state, State::New));
        if self.is_connected()
            || (pod.node.is_some() && status["containerStatuses"].is_null() && is_up)
        {
            let pending = if init.is_empty() {
                "ContainerCreating"
            } else {
                "PodInitializing"
            };
            for (list, containers, is_init) in
                [("initContainer", init, true), ("container", main, false)]
            {
                let statuses = containers
                    .iter()
                    .zip(object["spec"][format!("{list}s")].items(""))
                    .map(|(it, spec)| it.status(spec, is_init, pending));
                status.set(&format!("/{list}Statuses"), non_empty(statuses));
            }
            // Only a finalizer keeps such a pod.
            let is_shut_down = object.is_past_grace() && !pod.process_running;
            status.set("/startTime", pod.node.map(|(_, since)| timestamp(since)));
            status.set(
                "/phase",
                match pod.phase {
                    PodPhase::Succeeded => "Succeeded",
                    PodPhase::Failed => "Failed",
                    _ if is_shut_down && main.iter().all(|it| it.exit_code() == Some(0)) => {
                        "Succeeded"
                    }
                    _ if is_shut_down => "Failed",
                    _ if main.iter().all(Container::has_started) => "Running",
                    _ => "Pending",
                },
            );
            if is_up {
                json_patch::merge(&mut status, &self.addresses());
            }
            status.set("/reason", failure.as_ref().map(|it| it.0));
            status.set("/message", failure.map(|it| it.1));
        }
        // The pod garbage collector does this.
        if pod.node.is_none() && object.is_terminating() {
            status.set("/phase", "Failed");
        }
        let text = |holds: bool| if holds { "True" } else { "False" };
        let node_is_ready = pod
            .node_id()
            .and_then(|id| self.world.node(id))
            .is_some_and(|it| it.is_ready());
        let are_ready = status["containerStatuses"]
            .as_array()
            .is_some_and(|all| all.iter().all(|it| it["ready"] == true))
            && (!self.is_connected() || self.are_probes_passing());
        let ready =
            json!({"type": "Ready", "status": text(are_ready && node_is_ready && pod.is_active())});
        let conditions = match pod.node {
            Some((_, since)) => json!([
                {"type": "PodReadyToStartContainers", "status": text(is_up)},
                {"type": "Initialized", "status": text(is_initialized)},
                object.with_transition_time(ready, self.world.now()),
                {"type": "ContainersReady", "status": text(are_ready)},
                {"type": "PodScheduled", "status": "True", "lastTransitionTime": timestamp(since)},
            ]),
            None if pod.unschedulable.is_empty() => Value::Null,
            None => {
                let message = unschedulable_message(self.world, pod, &pod.unschedulable);
                json!([{
                    "type": "PodScheduled",
                    "status": "False",
                    "reason": "Unschedulable",
                    "message": message,
                }])
            }
        };
        status.set("/conditions", conditions);
        remove_nulls(&mut status);
        self.store.set(&self.object.key, [(meta::STATUS, status)]);
        if let Some(reported) = self.store.get(&self.object.key).cloned() {
            self.sandbox().pod = reported;
        }
    }
}

pub(super) fn root_disk(pod: PodId, index: usize) -> Rc<str> {
    format!("container {} {index}", pod.index()).into()
}
