//! The user, the directory, the variables and the command line with which a container starts.
//!
//! Source: Kubernetes v1.34 `makeEnvironmentVariables` in `pkg/kubelet/kubelet_pods.go`, and
//! `pkg/kubelet/envvars`.

use super::ConfigError;
use super::references::{MissingObject, container_resource, entries, pod_field};
use crate::json::{JsonExt, plain};
use crate::limits;
use crate::objects::{PodExt, PodSpecExt, ResourceExt, ServiceExt};
use crate::runtime::HOME;
use crate::runtime::images::Image;
use crate::store::{Kind, Object, Store};
use serde_json::Value;
use tsunagu_shell::{Environment, User};

impl From<MissingObject> for ConfigError {
    fn from(missing: MissingObject) -> ConfigError {
        ConfigError(missing.to_string())
    }
}

/// Returns the environment of the container `spec`. A later variable replaces an earlier one, so
/// `env` wins over `envFrom`, which wins over the Services and the image.
///
/// Fails if the container must not run as root but would, or refers to something that is missing.
pub(in crate::runtime) fn environment(
    store: &Store,
    pod: &Object,
    spec: &Value,
    image: &Image,
) -> Result<Environment, ConfigError> {
    let mut environment = Environment::default();
    environment.user = user(pod, spec, image)?;
    let directory = spec["workingDir"].as_str().unwrap_or(&image.working_dir);
    environment.enter(&format!("/{}", directory.trim_matches('/')));

    for (name, value) in &image.env {
        environment.export(name, value);
    }
    let home = if environment.user.uid == 0 { HOME } else { "/" };
    environment.export("HOME", home);
    environment.export("HOSTNAME", hostname(pod));
    export_services(store, pod, &mut environment);
    for source in spec.items("/envFrom") {
        export_entries(store, pod, source, &mut environment)?;
    }
    for variable in spec.items("/env") {
        let value = match variable.fields("/valueFrom").next() {
            Some((kind, reference)) => resolve(store, pod, spec, kind, reference)?,
            None => Some(expand(variable.text("/value"), &environment)),
        };
        if let Some(value) = value {
            environment.export(variable.text("/name"), &value);
        }
    }
    Ok(environment)
}

/// Returns the command line of a container, which is never empty.
pub(in crate::runtime) fn command(
    spec: &Value,
    image: &Image,
    environment: &Environment,
) -> Vec<String> {
    let words = spec.items("/command").iter().chain(spec.items("/args"));
    let mut command: Vec<String> = words
        .map(|word| expand(word.text(""), environment))
        .collect();
    // As usual for entry points, arguments that start with an option go to the default program.
    if command.first().is_none_or(|word| word.starts_with('-')) {
        command.splice(..0, image.command.iter().cloned());
    }
    command
}

/// Replaces `$(NAME)` with a variable, if that exists, and `$$` with `$`.
pub(in crate::runtime) fn expand(text: &str, environment: &Environment) -> String {
    let mut expanded = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('$') {
        let (value, after) = after
            .strip_prefix('(')
            .and_then(|reference| reference.split_once(')'))
            .and_then(|(name, after)| Some((environment.exported(name)?, after)))
            .unwrap_or(("$", after.strip_prefix('$').unwrap_or(after)));
        expanded += before;
        // Each variable could otherwise double the length of the one before it.
        if expanded.len() < limits::FILE_BYTES {
            expanded += value;
        }
        rest = after;
    }
    expanded + rest
}

pub(super) fn hostname(pod: &Object) -> &str {
    let name = if pod.spec().uses_host_network() {
        pod.node_name()
    } else {
        pod.hostname()
    };
    name.unwrap_or(&pod.key.name)
}

/// Returns who a container runs as. Its own settings win over its pod's, and those over the image's.
fn user(pod: &Object, spec: &Value, image: &Image) -> Result<User, ConfigError> {
    let setting = |field: &str| {
        let own = spec["securityContext"].get(field);
        own.unwrap_or(&pod.spec().security_context()[field])
    };
    let id = |value: &Value| value.as_u64().and_then(|id| u32::try_from(id).ok());

    let (image_uid, image_gid) = image.user;
    let chosen_uid = id(setting("runAsUser"));
    let uid = chosen_uid.unwrap_or(image_uid);
    if uid == 0 && setting("runAsNonRoot") == true {
        let reason = match chosen_uid {
            Some(_) => "container's runAsUser breaks non-root policy",
            None => "container has runAsNonRoot and image will run as root",
        };
        let (key, uid, container) = (&pod.key, pod.uid(), spec.text("/name"));
        return Err(ConfigError(format!(
            "{reason} (pod: \"{}_{}({uid})\", container: {container})",
            key.name, key.namespace
        )));
    }

    // A user without an entry in `/etc/passwd` is in the group of root.
    let own_group = match &image.account {
        _ if uid == image_uid => image_gid,
        Some(account) if account.id == uid => account.id,
        _ => 0,
    };
    let groups = [setting("fsGroup")]
        .into_iter()
        .chain(setting("supplementalGroups").items(""));
    Ok(User {
        uid,
        gid: id(setting("runAsGroup")).unwrap_or(own_group),
        groups: groups.filter_map(id).collect(),
    })
}

/// Exports the addresses of the API server and of the Services in a pod's namespace.
fn export_services(store: &Store, pod: &Object, environment: &mut Environment) {
    let api_server = store.get(&Kind::SERVICE.key("default", "kubernetes"));
    let has_links = pod.at("/spec/enableServiceLinks") != false;
    let linked = store.list_in(Kind::SERVICE, &pod.key.namespace);
    let ports = api_server
        .into_iter()
        .chain(linked.filter(|_| has_links))
        .filter(|service| !["", "None"].contains(&service.cluster_ip()))
        .flat_map(|service| (0..service.service_ports().len()).map(move |index| (service, index)));
    for (service, index) in ports.take(limits::OBJECTS) {
        export_port(service, index, environment);
    }
}

/// Exports the variables for one port of a Service. The first also stands for the whole Service.
fn export_port(service: &Object, index: usize, environment: &mut Environment) {
    let mut export = |suffix: &str, value: &str| {
        let name = format!("{}_{suffix}", service.key.name).replace('-', "_");
        environment.export(&name.to_ascii_uppercase(), value);
    };
    let port = &service.service_ports()[index];
    let address = service.cluster_ip();
    let number = plain(&port["port"]);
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
    // These imitate the links of Docker.
    let link = format!("PORT_{number}_{protocol}");
    export(&link, &url);
    export(&format!("{link}_ADDR"), address);
    export(&format!("{link}_PORT"), &number);
    export(&format!("{link}_PROTO"), &protocol);
}

/// Exports all entries of one item of `envFrom`.
fn export_entries(
    store: &Store,
    pod: &Object,
    source: &Value,
    environment: &mut Environment,
) -> Result<(), MissingObject> {
    let (kind, reference) = match source.get("secretRef") {
        Some(reference) => (Kind::SECRET, reference),
        None => (Kind::CONFIG_MAP, &source["configMapRef"]),
    };
    let prefix = source.text("/prefix");
    for (name, value) in entries(store, pod, kind, reference)? {
        environment.export(&format!("{prefix}{name}"), &String::from_utf8_lossy(&value));
    }
    Ok(())
}

/// Returns the value of a `valueFrom` of one `kind`, or `None` if it is optional and missing.
fn resolve(
    store: &Store,
    pod: &Object,
    spec: &Value,
    kind: &str,
    reference: &Value,
) -> Result<Option<String>, ConfigError> {
    let kind = match kind {
        "fieldRef" => return Ok(Some(pod_field(pod, reference))),
        "resourceFieldRef" => {
            return Ok(Some(container_resource(pod, spec.text("/name"), reference)));
        }
        "secretKeyRef" => Kind::SECRET,
        _ => Kind::CONFIG_MAP,
    };
    let key = reference.text("/key");
    match entries(store, pod, kind, reference)?.get(key) {
        Some(value) => Ok(Some(String::from_utf8_lossy(value).into())),
        None if reference["optional"] == true => Ok(None),
        None => Err(ConfigError(format!(
            "couldn't find key {key} in {} {}/{}",
            kind.name(),
            pod.key.namespace,
            reference.text("/name")
        ))),
    }
}
