//! Helpers that render components to the HTML a browser would receive.

use std::sync::LazyLock;
use tsunagu_figures::figure::{Figure, FigureView};
use tsunagu_figures::prerender::render;
use tsunagu_i18n::Lang;
use tsunagu_site::lessons::figures;
use yew::html;

static FIGURES: LazyLock<Vec<Figure>> = LazyLock::new(|| figures().copied().collect());

/// Renders a figure from a permalink, or from its initial state if `state` is empty.
pub(crate) fn figure_html(slug: &str, state: &str, lang: Lang) -> String {
    let (slug, state) = (slug.to_owned(), state.to_owned());
    let html = render(html! { <FigureView figures={FIGURES.as_slice()} {slug} {state} {lang} /> });
    searchable(&html)
}

/// Removes the spans that prevent line breaks, so that a sentence can be searched for.
pub(crate) fn searchable(html: &str) -> String {
    let mut pieces = html.split(r#"<span class="unbroken">"#);
    let start = pieces.next().unwrap_or_default().to_owned();
    pieces.fold(start, |html, piece| {
        html + &piece.replacen("</span>", "", 1)
    })
}

/// Renders a figure in its initial state, as with the attribute `controls="chapter"`.
pub(crate) fn figure_html_with_chapter_controls(slug: &'static str, lang: Lang) -> String {
    render(html! { <FigureView figures={FIGURES.as_slice()} {slug} {lang} full=false /> })
}

/// Counts the elements whose `attribute` is exactly `value`.
pub(crate) fn count(html: &str, attribute: &str, value: &str) -> usize {
    html.matches(&format!(" {attribute}=\"{value}\"")).count()
}

/// Returns the pieces of `text` between `start` and the next `end`.
pub(crate) fn between<'a>(text: &'a str, start: &str, end: &str) -> Vec<&'a str> {
    let pieces = text.split(start).skip(1);
    pieces.filter_map(|rest| rest.split(end).next()).collect()
}
