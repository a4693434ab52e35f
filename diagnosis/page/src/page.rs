//! The diagnosis page. If the URL fragment is the permalink code of a figure, the input is
//! prefilled with the terminal output for that state.

#[cfg(not(target_arch = "wasm32"))]
mod prerender;

#[cfg(not(target_arch = "wasm32"))]
pub use prerender::prerender;

use crate::panel::DiagnosisPanel;
use crate::text::PageText;
use gloo::events::EventListener;
use gloo::utils::{document, document_element, window};
use tsunagu_figures::terminal;
use tsunagu_i18n::Lang;
use tsunagu_site::banner::banner;
use tsunagu_site::{SiteText, paths};
use tsunagu_ui::{ARROW, fragment};
use yew::Renderer;
use yew::prelude::*;

/// Replaces the prerendered loading message with the page.
///
/// # Panics
/// If the document has no element with the ID `tsunagu`.
pub fn start() {
    let mount_point = document()
        .get_element_by_id("tsunagu")
        .expect("the page should contain #tsunagu");
    mount_point.set_inner_html("");
    Renderer::<Page>::with_root(mount_point).render();
}

/// Renders the header, followed by `content`. The language switch is a button instead of a link, so
/// that the input is kept.
fn layout(content: Html, onlang: &Callback<Lang>, lang: Lang) -> Html {
    let other = lang.other();
    let switch = html! {
        <button type="button" data-control="lang" lang={other.tag()} onclick={onlang.reform(move |_| other)}>
            { SiteText::Language.text(other) }
        </button>
    };
    html! { <div class="page wide">{ banner("./", switch, lang) }<main id="main">{ content }</main></div> }
}

#[component]
fn Page() -> Html {
    // `preferences.js` sets the attribute before the first paint.
    let lang_state =
        use_state(|| Lang::from_tag(&document_element().get_attribute("lang").unwrap_or_default()));
    let lang = *lang_state;
    let title = SiteText::DiagnosisTitle.text(lang);
    use_effect_with(lang, move |lang| {
        // This fails only for an invalid attribute name.
        let _ = document_element().set_attribute("lang", lang.tag());
        document().set_title(&format!("{title} — Tsunagu"));
    });
    let code = use_state_eq(fragment);
    use_effect_with(code.setter(), |code| {
        let code = code.clone();
        let listener = EventListener::new(&window(), "hashchange", move |_| code.set(fragment()));
        move || drop(listener)
    });
    let observed = use_memo((*code).clone(), |code| match code.as_str() {
        "" => Ok(None),
        code => terminal::observe(code).map(|found| found.map(|it| (it.dump(), it.caveat))),
    });
    let (dump, caveat) = (*observed).clone().ok().flatten().unwrap_or_default();
    let text = dump.unwrap_or_default();
    let focus = text.is_empty();

    let content = html! {
        <>
            <h1 class="visually-hidden">{ title }</h1>
            if let Some(caveat) = caveat {
                <p class="notice">{ caveat.text(lang) }</p>
            }
            if observed.is_err() {
                <p class="notice" role="alert">{ PageText::InvalidLink.text(lang) }</p>
            }
            <DiagnosisPanel key={code.as_str()} {lang} {focus} {text} />
            <a class="next-lesson" href={paths::error("index", lang)} target="_blank">
                <strong>{ SiteText::ReferenceTitle.text(lang) }{ ARROW }</strong>
            </a>
        </>
    };
    layout(
        content,
        &Callback::from(move |lang| lang_state.set(lang)),
        lang,
    )
}
