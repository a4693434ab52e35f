//! Starts a container in the four steps of the real kubelet: pull its image, create it, start it,
//! and run its `postStart` hook.
//!
//! Source: Kubernetes v1.34 `startContainer` in `pkg/kubelet/kuberuntime`, containerd and runc.
//!
//! Not modeled: registries. Every image whose name parses is on the node already.

use super::{PodSync, Probes, root_disk};
use crate::error::{describe_abort, suggestion};
use crate::json::JsonExt;
use crate::objects::{ContainerExt, container};
use crate::runtime::container::environment::{command, environment};
use crate::runtime::container::file_system::file_system;
use crate::runtime::container::{CONFIG_ERROR, ConfigError, Log, START_ERROR, State};
use crate::runtime::images::{Image, is_valid_image};
use crate::runtime::volumes::{ContainerMountError, MountRequest, MountTable};
use crate::runtime::{ProcessId, to_unix};
use crate::seeds::hash;
use crate::store::Object;
use serde_json::{Value, json};
use std::rc::Rc;
use tsunagu_databases::ENTRY_POINT;
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_shell::{Environment, Inode, Mount, ProcessGroup};

/// What containerd puts before the reason why a container cannot start.
const RUNC_FAILED: &str = "failed to create containerd task: failed to create shim task: \
    OCI runtime create failed: runc create failed: unable to start container process: \
    error during container init";

/// Why there is no container to start. It waits, and does not count as restarted.
enum CreateError {
    /// The name of the image does not parse.
    InvalidImage,
    Config(ConfigError),
}

/// What the kubelet hands to the runtime.
struct ContainerConfig {
    image: Image,
    environment: Environment,
    mounts: MountTable,
    /// Why runc will fail to make those mounts, which shows only when the container starts.
    mount_error: Option<String>,
}

impl PodSync<'_> {
    /// Tries to start a container, and returns whether it was created. A created container may
    /// still have failed immediately.
    pub(super) fn start_container(&mut self, index: usize, spec: &Value) -> bool {
        let configured = find_image(spec).and_then(|image| {
            let config = self.configure(index, spec, image);
            config.map_err(CreateError::Config)
        });
        let mut config = match configured {
            Ok(config) => config,
            Err(error) => {
                self.wait_for_retry(index, spec, error);
                return false;
            }
        };
        let mount_error = config.mount_error.take();
        let process = self.create(index, spec, config);

        match mount_error.or_else(|| self.execute(index, process)) {
            Some(reason) => self.fail_start(index, &reason),
            None => {
                self.report_start(spec, process);
                self.run_hook(index, spec.at("/lifecycle/postStart"));
            }
        }
        true
    }

    /// Prepares the environment, the root file system and the mounts of a container.
    fn configure(
        &mut self,
        index: usize,
        spec: &Value,
        image: Image,
    ) -> Result<ContainerConfig, ConfigError> {
        let pod = self.object_with_addresses();
        let environment = environment(self.store, &pod, spec, &image)?;
        let root = Mount {
            is_read_only: spec.at("/securityContext/readOnlyRootFilesystem") == true,
            ..self.unpack_image(index, &pod, &image, &environment.directory)?
        };

        let request = MountRequest {
            spec,
            environment: &environment,
            root,
            image_volume: image.volume.as_deref(),
        };
        let (mounts, mount_error) = match self
            .runtime
            .mount_in_container(self.world, self.id, request)
        {
            Ok(mounts) => (mounts, None),
            Err(ContainerMountError::Runc(reason)) => (MountTable::default(), Some(reason)),
            Err(ContainerMountError::SubPath(error)) => return Err(error),
        };
        Ok(ContainerConfig {
            image,
            environment,
            mounts,
            mount_error,
        })
    }

    /// Returns the pod with the addresses that it is about to report, which a container needs first.
    fn object_with_addresses(&self) -> Object {
        let mut manifest = Value::clone(&self.object);
        json_patch::merge(&mut manifest, &json!({"status": self.addresses()}));
        Object::new(self.object.key.clone(), manifest)
    }

    /// Gives a container a new disk with the files of its image, and returns the mount of that.
    fn unpack_image(
        &mut self,
        index: usize,
        pod: &Object,
        image: &Image,
        working_directory: &str,
    ) -> Result<Mount, ConfigError> {
        let now = self.world.now();
        let mut disk = file_system(pod, image, now);
        if disk.get(working_directory).is_none() {
            disk.install(working_directory, Inode::directory(0o755, to_unix(now)))
                .map_err(|errno| ConfigError(errno.to_string()))?;
        }
        let name = root_disk(self.id, index);
        self.runtime.disks.insert(name.clone(), disk);
        Ok(Mount::root(name))
    }

    /// Leaves a container waiting for the next sync, and says why unless that has not changed.
    fn wait_for_retry(&mut self, index: usize, spec: &Value, error: CreateError) {
        let image = spec.at(container::IMAGE);
        let (reason, message) = match &error {
            CreateError::InvalidImage => (
                "InvalidImageName",
                format!(
                    "Failed to apply default image tag {image}: \
                     couldn't parse image name {image}: invalid reference format"
                ),
            ),
            CreateError::Config(ConfigError(message)) => (CONFIG_ERROR, message.clone()),
        };

        let state = &self.container(index).state;
        let is_known = matches!(state, State::Waiting { message: old, .. } if *old == message);
        match error {
            _ if is_known => {}
            CreateError::InvalidImage => {
                self.warn("InspectFailed", &message);
                self.warn("Failed", format!("Error: {reason}"));
            }
            CreateError::Config(_) => self.warn("Failed", format!("Error: {message}")),
        }
        self.container_mut(index).state = State::Waiting {
            reason,
            message,
            until: self.world.now(),
        };
    }

    /// Creates a container and its process, which has not run yet.
    fn create(&mut self, index: usize, spec: &Value, config: ContainerConfig) -> ProcessId {
        let now = self.world.now();
        let command = command(spec, &config.image, &config.environment);
        let group = process_group(spec, &config, &command);
        let process = self.runtime.start(self.place(index), group, false, now);
        let initial_disk = self.runtime.disks.get(&root_disk(self.id, index)).cloned();
        let pod = self.object.clone();

        let container = self.container_mut(index);
        if container.has_started() {
            container.restarts += 1;
            container.previous_log = Some(std::mem::take(&mut container.log));
        }
        container.state = State::Running {
            since: now,
            process,
        };
        container.seed = hash(&format!("{} {index} {}", pod.uid(), container.restarts));
        container.start_error = None;
        container.image = spec.image().into();
        container.image_facts = Rc::new(config.image);
        container.command = command;
        container.environment = config.environment;
        container.initial_disk = initial_disk;
        container.mounts = config.mounts.mounts;
        container.bindings = config.mounts.bindings;
        container.probes = Probes::new(spec, now);
        container.kill_at = None;

        let (image, name) = (spec.at(container::IMAGE), spec.text("/name"));
        let pulled = format!("Container image {image} already present on machine");
        self.record("Pulled", pulled);
        self.record("Created", format!("Created container: {name}"));
        process
    }

    /// Runs the command of a container until it blocks, or returns why runc cannot execute it.
    fn execute(&mut self, index: usize, process: ProcessId) -> Option<String> {
        self.runtime.run(self.store, self.world, process);
        let (error, meant) = self.runtime.process(process)?.group.exec_error()?.clone();
        // The shell has printed the error, but a real container has no log yet.
        self.container_mut(index).log = Log::default();
        if let Some(name) = meant {
            let Text { ja, en } = suggestion(&name);
            let note = localized!("{error}。{ja}", "{error}. {en}");
            self.runtime.notes.say(note);
        }
        Some(error)
    }

    fn fail_start(&mut self, index: usize, reason: &str) {
        let error = format!("{RUNC_FAILED}: {reason}");
        self.warn("Failed", format!("Error: {error}"));
        self.container_mut(index).start_error = Some(error);
        self.end_container(index, START_ERROR);
        self.container_mut(index).mounts.clear();
    }

    /// Records the start of a container, and whether its command has met something not simulated.
    fn report_start(&mut self, spec: &Value, process: ProcessId) {
        let name = spec.text("/name");
        self.record("Started", format!("Started container {name}"));
        let process = self.runtime.process(process);
        if let Some(abort) = process.and_then(|process| process.group.abort()) {
            let subject = describe_abort(abort);
            let subject = subject.get(Lang::En);
            let message = format!("Container {name} idles. Not simulated: {subject}");
            self.record("NotSimulated", message);
        }
    }
}

/// Stands for the pull of a container's image.
fn find_image(spec: &Value) -> Result<Image, CreateError> {
    let reference = spec.image();
    if is_valid_image(reference) {
        Ok(Image::new(reference))
    } else {
        Err(CreateError::InvalidImage)
    }
}

/// Returns the process that runs `command`, behind the image's entry point if that has one.
fn process_group(spec: &Value, config: &ContainerConfig, command: &[String]) -> ProcessGroup {
    // `command` replaces the entry point, whereas `args` go to it.
    let has_entry_point = spec["command"].is_null() && !config.image.runs("sh");
    let mut words = command.to_vec();
    if has_entry_point && config.image.release.is_some() {
        words.insert(0, ENTRY_POINT.into());
    }

    let mut group = ProcessGroup::new(&words, config.environment.clone());
    group.has_entry_point = has_entry_point;
    // A terminal stays open even if nobody can type at it.
    let has_tty = spec["tty"] == true;
    group.input().is_terminal = has_tty;
    group.input().is_closed = !has_tty && spec["stdin"] != true;
    group
}
