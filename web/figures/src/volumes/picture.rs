//! The diagram of the three stages: the provisioned volume, the nodes that it is attached to, and
//! the pods that mount it.

use super::controls::{buttons, class_choice};
use super::{Click, services};
use crate::description::Description;
use crate::figure::{Context, NewPod};
use crate::storage::{Column, Line, Orders, writer_of};
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text::{self as messages, Label};
use tsunagu_lessons::volumes::{Cluster, NODE_A, NODE_B, Scene, Session, UserAction, latest_claim};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::volume::AccessMode;
use tsunagu_ui::components::{FileDisk, Icon, PodPicture, PodState, Pods, Shape, Writer};
use yew::prelude::*;

/// The state to draw, with the controls of its scene.
pub(super) struct Picture<'a> {
    pub(super) session: &'a Session,
    pub(super) context: &'a Context<Click>,
}

/// Returns the position of a node.
pub(super) const fn column(node: NodeId) -> Column {
    match node {
        NODE_A => Column::Left,
        _ => Column::Right,
    }
}

impl Picture<'_> {
    pub(super) fn render(&self) -> Html {
        let clusters = self.session.clusters().iter();
        html! {
            <>
                <div class="side-by-side">{ for clusters.map(|cluster| self.cluster(cluster)) }</div>
                if self.session.scene() == Scene::Zones {
                    <p class="both">{ Label::BothClusters.text(self.context.lang) }</p>
                }
                if self.session.scene() == Scene::Provision {
                    { class_choice(self.session.cluster(), self.context) }
                }
                <div class="actions">{ for buttons(self.session.cluster(), None, self.context) }</div>
            </>
        }
    }

    fn cluster(&self, cluster: &Cluster) -> Html {
        let (scene, lang) = (self.session.scene(), self.context.lang);
        let world = cluster.history.now();
        let nodes = [NODE_A, NODE_B];
        let volume = cluster.volume();
        let zone_of = |node| world.node(node)?.zone.as_ref();
        let volume_zone = volume.and_then(|volume| volume.zone.as_ref());
        // The storage is beside the Controller service, which is on the left.
        let without_zone = if scene.has_services() {
            Column::Right
        } else {
            Column::Center
        };
        let volume_column = nodes
            .iter()
            .find(|&&node| volume_zone.is_some() && zone_of(node) == volume_zone)
            .map_or(without_zone, |&node| column(node));
        let zones = nodes.iter().filter_map(|&node| {
            let class = classes!("zone", column(node).class());
            Some(html! { <div {class} aria-hidden="true">{ zone_of(node)?.to_string() }</div> })
        });
        let binding = cluster.settings.binding.as_str();
        let name = (scene == Scene::Zones).then_some(binding);
        let kind = (scene == Scene::Provision).then(|| cluster.class().kind());
        html! {
            <div class="stages" data-binding={binding} role={name.and(Some("group"))} aria-label={name}>
                if scene == Scene::Full {
                    <StageLabels {lang} />
                }
                { self.claim(cluster) }
                <>{ for zones }</>
                if scene.has_services() {
                    { services::central(cluster, lang) }
                }
                <div class={classes!("volume", volume_column.class())} data-kind={kind.filter(|_| volume.is_some())}>
                    <FileDisk
                        {lang}
                        volume={volume.map(|volume| volume.name.to_string())}
                        absent={messages::label(Label::NoVolume, cluster, lang)}
                        blank={kind}
                        file={orders(cluster).file(lang)}
                    />
                    { volume_zone.map(|zone| Description::Location.render(zone.as_str(), lang)) }
                </div>
                if matches!(scene, Scene::Sharing | Scene::Moving) {
                    <NewPod {lang} />
                } else if scene == Scene::Zones {
                    // These pods wait for the scheduler, so they have no node.
                    <Pods {lang} pods={Vec::from_iter(waiting_pods(cluster, NODE_B))} attached=false />
                }
                if scene != Scene::Provision {
                    { for nodes.iter().filter_map(|&node| self.line(cluster, node, volume_column)) }
                }
                <>{ for nodes.iter().filter_map(|&node| self.node(cluster, node)) }</>
                if scene == Scene::Zones {
                    { milestones(cluster, lang) }
                }
            </div>
        }
    }

    /// Renders the PVC. Only [`Scene::Full`] also has a badge that says where its volume is.
    fn claim(&self, cluster: &Cluster) -> Html {
        let (world, lang) = (cluster.history.now(), self.context.lang);
        let id = latest_claim(world);
        let scene = self.session.scene();
        let name = messages::label(Label::Claim, cluster, lang);
        let spec = world
            .claim(id)
            .filter(|claim| claim.phase.exists())
            .map(|claim| &claim.spec);
        html! {
            <p class="claim">
                if scene == Scene::Zones {
                    <strong>{ cluster.settings.binding.as_str() }</strong>
                }
                if let Some(spec) = spec {
                    <span data-term="pvc">
                        {match scene {
                            Scene::Provision => format!("{name} · {} GiB", spec.size_gib),
                            Scene::Zones | Scene::Full => name.into(),
                            // The lesson has these figures before it needs the term PVC.
                            _ => spec.mode.as_str().into(),
                        }}
                    </span>
                    if scene == Scene::Provision {
                        { format!(" {}: {}", messages::label(Label::Class, cluster, lang), spec.class) }
                    }
                } else {
                    <span class="absent" data-term="pvc">{ messages::label(Label::NoClaim, cluster, lang) }</span>
                }
                if scene == Scene::Full {
                    { " → " }<span data-role="badge">{ messages::badge(cluster, lang) }</span>
                }
            </p>
        }
    }

    fn line(&self, cluster: &Cluster, node: NodeId, from: Column) -> Option<Html> {
        let name = cluster.history.now().node(node)?.name.as_str();
        // The reason that a pod is waiting stays in the picture for as long as the pod waits.
        let attach_rejection = waiting_pods(cluster, node)
            .next()
            .and_then(|_| cluster.attach_rejection(node));
        let refusal = (cluster.rejection().into_iter().chain(&attach_rejection))
            .filter_map(|rejection| messages::refusal(cluster, rejection, self.context.lang))
            .chain(messages::unanswered(cluster, self.context.lang))
            .find(|refusal| refusal.node == node && cluster.scene != Scene::Zones);
        let state = if cluster.is_attached_to(node) {
            Some("attached")
        } else if refusal.as_ref().is_some_and(|it| it.is_attach) {
            Some("blocked")
        } else {
            cluster.may_be_used_on(node).then_some("stale")
        };
        let line = Line {
            from,
            to: column(node),
            state,
            refusal: refusal.map(|it| it.text),
        };
        Some(line.render(name, self.context.lang))
    }

    fn node(&self, cluster: &Cluster, id: NodeId) -> Option<Html> {
        let (scene, lang) = (cluster.scene, self.context.lang);
        let node = cluster.history.now().node(id)?;
        let attached = cluster.is_attached_to(id);
        // The Attach button acts on the node, so it goes above the pods. The others go below them.
        let mut buttons = buttons(cluster, Some(id), self.context);
        let attach = scene
            .controls()
            .contains(&UserAction::Attach(id))
            .then(|| buttons.next());
        let accepts_pods = scene.controls().contains(&UserAction::StartPod(id));
        let pods = pods(cluster, id);
        let visible = visible_pods(scene, pods.len());
        let is_cut_off = id == NODE_A && cluster.is_cut_off();
        Some(html! {
            <section
                key={node.name.as_str()}
                class={classes!("node", column(id).class(), is_cut_off.then_some("cut-off"))}
                role="group"
                aria-label={node.name.to_string()}
                data-term="node"
                data-node={node.name.to_string()}
                data-attached={attached.to_string()}
                data-drop={accepts_pods.then(|| node.name.to_string())}
                data-zone={node.zone.as_ref().map(ToString::to_string)}
            >
                <header>
                    <b>{ node.name.as_str() }</b>
                    { node.zone.as_ref().map(|zone| Description::Location.render(zone.as_str(), lang)) }
                    if (scene, id) == (Scene::Zones, NODE_A) {
                        <em>{ Label::Full.text(lang) }</em>
                    } else if is_cut_off {
                        <em>{ Label::NoResponse.text(lang) }</em>
                    }
                </header>
                { attach.flatten() }
                if scene.has_services() {
                    { services::on_node(cluster, id, lang) }
                }
                if scene != Scene::Provision {
                    <Pods {lang} {pods} {attached} {visible} />
                }
                <div class="actions">{ for buttons }</div>
            </section>
        })
    }
}

#[derive(PartialEq, Properties)]
struct StageLabelsProps {
    lang: Lang,
}

/// The name of each stage, and its scope: per PVC, per node or per pod.
#[component]
fn StageLabels(&StageLabelsProps { lang }: &StageLabelsProps) -> Html {
    let stage = |slug: &'static str, name: Label, unit: Label| {
        html! {
            <p class="stage" data-stage={slug}>
                <strong>{ name.text(lang) }</strong>{ " " }
                // The Japanese names are everyday words, so the chapter adds the standard term.
                if lang == Lang::Ja {
                    <span lang="en">{ slug }</span>
                }
                <small>{ unit.text(lang) }</small>
            </p>
        }
    };
    html! {
        <div class="stage-labels">
            { stage("provision", Label::ProvisionStage, Label::ProvisionUnit) }
            { stage("attach", Label::AttachStage, Label::AttachUnit) }
            { stage("mount", Label::MountStage, Label::MountUnit) }
        </div>
    }
}

/// Renders the order in which a cluster has provisioned its disk and scheduled its pod.
fn milestones(cluster: &Cluster, lang: Lang) -> Html {
    let milestone = |&label: &Label| {
        let (class, shape) = match label {
            Label::Provisioned => ("provisioning", None),
            Label::WaitsForDisk => ("provisioning", Some(Shape::Clock)),
            Label::Unschedulable => ("unschedulable", Some(Shape::Cross)),
            Label::Started => ("started", Some(Shape::Check)),
            _ => ("node-chosen", None),
        };
        html! {
            <li {class}>
                { shape.map(|shape| html! { <Icon {shape} /> }) }
                { messages::label(label, cluster, lang) }
            </li>
        }
    };
    html! { <ol class="milestones">{ for messages::milestones(cluster).iter().map(milestone) }</ol> }
}

/// Returns the pods on a node: those that mount the volume, those whose termination is unconfirmed,
/// and those that wait.
fn pods(cluster: &Cluster, node: NodeId) -> Vec<PodPicture> {
    let attachment = cluster.volume().and_then(|it| it.attachment_on(node));
    let mounted = attachment.into_iter().flat_map(|it| &it.pods);
    let mut pods = Vec::from_iter(mounted.map(|name| pod(name, PodState::Using)));
    let unconfirmed = cluster.unconfirmed().iter().filter(|it| it.node == node);
    pods.extend(unconfirmed.map(|it| pod(&it.pod, PodState::Unconfirmed)));
    pods.extend(waiting_pods(cluster, node).filter(|_| cluster.scene != Scene::Zones));
    pods
}

/// Returns how many of a node's pods are drawn. If they do not all fit, the last slot shows the
/// number of hidden pods instead.
const fn visible_pods(scene: Scene, count: usize) -> usize {
    // The chapter draws three pods. The four nodes of `Scene::Zones` are too narrow for three.
    const PLACES: usize = 3;
    if count <= PLACES && !matches!(scene, Scene::Zones) {
        PLACES
    } else {
        PLACES - 1
    }
}

fn waiting_pods(cluster: &Cluster, node: NodeId) -> impl Iterator<Item = PodPicture> {
    let waiting = cluster.waiting.iter().filter(move |it| it.node == node);
    waiting.map(|it| pod(&it.pod, PodState::Waiting))
}

fn pod(name: &Name, state: PodState) -> PodPicture {
    PodPicture {
        name: name.to_string(),
        state,
        writer: Some(writer_of(name.as_str())),
    }
}

/// Returns the file that is drawn on the volume. Each pod writes one line when it mounts the
/// volume, and more while its node is cut off. A pod that may still be running after a force detach
/// keeps writing, and can garble another pod's line.
///
/// With ReadOnlyMany, the file has only one line, from a backup. That mode would not stop a pod
/// from writing, but the pods use it as intended and only read.
pub(crate) fn orders(cluster: &Cluster) -> Orders {
    let mut orders = Orders::default();
    if cluster.settings.mode == AccessMode::ReadOnlyMany {
        orders.write(Writer(2), "backup");
        return orders;
    }
    for (pod, rival) in &cluster.writes {
        match rival {
            Some(rival) => {
                orders.collide([rival, pod].map(|it| (writer_of(it.as_str()), it.as_str())))
            }
            None => orders.write(writer_of(pod.as_str()), pod.as_str()),
        }
    }
    orders
}
