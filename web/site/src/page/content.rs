//! The main content of each page.

use crate::lesson::{Lesson, RuleRow, island};
use crate::lessons::LESSONS;
use crate::paths::TO_ROOT;
use crate::{SiteText, paths};
use tsunagu_figures::{CLUSTER, node_failure, pv_binding, reclaim, rollout, volumes};
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_protocol::{Listing, page_file};
use tsunagu_ui::components::Brand;
use tsunagu_ui::{ARROW, inline_code, unbroken};
use yew::prelude::*;

/// The chapter that the demo is from.
const CHAPTER_URL: &str = "https://sharin-2a1.pages.dev/parts/csi";

/// Renders the front page: what the site is, the chapter's demo, the figure `unreachable` of lesson
/// 3, the lessons, the playground, how to embed a figure, and the diagnosis.
pub(super) fn front(
    root: &str,
    showcase: Option<Html>,
    challenges: &[Listing],
    repository_url: Option<&str>,
    lang: Lang,
) -> Html {
    let first = format!("{root}{}", paths::lesson(LESSONS[0].slug, lang));
    let bet = format!("{root}{}", paths::lesson(node_failure::FIGURE.slug, lang));
    html! {
        <>
            <div class="hero">
                { heading(SiteText::FrontTitle.text(lang)) }
                <p class="lead">{ SiteText::Lead.text(lang) }</p>
                { island(&volumes::FIGURE, None, lang) }
                <p class="source">
                    <a href={CHAPTER_URL}>{ SiteText::Chapter.text(lang) }</a>
                    <a href="#embedding">{ SiteText::Embedding.text(lang) }{ ARROW }</a>
                </p>
                <p class="start"><a href={first}>{ SiteText::Start.text(lang) }{ ARROW }</a></p>
            </div>
            // `start.js` loads this module second, so that it does not delay the chapter's demo.
            <section class="bet" data-module={CLUSTER.name}>
                <p>{ SiteText::BetLead.text(lang) }</p>
                { island(&node_failure::unreachable::FIGURE, None, lang) }
                <p class="start"><a href={bet}>{ SiteText::BetLesson.text(lang) }{ ARROW }</a></p>
            </section>
            { lesson_list(root, challenges, lang) }
            { playground_section(root, showcase, challenges, lang) }
            { embedding_section(repository_url, lang) }
            { diagnosis_card(root, lang) }
            <a class="next-lesson" href={format!("{root}{}", paths::error("index", lang))}>
                <strong>{ SiteText::ReferenceTitle.text(lang) }{ ARROW }</strong>
            </a>
        </>
    }
}

/// Renders the lesson with this index.
pub(super) fn lesson(index: usize, challenges: &[Listing], lang: Lang) -> Html {
    let lesson = &LESSONS[index];
    let storage = [
        volumes::FIGURE,
        rollout::FIGURE,
        node_failure::FIGURE,
        pv_binding::FIGURE,
        reclaim::FIGURE,
    ];
    let is_storage = storage.iter().any(|figure| figure.slug == lesson.slug);
    let scenario = match lesson.slug {
        "outage" => "quorum",
        slug => slug,
    };
    let playground = format!("{TO_ROOT}{}", paths::playground(lang));
    let [body, reference] = lesson.view(lang);
    let (number, count) = ((index + 1).to_string(), LESSONS.len().to_string());
    let position = fill(
        SiteText::Position.text(lang),
        &[("number", &number), ("count", &count)],
    );
    html! {
        <article class="article">
            <p class="position">{ position }</p>
            { heading(lesson.title(lang)) }
            { body }
            if let Some(Listing { name, title, .. }) = challenge_of(lesson, challenges) {
                <a class="next-lesson" href={format!("{playground}{}", page_file(name))}>
                    <small>{ SiteText::Challenge.text(lang) }{ solved_mark(name, lang) }</small>
                    <strong>{ title }{ ARROW }</strong>
                </a>
            }
            if is_storage {
                // `start.js` adds the state of the last figure used, or else of the main one.
                <p class="start"><a href={playground} data-keeps-state={lesson.slug}>{ SiteText::ContinueInPlayground.text(lang) }{ ARROW }</a></p>
            } else {
                <p class="start"><a href={playground + &page_file(scenario)}>{ SiteText::TryPlayground.text(lang) }{ ARROW }</a></p>
            }
            if let Some(next) = LESSONS.get(index + 1) {
                <a class="next-lesson" href={format!("{TO_ROOT}{}", paths::lesson(next.slug, lang))}>
                    <small>{ SiteText::NextLesson.text(lang) }</small>
                    <strong>{ next.title(lang) }{ ARROW }</strong>
                    <span>{ next.question.text(lang) }</span>
                </a>
            } else {
                { diagnosis_card(TO_ROOT, lang) }
            }
            <div>{ reference }</div>
            <div class="reference">
                <p>
                    <a href={format!("{TO_ROOT}{}#{}", paths::rules(lang), lesson.slug)}>
                        { SiteText::Rules.text(lang) }
                    </a>
                </p>
            </div>
        </article>
    }
}

/// Renders a table of rules for each lesson.
pub(super) fn rules(lang: Lang) -> Html {
    let row = |rule: RuleRow| {
        html! {
            <tr>
                <td><code>{ rule.slug }</code></td>
                <td data-label={SiteText::Meaning.text(lang)}>{ rule.rationale }</td>
                <td data-label={SiteText::Source.text(lang)}>
                    { rule.source.document }{ ", " }{ rule.source.location }
                </td>
            </tr>
        }
    };
    let section = |lesson: &Lesson| {
        let headings = [SiteText::Rule, SiteText::Meaning, SiteText::Source];
        html! {
            <section id={lesson.slug}>
                <h2>
                    <a href={format!("{TO_ROOT}{}", paths::lesson(lesson.slug, lang))}>{ lesson.title(lang) }</a>
                </h2>
                <table class="rules sentences">
                    <thead><tr>{ for headings.map(|text| html! { <th>{ text.text(lang) }</th> }) }</tr></thead>
                    <tbody>{ for (lesson.rules)(lang).into_iter().map(row) }</tbody>
                </table>
            </section>
        }
    };
    html! {
        <>
            { heading(SiteText::Rules.text(lang)) }
            <div class="reference">
                <p>{ SiteText::RulesLead.text(lang) }</p>
                { for LESSONS.iter().map(section) }
            </div>
        </>
    }
}

/// Renders the body of `404.html`. `root` is the URL of the site's root, with a trailing slash.
pub(super) fn not_found(root: &str) -> Html {
    let section = |lang: Lang| {
        let front = format!("{root}{}", paths::front(lang));
        html! {
            <section lang={lang.tag()}>
                { heading(SiteText::NotFound.text(lang)) }
                <p class="start"><a href={front}>{ SiteText::ToFrontPage.text(lang) }{ ARROW }</a></p>
            </section>
        }
    };
    html! {
        <div class="page">
            <header class="banner"><Brand href={root.to_owned()} /></header>
            <main class="not-found">{ for Lang::ALL.map(section) }</main>
        </div>
    }
}

/// Renders the title of a page. A phrase in Japanese quotation marks stays on one line.
fn heading(title: &'static str) -> Html {
    let quoted = title.find('「').zip(title.find('」'));
    let (start, end) = quoted.map_or((0, 0), |(start, end)| (start, end + '」'.len_utf8()));
    html! { <h1>{ &title[..start] }<span>{ &title[start..end] }</span>{ &title[end..] }</h1> }
}

fn lesson_list(root: &str, challenges: &[Listing], lang: Lang) -> Html {
    let card = |(index, lesson): (usize, &Lesson)| {
        html! {
            <a href={format!("{root}{}", paths::lesson(lesson.slug, lang))}>
                { Html::from_html_unchecked(lesson.thumbnail.into()) }
                <strong>{ index + 1 }{ ". " }{ unbroken(lesson.title(lang)) }</strong>
                <span>
                    { lesson.question.text(lang) }
                    { for challenge_of(lesson, challenges).map(|it| solved_mark(&it.name, lang)) }
                </span>
            </a>
        }
    };
    html! {
        <nav class="lessons" id="lessons" aria-label={SiteText::Lessons.text(lang)}>
            <h2>{ SiteText::Lessons.text(lang) }</h2>
            { for LESSONS.iter().enumerate().map(card) }
        </nav>
    }
}

pub(super) fn playground(app: Option<Html>, lang: Lang) -> Html {
    html! {
        <>
            <h1 class="visually-hidden">{ SiteText::Playground.text(lang) }</h1>
            if let Some(app) = app {
                <div id="playground">{ app }</div>
            } else {
                <p class="notice">{ SiteText::NotBuilt.text(lang) }</p>
            }
        </>
    }
}

fn challenge_of<'a>(lesson: &Lesson, challenges: &'a [Listing]) -> Option<&'a Listing> {
    challenges
        .iter()
        .find(|it| it.lesson.as_deref() == Some(lesson.slug))
}

/// Renders a mark that `start.js` shows once the reader has solved a challenge.
fn solved_mark(name: &str, lang: Lang) -> Html {
    let label = SiteText::Solved.text(lang);
    html! {
        <span class="solved" role="img" aria-label={label} title={label} data-challenge={name.to_owned()}>{ "✓" }</span>
    }
}

fn playground_section(
    root: &str,
    showcase: Option<Html>,
    challenges: &[Listing],
    lang: Lang,
) -> Html {
    let href = format!("{root}{}", paths::playground(lang));
    html! {
        <section class="challenges">
            <h2>{ SiteText::Playground.text(lang) }</h2>
            <p>{ SiteText::PlaygroundLead.text(lang) }</p>
            <div class="example">
                <div inert=true>{ showcase }</div>
                <p class="start"><a href={href.clone()}>{ SiteText::TryPlayground.text(lang) }{ ARROW }</a></p>
            </div>
            <ol>
                for Listing { name, title, .. } in challenges {
                    <li><a href={format!("{href}{}", page_file(name))}>{ title }{ solved_mark(name, lang) }</a></li>
                }
            </ol>
        </section>
    }
}

fn embedding_section(repository_url: Option<&str>, lang: Lang) -> Html {
    let guide_url = repository_url.map(|url| format!("{url}/blob/HEAD/docs/embedding.md"));
    let archive = concat!("./tsunagu-embed-", env!("CARGO_PKG_VERSION"), ".tgz");
    let commands = format!("pnpm add -D {archive}\nnpm install -D {archive}");
    let recipe = format!(
        "<script setup>\nimport VolumesDemo from 'tsunagu-embed/vue/volumes'\n</script>\n\n\
         <VolumesDemo lang=\"{}\" />",
        lang.tag()
    );
    html! {
        <section class="prose" id="embedding">
            <h2>{ SiteText::Embedding.text(lang) }</h2>
            <p>{ with_link(SiteText::EmbeddingInstall.text(lang), repository_url) }</p>
            <pre><code>{ commands }</code></pre>
            <p>{ inline_code(SiteText::EmbeddingPage.text(lang)) }</p>
            <pre><code>{ recipe }</code></pre>
            <p>{ inline_code(SiteText::EmbeddingCommit.text(lang)) }</p>
            <p>{ with_link(SiteText::OtherHosts.text(lang), guide_url.as_deref()) }</p>
        </section>
    }
}

/// Renders text in which the words between brackets link to `url`, or are plain text without one.
fn with_link(text: &str, url: Option<&str>) -> Html {
    let span = |(index, span): (usize, &str)| match url {
        Some(url) if index % 2 == 1 => html! { <a href={url.to_owned()}>{ inline_code(span) }</a> },
        _ => inline_code(span),
    };
    text.split(['[', ']']).enumerate().map(span).collect()
}

fn diagnosis_card(root: &str, lang: Lang) -> Html {
    html! {
        <a class="next-lesson" href={format!("{root}{}", paths::diagnosis(lang))}>
            <strong>{ SiteText::DiagnosisTitle.text(lang) }{ ARROW }</strong>
            <span>{ SiteText::DiagnosisLead.text(lang) }</span>
        </a>
    }
}
