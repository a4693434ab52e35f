//! The `placement` figure: the reader moves members between hosts, and the cluster then suffers
//! each single failure in turn.

use super::CLIENT;
use super::diagram::{ClickTarget, Diagram};
use super::drawing::{Controls, Drawing, is_link};
use super::flow::Flow;
use super::member::{ControlKind, MemberControl, member_name};
use crate::figure::clock::BEAT;
use crate::figure::motion::Cue;
use crate::figure::{
    Alternative, Choices, Clock, Context, Figure, Hint, State, View, figure, verdict_props,
};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::Phase;
use tsunagu_lessons::quorum::placement::{Finding, FourthMember, Host, Layout, SLUG};
use tsunagu_lessons::quorum::text::placement::{self as messages, Discovery, HintText, Label};
use tsunagu_model::quorum::{DomainId, Domains, MemberId, Numbered};
use tsunagu_model::time::Millis;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_ui::visually_hidden;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, Placement::new(Layout::default()));

/// Returns the playback time of a failure. Each of its seconds is enough for one write.
fn pace(time: Millis) -> u32 {
    2 * BEAT * (time.0 / 1000) as u32
}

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
    flow: Flow,
}

impl Placement {
    fn new(layout: Layout) -> Placement {
        let world = layout.world();
        let mut diagram = Diagram::new(world.placement());
        // The figure draws every host in its site, even if it has no member or several.
        diagram.ungrouped.retain(|it| is_link(&world, it.domain));
        (diagram.groups.iter_mut()).for_each(|group| group.shared.clear());
        Placement {
            layout,
            selected: Placement::movable_member(),
            flow: Flow::with_diagram(layout.trials(), diagram),
        }
    }

    /// Returns the index of the phase from which the verdict is on the whole layout. One failure
    /// that stops writes settles that, so the reader need not wait for the other trials.
    fn conclusion(&self) -> usize {
        let phases = || self.flow.phases_until(None);
        let fatal = phases().position(|phase| phase.committer().is_none());
        fatal.map_or(phases().count() - 1, |index| index + 1)
    }

    /// Returns the trial that the verdict is about, until the [conclusion](Placement::conclusion).
    fn trial(&self, clock: Option<&Clock>) -> Option<&Phase> {
        (clock?.event() < self.conclusion()).then(|| self.flow.phase(clock))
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
        let (layout, selected) = match click {
            Click::Select(member) => (self.layout, member),
            Click::Move(member, host) => (self.layout.with_member_on(member, host), member),
            Click::SetFourth(fourth) => (self.layout.with_fourth(fourth), self.selected),
        };
        *self = Placement::new(layout);
        if layout.members().any(|(id, _)| id == selected) {
            self.selected = selected;
        }
    }

    fn clock(&self) -> Option<Clock> {
        Some(self.flow.clock_with(pace, 1).settling_on(self.conclusion()))
    }

    fn plays_from(&self, click: &Click) -> Option<usize> {
        (!matches!(click, Click::Select(_))).then_some(0)
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        self.flow.cues(playback)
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
        demonstrates(self.layout, discovery)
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
        demonstrates(moved, discovery).then(|| {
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
        let (lang, clock) = (context.lang, context.clock.as_ref());
        let mut tried = Vec::from_iter(self.flow.phases_until(clock));
        // A check mark on a part that is still down would read as "healthy".
        tried.pop_if(|current| current.committer().is_some());
        let parts = Parts {
            figure: self,
            tried,
            context,
        };
        let verdict = match self.trial(clock) {
            Some(trial) => messages::trial_verdict(trial, lang),
            None => messages::verdict(self.layout, lang),
        };
        View {
            class: "quorum".into(),
            body: html! {
                <>
                    { parts.fourth_member_choice() }
                    { self.flow.render(CLIENT, &parts, clock, lang) }
                </>
            },
            verdicts: vec![verdict_props(verdict, false)],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

fn demonstrates(layout: Layout, discovery: Discovery) -> bool {
    matches!(
        (discovery, layout.finding()),
        (Discovery::SeparateHosts, Finding::MajoritySite(_))
            | (Discovery::Learner, Finding::Learner)
            | (Discovery::Voter, Finding::FourVoters)
            | (Discovery::ThreeSites, Finding::NoSinglePoint)
    )
}

/// Renders the parts of the figure.
struct Parts<'a> {
    figure: &'a Placement,
    /// The failures that the cluster has suffered so far.
    tried: Vec<&'a Phase>,
    context: &'a Context<Click>,
}

impl Controls for Parts<'_> {
    /// Renders whether writes have survived the failure of a domain.
    fn note(&self, domain: DomainId) -> Html {
        let lang = self.context.lang;
        let trial = (self.tried.iter()).find(|it| it.world.failed().contains(domain));
        match trial.map(|trial| trial.committer()) {
            None => html! { <em class="mark" /> },
            Some(None) => {
                html! { <em class="mark single-point">{ Label::SinglePoint.text(lang) }</em> }
            }
            Some(Some(_)) => html! {
                <em class="mark survived"><Icon shape={Shape::Check} />{ visually_hidden(Label::Survived.text(lang)) }</em>
            },
        }
    }

    fn seats(&self, drawing: &Drawing<'_>, site: DomainId) -> Option<Html> {
        let hosts = Host::ALL.into_iter().filter(|host| host.site() == site);
        Some(hosts.map(|host| self.host(drawing, host)).collect())
    }
}

impl Parts<'_> {
    fn fourth_member_choice(&self) -> Html {
        let lang = self.context.lang;
        let options = FourthMember::ALL.map(|fourth| Alternative {
            name: fourth.as_str(),
            label: messages::fourth(fourth, lang).into(),
            value: Click::SetFourth(fourth),
        });
        let choices = Choices {
            current: Click::SetFourth(self.figure.layout.fourth()),
            suggested: self.context.next,
            onchoose: &self.context.on_click,
        };
        choices.render_labeled("fourth", Label::Fourth.text(lang), options.into())
    }

    fn host(&self, drawing: &Drawing<'_>, host: Host) -> Html {
        let Placement {
            layout, selected, ..
        } = *self.figure;
        // Each member has its own place on every host, so that no click moves a button.
        let slots = layout.members().map(|(id, current)| {
            if current == host {
                drawing.member(id, Some(self.selector(id)))
            } else if id == selected {
                self.destination(host)
            } else {
                html! { <i key={id.index()} /> }
            }
        });
        let slots = html! { <div class="slots" role="group" aria-label={host.name()} data-drop={host.name()}>{ for slots }</div> };
        let target = ClickTarget::within(host.site(), host.domain());
        let members = layout.members().filter(|&(_, current)| current == host);
        drawing.seat(
            members.map(|(id, _)| id).collect(),
            drawing.part(&target, slots),
        )
    }

    fn selector(&self, id: MemberId) -> MemberControl {
        let (click, is_selected) = (Click::Select(id), id == self.figure.selected);
        MemberControl {
            action: "select",
            title: None,
            suggested: self.context.next == Some(click),
            kind: ControlKind::Movable { is_selected },
            onclick: self.context.on_click.reform(move |()| click),
        }
    }

    /// Renders the button that moves the selected member to a host. It has that member's key, so
    /// the keyboard focus stays on it after the move.
    fn destination(&self, host: Host) -> Html {
        let Placement { selected, flow, .. } = self.figure;
        let name = member_name(&flow.phase(None).world, *selected);
        let click = Click::Move(*selected, host);
        html! {
            <button
                key={selected.index()}
                type="button"
                class={classes!("member", "destination", (self.context.next == Some(click)).then_some("suggested"))}
                // A hint calls this button by its visible label.
                aria-label={format!("+ {}", messages::move_label(&name, host.name(), self.context.lang))}
                data-action="move"
                onclick={self.context.on_click.reform(move |_: MouseEvent| click)}
            >
                <span class="chip">{ "+" }</span>
            </button>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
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

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            truth::check(self.layout, self.trial(clock))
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
