//! The parts of a diagnosis that both the site and `tsunagu watch` display.

mod playback;

pub use playback::TimelineView;

use crate::components::{Command, Icon, Shape};
use tsunagu_diagnose::{LocalizedDiagnostic, LocalizedFix, Resolution};
use tsunagu_i18n::Lang;
use tsunagu_i18n::why::{Label, within};
use yew::prelude::*;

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

/// Renders the headline: what is waiting for what, and whether it will recover.
pub fn headline(diagnostic: &LocalizedDiagnostic) -> Html {
    // A PV that is about to be deleted is shown as a failure, whatever the resolution.
    let shape = if diagnostic.deletes.is_empty() {
        resolution_icon(diagnostic.resolution)
    } else {
        Shape::Cross
    };
    html! {
        <h2 data-role="verdict">
            <Icon {shape} />
            <span>{ &diagnostic.headline }{ " " }<em>{ &diagnostic.outlook }</em></span>
        </h2>
    }
}

/// Renders a fix with its risk, commands and expected duration.
pub fn instructions(fix: &LocalizedFix, lang: Lang) -> Html {
    html! {
        <>
            <strong>{ &fix.description }</strong>
            if let Some(risk) = &fix.risk {
                <p class="risk"><b>{ Label::Risk.text(lang) }{ ": " }</b><span>{ risk }</span></p>
            }
            { for fix.commands.iter().map(|line| html! { <Command {lang} line={line.clone()} /> }) }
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
