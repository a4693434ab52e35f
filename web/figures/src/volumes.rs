//! The `volumes` lesson: one PVC, its volume, and two nodes that compete for it.

mod log;
mod picture;
mod reducer;
mod settings;
mod tour;
mod verdict;

#[cfg(feature = "testing")]
pub use tour::testing::tour_steps;

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use log::use_log;
use picture::Picture;
use reducer::{Action, Demo};
use settings::SettingsPanel;
use tsunagu_lessons::volumes;
use tsunagu_lessons::volumes::text::{Hint, Label};
use tsunagu_ui::components::{Guide, Log, Toolbar};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: volumes::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <Volumes ..props /> },
    validate: |body| volumes::Settings::parse_permalink(body).map(|_| ()),
};

/// The root component of the figure. Unlike the other figures, it has a budget for click latency
/// (see `docs/budgets.md`), so it renders its own header with memoized callbacks instead of a
/// `Frame`.
#[component]
pub fn Volumes(props: &FigureProps) -> Html {
    let FigureProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::from_permalink(&state));
    use_change(
        (demo.timeline.past().len(), demo.outcome(), demo.settings),
        move |&(step, outcome, _)| {
            on_event.emit(FigureEvent::Step {
                lesson: FIGURE.slug,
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
    let (next, hint) = tour::suggest(&demo).unzip();
    let picture = Picture {
        timeline: &demo.timeline,
        claim: demo.claim(),
        next: match next {
            Some(Action::Click(click)) => Some(click),
            _ => None,
        },
        on_click,
        lang,
    };
    let suggested_settings = match next {
        Some(Action::Choose(settings)) => Some(settings),
        _ => None,
    };
    let volume = demo.volume();
    let zone = volume.and_then(|volume| volume.zone.as_ref());
    html! {
        <section
            class="lesson volumes"
            aria-label={Label::Title.text(lang)}
            data-lesson={FIGURE.slug}
            data-outcome={demo.outcome()}
            data-provisioned={volume.is_some().to_string()}
            data-volume-zone={zone.map(ToString::to_string)}
        >
            <header class="lesson-header">
                <h2>{ Label::Title.text(lang) }</h2>
                <Toolbar
                    {lang}
                    {full}
                    code={demo.permalink()}
                    suggest_reset={next == Some(Action::Reset)}
                    {onundo}
                    {onredo}
                    {onreset}
                />
            </header>
            { picture.render() }
            { verdict::view(&demo, lang) }
            <Guide
                {lang}
                hint={hint.map(|hint| AttrValue::from(hint.text(lang)))}
                takeaway={Hint::Takeaway.text(lang)}
            />
            <SettingsPanel {lang} settings={demo.settings} next={suggested_settings} {onchoose} />
            <Log {lang} {lines} />
        </section>
    }
}
