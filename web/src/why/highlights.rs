//! Highlights the lines that support a diagnosis, behind the text.

use tsunagu_diagnose::LocalizedDiagnostic;
use web_sys::Element;
use yew::prelude::*;

/// The line height in pixels. Must match `why.css`.
pub(super) const LINE_HEIGHT: i32 = 20;
/// The padding above the first line, in pixels. Must match `why.css`.
pub(super) const PADDING: i32 = 12;

/// The highlighted ranges: a zero-based cause index, and one-based first and last lines.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Marks(Vec<(usize, i32, i32)>);

impl Marks {
    pub(super) fn new(diagnostic: &LocalizedDiagnostic) -> Marks {
        let all = diagnostic
            .because
            .iter()
            .enumerate()
            .flat_map(|(cause, reason)| {
                reason
                    .lines
                    .iter()
                    .map(move |&(first, last)| (cause, first as i32, last as i32))
            });
        Marks(all.collect())
    }

    /// Splits the ranges into those within the first `lines` lines and the rest, which are
    /// renumbered from 1.
    pub(super) fn split(&self, lines: i32) -> (Marks, Marks) {
        let (before, after): (Vec<_>, Vec<_>) = self.0.iter().partition(|mark| mark.1 <= lines);
        let after = after
            .into_iter()
            .map(|(cause, first, last)| (cause, first - lines, last - lines));
        (Marks(before), Marks(after.collect()))
    }

    pub(super) fn cause_at(&self, line: i32) -> Option<usize> {
        self.0
            .iter()
            .rfind(|(_, first, last)| (first..=last).contains(&&line))
            .map(|mark| mark.0)
    }

    /// Renders the highlights for text that is scrolled by `scroll_top` pixels.
    pub(super) fn render(&self, highlighted: Option<usize>, scroll_top: i32) -> Html {
        let band = |&(cause, first, last): &(usize, i32, i32)| {
            let y = PADDING + (first - 1) * LINE_HEIGHT - scroll_top;
            html! {
                <g class={classes!((highlighted == Some(cause)).then_some("pointed"))} data-line={first.to_string()}>
                    <rect y={y.to_string()} width="100%" height={((last + 1 - first) * LINE_HEIGHT).to_string()} />
                    <circle cx="16" cy={(y + 10).to_string()} r="9" />
                    <text x="16" y={(y + 14).to_string()}>{ cause + 1 }</text>
                </g>
            }
        };
        html! { <svg class="marks" aria-hidden="true">{ for self.0.iter().map(band) }</svg> }
    }
}

/// Returns the scroll offset of an element and its `onscroll` handler. Highlighting a cause scrolls
/// its lines into view.
#[hook]
pub(super) fn use_scroll(
    node: NodeRef,
    marks: Marks,
    highlighted: Option<usize>,
) -> (i32, Callback<Event>) {
    let top = use_state_eq(|| 0);
    use_effect_with(highlighted, move |highlighted| {
        let cause_marks = || marks.0.iter().filter(|mark| Some(mark.0) == *highlighted);
        let Some((element, (_, line, _))) = node.cast::<Element>().zip(cause_marks().next()) else {
            return;
        };
        let (top, height) = (element.scroll_top(), element.client_height());
        if !cause_marks().any(|(_, first, last)| {
            last * LINE_HEIGHT + PADDING > top && (first - 1) * LINE_HEIGHT < top + height
        }) {
            element.set_scroll_top((line - 1) * LINE_HEIGHT - height / 3);
        }
    });
    (
        *top,
        Callback::from(move |event: Event| {
            top.set(event.target_unchecked_into::<Element>().scroll_top())
        }),
    )
}
