//! The diagram of one frame: the volume, the two nodes, their pods, and what the pods wait for.

use super::Controls;
use super::reducer::{Action, Demo};
use tsunagu_i18n::Lang;
use tsunagu_lessons::rollout::text::Label;
use tsunagu_lessons::rollout::{Frame, PodStatus, PodView, Setup, Target};
use tsunagu_model::cluster::WorkloadKind;
use tsunagu_model::volume::AccessMode;
use tsunagu_ui::components::{Button, Disk, Icon, Shape};
use yew::prelude::*;

/// Renders the current frame.
pub(super) fn view(demo: &Demo, controls: &Controls) -> Html {
    let (frame, lang) = (demo.frame(), controls.lang);
    html! {
        <div class="stages">
            { labels(demo.state().scenario.setup, lang) }
            <div class="volume">
                <Disk volume={demo.volume_label().to_owned()} empty="" />
            </div>
            <>{ for Target::ALL.map(|target| attachment(frame, target)) }</>
            <>{ for Target::ALL.map(|target| node(demo, target, controls)) }</>
            if frame.is_deadlocked {
                <div class="cycle">
                    { wait_arrow("to-old", Label::NewPod, Label::WaitsForVolume, lang) }
                    { wait_arrow("to-new", Label::OldPod, Label::WaitsForReady, lang) }
                </div>
            }
        </div>
    }
}

/// Renders the volume's access mode and the Deployment's strategy.
fn labels(setup: Setup, lang: Lang) -> Html {
    let storage = match setup.access_mode() {
        AccessMode::ReadWriteMany => Label::FileShare,
        _ => Label::BlockStorage,
    };
    let strategy = match setup.strategy() {
        WorkloadKind::RollingUpdate {
            max_surge,
            max_unavailable,
        } => format!("maxSurge: {max_surge}\nmaxUnavailable: {max_unavailable}"),
        _ => "type: Recreate".to_owned(),
    };
    html! {
        <>
            <p class="stage" data-stage="volume">
                <strong>{ storage.text(lang) }</strong>{ " " }
                <small>{ setup.access_mode().as_str() }</small>
            </p>
            <p class="stage" data-stage="deployment">
                <strong>{ "Deployment" }</strong>{ " " }<small>{ strategy }</small>
            </p>
        </>
    }
}

/// Returns the CSS class of a node's column.
fn column(target: Target) -> &'static str {
    match target {
        Target::SameNode => "left",
        Target::OtherNode => "right",
    }
}

/// Renders the line from the volume to a node. It is crossed out during a Multi-Attach error.
fn attachment(frame: &Frame, target: Target) -> Html {
    let has_new_pod = frame.new_pod.as_ref().is_some_and(|pod| pod.node == target);
    let is_blocked = has_new_pod && frame.multi_attach.is_some();
    let class = classes!(
        "attachment",
        column(target),
        frame.volume_nodes.contains(&target).then_some("attached"),
        is_blocked.then_some("blocked")
    );
    // The x coordinates are percentages of the width: the volume is at 50, and the nodes are at 24
    // and 76.
    let path = match target {
        Target::SameNode => "M50 0V10H24V26",
        Target::OtherNode => "M50 0V10H76V26",
    };
    html! {
        <div {class} aria-hidden="true">
            <svg viewBox="0 0 100 26" preserveAspectRatio="none"><path d={path} /></svg>
            if is_blocked {
                <Icon shape={Shape::Cross} />
            }
        </div>
    }
}

fn node(demo: &Demo, target: Target, controls: &Controls) -> Html {
    let (frame, lang) = (demo.frame(), controls.lang);
    let pods = [(&frame.old_pod, Label::Old), (&frame.new_pod, Label::New)]
        .into_iter()
        .filter_map(|(view, version)| {
            let view = view.as_ref().filter(|view| view.node == target)?;
            Some(pod(view, version.text(lang)))
        });
    let action = Action::Schedule(target);
    html! {
        <section
            class={classes!("node", column(target))}
            role="group"
            aria-label={target.name()}
            data-node={target.name()}
            data-attached={frame.volume_nodes.contains(&target).to_string()}
        >
            <b>{ target.name() }</b>
            <Button
                action="schedule"
                suggested={controls.next == Some(action)}
                pressed={demo.state().scenario.target == Some(target)}
                onclick={controls.dispatch.reform(move |()| action)}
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
        <li key={pod.name.as_str()} data-pod={pod.name.to_string()} data-status={status}>
            <span>
                <Icon shape={status_shape(pod.status)} />
                <b>{ pod.name.as_str() }</b>{ " " }{ version }
            </span>
            { " " }<small>{ status }</small>
        </li>
    }
}

/// Returns the icon for a pod's status.
pub(super) fn status_shape(status: PodStatus) -> Shape {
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
            <span class="visually-hidden">{ waiter.text(lang) }{ ": " }</span>
            <strong>{ condition.text(lang) }</strong>
        </p>
    }
}
