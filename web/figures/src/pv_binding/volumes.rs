//! The list of PVs that the PVC could bind to.

use tsunagu_i18n::Lang;
use tsunagu_lessons::pv_binding::static_provisioning::{
    Field, MatchResult, Outcome, Request, StaticVolume, VOLUMES, VolumeMatch,
};
use tsunagu_lessons::pv_binding::text::{self as messages, Label};
use tsunagu_lessons::pv_binding::{Scene, UserAction};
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
    let scene = props.request.scene;
    let has_size = props.result.is_some() || scene != Scene::Size;
    let scale = Scale::new(&props.request, has_size);
    let rows = scene
        .volumes()
        .iter()
        .map(|&index| volume_row(props, index, &scale));
    html! {
        <ul class="volumes" aria-label={Label::Volumes.text(props.lang)}>
            <li key="scale" class="scale" aria-hidden="true">
                { scale.label(&props.request.size) }
            </li>
            { for rows }
            if matches!(scene, Scene::Class | Scene::Full) {
                { new_volume_row(props.result.map(|result| result.outcome), props.lang) }
            }
        </ul>
    }
}

/// Renders the PV with this index in [`VOLUMES`].
fn volume_row(props: &VolumeListProps, index: usize, scale: &Scale) -> Html {
    let VolumeListProps {
        lang,
        result,
        inspected,
        ..
    } = *props;
    let volume = &VOLUMES[index];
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
        "row",
        (props.next.as_ref() == Some(&click)).then_some("suggested"),
        (inspected == Some(index)).then_some("inspected")
    );
    // The first option of the selector field is "no selector".
    let has_selector = props.request.selected_options[Field::Selector as usize] > 0;
    let is_button = props.request.scene == Scene::Full;
    let onclick = is_button.then(|| props.onclick.reform(move |_: MouseEvent| click.clone()));
    html! {
        <li key={volume.name} data-term="pv" data-volume={volume.name} data-outcome={slug}>
            <@{if is_button { "button" } else { "div" }} type={is_button.then_some("button")} {class} data-action={is_button.then_some("inspect")} {onclick}>
                <span class="name">
                    <b>{ volume.name }</b>
                    { attribute(Rule::VolumeTooSmall, violated_rule, volume.size) }
                </span>
                <span class="match-result">
                    if let Some(shape) = shape {
                        <Icon {shape} />
                    }
                    { messages::note(volume_match, lang) }
                </span>
                { attributes(volume, violated_rule, has_selector, lang) }
                { scale.bar(volume.quantity().value().unwrap_or_default()) }
            </@>
        </li>
    }
}

/// Renders the fields of a PV, other than its size, that are matched against the PVC.
fn attributes(
    volume: &StaticVolume,
    violated_rule: Option<Rule>,
    has_selector: bool,
    lang: Lang,
) -> Html {
    let modes = volume
        .modes
        .iter()
        .map(|mode| mode.as_str())
        .collect::<Vec<_>>()
        .join(", ");
    let storage_class = volume.class.unwrap_or(Label::NoClass.text(lang));
    let claim_ref = volume.claim.map(|claim| format!("claimRef: {claim}"));
    html! {
        <span class="attributes">
            { attribute(Rule::AccessModesMismatch, violated_rule, &modes) }
            { attribute(Rule::StorageClassMismatch, violated_rule, storage_class) }
            if let Some(node) = volume.node {
                { attribute(Rule::VolumeNodeAffinityConflict, violated_rule, node) }
            }
            if let Some(claim_ref) = claim_ref {
                { attribute(Rule::VolumeAlreadyBound, violated_rule, &claim_ref) }
            }
            if let Some(disk) = volume.disk.filter(|_| has_selector) {
                <span>{ "disk: " }{ disk }</span>
            }
        </span>
    }
}

/// Renders the value of a field, marked if the rule that checks it is the violated one.
fn attribute(rule: Rule, violated_rule: Option<Rule>, text: &str) -> Html {
    let class = classes!((violated_rule == Some(rule)).then_some("mismatch"));
    html! { <span {class}>{ text }</span> }
}

/// Renders the PV that the default StorageClass could provision.
fn new_volume_row(outcome: Option<Outcome>, lang: Lang) -> Html {
    let provisioned = outcome == Some(Outcome::Provisioned);
    html! {
        <li
            key="new"
            class="new"
            data-volume="new"
            data-outcome={if provisioned { "ok" } else { "not-checked" }}
        >
            <span class="name">{ Label::NewVolume.text(lang) }<span>{ "standard" }</span></span>
            <span class="match-result">
                if provisioned {
                    <Icon shape={Shape::Check} />
                }
                { outcome.map(|outcome| messages::note_on_new_volume(outcome, lang)) }
            </span>
        </li>
    }
}

/// The size axis that all PVs share. Sizes are in bytes.
struct Scale {
    /// The capacity of the largest PV, which is the end of the axis.
    largest: i64,
    /// The requested size, if it is valid.
    requested: Option<i64>,
}

impl Scale {
    fn new(request: &Request, has_size: bool) -> Scale {
        let volumes = request.scene.volumes().iter();
        let capacities = volumes.filter_map(|&index| VOLUMES[index].quantity().value());
        let requested = request.quantity().ok().and_then(|size| size.value());
        Scale {
            largest: capacities.max().unwrap_or(1),
            requested: requested.filter(|&bytes| has_size && bytes > 0),
        }
    }

    /// Returns the position of a size on the axis, as an SVG length.
    fn percent(&self, bytes: i64) -> String {
        format!(
            "{}%",
            bytes.min(self.largest) as f64 * 100.0 / self.largest as f64
        )
    }

    /// Returns the position of the requested size, unless it is invalid or off the scale.
    fn marker(&self) -> Option<String> {
        let requested = self.requested.filter(|&bytes| bytes <= self.largest)?;
        Some(self.percent(requested))
    }

    /// Renders the requested size, as the reader typed it, above its marker.
    fn label(&self, size: &str) -> Html {
        let Some(requested) = self.requested else {
            return Html::default();
        };
        let exceeds_scale = requested > self.largest;
        html! {
            <svg>
                <text
                    class={classes!(exceeds_scale.then_some("off-scale"))}
                    x={self.percent(requested)}
                    y="1em"
                >
                    { size.trim() }
                    { if exceeds_scale { " →" } else { "" } }
                </text>
                if let Some(x) = self.marker() {
                    <rect class="request-marker" {x} y="73%" width="2" height="27%" />
                }
            </svg>
        }
    }

    /// Renders a capacity as a bar, with a marker at the requested size.
    fn bar(&self, capacity: i64) -> Html {
        html! {
            <svg class="size" aria-hidden="true">
                <rect class="track" y="29%" width="100%" height="42%" rx="3" />
                <rect class="capacity" y="29%" width={self.percent(capacity)} height="42%" rx="3" />
                if let Some(x) = self.marker() {
                    <rect class="request-marker" {x} width="2" height="100%" />
                }
            </svg>
        }
    }
}
