//! Renders every `volume` story from the permalink that `cargo xtask story link` creates.

use super::html::{count, lesson};
use std::path::Path;
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::script::Script;
use tsunagu_model::Timeline;
use tsunagu_story::{Story, files};

fn stories() -> Vec<(String, Script)> {
    let found = files(Path::new("stories")).expect("the stories can be read");
    let script = |file: std::path::PathBuf| {
        let name = file.display().to_string();
        let bytes = std::fs::read(&file).expect("readable file");
        let story = Story::read(&name, &bytes).unwrap_or_else(|error| panic!("{error:?}"));
        Some((
            name,
            tsunagu_story::volume::script(&story)?.unwrap_or_else(|error| panic!("{error}")),
        ))
    };
    let stories: Vec<_> = found.into_iter().filter_map(script).collect();
    assert!(stories.len() > 40, "the chapter's stories exist");
    stories
}

#[test]
fn every_story_renders_its_title_nodes_and_passing_expectations() {
    let mut passed = 0;
    for (file, script) in stories() {
        for (lang, title) in [(Lang::Ja, &script.title.ja), (Lang::En, &script.title.en)] {
            let html = lesson("volumes", &script.permalink(), lang, true);
            assert!(!html.contains("role=\"alert\""), "{file}: the link opens");
            let escaped = title
                .replace('&', "&amp;")
                .replace('<', "&lt;")
                .replace('>', "&gt;");
            assert!(
                html.contains(&format!(">{escaped}</h2>")),
                "{file}: {title}"
            );
            let nodes = Timeline::from_start(script.initial_state.clone())
                .now()
                .node_ids()
                .count();
            assert_eq!(html.matches(" data-node=").count(), nodes, "{file}");
            assert_eq!(count(&html, "data-holds", "false"), 0, "{file}");
            passed += count(&html, "data-holds", "true");
        }
    }
    assert!(passed > 100, "only {passed} expectations were checked");
}
