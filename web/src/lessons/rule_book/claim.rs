//! The editable PVC and its pod.

use tsunagu_i18n::Lang;
use tsunagu_i18n::rule_book::Label;
use tsunagu_lessons::rule_book::UserAction;
use tsunagu_lessons::rule_book::static_provisioning::{Field, MatchResult, Outcome, Request};
use tsunagu_model::volume::AccessMode;
use tsunagu_ui::components::{Choice, ChoiceOption, Icon, Shape};
use yew::prelude::*;

/// The sizes to try: two that look alike, one that looks valid but is not, and one that no PV has.
const SIZES: [&str; 4] = ["10G", "10Gi", "10GB", "50Gi"];

/// The access modes that make a difference for these PVs.
const MODES: [AccessMode; 2] = [AccessMode::ReadWriteOnce, AccessMode::ReadWriteMany];

/// Properties for [`ClaimCard`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ClaimCardProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current spec of the PVC and its pod.
    pub(super) request: Request,
    /// The binding result, or `None` before the first click.
    pub(super) result: Option<MatchResult>,
    /// The click to highlight as the suggestion.
    pub(super) next: Option<UserAction>,
    /// Called when the reader changes a field.
    pub(super) onclick: Callback<UserAction>,
}

/// The PVC as an editable manifest, and the pod that uses it.
#[component]
pub(super) fn ClaimCard(props: &ClaimCardProps) -> Html {
    let ClaimCardProps {
        lang,
        request,
        result,
        next,
        onclick,
    } = props;
    let line =
        |control: &'static str, name: &'static str, options: Vec<(ChoiceOption, UserAction)>| {
            let (options, clicks): (Vec<_>, Vec<_>) = options.into_iter().unzip();
            let chosen = clicks
                .iter()
                .position(|click| is_current(request, click))
                .unwrap_or(clicks.len());
            let next = clicks
                .iter()
                .position(|click| next.as_ref() == Some(click))
                .filter(|&next| next != chosen);
            let onchoose = onclick.reform(move |option: usize| clicks[option].clone());
            html! {
                <div class="line">
                    <code aria-hidden="true">{ name }</code>
                    <Choice {control} legend={name} {options} {chosen} {onchoose} {next} />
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

    let claim = result.as_ref().map(|result| match result.outcome {
        Outcome::Bound(_) | Outcome::Provisioned => (true, "Bound"),
        Outcome::Pending(_) => (false, "Pending"),
        Outcome::Invalid(_) | Outcome::InvalidQuantity(_) => (false, "Invalid"),
    });
    let pod = result.as_ref().map(|result| {
        if result.pod.is_ok() {
            (true, "Running")
        } else {
            (false, "Pending")
        }
    });
    html! {
        <div class="claim" data-role="claim">
            <header>
                <span>
                    { Label::Claim.text(*lang) }
                    { " " }
                    <b>{ request.value_of(Field::Name) }</b>
                </span>
                { status(claim) }
            </header>
            { line("size", "storage", size_options(request)) }
            { line("mode", "accessModes", modes.into()) }
            { field("class", Field::Class) }
            { field("binding", Field::Binding) }
            { for read_only_fields(request) }
            <header class="pod">
                <span>{ "Pod " }<b>{ "web" }</b></span>
                { status(pod) }
                { field("node", Field::Node) }
            </header>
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
        // Selecting `standard` is equivalent to omitting the class, so it is shown only if a link
        // sets it.
        if value == "standard" && !is_current(request, &click) {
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

/// Returns the options for the size, including a custom size that a link has set.
fn size_options(request: &Request) -> Vec<(ChoiceOption, UserAction)> {
    let size_option =
        |value, size: &str| (option(value, size), UserAction::SetSize(size.to_owned()));
    let mut options: Vec<_> = SIZES.iter().map(|&size| size_option(size, size)).collect();
    if !SIZES.contains(&&*request.size) {
        options.push(size_option("own", &request.size));
    }
    options
}

/// Renders the values that only a link can set.
fn read_only_fields(request: &Request) -> Vec<Html> {
    let line = |name: &str, value: &str| html! { <code>{ name }{ ": " }<b>{ value }</b></code> };
    let mut lines = Vec::new();

    let modes: Vec<_> = request.modes.iter().map(|mode| mode.as_str()).collect();
    let modes = modes.join(", ");
    if MODES.iter().all(|mode| mode.as_str() != modes) {
        lines.push(line(
            "accessModes",
            if modes.is_empty() { "[]" } else { &modes },
        ));
    }
    for (name, field) in [
        ("volumeMode", Field::VolumeMode),
        ("selector", Field::Selector),
    ] {
        if request.selected_options[field as usize] > 0 {
            lines.push(line(name, request.value_of(field)));
        }
    }
    lines
}

/// Returns whether a click would leave the request unchanged.
fn is_current(request: &Request, click: &UserAction) -> bool {
    let mut after = request.clone();
    after.apply(click);
    after == *request
}

/// Renders a phase as `kubectl` names it.
fn status(phase: Option<(bool, &'static str)>) -> Html {
    let Some((healthy, phase)) = phase else {
        return Html::default();
    };
    let shape = if healthy { Shape::Check } else { Shape::Cross };
    html! {
        <span class={classes!("phase", healthy.then_some("healthy"))} data-phase={phase}>
            <Icon {shape} />
            { phase }
        </span>
    }
}
