//! The component around every figure: its title, its toolbar, its feedback and its motion.

use super::demo::Demo;
use super::drag::use_drag;
use super::motion::{Cue, Motion};
use super::state::{Action, Context, State, Tool};
use super::{FigureEvent, FigureProps, progress, use_change};
use std::rc::Rc;
use tsunagu_i18n::Tone;
use tsunagu_ui::components::{Guide, Toolbar, Verdict};
use yew::prelude::*;

/// Renders an interactive figure. `opening` is called once, for the state before the first click.
pub(crate) fn frame<S: State>(
    slug: &'static str,
    title: &'static str,
    opening: Callback<(), S>,
    host: FigureProps,
) -> Html {
    html! { <Frame<S> {slug} {title} {opening} {host} /> }
}

#[derive(Properties)]
struct FrameProps<S> {
    slug: &'static str,
    title: &'static str,
    opening: Callback<(), S>,
    host: FigureProps,
}

impl<S> PartialEq for FrameProps<S> {
    fn eq(&self, other: &Self) -> bool {
        (self.slug, &self.host) == (other.slug, &other.host)
    }
}

/// The root element of a figure. It reports each change of state to the host.
#[component]
fn Frame<S: State>(props: &FrameProps<S>) -> Html {
    let FrameProps { slug, title, .. } = *props;
    let FigureProps {
        lang,
        full,
        saves_progress,
        ..
    } = props.host;
    let demo = use_reducer(|| {
        let found = saves_progress.then(|| progress::load(slug)).flatten();
        Demo::new(
            props.opening.emit(()),
            &props.host.state,
            found.unwrap_or(0),
        )
    });
    use_change(demo.found, move |&found| {
        if saves_progress {
            progress::save(slug, found);
        }
    });
    let full = full && !demo.state.is_small();
    // The callbacks are memoized, so that a click re-renders only the components that it changes.
    let callbacks = use_memo(demo.dispatcher(), |demo| {
        let demo = demo.clone();
        let dispatch = Callback::from(move |action| demo.dispatch(action));
        let tools = [Tool::Undo, Tool::Redo, Tool::Reset];
        (
            dispatch.reform(Action::Click),
            tools.map(|tool| dispatch.reform(move |()| Action::Tool(tool))),
        )
    });
    let (on_click, [onundo, onredo, onreset]) = (*callbacks).clone();

    let outcome = demo.state.outcome();
    let event = FigureEvent::Step {
        lesson: slug,
        step: demo.steps(),
        outcome,
        state: demo.code.to_string(),
    };
    let on_event = props.host.on_event.clone();
    use_change(event, move |event| on_event.emit(event.clone()));

    let onpointerdown = use_drag({
        let demo = demo.clone();
        Callback::from(move |(item, target): (String, String)| {
            if let Some(click) = demo.state.dropped(&item, &target) {
                demo.dispatch(Action::Click(click));
            }
        })
    });

    let (next, hint) = demo.hint(lang).unzip();
    let suggest_reset = next == Some(Action::Tool(Tool::Reset));
    let view = demo.state.view(&Context {
        lang,
        next: match next {
            Some(Action::Click(click)) => Some(click),
            _ => None,
        },
        on_click,
        action_count: demo.action_count,
    });
    let mut cues = match demo.last_click {
        Some(_) => view.motion,
        None => Vec::new(),
    };
    // The words arrive with the last change in the picture. `.terminal` is the site's panel.
    if let Some(time) = cues.iter().filter_map(Cue::change).max() {
        cues.push(Cue::appear(
            time,
            ".feedback > *, .log li:first-child, .terminal mark",
        ));
    }
    let mut root = html! {
        <section
            class={classes!("lesson", view.class)}
            aria-label={title}
            data-lesson={slug}
            data-outcome={outcome}
            {onpointerdown}
        >
            <header class="lesson-header">
                <h2>{ title }</h2>
                <Toolbar {lang} {full} code={&demo.code} {suggest_reset} {onundo} {onredo} {onreset} />
            </header>
            { view.body }
            <div class="feedback">
                { view.verdict }
                <Guide {lang} {hint} takeaway={view.takeaway} />
            </div>
            { view.footer }
            <Motion run={demo.action_count} cues={Rc::<[Cue]>::from(cues)} />
        </section>
    };
    if let Html::VTag(tag) = &mut root {
        for (name, value) in view.data {
            if let Some(value) = value {
                Rc::make_mut(tag).add_attribute(name, value);
            }
        }
    }
    root
}

/// Renders a verdict. If `rejected` is true, it is styled as a failure regardless of its tone.
pub(crate) fn verdict_view(verdict: tsunagu_lessons::Verdict, rejected: bool) -> Html {
    let tsunagu_lessons::Verdict {
        tone,
        summary,
        reason,
    } = verdict;
    html! { <Verdict {rejected} {tone} {summary} {reason} /> }
}

/// Renders a verdict, as a failure if its tone is [`Tone::Danger`].
pub(crate) fn failure_view(verdict: tsunagu_lessons::Verdict) -> Html {
    let is_failure = verdict.tone == Tone::Danger;
    verdict_view(verdict, is_failure)
}
