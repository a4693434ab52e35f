//! Compares the model with the real control planes recorded by `cargo xtask cluster record`.
//! Needs no cluster. `TSUNAGU_BLESS=1` regenerates `docs/on-cluster.md` and `docs/discrepancies.md`.

use serde::Deserialize;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::time::Duration;
use tsunagu_lab::VERSIONS;
use tsunagu_lab::stories::{Comparison, Departure, LONGEST, Recording, Script};
use tsunagu_story::Story;

const GENERATED: &str =
    "<!-- Written by crates/lab/tests/recorded.rs; `cargo xtask cluster record` makes it anew. -->";

/// Why some departures remain: an entry of `reasons.json`.
#[derive(Deserialize)]
struct Reason {
    title: String,
    why: String,
    /// Of each story, how the paths begin that depart for this reason.
    stories: BTreeMap<String, Vec<String>>,
}

/// By file and version.
static PLAYED: LazyLock<BTreeMap<String, BTreeMap<&str, Comparison>>> = LazyLock::new(|| {
    let mut played: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
    for version in VERSIONS {
        for (file, comparison) in recordings(version).lines().map(compared) {
            played.entry(file).or_default().insert(version, comparison);
        }
    }
    played
});

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn read(file: &str) -> String {
    fs::read_to_string(root().join(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
}

fn recordings(version: &str) -> String {
    read(&format!("tests/vectors/kubernetes-{version}.jsonl"))
}

fn story(file: &str) -> Story {
    Story::read(file, read(file).as_bytes()).expect("a story")
}

fn compared(line: &str) -> (String, Comparison) {
    let (file, recording): (String, Recording) = serde_json::from_str(line).expect("a recording");
    let script = Script::of(&story(&file), Duration::MAX).expect("it was played");
    (file, script.compare(&recording).expect("cargo xtask cluster record FILE"))
}

fn name(file: &str) -> &str {
    file.trim_start_matches("tests/stories/").trim_start_matches("cluster/").trim_end_matches(".yaml")
}

fn link(file: &str) -> String {
    format!("[{}](../{file})", name(file))
}

fn row(cells: impl IntoIterator<Item = impl ToString>) -> String {
    cells.into_iter().map(|cell| format!("| {} ", cell.to_string())).collect::<String>() + "|\n"
}

fn head(cells: &[&str]) -> String {
    format!("\n{}{}|\n", row(cells), "|---".repeat(cells.len()))
}

fn is_written(file: &str, text: &str) {
    expect_test::expect_file![root().join(file)].assert_eq(text);
}

#[test]
fn every_departure_is_listed_with_its_reason() {
    let reasons: Vec<Reason> = serde_json::from_str(&read("crates/lab/tests/reasons.json")).expect("reasons");
    let mut open: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    for (file, versions) in &*PLAYED {
        for (version, comparison) in versions {
            for Departure { step, path, model, cluster } in comparison.all_departures() {
                open.entry((file, step, path, model, cluster)).or_default().push(version);
            }
        }
    }
    let mut text = format!(
        "{GENERATED}\n# Where a real cluster departs from the model\n\n\
        All that differed when [the stories were played](on-cluster.md), and why it remains. A departure without a reason fails the tests.\n"
    );
    for Reason { title, why, stories } in reasons {
        let its = |file: &str, path: &str| {
            stories.get(name(file)).into_iter().flatten().any(|start| path.starts_with(start))
        };
        let rows: String = open
            .extract_if(.., |(file, _, path, ..), _| its(file, path))
            .map(|((file, step, path, model, cluster), versions)| {
                row([link(file), step.to_string(), format!("`{path}`"), model, cluster, versions.join(", ")])
            })
            .collect();
        // A race may have gone the model's way this time.
        if !rows.is_empty() {
            text += &format!(
                "\n## {title}\n\n{why}\n{}{rows}",
                head(&["story", "step", "what", "model", "cluster", "in"])
            );
        }
    }
    let open: String = open.iter().map(|one| format!("{one:?}\n")).collect();
    assert!(open.is_empty(), "mend the model, or say why not in crates/lab/tests/reasons.json:\n{open}");
    is_written("docs/discrepancies.md", &text);
}

#[test]
fn the_table_of_model_against_reality_is_up_to_date() {
    let mut text = format!(
        "{GENERATED}\n# The model against a real control plane\n\n\
        [lab.md](lab.md) explains the setup, and [discrepancies.md](discrepancies.md) each difference.\n"
    );
    text += &head(&[
        "Kubernetes",
        "stories",
        "without a departure",
        "facts compared",
        "departures",
        "times compared",
        "out of range",
    ]);
    for version in VERSIONS {
        let sum = |of: fn(&Comparison) -> usize| {
            PLAYED.values().filter_map(|all| all.get(version)).map(of).sum::<usize>().to_string()
        };
        text += &row([
            version.to_owned(),
            sum(|_| 1),
            sum(|one| one.all_departures().next().is_none().into()),
            sum(|one| one.facts),
            sum(|one| one.departures.len()),
            sum(|one| one.times.len()),
            sum(|one| one.times.iter().filter(|timed| !timed.holds()).count()),
        ]);
    }
    text += "\n## Story by story\n\nOf each story the change that takes longest in the model, counted from the move before it. ✓: no departure anywhere in the story.\n";
    text += &head(&[&["story", "facts", "its longest wait", "model"], &VERSIONS[..]].concat());
    text.extend(PLAYED.iter().map(|(file, versions)| story_row(file, versions)));
    text += "\n## Not played\n";
    text += &head(&["why", "stories"]);
    text.extend(unplayed().into_iter().map(|(why, stories)| row([why, stories.join(", ")])));
    is_written("docs/on-cluster.md", &text);
}

fn story_row(file: &str, versions: &BTreeMap<&str, Comparison>) -> String {
    let newest = versions.values().next_back().expect("it was played");
    let longest = newest.times.iter().max_by_key(|timed| timed.model);
    let seen = VERSIONS.map(|version| {
        let Some(comparison) = versions.get(version) else { return "not recorded".to_owned() };
        let same = longest.and_then(|one| {
            comparison.times.iter().find(|other| (one.step, &one.path) == (other.step, &other.path))
        });
        let time = same.map(|timed| format!("{} ", timed.told()[1])).unwrap_or_default();
        match comparison.all_departures().count() {
            0 => format!("{time}✓"),
            count => format!("{time}**✗ {count}**"),
        }
    });
    let wait = longest.map(|timed| [format!("`{}`: {}", timed.path, timed.value), timed.told()[0].clone()]);
    row([link(file), newest.facts.to_string()].into_iter().chain(wait.unwrap_or_default()).chain(seen))
}

/// The stories about volumes that have no recording, by reason.
fn unplayed() -> BTreeMap<String, Vec<String>> {
    let mut unplayed: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for folder in ["cluster", "rule-book", "reports", "chapter"] {
        for path in tsunagu_story::files(&root().join("tests/stories").join(folder)).expect("stories") {
            let file = path.strip_prefix(root()).expect("in the checkout").display().to_string();
            if !PLAYED.contains_key(&file) {
                let why = Script::of(&story(&file), LONGEST)
                    .map_or_else(|why| why.to_string(), |_| "not recorded yet".into());
                unplayed.entry(why).or_default().push(link(&file));
            }
        }
    }
    unplayed
}

#[test]
fn another_fact_outcome_or_time_is_a_departure() {
    let all = recordings(VERSIONS[0]);
    let line = all.lines().find(|line| line.contains("R18-stateful-set-powered-off")).expect("recorded");
    let paths = |line: &str| compared(line).1.all_departures().map(|one| one.path).collect::<Vec<_>>();
    assert_eq!(paths(line), [""; 0]);
    assert_eq!(paths(&line.replace("Terminating", "Failed")), ["pods.web-0.status"]);
    assert_eq!(paths(&line.replace("\"ok\"", "\"name-taken\"")), ["outcome"]);

    let mut early: serde_json::Value = serde_json::from_str(line).expect("JSON");
    let changes = early[1]["facts"]["pods.web-0.status"].as_array_mut();
    let evicted = &mut changes.and_then(|changes| changes.last_mut()).expect("a change")[0];
    *evicted = (evicted.as_u64().expect("a time") - 30_000).into();
    assert_eq!(paths(&early.to_string()), ["pods.web-0.status"]);
}
