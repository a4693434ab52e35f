//! The list of PVs that the PVC could bind to.

use tsunagu_i18n::Lang;
use tsunagu_i18n::rule_book::{self as messages, Label};
use tsunagu_lessons::rule_book::UserAction;
use tsunagu_lessons::rule_book::static_provisioning::{
    Field, MatchResult, Outcome, Request, StaticVolume, VOLUMES, VolumeMatch,
};
use tsunagu_model::cluster::Rule;
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// Properties for [`VolumeList`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct VolumeListProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current spec of the PVC.
    pub(super) request: Request,
    /// The binding result for each PV, or `None` before the first click.
    pub(super) result: Option<MatchResult>,
    /// The index of the PV that the reader last clicked.
    pub(super) inspected: Option<usize>,
    /// The click to highlight as the suggestion.
    pub(super) next: Option<UserAction>,
    /// Called when the reader clicks a PV.
    pub(super) onclick: Callback<UserAction>,
}

/// The PVs as bars scaled to their capacity, with a marker at the requested size, followed by the
/// PV that could be provisioned.
#[component]
pub(super) fn VolumeList(props: &VolumeListProps) -> Html {
    let VolumeListProps {
        lang,
        request,
        result,
        inspected,
        next,
        onclick,
    } = props;
    let largest = VOLUMES
        .iter()
        .filter_map(|volume| volume.quantity().value())
        .max()
        .unwrap_or(1);
    let percent = |bytes: i64| format!("{}%", bytes.min(largest) as f64 * 100.0 / largest as f64);
    let requested = request
        .quantity()
        .ok()
        .and_then(|size| size.value())
        .filter(|&bytes| bytes > 0);
    let exceeds_scale = requested.is_some_and(|bytes| bytes > largest);
    let has_selector = request.selected_options[Field::Selector as usize] > 0;

    let row = |(index, volume): (usize, &StaticVolume)| {
        let volume_match = result.map_or(VolumeMatch::NotChecked, |result| result.matches[index]);
        let (slug, shape, violated_rule) = match volume_match {
            VolumeMatch::NotChecked => ("not-checked", None, None),
            // The PVC may be bound to a PV that its pod cannot use.
            VolumeMatch::Chosen => (
                "ok",
                Some(Shape::Check),
                result.and_then(|result| result.pod.err()),
            ),
            VolumeMatch::Outranked(_) => ("outranked", None, None),
            VolumeMatch::Mismatch(rule) => (rule.as_str(), Some(Shape::Cross), Some(rule)),
        };
        let click = UserAction::CheckVolume(index);
        let class = classes!(
            (next.as_ref() == Some(&click)).then_some("suggested"),
            (*inspected == Some(index)).then_some("inspected")
        );
        let attribute = |rule: Rule, text: AttrValue| {
            html! {
                <span class={classes!((violated_rule == Some(rule)).then_some("mismatch"))}>
                    { text }
                </span>
            }
        };
        let modes = volume
            .modes
            .iter()
            .map(|mode| mode.as_str())
            .collect::<Vec<_>>()
            .join(", ");
        let storage_class = if volume.class.is_empty() {
            Label::NoClass.text(*lang)
        } else {
            volume.class
        };
        let claim_ref = format!("claimRef: {}", volume.claim);
        html! {
            <li key={volume.name} data-volume={volume.name} data-outcome={slug}>
                <button
                    type="button"
                    {class}
                    data-action="inspect"
                    onclick={onclick.reform(move |_: MouseEvent| click.clone())}
                >
                    <span class="name">
                        <b>{ volume.name }</b>
                        { attribute(Rule::VolumeTooSmall, volume.size.into()) }
                    </span>
                    <span class="match-result">
                        if let Some(shape) = shape {
                            <Icon {shape} />
                        }
                        { messages::note(volume_match, *lang) }
                    </span>
                    <span class="attributes">
                        { attribute(Rule::AccessModesMismatch, modes.into()) }
                        { attribute(Rule::StorageClassMismatch, storage_class.into()) }
                        if !volume.node.is_empty() {
                            { attribute(Rule::VolumeNodeAffinityConflict, volume.node.into()) }
                        }
                        if !volume.claim.is_empty() {
                            { attribute(Rule::VolumeAlreadyBound, claim_ref.into()) }
                        }
                        if has_selector && !volume.disk.is_empty() {
                            <span>{ "disk: " }{ volume.disk }</span>
                        }
                    </span>
                    <svg class="size" aria-hidden="true">
                        <rect class="track" y="4" width="100%" height="6" rx="3" />
                        <rect
                            class="capacity"
                            y="4"
                            width={percent(volume.quantity().value().unwrap_or_default())}
                            height="6"
                            rx="3"
                        />
                        if let Some(requested) = requested.filter(|_| !exceeds_scale) {
                            <rect
                                class="request-marker"
                                x={percent(requested)}
                                width="2"
                                height="14"
                            />
                        }
                    </svg>
                </button>
            </li>
        }
    };

    let outcome = result.map(|result| result.outcome);
    let provisioned = outcome == Some(Outcome::Provisioned);
    html! {
        <ul class="volumes" aria-label={Label::Volumes.text(*lang)}>
            <li key="scale" class="scale" aria-hidden="true">
                if let Some(requested) = requested {
                    <svg>
                        <text
                            class={classes!(exceeds_scale.then_some("off-scale"))}
                            x={percent(requested)}
                            y="12"
                        >
                            { request.size.trim() }
                            { if exceeds_scale { " →" } else { "" } }
                        </text>
                        if !exceeds_scale {
                            <rect
                                class="request-marker"
                                x={percent(requested)}
                                y="16"
                                width="2"
                                height="6"
                            />
                        }
                    </svg>
                }
            </li>
            { for VOLUMES.iter().enumerate().map(row) }
            <li
                key="new"
                class="new"
                data-volume="new"
                data-outcome={if provisioned { "ok" } else { "not-checked" }}
            >
                <span class="name">{ Label::NewVolume.text(*lang) }<span>{ "standard" }</span></span>
                <span class="match-result">
                    if provisioned {
                        <Icon shape={Shape::Check} />
                    }
                    { outcome.map(|outcome| messages::note_on_new_volume(outcome, *lang)) }
                </span>
            </li>
        </ul>
    }
}
