use tsunagu_lessons::rule_book::Press;
use tsunagu_lessons::rule_book::static_provisioning::{
    Answer, Field, Fit, Outcome, Request, StaticVolume, VOLUMES,
};
use tsunagu_model::cluster::Rule;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_words::Lang;
use tsunagu_words::rule_book::{self as words, Label};
use yew::prelude::*;

/// Properties for [`VolumeList`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct VolumeListProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current spec of the PVC.
    pub(super) request: Request,
    /// The binding result for each PV, or `None` before the first click.
    pub(super) answer: Option<Answer>,
    /// The index of the PV that the reader just asked about.
    pub(super) about: Option<usize>,
    /// The click to highlight as the suggestion.
    pub(super) next: Option<Press>,
    /// Called when the reader asks about a PV.
    pub(super) onpress: Callback<Press>,
}

/// The PVs as bars scaled to their capacity, with a marker at the requested size, followed by the
/// disk that could be provisioned.
#[component]
pub(super) fn VolumeList(props: &VolumeListProps) -> Html {
    let VolumeListProps { lang, request, answer, about, next, onpress } = props;
    let largest = VOLUMES.iter().filter_map(|volume| volume.quantity().value()).max().unwrap_or(1);
    let share = |bytes: i64| format!("{}%", bytes.min(largest) as f64 * 100.0 / largest as f64);
    let asked = request.quantity().ok().and_then(|size| size.value()).filter(|&bytes| bytes > 0);
    let beyond = asked.is_some_and(|bytes| bytes > largest);
    let volume = |(at, volume): (usize, &StaticVolume)| {
        let fit = answer.map_or(Fit::Unseen, |answer| answer.fits[at]);
        let (slug, shape, wrong) = match fit {
            Fit::Unseen => ("unseen", None, None),
            // The PVC may be bound to a PV that its pod cannot use.
            Fit::Chosen => ("ok", Some(Shape::Check), answer.and_then(|answer| answer.pod.err())),
            Fit::After(_) => ("after", None, None),
            Fit::Mismatch(rule) => (rule.as_str(), Some(Shape::Cross), Some(rule)),
        };
        let press = Press::Ask(at);
        let class = classes!(
            (next.as_ref() == Some(&press)).then_some("next"),
            (*about == Some(at)).then_some("asked")
        );
        let fact = |rule: Rule, text: AttrValue| {
            html! { <span class={classes!((wrong == Some(rule)).then_some("wrong"))}>{ text }</span> }
        };
        let modes = volume.modes.iter().map(|mode| mode.as_str()).collect::<Vec<_>>().join(", ");
        html! {
            <li key={volume.name} data-volume={volume.name} data-outcome={slug}>
                <button type="button" {class} data-action="ask" onclick={onpress.reform(move |_: MouseEvent| press.clone())}>
                    <span class="name"><b>{ volume.name }</b>{ fact(Rule::VolumeTooSmall, volume.size.into()) }</span>
                    <span class="said">
                        if let Some(shape) = shape {
                            <Icon {shape} />
                        }
                        { words::note(fit, *lang) }
                    </span>
                    <span class="facts">
                        { fact(Rule::AccessModesMismatch, modes.into()) }
                        { fact(Rule::ClassMismatch, if volume.class.is_empty() { Label::NoClass.text(*lang) } else { volume.class }.into()) }
                        if !volume.node.is_empty() {
                            { fact(Rule::VolumeAffinity, volume.node.into()) }
                        }
                        if !volume.claim.is_empty() {
                            { fact(Rule::VolumeTaken, format!("claimRef: {}", volume.claim).into()) }
                        }
                        if request.chosen[Field::Selector as usize] > 0 && !volume.disk.is_empty() {
                            <span>{ "disk: " }{ volume.disk }</span>
                        }
                    </span>
                    <svg class="size" aria-hidden="true">
                        <rect class="room" y="4" width="100%" height="6" rx="3" />
                        <rect class="has" y="4" width={share(volume.quantity().value().unwrap_or_default())} height="6" rx="3" />
                        if let Some(asked) = asked.filter(|_| !beyond) {
                            <rect class="asks" x={share(asked)} width="2" height="14" />
                        }
                    </svg>
                </button>
            </li>
        }
    };
    let outcome = answer.map(|answer| answer.outcome);
    let made = outcome == Some(Outcome::Provisioned);
    html! {
        <ul class="volumes" aria-label={Label::Volumes.text(*lang)}>
            <li key="scale" class="scale" aria-hidden="true">
                if let Some(asked) = asked {
                    <svg>
                        <text class={classes!(beyond.then_some("beyond"))} x={share(asked)} y="12">{ request.size.trim() }{ if beyond { " →" } else { "" } }</text>
                        if !beyond {
                            <rect class="asks" x={share(asked)} y="16" width="2" height="6" />
                        }
                    </svg>
                }
            </li>
            { for VOLUMES.iter().enumerate().map(volume) }
            <li key="new" class="new" data-volume="new" data-outcome={if made { "ok" } else { "unseen" }}>
                <span class="name">{ Label::NewDisk.text(*lang) }<span>{ "standard" }</span></span>
                <span class="said">
                    if made {
                        <Icon shape={Shape::Check} />
                    }
                    { outcome.map(|outcome| words::note_on_new_disk(outcome, *lang)) }
                </span>
            </li>
        </ul>
    }
}
