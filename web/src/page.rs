//! The page around the lessons: routing, language and theme.

mod navigation;

use crate::figure::FigureView;
use crate::lesson::{Lesson, Target};
use crate::lessons::{LESSONS, terminal, volumes};
use crate::why::{DiagnosisPanel, preload, text_from_fragment};
use gloo::utils::{document, document_element, window};
use navigation::{Navigation, use_navigation};
use tsunagu_i18n::{Lang, SiteText, invalid_link, reference, why};
use tsunagu_ui::components::{Brand, HasTerminalView};
use yew::prelude::*;

/// Properties for [`Page`].
#[derive(Clone, PartialEq, Properties)]
pub struct PageProps {
    /// The initial language.
    pub lang: Lang,
    /// The initial theme.
    #[prop_or_default]
    pub theme: Theme,
    /// The initial route.
    #[prop_or_default]
    pub route: Route,
}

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
    #[must_use]
    pub fn from_name(name: &str) -> Theme {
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

    pub(crate) const fn label(self) -> SiteText {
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

/// A route, parsed from the URL fragment.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Route {
    /// The front page.
    #[default]
    Front,
    /// The diagnosis input on its own.
    Why {
        /// The permalink code of a lesson state whose terminal output prefills the input, or an
        /// empty string.
        code: String,
    },
    /// The diagnosis input, prefilled from a shared link.
    Shared {
        /// The whole URL fragment.
        fragment: String,
    },
    /// A lesson, by the slug or the permalink code of one of its figures.
    Lesson {
        /// The slug, or an empty string if `state` identifies the figure.
        slug: String,
        /// A permalink code, or an empty string.
        state: String,
    },
}

impl Route {
    /// Parses a URL fragment. An unknown name routes to the first lesson, which shows a notice.
    #[must_use]
    pub fn parse(fragment: &str) -> Route {
        let fragment = fragment.trim_start_matches('#');
        if let Some(code) = fragment.strip_prefix("why.") {
            return Route::Why {
                code: code.to_owned(),
            };
        }
        if fragment.starts_with("why=") {
            return Route::Shared {
                fragment: fragment.to_owned(),
            };
        }
        match fragment {
            "" => Route::Front,
            "why" => Route::Why {
                code: String::new(),
            },
            code if code.contains('.') => Route::Lesson {
                slug: String::new(),
                state: code.to_owned(),
            },
            name => Route::Lesson {
                slug: name.to_owned(),
                state: String::new(),
            },
        }
    }

    /// Returns the slug of the figure that the route refers to, if it leads to a lesson.
    fn figure(&self) -> Option<&str> {
        match self {
            // A permalink code has the form `<version>.<slug>.<body>.<checksum>`.
            Route::Lesson { slug, state } => Some(state.split('.').nth(1).unwrap_or(slug)),
            _ => None,
        }
    }

    /// Returns the browser's current route. Without a fragment, `?lesson=` selects a lesson.
    #[must_use]
    pub fn current() -> Route {
        let location = window().location();
        let fragment = location.hash().unwrap_or_default();
        let query = location.search().unwrap_or_default();
        let requested = query
            .trim_start_matches('?')
            .split('&')
            .find_map(|pair| pair.strip_prefix("lesson="));
        Route::parse(if fragment.is_empty() {
            requested.unwrap_or_default()
        } else {
            &fragment
        })
    }
}

/// The root component of the page.
#[component]
pub fn Page(props: &PageProps) -> Html {
    let navigation = use_navigation(&props.route);
    let route = &navigation.route;
    let lang_state = use_state(|| props.lang);
    let lang = *lang_state;
    let theme = use_state(|| props.theme);
    use_effect_with((), |()| preload());
    use_effect_with((lang, *theme, route.clone()), |(lang, theme, route)| {
        let root = document_element();
        // `set_attribute` fails only for an invalid attribute name.
        let _ = root.set_attribute("lang", lang.tag());
        let _ = root.set_attribute("data-theme", theme.as_str());
        document().set_title(&title(route, *lang));
    });

    let has_terminal_view = use_callback((), |code: AttrValue, ()| terminal::has_output(&code));
    let other_lang = lang.other();
    let toggle_lang = Callback::from(move |_: MouseEvent| {
        save_preference("lang", other_lang.tag());
        lang_state.set(other_lang);
    });
    let cycle_theme = {
        let theme = theme.clone();
        Callback::from(move |_: MouseEvent| {
            let next = theme.next();
            save_preference("theme", next.as_str());
            theme.set(next);
        })
    };

    let current = route.figure().map(lesson_index);
    let cards = LESSONS
        .iter()
        .enumerate()
        .map(|(index, lesson)| card(lesson, current == Some(index), lang));
    html! {
        <div class={classes!("page", current.is_none().then_some("wide"))}>
            <header class="banner">
                <Brand href="#" />
                <a href="#why">{ why::Label::NavLink.text(lang) }</a>
                <a href={reference_path("index", lang)}>{ reference::Label::NavLink.text(lang) }</a>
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
            <main>
                <ContextProvider<HasTerminalView> context={has_terminal_view}>
                    <div hidden={navigation.background.is_some()}>
                        { figures_view(&navigation, lang) }
                    </div>
                    { diagnosis_section(route, lang) }
                </ContextProvider<HasTerminalView>>
                <nav class="lessons" aria-label={SiteText::Lessons.text(lang)}>
                    <h2>{ SiteText::Lessons.text(lang) }</h2>
                    { for cards }
                </nav>
            </main>
        </div>
    }
}

/// Returns the path of a page of the error reference, relative to the root of the site. `name` is
/// the ID of a rule, or `index`.
pub(crate) fn reference_path(name: &str, lang: Lang) -> String {
    format!("errors/{}/{name}.html", lang.tag())
}

/// Renders the part of the page that has figures: the top of the front page, or a lesson.
///
/// While the diagnosis page shows the terminal output of a figure, this renders the previous route
/// (`navigation.background`). The caller hides it, and its figures keep their state.
fn figures_view(navigation: &Navigation, lang: Lang) -> Html {
    match navigation.background.as_ref().unwrap_or(&navigation.route) {
        Route::Front => html! {
            <div class="hero">
                <hgroup>
                    <h1>{ SiteText::Headline.text(lang) }</h1>
                    <p>{ SiteText::Lead.text(lang) }</p>
                </hgroup>
                <FigureView figures={volumes::LESSON.figures} slug={volumes::FIGURE.slug} {lang} />
            </div>
        },
        route @ Route::Lesson { state, .. } => {
            let target = Target {
                slug: route.figure().unwrap_or_default(),
                state,
                visit: navigation.visit,
            };
            let index = lesson_index(target.slug);
            LESSONS[index].view(&target, next_link(LESSONS.get(index + 1), lang), lang)
        }
        Route::Why { .. } | Route::Shared { .. } => Html::default(),
    }
}

/// Renders the part of the page that diagnoses input, if the route has one.
fn diagnosis_section(route: &Route, lang: Lang) -> Html {
    match route {
        Route::Front => html! {
            <>
                <h2 class="stuck">{ why::Label::Title.text(lang) }</h2>
                <DiagnosisPanel key="stuck" {lang} />
            </>
        },
        Route::Why { code } if code.is_empty() => diagnosis_view(Ok(None), lang),
        Route::Why { code } => {
            let output = terminal::output(code).map_err(|error| invalid_link(&error, lang));
            html! {
                <>
                    if let Some(caveat) = terminal::caveat(code) {
                        <p class="notice">{ caveat.text(lang) }</p>
                    }
                    { diagnosis_view(output, lang) }
                </>
            }
        }
        Route::Shared { fragment } => match text_from_fragment(fragment) {
            Some(text) => diagnosis_view(Ok(Some(text)), lang),
            None => diagnosis_view(Err(why::Label::InvalidLink.text(lang).to_owned()), lang),
        },
        Route::Lesson { .. } => Html::default(),
    }
}

/// Renders the link to the next lesson or, after the last one, to the diagnosis page.
fn next_link(next: Option<&Lesson>, lang: Lang) -> Html {
    let Some(lesson) = next else {
        return html! {
            <a class="next-lesson" href="#why">
                <strong>{ why::Label::Title.text(lang) }{ " →" }</strong>
            </a>
        };
    };
    html! {
        <a class="next-lesson" href={format!("#{}", lesson.slug)}>
            <small>{ SiteText::NextLesson.text(lang) }</small>
            <strong>{ lesson.title(lang) }{ " →" }</strong>
            <span>{ lesson.question.text(lang) }</span>
        </a>
    }
}

/// Renders the diagnosis input, prefilled from the URL. If that failed, shows the error above it.
fn diagnosis_view(input: Result<Option<String>, String>, lang: Lang) -> Html {
    let notice = input.as_ref().err().cloned();
    let text = input.ok().flatten().unwrap_or_default();
    html! {
        <>
            if let Some(notice) = notice {
                <p class="notice" role="alert">{ notice }</p>
            }
            <h1 class="visually-hidden">{ why::Label::Title.text(lang) }</h1>
            <DiagnosisPanel
                key={text.as_str()}
                {lang}
                focus={text.is_empty()}
                text={text.clone()}
            />
        </>
    }
}

/// Renders a link to a lesson, with its title and question.
fn card(lesson: &Lesson, is_current: bool, lang: Lang) -> Html {
    html! {
        <a
            key={lesson.slug}
            href={format!("#{}", lesson.slug)}
            aria-current={is_current.then_some("page")}
        >
            { Html::from_html_unchecked(lesson.thumbnail.into()) }
            <strong>{ lesson.title(lang) }</strong>
            <span>{ lesson.question.text(lang) }</span>
        </a>
    }
}

/// Returns the index of the lesson that contains a figure, or of the first lesson if none does.
fn lesson_index(figure: &str) -> usize {
    LESSONS
        .iter()
        .position(|lesson| lesson.figure(figure).is_some())
        .unwrap_or(0)
}

fn title(route: &Route, lang: Lang) -> String {
    let title = match route {
        Route::Why { .. } | Route::Shared { .. } => Some(why::Label::Title.text(lang)),
        route => route
            .figure()
            .map(|figure| LESSONS[lesson_index(figure)].title(lang)),
    };
    title.map_or("Tsunagu".to_owned(), |title| format!("{title} — Tsunagu"))
}

/// Saves a preference for the next visit. If local storage is blocked, it lasts only until the page
/// is closed.
fn save_preference(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(&format!("tsunagu.{key}"), value);
    }
}

#[cfg(test)]
mod tests {
    use super::Route;

    #[test]
    fn fragment_parses_to_a_lesson_or_permalink() {
        let lesson = |slug: &str, state: &str| Route::Lesson {
            slug: slug.into(),
            state: state.into(),
        };
        assert_eq!(Route::parse(""), Route::Front);
        assert_eq!(
            Route::parse("#why=NAME+READY"),
            Route::Shared {
                fragment: "why=NAME+READY".into()
            }
        );
        assert_eq!(Route::parse("#quorum"), lesson("quorum", ""));
        assert_eq!(Route::parse("#v1.volumes.x"), lesson("", "v1.volumes.x"));
        assert_eq!(
            Route::parse("#why.v1.volumes.x"),
            Route::Why {
                code: "v1.volumes.x".into()
            }
        );
    }
}
