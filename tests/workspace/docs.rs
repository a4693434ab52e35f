//! Checks the file references, lists and versions in documents and manifests.

use std::fs;
use std::path::{Path, PathBuf};
use tsunagu_model::volume::Rule;
use tsunagu_site::lessons::figures;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .unwrap()
        .to_owned()
}

/// Collects the project's Markdown files, skipping built, installed and copied ones.
fn collect_documents(dir: &Path, found: &mut Vec<PathBuf>) {
    const SKIPPED_DIRS: [&str; 6] = [
        ".git",
        "dist",
        "node_modules",
        "public",
        "target",
        // The copy of `dist/embed` in each test book.
        "tsunagu",
    ];
    for entry in fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        let name = path
            .file_name()
            .and_then(|name| name.to_str())
            .unwrap_or_default();
        if path.is_dir() && !SKIPPED_DIRS.contains(&name) {
            collect_documents(&path, found);
        } else if name.ends_with(".md") {
            found.push(path);
        }
    }
}

/// Returns the targets of `[…](target)` and `![…](target)` outside of code.
fn links(text: &str) -> Vec<&str> {
    let prose = text.split("```").step_by(2);
    let pieces = prose.flat_map(|piece| piece.split('`').step_by(2));
    pieces
        .flat_map(|piece| piece.split("](").skip(1))
        .filter_map(|rest| rest.split(')').next())
        .collect()
}

#[test]
fn links_are_found_in_prose_and_not_in_code() {
    let text = "[a](b.md) `[c](d.md)`\n```\n[e](f.md)\n```\n![g](h.png)";
    assert_eq!(links(text), ["b.md", "h.png"]);
}

#[test]
fn relative_links_and_images_resolve() {
    let mut paths = Vec::new();
    collect_documents(&root(), &mut paths);
    let (mut checked, mut broken) = (0, Vec::new());
    for document in &paths {
        let text = fs::read_to_string(document).unwrap();
        for link in links(&text) {
            // `pages/lessons.rs` checks the articles, which link to the pages of the built site.
            let is_article = document.iter().any(|part| part == "articles");
            if link.contains("://") || link.starts_with('#') || is_article {
                continue;
            }
            let path = document
                .parent()
                .unwrap()
                .join(link.split('#').next().unwrap());
            // VitePress omits the file extension.
            if !path.exists() && !path.with_extension("md").exists() {
                broken.push(format!("{}: {link}", document.display()));
            }
            checked += 1;
        }
    }
    assert!(
        paths.len() > 5 && checked > 5,
        "{checked} links in {} documents",
        paths.len()
    );
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

/// Asserts that a file mentions each name.
#[track_caller]
fn assert_lists(path: &str, names: impl Iterator<Item = String>) {
    let text = fs::read_to_string(root().join(path)).unwrap();
    let missing: Vec<_> = names.filter(|name| !text.contains(name)).collect();
    assert!(missing.is_empty(), "{path} does not list {missing:?}");
}

#[test]
fn every_figure_is_documented() {
    let quoted = |quote| figures().map(move |figure| format!("{quote}{}{quote}", figure.slug));
    assert_lists("docs/embedding.md", quoted('`'));
    assert_lists("docs/teaching.md", quoted('`'));
    assert_lists("web/embed/tsunagu.d.ts", quoted('\''));
}

#[test]
fn every_rule_of_the_volume_model_is_documented() {
    let slugs = Rule::ALL.iter().map(|rule| format!("`{}`", rule.as_str()));
    assert_lists("docs/outcomes.md", slugs);
}

#[test]
fn the_changelog_has_upgrade_steps_for_the_old_imports_style_sheets_and_role() {
    let gone = [
        "'tsunagu-embed/vue'",
        "components/tsunagu/vue.js",
        "tsunagu/tsunagu.css",
        "tsunagu/playground.css",
        "role=\"status\"",
    ];
    assert_lists("CHANGELOG.md", gone.into_iter().map(Into::into));
}

#[test]
fn npm_package_has_the_workspace_version() {
    let text = fs::read_to_string(root().join("web/embed/package.json")).unwrap();
    let package: serde_json::Value = serde_json::from_str(&text).unwrap();
    assert_eq!(package["version"], env!("CARGO_PKG_VERSION"));
}
