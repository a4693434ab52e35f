//! The interface that every lesson implements: its properties and its events.

use serde::Serialize;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_words::Lang;
use yew::prelude::*;

/// A lesson, as the list of all knows it.
#[derive(Clone, Copy)]
pub struct Lesson {
    /// Its name in attributes, links and tests.
    pub slug: &'static str,
    /// What it is called.
    pub title: fn(Lang) -> &'static str,
    /// Draws its component.
    pub view: fn(LessonProps) -> Html,
    /// Whether the body of a permalink can be opened.
    pub read: fn(&str) -> Result<(), LinkError>,
}

/// What every lesson is given.
#[derive(Clone, PartialEq, Properties)]
pub struct LessonProps {
    /// The language. Another one leaves the lesson where it is.
    pub lang: Lang,
    /// The body of a permalink, from which the lesson begins; empty: anew.
    #[prop_or_default]
    pub state: AttrValue,
    /// Whether there is more than the chapter's demo has: going back, and a link.
    #[prop_or(true)]
    pub full: bool,
    /// Hears what happens.
    #[prop_or_default]
    pub on_event: Callback<LessonEvent>,
}

/// What a lesson tells whoever shows it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum LessonEvent {
    /// The lesson is drawn and answers.
    Ready {
        /// The lesson.
        lesson: &'static str,
    },
    /// A step was made, taken back, or made again.
    Step {
        /// The lesson.
        lesson: &'static str,
        /// How many steps lead here.
        step: usize,
        /// The slug of the last: `ok`, or the rule that refused it.
        outcome: &'static str,
    },
    /// A link could not be followed, or a lesson is not known.
    Error {
        /// The lesson that was asked for.
        lesson: String,
        /// Why, in the reader's language.
        reason: String,
    },
    /// The reader wants to see another lesson.
    Open {
        /// Its name.
        lesson: &'static str,
    },
}

/// An effect for each change of a value, but not for the first picture: that is no step.
#[hook]
pub fn use_change<T, F>(value: T, changed: F)
where
    T: PartialEq + 'static,
    F: FnOnce(&T) + 'static,
{
    let untouched = use_mut_ref(|| true);
    use_effect_with(value, move |value| {
        if !untouched.replace(false) {
            changed(value);
        }
    });
}
