//! Builds and serves the site without Trunk, on the unoptimized `preview` profile.
//!
//! Compiling Trunk and optimizing the pages would take several times as long. This module builds
//! the same site, but does not rebuild it when a file changes.

use crate::files::{empty_dir, read, write};
use crate::process::{command, run, run_command};
use crate::tools::{self, Requirement};
use anyhow::{Context, Result, anyhow, bail};
use std::fs::File;
use std::net::TcpListener;
use std::path::{Component, Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::thread;
use tiny_http::{Header, Response, ResponseBox, Server};

/// The options for every Cargo command. `--target-dir` overrides the user's configuration, so that
/// the `.wasm` files are at a known path.
const CARGO_OPTIONS: &str = "--profile preview --target-dir target";

/// The Cargo options for `xtask/bindgen`. Cargo locks a target directory, so it needs its own to be
/// compiled at the same time as a page.
const BINDGEN_OPTIONS: &str =
    "--profile preview --target-dir target/bindgen --package xtask-bindgen --features enabled";

/// An HTML page with its WebAssembly modules.
struct Page {
    package: &'static str,
    /// The HTML file that Trunk would read, relative to the workspace root.
    template: &'static str,
    /// The name of the HTML file in the site.
    output: &'static str,
    /// The binaries of the package, and the kind of JavaScript module that each needs.
    modules: &'static [(&'static str, &'static str)],
}

const LESSONS: Page = Page {
    package: "tsunagu-site",
    template: "index.html",
    output: "index.html",
    modules: &[
        ("site-front", "web"),
        ("site-chapter", "web"),
        ("site-cluster", "web"),
        ("site-sandbox-quorum", "web"),
    ],
};

const PLAYGROUND: &str = "tsunagu-playground-page";

const DIAGNOSIS: Page = Page {
    package: "tsunagu-why-page",
    template: "web/why/index.html",
    output: "why.html",
    modules: &[("why-page", "web"), ("why-worker", "no-modules")],
};

/// Builds the modules and the template of the lessons into a new directory, and returns its path.
pub(crate) fn build_lessons(directory: &str) -> Result<PathBuf> {
    Requirement::install_all(&[Requirement::WasmTarget])?;
    let site = empty_dir(directory)?;
    LESSONS.build(&site)?;
    Ok(site)
}

/// Adds the diagnosis page to a site, without prerendering it.
pub(crate) fn build_diagnosis(site: &Path) -> Result<()> {
    DIAGNOSIS.build(site)
}

/// Adds the playground's module, with these Cargo features, to the site or the embed.
pub(crate) fn build_playground(profile: &str, features: &str, directory: &Path) -> Result<()> {
    let package = format!("{PLAYGROUND} --features={features}");
    build_modules(&package, &[("playground", "web")], profile, directory)
}

fn build_modules(
    package: &str,
    modules: &[(&str, &str)],
    profile: &str,
    site: &Path,
) -> Result<()> {
    let compile = format!(
        "cargo build --profile {profile} --target-dir target --package {package} --bins \
         --target wasm32-unknown-unknown"
    );
    let bindgen = if tools::has_wasm_bindgen() {
        run(&compile)?;
        "wasm-bindgen".to_owned()
    } else {
        thread::scope(|scope| {
            // With one job, it leaves most of the CPU to the page, which takes longer.
            let bindgen = format!("cargo build --quiet --jobs 1 {BINDGEN_OPTIONS}");
            let bindgen = scope.spawn(move || run(&bindgen));
            run(&compile)?;
            bindgen.join().expect("the build panicked")
        })?;
        format!("cargo run --quiet {BINDGEN_OPTIONS} --")
    };
    for (name, target) in modules {
        let mut bindgen = command(&format!(
            "{bindgen} --no-typescript --target {target} \
                 target/wasm32-unknown-unknown/{profile}/{name}.wasm --out-dir"
        ));
        run_command(bindgen.arg(site))?;
    }
    Ok(())
}

impl Page {
    /// Writes the HTML file last, so that the page works as soon as that file exists.
    fn build(&self, site: &Path) -> Result<()> {
        build_modules(self.package, self.modules, "preview", site)?;
        write(
            site.join(self.output),
            &self.expand_assets(&read(self.template)?)?,
        )
    }

    /// Replaces the `data-trunk` elements of the template, one per line, as Trunk would.
    fn expand_assets(&self, html: &str) -> Result<String> {
        let mut expanded = String::new();
        for line in html.lines() {
            let is_module = |name| line.contains(&format!(r#"data-bin="{name}""#));
            if !line.contains("data-trunk") {
                expanded += line;
            } else if line.contains("site/preferences.js") {
                expanded += &format!("<script>{}</script>", read("web/site/preferences.js")?);
            } else if is_module("why-page") {
                // All other modules are loaded by a script of their page.
                expanded +=
                    r#"<script type="module">import init from './why-page.js'; init();</script>"#;
            } else if !self.modules.iter().any(|(name, _)| is_module(name)) {
                let template = self.template;
                bail!("unsupported asset in {template}; add it to xtask/src/preview.rs:\n{line}");
            }
            expanded.push('\n');
        }
        Ok(expanded)
    }
}

/// Serves the lessons until the process is stopped. The diagnosis page and the error reference are
/// built in the background, and a placeholder is served for them in the meantime.
pub(crate) fn serve(listener: TcpListener) -> Result<()> {
    let site = build_lessons("dist/preview")?;
    prerender(LESSONS.package, "prerender-site", &site)?;
    let placeholder = read("web/site/placeholder.html")?;
    let address = listener.local_addr()?;
    let server = Server::from_listener(listener, None)
        .map_err(|error| anyhow!(error))
        .context("cannot start the server")?;
    println!(
        "\nThe demo is at http://{address}/ (press Ctrl-C to stop).\n\
         The diagnosis page, the playground and the error reference are still being built.\n\
         This build is not optimized. For an optimized build of the lessons that is updated on\n\
         each change, run `cargo xtask serve --trunk`.\n"
    );

    let succeeded = Arc::new(OnceLock::new());
    thread::spawn({
        let (site, succeeded) = (site.clone(), succeeded.clone());
        move || {
            let result = build_diagnosis(&site).and_then(|()| {
                println!("\nThe diagnosis page is ready at http://{address}/why.html\n");
                build_playground("preview", "lessons", &site)?;
                prerender(PLAYGROUND, "prerender-playground", &site)?;
                prerender(DIAGNOSIS.package, "prerender-why", &site)
            });
            succeeded.get_or_init(|| result.is_ok());
            match result {
                Ok(()) => println!("\nThe whole site is ready at http://{address}/"),
                Err(error) => eprintln!("\nError: {error:#}. The lessons are still being served."),
            }
        }
    });
    for request in server.incoming_requests() {
        let response = respond(&site, request.url(), &placeholder, succeeded.get().copied())
            .unwrap_or_else(|| {
                Response::from_string("Not found")
                    .with_status_code(404)
                    .boxed()
            });
        // Respond on another thread and ignore errors: the browser may pause or cancel a download.
        thread::spawn(|| request.respond(response));
    }
    Ok(())
}

fn prerender(package: &str, example: &str, site: &Path) -> Result<()> {
    let line = format!("cargo run {CARGO_OPTIONS} --package {package} --example {example}");
    run_command(command(&line).arg(site))
}

/// Returns the file at `url`, or the placeholder for a page that has not been built. `succeeded` is
/// the result of the background build, or `None` while it is running.
fn respond(
    site: &Path,
    url: &str,
    placeholder: &str,
    succeeded: Option<bool>,
) -> Option<ResponseBox> {
    let path = relative_path(url)?;
    let header = Header::from_bytes("Content-Type", content_type(&path)?).ok()?;
    if let Ok(file) = File::open(site.join(&path)) {
        return Some(Response::from_file(file).with_header(header).boxed());
    }
    let is_built_later = path == Path::new(DIAGNOSIS.output) || path.starts_with("errors");
    let status = match succeeded {
        None if is_built_later => "building",
        Some(false) if is_built_later => "failed",
        _ => return None,
    };
    let html = placeholder.replace(
        r#"data-status="omitted""#,
        &format!(r#"data-status="{status}""#),
    );
    let response = Response::from_data(html).with_header(header);
    Some(response.with_status_code(503).boxed())
}

/// Returns the file that a request asks for, unless it could be outside the site.
fn relative_path(url: &str) -> Option<PathBuf> {
    let url = url.split('?').next()?;
    let mut path = PathBuf::from(url.strip_prefix('/')?);
    if url.ends_with('/') {
        path.push("index.html");
    }
    let is_inside = path
        .components()
        .all(|component| matches!(component, Component::Normal(_)));
    is_inside.then_some(path)
}

fn content_type(path: &Path) -> Option<&'static str> {
    match path.extension()?.to_str()? {
        "css" => Some("text/css; charset=utf-8"),
        "html" => Some("text/html; charset=utf-8"),
        "js" => Some("text/javascript; charset=utf-8"),
        "png" => Some("image/png"),
        "wasm" => Some("application/wasm"),
        _ => Some("application/octet-stream"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_asset_of_the_pages_is_known() -> Result<()> {
        for (page, expected) in [(LESSONS, "<!-- head -->"), (DIAGNOSIS, "why-page.js")] {
            assert!(
                page.expand_assets(&read(page.template)?)?
                    .contains(expected)
            );
            let unknown = r#"<link data-trunk rel="css" href="new.css">"#;
            assert!(page.expand_assets(unknown).is_err());
        }
        Ok(())
    }

    #[test]
    fn a_page_that_is_not_built_shows_the_status_of_the_build() -> Result<()> {
        let placeholder = read("web/site/placeholder.html")?;
        let body = |url, succeeded| {
            let response = respond(Path::new("missing"), url, &placeholder, succeeded)?;
            std::io::read_to_string(response.into_reader()).ok()
        };
        for url in ["/why.html?lang=en", "/errors/ja/"] {
            for (succeeded, status) in [(None, "building"), (Some(false), "failed")] {
                let attribute = format!(r#"data-status="{status}""#);
                assert!(body(url, succeeded).is_some_and(|html| html.contains(&attribute)));
            }
            assert_eq!(body(url, Some(true)), None);
        }
        assert_eq!(body("/other.html", None), None);
        Ok(())
    }

    #[test]
    fn requests_stay_inside_the_site() {
        assert_eq!(relative_path("/?lang=en"), Some("index.html".into()));
        assert_eq!(
            relative_path("/errors/en/"),
            Some("errors/en/index.html".into())
        );
        assert_eq!(relative_path("/errors/../../Cargo.toml"), None);
        assert_eq!(relative_path("//etc/hosts.html"), None);
    }
}
