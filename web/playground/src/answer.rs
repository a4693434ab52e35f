//! The answer of `kubectl why`.

use crate::state::Action;
use crate::text::Text;
use crate::{ByAddress, task};
use js_sys::{Function, Promise};
use std::collections::BTreeSet;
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

/// Only the first open step of a fix can be clicked. A step is open until its command has
/// succeeded or, if it has none, until the reader has confirmed it.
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
        let mut later = props.later.iter();
        let is_done = |(index, step): &(usize, &Step)| match &step.command {
            Some(command) => later.any(|it| it == command.trim()),
            None => confirmed.contains(&(block, *index)),
        };
        let done = steps.iter().enumerate().take_while(is_done).count();
        let view = |(
            index,
            Step {
                text,
                command,
                yaml,
            },
        ): (usize, &Step)| {
            let (confirmed, dispatch) = (confirmed.clone(), props.dispatch.clone());
            let onclick = move |()| {
                confirmed.set(&*confirmed | &[(block, index)].into());
                dispatch.emit(Action::FocusPrompt);
            };
            html! {
                <li data-done={(index < done).to_string()}>
                    <p>{ inline_code(text) }</p>
                    if let Some(yaml) = yaml { <pre>{ yaml }</pre> }
                    { match command {
                        Some(line) if index == done => task::command(line, &props.dispatch),
                        Some(line) => html! { <code>{ line }</code> },
                        None if index == done && index + 1 < steps.len() => html! {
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
