//! Everything in the embed.
//!
//! A host page should download only the figure that it shows, so each figure and each bundle has
//! files of its own. The files that a host page names have fixed paths. `tsunagu.js` loads all
//! others from `assets-HASH/`, so whichever version of it a browser has cached gets its own files.
//!
//! | File | Contents | Loaded by |
//! |---|---|---|
//! | `assets-HASH/figures.js` | An index of the figures, and the CSS that they all share | `tsunagu.js` |
//! | `assets-HASH/prerendered/FIGURE.js` | The HTML of the initial state | `tsunagu.js`, if the page lacks it |
//! | `assets-HASH/styles/BUNDLE.js` | The CSS that only this bundle needs | `tsunagu.js` |
//! | `styles/BUNDLE.css` | All the CSS of the bundle | The snippets and the Vue components |
//! | `snippets/FIGURE.LANG.html` | The element, with the initial state inside | The author |
//! | `snippets/chapter/FIGURE.ja.html` | The same with `controls="chapter"` | The author |
//! | `vue/FIGURE.vue` | A component that renders the same | The author |

use crate::output::Output;
use crate::style::for_shadow_root;
use crate::{playground, wasm};
use anyhow::Result;
use serde_json::{Map, json};
use std::slice;
use tsunagu_figures::figure::{Figure, FigureView};
use tsunagu_figures::prerender::render;
use tsunagu_figures::style::stylesheet;
use tsunagu_figures::{BUNDLES, CHAPTER};
use tsunagu_i18n::Lang;
use tsunagu_protocol::INTRO;
use tsunagu_ui::components::Prerendered;
use yew::html;

/// The files that are copied from `web/embed` as they are.
const PUBLIC_FILES: [&str; 4] = ["tsunagu.d.ts", "vue.js", "vue.d.ts", "package.json"];
/// The scripts in `web/embed` that `tsunagu.js` imports.
const SCRIPTS: [&str; 4] = ["early-input.js", "links.js", "redeploy.js", "scheme.js"];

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
    snippets: Vec<Snippet>,
}

/// An element with its initial state inside, for an author to paste.
struct Snippet {
    /// The path in `snippets/`, without the extension.
    name: String,
    attributes: String,
    html: String,
}

/// Builds the embed into an empty directory.
pub(crate) fn build(profile: &str, output: &Output) -> Result<()> {
    let mut figures = Vec::new();
    for bundle in BUNDLES {
        figures.extend(bundle.figures.iter().map(|it| prerender(it, bundle.name)));
    }
    figures.push(prerender_playground());
    let assets = output.write_assets(|assets| write_assets(profile, &figures, assets))?;

    for file in PUBLIC_FILES {
        output.copy("web/embed", file)?;
    }
    output.write(
        "tsunagu.js",
        include_str!("../../embed/tsunagu.js").replace("'./", &format!("'./{assets}/")),
    )?;
    for (name, text) in [
        ("index.html", include_str!("../../embed/index.html")),
        ("frame.js", include_str!("../../embed/frame.js")),
    ] {
        output.write(name, text.replace("assets-HASH", &assets))?;
    }
    for (bundle, own) in styles() {
        let all = for_shadow_root(&(stylesheet(&[]) + own));
        output.write(&format!("styles/{bundle}.css"), all)?;
    }
    for figure in &figures {
        output.write(&format!("vue/{}.vue", figure.name), vue_component(figure))?;
        for snippet in &figure.snippets {
            let path = format!("snippets/{}.html", snippet.name);
            output.write(&path, snippet.render(figure.bundle, &assets))?;
        }
    }
    Ok(())
}

/// Writes the files that `tsunagu.js` loads.
fn write_assets(profile: &str, figures: &[PrerenderedFigure], assets: &Output) -> Result<()> {
    write_modules(profile, assets)?;
    playground::describe_engine(assets)?;
    for script in SCRIPTS {
        assets.copy("web/embed", script)?;
    }
    assets.copy("web/playground", "engine.js")?;
    for (bundle, own) in styles() {
        let module = format!("export const style = {};\n", json!(for_shadow_root(own)));
        assets.write(&format!("styles/{bundle}.js"), module)?;
    }
    for PrerenderedFigure { name, script, .. } in figures {
        let module = format!("{script}\nexport {{ markup }};\n");
        assets.write(&format!("prerendered/{name}.js"), module)?;
    }
    assets.write("figures.js", index(figures))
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

/// Returns the name of each bundle, and the CSS that only it needs.
fn styles() -> impl Iterator<Item = (&'static str, &'static str)> {
    let figures = BUNDLES.iter().map(|bundle| (bundle.name, bundle.style));
    figures.chain([(PLAYGROUND, tsunagu_playground_page::STYLE)])
}

/// Renders a figure in each language, and a figure of the book chapter also in the chapter's words.
fn prerender(figure: &'static Figure, bundle: &'static str) -> PrerenderedFigure {
    let (name, figures) = (figure.slug, slice::from_ref(figure));
    let (mut screens, mut snippets) = (Map::new(), Vec::new());
    let in_chapter = (bundle == CHAPTER.name).then_some((Lang::Ja, false));
    for (lang, full) in Lang::ALL
        .map(|lang| (lang, true))
        .into_iter()
        .chain(in_chapter)
    {
        let html = render(html! {
            <Prerendered {lang}><FigureView {figures} slug={name} {lang} {full} /></Prerendered>
        });
        let tag = lang.tag();
        let (directory, controls) = match full {
            true => ("", ""),
            false => ("chapter/", " controls=\"chapter\""),
        };
        screens.insert(format!("{directory}{tag}"), html.clone().into());
        snippets.push(Snippet {
            name: format!("{directory}{name}.{tag}"),
            attributes: format!("lesson=\"{name}\" lang=\"{tag}\"{controls}"),
            html,
        });
    }
    let script = format!(
        "const screens = {:#};\n\n\
         const markup = ({{ lang, full }}) => screens[full ? lang : `chapter/${{lang}}`] ?? screens[lang];\n",
        json!(screens)
    );
    PrerenderedFigure {
        name,
        bundle,
        script,
        snippets,
    }
}

/// Renders each start of the playground in each language. Any other challenge gets an empty screen.
fn prerender_playground() -> PrerenderedFigure {
    let (mut screens, mut snippets) = (Map::new(), Vec::new());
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
            screens.insert(format!("{name}.{tag}"), html.clone().into());
            snippets.push(Snippet {
                name: format!("{file}.{tag}"),
                attributes: format!("lesson=\"{PLAYGROUND}\"{challenge} lang=\"{tag}\""),
                html,
            });
        }
    }
    let script = format!(
        "const screens = {:#};\n\n\
         const markup = ({{ challenge, state, lang }}) =>\n  \
         screens[`${{challenge || state || '{INTRO}'}}.${{lang}}`] ?? screens[lang];\n",
        json!(screens)
    );
    PrerenderedFigure {
        name: PLAYGROUND,
        bundle: PLAYGROUND,
        script,
        snippets,
    }
}

impl Snippet {
    /// Returns it as a single line that starts with a script tag, which Markdown passes through
    /// unchanged.
    ///
    /// The name of the assets is only the query of its URLs. That keeps a cached file from an
    /// earlier build away from this markup, and a pasted copy still works with a later build.
    fn render(&self, bundle: &str, assets: &str) -> String {
        let (attributes, html) = (&self.attributes, self.html.replace('\n', "&#10;"));
        format!(
            "<script type=\"module\" src=\"tsunagu/tsunagu.js?{assets}\"></script>\
             <tsunagu-demo {attributes}><template shadowrootmode=\"open\">\
             <link rel=\"stylesheet\" href=\"tsunagu/styles/{bundle}.css?{assets}\">{html}</template></tsunagu-demo>\n"
        )
    }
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
        ..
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
