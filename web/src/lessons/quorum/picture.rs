use super::diagram::{Diagram, Group, Thing};
use super::site::{Loss, Site};
use super::votes::VoteBar;
use std::rc::Rc;
use tsunagu_model::quorum::{DomainId, Needs, World};
use tsunagu_words::Lang;
use yew::prelude::*;

/// What a [`Picture`] is given.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PictureProps {
    /// The language.
    pub(crate) lang: Lang,
    /// What is lost, and who answers.
    pub(crate) world: Rc<World>,
    /// What stands out.
    #[prop_or_default]
    pub(crate) next: Option<DomainId>,
    /// Hears what is pressed, with what it needs to live.
    pub(crate) onpress: Callback<(DomainId, Needs)>,
}

/// Sites with their voters, the lines between them, and the votes that are left.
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
