//! A lesson: an article with interactive figures in it.
//!
//! The text is Markdown in `web/site/articles/`, which `build.rs` converts to HTML. A comment on a
//! line of its own inserts generated content:
//!
//! | Comment | Content |
//! |---|---|
//! | `<!-- figure SLUG -->` | One of [`Lesson::figures`] |
//! | `<!-- table NAME -->` | One of [`Lesson::tables`] |
//! | `<!-- next -->` | The link to the next lesson. The reference material follows it |
//! | `<!-- rules -->` | The table of [`Lesson::rules`] |

use crate::SiteText;
use tsunagu_figures::figure::{Figure, FigureView};
use tsunagu_i18n::Lang;
use tsunagu_model::Source;
use yew::prelude::*;

/// A page of the site. The `<tsunagu-demo>` custom element embeds only its figures, without the
/// article.
pub struct Lesson {
    /// The name in URLs, which is also the slug of its main figure.
    pub slug: &'static str,
    /// Returns the article as HTML. It starts with the title, as an `h1` of plain text.
    pub article: fn(Lang) -> &'static str,
    /// The figures, in reading order.
    pub figures: &'static [Figure],
    /// A thumbnail, as SVG that uses the classes in `page.css`.
    pub thumbnail: &'static str,
    /// The question that introduces the lesson in the list.
    pub question: SiteText,
    /// Returns the rules that the lesson demonstrates.
    pub rules: fn(Lang) -> Vec<RuleRow>,
    /// The reference tables that are computed from a simulator.
    pub tables: &'static [Table],
}

/// A table that an article can insert by name.
pub struct Table {
    /// The name in the article's `<!-- table NAME -->` comment.
    pub name: &'static str,
    /// Renders the table.
    pub view: fn(Lang) -> Html,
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

/// The figure that the URL refers to.
pub struct Target<'a> {
    /// The requested slug. If it is unknown, the lesson's first figure shows a notice.
    pub slug: &'a str,
    /// A permalink code, or an empty string.
    pub state: &'a str,
    /// Changes whenever a link is followed, so that the same link restores its state again.
    pub visit: u32,
}

impl Lesson {
    /// Returns the title of the article.
    #[must_use]
    pub fn title(&self, lang: Lang) -> &'static str {
        (self.article)(lang)
            .strip_prefix("<h1>")
            .and_then(|rest| rest.split_once("</h1>"))
            .map_or(self.slug, |(title, _)| title)
    }

    /// Returns the figure with this slug.
    #[must_use]
    pub fn figure(&self, slug: &str) -> Option<&'static Figure> {
        self.figures.iter().find(|figure| figure.slug == slug)
    }

    /// Renders the article. `next` is the link to the next lesson.
    pub fn view(&self, target: &Target, next: Html, lang: Lang) -> Html {
        let html = (self.article)(lang);
        let (body, reference) = html.split_once("<!-- next -->").unwrap_or((html, ""));
        html! {
            <article class="article" key={self.slug} tabindex="-1">
                { self.expand(body, target, lang) }
                { next }
                <div class="reference">{ self.expand(reference, target, lang) }</div>
            </article>
        }
    }

    /// Renders HTML, replacing each placeholder comment with its figure or table.
    fn expand(&self, html: &'static str, target: &Target, lang: Lang) -> Html {
        let section = |piece: &'static str| {
            let (comment, prose) = piece.split_once(" -->").unwrap_or(("", piece));
            let content = match comment.split_once(' ').unwrap_or((comment, "")) {
                ("figure", slug) => self
                    .figure(slug)
                    .map(|figure| self.figure_view(figure, target, lang)),
                ("table", name) => {
                    let table = self.tables.iter().find(|table| table.name == name);
                    table.map(|table| (table.view)(lang))
                }
                ("rules", _) => Some(rule_table((self.rules)(lang), lang)),
                _ => None,
            };
            html! {
                <>
                    { content }
                    <div class="prose">{ Html::from_html_unchecked(prose.into()) }</div>
                </>
            }
        };
        html.split("<!-- ").map(section).collect()
    }

    fn figure_view(&self, figure: &'static Figure, target: &Target, lang: Lang) -> Html {
        let is_target = self.figure(target.slug).or(self.figures.first()) == Some(figure);
        let request = is_target.then(|| FigureRequest {
            slug: target.slug.to_owned().into(),
            state: target.state.to_owned().into(),
            visit: target.visit,
        });
        html! { <ArticleFigure {figure} {request} {lang} /> }
    }
}

/// An owned copy of a [`Target`], for use in component properties.
#[derive(Clone, PartialEq)]
struct FigureRequest {
    slug: AttrValue,
    state: AttrValue,
    visit: u32,
}

#[derive(PartialEq, Properties)]
struct ArticleFigureProps {
    figure: &'static Figure,
    /// Set while the URL refers to this figure.
    request: Option<FigureRequest>,
    lang: Lang,
}

/// A figure in an article. It keeps its state until a link gives it another one.
#[component]
fn ArticleFigure(props: &ArticleFigureProps) -> Html {
    let ArticleFigureProps { figure, lang, .. } = *props;
    // The state and visit number of the last permalink to this figure. The visit number is used as
    // the key, so that following the same link again remounts the figure.
    let last_link = use_mut_ref(|| (AttrValue::default(), 0));
    if let Some(request) = &props.request
        && !request.state.is_empty()
    {
        last_link.replace((request.state.clone(), request.visit));
    }
    let (state, key) = last_link.borrow().clone();
    let slug = match &props.request {
        Some(request) => request.slug.clone(),
        None => figure.slug.into(),
    };
    html! {
        <div class={classes!("figure", props.request.is_some().then_some("target"))} tabindex="-1">
            <FigureView {key} figures={std::slice::from_ref(figure)} {slug} {state} {lang} />
        </div>
    }
}

fn rule_table(rules: Vec<RuleRow>, lang: Lang) -> Html {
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
        <>
            <h2>{ SiteText::Rules.text(lang) }</h2>
            <p>{ SiteText::RulesLead.text(lang) }</p>
            <table class="rules">
                <thead>
                    <tr>
                        <th>{ SiteText::Rule.text(lang) }</th>
                        <th>{ SiteText::Meaning.text(lang) }</th>
                        <th>{ SiteText::Source.text(lang) }</th>
                    </tr>
                </thead>
                <tbody>{ for rules.into_iter().map(row) }</tbody>
            </table>
        </>
    }
}
