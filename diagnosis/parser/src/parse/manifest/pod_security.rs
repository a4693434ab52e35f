//! Evaluates a pod against the Pod Security Standards.
//!
//! Source: `k8s.io/pod-security-admission`, `policy/check_*.go`. Ephemeral containers are ignored,
//! because a new pod has none.

use super::allowlist::any_at;
use super::constraints::containers;
use crate::observed::SecurityViolation;
use crate::syntax::tree::{Value, YamlNode};

/// A dotted path in the pod spec or in a container, and the values that it may have if it is set.
type Control = (&'static str, &'static str);

const PROFILES: &str = "RuntimeDefault Localhost";

const BASELINE: &[Control] = &[
    ("hostNetwork", "false"),
    ("hostPID", "false"),
    ("hostIPC", "false"),
    ("volumes.hostPath", ""),
    ("ports.hostPort", "0"),
    ("securityContext.privileged", "false"),
    ("securityContext.windowsOptions.hostProcess", "false"),
    ("securityContext.appArmorProfile.type", PROFILES),
    ("securityContext.seccompProfile.type", PROFILES),
    ("securityContext.seLinuxOptions.user", ""),
    ("securityContext.seLinuxOptions.role", ""),
    (
        "securityContext.capabilities.add",
        "AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID \
         SETPCAP SETUID SYS_CHROOT",
    ),
];

/// The baseline controls that differ between versions, with the values that all versions allow.
const VERSIONED: &[Control] = &[
    ("securityContext.procMount", "Default"),
    (
        "securityContext.seLinuxOptions.type",
        "container_t container_init_t container_kvm_t",
    ),
    (
        "securityContext.sysctls.name",
        "kernel.shm_rmid_forced net.ipv4.ip_local_port_range net.ipv4.tcp_syncookies \
         net.ipv4.ping_group_range net.ipv4.ip_unprivileged_port_start",
    ),
    ("livenessProbe.httpGet.host", ""),
    ("livenessProbe.tcpSocket.host", ""),
    ("readinessProbe.httpGet.host", ""),
    ("readinessProbe.tcpSocket.host", ""),
    ("startupProbe.httpGet.host", ""),
    ("startupProbe.tcpSocket.host", ""),
    ("lifecycle.postStart.httpGet.host", ""),
    ("lifecycle.postStart.tcpSocket.host", ""),
    ("lifecycle.preStop.httpGet.host", ""),
    ("lifecycle.preStop.tcpSocket.host", ""),
];

const RESTRICTED: &[Control] = &[
    ("securityContext.capabilities.add", "NET_BIND_SERVICE"),
    ("securityContext.runAsNonRoot", "true"),
];

/// The fields that `restricted` requires in every container, with their values, and whether a
/// container inherits the field from the pod.
const REQUIRED: &[(Control, bool)] = &[
    (("securityContext.allowPrivilegeEscalation", "false"), false),
    (("securityContext.capabilities.drop", "ALL"), false),
    (("securityContext.runAsNonRoot", "true"), true),
    (("securityContext.seccompProfile.type", PROFILES), true),
];

/// The keys that `restricted` allows in a volume.
const VOLUME_KEYS: &str = "name configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret";

/// Returns a violation of `baseline` and one of `restricted`, preferring certain ones.
pub(super) fn violations(
    pod: &YamlNode<'_>,
    spec: &YamlNode<'_>,
) -> [Option<SecurityViolation>; 2] {
    let violation = |is_certain| move |field| SecurityViolation { field, is_certain };
    let certain = find_forbidden(spec, BASELINE).or_else(|| app_armor_annotation(pod));
    if let Some(found) = certain.map(violation(true)) {
        return [Some(found); 2];
    }
    let versioned = find_forbidden(spec, VERSIONED).map(violation(false));
    // Some controls are waived for Windows and, since v1.35, for user namespaces.
    let is_relaxed = spec.text_at(&["os", "name"]) == Some("windows")
        || spec.bool_at(&["hostUsers"]) == Some(false);
    let restricted = find_restricted(spec).map(violation(!is_relaxed));
    [versioned, restricted.or(versioned)]
}

/// Returns the path of a field that has a value that its control does not allow.
fn find_forbidden(spec: &YamlNode<'_>, controls: &[Control]) -> Option<&'static str> {
    let found = controls.iter().find(|(path, allowed)| {
        let is_forbidden = |value: &YamlNode<'_>| match value.text() {
            Some(text) => !is_one_of(allowed, text),
            None => matches!(value.value, Value::Map(_)),
        };
        containers(spec)
            .chain([spec])
            .any(|node| any_at(node, path, &is_forbidden))
    });
    Some(found?.0)
}

/// Returns the path of a field that violates a control that `restricted` adds to `baseline`.
fn find_restricted(spec: &YamlNode<'_>) -> Option<&'static str> {
    const USER: &str = "securityContext.runAsUser";
    let missing = REQUIRED.iter().find(|((path, values), is_inherited)| {
        let is_valid =
            |value: &YamlNode<'_>| value.text().is_some_and(|text| is_one_of(values, text));
        let is_set = |node| any_at(node, path, &is_valid);
        !((*is_inherited && is_set(spec)) || containers(spec).all(is_set))
    });
    let is_root = |node| any_at(node, USER, &|user| user.text() == Some("0"));
    let mut volume_keys = spec.list_at(&["volumes"]).iter().flat_map(YamlNode::pairs);
    missing
        .map(|((path, _), _)| *path)
        .or_else(|| find_forbidden(spec, RESTRICTED))
        .or_else(|| containers(spec).chain([spec]).any(is_root).then_some(USER))
        .or_else(|| {
            volume_keys
                .any(|(key, _)| !is_one_of(VOLUME_KEYS, key))
                .then_some("volumes")
        })
}

/// Returns the prefix of the AppArmor annotations if one of them sets a forbidden profile.
fn app_armor_annotation(pod: &YamlNode<'_>) -> Option<&'static str> {
    const PREFIX: &str = "container.apparmor.security.beta.kubernetes.io";
    let annotations = pod.at(&["metadata", "annotations"])?.pairs().iter();
    annotations
        .filter(|(key, _)| key.starts_with(PREFIX))
        .filter_map(|(_, profile)| profile.text())
        .any(|profile| profile != "runtime/default" && !profile.starts_with("localhost/"))
        .then_some(PREFIX)
}

fn is_one_of(words: &str, text: &str) -> bool {
    words.split_ascii_whitespace().any(|word| word == text)
}
