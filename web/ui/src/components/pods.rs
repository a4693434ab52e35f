//! The list of pods that use a disk.

use super::file_disk::Writer;
use super::icon::{Icon, Shape};
use crate::{Label, visually_hidden};
use tsunagu_i18n::Lang;
use yew::prelude::*;

/// A pod in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodPicture {
    /// The name of the pod.
    pub name: String,
    /// How the pod relates to the disk.
    pub state: PodState,
    /// The pod's color. It matches the text that the pod has written to the file on a
    /// [`FileDisk`](super::FileDisk). `None` if the figure shows no such file.
    pub writer: Option<Writer>,
}

/// How a pod relates to a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodState {
    /// The pod is using the disk.
    Using,
    /// The pod is waiting for the disk.
    Waiting,
    /// The pod may still be using the disk, because it was not confirmed to have stopped.
    Unconfirmed,
}

/// Properties for [`Pods`].
#[derive(Clone, PartialEq, Properties)]
pub struct PodsProps {
    /// The display language.
    pub lang: Lang,
    /// The pods that use the disk, may still be using it, or are waiting for it.
    pub pods: Vec<PodPicture>,
    /// Whether the disk is attached.
    pub attached: bool,
    /// How many pods are drawn. The others are only counted, so that the node's card does not grow.
    #[prop_or(2)]
    pub visible: usize,
}

/// The list of pods below a disk, connected to it by a line.
#[component]
pub fn Pods(
    PodsProps {
        lang,
        pods,
        attached,
        visible,
    }: &PodsProps,
) -> Html {
    let hidden = pods.len().saturating_sub(*visible);
    let pod = |(index, pod): (usize, &PodPicture)| {
        let (shape, class, label) = match pod.state {
            PodState::Using => (Shape::Check, None, None),
            PodState::Waiting => (Shape::Clock, Some("waiting"), Some(Label::Waits)),
            PodState::Unconfirmed => (
                Shape::Question,
                Some("unconfirmed"),
                Some(Label::Unconfirmed),
            ),
        };
        html! {
            <li
                key={pod.name.clone()}
                class={classes!(class, (index >= *visible).then_some("visually-hidden"))}
                data-term="pod"
                data-pod={pod.name.clone()}
                data-writer={pod.writer.map(Writer::attribute)}
                data-unconfirmed={(pod.state == PodState::Unconfirmed).then_some("")}
            >
                <Icon {shape} />{ &pod.name }
                if let Some(label) = label {
                    { visually_hidden(label.text(*lang)) }
                }
            </li>
        }
    };
    html! {
        <ul
            class={classes!("pods", attached.then_some("attached"))}
            aria-label={Label::Pods.text(*lang)}
        >
            { for pods.iter().enumerate().map(pod) }
            if hidden > 0 {
                <li key="more" class="more" aria-hidden="true">{ "+" }{ hidden }</li>
            }
        </ul>
    }
}
