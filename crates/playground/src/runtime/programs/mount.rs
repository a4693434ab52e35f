//! `mount`.

use crate::json::JsonExt;
use crate::limits;
use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::mounts::rebase;
use crate::runtime::{Host, Place};
use tsunagu_model::sandbox::MountPropagation;
use tsunagu_shell::{Call, Errno, Mount, Result, STDERR, Stop, normalize};

/// The exit code of `mount` and `umount` after a failed system call.
pub(super) const FAILURE: u8 = 32;

/// Prints a message that names its own program, and sets the exit code.
pub(super) fn fail(call: &mut Call<'_>, status: u8, message: &str) -> Result {
    call.write(STDERR, format!("{message}\n"));
    call.status = status;
    Ok(())
}

impl Host<'_> {
    /// Returns whether a process has `CAP_SYS_ADMIN`.
    pub(super) fn is_privileged(&self, call: &Call<'_>) -> Result<bool> {
        let context = match (self.place, self.own_pod()) {
            (Place::Container(_, index), Some(pod)) => pod.spec().all_containers().nth(index),
            _ => None,
        };
        let context = context.map(|it| &it["securityContext"]);
        let is_privileged = context.is_none_or(|it| it["privileged"] == true);
        if !is_privileged && context.is_some_and(|it| !it.items("/capabilities/add").is_empty()) {
            return Err(Stop::unsupported(format!(
                "{} with capabilities.add",
                call.name
            )));
        }
        Ok(is_privileged && call.environment.user.uid == 0)
    }

    /// Returns the owner of the table in which a process mounts at a path, and the path there.
    pub(super) fn destination(&self, call: &Call<'_>, path: &str) -> (Place, String) {
        let place = self.place.namespace(self.world, call.environment);
        let bindings = self
            .runtime
            .container(place)
            .into_iter()
            .flat_map(|it| &it.bindings);
        let mut shared =
            bindings.filter(|it| it.template.propagation == MountPropagation::Bidirectional);
        let on_node = shared.find_map(|it| rebase(path, &it.target, &it.source));
        (place.node(self.world).map(Place::Node).zip(on_node)).unwrap_or((place, path.into()))
    }

    /// Makes NFS mounts and bind mounts. Of the options, only `ro` has an effect.
    pub(super) fn mount(&mut self, call: &mut Call<'_>) -> Result {
        let options = call.options("t:o:rB types=t options=o read-only=r bind=B")?;
        let flags = Vec::from_iter(options.values('o').flat_map(|it| it.split(',')));
        let is_bind = options.has('B') || flags.contains(&"bind");
        let is_nfs = |source: &str| match options.value('t') {
            Some(format) => ["nfs", "nfs4"].contains(&format),
            None => source.contains(':'),
        };
        let (source, target) = match &options.operands[..] {
            [source, target] if (is_bind || is_nfs(source)) && !flags.contains(&"remount") => {
                (source, target)
            }
            _ => {
                return Err(Stop::unsupported(format!(
                    "mount {}",
                    call.arguments.join(" ")
                )));
            }
        };
        if !self.is_privileged(call)? {
            return fail(
                call,
                FAILURE,
                &format!("mount: {target}: permission denied."),
            );
        }
        let files = self.files(call.environment);
        let (point, bound) = (files.bind(target), files.bind(source));
        let is_directory = |path| files.stat(path).map(|it| it.is_directory());
        let (takes_directory, has_directory) = (is_directory(target), is_directory(source));
        let mounted = match (point, takes_directory) {
            (Ok(point), Ok(true)) if !is_bind => self.nfs_mount(source).map(|it| (point, it)),
            (Ok(_), Ok(false)) if !is_bind => Err(format!(
                "mount.nfs: mount point {target} is not a directory"
            )),
            _ if !is_bind => Err(format!("mount.nfs: mount point {target} does not exist")),
            (Ok(point), Ok(is_directory)) => match bound.ok().zip(has_directory.ok()) {
                Some((bound, it)) if it == is_directory => Ok((point, bound)),
                Some(_) => Err(format!("mount: {target}: mount point is not a directory.")),
                None => Err(format!(
                    "mount: {target}: special device {source} does not exist."
                )),
            },
            _ => Err(format!("mount: {target}: mount point does not exist.")),
        };
        let (point, mut mount) = match mounted {
            Ok(mounted) => mounted,
            Err(message) => return fail(call, FAILURE, &message),
        };
        // Unlike a bind mount, an export is not stacked on itself.
        if !is_bind && (&point.disk, &point.source) == (&mount.disk, &mount.source) {
            return Ok(());
        }
        let place;
        (place, mount.target) = self.destination(call, &point.target);
        mount.id = self.runtime.new_mount_id();
        mount.is_read_only |= options.has('r') || flags.contains(&"ro");
        match self
            .runtime
            .table(place)
            .filter(|it| it.len() < limits::MOUNTS)
        {
            Some(table) => table.push(mount),
            None => {
                return fail(
                    call,
                    FAILURE,
                    &format!("mount: {target}: {}.", Errno::NoSpace),
                );
            }
        }
        self.refresh();
        Ok(())
    }

    /// Returns a mount of `SERVER:PATH`, or the message of `mount.nfs`.
    fn nfs_mount(&mut self, address: &str) -> std::result::Result<Mount, String> {
        let reason = match address.split_once(':') {
            None => "remote share not in 'host:dir' format".into(),
            Some(("", _)) => "Failed to resolve server : Name or service not known".into(),
            Some((server, _)) if !self.runtime.has_server(server) => "Connection timed out".into(),
            Some((server, path)) => {
                let now = self.world.now();
                match self
                    .runtime
                    .export(&format!("{server}:"), &normalize(path), now)
                {
                    Ok(mount) => return Ok(mount),
                    Err(reason) => reason,
                }
            }
        };
        Err(format!("mount.nfs: {reason}"))
    }
}
