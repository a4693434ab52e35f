//! Everything in the embed.

use crate::output::Output;
use crate::{playground, wasm};
use anyhow::Result;
use tsunagu_figures::BUNDLES;
use tsunagu_figures::figure::FigureView;
use tsunagu_figures::prerender::render;
use tsunagu_figures::style::{minify, stylesheet};
use tsunagu_i18n::Lang;
use tsunagu_protocol::INTRO;
use tsunagu_ui::components::Prerendered;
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
    let packages = ["tsunagu-embed", "tsunagu-engine", "tsunagu-playground-page"];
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
    output.copy("web/playground", "engine.js")?;
    prerender_playground(output)?;
    prerender(output)
}

/// Writes the initial state of each figure to `prerendered.js` and to a snippet in `snippets/`, so
/// that a host can have it in its HTML before any script runs.
fn prerender(output: &Output) -> Result<()> {
    output.write("tsunagu.css", stylesheet(&BUNDLES))?;
    let mut markup = serde_json::Map::new();
    for figure in tsunagu_figures::all() {
        for lang in Lang::ALL {
            let figures = std::slice::from_ref(figure);
            let html = render(html! {
                <Prerendered {lang}><FigureView {figures} slug={figure.slug} {lang} /></Prerendered>
            });
            let (slug, lang) = (figure.slug, lang.tag());
            output.write(
                &format!("snippets/{slug}.{lang}.html"),
                snippet(&format!("lesson=\"{slug}\""), lang, &html),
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
    output.write("prerendered.js", module)
}

/// Does the same for each start of the playground, in `playground-screens.js`.
fn prerender_playground(output: &Output) -> Result<()> {
    let (style, mut screens) = (
        minify(tsunagu_playground_page::STYLE),
        serde_json::Map::new(),
    );
    output.write("playground.css", &style)?;
    for lang in Lang::ALL {
        let (tag, screen) = (lang.tag(), |name: Option<&str>| {
            render(playground::screen(name, false, lang))
        });
        screens.insert(tag.into(), screen(None).into());
        for name in tsunagu_engine::course(lang).iter().map(|it| &*it.name) {
            let html = screen(Some(name));
            let (file, challenge) = match name {
                INTRO => ("playground".into(), String::new()),
                _ => (
                    format!("playground/{name}"),
                    format!(" challenge=\"{name}\""),
                ),
            };
            let styled = format!("<link rel=\"stylesheet\" href=\"tsunagu/playground.css\">{html}");
            output.write(
                &format!("snippets/{file}.{tag}.html"),
                snippet(&format!("lesson=\"playground\"{challenge}"), tag, &styled),
            )?;
            screens.insert(format!("{name}.{tag}"), html.into());
        }
    }
    let (style, screens) = (
        serde_json::to_string(&style)?,
        serde_json::to_string_pretty(&screens)?,
    );
    let module = format!(
        "export const style = {style};\n\n\
         const screens = {screens};\n\n\
         export const screen = ({{ challenge, state, lang }}) =>\n  \
         screens[`${{challenge || state || '{INTRO}'}}.${{lang}}`] ?? screens[lang] ?? '';\n"
    );
    output.write("playground-screens.js", module)
}

/// Returns the snippet as a single line that starts with a script tag, which Markdown passes
/// through unchanged.
fn snippet(attributes: &str, lang: &str, html: &str) -> String {
    let html = html.replace('\n', "&#10;");
    format!(
        "<script type=\"module\" src=\"tsunagu/tsunagu.js\"></script>\
         <tsunagu-demo {attributes} lang=\"{lang}\"><template shadowrootmode=\"open\">\
         <link rel=\"stylesheet\" href=\"tsunagu/tsunagu.css\">{html}</template></tsunagu-demo>\n"
    )
}
