//! Renders components to HTML at build time.

use futures::executor::block_on;
use yew::{BaseComponent, ServerRenderer};

/// Returns the HTML of a component, without markers for hydration.
pub fn render<C>(props: impl FnOnce() -> C::Properties + Send + 'static) -> String
where
    C: BaseComponent,
{
    block_on(
        ServerRenderer::<C>::with_props(props)
            .hydratable(false)
            .render(),
    )
}
