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
        let option = |(index, &value): (usize, &&'static str)| {
            let option = match value {
                "" => ChoiceOption {
                    value: "absent".into(),
                    label: Label::Omitted.text(*lang).into(),
                },
                "\"\"" => ChoiceOption {
                    value: "empty".into(),
                    label: value.into(),
                },
                _ => ChoiceOption {
                    value: value.into(),
                    label: value.into(),
                },
            };
            (option, UserAction::SelectOption(field, index))
        };
        // Selecting `standard` is equivalent to omitting the class, so it is shown only if a link
        // sets it.
        let is_visible = |(option, click): &(ChoiceOption, UserAction)| {
            option.value != "standard" || is_current(request, click)
        };
        line(
            control,
            field.as_str(),
            field
                .options()
                .iter()
                .enumerate()
                .map(option)
                .filter(is_visible)
                .collect(),
        )
    };
    let size = |value: &'static str, size: &str| {
        (
            ChoiceOption {
                value: value.into(),
                label: size.to_owned().into(),
            },
            UserAction::SetSize(size.to_owned()),
        )
    };
    let mut sizes: Vec<_> = SIZES.iter().map(|text| size(text, text)).collect();
    if !SIZES.contains(&&*request.size) {
        sizes.push(size("own", &request.size));
    }
    let mode = |mode: AccessMode| {
        (
            ChoiceOption {
                value: mode.as_str().into(),
                label: mode.as_str().into(),
            },
            UserAction::SetAccessMode(mode as usize),
        )
    };
    // Values that only a link can set.
    let modes = request
        .modes
        .iter()
        .map(|mode| mode.as_str())
        .collect::<Vec<_>>()
        .join(", ");
    let more = [
        (
            "accessModes",
            if modes.is_empty() { "[]" } else { &*modes },
            MODES.iter().all(|mode| mode.as_str() != modes),
        ),
        (
            "volumeMode",
            request.value_of(Field::VolumeMode),
            request.selected_options[Field::VolumeMode as usize] > 0,
        ),
        (
            "selector",
            request.value_of(Field::Selector),
            request.selected_options[Field::Selector as usize] > 0,
        ),
    ];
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
            <header><span>{ Label::Claim.text(*lang) }{ " " }<b>{ request.value_of(Field::Name) }</b></span>{ status(claim) }</header>
            { line("size", "storage", sizes) }
            { line("mode", "accessModes", MODES.map(mode).into()) }
            { field("class", Field::Class) }
            { field("binding", Field::Binding) }
            { for more.into_iter().filter(|more| more.2).map(|(name, value, _)| html! { <code>{ name }{ ": " }<b>{ value }</b></code> }) }
            <header class="pod"><span>{ "Pod " }<b>{ "web" }</b></span>{ status(pod) }{ field("node", Field::Node) }</header>
        </div>
    }
}

/// Returns whether a click would leave the request unchanged.
fn is_current(request: &Request, click: &UserAction) -> bool {
    let mut after = request.clone();
    after.apply(click);
    after == *request
}

/// Renders a phase as `kubectl` names it.
fn status(phase: Option<(bool, &'static str)>) -> Html {
    let Some((good, phase)) = phase else {
        return Html::default();
    };
    let shape = if good { Shape::Check } else { Shape::Cross };
    html! { <span class={classes!("phase", good.then_some("good"))} data-phase={phase}><Icon {shape} />{ phase }</span> }
}
