use super::diagram::{Diagram, Group, Thing};
use super::site::{Loss, Site};
use super::votes::VoteBar;
use std::rc::Rc;
use tsunagu_model::quorum::{DomainId, Needs, World};
use tsunagu_words::Lang;
use yew::prelude::*;

/// Properties for [`Picture`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PictureProps {
    /// The display language.
    pub(crate) lang: Lang,
    /// The state of the etcd cluster.
    pub(crate) world: Rc<World>,
    /// The domain to highlight as the suggested click.
    #[prop_or_default]
    pub(crate) next: Option<DomainId>,
    /// Called with the clicked domain and its dependencies.
    pub(crate) onpress: Callback<(DomainId, Needs)>,
}

/// A diagram of the sites with their members, the links between them, and the remaining votes.
#[component]
pub(crate) fn Picture(props: &PictureProps) -> Html {
    let PictureProps { lang, world, next, onpress } = props.clone();
    let onpress = onpress.reform(|Thing { domain, needs }| (domain, needs));
    let line = |thing: &Thing| {
        html! { <Loss world={world.clone()} thing={thing.clone()} next={next == Some(thing.domain)} onpress={onpress.clone()} /> }
    };
    let group = |group: &Group| {
        html! {
            <>
                <Site {lang} world={world.clone()} group={group.clone()} {next} onpress={onpress.clone()} />
                if let Some(thing) = &group.line { <div class="line">{ line(thing) }</div> }
            </>
        }
    };
    let diagram = Diagram::of(world.placement());
    html! {
        <>
            <div class="sites">{ for diagram.groups.iter().map(group) }</div>
            if !diagram.rest.is_empty() {
                <div class="line around">{ for diagram.rest.iter().map(line) }</div>
            }
            <VoteBar {lang} votes={world.votes()} />
        </>
    }
}
