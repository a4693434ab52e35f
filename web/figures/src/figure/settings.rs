//! Radio buttons whose options each stand for a value: a figure's settings, or a click.

use tsunagu_ui::components::{Choice, ChoiceOption};
use yew::prelude::*;

/// One option of a control, and the value that selecting it results in.
pub(crate) struct SettingOption<T> {
    /// The stable name, rendered as `data-value`.
    pub(crate) value: &'static str,
    /// The visible label.
    pub(crate) label: AttrValue,
    /// The settings with this option selected, or the click that selects it.
    pub(crate) result: T,
}

/// The state and the callback that all controls of a settings panel share.
pub(crate) struct SettingChoices<'a, T> {
    /// The result of the selected option.
    pub(crate) current: T,
    /// The result of the option to highlight.
    pub(crate) suggested: Option<T>,
    /// Called with the result of a newly selected option.
    pub(crate) onchoose: &'a Callback<T>,
}

impl<T: Copy + PartialEq + 'static> SettingChoices<'_, T> {
    /// Renders one group of radio buttons. `control` is its stable name, rendered as
    /// `data-control`, and `legend` is its label for screen readers.
    pub(crate) fn render(
        &self,
        control: &'static str,
        legend: &'static str,
        options: Vec<SettingOption<T>>,
    ) -> Html {
        let position = |result| options.iter().position(|option| option.result == result);
        let chosen = position(self.current).unwrap_or(0);
        let suggested = self.suggested.and_then(position);
        let labels = options.iter().map(|option| ChoiceOption {
            value: option.value.into(),
            label: option.label.clone(),
        });
        let labels: Vec<_> = labels.collect();
        let onchoose = self
            .onchoose
            .reform(move |index: usize| options[index].result);
        html! { <Choice {control} {legend} options={labels} {chosen} {onchoose} {suggested} /> }
    }

    /// Like [`Self::render`], but also shows the legend before the radio buttons.
    pub(crate) fn render_labeled(
        &self,
        control: &'static str,
        legend: &'static str,
        options: Vec<SettingOption<T>>,
    ) -> Html {
        html! {
            <div class="labeled-choice">
                <span aria-hidden="true">{ legend }</span>
                { self.render(control, legend, options) }
            </div>
        }
    }
}
