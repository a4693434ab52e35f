//! The verbs that reach into containers: `exec`, `logs` and `cp`.

use super::args::{Exec, Logs, Targets};
use super::{Connection, Kubectl};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::selector::selects;
use crate::objects::{PodExt, PodSpecExt, ResourceExt, ServiceExt, WorkloadExt};
use crate::runtime::{Place, target_port, to_unix};
use crate::store::{Kind, Object};
use tsunagu_i18n::localized;
use tsunagu_model::cluster::PodId;
use tsunagu_shell::{Content, Entry, Errno, Files, Inode, STDOUT, Wait};

impl Kubectl<'_, '_> {
    /// Finds `POD`, or a pod of `TYPE/NAME`.
    fn find_pod(&mut self, operand: &str) -> Result<Object> {
        let (kind, name) = operand.split_once('/').unwrap_or(("pod", operand));
        let object = self
            .cluster
            .get(&Kind::parse(kind)?.key(self.namespace(), name))?;
        let belongs = |pod: &&Object| match object.key.kind {
            Kind::POD => pod.key == object.key,
            _ if pod.key.namespace != object.key.namespace => false,
            Kind::JOB => pod.is_owned_by(&object),
            Kind::SERVICE => selects(&serde_json::json!({"matchLabels": object.selector()}), pod),
            _ => object.selector().is_object() && selects(object.selector(), pod),
        };
        let pods = self.cluster.store.list(Kind::POD).filter(belongs);
        pods.min_by_key(|it| !it.is("Ready"))
            .cloned()
            .ok_or_else(|| Error::client("timed out waiting for the condition"))
    }

    /// Finds a container whose kubelet can be reached.
    fn find_container(
        &mut self,
        pod: &Object,
        name: Option<&str>,
        is_quiet: bool,
    ) -> Result<(Place, String)> {
        let names = Vec::from_iter(pod.spec().all_containers().map(|it| it.text("/name")));
        let default = pod
            .at("/metadata/annotations/kubectl.kubernetes.io~1default-container")
            .as_str();
        let chosen = name
            .or(default)
            .unwrap_or(pod.text("/spec/containers/0/name"));
        if name.or(default).is_none() && names.len() > 1 && !is_quiet {
            let (init, main) = names.split_at(pod.spec().init_containers().len());
            let all = main
                .iter()
                .map(|it| (*it).to_owned())
                .chain(init.iter().map(|it| format!("{it} (init)")));
            self.warn(format!(
                "Defaulted container \"{chosen}\" out of: {}",
                Vec::from_iter(all).join(", ")
            ));
        }
        let invalid = || {
            Error::server(
                "BadRequest",
                format!("container {chosen} is not valid for pod {}", pod.key.name),
            )
        };
        let index = names
            .iter()
            .position(|it| *it == chosen)
            .ok_or_else(invalid)?;
        let unassigned = || {
            Error::server(
                "BadRequest",
                format!("pod {} does not have a host assigned", pod.key.name),
            )
        };
        let id = PodId::from_index(self.cluster.id(pod).ok_or_else(unassigned)?);
        let world = self.cluster.world();
        let node = world
            .pod(id)
            .and_then(|it| it.node_id())
            .ok_or_else(unassigned)?;
        if !world
            .node(node)
            .is_some_and(|it| it.is_reachable() && it.removed_at.is_none())
        {
            let address = crate::runtime::node_address(node.index());
            return Err(Error::Failed(format!(
                "Error from server: error dialing backend: dial tcp {address}:10250: i/o timeout"
            )));
        }
        Ok((Place::Container(id, index), chosen.into()))
    }

    /// Finds a running container, and says once if its command is not simulated.
    fn enter(&mut self, operand: &str, name: Option<&str>, is_quiet: bool) -> Result<Place> {
        let pod = self.find_pod(operand)?;
        if let phase @ ("Succeeded" | "Failed") = pod.phase() {
            return Err(Error::client(format!(
                "cannot exec into a container in a completed pod; current phase is {phase}"
            )));
        }
        let (place, name) = self.find_container(&pod, name, is_quiet)?;
        let runtime = &self.cluster.runtime;
        let main = runtime
            .container(place)
            .and_then(|it| runtime.process(it.process()?));
        main.ok_or_else(|| {
            Error::client(format!(
                "Internal error occurred: unable to upgrade connection: container not found \
                 (\"{name}\")"
            ))
        })?;
        self.cluster.touch();
        Ok(place)
    }

    pub(super) fn exec(&mut self, args: &Exec) -> Result {
        if !self.call.arguments.iter().any(|it| it == "--") {
            self.note(&localized!(
                "現在の kubectl では、コマンドの前に -- が必要だ。",
                "Current versions of kubectl need -- before the command."
            ));
        }
        let place = self.enter(&args.pod, args.container.as_deref(), args.streams.quiet)?;
        let connection = Connection {
            sends_input: args.streams.stdin,
            lacks_tty: !args.streams.tty,
            ..Connection::default()
        };
        self.connect(place, &args.words, connection)
    }

    /// Returns at once, as if the command went on in another terminal.
    pub(super) fn port_forward(&mut self, operand: &str, ports: &str) -> Result {
        let (local, remote) = ports.split_once(':').unwrap_or((ports, ports));
        let (Ok(local @ 1..), Ok(remote), Place::Workstation) =
            (local.parse::<u16>(), remote.parse::<u16>(), self.place)
        else {
            return Err(Error::not_simulated(format!(
                "kubectl port-forward {ports}"
            )));
        };
        let (pod, mut remote) = (self.find_pod(operand)?, u64::from(remote));
        if let Some((kind, name)) = operand.split_once('/')
            && Kind::parse(kind)? == Kind::SERVICE
        {
            let service = self.cluster.get(&pod.key.sibling(Kind::SERVICE, name))?;
            let entry = service
                .service_ports()
                .iter()
                .find(|it| it["port"] == remote);
            let missing = || {
                Error::client(format!(
                    "Service {name} does not have a service port {remote}"
                ))
            };
            remote = target_port(entry.ok_or_else(missing)?, &pod);
        }
        let phase = pod.phase();
        let Some(id) = self.cluster.id(&pod).filter(|_| phase == "Running") else {
            return Err(Error::client(format!(
                "unable to forward port because pod is not running. Current status={phase}"
            )));
        };
        self.cluster.touch();
        self.cluster
            .runtime
            .forwarded_ports
            .insert(local.into(), (PodId::from_index(id), remote));
        self.print(format!("Forwarding from 127.0.0.1:{local} -> {remote}"));
        self.note(&localized!(
            "転送は別のターミナルで続いているものとする。curl やデータベースのクライアントで localhost:{local} に接続できる。",
            "This goes on as if in another terminal. Connect to localhost:{local} with curl or a database client."
        ));
        Ok(())
    }

    pub(super) fn logs(&mut self, args: &Logs) -> Result {
        // What has been printed of each log.
        let mut offsets = self
            .call
            .recall::<Vec<(Place, u64)>>()
            .map_or_else(|| self.print_logs(args), Ok)?;
        for (place, offset) in offsets.iter_mut().filter(|_| !args.previous) {
            let text;
            (text, *offset) = self
                .cluster
                .runtime
                .container(*place)
                .map(|it| it.log.since(*offset))
                .unwrap_or_default();
            self.call.write(STDOUT, text);
        }
        if args.follow
            && !args.previous
            && offsets.iter().any(|it| {
                self.cluster
                    .runtime
                    .container(it.0)
                    .is_some_and(|it| it.process().is_some())
            })
        {
            self.call.remember(offsets);
            return Err(Error::Wait(Wait::Poll(to_unix(self.cluster.now()) + 1000)));
        }
        Ok(())
    }

    /// Returns the containers, each with the length of its log.
    fn print_logs(&mut self, args: &Logs) -> Result<Vec<(Place, u64)>> {
        let pods = match &args.pod {
            Some(operand) => vec![self.find_pod(operand)?],
            None => self.select(&Targets {
                operands: vec!["pods".into()],
                selector: args.selector.clone(),
                ..Targets::default()
            })?,
        };
        if pods.is_empty() {
            self.warn_empty("resources", true);
        }
        let tail = args
            .tail
            .unwrap_or(if args.pod.is_none() { 10 } else { -1 });
        let mut offsets = Vec::new();
        for pod in pods.iter().filter(|it| it.node_name().is_some()) {
            let all = pod
                .spec()
                .all_containers()
                .map(|it| it["name"].as_str())
                .filter(|_| args.all_containers);
            for name in all.chain(
                (!args.all_containers)
                    .then_some(args.container.as_deref().or(args.container_name.as_deref())),
            ) {
                let (place, name) = self.find_container(pod, name, false)?;
                let subject = format!("container \"{name}\" in pod \"{}\"", pod.key.name);
                let container = self
                    .cluster
                    .runtime
                    .container(place)
                    .filter(|it| it.has_started())
                    .ok_or_else(|| {
                        let mut statuses = pod
                            .init_container_statuses()
                            .iter()
                            .chain(pod.container_statuses());
                        let status = statuses.find(|it| it["name"] == name);
                        let state = match status.map(|it| &it["state"]) {
                            Some(state) if state["terminated"].is_object() => {
                                "is terminated".into()
                            }
                            state => format!(
                                "is waiting to start: {}",
                                state.map_or("", |it| it.text("/waiting/reason"))
                            ),
                        };
                        Error::server("BadRequest", format!("{subject} {state}"))
                    })?;
                let log = if args.previous {
                    container.previous_log()
                } else {
                    Some(&container.log)
                };
                let (text, end) = log
                    .ok_or_else(|| {
                        Error::server(
                            "BadRequest",
                            format!("previous terminated {subject} not found"),
                        )
                    })?
                    .since(0);
                let lines = Vec::from_iter(text.split_inclusive('\n'));
                self.call.write(
                    STDOUT,
                    lines[lines.len().saturating_sub(tail as usize)..].concat(),
                );
                offsets.push((place, end));
            }
        }
        Ok(offsets)
    }

    pub(super) fn copy(&mut self, source: &str, target: &str, container: Option<&str>) -> Result {
        if source.contains(':') == target.contains(':') {
            let missing = if source.contains(':') {
                "local"
            } else {
                "remote"
            };
            return Err(Error::client(format!(
                "one of src or dest must be a {missing} file specification"
            )));
        }
        let mut open = |operand: &'_ str| {
            let Some((pod, path)) = operand.split_once(':') else {
                return Ok::<_, Error>((
                    self.place,
                    self.call.environment.clone(),
                    operand.to_owned(),
                ));
            };
            let (namespace, name) = pod.split_once('/').unzip();
            self.namespace = namespace.map(Into::into).or(self.namespace.take());
            let place = self.enter(name.unwrap_or(pod), container, false)?;
            Ok((place, self.cluster.runtime.environment(place), path.into()))
        };
        let ((from, reader, source), (to, writer, target)) = (open(source)?, open(target)?);
        let entries = self
            .cluster
            .with_files(from, &reader, |files| read_tree(files, &source))?;
        for (rest, _) in entries
            .iter()
            .filter(|it| matches!(it.1.content, Content::Symlink(_)))
        {
            self.warn(format!("warning: skipping symlink: \"{target}{rest}\""));
        }
        let is_upload = from == self.place;
        self.cluster.with_files(to, &writer, |files| {
            // A directory from a pod is copied onto the target, and anything else into it.
            let is_into =
                files.is_directory(&target) && (is_upload || !entries[0].1.is_directory());
            let name = source
                .trim_end_matches('/')
                .rsplit('/')
                .next()
                .filter(|_| is_into)
                .unwrap_or_default();
            if is_upload && let Some((parent, _)) = target.trim_end_matches('/').rsplit_once('/') {
                files
                    .stat(&format!("{parent}/"))
                    .map_err(|errno| copy_error(parent, errno))?;
            }
            entries.iter().try_for_each(|(rest, inode)| {
                let path = format!("{target}/{name}/{rest}")
                    .trim_end_matches('/')
                    .to_owned();
                match &inode.content {
                    Content::File(data) => files.write(&path, data),
                    Content::Directory(_) => files.create_directories(&path),
                    _ => Ok(()),
                }
                .map_err(|errno| copy_error(&path, errno))
            })
        })
    }
}

/// Returns what is below `root`, without that prefix.
fn read_tree(files: &Files<'_>, root: &str) -> Result<Vec<(String, Inode)>> {
    let load = |entry: Entry| match files.load(&entry) {
        Ok(inode) => Ok((entry.path[root.trim_end_matches('/').len()..].into(), inode)),
        Err(errno) => Err(copy_error(&entry.path, errno)),
    };
    files.walk(root).into_iter().map(load).collect()
}

fn copy_error(path: &str, errno: Errno) -> Error {
    Error::Failed(format!("tar: {path}: {errno}"))
}
