//! A site with its members, and the switches that fail their domains.

use super::diagram::{ClickTarget, Group, MemberSlot};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::quorum::Label;
use tsunagu_model::quorum::{DomainId, MemberId, ProcessState, Role, World};
use tsunagu_ui::components::{Icon, Shape};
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
    pub(super) onclick: Callback<ClickTarget>,
}

/// A site with its members. The reader can fail one member, a shared dependency, or the whole site.
#[component]
pub(super) fn Site(props: &SiteProps) -> Html {
    let SiteProps {
        lang,
        world,
        group,
        next,
        onclick,
    } = props;
    let is_down = group
        .site
        .as_ref()
        .is_some_and(|site| !site.dependencies.is_satisfied(world.failed()));
    let is_next = group
        .site
        .as_ref()
        .is_some_and(|site| Some(site.domain) == *next);
    let slot =
        |slot: &MemberSlot| html! { <Voter lang={*lang} {world} slot={slot.clone()} {onclick} /> };
    let shared = |target: &ClickTarget| {
        html! {
            <DomainSwitch
                {world}
                target={target.clone()}
                next={Some(target.domain) == *next}
                {onclick}
            />
        }
    };
    let class = classes!(
        "site",
        format!("members-{}", group.slots.len().max(1)),
        is_down.then_some("down"),
        is_next.then_some("suggested")
    );
    html! {
        <section {class}>
            if let Some(site) = &group.site {
                // This button lies behind everything else in the site.
                <DomainSwitch {world} target={site.clone()} {onclick}>
                    <i class="switch" />
                </DomainSwitch>
            }
            <div class="voters">{ for group.slots.iter().map(slot) }</div>
            if !group.shared.is_empty() {
                <div class="shared">{ for group.shared.iter().map(shared) }</div>
            }
        </section>
    }
}

/// Returns the name of a domain.
#[must_use]
pub(super) fn domain_name(world: &World, domain: DomainId) -> String {
    world
        .placement()
        .domain(domain)
        .map_or_else(String::new, |domain| domain.name.to_string())
}

/// Properties for [`DomainSwitch`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct DomainSwitchProps {
    /// The state of the etcd cluster.
    pub(super) world: Rc<World>,
    /// The domain to toggle.
    pub(super) target: ClickTarget,
    /// Whether to highlight it as the suggested click.
    #[prop_or_default]
    pub(super) next: bool,
    /// Called when the switch is clicked.
    pub(super) onclick: Callback<ClickTarget>,
    /// The content shown after the name.
    #[prop_or_default]
    pub(super) children: Html,
}

/// A switch that fails a domain, and repairs it on the next click.
#[component]
pub(super) fn DomainSwitch(props: &DomainSwitchProps) -> Html {
    let DomainSwitchProps {
        world,
        target,
        next,
        onclick,
        children,
    } = props;
    let is_up = target.dependencies.is_satisfied(world.failed());
    let name = domain_name(world, target.domain);
    let onclick = {
        let target = target.clone();
        onclick.reform(move |_: MouseEvent| target.clone())
    };
    html! {
        <button
            type="button"
            class={classes!("domain-toggle", next.then_some("suggested"))}
            role="switch"
            aria-checked={is_up.to_string()}
            data-action="toggle-failure"
            data-domain={name.clone()}
            {onclick}
        >
            if !is_up { <Icon shape={Shape::Cross} /> }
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
    slot: MemberSlot,
    onclick: Callback<ClickTarget>,
}

/// A member and its status. Clicking it fails its machine.
#[component]
fn Voter(props: &VoterProps) -> Html {
    let VoterProps {
        lang,
        world,
        slot,
        onclick,
    } = props;
    let (state, shape, label) = member_status(world, slot.member);
    let name = world
        .placement()
        .member(slot.member)
        .map_or_else(String::new, |member| member.name.to_string());
    let content = html! {
        <>
            <span class="vote"><Icon {shape} /></span>
            <b>{ name.clone() }</b>
            <small>{ label.text(*lang) }</small>
        </>
    };
    let Some(machine) = slot.machine.clone() else {
        return html! { <div class="voter" data-member={name} data-state={state}>{ content }</div> };
    };
    let is_up = machine.dependencies.is_satisfied(world.failed());
    html! {
        <button
            type="button"
            class="voter"
            role="switch"
            aria-checked={is_up.to_string()}
            data-action="toggle-failure"
            data-member={name}
            data-state={state}
            data-domain={domain_name(world, machine.domain)}
            onclick={onclick.reform(move |_: MouseEvent| machine.clone())}
        >
            { content }
        </button>
    }
}

/// Returns the status of a member as a stable name, an icon and a label.
fn member_status(world: &World, id: MemberId) -> (&'static str, Shape, Label) {
    let endpoint = world.endpoint(id);
    let member = world.placement().member(id);
    if !endpoint.up {
        let unstarted = member.is_some_and(|member| member.process == ProcessState::Unstarted);
        let label = if unstarted {
            Label::NeverStarted
        } else {
            Label::Down
        };
        return ("down", Shape::Cross, label);
    }
    if endpoint.writes {
        return ("writes", Shape::Check, Label::Writable);
    }
    let learner = member.is_some_and(|member| member.role == Role::Learner);
    if learner {
        ("learner", Shape::Dot, Label::Learner)
    } else {
        ("stale", Shape::Question, Label::StaleReads)
    }
}
