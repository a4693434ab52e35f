//! Renders a figure's state as terminal output, which the diagnosis page then diagnoses.
//!
//! It is kept out of [`Figure`](crate::figure::Figure) so that the custom element does not include
//! it.

use std::fmt::Write;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::steps::GuideRun;
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_lessons::pv_binding::static_provisioning::Request;
use tsunagu_lessons::volumes::{self, Settings, UserAction, to_cluster};
use tsunagu_lessons::{late_binding, node_failure, outage, pv_binding, quorum, reclaim, rollout};
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::{Fix, Outage};
use tsunagu_model::cluster::{Command, Event, World};
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::{self, ContainerState};
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_printer::Kubectl;

/// Returns the terminal output for the state in a permalink code.
///
/// Returns `None` if the figure has no terminal view, if the cluster has no pod or PVC, or if the
/// lesson asks the reader to guess the outcome first and there is no guess yet.
///
/// # Errors
/// Returns an error if the code is invalid.
pub fn output(code: &str) -> Result<Option<String>, LinkError> {
    let (lesson, body) = permalink::decode(code)?;
    match lesson {
        volumes::SLUG => volumes_output(body),
        rollout::SLUG => rollout_output(body),
        node_failure::SLUG => node_failure_output(body),
        pv_binding::SLUG => pv_binding_output(body),
        reclaim::SLUG => reclaim_output(body),
        quorum::SLUG => {
            let (plan, commands) = quorum::Plan::parse_permalink(body)?;
            Ok(Some(etcdctl_output(plan.replay(commands).now())))
        }
        outage::state::SLUG => outage_output(body),
        late_binding::SLUG => {
            let run = GuideRun::replay(&GuideRun::parse_permalink(body)?);
            Ok(Some(sandbox_output(run.final_state())))
        }
        _ => Ok(None),
    }
}

/// Returns whether [`output`] has any text. This runs after every click, so lessons that always
/// have output are not simulated.
#[must_use]
pub fn has_output(code: &str) -> bool {
    match permalink::decode(code) {
        Ok((rollout::SLUG | quorum::SLUG | outage::state::SLUG | late_binding::SLUG, _)) => true,
        _ => output(code).is_ok_and(|text| text.is_some()),
    }
}

/// Renders `kubectl get` for the storage-related objects, and `kubectl describe` for the unhealthy
/// ones.
fn kubectl_output(world: &World, history: &[Event]) -> Option<String> {
    if world.pods().all(|(_, pod)| pod.removed) && world.claims().all(|(_, claim)| claim.removed) {
        return None;
    }
    let kubectl = Kubectl::new(world, history);
    let mut text = format!(
        "$ kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments -A -o wide\n{}",
        kubectl.get()
    );
    let mut describe = |kind: &str, name: &Name, description: Option<String>| {
        let description = description.unwrap_or_default();
        let _ = write!(text, "\n$ kubectl describe {kind} {name}\n{description}");
    };

    // A waiting pod may be blocked by a running one, so describe all pods if any is unhealthy.
    let pods = || world.pods().map(|(_, pod)| pod).filter(|pod| !pod.removed);
    if pods().any(|pod| !pod.ready || pod.deletion_requested_at.is_some()) {
        for pod in pods() {
            describe(
                "pod",
                &pod.name,
                kubectl.describe_pod(&pod.spec.namespace, &pod.name),
            );
        }
    }
    for (_, claim) in world.claims() {
        if !claim.removed && (!claim.bound || claim.deletion_requested_at.is_some()) {
            let spec = &claim.spec;
            describe(
                "pvc",
                &spec.name,
                kubectl.describe_claim(&spec.namespace, &spec.name),
            );
        }
    }

    // The trailing prompt shows that the output is not truncated.
    Some(text + "\n$ ")
}

/// Applies the commands and returns their events. Rejected commands have no effect.
fn apply_all(world: &mut World, commands: &[Command]) -> Vec<Event> {
    commands
        .iter()
        .filter_map(|command| world.apply(command).ok())
        .flatten()
        .collect()
}

fn volumes_output(body: &str) -> Result<Option<String>, LinkError> {
    let (settings, actions) = Settings::parse_permalink(body)?;
    let (world, history) = to_cluster::convert(&UserAction::replay(settings, actions));
    Ok(kubectl_output(&world, &history))
}

/// Renders the cluster at the selected frame of the rolling update.
fn rollout_output(body: &str) -> Result<Option<String>, LinkError> {
    let state = rollout::LessonState::parse_permalink(body)?;
    let run = state.scenario.simulate(TimingCase::Typical);
    let frame = &run.frames()[state.frame];
    Ok(kubectl_output(&frame.world, &frame.history))
}

/// Renders the cluster after the node has failed, just before the selected fix is applied. Returns
/// `None` until the reader has entered a guess, because the output would reveal the answer.
fn node_failure_output(body: &str) -> Result<Option<String>, LinkError> {
    let state = node_failure::LessonState::parse_permalink(body)?;
    let outage = Outage {
        fix: Fix::Wait,
        ..state.outage
    };
    let mut world = outage.world(TimingCase::Typical);
    let commands = outage.commands(&world);
    let history = apply_all(&mut world, &commands);
    Ok(state.guess.and_then(|_| kubectl_output(&world, &history)))
}

/// Renders the cluster after the PVC and then its pod have been created, with a minute for the
/// controllers to act on each. Returns `None` if the PVC is invalid.
fn pv_binding_output(body: &str) -> Result<Option<String>, LinkError> {
    let request = Request::from_actions(&pv_binding::parse_permalink(body)?);
    let mut world = request.cluster();
    let Ok(size) = request.quantity() else {
        return Ok(None);
    };
    let claim = request.claim(size);
    let Ok(mut history) = world.apply(&Command::CreateClaim(claim)) else {
        return Ok(None);
    };
    let minute = Command::Advance(Millis::minutes(1));
    history.extend(apply_all(
        &mut world,
        &[minute.clone(), Command::CreatePod(request.pod()), minute],
    ));
    Ok(kubectl_output(&world, &history))
}

fn reclaim_output(body: &str) -> Result<Option<String>, LinkError> {
    let (policy, clicks) = reclaim::parse_permalink(body)?;
    let mut world = reclaim::world(policy);
    let history: Vec<Event> = clicks
        .into_iter()
        .flat_map(|click| click.apply(&mut world))
        .collect();
    Ok(kubectl_output(&world, &history))
}

/// Renders the state just before the outage ends. Without a leader, `kubectl` gets no response, so
/// only etcd can be queried.
fn outage_output(body: &str) -> Result<Option<String>, LinkError> {
    let state = outage::state::LessonState::parse_permalink(body)?;
    let world = state.scenario(state.actions.len()).simulate();
    let Some(report) = world.report() else {
        return Ok(kubectl_output(&world.healthy_checkpoint().cluster, &[]));
    };
    let during_outage = &report.during_outage;
    if during_outage.quorum.leader().is_none() {
        return Ok(Some(etcdctl_output(&during_outage.quorum)));
    }
    let history = report
        .events
        .iter()
        .filter_map(|timed_event| match &timed_event.event {
            outage::ModelEvent::Cluster(event) if timed_event.at < during_outage.at => {
                Some(event.clone())
            }
            _ => None,
        });
    Ok(kubectl_output(
        &during_outage.cluster,
        &history.collect::<Vec<_>>(),
    ))
}

/// Renders the pods and nodes only. The volume is mounted outside Kubernetes, so files can be lost
/// while `kubectl` shows nothing wrong.
fn sandbox_output(world: &sandbox::World) -> String {
    let mut text = format!(
        "$ kubectl get pods -o wide\n{:16}READY   {:20}NODE\n",
        "NAME", "STATUS"
    );
    for (id, pod) in world
        .pod_ids()
        .zip(world.pods())
        .filter(|(_, pod)| !pod.removed)
    {
        let name = world.pod_name(id).as_str();
        let status = match pod.containers {
            _ if pod.terminating => "Terminating",
            ContainerState::Unscheduled => "Pending",
            ContainerState::Starting => "ContainerCreating",
            ContainerState::Running => "Running",
            ContainerState::Stopped => "Completed",
        };
        let ready = u8::from(pod.containers == ContainerState::Running);
        let node = pod
            .node
            .map_or("<none>", |node| world.nodes()[node.index()].name.as_str());
        let _ = writeln!(text, "{name:16}{ready}/1     {status:20}{node}");
    }
    let _ = writeln!(
        text,
        "\n$ kubectl get nodes\n{:16}{:28}ROLES",
        "NAME", "STATUS"
    );
    for node in world.nodes() {
        let status = if node.cordoned {
            "Ready,SchedulingDisabled"
        } else {
            "Ready"
        };
        let _ = writeln!(text, "{:16}{status:28}<none>", node.name.as_str());
    }
    text + "\n$ "
}

/// Renders `etcdctl endpoint status`. The command lists each member's address instead of using
/// `--cluster`, because listing the members requires quorum.
fn etcdctl_output(world: &tsunagu_model::quorum::World) -> String {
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
    format!(
        "$ etcdctl endpoint status --endpoints={}\n{unreachable}{rows}",
        addresses.join(",")
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_model::volume::ReclaimPolicy;

    #[test]
    fn states_with_nothing_to_show_have_no_output() {
        assert_eq!(
            output(&node_failure::LessonState::default().permalink()),
            Ok(None),
            "the reader has not guessed yet"
        );
        assert_eq!(
            output(&pv_binding::permalink(&[pv_binding::UserAction::SetSize(
                "0".into()
            )])),
            Ok(None),
            "the PVC is rejected"
        );
        let deleted = reclaim::permalink(
            ReclaimPolicy::Delete,
            &[
                reclaim::UserAction::ToggleClaim,
                reclaim::UserAction::TogglePod,
            ],
        );
        assert_eq!(output(&deleted), Ok(None), "the PVC and pod are deleted");
        assert_eq!(
            output(&pv_binding::permalink(&[
                pv_binding::UserAction::SetAccessMode(9)
            ])),
            Err(LinkError::InvalidState)
        );
    }
}
