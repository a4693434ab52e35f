use super::diagram::{Group, Place, Thing};
use std::rc::Rc;
use tsunagu_model::quorum::{DomainId, MemberId, Process, Role, World};
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_words::Lang;
use tsunagu_words::quorum::Label;
use yew::prelude::*;

/// Properties for [`Site`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SiteProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The state of the etcd cluster.
    pub(super) world: Rc<World>,
    /// The members and domains of the site.
    pub(super) group: Group,
    /// The domain to highlight as the suggested click.
    pub(super) next: Option<DomainId>,
    /// Called with the clicked domain.
    pub(super) onpress: Callback<Thing>,
}

/// A site with its members. The reader can fail one member, a shared dependency, or the whole site.
#[component]
pub(super) fn Site(props: &SiteProps) -> Html {
    let SiteProps { lang, world, group, next, onpress } = props;
    let dark = group.site.as_ref().is_some_and(|site| !site.needs.met(world.failed()));
    let next_here = group.site.as_ref().is_some_and(|site| Some(site.domain) == *next);
    let place = |place: &Place| html! { <Voter lang={*lang} {world} place={place.clone()} {onpress} /> };
    let shared = |thing: &Thing| {
        html! { <Loss {world} thing={thing.clone()} next={Some(thing.domain) == *next} {onpress} /> }
    };
    html! {
        <section class={classes!("site", format!("of-{}", group.places.len().max(1)), dark.then_some("dark"), next_here.then_some("next"))}>
            if let Some(site) = &group.site {
                // This button lies behind everything else in the site.
                <Loss {world} thing={site.clone()} {onpress}><i class="switch" /></Loss>
            }
            <div class="voters">{ for group.places.iter().map(place) }</div>
            if !group.shared.is_empty() {
                <div class="shared">{ for group.shared.iter().map(shared) }</div>
            }
        </section>
    }
}

/// Returns the name of a domain.
#[must_use]
pub(super) fn name(world: &World, domain: DomainId) -> String {
    world.placement().domain(domain).map_or_else(String::new, |domain| domain.name.to_string())
}

/// Properties for [`DomainSwitch`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct LossProps {
    /// The state of the etcd cluster.
    pub(super) world: Rc<World>,
    /// The domain to toggle.
    pub(super) thing: Thing,
    /// Whether to highlight it as the suggested click.
    #[prop_or_default]
    pub(super) next: bool,
    /// Called when the switch is clicked.
    pub(super) onpress: Callback<Thing>,
    /// The content shown after the name.
    #[prop_or_default]
    pub(super) children: Html,
}

/// A switch that fails a domain, and repairs it on the next click.
#[component]
pub(super) fn Loss(props: &LossProps) -> Html {
    let LossProps { world, thing, next, onpress, children } = props;
    let runs = thing.needs.met(world.failed());
    let name = name(world, thing.domain);
    let onclick = {
        let thing = thing.clone();
        onpress.reform(move |_: MouseEvent| thing.clone())
    };
    html! {
        <button
            type="button"
            class={classes!("loss", next.then_some("next"))}
            role="switch"
            aria-checked={runs.to_string()}
            data-action="lose"
            data-domain={name.clone()}
            {onclick}
        >
            if !runs { <Icon shape={Shape::Cross} /> }
            <b>{ name }</b>
            { children.clone() }
        </button>
    }
}

/// Properties for [`Voter`].
#[derive(Clone, PartialEq, Properties)]
struct VoterProps {
    lang: Lang,
    world: Rc<World>,
    place: Place,
    onpress: Callback<Thing>,
}

/// A member and its status. Clicking it fails its machine.
#[component]
fn Voter(VoterProps { lang, world, place, onpress }: &VoterProps) -> Html {
    let (state, shape, label) = answers(world, place.member);
    let name =
        world.placement().member(place.member).map_or_else(String::new, |member| member.name.to_string());
    let inside = html! { <><span class="vote"><Icon {shape} /></span><b>{ name.clone() }</b><small>{ label.text(*lang) }</small></> };
    let Some(own) = place.own.clone() else {
        return html! { <div class="voter" data-member={name} data-state={state}>{ inside }</div> };
    };
    let runs = own.needs.met(world.failed());
    html! {
        <button
            type="button"
            class="voter"
            role="switch"
            aria-checked={runs.to_string()}
            data-action="lose"
            data-member={name}
            data-state={state}
            data-domain={self::name(world, own.domain)}
            onclick={onpress.reform(move |_: MouseEvent| own.clone())}
        >
            { inside }
        </button>
    }
}

/// Returns the status of a member as a stable name, an icon and a label.
fn answers(world: &World, id: MemberId) -> (&'static str, Shape, Label) {
    let endpoint = world.endpoint(id);
    let member = world.placement().member(id);
    if !endpoint.up {
        let unstarted = member.is_some_and(|member| member.process == Process::Unstarted);
        return ("down", Shape::Cross, if unstarted { Label::NeverStarted } else { Label::Down });
    }
    if endpoint.writes {
        return ("writes", Shape::Check, Label::Writes);
    }
    let learner = member.is_some_and(|member| member.role == Role::Learner);
    if learner {
        ("learner", Shape::Dot, Label::Learner)
    } else {
        ("stale", Shape::Question, Label::OldReads)
    }
}
