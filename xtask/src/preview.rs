//! Builds and serves the site without Trunk.
//!
//! Compiling Trunk and optimizing the page would more than double the first build time. This module
//! builds the same site, but unoptimized, and does not rebuild it when a file changes.

use crate::files::{copy_into, empty_dir, read, write};
use crate::process::{command, run, run_command};
use crate::tools::Requirement;
use anyhow::{Context, Result, anyhow, bail};
use std::fs::File;
use std::net::TcpListener;
use std::path::{Component, Path, PathBuf};
use std::thread;
use tiny_http::{Header, Response, Server};

/// The binaries of `tsunagu-web`, and the kind of JavaScript module that each needs.
const MODULES: [(&str, &str); 2] = [("tsunagu-web", "web"), ("why-worker", "no-modules")];

/// The options for every Cargo command. `--target-dir` overrides the user's configuration, so that
/// the `.wasm` files are at a known path.
const CARGO_OPTIONS: &str = "--profile preview --package tsunagu-web --target-dir target";

/// Builds the site and returns its directory.
pub(crate) fn build() -> Result<PathBuf> {
    Requirement::install_all(&[Requirement::WasmTarget])?;
    let site = empty_dir("dist/preview")?;
    write(
        site.join("index.html"),
        &expand_assets(&read("index.html")?)?,
    )?;
    copy_into(&site, &["web/embed/early-clicks.js"])?;

    // Our crates depend on each other and compile one at a time, which leaves a core free to
    // install wasm-bindgen.
    thread::scope(|scope| {
        let install = scope.spawn(|| Requirement::install_all(&[Requirement::WasmBindgen]));
        run(&format!(
            "cargo build {CARGO_OPTIONS} --bins --target wasm32-unknown-unknown"
        ))?;
        let bindings = scope.spawn(|| {
            install.join().expect("the installation panicked")?;
            generate_bindings(&site)
        });
        let mut prerender = command(&format!("cargo run {CARGO_OPTIONS} --example prerender"));
        run_command(prerender.env("TRUNK_STAGING_DIR", &site))?;
        bindings.join().expect("wasm-bindgen panicked")
    })?;
    Ok(site)
}

fn generate_bindings(site: &Path) -> Result<()> {
    MODULES.into_iter().try_for_each(|(name, target)| {
        let mut bindgen = command(&format!(
            "wasm-bindgen --no-typescript --target {target} \
             target/wasm32-unknown-unknown/preview/{name}.wasm --out-dir"
        ));
        run_command(bindgen.arg(site))
    })
}

/// Replaces the `data-trunk` elements of `index.html`, one per line, as Trunk would.
fn expand_assets(html: &str) -> Result<String> {
    let mut expanded = String::new();
    for line in html.lines() {
        // `build` writes these files to the site, and their elements produce no markup.
        let is_file_only = line.contains("early-clicks.js") || line.contains("why-worker");
        if !line.contains("data-trunk") {
            expanded += line;
        } else if line.contains(r#"src="web/preferences.js""#) {
            expanded += &format!("<script>{}</script>", read("web/preferences.js")?);
        } else if line.contains(r#"data-bin="tsunagu-web""#) {
            expanded += "<script type=\"module\">import init from './tsunagu-web.js'; await init(); \
                         dispatchEvent(new CustomEvent('TrunkApplicationStarted'));</script>";
        } else if !is_file_only {
            bail!("unsupported asset in index.html; add it to xtask/src/preview.rs:\n{line}");
        }
        expanded.push('\n');
    }
    Ok(expanded)
}

/// Serves the files in a directory until the process is stopped.
pub(crate) fn serve(site: &Path, listener: TcpListener) -> Result<()> {
    let address = listener.local_addr()?;
    let server = Server::from_listener(listener, None)
        .map_err(|error| anyhow!(error))
        .context("cannot start the server")?;
    println!(
        "\nThe demo is at http://{address}/ (press Ctrl-C to stop).\n\
         This build is not optimized. For an optimized build that is updated on each change, run\n\
         `cargo xtask serve --trunk`."
    );
    for request in server.incoming_requests() {
        let response = relative_path(request.url()).and_then(|path| {
            let header = Header::from_bytes("Content-Type", content_type(&path)?).ok()?;
            let file = File::open(site.join(path)).ok()?;
            Some(Response::from_file(file).with_header(header).boxed())
        });
        let not_found = || {
            Response::from_string("Not found")
                .with_status_code(404)
                .boxed()
        };
        let response = response.unwrap_or_else(not_found);
        // Respond on another thread and ignore errors: the browser may pause or cancel a download.
        thread::spawn(|| request.respond(response));
    }
    Ok(())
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
        "wasm" => Some("application/wasm"),
        _ => Some("application/octet-stream"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_asset_of_the_page_is_known() -> Result<()> {
        assert!(expand_assets(&read("index.html")?)?.contains("tsunagu-web.js"));
        assert!(expand_assets(r#"<link data-trunk rel="css" href="new.css">"#).is_err());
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
