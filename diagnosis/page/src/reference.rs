//! The error reference: a static page for each rule of the catalog, and an index, in each language.
//!
//! The pages are rendered at build time and load no WebAssembly. They are all in `errors/LANG/`,
//! and their links are relative, so that the site works under any path.

mod index;
mod rule;

use tsunagu_catalog::text::Label;
use tsunagu_catalog::{Rule, catalog};
use tsunagu_figures::prerender::render;
use tsunagu_i18n::Lang;
use tsunagu_site::banner::{PREFERENCES_SCRIPT, banner, language_link};
use tsunagu_site::paths::{self, TO_ROOT};
use tsunagu_ui::style::{BASE_STYLE, PAGE_STYLE};
use yew::prelude::*;

const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; \
    img-src data:; form-action 'none'; base-uri 'none'";

/// The same icon as in `index.html`.
const ICON: &str = "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' \
    viewBox='0 0 32 32'%3E%3Cpath d='M8 8v16M24 8v16M8 16h16' fill='none' \
    stroke='%233a5fcd' stroke-width='4' stroke-linecap='round'/%3E%3C/svg%3E";

/// Returns the contents of every page of the reference, after its path from the root of the site.
/// The pages load their [`assets`] from the directory `assets` in that root.
pub fn files(assets: &str) -> impl Iterator<Item = (String, String)> {
    let assets = site_url(assets);
    pages().map(move |page| {
        let html = render(view(page, &assets));
        (page.path(), format!("<!doctype html>{html}"))
    })
}

/// Returns the name and the contents of each file that the pages share.
pub fn assets(compile_style: fn(&str) -> String) -> [(&'static str, String); 3] {
    let style = include_str!("reference/reference.css");
    [
        (
            "reference.css",
            compile_style(&[BASE_STYLE, PAGE_STYLE, crate::STYLE, style].concat()),
        ),
        (
            "reference.js",
            include_str!("reference/reference.js").into(),
        ),
        ("preferences.js", PREFERENCES_SCRIPT.into()),
    ]
}

/// Returns every page of the reference.
fn pages() -> impl Iterator<Item = ReferencePage> {
    Lang::ALL.into_iter().flat_map(|lang| {
        let rules = catalog().pages().map(Some);
        rules
            .chain([None])
            .map(move |rule| ReferencePage { lang, rule })
    })
}

/// A page of the reference.
#[derive(Clone, Copy)]
struct ReferencePage {
    /// The display language.
    lang: Lang,
    /// The rule to show, or `None` for the index.
    rule: Option<&'static Rule>,
}

impl ReferencePage {
    /// Returns the path of the file, relative to the root of the site.
    fn path(&self) -> String {
        let name = self.rule.map_or("index", |rule| &rule.id);
        paths::error(name, self.lang)
    }

    /// Returns the URL of this page in `lang`.
    fn url_in(self, lang: Lang) -> String {
        site_url(&ReferencePage { lang, ..self }.path())
    }
}

/// Renders a whole page, without the doctype. `assets` is the URL of the shared files' directory.
fn view(page: ReferencePage, assets: &str) -> Html {
    let lang = page.lang;
    let (title, description, content) = match page.rule {
        Some(rule) => (
            rule.title.as_str(),
            rule.summary.get(lang),
            rule::view(rule, lang),
        ),
        None => (
            Label::Title.text(lang),
            Label::Lead.text(lang),
            index::view(lang),
        ),
    };
    html! {
        <html lang={lang.tag()}>
            <head>
                <meta charset="utf-8" />
                <meta http-equiv="Content-Security-Policy" content={CONTENT_SECURITY_POLICY} />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <meta name="color-scheme" content="light dark" />
                <meta name="description" content={description} />
                <title>{ format!("{title} — Tsunagu") }</title>
                <link rel="icon" href={ICON} />
                <link rel="stylesheet" href={format!("{assets}/reference.css")} />
                <script src={format!("{assets}/preferences.js")} />
                <script src={format!("{assets}/reference.js")} />
            </head>
            <body data-copied={tsunagu_ui::Label::Copied.text(lang)}>
                <div class="page">
                    { banner(TO_ROOT, language_link(page.url_in(lang.other()), lang.other()), lang) }
                    <main id="main">{ content }</main>
                </div>
            </body>
        </html>
    }
}

/// Converts a URL that is relative to the root of the site into one for a page of the reference.
fn site_url(url: &str) -> String {
    format!("{TO_ROOT}{url}")
}

/// Renders a link to the diagnosis page.
fn diagnosis_link(lang: Lang) -> Html {
    html! { <a href={site_url(&paths::diagnosis(lang))}>{ Label::Diagnose.text(lang) }</a> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use tsunagu_why::LocalizedFix;

    #[test]
    fn every_lesson_of_a_rule_exists() {
        for rule in catalog().rules() {
            let lesson = rule::lesson(rule).map(|lesson| lesson.slug);
            assert_eq!(lesson, rule.lesson.as_deref(), "{}", rule.id);
        }
    }

    #[test]
    fn every_page_has_its_own_path() {
        let paths: BTreeSet<String> = pages().map(|page| page.path()).collect();
        assert_eq!(paths.len(), pages().count());
    }

    #[test]
    fn every_rule_page_shows_its_causes_and_risks_and_links_to_its_lesson() {
        for page in pages() {
            let Some(rule) = page.rule else { continue };
            let html = render(view(page, "assets"));
            let rules = Vec::from_iter(catalog().causes(rule).chain([rule]));
            let fixes = rules
                .iter()
                .flat_map(|it| LocalizedFix::of_rule(it, page.lang));
            let fixes = Vec::from_iter(fixes);
            let risks = fixes.iter().map(|fix| fix.risks().count());
            let shown = html.matches(r#"class="risk""#).count();
            assert_eq!(shown, risks.sum::<usize>(), "{}", rule.id);
            assert!(shown >= rules.iter().flat_map(|rule| &rule.risk).count());
            assert_eq!(html.matches(r#"class="fix""#).count(), fixes.len());
            if let Some(lesson) = &rule.lesson {
                let url = site_url(&paths::lesson(lesson, page.lang));
                assert!(html.contains(&url), "{}", rule.id);
            }
        }
    }
}
