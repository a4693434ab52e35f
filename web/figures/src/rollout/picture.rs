//! The diagram of one frame: the volume, the two nodes, their pods, and what the pods wait for.

use super::{Click, Rollout};
use crate::figure::clock::Clock;
use crate::figure::motion::Cue;
use crate::figure::{Context, NewPod};
use crate::storage::{Column, Line, Orders, Script, writer_of};
use tsunagu_i18n::Lang;
use tsunagu_lessons::rollout::text::Label;
use tsunagu_lessons::rollout::{Frame, Health, PodStatus, PodView, Run, Target};
use tsunagu_ui::components::{Button, FileDisk, Icon, Shape};
use tsunagu_ui::{visually_hidden, with_word_breaks};
use yew::prelude::*;

/// Renders the current frame.
pub(super) fn view(state: &Rollout, context: &Context<Click>) -> Html {
    let (frame, lang) = (state.frame(), context.lang);
    let clock = context
        .clock
        .clone()
        .unwrap_or_else(|| super::clock(&state.run, 0));
    let file = orders(&state.run, &clock, state.names.is_some()).file(lang);
    let access_mode = state.choices.scenario.setup.access_mode();
    html! {
        <div class="stages">
            <p class="access-mode">{ with_word_breaks(access_mode.as_str()) }</p>
            <div class="volume">
                <FileDisk {lang} volume={state.volume_label().to_owned()} {file} />
            </div>
            <NewPod {lang} />
            <>{ for Target::ALL.map(|target| attachment(frame, target, lang)) }</>
            <>{ for Target::ALL.map(|target| node(state, target, context)) }</>
            if frame.is_deadlocked {
                <div class="cycle">
                    { wait_arrow("to-old", Label::NewPod, Label::WaitsForVolume, lang) }
                    { wait_arrow("to-new", Label::OldPod, Label::WaitsForReady, lang) }
                </div>
            }
        </div>
    }
}

fn column(target: Target) -> Column {
    match target {
        Target::SameNode => Column::Left,
        Target::OtherNode => Column::Right,
    }
}

/// Renders the line from the volume to a node. It is crossed out during a Multi-Attach error.
fn attachment(frame: &Frame, target: Target, lang: Lang) -> Html {
    let has_new_pod = frame.new_pod.as_ref().is_some_and(|pod| pod.node == target);
    let is_blocked = has_new_pod && frame.multi_attach.is_some();
    let is_attached = frame.volume_nodes.contains(&target);
    let line = Line {
        from: Column::Center,
        to: column(target),
        state: is_attached
            .then_some("attached")
            .or(is_blocked.then_some("blocked")),
        refusal: is_blocked.then(|| "Multi-Attach".to_owned()),
    };
    line.render(target.name(), lang)
}

/// Returns the animations for what has happened since the previous frame, and for the pods' writes.
pub(super) fn cues(state: &Rollout, clock: &Clock) -> Vec<Cue> {
    let frame = state.frame();
    let previous = &state.run.frames()[state.choices.frame.saturating_sub(1)];
    let attached =
        [previous, frame].map(|it| Target::ALL.map(|node| it.volume_nodes.contains(&node)));
    let writers = Vec::from_iter(writers(frame).map(|pod| (column(pod.node), pod.name.as_str())));
    let mut script = Script::playback(".stages".to_owned(), clock, attached, &writers);
    if let (Some(pod), Some(_)) = (&frame.new_pod, &frame.multi_attach) {
        script.reject(column(pod.node));
    }
    script.finish()
}

/// Returns the pods that can write. A Terminating pod counts only while the simulator reports that
/// both can.
fn writers(frame: &Frame) -> impl Iterator<Item = &PodView> {
    let pods = [&frame.old_pod, &frame.new_pod].into_iter().flatten();
    pods.filter(|pod| pod.status == PodStatus::Running || frame.health == Health::TwoWriters)
}

/// Returns the file that the pods have written to the volume, up to the clock's position. Each pod
/// that can write appends one line per [`BEAT`](crate::figure::clock::BEAT) of playback. Two pods
/// share one filesystem here, so their lines alternate, but stay intact.
pub(crate) fn orders(run: &Run, clock: &Clock, has_own_names: bool) -> Orders {
    let mut orders = Orders::default();
    // The file has three lines from before the update, wherever the clock stands.
    let update = clock.past_beats().filter(|&event| event > 0);
    for event in [0; 3].into_iter().chain(update) {
        for pod in writers(&run.frames()[event]) {
            // The reader's own names can be too long for the disk.
            let writer = writer_of(pod.name.as_str());
            let short = ["old", "new"][writer.0.min(1)];
            let name = if has_own_names {
                short
            } else {
                pod.name.as_str()
            };
            orders.write(writer, name);
        }
    }
    orders
}

fn node(state: &Rollout, target: Target, context: &Context<Click>) -> Html {
    let (frame, lang) = (state.frame(), context.lang);
    let pods = [(&frame.old_pod, Label::Old), (&frame.new_pod, Label::New)]
        .into_iter()
        .filter_map(|(view, version)| {
            let view = view.as_ref().filter(|view| view.node == target)?;
            Some(pod(view, version.text(lang)))
        });
    let action = Click::Schedule(target);
    html! {
        <section
            class={classes!("node", column(target).class())}
            role="group"
            aria-label={target.name()}
            data-term="node"
            data-node={target.name()}
            data-drop={target.name()}
            data-attached={frame.volume_nodes.contains(&target).to_string()}
        >
            <b>{ target.name() }</b>
            <Button
                action="schedule"
                suggested={context.next == Some(action)}
                pressed={state.choices.scenario.target == Some(target)}
                onclick={context.on_click.reform(move |()| action)}
            >
                { Label::Schedule.text(lang) }
            </Button>
            <ul>{ for pods }</ul>
        </section>
    }
}

fn pod(pod: &PodView, version: &'static str) -> Html {
    let status = pod.status.as_str();
    html! {
        <li key={pod.name.as_str()} data-term="pod" data-pod={pod.name.to_string()} data-status={status} data-writer={writer_of(pod.name.as_str()).attribute()}>
            <span>
                <Icon shape={status_shape(pod.status)} />
                <b>{ pod.name.as_str() }</b>{ " " }{ version }
            </span>
            { " " }<small>{ status }</small>
        </li>
    }
}

/// Returns the icon for a pod's status.
fn status_shape(status: PodStatus) -> Shape {
    match status {
        PodStatus::ContainerCreating => Shape::Clock,
        PodStatus::Running => Shape::Check,
        PodStatus::Terminating => Shape::Cross,
    }
}

/// Renders one arrow of the deadlock, from the pod that waits to the other pod.
fn wait_arrow(direction: &'static str, waiter: Label, condition: Label, lang: Lang) -> Html {
    html! {
        <p class={classes!("wait", direction)}>
            { visually_hidden(&format!("{}:", waiter.text(lang))) }
            <strong>{ condition.text(lang) }</strong>
        </p>
    }
}
