//! Builds the site. Each [`Page`] is written as static HTML, such as `LANG/LESSON/index.html`, by
//! filling in the template `index.html` with its content, styles and prerendered figures.
//!
//! If `TSUNAGU_SITE_URL` is the URL at which the site will be published, the metadata gets absolute
//! URLs and a sitemap is written. If `TSUNAGU_REPOSITORY_URL` is the URL of the project's repository
//! on GitHub, the pages link to it.

use crate::output::Output;
use crate::{style, wasm};
use anyhow::{Result, ensure};
use std::env;
use tsunagu_i18n::Lang;
use tsunagu_site::page::{App, Page, Site};
use tsunagu_site::paths;

/// The packages whose binaries are the modules of the site.
const PACKAGES: &[&str] = &[
    "tsunagu-site",
    #[cfg(feature = "playground")]
    "tsunagu-engine",
    #[cfg(feature = "playground")]
    "tsunagu-playground-page",
    #[cfg(feature = "diagnosis")]
    "tsunagu-why-page",
];

#[cfg(feature = "playground")]
const PLAYGROUND: Option<App> = Some(crate::playground::APP);

#[cfg(not(feature = "playground"))]
const PLAYGROUND: Option<App> = None;

/// Builds the site into a directory in which Trunk has put the template, `index.html`.
pub(crate) fn build(profile: &str, output: &Output) -> Result<()> {
    let template = template(output)?;
    let base_url = url_from_env("TSUNAGU_SITE_URL")?.map(|url| url + "/");
    let repository_url = url_from_env("TSUNAGU_REPOSITORY_URL")?;
    let assets = output.write_assets(|assets| write_assets(profile, assets))?;
    let site = Site {
        template: &template,
        base_url: base_url.as_deref(),
        repository_url: repository_url.as_deref(),
        assets: &assets,
        compile_style: style::compile,
        playground: PLAYGROUND,
    };

    for lang in Lang::ALL {
        for page in Page::all(&site.starts(lang)) {
            output.write(&page.file(lang), site.render(page, lang))?;
            output.copy("web/site", &page.preview(lang))?;
        }
    }
    output.write("index.html", site.render_root())?;
    output.write("404.html", site.render_not_found())?;
    if let Some(sitemap) = site.sitemap() {
        output.write("sitemap.xml", sitemap)?;
    }
    write_diagnosis(site, output)
}

/// Writes the WebAssembly modules, and the other files that the pages load.
fn write_assets(profile: &str, assets: &Output) -> Result<()> {
    for module in wasm::compile(PACKAGES, "", profile)? {
        module.write(&module.name, assets)?;
    }
    #[cfg(feature = "playground")]
    crate::playground::describe_engine(assets)?;
    #[cfg(feature = "diagnosis")]
    for (path, contents) in tsunagu_why_page::reference::assets(style::compile) {
        assets.write(path, contents)?;
    }
    Ok(())
}

/// Writes the diagnosis page and the error reference.
#[cfg(feature = "diagnosis")]
fn write_diagnosis(site: Site, output: &Output) -> Result<()> {
    use tsunagu_why_page::{page, reference};

    output.write(paths::DIAGNOSIS, page::prerender(site))?;
    reference::files(site.assets).try_for_each(|(path, contents)| output.write(&path, contents))
}

/// Writes placeholders for the diagnosis page and the index of the error reference.
#[cfg(not(feature = "diagnosis"))]
fn write_diagnosis(site: Site, output: &Output) -> Result<()> {
    let placeholder = site.render_placeholder();
    for lang in Lang::ALL {
        output.write(&paths::error("index", lang), &placeholder)?;
    }
    output.write(paths::DIAGNOSIS, placeholder)
}

/// Returns Trunk's copy of `index.html`, to which `trunk serve` adds its script for reloading.
fn template(output: &Output) -> Result<String> {
    let html = String::from_utf8(output.read("index.html")?)?;
    for marker in Site::MARKERS {
        ensure!(html.contains(marker), "index.html must contain `{marker}`");
    }
    // Trunk leaves the element that it has skipped in place.
    let lines = html.split_inclusive('\n');
    Ok(lines.filter(|line| !line.contains("data-trunk")).collect())
}

/// Returns the URL in an environment variable without a trailing slash, if the variable is set.
fn url_from_env(variable: &str) -> Result<Option<String>> {
    let url = env::var(variable).unwrap_or_default();
    let is_absolute = url.starts_with("https://") || url.starts_with("http://");
    ensure!(
        url.is_empty() || (is_absolute && !url.contains(['?', '#', ' ', '<', '"'])),
        "{variable} must look like https://example.com/tsunagu/, not `{url}`"
    );
    Ok(is_absolute.then(|| url.trim_end_matches('/').to_owned()))
}
