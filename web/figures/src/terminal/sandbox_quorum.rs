//! Builds the [`Terminal`] (manifests and command output) of each figure that runs the `sandbox` or
//! the `quorum` simulator.

use super::{Caveat, Terminal, get_nodes};
use crate::late_binding::host_mount::UNMOUNT;
use crate::quorum::failed_write;
use std::fmt::Write;
use tsunagu_lessons::late_binding::host_mount::{HostMount, Setting, Step};
use tsunagu_lessons::late_binding::steps::{GuideRun, Stage};
use tsunagu_lessons::late_binding::{self, Scenario, commands};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum;
use tsunagu_model::quorum::DomainKind;
use tsunagu_model::sandbox::{ContainerState, World};
use tsunagu_printer::{etcd as etcdctl, table};

/// The version that the guide uses. Agent Sandbox 1.0 has removed it.
const API_VERSION: &str = "extensions.agents.x-k8s.io/v1alpha1";

/// Returns the terminal for a figure of the bundle [`SANDBOX_QUORUM`](crate::SANDBOX_QUORUM), given
/// its slug and a permalink body. See [`Observe`](super::Observe).
///
/// # Errors
/// If the body is not a state of the figure.
pub fn sandbox_quorum(slug: &str, body: &str) -> Result<Option<Terminal>, LinkError> {
    const UNMOUNT_SLUG: &str = UNMOUNT.slug;
    let host_mount = || HostMount::parse_permalink(body).map(|actions| HostMount::replay(&actions));
    Ok(Some(match slug {
        quorum::SLUG => control_plane(quorum::FigureState::parse_permalink(body)?.replay().now()),
        quorum::majority::SLUG => {
            control_plane(&quorum::majority::SingleFailure::parse_permalink(body)?.world())
        }
        quorum::placement::SLUG => {
            control_plane(&quorum::placement::Layout::parse_permalink(body)?.world())
        }
        UNMOUNT_SLUG => sandbox(&host_mount()?.world, &[pod], Some("warm-1")),
        HostMount::SLUG => {
            let state = host_mount()?;
            Terminal {
                behind: Vec::from_iter(state.performed.and_then(daemon_command)),
                ..sandbox(&state.world, &[template, pool, claim], Some("warm-1"))
            }
        }
        late_binding::SLUG => {
            let run = GuideRun::replay(&GuideRun::parse_permalink(body)?);
            sandbox(run.final_state(), &[claim, pod], None)
        }
        _ => return Ok(None),
    }))
}

/// Returns the command with which the node daemon performs a step of starting a session.
fn daemon_command(step: Step) -> Option<String> {
    let stage = match step {
        Step::Mount => Stage::Mount,
        Step::Signal => Stage::Ready,
        Step::Unmount | Step::DeletePod => return None,
    };
    commands::command(stage).map(|(_, command)| command)
}

/// Returns these manifests, and all pods or `only` one.
fn sandbox(
    world: &World,
    manifests: &[fn(&World) -> Option<String>],
    only: Option<&str>,
) -> Terminal {
    let pods = world.pod_ids().zip(world.pods()).filter(|(id, pod)| {
        !pod.removed && only.is_none_or(|it| world.pod_name(*id).as_str() == it)
    });
    let pods = pods.map(|(id, pod)| {
        let status = match pod.containers {
            _ if pod.terminating => "Terminating",
            ContainerState::Unscheduled => "Pending",
            ContainerState::Starting => "ContainerCreating",
            ContainerState::Running => "Running",
            ContainerState::Stopped => "Completed",
        };
        let ready = if pod.containers == ContainerState::Running {
            "1/1"
        } else {
            "0/1"
        };
        let node = pod
            .node
            .map_or("<none>", |node| world.nodes()[node.index()].name.as_str());
        [world.pod_name(id).as_str(), ready, status, node].map(String::from)
    });
    let pods = table(&["NAME", "READY", "STATUS", "NODE"], pods.collect(), "   ");
    let object = only.map_or("pods".to_owned(), |name| format!("pod {name}"));
    let commands = vec![(format!("kubectl get {object} -o wide"), pods)];
    Terminal {
        manifests: manifests
            .iter()
            .filter_map(|manifest| manifest(world))
            .collect(),
        caveat: Some(Caveat::OutsideKubernetes),
        ..Terminal::from_commands(commands)
    }
}

fn header(api_version: &str, kind: &str, name: &str, has_finalizer: bool) -> String {
    let finalizer = if has_finalizer {
        "  finalizers:\n  - agent.sandbox/storage-cleanup\n"
    } else {
        ""
    };
    format!("apiVersion: {api_version}\nkind: {kind}\nmetadata:\n  name: {name}\n{finalizer}")
}

fn pool(world: &World) -> Option<String> {
    let header = header(API_VERSION, "SandboxWarmPool", "warm", false);
    Some(format!(
        "{header}spec:\n  replicas: {}\n",
        world.pool().replicas
    ))
}

/// Returns the oldest SandboxClaim that exists.
fn claim(world: &World) -> Option<String> {
    let (id, claim) = world
        .claim_ids()
        .zip(world.claims())
        .find(|(_, claim)| !claim.removed)?;
    let mut yaml = header(
        API_VERSION,
        "SandboxClaim",
        claim.spec.name.as_str(),
        claim.finalizer,
    );
    yaml += "spec:\n  # v1beta1 (Agent Sandbox 1.0):\n  # warmPoolRef: {name: warm}\n";
    yaml += "  sandboxTemplateRef:\n    name: agent\n";
    if let Some(pod) = world.pod_of(id) {
        yaml += &format!("status:\n  sandbox:\n    name: {}\n", world.pod_name(pod));
    }
    Some(yaml)
}

/// Returns the oldest pod that exists.
fn pod(world: &World) -> Option<String> {
    let (id, pod) = world
        .pod_ids()
        .zip(world.pods())
        .find(|(_, pod)| !pod.removed)?;
    let header = header("v1", "Pod", world.pod_name(id).as_str(), pod.finalizer);
    Some(header + "spec:\n  volumes:\n  - name: workspace\n    emptyDir: {}\n")
}

fn template(world: &World) -> Option<String> {
    let is_on = |setting: Setting| setting.is_on(world.template());
    let propagation = if is_on(Setting::HostToContainer) {
        "HostToContainer"
    } else {
        "None"
    };
    Some(format!(
        r#"{}spec:
  podTemplate:
    metadata:
      annotations:
        dev.gvisor.empty-dir.workspace.force-shared: "{}"
    spec:
      runtimeClassName: gvisor
      containers:
      - name: agent
        volumeMounts:
        - name: workspace
          mountPath: /workspace
          mountPropagation: {propagation}
"#,
        header(API_VERSION, "SandboxTemplate", "agent", false),
        is_on(Setting::ForceShared)
    ))
}

/// Renders the etcd pods, which say nothing about failure domains, and the members, whose addresses
/// do: `10.SITE.0.N`. Without a leader, neither list can be read.
fn control_plane(world: &tsunagu_model::quorum::World) -> Terminal {
    let mut terminal = etcd(world, true);
    let (placement, Some(leader)) = (world.placement(), world.leader()) else {
        return terminal;
    };
    let connected = world.reachability().reachable_from(leader);
    let (mut nodes, mut pods, mut members) = (Vec::new(), Vec::new(), Vec::new());
    for (id, member) in placement
        .current_members()
        .iter()
        .filter_map(|id| Some((id, placement.member(id)?)))
    {
        let mut sites = placement.domains_of_kind(DomainKind::Site).iter();
        let site = sites
            .position(|it| member.dependencies.requires(it))
            .unwrap_or(0);
        let (name, index) = (&member.name, id.index() + 1);
        let address = format!("10.{}.0.{}", site + 1, 10 + index);
        members.push(vec![
            format!("{index:x}"),
            "started".into(),
            name.to_string(),
            format!("https://{address}:2380"),
            placement.learners().contains(id).to_string(),
        ]);
        // A node that is down cannot report that its static pod has stopped.
        pods.push([&format!("etcd-{name}"), "Running", &address, name].map(String::from));
        let status = if id == leader || connected.contains(id) {
            "Ready"
        } else {
            "NotReady"
        };
        nodes.push([name, status, "control-plane"].map(String::from));
    }
    let pods = table(&["NAME", "STATUS", "IP", "NODE"], pods, "   ");
    let members = etcdctl::table(
        &["ID", "STATUS", "NAME", "PEER ADDRS", "IS LEARNER"],
        &members,
    );
    terminal.commands.splice(
        ..0,
        [
            get_nodes(nodes),
            (
                "kubectl get pods -n kube-system -l component=etcd -o wide".to_owned(),
                pods,
            ),
            (
                "etcdctl member list -w table".to_owned(),
                members.join("\n") + "\n",
            ),
        ],
    );
    terminal
}

/// Renders `etcdctl endpoint status`. The command lists each member's address instead of using
/// `--cluster`, because listing the members requires quorum. See [`failed_write`] for `has_route`.
pub(super) fn etcd(world: &tsunagu_model::quorum::World, has_route: bool) -> Terminal {
    let placement = world.placement();
    let reachability = world.reachability();
    let up = placement.up(world.failed());
    let learners = placement.learners();

    let mut addresses = Vec::new();
    let mut unreachable = String::new();
    let (mut rows, mut abridged) = (String::new(), Vec::new());
    for id in placement.current_members().iter() {
        let Some(member) = placement.member(id) else {
            continue;
        };
        // The name of a pasted member may already include a port.
        let port = if member.name.contains(':') {
            ""
        } else {
            ":2379"
        };
        let address = format!("https://{}{port}", member.name);
        if up.contains(id) {
            let has_leader = world.leader().is_some_and(|leader| {
                leader == id || reachability.reachable_from(id).contains(leader)
            });
            let error = if has_leader {
                ""
            } else {
                "etcdserver: no leader"
            };
            let is_leader = world.leader() == Some(id);
            let is_learner = learners.contains(id);
            let member_id = id.index() + 1;
            let index = world.committed_writes_on(id);
            abridged.push(vec![address.clone(), is_leader.to_string(), error.into()]);
            // ENDPOINT, ID, VERSION, DB SIZE, IS LEADER, IS LEARNER, RAFT TERM, RAFT INDEX,
            // RAFT APPLIED INDEX, ERRORS. The version, size and term are fixed placeholders.
            let _ = writeln!(
                rows,
                "{address}, {member_id:x}, 3.5.21, 20 kB, {is_leader}, {is_learner}, 2, {index}, {index}, {error}"
            );
        } else {
            let _ = writeln!(
                unreachable,
                "Failed to get the status of endpoint {address} (context deadline exceeded)"
            );
        }
        addresses.push(address);
    }
    let command = format!(
        "etcdctl endpoint status --endpoints={}",
        addresses.join(",")
    );
    let abridged = etcdctl::table(&["ENDPOINT", "IS LEADER", "ERRORS"], &abridged).join("\n");
    let status = (
        format!("{command} -w table"),
        format!("{unreachable}{abridged}\n"),
    );
    Terminal {
        commands: failed_write(world, has_route)
            .into_iter()
            .chain([status])
            .collect(),
        // The diagnosis needs every column.
        ..Terminal::from_commands(vec![(command, unreachable + &rows)])
    }
}
