//! A browser lays out all of a text field at each key. So a long text is many short fields, one below the other,
//! of which only those near the window exist.

use super::highlights::{LINE, Marks, PADDING, use_scroll};
use super::input::{Chunk, Input, lines};
use js_sys::JsString;
use std::rc::Rc;
use tsunagu_words::{Lang, why as words};
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// How far from the window's top chunks exist, in pixels.
const NEAR: i32 = 600;
/// Of a longer chunk, which is one endless line, only the beginning is shown, and cannot be changed.
const SHOWN: u32 = 20_000;

/// What a [`LongText`] is given.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct LongTextProps {
    /// The language.
    pub(super) lang: Lang,
    /// Whose chunks are shown.
    pub(super) input: Rc<Input>,
    /// The lines on which an answer rests.
    pub(super) marks: Marks,
    /// The cause that is pointed at.
    pub(super) pointed: Option<usize>,
    /// Hears at which line the cursor or the pointer is.
    pub(super) online: Callback<i32>,
    /// Hears which chunk was changed, and to what.
    pub(super) onedit: Callback<(usize, Chunk)>,
}

/// Scrolls and takes keys as quickly at any length.
#[component]
pub(super) fn LongText(
    LongTextProps { lang, input, marks, pointed, online, onedit }: &LongTextProps,
) -> Html {
    let node = use_node_ref();
    let (top, onscroll) = use_scroll(node.clone(), marks.clone(), *pointed);
    let (mut before, mut near) = (0, Vec::new());
    for (at, chunk) in input.chunks.iter().enumerate() {
        if before * LINE < top + NEAR && (before + chunk.lines) * LINE > top - NEAR {
            near.push(html! { <ChunkField key={at} lang={*lang} {at} {before} chunk={chunk.clone()} {online} {onedit} /> });
        }
        before += chunk.lines;
    }
    html! {
        <div class="sheet long">
            { marks.draw(*pointed, top) }
            <div class="window" ref={node} {onscroll}>
                <div style={format!("height: {}px", before * LINE + 2 * PADDING)}>{ for near }</div>
            </div>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ChunkFieldProps {
    lang: Lang,
    at: usize,
    /// How many lines stand above it.
    before: i32,
    chunk: Chunk,
    online: Callback<i32>,
    onedit: Callback<(usize, Chunk)>,
}

#[component]
fn ChunkField(props: &ChunkFieldProps) -> Html {
    let ChunkFieldProps { lang, at, before, chunk, online, onedit } = props.clone();
    let value = String::from(chunk.text.slice(0, SHOWN));
    let width = value.lines().map(str::len).max().unwrap_or(0) + 8;
    let area = |event: &Event| event.target_unchecked_into::<HtmlTextAreaElement>();
    let line = |area: &HtmlTextAreaElement| {
        lines(&JsString::from(area.value()).slice(0, area.selection_start().ok().flatten().unwrap_or(0)))
    };
    // The arrow keys go on into the next.
    let onkeydown = move |event: KeyboardEvent| {
        let area = area(&event);
        let (next, cursor) = match event.key().as_str() {
            "ArrowUp" if line(&area) == 1 => (area.previous_element_sibling(), SHOWN),
            "ArrowDown" if line(&area) == chunk.lines => (area.next_element_sibling(), 0),
            _ => return,
        };
        if let Some(next) = next.map(JsCast::unchecked_into::<HtmlTextAreaElement>) {
            event.prevent_default();
            let _ = next.set_selection_range(cursor, cursor).and_then(|()| next.focus());
        }
    };
    html! {
        <textarea
            style={format!("top: {}px; height: {}px; width: {width}ch", PADDING + before * LINE, chunk.lines * LINE)}
            aria-label={words::from_line(before + 1, lang)}
            wrap="off"
            spellcheck="false"
            readonly={chunk.text.length() > SHOWN}
            {value}
            {onkeydown}
            oninput={onedit.reform(move |event: InputEvent| (at, Chunk::new(area(&event).value().into())))}
            onkeyup={online.reform(move |event: KeyboardEvent| before + line(&area(&event)))}
            onmousemove={online.reform(move |event: MouseEvent| before + event.offset_y() / LINE + 1)}
        />
    }
}
