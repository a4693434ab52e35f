use tsunagu_lessons::volumes::Settings;
use tsunagu_ui::components::{Choice, ChoiceOption};
use tsunagu_words::Lang;
use tsunagu_words::volume::Label;
use yew::prelude::*;

/// What [`SettingsRows`] are given.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SettingsRowsProps {
    /// The language.
    pub(super) lang: Lang,
    /// What is chosen.
    pub(super) settings: Settings,
    /// The settings of which the differing one stands out.
    pub(super) next: Option<Settings>,
    /// Hears what is chosen now.
    pub(super) onchoose: Callback<Settings>,
    /// The claim, at the left end of the way to its volume.
    pub(super) claim: AttrValue,
    /// The volume and where it is, at the right end.
    pub(super) badge: AttrValue,
}

/// Access mode and zones; below, the way from claim to volume with the binding mode on it.
#[component]
pub(super) fn SettingsRows(props: &SettingsRowsProps) -> Html {
    let SettingsRowsProps { lang, settings, next, onchoose, claim, badge } = props;
    let chosen = settings.chosen();
    let next = next.map(Settings::chosen);
    // `at` is the place in `Settings::CHOICES`.
    let callbacks = use_memo((chosen, onchoose.clone()), |_| {
        [0, 1, 2].map(|at: usize| {
            onchoose.reform(move |option| {
                let mut chosen = chosen;
                chosen[at] = option;
                Settings::choose(chosen).unwrap_or_default()
            })
        })
    });
    let choice = |at: usize,
                  control: &'static str,
                  legend: Label,
                  label: fn(&'static str, Lang) -> &'static str| {
        let options = Settings::CHOICES[at].iter();
        let options = options
            .map(|&value| ChoiceOption { value: value.into(), label: label(value, *lang).into() })
            .collect::<Vec<_>>();
        let onchoose = &callbacks[at];
        let next = next.map(|next| next[at]).filter(|&option| option != chosen[at]);
        html! { <Choice {control} legend={legend.text(*lang)} {options} chosen={chosen[at]} {onchoose} {next} /> }
    };
    html! {
        <div class="settings">
            { choice(0, "mode", Label::Mode, |value, _| value) }
            { choice(2, "zones", Label::Zones, zones) }
            <div class="way">
                <span>{ Label::Claim.text(*lang) }{ " " }<b>{ claim }</b></span>
                <i class="line" />
                { choice(1, "binding", Label::Binding, |value, _| value) }
                <i class="line arrow" />
                <span data-role="badge">{ badge }</span>
            </div>
        </div>
    }
}

/// What the choice of zones is called, here and in the verdict.
#[must_use]
pub(super) fn zones(value: &'static str, lang: Lang) -> &'static str {
    let label = if value == "on" { Label::ZonesOn } else { Label::ZonesOff };
    label.text(lang)
}
