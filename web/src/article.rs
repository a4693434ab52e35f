//! What stands below a lesson, for the curious: what does not fit on one screen, and the rules with where they are written.

use crate::lesson::Lesson;
use tsunagu_model::Source;
use tsunagu_words::{Lang, Listing};
use yew::prelude::*;

/// What only the page has of a lesson. It is no part of [`Lesson`]: the element would carry it unused.
pub struct Article {
    /// The lesson.
    pub lesson: Lesson,
    /// A small picture of it, as SVG with the classes of `page.css`.
    pub thumbnail: &'static str,
    /// What makes a reader open it.
    pub question: Listing,
    /// The rules that it shows at work.
    pub rules: fn(Lang) -> Vec<RuleRow>,
    /// What stands below it: what is worth knowing and does not fit on one screen.
    pub more: fn(Lang) -> Html,
}

/// A rule and where it is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RuleRow {
    /// Its slug.
    pub slug: &'static str,
    /// What it means.
    pub meaning: &'static str,
    /// Where it is written.
    pub source: Source,
}

/// Makes the rows of rules that have `as_str` and `source`, with what says their meaning.
macro_rules! rules {
    ($all:expr, $meaning:path) => {
        |lang| {
            let mut rows = Vec::new();
            for &rule in $all {
                let (slug, meaning) = (rule.as_str(), $meaning(rule, lang));
                rows.push(crate::article::RuleRow { slug, meaning, source: rule.source() });
            }
            rows
        }
    };
}
pub(crate) use rules;

/// Draws what stands below a lesson.
pub fn article(article: &Article, lang: Lang) -> Html {
    let row = |RuleRow { slug, meaning, source }: RuleRow| {
        html! {
            <tr key={slug}>
                <td><code>{ slug }</code></td>
                <td>{ meaning }</td>
                <td>{ source.document }{ ", " }{ source.place }</td>
            </tr>
        }
    };
    html! {
        <article class="article">
            { (article.more)(lang) }
            <h2>{ Listing::Rules.text(lang) }</h2>
            <p>{ Listing::RulesLead.text(lang) }</p>
            <table>
                <thead>
                    <tr>
                        <th>{ Listing::Rule.text(lang) }</th>
                        <th>{ Listing::Meaning.text(lang) }</th>
                        <th>{ Listing::Source.text(lang) }</th>
                    </tr>
                </thead>
                <tbody>{ for (article.rules)(lang).into_iter().map(row) }</tbody>
            </table>
        </article>
    }
}

/// A heading, and below it a list of sentences.
pub(crate) fn list(heading: &'static str, sentences: impl IntoIterator<Item = &'static str>) -> Html {
    html! {
        <>
            <h2>{ heading }</h2>
            <ul>{ for sentences.into_iter().map(|one| html! { <li>{ one }</li> }) }</ul>
        </>
    }
}

/// What stands between backticks is a command.
pub(crate) fn code(text: &str) -> Html {
    let piece = |(at, piece): (usize, &str)| {
        if at % 2 == 1 {
            html! { <code>{ piece }</code> }
        } else {
            html! { { piece } }
        }
    };
    text.split('`').enumerate().map(piece).collect()
}
