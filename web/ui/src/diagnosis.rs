//! The parts of a diagnosis that both the site and `tsunagu watch` display.

mod playback;

pub use playback::Happen;

use crate::components::{Command, Icon, Shape};
use tsunagu_diagnose::{Ends, LocalizedAnswer, LocalizedRemedy};
use tsunagu_words::Lang;
use tsunagu_words::why::{Label, within};
use yew::prelude::*;

/// The sign for how a wait ends.
#[must_use]
pub fn shape(ends: Ends) -> Shape {
    match ends {
        Ends::Never => Shape::Cross,
        Ends::Itself => Shape::Clock,
        Ends::Healthy => Shape::Check,
        Ends::Unknown => Shape::Question,
    }
}

/// What waits for what, and whether that ends.
pub fn headline(answer: &LocalizedAnswer) -> Html {
    html! {
        <h2 data-role="verdict">
            <Icon shape={if answer.deletes.is_empty() { shape(answer.ends) } else { Shape::Cross }} />
            <span>{ &answer.sentence }{ " " }<em>{ &answer.outlook }</em></span>
        </h2>
    }
}

/// What to do for a way out, what it risks, and how long it takes.
pub fn instructions(way: &LocalizedRemedy, lang: Lang) -> Html {
    html! {
        <>
            <strong>{ &way.sentence }</strong>
            if let Some(risk) = &way.risk {
                <p class="risk"><b>{ Label::Risk.text(lang) }{ ": " }</b><span>{ risk }</span></p>
            }
            { for way.commands.iter().map(|line| html! { <Command {lang} line={line.clone()} /> }) }
            if let Some([_, latest]) = way.after {
                <span class="after"><Icon shape={Shape::Clock} />{ within(latest, lang) }</span>
            }
        </>
    }
}

/// As `tsunagu why --json` has it.
pub fn slug(value: impl serde::Serialize) -> String {
    serde_json::to_string(&value).unwrap_or_default().replace('"', "")
}
