//! The blocked connection between two nodes.

use super::icon::{Icon, Shape};
use yew::prelude::*;

/// A crossed-out line between two nodes. It shows that the volume cannot move to the second node.
#[component]
pub fn Wire() -> Html {
    html! { <div class="wire" aria-hidden="true"><Icon shape={Shape::Cross} /></div> }
}
