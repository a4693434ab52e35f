//! The playground: a prompt, an editor and a picture of one session.

mod editor;
mod picture;
mod state;
mod terminal;
#[cfg(all(test, target_arch = "wasm32"))]
mod tests;
mod text;

use editor::Editor;
use js_sys::Function;
use serde_json::json;
use state::{Action, State};
use std::rc::Rc;
use terminal::Terminal;
use text::Text;
use tsunagu_figures::figure::Scrubber;
use tsunagu_figures::figure::motion::Motion;
use tsunagu_i18n::{Lang, Tone};
use tsunagu_playground::{CHALLENGES, Challenge, Input, Progress};
use tsunagu_ui::components::{Toolbar, Verdict};
use tsunagu_ui::inline_code;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The CSS, which must follow that of the figures.
pub const STYLE: &str = include_str!("playground.css");

/// The script that starts the playground on its page of the site.
pub const START_SCRIPT: &str = include_str!("../start.js");

/// Properties for [`Playground`].
#[derive(Clone, PartialEq, Properties)]
pub struct PlaygroundProps {
    /// The display language.
    pub lang: Lang,
    /// The name of a built-in challenge, or a challenge file. If it is empty, the reader can
    /// choose.
    #[prop_or_default]
    pub challenge: AttrValue,
    /// A permalink code of the playground or of a lesson, or the name of a built-in challenge.
    #[prop_or_default]
    pub state: AttrValue,
    /// Whether to show undo, redo and the link button.
    #[prop_or(true)]
    pub full: bool,
    /// Takes the JSON of a [`Question`](tsunagu_playground::Question), and returns a promise of the
    /// answer in Markdown. Without it, `kubectl why` is not available.
    #[prop_or_default]
    pub diagnose: Option<Function>,
    /// Called with the JSON of each event in `tsunagu.d.ts`.
    #[prop_or_default]
    pub on_event: Callback<String>,
}

/// The playground. It restarts when its properties change.
#[component]
pub fn Playground(props: &PlaygroundProps) -> Html {
    let lang = props.lang;
    let state = use_reducer(|| State::open(props));
    let dispatch = use_callback(state.dispatcher(), |action, state| state.dispatch(action));
    let has_started = use_mut_ref(|| false);
    use_effect_with(
        (props.clone(), dispatch.clone()),
        move |(props, dispatch)| {
            if has_started.replace(true) {
                dispatch.emit(Action::Open(props.clone()));
            }
            props
                .on_event
                .emit(json!({"type": "ready", "lesson": "playground"}).to_string());
        },
    );
    let titles = use_memo(lang, |&lang| {
        CHALLENGES.map(|(name, source)| {
            (
                name,
                Challenge::parse(source)
                    .map(|it| it.title.get(lang).to_owned())
                    .unwrap_or_default(),
            )
        })
    });

    let (session, code) = (&state.session, state.permalink());
    let (challenge, terminal, (position, last)) =
        (session.challenge(), session.terminal(), session.position());
    let (outcome, verdict) = verdict(session.progress(), lang);
    let event = match &state.error {
        Some(reason) => json!({"type": "error", "lesson": "playground", "reason": reason}),
        None => {
            json!({"type": "step", "lesson": "playground", "step": position, "outcome": outcome, "state": code})
        }
    };
    use_effect_with((event, props.on_event.clone()), |(event, on_event)| {
        on_event.emit(event.to_string())
    });

    let oninput = dispatch.reform(Action::Input);
    let onchoose = dispatch.reform({
        let props = props.clone();
        move |event: Event| {
            let state = event
                .target_unchecked_into::<HtmlSelectElement>()
                .value()
                .into();
            Action::Open(PlaygroundProps {
                state,
                ..props.clone()
            })
        }
    });
    let title = challenge.title.get(lang);
    html! {
        <div class="lesson-container" lang={lang.tag()}>
            <div class="lesson playground" data-lesson="playground" data-outcome={outcome}>
                <div class="lesson-header">
                    if props.challenge.is_empty() {
                        <select aria-label={Text::Challenge.text(lang)} onchange={onchoose}>
                            if titles.iter().all(|(name, _)| *name != state.name) {
                                <option value={state.name.clone()} selected=true>{ title }</option>
                            }
                            for (index, (name, title)) in titles.iter().enumerate() {
                                // A browser ignores `selected` on an option that the reader has
                                // chosen before.
                                <option key={format!("{name} {}", *name == state.name)} value={*name} selected={*name == state.name}>
                                    { if index == 0 { title.clone() } else { format!("{index}. {title}") } }
                                </option>
                            }
                        </select>
                    } else {
                        <h2>{ title }</h2>
                    }
                    <Toolbar
                        {lang} {code} full={props.full}
                        onundo={dispatch.reform(|()| Action::Undo)}
                        onredo={dispatch.reform(|()| Action::Redo)}
                        onreset={dispatch.reform(|()| Action::Seek(0))}
                    />
                </div>
                if let Some(error) = state.error.as_deref().or(session.is_full().then_some(Text::Full.text(lang))) {
                    <div class="notice" role="alert">{ error }</div>
                }
                <p>{ inline_code(challenge.description.get(lang)) }</p>
                <div class="hints">{ hints(&state.name, challenge, lang) }</div>
                { picture::view(terminal, &oninput.reform(Input::Click), lang) }
                <Scrubber
                    {lang} {position} {last} interval=500 stops_at_end=true
                    time={tsunagu_cluster_text::format_duration(session.elapsed(), lang)}
                    suggested={position + 1 == last}
                    onseek={dispatch.reform(Action::Seek)}
                />
                { verdict }
                <div class="workbench">
                    <Terminal {lang} session={ByAddress(session.clone())} diagnose={props.diagnose.clone()} oninput={&oninput} />
                    <Editor {lang} session={ByAddress(session.clone())} {oninput} />
                </div>
                <Motion run={position} cues={state.cues.clone()} />
            </div>
        </div>
    }
}

/// Returns the outcome's slug, and the verdict if there is a goal.
fn verdict(progress: Option<Progress>, lang: Lang) -> (&'static str, Html) {
    let (slug, tone, summary, reason) = match progress {
        None => return ("ok", Html::default()),
        Some(Progress::Solved) => (
            "solved",
            Tone::Success,
            Text::Solved,
            Text::HasData.text(lang).into(),
        ),
        Some(Progress::Unsolved(reason)) => ("unsolved", Tone::Plain, Text::Unsolved, reason),
        Some(Progress::Lost(reason)) => ("lost", Tone::Danger, Text::Lost, reason),
    };
    (
        slug,
        html! { <Verdict rejected={tone == Tone::Danger} {tone} summary={summary.text(lang)} {reason} /> },
    )
}

fn hints(name: &str, challenge: &Challenge, lang: Lang) -> Html {
    let hints = (1..).zip(&challenge.hints).map(|(number, hint)| {
        let summary = format!("{} {number}", Text::Hint.text(lang));
        (summary, html! { <p>{ inline_code(hint.get(lang)) }</p> })
    });
    let solution = (!challenge.solution.is_empty()).then(|| {
        let lines = html! { <pre>{ challenge.solution.join("\n") }</pre> };
        (Text::Solution.text(lang).to_owned(), lines)
    });
    html! {
        for (summary, body) in hints.chain(solution) {
            <details key={format!("{name} {summary}")}><summary>{ summary }</summary>{ body }</details>
        }
    }
}

/// Quotes a word for the shell, if it needs that.
fn quote(word: &str) -> String {
    shlex::try_quote(word).unwrap_or_default().into()
}

/// A property that is compared by its address.
struct ByAddress<T>(Rc<T>);

impl<T> PartialEq for ByAddress<T> {
    fn eq(&self, other: &ByAddress<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
