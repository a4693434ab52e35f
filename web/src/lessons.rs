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
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_words::{Lang, bad_link, unknown_lesson};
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

/// One for each of [`LESSONS`], in their order.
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
    let LessonViewProps { lesson, state, lang, full, on_event } = props.clone();
    let opened = use_memo((lesson, state), |(lesson, state)| Opened::new(lesson, state));
    let notice = opened.fault.as_ref().map(|fault| fault.sentence(lang));
    use_effect_with(opened.clone(), {
        let (on_event, notice) = (on_event.clone(), notice.clone());
        move |opened| {
            on_event.emit(LessonEvent::Ready { lesson: opened.lesson.slug });
            if let Some(reason) = notice {
                on_event.emit(LessonEvent::Error { lesson: opened.lesson.slug.to_owned(), reason });
            }
        }
    });
    let lesson = (opened.lesson.view)(LessonProps { lang, state: opened.body.clone(), full, on_event });
    html! {
        <div class="shown" lang={lang.tag()}>
            if let Some(notice) = notice {
                <p class="notice" role="alert">{ notice }</p>
            }
            // The key remounts the component for a different lesson or state, instead of updating
            // its properties.
            <key={format!("{} {}", opened.lesson.slug, opened.body)}>{ lesson }</>
        </div>
    }
}

/// The lesson to render, and the state that it starts from.
struct Opened {
    lesson: Lesson,
    body: AttrValue,
    fault: Option<Fault>,
}

impl PartialEq for Opened {
    fn eq(&self, other: &Opened) -> bool {
        (self.lesson.slug, &self.body, &self.fault) == (other.lesson.slug, &other.body, &other.fault)
    }
}

/// The reason that the requested lesson or state could not be opened.
#[derive(Clone, Debug, PartialEq)]
enum Fault {
    Link(LinkError),
    Lesson(String),
}

impl Fault {
    fn sentence(&self, lang: Lang) -> String {
        match self {
            Fault::Link(bad) => bad_link(bad, lang),
            Fault::Lesson(name) => unknown_lesson(name, lang),
        }
    }
}

impl Opened {
    fn new(lesson: &str, state: &str) -> Opened {
        let anew = |lesson, fault| Opened { lesson, body: AttrValue::default(), fault };
        let named = |name: &str| LESSONS.iter().copied().find(|lesson| lesson.slug == name);
        let asked = named(lesson).unwrap_or(LESSONS[0]);
        if state.is_empty() {
            let unknown = named(lesson).is_none().then(|| Fault::Lesson(lesson.to_owned()));
            return anew(asked, unknown);
        }
        match permalink::decode(state) {
            Err(bad) => anew(asked, Some(Fault::Link(bad))),
            Ok((name, body)) => match named(name) {
                None => anew(asked, Some(Fault::Lesson(name.to_owned()))),
                Some(lesson) => match (lesson.read)(body) {
                    Ok(()) => Opened { lesson, body: body.to_owned().into(), fault: None },
                    Err(bad) => anew(lesson, Some(Fault::Link(bad))),
                },
            },
        }
    }
}
