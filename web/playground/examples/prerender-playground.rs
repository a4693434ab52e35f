//! Adds the playground to its pages in a built site. The argument is the directory of the site.

#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> Result<(), Box<dyn std::error::Error>> {
    use std::{env, fs, path::PathBuf};
    use tsunagu_figures::{prerender::render, style::minify};
    use tsunagu_playground_page::{Playground, STYLE};

    let site = PathBuf::from(
        env::args_os()
            .nth(1)
            .ok_or("usage: prerender-playground DIRECTORY")?,
    );
    let (style, script) = (minify(STYLE), include_str!("../page.js"));
    let head = format!(r#"<style>{style}</style><script type="module">{script}</script></head>"#);
    for lang in tsunagu_i18n::Lang::ALL {
        let path = site.join(lang.tag()).join("playground/index.html");
        let html = fs::read_to_string(&path)?;
        let (before, rest) = html
            .split_once(r#"<p id="playground">"#)
            .ok_or("the page has no placeholder")?;
        let (_, after) = rest
            .split_once("</p>")
            .ok_or("the placeholder is not closed")?;
        let before = before
            .replace("</head>", &head)
            .replace("connect-src", "worker-src blob:; connect-src");
        let body =
            render(yew::html! { <div id="playground" inert=true><Playground {lang} /></div> });
        fs::write(path, before + &body + after)?;
    }
    Ok(())
}
