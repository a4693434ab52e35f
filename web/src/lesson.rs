//! What a lesson is given and what it tells, and the one component that shows any of them.

use crate::{blackout, late_binding, node_death, quorum, reclaim, rule_book, volumes};
use serde::Serialize;
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_words::{Lang, bad_link, unknown_lesson};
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

/// Every lesson, in the order in which one leads to the next.
pub const LESSONS: &[Lesson] = &[
    volumes::LESSON,
    node_death::LESSON,
    rule_book::LESSON,
    reclaim::LESSON,
    late_binding::LESSON,
    quorum::LESSON,
    blackout::LESSON,
];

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

/// What [`LessonView`] is given.
#[derive(Clone, PartialEq, Properties)]
pub struct LessonViewProps {
    /// The lesson's name. A permalink names its own.
    pub lesson: AttrValue,
    /// A permalink code, or nothing.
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

/// Shows a lesson by its name or from a permalink. What cannot be followed is said, and the lesson begins anew.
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
            // Another lesson or state is another world, and not the old one with new properties.
            <key={format!("{} {}", opened.lesson.slug, opened.body)}>{ lesson }</>
        </div>
    }
}

/// Which lesson is shown, and from where it begins.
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

/// Why it is not what was asked for.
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
