//! The list of all rules. `reference.js` filters it.

use super::{diagnosis_link, site_url};
use tsunagu_catalog::text::Label;
use tsunagu_catalog::{Driver, Rule, catalog, common_errors};
use tsunagu_i18n::Lang;
use tsunagu_site::{SiteText, paths};
use yew::prelude::*;

/// How many of the most common errors are listed first.
const MAX_COMMON: usize = 20;

/// Renders the filters, the most common errors, and the rules of each driver.
pub(super) fn view(lang: Lang) -> Html {
    let mut drivers: Vec<&Driver> = catalog().drivers().iter().collect();
    drivers.sort_by_key(|driver| {
        (
            driver.id != "kubernetes",
            driver.display_name(lang).to_lowercase(),
        )
    });
    let common = common_errors()
        .take(MAX_COMMON)
        .map(|rule| html! { <li>{ link(rule, lang) }</li> });
    let options = drivers.iter().map(
        |driver| html! { <option value={driver.id.clone()}>{ driver.display_name(lang) }</option> },
    );
    html! {
        <div class="index">
            <h1>{ Label::Title.text(lang) }</h1>
            <div class="prose">
                <p>{ Label::Lead.text(lang) }</p>
                <p>
                    { diagnosis_link(lang) }{ " · " }
                    <a href={site_url(&paths::rules(lang))}>{ SiteText::Rules.text(lang) }</a>
                </p>
            </div>
            <div class="filters" role="search">
                <label>
                    { Label::Filter.text(lang) }
                    <input type="search" placeholder={Label::FilterHint.text(lang)} />
                </label>
                <label>
                    { Label::Driver.text(lang) }
                    <select>
                        <option value="">{ Label::AllDrivers.text(lang) }</option>
                        { for options }
                    </select>
                </label>
                <p role="status">
                    { Label::Matches.text(lang) }<span>{ listed().count() }</span>
                </p>
            </div>
            <div class="common">
                <h2>{ Label::MostCommon.text(lang) }</h2>
                <ul>{ for common }</ul>
            </div>
            { for drivers.iter().map(|driver| section(driver, lang)) }
        </div>
    }
}

/// Returns the rules that have their own error text.
fn listed() -> impl Iterator<Item = &'static Rule> {
    catalog()
        .rules()
        .iter()
        .filter(|rule| rule.clues.is_empty())
}

fn section(driver: &Driver, lang: Lang) -> Html {
    let rows = listed()
        .filter(|rule| rule.driver == driver.id)
        .map(|rule| row(rule, driver, lang));
    html! {
        <section id={driver.id.clone()}>
            <h2>{ driver.display_name(lang) }</h2>
            <ul>{ for rows }</ul>
        </section>
    }
}

/// Renders the link to a rule. The text filter searches its text, its `data-keywords` and its
/// `data-patterns`, which has one pattern per line.
fn row(rule: &Rule, driver: &Driver, lang: Lang) -> Html {
    let keywords = format!("{} {} {}", rule.id, driver.id, driver.display_name(lang));
    let patterns: Vec<String> = rule.patterns.iter().map(ToString::to_string).collect();
    html! {
        <li data-rule={rule.id.clone()} data-keywords={keywords} data-patterns={patterns.join("\n")}>
            { link(rule, lang) }
        </li>
    }
}

fn link(rule: &Rule, lang: Lang) -> Html {
    let url = match &rule.parent {
        Some(page) => format!("{page}.html#{}", rule.id),
        None => format!("{}.html", rule.id),
    };
    html! { <a href={url}><code>{ &rule.title }</code>{ " " }{ rule.summary.get(lang) }</a> }
}
