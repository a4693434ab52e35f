//! The answer of `kubectl why`.

use crate::state::Action;
use crate::text::Text;
use crate::{ByAddress, task};
use js_sys::{Function, Promise};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use tsunagu_i18n::Lang;
use tsunagu_playground::{Block, Entry, Question, Step};
use tsunagu_ui::components::Button;
use tsunagu_ui::inline_code;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, HtmlElement};
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct AnswerProps {
    pub(crate) lang: Lang,
    /// The entry with the question.
    pub(crate) entry: ByAddress<Entry>,
    /// The commands that have succeeded since.
    pub(crate) later: Vec<String>,
    pub(crate) diagnose: Option<Function>,
    pub(crate) dispatch: Callback<Action>,
}

/// Only the first open step of a fix, and its alternative, can be clicked. A step is open until it has
/// succeeded or, if it has no command, until the reader has confirmed it.
#[component]
pub(crate) fn Answer(props: &AnswerProps) -> Html {
    let lang = props.lang;
    let (root, blocks) = (use_node_ref(), use_state(|| Err(Text::Diagnosing)));
    use_effect_with(props.entry.clone(), {
        let (diagnose, blocks) = (props.diagnose.clone(), blocks.setter());
        move |entry| {
            let entry = entry.clone();
            spawn_local(async move {
                if let Some(question) = &entry.output.question {
                    blocks.set(ask(diagnose, question).await);
                }
            })
        }
    });
    // The newest answer is read from its start.
    use_effect_with((blocks.is_ok(), root.clone()), |(_, root)| {
        let entry = root.cast::<Element>().and_then(|it| it.parent_element());
        if let Some(entry) = entry.filter(|it| it.next_element_sibling().is_none())
            && let Some(log) = entry.parent_element()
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
                        Some(line) if open.contains(&index) => task::command(line, &props.dispatch),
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
            html! { for line in lines { <p>{ task::command(line, &props.dispatch) }</p> } }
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

async fn ask(diagnose: Option<Function>, question: &Question) -> Result<Vec<Block>, Text> {
    let request = serde_json::json!(question).to_string().into();
    let promise = diagnose
        .ok_or(Text::NoDiagnosis)?
        .call1(&JsValue::NULL, &request);
    let reply = JsFuture::from(Promise::resolve(&promise.unwrap_or_default())).await;
    let json = reply.ok().and_then(|it| it.as_string());
    json.and_then(|it| serde_json::from_str(&it).ok())
        .ok_or(Text::DiagnosisFailed)
}
