//! The controls for the access mode, binding mode and zones.

use super::Click;
use crate::figure::{SettingChoices, SettingOption};
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::Settings;
use tsunagu_lessons::volumes::text::Label;
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};
use yew::prelude::*;

/// Properties for [`SettingsPanel`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SettingsPanelProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current settings.
    pub(super) settings: Settings,
    /// The suggested click, whose option is highlighted.
    pub(super) next: Option<Click>,
    /// Called when an option is selected.
    pub(super) onclick: Callback<Click>,
}

/// The three settings of the demo.
#[component]
pub(super) fn SettingsPanel(props: &SettingsPanelProps) -> Html {
    let SettingsPanelProps { lang, settings, .. } = *props;
    let modes = AccessMode::ALL.map(|mode| SettingOption {
        value: mode.as_str(),
        label: mode.as_str(),
        settings: Click::Choose(Settings { mode, ..settings }),
    });
    let bindings = VolumeBindingMode::ALL.map(|binding| SettingOption {
        value: binding.as_str(),
        label: binding.as_str(),
        settings: Click::Choose(Settings {
            binding,
            ..settings
        }),
    });
    let zones = [(false, "off"), (true, "on")].map(|(zones, value)| SettingOption {
        value,
        label: zones_label(zones, lang),
        settings: Click::Choose(Settings { zones, ..settings }),
    });

    let choices = SettingChoices {
        current: Click::Choose(settings),
        suggested: props.next,
        onchoose: &props.onclick,
    };
    html! {
        <div class="settings">
            { choices.render("mode", Label::Mode.text(lang), modes.into()) }
            { choices.render("zones", Label::Zones.text(lang), zones.into()) }
            { choices.render("binding", Label::Binding.text(lang), bindings.into()) }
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
