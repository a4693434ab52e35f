use yew::prelude::*;

/// One of the values of a [`Choice`].
#[derive(Clone, Debug, PartialEq)]
pub struct ChoiceOption {
    /// The stable name: `data-value`.
    pub value: AttrValue,
    /// What is read.
    pub label: AttrValue,
}

/// What a [`Choice`] is given.
#[derive(Clone, PartialEq, Properties)]
pub struct ChoiceProps {
    /// The stable name: `data-control`.
    pub control: &'static str,
    /// What is chosen, for those who do not see the row.
    pub legend: AttrValue,
    /// The values.
    pub options: Vec<ChoiceOption>,
    /// A few words under each; none: nothing.
    #[prop_or_default]
    pub notes: Vec<AttrValue>,
    /// Which of them is chosen; beyond the last: none.
    pub chosen: usize,
    /// Hears which is chosen now.
    pub onchoose: Callback<usize>,
    /// The value that shows the most now. It then stands out.
    #[prop_or_default]
    pub next: Option<usize>,
}

/// One value of several, side by side. The arrow keys go through them.
#[component]
pub fn Choice(props: &ChoiceProps) -> Html {
    let ChoiceProps { control, legend, options, notes, chosen, onchoose, next } = props;
    // Radio buttons belong together by their name, which two lessons on a page must not share.
    let group = use_memo((), |()| format!("{control}-{}", unique()));
    let option = |(at, option): (usize, &ChoiceOption)| {
        let onchange = onchoose.reform(move |_: Event| at);
        html! {
            <label key={option.value.to_string()} class={classes!((*next == Some(at)).then_some("next"))}>
                <input type="radio" name={group.to_string()} data-value={&option.value} checked={at == *chosen} {onchange} />
                <span>{ &option.label }</span>
                if let Some(note) = notes.get(at) {
                    <small>{ note }</small>
                }
            </label>
        }
    };
    html! {
        <fieldset class="choice" data-control={*control}>
            <legend class="unseen">{ legend }</legend>
            { for options.iter().enumerate().map(option) }
        </fieldset>
    }
}

/// A number that no other choice in this program has.
fn unique() -> u32 {
    use std::sync::atomic::{AtomicU32, Ordering};
    static NEXT: AtomicU32 = AtomicU32::new(0);
    NEXT.fetch_add(1, Ordering::Relaxed)
}
