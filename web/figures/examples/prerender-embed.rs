//! Prerenders the initial state of each figure for the custom element, so that it is in the HTML
//! before any script runs. The argument is the output directory.

use std::{env, error::Error, fs, path::Path};
use tsunagu_figures::BUNDLES;
use tsunagu_figures::figure::FigureView;
use tsunagu_figures::prerender::render;
use tsunagu_figures::style::{minify, stylesheet};
use tsunagu_i18n::Lang;
use yew::html;

fn main() -> Result<(), Box<dyn Error>> {
    let dir = env::args()
        .nth(1)
        .ok_or("usage: prerender-embed DIRECTORY")?;
    write_embed_assets(Path::new(&dir))
}

/// Writes the `prerendered.js` module, and an HTML snippet for each figure in `snippets/`.
fn write_embed_assets(dir: &Path) -> Result<(), Box<dyn Error>> {
    let snippets = dir.join("snippets");
    fs::create_dir_all(&snippets)?;
    fs::write(dir.join("tsunagu.css"), stylesheet(&BUNDLES))?;
    let mut markup = serde_json::Map::new();
    for figure in BUNDLES.iter().flat_map(|bundle| bundle.figures) {
        for lang in Lang::ALL {
            let figures = std::slice::from_ref(figure);
            let html = render(html! { <FigureView {figures} slug={figure.slug} {lang} /> });
            let (slug, lang) = (figure.slug, lang.tag());
            fs::write(
                snippets.join(format!("{slug}.{lang}.html")),
                snippet(slug, lang, &html),
            )?;
            markup.insert(format!("{slug}.{lang}"), html.into());
        }
    }
    let style = serde_json::to_string(&minify(&stylesheet(&BUNDLES)))?;
    let markup = serde_json::to_string_pretty(&markup)?;
    let mut bundle_of = Vec::new();
    for bundle in BUNDLES {
        bundle_of.extend(
            bundle
                .figures
                .iter()
                .map(|figure| [figure.slug, bundle.name]),
        );
    }
    let bundle_of = serde_json::to_string(&bundle_of)?;
    let module = format!(
        "export const bundleOf = new Map({bundle_of});\n\n\
         export const style = {style};\n\n\
         export const markup = {markup};\n"
    );
    fs::write(dir.join("prerendered.js"), module)?;
    Ok(())
}

/// Returns the snippet as a single line that starts with a script tag, which Markdown passes
/// through unchanged.
fn snippet(slug: &str, lang: &str, html: &str) -> String {
    let html = html.replace('\n', "&#10;");
    format!(
        "<script type=\"module\" src=\"tsunagu/tsunagu.js\"></script>\
         <tsunagu-demo lesson=\"{slug}\" lang=\"{lang}\"><template shadowrootmode=\"open\">\
         <link rel=\"stylesheet\" href=\"tsunagu/tsunagu.css\">{html}</template></tsunagu-demo>\n"
    )
}
