use super::icon::{Icon, Shape};
use yew::prelude::*;

/// What keeps a disk from a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Barrier {
    /// Another node has it, and the access mode allows no second.
    Mode,
    /// The disk is in another zone.
    Zone,
}

/// What a [`Wire`] is given.
#[derive(Clone, PartialEq, Properties)]
pub struct WireProps {
    /// Why it is cut.
    pub barrier: Barrier,
}

/// The way from one node to the other that a disk could not take: cut by the access mode, or walled off by the zone.
#[component]
pub fn Wire(props: &WireProps) -> Html {
    let class = match props.barrier {
        Barrier::Mode => "mode",
        Barrier::Zone => "zone",
    };
    html! { <div class={classes!("wire", class)} aria-hidden="true"><Icon shape={Shape::Cross} /></div> }
}
