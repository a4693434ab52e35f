//! The answer of `kubectl why`.

use crate::prose;
use crate::state::Action;
use crate::text::Text;
use js_sys::{Function, Promise};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_protocol::{Block, Step};
use tsunagu_ui::components::Button;
use tsunagu_ui::inline_code;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, HtmlElement};
use yew::platform::spawn_local;
use yew::prelude::*;

/// The size of an answer that is shown, and of one of its words, in bytes. It quotes the objects of a
/// link, and the time to lay out a word can grow with the square of its length.
const ANSWER_BYTES: usize = 100_000;
const WORD_BYTES: usize = 2_000;

#[derive(PartialEq, Properties)]
pub(crate) struct AnswerProps {
    pub(crate) lang: Lang,
    pub(crate) question: Rc<str>,
    /// The commands that have succeeded since the question was asked.
    pub(crate) later: Vec<String>,
    pub(crate) diagnose: Option<Function>,
    pub(crate) dispatch: Callback<Action>,
}

/// Renders the answer. A click on a command only puts it at the prompt, since the reader may need
/// to fill in a value or reconsider.
///
/// Only the first unfinished step of a fix, and its alternative, can be clicked. A step is finished
/// once its command has succeeded or, if it has no command, once the reader has confirmed it.
#[component]
pub(crate) fn Answer(props: &AnswerProps) -> Html {
    let lang = props.lang;
    let (root, blocks) = (use_node_ref(), use_state(|| Err(Text::Diagnosing)));
    use_effect_with(props.question.clone(), {
        let (diagnose, blocks) = (props.diagnose.clone(), blocks.setter());
        move |question| {
            let question = question.clone();
            spawn_local(async move { blocks.set(ask(diagnose, &question).await) })
        }
    });
    // The newest answer is read from its start.
    use_effect_with((blocks.is_ok(), root.clone()), |(_, root)| {
        let entry = root.cast::<Element>().and_then(|it| it.parent_element());
        if let Some(entry) = entry.filter(|it| it.next_element_sibling().is_none())
            && let Ok(Some(log)) = entry.closest(".output")
        {
            log.set_scroll_top(entry.unchecked_into::<HtmlElement>().offset_top());
        }
    });

    let confirmed = use_state(BTreeSet::new);
    let steps = |block: usize, steps: &[Step]| {
        let (done, open) = position(steps, &props.later, |index| {
            confirmed.contains(&(block, index))
        });
        let view = |(
            index,
            Step {
                text,
                command,
                yaml,
                ..
            },
        ): (usize, &Step)| {
            let (confirmed, dispatch) = (confirmed.clone(), props.dispatch.clone());
            let onclick = move |()| {
                confirmed.set(&*confirmed | &[(block, index)].into());
                dispatch.emit(Action::FocusPrompt);
            };
            html! {
                <li data-done={done.contains(&index).to_string()}>
                    <p>{ inline_code(text) }</p>
                    if let Some(yaml) = yaml { <pre>{ yaml }</pre> }
                    { match command {
                        Some(line) if open.contains(&index) => prose::command(line, Action::Fill, &props.dispatch),
                        Some(line) => html! { <code>{ line }</code> },
                        None if open.contains(&index) && index + 1 < steps.len() => html! {
                            <Button action="confirm" {onclick}>{ Text::Continue.text(lang) }</Button>
                        },
                        None => Html::default(),
                    } }
                </li>
            }
        };
        html! { <ol>{ for steps.iter().enumerate().map(view) }</ol> }
    };
    let block = |(index, block): (usize, &Block)| match block {
        Block::Text(text) => html! { <p>{ inline_code(text) }</p> },
        Block::Steps(list) => steps(index, list),
        Block::Commands(lines) => {
            html! { for line in lines { <p>{ prose::command(line, Action::Fill, &props.dispatch) }</p> } }
        }
    };
    html! {
        <div class="answer" ref={root}>
            { match &*blocks {
                Ok(blocks) => blocks.iter().enumerate().map(block).collect(),
                Err(text) => html! { <p>{ text.text(lang) }</p> },
            } }
        </div>
    }
}

/// Returns the steps that are done after the `later` commands, and those that can be taken next.
fn position(
    steps: &[Step],
    mut later: &[String],
    is_confirmed: impl Fn(usize) -> bool,
) -> (Vec<usize>, RangeInclusive<usize>) {
    let (mut done, mut next) = (Vec::new(), 0);
    loop {
        let open = next..=next + usize::from(steps.get(next).is_some_and(|it| it.skips > 0));
        let taken = open
            .clone()
            .filter_map(|index| match &steps.get(index)?.command {
                Some(command) => {
                    Some((later.iter().position(|it| it == command.trim())? + 1, index))
                }
                None => is_confirmed(index).then_some((0, index)),
            });
        let Some((used, index)) = taken.max() else {
            return (done, open);
        };
        done.push(index);
        (later, next) = (&later[used..], index + 1 + steps[index].skips);
    }
}

async fn ask(diagnose: Option<Function>, question: &str) -> Result<Vec<Block>, Text> {
    let promise = diagnose
        .ok_or(Text::NoDiagnosis)?
        .call1(&JsValue::NULL, &question.into());
    let reply = JsFuture::from(Promise::resolve(&promise.unwrap_or_default())).await;
    let json = reply
        .ok()
        .and_then(|it| it.as_string())
        .ok_or(Text::DiagnosisFailed)?;
    if json.len() > ANSWER_BYTES || json.split(' ').any(|it| it.len() > WORD_BYTES) {
        return Err(Text::LongAnswer);
    }
    serde_json::from_str(&json).map_err(|_| Text::DiagnosisFailed)
}
