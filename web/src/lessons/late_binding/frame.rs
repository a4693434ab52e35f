//! One frame of the diagram, which shows the state after a step.

use super::volume::Volume;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::sandbox::{self as messages, Label};
use tsunagu_lessons::late_binding::GuideRun;
use tsunagu_model::sandbox::presets::{POD, VOLUME};
use tsunagu_model::sandbox::{Agent, ContainerState, PodId, World};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// Properties for [`Frame`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct FrameProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The run that this frame belongs to.
    pub(super) run: Rc<GuideRun>,
    /// The index of this frame in the run.
    pub(super) index: usize,
    /// The button for the step that leads to this frame.
    pub(super) children: Html,
}

/// The location of the volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Location {
    /// In the first session's pod.
    First,
    /// In neither pod.
    Free,
    /// In the next session's pod.
    Next,
}

impl Location {
    const fn as_str(self) -> &'static str {
        match self {
            Location::First => "first",
            Location::Free => "free",
            Location::Next => "second",
        }
    }

    /// Returns the CSS class for the lanes between two locations.
    const fn lanes_to(self, other: Location) -> &'static str {
        match (self, other) {
            (Location::Next, Location::Free) | (Location::Free, Location::Next) => "lower",
            (Location::Free, _) | (_, Location::Free) => "upper",
            _ => "both",
        }
    }
}

/// One frame of the run: both pods and the location of the volume, with a text version for screen
/// readers.
#[component]
pub(super) fn Frame(props: &FrameProps) -> Html {
    let FrameProps {
        lang,
        run,
        index,
        children,
    } = props;
    let frame = &run.frames[*index];
    let world = &frame.world;
    let before = index.checked_sub(1).map(|index| &run.frames[index].world);
    let next_pod = run.next_pod();
    let current = locations(world, next_pod);
    let previous = before.map_or(Vec::new(), |before| locations(before, next_pod));
    let files = |world: &World| world.volumes()[VOLUME.index()].files();
    let files_changed = before.is_none_or(|before| files(before) != files(world));
    let volume = world.volumes()[VOLUME.index()].spec.name.to_string();

    let pod = |location: Location, id: PodId| {
        let pod = &world.pods()[id.index()];
        let state = match pod.containers {
            _ if pod.removed => "gone",
            ContainerState::Stopped => "stopped",
            _ if pod.agent == Agent::Exited => "idle",
            _ => "running",
        };
        html! {
            <>
                <div class={classes!("pod", location.as_str(), state)} />
                if *index == 0 {
                    <p class={classes!("name", location.as_str())}>
                        <b>{ world.pod_name(id).as_str() }</b>
                        <span>{ Label::Running.text(*lang) }</span>
                    </p>
                }
            </>
        }
    };
    let lane = |location: Location| {
        let id = if location == Location::Next {
            next_pod
        } else {
            POD
        };
        let pod = &world.pods()[id.index()];
        // The volume was unmounted, but a process still has it open.
        let still_open = location != Location::Free && pod.mounts.is_empty();
        // The kubelet's removal of the pod directory is stuck inside the volume.
        let being_removed = location != Location::Free && pod.containers == ContainerState::Stopped;
        let is_new = !previous.contains(&location);
        let from = previous.first().filter(|_| is_new);
        let class = classes!(
            "lane",
            location.as_str(),
            still_open.then_some("still-open"),
            being_removed.then_some("removed")
        );
        html! {
            <>
                if let Some(from) = from {
                    <i class={classes!("lane-change", from.lanes_to(location))} />
                }
                <div {class}>
                    if files_changed || is_new {
                        <Volume name={volume.clone()} files={files(world)} />
                    }
                </div>
                if *index == 0 {
                    <p class={classes!("name", location.as_str())}><b>{ &volume }</b></p>
                }
            </>
        }
    };
    let write_icon = |(location, id): (Location, PodId)| {
        let pod = &world.pods()[id.index()];
        let is_writing = world.is_running(pod) && matches!(pod.agent, Agent::Working(_));
        is_writing.then(|| {
            html! {
                <i class={classes!("writes", location.as_str())}><Icon shape={Shape::Pencil} /></i>
            }
        })
    };

    let pods = [(Location::First, POD), (Location::Next, next_pod)];
    html! {
        <li class={classes!((world.writers(VOLUME).count() > 1).then_some("concurrent-writers"))}>
            { children.clone() }
            <p class="visually-hidden">{ messages::events(world, &frame.events, *lang) }</p>
            { for pods.map(|(location, id)| pod(location, id)) }
            { for current.into_iter().map(lane) }
            { for pods.into_iter().filter_map(write_icon) }
        </li>
    }
}

/// Returns each pod that has the volume mounted or open, or `Free` if there is none.
fn locations(world: &World, next: PodId) -> Vec<Location> {
    let is_in_pod = |id: PodId| {
        let pod = &world.pods()[id.index()];
        pod.mounts.iter().any(|mount| mount.volume == VOLUME) || world.can_write(pod, VOLUME)
    };
    let pods = [(Location::First, POD), (Location::Next, next)]
        .into_iter()
        .filter(|&(_, id)| is_in_pod(id));
    let locations = pods.map(|(location, _)| location).collect::<Vec<_>>();
    if locations.is_empty() {
        vec![Location::Free]
    } else {
        locations
    }
}
