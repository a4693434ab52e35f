//! A group of radio buttons.

use crate::with_word_breaks;
use yew::prelude::*;

/// One option of a [`Choice`].
#[derive(Clone, Debug, PartialEq)]
pub struct ChoiceOption {
    /// The stable name, rendered as `data-value`.
    pub value: AttrValue,
    /// The visible label.
    pub label: AttrValue,
}

/// Properties for [`Choice`].
#[derive(Clone, PartialEq, Properties)]
pub struct ChoiceProps {
    /// The stable name, rendered as `data-control`.
    pub control: &'static str,
    /// The group label for screen readers.
    pub legend: AttrValue,
    /// The options.
    pub options: Vec<ChoiceOption>,
    /// A short note below each option. May be empty.
    #[prop_or_default]
    pub notes: Vec<AttrValue>,
    /// The index of the selected option. An out-of-range index selects none.
    pub chosen: usize,
    /// Called with the index of the newly selected option.
    pub onchoose: Callback<usize>,
    /// The index of the option to highlight as the suggested click.
    #[prop_or_default]
    pub suggested: Option<usize>,
}

/// A row of radio buttons, navigable with the arrow keys.
#[component]
pub fn Choice(props: &ChoiceProps) -> Html {
    let ChoiceProps {
        control,
        legend,
        options,
        notes,
        chosen,
        onchoose,
        suggested,
    } = props;
    // Radio buttons are grouped by name, so two figures on one page must not share a name.
    let group = use_memo((), |()| format!("{control}-{}", unique_id()));
    let option = |(index, option): (usize, &ChoiceOption)| {
        let onchange = onchoose.reform(move |_: Event| index);
        html! {
            <label
                key={option.value.to_string()}
                class={classes!((*suggested == Some(index)).then_some("suggested"))}
            >
                <input
                    type="radio"
                    // Otherwise a browser restores the selection after Back, without a click.
                    autocomplete="off"
                    name={group.to_string()}
                    data-value={&option.value}
                    // A `<wbr>` in the label would split the accessible name.
                    aria-label={notes.is_empty().then(|| option.label.clone())}
                    checked={index == *chosen}
                    {onchange}
                />
                <span>{ with_word_breaks(&option.label) }</span>
                if let Some(note) = notes.get(index) {
                    <small>{ note }</small>
                }
            </label>
        }
    };
    html! {
        <fieldset class="choice" data-control={*control}>
            <legend class="visually-hidden">{ legend }</legend>
            { for options.iter().enumerate().map(option) }
        </fieldset>
    }
}

/// Returns an ID that is unique within this process.
fn unique_id() -> u32 {
    use std::sync::atomic::{AtomicU32, Ordering};
    static NEXT: AtomicU32 = AtomicU32::new(0);
    NEXT.fetch_add(1, Ordering::Relaxed)
}
