//! The terminal: the transcript, above the prompt.

use crate::answer::Answer;
use crate::prompt::Prompt;
use crate::state::Action;
use crate::text::Text;
use crate::{ByAddress, PaneProps, is_inside};
use gloo::utils::window;
use js_sys::Function;

use tsunagu_i18n::Lang;
use tsunagu_protocol::{Entry, View};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[component]
pub(crate) fn Terminal(props: &PaneProps) -> Html {
    let PaneProps {
        state, dispatch, ..
    } = props;
    let (lang, count) = (state.props.lang, state.view.input_count);
    let (log, input, view) = (
        use_node_ref(),
        use_node_ref(),
        ByAddress(state.view.clone()),
    );

    // The number of entries that Ctrl-L has hidden. A rewind shows them again.
    let cleared = use_state_eq(|| 0);
    if *cleared > count {
        cleared.set(0);
    }
    let start = *cleared;
    let is_whole = start == 0 && view.entries.len() == count;
    let onclear = move |()| cleared.set(count);
    use_effect_with(
        (
            view.clone(),
            state.screen.pane,
            state.is_editor_open(),
            log.clone(),
        ),
        |(.., log)| {
            if let Some(log) = log.cast::<Element>() {
                log.set_scroll_top(log.scroll_height());
                log.set_scroll_left(0);
            }
        },
    );

    // A click that ends a selection must not clear it.
    let onclick = {
        let input = input.clone();
        move |event: MouseEvent| {
            let selection = window().get_selection().ok().flatten();
            if selection.is_none_or(|it| it.to_string().length() == 0)
                && !is_inside(&event, "button, textarea, .more")
            {
                input.cast::<HtmlElement>().map(|it| it.focus());
            }
        }
    };
    html! {
        <div class="console" {onclick}>
            <div class="output" role="log" aria-live="off" aria-label={Text::Output.text(lang)} tabindex="0" ref={log}>
                if is_whole {
                    <p>{ Text::Welcome.text(lang) }<span class="keys">{ Text::PromptKeys.text(lang) }</span></p>
                }
                <Transcript {lang} {view} {start} is_live={state.announces_output()} diagnose={state.props.diagnose.clone()} {dispatch} />
            </div>
            <Prompt pane={props.clone()} {input} {onclear} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct TranscriptProps {
    pub(crate) lang: Lang,
    pub(crate) view: ByAddress<View>,
    /// The index of the first entry to show.
    pub(crate) start: usize,
    /// Whether a screen reader speaks each new entry.
    pub(crate) is_live: bool,
    #[prop_or_default]
    pub(crate) diagnose: Option<Function>,
    pub(crate) dispatch: Callback<Action>,
}

#[component]
pub(crate) fn Transcript(props: &TranscriptProps) -> Html {
    let (lang, entries) = (props.lang, &props.view.entries);
    let view = |Entry {
                    index,
                    echo,
                    output,
                    status,
                    question,
                    ..
                }: &Entry| {
        let later = entries
            .iter()
            .filter(|it| it.index > *index)
            .filter_map(|it| it.command.clone());
        // Sentences and the messages of events wrap, but not other columns or indented lines.
        let wraps = !output.contains("   ")
            || ["  Message\n", "  MESSAGE\n"]
                .iter()
                .any(|it| output.contains(it));
        html! {
            <div key={*index} role="group" data-status={status.to_string()}>
                <b>{ echo }</b>
                <pre role="none" class={wraps.then_some("wraps")}>
                    { output.clone() }
                    if !wraps { <span class="more" aria-hidden="true" onclick={scroll_right} /> }
                </pre>
                if let Some(question) = question {
                    <Answer
                        {lang} question={question.clone()} later={Vec::from_iter(later)}
                        diagnose={props.diagnose.clone()} dispatch={&props.dispatch}
                    />
                }
            </div>
        }
    };
    // This is the live region, and not the log around it, in which Orca 48 can miss a change. Orca
    // reads an output twice unless each entry is one group, with no other element of a role inside.
    html! {
        <div class="entries" aria-live={if props.is_live { "polite" } else { "off" }}>
            { for entries.iter().filter(|it| it.index >= props.start).map(view) }
        </div>
    }
}

/// Scrolls the output around the target of a click to the right, by most of its width.
fn scroll_right(event: MouseEvent) {
    let target: Element = event.target_unchecked_into();
    if let Ok(Some(output)) = target.closest(".output") {
        output.set_scroll_left(output.scroll_left() + output.client_width() * 3 / 4);
    }
}
