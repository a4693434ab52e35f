//! Everything in the embed.

use crate::output::Output;
use crate::wasm;
use anyhow::Result;
use tsunagu_figures::BUNDLES;
use tsunagu_figures::figure::FigureView;
use tsunagu_figures::prerender::render;
use tsunagu_figures::style::{minify, stylesheet};
use tsunagu_i18n::Lang;
use yew::html;

/// The files that are copied from `web/embed`.
const ASSETS: [&str; 9] = [
    "tsunagu.js",
    "tsunagu.d.ts",
    "early-input.js",
    "vue.js",
    "vue.d.ts",
    "Tsunagu.vue",
    "index.html",
    "frame.js",
    "package.json",
];

/// Builds the embed into an empty directory.
pub(crate) fn build(profile: &str, output: &Output) -> Result<()> {
    let packages = ["tsunagu-embed", "tsunagu-playground-page"];
    for bundle in BUNDLES {
        for module in wasm::compile(&packages, bundle.name, profile)? {
            let name = match module.name.as_str() {
                "tsunagu_embed" => bundle.name,
                name => name,
            };
            module.write(name, output)?;
        }
    }
    for asset in ASSETS {
        output.copy("web/embed", asset)?;
    }
    prerender(output)
}

/// Writes the initial state of each figure to `prerendered.js` and to a snippet in `snippets/`, so
/// that a host can have it in its HTML before any script runs.
fn prerender(output: &Output) -> Result<()> {
    output.write("tsunagu.css", stylesheet(&BUNDLES))?;
    let mut markup = serde_json::Map::new();
    for figure in BUNDLES.iter().flat_map(|bundle| bundle.figures) {
        for lang in Lang::ALL {
            let figures = std::slice::from_ref(figure);
            let html = render(html! {
                <div class="prerendered"><FigureView {figures} slug={figure.slug} {lang} /></div>
            });
            let (slug, lang) = (figure.slug, lang.tag());
            output.write(
                &format!("snippets/{slug}.{lang}.html"),
                snippet(slug, lang, &html),
            )?;
            markup.insert(format!("{slug}.{lang}"), html.into());
        }
    }
    for lang in Lang::ALL.map(Lang::tag) {
        // It only reserves the height.
        let html = snippet("playground", lang, "<slot></slot>");
        output.write(&format!("snippets/playground.{lang}.html"), html)?;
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
    output.write("prerendered.js", module)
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
