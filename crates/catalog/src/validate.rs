//! The checks that the build script runs on the catalog.

use crate::matcher::{Catalog, Context};
use crate::pattern::{Pattern, normalize};
use crate::rule::{Confidence, Rule};

const READ_ONLY_COMMANDS: &str = include_str!("read_only.txt");
const MAX_SUMMARY_CHARS: usize = 140;
const MAX_SUMMARY_WORDS: usize = 30;
/// The limit for `explanation` and for `fix`.
const MAX_PARAGRAPH_WORDS: usize = 65;
const MAX_CONFIRM_WORDS: usize = 35;
const MAX_RISK_WORDS: usize = 45;
/// The minimum number of literal bytes in a pattern. Shorter patterns cause false positives.
const MIN_PATTERN_LEN: usize = 10;
/// Commands and options that a fix must not contain.
const DESTRUCTIVE: [&str; 10] = [
    "rm -r",
    "rm -f",
    "mkfs",
    "wipefs",
    "--force",
    "--grace-period",
    "kubectl delete pv",
    "kubectl delete persistentvolume",
    "helm uninstall",
    "helm delete",
];
/// Arguments that make a command in `read_only.txt` modify state or print a secret.
const NOT_READ_ONLY: [&str; 11] = [
    "--vacuum",
    "--rotate",
    "--flush",
    "--clear",
    // `dmesg` clears the kernel ring buffer.
    "-T -C",
    "-T -c",
    // `iscsiadm` logs out of a session.
    "session -u",
    "--logout",
    "get-secret-value",
    "--with-decryption",
    "keys list",
];
/// The stems of words for risky operations. A rule whose `fix` contains such a word must also have
/// a `risk`.
const RISKY: [&str; 7] = [
    "delet", "recreat", "repair", "detach", "fsck", "reboot", "restor",
];

/// Returns every problem in a catalog, as `FILE: PROBLEM`.
pub(crate) fn problems(catalog: &Catalog) -> Vec<String> {
    let mut problems = Vec::new();
    for driver in catalog.drivers() {
        let commands = driver.controller_logs.iter().chain(&driver.node_logs);
        for problem in commands.filter_map(|command| check_read_only(command).err()) {
            problems.push(format!("rules/{}/driver.yaml: {problem}", driver.id));
        }
    }
    for rule in catalog.rules() {
        let checks = [
            check_id(catalog, rule),
            check_patterns(rule),
            check_overrides(catalog, rule),
            check_text(rule),
            check_read_only(&rule.confirm.command),
            check_fix(rule),
            check_sources(rule),
            check_examples(catalog, rule),
        ];
        for problem in checks.into_iter().filter_map(Result::err) {
            problems.push(format!("rules/{}/{}.yaml: {problem}", rule.driver, rule.id));
        }
    }
    problems
}

/// Returns an error with a formatted message unless a condition holds.
macro_rules! ensure {
    ($condition:expr, $($message:tt)+) => {
        if !$condition {
            return Err(format!($($message)+));
        }
    };
}

fn check_id(catalog: &Catalog, rule: &Rule) -> Result<(), String> {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    ensure!(
        rule.id.chars().all(is_allowed),
        "the file name may contain only lowercase letters, digits and hyphens"
    );
    let same_id = catalog.rules().iter().filter(|other| other.id == rule.id);
    ensure!(
        same_id.count() == 1,
        "another folder has a rule with this name"
    );
    Ok(())
}

fn check_patterns(rule: &Rule) -> Result<(), String> {
    ensure!(!rule.patterns.is_empty(), "`patterns` is empty");
    for pattern in &rule.patterns {
        ensure!(
            pattern.literal_len() >= MIN_PATTERN_LEN,
            "the pattern '{pattern}' needs at least {MIN_PATTERN_LEN} literal characters"
        );
    }
    let all = [
        &rule.patterns,
        &rule.context,
        &rule.unless,
        &rule.cleared_by,
    ];
    let has_empty_literal = |pattern: &&Pattern| pattern.literals().any(str::is_empty);
    match all.into_iter().flatten().find(has_empty_literal) {
        Some(pattern) => Err(format!("'{pattern}' needs text on both sides of each *")),
        None => Ok(()),
    }
}

fn check_overrides(catalog: &Catalog, rule: &Rule) -> Result<(), String> {
    for id in &rule.overrides {
        let other = catalog
            .rule(id)
            .ok_or_else(|| format!("`overrides` lists {id}, which does not exist"))?;
        ensure!(
            !other.overrides.contains(&rule.id),
            "this rule and {id} override each other"
        );
    }
    Ok(())
}

fn check_text(rule: &Rule) -> Result<(), String> {
    let Rule {
        summary,
        explanation,
        confirm,
        fix,
        risk,
        ..
    } = rule;
    let mut texts = vec![
        ("summary", &summary.en, &summary.ja, MAX_SUMMARY_WORDS),
        (
            "explanation",
            &explanation.en,
            &explanation.ja,
            MAX_PARAGRAPH_WORDS,
        ),
        ("confirm", &confirm.en, &confirm.ja, MAX_CONFIRM_WORDS),
        ("fix", &fix.en, &fix.ja, MAX_PARAGRAPH_WORDS),
    ];
    if let Some(risk) = risk {
        texts.push(("risk", &risk.en, &risk.ja, MAX_RISK_WORDS));
    }
    for (field, en, ja, max_words) in texts {
        let words = en.split_whitespace().count();
        ensure!(
            (1..=max_words).contains(&words),
            "`{field}.en` has {words} words, but must have 1 to {max_words}"
        );
        ensure!(!ja.is_ascii(), "`{field}.ja` is not in Japanese");
        ensure!(
            !en.contains(['`', '\n']) && !ja.contains(['`', '\n']),
            "`{field}` must be one paragraph of plain text"
        );
    }
    ensure!(
        summary.en.chars().count() <= MAX_SUMMARY_CHARS,
        "`summary.en` is longer than {MAX_SUMMARY_CHARS} characters"
    );
    ensure!(
        rule.confidence == Confidence::Certain
            || (summary.en.contains("likely") && summary.ja.contains("可能性")),
        "the cause is inferred, so `summary` must say \"likely\" and 「可能性」"
    );
    Ok(())
}

/// The phrases that a reader carries out by scaling a workload to zero.
const STOPS_WORKLOAD: [&str; 5] = [
    "to zero",
    "stop the workload",
    "stop the application",
    "stop the database",
    "stop the server",
];

fn check_fix(rule: &Rule) -> Result<(), String> {
    for command in DESTRUCTIVE {
        ensure!(
            !rule.fix.en.contains(command) && !rule.fix.ja.contains(command),
            "`fix` must not suggest {command}"
        );
    }
    let fix = rule.fix.en.to_ascii_lowercase();
    ensure!(
        rule.implies == Some(crate::rule::ImpliedAction::ScaleToZero)
            || !STOPS_WORKLOAD.iter().any(|phrase| fix.contains(phrase)),
        "`fix` stops a workload, so the rule needs `implies: scale-to-zero`"
    );
    let mut words = fix.split(|c: char| !c.is_ascii_alphabetic());
    let risky = words.find(|word| RISKY.iter().any(|stem| word.starts_with(stem)));
    match (risky, &rule.risk) {
        (Some(word), None) => Err(format!("`fix` says \"{word}\", so the rule needs a `risk`")),
        _ => Ok(()),
    }
}

fn check_sources(rule: &Rule) -> Result<(), String> {
    let is_url = |source: &String| source.starts_with("https://") && !source.contains(' ');
    ensure!(
        !rule.sources.is_empty() && rule.sources.iter().all(is_url),
        "`sources` must list one or more https:// URLs"
    );
    Ok(())
}

fn check_examples(catalog: &Catalog, rule: &Rule) -> Result<(), String> {
    ensure!(
        !rule.examples.is_empty() && !rule.near_misses.is_empty(),
        "`examples` and `near_misses` each need at least one message"
    );
    let context = Context::default();
    let is_match = |message: &str| {
        let matches = catalog.matches(message, &context);
        matches.iter().any(|found| found.rule.id == rule.id)
    };
    for (number, example) in (1..).zip(&rule.examples) {
        let text = normalize(example);
        ensure!(
            rule.patterns
                .iter()
                .any(|pattern| pattern.locate(&text).is_some()),
            "no pattern matches example {number}: {text}\nA pattern is literal text in which * stands for anything, not a regular expression."
        );
        ensure!(
            is_match(example),
            "example {number} lacks the rule's `context`, or is excluded by `unless` or `operation`: {text}"
        );
        if let Some(best) = catalog.best_match(example, &context) {
            let winner = &best.rule.id;
            ensure!(
                *winner == rule.id,
                "{winner} is a better match for example {number}; use a longer pattern, `context` or `overrides`"
            );
        }
    }
    for (number, near_miss) in (1..).zip(&rule.near_misses) {
        ensure!(!is_match(near_miss), "near miss {number} matches");
    }
    Ok(())
}

/// Checks that a command is a pipeline of the commands in `read_only.txt`.
fn check_read_only(command: &str) -> Result<(), String> {
    // The shell does not interpret single-quoted text, so exclude it from the syntax checks.
    let unquoted: String = command.split('\'').step_by(2).collect::<Vec<_>>().join("_");
    ensure!(
        command.matches('\'').count().is_multiple_of(2)
            && !unquoted.contains([';', '&', '<', '>', '`', '$', '(', ')', '"'])
            && !command.contains('\n'),
        "a command may use no shell syntax other than | and single quotes: {command}"
    );
    if let Some(argument) = NOT_READ_ONLY.iter().find(|part| command.contains(*part)) {
        return Err(format!("a command with `{argument}` is not read-only"));
    }
    for stage in unquoted.split('|') {
        // For `kubectl exec`, check the command that runs in the container.
        let inner = stage
            .trim()
            .strip_prefix("kubectl exec ")
            .and_then(|arguments| arguments.split_once(" -- "));
        let stage = inner.map_or(stage, |(_, inner)| inner).trim();
        let mut allowed = READ_ONLY_COMMANDS
            .lines()
            .filter(|line| !line.is_empty() && !line.starts_with('#'));
        ensure!(
            allowed.any(|prefix| starts_with_words(stage, prefix)),
            "`{stage}` is not one of the read-only commands in crates/catalog/src/read_only.txt; omit sudo"
        );
    }
    Ok(())
}

/// Returns whether a command starts with the words of `prefix`, each of which may contain a `*`.
fn starts_with_words(command: &str, prefix: &str) -> bool {
    let mut words = command.split_whitespace();
    prefix.split_whitespace().all(|expected| {
        words
            .next()
            .is_some_and(|word| match expected.split_once('*') {
                Some((start, end)) => word.starts_with(start) && word.ends_with(end),
                None => word == expected,
            })
    })
}
