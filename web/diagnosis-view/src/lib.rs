//! The parts of a diagnosis that both the diagnosis page and `tsunagu watch` display.

mod playback;

pub use playback::{TimelineView, pod_picture};

use tsunagu_catalog::text as reference;
use tsunagu_check::{Certainty, Finding};
use tsunagu_convert::text::within;
use tsunagu_i18n::Lang;
use tsunagu_ui::components::{Command, Icon, Shape};
use tsunagu_why::text::Label;
use tsunagu_why::{LocalizedDiagnostic, LocalizedFix, Resolution};
use yew::prelude::*;

/// The CSS of a diagnosis and its input. Must follow [`tsunagu_ui::style::PAGE_STYLE`].
pub const STYLE: &str = include_str!("why.css");

/// Returns the icon for a [`Resolution`].
#[must_use]
pub fn resolution_icon(resolution: Resolution) -> Shape {
    match resolution {
        Resolution::Never => Shape::Cross,
        Resolution::Automatic => Shape::Clock,
        Resolution::Healthy => Shape::Check,
        Resolution::Unknown => Shape::Question,
    }
}

/// Renders the headline, followed by the outlook, which states whether the problem will resolve.
///
/// In a diagnostic about unapplied manifests, `outlook` lists the assumptions of the simulation
/// instead. It is omitted here and rendered by [`assumptions`].
pub fn headline(diagnostic: &LocalizedDiagnostic) -> Html {
    // A problem in a manifest or a pending PV deletion is shown as a failure, regardless of the
    // resolution.
    let shape = if !diagnostic.deletes.is_empty() || diagnostic.finding.is_some() {
        Shape::Cross
    } else if diagnostic.is_degraded() {
        Shape::Exclamation
    } else {
        resolution_icon(diagnostic.resolution)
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
pub fn assumptions(diagnostic: &LocalizedDiagnostic) -> Html {
    html! {
        if diagnostic.is_about_manifests() {
            <p class="assumptions">{ &diagnostic.outlook }</p>
        }
    }
}

/// Renders the certainty and the rule ID of a problem in a manifest. Unlike in [`rule_id`], the ID
/// is not a link, because the error reference has no pages for these rules.
pub fn finding_rule(finding: &Finding, lang: Lang) -> Html {
    let certainty = match finding.certainty {
        Certainty::WillFail => Label::WillFail,
        Certainty::CanFail => Label::CanFail,
    };
    html! {
        <p class="rule-id">
            <b class="certainty">{ certainty.text(lang) }</b>{ " " }
            <code>{ finding.rule.as_str() }</code>
        </p>
    }
}

/// Renders the ID of the rule that identified the root cause, as a link if `url` is set.
pub fn rule_id(id: &str, url: Option<String>, lang: Lang) -> Html {
    html! {
        <p class="rule-id">
            { reference::Label::KnownError.text(lang) }{ " " }
            if let Some(url) = url {
                // A new tab, because leaving the page would discard the reader's input.
                <a href={url} target="_blank"><code>{ id }</code></a>
            } else {
                <code>{ id }</code>
            }
        </p>
    }
}

/// Renders the catalog's explanation of a known error, if there is one.
pub fn background(diagnostic: &LocalizedDiagnostic, lang: Lang) -> Html {
    html! {
        if let Some(background) = diagnostic.background() {
            <h3>{ Label::Background.text(lang) }</h3>
            <p class="about-error">{ background }</p>
        }
    }
}

/// Renders the command that confirms the root cause, if there is one.
pub fn confirmation(diagnostic: &LocalizedDiagnostic, lang: Lang) -> Html {
    html! {
        if let Some(confirm) = &diagnostic.confirm {
            <h3>{ Label::Confirm.text(lang) }</h3>
            <div class="confirm">
                <p>{ &confirm.instruction }</p>
                <Command {lang} line={confirm.command.clone()} />
            </div>
        }
    }
}

/// Renders the risk of a fix.
pub fn risk(text: &str, lang: Lang) -> Html {
    caveat(Label::Caution, &[text], lang)
}

/// Renders warnings under one label: a single one as a paragraph, and several as a list.
fn caveat(label: Label, warnings: &[&str], lang: Lang) -> Html {
    let label = html! { <b>{ label.text(lang) }{ ": " }</b> };
    match warnings {
        [] => Html::default(),
        [only] => html! { <p class="risk">{ label }<span>{ *only }</span></p> },
        several => html! {
            <div class="risk">
                { label }
                <ul>{ for several.iter().map(|warning| html! { <li>{ *warning }</li> }) }</ul>
            </div>
        },
    }
}

/// Returns the label for [`LocalizedFix::risk`]: "Cost" for a change to the manifests, and
/// "Caution" otherwise.
#[must_use]
pub fn risk_label(fix: &LocalizedFix) -> Label {
    match fix.yaml {
        Some(_) => Label::Cost,
        None => Label::Caution,
    }
}

/// Renders a fix with its risk, commands or YAML, notes, and expected duration.
pub fn instructions(fix: &LocalizedFix, lang: Lang) -> Html {
    let warning = || caveat(risk_label(fix), &fix.warnings(), lang);
    html! {
        <>
            if fix.leads_with_risk() {
                { warning() }
            }
            <strong>{ &fix.description }</strong>
            if !fix.leads_with_risk() {
                { warning() }
            }
            { for fix.commands.iter().map(|line| html! { <Command {lang} line={line.clone()} /> }) }
            if let Some(yaml) = &fix.yaml {
                <Command {lang} line={yaml.clone()} scroll=true />
            }
            for note in &fix.notes {
                <p class="fix-note"><b>{ Label::Note.text(lang) }{ ": " }</b><span>{ note }</span></p>
            }
            if let Some([_, latest]) = fix.recovery_secs {
                <span class="recovery-time">
                    <Icon shape={Shape::Clock} />{ within(latest, lang) }
                </span>
            }
        </>
    }
}

/// Returns the name of a value as it appears in `tsunagu why --json`.
pub fn slug(value: impl serde::Serialize) -> String {
    serde_json::to_string(&value)
        .unwrap_or_default()
        .replace('"', "")
}
