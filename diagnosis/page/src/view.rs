//! Renders the parts of a diagnosis.

mod command;
mod playback;

pub(crate) use command::Command;
pub(crate) use playback::TimelineView;

use tsunagu_catalog::text as reference;
use tsunagu_check::Finding;
use tsunagu_convert::text::within;
use tsunagu_i18n::Lang;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_why::text::Label;
use tsunagu_why::{LocalizedDiagnostic, LocalizedFix, Resolution, Severity, Step};
use yew::prelude::*;

/// Returns the icon for a [`Resolution`].
fn resolution_icon(resolution: Resolution) -> Shape {
    match resolution {
        Resolution::NeedsAction => Shape::Cross,
        Resolution::SelfResolving => Shape::Clock,
        Resolution::Healthy => Shape::Check,
        Resolution::Unknown => Shape::Question,
    }
}

/// Renders the headline, followed by the outlook, which states whether the problem will resolve.
///
/// In a diagnostic about unapplied manifests, `outlook` lists the assumptions of the simulation
/// instead. It is omitted here and rendered by [`assumptions`].
pub(crate) fn headline(diagnostic: &LocalizedDiagnostic) -> Html {
    let shape = match diagnostic.severity() {
        // A problem in a manifest is shown as a failure even if it is not certain to occur.
        _ if diagnostic.finding.is_some() => Shape::Cross,
        Severity::Failure => Shape::Cross,
        Severity::Warning => Shape::Exclamation,
        _ => resolution_icon(diagnostic.resolution),
    };
    html! {
        <h2 data-role="verdict">
            <Icon {shape} />
            <span>
                { &diagnostic.headline }
                if !diagnostic.is_about_manifests() {
                    { " " }<em>{ &diagnostic.outlook }</em>
                }
            </span>
        </h2>
    }
}

/// Renders what the simulation assumed, if the diagnostic is about manifests.
pub(crate) fn assumptions(diagnostic: &LocalizedDiagnostic) -> Html {
    html! {
        if diagnostic.is_about_manifests() {
            <p class="assumptions">{ &diagnostic.outlook }</p>
        }
    }
}

/// Renders the certainty and the rule ID of a problem in a manifest. Unlike in [`rule_id`], the ID
/// is not a link, because the error reference has no pages for these rules.
pub(crate) fn finding_rule(finding: &Finding, lang: Lang) -> Html {
    let certainty = match finding.severity {
        tsunagu_check::Severity::Error => Label::WillFail,
        _ => Label::CanFail,
    };
    html! {
        <p class="rule-id">
            <b class="certainty">{ certainty.text(lang) }</b>{ " " }
            <code>{ finding.rule.as_str() }</code>
        </p>
    }
}

/// Renders the ID of the rule that identified the root cause, as a link to `url`.
pub(crate) fn rule_id(id: &str, url: String, lang: Lang) -> Html {
    html! {
        <p class="rule-id">
            { reference::Label::KnownError.text(lang) }{ " " }
            // A new tab, because leaving the page would discard the reader's input.
            <a href={url} target="_blank"><code>{ id }</code></a>
        </p>
    }
}

/// Renders a warning.
fn risk(text: &str, lang: Lang) -> Html {
    html! { <p class="risk"><b>{ Label::Caution.text(lang) }{ ": " }</b><span>{ text }</span></p> }
}

/// Renders the steps of a fix and its expected duration.
pub(crate) fn steps(fix: &LocalizedFix, lang: Lang) -> Html {
    let step = |step: &Step<Option<String>, String>| {
        let instruction = |text: &str| html! { <p class="instruction">{ text }</p> };
        html! {
            <li>
                { for fix.paragraphs(step, instruction, |text| risk(text, lang)) }
                if let Some(line) = &step.command {
                    <Command {lang} line={line.clone()} />
                }
                if let Some(yaml) = &step.yaml {
                    <Command {lang} line={yaml.clone()} scroll=true />
                }
            </li>
        }
    };
    html! {
        <>
            <ol class="steps">{ for fix.steps.iter().map(step) }</ol>
            if let Some([_, latest]) = fix.recovery_secs {
                <span class="recovery-time">
                    <Icon shape={Shape::Clock} />{ within(latest, lang) }
                </span>
            }
        </>
    }
}

/// Returns the name of a value as it appears in `tsunagu why --json`.
pub(crate) fn slug(value: impl serde::Serialize) -> String {
    serde_json::to_string(&value)
        .unwrap_or_default()
        .replace('"', "")
}
