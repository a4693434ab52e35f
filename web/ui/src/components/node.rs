//! The card for a node.

use super::disk::Disk;
use super::pods::{PodPicture, Pods};
use crate::Label;
use tsunagu_i18n::Lang;
use yew::prelude::*;

/// Properties for [`NodeCard`].
#[derive(Clone, PartialEq, Properties)]
pub struct NodeCardProps {
    /// The display language.
    pub lang: Lang,
    /// The node's name.
    pub name: AttrValue,
    /// A label for what is wrong with the node, if anything.
    #[prop_or_default]
    pub problem: Option<AttrValue>,
    /// The volume attached to the node.
    pub volume: Option<AttrValue>,
    /// The pods on the node that use the volume, may still be using it, or are waiting for it.
    pub pods: Vec<PodPicture>,
}

/// A card that shows a node: its name, its attached disk or an empty outline, and its pods.
#[component]
pub fn NodeCard(props: &NodeCardProps) -> Html {
    let NodeCardProps {
        lang,
        name,
        problem,
        volume,
        pods,
    } = props;
    html! {
        <section
            class="node"
            role="group"
            aria-label={name}
            data-node={name}
            data-attached={volume.is_some().to_string()}
        >
            <header>
                <b>{ name }</b>
                if let Some(problem) = problem {
                    <em>{ problem }</em>
                }
            </header>
            <Disk volume={volume} empty={Label::NoDisk.text(*lang)} />
            <Pods lang={*lang} pods={pods.clone()} attached={volume.is_some()} />
        </section>
    }
}
