//! The `rule-book` lesson: which PV does a PVC bind to, and why not the others?

mod manifests;
mod reducer;
mod tour;
mod volumes;

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lesson::{Lesson, RuleRow, article};
use manifests::Manifests;
use reducer::{Action, Demo};
use tsunagu_i18n::rule_book::{self as messages, Hint, Label};
use tsunagu_i18n::{Lang, Listing, cluster};
use tsunagu_lessons::rule_book::static_provisioning::{Preference, RULES};
use tsunagu_lessons::rule_book::{self, UserAction};
use tsunagu_ui::components::{Guide, Tools, Verdict};
use volumes::VolumeList;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: rule_book::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <RuleBook ..props /> },
    validate: |body| rule_book::parse_permalink(body).map(|_| ()),
};

/// The lesson page.
pub const LESSON: Lesson = Lesson {
    slug: FIGURE.slug,
    article: article!("rule-book"),
    figures: &[FIGURE],
    thumbnail: include_str!("rule_book/thumbnail.svg"),
    question: Listing::RuleBookQuestion,
    rules,
    tables: &[],
};

fn rules(lang: Lang) -> Vec<RuleRow> {
    let rules = RULES.iter().map(|&rule| RuleRow {
        slug: rule.as_str(),
        rationale: cluster::rule(rule, lang),
        source: rule.source(),
    });
    let preferences = Preference::ALL.iter().map(|&preference| RuleRow {
        slug: preference.as_str(),
        rationale: messages::preference(preference, lang),
        source: preference.source(),
    });
    rules.chain(preferences).collect()
}

/// The root component of the figure.
#[component]
pub fn RuleBook(props: &FigureProps) -> Html {
    let FigureProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::from_permalink(&state));
    use_change(
        (demo.clicks().len(), demo.outcome()),
        move |&(step, outcome)| {
            on_event.emit(FigureEvent::Step {
                lesson: FIGURE.slug,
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
        Callback::from(move |click: UserAction| demo.dispatch(Action::Click(click)))
    };
    let request = demo.request();
    let result = demo.result();
    let (suggestion, hint) = tour::suggest(&demo).unzip();
    let suggest_reset = suggestion == Some(Action::Reset);
    let next = match suggestion {
        Some(Action::Click(click)) => Some(click),
        _ => None,
    };
    let has_clicked = !demo.clicks().is_empty();
    let inspected = match demo.clicks().last() {
        Some(&UserAction::CheckVolume(index)) => Some(index),
        _ => None,
    };
    let messages::Verdict {
        tone,
        summary,
        reason,
    } = messages::verdict(&request, &result, demo.clicks(), lang);
    html! {
        <section
            class="lesson rule-book"
            aria-label={Label::Title.text(lang)}
            data-lesson={FIGURE.slug}
            data-outcome={demo.outcome()}
        >
            <header class="lesson-header">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={rule_book::permalink(demo.clicks())}
                    next={suggest_reset}
                    onundo={dispatch(Action::Undo)}
                    onredo={dispatch(Action::Redo)}
                    onreset={dispatch(Action::Reset)}
                />
            </header>
            <div class="matching">
                <Manifests
                    {lang}
                    request={request.clone()}
                    result={has_clicked.then_some(result)}
                    next={next.clone()}
                    onclick={onclick.clone()}
                />
                <VolumeList
                    {lang}
                    {request}
                    result={has_clicked.then_some(result)}
                    {inspected}
                    {next}
                    {onclick}
                />
            </div>
            <Verdict rejected={demo.outcome() != "ok"} {tone} {summary} {reason} />
            <Guide
                {lang}
                hint={hint.map(|hint| AttrValue::from(hint.text(lang)))}
                takeaway={Hint::Takeaway.text(lang)}
            />
        </section>
    }
}
