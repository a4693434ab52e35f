//! Reads and validates the files in `rules`, and serializes them for the library to embed.

#![allow(dead_code, unreachable_pub, reason = "shares modules with the library")]

#[path = "src/action.rs"]
mod action;
#[path = "src/matcher.rs"]
mod matcher;
#[path = "src/pattern.rs"]
mod pattern;
#[path = "src/rule.rs"]
mod rule;
#[path = "src/validate.rs"]
mod validate;

use matcher::Catalog;
use rule::{Driver, Rule};
use serde::de::DeserializeOwned;
use std::path::{Path, PathBuf};
use std::{env, fs};

const RULES: &str = "rules";
const DRIVER_FILE: &str = "driver.yaml";

fn main() {
    println!("cargo::rerun-if-changed={RULES}");
    for error in build().err().unwrap_or_default() {
        for line in error.lines() {
            println!("cargo::error={line}");
        }
    }
}

/// Writes `catalog.bin`, or returns every problem in the files.
fn build() -> Result<(), Vec<String>> {
    let (mut drivers, mut rules, mut errors) = (Vec::new(), Vec::new(), Vec::new());
    for folder in list(Path::new(RULES))? {
        let driver = stem(&folder);
        match parse::<Driver>(&folder.join(DRIVER_FILE)) {
            Ok(parsed) => drivers.push(Driver {
                id: driver.clone(),
                ..parsed
            }),
            Err(error) => errors.push(error),
        }
        for file in list(&folder)? {
            if file.ends_with(DRIVER_FILE) {
                continue;
            }
            let expanded = parse::<Rule>(&file).and_then(|parsed| {
                let (id, driver) = (stem(&file), driver.clone());
                let rule = Rule {
                    id,
                    driver,
                    ..parsed
                };
                rule.expand()
                    .map_err(|error| format!("{}: {error}", file.display()))
            });
            match expanded {
                Ok(expanded) => rules.extend(expanded),
                Err(error) => errors.push(error),
            }
        }
    }
    if !errors.is_empty() {
        return Err(errors);
    }

    let catalog = Catalog::new(drivers.clone(), rules.clone());
    let mut problems = validate::problems(&catalog);
    problems.extend(validate::common_problems(&catalog));
    if !problems.is_empty() {
        return Err(problems);
    }
    // The near misses (messages that a rule must not match) are needed only for validation.
    for rule in &mut rules {
        rule.near_misses.clear();
    }
    let bytes = postcard::to_vec(&(drivers, rules)).expect("the catalog should serialize");
    let directory = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo should set OUT_DIR"));
    fs::write(directory.join("catalog.bin"), bytes).map_err(|error| vec![error.to_string()])
}

/// Returns the entries of a directory in alphabetical order, without hidden files.
fn list(directory: &Path) -> Result<Vec<PathBuf>, Vec<String>> {
    let mut paths: Vec<PathBuf> = fs::read_dir(directory)
        .and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect())
        .map_err(|error| vec![format!("{}: {error}", directory.display())])?;
    paths.retain(|path| !stem(path).starts_with('.'));
    paths.sort();
    Ok(paths)
}

fn stem(path: &Path) -> String {
    path.file_stem().unwrap_or_default().display().to_string()
}

fn parse<T: DeserializeOwned>(path: &Path) -> Result<T, String> {
    let file = path.display();
    if path.extension().is_none_or(|extension| extension != "yaml") {
        return Err(format!("{file}: the file name must end in .yaml"));
    }
    let text = fs::read_to_string(path).map_err(|error| format!("{file}: {error}"))?;
    serde_saphyr::from_str(&text).map_err(|error| format!("{file}: {error}"))
}
