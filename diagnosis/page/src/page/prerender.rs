//! The HTML that is shown until the module has loaded.

use super::layout;
use tsunagu_figures::BUNDLES;
use tsunagu_figures::style::stylesheet;
use tsunagu_i18n::Lang;
use tsunagu_site::SiteText;
use tsunagu_site::page::{Site, script_notices};
use tsunagu_ui::Label;
use tsunagu_ui::style::PAGE_STYLE;
use yew::prelude::*;

/// Returns the HTML of the page, with a loading message in each language. The input is not
/// prerendered, because text typed into it would be lost.
#[must_use]
pub fn prerender(site: Site) -> String {
    let description = Lang::ALL
        .map(|lang| SiteText::DiagnosisLead.text(lang))
        .join(" ");
    let style = site.style_and_preferences(&(stylesheet(&BUNDLES) + PAGE_STYLE + crate::STYLE));
    let script = site.script("const start = load;", "./", "why-page");
    let head = format!(
        "<title>Tsunagu</title><meta name=\"description\" content=\"{description}\">{style}{script}"
    );
    let loading = |lang: Lang| {
        html! {
            <div lang={lang.tag()}>
                { layout(Html::default(), &Callback::noop(), lang) }
                { script_notices(lang) }
                <p class="page loading">{ Label::Loading.text(lang) }</p>
            </div>
        }
    };
    let body = html! { <div id="tsunagu" translate="no">{ for Lang::ALL.map(loading) }</div> };
    site.fill(r#"lang="ja" data-any-lang"#, &head, body)
}
