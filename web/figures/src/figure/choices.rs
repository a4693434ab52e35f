//! Radio buttons that each stand for a value, such as a click or a figure's settings.

use tsunagu_ui::components::{Choice, ChoiceOption};
use yew::prelude::*;

/// One radio button.
pub(crate) struct Alternative<T> {
    /// The stable name, rendered as `data-value`.
    pub(crate) name: &'static str,
    /// The visible label.
    pub(crate) label: AttrValue,
    /// The value that it stands for.
    pub(crate) value: T,
}

/// The state and the callback of one or more groups of radio buttons.
pub(crate) struct Choices<'a, T> {
    /// The selected value.
    pub(crate) current: T,
    /// The value to highlight.
    pub(crate) suggested: Option<T>,
    /// Called with a newly selected value.
    pub(crate) onchoose: &'a Callback<T>,
}

impl<T: Copy + PartialEq + 'static> Choices<'_, T> {
    /// Renders one group of radio buttons. `control` is its stable name, rendered as
    /// `data-control`, and `legend` is its label for screen readers.
    pub(crate) fn render(
        &self,
        control: &'static str,
        legend: &'static str,
        options: Vec<Alternative<T>>,
    ) -> Html {
        let position = |value| options.iter().position(|option| option.value == value);
        let chosen = position(self.current).unwrap_or(0);
        let suggested = self.suggested.and_then(position);
        let labels = options.iter().map(|option| ChoiceOption {
            value: option.name.into(),
            label: option.label.clone(),
        });
        let labels: Vec<_> = labels.collect();
        let onchoose = self
            .onchoose
            .reform(move |index: usize| options[index].value);
        html! { <Choice {control} {legend} options={labels} {chosen} {onchoose} {suggested} /> }
    }

    /// Like [`Self::render`], but also shows the legend before the radio buttons.
    pub(crate) fn render_labeled(
        &self,
        control: &'static str,
        legend: &'static str,
        options: Vec<Alternative<T>>,
    ) -> Html {
        html! {
            <div class="labeled-choice">
                <span aria-hidden="true">{ legend }</span>
                { self.render(control, legend, options) }
            </div>
        }
    }
}
