//! Helpers that render components to the HTML a browser would receive.

use std::pin::pin;
use std::sync::LazyLock;
use std::task::{Context, Poll, Waker};
use tsunagu_figures::figure::{Figure, FigureView, FigureViewProps};
use tsunagu_i18n::Lang;
use tsunagu_site::lessons::figures;
use yew::{BaseComponent, Callback, LocalServerRenderer};

static FIGURES: LazyLock<Vec<Figure>> = LazyLock::new(|| figures().copied().collect());

/// Renders a component. Server-side rendering has no I/O to wait for here, so polling in a loop is
/// enough.
pub(crate) fn html<C: BaseComponent>(props: C::Properties) -> String
where
    C::Properties: Clone,
{
    let mut future = pin!(
        LocalServerRenderer::<C>::with_props(props)
            .hydratable(false)
            .render()
    );
    let mut context = Context::from_waker(Waker::noop());
    for _ in 0..1000 {
        if let Poll::Ready(html) = future.as_mut().poll(&mut context) {
            return html;
        }
    }
    panic!("the page was not rendered within 1000 polls");
}

/// Renders a figure from a permalink, or from its initial state if `state` is empty.
pub(crate) fn figure_html(slug: &str, state: &str, lang: Lang) -> String {
    html::<FigureView>(figure_props(slug, state, lang))
}

/// Renders a figure in its initial state, as with the attribute `controls="chapter"`.
pub(crate) fn figure_html_with_chapter_controls(slug: &str, lang: Lang) -> String {
    html::<FigureView>(FigureViewProps {
        full: false,
        ..figure_props(slug, "", lang)
    })
}

fn figure_props(slug: &str, state: &str, lang: Lang) -> FigureViewProps {
    FigureViewProps {
        figures: &FIGURES,
        slug: slug.to_owned().into(),
        state: state.to_owned().into(),
        lang,
        full: true,
        on_event: Callback::noop(),
    }
}

/// Counts the elements whose `attribute` is exactly `value`.
pub(crate) fn count(html: &str, attribute: &str, value: &str) -> usize {
    html.matches(&format!(" {attribute}=\"{value}\"")).count()
}
