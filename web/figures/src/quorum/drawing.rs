//! The drawing that all figures of the lesson share. From top to bottom, it has the stream of
//! writes, the sites with their members and equipment, and the links between the sites.
//!
//! Each member has a *seat*: a column with a wire that starts at the stream (its *inlet*), passes
//! the member and what it depends on, and ends on the network of its site (its *joint*).
//! [`super::route`] finds the way along these wires.

use super::diagram::{ClickTarget, Diagram, Group, MemberSlot, dependents, linked_by};
use super::member::{ControlKind, Member, MemberControl, member_name};
use crate::description::Description;
use crate::parts::PowerSwitch;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::list;
use tsunagu_lessons::quorum::Phase;
use tsunagu_model::quorum::{DomainId, DomainKind, MemberId, Members, World};
use yew::prelude::*;

/// What a click on a failure domain does.
pub(super) struct Switch {
    /// The value of `data-action`.
    pub(super) action: &'static str,
    /// Whether to highlight it as the suggested click.
    pub(super) suggested: bool,
    pub(super) onclick: Callback<()>,
}

/// What a figure adds to the [`Drawing`]. By default, nothing can be clicked.
pub(super) trait Controls {
    /// Returns the switch of a failure domain, if the figure offers one.
    fn switch(&self, _target: &ClickTarget) -> Option<Switch> {
        None
    }

    /// Returns the control of a member, if it has one.
    fn member(&self, _id: MemberId) -> Option<MemberControl> {
        None
    }

    /// Returns whether a leader looks different from its followers.
    fn marks_leader(&self) -> bool {
        true
    }

    /// Renders what follows the name of a failure domain.
    fn note(&self, _domain: DomainId) -> Html {
        Html::default()
    }

    /// Renders the seats of a site, if it does not simply have one for each member.
    fn seats(&self, _drawing: &Drawing<'_>, _site: DomainId) -> Option<Html> {
        None
    }
}

/// A switch for every failure domain.
pub(super) struct EverySwitch {
    pub(super) suggested: Option<DomainId>,
    pub(super) onclick: Callback<ClickTarget>,
    /// See [`Controls::marks_leader`].
    pub(super) marks_leader: bool,
}

impl Controls for EverySwitch {
    fn switch(&self, target: &ClickTarget) -> Option<Switch> {
        let clicked = target.clone();
        Some(Switch {
            action: "toggle-failure",
            suggested: self.suggested == Some(target.domain),
            onclick: self.onclick.reform(move |()| clicked.clone()),
        })
    }

    fn marks_leader(&self) -> bool {
        self.marks_leader
    }
}

/// The inputs for rendering the drawing.
pub(super) struct Drawing<'a> {
    pub(super) phase: &'a Phase,
    pub(super) diagram: &'a Diagram,
    pub(super) controls: &'a dyn Controls,
    pub(super) lang: Lang,
}

impl Drawing<'_> {
    /// Renders the drawing below `stream`.
    pub(super) fn render(&self, stream: Html) -> Html {
        let Diagram { groups, ungrouped } = self.diagram;
        let group = |group: &Group| {
            html! {
                <>
                    { self.site(group) }
                    if let Some(link) = &group.link {
                        { self.link("adjacent", std::slice::from_ref(link)) }
                    }
                </>
            }
        };
        html! {
            <div class="drawing">
                { stream }
                if !ungrouped.is_empty() {
                    { self.link("spanning", ungrouped) }
                }
                <div class="sites">{ for groups.iter().map(group) }</div>
            </div>
        }
    }

    fn world(&self) -> &World {
        &self.phase.world
    }

    fn site(&self, group: &Group) -> Html {
        let site = group.site.as_ref();
        let seats = site.and_then(|site| self.controls.seats(self, site.domain));
        let is_down = site.is_some_and(|site| !self.is_up(site));
        let width = format!("members-{}", group.slots.len());
        html! {
            <div
                class={classes!("site", width, site.is_none().then_some("unnamed"), is_down.then_some("down"))}
                role="group"
                aria-label={site.map(|site| domain_name(self.world(), site.domain))}
                data-term={site.map(|_| "site")}
            >
                { site.map(|site| self.part(site, Html::default())) }
                { seats.map_or_else(|| self.members(group), |seats| html! { <div class="seats">{ seats }</div> }) }
                <div class="equipment">{ for group.shared.iter().map(|it| self.part(it, Html::default())) }</div>
            </div>
        }
    }

    /// Renders a seat for each member of a group, on top of its host. A member that has no site, as
    /// in the output of `etcdctl`, is itself the switch of its host.
    fn members(&self, group: &Group) -> Html {
        let seat = |slot: &MemberSlot| {
            let own_switch = slot.machine.as_ref().filter(|_| group.site.is_none());
            let control = own_switch.and_then(|host| self.host_control(host));
            let control = control.or_else(|| self.controls.member(slot.member));
            let member = self.member(slot.member, control);
            self.seat(Members::singleton(slot.member), member)
        };
        let host = |slot: &MemberSlot| match &slot.machine {
            Some(host) => self.part(host, Html::default()),
            None => html! { <i /> },
        };
        html! {
            <>
                <div class="seats">{ for group.slots.iter().map(seat) }</div>
                if group.site.is_some() {
                    <div class="hosts">{ for group.slots.iter().map(host) }</div>
                }
            </>
        }
    }

    fn host_control(&self, host: &ClickTarget) -> Option<MemberControl> {
        let switch = self.controls.switch(host)?;
        Some(MemberControl {
            action: switch.action,
            title: None,
            suggested: switch.suggested,
            kind: ControlKind::Switch {
                host: domain_name(self.world(), host.domain),
                is_on: self.is_up(host),
            },
            onclick: switch.onclick,
        })
    }

    /// Renders the wires of a seat for these members, behind `content`.
    pub(super) fn seat(&self, members: Members, content: Html) -> Html {
        let phase = self.phase;
        let is_entry = phase.via.is_some_and(|via| members.contains(via));
        let inlet = is_entry.then(|| phase.committer().map_or("blocked", |_| "flowing"));
        let has_vote = !members.intersection(phase.votes().connected).is_empty();
        let wire = (has_vote && phase.committer().is_some()).then_some("flowing");
        html! {
            <div class="seat">
                <i class={classes!("inlet", inlet)} />
                <i class={classes!("joint", wire)} />
                { content }
            </div>
        }
    }

    pub(super) fn member(&self, id: MemberId, control: Option<MemberControl>) -> Html {
        let member = Member {
            world: self.world(),
            id,
            status: self.phase.status(id),
            marks_leader: self.controls.marks_leader(),
        };
        member.render(control, self.lang)
    }

    /// Renders a wire between sites, which passes through these failure domains.
    fn link(&self, class: &'static str, domains: &[ClickTarget]) -> Html {
        let is_cut = !domains.iter().all(|domain| self.is_up(domain));
        let leg = |side: &'static str| html! { <i class={classes!("leg", side)}><i /><i /></i> };
        html! {
            <div class={classes!("link", class, is_cut.then_some("cut"))} data-link={domains[0].domain.index().to_string()}>
                { for ["left", "middle", "right"].map(leg) }
                { for domains.iter().map(|domain| self.part(domain, Html::default())) }
            </div>
        }
    }

    /// Renders a failure domain, as a switch if the figure offers one, with `content` inside it.
    pub(super) fn part(&self, target: &ClickTarget, content: Html) -> Html {
        let (name, is_on) = (domain_name(self.world(), target.domain), self.is_up(target));
        let note = self.controls.note(target.domain);
        let Some(switch) = self.controls.switch(target) else {
            return html! {
                <div class={classes!("part", (!is_on).then_some("down"))} data-domain={&name}>
                    <strong>{ &name }</strong>{ note }{ content }
                </div>
            };
        };
        let data = vec![
            ("data-action", switch.action.into()),
            ("data-domain", name.clone()),
        ];
        html! {
            <PowerSwitch {name} {is_on} {data} suggested={switch.suggested} onclick={switch.onclick}>
                { self.purpose(target.domain) }{ note }{ content }
            </PowerSwitch>
        }
    }

    /// Tells a screen reader which members depend on a domain, or else which sites it links.
    fn purpose(&self, domain: DomainId) -> Option<Html> {
        let (world, placement) = (self.world(), self.world().placement());
        let members = dependents(placement, domain);
        let (description, names) = if members.is_empty() {
            let sites = linked_by(placement, domain).iter();
            let names = sites.map(|id| domain_name(world, id));
            (Description::Links, Vec::from_iter(names))
        } else {
            let names = members.iter().map(|id| member_name(world, id));
            (Description::UsedBy, Vec::from_iter(names))
        };
        let names = Vec::from_iter(names.iter().map(AttrValue::as_str));
        (!names.is_empty()).then(|| description.render(&list(&names, self.lang), self.lang))
    }

    fn is_up(&self, target: &ClickTarget) -> bool {
        target.dependencies.is_satisfied(self.world().failed())
    }
}

/// Returns whether a domain is a link between sites.
pub(super) fn is_link(world: &World, id: DomainId) -> bool {
    (world.placement().domains_of_kind(DomainKind::Link)).contains(id)
}

/// Returns the name of a domain.
pub(super) fn domain_name(world: &World, id: DomainId) -> AttrValue {
    let domain = world.placement().domain(id);
    domain.map_or_else(AttrValue::default, |domain| domain.name.to_string().into())
}
