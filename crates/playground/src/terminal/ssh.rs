//! OpenSSH's `ssh`, for a shell or a command on a node.
//!
//! Not modeled:
//! - Users and keys. Every login is as root, whichever user is named.
//! - The cluster's network. A login uses a management network that no failure affects.

use super::workstation::Workstation;
use crate::cluster::Cluster;
use crate::error::{Error, Result};
use crate::kubectl::{Connection, Kubectl};
use crate::runtime::{Place, ProcessId, node_address};
use tsunagu_i18n::localized;
use tsunagu_model::names::NodeId;

/// How often `ssh` can go on from one node to another.
const MAX_LOGINS: usize = 4;

/// Runs `ssh`: logs in to a node, or resumes the login that an earlier call left waiting. It uses
/// the same [`Connection`] type as `kubectl exec`.
pub(super) fn run(kubectl: &mut Kubectl<'_, '_>) -> Result {
    if let Some(connection) = kubectl.call.recall() {
        return kubectl.communicate(connection);
    }
    if kubectl.depth >= MAX_LOGINS {
        return Err(Error::NotSimulated(localized!(
            "{MAX_LOGINS} 段を超える ssh",
            "more than {MAX_LOGINS} nested logins"
        )));
    }

    let options = kubectl.call.options("+Ttqi:o:")?;
    let Some((destination, words)) = options.operands.split_first() else {
        return Err(Error::Failed("usage: ssh NODE [COMMAND]".into()));
    };
    let host = destination.rsplit('@').next().unwrap_or(destination);
    let node = reach(kubectl.cluster, host)?;

    let connection = Connection::login(run_on_node);
    kubectl.connect(Place::Node(node), &remote_command(words), connection)
}

/// Returns the node with this name or address. A zone stands for its first node that is on. Fails
/// if there is no such node, or it is off.
fn reach(cluster: &Cluster, host: &str) -> Result<NodeId> {
    let machines = &cluster.domains().placement().nodes;
    let candidates = cluster.world().nodes().filter(|(id, _)| {
        let machine = &machines[id.index()];
        machine.name == host || machine.zone == host || node_address(*id) == host
    });
    match candidates.min_by_key(|(_, node)| !node.powered) {
        Some((id, node)) if node.powered => Ok(id),
        Some(_) => Err(Error::Failed(format!(
            "ssh: connect to host {host} port 22: Connection timed out"
        ))),
        None => Err(Error::Failed(format!(
            "ssh: Could not resolve hostname {host}: Name or service not known"
        ))),
    }
}

/// Returns the arguments of the remote shell, which splits the words again, as with the real `ssh`.
fn remote_command(words: &[String]) -> Vec<String> {
    if words.is_empty() {
        return vec!["bash".into()];
    }
    let words = words.strip_prefix(&["--".into()]).unwrap_or(words);
    vec!["bash".into(), "-c".into(), words.join(" ")]
}

/// Runs the process of a login until it blocks. The runtime cannot do that, because the process may
/// call `kubectl` and `sim`, which need the whole cluster.
fn run_on_node(kubectl: &mut Kubectl<'_, '_>, id: ProcessId) -> Result {
    let Some(mut process) = kubectl.cluster.runtime.take_process(id) else {
        return Ok(());
    };
    let depth = kubectl.depth + 1;
    let mut node = Workstation::new(kubectl.cluster, kubectl.client, process.place, depth);
    process.group.wake();
    let steps = process.group.run(&mut node);
    if let Some(subject) = node.refusal.take() {
        return Err(Error::NotSimulated(subject));
    }

    // A process that has powered off its own node ends with it.
    if !node.is_off() {
        kubectl.cluster.runtime.return_process(id, process);
    }
    kubectl.cluster.runtime.steps += steps;
    Ok(())
}
