//! The front page and the lessons, and the routing between them.

mod navigation;

use crate::SiteText;
use crate::layout::{Layout, Theme, diagnosis_url};
use crate::lesson::{Lesson, Target};
use crate::lessons::LESSONS;
use gloo::utils::window;
use navigation::use_navigation;
use tsunagu_figures::figure::FigureView;
use tsunagu_figures::style::stylesheet;
use tsunagu_figures::{CHAPTER, terminal, volumes};
use tsunagu_i18n::Lang;
use tsunagu_ui::components::TerminalViewUrl;
use tsunagu_ui::style::PAGE_STYLE;
use yew::prelude::*;

/// Returns the CSS of the page and of all figures.
#[must_use]
pub fn style() -> String {
    stylesheet() + PAGE_STYLE
}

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

/// A route, parsed from the URL fragment.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Route {
    /// The front page.
    #[default]
    Front,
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
        match fragment.trim_start_matches('#') {
            "" => Route::Front,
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
            Route::Front => None,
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
    let terminal_url = use_callback(lang, |code: AttrValue, &lang| {
        terminal::has_output(&code).then(|| diagnosis_url(&code, lang).into())
    });

    let current = route.figure().map(lesson_index);
    let content = match route {
        Route::Front => front_page(lang),
        Route::Lesson { state, .. } => {
            let target = Target {
                slug: route.figure().unwrap_or_default(),
                state,
                visit: navigation.visit,
            };
            let index = lesson_index(target.slug);
            LESSONS[index].view(&target, next_link(LESSONS.get(index + 1), lang), lang)
        }
    };
    let cards = LESSONS
        .iter()
        .enumerate()
        .map(|(index, lesson)| card(lesson, current == Some(index), lang));
    html! {
        <Layout
            {lang}
            theme={props.theme}
            title={current.map(|index| LESSONS[index].title(lang))}
            home="#"
            wide={current.is_none()}
            onlang={move |lang| lang_state.set(lang)}
        >
            <ContextProvider<TerminalViewUrl> context={terminal_url}>
                { content }
            </ContextProvider<TerminalViewUrl>>
            <nav class="lessons" aria-label={SiteText::Lessons.text(lang)}>
                <h2>{ SiteText::Lessons.text(lang) }</h2>
                { for cards }
            </nav>
        </Layout>
    }
}

/// Renders the top of the front page.
fn front_page(lang: Lang) -> Html {
    html! {
        <>
            <div class="hero">
                <hgroup>
                    <h1>{ SiteText::Headline.text(lang) }</h1>
                    <p>{ SiteText::Lead.text(lang) }</p>
                </hgroup>
                <FigureView figures={CHAPTER.figures} slug={volumes::FIGURE.slug} {lang} />
            </div>
            { diagnosis_card(lang) }
        </>
    }
}

/// Renders the link to the next lesson or, after the last one, to the diagnosis page.
fn next_link(next: Option<&Lesson>, lang: Lang) -> Html {
    let Some(lesson) = next else {
        return diagnosis_card(lang);
    };
    html! {
        <a class="next-lesson" href={format!("#{}", lesson.slug)}>
            <small>{ SiteText::NextLesson.text(lang) }</small>
            <strong>{ lesson.title(lang) }{ " →" }</strong>
            <span>{ lesson.question.text(lang) }</span>
        </a>
    }
}

/// Renders a link to the diagnosis page.
fn diagnosis_card(lang: Lang) -> Html {
    html! {
        <a class="next-lesson" href={diagnosis_url("", lang)}>
            <strong>{ SiteText::DiagnosisTitle.text(lang) }{ " →" }</strong>
            <span>{ SiteText::DiagnosisLead.text(lang) }</span>
        </a>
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
        assert_eq!(Route::parse("#quorum"), lesson("quorum", ""));
        assert_eq!(Route::parse("#v1.volumes.x"), lesson("", "v1.volumes.x"));
    }
}
