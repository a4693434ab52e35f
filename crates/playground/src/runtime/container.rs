//! A container: its state, its log, and what its image and its spec make it start with.

use super::images::{Account, Base, Image};
use super::kubelet::{Observation, Probes};
use super::mounts::Binding;
use super::{NODE_RESOURCES, ProcessId, to_unix};
use crate::json::{JsonExt, plain};
use crate::limits;
use crate::objects::values::milli_value;
use crate::objects::{PodExt, PodSpecExt, ResourceExt, ServiceExt, pod};
use crate::store::{Kind, Object, Store};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_databases::Server;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;
use tsunagu_shell::{Content, Data, Disk, Environment, Inode, Mount, User};

/// The logs of nginx, which lead to the standard output unless a volume covers them.
pub(super) const NGINX_LOGS: [&str; 2] = ["/var/log/nginx/access.log", "/var/log/nginx/error.log"];
/// The exit code after SIGKILL.
pub(crate) const KILLED: u8 = 137;
/// The exit code of a container that the runtime could not start.
pub(super) const START_ERROR: u8 = 128;
/// The configuration of nginx, which is there to be looked at or covered, and is never read.
pub(super) const NGINX_FILES: [(&str, &str); 2] = [
    (
        "/etc/nginx/nginx.conf",
        "user nginx;\nevents {}\nhttp {\n    include /etc/nginx/conf.d/*.conf;\n}\n",
    ),
    (
        "/etc/nginx/conf.d/default.conf",
        "server {\n    listen 80;\n    root /usr/share/nginx/html;\n}\n",
    ),
];
pub(super) const TOKEN: &str = "a-simulated-token";
pub(super) const DOCUMENT_ROOT: &str = "/usr/share/nginx/html";

#[derive(Clone, Default)]
pub(crate) struct Container {
    pub(super) state: State,
    pub(super) last_exit: Option<Exit>,
    pub(super) restarts: u32,
    /// The failures in a row, which set the delay of the next restart.
    pub(super) failures: u32,
    /// What the `containerID` of its last start follows from.
    pub(super) seed: u64,
    /// Why the runtime could not start it the last time.
    pub(super) start_error: Option<String>,
    /// The image with which it last started, and what is known of that.
    pub(super) image: String,
    pub(super) image_facts: Rc<Image>,
    pub(super) command: Vec<String>,
    /// Its own filesystem when it last started.
    pub(super) initial_disk: Option<Disk>,
    /// Without those that propagate from its node.
    pub(super) mounts: Vec<Mount>,
    pub(super) bindings: Vec<Binding>,
    pub(super) environment: Environment,
    /// Whether nginx is listening.
    pub(super) runs_nginx: bool,
    /// The database that is running.
    pub(super) server: Option<Rc<Server>>,
    pub(super) probes: Probes,
    pub(super) observation: Option<Rc<Observation>>,
    /// When it is killed, if it has been asked to stop for a restart.
    pub(super) kill_at: Option<Millis>,
    /// The process of its `postStart` hook, and later of its `preStop` hook.
    pub(super) hook: Option<ProcessId>,
    /// Whether its `postStart` hook has yet to finish.
    pub(super) is_starting: bool,
    pub(crate) log: Log,
    pub(super) previous_log: Option<Log>,
}

#[derive(Clone, Default)]
pub(super) enum State {
    #[default]
    New,
    /// It cannot start, or not before the time `until`.
    Waiting {
        reason: &'static str,
        message: String,
        until: Millis,
    },
    Running {
        since: Millis,
        process: ProcessId,
    },
    Terminated(Exit),
}

#[derive(Clone, Copy)]
pub(super) struct Exit {
    pub(super) code: u8,
    pub(super) started_at: Millis,
    pub(super) finished_at: Millis,
}

/// The end of what a container has printed.
#[derive(Clone, Default)]
pub(crate) struct Log {
    data: Data,
    /// The number of bytes that were rotated away.
    dropped: u64,
}

impl Log {
    pub(super) fn push(&mut self, text: &str) {
        self.data.push(text.as_bytes());
        if self.data.len() > 2 * limits::LOG_BYTES {
            let count = self.data.len() - limits::LOG_BYTES;
            self.data = self.data.slice(count, u64::MAX);
            self.dropped += count;
        }
    }

    /// Returns the text from a byte offset on, and the offset of its end.
    pub(crate) fn since(&self, offset: u64) -> (String, u64) {
        let text = self
            .data
            .slice(offset.saturating_sub(self.dropped), u64::MAX)
            .text();
        (text.unwrap_or_default(), self.dropped + self.data.len())
    }
}

impl Exit {
    fn to_json(self, start_error: Option<&str>) -> Value {
        let message = start_error.filter(|_| self.code == START_ERROR);
        let reason = match self.code {
            _ if message.is_some() => "StartError",
            0 => "Completed",
            255 => "Unknown",
            _ => "Error",
        };
        json!({
            "terminated": {
                "exitCode": self.code,
                "message": message,
                "reason": reason,
                "startedAt": timestamp(self.started_at),
                "finishedAt": timestamp(self.finished_at),
            },
        })
    }
}

impl Container {
    /// Returns the process of its command, while it runs.
    pub(crate) fn process(&self) -> Option<ProcessId> {
        match self.state {
            State::Running { process, .. } => Some(process),
            _ => None,
        }
    }

    pub(super) fn is_running(&self) -> bool {
        self.process().is_some() && !self.is_starting
    }

    fn is_ready(&self) -> bool {
        self.is_running() && self.probes.is_ready()
    }

    /// Returns its exit code, unless it is running or will run.
    pub(crate) fn exit_code(&self) -> Option<u8> {
        match self.state {
            State::Terminated(exit) => Some(exit.code),
            _ => None,
        }
    }

    /// Returns the code of its last exit, even if it has been restarted since.
    pub(crate) fn last_exit_code(&self) -> Option<u8> {
        self.exit_code().or(self.last_exit.map(|it| it.code))
    }

    /// Returns the log of the last run that has ended with a restart.
    pub(crate) fn previous_log(&self) -> Option<&Log> {
        if matches!(self.state, State::Waiting { .. }) {
            Some(&self.log)
        } else {
            self.previous_log.as_ref()
        }
    }

    pub(crate) fn has_started(&self) -> bool {
        !self.command.is_empty()
    }

    /// Returns its `ContainerStatus`. `pending` is the reason why a new container waits.
    pub(super) fn status(&self, spec: &Value, is_init: bool, pending: &str) -> Value {
        let terminated = |exit: Exit| exit.to_json(self.start_error.as_deref());
        let state = match &self.state {
            State::New => json!({"waiting": {"reason": pending}}),
            State::Waiting {
                reason, message, ..
            } => json!({"waiting": {"reason": reason, "message": message}}),
            State::Running { .. } if self.is_starting => json!({"waiting": {"reason": pending}}),
            State::Running { since, .. } => json!({"running": {"startedAt": timestamp(*since)}}),
            State::Terminated(exit) => terminated(*exit),
        };
        let has_to_finish = is_init && spec["restartPolicy"] != "Always";
        let mut generator = fastrand::Rng::with_seed(self.seed);
        let id = String::from_iter((0..4).map(|_| format!("{:016x}", generator.u64(..))));
        json!({
            "containerID": self.has_started().then(|| format!("containerd://{id}")),
            "image": spec["image"],
            "lastState": self.last_exit.map_or(json!({}), terminated),
            "name": spec["name"],
            "ready": if has_to_finish { self.exit_code() == Some(0) } else { self.is_ready() },
            "restartCount": self.restarts,
            "started": self.is_running() && self.probes.has_started(),
            "state": state,
        })
    }
}

fn hostname(pod: &Object) -> &str {
    let field = if pod.spec().uses_host_network() {
        pod::NODE_NAME
    } else {
        pod::HOSTNAME
    };
    pod.at(field).as_str().unwrap_or(&pod.key.name)
}

/// Returns the root file system of a container.
pub(super) fn file_system(pod: &Object, image: &Image, address: &str, now: Millis) -> Disk {
    let name = hostname(pod);
    let now = to_unix(now);
    let mut disk = Disk::linux(name, now);
    (disk.device, disk.format) = ("overlay".into(), "overlay");
    let domain = pod
        .subdomain()
        .map(|it| format!("{name}.{it}.{}.svc.cluster.local\t", pod.key.namespace));
    let hosts = format!(
        "127.0.0.1\tlocalhost\n{address}\t{}{name}\n",
        domain.unwrap_or_default()
    );
    let namespace = &pod.key.namespace;
    let resolver = format!(
        "search {namespace}.svc.cluster.local svc.cluster.local cluster.local\n\
         nameserver 10.96.0.10\n"
    );
    let mut files = vec![("/etc/hosts", &*hosts), ("/etc/resolv.conf", &resolver)];
    let accounts = image
        .account
        .as_ref()
        .map(|Account { name, id, home, .. }| {
            let text = |path| {
                disk.get(path)
                    .and_then(|it| it.data()?.text().ok())
                    .unwrap_or_default()
            };
            [
                format!(
                    "{}{name}:x:{id}:{id}::{home}:/bin/sh\n",
                    text("/etc/passwd")
                ),
                format!("{}{name}:x:{id}:\n", text("/etc/group")),
            ]
        });
    if let Some([users, groups]) = &accounts {
        files.extend([("/etc/passwd", &**users), ("/etc/group", groups)]);
    }
    if image.base == Some(Base::Debian) {
        files.push(("/bin/dash", ""));
    }
    let owner = image.account.as_ref().map_or(0, |it| it.id);
    let directory = Inode {
        uid: owner,
        gid: owner,
        ..Inode::directory(0o1777, now)
    };
    let mut others = Vec::from_iter(
        image
            .directories
            .iter()
            .chain(&image.volume)
            .map(|it| (&**it, directory.clone())),
    );
    if pod.at("/spec/automountServiceAccountToken") != false {
        files.extend([
            ("/var/run/secrets/kubernetes.io/serviceaccount/ca.crt", ""),
            (
                "/var/run/secrets/kubernetes.io/serviceaccount/namespace",
                namespace,
            ),
            ("/var/run/secrets/kubernetes.io/serviceaccount/token", TOKEN),
        ]);
    }
    if image.runs("nginx") {
        files.extend(NGINX_FILES);
        files.push((
            "/usr/share/nginx/html/index.html",
            "<h1>Welcome to nginx!</h1>\n",
        ));
        others.extend(
            ["/usr/lib/nginx", "/var/cache/nginx"].map(|it| (it, Inode::directory(0o755, now))),
        );
        others.extend(NGINX_LOGS.map(|it| (it, Inode::new(Content::Device, 0o666, now))));
    }
    let files = files
        .into_iter()
        .map(|(path, text)| (path, Inode::file(text, 0o644, now)));
    for (path, inode) in files.chain(others) {
        disk.install(path, inode).expect("the disk is empty");
    }
    disk
}

/// Returns the command line of a container.
pub(super) fn command(spec: &Value, image: &Image, environment: &Environment) -> Vec<String> {
    let words = |field| {
        spec.items(field)
            .iter()
            .map(|it| expand(it.text(""), environment))
    };
    let mut command = Vec::from_iter(words("/command").chain(words("/args")));
    // As usual for entry points, arguments that start with an option go to the default program.
    if command.first().is_none_or(|it| it.starts_with('-')) {
        command.splice(..0, image.command.iter().cloned());
    }
    command
}

/// Replaces `$(NAME)` with a variable, if it exists, and `$$` with `$`.
pub(super) fn expand(text: &str, environment: &Environment) -> String {
    let (mut expanded, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once('$') {
        let variable = after.strip_prefix('(').and_then(|it| it.split_once(')'));
        let (value, after) = variable
            .and_then(|(name, after)| Some((environment.exported(name)?, after)))
            .unwrap_or(("$", after.strip_prefix('$').unwrap_or(after)));
        expanded += before;
        expanded += if expanded.len() < limits::FILE_BYTES {
            value
        } else {
            ""
        };
        rest = after;
    }
    expanded + rest
}

/// Returns the entries of a ConfigMap or a Secret, or none if it is optional and missing.
pub(super) fn entries(
    store: &Store,
    pod: &Object,
    kind: Kind,
    reference: &Value,
) -> Result<BTreeMap<String, Vec<u8>>, String> {
    let name = reference
        .get("secretName")
        .unwrap_or(&reference["name"])
        .text("");
    let Some(object) = store.get(&pod.key.sibling(kind, name)) else {
        return if reference["optional"] == true {
            Ok(BTreeMap::new())
        } else {
            Err(format!("{} \"{name}\" not found", kind.singular()))
        };
    };
    let mut entries = BTreeMap::new();
    for (field, is_encoded) in [("/data", kind == Kind::SECRET), ("/binaryData", true)] {
        for (key, value) in object.fields(field) {
            let text = value.text("");
            let bytes = if is_encoded {
                STANDARD.decode(text).unwrap_or_default()
            } else {
                text.into()
            };
            entries.insert(key.clone(), bytes);
        }
    }
    Ok(entries)
}

/// Returns a field of the downward API, such as `metadata.labels['app']`.
pub(super) fn field(pod: &Object, path: &str) -> String {
    let (path, key) = path.split_once('[').map_or((path, None), |(path, key)| {
        (path, Some(key.trim_matches(['\'', ']'])))
    });
    let value = pod.at(&format!("/{}", path.replace('.', "/")));
    match key.map_or(value, |key| &value[key]) {
        Value::Object(fields) => {
            Vec::from_iter(fields.iter().map(|(key, value)| format!("{key}={value}"))).join("\n")
        }
        Value::Null => String::new(),
        value => plain(value),
    }
}

/// Returns a request or a limit for the downward API, in units of its divisor and rounded up.
pub(super) fn resource(pod: &Object, default_container: &str, reference: &Value) -> String {
    let name = reference["containerName"]
        .as_str()
        .unwrap_or(default_container);
    let resources = pod
        .spec()
        .all_containers()
        .find(|it| it["name"] == name)
        .map_or(&Value::Null, |it| &it["resources"]);
    let (list, resource) = reference
        .text("/resource")
        .split_once('.')
        .unwrap_or_default();
    let allocatable = NODE_RESOURCES
        .iter()
        .find(|it| it.0 == resource && list == "limits");
    let amount_or_default = milli_value(&resources[list][resource])
        .or(milli_value(&resources["limits"][resource]))
        .or(allocatable.map(|it| it.1 * 1000));
    let divisor = milli_value(&reference["divisor"])
        .filter(|it| *it > 0)
        .unwrap_or(1000);
    amount_or_default.unwrap_or(0).div_ceil(divisor).to_string()
}

/// Exports the addresses of the API server and of the Services in a pod's namespace.
///
/// Source: Kubernetes v1.34 `pkg/kubelet/envvars`.
fn export_services(store: &Store, pod: &Object, environment: &mut Environment) {
    let api = store.get(&Kind::SERVICE.key("default", "kubernetes"));
    let is_linked = |it: &&Object| {
        it.key.namespace == pod.key.namespace && pod.at("/spec/enableServiceLinks") != false
    };
    let ports = (api
        .into_iter()
        .chain(store.list(Kind::SERVICE).filter(is_linked)))
    .filter(|it| !["", "None"].contains(&it.cluster_ip()))
    .flat_map(|it| {
        it.service_ports()
            .iter()
            .enumerate()
            .map(move |port| (it, port))
    });
    for (service, (index, port)) in ports.take(limits::OBJECTS) {
        let mut export = |suffix: &str, value: &str| {
            let name = format!("{}_{suffix}", service.key.name).replace('-', "_");
            environment.export(&name.to_ascii_uppercase(), value);
        };
        let (address, number) = (service.cluster_ip(), plain(&port["port"]));
        let protocol = port.text("/protocol").to_ascii_lowercase();
        let url = format!("{protocol}://{address}:{number}");
        if index == 0 {
            export("SERVICE_HOST", address);
            export("SERVICE_PORT", &number);
            export("PORT", &url);
        }
        if let Some(name) = port["name"].as_str() {
            export(&format!("SERVICE_PORT_{name}"), &number);
        }
        for (suffix, value) in [
            ("", &*url),
            ("_ADDR", address),
            ("_PORT", &number),
            ("_PROTO", &protocol),
        ] {
            export(&format!("PORT_{number}_{protocol}{suffix}"), value);
        }
    }
}

/// Returns the user, the directory and the variables of a container, or why it cannot start.
pub(super) fn environment(
    store: &Store,
    pod: &Object,
    spec: &Value,
    image: &Image,
) -> Result<Environment, String> {
    let context = |field: &str| {
        spec["securityContext"]
            .get(field)
            .unwrap_or(&pod.spec().security_context()[field])
    };
    let id = |value: &Value| value.as_u64().and_then(|it| u32::try_from(it).ok());
    let groups = [context("fsGroup")]
        .into_iter()
        .chain(context("supplementalGroups").items(""));
    let mut environment = Environment::default();
    let (uid, gid) = image.user;
    let chosen = id(context("runAsUser")).unwrap_or(uid);
    let account = image.account.as_ref().filter(|it| it.id == chosen);
    environment.user = User {
        uid: chosen,
        gid: id(context("runAsGroup")).unwrap_or(if chosen == uid {
            gid
        } else {
            account.map_or(0, |it| it.id)
        }),
        groups: groups.filter_map(id).collect(),
    };
    if environment.user.uid == 0 && context("runAsNonRoot") == true {
        return Err("container has runAsNonRoot and image will run as root".into());
    }
    let directory = spec["workingDir"].as_str().unwrap_or(&image.working_dir);
    environment.enter(&format!("/{}", directory.trim_matches('/')));
    for (name, value) in &image.env {
        environment.export(name, value);
    }
    environment.export(
        "HOME",
        if environment.user.uid == 0 {
            "/root"
        } else {
            "/"
        },
    );
    environment.export("HOSTNAME", hostname(pod));
    export_services(store, pod, &mut environment);
    for source in spec.items("/envFrom") {
        let (kind, reference) = source
            .get("secretRef")
            .map_or((Kind::CONFIG_MAP, &source["configMapRef"]), |it| {
                (Kind::SECRET, it)
            });
        for (name, value) in entries(store, pod, kind, reference)? {
            environment.export(
                &format!("{}{name}", source.text("/prefix")),
                &String::from_utf8_lossy(&value),
            );
        }
    }
    for variable in spec.items("/env") {
        let value = match variable.fields("/valueFrom").next() {
            None => expand(variable.text("/value"), &environment),
            Some((source, reference)) if source == "fieldRef" => {
                field(pod, reference.text("/fieldPath"))
            }
            Some((source, reference)) if source == "resourceFieldRef" => {
                resource(pod, spec.text("/name"), reference)
            }
            Some((source, reference)) => {
                let kind = if source == "secretKeyRef" {
                    Kind::SECRET
                } else {
                    Kind::CONFIG_MAP
                };
                let key = reference.text("/key");
                match entries(store, pod, kind, reference)?.get(key) {
                    Some(value) => String::from_utf8_lossy(value).into(),
                    None if reference["optional"] == true => continue,
                    None => {
                        return Err(format!(
                            "couldn't find key {key} in {} {}/{}",
                            kind.name(),
                            pod.key.namespace,
                            reference.text("/name")
                        ));
                    }
                }
            }
        };
        environment.export(variable.text("/name"), &value);
    }
    Ok(environment)
}
