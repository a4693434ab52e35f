//! The chapter's demo as a plain Yew app. Run `trunk serve` in `web/example`.

use tsunagu_figures::CHAPTER;
use tsunagu_figures::figure::FigureView;
use tsunagu_figures::style::stylesheet;
use tsunagu_i18n::Lang;
use yew::prelude::*;

#[component]
fn App() -> Html {
    html! {
        <main>
            <style>{ stylesheet(&[CHAPTER]) }</style>
            // `Lang::Ja` shows the chapter's own words.
            <FigureView figures={CHAPTER.figures} slug="volumes" lang={Lang::En} />
        </main>
    }
}

fn main() {
    yew::Renderer::<App>::new().render();
}
