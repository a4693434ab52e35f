//! The URLs of the site's pages, relative to its root.

use tsunagu_i18n::Lang;

/// The relative path from a lesson or a page of the reference to the root.
pub const TO_ROOT: &str = "../../";

/// The file of the diagnosis page, which serves both languages.
pub const DIAGNOSIS: &str = "why.html";

/// Returns the front page.
#[must_use]
pub fn front(lang: Lang) -> String {
    format!("{}/", lang.tag())
}

/// Returns the page of a lesson.
#[must_use]
pub fn lesson(slug: &str, lang: Lang) -> String {
    format!("{}/{slug}/", lang.tag())
}

/// Returns the tables of the simulators' rules.
#[must_use]
pub fn rules(lang: Lang) -> String {
    lesson("rules", lang)
}

/// Returns the playground. If the URL fragment is the permalink code of a storage figure, the
/// playground opens that figure's state.
#[must_use]
pub fn playground(lang: Lang) -> String {
    lesson("playground", lang)
}

/// Returns the diagnosis page. A permalink code as its fragment prefills the input.
#[must_use]
pub fn diagnosis(lang: Lang) -> String {
    format!("{DIAGNOSIS}?lang={}", lang.tag())
}

/// Returns a page of the error reference. `name` is the ID of a rule, or `index`.
#[must_use]
pub fn error(name: &str, lang: Lang) -> String {
    format!("errors/{}/{name}.html", lang.tag())
}
