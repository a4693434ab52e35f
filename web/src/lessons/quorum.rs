//! The quorum lesson: which failure stops all writes, depending on where the etcd members run?

mod article;
mod diagram;
mod hint;
mod picture;
mod reducer;
mod site;
mod votes;

pub(crate) use picture::Picture;
pub(crate) use reducer::toggle_command;

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lesson::{Lesson, Table, article, rules};
use article::Background;
use hint::Suggestion;
use reducer::{Action, Demo, PLACEMENTS};
use std::rc::Rc;
use tsunagu_i18n::quorum::{self as messages, Label};
use tsunagu_i18n::{Lang, Listing, volume};
use tsunagu_lessons::quorum::{Plan, Preset, SLUG};
use tsunagu_model::quorum::{Rule, World};
use tsunagu_ui::components::{Choice, ChoiceOption, Log, LogLine, Tools, Verdict};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <Quorum ..props /> },
    validate: |body| Plan::parse_permalink(body).map(|_| ()),
};

/// The lesson page.
pub const LESSON: Lesson = Lesson {
    slug: FIGURE.slug,
    article: article!("quorum"),
    figures: &[FIGURE],
    thumbnail: include_str!("quorum/thumbnail.svg"),
    question: Listing::QuorumQuestion,
    rules: rules!(Rule::ALL, messages::rule),
    tables: &[Table {
        name: "details",
        view: |lang| html! { <Background {lang} /> },
    }],
};

/// The root component of the figure.
#[component]
pub fn Quorum(props: &FigureProps) -> Html {
    let FigureProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::from_permalink(&state));
    use_change(
        (demo.timeline.past().len(), demo.outcome(), demo.preset()),
        move |&(step, outcome, _)| {
            on_event.emit(FigureEvent::Step {
                lesson: SLUG,
                step,
                outcome,
            })
        },
    );
    let dispatch = |action: Action| {
        let demo = demo.dispatcher();
        Callback::from(move |()| demo.dispatch(action.clone()))
    };
    let onclick = {
        let demo = demo.dispatcher();
        Callback::from(move |(domain, dependencies)| {
            demo.dispatch(Action::Click(domain, dependencies))
        })
    };
    let onchoose = {
        let demo = demo.dispatcher();
        Callback::from(move |index: usize| demo.dispatch(Action::Choose(PLACEMENTS[index])))
    };

    let world = Rc::new(demo.world().clone());
    let next = demo.suggestion();
    let suggested_domain = match next {
        Some(Suggestion::Fail(domain)) => Some(domain),
        _ => None,
    };
    let position = |preset| PLACEMENTS.iter().position(|&candidate| candidate == preset);
    let options = PLACEMENTS.iter().map(|&preset| ChoiceOption {
        value: preset.as_str().into(),
        label: messages::placement_name(preset, lang).into(),
    });
    let notes = PLACEMENTS.iter().map(|preset| {
        if demo.tried.contains(preset) {
            AttrValue::from(messages::smallest_cut_label(&preset.world(), lang))
        } else {
            Label::Unknown.text(lang).into()
        }
    });
    let leader = world.leader().and_then(|id| world.placement().member(id));
    let volume::Verdict {
        tone,
        summary,
        reason,
    } = verdict(&demo, lang);
    let suggested_placement = match next {
        Some(Suggestion::Choose(preset)) => position(preset),
        _ => None,
    };
    html! {
        <section
            class="lesson quorum"
            aria-label={Label::Title.text(lang)}
            data-lesson={SLUG}
            data-outcome={demo.outcome()}
            data-writes={write_availability(&world)}
            data-leader={leader.map(|leader| leader.name.to_string())}
        >
            <header class="lesson-header">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={demo.permalink()}
                    onundo={dispatch(Action::Undo)}
                    onredo={dispatch(Action::Redo)}
                    onreset={dispatch(Action::Reset)}
                />
            </header>
            <Choice
                control="placement"
                legend={Label::Placement.text(lang)}
                options={options.collect::<Vec<_>>()}
                notes={notes.collect::<Vec<_>>()}
                chosen={demo.preset().and_then(position).unwrap_or(PLACEMENTS.len())}
                next={suggested_placement}
                {onchoose}
            />
            <Picture {lang} world={world.clone()} next={suggested_domain} {onclick} />
            <Verdict
                rejected={world.leader().is_none() || demo.outcome() != "ok"}
                {tone}
                {summary}
                {reason}
            />
            <Log {lang} lines={log_lines(&demo, lang)} />
        </section>
    }
}

/// Returns whether all, some or none of the running voting members accept writes.
fn write_availability(world: &World) -> &'static str {
    match world.leader() {
        None => "none",
        Some(_) if world.votes().isolated.is_empty() => "all",
        Some(_) => "some",
    }
}

fn verdict(demo: &Demo, lang: Lang) -> volume::Verdict {
    let world = demo.world();
    if let Some(rejection) = demo.timeline.last().and_then(|step| step.rejection()) {
        let summary = messages::rejection(world, rejection, lang);
        return volume::Verdict {
            tone: tsunagu_i18n::Tone::Plain,
            summary,
            reason: messages::rule(rejection.rule(), lang).into(),
        };
    }
    if let Some((preset, before)) = &demo.before {
        return messages::verdict_after_change((*preset, before), world, lang);
    }
    let mut verdict = messages::verdict(world, lang);
    if demo.tried.is_empty() && demo.preset() == Some(Preset::TwoSites) {
        Label::Question.text(lang).clone_into(&mut verdict.reason);
    }
    verdict
}

/// Returns the log lines, newest first. The last line introduces the members.
fn log_lines(demo: &Demo, lang: Lang) -> Vec<LogLine> {
    let mut lines = vec![LogLine {
        step: 0,
        text: messages::intro(&demo.initial_world(), lang).into(),
        outcome: "ok",
    }];
    for (index, step) in demo.timeline.past().iter().enumerate() {
        let text = match &step.outcome {
            Ok(events) => messages::events(demo.world(), &Demo::events_to_log(events), lang),
            Err(rejection) => messages::rejection(demo.world(), rejection, lang),
        };
        lines.push(LogLine {
            step: index + 1,
            text: text.into(),
            outcome: step.slug(),
        });
    }
    lines.reverse();
    lines
}
