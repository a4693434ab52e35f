//! The diagram of the three stages: the provisioned volume, the nodes that it is attached to, and
//! the pods that mount it.

use super::{Click, volume_of};
use crate::figure::Context;
use crate::storage::{Column, Line};
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text::{self as messages, Label};
use tsunagu_lessons::volumes::{
    Cluster, NODE_A, NODE_B, Scene, Session, UserAction, latest_claim, rejected_pod,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::volume::{Rule, Volume};
use tsunagu_ui::components::{Button, Disk, Icon, PodPicture, PodState, Pods, Shape};
use yew::prelude::*;

/// The state to draw, with the controls of its scene.
pub(super) struct Picture<'a> {
    pub(super) session: &'a Session,
    pub(super) context: &'a Context<Click>,
}

/// Returns the position of a node in a scene.
pub(super) fn column_of(scene: Scene, node: NodeId) -> Column {
    match (scene, node) {
        (Scene::AttachMount, _) => Column::Center,
        (_, NODE_A) => Column::Left,
        _ => Column::Right,
    }
}

impl Picture<'_> {
    pub(super) fn render(&self) -> Html {
        let clusters = self.session.clusters().iter();
        html! {
            <>
                <div class="side-by-side">{ for clusters.map(|cluster| self.cluster(cluster)) }</div>
                <div class="actions">{ for self.buttons(None) }</div>
            </>
        }
    }

    fn cluster(&self, cluster: &Cluster) -> Html {
        let (scene, lang) = (self.session.scene(), self.context.lang);
        let world = cluster.history.now();
        let nodes: &[NodeId] = match scene {
            Scene::Provision => &[],
            Scene::AttachMount => &[NODE_A],
            _ => &[NODE_A, NODE_B],
        };
        let volume = volume_of(cluster);
        let zone_of = |node| world.node(node)?.zone.as_ref();
        let volume_zone = volume.and_then(|volume| volume.zone.as_ref());
        let volume_column = nodes
            .iter()
            .find(|&&node| volume_zone.is_some() && zone_of(node) == volume_zone)
            .map_or(Column::Center, |&node| column_of(scene, node));
        let zones = nodes.iter().filter_map(|&node| {
            let class = classes!("zone", column_of(scene, node).class());
            Some(html! { <div {class}>{ zone_of(node)?.to_string() }</div> })
        });
        let binding = cluster.settings.binding.as_str();
        html! {
            <div class="stages" data-binding={binding}>
                if scene == Scene::Full {
                    <StageLabels {lang} />
                }
                { self.claim(cluster) }
                <>{ for zones }</>
                <div class={classes!("volume", volume_column.class())}>
                    <Disk
                        volume={volume.map(|volume| volume.name.to_string())}
                        empty={Label::NoVolume.text(lang)}
                    />
                    if cluster.is_damaged() {
                        <svg class="damage crack" viewBox="0 0 128 66" aria-hidden="true">
                            <path d="M96 6l-9 13 11 8-12 12 7 7-5 11" />
                        </svg>
                    }
                    if volume.is_some_and(Volume::may_have_concurrent_writers) {
                        <span class="damage">{ Label::TwoWriters.text(lang) }</span>
                    }
                </div>
                <>{ for nodes.iter().map(|&node| self.line(cluster, node, volume_column)) }</>
                <>{ for nodes.iter().filter_map(|&node| self.node(cluster, node)) }</>
            </div>
        }
    }

    /// Renders the PVC. Only the chapter's demo also has a badge that says where its volume is.
    fn claim(&self, cluster: &Cluster) -> Html {
        let (world, lang) = (cluster.history.now(), self.context.lang);
        let id = latest_claim(world);
        let scene = self.session.scene();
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
                        { "PVC " }<b>{ spec.name.as_str() }</b>
                        if scene == Scene::Provision {
                            { format!(" · {} GiB", spec.size_gib) }
                        } else if matches!(scene, Scene::Sharing | Scene::Moving) {
                            { format!(" · {}", spec.mode.as_str()) }
                        }
                    </span>
                } else {
                    <span class="absent" data-term="pvc">{ Label::NoClaim.text(lang) }</span>
                }
                if scene == Scene::Full {
                    { " → " }<span data-role="badge">{ messages::badge(world, id, lang) }</span>
                }
            </p>
        }
    }

    fn line(&self, cluster: &Cluster, node: NodeId, from: Column) -> Html {
        let (world, step) = (cluster.history.now(), cluster.history.last());
        let refusal = step.and_then(|step| messages::refusal(world, step, self.context.lang));
        let refusal = refusal.filter(|&(at, _)| at == node).map(|(_, text)| text);
        let rule = step.and_then(|step| Some(step.rejection()?.rule()));
        let state = match volume_of(cluster) {
            Some(volume) if volume.attachment_on(node).is_some() => Some("attached"),
            _ if refusal.is_some() && rule != Some(Rule::NotAttachedToNode) => Some("blocked"),
            Some(volume) if !pods(volume, node).is_empty() => Some("stale"),
            _ => None,
        };
        let to = column_of(self.session.scene(), node);
        Line {
            from,
            to,
            state,
            refusal,
        }
        .render()
    }

    fn node(&self, cluster: &Cluster, id: NodeId) -> Option<Html> {
        let node = cluster.history.now().node(id)?;
        let volume = volume_of(cluster);
        let attached = volume.is_some_and(|volume| volume.attachment_on(id).is_some());
        let mut pods = volume.map(|volume| pods(volume, id)).unwrap_or_default();
        pods.extend(self.waiting_pod(cluster, id));
        // An attach belongs to the node, and everything else to its pods.
        let mut buttons = self.buttons(Some(id));
        let has_attach = self
            .session
            .scene()
            .controls()
            .contains(&UserAction::Attach(id));
        let attach = has_attach.then(|| buttons.next());
        Some(html! {
            <section
                key={node.name.as_str()}
                class={classes!("node", column_of(self.session.scene(), id).class())}
                role="group"
                aria-label={node.name.to_string()}
                data-term="node"
                data-node={node.name.to_string()}
                data-attached={attached.to_string()}
                data-zone={node.zone.as_ref().map(ToString::to_string)}
            >
                <header>
                    <b>{ node.name.as_str() }</b>
                    if attached {
                        <Icon shape={Shape::Check} />
                    }
                </header>
                { attach.flatten() }
                <Pods lang={self.context.lang} {pods} {attached} />
                <>{ for buttons }</>
            </section>
        })
    }

    /// Returns the pod that waits on a node for the volume to be attached. As in the chapter, its
    /// demo draws only pods that mount the volume.
    fn waiting_pod(&self, cluster: &Cluster, id: NodeId) -> Option<PodPicture> {
        let (node, name) = rejected_pod(&cluster.history)?;
        let rule = cluster.history.last()?.rejection()?.rule();
        let is_waiting = matches!(rule, Rule::AttachedElsewhere | Rule::NotAttachedToNode);
        (node == id && is_waiting && self.session.scene() != Scene::Full).then(|| PodPicture {
            name: name.to_string(),
            state: PodState::Waiting,
        })
    }

    /// Renders the scene's buttons that belong on a node, or those that belong below the diagram.
    fn buttons(&self, node: Option<NodeId>) -> impl Iterator<Item = Html> {
        let scene = self.session.scene();
        let is_here = move |action: &&UserAction| match **action {
            // One button acts on both clusters.
            _ if scene == Scene::Zones => node.is_none(),
            UserAction::Attach(id) | UserAction::Mount(id) | UserAction::StartPod(id) => {
                node == Some(id)
            }
            _ => node.is_none(),
        };
        scene.controls().iter().filter(is_here).map(move |&action| {
            html! {
                <ActionButton
                    {action}
                    suggested={self.context.next == Some(Click::Do(action))}
                    onclick={&self.context.on_click}
                    label={messages::button(scene, action, self.context.lang)}
                />
            }
        })
    }
}

#[derive(PartialEq, Properties)]
struct StageLabelsProps {
    lang: Lang,
}

/// The name of each stage, with its scope and the component that performs it.
#[component]
fn StageLabels(&StageLabelsProps { lang }: &StageLabelsProps) -> Html {
    let stage = |slug: &'static str, name: Label, detail: Label| {
        html! {
            <p class="stage" data-stage={slug}>
                <strong>{ name.text(lang) }</strong>{ " " }<small>{ detail.text(lang) }</small>
            </p>
        }
    };
    html! {
        <div class="stage-labels">
            { stage("provision", Label::ProvisionStage, Label::ProvisionDetail) }
            { stage("attach", Label::AttachStage, Label::AttachDetail) }
            { stage("mount", Label::MountStage, Label::MountDetail) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ActionButtonProps {
    action: UserAction,
    label: &'static str,
    suggested: bool,
    onclick: Callback<Click>,
}

/// The button for an action. It takes a [`UserAction`] instead of a new closure on each render, so
/// that Yew can compare its props and skip unnecessary renders.
#[component]
fn ActionButton(props: &ActionButtonProps) -> Html {
    let click = Click::Do(props.action);
    let action = match props.action {
        UserAction::Attach(_) => "attach",
        UserAction::Mount(_) => "mount",
        UserAction::UnmountAll => "unmount-all",
        UserAction::Detach => "detach",
        UserAction::ForceDetach => "force-detach",
        UserAction::DeleteClaim => "delete-claim",
        UserAction::CreateClaim => "create-claim",
        UserAction::ClearClaimRef => "clear-claim-ref",
        UserAction::StartPod(_) => "start-pod",
    };
    html! {
        <Button {action} suggested={props.suggested} onclick={props.onclick.reform(move |()| click)}>
            { props.label }
        </Button>
    }
}

/// Returns the pods on a node that mount the volume, and those whose termination is unconfirmed.
pub(super) fn pods(volume: &Volume, node: NodeId) -> Vec<PodPicture> {
    let mounted = volume
        .attachment_on(node)
        .into_iter()
        .flat_map(|attachment| &attachment.pods);
    let unconfirmed = volume
        .unconfirmed
        .iter()
        .filter(|entry| entry.node == node)
        .map(|entry| &entry.pod);
    let pod = |state| {
        move |name: &Name| PodPicture {
            name: name.to_string(),
            state,
        }
    };
    mounted
        .map(pod(PodState::Using))
        .chain(unconfirmed.map(pod(PodState::Unconfirmed)))
        .collect()
}
