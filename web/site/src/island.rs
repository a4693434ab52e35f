//! The interactive parts of a static page.
//!
//! The URL fragment holds the permalink codes of the figures that have left their initial state,
//! separated by `&`, with the one that was used last at the end. A reload therefore restores them.
//! After a link within the page, `start.js` puts these codes back in front of that link's target.
//!
//! The page's module replaces each prerendered figure with an [`Island`]. There is no hydration,
//! since the prerendered HTML and Yew's first render look the same. Until the replacement,
//! `web/embed/early-input.js` records the input to a figure, and then it replays that input. A
//! drag, a text selection or a scroll position inside a figure is not carried over.
//!
//! An island also passes the permalink code of its figure to the "YAML and kubectl" panel.

use crate::panel::Panel;
use gloo::events::EventListener;
use gloo::utils::{document, document_element, window};
use std::slice;
use tsunagu_figures::figure::{Figure, FigureView};
use tsunagu_figures::terminal::Observe;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink;
use tsunagu_ui::{fragment, replace_url};
use web_sys::{CustomEvent, CustomEventInit, Element};
use yew::Renderer;
use yew::prelude::*;

/// Makes each of `figures` interactive, if the page has an element with its slug as the ID.
/// `observe` computes the contents of their "YAML and kubectl" panels. Without it, they have no
/// panel.
pub fn start(figures: &'static [Figure], observe: Option<Observe>) {
    let lang = Lang::from_tag(&document_element().get_attribute("lang").unwrap_or_default());
    for figure in figures {
        let Some(container) = document().get_element_by_id(figure.slug) else {
            continue;
        };
        // The figure is rendered outside the document. Replacing the prerendered markup before Yew
        // has finished would shift the layout.
        let Ok(root) = document().create_element("div") else {
            continue;
        };
        let on_ready = Callback::from({
            let root = root.clone();
            move |()| reveal(&container, &root)
        });
        let props = IslandProps {
            figure,
            observe,
            lang,
            link: link_to(figure).unwrap_or_default(),
            on_ready,
        };
        Renderer::<Island>::with_root_and_props(root, props).render();
    }
}

/// Passes `root` to `start.js`, which puts it in the place of the prerendered markup.
fn reveal(container: &Element, root: &Element) {
    let init = CustomEventInit::new();
    init.set_detail(root);
    // These fail only for an invalid name.
    let event = CustomEvent::new_with_event_init_dict("rendered", &init);
    let _ = event.map(|event| container.dispatch_event(&event));
}

/// Properties for [`Island`].
#[derive(Clone, Properties)]
pub struct IslandProps {
    /// The figure.
    pub figure: &'static Figure,
    /// Computes the contents of the "YAML and kubectl" panel below the figure. If it is `None`,
    /// there is no panel.
    pub observe: Option<Observe>,
    /// The display language.
    pub lang: Lang,
    /// The permalink code to start from, or an empty string.
    #[prop_or_default]
    pub link: AttrValue,
    /// Called after the first render.
    #[prop_or_default]
    pub on_ready: Callback<()>,
}

impl PartialEq for IslandProps {
    fn eq(&self, other: &IslandProps) -> bool {
        (self.figure, self.lang, &self.link) == (other.figure, other.lang, &other.link)
    }
}

/// A figure that keeps its state in the URL, with its YAML and kubectl panel.
#[component]
pub fn Island(props: &IslandProps) -> Html {
    let IslandProps {
        figure,
        observe,
        lang,
        ..
    } = *props;
    // The last link that was followed, and the number of links. The number is the figure's key, so
    // that following the same link again restores its state.
    let followed = use_state(|| (props.link.clone(), 0));
    let code = use_state_eq(|| code_after(figure, &props.link));
    use_effect_with((), {
        let on_ready = props.on_ready.clone();
        move |()| on_ready.emit(())
    });
    // The code that the URL had for this figure, when it was last read or written.
    let in_url = use_mut_ref(|| or_opening(figure, props.link.clone()));
    use_effect_with(followed.1, {
        let (code, followed, in_url) = (code.setter(), followed.clone(), in_url.clone());
        move |_| {
            let listener = EventListener::new(&window(), "hashchange", move |_| {
                // Any fragment but the ID of an element determines the state of every figure.
                let is_id = links().is_empty() && !fragment().is_empty();
                let link = or_opening(figure, link_to(figure).unwrap_or_default());
                if !is_id && in_url.replace(link.clone()) != link {
                    code.set(code_after(figure, &link));
                    followed.set((link, followed.1 + 1));
                }
            });
            move || drop(listener)
        }
    });
    let on_link = use_callback((), move |link: AttrValue, ()| {
        store(figure, &link);
        in_url.replace(link);
    });

    let on_show = use_callback(code.setter(), |shown, code| code.set(shown));
    let (state, key) = (*followed).clone();
    html! {
        <>
            <FigureView {key} figures={slice::from_ref(figure)} slug={figure.slug} {state} {lang} {on_link} {on_show} />
            <div key="panel" class="panel">
                if let Some(observe) = observe {
                    <Panel {observe} code={(*code).clone()} {lang} />
                }
            </div>
        </>
    }
}

/// Returns the permalink code of the state that a figure shows after following a link.
fn code_after(figure: &Figure, link: &AttrValue) -> AttrValue {
    match permalink::decode(link) {
        Ok(it) if it.figure == figure.slug && (figure.validate)(&it.body).is_ok() => link.clone(),
        _ => (figure.opening)().into(),
    }
}

/// Returns the permalink codes in the URL, each with the ID of the element that it belongs to. A
/// code for a figure that the page lacks goes to the first figure, which shows a notice.
fn links() -> Vec<(String, String)> {
    let fragment = fragment();
    let codes = fragment.split('&');
    let with_owner = |code: &str| {
        let element = document().get_element_by_id(code.split('.').nth(1)?);
        let figure = element.filter(|element| element.class_name() == "figure");
        let figure = figure.or_else(|| document().query_selector(".figure").ok()?)?;
        Some((figure.id(), code.to_owned()))
    };
    codes.filter_map(with_owner).collect()
}

/// Returns the last code for a figure in the URL. A damaged one does not replace an intact one.
fn link_to(figure: &Figure) -> Option<AttrValue> {
    let own = links()
        .into_iter()
        .filter(|(owner, _)| owner == figure.slug);
    let link = own
        .max_by_key(|(_, code)| permalink::decode(code).is_ok_and(|it| it.figure == figure.slug));
    link.map(|(_, code)| code.into())
}

/// Returns `link` or, if that is empty, the code of the figure's opening state.
fn or_opening(figure: &Figure, link: AttrValue) -> AttrValue {
    if link.is_empty() {
        (figure.opening)().into()
    } else {
        link
    }
}

/// Writes the state of a figure to the URL, without adding a history entry.
fn store(figure: &Figure, code: &str) {
    let others = links()
        .into_iter()
        .filter(|(owner, _)| owner != figure.slug);
    let mut codes: Vec<String> = others.map(|(_, code)| code).collect();
    if code != (figure.opening)() {
        codes.push(code.to_owned());
    }
    let url = tsunagu_ui::clipboard::link_to(&codes.join("&"));
    replace_url(url.trim_end_matches('#'));
}
