//! The diagram of the nodes, with the disk and pods of one PVC, and its buttons.

use super::hint::Suggestion;
use tsunagu_diagnose::{PodPicture, PodState};
use tsunagu_i18n::Lang;
use tsunagu_i18n::volume::{self as messages, Label};
use tsunagu_lessons::volumes::UserAction;
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::volume::{ClaimId, Event, Rejection, Volume, World};
use tsunagu_model::{Start, Step, Timeline};
use tsunagu_ui::components::{Barrier, Button, NodeCard, Wire};
use yew::prelude::*;

/// The state to draw, and the callback for clicks.
pub(super) struct Picture<'t, S> {
    pub(super) timeline: &'t Timeline<World, S>,
    pub(super) claim: ClaimId,
    /// The click to highlight as the suggestion.
    pub(super) next: Option<Suggestion>,
    pub(super) on_click: Callback<UserAction>,
    pub(super) lang: Lang,
}

impl<S: Start<World>> Picture<'_, S> {
    pub(super) fn render(&self) -> Html {
        let world = self.timeline.now();
        let barrier = self
            .timeline
            .last()
            .and_then(Step::rejection)
            .and_then(barrier);
        html! {
            <>
                <div class="nodes">
                    { for world.node_ids().filter_map(|id| self.node(id)) }
                    if let Some(barrier) = barrier {
                        <Wire key="wire" {barrier} />
                    }
                </div>
                <div class="actions">
                    { self.button("unmount-all", UserAction::UnmountAll, Label::UnmountAll) }
                    { self.button("detach", UserAction::Detach, Label::Detach) }
                    { self.button("force-detach", UserAction::ForceDetach, Label::ForceDetach) }
                </div>
            </>
        }
    }

    fn button(&self, action: &'static str, click: UserAction, label: Label) -> Html {
        let world = self.timeline.now();
        let note = self
            .noop_events(click)
            .map(|events| AttrValue::from(messages::events(world, events, self.lang)));
        let next = self.next == Some(Suggestion::Click(click));
        html! {
            <ActionButton
                {action}
                {note}
                {next}
                {click}
                onclick={&self.on_click}
                label={label.text(self.lang)}
            />
        }
    }

    fn node(&self, id: NodeId) -> Option<Html> {
        let world = self.timeline.now();
        let node = world.node(id)?;
        let volume = world.volume_of(self.claim).ok();
        let attached =
            volume.filter(|volume| volume.attachments.iter().any(|entry| entry.node == id));
        Some(html! {
            <NodeCard
                key={node.name.as_str()}
                lang={self.lang}
                name={node.name.to_string()}
                zone={node.zone.as_ref().map(ToString::to_string)}
                volume={attached.map(|volume| volume.name.to_string())}
                pods={volume.map(|volume| pods(volume, id)).unwrap_or_default()}
            >
                { self.button("attach", UserAction::Attach(id), Label::Attach) }
                { self.button("mount", UserAction::Mount(id), Label::Mount) }
            </NodeCard>
        })
    }

    /// Returns the events of the last step if it was this click and changed nothing.
    fn noop_events(&self, click: UserAction) -> Option<&[Event]> {
        let step = self.timeline.last()?;
        let events = step.outcome.as_ref().ok()?;
        let is_noop = |event: &Event| {
            matches!(
                event,
                Event::AlreadyAttached { .. }
                    | Event::NothingMounted { .. }
                    | Event::NothingAttached { .. }
            )
        };
        (UserAction::from_command(&step.command) == Some(click) && events.iter().all(is_noop))
            .then_some(events)
    }
}

#[derive(PartialEq, Properties)]
struct ActionButtonProps {
    action: &'static str,
    label: &'static str,
    note: Option<AttrValue>,
    next: bool,
    click: UserAction,
    onclick: Callback<UserAction>,
}

/// A button that takes a comparable action instead of a closure, so that it re-renders only when
/// its appearance changes.
#[component]
fn ActionButton(props: &ActionButtonProps) -> Html {
    let ActionButtonProps {
        action,
        label,
        next,
        click,
        ..
    } = *props;
    html! {
        <Button {action} note={&props.note} {next} onclick={props.onclick.reform(move |()| click)}>
            { label }
        </Button>
    }
}

/// Returns the pods on a node that mount the volume, and those whose termination is unconfirmed.
fn pods(volume: &Volume, node: NodeId) -> Vec<PodPicture> {
    let mounted = volume
        .attachments
        .iter()
        .filter(|entry| entry.node == node)
        .flat_map(|entry| &entry.pods);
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

/// Returns the barrier to draw between the nodes for a rejection, if any.
fn barrier(rejection: &Rejection) -> Option<Barrier> {
    match rejection {
        Rejection::AttachedElsewhere { .. } => Some(Barrier::Mode),
        Rejection::ZoneMismatch { .. } => Some(Barrier::Zone),
        _ => None,
    }
}
