//! The diagram of the sites, their members and the links between them.

use super::diagram::{ClickTarget, Diagram, Group};
use super::site::{DomainSwitch, Site};
use super::votes::VoteBar;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_model::quorum::{Dependencies, DomainId, World};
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
    pub(crate) onclick: Callback<(DomainId, Dependencies)>,
}

/// A diagram of the sites with their members, the links between them, and the remaining votes.
#[component]
pub(crate) fn Picture(props: &PictureProps) -> Html {
    let PictureProps {
        lang,
        world,
        next,
        onclick,
    } = props.clone();
    let onclick = onclick.reform(
        |ClickTarget {
             domain,
             dependencies,
         }| (domain, dependencies),
    );
    let link = |target: &ClickTarget| {
        html! {
            <DomainSwitch
                world={world.clone()}
                target={target.clone()}
                next={next == Some(target.domain)}
                onclick={onclick.clone()}
            />
        }
    };
    let group = |group: &Group| {
        html! {
            <>
                <Site
                    {lang}
                    world={world.clone()}
                    group={group.clone()}
                    {next}
                    onclick={onclick.clone()}
                />
                if let Some(target) = &group.link { <div class="line">{ link(target) }</div> }
            </>
        }
    };
    let diagram = Diagram::new(world.placement());
    html! {
        <>
            <div class="sites">{ for diagram.groups.iter().map(group) }</div>
            if !diagram.rest.is_empty() {
                <div class="line non-adjacent">{ for diagram.rest.iter().map(link) }</div>
            }
            <VoteBar {lang} votes={world.votes()} />
        </>
    }
}
