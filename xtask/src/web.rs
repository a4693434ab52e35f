//! Builds and serves the site with Trunk, and builds the embeddable figures (the embed).
//! `web/generator` writes the files of both.

use crate::files::{LICENSES, copy_into, empty_dir, write};
use crate::process::{command, run_command};
use crate::tools::Requirement;
use anyhow::{Context, Result};
use std::env;
use std::net::{TcpListener, TcpStream};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The environment variable in which [`serve`] passes the server's address to [`trunk_hook`].
const SERVER_ADDRESS: &str = "TSUNAGU_SERVER_ADDRESS";
/// The environment variable with which [`build_demo`] makes [`trunk_hook`] leave out the diagnosis.
const DEMO_ONLY: &str = "TSUNAGU_DEMO_ONLY";

/// The Cargo profile of the WebAssembly modules.
#[derive(Clone, Copy)]
pub(crate) enum Profile {
    /// Quick to compile.
    Dev,
    /// Optimized for size.
    Web,
}

/// What the generator builds.
#[derive(Clone, Copy)]
enum Product {
    Site,
    /// The site, with placeholders for the diagnosis.
    Demo,
    /// The site, with placeholders for everything but the lessons.
    Lessons,
    Embed,
}

/// Replaces this process with `trunk serve` on the first free port from 8080.
pub(crate) fn serve() -> Result<()> {
    println!(
        "The first build takes several minutes. The demo's address is printed when it is ready.\n"
    );
    Requirement::install_all(&[Requirement::Trunk])?;
    let address = (8080..8100)
        .find_map(|port| TcpListener::bind(("127.0.0.1", port)).ok())
        .context("ports 8080 to 8099 are all in use")?
        .local_addr()?;
    // The server has its own output directory, so that it can keep running during the tests.
    let error = command("trunk serve --skip-version-check --dist dist/serve --port")
        .arg(address.port().to_string())
        .env(SERVER_ADDRESS, address.to_string())
        .exec();
    Err(error).context("cannot start trunk")
}

/// Builds `dist/page/`.
pub(crate) fn build_site(profile: Profile) -> Result<()> {
    run_command(&mut trunk_build(profile)?)
}

/// Builds `dist/page/` without compiling the diagnosis.
pub(crate) fn build_demo(profile: Profile) -> Result<()> {
    run_command(trunk_build(profile)?.env(DEMO_ONLY, "1"))
}

fn trunk_build(profile: Profile) -> Result<Command> {
    Requirement::install_all(&[Requirement::Trunk])?;
    Ok(match profile {
        Profile::Dev => command("trunk build --skip-version-check"),
        Profile::Web => command("trunk build --skip-version-check --release"),
    })
}

/// Builds `dist/embed/`.
pub(crate) fn build_embed(profile: Profile) -> Result<()> {
    let directory = empty_dir("dist/embed")?;
    generate(Product::Embed, profile, &directory)?;
    copy_into(&directory, &LICENSES)?;
    println!("\nBuilt dist/embed/. See docs/embedding.md for how to use it.");
    Ok(())
}

/// Builds the site into Trunk's staging directory.
pub(crate) fn trunk_hook() -> Result<()> {
    let directory: PathBuf = env::var_os("TRUNK_STAGING_DIR")
        .context("this command is Trunk's hook; run `cargo xtask build` instead")?
        .into();
    let profile = match env::var("TRUNK_PROFILE").as_deref() {
        Ok("release") => Profile::Web,
        _ => Profile::Dev,
    };
    if env::var_os(DEMO_ONLY).is_some() {
        return generate(Product::Demo, profile, &directory);
    }
    let Ok(address) = env::var(SERVER_ADDRESS) else {
        return generate(Product::Site, profile, &directory);
    };

    if TcpStream::connect(&address).is_ok() {
        println!("\nThe demo is at http://{address}/ (press Ctrl-C to stop).\n");
        generate(Product::Site, profile, &directory)?;
        println!(
            "\nThe whole site is ready at http://{address}/, and is rebuilt after each edit.\n"
        );
    } else {
        // Trunk starts its server only after the first build, so keep that build short by including
        // only the lessons. Writing to a directory that Trunk watches then triggers the full build.
        generate(Product::Lessons, profile, &directory)?;
        write("web/.rebuild", &address)?;
    }
    Ok(())
}

fn generate(product: Product, profile: Profile, directory: &Path) -> Result<()> {
    Requirement::install_all(&[Requirement::WasmTarget])?;
    let args = match product {
        Product::Site => "--features diagnosis -- site",
        Product::Demo => "-- site",
        Product::Lessons => "--no-default-features -- site",
        Product::Embed => "-- embed",
    };
    if !matches!(product, Product::Lessons) {
        bundle_editor(product, profile, &directory.join("assets"))?;
    }
    let profile = match profile {
        Profile::Dev => "dev",
        Profile::Web => "web",
    };
    // Without `--package`, Cargo selects the same features of the dependencies for each product.
    let line = format!("cargo run --bin tsunagu-generator {args} {profile}");
    run_command(command(&line).arg(directory))
}

/// Adds the playground's editor, which needs Node. If Node or the editor's packages are
/// unavailable, a `Dev` build of the site falls back to a text area, and any other build fails.
fn bundle_editor(product: Product, profile: Profile, directory: &Path) -> Result<()> {
    match (
        Requirement::install_all(&[Requirement::EditorPackages]),
        product,
        profile,
    ) {
        (Err(error), Product::Site | Product::Demo, Profile::Dev) => {
            println!("\nThe playground has a plain text area instead of its editor. {error:#}\n");
            Ok(())
        }
        (installed, ..) => {
            installed?;
            run_command(command("node web/playground/editor/build.mjs").arg(directory))
        }
    }
}
