//! The editor for the session's files.

use crate::text::Text;
use crate::{ByAddress, quote};
use tsunagu_i18n::Lang;
use tsunagu_playground::{Input, Session};
use tsunagu_ui::components::Button;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct EditorProps {
    pub(crate) lang: Lang,
    pub(crate) session: ByAddress<Session>,
    pub(crate) oninput: Callback<Input>,
}

/// A tab for each file, and a text area. A file is saved when the text area loses the focus.
#[component]
pub(crate) fn Editor(
    EditorProps {
        lang,
        session,
        oninput,
    }: &EditorProps,
) -> Html {
    let (chosen, draft) = (use_state(String::new), use_state(|| None::<String>));
    let terminal = session.0.terminal();
    let (files, edited) = (terminal.files(), terminal.edited_file());
    let file = files
        .iter()
        .find(|(name, _)| name == edited.unwrap_or(&chosen))
        .or(files.first());
    let (name, saved) = file.map_or(("app.yaml".to_owned(), String::new()), |(name, data)| {
        (name.clone(), data.text().unwrap_or_default())
    });
    let text = (*draft).clone().unwrap_or(saved);

    let onedit = {
        let draft = draft.setter();
        move |event: InputEvent| {
            draft.set(Some(
                event.target_unchecked_into::<HtmlTextAreaElement>().value(),
            ))
        }
    };
    let save = {
        let (name, oninput) = (name.clone(), oninput.clone());
        move || {
            if let Some(text) = (*draft).clone() {
                oninput.emit(Input::Save(name.clone(), text));
                draft.set(None);
            }
        }
    };
    // Safari on a phone does not move the focus to a button.
    let onapply = oninput.reform({
        // `kubectl edit` goes on with any line.
        let input = edited.map_or_else(
            || Input::Click(format!("kubectl apply -f {}", quote(&name))),
            |_| Input::Run(String::new()),
        );
        let save = save.clone();
        move |()| {
            save();
            input.clone()
        }
    });
    let tab = |(file, _): &(String, _)| {
        let (save, chosen, choice) = (save.clone(), chosen.setter(), file.clone());
        let onclick = move |()| {
            save();
            chosen.set(choice.clone());
        };
        html! { <Button action="open-file" pressed={*file == name} {onclick}>{ file }</Button> }
    };
    let tabs: Html = files
        .iter()
        .filter(|(file, _)| edited.is_none_or(|it| it == file))
        .map(tab)
        .collect();
    let numbers: String = (1..=text.split('\n').count())
        .map(|it| format!("{it}\n"))
        .collect();
    html! {
        <div class="file-editor">
            <div class="tabs">
                { tabs }
                <Button action="apply" onclick={onapply}>{ Text::Apply.text(*lang) }</Button>
            </div>
            <div class="sheet">
                <pre aria-hidden="true">{ numbers }</pre>
                <textarea
                    aria-label={format!("{} {name}", Text::File.text(*lang))}
                    wrap="off" spellcheck="false" autocapitalize="off" autocorrect="off"
                    readonly={session.0.is_full()}
                    value={text}
                    oninput={onedit}
                    onblur={move |_| save()}
                />
            </div>
        </div>
    }
}
