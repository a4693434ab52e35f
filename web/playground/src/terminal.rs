//! The terminal: the transcript, above the prompt.

use crate::answer::Answer;
use crate::prompt::Prompt;
use crate::state::Action;
use crate::text::Text;
use crate::{ByAddress, PaneProps};
use gloo::utils::window;
use js_sys::Function;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_playground::{Entry, Input, Session, Status};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[component]
pub(crate) fn Terminal(props: &PaneProps) -> Html {
    let PaneProps { state, dispatch } = props;
    let (lang, session) = (state.props.lang, state.workspace.session());
    let (log, input, entries) = (use_node_ref(), use_node_ref(), session.entries());

    // The number of entries that Ctrl-L has hidden. A rewind shows them again.
    let cleared = use_state_eq(|| 0);
    if *cleared > entries.len() {
        cleared.set(0);
    }
    let is_clear = |it: &Rc<Entry>| {
        it.is_command && matches!(&it.input, Input::Run(line) if line.trim() == "clear")
    };
    let start = entries.iter().rposition(is_clear).map_or(0, |it| it + 1);
    let start = start.max(*cleared).min(entries.len());
    let onclear = {
        let count = entries.len();
        move |()| cleared.set(count)
    };
    use_effect_with(
        (
            entries.last().cloned().map(ByAddress),
            state.pane,
            log.clone(),
        ),
        |(.., log)| {
            if let Some(log) = log.cast::<Element>() {
                log.set_scroll_top(log.scroll_height());
                log.set_scroll_left(0);
            }
        },
    );

    let focus = move |input: &NodeRef| input.cast::<HtmlElement>().map(|it| it.focus());
    // A click that ends a selection must not clear it.
    let onclick = {
        let input = input.clone();
        move |event: MouseEvent| {
            let selection = window().get_selection().ok().flatten();
            let control = event
                .target_unchecked_into::<Element>()
                .closest("button, textarea");
            if selection.is_none_or(|it| it.to_string().length() == 0)
                && matches!(control, Ok(None))
            {
                focus(&input);
            }
        }
    };
    // Typing in the output goes to the prompt.
    let onkeydown = {
        let input = input.clone();
        move |event: KeyboardEvent| {
            let key = event.key();
            if key.chars().count() == 1 && key != " " && !event.ctrl_key() && !event.meta_key() {
                focus(&input);
            }
        }
    };
    html! {
        <div class="console" {onclick}>
            <div class="output" role="log" aria-label={Text::Output.text(lang)} tabindex="0" ref={log} {onkeydown}>
                if start == 0 {
                    <p>{ Text::Welcome.text(lang) }<span class="keys">{ Text::PromptKeys.text(lang) }</span></p>
                }
                <Transcript {lang} session={ByAddress(session.clone())} {start} diagnose={state.props.diagnose.clone()} {dispatch} />
            </div>
            <Prompt pane={props.clone()} {input} {onclear} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct TranscriptProps {
    pub(crate) lang: Lang,
    pub(crate) session: ByAddress<Session>,
    /// The index of the first entry to show.
    pub(crate) start: usize,
    #[prop_or_default]
    pub(crate) diagnose: Option<Function>,
    pub(crate) dispatch: Callback<Action>,
}

#[component]
pub(crate) fn Transcript(props: &TranscriptProps) -> Html {
    let (lang, entries) = (props.lang, props.session.entries());
    let view = |(index, entry): (usize, &Rc<Entry>)| {
        let Entry {
            input,
            prompt,
            output,
            ..
        } = &**entry;
        let line = match input {
            Input::Run(line) => format!("{prompt} {line}"),
            Input::Click(line) => format!("$ {line}"),
            Input::Interrupt => format!("{prompt} ^C"),
            Input::EndOfFile => format!("{prompt} ^D"),
            Input::Save(name, _) => format!("# {name} {}", Text::Edited.text(lang)),
        };
        let later = entries[index + 1..]
            .iter()
            .filter_map(|it| match &it.input {
                Input::Run(line) | Input::Click(line)
                    if it.is_command && it.output.status == Status::Success =>
                {
                    Some(line.trim().to_owned())
                }
                _ => None,
            });
        // Sentences and the messages of events wrap, but not other columns or indented lines.
        let wraps = !output.text.contains("   ")
            || ["  Message\n", "  MESSAGE\n"]
                .iter()
                .any(|it| output.text.contains(it));
        html! {
            <div key={Rc::as_ptr(entry) as usize} data-status={output.status.to_string()}>
                <b>{ line }</b>
                <pre class={wraps.then_some("wraps")}>{ &output.text }</pre>
                if output.question.is_some() {
                    <Answer
                        {lang} entry={ByAddress(entry.clone())} later={Vec::from_iter(later)}
                        diagnose={props.diagnose.clone()} dispatch={&props.dispatch}
                    />
                }
            </div>
        }
    };
    entries
        .iter()
        .enumerate()
        .skip(props.start)
        .map(view)
        .collect()
}
