//! The blocked connection between two nodes.

use super::icon::{Icon, Shape};
use yew::prelude::*;

/// The reason that a disk cannot be attached to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Barrier {
    /// It is attached to another node, and the access mode allows only one.
    Mode,
    /// The disk is in another zone.
    Zone,
}

/// Properties for [`Wire`].
#[derive(Clone, PartialEq, Properties)]
pub struct WireProps {
    /// The reason that the connection is blocked.
    pub barrier: Barrier,
}

/// The blocked path of a disk between two nodes: cut by the access mode, or walled off by the zone.
#[component]
pub fn Wire(props: &WireProps) -> Html {
    let class = match props.barrier {
        Barrier::Mode => "mode",
        Barrier::Zone => "zone",
    };
    html! {
        <div class={classes!("wire", class)} aria-hidden="true"><Icon shape={Shape::Cross} /></div>
    }
}
