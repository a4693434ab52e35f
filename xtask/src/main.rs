//! `cargo xtask`: builds, serves and tests the project, and installs the tools that this needs.

mod bench;
mod checks;
mod dist;
mod files;
mod preview;
mod process;
mod tools;

use anyhow::{Context, Result, bail};
use files::{copy_into, empty_dir};
use process::{run, run_command, workspace_root};
use std::net::TcpListener;
use std::path::Path;
use std::process::{Command, ExitCode};
use std::{env, fs};
use tools::Requirement;

const HELP: &str = "\
Usage: cargo xtask COMMAND

Commands:
  serve                   Serve an unoptimized build of the site, starting with the lessons
  serve --trunk           Serve an optimized build of the lessons, and rebuild it after each change
  build [--preview]       Build the site into dist/page/; --preview skips optimization
  embed [--preview]       Build the embeddable component into dist/embed/; likewise
  dist [PART…]            Build the release files into dist/release/ (see --help)
  package                 Check that the library crates can be packaged; publishes nothing
  test [--full] [CHECK…]  Run all checks or the named ones; --full adds the long-running tests
  story run PATH…         Run story files and report the expectations that fail (see --help)
  cluster                 Start a real Kubernetes control plane with fake nodes and CSI drivers
  cluster record [FILE…]  Record stories on it and regenerate docs/on-cluster.md
  cluster diff            Test `why` and `what-if` against it on generated clusters (see --help)
  bench [BENCHMARK…]      Run all benchmarks or the named ones (see --help)

Each command first installs the tools that it needs.";

/// The oldest `wasm-opt` that the build has been tested with.
const MIN_WASM_OPT_VERSION: u32 = 121;

fn main() -> Result<ExitCode> {
    let args: Vec<String> = env::args().skip(1).collect();
    match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["serve"] => preview::serve(listen()?)?,
        ["serve", "--trunk"] => serve_with_trunk()?,
        ["build"] => build()?,
        ["build", "--preview"] => build_preview()?,
        ["embed"] => embed()?,
        ["embed", "--preview"] => build_embed("preview")?,
        ["dist", ref args @ ..] => dist::run(args)?,
        ["package"] => dist::package_libraries()?,
        ["test", ref args @ ..] => return checks::run(args),
        ["story", ref args @ ..] => return story(args),
        ["cluster", ref args @ ..] => cluster(args)?,
        ["bench", ref names @ ..] => bench::run_all(names)?,
        [] | ["help" | "--help" | "-h"] | [_, "--help" | "-h"] => println!("{HELP}"),
        _ => bail!("unknown command `{}`\n\n{HELP}", args.join(" ")),
    }
    Ok(ExitCode::SUCCESS)
}

fn serve_with_trunk() -> Result<()> {
    Requirement::install_all(&[Requirement::Trunk])?;
    let port = listen()?.local_addr()?.port();
    run(&format!("trunk serve --skip-version-check --port {port}"))
}

/// Listens on the first free port from 8080.
fn listen() -> Result<TcpListener> {
    (8080..8100)
        .find_map(|port| TcpListener::bind(("127.0.0.1", port)).ok())
        .context("ports 8080 to 8099 are all in use")
}

fn build() -> Result<()> {
    Requirement::install_all(&[Requirement::Trunk])?;
    run("trunk build --skip-version-check")?;
    run("trunk build --skip-version-check --config web/why")?;
    run("cp -R dist/why/. dist/page")?;
    run("cargo run --example prerender-why dist/page")?;
    let site = workspace_root().join("dist/page");
    preview::build_playground("web", "lessons", &site)?;
    run("cargo run --example prerender-playground dist/page")?;
    optimize_wasm(&site)
}

/// Builds the same site as [`build`], but unoptimized and without Trunk.
fn build_preview() -> Result<()> {
    let site = preview::build_lessons("dist/page")?;
    preview::build_diagnosis(&site)?;
    preview::build_playground("preview", "lessons", &site)?;
    // Without `--package`, Cargo selects the same features as for `cargo test --workspace`, so the
    // two share their build.
    run("cargo run --example prerender-site dist/page")?;
    run("cargo run --example prerender-playground dist/page")?;
    run("cargo run --example prerender-why dist/page")
}

fn embed() -> Result<()> {
    build_embed("web")?;
    optimize_wasm(&workspace_root().join("dist/embed"))
}

/// Builds `dist/embed/` with a Cargo profile.
fn build_embed(profile: &str) -> Result<()> {
    Requirement::install_all(&[Requirement::WasmPack])?;
    let out = empty_dir("dist/embed")?;
    for bundle in ["chapter", "cluster", "sandbox-quorum"] {
        run(&format!(
            "wasm-pack build web/embed --profile {profile} --target web --no-typescript --no-pack \
             --mode no-install --out-dir ../../dist/embed --out-name {bundle} \
             --no-default-features --features {bundle}"
        ))?;
    }
    preview::build_playground(profile, "", &out)?;
    // wasm-pack's .gitignore ignores everything, so users could not commit a copy of the directory.
    fs::remove_file(out.join(".gitignore")).context("cannot remove wasm-pack's .gitignore")?;
    run("cargo run --example prerender-embed dist/embed")?;
    let sources = [
        "tsunagu.js",
        "tsunagu.d.ts",
        "early-clicks.js",
        "vue.js",
        "vue.d.ts",
        "Tsunagu.vue",
        "index.html",
        "frame.js",
        "package.json",
    ];
    copy_into(&out, &sources.map(|name| format!("web/embed/{name}")))?;
    copy_into(&out, &dist::LICENSES)?;
    println!("\nBuilt dist/embed/. See docs/embedding.md for how to use it.");
    Ok(())
}

/// Shrinks the WebAssembly modules in a directory, if a recent `wasm-opt` is installed. It is
/// optional because it saves only about 1% after compression.
fn optimize_wasm(directory: &Path) -> Result<()> {
    // The output is `wasm-opt version 121 (version_121)`.
    let version = process::output("wasm-opt --version")
        .and_then(|text| text.split_whitespace().nth(2)?.parse::<u32>().ok());
    if version.is_none_or(|version| version < MIN_WASM_OPT_VERSION) {
        println!("Skipping wasm-opt: Binaryen {MIN_WASM_OPT_VERSION} or later was not found.");
        return Ok(());
    }
    for entry in fs::read_dir(directory)? {
        let path = entry?.path();
        if path
            .extension()
            .is_some_and(|extension| extension == "wasm")
        {
            // wasm-opt cannot detect these features, because stripping removes their section.
            let mut wasm_opt = process::command(
                "wasm-opt -Oz --enable-bulk-memory --enable-multivalue \
                 --enable-nontrapping-float-to-int --enable-reference-types",
            );
            run_command(wasm_opt.arg(&path).arg("--output").arg(&path))?;
        }
    }
    Ok(())
}

/// Runs stories in the caller's working directory and returns the exit code. With `--on-cluster`,
/// the lab runs them.
fn story(args: &[&str]) -> Result<ExitCode> {
    let package = if args.contains(&"--on-cluster") {
        "tsunagu-lab"
    } else {
        "tsunagu-story"
    };
    let mut cargo = Command::new("cargo");
    cargo.args(["run", "--package", package, "--manifest-path"]);
    cargo.arg(workspace_root().join("Cargo.toml"));
    let status = cargo
        .arg("--")
        .args(args.iter().filter(|arg| **arg != "--on-cluster"))
        .status()
        .context("cannot run cargo")?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(ExitCode::from(code.unwrap_or(2)))
}

/// Passes `args` to `tsunagu-lab`. Before `diff`, builds the CLI to test, unless `--binary`
/// specifies one. After `record`, regenerates the files that are derived from the recordings.
fn cluster(args: &[&str]) -> Result<()> {
    if args.first() == Some(&"diff") && !args.iter().any(|arg| arg.starts_with("--binary")) {
        run("cargo build --package tsunagu")?;
    }
    run_command(process::command("cargo run --package tsunagu-lab --").args(args))?;
    if args.first() == Some(&"record") && !args.contains(&"--help") {
        let mut regenerate = process::command("cargo test --package tsunagu-lab --test recorded");
        run_command(regenerate.env("UPDATE_EXPECT", "1"))?;
    }
    Ok(())
}
