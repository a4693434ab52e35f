use super::disk::Disk;
use super::pods::Pods;
use tsunagu_diagnose::PodPicture;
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
    let NodeCardProps { lang, name, zone, trouble, volume, pods, children } = props;
    html! {
        <section class="node" role="group" aria-label={name} data-node={name} data-attached={volume.is_some().to_string()} data-zone={zone}>
            <header><b>{ name }</b><span>{ zone.clone() }</span>
                if let Some(trouble) = trouble {
                    <em>{ trouble }</em>
                }
            </header>
            <Disk volume={volume} empty={Label::NoDisk.text(*lang)} />
            <Pods lang={*lang} pods={pods.clone()} wired={volume.is_some()} />
            <div class="moves">{ children.clone() }</div>
        </section>
    }
}
