use super::reducer::Answer;
use tsunagu_lessons::node_death::Saved;
use tsunagu_model::cluster::small::{Outage, Remedy};
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_words::Lang;
use tsunagu_words::node_death::{self as words, Label};
use yew::prelude::*;

/// Properties for [`Fixes`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct RemediesProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current state of the lesson.
    pub(super) saved: Saved,
    /// The simulation result.
    pub(super) answer: std::rc::Rc<Answer>,
    /// The fix to highlight as the suggested click.
    pub(super) next: Option<Remedy>,
    /// Called with the new state when a fix is selected.
    pub(super) onact: Callback<Saved>,
}

/// A card for each fix, showing when the pod runs again and what the fix risks.
#[component]
pub(super) fn Remedies(props: &RemediesProps) -> Html {
    let RemediesProps { lang, saved, answer, next, onact } = props;
    let card = |remedy: Remedy| {
        let taken = saved.outage.remedy == remedy;
        let [outcome, unseen] = &answer.remedies[remedy as usize];
        let act = Saved { outage: Outage { remedy, ..saved.outage }, ..*saved };
        let risk = words::risk(outcome, unseen);
        let shape = match risk {
            Label::Safe => Shape::Check,
            Label::SafeIfOff | Label::TwoPods => Shape::Question,
            _ => Shape::Cross,
        };
        html! {
            <button
                key={remedy.as_str()}
                type="button"
                class={classes!("remedy", (*next == Some(remedy)).then_some("next"))}
                data-action="remedy"
                data-value={remedy.as_str()}
                data-back={outcome.back.is_some().to_string()}
                data-damage={outcome.damage.map(|damage| damage.as_str())}
                aria-pressed={taken.to_string()}
                onclick={onact.reform(move |_: MouseEvent| act)}
            >
                <strong>{ words::back(&act, outcome, *lang) }</strong>
                <span>{ words::remedy(remedy, saved.outage.failure).text(*lang) }</span>
                <small class={classes!(outcome.damage.is_some().then_some("damage"))}>
                    <Icon {shape} />{ risk.text(*lang) }
                </small>
            </button>
        }
    };
    html! {
        <div class="remedies" role="group" aria-label={Label::Remedies.text(*lang)}>
            { for Remedy::ALL.map(card) }
        </div>
    }
}
