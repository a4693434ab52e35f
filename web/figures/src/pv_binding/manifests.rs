//! The objects that the reader edits: the PVC, its StorageClass and its pod.

use tsunagu_i18n::Lang;
use tsunagu_lessons::pv_binding::UserAction;
use tsunagu_lessons::pv_binding::static_provisioning::{Field, MatchResult, Outcome, Request};
use tsunagu_lessons::pv_binding::text::Label;
use tsunagu_model::volume::AccessMode;
use tsunagu_ui::components::{Choice, ChoiceOption, Icon, Shape};
use yew::prelude::*;

/// The sizes to choose from. `10GB` is not a valid quantity, and `50Gi` is larger than every PV.
const SIZES: [&str; 4] = ["10G", "10Gi", "10GB", "50Gi"];

/// The access modes to choose from. The lesson's PVs support no others.
const MODES: [AccessMode; 2] = [AccessMode::ReadWriteOnce, AccessMode::ReadWriteMany];

/// Properties for [`Manifests`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ManifestsProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current values of the fields.
    pub(super) request: Request,
    /// The binding result, or `None` before the first click.
    pub(super) result: Option<MatchResult>,
    /// The click to highlight as the suggestion.
    pub(super) next: Option<UserAction>,
    /// Called when the reader changes a field.
    pub(super) onclick: Callback<UserAction>,
}

/// One card per object, each with the fields that belong to it.
#[component]
pub(super) fn Manifests(props: &ManifestsProps) -> Html {
    let ManifestsProps {
        lang,
        request,
        result,
        next,
        onclick,
    } = props;
    let line = |control: &'static str,
                name: &'static str,
                options: Vec<(ChoiceOption, UserAction)>| {
        let (options, clicks): (Vec<_>, Vec<_>) = options.into_iter().unzip();
        // If the current value is not among the options, an out-of-range index selects none.
        let chosen = clicks
            .iter()
            .position(|click| request.is_unchanged_by(click))
            .unwrap_or(clicks.len());
        let next = clicks
            .iter()
            .position(|click| next.as_ref() == Some(click))
            .filter(|&next| next != chosen);
        let onchoose = onclick.reform(move |option: usize| clicks[option].clone());
        html! {
            <div class="line">
                <code aria-hidden="true">{ name }</code>
                <Choice {control} legend={name} {options} {chosen} {onchoose} suggested={next} />
            </div>
        }
    };
    let field = |control, field: Field| {
        line(
            control,
            field.as_str(),
            field_options(request, field, *lang),
        )
    };
    let modes = MODES.map(|mode| {
        (
            option(mode.as_str(), mode.as_str()),
            UserAction::SetAccessMode(mode as usize),
        )
    });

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
                { line("size", "storage", size_options(request)) }
                { line("mode", "accessModes", modes.into()) }
                { field("class", Field::Class) }
                { for read_only_fields(request) }
            </div>
            <div role="group" aria-label="StorageClass" data-kind="StorageClass">
                <header><span>{ "StorageClass " }<b>{ storage_class }</b></span></header>
                { field("binding", Field::Binding) }
            </div>
            <div role="group" aria-label="Pod" data-kind="Pod" data-term="pod">
                <header><span>{ "Pod " }<b>{ "web" }</b></span>{ pod_phase }</header>
                { field("node", Field::Node) }
            </div>
        </div>
    }
}

fn option(value: &'static str, label: &str) -> ChoiceOption {
    ChoiceOption {
        value: value.into(),
        label: label.to_owned().into(),
    }
}

/// Returns the options for a field, each with the action that selects it.
fn field_options(request: &Request, field: Field, lang: Lang) -> Vec<(ChoiceOption, UserAction)> {
    let mut options = Vec::new();
    for (index, &value) in field.options().iter().enumerate() {
        let click = UserAction::SelectOption(field, index);
        // `standard` is the default StorageClass, so selecting it is equivalent to omitting the
        // class. It is shown only if a permalink sets it.
        if value == "standard" && !request.is_unchanged_by(&click) {
            continue;
        }
        let option = match value {
            "" => option("absent", Label::Omitted.text(lang)),
            "\"\"" => option("empty", value),
            _ => option(value, value),
        };
        options.push((option, click));
    }
    options
}

/// Returns the options for the size, including a custom size from a permalink.
fn size_options(request: &Request) -> Vec<(ChoiceOption, UserAction)> {
    let size_option =
        |value, size: &str| (option(value, size), UserAction::SetSize(size.to_owned()));
    let mut options: Vec<_> = SIZES.iter().map(|&size| size_option(size, size)).collect();
    if !SIZES.contains(&request.size.as_str()) {
        options.push(size_option("custom", &request.size));
    }
    options
}

/// Renders the values that only a permalink can set.
fn read_only_fields(request: &Request) -> Vec<Html> {
    let line = |name: &str, value: &str| html! { <code>{ name }{ ": " }<b>{ value }</b></code> };
    let mut lines = Vec::new();

    let modes: Vec<_> = request.modes.iter().map(|mode| mode.as_str()).collect();
    let modes = modes.join(", ");
    if MODES.iter().all(|mode| mode.as_str() != modes) {
        lines.push(line("accessModes", &modes));
    }
    for (name, field) in [
        ("volumeMode", Field::VolumeMode),
        ("selector", Field::Selector),
    ] {
        let is_default = request.selected_options[field as usize] == 0;
        if !is_default {
            lines.push(line(name, request.value_of(field)));
        }
    }
    lines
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
