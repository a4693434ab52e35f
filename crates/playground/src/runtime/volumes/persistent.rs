//! The volumes whose files outlive the pod: PVs of every kind, and `nfs`.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/volumemanager/populator`, and `csi`, `local` and `nfs` in
//! `pkg/volume`.

use super::errors::{MountError, NOT_BOUND, check_disk, check_nfs, claim_error, mount_failed};
use super::host_path::DIRECTORY_MODE;
use super::{Backing, MountedVolume, Mounter};
use crate::json::JsonExt;
use crate::objects::volume::{csi_source, is_read_only, mount_options};
use crate::objects::{ContainerExt, PodSpecExt, ResourceExt, StorageExt, VolumeExt};
use crate::runtime::Source;
use crate::runtime::storage::BLOCK_DEVICE;
use crate::store::{Key, Kind, Object};
use serde_json::Value;
use tsunagu_model::cluster::VolumeId;
use tsunagu_model::names::Name;
use tsunagu_shell::{Disk, Mount, NFS};

impl<'a> Mounter<'a> {
    pub(super) fn mount_nfs(&mut self, volume: &Value) -> Result<MountedVolume, MountError> {
        let mount = self.open_source(volume, DIRECTORY_MODE)?;
        self.publish(mount, self.directory("nfs"), Backing::Other)
    }

    /// Mounts the PV behind a volume of the kind `persistentVolumeClaim` or `ephemeral`, whose
    /// settings are `source`.
    pub(super) fn mount_claim(
        &mut self,
        volume: &Value,
        source: &Value,
    ) -> Result<MountedVolume, MountError> {
        let persistent = self.bound_volume(volume)?;
        self.name = persistent.key.name.to_string();

        // The provisioners of host paths let everybody write.
        let mode = match persistent.provisioned_by() {
            Some(_) => 0o777,
            None => DIRECTORY_MODE,
        };
        let mut mount = self.open_source(persistent.spec(), mode)?;
        mount.is_read_only |= source["readOnly"] == true;
        self.stage(persistent, &mut mount)?;

        // The kubelet leaves the owners alone on NFS and on a `hostPath`.
        let takes_group =
            self.csi_disk(persistent, &mount).is_some() || persistent.spec()["local"].is_object();
        if takes_group && !mount.is_read_only {
            self.apply_fs_group(&mount);
        }
        self.publish(mount, self.csi_target(), Backing::Other)
    }

    /// Returns whether the kubelet would try to mount a volume now. A PVC has to be bound to a PV
    /// that suits the node, has a driver that runs, and is attached if it needs to be.
    pub(super) fn is_ready(&self, volume: &Value) -> bool {
        let is_usable = |claim: Key| {
            let (id, persistent) = self.volume_bound_to(&claim)?;
            let labels = &self.world.node(self.node)?.labels;
            let needs_driver = csi_source(persistent.spec()).is_some();
            Some(
                self.world.volume(id)?.spec.is_accessible_from(labels)
                    && (!needs_driver || self.world.driver_of(id)?.has_provisioner)
                    && self.world.is_disk_reachable(id, self.node),
            )
        };
        self.claim_of(volume)
            .is_none_or(|claim| is_usable(claim) == Some(true))
    }

    fn claim_of(&self, volume: &Value) -> Option<Key> {
        let (_, claim) = self.pod.claims().find(|(own, _)| *own == volume)?;
        Some(claim)
    }

    /// Returns the PV of a volume. Fails if there is none, or if the pod uses a file system as a
    /// device or the other way round.
    fn bound_volume(&self, volume: &Value) -> Result<&'a Object, MountError> {
        let claim = self
            .claim_of(volume)
            .ok_or_else(|| MountError::ProcessClaim("no PVC".into()))?;
        let (_, persistent) = self
            .volume_bound_to(&claim)
            .ok_or_else(|| MountError::ProcessClaim(claim_error(&claim, NOT_BOUND)))?;

        let name = &self.name;
        let containers = self.pod.spec().all_containers();
        let mut devices = containers.flat_map(ContainerExt::volume_devices);
        let is_used_as_device = devices.any(|device| device["name"] == *name);
        let (mode, list) = match (persistent.is_block(), is_used_as_device) {
            (false, true) => ("Filesystem", "volumeDevices"),
            (true, false) => ("Block", "volumeMounts"),
            _ => return Ok(persistent),
        };
        Err(MountError::ProcessClaim(format!(
            "volume {name} has volumeMode {mode}, but is specified in {list}"
        )))
    }

    /// Asks the model, since a PVC in the store may name a PV that it is not bound to.
    fn volume_bound_to(&self, claim: &Key) -> Option<(VolumeId, &'a Object)> {
        let [namespace, name] = [&*claim.namespace, &*claim.name].map(Name::new_unchecked);
        let claim = self
            .world
            .claim(self.world.claim_named(&namespace, &name)?)?;
        let id = claim.volume?;
        let name = self.world.volume(id)?.spec.name.as_str();
        Some((id, self.store.get(&Kind::VOLUME.key("", name))?))
    }

    /// Does what `NodeStageVolume` does for a CSI volume: it finds the device of a block volume, and
    /// checks that a file system can be made and mounted.
    fn stage(&mut self, persistent: &Object, mount: &mut Mount) -> Result<(), MountError> {
        let Some(csi) = csi_source(persistent.spec()) else {
            return Ok(());
        };
        if persistent.is_block() {
            mount.source = BLOCK_DEVICE.into();
            return Ok(());
        }
        // A driver may serve a disk that several nodes share through NFS.
        let is_shared = persistent.has_access_mode("ReadWriteMany");
        let Some(disk) = self.csi_disk(persistent, mount).filter(|_| !is_shared) else {
            return Ok(());
        };
        let device = disk.device.clone();
        let target = format!(
            "/var/lib/kubelet/plugins/kubernetes.io/csi/pv/{}/globalmount",
            self.name
        );
        check_disk(persistent.spec(), csi.text("/fsType"), &device, &target)
            .map_err(MountError::CsiStage)
    }

    /// Returns the disk that a mount leads to, if a CSI driver provides it other than through NFS.
    fn csi_disk(&self, persistent: &Object, mount: &Mount) -> Option<&Disk> {
        csi_source(persistent.spec())?;
        let disk = self.runtime.disks.get(&mount.disk);
        disk.filter(|disk| mount.format(disk) != NFS)
    }

    /// Returns where the node has a PV. Here, that is the same for every kind.
    fn csi_target(&self) -> String {
        self.directory("csi") + "/mount"
    }

    /// Returns a mount of the disk, NFS export or host path that `spec` refers to. `spec` is the
    /// spec of a PV, or a volume of a pod. If a host directory has to be created, it gets the
    /// permissions `mode`.
    pub(super) fn open_source(&mut self, spec: &Value, mode: u32) -> Result<Mount, MountError> {
        let mut mount = match Source::of(spec) {
            Source::Disk(name) => Mount::root(name),
            Source::Export(server, path) => self.open_export(spec, &server, &path)?,
            Source::Host(path) if spec["local"].is_object() => self
                .open_host_path(&path, "Directory", mode)
                .map_err(|_| MountError::NewMounter(format!("path \"{path}\" does not exist")))?,
            Source::Host(path) => self.open_host_path(&path, spec.text("/hostPath/type"), mode)?,
        };

        mount.is_read_only |= is_read_only(spec);
        let others = mount_options(spec).filter(|option| !["ro", "rw"].contains(option));
        let others = others.collect::<Vec<_>>().join(",");
        if !others.is_empty() {
            mount.options = others.into();
        }
        Ok(mount)
    }

    /// `server` ends with a colon.
    fn open_export(&mut self, spec: &Value, server: &str, path: &str) -> Result<Mount, MountError> {
        check_nfs(self.store, spec, server.trim_end_matches(':'))
            .and_then(|()| self.runtime.export(self.world, server, path))
            .map_err(|reason| {
                let output = format!("mount.nfs: {reason}");
                let message = |target: String| {
                    mount_failed(spec, "nfs", &format!("{server}{path} {target}"), &output)
                };
                if spec["csi"].is_object() {
                    MountError::CsiPublish(message(self.csi_target()))
                } else {
                    MountError::SetUp(message(self.directory("nfs")))
                }
            })
    }
}
