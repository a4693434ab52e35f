//! The reference page for one rule in the catalog of known errors.

use super::{diagnosis_link, site_url};
use tsunagu_catalog::text::{Label, operation, persistence};
use tsunagu_catalog::{Rule, catalog};
use tsunagu_diagnosis_view::risk;
use tsunagu_i18n::Lang;
use tsunagu_site::lesson::Lesson;
use tsunagu_site::lessons::LESSONS;
use tsunagu_site::paths;
use tsunagu_ui::components::Command;
use tsunagu_why::text as why;
use yew::prelude::*;

/// Renders the entry of a rule.
pub(super) fn view(rule: &'static Rule, lang: Lang) -> Html {
    let source = |url: &'static String| {
        html! { <li><a href={url.as_str()}>{ url.trim_start_matches("https://") }</a></li> }
    };
    html! {
        <article class="entry">
            <p class="breadcrumb">
                <a href="index.html">{ Label::AllErrors.text(lang) }</a>
                { " / " }
                <code>{ &rule.id }</code>
            </p>
            <h1>{ rule.summary.get(lang) }</h1>
            <div class="prose">
                { facts(rule, lang) }
                if let Some(example) = rule.examples.first() {
                    <h2>{ Label::Example.text(lang) }</h2>
                    <pre translate="no">{ example.trim() }</pre>
                }
                <h2>{ Label::Explanation.text(lang) }</h2>
                <p>{ rule.explanation.get(lang) }</p>
                <h2>{ why::Label::Confirm.text(lang) }</h2>
                <p>{ rule.confirm.instruction(lang) }</p>
                <div class="why" translate="no">
                    <Command {lang} line={rule.confirm.command.as_str()} />
                </div>
                <h2>{ Label::Fix.text(lang) }</h2>
                { rule.full_risk(lang).map(|text| risk(&text, lang)) }
                <p>{ rule.fix.get(lang) }</p>
                <p>{ diagnosis_link(lang) }</p>
            </div>
            if let Some(lesson) = lesson(rule) {
                <a class="next-lesson" href={site_url(&paths::lesson(lesson.slug, lang))}>
                    <small>{ Label::Lesson.text(lang) }</small>
                    <strong>{ lesson.title(lang) }{ " →" }</strong>
                    <span>{ lesson.question.text(lang) }</span>
                </a>
            }
            <div class="reference">
                <h2>{ Label::Sources.text(lang) }</h2>
                <ul>{ for rule.sources.iter().map(source) }</ul>
            </div>
        </article>
    }
}

/// Returns the lesson that explains the background of a rule.
pub(super) fn lesson(rule: &Rule) -> Option<&'static Lesson> {
    let slug = rule.lesson.as_deref()?;
    LESSONS.iter().find(|lesson| lesson.slug == slug)
}

/// Renders the driver, the failing operation, and whether a retry can succeed.
fn facts(rule: &Rule, lang: Lang) -> Html {
    html! {
        <dl>
            if let Some(driver) = catalog().driver(&rule.driver) {
                <dt>{ Label::Driver.text(lang) }</dt>
                <dd><a href={format!("index.html#{}", driver.id)}>{ driver.display_name(lang) }</a></dd>
            }
            <dt>{ Label::Operation.text(lang) }</dt>
            <dd>{ operation(rule.operation, lang) }</dd>
            <dt>{ Label::Persistence.text(lang) }</dt>
            <dd>{ persistence(rule.persistence, lang) }</dd>
        </dl>
    }
}
