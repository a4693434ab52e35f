//! The `volumes` lesson: one PVC, its disk, and two nodes that compete for it.

mod hint;
mod log;
mod picture;
mod reducer;
mod settings;
mod story;
mod verdict;

use crate::article::{Article, list, rules};
use crate::lesson::{Lesson, LessonEvent, LessonProps, use_change};
use hint::Suggestion;
use log::use_log;
use picture::Picture;
use reducer::{Action, Demo};
use settings::SettingsRows;
use story::Story;
use tsunagu_i18n::Listing;
use tsunagu_i18n::volume::{self as messages, Discrepancy, Label};
use tsunagu_lessons::volumes;
use tsunagu_lessons::volumes::script::Script;
use tsunagu_model::volume::Rule;
use tsunagu_ui::components::{Log, Tools, Verdict};
use yew::prelude::*;

/// The entry for this lesson in the lesson list.
pub const LESSON: Lesson = Lesson {
    slug: volumes::LESSON,
    title: |lang| Label::Title.text(lang),
    view,
    validate: |body| volumes::LinkState::parse_permalink(body).map(|_| ()),
};

/// The article shown below this lesson.
pub const ARTICLE: Article = Article {
    lesson: LESSON,
    thumbnail: include_str!("volumes/thumbnail.svg"),
    question: Listing::VolumesQuestion,
    rules: rules!(Rule::ALL, messages::rule),
    details: |lang| {
        list(
            Listing::Discrepancies.text(lang),
            Discrepancy::ALL.iter().map(|item| item.text(lang)),
        )
    },
};

/// Renders the demo or, if the link contains a story with its own nodes and PVCs, that story.
fn view(props: LessonProps) -> Html {
    match Script::parse_permalink(&props.state) {
        Ok(_) => html! { <Story ..props /> },
        Err(_) => html! { <Volumes ..props /> },
    }
}

/// The root component of the lesson.
#[component]
pub fn Volumes(props: &LessonProps) -> Html {
    let LessonProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::from_permalink(&state));
    use_change(
        (demo.timeline.past().len(), demo.outcome(), demo.settings),
        move |&(step, outcome, _)| {
            on_event.emit(LessonEvent::Step {
                lesson: LESSON.slug,
                step,
                outcome,
            })
        },
    );
    // Memoize the callbacks, so that a click re-renders only the components that it changes.
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));
    let callbacks = use_memo(dispatch, |dispatch| {
        let history = [Action::Undo, Action::Redo, Action::Reset]
            .map(|action| dispatch.reform(move |()| action));
        (
            dispatch.reform(Action::Click),
            dispatch.reform(Action::Choose),
            history,
        )
    });
    let (on_click, onchoose, [onundo, onredo, onreset]) = (*callbacks).clone();

    let lines = use_log(&demo.timeline, lang);
    let next = demo.suggestion();
    let picture = Picture {
        timeline: &demo.timeline,
        claim: demo.claim(),
        next,
        on_click,
        lang,
    };
    let volume = demo.volume();
    let (rejected, verdict) = verdict::verdict(&demo, lang);
    let messages::Verdict {
        tone,
        summary,
        reason,
    } = verdict;
    let zone = volume
        .and_then(|volume| volume.zone.as_ref())
        .map(ToString::to_string);
    let suggested_settings = match next {
        Some(Suggestion::Choose(settings)) => Some(settings),
        _ => None,
    };
    let claim_name = demo
        .world()
        .claim(demo.claim())
        .map(|claim| claim.spec.name.to_string())
        .unwrap_or_default();
    html! {
        <section
            class="lesson volumes"
            aria-label={Label::Title.text(lang)}
            data-lesson={LESSON.slug}
            data-outcome={demo.outcome()}
            data-provisioned={volume.is_some().to_string()}
            data-volume-zone={zone}
        >
            <header class="lesson-header">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={demo.permalink()}
                    next={next == Some(Suggestion::Reset)}
                    {onundo}
                    {onredo}
                    {onreset}
                />
            </header>
            <SettingsRows
                {lang}
                settings={demo.settings}
                next={suggested_settings}
                claim={claim_name}
                badge={messages::badge(demo.world(), demo.claim(), lang)}
                {onchoose}
            />
            { picture.render() }
            <Verdict {rejected} {tone} {summary} {reason} />
            <Log {lang} {lines} />
        </section>
    }
}
