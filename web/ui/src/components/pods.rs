use super::icon::{Icon, Shape};
use tsunagu_diagnose::{PodPicture, PodState};
use tsunagu_words::Lang;
use tsunagu_words::volume::Label;
use yew::prelude::*;

/// More would make a node's card higher.
const SHOWN: usize = 2;

/// What [`Pods`] is given.
#[derive(Clone, PartialEq, Properties)]
pub struct PodsProps {
    /// The language.
    pub lang: Lang,
    /// Those that see a disk, those that may, and those that wait for it.
    pub pods: Vec<PodPicture>,
    /// Whether the disk is there.
    pub wired: bool,
}

/// The pods below a disk, on their wire.
#[component]
pub fn Pods(PodsProps { lang, pods, wired }: &PodsProps) -> Html {
    let hidden = pods.len().saturating_sub(SHOWN);
    let pod = |(at, pod): (usize, &PodPicture)| {
        let (shape, class, label) = match pod.state {
            PodState::Uses => (Shape::Check, None, None),
            PodState::Waits => (Shape::Clock, Some("waits"), Some(Label::Waits)),
            PodState::Unconfirmed => (Shape::Question, Some("unconfirmed"), Some(Label::Unconfirmed)),
        };
        html! {
            <li
                key={pod.name.clone()}
                class={classes!(class, (at >= SHOWN).then_some("unseen"))}
                data-pod={pod.name.clone()}
                data-unconfirmed={(pod.state == PodState::Unconfirmed).then_some("")}
            >
                <Icon {shape} />{ &pod.name }
                if let Some(label) = label {
                    <span class="unseen">{ label.text(*lang) }</span>
                }
            </li>
        }
    };
    html! {
        <ul class={classes!("pods", wired.then_some("wired"))} aria-label={Label::Pods.text(*lang)}>
            { for pods.iter().enumerate().map(pod) }
            if hidden > 0 {
                <li key="more" class="more" aria-hidden="true">{ "+" }{ hidden }</li>
            }
        </ul>
    }
}
