//! The blocked connection between two nodes.

use super::icon::{Icon, Shape};
use yew::prelude::*;

/// The path of a volume that cannot move to the other node, because it is still attached.
#[component]
pub fn Wire() -> Html {
    html! { <div class="wire" aria-hidden="true"><Icon shape={Shape::Cross} /></div> }
}
