//! The figures as a JavaScript module: the Yew side of the custom element in `tsunagu.js`.

use js_sys::Function;
use serde::Deserialize;
use std::sync::{LazyLock, Once};
use tsunagu_figures::figure::{Figure, FigureEvent, FigureView, FigureViewProps};
use tsunagu_i18n::Lang;
use tsunagu_ui::clipboard::Addressing;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::{AppHandle, Renderer, prelude::*};

/// The figures in this WebAssembly module. Each Cargo feature adds one group of figures, called a
/// bundle. The linker removes the code of all other figures.
static FIGURES: LazyLock<Vec<Figure>> = LazyLock::new(|| {
    [
        #[cfg(feature = "chapter")]
        tsunagu_figures::CHAPTER.figures,
        #[cfg(feature = "cluster")]
        tsunagu_figures::CLUSTER.figures,
        #[cfg(feature = "outage")]
        tsunagu_figures::OUTAGE.figures,
        #[cfg(feature = "sandbox-quorum")]
        tsunagu_figures::SANDBOX_QUORUM.figures,
    ]
    .concat()
});

/// A DOM node that renders a figure, or nothing.
///
/// Yew leaves the listeners of a destroyed app on its node, which leaks the listeners and the node.
/// A mount that is no longer needed is therefore cleared, and reused for the next `<tsunagu-demo>`
/// element.
#[wasm_bindgen]
pub struct Mount {
    node: Element,
    app: AppHandle<Root>,
}

/// The attributes of the custom element.
#[derive(Deserialize)]
struct Attributes {
    /// The `lesson` attribute, which takes the name of a figure.
    #[serde(rename = "lesson")]
    figure: String,
    lang: String,
    /// A permalink code to start from, or an empty string.
    state: String,
    /// See [`FigureViewProps::full`].
    full: bool,
    /// See [`FigureViewProps::copy`].
    #[serde(default)]
    copy: String,
}

#[wasm_bindgen]
impl Mount {
    /// Creates an empty mount on `node`.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(node: Element) -> Mount {
        static PANIC_HOOK: Once = Once::new();
        PANIC_HOOK.call_once(|| yew::set_custom_panic_hook(tsunagu_ui::panic_hook()));
        Mount {
            app: Renderer::<Root>::with_root(node.clone()).render(),
            node,
        }
    }

    /// Returns the DOM node that the figure is rendered into.
    #[wasm_bindgen(getter)]
    #[must_use]
    pub fn node(&self) -> Element {
        self.node.clone()
    }

    /// Renders a figure, or updates the attributes of the current one. `on_event` is called with
    /// each [`FigureEvent`], and `fragment_of` is the function of an [`Addressing`].
    ///
    /// # Errors
    /// Returns an error if an attribute is missing or has the wrong type.
    pub fn show(
        &mut self,
        attributes: JsValue,
        on_event: Function,
        fragment_of: Option<Function>,
    ) -> Result<(), JsError> {
        let Attributes {
            figure,
            lang,
            state,
            full,
            copy,
        } = serde_wasm_bindgen::from_value(attributes)?;
        let on_event = Callback::from(move |event: FigureEvent| {
            if let Ok(event) = serde_wasm_bindgen::to_value(&event) {
                // The browser already reports exceptions thrown by a listener.
                let _ = on_event.call1(&JsValue::NULL, &event);
            }
        });
        let lang = Lang::from_tag(&lang);
        let figure = FigureViewProps {
            figures: &FIGURES,
            slug: figure.into(),
            state: state.into(),
            lang,
            full,
            copy: copy.into(),
            on_event,
            on_show: Callback::noop(),
            on_link: Callback::noop(),
        };
        self.app.update(RootProps {
            figure: Some((figure, Addressing(fragment_of))),
        });
        Ok(())
    }

    /// Removes the figure.
    pub fn clear(&mut self) {
        self.app.update(RootProps::default());
    }
}

#[derive(Clone, Default, PartialEq, Properties)]
struct RootProps {
    #[prop_or_default]
    figure: Option<(FigureViewProps, Addressing)>,
}

#[component]
fn Root(props: &RootProps) -> Html {
    html! {
        if let Some((figure, context)) = props.figure.clone() {
            <ContextProvider<Addressing> {context}><FigureView ..figure /></ContextProvider<Addressing>>
        }
    }
}

#[cfg(all(test, target_arch = "wasm32"))]
mod tests;
