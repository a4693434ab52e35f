//! What the author of a challenge sees in place of its description while trying it out: a form for
//! the title, the description and the cause, and whether the recorded solution works.

use crate::PaneProps;
use crate::panels::share_button;
use crate::state::{Action, SOURCE};
use crate::text::Text;
use tsunagu_i18n::Tone;
use tsunagu_protocol::challenge_file;
use tsunagu_ui::components::Verdict;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The lengths that the engine takes without cutting or refusing them, in characters.
const TITLE_LENGTH: usize = 100;
const PROSE_LENGTH: usize = 2_000;

#[component]
pub(super) fn Author(pane: &PaneProps) -> Html {
    let PaneProps {
        state, dispatch, ..
    } = pane;
    let task = &state.task;
    let source = state.work.source.as_ref();
    let is_stale = source.is_some_and(|source| source.edited != source.previewed);
    let field = |label, path: &'static [&'static str], length, text: &str| {
        // What the form cannot change is left to the editor.
        challenge_file::set_text(state.file(SOURCE)?, path, state.props.lang.tag(), "")?;
        let text = task.has_started.then(|| AttrValue::from(text.to_owned()));
        Some(
            html! { <Field label={state.text(label)} {path} {length} {text} {is_stale} {dispatch} /> },
        )
    };
    html! {
        <>
            if is_stale {
                <p class="notice">{ state.text(Text::AwaitsPreview) }</p>
            } else if state.record_request().is_none() {
                <div role="status">{ verdict(pane) }</div>
            }
            <div class="texts">
                { field(Text::TitleField, &["title"], TITLE_LENGTH, &task.title) }
                { field(Text::DescriptionField, &["description"], PROSE_LENGTH, &task.description) }
                { field(Text::CauseField, &["debrief", "cause"], PROSE_LENGTH, &task.debrief.cause) }
            </div>
        </>
    }
}

/// Says whether the recorded solution solves the challenge, and then offers to share it.
fn verdict(pane: &PaneProps) -> Html {
    let (state, task) = (&pane.state, &pane.state.task);
    let Some(error) = &task.error else {
        return html! {
            <div class="verified">
                <Verdict rejected=false tone={Tone::Success} summary={state.text(Text::Verified)} reason="" />
                { share_button(pane) }
            </div>
        };
    };
    // A solution that is yet to be recorded is no mistake.
    let rejected = task.checks.is_empty() || !task.solution.is_empty();
    html! { <Verdict {rejected} tone={Tone::Plain} summary={state.text(Text::NotVerified)} reason={error.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct FieldProps {
    label: &'static str,
    /// The keys that lead to this text in the challenge file.
    path: &'static [&'static str],
    /// The maximum length of the text, in characters.
    length: usize,
    /// The text as the engine last read it, or `None` if it could not read the file.
    text: Option<AttrValue>,
    /// Whether the file has been edited since the engine read it. Typing here would then overwrite
    /// the newer text.
    is_stale: bool,
    dispatch: Callback<Action>,
}

/// Each keystroke changes the file. The engine rereads the file when the author leaves the field.
#[component]
fn Field(props: &FieldProps) -> Html {
    let FieldProps {
        label,
        path,
        length,
        ref text,
        is_stale,
        ref dispatch,
    } = *props;
    let area = use_node_ref();
    use_effect_with((text.clone(), area.clone()), |(text, area)| {
        // The author may be back in the field by the time that the engine answers.
        let area = area.cast::<HtmlTextAreaElement>();
        let area = area.filter(|area| area.matches(":focus") == Ok(false));
        if let (Some(area), Some(text)) = (area, text) {
            area.set_value(text);
        }
    });
    let oninput = dispatch.reform(move |event: InputEvent| Action::Describe {
        path,
        text: event.target_unchecked_into::<HtmlTextAreaElement>().value(),
    });
    let onchange = dispatch.reform(|_| Action::Restart);
    html! { <label>{ label }<textarea ref={area} rows="1" maxlength={length.to_string()} disabled={is_stale} {oninput} {onchange} /></label> }
}
