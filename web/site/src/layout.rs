//! What the lessons and the diagnosis page share: the header, the language and the theme.

use crate::SiteText;
use gloo::utils::{document, document_element, head, window};
use tsunagu_i18n::Lang;
use tsunagu_ui::components::Brand;
use tsunagu_ui::replace_url;
use web_sys::Url;
use yew::Renderer;
use yew::prelude::*;

/// A color theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Follows the system setting.
    #[default]
    Auto,
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
}

impl Theme {
    /// Parses the value of `data-theme`. An unknown name gives [`Theme::Auto`].
    fn from_name(name: &str) -> Theme {
        [Theme::Light, Theme::Dark]
            .into_iter()
            .find(|theme| theme.as_str() == name)
            .unwrap_or_default()
    }

    const fn as_str(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    /// Returns the label of the theme button.
    #[must_use]
    pub const fn label(self) -> SiteText {
        match self {
            Theme::Auto => SiteText::ThemeAuto,
            Theme::Light => SiteText::ThemeLight,
            Theme::Dark => SiteText::ThemeDark,
        }
    }

    /// Returns the theme that the theme button switches to.
    const fn next(self) -> Theme {
        match self {
            Theme::Auto => Theme::Light,
            Theme::Light => Theme::Dark,
            Theme::Dark => Theme::Auto,
        }
    }
}

/// Returns the URL of a route of the lessons, relative to the root of the site. `fragment` is the
/// slug of a lesson, a permalink code, or an empty string for the front page.
#[must_use]
pub fn lessons_url(fragment: &str, lang: Lang) -> String {
    page_url("./", fragment, lang)
}

/// Returns the URL of the diagnosis page, relative to the root of the site. `code` is the permalink
/// code of the state whose terminal output prefills the input, or an empty string.
#[must_use]
pub fn diagnosis_url(code: &str, lang: Lang) -> String {
    page_url("why.html", code, lang)
}

fn page_url(path: &str, fragment: &str, lang: Lang) -> String {
    let separator = if fragment.is_empty() { "" } else { "#" };
    format!("{path}?lang={}{separator}{fragment}", lang.tag())
}

/// Returns the path of a page of the error reference, relative to the root of the site. `name` is
/// the ID of a rule, or `index`.
#[must_use]
pub fn reference_path(name: &str, lang: Lang) -> String {
    format!("errors/{}/{name}.html", lang.tag())
}

/// Replaces the prerendered HTML with the component `C`. `props` is given the reader's language and
/// theme. `style` is the CSS of the page, which is added unless the page was prerendered with it.
///
/// # Panics
/// If the document has no element with the ID `tsunagu`.
pub fn start<C: BaseComponent>(style: &str, props: impl FnOnce(Lang, Theme) -> C::Properties) {
    let root = document_element();
    // `preferences.js` sets these attributes on the root element before the first paint.
    let lang = Lang::from_tag(&root.get_attribute("lang").unwrap_or_default());
    let theme = Theme::from_name(&root.get_attribute("data-theme").unwrap_or_default());
    let mount_point = document()
        .get_element_by_id("tsunagu")
        .expect("the page should contain #tsunagu");
    if mount_point.first_element_child().is_none() {
        // This fails only for an invalid position.
        let _ = head().insert_adjacent_html("beforeend", &format!("<style>{style}</style>"));
    }
    // Clear the prerendered HTML, which looks the same as the first render.
    mount_point.set_inner_html("");
    Renderer::<C>::with_root_and_props(mount_point, props(lang, theme)).render();
}

/// Properties for [`Layout`].
#[derive(Clone, PartialEq, Properties)]
pub struct LayoutProps {
    /// The display language.
    pub lang: Lang,
    /// The initial theme.
    pub theme: Theme,
    /// The title of the document, without the name of the site.
    pub title: Option<&'static str>,
    /// The URL of the front page.
    pub home: AttrValue,
    /// Whether the content is wider than an article.
    pub wide: bool,
    /// Called when the reader selects the other language.
    pub onlang: Callback<Lang>,
    /// The content below the header.
    pub children: Html,
}

/// The header of a page, followed by its content.
#[component]
pub fn Layout(props: &LayoutProps) -> Html {
    let lang = props.lang;
    let theme = use_state(|| props.theme);
    use_effect_with((lang, *theme, props.title), |(lang, theme, title)| {
        let root = document_element();
        // `set_attribute` fails only for an invalid attribute name.
        let _ = root.set_attribute("lang", lang.tag());
        let _ = root.set_attribute("data-theme", theme.as_str());
        let title = title.map_or("Tsunagu".to_owned(), |title| format!("{title} — Tsunagu"));
        document().set_title(&title);
    });

    let other_lang = lang.other();
    let toggle_lang = props.onlang.reform(move |_: MouseEvent| {
        save_preference("lang", other_lang.tag());
        other_lang
    });
    let cycle_theme = {
        let theme = theme.clone();
        Callback::from(move |_: MouseEvent| {
            let next = theme.next();
            save_preference("theme", next.as_str());
            theme.set(next);
        })
    };

    html! {
        <div class={classes!("page", props.wide.then_some("wide"))}>
            <header class="banner">
                <Brand href={&props.home} />
                <a href={diagnosis_url("", lang)}>{ SiteText::DiagnosisLink.text(lang) }</a>
                <a href={reference_path("index", lang)}>{ SiteText::ReferenceLink.text(lang) }</a>
                <button
                    type="button"
                    data-control="theme"
                    data-value={theme.as_str()}
                    onclick={cycle_theme}
                >
                    { theme.label().text(lang) }
                </button>
                <button
                    type="button"
                    data-control="lang"
                    data-value={lang.tag()}
                    lang={other_lang.tag()}
                    onclick={toggle_lang}
                >
                    { SiteText::Language.text(other_lang) }
                </button>
            </header>
            <main>{ props.children.clone() }</main>
        </div>
    }
}

/// Saves a preference for the next visit. If local storage is blocked, it lasts only until the page
/// is closed.
fn save_preference(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(&format!("tsunagu.{key}"), value);
    }
    // A value in the URL would override the saved one after a reload.
    if let Ok(url) = window().location().href().and_then(|href| Url::new(&href)) {
        url.search_params().delete(key);
        replace_url(&url.href());
    }
}
