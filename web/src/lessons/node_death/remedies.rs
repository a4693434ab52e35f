use super::reducer::Answer;
use tsunagu_lessons::node_death::Saved;
use tsunagu_model::cluster::small::{Outage, Remedy};
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_words::Lang;
use tsunagu_words::node_death::{self as words, Label};
use yew::prelude::*;

/// What [`Remedies`] are given.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct RemediesProps {
    /// The language.
    pub(super) lang: Lang,
    /// Where the reader is.
    pub(super) saved: Saved,
    /// What the model says.
    pub(super) answer: std::rc::Rc<Answer>,
    /// The one that shows the most now.
    pub(super) next: Option<Remedy>,
    /// Hears which is taken.
    pub(super) onact: Callback<Saved>,
}

/// Everything that can be done, each with when the pod runs again and what it risks.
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
