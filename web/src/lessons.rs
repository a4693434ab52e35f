//! The lessons, and the component that displays one by name or from a permalink.

pub mod blackout;
pub mod history;
pub mod late_binding;
pub mod node_death;
pub mod quorum;
pub mod reclaim;
pub mod rule_book;
pub mod terminal;
pub mod volumes;

use crate::article::Article;
use crate::lesson::{Lesson, LessonEvent, LessonProps};
use tsunagu_i18n::{Lang, invalid_link, unknown_lesson};
use tsunagu_lessons::permalink::{self, LinkError};
use yew::prelude::*;

/// All lessons, in reading order.
pub const LESSONS: &[Lesson] = &[
    volumes::LESSON,
    node_death::LESSON,
    rule_book::LESSON,
    reclaim::LESSON,
    late_binding::LESSON,
    quorum::LESSON,
    blackout::LESSON,
];

/// The article of each lesson, in the order of [`LESSONS`].
pub const ARTICLES: &[Article] = &[
    volumes::ARTICLE,
    node_death::ARTICLE,
    rule_book::ARTICLE,
    reclaim::ARTICLE,
    late_binding::ARTICLE,
    quorum::ARTICLE,
    blackout::ARTICLE,
];

/// Properties for [`LessonView`].
#[derive(Clone, PartialEq, Properties)]
pub struct LessonViewProps {
    /// The slug of the lesson. A permalink overrides it.
    pub lesson: AttrValue,
    /// A permalink code, or an empty string.
    #[prop_or_default]
    pub state: AttrValue,
    /// See [`LessonProps::lang`].
    pub lang: Lang,
    /// See [`LessonProps::full`].
    #[prop_or(true)]
    pub full: bool,
    /// See [`LessonProps::on_event`].
    #[prop_or_default]
    pub on_event: Callback<LessonEvent>,
}

/// Renders a lesson by slug or from a permalink. If either is invalid, shows a notice and starts
/// from the initial state.
#[component]
pub fn LessonView(props: &LessonViewProps) -> Html {
    let LessonViewProps {
        lesson,
        state,
        lang,
        full,
        on_event,
    } = props.clone();
    let resolved = use_memo((lesson, state), |(lesson, state)| {
        ResolvedLesson::new(lesson, state)
    });
    let notice = resolved.error.as_ref().map(|error| error.message(lang));
    use_effect_with(resolved.clone(), {
        let (on_event, notice) = (on_event.clone(), notice.clone());
        move |resolved| {
            on_event.emit(LessonEvent::Ready {
                lesson: resolved.lesson.slug,
            });
            if let Some(reason) = notice {
                on_event.emit(LessonEvent::Error {
                    lesson: resolved.lesson.slug.to_owned(),
                    reason,
                });
            }
        }
    });
    let lesson = (resolved.lesson.view)(LessonProps {
        lang,
        state: resolved.body.clone(),
        full,
        on_event,
    });
    html! {
        <div class="lesson-container" lang={lang.tag()}>
            if let Some(notice) = notice {
                <p class="notice" role="alert">{ notice }</p>
            }
            // The key remounts the component for a different lesson or state, instead of updating
            // its properties.
            <key={format!("{} {}", resolved.lesson.slug, resolved.body)}>{ lesson }</>
        </div>
    }
}

/// The lesson to render, and the state that it starts from.
struct ResolvedLesson {
    lesson: Lesson,
    body: AttrValue,
    error: Option<OpenError>,
}

impl PartialEq for ResolvedLesson {
    fn eq(&self, other: &ResolvedLesson) -> bool {
        (self.lesson.slug, &self.body, &self.error)
            == (other.lesson.slug, &other.body, &other.error)
    }
}

/// The reason that the requested lesson or state could not be opened.
#[derive(Clone, Debug, PartialEq)]
enum OpenError {
    InvalidLink(LinkError),
    UnknownLesson(String),
}

impl OpenError {
    fn message(&self, lang: Lang) -> String {
        match self {
            OpenError::InvalidLink(error) => invalid_link(error, lang),
            OpenError::UnknownLesson(name) => unknown_lesson(name, lang),
        }
    }
}

impl ResolvedLesson {
    fn new(lesson: &str, state: &str) -> ResolvedLesson {
        let from_start = |lesson, error| ResolvedLesson {
            lesson,
            body: AttrValue::default(),
            error,
        };
        let find_lesson = |name: &str| LESSONS.iter().copied().find(|lesson| lesson.slug == name);
        let requested = find_lesson(lesson);
        let fallback = requested.unwrap_or(LESSONS[0]);
        if state.is_empty() {
            let error = requested
                .is_none()
                .then(|| OpenError::UnknownLesson(lesson.to_owned()));
            return from_start(fallback, error);
        }

        let (name, body) = match permalink::decode(state) {
            Ok(parts) => parts,
            Err(error) => return from_start(fallback, Some(OpenError::InvalidLink(error))),
        };
        let Some(lesson) = find_lesson(name) else {
            return from_start(fallback, Some(OpenError::UnknownLesson(name.to_owned())));
        };
        match (lesson.validate)(body) {
            Ok(()) => ResolvedLesson {
                lesson,
                body: body.to_owned().into(),
                error: None,
            },
            Err(error) => from_start(lesson, Some(OpenError::InvalidLink(error))),
        }
    }
}
