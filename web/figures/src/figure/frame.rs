//! The component around every figure: its title, its toolbar, its feedback and its motion.
//!
//! The [parent module](super) defines *feedback*, *verdict* and *host*.

use super::announcement::announcement;
use super::clock::Clock;
use super::demo::Demo;
use super::drag::use_drag;
use super::feedback::use_feedback_in_view;
use super::motion::{Cue, Motion, prefers_reduced_motion};
use super::player::Player;
use super::state::{Action, Context, Playback, State, Tool};
use super::{FigureEvent, FigureProps, progress, use_change};
use std::rc::Rc;
use tsunagu_i18n::Tone;
use tsunagu_ui::components::{Announcer, HintOrTakeaway, Toolbar, Tools, Verdict, VerdictProps};
use tsunagu_ui::{title_text, unbroken, use_focus_successor};
use yew::prelude::*;

/// The controls that get the focus when the focused control disappears, in order of preference.
const FOCUS_SUCCESSORS: [&str; 4] = [
    "button.suggested",
    "[data-action=play]",
    "[data-action=next-round], .editor :checked",
    "[data-action=reset]",
];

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
    let FigureProps { lang, full, .. } = props.host;
    let progress_name = props.host.progress_name.clone();
    let demo = use_reducer(|| {
        let found = progress_name.as_deref().and_then(progress::load);
        Demo::new(
            props.opening.emit(()),
            &props.host.state,
            found.unwrap_or(0),
        )
        .paused_at(props.host.moment)
    });
    use_change(demo.found, move |&found| {
        if let Some(name) = progress_name {
            progress::save(&name, found);
        }
    });
    let tools = if full && !demo.state.is_small() {
        S::TOOLS
    } else {
        Tools::ResetOnly
    };
    // The callbacks are memoized, so that a click re-renders only the components that it changes.
    let callbacks = use_memo(demo.dispatcher(), |demo| {
        let demo = demo.clone();
        let dispatch = Callback::from(move |action| demo.dispatch(action));
        let (click, on_playback) = (
            dispatch.reform(Action::Click),
            dispatch.reform(Action::Playback),
        );
        (
            on_playback.clone(),
            Callback::from(move |it| {
                click.emit(it);
                if S::IS_LIVE || !prefers_reduced_motion() {
                    on_playback.emit(Playback::Start);
                }
            }),
            [Tool::Undo, Tool::Redo, Tool::Reset]
                .map(|tool| dispatch.reform(move |()| Action::Tool(tool))),
        )
    });
    let (on_playback, on_click, [onundo, onredo, onreset]) = (*callbacks).clone();

    let event = FigureEvent::Step {
        figure: slug,
        step: demo.steps(),
        outcome: demo.outcome,
        state: demo.code.to_string(),
    };
    let on_event = props.host.on_event.clone();
    use_change(event, move |event| on_event.emit(event.clone()));

    let reworded = (!full).then(|| demo.in_chapter_words()).flatten();
    let worded = reworded.as_ref().unwrap_or(&demo);
    // Playback renders on every frame, but these values change only with `demo.run` or the
    // wording, so they are memoized.
    let derived = use_memo((demo.run, lang, full), |_| {
        let code = match demo.clock {
            Some(_) => demo.state.permalink().into(),
            None => demo.code.clone(),
        };
        let (cues, elapsed) = demo.motion();
        (
            code,
            demo.link(),
            worded.hint(lang).map(|hint| (hint.action, hint.text)),
            Rc::<[Cue]>::from(cues),
            elapsed,
        )
    });
    let (code, link, hint, cues, elapsed) = (*derived).clone();
    let on_show = props.host.on_show.clone();
    use_change(code, move |code| on_show.emit(code.clone()));
    let on_link = props.host.on_link.clone();
    use_change(link.clone(), move |link| on_link.emit(link.clone()));
    let hold = use_hold(&demo);

    let onpointerdown = use_drag({
        let (demo, on_click) = (demo.clone(), on_click.clone());
        Callback::from(move |(item, target): (String, String)| {
            if let Some(click) = demo.state.dropped(&item, &target) {
                on_click.emit(click);
            }
        })
    });

    let (next, hint) = hint.unzip();
    let suggest_reset = next == Some(Action::Tool(Tool::Reset));
    let (is_playing, is_paused) = (demo.is_playing, demo.is_paused());
    let suggested = match next {
        Some(Action::Playback(playback)) => Some(playback),
        _ => None,
    };
    let view = worded.state.view(&Context {
        lang,
        next: match next {
            Some(Action::Click(click)) => Some(click),
            _ => None,
        },
        on_click,
        clock: demo.clock.clone(),
    });
    let announcement = announcement(&demo, &view, hint.as_deref(), lang);
    let (figure, feedback) = (use_node_ref(), use_node_ref());
    use_feedback_in_view(feedback.clone(), demo.actions);
    use_focus_successor(
        figure.clone(),
        FOCUS_SUCCESSORS.map(AttrValue::Static).into(),
    );
    let mut root = html! {
        <section
            class={classes!("figure-root", view.class)}
            aria-label={title}
            data-figure={slug}
            data-outcome={demo.state.outcome()}
            data-playback={is_playing.then_some("playing").or(is_paused.then_some("paused"))}
            ref={&figure}
            {onpointerdown}
        >
            <header class="figure-header">
                <h2 aria-label={title}>{ title_text(title) }</h2>
                <Toolbar {lang} {tools} code={link} {hold} {suggest_reset} {onundo} {onredo} {onreset} />
            </header>
            { view.body }
            if let Some(clock) = demo.clock.clone() {
                <Player {lang} {clock} {is_playing} can_step={!S::IS_LIVE} {suggested} figure={&figure} dispatch={on_playback} />
            }
            <div class="feedback" ref={feedback}>
                <div class="verdicts">for verdict in view.verdicts { <Verdict ..verdict /> }</div>
                { view.evidence.as_deref().map(transcript) }
                <HintOrTakeaway {lang} {hint} takeaway={demo.shows_takeaway().then_some(view.takeaway)} />
            </div>
            { view.footer }
            <Announcer text={announcement} occasion={demo.actions} />
            <Motion run={demo.run} {cues} {elapsed} is_paused={is_paused && demo.has_played} />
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

/// Returns a callback that pauses the figure at the moment on the screen, and returns the permalink
/// code of that moment. It stays the same, although the moment changes in every frame.
#[hook]
fn use_hold<S: State>(demo: &UseReducerHandle<Demo<S>>) -> Callback<(), AttrValue> {
    let rendered = use_mut_ref(|| demo.clone());
    rendered.replace(demo.clone());
    use_callback((), move |(), ()| {
        let demo = rendered.borrow().clone();
        let link = demo.link_to_moment();
        if let Some(moment) = demo
            .clock
            .as_ref()
            .filter(|_| demo.is_playing)
            .map(Clock::moment)
        {
            demo.dispatch(Action::Playback(Playback::PauseAt(moment)));
        }
        link
    })
}

/// Renders lines of a terminal. Commands, which start with `$`, have a more muted color than their
/// output.
fn transcript(text: &str) -> Html {
    html! {
        <pre class="evidence" lang="en">
            for line in text.split_inclusive('\n') {
                <span class={classes!(line.starts_with('$').then_some("input"))}>{ unbroken(line) }</span>
            }
        </pre>
    }
}

/// Renders lines of a terminal that are part of the picture, on a dark screen.
pub(crate) fn screen(text: &str) -> Html {
    html! { <div class="screen">{ transcript(text) }</div> }
}

/// Prepares a verdict for display. If `rejected` is true, it is styled as a failure regardless of its
/// tone.
pub(crate) fn verdict_props(verdict: tsunagu_lessons::Verdict, rejected: bool) -> VerdictProps {
    VerdictProps {
        rejected,
        tone: verdict.tone,
        summary: verdict.summary.into(),
        reason: verdict.reason.into(),
    }
}

/// Prepares a verdict for display, as a failure if its tone is [`Tone::Danger`].
pub(crate) fn failure_props(verdict: tsunagu_lessons::Verdict) -> VerdictProps {
    let is_failure = verdict.tone == Tone::Danger;
    verdict_props(verdict, is_failure)
}
