//! `mount`, for bind mounts and NFS exports.
//!
//! Source: the experiments in `tests/vectors/mounts.jsonl`, whose messages are those of util-linux
//! and nfs-utils.
//!
//! Not modeled:
//! - Other file systems, `remount`, and listing the mounts.
//! - Any effect of the options after `-o`, apart from `bind` and `ro`.

use super::unsupported;
use crate::limits;
use crate::runtime::mounts::rebase;
use crate::runtime::{Host, Place};
use tsunagu_model::sandbox::MountPropagation;
use tsunagu_shell::{Call, Environment, Errno, Files, Mount, Options, Result, STDERR, normalize};

/// The exit code of `mount` and `umount` after a failed system call.
pub(super) const FAILURE: u8 = 32;

const OPTIONS: &str = "t:o:rB types=t options=o read-only=r bind=B";

/// What a command line asks for.
struct MountArguments<'a> {
    /// A path for a bind mount, and otherwise an export as `SERVER:PATH`.
    source: &'a str,
    target: &'a str,
    is_bind: bool,
    is_read_only: bool,
}

/// Why the command has mounted nothing.
enum MountCommandError {
    PermissionDenied,
    MissingMountPoint,
    /// The mount point of a directory is a file, or that of a file is a directory.
    MismatchedMountPoint,
    /// The source of a bind mount does not exist.
    MissingSource,
    /// The export cannot be had, for this reason.
    Nfs(String),
    TooManyMounts,
}

pub(super) fn run(host: &mut Host<'_>, call: &mut Call<'_>) -> Result {
    let options = call.options(OPTIONS)?;
    let arguments = MountArguments::parse(&options).ok_or_else(|| unsupported(call))?;

    let result = if host.has_sys_admin(call)? {
        add_mount(host, call.environment, &arguments)
    } else {
        Err(MountCommandError::PermissionDenied)
    };
    match result {
        Ok(()) => Ok(()),
        Err(error) => fail(call, FAILURE, &error.message(&arguments)),
    }
}

/// Prints an error message as it is, without adding the program's name, and sets the exit code.
pub(super) fn fail(call: &mut Call<'_>, status: u8, message: &str) -> Result {
    call.write(STDERR, format!("{message}\n"));
    call.status = status;
    Ok(())
}

/// Returns where to record a mount that a process makes at `path`: the place whose mount table gets
/// the entry, and the path in that place.
///
/// A mount in a volume with `Bidirectional` propagation is recorded only on the node, from where it
/// propagates back to the container.
pub(super) fn destination(
    host: &Host<'_>,
    environment: &Environment,
    path: &str,
) -> (Place, String) {
    let place = host.place.namespace(host.world, environment);
    if let Some(container) = host.runtime.container(place)
        && let Some(node) = place.node(host.world)
    {
        for binding in &container.bindings {
            if binding.template.propagation == MountPropagation::Bidirectional
                && let Some(on_node) = rebase(path, &binding.target, &binding.source)
            {
                return (Place::Node(node), on_node);
            }
        }
    }
    (place, path.into())
}

impl MountArguments<'_> {
    /// Returns `None` if the command line asks for something that is not simulated.
    fn parse(options: &Options) -> Option<MountArguments<'_>> {
        let [source, target] = &options.operands[..] else {
            return None;
        };
        let has_flag = |name: &str| {
            let mut flags = options.values('o').flat_map(|list| list.split(','));
            flags.any(|flag| flag == name)
        };

        let is_bind = options.has('B') || has_flag("bind");
        let is_nfs = match options.value('t') {
            Some(format) => matches!(format, "nfs" | "nfs4"),
            None => source.contains(':'),
        };
        if has_flag("remount") || !(is_bind || is_nfs) {
            return None;
        }
        Some(MountArguments {
            source,
            target,
            is_bind,
            is_read_only: options.has('r') || has_flag("ro"),
        })
    }
}

fn add_mount(
    host: &mut Host<'_>,
    environment: &Environment,
    arguments: &MountArguments<'_>,
) -> std::result::Result<(), MountCommandError> {
    let files = host.files(environment);
    let point = MountablePath::find(&files, arguments.target)
        .ok_or(MountCommandError::MissingMountPoint)?;

    let mut mount = if arguments.is_bind {
        let source = MountablePath::find(&files, arguments.source)
            .ok_or(MountCommandError::MissingSource)?;
        if source.is_directory != point.is_directory {
            return Err(MountCommandError::MismatchedMountPoint);
        }
        source.mount
    } else {
        if !point.is_directory {
            return Err(MountCommandError::MismatchedMountPoint);
        }
        let export = find_export(host, arguments.source)?;
        // Unlike a bind mount, an export is not stacked on itself.
        if export.disk == point.mount.disk && export.source == point.mount.source {
            return Ok(());
        }
        export
    };

    let (place, target) = destination(host, environment, &point.mount.target);
    mount.target = target;
    mount.id = host.runtime.new_mount_id();
    mount.is_read_only |= arguments.is_read_only;
    match host.runtime.table(place) {
        Some(table) if table.len() < limits::MOUNTS => table.push(mount),
        _ => return Err(MountCommandError::TooManyMounts),
    }
    host.reload_mounts();
    Ok(())
}

/// An existing file or directory.
struct MountablePath {
    /// Its disk and its path there. The `target` is its own path, without symbolic links.
    mount: Mount,
    is_directory: bool,
}

impl MountablePath {
    fn find(files: &Files<'_>, path: &str) -> Option<MountablePath> {
        Some(MountablePath {
            mount: files.bind(path).ok()?,
            is_directory: files.stat(path).ok()?.is_directory(),
        })
    }
}

/// Returns a mount of `SERVER:PATH`, whose target has yet to be set.
fn find_export(
    host: &mut Host<'_>,
    address: &str,
) -> std::result::Result<Mount, MountCommandError> {
    let reason = match address.split_once(':') {
        None => "remote share not in 'host:dir' format",
        Some(("", _)) => "Failed to resolve server : Name or service not known",
        Some((server, _)) if !host.runtime.has_server(host.world, server) => "Connection timed out",
        Some((server, path)) => {
            return host
                .runtime
                .export(host.world, &format!("{server}:"), &normalize(path))
                .map_err(MountCommandError::Nfs);
        }
    };
    Err(MountCommandError::Nfs(reason.into()))
}

impl MountCommandError {
    /// Returns the line of `mount`, or that of `mount.nfs`, to which it hands an export over.
    fn message(&self, arguments: &MountArguments<'_>) -> String {
        let MountArguments { source, target, .. } = arguments;
        match self {
            Self::PermissionDenied => format!("mount: {target}: permission denied."),
            Self::MissingMountPoint if arguments.is_bind => {
                format!("mount: {target}: mount point does not exist.")
            }
            Self::MissingMountPoint => format!("mount.nfs: mount point {target} does not exist"),
            Self::MismatchedMountPoint if arguments.is_bind => {
                format!("mount: {target}: mount point is not a directory.")
            }
            Self::MismatchedMountPoint => {
                format!("mount.nfs: mount point {target} is not a directory")
            }
            Self::MissingSource => {
                format!("mount: {target}: special device {source} does not exist.")
            }
            Self::Nfs(reason) => format!("mount.nfs: {reason}"),
            Self::TooManyMounts => format!("mount: {target}: {}.", Errno::NoSpace),
        }
    }
}
