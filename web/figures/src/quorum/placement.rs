//! The `placement` figure: move members between hosts, and see the single points of failure.

use super::diagram::Group;
use super::picture::{Badge, Picture, domain_name, member_name};
use super::votes::VoteBar;
use crate::figure::{
    Alternative, Choices, Context, Figure, Hint, State, View, figure, verdict_props,
};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_lessons::quorum::placement::{Finding, FourthMember, Host, Layout, SLUG};
use tsunagu_lessons::quorum::text::placement::{self as messages, Discovery, HintText, Label};
use tsunagu_model::quorum::{DomainId, Domains, MemberId, Numbered, World};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, Placement::new(Layout::default()));

/// The use of a control.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Click {
    /// Selects the member to move.
    Select(MemberId),
    /// Selects a member, and moves it.
    Move(MemberId, Host),
    /// Adds, removes or changes the fourth member.
    SetFourth(FourthMember),
}

/// The hosts of the members, and the member that the next move applies to.
#[derive(Clone)]
struct Placement {
    layout: Layout,
    selected: MemberId,
}

impl Placement {
    fn new(layout: Layout) -> Placement {
        let selected = Placement::movable_member();
        Placement { layout, selected }
    }

    /// Returns m2, the only member that has to move. Member IDs start at 0.
    fn movable_member() -> MemberId {
        MemberId::numbered(1)
    }
}

impl State for Placement {
    type Click = Click;
    type Discovery = Discovery;

    fn permalink(&self) -> String {
        self.layout.permalink()
    }

    fn restore(&self, body: &str) -> Result<Placement, LinkError> {
        Layout::parse_permalink(body).map(Placement::new)
    }

    fn apply(&mut self, click: Click) {
        match click {
            Click::Select(member) => self.selected = member,
            Click::Move(member, host) => {
                self.selected = member;
                self.layout = self.layout.with_member_on(member, host);
            }
            Click::SetFourth(fourth) => self.layout = self.layout.with_fourth(fourth),
        }
        if self.layout.members().all(|(id, _)| id != self.selected) {
            *self = Placement::new(self.layout);
        }
    }

    fn outcome(&self) -> &'static str {
        "ok"
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        discovery != Discovery::ThreeSites
    }

    fn shows(&self, discovery: Discovery) -> bool {
        matches!(
            (discovery, self.layout.finding()),
            (Discovery::SeparateHosts, Finding::MajoritySite(_))
                | (Discovery::Learner, Finding::Learner)
                | (Discovery::Voter, Finding::FourVoters)
                | (Discovery::ThreeSites, Finding::NoSinglePoint)
        )
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        let choose = |fourth| Hint::click(Click::SetFourth(fourth), discovery, lang);
        let host = match discovery {
            Discovery::Learner => {
                let layout = self.layout.with_fourth(FourthMember::Learner);
                let sites: Domains = layout.members().map(|(_, host)| host.site()).collect();
                let is_third_site = (layout.voting_sites().len(), sites.len()) == (2, 3);
                return is_third_site.then(|| choose(FourthMember::Learner));
            }
            Discovery::Voter => return Some(choose(FourthMember::Voter)),
            Discovery::SeparateHosts => Host::A2,
            Discovery::ThreeSites => Host::C1,
        };
        let member = Placement::movable_member();
        let moved = self.layout.with_member_on(member, host);
        let is_solution = Placement::new(moved).shows(discovery);
        is_solution.then(|| {
            if self.selected == member {
                Hint::click(Click::Move(member, host), discovery, lang)
            } else {
                Hint::click(Click::Select(member), HintText::Select, lang)
            }
        })
    }

    fn restart_hint(&self, _: Discovery, lang: Lang) -> Hint<Click> {
        Hint::reset_to_try(HintText::Reset, lang)
    }

    fn dropped(&self, member: &str, host: &str) -> Option<Click> {
        let member = self.layout.world().member_named(member).ok()?;
        Some(Click::Move(
            member,
            Host::ALL.into_iter().find(|it| it.name() == host)?,
        ))
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (layout, lang) = (self.layout, context.lang);
        let world = layout.world();
        let (site, votes) = layout.worst_site_failure();
        let votes_label = messages::votes_label(&domain_name(&world, site), lang);
        let parts = Parts {
            layout,
            world: &world,
            single_points: layout.single_points(),
            selected: self.selected,
            next: context.next,
            dispatch: &context.on_click,
            lang,
        };
        let picture = Picture {
            world: &world,
            site: &|group| parts.site(group),
            link: None,
        };
        View {
            class: "quorum".into(),
            body: html! {
                <>
                    { parts.fourth_member_choice() }
                    { picture.render() }
                    <p class="key">{ parts.single_point_tag() }{ Label::SinglePointLegend.text(lang) }</p>
                    <VoteBar {lang} {votes} label={Some(votes_label)} />
                </>
            },
            verdicts: vec![verdict_props(messages::verdict(layout, lang), false)],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

/// Renders the parts of the figure.
struct Parts<'a> {
    layout: Layout,
    world: &'a World,
    single_points: Domains,
    selected: MemberId,
    /// The suggested click.
    next: Option<Click>,
    dispatch: &'a Callback<Click>,
    lang: Lang,
}

impl Parts<'_> {
    fn fourth_member_choice(&self) -> Html {
        let options = FourthMember::ALL.map(|fourth| Alternative {
            name: fourth.as_str(),
            label: messages::fourth(fourth, self.lang).into(),
            value: Click::SetFourth(fourth),
        });
        let choices = Choices {
            current: Click::SetFourth(self.layout.fourth()),
            suggested: self.next,
            onchoose: self.dispatch,
        };
        choices.render_labeled("fourth", Label::Fourth.text(self.lang), options.into())
    }

    fn site(&self, group: &Group) -> Html {
        let Some(site) = &group.site else {
            return Html::default();
        };
        let hosts = Host::ALL
            .into_iter()
            .filter(|host| host.site() == site.domain)
            .map(|host| self.host(host));
        self.card(
            "site",
            site.domain,
            html! { <div class="hosts">{ for hosts }</div> },
        )
    }

    fn host(&self, host: Host) -> Html {
        // Each member has its own place on every host, so that no click moves a button.
        let slots = self.layout.members().map(|(id, current)| {
            if current == host {
                self.member(id)
            } else if id == self.selected {
                self.destination(host)
            } else {
                html! { <i key={id.index()} /> }
            }
        });
        self.card(
            "host",
            host.domain(),
            html! { <div class="voters">{ for slots }</div> },
        )
    }

    /// Renders a site or a host, marked if it is a single point of failure.
    fn card(&self, class: &'static str, domain: DomainId, content: Html) -> Html {
        let name = domain_name(self.world, domain);
        let is_single_point = self.single_points.contains(domain);
        // The picture has grouped the hosts by site already.
        let host = (class == "host").then(|| name.clone());
        html! {
            <div {class} role={host.as_ref().map(|_| "group")} aria-label={&host} data-drop={&host} data-domain={&name} data-single-point={is_single_point.to_string()}>
                <header>
                    <b>{ &name }</b>
                    if is_single_point { { self.single_point_tag() } }
                </header>
                { content }
            </div>
        }
    }

    fn member(&self, id: MemberId) -> Html {
        let name = member_name(self.world, id);
        let status = MemberStatus::of(self.world, id);
        // The single points of failure do not depend on which member leads.
        let badge = Badge::without_leader(status);
        html! {
            <button
                key={id.index()}
                type="button"
                class={classes!("voter", self.suggested(Click::Select(id)))}
                aria-pressed={(id == self.selected).to_string()}
                data-action="select"
                data-drag={&name}
                data-term="member"
                data-member={&name}
                data-state={badge.state}
                onclick={self.dispatch.reform(move |_: MouseEvent| Click::Select(id))}
            >
                if status == MemberStatus::Learner {
                    { badge.labeled(&name, self.lang) }
                } else {
                    { badge.unlabeled(&name) }
                }
            </button>
        }
    }

    /// Renders the button that moves the selected member to a host. It has that member's key, so
    /// the keyboard focus stays on it after the move.
    fn destination(&self, host: Host) -> Html {
        let name = member_name(self.world, self.selected);
        let click = Click::Move(self.selected, host);
        html! {
            <button
                key={self.selected.index()}
                type="button"
                class={classes!("voter", "destination", self.suggested(click))}
                // A hint calls this button by its visible label.
                aria-label={format!("+ {}", messages::move_label(&name, host.name(), self.lang))}
                data-action="move"
                onclick={self.dispatch.reform(move |_: MouseEvent| click)}
            >
                <span class="vote">{ "+" }</span>
            </button>
        }
    }

    fn single_point_tag(&self) -> Html {
        html! { <em class="single-point">{ Label::SinglePoint.text(self.lang) }</em> }
    }

    fn suggested(&self, action: Click) -> Option<&'static str> {
        (self.next == Some(action)).then_some("suggested")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::Clock;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;

    impl Explorable for Placement {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
            let members = || self.layout.members().map(|(id, _)| id);
            let moves = members().flat_map(|id| Host::ALL.map(|host| Click::Move(id, host)));
            (moves.chain(members().map(Click::Select)))
                .chain(FourthMember::ALL.map(Click::SetFourth))
                .collect()
        }

        fn situation(&self) -> impl Hash {
            let hosts = Vec::from_iter(self.layout.members().map(|(_, host)| host as u8));
            (
                hosts,
                self.layout.fourth() as u8,
                self.selected == Placement::movable_member(),
            )
        }

        fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
            truth::check(self.layout)
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            let (before, after) = (&self.layout, &after.layout);
            (hint.check::<Discovery, _>(before, after))
                .or_else(|| hint.check::<HintText, _>(before, after))
        }

        fn is_solved(&self) -> bool {
            truth::survives_any_failure(self.layout)
        }
    }
}
