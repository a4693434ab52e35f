//! The controls for the reader's actions.

use super::Click;
use crate::figure::{Alternative, Choices, Context};
use tsunagu_lessons::volumes::text::{self as messages, Label};
use tsunagu_lessons::volumes::{Class, Cluster, UserAction};
use tsunagu_model::names::NodeId;
use tsunagu_ui::components::{Button, Switch};
use tsunagu_ui::with_word_breaks;
use yew::prelude::*;

/// Renders the scene's buttons and switches that belong on `node` or, for `None`, below the diagram.
pub(super) fn buttons(
    cluster: &Cluster,
    node: Option<NodeId>,
    context: &Context<Click>,
) -> impl Iterator<Item = Html> {
    let actions = cluster.scene.controls().iter();
    let here = actions.filter(move |&&action| cluster.scene.button_node(action) == node);
    here.filter_map(move |&action| button(cluster, action, context))
}

/// Renders the control of an action, unless that is an option of [`class_choice`].
fn button(cluster: &Cluster, action: UserAction, context: &Context<Click>) -> Option<Html> {
    let click = Click::Do(action);
    let label = messages::button(cluster, action, context.lang);
    let suggested = context.next == Some(click);
    let name = match action {
        UserAction::Attach(_) => "attach",
        UserAction::Mount(_) => "mount",
        UserAction::UnmountAll => "unmount-all",
        UserAction::Detach => "detach",
        UserAction::ForceDetach => "force-detach",
        UserAction::DeleteClaim => "delete-claim",
        UserAction::CreateClaim => "create-claim",
        UserAction::StartPod(_) => "start-pod",
        UserAction::StopPods(_) => "stop-pods",
        UserAction::ToggleCutOff => {
            let ontoggle = context.on_click.reform(move |()| click);
            return Some(html! {
                <Switch action="cut-off" on={cluster.is_cut_off()} {suggested} {ontoggle}>{ label }</Switch>
            });
        }
        UserAction::UseClass(_) => return None,
    };
    Some(html! { <ActionButton {name} {click} {suggested} {label} onclick={&context.on_click} /> })
}

/// Renders the choice of the StorageClass that the next PVC names.
pub(super) fn class_choice(cluster: &Cluster, context: &Context<Click>) -> Html {
    let click = |class| Click::Do(UserAction::UseClass(class));
    let options = Class::ALL.map(|class| {
        let name = class.name(cluster.settings.mode);
        Alternative {
            name,
            label: format!("{name} ({})", class.kind()).into(),
            value: click(class),
        }
    });
    let choices = Choices {
        current: click(cluster.next_class),
        suggested: context.next,
        onchoose: &context.on_click,
    };
    let legend = messages::label(Label::Class, cluster, context.lang);
    choices.render_labeled("class", legend, options.into())
}

#[derive(PartialEq, Properties)]
struct ActionButtonProps {
    /// The value of `data-action`.
    name: &'static str,
    click: Click,
    label: &'static str,
    suggested: bool,
    onclick: Callback<Click>,
}

/// The button for an action. It takes a [`Click`] instead of a new closure on each render, so that
/// Yew can compare its props and skip unnecessary renders.
#[component]
fn ActionButton(props: &ActionButtonProps) -> Html {
    let click = props.click;
    html! {
        <Button
            action={props.name}
            suggested={props.suggested}
            onclick={props.onclick.reform(move |()| click)}
            aria_label={props.label}
        >
            { with_word_breaks(props.label) }
        </Button>
    }
}
