//! The reference page for one rule in the catalog of known errors.

use super::{diagnosis_link, site_url};
use crate::view::{Command, steps};
use tsunagu_catalog::text::{Label, operation, persistence};
use tsunagu_catalog::{Rule, catalog};
use tsunagu_i18n::Lang;
use tsunagu_site::lesson::Lesson;
use tsunagu_site::lessons::LESSONS;
use tsunagu_site::paths;
use tsunagu_ui::ARROW;
use tsunagu_why::{LocalizedFix, text as why};
use yew::prelude::*;

/// Renders the entry of a rule.
pub(super) fn view(rule: &'static Rule, lang: Lang) -> Html {
    let source = |url: &'static String| {
        html! { <li><a href={url.as_str()}>{ url.trim_start_matches("https://") }</a></li> }
    };
    let causes = Vec::from_iter(catalog().causes(rule));
    let mut sources = Vec::from_iter(&rule.sources);
    for url in causes.iter().flat_map(|cause| &cause.sources) {
        if !sources.contains(&url) {
            sources.push(url);
        }
    }
    html! {
        <article class="entry">
            <p class="breadcrumb">
                <a href="index.html">{ Label::AllErrors.text(lang) }</a>
                { " / " }
                <code>{ &rule.id }</code>
            </p>
            <h1 lang="en" translate="no">{ &rule.title }</h1>
            <div class="prose">
                <p>{ rule.summary.get(lang) }</p>
                { facts(rule, lang) }
                { example(rule, lang) }
                <h2>{ Label::Explanation.text(lang) }</h2>
                <p>{ rule.explanation.get(lang) }</p>
                <h2>{ why::Label::Confirm.text(lang) }</h2>
                { confirm(rule, lang) }
                <h2>{ Label::Fix.text(lang) }</h2>
                { fix(rule, lang) }
                if !causes.is_empty() {
                    <h2>{ Label::OtherCauses.text(lang) }</h2>
                    { for causes.iter().map(|other| cause(other, rule, lang)) }
                }
                <p>{ diagnosis_link(lang) }</p>
            </div>
            if let Some(lesson) = lesson(rule) {
                <a class="next-lesson" href={site_url(&paths::lesson(lesson.slug, lang))}>
                    <small>{ Label::Lesson.text(lang) }</small>
                    <strong>{ lesson.title(lang) }{ ARROW }</strong>
                    <span>{ lesson.question.text(lang) }</span>
                </a>
            }
            <div class="reference">
                <h2>{ Label::Sources.text(lang) }</h2>
                <ul>{ for sources.into_iter().map(source) }</ul>
            </div>
        </article>
    }
}

/// Renders what distinguishes a cause from its `parent`.
fn cause(cause: &Rule, parent: &Rule, lang: Lang) -> Html {
    let driver = catalog()
        .driver(&cause.driver)
        .filter(|driver| driver.id != parent.driver);
    let clues = Vec::from_iter(cause.clues.iter().map(ToString::to_string));
    html! {
        <section class="cause" id={cause.id.clone()}>
            <h3>
                if let Some(driver) = driver {
                    { driver.display_name(lang) }{ ": " }
                }
                { cause.summary.get(lang) }
            </h3>
            if clues.is_empty() {
                <pre translate="no">{ &cause.title }</pre>
            } else {
                <p>{ Label::Clues.text(lang) }{ ": " }<code>{ clues.join(", ") }</code></p>
            }
            if cause.confirm.command != parent.confirm.command {
                { confirm(cause, lang) }
            }
            { fix(cause, lang) }
        </section>
    }
}

fn example(rule: &Rule, lang: Lang) -> Html {
    html! {
        if let Some(example) = rule.examples.first() {
            <h2>{ Label::Example.text(lang) }</h2>
            <pre translate="no">{ example.trim() }</pre>
        }
    }
}

fn confirm(rule: &Rule, lang: Lang) -> Html {
    html! {
        <>
            <p>{ rule.confirm.instruction(lang) }</p>
            <div class="why" translate="no">
                <Command {lang} line={rule.confirm.command.clone()} />
            </div>
        </>
    }
}

fn fix(rule: &Rule, lang: Lang) -> Html {
    let fixes = LocalizedFix::of_rule(rule, lang);
    html! {
        <div class="why">
            for (index, fix) in fixes.iter().enumerate() {
                if index > 0 {
                    <strong class="alternative">{ tsunagu_why::text::Label::Alternative.text(lang) }</strong>
                }
                <div class="fix">{ steps(fix, lang) }</div>
            }
        </div>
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
