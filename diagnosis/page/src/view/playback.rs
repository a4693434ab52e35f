//! The diagram of a diagnosis, with a slider to step through its predicted states.

use gloo::utils::window;
use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;
use tsunagu_i18n::Lang;
use tsunagu_ui::components::{self, NodeCard, Wire};
use tsunagu_why::text::{Label, time_offset};
use tsunagu_why::{Frame, NodePicture, NodeState, Picture, PodPicture, PodState};
use web_sys::HtmlInputElement;
use yew::platform::{spawn_local, time::sleep};
use yew::prelude::*;

/// How long each frame is shown during playback.
const FRAME_DURATION: Duration = Duration::from_millis(800);

/// Properties for [`TimelineView`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TimelineViewProps {
    /// The display language.
    pub(crate) lang: Lang,
    /// The current state.
    pub(crate) now: Picture,
    /// The predicted future states.
    #[prop_or_default]
    pub(crate) frames: Vec<Frame>,
    /// Whether the state will not change without action.
    #[prop_or_default]
    pub(crate) never_recovers: bool,
    /// The minimum length of the timeline in seconds, so that several timelines share one scale.
    #[prop_or_default]
    pub(crate) span: u64,
    /// Whether to start playing on mount.
    #[prop_or_default]
    pub(crate) play: bool,
}

/// Draws the nodes, volume and pods of a diagnosis. If there are predicted frames, a slider selects
/// the time that is shown.
#[component]
pub(crate) fn TimelineView(props: &TimelineViewProps) -> Html {
    let TimelineViewProps {
        lang,
        now,
        frames,
        never_recovers,
        span,
        play,
    } = props;
    let lang = *lang;
    let time = use_state(|| 0);
    let scrubbed = use_mut_ref(|| false);
    let times: Vec<_> = frames.iter().map(|frame| frame.at).collect();
    use_effect_with((*play, times), {
        let (time, scrubbed) = (time.setter(), scrubbed.clone());
        move |(play, times)| {
            if *play {
                spawn_local(play_frames(times.clone(), time, scrubbed));
            }
        }
    });

    let picture = frames
        .iter()
        .rfind(|frame| frame.at <= *time)
        .map_or(now, |frame| &frame.picture);
    let is_blocked = is_move_blocked(picture, *never_recovers);
    let oninput = {
        let time = time.setter();
        move |event: InputEvent| {
            scrubbed.replace(true);
            let slider: HtmlInputElement = event.target_unchecked_into();
            time.set(slider.value_as_number() as u64);
        }
    };
    let timeline = frames.last().map(|end| {
        // Extend the slider by a third beyond the longest wait, to leave room for the recovered
        // state. Adding 1 avoids a division by zero.
        let total = end.at.max(*span) * 4 / 3 + 1;
        let percent = |at: u64| format!("{}%", at * 100 / total);
        html! {
            <>
                <div class="time">
                    <svg aria-hidden="true">
                        <rect class="active" width="100%" height="100%" />
                        <rect class="waiting" width={percent(end.at)} height="100%" />
                        <text x="98%" y="17">{ Label::Running.text(lang) }</text>
                    </svg>
                    <input
                        type="range"
                        min="0"
                        max={total.to_string()}
                        value={time.to_string()}
                        aria-label={Label::Time.text(lang)}
                        aria-valuetext={time_offset(*time, lang)}
                        {oninput}
                    />
                </div>
                <p class="scale"><strong>{ time_offset(*time, lang) }</strong></p>
            </>
        }
    });
    let label = if *play { Label::Simulate } else { Label::Now };
    let cards = picture
        .nodes
        .iter()
        .enumerate()
        .map(|(index, node)| node_card(node, index, picture, lang));

    html! {
        <div class="playback" role="group" aria-label={label.text(lang)}>
            <div class="nodes">
                { for cards }
                if is_blocked {
                    <Wire key="wire" />
                }
            </div>
            if *never_recovers {
                <p class="time never">
                    <span>{ Label::NeverRecovers.text(lang) }</span>
                    <b aria-hidden="true">{ "∞" }</b>
                </p>
            }
            { timeline }
        </div>
    }
}

/// Returns whether the picture has two nodes, and the volume cannot move to the second one.
fn is_move_blocked(picture: &Picture, never_recovers: bool) -> bool {
    let [from, to] = &picture.nodes[..] else {
        return false;
    };
    let is_waiting =
        to.volume.is_none() && to.pods.iter().any(|pod| pod.state == PodState::Waiting);
    is_waiting && (never_recovers || from.volume.is_some())
}

/// Advances `time` through `times`, unless the user has moved the slider.
async fn play_frames(times: Vec<u64>, time: UseStateSetter<u64>, scrubbed: Rc<RefCell<bool>>) {
    let reduced_motion = window()
        .match_media("(prefers-reduced-motion)")
        .ok()
        .flatten()
        .is_some_and(|query| query.matches());
    for frame_time in times {
        if !reduced_motion {
            sleep(FRAME_DURATION).await;
        }
        if !*scrubbed.borrow() {
            time.set(frame_time);
        }
    }
}

/// Converts a pod of a diagnosis for the [`Pods`](components::Pods) component.
fn pod_picture(pod: &PodPicture) -> components::PodPicture {
    components::PodPicture {
        writer: None,
        name: pod.name.clone(),
        state: match pod.state {
            PodState::Using => components::PodState::Using,
            PodState::Waiting => components::PodState::Waiting,
            PodState::Unconfirmed => components::PodState::Unconfirmed,
        },
    }
}

/// Renders a node. Objects that the input does not name are labeled with their kind.
fn node_card(node: &NodePicture, index: usize, picture: &Picture, lang: Lang) -> Html {
    let name_or = |name: &str, kind: &str| if name.is_empty() { kind } else { name }.to_owned();
    let (kind, problem) = match node.state {
        NodeState::Healthy if picture.nodes.iter().any(|other| !other.name.is_empty()) => {
            (Label::OtherNode, None)
        }
        NodeState::Healthy => (Label::SomeNode, None),
        NodeState::Unreachable => (Label::SomeNode, Some(Label::Unreachable.text(lang))),
        NodeState::Deleted => (Label::SomeNode, Some(Label::Deleted.text(lang))),
        NodeState::Unscheduled => (Label::Unscheduled, None),
        NodeState::Storage => (Label::Storage, None),
    };
    let pods: Vec<_> = node
        .pods
        .iter()
        .map(|pod| components::PodPicture {
            writer: None,
            name: name_or(&pod.name, "Pod"),
            ..pod_picture(pod)
        })
        .collect();
    let volume = node.volume.as_ref().map(|name| name_or(name, "PV"));
    html! {
        <NodeCard
            key={index}
            {lang}
            name={name_or(&node.name, kind.text(lang))}
            {problem}
            {volume}
            {pods}
        />
    }
}
