//! The interface that every lesson implements: its properties and its events.

use serde::Serialize;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use yew::prelude::*;

/// An entry in the lesson list.
#[derive(Clone, Copy)]
pub struct Lesson {
    /// The identifier used in attributes, links and tests.
    pub slug: &'static str,
    /// Returns the title.
    pub title: fn(Lang) -> &'static str,
    /// Renders the lesson's component.
    pub view: fn(LessonProps) -> Html,
    /// Validates a permalink body.
    pub validate: fn(&str) -> Result<(), LinkError>,
}

/// The properties of every lesson.
#[derive(Clone, PartialEq, Properties)]
pub struct LessonProps {
    /// The display language. Changing it preserves the lesson's state.
    pub lang: Lang,
    /// The permalink body to start from. An empty string gives the initial state.
    #[prop_or_default]
    pub state: AttrValue,
    /// Whether to show the undo, redo and permalink controls.
    #[prop_or(true)]
    pub full: bool,
    /// Called for each lesson event.
    #[prop_or_default]
    pub on_event: Callback<LessonEvent>,
}

/// An event that a lesson reports to its host.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum LessonEvent {
    /// The lesson is rendered and interactive.
    Ready {
        /// The slug of the lesson.
        lesson: &'static str,
    },
    /// A step was taken, undone or redone.
    Step {
        /// The slug of the lesson.
        lesson: &'static str,
        /// The number of steps taken so far.
        step: usize,
        /// The outcome of the last step: `ok`, or the slug of the rule that rejected it.
        outcome: &'static str,
    },
    /// A link could not be opened, or the lesson is unknown.
    Error {
        /// The lesson that was requested.
        lesson: String,
        /// The error message, in the reader's language.
        reason: String,
    },
    /// The reader asked to open another lesson.
    Open {
        /// The slug of the lesson to open.
        lesson: &'static str,
    },
}

/// Runs an effect whenever `value` changes, but not on the first render, which is not a step.
#[hook]
pub fn use_change<T, F>(value: T, on_change: F)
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
