//! The controls for the access mode, binding mode and zones.

use tsunagu_i18n::Lang;
use tsunagu_i18n::volume::Label;
use tsunagu_lessons::volumes::Settings;
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};
use tsunagu_ui::components::{Choice, ChoiceOption};
use yew::prelude::*;

/// Properties for [`SettingsPanel`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SettingsPanelProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current settings.
    pub(super) settings: Settings,
    /// The suggested settings. The option that differs is highlighted.
    pub(super) next: Option<Settings>,
    /// Called with the new settings.
    pub(super) onchoose: Callback<Settings>,
}

/// One option of a control, and the settings that result from selecting it.
struct SettingOption {
    value: &'static str,
    label: &'static str,
    settings: Settings,
}

/// The three settings of the demo.
#[component]
pub(super) fn SettingsPanel(props: &SettingsPanelProps) -> Html {
    let SettingsPanelProps { lang, settings, .. } = *props;
    let modes = AccessMode::ALL.map(|mode| SettingOption {
        value: mode.as_str(),
        label: mode.as_str(),
        settings: Settings { mode, ..settings },
    });
    let bindings = VolumeBindingMode::ALL.map(|binding| SettingOption {
        value: binding.as_str(),
        label: binding.as_str(),
        settings: Settings {
            binding,
            ..settings
        },
    });
    let zones = [(false, "off"), (true, "on")].map(|(zones, value)| SettingOption {
        value,
        label: zones_label(zones, lang),
        settings: Settings { zones, ..settings },
    });

    let choice = |control: &'static str, legend: Label, options: Vec<SettingOption>| {
        let position = |settings| {
            options
                .iter()
                .position(|option| option.settings == settings)
        };
        let chosen = position(settings).unwrap_or(0);
        let next = props.next.and_then(position);
        let labels = options.iter().map(|option| ChoiceOption {
            value: option.value.into(),
            label: option.label.into(),
        });
        let labels: Vec<_> = labels.collect();
        let onchoose = props
            .onchoose
            .reform(move |index: usize| options[index].settings);
        let legend = legend.text(lang);
        html! { <Choice {control} {legend} options={labels} {chosen} {onchoose} {next} /> }
    };
    html! {
        <div class="settings">
            { choice("mode", Label::Mode, modes.into()) }
            { choice("zones", Label::Zones, zones.into()) }
            { choice("binding", Label::Binding, bindings.into()) }
        </div>
    }
}

/// Returns the label of the option that is selected in `after` but was not in `before`.
pub(super) fn changed_label(before: Settings, after: Settings, lang: Lang) -> &'static str {
    if before.mode != after.mode {
        after.mode.as_str()
    } else if before.binding != after.binding {
        after.binding.as_str()
    } else {
        zones_label(after.zones, lang)
    }
}

fn zones_label(zones: bool, lang: Lang) -> &'static str {
    let label = if zones {
        Label::ZonesOn
    } else {
        Label::ZonesOff
    };
    label.text(lang)
}
