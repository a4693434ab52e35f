//! The `partition` figure: commit latency over a VPN, and the failover when it is cut.

mod tour;

use super::diagram::{ClickTarget, Group, MemberSlot};
use super::picture::{Badge, DomainSwitch, Picture, domain_name, member_name};
use crate::figure::{
    ClickHistory, Figure, FigureAction, FigureProps, Frame, HistoryAction, verdict_view,
};
use std::rc::Rc;
use tour::Tour;
use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_lessons::quorum::partition::{self, Click, Outcome, Partition, Side, Stage};
use tsunagu_lessons::quorum::text::partition::{self as messages, Label, Step};
use tsunagu_ui::components::{Button, Guide};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: partition::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <PartitionFigure ..props /> },
    validate: |body| partition::parse_permalink(body).map(|_| ()),
};

/// An action that the reader can take.
type Action = FigureAction<Click>;

/// The click history, the resulting state, and the progress of the tour.
#[derive(Clone, PartialEq)]
struct Demo {
    history: ClickHistory<Click>,
    state: Partition,
    tour: Tour,
}

impl Demo {
    fn new(history: ClickHistory<Click>, mut tour: Tour) -> Demo {
        let state = Partition::replay(history.applied());
        tour.observe(&state);
        Demo {
            history,
            state,
            tour,
        }
    }
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            // In this figure, a reset keeps the clicks so that the reader can redo them.
            Action::History(HistoryAction::Reset) => demo.history.rewind(),
            action => demo.history.apply(action),
        }
        Rc::new(Demo::new(demo.history, demo.tour))
    }
}

#[component]
fn PartitionFigure(props: &FigureProps) -> Html {
    let lang = props.lang;
    let demo = use_reducer(|| {
        let clicks = partition::parse_permalink(&props.state).unwrap_or_default();
        Demo::new(clicks.into(), Tour::default())
    });
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));

    let state = &demo.state;
    let (next, hint) = demo.tour.suggest(state).unzip();
    let view = View {
        state,
        next,
        onclick: dispatch.reform(Action::Click),
        lang,
    };
    let picture = Picture {
        world: &state.world,
        site: &|group| view.site(group),
        link: Some(&|target| view.vpn(target)),
    };
    let leader = Some(state.leader()).filter(|&id| state.status(id) == MemberStatus::Leader);
    let is_rejected = state.outcome_slug() != "ok";
    html! {
        <Frame
            figure={FIGURE}
            class="quorum"
            host={props.clone()}
            code={partition::permalink(demo.history.applied())}
            step={demo.history.applied().len()}
            outcome={state.outcome_slug()}
            leader={leader.map(|id| member_name(&state.world, id))}
            onhistory={dispatch.reform(Action::History)}
        >
            { picture.render() }
            <div class="progress">
                { view.steps() }
                { view.button("wait", Click::Wait, Label::Wait) }
            </div>
            { verdict_view(messages::verdict(state, lang), is_rejected) }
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
    state: &'a Partition,
    /// The suggested click.
    next: Option<Click>,
    onclick: Callback<Click>,
    lang: Lang,
}

impl View<'_> {
    fn site(&self, group: &Group) -> Html {
        let (Some(site), Some(first)) = (&group.site, group.slots.first()) else {
            return Html::default();
        };
        let members = group.slots.iter().map(|slot| self.member(slot));
        html! {
            <>
                <div class="site">
                    <header><b>{ domain_name(&self.state.world, site.domain) }</b></header>
                    <div class="voters">{ for members }</div>
                </div>
                { self.button("write", Click::Write(Side::of(first.member)), Label::Write) }
            </>
        }
    }

    fn member(&self, slot: &MemberSlot) -> Html {
        let click = Click::MoveLeader(slot.member);
        let name = member_name(&self.state.world, slot.member);
        let badge = Badge::new(self.state.status(slot.member));
        html! {
            <button
                type="button"
                class={classes!("voter", (self.next == Some(click)).then_some("suggested"))}
                title={Label::MakeLeader.text(self.lang)}
                data-action="move-leader"
                data-member={&name}
                data-state={badge.state}
                onclick={self.onclick.reform(move |_: MouseEvent| click)}
            >
                { badge.labeled(&name, self.lang) }
            </button>
        }
    }

    fn vpn(&self, target: &ClickTarget) -> Html {
        let world = &self.state.world;
        let [a, b] = [Side::Majority, Side::Minority].map(Side::first_member);
        let round_trip = world.placement().round_trip(a, b);
        html! {
            <DomainSwitch
                name={domain_name(world, target.domain)}
                is_up={!self.state.is_cut()}
                suggested={self.next == Some(Click::ToggleVpn)}
                onclick={self.onclick.reform(|()| Click::ToggleVpn)}
            >
                <small>{ messages::round_trip(round_trip, self.lang) }</small>
            </DomainSwitch>
        }
    }

    fn button(&self, action: &'static str, click: Click, label: Label) -> Html {
        html! {
            <Button
                {action}
                suggested={self.next == Some(click)}
                onclick={self.onclick.reform(move |()| click)}
            >
                { label.text(self.lang) }
            </Button>
        }
    }

    /// Renders the steps of the last write or of the failover, or else the instructions.
    fn steps(&self) -> Html {
        let (state, lang) = (self.state, self.lang);
        let items = if let Outcome::Committed(commit) = state.outcome {
            messages::commit_steps(state, commit, lang).map(|step| step_item(step, "done"))
        } else if let Some(failover) = state.failover {
            Stage::ALL.map(|stage| {
                let progress = if stage <= failover.stage {
                    "done"
                } else {
                    "pending"
                };
                step_item(
                    messages::failover_step(state, failover, stage, lang),
                    progress,
                )
            })
        } else {
            return html! { <p class="instructions">{ Label::Instructions.text(lang) }</p> };
        };
        html! { <ol class="steps" aria-label={Label::Steps.text(lang)}>{ for items }</ol> }
    }
}

fn step_item(step: Step, progress: &'static str) -> Html {
    html! {
        <li data-step={progress}>
            <strong>{ step.time }</strong>
            if let Some(range) = step.range { <small>{ range }</small> }
            <span>{ step.description }</span>
        </li>
    }
}
