//! The cards for selecting a fix.

use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::Scene;
use tsunagu_lessons::node_failure::simulation::{FixResult, Risk, Simulation};
use tsunagu_lessons::node_failure::text::{self as messages, Label};
use tsunagu_model::cluster::examples::{Fix, Outage};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// Properties for [`Fixes`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct FixesProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The scene. Except in [`Scene::Full`], only the fixes in `tried` show their results.
    pub(super) scene: Scene,
    pub(super) tried: Vec<Fix>,
    /// The result of each fix.
    pub(super) simulation: Rc<Simulation>,
    /// The outage that the hint suggests next. If it differs from the current outage only in its
    /// fix, the card for that fix is highlighted.
    pub(super) next: Option<Outage>,
    /// Called with the new outage when a fix is selected.
    pub(super) onselect: Callback<Outage>,
}

/// A card for each fix, showing when the pod runs again and what the fix risks.
#[component]
pub(super) fn Fixes(props: &FixesProps) -> Html {
    let FixesProps {
        lang, scene, next, ..
    } = *props;
    let card = |result: &FixResult| {
        let FixResult { outage, risk, .. } = *result;
        let (shape, class) = match risk {
            Risk::OneWriter => (Shape::Check, None),
            Risk::SafeOnlyIfOff | Risk::SharedWriters => (Shape::Question, Some("warning")),
            Risk::Unconfirmed | Risk::Damage(_) => (Shape::Cross, Some("danger")),
        };
        html! {
            <button
                key={outage.fix.as_str()}
                type="button"
                class={classes!("fix-option", (next == Some(outage)).then_some("suggested"))}
                data-action="fix"
                data-value={outage.fix.as_str()}
                data-recovers={result.outcome.recovery.is_some().to_string()}
                data-risk={risk.as_str()}
                aria-pressed={(outage == props.simulation.outage).to_string()}
                onclick={props.onselect.reform(move |_: MouseEvent| outage)}
            >
                <span>{ messages::fix_label(outage.fix, outage.failure).text(lang) }</span>
                if scene == Scene::Full || props.tried.contains(&outage.fix) {
                    <strong>{ messages::recovery_time(result, lang) }</strong>
                    <small {class}><Icon {shape} />{ messages::risk_label(result).text(lang) }</small>
                } else {
                    <strong>{ "?" }</strong><small />
                }
            </button>
        }
    };
    html! {
        <div class="fix-options" role="group" aria-label={Label::Fixes.text(lang)}>
            { for props.simulation.fixes.iter().filter(|it| scene.fixes().contains(&it.outage.fix)).map(card) }
        </div>
    }
}
