use tsunagu_lessons::rule_book::Press;
use tsunagu_lessons::rule_book::static_provisioning::{Answer, Field, Outcome, Request};
use tsunagu_model::volume::AccessMode;
use tsunagu_ui::components::{Choice, ChoiceOption, Icon, Shape};
use tsunagu_words::Lang;
use tsunagu_words::rule_book::Label;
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
    pub(super) answer: Option<Answer>,
    /// The click to highlight as the suggestion.
    pub(super) next: Option<Press>,
    /// Called when the reader changes a field.
    pub(super) onpress: Callback<Press>,
}

/// The PVC as an editable manifest, and the pod that uses it.
#[component]
pub(super) fn ClaimCard(props: &ClaimCardProps) -> Html {
    let ClaimCardProps { lang, request, answer, next, onpress } = props;
    let line = |control: &'static str, name: &'static str, options: Vec<(ChoiceOption, Press)>| {
        let (options, presses): (Vec<_>, Vec<_>) = options.into_iter().unzip();
        let chosen = presses.iter().position(|press| written(request, press)).unwrap_or(presses.len());
        let next =
            presses.iter().position(|press| next.as_ref() == Some(press)).filter(|&next| next != chosen);
        let onchoose = onpress.reform(move |option: usize| presses[option].clone());
        html! {
            <div class="line">
                <code aria-hidden="true">{ name }</code>
                <Choice {control} legend={name} {options} {chosen} {onchoose} {next} />
            </div>
        }
    };
    let field = |control, field: Field| {
        let option = |(at, &written): (usize, &&'static str)| {
            let option = match written {
                "" => ChoiceOption { value: "absent".into(), label: Label::LeftOut.text(*lang).into() },
                "\"\"" => ChoiceOption { value: "empty".into(), label: written.into() },
                _ => ChoiceOption { value: written.into(), label: written.into() },
            };
            (option, Press::Choose(field, at))
        };
        // Selecting `standard` is equivalent to omitting the class, so it is shown only if a link
        // sets it.
        let shown =
            |(option, press): &(ChoiceOption, Press)| option.value != "standard" || written(request, press);
        line(control, field.as_str(), field.options().iter().enumerate().map(option).filter(shown).collect())
    };
    let size = |value: &'static str, size: &str| {
        (ChoiceOption { value: value.into(), label: size.to_owned().into() }, Press::Size(size.to_owned()))
    };
    let mut sizes: Vec<_> = SIZES.iter().map(|one| size(one, one)).collect();
    if !SIZES.contains(&&*request.size) {
        sizes.push(size("own", &request.size));
    }
    let mode = |mode: AccessMode| {
        (
            ChoiceOption { value: mode.as_str().into(), label: mode.as_str().into() },
            Press::Mode(mode as usize),
        )
    };
    // Values that only a link can set.
    let modes = request.modes.iter().map(|mode| mode.as_str()).collect::<Vec<_>>().join(", ");
    let more = [
        (
            "accessModes",
            if modes.is_empty() { "[]" } else { &*modes },
            MODES.iter().all(|mode| mode.as_str() != modes),
        ),
        ("volumeMode", request.written(Field::VolumeMode), request.chosen[Field::VolumeMode as usize] > 0),
        ("selector", request.written(Field::Selector), request.chosen[Field::Selector as usize] > 0),
    ];
    let claim = answer.as_ref().map(|answer| match answer.outcome {
        Outcome::Bound(_) | Outcome::Provisioned => (true, "Bound"),
        Outcome::Pending(_) => (false, "Pending"),
        Outcome::Invalid(_) | Outcome::Unreadable(_) => (false, "Invalid"),
    });
    let pod =
        answer.as_ref().map(|answer| if answer.pod.is_ok() { (true, "Running") } else { (false, "Pending") });
    html! {
        <div class="claim" data-role="claim">
            <header><span>{ Label::Claim.text(*lang) }{ " " }<b>{ request.written(Field::Name) }</b></span>{ status(claim) }</header>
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
fn written(request: &Request, press: &Press) -> bool {
    let mut after = request.clone();
    after.press(press);
    after == *request
}

/// Renders a phase as `kubectl` names it.
fn status(phase: Option<(bool, &'static str)>) -> Html {
    let Some((good, phase)) = phase else { return Html::default() };
    let shape = if good { Shape::Check } else { Shape::Cross };
    html! { <span class={classes!("phase", good.then_some("good"))} data-phase={phase}><Icon {shape} />{ phase }</span> }
}
