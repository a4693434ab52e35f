//! The controls for the access mode, binding mode and zones.

use tsunagu_i18n::Lang;
use tsunagu_i18n::volume::Label;
use tsunagu_lessons::volumes::Settings;
use tsunagu_ui::components::{Choice, ChoiceOption};
use yew::prelude::*;

/// Properties for [`SettingsRows`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SettingsRowsProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current settings.
    pub(super) settings: Settings,
    /// The suggested settings. The option that differs is highlighted.
    pub(super) next: Option<Settings>,
    /// Called with the new settings.
    pub(super) onchoose: Callback<Settings>,
    /// The name of the PVC, shown at the left end of the arrow to its PV.
    pub(super) claim: AttrValue,
    /// The PV and where it is attached, shown at the right end.
    pub(super) badge: AttrValue,
}

/// The access mode and zone controls, above an arrow from PVC to PV that carries the binding mode
/// control.
#[component]
pub(super) fn SettingsRows(props: &SettingsRowsProps) -> Html {
    let SettingsRowsProps {
        lang,
        settings,
        next,
        onchoose,
        claim,
        badge,
    } = props;
    let chosen = settings.selected_indices();
    let next = next.map(Settings::selected_indices);
    // `index` is the position in `Settings::CHOICES`.
    let callbacks = use_memo((chosen, onchoose.clone()), |_| {
        [0, 1, 2].map(|index: usize| {
            onchoose.reform(move |option| {
                let mut chosen = chosen;
                chosen[index] = option;
                Settings::from_indices(chosen).unwrap_or_default()
            })
        })
    });
    let choice = |index: usize,
                  control: &'static str,
                  legend: Label,
                  label: fn(&'static str, Lang) -> &'static str| {
        let options = Settings::CHOICES[index].iter();
        let options = options
            .map(|&value| ChoiceOption {
                value: value.into(),
                label: label(value, *lang).into(),
            })
            .collect::<Vec<_>>();
        let onchoose = &callbacks[index];
        let next = next
            .map(|next| next[index])
            .filter(|&option| option != chosen[index]);
        html! {
            <Choice
                {control}
                legend={legend.text(*lang)}
                {options}
                chosen={chosen[index]}
                {onchoose}
                {next}
            />
        }
    };
    html! {
        <div class="settings">
            { choice(0, "mode", Label::Mode, |value, _| value) }
            { choice(2, "zones", Label::Zones, zones_label) }
            <div class="binding-path">
                <span>{ Label::Claim.text(*lang) }{ " " }<b>{ claim }</b></span>
                <i class="line" />
                { choice(1, "binding", Label::Binding, |value, _| value) }
                <i class="line arrow" />
                <span data-role="badge">{ badge }</span>
            </div>
        </div>
    }
}

/// Returns the label of a zone option, which the verdict also uses.
#[must_use]
pub(super) fn zones_label(value: &'static str, lang: Lang) -> &'static str {
    let label = if value == "on" {
        Label::ZonesOn
    } else {
        Label::ZonesOff
    };
    label.text(lang)
}
