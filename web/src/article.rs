//! The article below a lesson: details that do not fit on one screen, and the rules with their
//! sources.

use crate::lesson::Lesson;
use tsunagu_i18n::{Lang, Listing};
use tsunagu_model::Source;
use yew::prelude::*;

/// The parts of a lesson that only the full page shows. They are kept out of [`Lesson`] so that the
/// custom element does not include them.
pub struct Article {
    /// The lesson.
    pub lesson: Lesson,
    /// A thumbnail, as SVG that uses the classes in `page.css`.
    pub thumbnail: &'static str,
    /// The question that introduces the lesson in the list.
    pub question: Listing,
    /// Returns the rules that the lesson demonstrates.
    pub rules: fn(Lang) -> Vec<RuleRow>,
    /// Renders the details that do not fit on one screen.
    pub details: fn(Lang) -> Html,
}

/// A row of the rule table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RuleRow {
    /// The slug of the rule.
    pub slug: &'static str,
    /// The rationale for the rule.
    pub rationale: &'static str,
    /// The upstream source of the rule.
    pub source: Source,
}

/// Builds the table rows from rules that have `as_str` and `source`, and a function that returns
/// their rationale.
macro_rules! rules {
    ($all:expr, $rationale:path) => {
        |lang| {
            let mut rows = Vec::new();
            for &rule in $all {
                rows.push(crate::article::RuleRow {
                    slug: rule.as_str(),
                    rationale: $rationale(rule, lang),
                    source: rule.source(),
                });
            }
            rows
        }
    };
}
pub(crate) use rules;

/// Renders the article below a lesson.
pub fn article(article: &Article, lang: Lang) -> Html {
    let row = |rule: RuleRow| {
        html! {
            <tr key={rule.slug}>
                <td><code>{ rule.slug }</code></td>
                <td>{ rule.rationale }</td>
                <td>{ rule.source.document }{ ", " }{ rule.source.location }</td>
            </tr>
        }
    };
    html! {
        <article class="article">
            { (article.details)(lang) }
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

/// Renders a heading followed by a bulleted list.
pub(crate) fn list(heading: &'static str, items: impl IntoIterator<Item = &'static str>) -> Html {
    html! {
        <>
            <h2>{ heading }</h2>
            <ul>{ for items.into_iter().map(|item| html! { <li>{ item }</li> }) }</ul>
        </>
    }
}

/// Renders text, formatting the spans between backticks as code.
pub(crate) fn inline_code(text: &str) -> Html {
    let span = |(index, span): (usize, &str)| {
        if index % 2 == 1 {
            html! { <code>{ span }</code> }
        } else {
            html! { { span } }
        }
    };
    text.split('`').enumerate().map(span).collect()
}
