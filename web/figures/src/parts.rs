//! The parts that the drawings of a running cluster share: the source of a stream of requests, and
//! a machine or link that the reader can switch off.

use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// Renders whether something works, with an icon.
pub(crate) fn result(works: bool, text: impl Into<AttrValue>) -> Html {
    let shape = if works { Shape::Check } else { Shape::Cross };
    html! { <strong class="result" data-works={works.to_string()}><Icon {shape} />{ text.into() }</strong> }
}

/// The source of a stream of requests.
pub(crate) struct Source<'a> {
    /// The stable name, rendered as `data-stream`.
    pub(crate) slug: &'static str,
    pub(crate) name: &'a str,
    /// Whether the requests get through now.
    pub(crate) flows: bool,
    /// The label and the number of the requests that got through, and of those that did not.
    pub(crate) counts: [(&'static str, usize); 2],
}

impl Source<'_> {
    /// Renders the source, with `details` after its counts.
    pub(crate) fn render(&self, details: Html) -> Html {
        let [through, stuck] = self.counts.map(|(label, count)| format!("{label} {count}"));
        html! {
            <div class="stream" data-stream={self.slug} data-flows={self.flows.to_string()}>
                <p>{ self.name }</p>
                { result(true, through) }
                { result(false, stuck) }
                { details }
            </div>
        }
    }
}

/// Properties for [`PowerSwitch`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PowerSwitchProps {
    pub(crate) name: AttrValue,
    pub(crate) is_on: bool,
    /// Whether to highlight it as the suggested click.
    pub(crate) suggested: bool,
    /// The `data-*` attributes that identify the part.
    pub(crate) data: Vec<(&'static str, AttrValue)>,
    pub(crate) onclick: Callback<()>,
    /// The content after the name.
    #[prop_or_default]
    pub(crate) children: Html,
}

/// A part that a click switches off, and the next click on again.
#[component]
pub(crate) fn PowerSwitch(props: &PowerSwitchProps) -> Html {
    let mut button = html! {
        <button
            type="button"
            role="switch"
            class={classes!("part", props.suggested.then_some("suggested"))}
            aria-checked={props.is_on.to_string()}
            onclick={props.onclick.reform(|_: MouseEvent| ())}
        >
            <strong><Icon shape={Shape::Power} />{ &props.name }</strong>
            { props.children.clone() }
        </button>
    };
    if let Html::VTag(tag) = &mut button {
        for (name, value) in &props.data {
            std::rc::Rc::make_mut(tag).add_attribute(name, value);
        }
    }
    button
}
