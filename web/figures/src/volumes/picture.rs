//! The diagram of the three stages: the provisioned volume, the nodes that it is attached to, and
//! the pods that mount it.

use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::UserAction;
use tsunagu_lessons::volumes::text::{self as messages, Label};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::volume::{ClaimId, InitialState, Rejection, Volume, World};
use tsunagu_model::{Step, Timeline};
use tsunagu_ui::components::{Button, Disk, Icon, PodPicture, PodState, Pods, Shape};
use yew::prelude::*;

/// The state to draw, and the callback for clicks.
pub(super) struct Picture<'t> {
    pub(super) timeline: &'t Timeline<World, InitialState>,
    pub(super) claim: ClaimId,
    /// The suggested next action, whose button is highlighted.
    pub(super) next: Option<UserAction>,
    pub(super) on_click: Callback<UserAction>,
    pub(super) lang: Lang,
}

/// A horizontal position in the diagram.
#[derive(Clone, Copy, PartialEq)]
enum Column {
    Left,
    Center,
    Right,
}

impl Column {
    /// The columns of the two nodes.
    const OF_NODES: [Column; 2] = [Column::Left, Column::Right];

    fn class(self) -> &'static str {
        match self {
            Column::Left => "left",
            Column::Center => "center",
            Column::Right => "right",
        }
    }

    /// Returns the position as a percentage of the width.
    fn x(self) -> u8 {
        match self {
            Column::Left => 24,
            Column::Center => 50,
            Column::Right => 76,
        }
    }
}

impl Picture<'_> {
    pub(super) fn render(&self) -> Html {
        let (world, lang) = (self.timeline.now(), self.lang);
        let nodes = || Column::OF_NODES.into_iter().zip(world.node_ids());
        let zone_of = |node| world.node(node).and_then(|node| node.zone.as_ref());
        let volume_zone = self.volume().and_then(|volume| volume.zone.as_ref());
        let is_in_volume_zone = |&(_, node): &(Column, NodeId)| zone_of(node) == volume_zone;
        let volume_column = match nodes().filter(is_in_volume_zone).collect::<Vec<_>>()[..] {
            [(column, _)] if volume_zone.is_some() => column,
            _ => Column::Center,
        };
        let zones = nodes().filter_map(|(column, node)| {
            let zone = zone_of(node)?.to_string();
            Some(html! { <div class={classes!("zone", column.class())}>{ zone }</div> })
        });
        let attachments =
            nodes().map(|(column, node)| self.attachment(node, volume_column, column));
        let claim = world
            .claim(self.claim)
            .map(|claim| claim.spec.name.as_str());
        html! {
            <>
                <div class="stages">
                    <StageLabels {lang} />
                    <p class="claim">
                        { Label::Claim.text(lang) }{ " " }<b>{ claim }</b>{ " → " }
                        <span data-role="badge">{ messages::badge(world, self.claim, lang) }</span>
                    </p>
                    <>{ for zones }</>
                    <div class={classes!("volume", volume_column.class())}>
                        <Disk
                            volume={self.volume().map(|volume| volume.name.to_string())}
                            empty={Label::NoVolume.text(lang)}
                        />
                    </div>
                    <>{ for attachments }</>
                    <>{ for world.node_ids().filter_map(|id| self.node(id)) }</>
                </div>
                <div class="actions">
                    { self.button("unmount-all", UserAction::UnmountAll, Label::UnmountAll) }
                    { self.button("detach", UserAction::Detach, Label::Detach) }
                    { self.button("force-detach", UserAction::ForceDetach, Label::ForceDetach) }
                </div>
            </>
        }
    }

    fn volume(&self) -> Option<&Volume> {
        self.timeline.now().volume_of(self.claim).ok()
    }

    fn is_attached(&self, node: NodeId) -> bool {
        self.volume()
            .is_some_and(|volume| volume.attachment_on(node).is_some())
    }

    /// Renders the line from the volume to a node. It is crossed out after a rejected attach.
    fn attachment(&self, id: NodeId, from: Column, to: Column) -> Html {
        let is_blocked = matches!(
            self.timeline.last().and_then(Step::rejection),
            Some(Rejection::AttachedElsewhere { node, .. } | Rejection::ZoneMismatch { node, .. })
                if *node == id
        );
        let class = classes!(
            "attachment",
            to.class(),
            self.is_attached(id).then_some("attached"),
            is_blocked.then_some("blocked")
        );
        html! {
            <div {class} aria-hidden="true">
                <svg viewBox="0 0 100 26" preserveAspectRatio="none">
                    <path d={format!("M{} 0V10H{}V26", from.x(), to.x())} />
                </svg>
                if is_blocked {
                    <Icon shape={Shape::Cross} />
                }
            </div>
        }
    }

    fn node(&self, id: NodeId) -> Option<Html> {
        let node = self.timeline.now().node(id)?;
        let attached = self.is_attached(id);
        let pods = self.volume().map(|volume| pods(volume, id));
        Some(html! {
            <section
                key={node.name.as_str()}
                class="node"
                role="group"
                aria-label={node.name.to_string()}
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
                { self.button("attach", UserAction::Attach(id), Label::Attach) }
                <Pods lang={self.lang} pods={pods.unwrap_or_default()} {attached} />
                { self.button("mount", UserAction::Mount(id), Label::Mount) }
            </section>
        })
    }

    fn button(&self, action: &'static str, click: UserAction, label: Label) -> Html {
        html! {
            <ActionButton
                {action}
                suggested={self.next == Some(click)}
                {click}
                onclick={&self.on_click}
                label={label.text(self.lang)}
            />
        }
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
        <>
            { stage("provision", Label::ProvisionStage, Label::ProvisionDetail) }
            { stage("attach", Label::AttachStage, Label::AttachDetail) }
            { stage("mount", Label::MountStage, Label::MountDetail) }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct ActionButtonProps {
    action: &'static str,
    label: &'static str,
    suggested: bool,
    click: UserAction,
    onclick: Callback<UserAction>,
}

/// A button that passes its `click` prop to `onclick`. It takes a [`UserAction`] instead of a new
/// closure on each render, so that Yew can compare its props and skip unnecessary renders.
#[component]
fn ActionButton(props: &ActionButtonProps) -> Html {
    let ActionButtonProps {
        action,
        label,
        suggested,
        click,
        ..
    } = *props;
    html! {
        <Button {action} {suggested} onclick={props.onclick.reform(move |()| click)}>
            { label }
        </Button>
    }
}

/// Returns the pods on a node that mount the volume, and those whose termination is unconfirmed.
fn pods(volume: &Volume, node: NodeId) -> Vec<PodPicture> {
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
