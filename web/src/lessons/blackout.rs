//! The outage lesson: when one failure domain goes down, do writes still work, which apps stay up,
//! and when does everything recover?

mod hint;
mod impact;
mod losses;
mod plan;
mod reducer;

pub(crate) use reducer::world;

use crate::article::{Article, rules};
use crate::lesson::{Lesson, LessonEvent, LessonProps, use_change};
use hint::next;
use impact::Impact;
use losses::Losses;
use plan::Plan;
use reducer::{Action, Demo};
use tsunagu_lessons::blackout::state::{self, Lasts, Press, Saved};
use tsunagu_lessons::blackout::{Example, Rule};
use tsunagu_ui::components::{Choice, ChoiceOption, Tools, Verdict};
use tsunagu_words::blackout::{self as words, Label};
use tsunagu_words::{Listing, Tone};
use yew::prelude::*;

/// The entry for this lesson in the lesson list.
pub const LESSON: Lesson = Lesson {
    slug: state::LESSON,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <Blackout ..props /> },
    read: |body| Saved::read(body).map(|_| ()),
};

/// The article shown below this lesson.
pub const ARTICLE: Article = Article {
    lesson: LESSON,
    thumbnail: include_str!("blackout/thumbnail.svg"),
    question: Listing::AskBlackout,
    rules: rules!(Rule::ALL, words::rule),
    more: |lang| html! { <Losses {lang} /> },
};

/// The root component of the lesson.
#[component]
pub fn Blackout(props: &LessonProps) -> Html {
    let LessonProps { lang, state, full, on_event } = props.clone();
    let demo = use_reducer(|| Demo::open(&state));
    use_change((demo.presses().len(), demo.outcome(), demo.link()), move |&(step, outcome, _)| {
        on_event.emit(LessonEvent::Step { lesson: LESSON.slug, step, outcome })
    });
    let dispatch = |action: Action| {
        let demo = demo.dispatcher();
        Callback::from(move |()| demo.dispatch(action))
    };
    let press = {
        let demo = demo.dispatcher();
        Callback::from(move |press| demo.dispatch(Action::Press(press)))
    };
    let asked = demo.asked();
    let next = next(&demo);
    let lose = match next {
        Some(Press::Lose(name)) => Some(name),
        _ => None,
    };
    let examples = [Label::TwoSites, Label::ThreeSites].into_iter().zip(Example::ALL);
    let examples = examples
        .map(|(label, one)| ChoiceOption { value: one.as_str().into(), label: label.text(lang).into() });
    let lengths = [Label::Minute, Label::Quarter, Label::Good].into_iter().zip(Lasts::ALL);
    let lengths = lengths
        .map(|(label, one)| ChoiceOption { value: one.as_str().into(), label: label.text(lang).into() });
    let words::Verdict { tone, sentence, reason } = match demo.answer() {
        Some(answer) => words::verdict(demo.layout(), answer, lang),
        None => words::calm(lose.unwrap_or("site-a"), lang),
    };
    html! {
        <section class="lesson blackout" aria-label={Label::Title.text(lang)} data-lesson={LESSON.slug} data-outcome={demo.outcome()}>
            <header class="top">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={demo.link()}
                    onundo={dispatch(Action::Undo)}
                    onredo={dispatch(Action::Redo)}
                    onreset={dispatch(Action::Reset)}
                />
            </header>
            <div class="settings">
                <Choice
                    control="example"
                    legend={Label::Examples.text(lang)}
                    options={examples.collect::<Vec<_>>()}
                    chosen={asked.example as usize}
                    next={match next { Some(Press::Example(example)) => Some(example as usize), _ => None }}
                    onchoose={press.reform(|at: usize| Press::Example(Example::ALL[at]))}
                />
                <span class="until" aria-hidden="true">{ Label::Lasts.text(lang) }</span>
                <Choice
                    control="lasts"
                    legend={Label::Lasts.text(lang)}
                    options={lengths.collect::<Vec<_>>()}
                    chosen={asked.lasts as usize}
                    next={match next { Some(Press::Lasts(lasts)) => Some(lasts as usize), _ => None }}
                    onchoose={press.reform(|at: usize| Press::Lasts(Lasts::ALL[at]))}
                />
            </div>
            <Plan {lang} demo={demo.clone()} next={lose} onlose={press.reform(Press::Lose)} />
            <Impact {lang} demo={demo.clone()} />
            <Verdict refused={tone == Tone::Danger} {tone} {sentence} {reason} />
        </section>
    }
}
