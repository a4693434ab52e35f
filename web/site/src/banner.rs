//! The header of every page.

use crate::{SiteText, paths};
use tsunagu_i18n::Lang;
use tsunagu_ui::components::Brand;
use yew::prelude::*;

/// The script that applies and saves the language and the theme, and runs the theme button.
pub const PREFERENCES_SCRIPT: &str = include_str!("../preferences.js");

/// Renders the header. `root` is the relative path from the page to the root of the site, and
/// `language_control` is the element that switches to the other language.
pub fn banner(root: &str, language_control: Html, lang: Lang) -> Html {
    let link = |path: String, text: SiteText| html! { <a href={format!("{root}{path}")}>{ text.text(lang) }</a> };
    html! {
        <header class="banner">
            <a class="skip" href="#main">{ SiteText::Skip.text(lang) }</a>
            <Brand href={format!("{root}{}", paths::front(lang))} />
            { link(paths::front(lang) + "#lessons", SiteText::Lessons) }
            { link(paths::playground(lang), SiteText::Playground) }
            { link(paths::diagnosis(lang), SiteText::DiagnosisLink) }
            // The style sheet shows the label of the current theme.
            <button type="button" data-control="theme">
                <span class="auto">{ SiteText::ThemeAuto.text(lang) }</span>
                <span class="light">{ SiteText::ThemeLight.text(lang) }</span>
                <span class="dark">{ SiteText::ThemeDark.text(lang) }</span>
            </button>
            { language_control }
        </header>
    }
}

/// Renders the link to the same page in `lang`, for [`banner`].
pub fn language_link(href: String, lang: Lang) -> Html {
    html! {
        <a {href} data-control="lang" lang={lang.tag()} hreflang={lang.tag()}>
            { SiteText::Language.text(lang) }
        </a>
    }
}
