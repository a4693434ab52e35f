//! A diagram of the cluster with an on/off switch for every failure domain.

use super::diagram::{ClickTarget, Group, MemberSlot, dependents, linked_by};
use super::picture::{Badge, DomainSwitch, Picture, domain_name, member_name};
use super::votes::VoteBar;
use crate::description::Description;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::list;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_model::quorum::{DomainId, World};
use yew::prelude::*;

/// Properties for [`FailurePicture`].
#[derive(Clone, PartialEq, Properties)]
pub struct FailurePictureProps {
    /// The display language.
    pub lang: Lang,
    /// The state of the etcd cluster.
    pub world: Rc<World>,
    /// Whether to mark the leader. `etcdctl` output does not always identify it.
    #[prop_or(true)]
    pub mark_leader: bool,
    /// The domain to highlight as the suggested click.
    #[prop_or_default]
    pub next: Option<DomainId>,
    /// Called with the clicked domain.
    pub onclick: Callback<ClickTarget>,
}

/// The sites with their members, hosts and links, and the remaining votes.
///
/// Clicking anywhere on a site's card toggles the site, so the switches for its hosts are below the
/// card. If a member has no site, as in `etcdctl` output, clicking the member toggles its host.
#[component]
pub fn FailurePicture(props: &FailurePictureProps) -> Html {
    let picture = Picture {
        world: &props.world,
        site: &|group| props.site(group),
        link: Some(&|target| props.switch(target, Html::default())),
    };
    html! { <>{ picture.render() }<VoteBar lang={props.lang} votes={props.world.votes()} /></> }
}

impl FailurePictureProps {
    fn site(&self, group: &Group) -> Html {
        // Shared equipment gets a row of its own, which spans all members that use it.
        let shared = self.switch_row(&group.shared);
        let Some(site) = &group.site else {
            let members = group.slots.iter().map(|slot| self.member_switch(slot));
            return html! {
                <>
                    <div class="site unnamed"><div class="voters">{ for members }</div></div>
                    { shared }
                </>
            };
        };
        let members = group.slots.iter().map(|slot| self.member(slot));
        let hosts = group.slots.iter().filter_map(|slot| slot.machine.as_ref());
        html! {
            <>
                <div class="site" data-term="site">
                    { self.switch(site, html! { <i class="knob" /> }) }
                    <div class="voters">{ for members }</div>
                </div>
                { self.switch_row(hosts) }
                { shared }
            </>
        }
    }

    fn member(&self, slot: &MemberSlot) -> Html {
        self.badge(slot)
            .voter(&member_name(&self.world, slot.member), self.lang)
    }

    fn member_switch(&self, slot: &MemberSlot) -> Html {
        let Some(host) = slot.machine.clone() else {
            return self.member(slot);
        };
        let name = member_name(&self.world, slot.member);
        let badge = self.badge(slot);
        html! {
            <button
                type="button"
                class="voter"
                role="switch"
                aria-checked={self.is_up(&host).to_string()}
                data-action="toggle-failure"
                data-term="member"
                data-member={&name}
                data-state={badge.state}
                data-domain={domain_name(&self.world, host.domain)}
                onclick={self.onclick.reform(move |_: MouseEvent| host.clone())}
            >
                { badge.labeled(&name, self.lang) }
            </button>
        }
    }

    fn switch_row<'a>(&self, targets: impl IntoIterator<Item = &'a ClickTarget>) -> Html {
        let switches = targets
            .into_iter()
            .map(|target| self.switch(target, Html::default()));
        html! { <div class="equipment">{ for switches }</div> }
    }

    fn switch(&self, target: &ClickTarget, children: Html) -> Html {
        let clicked = target.clone();
        html! {
            <DomainSwitch
                name={domain_name(&self.world, target.domain)}
                is_up={self.is_up(target)}
                suggested={self.next == Some(target.domain)}
                onclick={self.onclick.reform(move |()| clicked.clone())}
            >
                { self.purpose(target.domain) }
                { children }
            </DomainSwitch>
        }
    }

    /// Tells a screen reader which members depend on a domain, or else which sites it links.
    fn purpose(&self, domain: DomainId) -> Option<Html> {
        let (world, placement) = (&self.world, self.world.placement());
        let members = dependents(placement, domain);
        let (description, names) = if members.is_empty() {
            let sites = linked_by(placement, domain).iter();
            (
                Description::Links,
                Vec::from_iter(sites.map(|id| domain_name(world, id))),
            )
        } else {
            let members = members.iter();
            (
                Description::UsedBy,
                Vec::from_iter(members.map(|id| member_name(world, id))),
            )
        };
        let names = Vec::from_iter(names.iter().map(AttrValue::as_str));
        (!names.is_empty()).then(|| description.render(&list(&names, self.lang), self.lang))
    }

    fn badge(&self, slot: &MemberSlot) -> Badge {
        let status = MemberStatus::of(&self.world, slot.member);
        if self.mark_leader {
            Badge::new(status)
        } else {
            Badge::without_leader(status)
        }
    }

    fn is_up(&self, target: &ClickTarget) -> bool {
        target.dependencies.is_satisfied(self.world.failed())
    }
}
