//! The `placement` figure: move members between hosts, and see the single points of failure.

mod tour;

use super::diagram::Group;
use super::picture::{Badge, Picture, domain_name, member_name};
use super::votes::VoteBar;
use crate::figure::{ClickHistory, Figure, FigureProps, Frame, HistoryAction, verdict_view};
use std::rc::Rc;
use tour::Tour;
use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_lessons::quorum::placement::{FourthMember, Host, Layout, SLUG};
use tsunagu_lessons::quorum::text::placement::{self as messages, Label};
use tsunagu_model::quorum::{DomainId, Domains, MemberId, Numbered, World};
use tsunagu_ui::components::{Choice, ChoiceOption, Guide};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <PlacementFigure ..props /> },
    validate: |body| Layout::parse_permalink(body).map(|_| ()),
};

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Action {
    /// Selects the member to move.
    Select(MemberId),
    /// Moves the selected member.
    MoveTo(Host),
    /// Adds, removes or changes the fourth member.
    SetFourth(FourthMember),
    /// Moves through the history.
    History(HistoryAction),
}

/// The layouts that the reader has tried, and the progress of the guided tour, which suggests the
/// next click.
#[derive(Clone, PartialEq)]
struct Demo {
    /// The layout after each change.
    history: ClickHistory<Layout>,
    /// The member that the next move applies to.
    selected: MemberId,
    tour: Tour,
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    fn from_permalink(body: &str) -> Demo {
        let mut demo = Demo {
            history: Vec::from_iter(Layout::parse_permalink(body).ok()).into(),
            selected: Demo::default_selection(),
            tour: Tour::default(),
        };
        demo.tour.observe(demo.layout());
        demo
    }

    /// Returns m2, the only member that the tour moves. Member IDs start at 0.
    fn default_selection() -> MemberId {
        MemberId::numbered(1)
    }

    fn layout(&self) -> Layout {
        self.history.applied().last().copied().unwrap_or_default()
    }
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        let layout = demo.layout();
        match action {
            Action::Select(member) => demo.selected = member,
            Action::MoveTo(host) => demo
                .history
                .push(layout.with_member_on(demo.selected, host)),
            Action::SetFourth(fourth) => demo.history.push(layout.with_fourth(fourth)),
            Action::History(HistoryAction::Reset) => demo.history.rewind(),
            Action::History(action) => demo.history.navigate(action),
        }
        if demo.layout().members().all(|(id, _)| id != demo.selected) {
            demo.selected = Demo::default_selection();
        }
        demo.tour.observe(demo.layout());
        Rc::new(demo)
    }
}

#[component]
fn PlacementFigure(props: &FigureProps) -> Html {
    let lang = props.lang;
    let demo = use_reducer(|| Demo::from_permalink(&props.state));
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));

    let layout = demo.layout();
    let world = layout.world();
    let (site, votes) = layout.worst_site_failure();
    let votes_label = messages::votes_label(&domain_name(&world, site), lang);
    let (next, hint) = demo.tour.suggest(layout, demo.selected).unzip();
    let view = View {
        layout,
        world: &world,
        single_points: layout.single_points(),
        selected: demo.selected,
        next,
        dispatch: &dispatch,
        lang,
    };
    let picture = Picture {
        world: &world,
        site: &|group| view.site(group),
        link: None,
    };
    html! {
        <Frame
            figure={FIGURE}
            class="quorum"
            host={props.clone()}
            code={layout.permalink()}
            step={demo.history.applied().len()}
            onhistory={dispatch.reform(Action::History)}
        >
            { view.fourth_member_choice() }
            { picture.render() }
            <p class="key">
                <span>{ Label::Instructions.text(lang) }</span>
                <span>{ view.single_point_tag() }{ Label::SinglePointLegend.text(lang) }</span>
            </p>
            <VoteBar {lang} {votes} label={Some(votes_label)} />
            { verdict_view(messages::verdict(layout, lang), !view.single_points.is_empty()) }
            <Guide
                {lang}
                hint={hint.map(|hint| hint.text(lang))}
                takeaway={Label::Takeaway.text(lang)}
            />
        </Frame>
    }
}

/// Renders the parts of the figure.
struct View<'a> {
    layout: Layout,
    world: &'a World,
    single_points: Domains,
    selected: MemberId,
    /// The suggested click.
    next: Option<Action>,
    dispatch: &'a Callback<Action>,
    lang: Lang,
}

impl View<'_> {
    fn fourth_member_choice(&self) -> Html {
        let legend = Label::Fourth.text(self.lang);
        let options = FourthMember::ALL.map(|fourth| ChoiceOption {
            value: fourth.as_str().into(),
            label: messages::fourth(fourth, self.lang).into(),
        });
        let next = FourthMember::ALL
            .iter()
            .position(|&fourth| self.next == Some(Action::SetFourth(fourth)));
        let choose = |index: usize| Action::SetFourth(FourthMember::ALL[index]);
        html! {
            <div class="fourth">
                <span aria-hidden="true">{ legend }</span>
                <Choice
                    control="fourth"
                    {legend}
                    options={options.to_vec()}
                    chosen={self.layout.fourth() as usize}
                    suggested={next}
                    onchoose={self.dispatch.reform(choose)}
                />
            </div>
        }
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
        let slots = self.layout.members().filter_map(|(id, current)| {
            if current == host {
                Some(self.member(id))
            } else {
                (id == self.selected).then(|| self.destination(host))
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
        html! {
            <div {class} data-domain={&name} data-single-point={is_single_point.to_string()}>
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
                class={classes!("voter", self.suggested(Action::Select(id)))}
                aria-pressed={(id == self.selected).to_string()}
                data-action="select"
                data-member={&name}
                data-state={badge.state}
                onclick={self.dispatch.reform(move |_: MouseEvent| Action::Select(id))}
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
        html! {
            <button
                key={self.selected.index()}
                type="button"
                class={classes!("voter", "destination", self.suggested(Action::MoveTo(host)))}
                aria-label={messages::move_label(&name, host.name(), self.lang)}
                data-action="move"
                onclick={self.dispatch.reform(move |_: MouseEvent| Action::MoveTo(host))}
            >
                <span class="vote">{ "+" }</span>
            </button>
        }
    }

    fn single_point_tag(&self) -> Html {
        html! { <em class="single-point">{ Label::SinglePoint.text(self.lang) }</em> }
    }

    fn suggested(&self, action: Action) -> Option<&'static str> {
        (self.next == Some(action)).then_some("suggested")
    }
}
