//! The quiz of the `downtime` figure: how long after its node fails does a pod run again?

use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::Guess;
use tsunagu_lessons::node_failure::text::{self as messages, Label};
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_ui::visually_hidden;
use yew::prelude::*;

/// Properties for [`Quiz`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct QuizProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The reader's guess, if there is one.
    pub(super) guess: Option<Guess>,
    /// Whether the outage has been played, so that the guess can be graded.
    pub(super) is_over: bool,
    /// Called when the reader guesses.
    pub(super) onguess: Callback<Guess>,
}

/// Shows a button for each possible answer, and then whether the reader's guess was correct.
///
/// The `suggested` class highlights the control to click next. Every button has that class, so that
/// the highlight does not reveal the answer.
#[component]
pub(super) fn Quiz(props: &QuizProps) -> Html {
    let QuizProps {
        lang,
        guess,
        is_over,
        ..
    } = *props;
    let is_correct = *use_memo(guess, |guess| guess.is_some_and(Guess::is_correct));
    let (shape, grade) = if is_correct {
        (Shape::Check, Label::Correct)
    } else {
        (Shape::Cross, Label::Incorrect)
    };
    let button = |guess: Guess| {
        let onclick = props.onguess.reform(move |_: MouseEvent| guess);
        let value = guess.minutes().map(|minutes| minutes.to_string());
        html! {
            <button
                type="button"
                class="button suggested"
                data-action="guess"
                data-value={value.unwrap_or_else(|| "never".into())}
                {onclick}
            >
                { messages::guess_label(guess, lang) }
            </button>
        }
    };
    html! {
        <div class="quiz" role="group" aria-label={Label::Guess.text(lang)}>
            if let Some(guess) = guess {
                <p data-role="guess" data-correct={is_over.then(|| is_correct.to_string())}>
                    { messages::guessed(guess, lang) }
                    if is_over {
                        <Icon {shape} />
                        { visually_hidden(grade.text(lang)) }
                    }
                </p>
            } else {
                { for Guess::ALL.map(button) }
            }
        </div>
    }
}
