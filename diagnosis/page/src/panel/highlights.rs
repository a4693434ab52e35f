//! Highlights the input lines that are the evidence for a diagnosis. The highlights are an SVG
//! layer behind the text.

use tsunagu_why::LocalizedDiagnostic;
use web_sys::Element;
use yew::prelude::*;

/// The line height in pixels. Must match `why.css`.
pub(super) const LINE_HEIGHT: i32 = 20;
/// The padding above the first line, in pixels. Must match `why.css`.
pub(super) const PADDING: i32 = 12;

/// A range of lines that supports one cause.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Mark {
    /// The zero-based index of the cause.
    cause: usize,
    /// The first line, counted from 1.
    first: i32,
    /// The last line, inclusive.
    last: i32,
}

/// The highlighted ranges of a text.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Marks(Vec<Mark>);

impl Marks {
    pub(super) fn new(diagnostic: &LocalizedDiagnostic) -> Marks {
        let mut marks = Vec::new();
        for (cause, reason) in diagnostic.evidence().enumerate() {
            for &(first, last) in &reason.lines {
                marks.push(Mark {
                    cause,
                    first: first as i32,
                    last: last as i32,
                });
            }
        }
        Marks(marks)
    }

    /// Splits the ranges into those that start within the first `lines` lines and the rest. The
    /// rest are renumbered so that line `lines + 1` becomes line 1.
    pub(super) fn split(&self, lines: i32) -> (Marks, Marks) {
        let (before, mut after): (Vec<Mark>, Vec<Mark>) =
            self.0.iter().partition(|mark| mark.first <= lines);
        for mark in &mut after {
            mark.first -= lines;
            mark.last -= lines;
        }
        (Marks(before), Marks(after))
    }

    /// Returns the index of the last cause that a line supports.
    pub(super) fn cause_at(&self, line: i32) -> Option<usize> {
        self.0
            .iter()
            .rfind(|mark| (mark.first..=mark.last).contains(&line))
            .map(|mark| mark.cause)
    }

    /// Renders each range as a band, with the number of its cause in a circle on the first line.
    /// `highlighted` is the index of the cause to emphasize, and `scroll_top` is the scroll offset
    /// of the text in pixels.
    pub(super) fn render(&self, highlighted: Option<usize>, scroll_top: i32) -> Html {
        let band = |&Mark { cause, first, last }: &Mark| {
            let y = PADDING + (first - 1) * LINE_HEIGHT - scroll_top;
            html! {
                <g
                    class={classes!((highlighted == Some(cause)).then_some("highlighted"))}
                    data-line={first.to_string()}
                >
                    <rect
                        y={y.to_string()}
                        width="100%"
                        height={((last + 1 - first) * LINE_HEIGHT).to_string()}
                    />
                    <circle cx="16" cy={(y + 10).to_string()} r="9" />
                    <text x="16" y={(y + 14).to_string()}>{ cause + 1 }</text>
                </g>
            }
        };
        html! { <svg class="highlights" aria-hidden="true">{ for self.0.iter().map(band) }</svg> }
    }
}

/// Returns the scroll offset of an element and its `onscroll` handler. Highlighting a cause scrolls
/// its lines into view.
#[hook]
pub(super) fn use_scroll(
    viewport: NodeRef,
    marks: Marks,
    highlighted: Option<usize>,
) -> (i32, Callback<Event>) {
    let top = use_state_eq(|| 0);
    use_effect_with(highlighted, move |highlighted| {
        let cause_marks = || {
            marks
                .0
                .iter()
                .filter(|mark| Some(mark.cause) == *highlighted)
        };
        let Some((element, first_mark)) = viewport.cast::<Element>().zip(cause_marks().next())
        else {
            return;
        };
        let (top, height) = (element.scroll_top(), element.client_height());
        let is_visible = |mark: &Mark| {
            mark.last * LINE_HEIGHT + PADDING > top && (mark.first - 1) * LINE_HEIGHT < top + height
        };
        if !cause_marks().any(is_visible) {
            element.set_scroll_top((first_mark.first - 1) * LINE_HEIGHT - height / 3);
        }
    });
    let offset = *top;
    let onscroll = Callback::from(move |event: Event| {
        top.set(event.target_unchecked_into::<Element>().scroll_top());
    });
    (offset, onscroll)
}
