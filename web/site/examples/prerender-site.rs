//! Prerenders the front page into the `index.html` of a built site. The directory is the argument
//! or, in a Trunk hook, Trunk's staging directory.

use std::path::PathBuf;
use std::{env, error::Error, fs};
use tsunagu_figures::prerender::render;
use tsunagu_i18n::Lang;
use tsunagu_site::layout::{Theme, reference_path};
use tsunagu_site::page::{Page, PageProps, Route, style};
use tsunagu_site::prerender::fill_page;

fn main() -> Result<(), Box<dyn Error>> {
    let dir = env::args_os()
        .nth(1)
        .or_else(|| env::var_os("TRUNK_STAGING_DIR"))
        .map(PathBuf::from)
        .ok_or("usage: prerender-site DIRECTORY")?;
    fill_page(&dir.join("index.html"), &style(), |lang| {
        render::<Page>(move || PageProps {
            lang,
            theme: Theme::Auto,
            route: Route::Front,
        })
    })?;

    // The header links to these pages. A complete build has them already, or replaces the
    // placeholders later.
    let indexes = Lang::ALL.map(|lang| reference_path("index", lang));
    for page in indexes.into_iter().chain(["why.html".to_owned()]) {
        let path = dir.join(page);
        if !path.exists() {
            fs::create_dir_all(path.parent().unwrap_or(&dir))?;
            fs::write(path, include_str!("../placeholder.html"))?;
        }
    }
    Ok(())
}
