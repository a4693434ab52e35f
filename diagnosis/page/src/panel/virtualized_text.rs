//! A virtualized editor for long text.
//!
//! A browser lays out an entire text area on every keystroke. Long text is therefore split into a
//! stack of short text areas, and only those near the viewport are rendered.

use super::highlights::{LINE_HEIGHT, Marks, PADDING, use_scroll};
use super::input::{Chunk, Input, count_lines};
use crate::text as messages;
use js_sys::JsString;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Chunks are rendered if they are within this many pixels above or below the viewport's top edge.
const RENDER_MARGIN: i32 = 600;
/// A longer chunk is shown truncated and read-only. This happens only with very long lines.
const MAX_CHUNK_CHARS: u32 = 20_000;
/// The extra width of a chunk beyond its longest line, in characters.
const EXTRA_WIDTH: usize = 8;

/// Properties for [`VirtualizedText`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct VirtualizedTextProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The input whose chunks are shown.
    pub(super) input: Rc<Input>,
    /// The lines that support the diagnosis.
    pub(super) marks: Marks,
    /// The index of the highlighted cause.
    pub(super) highlighted: Option<usize>,
    /// Called with the line under the cursor or pointer.
    pub(super) on_line: Callback<i32>,
    /// Called with the index and new contents of an edited chunk.
    pub(super) onedit: Callback<(usize, Chunk)>,
}

/// An editor that scrolls and responds to typing equally fast at any length.
#[component]
pub(super) fn VirtualizedText(props: &VirtualizedTextProps) -> Html {
    let VirtualizedTextProps {
        lang,
        input,
        marks,
        highlighted,
        on_line,
        onedit,
    } = props;
    let viewport = use_node_ref();
    let (scroll_top, onscroll) = use_scroll(viewport.clone(), marks.clone(), *highlighted);
    let mut lines_above = 0;
    let mut visible = Vec::new();
    for (index, chunk) in input.chunks.iter().enumerate() {
        if lines_above * LINE_HEIGHT < scroll_top + RENDER_MARGIN
            && (lines_above + chunk.lines) * LINE_HEIGHT > scroll_top - RENDER_MARGIN
        {
            visible.push(html! {
                <ChunkField
                    key={index}
                    lang={*lang}
                    {index}
                    {lines_above}
                    chunk={chunk.clone()}
                    {on_line}
                    {onedit}
                />
            });
        }
        lines_above += chunk.lines;
    }
    html! {
        <div class="editor long">
            { marks.render(*highlighted, scroll_top) }
            <div class="viewport" ref={viewport} {onscroll}>
                <div style={format!("height: {}px", lines_above * LINE_HEIGHT + 2 * PADDING)}>
                    { for visible }
                </div>
            </div>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ChunkFieldProps {
    lang: Lang,
    index: usize,
    /// The number of lines above this chunk.
    lines_above: i32,
    chunk: Chunk,
    on_line: Callback<i32>,
    onedit: Callback<(usize, Chunk)>,
}

/// The text area for one chunk.
#[component]
fn ChunkField(props: &ChunkFieldProps) -> Html {
    let ChunkFieldProps {
        lang,
        index,
        lines_above,
        chunk,
        on_line,
        onedit,
    } = props.clone();
    let value = String::from(chunk.text.slice(0, MAX_CHUNK_CHARS));
    let width = value.lines().map(str::len).max().unwrap_or(0) + EXTRA_WIDTH;
    let area = |event: &Event| event.target_unchecked_into::<HtmlTextAreaElement>();
    let cursor_line = |area: &HtmlTextAreaElement| {
        let cursor = area.selection_start().ok().flatten().unwrap_or(0);
        count_lines(&JsString::from(area.value()).slice(0, cursor))
    };
    // On the first or last line of a chunk, the arrow keys move to the adjacent chunk. The browser
    // clamps the cursor position, so `MAX_CHUNK_CHARS` means the end of the text.
    let onkeydown = move |event: KeyboardEvent| {
        let area = area(&event);
        let (next, cursor) = match event.key().as_str() {
            "ArrowUp" if cursor_line(&area) == 1 => {
                (area.previous_element_sibling(), MAX_CHUNK_CHARS)
            }
            "ArrowDown" if cursor_line(&area) == chunk.lines => (area.next_element_sibling(), 0),
            _ => return,
        };
        if let Some(next) = next.map(JsCast::unchecked_into::<HtmlTextAreaElement>) {
            event.prevent_default();
            let _ = next
                .set_selection_range(cursor, cursor)
                .and_then(|()| next.focus());
        }
    };
    let style = format!(
        "top: {}px; height: {}px; width: {width}ch",
        PADDING + lines_above * LINE_HEIGHT,
        chunk.lines * LINE_HEIGHT
    );
    let oninput =
        onedit.reform(move |event: InputEvent| (index, Chunk::new(area(&event).value().into())));
    let onkeyup =
        on_line.reform(move |event: KeyboardEvent| lines_above + cursor_line(&area(&event)));
    let onmousemove =
        on_line.reform(move |event: MouseEvent| lines_above + event.offset_y() / LINE_HEIGHT + 1);
    html! {
        <textarea
            {style}
            aria-label={messages::from_line(lines_above + 1, lang)}
            wrap="off"
            spellcheck="false"
            readonly={chunk.text.length() > MAX_CHUNK_CHARS}
            {value}
            {onkeydown}
            {oninput}
            {onkeyup}
            {onmousemove}
        />
    }
}
