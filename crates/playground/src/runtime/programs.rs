//! The programs that a machine has in addition to the shell's utilities.
//!
//! To add one, give it a module, list it in [`COMMON_PROGRAMS`] and call it in [`run`]. A program
//! that has to wait returns [`Stop::Wait`], and is later called again from its start.

mod databases;
mod editor;
pub(crate) mod etcdctl;
mod fetch;
mod jq;
mod mount;
mod nginx;
mod nsenter;
mod nslookup;
mod packages;
mod processes;
mod umount;

use super::{Host, Place};
use std::sync::LazyLock;
use tsunagu_databases::{CLIENTS, SERVERS};
use tsunagu_shell::{Call, Result, Stop, Wait};

/// The programs that only the terminal can run, because they act on the whole cluster.
pub(crate) const TERMINAL_PROGRAMS: [&str; 5] = ["help", "k", "kubectl", "sim", "ssh"];

/// The programs of a node for a user who is logged in.
pub(crate) static NODE_PROGRAMS: LazyLock<Vec<&str>> =
    LazyLock::new(|| [&COMMON_PROGRAMS[..], &TERMINAL_PROGRAMS].concat());

/// The programs in the image of a database.
static DATABASE_PROGRAMS: LazyLock<Vec<&str>> =
    LazyLock::new(|| [&COMMON_PROGRAMS[..], &SERVERS].concat());

/// The programs of every node and container.
static COMMON_PROGRAMS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let own = [
        "apk", "apt", "apt-get", "curl", "dnf", "etcdctl", "jq", "killall", "mount", "nano",
        "nginx", "nsenter", "nslookup", "pkill", "ps", "umount", "vi", "vim", "wget", "yum",
    ];
    [&own[..], &CLIENTS].concat()
});

/// Returns the names of the programs that a process on this host can call.
pub(super) fn installed(host: &Host<'_>) -> &'static [&'static str] {
    match (host.place, host.container()) {
        (Place::Node(_), _) if host.has_client => &NODE_PROGRAMS,
        (_, Some(container)) if container.image_facts.release.is_some() => &DATABASE_PROGRAMS,
        _ => &COMMON_PROGRAMS,
    }
}

/// Runs one of the [`installed`] programs.
pub(super) fn run(host: &mut Host<'_>, call: &mut Call<'_>) -> Result {
    match call.name {
        // The terminal wakes the process, and runs it.
        name if TERMINAL_PROGRAMS.contains(&name) => Err(Stop::Wait(Wait::Forever)),
        name if CLIENTS.contains(&name) || SERVERS.contains(&name) => databases::run(host, call),
        "curl" | "wget" => fetch::run(host, call),
        "etcdctl" => etcdctl::run(host, call),
        "jq" => jq::run(call, &host.files(call.environment)),
        "killall" | "pkill" => processes::kill(host, call),
        "mount" => mount::run(host, call),
        "nano" | "vi" | "vim" => editor::run(host, call),
        "nginx" => nginx::run(host, call),
        "nsenter" => nsenter::run(host, call),
        "nslookup" => nslookup::run(host, call),
        "ps" => processes::ps(host, call),
        "umount" => umount::run(host, call),
        // Only the package managers are left.
        _ => {
            packages::run(host, call);
            Ok(())
        }
    }
}

/// Refuses a whole command line as not simulated.
fn unsupported(call: &Call<'_>) -> Stop {
    Stop::unsupported(format!("{} {}", call.name, call.arguments.join(" ")))
}
