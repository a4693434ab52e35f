//! The cards for selecting a fix.

use super::reducer::{FixOutcome, Simulation};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::node_death::{self as messages, Label};
use tsunagu_lessons::node_death::LessonState;
use tsunagu_model::cluster::examples::{Fix, Outage};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// Properties for [`Fixes`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct FixesProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current state of the lesson.
    pub(super) state: LessonState,
    /// The simulation result.
    pub(super) simulation: Rc<Simulation>,
    /// The fix to highlight as the suggested click.
    pub(super) next: Option<Fix>,
    /// Called with the new state when a fix is selected.
    pub(super) onselect: Callback<LessonState>,
}

/// A card for each fix, showing when the pod runs again and what the fix risks.
#[component]
pub(super) fn Fixes(props: &FixesProps) -> Html {
    let FixesProps {
        lang,
        state,
        simulation,
        next,
        onselect,
    } = props;
    let card = |fix: Fix| {
        let selected = state.outage.fix == fix;
        let FixOutcome {
            outcome,
            if_partitioned,
        } = &simulation.fixes[fix as usize];
        let with_fix = LessonState {
            outage: Outage {
                fix,
                ..state.outage
            },
            ..*state
        };
        let risk = messages::risk_label(outcome, if_partitioned);
        let shape = match risk {
            Label::Safe => Shape::Check,
            Label::SafeIfOff | Label::TwoPods => Shape::Question,
            _ => Shape::Cross,
        };
        html! {
            <button
                key={fix.as_str()}
                type="button"
                class={classes!("fix-option", (*next == Some(fix)).then_some("suggested"))}
                data-action="fix"
                data-value={fix.as_str()}
                data-recovers={outcome.recovery.is_some().to_string()}
                data-damage={outcome.damage.map(|damage| damage.as_str())}
                aria-pressed={selected.to_string()}
                onclick={onselect.reform(move |_: MouseEvent| with_fix)}
            >
                <strong>{ messages::recovery_time(&with_fix, outcome, *lang) }</strong>
                <span>{ messages::fix_label(fix, state.outage.failure).text(*lang) }</span>
                <small class={classes!(outcome.damage.is_some().then_some("damage"))}>
                    <Icon {shape} />{ risk.text(*lang) }
                </small>
            </button>
        }
    };
    html! {
        <div class="fix-options" role="group" aria-label={Label::Fixes.text(*lang)}>
            { for Fix::ALL.map(card) }
        </div>
    }
}
