//! `cargo xtask`: what is needed beside Cargo and Trunk.

mod checks;
mod tools;

use anyhow::{Context, Result, bail};
use std::{env, fs, net::TcpListener, process};
use tools::{BINDGEN, TRUNK, WASM_PACK, root, run};

const HELP: &str = "\
cargo xtask serve            build the page, serve it and build it again after each change
cargo xtask build            build the page into dist/page/
cargo xtask embed            build what goes into other pages into dist/embed/
cargo xtask test [CHECK…]    run all checks, or those that are named
cargo xtask story COMMAND    run or explain story files, list rules, create links (--help for options)
cargo xtask cluster          run a real Kubernetes control plane here, with played nodes and disks
cargo xtask cluster record   play all stories on it, or those named after, and write docs/on-cluster.md
cargo xtask cluster diff     test `why` and `what-if` against it on generated clusters (--help for options)
cargo xtask bench            what a command, a press, a long paste and a large cluster cost
All of them first set up what is missing.";

fn main() -> Result<()> {
    let words: Vec<String> = env::args().skip(1).collect();
    match words.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["serve"] => serve(),
        ["build"] => build(),
        ["embed"] => embed(),
        ["test", ref checks @ ..] => checks::run(checks),
        ["story", ref args @ ..] => story(args),
        ["cluster", ref rest @ ..] => cluster(rest),
        ["bench"] => bench(),
        [] | ["help" | "--help" | "-h"] => {
            println!("{HELP}");
            Ok(())
        }
        _ => bail!("`{}` is not a command; there are\n{HELP}", words.join(" ")),
    }
}

/// Trunk prints the address when the page is there.
fn serve() -> Result<()> {
    tools::set_up(&[TRUNK, BINDGEN])?;
    let free = |port: &u16| TcpListener::bind(("127.0.0.1", *port)).is_ok();
    let port = (8080..8100).find(free).context("the ports 8080 to 8099 are all in use")?;
    run(&format!("trunk serve --skip-version-check --port {port}"))
}

fn build() -> Result<()> {
    tools::set_up(&[TRUNK, BINDGEN])?;
    run("trunk build --skip-version-check")
}

fn embed() -> Result<()> {
    tools::set_up(&[BINDGEN, WASM_PACK])?;
    let out = root().join("dist/embed");
    if out.exists() {
        fs::remove_dir_all(&out).with_context(|| format!("cannot empty {}", out.display()))?;
    }
    run(
        "wasm-pack build web/embed --profile web --target web --no-typescript --no-pack --mode no-install --out-dir ../../dist/embed",
    )?;
    // It would keep the copied folder out of the book's repository.
    fs::remove_file(out.join(".gitignore")).context("wasm-pack has left no .gitignore")?;
    run("cargo run --quiet --profile prerender --package tsunagu-web --example prerender dist/embed")?;
    for name in ["tsunagu.js", "vue.js", "index.html", "frame.js", "package.json"] {
        fs::copy(root().join("web/embed").join(name), out.join(name)).with_context(|| name.to_owned())?;
    }
    println!("\ndist/embed/ is complete; docs/embedding.md says where it goes");
    Ok(())
}

/// Runs a story command in the caller's working directory and exits with its exit code.
fn story(args: &[&str]) -> Result<()> {
    let mut cargo = process::Command::new("cargo");
    cargo.args(["run", "--package", "tsunagu-story-cli", "--manifest-path"]).arg(root().join("Cargo.toml"));
    if !args.contains(&"--on-cluster") {
        // Avoids compiling a Kubernetes client.
        cargo.arg("--no-default-features");
    }
    let status = cargo.arg("--").args(args).status().context("cannot run cargo")?;
    process::exit(status.code().unwrap_or(2))
}

fn cluster(words: &[&str]) -> Result<()> {
    if words.first() == Some(&"diff") && !words.iter().any(|word| word.starts_with("--binary")) {
        run("cargo build --package tsunagu")?;
    }
    run(format!("cargo run --package tsunagu-lab -- {}", words.join(" ")).trim_end())?;
    if words.first() == Some(&"record") {
        run("env TSUNAGU_BLESS=1 cargo test --package tsunagu-lab --test recorded")?;
    }
    Ok(())
}

fn bench() -> Result<()> {
    run("cargo bench --package tsunagu-model --bench volume")?;
    embed()?;
    tools::set_up_browser()?;
    run("node tests/bench.mjs")?;
    build()?;
    run("node tests/bench-why.mjs")?;
    run("cargo bench --package tsunagu-diagnose --package tsunagu --bench dump --bench watch")
}
