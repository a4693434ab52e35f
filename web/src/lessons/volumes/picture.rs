//! The diagram of the nodes, with the disk and pods of one PVC, and its buttons.

use super::hint::Next;
use tsunagu_diagnose::{PodPicture, PodState};
use tsunagu_lessons::volumes::Press;
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::volume::{ClaimId, Event, Refusal, Volume, World};
use tsunagu_model::{Start, Step, Timeline};
use tsunagu_ui::components::{Barrier, Button, NodeCard, Wire};
use tsunagu_words::Lang;
use tsunagu_words::volume::{self as words, Label};
use yew::prelude::*;

/// The state to draw, and the callback for clicks.
pub(super) struct Picture<'t, S> {
    pub(super) timeline: &'t Timeline<World, S>,
    pub(super) claim: ClaimId,
    /// The click to highlight as the suggestion.
    pub(super) next: Option<Next>,
    pub(super) on_press: Callback<Press>,
    pub(super) lang: Lang,
}

impl<S: Start<World>> Picture<'_, S> {
    pub(super) fn draw(&self) -> Html {
        let world = self.timeline.now();
        let barrier = self.timeline.last().and_then(Step::refusal).and_then(barrier);
        html! {
            <>
                <div class="nodes">
                    { for world.node_ids().filter_map(|id| self.node(id)) }
                    if let Some(barrier) = barrier {
                        <Wire key="wire" {barrier} />
                    }
                </div>
                <div class="moves">
                    { self.button("unmount-all", Press::UnmountAll, Label::UnmountAll) }
                    { self.button("detach", Press::Detach, Label::Detach) }
                    { self.button("force-detach", Press::ForceDetach, Label::ForceDetach) }
                </div>
            </>
        }
    }

    fn button(&self, action: &'static str, press: Press, label: Label) -> Html {
        let world = self.timeline.now();
        let note = self.idle(press).map(|events| AttrValue::from(words::events(world, events, self.lang)));
        let next = self.next == Some(Next::Press(press));
        html! {
            <PressButton {action} {note} {next} {press} onpress={&self.on_press} label={label.text(self.lang)} />
        }
    }

    fn node(&self, id: NodeId) -> Option<Html> {
        let world = self.timeline.now();
        let node = world.node(id)?;
        let volume = world.volume_of(self.claim).ok();
        let attachment = volume.and_then(|volume| volume.attachments.iter().find(|at| at.node == id));
        Some(html! {
            <NodeCard
                key={node.name.as_str()}
                lang={self.lang}
                name={node.name.to_string()}
                zone={node.zone.as_ref().map(ToString::to_string)}
                volume={volume.filter(|_| attachment.is_some()).map(|volume| volume.name.to_string())}
                pods={volume.map(|volume| pods(volume, id)).unwrap_or_default()}
            >
                { self.button("attach", Press::Attach(id), Label::Attach) }
                { self.button("mount", Press::Mount(id), Label::Mount) }
            </NodeCard>
        })
    }

    /// Returns the events of the last step if it was this click and changed nothing.
    fn idle(&self, press: Press) -> Option<&[Event]> {
        let step = self.timeline.last()?;
        let events = step.outcome.as_ref().ok()?;
        let idle = |event: &Event| {
            matches!(
                event,
                Event::AlreadyAttached { .. } | Event::NothingMounted { .. } | Event::NothingAttached { .. }
            )
        };
        (Press::of(&step.command) == Some(press) && events.iter().all(idle)).then_some(events)
    }
}

#[derive(PartialEq, Properties)]
struct PressButtonProps {
    action: &'static str,
    label: &'static str,
    note: Option<AttrValue>,
    next: bool,
    press: Press,
    onpress: Callback<Press>,
}

/// A button that takes a comparable action instead of a closure, so that it re-renders only when
/// its appearance changes.
#[component]
fn PressButton(props: &PressButtonProps) -> Html {
    let PressButtonProps { action, label, next, press, .. } = *props;
    html! { <Button {action} note={&props.note} {next} onpress={props.onpress.reform(move |()| press)}>{ label }</Button> }
}

/// Returns the pods on a node that mount the volume, and those whose termination is unconfirmed.
fn pods(volume: &Volume, node: NodeId) -> Vec<PodPicture> {
    let here = volume.attachments.iter().filter(|at| at.node == node).flat_map(|at| &at.pods);
    let lost = volume.unconfirmed.iter().filter(|at| at.node == node).map(|at| &at.pod);
    let pod = |state| move |name: &Name| PodPicture { name: name.to_string(), state };
    here.map(pod(PodState::Uses)).chain(lost.map(pod(PodState::Unconfirmed))).collect()
}

/// Returns the barrier to draw between the nodes for a rejection, if any.
fn barrier(refusal: &Refusal) -> Option<Barrier> {
    match refusal {
        Refusal::AttachedElsewhere { .. } => Some(Barrier::Mode),
        Refusal::ZoneMismatch { .. } => Some(Barrier::Zone),
        _ => None,
    }
}
