//! Every valid story passes.

use crate::support::{run, valid_files, workspace_path};
use std::fs;
use tsunagu_i18n::Lang;
use tsunagu_story::Story;

#[test]
fn every_story_passes_in_both_languages() {
    let mut failures = Vec::new();
    for path in valid_files() {
        let name = path.display().to_string();
        let reports = Story::read(&name, &fs::read(&path).unwrap())
            .and_then(|story| Ok((story.run(Lang::En)?, story.run(Lang::Ja)?)));
        match reports {
            Ok((english, japanese)) => {
                assert!(
                    english.checks().eq(japanese.checks()),
                    "{name}: the checks depend on the language"
                );
                failures.extend(english.failures());
            }
            Err(error) => failures.push(error.to_string()),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn examples_in_the_documentation_pass() {
    let text = fs::read_to_string(workspace_path("docs/story-format.md")).unwrap();
    let examples: Vec<&str> = text
        .split("```yaml\n")
        .skip(1)
        .map(|rest| rest.split("```").next().unwrap())
        .collect();
    assert!(!examples.is_empty());
    for example in examples {
        let report = run("docs/story-format.md", example.as_bytes()).unwrap();
        assert!(report.checks().count() > 3, "{report:?}");
        assert_eq!(report.failures().collect::<Vec<_>>(), Vec::<String>::new());
    }
}
