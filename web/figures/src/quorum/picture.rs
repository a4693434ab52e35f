//! The picture that all figures of the lesson share: sites, their members and the links between
//! them. Each figure supplies the controls.

use super::diagram::{ClickTarget, Diagram, Group};
use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_lessons::quorum::partition::Side;
use tsunagu_lessons::quorum::text::Label;
use tsunagu_model::quorum::{DomainId, MemberId, World};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// The sites of a cluster side by side, with their links.
pub(super) struct Picture<'a> {
    /// The state of the cluster.
    pub(super) world: &'a World,
    /// Renders a site's card and anything below it.
    pub(super) site: &'a dyn Fn(&Group) -> Html,
    /// Renders the label of a link, or of a domain that several sites share. If `None`, only the
    /// sites are drawn.
    pub(super) link: Option<&'a dyn Fn(&ClickTarget) -> Html>,
}

impl Picture<'_> {
    /// Renders the picture.
    pub(super) fn render(&self) -> Html {
        let diagram = Diagram::new(self.world.placement());
        let group = |group: &Group| {
            let name = group
                .site
                .as_ref()
                .map(|site| domain_name(self.world, site.domain));
            let width = format!("members-{}", group.slots.len());
            html! {
                <>
                    <div class={classes!("group", width)} role="group" aria-label={name}>
                        { (self.site)(group) }
                    </div>
                    if let (Some(link), Some(target)) = (self.link, &group.link) {
                        <div class="line adjacent">{ link(target) }</div>
                    }
                </>
            }
        };
        html! {
            <div class="picture">
                if let Some(link) = self.link.filter(|_| !diagram.ungrouped.is_empty()) {
                    <div class="line non-adjacent">{ for diagram.ungrouped.iter().map(link) }</div>
                }
                <div class="sites">{ for diagram.groups.iter().map(group) }</div>
            </div>
        }
    }
}

/// How a member is drawn.
#[derive(Clone, Copy)]
pub(super) struct Badge {
    /// The value of `data-state`: `writes` if the member accepts writes, `stale` if it is running
    /// but cannot reach a leader that has quorum, `learner` or `down`.
    pub(super) state: &'static str,
    shape: Shape,
    label: Label,
}

impl Badge {
    /// A member that asks for votes.
    pub(super) const CANDIDATE: Badge = Badge {
        state: "stale",
        shape: Shape::Clock,
        label: Label::Candidate,
    };

    /// Returns the badge for a status.
    pub(super) fn new(status: MemberStatus) -> Badge {
        let (state, shape, label) = match status {
            MemberStatus::Leader => ("writes", Shape::Crown, Label::Leader),
            MemberStatus::Follower => ("writes", Shape::Check, Label::Follower),
            MemberStatus::IsolatedLeader => ("stale", Shape::Crown, Label::IsolatedLeader),
            MemberStatus::Leaderless => ("stale", Shape::Question, Label::Leaderless),
            MemberStatus::Learner => ("learner", Shape::Dot, Label::Learner),
            MemberStatus::Down => ("down", Shape::Cross, Label::Down),
            MemberStatus::Unstarted => ("down", Shape::Cross, Label::Unstarted),
        };
        Badge {
            state,
            shape,
            label,
        }
    }

    /// Returns the badge for a status, with the leader drawn like its followers.
    pub(super) fn without_leader(status: MemberStatus) -> Badge {
        match status {
            MemberStatus::Leader | MemberStatus::Follower => Badge {
                label: Label::Writable,
                ..Badge::new(MemberStatus::Follower)
            },
            _ => Badge::new(status),
        }
    }

    /// Renders a member that cannot be clicked.
    pub(super) fn voter(self, name: &AttrValue, lang: Lang) -> Html {
        html! {
            <div class="voter" data-term="member" data-member={name} data-state={self.state}>
                { self.labeled(name, lang) }
            </div>
        }
    }

    /// Renders the icon and the member's name.
    pub(super) fn unlabeled(self, name: &AttrValue) -> Html {
        let crown = (self.shape == Shape::Crown).then_some("crown");
        html! {
            <>
                <span class={classes!("vote", crown)}><Icon shape={self.shape} /></span>
                <b>{ name }</b>
            </>
        }
    }

    /// Renders the icon, the member's name and its status.
    pub(super) fn labeled(self, name: &AttrValue, lang: Lang) -> Html {
        html! { <>{ self.unlabeled(name) }<small>{ self.label.text(lang) }</small></> }
    }
}

/// Properties for [`DomainSwitch`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct DomainSwitchProps {
    /// The name of the domain.
    pub(super) name: AttrValue,
    /// Whether the domain is up.
    pub(super) is_up: bool,
    /// Whether to highlight it as the suggested click.
    pub(super) suggested: bool,
    /// Called when the switch is clicked.
    pub(super) onclick: Callback<()>,
    /// The content shown after the name.
    #[prop_or_default]
    pub(super) children: Html,
}

/// A switch that fails a domain, and repairs it on the next click.
#[component]
pub(super) fn DomainSwitch(props: &DomainSwitchProps) -> Html {
    html! {
        <button
            type="button"
            class={classes!("domain-toggle", props.suggested.then_some("suggested"))}
            role="switch"
            aria-checked={props.is_up.to_string()}
            data-action="toggle-failure"
            data-domain={&props.name}
            onclick={props.onclick.reform(|_: MouseEvent| ())}
        >
            <b>{ &props.name }</b>
            { props.children.clone() }
        </button>
    }
}

/// Returns the name of a domain.
pub(super) fn domain_name(world: &World, id: DomainId) -> AttrValue {
    let domain = world.placement().domain(id);
    domain.map_or_else(AttrValue::default, |domain| domain.name.to_string().into())
}

/// Returns the name of a member.
pub(super) fn member_name(world: &World, id: MemberId) -> AttrValue {
    let member = world.placement().member(id);
    member.map_or_else(AttrValue::default, |member| member.name.to_string().into())
}

/// Returns the CSS selectors of the elements that an animated message passes: its sender, the VPN
/// if it leaves its site, and its receiver. A straight line would lead through other members, as if
/// they relayed it.
pub(super) fn route(world: &World, from: MemberId, to: MemberId) -> Vec<String> {
    let member = |id| format!("[data-member={}] .vote", member_name(world, id));
    let vpn = (Side::of(from) != Side::of(to)).then(|| "[data-domain=vpn]".to_owned());
    [Some(member(from)), vpn, Some(member(to))]
        .into_iter()
        .flatten()
        .collect()
}
