//! The URLs of the site's pages, relative to its root.

use tsunagu_i18n::Lang;

/// The relative path to the root of the site from a page that is two directories deep, such as a
/// lesson or a page of the error reference.
pub const TO_ROOT: &str = "../../";

/// The file of the diagnosis page, which serves both languages.
pub const DIAGNOSIS: &str = "why.html";

/// Returns the URL of the front page.
#[must_use]
pub fn front(lang: Lang) -> String {
    format!("{}/", lang.tag())
}

/// Returns the URL of the lesson with this slug.
#[must_use]
pub fn lesson(slug: &str, lang: Lang) -> String {
    format!("{}/{slug}/", lang.tag())
}

/// Returns the URL of the page that lists the simulators' rules.
#[must_use]
pub fn rules(lang: Lang) -> String {
    lesson("rules", lang)
}

/// Returns the URL of the playground. If the permalink code of a storage figure is appended as the
/// fragment, the playground opens that figure's state.
#[must_use]
pub fn playground(lang: Lang) -> String {
    lesson("playground", lang)
}

/// Returns the URL of the diagnosis page. A permalink code that is appended as the fragment
/// prefills the page's input.
#[must_use]
pub fn diagnosis(lang: Lang) -> String {
    format!("{DIAGNOSIS}?lang={}", lang.tag())
}

/// Returns the URL of a page of the error reference, which has one page for each rule of the
/// diagnosis. `name` is the ID of a rule, or `index`.
#[must_use]
pub fn error(name: &str, lang: Lang) -> String {
    format!("errors/{}/{name}.html", lang.tag())
}
