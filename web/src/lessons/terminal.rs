//! Renders a lesson's state as terminal output, which [`Why`](crate::why::Why) then diagnoses.
//!
//! Only the full page uses this. It is kept out of [`Lesson`](crate::lesson::Lesson) so that the
//! custom element does not include it.

use std::fmt::Write;
use tsunagu_kubectl::print::Kubectl;
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_lessons::rule_book::static_provisioning::Request;
use tsunagu_lessons::volumes::{self, LinkState, Press, to_cluster};
use tsunagu_lessons::{blackout, late_binding, node_death, quorum, reclaim, rule_book};
use tsunagu_model::cluster::small::{Outage, Remedy};
use tsunagu_model::cluster::{Command, Event, World};
use tsunagu_model::sandbox::{self, Containers};
use tsunagu_model::time::{Millis, Pace};
use tsunagu_model::{Model, Timeline};
use tsunagu_words::why::Label;

/// Returns the terminal output for the state in a permalink code.
///
/// Returns `None` while the lesson is still waiting for the reader's guess, or if no pod or PVC
/// remains or was ever accepted.
///
/// # Errors
/// Returns an error if the code is invalid.
pub fn shown(code: &str) -> Result<Option<String>, LinkError> {
    let (lesson, body) = permalink::decode(code)?;
    match lesson {
        volumes::LESSON => volumes(body),
        node_death::LESSON => node_death(body),
        rule_book::LESSON => rule_book(body),
        reclaim::LESSON => reclaim(body),
        quorum::LESSON => quorum::Plan::read(body).map(|(plan, done)| Some(etcdctl(plan.replay(done).now()))),
        blackout::state::LESSON => blackout(body),
        late_binding::LESSON => late_binding::Change::read(body)
            .map(|change| Some(sandboxes(late_binding::Run::new(change).end()))),
        _ => Ok(None),
    }
}

/// Returns the caveat to show with the output for a permalink code, if any.
#[must_use]
pub fn caveat(code: &str) -> Option<Label> {
    matches!(permalink::decode(code), Ok((late_binding::LESSON, _))).then_some(Label::PastKubernetes)
}

/// Returns whether [`output`] has any text. This runs after every click, so lessons that always
/// have output are not simulated.
#[must_use]
pub fn shows(code: &str) -> bool {
    matches!(
        permalink::decode(code),
        Ok((quorum::LESSON | blackout::state::LESSON | late_binding::LESSON, _))
    ) || shown(code).is_ok_and(|text| text.is_some())
}

/// Renders `kubectl get` for the storage-related objects, and `kubectl describe` for the unhealthy
/// ones.
fn kubectl(world: &World, history: &[Event]) -> Option<String> {
    if world.pods().all(|(_, pod)| pod.gone) && world.claims().all(|(_, claim)| claim.gone) {
        return None;
    }
    let kubectl = Kubectl::new(world, history);
    let mut text = format!(
        "$ kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments -A -o wide\n{}",
        kubectl.get()
    );
    let claims = world.claims().filter(|(_, claim)| !claim.gone && (!claim.bound || claim.deleted.is_some()));
    let claims = claims.map(|(_, claim)| {
        let spec = &claim.spec;
        ("pvc", &spec.name, kubectl.describe_claim(&spec.namespace, &spec.name))
    });
    // A waiting pod may be blocked by a running one, so describe all pods if any is unhealthy.
    let there = || world.pods().filter(|(_, pod)| !pod.gone);
    let well = there().all(|(_, pod)| pod.ready && pod.deleted.is_none());
    let pods = there().filter(|_| !well);
    let pods = pods.map(|(_, pod)| ("pod", &pod.name, kubectl.describe_pod(&pod.spec.namespace, &pod.name)));
    for (kind, name, described) in pods.chain(claims) {
        let _ = write!(text, "\n$ kubectl describe {kind} {name}\n{}", described.unwrap_or_default());
    }
    // The trailing prompt shows that the output is not truncated.
    Some(text + "\n$ ")
}

/// Applies the commands and returns their events. Rejected commands have no effect.
fn play(world: &mut World, commands: &[Command]) -> Vec<Event> {
    commands.iter().filter_map(|command| world.apply(command).ok()).flatten().collect()
}

fn volumes(body: &str) -> Result<Option<String>, LinkError> {
    let timeline = match LinkState::read(body)? {
        LinkState::Story(story) => {
            let mut timeline = Timeline::of(story.given);
            for command in story.steps {
                timeline.apply(command);
            }
            timeline
        }
        LinkState::Demo(settings, actions) => Press::replay(settings, actions),
    };
    let (world, history) = to_cluster::cluster(&timeline);
    Ok(kubectl(&world, &history))
}

/// Renders the state at the time of the fix, before the fix is applied.
fn node_death(body: &str) -> Result<Option<String>, LinkError> {
    let saved = node_death::Saved::read(body)?;
    let outage = Outage { remedy: Remedy::Wait, ..saved.outage };
    let mut world = outage.world(Pace::Usual);
    let commands = outage.commands(&world);
    let history = play(&mut world, &commands);
    Ok(saved.guess.and_then(|_| kubectl(&world, &history)))
}

fn rule_book(body: &str) -> Result<Option<String>, LinkError> {
    let request = Request::after(&rule_book::read(body)?);
    let mut world = request.cluster();
    let Ok(size) = request.quantity() else { return Ok(None) };
    let claim = request.claim(size);
    let Ok(mut history) = world.apply(&Command::CreateClaim(claim)) else { return Ok(None) };
    let minute = Command::Advance(Millis::minutes(1));
    history.extend(play(&mut world, &[minute.clone(), Command::CreatePod(request.pod()), minute]));
    Ok(kubectl(&world, &history))
}

fn reclaim(body: &str) -> Result<Option<String>, LinkError> {
    let (policy, presses) = reclaim::read(body)?;
    let mut world = reclaim::world(policy);
    let history: Vec<Event> = presses.into_iter().flat_map(|press| press.play(&mut world)).collect();
    Ok(kubectl(&world, &history))
}

/// Renders the state just before the outage ends. Without a leader, `kubectl` gets no response, so
/// only etcd can be queried.
fn blackout(body: &str) -> Result<Option<String>, LinkError> {
    let saved = blackout::state::Saved::read(body)?;
    let world = crate::lessons::blackout::world(saved.asked(saved.presses.len()));
    let Some(answer) = world.answer() else { return Ok(kubectl(&world.at_work().cluster, &[])) };
    let dark = &answer.dark;
    if dark.quorum.leader().is_none() {
        return Ok(Some(etcdctl(&dark.quorum)));
    }
    let history = answer.moments.iter().filter_map(|moment| match &moment.event {
        blackout::ModelEvent::Cluster(event) if moment.at < dark.at => Some(event.clone()),
        _ => None,
    });
    Ok(kubectl(&dark.cluster, &history.collect::<Vec<_>>()))
}

/// Renders the pods and nodes only. The volume is mounted outside Kubernetes, so files can be lost
/// while `kubectl` shows nothing wrong.
fn sandboxes(world: &sandbox::World) -> String {
    let mut text = format!("$ kubectl get pods -o wide\n{:16}READY   {:20}NODE\n", "NAME", "STATUS");
    for (id, pod) in world.pod_ids().zip(world.pods()).filter(|(_, pod)| !pod.gone) {
        let name = world.pod_name(id).as_str();
        let status = match pod.containers {
            _ if pod.deleting => "Terminating",
            Containers::Unscheduled => "Pending",
            Containers::Starting => "ContainerCreating",
            Containers::Running => "Running",
            Containers::Stopped => "Completed",
        };
        let ready = u8::from(pod.containers == Containers::Running);
        let node = pod.node.map_or("<none>", |node| world.nodes()[node.index()].name.as_str());
        let _ = writeln!(text, "{name:16}{ready}/1     {status:20}{node}");
    }
    let _ = writeln!(text, "\n$ kubectl get nodes\n{:16}{:28}ROLES", "NAME", "STATUS");
    for node in world.nodes() {
        let status = if node.cordoned { "Ready,SchedulingDisabled" } else { "Ready" };
        let _ = writeln!(text, "{:16}{status:28}<none>", node.name.as_str());
    }
    text + "\n$ "
}

/// Queries each member by its own address, because listing the members requires quorum.
fn etcdctl(world: &tsunagu_model::quorum::World) -> String {
    let (placement, reach) = (world.placement(), world.reach());
    let (up, learners) = (placement.up(world.failed()), placement.learners());
    let (mut addresses, mut silent, mut rows) = (Vec::new(), String::new(), String::new());
    for id in placement.present().iter() {
        let Some(member) = placement.member(id) else { continue };
        // The name of a pasted member may already include a port.
        let address =
            format!("https://{}{}", member.name, if member.name.contains(':') { "" } else { ":2379" });
        if up.has(id) {
            let led = world.leader().is_some_and(|leader| leader == id || reach.of(id).has(leader));
            let error = if led { "" } else { "etcdserver: no leader" };
            let (leads, learner) = (world.leader() == Some(id), learners.has(id));
            let (number, index) = (id.index() + 1, world.has_writes(id));
            // ID, VERSION, DB SIZE, IS LEADER, IS LEARNER, RAFT TERM, RAFT INDEX, RAFT APPLIED INDEX, ERRORS
            let _ = writeln!(
                rows,
                "{address}, {number:x}, 3.5.21, 20 kB, {leads}, {learner}, 2, {index}, {index}, {error}"
            );
        } else {
            let _ = writeln!(
                silent,
                "Failed to get the status of endpoint {address} (context deadline exceeded)"
            );
        }
        addresses.push(address);
    }
    format!("$ etcdctl endpoint status --endpoints={}\n{silent}{rows}", addresses.join(","))
}

/// Returns the diagnosed cause for the state in a permalink code. The lessons' tests check it at
/// every suggested step.
#[cfg(test)]
pub(crate) fn cause(code: &str) -> Option<tsunagu_diagnose::Cause> {
    let seen = tsunagu_kubectl::read(&shown(code).expect("the permalink should be valid")?);
    let answers = tsunagu_diagnose::answer(&seen, tsunagu_words::Lang::En);
    assert_eq!(answers.unread, [], "{code}");
    answers.answers.first().map(|answer| answer.cause)
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_diagnose::Cause;
    use tsunagu_lessons::rule_book::static_provisioning::Field;
    use tsunagu_lessons::volumes::{NODE_A, NODE_B, Settings};
    use tsunagu_model::volume::{AccessMode, Binding, Reclaim};

    #[test]
    fn what_waits_beside_the_way_of_the_guide_is_answered_too() {
        use Press::{Attach, DeleteClaim, Mount, UnmountAll};
        let single_pod = Settings { mode: AccessMode::ReadWriteOncePod, ..Settings::default() };
        assert_eq!(
            cause(&single_pod.link([Attach(NODE_A), Mount(NODE_A), Mount(NODE_A)])),
            Some(Cause::Rwop)
        );
        let delayed = Settings { binding: Binding::WaitForFirstConsumer, ..Settings::default() };
        assert_eq!(cause(&delayed.link([])), Some(Cause::WaitsForFirstConsumer));
        let volumes = |actions: &[Press]| cause(&Settings::default().link(actions.iter().copied()));
        assert_eq!(volumes(&[Attach(NODE_A), Mount(NODE_A), DeleteClaim]), Some(Cause::InUseProtection));
        assert_eq!(volumes(&[DeleteClaim, Attach(NODE_A)]), Some(Cause::ClaimMissing));
        // These resolve with time: the disk has yet to be attached, or to be detached from the
        // other node.
        assert_eq!(volumes(&[Mount(NODE_A)]), Some(Cause::SlowButNormal));
        assert_eq!(
            volumes(&[Attach(NODE_A), Mount(NODE_A), UnmountAll, Attach(NODE_B)]),
            Some(Cause::SlowButNormal)
        );
        for (field, option) in [(Field::Class, 0), (Field::Binding, 1), (Field::Class, 2)] {
            let actions = [rule_book::Press::Size("60Gi".into()), rule_book::Press::Choose(field, option)];
            assert_eq!(cause(&rule_book::link(&actions)), Some(Cause::NoMatchingVolume), "{actions:?}");
        }
        let actions = [reclaim::Press::Claim, reclaim::Press::Pod, reclaim::Press::Pod];
        assert_eq!(cause(&reclaim::link(Reclaim::Delete, &actions)), Some(Cause::ClaimMissing));
    }

    #[test]
    fn a_blackout_and_a_sandbox_are_answered_as_their_lessons_say() {
        let night = |example, domain| {
            let presses = vec![blackout::state::Press::Lose(domain)];
            cause(&blackout::state::Saved { example, presses }.link(1))
        };
        assert_eq!(night(blackout::Example::TwoSites, "hv-a"), Some(Cause::QuorumLost));
        assert_eq!(night(blackout::Example::ThreeSites, "site-a"), Some(Cause::NodeDead));
        for change in late_binding::Change::all() {
            // A table does not show why a pod is terminating.
            let terminating = shown(&change.link()).expect("the permalink should be valid").expect("there should be output").contains("Terminating");
            assert!(
                cause(&change.link()).is_some_and(|cause| cause != Cause::Unknown || terminating),
                "{change:?}"
            );
        }
        let stuck = shown(&late_binding::Change::LeftOut(late_binding::Step::Unmount).link());
        assert!(stuck.expect("the permalink should be valid").expect("there should be output").contains("Terminating"));
        assert_eq!(cause(&late_binding::Change::None.link()), Some(Cause::Healthy));
    }

    #[test]
    fn a_pod_that_nothing_makes_again_is_deleted_and_not_scaled() {
        let code =
            Settings::default().link([Press::Attach(NODE_A), Press::Mount(NODE_A), Press::Attach(NODE_B)]);
        let seen = tsunagu_kubectl::read(&shown(&code).expect("the permalink should be valid").expect("there should be output"));
        let answers = tsunagu_diagnose::answer(&seen, tsunagu_words::Lang::En);
        assert!(answers.answers[0].ways[1].commands[0].contains("kubectl delete pod web-1 "));
    }

    #[test]
    fn where_a_terminal_tells_nothing_there_is_no_text() {
        assert_eq!(shown(&node_death::Saved::default().link()), Ok(None), "the reader has not guessed yet");
        assert_eq!(
            shown(&rule_book::link(&[rule_book::Press::Size("0".into())])),
            Ok(None),
            "the PVC is rejected"
        );
        let deleted = reclaim::link(Reclaim::Delete, &[reclaim::Press::Claim, reclaim::Press::Pod]);
        assert_eq!(shown(&deleted), Ok(None), "the PVC and pod are deleted");
        assert_eq!(shown(&rule_book::link(&[rule_book::Press::Mode(9)])), Err(LinkError::InvalidState));
    }
}
