//! Writes the pages into a built site, from the template in its `index.html`. The directory is the
//! argument or, in a Trunk hook, Trunk's staging directory.
//!
//! If `TSUNAGU_SITE_URL` is the URL at which the site will be published, the metadata gets absolute
//! URLs and a sitemap is written.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::{env, error::Error, fs};
use tsunagu_i18n::Lang;
use tsunagu_site::page::{Page, Site};
use tsunagu_site::paths;

fn main() -> Result<(), Box<dyn Error>> {
    let dir = env::args_os()
        .nth(1)
        .or_else(|| env::var_os("TRUNK_STAGING_DIR"))
        .map(PathBuf::from)
        .ok_or("usage: prerender-site DIRECTORY")?;
    let read = |path: &Path| {
        fs::read(path).map_err(|error| format!("cannot read {}: {error}", path.display()))
    };
    let write = |path: &str, contents: &[u8]| {
        let path = dir.join(path);
        fs::create_dir_all(path.parent().unwrap_or(&dir))?;
        fs::write(path, contents)
    };

    let template = String::from_utf8(read(&dir.join("index.html"))?)?;
    if !template.contains("<!-- body -->") {
        return Err(format!(
            "{}/index.html is not the template; build it again",
            dir.display()
        )
        .into());
    }
    // Without `inject_scripts`, Trunk leaves the element of the main module in place.
    let lines = template.split_inclusive('\n');
    let template: String = lines.filter(|line| !line.contains("data-trunk")).collect();
    let base_url = base_url()?;
    let site = Site {
        template: &template,
        base_url: base_url.as_deref(),
        version: &modules_hash(&dir)?,
    };
    for lang in Lang::ALL {
        for page in Page::all() {
            write(
                &(page.path(lang) + "index.html"),
                site.render(page, lang).as_bytes(),
            )?;
            let preview = page.preview(lang);
            write(
                &preview,
                &read(&Path::new(env!("CARGO_MANIFEST_DIR")).join(&preview))?,
            )?;
        }
    }
    write("index.html", site.render_root().as_bytes())?;
    if let Some(sitemap) = site.sitemap() {
        write("sitemap.xml", sitemap.as_bytes())?;
    }

    // The header links to these pages, which Trunk does not build. `cargo xtask build` replaces them.
    if env::var_os("TRUNK_STAGING_DIR").is_some() {
        let indexes = Lang::ALL.map(|lang| paths::error("index", lang));
        for page in indexes.into_iter().chain(["why.html".to_owned()]) {
            write(&page, include_bytes!("../placeholder.html"))?;
        }
    }
    Ok(())
}

/// Returns `TSUNAGU_SITE_URL` with one trailing slash, if it is set.
fn base_url() -> Result<Option<String>, String> {
    let url = env::var("TSUNAGU_SITE_URL").unwrap_or_default();
    let is_absolute = url.starts_with("https://") || url.starts_with("http://");
    if !url.is_empty() && (!is_absolute || url.contains(['?', '#', ' ', '<', '"'])) {
        return Err(format!(
            "TSUNAGU_SITE_URL must look like https://example.com/tsunagu/, not `{url}`"
        ));
    }
    Ok(is_absolute.then(|| format!("{}/", url.trim_end_matches('/'))))
}

/// Returns a hash of the WebAssembly modules in a directory.
fn modules_hash(dir: &Path) -> std::io::Result<String> {
    let mut combined = 0;
    for entry in fs::read_dir(dir)? {
        let path = entry?.path();
        if path
            .extension()
            .is_some_and(|extension| extension == "wasm")
        {
            let mut hasher = DefaultHasher::new();
            fs::read(path)?.hash(&mut hasher);
            combined ^= hasher.finish();
        }
    }
    Ok(format!("{:08x}", combined as u32))
}
