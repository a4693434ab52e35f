//! The page around the lessons: routing, language and theme.

use crate::article::{Article, article};
use crate::lesson::LessonEvent;
use crate::lessons::{ARTICLES, LESSONS, LessonView, terminal};
use crate::why::{Why, preload, text_from_fragment};
use gloo::events::EventListener;
use gloo::utils::{document, document_element, window};
use tsunagu_i18n::{Lang, Listing, invalid_link, why};
use tsunagu_ui::components::{Brand, Terminal};
use yew::prelude::*;

/// Properties for [`Page`].
#[derive(Clone, PartialEq, Properties)]
pub struct PageProps {
    /// The initial language.
    pub lang: Lang,
    /// The initial theme, one of [`THEMES`].
    #[prop_or("auto")]
    pub theme: &'static str,
    /// The initial route.
    #[prop_or_default]
    pub route: Route,
}

/// The available themes. `auto` follows the system setting.
pub const THEMES: [&str; 3] = ["auto", "light", "dark"];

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
    /// A lesson, by slug or by permalink code.
    Lesson {
        /// The slug, or an empty string if the code names the lesson.
        lesson: String,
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
        // Anything after `=` is parsed by the component that it is meant for.
        match fragment.split('=').next().unwrap_or_default() {
            "" => Route::Front,
            "why" => Route::Why {
                code: String::new(),
            },
            code if code.contains('.') => Route::Lesson {
                lesson: String::new(),
                state: code.to_owned(),
            },
            name => Route::Lesson {
                lesson: name.to_owned(),
                state: String::new(),
            },
        }
    }

    /// Returns the browser's current route. Legacy links name the lesson in the query string.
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
    let route = use_state(|| props.route.clone());
    let lang_state = use_state(|| props.lang);
    let lang = *lang_state;
    let theme = use_state(|| props.theme);
    use_effect_with((), {
        let route = route.clone();
        move |()| {
            preload();
            let listener = EventListener::new(&window(), "hashchange", move |_| {
                route.set(Route::current());
                window().scroll_to_with_x_and_y(0.0, 0.0);
            });
            move || drop(listener)
        }
    });
    use_effect_with((lang, *theme, route.clone()), |(lang, theme, route)| {
        let root = document_element();
        // These only set attributes on the root element, so failures are ignored.
        let _ = root.set_attribute("lang", lang.tag());
        let _ = root.set_attribute("data-theme", theme);
        document().set_title(&title(route, *lang));
    });

    let on_event = Callback::from(|event| {
        if let LessonEvent::Open { lesson } = event {
            let _ = window().location().set_hash(lesson);
        }
    });

    let terminal = use_callback((), |code: AttrValue, ()| terminal::has_output(&code));
    let other_lang = match lang {
        Lang::Ja => Lang::En,
        Lang::En => Lang::Ja,
    };
    let toggle_lang = Callback::from(move |_: MouseEvent| {
        save_preference("lang", other_lang.tag());
        lang_state.set(other_lang);
    });
    let theme_index = THEMES
        .iter()
        .position(|&candidate| candidate == *theme)
        .unwrap_or(0);
    let theme_label = [Listing::ThemeAuto, Listing::ThemeLight, Listing::ThemeDark][theme_index];
    let cycle_theme = {
        let theme = theme.clone();
        Callback::from(move |_: MouseEvent| {
            let next = THEMES[(theme_index + 1) % THEMES.len()];
            save_preference("theme", next);
            theme.set(next);
        })
    };

    let current = article_for(&route);
    let cards = ARTICLES.iter().map(|article| {
        let is_current = current.is_some_and(|current| current.lesson.slug == article.lesson.slug);
        card(article, is_current, lang)
    });
    html! {
        <div class={classes!("page", current.is_none().then_some("wide"))}>
            <header class="banner">
                <Brand href="#" />
                <a href="#why">{ why::Label::NavLink.text(lang) }</a>
                <button
                    type="button"
                    data-control="theme"
                    data-value={*theme}
                    onclick={cycle_theme}
                >
                    { theme_label.text(lang) }
                </button>
                <button
                    type="button"
                    data-control="lang"
                    data-value={lang.tag()}
                    lang={other_lang.tag()}
                    onclick={toggle_lang}
                >
                    { Listing::Language.text(other_lang) }
                </button>
            </header>
            <main>
                <ContextProvider<Terminal> context={terminal}>
                    { route_view(&route, on_event, lang) }
                </ContextProvider<Terminal>>
                <nav class="lessons" aria-label={Listing::Lessons.text(lang)}>
                    <h2>{ Listing::Lessons.text(lang) }</h2>
                    { for cards }
                </nav>
            </main>
        </div>
    }
}

/// Renders the main content for a route.
fn route_view(route: &Route, on_event: Callback<LessonEvent>, lang: Lang) -> Html {
    match route {
        Route::Front => html! {
            <>
                <div class="hero">
                    <hgroup>
                        <h1>{ Listing::Headline.text(lang) }</h1>
                        <p>{ Listing::Lead.text(lang) }</p>
                    </hgroup>
                    <LessonView lesson={LESSONS[0].slug} {lang} {on_event} />
                </div>
                <h2 class="stuck">{ why::Label::Title.text(lang) }</h2>
                <Why key="stuck" {lang} />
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
        Route::Lesson { lesson, state } => {
            let current = article_for(route);
            html! {
                <>
                    <h1 class="visually-hidden">
                        { for current.map(|current| current.question.text(lang)) }
                    </h1>
                    <LessonView
                        key="lesson"
                        lesson={lesson.clone()}
                        state={state.clone()}
                        {lang}
                        {on_event}
                    />
                    { for current.map(|current| article(current, lang)) }
                </>
            }
        }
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
            <Why key={text.as_str()} {lang} focus={text.is_empty()} text={text.clone()} />
        </>
    }
}

/// Renders a link to a lesson, with its title and question.
fn card(article: &Article, is_current: bool, lang: Lang) -> Html {
    let Article {
        lesson,
        thumbnail,
        question,
        ..
    } = article;
    html! {
        <a
            key={lesson.slug}
            href={format!("#{}", lesson.slug)}
            aria-current={is_current.then_some("page")}
        >
            { Html::from_html_unchecked((*thumbnail).into()) }
            <strong>{ (lesson.title)(lang) }</strong>
            <span>{ question.text(lang) }</span>
        </a>
    }
}

/// Returns the article of the lesson that a route leads to.
fn article_for(route: &Route) -> Option<&'static Article> {
    let Route::Lesson { lesson, state } = route else {
        return None;
    };
    let name = state.split('.').nth(1).unwrap_or(lesson);
    Some(
        ARTICLES
            .iter()
            .find(|candidate| candidate.lesson.slug == name)
            .unwrap_or(&ARTICLES[0]),
    )
}

fn title(route: &Route, lang: Lang) -> String {
    let title = match route {
        Route::Why { .. } | Route::Shared { .. } => Some(why::Label::Title.text(lang)),
        route => article_for(route).map(|candidate| (candidate.lesson.title)(lang)),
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
        let lesson = |lesson: &str, state: &str| Route::Lesson {
            lesson: lesson.into(),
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
