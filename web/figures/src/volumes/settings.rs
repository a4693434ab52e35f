//! The controls for the access mode, binding mode and zones.

use super::Click;
use crate::figure::{Alternative, Choices};
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text::{self as messages, Label};
use tsunagu_lessons::volumes::{Setting, Settings};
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
    let choice = |control, legend: Label, current, options: &[Setting]| {
        let options = options.iter().map(|&setting| Alternative {
            name: setting.as_str(),
            label: messages::option(setting, lang).into(),
            value: Click::Choose(setting),
        });
        let choices = Choices {
            current: Click::Choose(current),
            suggested: props.next,
            onchoose: &props.onclick,
        };
        choices.render(control, legend.text(lang), options.collect())
    };
    html! {
        <div class="settings">
            { choice("mode", Label::Mode, Setting::Mode(settings.mode), &Setting::modes()) }
            { choice("zones", Label::Zones, Setting::Zones(settings.zones), &Setting::zones()) }
            { choice("binding", Label::Binding, Setting::Binding(settings.binding), &Setting::bindings()) }
        </div>
    }
}
