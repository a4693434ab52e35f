//! The list of all rules. `reference.js` filters it.

use super::{diagnosis_link, site_url};
use tsunagu_catalog::text::Label;
use tsunagu_catalog::{Driver, Rule, catalog};
use tsunagu_i18n::Lang;
use tsunagu_site::{SiteText, paths};
use yew::prelude::*;

/// Renders the filters, and the rules of each driver.
pub(super) fn view(lang: Lang) -> Html {
    let mut drivers: Vec<&Driver> = catalog().drivers().iter().collect();
    drivers.sort_by_key(|driver| driver.display_name(lang).to_lowercase());
    let options = drivers.iter().map(
        |driver| html! { <option value={driver.id.clone()}>{ driver.display_name(lang) }</option> },
    );
    html! {
        <div class="index">
            <h1>{ Label::Title.text(lang) }</h1>
            <div class="prose">
                <p>{ Label::Lead.text(lang) }</p>
                <p>{ Label::NotListed.text(lang) }</p>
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
                    { Label::Matches.text(lang) }<span>{ catalog().rules().len() }</span>
                </p>
            </div>
            { for drivers.iter().map(|driver| section(driver, lang)) }
        </div>
    }
}

fn section(driver: &Driver, lang: Lang) -> Html {
    let rules = catalog().rules().iter();
    let rows = rules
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
    let keywords = format!("{} {}", driver.id, driver.display_name(lang));
    let patterns: Vec<String> = rule.patterns.iter().map(ToString::to_string).collect();
    html! {
        <li data-keywords={keywords} data-patterns={patterns.join("\n")}>
            <a href={format!("{}.html", rule.id)}>
                <code>{ &rule.id }</code>{ " " }{ rule.summary.get(lang) }
            </a>
        </li>
    }
}
