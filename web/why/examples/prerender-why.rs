//! Prerenders the loading view into the `why.html` of a built site, and writes the error reference
//! next to it. The argument is the directory of the site.

use std::path::{Path, PathBuf};
use std::{env, error::Error, fs};
use tsunagu_figures::prerender::render;
use tsunagu_site::layout::{Layout, LayoutProps, Theme, lessons_url};
use tsunagu_site::prerender::fill_page;
use tsunagu_why_page::page::style;
use tsunagu_why_page::reference::{self, ReferencePage};
use yew::{Callback, Html};

fn main() -> Result<(), Box<dyn Error>> {
    let dir = PathBuf::from(
        env::args_os()
            .nth(1)
            .ok_or("usage: prerender-why DIRECTORY")?,
    );
    // The input is not prerendered, because text typed into it would be lost.
    fill_page(&dir.join("why.html"), &style(), |lang| {
        render::<Layout>(move || LayoutProps {
            lang,
            theme: Theme::Auto,
            title: None,
            home: lessons_url("", lang).into(),
            wide: true,
            onlang: Callback::noop(),
            children: Html::default(),
        })
    })?;
    write_reference(&dir)
}

/// Writes the static pages of the error reference, and the files that they share.
fn write_reference(dir: &Path) -> Result<(), Box<dyn Error>> {
    let write = |path: &str, contents: String| {
        let path = dir.join(path);
        fs::create_dir_all(path.parent().unwrap_or(dir))?;
        fs::write(path, contents)
    };
    for (path, contents) in reference::assets() {
        write(path, contents)?;
    }
    for page in reference::pages() {
        let html = render::<ReferencePage>(move || page);
        write(&page.path(), format!("<!doctype html>{html}"))?;
    }
    Ok(())
}
