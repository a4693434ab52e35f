//! The terminals of the figures that run the `sandbox` or the `quorum` simulator.

use super::{Caveat, Terminal};
use crate::late_binding::warm_pool::{CLAIM, HOST_MOUNT};
use std::fmt::Write;
use tsunagu_lessons::late_binding::steps::GuideRun;
use tsunagu_lessons::late_binding::warm_pool::{Setting, WarmPool};
use tsunagu_lessons::late_binding::{self, Scenario};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum;
use tsunagu_model::sandbox::{ContainerState, World};
use tsunagu_printer::table;

const API_VERSION: &str = "extensions.agents.x-k8s.io/v1alpha1";

/// The [`Observe`](super::Observe) function of [`SANDBOX_QUORUM`](crate::SANDBOX_QUORUM).
///
/// # Errors
/// If the body is not a state of the figure.
pub fn sandbox_quorum(slug: &str, body: &str) -> Result<Option<Terminal>, LinkError> {
    const CLAIM_SLUG: &str = CLAIM.slug;
    const MOUNT_SLUG: &str = HOST_MOUNT.slug;
    let warm_pool =
        || WarmPool::parse_permalink(body).map(|actions| WarmPool::replay(&actions).world);
    Ok(Some(match slug {
        quorum::SLUG => {
            let (plan, commands) = quorum::Plan::parse_permalink(body)?;
            etcd(plan.replay(commands).now())
        }
        CLAIM_SLUG => Terminal {
            caveat: None,
            ..sandbox(&warm_pool()?, &[pool, claim], None)
        },
        MOUNT_SLUG => sandbox(&warm_pool()?, &[pod], Some("warm-1")),
        WarmPool::SLUG => sandbox(&warm_pool()?, &[template], None),
        late_binding::SLUG => {
            let run = GuideRun::replay(&GuideRun::parse_permalink(body)?);
            sandbox(run.final_state(), &[claim, pod], None)
        }
        _ => return Ok(None),
    }))
}

/// Returns these manifests, all pods or `only` one, and the nodes if one is cordoned.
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
    let mut commands = vec![(format!("kubectl get {object} -o wide"), pods)];
    if world.nodes().iter().any(|node| node.cordoned) {
        let nodes = world.nodes().iter().map(|node| {
            let status = if node.cordoned {
                "Ready,SchedulingDisabled"
            } else {
                "Ready"
            };
            [node.name.as_str(), status, "<none>"].map(String::from)
        });
        let nodes = table(&["NAME", "STATUS", "ROLES"], nodes.collect(), "   ");
        commands.push(("kubectl get nodes".to_owned(), nodes));
    }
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

/// Renders `etcdctl endpoint status`. The command lists each member's address instead of using
/// `--cluster`, because listing the members requires quorum.
pub(super) fn etcd(world: &tsunagu_model::quorum::World) -> Terminal {
    let placement = world.placement();
    let reachability = world.reachability();
    let up = placement.up(world.failed());
    let learners = placement.learners();

    let mut addresses = Vec::new();
    let mut unreachable = String::new();
    let mut rows = String::new();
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
    Terminal::from_commands(vec![(command, unreachable + &rows)])
}
