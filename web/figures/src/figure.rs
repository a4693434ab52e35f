//! An interactive figure, and the component that displays one by name or from a permalink.
//!
//! A figure is the unit of embedding. The custom element's `lesson` attribute takes the name of a
//! figure, as in `<tsunagu-demo lesson="volumes">`.
//!
//! A permalink *code* consists of the slug of a figure and a *body*, which encodes the state of
//! that figure.
//!
//! A figure's *opening* state is its state before the first click, and its *host* is the page or
//! element that displays it. Below the picture is the *feedback*: a *verdict* on the last click,
//! and either a *hint* for the next click or the *takeaway* that sums up the figure.
//!
//! A *step* is a click or a reset, which the reader can undo. A *discovery* is a behavior that the
//! figure is meant to show. *Playback* shows the simulated events that led to the result of a
//! click, one after another.

mod announcement;
mod choices;
pub(crate) mod clock;
mod demo;
mod drag;
#[cfg(test)]
pub(crate) mod exploration;
mod feedback;
mod frame;
mod hint;
pub mod motion;
mod player;
mod progress;
mod state;
#[cfg(test)]
pub(crate) mod testing;

pub(crate) use choices::{Alternative, Choices};
pub(crate) use clock::Clock;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use demo::Demo;
pub(crate) use drag::NewPod;
pub(crate) use frame::{failure_props, frame, screen, verdict_props};
pub(crate) use hint::Hint;
#[cfg(test)]
pub(crate) use state::{Action, Playback, Tool};
pub(crate) use state::{Context, State, View};

use serde::Serialize;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::text::{invalid_link, unknown_figure};
use tsunagu_lessons::permalink::{self, Link, LinkError, Moment};
use yew::prelude::*;

/// An interactive figure that fits on one screen.
#[derive(Clone, Copy)]
pub struct Figure {
    /// The identifier used in attributes, links and tests.
    pub slug: &'static str,
    /// Returns the title.
    pub title: fn(Lang) -> &'static str,
    /// Renders the figure's component.
    pub view: fn(FigureProps) -> Html,
    /// Validates a permalink body.
    pub validate: fn(&str) -> Result<(), LinkError>,
    /// Returns the permalink code of the state before the first click.
    pub opening: fn() -> String,
    /// Performs each action that the hints suggest, and returns the state after each one. It starts
    /// from the state in a permalink body, or from the opening state if the body is empty.
    #[cfg(not(target_arch = "wasm32"))]
    pub hints: fn(&str) -> Vec<HintStep>,
    #[cfg(test)]
    pub(crate) script: fn(Lang) -> String,
    #[cfg(test)]
    pub(crate) explore: fn() -> exploration::Report,
}

/// The state of a figure after following one hint, for tests in other crates.
#[cfg(not(target_arch = "wasm32"))]
pub struct HintStep {
    /// The permalink code of the state.
    pub code: String,
    /// `ok`, the slug of the rule that rejected the last click, or a figure-specific slug. The
    /// figure renders it as `data-outcome`.
    pub outcome: &'static str,
}

/// Defines a [`Figure`] by its slug, its title and its opening [`State`].
macro_rules! figure {
    ($slug:expr, $title:expr, $opening:expr) => {{
        use $crate::figure::{State, frame};
        $crate::figure::Figure {
            slug: $slug,
            title: |lang| $title.text(lang),
            view: |host| {
                let (title, opening) = ($title.text(host.lang), yew::Callback::from(|()| $opening));
                frame($slug, title, opening, host)
            },
            validate: |body| $opening.restore(body).map(drop),
            opening: || State::permalink(&$opening),
            #[cfg(not(target_arch = "wasm32"))]
            hints: |body| {
                let steps = std::rc::Rc::new($crate::figure::Demo::new($opening, body, 0)).follow();
                let steps = steps.iter().map(|demo| $crate::figure::HintStep {
                    code: demo.code.to_string(),
                    outcome: demo.state.outcome(),
                });
                steps.collect()
            },
            #[cfg(test)]
            script: |lang| $crate::figure::testing::script($opening, lang),
            #[cfg(test)]
            explore: || $crate::figure::exploration::explore($opening),
        }
    }};
}
pub(crate) use figure;

impl PartialEq for Figure {
    fn eq(&self, other: &Figure) -> bool {
        self.slug == other.slug
    }
}

/// The properties of every figure.
#[derive(Clone, PartialEq, Properties)]
pub struct FigureProps {
    /// The display language. Changing it preserves the figure's state.
    pub lang: Lang,
    /// The permalink body to start from. An empty string gives the initial state.
    #[prop_or_default]
    pub state: AttrValue,
    /// The moment at which the clock of that state is paused.
    #[prop_or_default]
    pub moment: Option<Moment>,
    /// Whether to show the undo, redo and permalink controls that the figure has. Without them, the
    /// figures of the book chapter also use the chapter's Japanese words.
    #[prop_or(true)]
    pub full: bool,
    /// The name under which the reader's discoveries are kept, if they survive a reload.
    #[prop_or_default]
    pub progress_name: Option<AttrValue>,
    /// Called with each [`FigureEvent`] that the figure reports.
    #[prop_or_default]
    pub on_event: Callback<FigureEvent>,
    /// Called with the permalink code of the displayed state whenever it changes, including during
    /// playback.
    #[prop_or_default]
    pub on_show: Callback<AttrValue>,
    /// Called with the permalink code of the toolbar whenever it changes. That is the displayed
    /// moment or, during playback, the result.
    #[prop_or_default]
    pub on_link: Callback<AttrValue>,
}

/// An event that a figure reports to its host.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum FigureEvent {
    /// The figure is rendered and interactive.
    Ready {
        /// The slug of the figure.
        #[serde(rename = "lesson")]
        figure: &'static str,
    },
    /// A step was taken, undone or redone.
    Step {
        /// The slug of the figure.
        #[serde(rename = "lesson")]
        figure: &'static str,
        /// The number of steps that can be undone.
        step: usize,
        /// `ok`, the slug of the rule that rejected the last step, or a figure-specific slug for
        /// the current state.
        outcome: &'static str,
        /// The permalink code of the current state.
        state: String,
    },
    /// A link could not be opened, or the figure is unknown.
    Error {
        /// The slug of the figure that is shown instead.
        #[serde(rename = "lesson")]
        figure: &'static str,
        /// The error message, in the reader's language.
        reason: String,
    },
}

/// Runs an effect whenever `value` changes, but not on the first render.
#[hook]
fn use_change<T, F>(value: T, on_change: F)
where
    T: PartialEq + 'static,
    F: FnOnce(&T) + 'static,
{
    let is_first_render = use_mut_ref(|| true);
    use_effect_with(value, move |value| {
        if !is_first_render.replace(false) {
            on_change(value);
        }
    });
}

/// Properties for [`FigureView`].
#[derive(Clone, PartialEq, Properties)]
pub struct FigureViewProps {
    /// The figures to choose from. There must be at least one, and the first is the fallback.
    pub figures: &'static [Figure],
    /// The slug of the figure. A permalink overrides it.
    pub slug: AttrValue,
    /// A permalink code, or an empty string.
    #[prop_or_default]
    pub state: AttrValue,
    /// The display language.
    pub lang: Lang,
    /// See [`FigureProps::full`].
    #[prop_or(true)]
    pub full: bool,
    /// Identifies this copy of the figure on its origin. Each copy has its own hints.
    #[prop_or_default]
    pub copy: AttrValue,
    /// Called with each [`FigureEvent`] that the figure reports.
    #[prop_or_default]
    pub on_event: Callback<FigureEvent>,
    /// Called with the permalink code of the displayed state whenever it changes.
    #[prop_or_default]
    pub on_show: Callback<AttrValue>,
    /// See [`FigureProps::on_link`].
    #[prop_or_default]
    pub on_link: Callback<AttrValue>,
}

/// Renders a figure by slug or from a permalink. If either is invalid, shows a notice and starts
/// from the initial state.
#[component]
pub fn FigureView(props: &FigureViewProps) -> Html {
    let FigureViewProps {
        figures,
        slug,
        state,
        lang,
        full,
        copy,
        on_event,
        on_show,
        on_link,
    } = props.clone();
    let resolved = use_memo((figures, slug, state), |(figures, slug, state)| {
        ResolvedFigure::new(figures, slug, state)
    });
    let notice = resolved.error.as_ref().map(|error| error.message(lang));
    use_effect_with(resolved.clone(), {
        let (on_event, notice) = (on_event.clone(), notice.clone());
        move |resolved| {
            let figure = resolved.figure.slug;
            on_event.emit(FigureEvent::Ready { figure });
            if let Some(reason) = notice {
                on_event.emit(FigureEvent::Error { figure, reason });
            }
        }
    });
    let figure = (resolved.figure.view)(FigureProps {
        lang,
        state: resolved.body.clone(),
        moment: resolved.moment,
        full,
        progress_name: Some(format!("{}{copy}", resolved.figure.slug).into()),
        on_event,
        on_show,
        on_link,
    });
    // A figure reads its state only when it is mounted, so the key must change with the state.
    let key = format!(
        "{} {} {:?}",
        resolved.figure.slug, resolved.body, resolved.moment
    );
    html! {
        <div class="figure-container" lang={lang.tag()}>
            if let Some(notice) = notice {
                <p class="notice" role="alert">{ notice }</p>
            }
            <div {key}>{ figure }</div>
        </div>
    }
}

/// The figure to render, and the state that it starts from.
#[derive(PartialEq)]
struct ResolvedFigure {
    figure: Figure,
    body: AttrValue,
    moment: Option<Moment>,
    error: Option<OpenError>,
}

/// The reason that the requested figure or state could not be opened.
#[derive(Clone, Debug, PartialEq)]
enum OpenError {
    InvalidLink(LinkError),
    UnknownFigure(String),
}

impl OpenError {
    fn message(&self, lang: Lang) -> String {
        match self {
            OpenError::InvalidLink(error) => invalid_link(error, lang),
            OpenError::UnknownFigure(name) => unknown_figure(name, lang),
        }
    }
}

impl ResolvedFigure {
    fn new(figures: &[Figure], slug: &str, state: &str) -> ResolvedFigure {
        let from_start = |figure, error| ResolvedFigure {
            figure,
            body: AttrValue::default(),
            moment: None,
            error,
        };
        let find = |name: &str| figures.iter().copied().find(|figure| figure.slug == name);
        let requested = find(slug);
        let fallback = requested.unwrap_or(figures[0]);
        if state.is_empty() {
            let error = requested
                .is_none()
                .then(|| OpenError::UnknownFigure(slug.to_owned()));
            return from_start(fallback, error);
        }

        let Link {
            figure: name,
            body,
            moment,
        } = match permalink::decode(state) {
            Ok(link) => link,
            Err(error) => return from_start(fallback, Some(OpenError::InvalidLink(error))),
        };
        let Some(figure) = find(name) else {
            return from_start(fallback, Some(OpenError::UnknownFigure(name.to_owned())));
        };
        match (figure.validate)(&body) {
            Ok(()) => ResolvedFigure {
                figure,
                body: body.into(),
                moment,
                error: None,
            },
            Err(error) => from_start(figure, Some(OpenError::InvalidLink(error))),
        }
    }
}
