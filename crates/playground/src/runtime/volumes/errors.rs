//! The errors for mounts that would fail on a real node, with the messages of the real programs.
//!
//! Source: Kubernetes v1.34 `pkg/volume/util/operationexecutor`, `k8s.io/mount-utils` and
//! `mount.nfs`.

use crate::json::JsonExt;
use crate::objects::volume::mount_options;
use crate::store::{Key, Kind, Store};
use crate::typos::real_names;
use serde_json::Value;
use std::collections::BTreeMap;
use std::net::IpAddr;

/// A volume that the kubelet cannot mount.
pub(super) struct FailedMount {
    /// The name of the volume, or of its PV once that is known.
    pub(super) volume: String,
    pub(super) error: MountError,
}

/// The step at which a mount has failed, with the reason in the words of the plugin.
pub(super) enum MountError {
    /// Finding the PV of its PVC.
    ProcessClaim(String),
    /// Preparing the plugin, which for a `local` PV looks at the path.
    NewMounter(String),
    /// Calling `NodeStageVolume`.
    CsiStage(String),
    /// Calling `NodePublishVolume`.
    CsiPublish(String),
    /// Putting its files into the directory of the pod.
    SetUp(String),
}

/// Returns the messages of the `FailedMount` events of a pod. Each volume has its own, except that
/// the PVCs that the kubelet cannot use share one.
pub(super) fn messages(failures: Vec<FailedMount>) -> Vec<String> {
    const RPC: &str = "rpc error: code = Internal desc = ";
    let (mut messages, mut claims) = (Vec::new(), BTreeMap::new());
    for FailedMount { volume, error } in failures {
        let (operation, prefix, reason) = match error {
            MountError::ProcessClaim(reason) => {
                claims.insert(volume, reason);
                continue;
            }
            MountError::NewMounter(reason) => ("NewMounter initialization", "", reason),
            MountError::CsiStage(reason) => ("MountDevice", RPC, reason),
            MountError::CsiPublish(reason) => ("SetUp", RPC, reason),
            MountError::SetUp(reason) => ("SetUp", "", reason),
        };
        messages.push(format!(
            "MountVolume.{operation} failed for volume \"{volume}\" : {prefix}{reason}"
        ));
    }
    messages.extend(unprocessed(claims));
    messages
}

/// Why the kubelet cannot use a PVC that exists.
pub(crate) const NOT_BOUND: &str = "PVC is not bound";

/// Returns the kubelet's error about a PVC for which it finds no PV.
pub(crate) fn claim_error(claim: &Key, reason: &str) -> String {
    let (namespace, name) = (&claim.namespace, &claim.name);
    format!("error processing PVC {namespace}/{name}: {reason}")
}

/// Returns the kubelet's event about the volumes whose PVCs it cannot use, if there are any.
/// `errors` has the error for each, by the name of the volume.
pub(crate) fn unprocessed(errors: BTreeMap<String, String>) -> Option<String> {
    let (volumes, errors): (Vec<_>, Vec<_>) = errors.into_iter().unzip();
    let (volumes, errors) = (volumes.join(" "), errors.join("; "));
    (!volumes.is_empty()).then(|| {
        format!(
            "Unable to attach or mount volumes: unmounted volumes=[{volumes}], \
             unattached volumes=[], failed to process volumes=[{volumes}]: {errors}"
        )
    })
}

/// Returns the kubelet's error message for a failed `mount -t FORMAT OPERANDS` that printed
/// `output`. `spec` supplies the mount options.
pub(super) fn mount_failed(spec: &Value, format: &str, operands: &str, output: &str) -> String {
    let mut options = mount_options(spec).collect::<Vec<_>>().join(",");
    if !options.is_empty() {
        options.insert_str(0, " -o ");
    }
    format!(
        "mount failed: exit status 32\nMounting command: mount\n\
         Mounting arguments: -t {format}{options} {operands}\nOutput: {output}"
    )
}

/// Returns the message of `mount.nfs`, if it fails before it reaches the server.
pub(crate) fn check_nfs(store: &Store, spec: &Value, server: &str) -> Result<(), String> {
    let name = server.trim_end_matches('.');
    let is_in_tree = spec["nfs"].is_object();
    // The pod of a CSI driver uses the cluster's DNS, but the node does not.
    if is_placeholder(name) || (is_in_tree && is_service(store, name)) {
        return Err(format!(
            "Failed to resolve server {server}: Name or service not known"
        ));
    }
    // Other drivers have options of their own.
    let is_plain = is_in_tree || spec.text("/csi/driver").starts_with("nfs.");
    if is_plain && has_unknown_option(spec, "nfs") {
        return Err("an incorrect mount option was specified".into());
    }
    Ok(())
}

/// Fails if a CSI driver cannot format a disk, or mount it at `target`.
pub(super) fn check_disk(
    spec: &Value,
    fs_type: &str,
    device: &str,
    target: &str,
) -> Result<(), String> {
    let format = match &*fs_type.to_ascii_lowercase() {
        "" | "ext2" | "ext3" | "ext4" => "ext4",
        "xfs" => "xfs",
        // Their options are not known here.
        other if real_names("filesystems").any(|name| name == other) => return Ok(()),
        _ => {
            return Err(format!(
                "format of disk {device:?} failed: type:({fs_type:?}) target:({target:?}) \
                 options:(\"defaults\") errcode:(executable file not found in $PATH) output:()"
            ));
        }
    };
    if !has_unknown_option(spec, format) {
        return Ok(());
    }
    let operands = format!("{device} {target}");
    let output = format!(
        "mount: {target}: wrong fs type, bad option, bad superblock on {device}, \
         missing codepage or helper program, or other error."
    );
    Err(mount_failed(spec, format, &operands, &output))
}

/// Returns whether a file system of this `format` would reject one of the options of a PV.
fn has_unknown_option(spec: &Value, format: &str) -> bool {
    if mount_options(spec).any(|option| option == "sloppy") {
        return false;
    }
    let known = real_names("mount").chain(real_names(&format!("mount.{format}")));
    let is_known = |name: &str| {
        let negated = name.strip_prefix("no");
        known
            .clone()
            .any(|real| real == name || Some(real) == negated)
    };
    // This skips `x-systemd.automount`, and the rest of a quoted value.
    mount_options(spec)
        .filter_map(|option| option.split('=').next())
        .filter(|name| !name.is_empty() && !name.starts_with("x-") && !name.ends_with('"'))
        .any(|name| !is_known(name))
}

/// Returns whether only the cluster's DNS would know a name.
fn is_service(store: &Store, name: &str) -> bool {
    name.ends_with(".svc")
        || name.ends_with(".svc.cluster.local")
        || store.list(Kind::SERVICE).any(|service| {
            let key = &service.key;
            *name == *key.name || name == format!("{}.{}", key.name, key.namespace)
        })
}

/// Recognizes a server such as `<address>`, `NFS_SERVER`, `10.0.x.x` or `10.0.0.256`.
fn is_placeholder(server: &str) -> bool {
    let consists_of = |test: fn(char) -> bool| server.chars().all(|c| c == '.' || test(c));
    let is_address = server.trim_matches(['[', ']']).parse::<IpAddr>().is_ok();
    let is_host_name = consists_of(|c| c.is_ascii_alphanumeric() || c == '-');
    let imitates_address = consists_of(|c| c.is_ascii_digit() || "xyzXYZ".contains(c));
    !is_address && (!is_host_name || imitates_address)
}
