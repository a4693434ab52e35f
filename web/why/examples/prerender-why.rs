//! Prerenders the loading view into the `why.html` of a built site, and writes the error reference
//! next to it. The argument is the directory of the site.

use std::path::{Path, PathBuf};
use std::{env, error::Error, fs};
use tsunagu_figures::prerender::render;
use tsunagu_i18n::Lang;
use tsunagu_site::SiteText;
use tsunagu_why_page::page::{layout, style};
use tsunagu_why_page::reference::{self, ReferencePage};
use yew::{Callback, Html, html};

fn main() -> Result<(), Box<dyn Error>> {
    let dir = PathBuf::from(
        env::args_os()
            .nth(1)
            .ok_or("usage: prerender-why DIRECTORY")?,
    );
    fill_page(&dir.join("why.html"))?;
    write_reference(&dir)
}

/// Adds the style sheet to the page, and a loading message in each language. The input is not
/// prerendered, because text typed into it would be lost.
fn fill_page(path: &Path) -> Result<(), Box<dyn Error>> {
    let html = fs::read_to_string(path)
        .map_err(|error| format!("cannot read {}: {error}", path.display()))?;
    let mount_point = r#"<div id="tsunagu">"#;
    let (before, after) = html
        .split_once(mount_point)
        .ok_or_else(|| format!("{} has no {mount_point}", path.display()))?;
    let view = |lang: Lang| {
        html! {
            <div lang={lang.tag()}>
                { layout(Html::default(), &Callback::noop(), lang) }
                <noscript><p class="notice">{ SiteText::NoScript.text(lang) }</p></noscript>
                <p class="notice load-failed" role="alert" hidden=true>{ SiteText::LoadFailed.text(lang) }</p>
                <p class="page loading">{ SiteText::Loading.text(lang) }</p>
            </div>
        }
    };
    let views = render(Lang::ALL.into_iter().map(view).collect());
    let before = before.replace("</head>", &format!("<style>{}</style></head>", style()));
    Ok(fs::write(
        path,
        [&before, mount_point, &views, after].concat(),
    )?)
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
        let html = render(html! { <ReferencePage ..page /> });
        write(&page.path(), format!("<!doctype html>{html}"))?;
    }
    Ok(())
}
