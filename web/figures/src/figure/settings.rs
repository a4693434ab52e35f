//! Radio buttons that each change one field of a figure's settings.

use tsunagu_ui::components::{Choice, ChoiceOption};
use yew::prelude::*;

/// One option of a control, and the settings that result from selecting it.
pub(crate) struct SettingOption<T> {
    /// The stable name, rendered as `data-value`.
    pub(crate) value: &'static str,
    /// The visible label.
    pub(crate) label: &'static str,
    /// The current settings with this option selected.
    pub(crate) settings: T,
}

/// The state and the callback that all controls of a settings panel share.
pub(crate) struct SettingChoices<'a, T> {
    /// The current settings.
    pub(crate) current: T,
    /// The suggested settings. The option that leads to them is highlighted.
    pub(crate) suggested: Option<T>,
    /// Called with the new settings.
    pub(crate) onchoose: &'a Callback<T>,
}

impl<T: Copy + PartialEq + 'static> SettingChoices<'_, T> {
    /// Renders one group of radio buttons. `control` is its stable name, rendered as
    /// `data-control`, and `legend` is its visible label.
    pub(crate) fn render(
        &self,
        control: &'static str,
        legend: &'static str,
        options: Vec<SettingOption<T>>,
    ) -> Html {
        let position = |settings| {
            options
                .iter()
                .position(|option| option.settings == settings)
        };
        let chosen = position(self.current).unwrap_or(0);
        let suggested = self.suggested.and_then(position);
        let labels = options.iter().map(|option| ChoiceOption {
            value: option.value.into(),
            label: option.label.into(),
        });
        let labels: Vec<_> = labels.collect();
        let onchoose = self
            .onchoose
            .reform(move |index: usize| options[index].settings);
        html! { <Choice {control} {legend} options={labels} {chosen} {onchoose} {suggested} /> }
    }
}
