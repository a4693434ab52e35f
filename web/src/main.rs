//! The browser entry point of the page.

use gloo::utils::{document, document_element};
use tsunagu_i18n::Lang;
use tsunagu_web::page::{Page, PageProps, Route, Theme};
use yew::Renderer;

fn main() {
    let root = document_element();
    // `preferences.js` sets these attributes on the root element before the first paint.
    let lang = Lang::from_tag(&root.get_attribute("lang").unwrap_or_default());
    let theme = Theme::from_name(&root.get_attribute("data-theme").unwrap_or_default());
    let mount_point = document()
        .get_element_by_id("tsunagu")
        .expect("index.html should contain #tsunagu");
    // Clear the prerendered HTML, which looks the same as the first render.
    mount_point.set_inner_html("");
    let props = PageProps {
        lang,
        theme,
        route: Route::current(),
    };
    Renderer::<Page>::with_root_and_props(mount_point, props).render();
}
