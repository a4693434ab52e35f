//! Everything in the embed.
//!
//! A host page should download only the figure that it shows, so each figure and each bundle has
//! files of its own:
//!
//! | File | Contents | Loaded by |
//! |---|---|---|
//! | `figures.js` | An index of the figures, and the CSS that they all share | `tsunagu.js` |
//! | `prerendered/FIGURE.js` | The HTML of the initial state | `tsunagu.js`, if the page lacks it |
//! | `styles/BUNDLE.js` | The CSS that only this bundle needs | `tsunagu.js` |
//! | `styles/BUNDLE.css` | All the CSS of the bundle | The snippets and the Vue components |
//! | `snippets/FIGURE.LANG.html` | The element, with the initial state inside | The author |
//! | `vue/FIGURE.vue` | A component that renders the same | The author |

use crate::output::Output;
use crate::{playground, wasm};
use anyhow::Result;
use serde_json::{Map, json};
use std::slice;
use tsunagu_figures::BUNDLES;
use tsunagu_figures::figure::{Figure, FigureView};
use tsunagu_figures::prerender::render;
use tsunagu_figures::style::{for_shadow_root, stylesheet};
use tsunagu_i18n::Lang;
use tsunagu_protocol::INTRO;
use tsunagu_ui::components::Prerendered;
use yew::html;

/// The files that are copied from `web/embed`.
const ASSETS: [&str; 8] = [
    "tsunagu.js",
    "tsunagu.d.ts",
    "early-input.js",
    "vue.js",
    "vue.d.ts",
    "index.html",
    "frame.js",
    "package.json",
];

/// The name of the playground, both as a figure and as a bundle.
const PLAYGROUND: &str = "playground";

/// A figure or the playground, rendered in its initial state.
struct PrerenderedFigure {
    /// The value of the `lesson` attribute.
    name: &'static str,
    /// The name of its bundle.
    bundle: &'static str,
    /// JavaScript that defines `markup`, a function from the element's attributes to HTML.
    script: String,
}

/// Builds the embed into an empty directory.
pub(crate) fn build(profile: &str, output: &Output) -> Result<()> {
    write_modules(profile, output)?;
    for asset in ASSETS {
        output.copy("web/embed", asset)?;
    }
    output.copy("web/playground", "engine.js")?;

    let mut figures = Vec::new();
    for bundle in BUNDLES {
        write_style(bundle.name, bundle.style, output)?;
        for figure in bundle.figures {
            figures.push(prerender(figure, bundle.name, output)?);
        }
    }
    write_style(PLAYGROUND, tsunagu_playground_page::STYLE, output)?;
    figures.push(prerender_playground(output)?);

    for figure in &figures {
        let PrerenderedFigure { name, script, .. } = figure;
        let module = format!("{script}\nexport {{ markup }};\n");
        output.write(&format!("prerendered/{name}.js"), module)?;
        output.write(&format!("vue/{name}.vue"), vue_component(figure))?;
    }
    output.write("figures.js", index(&figures))
}

/// Compiles and writes the WebAssembly modules.
fn write_modules(profile: &str, output: &Output) -> Result<()> {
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
    Ok(())
}

/// Writes the two files of a bundle's CSS. `own` is the CSS that only this bundle needs.
fn write_style(bundle: &str, own: &str, output: &Output) -> Result<()> {
    let module = format!("export const style = {};\n", json!(for_shadow_root(own)));
    output.write(&format!("styles/{bundle}.js"), module)?;
    let all = for_shadow_root(&(stylesheet(&[]) + own));
    output.write(&format!("styles/{bundle}.css"), all)
}

/// Renders a figure in each language, and writes its snippets.
fn prerender(
    figure: &'static Figure,
    bundle: &'static str,
    output: &Output,
) -> Result<PrerenderedFigure> {
    let (name, figures) = (figure.slug, slice::from_ref(figure));
    let mut screens = Map::new();
    for lang in Lang::ALL {
        let html = render(html! {
            <Prerendered {lang}><FigureView {figures} slug={name} {lang} /></Prerendered>
        });
        let tag = lang.tag();
        output.write(
            &format!("snippets/{name}.{tag}.html"),
            snippet(&format!("lesson=\"{name}\" lang=\"{tag}\""), bundle, &html),
        )?;
        screens.insert(tag.into(), html.into());
    }
    let script = format!(
        "const screens = {:#};\n\n\
         const markup = ({{ lang }}) => screens[lang];\n",
        json!(screens)
    );
    Ok(PrerenderedFigure {
        name,
        bundle,
        script,
    })
}

/// Renders each start of the playground in each language, and writes their snippets. Any other
/// challenge gets an empty screen.
fn prerender_playground(output: &Output) -> Result<PrerenderedFigure> {
    let mut screens = Map::new();
    for lang in Lang::ALL {
        let tag = lang.tag();
        let screen = |name: Option<&str>| render(playground::screen(name, false, lang));
        screens.insert(tag.into(), screen(None).into());
        for name in tsunagu_engine::course(lang).iter().map(|it| &*it.name) {
            let html = screen(Some(name));
            let (file, challenge) = match name {
                INTRO => (PLAYGROUND.into(), String::new()),
                _ => (
                    format!("{PLAYGROUND}/{name}"),
                    format!(" challenge=\"{name}\""),
                ),
            };
            let attributes = format!("lesson=\"{PLAYGROUND}\"{challenge} lang=\"{tag}\"");
            output.write(
                &format!("snippets/{file}.{tag}.html"),
                snippet(&attributes, PLAYGROUND, &html),
            )?;
            screens.insert(format!("{name}.{tag}"), html.into());
        }
    }
    let script = format!(
        "const screens = {:#};\n\n\
         const markup = ({{ challenge, state, lang }}) =>\n  \
         screens[`${{challenge || state || '{INTRO}'}}.${{lang}}`] ?? screens[lang];\n",
        json!(screens)
    );
    Ok(PrerenderedFigure {
        name: PLAYGROUND,
        bundle: PLAYGROUND,
        script,
    })
}

/// Returns the snippet as a single line that starts with a script tag, which Markdown passes
/// through unchanged.
fn snippet(attributes: &str, bundle: &str, html: &str) -> String {
    let html = html.replace('\n', "&#10;");
    format!(
        "<script type=\"module\" src=\"tsunagu/tsunagu.js\"></script>\
         <tsunagu-demo {attributes}><template shadowrootmode=\"open\">\
         <link rel=\"stylesheet\" href=\"tsunagu/styles/{bundle}.css\">{html}</template></tsunagu-demo>\n"
    )
}

/// Returns the Vue component of a figure. It has its own copy of the markup, for the reason that
/// `vue.js` gives.
///
/// It is a `.vue` file because Vite's dev server pre-bundles any dependency with a `.js` entry point
/// into another directory, where it would not find its WebAssembly modules.
fn vue_component(figure: &PrerenderedFigure) -> String {
    let PrerenderedFigure {
        name,
        bundle,
        script,
    } = figure;
    format!(
        "<script>\n\
         import style from '../styles/{bundle}.css?raw';\n\
         import {{ defineFigure }} from '../vue.js';\n\n\
         {script}\n\
         export default defineFigure({{ name: '{name}', style, markup }});\n\
         </script>\n"
    )
}

/// Returns `figures.js`. Its paths are literals so that bundlers can find them.
fn index(figures: &[PrerenderedFigure]) -> String {
    let entry = |PrerenderedFigure { name, bundle, .. }: &PrerenderedFigure| {
        format!(
            "  ['{name}', {{ bundle: '{bundle}', importMarkup: () => import('./prerendered/{name}.js') }}],\n"
        )
    };
    let entries: String = figures.iter().map(entry).collect();
    let style = json!(for_shadow_root(&stylesheet(&[])));
    format!(
        "export const figures = new Map([\n{entries}]);\n\n\
         export const sharedStyle = {style};\n"
    )
}
