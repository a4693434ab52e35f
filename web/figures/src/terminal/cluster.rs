//! Builds the [`Terminal`] (manifests and command output) of each figure whose state can be shown
//! as a simulated cluster.

use super::sandbox_quorum::etcd;
use super::{Caveat, Dump, Terminal, get_nodes};
use crate::storage::Orders;
use std::fmt::Write;
use tsunagu_lessons::node_failure::unreachable;
use tsunagu_lessons::outage::request_path;
use tsunagu_lessons::outage::shop::Part;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::volumes::{self, Call, Scene, Service, Session, to_cluster};
use tsunagu_lessons::{node_failure, outage, pv_binding, reclaim, rollout};
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::Failure;
use tsunagu_model::cluster::observed::{ClaimPhase, ClusterSnapshot, Volume};
use tsunagu_model::cluster::{Command, Event, Timings, World};
use tsunagu_model::names::Name;
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_printer::Resource::{Attachments, Claims, Nodes, Pods, Volumes};
use tsunagu_printer::{Printer, Resource, manifest};

/// Returns the terminal for a figure of the bundle [`CHAPTER`](crate::CHAPTER), given its slug and
/// a permalink body. See [`Observe`](super::Observe).
///
/// # Errors
/// If the body is not a state of the figure.
pub fn chapter(slug: &str, body: &str) -> Result<Option<Terminal>, LinkError> {
    let Some(scene) = Scene::from_slug(slug) else {
        return Ok(None);
    };
    let (manifests, resources): (&[Manifest], &[Resource]) = match scene {
        Scene::Provision => (&[claim, class], &[Claims, Volumes]),
        Scene::AttachMount | Scene::Sharing => (&[claim, pod], &[Attachments, Pods]),
        Scene::Moving => (&[claim, pod], &[Nodes, Attachments, Pods]),
        Scene::Zones => (&[class], &[Claims, Pods]),
        Scene::Full => (&[class, claim, pod], &[Claims, Attachments, Pods]),
    };
    let observe = |cluster: &volumes::Cluster| {
        let (world, history) = to_cluster::convert(cluster);
        let caveat = if !cluster.unconfirmed().is_empty() {
            Some(Caveat::ForceDetached)
        } else if cluster.is_mounted_out_of_reach() {
            Some(Caveat::CutOff)
        } else {
            to_cluster::implied_pod(cluster).map(|_| Caveat::WaitingPod)
        };
        let mut terminal = Terminal {
            behind: csi_calls(cluster),
            orders: crate::volumes::orders(cluster),
            caveat,
            ..terminal(&world, &history, manifests, resources)
        };
        // Kubernetes passes a class's parameters to the driver unread, so the simulator has none.
        if let (Scene::Provision, Some(class)) = (scene, terminal.manifests.last_mut()) {
            let _ = writeln!(class, "parameters:\n  type: {}", cluster.class().kind());
        }
        terminal
    };
    let session = Session::parse_permalink(scene, body)?;
    if let [cluster] = session.clusters() {
        return Ok(Some(observe(cluster)));
    }

    // Each cluster is a context of kubectl. The diagnosis and the playground get the first.
    let terminals = session.clusters().iter().map(|cluster| {
        let mut terminal = observe(cluster);
        for (line, _) in &mut terminal.commands {
            let _ = write!(line, " --context {}", cluster.settings.binding.as_str());
        }
        terminal.behind.clear();
        terminal
    });
    Ok(terminals.reduce(|mut all, other| {
        all.manifests.extend(other.manifests);
        all.commands.extend(other.commands);
        all
    }))
}

/// Returns the calls to the CSI driver that the last action made, each with its service.
fn csi_calls(cluster: &volumes::Cluster) -> Vec<String> {
    let world = cluster.history.now();
    let line = |Call { service, name }| match service {
        Service::Controller => format!("{name:<26}# Controller service"),
        Service::Node(node) => {
            let node = world.node(node).map_or("", |node| node.name.as_str());
            format!("{name:<26}# {node}: Node service")
        }
    };
    cluster.calls().into_iter().map(line).collect()
}

/// Returns the terminal for a figure of the bundle [`OUTAGE`](crate::OUTAGE), given its slug and a
/// permalink body. See [`Observe`](super::Observe).
///
/// # Errors
/// If the body is not a state of the figure.
pub fn outage(slug: &str, body: &str) -> Result<Option<Terminal>, LinkError> {
    // The other figure has none, since it would give away the part that broke.
    if slug != request_path::SLUG {
        return Ok(None);
    }
    let run = request_path::Run::parse_permalink(body)?;
    let (now, events) = run.history();
    let has_load_balancer = run.result().is_on(Part::LoadBalancer);
    Ok(Some(at_checkpoint(
        &now,
        &events,
        has_load_balancer,
        |now, history| terminal(&now.cluster, history, &[], &[Nodes, Pods]),
    )))
}

/// Returns the terminal for a figure of the bundle [`CLUSTER`](crate::CLUSTER), given its slug and
/// a permalink body. See [`Observe`](super::Observe).
///
/// # Errors
/// If the body is not a state of the figure.
pub fn cluster(slug: &str, body: &str) -> Result<Option<Terminal>, LinkError> {
    if let Some(scene) = node_failure::Scene::from_slug(slug) {
        return Ok(Some(node_failure(scene, scene.parse_permalink(body)?)));
    }
    if let Some(scene) = pv_binding::Scene::from_slug(slug) {
        return Ok(Some(pv_binding(scene, &scene.parse_permalink(body)?)));
    }
    Ok(Some(match slug {
        rollout::SLUG => {
            let state = rollout::FigureState::parse_permalink(body)?;
            let run = state.scenario.simulate(TimingCase::Typical);
            let frame = &run.frames()[state.frame];
            let mut terminal =
                terminal(&frame.world, &frame.history, &[deployment, claim], &[Pods]);
            terminal.orders =
                crate::rollout::orders(&run, &crate::rollout::clock(&run, state.frame), false);
            terminal
                .commands
                .extend(crate::rollout::deadline_report(frame));
            terminal
        }
        // The cluster that the reader acted on last. Until then, both look the same.
        unreachable::SLUG => {
            let clicks = unreachable::parse_permalink(body)?;
            let failure = clicks.last().map_or(Failure::Power, |click| click.0);
            let cluster = unreachable::Cluster::after(failure, &clicks);
            Terminal {
                is_in_figure: true,
                orders: crate::node_failure::unreachable::orders(&cluster, None),
                ..failed_node(&cluster.world, &cluster.events)
            }
        }
        _ if reclaim::Scene::from_slug(slug).is_some() => {
            let mut world = reclaim::world();
            let clicks = reclaim::parse_permalink(body)?.into_iter();
            let history: Vec<Event> = clicks.flat_map(|click| click.apply(&mut world)).collect();
            // These manifests have UIDs, which only the simulator knows.
            let ClusterSnapshot {
                volumes, claims, ..
            } = Printer::new(&world, &history).snapshot().clone();
            let bound = |volume: &Volume| {
                let mut volumes = world.volumes();
                volumes
                    .find(|(_, it)| it.spec.name == volume.spec.name)?
                    .1
                    .claim
            };
            let volume = volumes.first().map(|it| manifest::volume(it, bound(it)));
            let claim = claims
                .last()
                .map(|it| manifest::claim(it, reclaim::current_claim(&world)));
            Terminal {
                manifests: volume.into_iter().chain(claim).collect(),
                orders: crate::reclaim::orders(&world, reclaim::ORIGINAL_VOLUME),
                ..terminal(&world, &history, &[], &[Claims, Volumes, Pods])
            }
        }
        _ => return Ok(None),
    }))
}

/// Shows the time on the clock. Until the reader has guessed, that is the moment of the failure,
/// because anything later would reveal the answer.
fn node_failure(scene: node_failure::Scene, state: node_failure::FigureState) -> Terminal {
    let elapsed = scene.reveals(state).then_some(state.elapsed);
    let (world, history) =
        node_failure::trace::cluster_at(&state.outage, elapsed.unwrap_or_default());
    let terminal = failed_node(&world, &history);
    Terminal {
        dump: elapsed.and(terminal.dump),
        ..terminal
    }
}

fn failed_node(world: &World, history: &[Event]) -> Terminal {
    let terminal = terminal(world, history, &[node, claim], &[Nodes, Pods, Attachments]);
    let is_hidden = world
        .pods()
        .any(|(_, pod)| pod.removed && pod.process_running);
    Terminal {
        caveat: is_hidden.then_some(Caveat::ForceDetached),
        ..terminal
    }
}

/// Shows the cluster after the PVC and then its pod have been created, with a minute for the
/// controllers to act on each. Until the result is shown, the PVC has only just been created or,
/// in a small figure, does not exist.
fn pv_binding(scene: pv_binding::Scene, clicks: &[pv_binding::UserAction]) -> Terminal {
    let request = scene.request(clicks);
    let exists = scene == pv_binding::Scene::Full || scene.reveals(clicks);
    let mut world = request.cluster();
    let create = |size| world.apply(&Command::CreateClaim(request.claim(size))).ok();
    let created = request.quantity().ok().filter(|_| exists).and_then(create);
    let runs_controllers = created.is_some() && scene.reveals(clicks);
    let mut history = created.unwrap_or_default();
    if runs_controllers {
        let minute = Command::Advance(Millis::minutes(1));
        for command in [minute.clone(), Command::CreatePod(request.pod()), minute] {
            history.extend(world.apply(&command).unwrap_or_default());
        }
    }
    let mut terminal = terminal(&world, &history, &[claim, class], &[Claims, Volumes, Pods]);
    if scene == pv_binding::Scene::Class {
        terminal.orders = Orders::saved();
    }
    terminal
}

/// Returns the terminal of a cluster at the end of its outage, or of the healthy cluster if no
/// outage was simulated. If etcd has no leader, `kubectl` gets no response, so only etcd can be
/// queried.
#[must_use]
pub fn during_outage(world: &outage::World) -> Terminal {
    let Some(report) = world.report() else {
        return whole_cluster(&world.healthy_checkpoint(), &[]);
    };
    let now = &report.during_outage;
    let before_recovery = report.events.partition_point(|event| event.at < now.at);
    let events = &report.events[..before_recovery];
    at_checkpoint(now, events, report.has_load_balancer(), whole_cluster)
}

/// Returns the state of etcd if it has no quorum, or else the `tables` of the cluster after these
/// events.
fn at_checkpoint(
    now: &outage::Checkpoint,
    events: &[outage::TimedEvent],
    has_load_balancer: bool,
    tables: fn(&outage::Checkpoint, &[Event]) -> Terminal,
) -> Terminal {
    if now.quorum.leader().is_none() {
        return etcd(&now.quorum, has_load_balancer);
    }
    let history = events.iter().filter_map(|timed| match &timed.event {
        outage::ModelEvent::Cluster(event) => Some(event.clone()),
        outage::ModelEvent::Quorum(_) => None,
    });
    let is_cut_off = now
        .cluster
        .nodes()
        .any(|(_, node)| node.powered && !node.connected);
    let bypass = (!has_load_balancer).then_some(Caveat::LoadBalancerDown);
    Terminal {
        caveat: bypass.or(is_cut_off.then_some(Caveat::CutOff)),
        ..tables(now, &Vec::from_iter(history))
    }
}

/// Returns the nodes and the pods. Only the `quorum` simulator has the control plane nodes.
fn whole_cluster(now: &outage::Checkpoint, history: &[Event]) -> Terminal {
    let row = |name: &str, is_ready, role| {
        [name, if is_ready { "Ready" } else { "NotReady" }, role].map(String::from)
    };
    let is_unnoticed = now.at <= Timings::default().node_unreachable.typical;
    let members = now.quorum.placement().members().iter().enumerate();
    let control_plane = members.map(|(index, member)| {
        row(
            &member.name,
            is_unnoticed || now.quorum.api_server_status(index).serving,
            "control-plane",
        )
    });
    let workers = now
        .cluster
        .nodes()
        .map(|(_, node)| row(node.spec.name.as_str(), node.is_ready(), "<none>"));
    let mut terminal = terminal(&now.cluster, history, &[], &[Pods]);
    terminal
        .commands
        .insert(0, get_nodes(control_plane.chain(workers).collect()));
    terminal
}

/// Returns these manifests of a cluster, the tables of these resources, and any warnings.
fn terminal(
    world: &World,
    history: &[Event],
    manifests: &[Manifest],
    resources: &[Resource],
) -> Terminal {
    let printer = Printer::new(world, history);
    let get = |arguments: &str, output| (format!("kubectl get {arguments}"), output);
    let tables = resources
        .iter()
        .map(|&resource| get(resource.arguments(), printer.list(resource)));
    let warnings = printer
        .warnings()
        .map(|output| get("events --field-selector type=Warning", output));
    let ClusterSnapshot { pods, claims, .. } = printer.snapshot();
    let is_empty = pods.iter().all(|pod| pod.removed) && claims.is_empty();
    Terminal {
        manifests: manifests
            .iter()
            .filter_map(|manifest| manifest(printer.snapshot()))
            .collect(),
        commands: tables.chain(warnings).collect(),
        dump: (!is_empty).then(|| Dump::Cluster(Box::new(printer))),
        source: Some((world.clone(), history.to_vec())),
        ..Terminal::default()
    }
}

/// Selects the object of one kind that a figure is about, and returns its manifest.
type Manifest = fn(&ClusterSnapshot) -> Option<String>;

fn claim(cluster: &ClusterSnapshot) -> Option<String> {
    cluster.claims.last().map(|it| manifest::claim(it, None))
}

/// Selects the StorageClass of the PVC or, without a PVC, the first one.
fn class(cluster: &ClusterSnapshot) -> Option<String> {
    let claim = cluster.claims.last();
    let mut classes = cluster.classes.iter();
    let class =
        classes.find(|class| claim.is_none_or(|it| it.spec.class.as_ref() == Some(&class.name)));
    class.map(manifest::class)
}

fn pod(cluster: &ClusterSnapshot) -> Option<String> {
    cluster
        .pods
        .iter()
        .rfind(|pod| !pod.removed)
        .map(manifest::pod)
}

fn deployment(cluster: &ClusterSnapshot) -> Option<String> {
    manifest::deployment(&cluster.workloads.first()?.spec)
}

fn node(cluster: &ClusterSnapshot) -> Option<String> {
    let node = cluster
        .nodes
        .first()
        .filter(|node| node.removed_at.is_none());
    node.map(manifest::node)
}

/// Renders `kubectl get` for the storage-related objects, and `kubectl describe` for the unhealthy
/// ones.
pub(super) fn dump(printer: &Printer) -> String {
    let ClusterSnapshot { pods, claims, .. } = printer.snapshot();
    let mut text = format!(
        "$ kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments -A -o wide\n{}",
        printer.get()
    );
    let mut describe = |kind: &str, name: &Name, description: Option<String>| {
        let description = description.unwrap_or_default();
        let _ = write!(text, "\n$ kubectl describe {kind} {name}\n{description}");
    };

    // A waiting pod may be blocked by a running one, so describe all pods if any is unhealthy.
    let pods = || pods.iter().filter(|pod| !pod.removed);
    if pods().any(|pod| !pod.ready || pod.deletion_requested_at.is_some()) {
        for pod in pods() {
            describe(
                "pod",
                &pod.spec.name,
                printer.describe_pod(&pod.spec.namespace, &pod.spec.name),
            );
        }
    }
    for claim in claims {
        if claim.phase != ClaimPhase::Bound || claim.deletion_requested_at.is_some() {
            let spec = &claim.spec;
            describe(
                "pvc",
                &spec.name,
                printer.describe_claim(&spec.namespace, &spec.name),
            );
        }
    }
    text + "\n"
}
