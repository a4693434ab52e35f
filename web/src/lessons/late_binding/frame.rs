use super::volume::Volume;
use std::rc::Rc;
use tsunagu_lessons::late_binding::Run;
use tsunagu_model::sandbox::board::{POD, VOLUME};
use tsunagu_model::sandbox::{Agent, Containers, PodId, World};
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_words::Lang;
use tsunagu_words::sandbox::{self as words, Label};
use yew::prelude::*;

/// Properties for [`Frame`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct FrameProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The run that this frame belongs to.
    pub(super) run: Rc<Run>,
    /// The index of this frame in the run.
    pub(super) at: usize,
    /// The button for the step that leads to this frame.
    pub(super) children: Html,
}

/// The location of the volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Place {
    /// In the first session's pod.
    First,
    /// In neither pod.
    Free,
    /// In the next session's pod.
    Next,
}

impl Place {
    const fn as_str(self) -> &'static str {
        match self {
            Place::First => "first",
            Place::Free => "free",
            Place::Next => "second",
        }
    }

    /// Returns the CSS class for the lanes between two locations.
    const fn to(self, other: Place) -> &'static str {
        match (self, other) {
            (Place::Next, Place::Free) | (Place::Free, Place::Next) => "lower",
            (Place::Free, _) | (_, Place::Free) => "upper",
            _ => "both",
        }
    }
}

/// One frame of the run: both pods and the location of the volume, with a text version for screen
/// readers.
#[component]
pub(super) fn Frame(FrameProps { lang, run, at, children }: &FrameProps) -> Html {
    let moment = &run.moments[*at];
    let world = &moment.world;
    let before = at.checked_sub(1).map(|at| &run.moments[at].world);
    let next = run.next_pod();
    let now = places(world, next);
    let were = before.map_or(Vec::new(), |before| places(before, next));
    let files = |world: &World| world.volumes()[VOLUME.index()].files();
    let changed = before.is_none_or(|before| files(before) != files(world));
    let volume = world.volumes()[VOLUME.index()].spec.name.to_string();
    let pod = |place: Place, id: PodId| {
        let pod = &world.pods()[id.index()];
        let state = match pod.containers {
            _ if pod.gone => "gone",
            Containers::Stopped => "stopped",
            _ if pod.agent == Agent::Ended => "idle",
            _ => "running",
        };
        html! {
            <>
                <div class={classes!("pod", place.as_str(), state)} />
                if *at == 0 {
                    <p class={classes!("name", place.as_str())}>
                        <b>{ world.pod_name(id).as_str() }</b>
                        <span>{ Label::Runs.text(*lang) }</span>
                    </p>
                }
            </>
        }
    };
    let way = |place: Place| {
        let id = if place == Place::Next { next } else { POD };
        let pod = &world.pods()[id.index()];
        // The volume was unmounted, but a process still has it open.
        let lingers = place != Place::Free && pod.mounts.is_empty();
        // The kubelet's removal of the pod directory is stuck inside the volume.
        let removed = place != Place::Free && pod.containers == Containers::Stopped;
        let from = were.iter().find(|_| !were.contains(&place));
        html! {
            <>
                if let Some(from) = from {
                    <i class={classes!("turn", from.to(place))} />
                }
                <div class={classes!("way", place.as_str(), lingers.then_some("lingers"), removed.then_some("removed"))}>
                    if changed || !were.contains(&place) {
                        <Volume name={volume.clone()} files={files(world)} />
                    }
                </div>
                if *at == 0 {
                    <p class={classes!("name", place.as_str())}><b>{ &volume }</b></p>
                }
            </>
        }
    };
    let writes = |(place, id): (Place, PodId)| {
        let pod = &world.pods()[id.index()];
        let writes = world.lives(pod) && matches!(pod.agent, Agent::Working(_));
        writes.then(
            || html! { <i class={classes!("writes", place.as_str())}><Icon shape={Shape::Pencil} /></i> },
        )
    };
    let pods = [(Place::First, POD), (Place::Next, next)];
    html! {
        <li class={classes!((world.writers(VOLUME).count() > 1).then_some("two"))}>
            { children.clone() }
            <p class="unseen">{ words::events(world, &moment.events, *lang) }</p>
            { for pods.map(|(place, id)| pod(place, id)) }
            { for now.into_iter().map(way) }
            { for pods.into_iter().filter_map(writes) }
        </li>
    }
}

/// Returns each pod that has the volume mounted or open, or `Free` if there is none.
fn places(world: &World, next: PodId) -> Vec<Place> {
    let within = |id: PodId| {
        let pod = &world.pods()[id.index()];
        pod.mounts.iter().any(|mount| mount.volume == VOLUME) || world.writes(pod, VOLUME)
    };
    let pods = [(Place::First, POD), (Place::Next, next)].into_iter().filter(|&(_, id)| within(id));
    let places = pods.map(|(place, _)| place).collect::<Vec<_>>();
    if places.is_empty() { vec![Place::Free] } else { places }
}
