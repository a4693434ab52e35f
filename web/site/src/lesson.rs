//! A lesson: an article with interactive figures in it.
//!
//! The text is Markdown in `web/site/articles/`. A link such as `[pods](term:pod)` marks a term,
//! which gets the color of the elements with `data-term="pod"` in the figures.
//!
//! A comment on a line of its own inserts generated content:
//!
//! | Comment | Content |
//! |---|---|
//! | `<!-- figure SLUG -->` | A figure. Those of one lesson must be in the same bundle |
//! | `<!-- table NAME -->` | One of [`Lesson::tables`] |
//! | `<!-- next -->` | The link to the next lesson. The appendices follow it, and are folded |

use crate::SiteText;
use crate::island::Island;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use tsunagu_figures::figure::Figure;
use tsunagu_figures::terminal::{self, Observe};
use tsunagu_i18n::Lang;
use tsunagu_model::Source;
use tsunagu_ui::components::Prerendered;
use yew::prelude::*;

/// A page of the site. The `<tsunagu-demo>` custom element embeds only its figures, without the
/// article.
pub struct Lesson {
    /// The name in URLs, which is also the slug of its main figure.
    pub slug: &'static str,
    /// Returns the article as Markdown. Its first line is the title, as a heading of plain text.
    pub article: fn(Lang) -> &'static str,
    /// A thumbnail, as SVG that uses the classes in `lesson.css`.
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

fn figure_named(slug: &str) -> Option<&'static Figure> {
    tsunagu_figures::all().find(|figure| figure.slug == slug)
}

impl Lesson {
    /// Returns the title of the article.
    #[must_use]
    pub fn title(&self, lang: Lang) -> &'static str {
        self.split(lang).0
    }

    /// Returns the figures that the article inserts, in reading order.
    pub fn figures(&self) -> impl Iterator<Item = &'static Figure> + use<> {
        let slugs = (self.article)(Lang::En)
            .lines()
            .filter_map(|line| line.strip_prefix("<!-- figure ")?.strip_suffix(" -->"));
        slugs.filter_map(figure_named)
    }

    /// Returns the title and the rest of the article.
    fn split(&self, lang: Lang) -> (&'static str, &'static str) {
        let article = (self.article)(lang).trim_start_matches("# ");
        article.split_once('\n').unwrap_or((article, ""))
    }

    /// Renders the article without its title, as the parts before and after `<!-- next -->`.
    pub(crate) fn view(&self, lang: Lang) -> [Html; 2] {
        let html = to_html(self.split(lang).1, lang);
        let (body, reference) = html.split_once("<!-- next -->").unwrap_or((&html, ""));
        let appendix = |section: &str| {
            let (title, content) = section.split_once("</h2>")?;
            Some(html! {
                <details class="appendix">
                    <summary><h2>{ Html::from_html_unchecked(title.to_owned().into()) }</h2></summary>
                    { self.expand(content, Some("reference"), lang) }
                </details>
            })
        };
        [
            self.expand(body, None, lang),
            reference.split("<h2>").filter_map(appendix).collect(),
        ]
    }

    /// Renders HTML, replacing each placeholder comment with its figure or table. The text and the
    /// tables get the styles of `class`, which must not reach into a figure.
    fn expand(&self, html: &str, class: Option<&'static str>, lang: Lang) -> Html {
        let section = |piece: &str| {
            let (comment, prose) = piece.split_once(" -->").unwrap_or(("", piece));
            let figure = comment.strip_prefix("figure ").and_then(figure_named);
            let name = comment.strip_prefix("table ");
            let table = self.tables.iter().find(|table| Some(table.name) == name);
            html! {
                <>
                    { figure.map(|figure| island(figure, Some(terminal::any), lang)) }
                    <div {class}>
                        { table.map(|table| (table.view)(lang)) }
                        <div class="prose">{ Html::from_html_unchecked(prose.to_owned().into()) }</div>
                    </div>
                </>
            }
        };
        html.split("<!-- ").map(section).collect()
    }
}

/// Renders a figure in its initial state, in the element that [`crate::island::start`] looks for.
pub(crate) fn island(figure: &'static Figure, observe: Option<Observe>, lang: Lang) -> Html {
    html! {
        // Page translators replace text nodes that Yew still references.
        <div class="figure" id={figure.slug} translate="no" tabindex="-1">
            <Prerendered {lang}><Island {figure} {observe} {lang} /></Prerendered>
        </div>
    }
}

fn to_html(markdown: &str, lang: Lang) -> String {
    let (mut is_in_term, mut ends_clause) = (false, false);
    let events = Parser::new_ext(markdown, Options::ENABLE_TABLES).filter_map(|event| {
        match &event {
            Event::Start(Tag::Link { dest_url, .. }) => {
                if let Some(term) = dest_url.strip_prefix("term:") {
                    is_in_term = true;
                    // It takes the focus, so that a tap works like pointing.
                    let tag = format!(r#"<span data-term="{term}" tabindex="-1">"#);
                    return Some(Event::InlineHtml(tag.into()));
                }
            }
            Event::End(TagEnd::Link) if is_in_term => {
                is_in_term = false;
                return Some(Event::InlineHtml("</span>".into()));
            }
            Event::Text(text) => ends_clause = text.ends_with(['。', '、']),
            // Browsers would show this line break as a space.
            Event::SoftBreak if lang == Lang::Ja && ends_clause => return None,
            _ => {}
        }
        Some(event)
    });
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, with_cell_labels(events));
    html
}

/// Gives each table cell after the first of its row the heading of its column as `data-label`. A
/// phone shows the cells of an appendix below each other, with those labels.
fn with_cell_labels<'a>(
    events: impl Iterator<Item = Event<'a>>,
) -> impl Iterator<Item = Event<'a>> {
    let mut headings: Vec<String> = Vec::new();
    let (mut is_in_head, mut column) = (false, 0);
    events.map(move |event| {
        match &event {
            Event::Start(Tag::TableHead) => (headings, is_in_head) = (Vec::new(), true),
            Event::End(TagEnd::TableHead) => is_in_head = false,
            Event::Start(Tag::TableCell) if is_in_head => headings.push(String::new()),
            Event::Text(text) | Event::Code(text) if is_in_head => {
                if let Some(heading) = headings.last_mut() {
                    heading.push_str(text);
                }
            }
            Event::Start(Tag::TableRow) => column = 0,
            Event::End(TagEnd::TableCell) => column += 1,
            Event::Start(Tag::TableCell) if column > 0 => {
                let heading = headings.get(column).map_or("", String::as_str);
                let label = heading.replace('&', "&amp;").replace('"', "&quot;");
                return Event::InlineHtml(format!(r#"<td data-label="{label}">"#).into());
            }
            _ => {}
        }
        event
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_cell_has_the_heading_of_its_column() {
        let tables = "| A | `b` & \"c\" |\n|-|-|\n| 1 | 2 |\n\n| D | E |\n|-|-|\n| 3 | 4 |";
        let html = to_html(tables, Lang::En);
        for row in [
            r#"<tr><td>1</td><td data-label="b &amp; &quot;c&quot;">2</td></tr>"#,
            r#"<tr><td>3</td><td data-label="E">4</td></tr>"#,
        ] {
            assert!(html.contains(row), "{html}");
        }
    }
}
