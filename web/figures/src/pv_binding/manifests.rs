//! The objects that the reader edits: the PVC, its StorageClass and its pod.

use crate::figure::Context;
use tsunagu_i18n::Lang;
use tsunagu_lessons::pv_binding::static_provisioning::{Field, MatchResult, Outcome, Request};
use tsunagu_lessons::pv_binding::text::Label;
use tsunagu_lessons::pv_binding::{Scene, UserAction};
use tsunagu_model::volume::AccessMode;
use tsunagu_ui::components::{Choice, ChoiceOption, Icon, Shape};
use yew::prelude::*;

/// One card per object, each with the fields that belong to it.
pub(super) struct Manifests<'a> {
    /// The current values of the fields.
    pub(super) request: &'a Request,
    /// The binding result, or `None` while the reader can still guess it. Until then, a small figure
    /// marks no option as selected.
    pub(super) result: Option<MatchResult>,
    /// The actions that get a control. A field that has none shows its value.
    pub(super) controls: &'a [UserAction],
    pub(super) context: &'a Context<UserAction>,
}

impl Manifests<'_> {
    pub(super) fn render(&self) -> Html {
        let Manifests {
            request,
            result,
            controls,
            ..
        } = *self;
        let Context {
            lang,
            next,
            on_click,
            ..
        } = self.context;
        let has_control = |field| {
            (controls.iter())
                .any(|it| matches!(it, UserAction::SelectOption(it, _) if *it == field))
        };
        // Renders the controls of one field or, if the scene has none, its value.
        let line = |control: &'static str,
                    name: &'static str,
                    value: &str,
                    is_here: &dyn Fn(&UserAction) -> bool| {
            let clicks = Vec::from_iter(controls.iter().filter(|click| is_here(click)).cloned());
            // An out-of-range index selects none.
            let chosen = clicks
                .iter()
                .position(|click| request.is_unchanged_by(click));
            if clicks.is_empty() {
                return fixed(
                    name,
                    if value.is_empty() {
                        Label::Omitted.text(*lang)
                    } else {
                        value
                    },
                );
            }
            let note = chosen
                .is_none()
                .then(|| html! { <>{ ": " }<b>{ value }</b></> });
            let chosen = chosen
                .filter(|_| result.is_some() || request.scene == Scene::Full)
                .unwrap_or(clicks.len());
            let suggested = clicks.iter().position(|click| next.as_ref() == Some(click));
            let options = Vec::from_iter(clicks.iter().map(|click| option(click, *lang)));
            let onchoose = on_click.reform(move |option: usize| clicks[option].clone());
            html! {
                <div class="line">
                    <code>{ name }{ note }</code>
                    <Choice {control} legend={name} {options} {chosen} {onchoose} {suggested} />
                </div>
            }
        };
        let field = |control, field: Field| {
            let is_here = |click: &UserAction| matches!(click, UserAction::SelectOption(it, _) if *it == field);
            line(control, field.as_str(), request.value_of(field), &is_here)
        };
        let modes = Vec::from_iter(request.modes.iter().map(AccessMode::as_str)).join(", ");
        // Only a link can set these.
        let others = [Field::VolumeMode, Field::Selector].into_iter();
        let others = others.filter(|&field| request.selected_options[field as usize] > 0);

        let claim_phase = result.map(|result| match result.outcome {
            Outcome::Bound(_) | Outcome::Provisioned => phase("Bound", Shape::Check),
            Outcome::Pending(_) => phase("Pending", Shape::Cross),
            Outcome::Invalid(_) | Outcome::InvalidQuantity(_) => phase("Invalid", Shape::Cross),
        });
        let pod_phase = result.map(|result| match result.pod {
            Ok(()) => phase("Running", Shape::Check),
            Err(_) => phase("Pending", Shape::Cross),
        });
        let storage_class = request.storage_class().unwrap_or(Label::Unused.text(*lang));
        html! {
            <div class="manifests">
                <div role="group" aria-label="PVC" data-kind="PersistentVolumeClaim" data-term="pvc">
                    <header>
                        <span>{ "PVC " }<b>{ request.value_of(Field::Name) }</b></span>
                        { claim_phase }
                    </header>
                    { line("size", "storage", &request.size, &|it| matches!(it, UserAction::SetSize(_))) }
                    if controls.iter().any(|it| matches!(it, UserAction::SetAccessMode(_))) {
                        { line("mode", "accessModes", &modes, &|it| matches!(it, UserAction::SetAccessMode(_))) }
                    }
                    if request.scene != Scene::Size {
                        { field("class", Field::Class) }
                    }
                    { for others.map(|field| fixed(field.as_str(), request.value_of(field))) }
                </div>
                if has_control(Field::Binding) {
                    <div role="group" aria-label="StorageClass" data-kind="StorageClass">
                        <header><span>{ "StorageClass " }<b>{ storage_class }</b></span></header>
                        { field("binding", Field::Binding) }
                    </div>
                }
                if matches!(request.scene, Scene::Node | Scene::Full) {
                    <div role="group" aria-label="Pod" data-kind="Pod" data-term="pod">
                        <header><span>{ "Pod " }<b>{ "web" }</b></span>{ pod_phase }</header>
                        { field("node", Field::Node) }
                    </div>
                }
                if request.scene != Scene::Full {
                    <small>{ Label::Recreated.text(*lang) }</small>
                }
            </div>
        }
    }
}

/// Returns the radio button for an edit of a field.
pub(super) fn option(click: &UserAction, lang: Lang) -> ChoiceOption {
    let value = match click {
        UserAction::SetSize(size) => size,
        UserAction::SetAccessMode(index) => AccessMode::ALL[*index].as_str(),
        UserAction::SelectOption(field, index) => field.options()[*index],
        UserAction::CheckVolume(_) | UserAction::Bet(_) | UserAction::NextRound => "",
    };
    let (value, label) = match value {
        "" => ("absent", Label::Omitted.text(lang)),
        "\"\"" => ("empty", value),
        _ => (value, value),
    };
    ChoiceOption {
        value: value.to_owned().into(),
        label: label.to_owned().into(),
    }
}

/// Renders a field that has no control.
fn fixed(name: &str, value: &str) -> Html {
    html! { <code>{ name }{ ": " }<b>{ value }</b></code> }
}

/// Renders the status of an object.
fn phase(name: &'static str, shape: Shape) -> Html {
    html! {
        <span class={classes!("phase", (shape == Shape::Check).then_some("healthy"))} data-phase={name}>
            <Icon {shape} />
            { name }
        </span>
    }
}
