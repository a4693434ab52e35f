use super::input::{Editor, Input, MOST, Transfer, lines};
use super::judge::Judged;
use crate::parts::{Icon, Shape};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use std::rc::Rc;
use tsunagu_words::Lang;
use tsunagu_words::why::{self as words, Label};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, ClipboardEvent, Element};
use yew::platform::spawn_local;
use yew::prelude::*;

/// Lines of the field on which a cause rests.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Mark {
    /// The cause, counted from 0.
    cause: usize,
    /// The first and the last line, counted from 1.
    lines: (i32, i32),
}

/// The lines of every cause.
pub(super) fn marks(judged: &Judged) -> Vec<Mark> {
    let own = |line: u32| line as i32 - judged.attached as i32;
    let causes = judged.answer().into_iter().flat_map(|answer| &answer.because).enumerate();
    let all = causes.flat_map(|(cause, because)| {
        because.lines.iter().map(move |&(first, last)| Mark { cause, lines: (own(first), own(last)) })
    });
    all.filter(|mark| mark.lines.0 > 0).collect()
}

/// How high a line is, and the room above the first, in pixels; `why.css` says both to the text.
const LINE: i32 = 20;
const PADDING: i32 = 12;

/// What a [`Field`] is given.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct FieldProps {
    /// The language.
    pub(super) lang: Lang,
    /// Whether it takes the focus when it appears.
    pub(super) focus: bool,
    /// A text that takes the place of what stands in it; empty: none does.
    pub(super) text: AttrValue,
    /// What it last told.
    pub(super) input: Option<Rc<Input>>,
    /// The lines on which an answer rests.
    pub(super) marks: Vec<Mark>,
    /// The cause that is pointed at.
    pub(super) pointed: Option<usize>,
    /// Hears at whose lines the cursor or the pointer is.
    pub(super) onpoint: Callback<Option<usize>>,
    /// Hears the input after each change; `None`: it is empty.
    pub(super) oninput: Callback<Option<Rc<Input>>>,
}

/// Where a text is pasted, typed or dropped. The lines that matter are marked behind it.
#[component]
pub(super) fn Field(props: &FieldProps) -> Html {
    let FieldProps { lang, focus, text, input, marks, pointed, onpoint, oninput } = props.clone();
    let editor = Editor { area: use_node_ref(), attached: use_mut_ref(Vec::new), oninput };
    let top = use_state_eq(|| 0);
    use_effect_with(editor.clone(), move |editor| {
        editor.restore();
        if let Some(area) = editor.area().filter(|_| focus) {
            let _ = area.focus();
        }
        // Anywhere on the page: after copying a command the focus is on its button.
        let listen = |name, act: fn(&Editor, &Event)| {
            let (editor, options) = (editor.clone(), EventListenerOptions::enable_prevent_default());
            EventListener::new_with_options(&document(), name, options, move |event| act(&editor, event))
        };
        let listeners = [
            listen("paste", pasted),
            listen("drop", dropped),
            listen("dragover", |_, event| event.prevent_default()),
        ];
        move || drop(listeners)
    });
    use_effect_with((editor.clone(), text), |(editor, text)| {
        if !text.is_empty() {
            editor.replace(Vec::new(), &text.as_str().into());
        }
    });
    // The lines of the cause that is pointed at come into sight.
    use_effect_with(pointed, {
        let (editor, marks) = (editor.clone(), marks.clone());
        move |pointed| {
            let own = || marks.iter().filter(|mark| Some(mark.cause) == *pointed);
            let Some((area, first)) = editor.area().zip(own().next()) else { return };
            let (top, height) = (area.scroll_top(), area.client_height());
            if !own()
                .any(|mark| mark.lines.1 * LINE + PADDING > top && (mark.lines.0 - 1) * LINE < top + height)
            {
                area.set_scroll_top((first.lines.0 - 1) * LINE - height / 3);
            }
        }
    });
    let online = onpoint.reform({
        let marks = marks.clone();
        move |line: i32| {
            marks.iter().rfind(|mark| (mark.lines.0..=mark.lines.1).contains(&line)).map(|mark| mark.cause)
        }
    });
    let onkeyup = online.reform({
        let editor = editor.clone();
        move |_: KeyboardEvent| lines(&editor.typed().slice(0, editor.cursor())) as i32
    });
    let scrolled = *top;
    let onmousemove =
        online.reform(move |event: MouseEvent| (event.offset_y() + scrolled - PADDING).div_euclid(LINE) + 1);
    let onscroll = move |event: Event| top.set(event.target_unchecked_into::<Element>().scroll_top());
    let edit = Callback::from({
        let editor = editor.clone();
        move |remove: Option<usize>| {
            match remove {
                Some(at) => drop(editor.attached.borrow_mut().remove(at)),
                None => editor.replace(Vec::new(), &"".into()),
            }
            editor.changed();
            let _ = editor.area().map(|area| area.focus());
        }
    });
    let attachment = |(at, blob): (usize, &Blob)| {
        html! {
            <p class="attached">
                { words::attached(blob.size(), lang) }
                <button type="button" aria-label={Label::Remove.text(lang)} onclick={edit.reform(move |_| Some(at))}><Icon shape={Shape::Cross} /></button>
            </p>
        }
    };
    let band = |mark: &Mark| {
        let (first, last) = mark.lines;
        let y = PADDING + (first - 1) * LINE - scrolled;
        html! {
            <g class={classes!((pointed == Some(mark.cause)).then_some("pointed"))} data-line={first.to_string()}>
                <rect y={y.to_string()} width="100%" height={((last + 1 - first) * LINE).to_string()} />
                <circle cx="16" cy={(y + 10).to_string()} r="9" />
                <text x="16" y={(y + 14).to_string()}>{ mark.cause + 1 }</text>
            </g>
        }
    };
    let area = editor.area.clone();
    html! {
        <>
            <div class="over">
                <label for="why-field">{ Label::Field.text(lang) }</label>
                if input.is_some() {
                    <button type="button" data-action="clear" onclick={edit.reform(|_| None)}>{ Label::Clear.text(lang) }</button>
                }
            </div>
            <div>{ for input.iter().flat_map(|input| &input.attached).enumerate().map(attachment) }</div>
            <div class="sheet">
                // Behind the letters, and moved with them.
                <svg class="marks" aria-hidden="true">{ for marks.iter().map(band) }</svg>
                <textarea
                    ref={area}
                    id="why-field"
                    wrap="off"
                    spellcheck="false"
                    autocomplete="off"
                    autocapitalize="off"
                    placeholder={Label::Hint.text(lang)}
                    oninput={move |_| editor.changed()}
                    {onscroll}
                    {onkeyup}
                    {onmousemove}
                />
            </div>
            <p class="private">{ Label::Private.text(lang) }</p>
        </>
    }
}

/// What fits is left to the browser, whose undo then knows of it.
fn pasted(editor: &Editor, event: &Event) {
    let Some((area, data)) = editor.area().zip(event.unchecked_ref::<ClipboardEvent>().clipboard_data())
    else {
        return;
    };
    let text = data.unchecked_ref::<Transfer>().get_data("text/plain");
    let inside = event.target().as_ref() == Some(area.as_ref());
    if !inside || !editor.fits(&text) {
        event.prevent_default();
        if inside {
            let _ = area.set_range_text("");
        }
        editor.append(&text);
        let _ = area.focus();
    } else if editor.cursor() == editor.typed().length() && text.includes(" ", 0) {
        editor.end_line();
    }
}

fn dropped(editor: &Editor, event: &Event) {
    let list = event.unchecked_ref::<DragEvent>().data_transfer().and_then(|data| data.files());
    let files: Vec<_> = (0..).map_while(|at| list.as_ref()?.get(at)).collect();
    if !files.is_empty() {
        event.prevent_default();
    }
    let editor = editor.clone();
    spawn_local(async move {
        for file in files {
            let short = (file.size() <= MOST.0.into()).then(|| JsFuture::from(file.text()));
            if let Some(text) = short
                && let Ok(text) = text.await
            {
                editor.append(text.unchecked_ref());
            } else {
                // The worker says so if it cannot be read.
                editor.attach(file.into());
            }
        }
    });
}
