use super::{Disk, Icon, Shape};
use tsunagu_why::{PodPicture, PodState};
use tsunagu_words::Lang;
use tsunagu_words::volume::Label;
use yew::prelude::*;

/// What a [`NodeCard`] is given.
#[derive(Clone, PartialEq, Properties)]
pub struct NodeCardProps {
    /// The language.
    pub lang: Lang,
    /// The node's name.
    pub name: AttrValue,
    /// Its zone, where there are several.
    #[prop_or_default]
    pub zone: Option<AttrValue>,
    /// What is wrong with it.
    #[prop_or_default]
    pub trouble: Option<AttrValue>,
    /// The volume that is attached to it.
    pub volume: Option<AttrValue>,
    /// The pods on it that see the volume, those that may, and those that wait for it.
    pub pods: Vec<PodPicture>,
    /// What can be pressed here.
    #[prop_or_default]
    pub children: Html,
}

/// A node with its place for a disk, and the pods on it that use the disk.
#[component]
pub fn NodeCard(props: &NodeCardProps) -> Html {
    /// More would make the card higher.
    const SHOWN: usize = 2;
    let NodeCardProps { lang, name, zone, trouble, volume, pods, children } = props;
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
        <section class="node" role="group" aria-label={name} data-node={name} data-attached={volume.is_some().to_string()} data-zone={zone}>
            <header><b>{ name }</b><span>{ zone.clone() }</span>
                if let Some(trouble) = trouble {
                    <em>{ trouble }</em>
                }
            </header>
            <Disk volume={volume} empty={Label::NoDisk.text(*lang)} />
            <ul class={classes!("pods", volume.is_some().then_some("wired"))} aria-label={Label::Pods.text(*lang)}>
                { for pods.iter().enumerate().map(pod) }
                if hidden > 0 {
                    <li key="more" class="more" aria-hidden="true">{ "+" }{ hidden }</li>
                }
            </ul>
            <div class="moves">{ children.clone() }</div>
        </section>
    }
}
