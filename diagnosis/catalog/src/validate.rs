//! The checks that the build script runs on the catalog.

use crate::action::Action;
use crate::matcher::{Catalog, Context};
use crate::pattern::{Pattern, normalize};
use crate::rule::{Confidence, Rule, Step};

const READ_ONLY_COMMANDS: &str = include_str!("read_only.txt");
/// The IDs of the errors that people meet most, one per line, most common first.
const COMMON: &str = include_str!("../common.txt");
/// What the first line of a YAML fragment can name as the place where the fragment belongs.
const YAML_TARGETS: [&str; 10] = [
    "Pod template",
    "Deployment",
    "StatefulSet",
    "PersistentVolume",
    "PersistentVolumeClaim",
    "StorageClass",
    "ServiceAccount",
    "CSIDriver",
    "KubeletConfiguration",
    "values.yaml",
];
const MAX_TITLE_CHARS: usize = 100;
const MAX_SUMMARY_CHARS: usize = 140;
const MAX_SUMMARY_WORDS: usize = 30;
/// The limit for `explanation` and for each step of a fix.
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

/// How Japanese sentences in the plain form commonly end.
const PLAIN_ENDINGS: [&str; 6] = ["る。", "う。", "つ。", "ない。", "直す。", "戻す。"];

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
            check_title(rule),
            check_text(rule),
            check_read_only(&rule.confirm.command),
            check_fix(rule),
            rule.steps().try_for_each(check_step),
            check_sources(rule),
            check_examples(catalog, rule),
        ];
        for problem in checks.into_iter().filter_map(Result::err) {
            let page = catalog.rule(rule.page()).unwrap_or(rule);
            let file = format!("rules/{}/{}.yaml", page.driver, page.id);
            problems.push(match &rule.parent {
                Some(_) => format!("{file}: cause {}: {problem}", rule.id),
                None => format!("{file}: {problem}"),
            });
        }
    }
    problems
}

/// Returns the entries of `common.txt` that do not exist or have no fix that can be pasted.
#[cfg_attr(test, allow(dead_code, reason = "only the build script calls it"))]
pub(crate) fn common_problems(catalog: &Catalog) -> Vec<String> {
    let can_be_pasted = |step: &Step| step.command().is_some() || step.yaml.is_some();
    let is_complete = |id: &&str| {
        let rule = catalog.rule(id);
        rule.is_some_and(|rule| rule.steps().any(can_be_pasted))
    };
    let incomplete = COMMON.lines().filter(|id| !is_complete(id));
    incomplete
        .map(|id| format!("common.txt: {id} must be a rule whose fix has a `command` or `yaml`"))
        .collect()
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
    ensure!(same_id.count() == 1, "another rule or cause has this ID");
    ensure!(
        catalog.driver(&rule.driver).is_some(),
        "`driver` is not the name of a folder"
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
    for (placeholder, pattern) in &rule.values {
        let has_value = |example: &String| pattern.capture(&normalize(example)).is_some();
        ensure!(
            pattern.literals().count() == 2
                && (rule.parent.is_some() || rule.examples.iter().any(has_value)),
            "the pattern for {placeholder} needs exactly one *, and must match an example"
        );
    }
    let all = [
        &rule.patterns,
        &rule.clues,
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

fn check_title(rule: &Rule) -> Result<(), String> {
    ensure!(
        (1..=MAX_TITLE_CHARS).contains(&rule.title.chars().count()),
        "`title` must have 1 to {MAX_TITLE_CHARS} characters"
    );
    let title = Pattern::from(rule.title.replace('…', "*"));
    let is_quoted = |example: &String| title.locate(&normalize(example)).is_some();
    ensure!(
        rule.has_clues() || rule.examples.iter().any(is_quoted),
        "`title` must be part of an example, with … for what it leaves out"
    );
    Ok(())
}

fn check_text(rule: &Rule) -> Result<(), String> {
    let Rule {
        summary,
        explanation,
        confirm,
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
    ];
    for step in rule.steps() {
        texts.push(("fix", &step.en, &step.ja, MAX_PARAGRAPH_WORDS));
    }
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
            !PLAIN_ENDINGS.iter().any(|ending| ja.contains(ending)),
            "`{field}.ja` must be in the polite form (です・ます)"
        );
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

/// The phrases with which an instruction asks for an action, and the actions that cover each. The
/// first is the usual one. A phrase counts only if a word ends where it does.
const ACTION_PHRASES: [(&str, &[Action]); 7] = {
    use Action::*;
    [
        (
            "to zero|stop the workload|stop the application|stop the database|stop the server",
            &[StopWorkload],
        ),
        (
            "delete the pod|delete the pods|recreate the pod|restart the pod|restart the pods|replace the pod|remove the pods|stop the pod|stop the old pod|stop all pods|restart the workload",
            &[StopPods, DeletePod, RestartWorkload, StopWorkload],
        ),
        (
            "drain the node|drain the old node|drain and reboot|drain, reboot|reboot the node",
            &[DrainNode],
        ),
        ("delete the pvc", &[RecreatePvc, RecreatePv]),
        (
            "recreate the pvc|recreate the pending pvc",
            &[RecreatePvc, RestorePvc],
        ),
        (
            "create a pvc|create a new pvc|use a new pvc|on a new pvc",
            &[CreateVolume, RecreatePvc, RestorePvc, RecreatePv],
        ),
        ("recreate the pv|replace the pv", &[RecreatePv]),
    ]
};
/// The kubectl verbs that a plain `command` may use on any object. They change neither the spec of
/// an object nor whether it exists, or only add one.
const HARMLESS_VERBS: [&str; 11] = [
    "get", "describe", "logs", "exec", "cp", "wait", "label", "annotate", "cordon", "uncordon",
    "create",
];

fn check_fix(rule: &Rule) -> Result<(), String> {
    let texts = rule.steps().flat_map(|step| {
        let code = step.command().into_iter().chain(step.yaml.as_deref());
        code.chain([&*step.en, &step.ja])
    });
    let fix = Vec::from_iter(texts).join(" ").to_ascii_lowercase();
    for command in DESTRUCTIVE {
        ensure!(!fix.contains(command), "`fix` must not suggest {command}");
    }
    for steps in rule.fixes() {
        check_sequence(&steps)?;
    }
    let mut words = fix.split(|c: char| !c.is_ascii_alphabetic());
    let risky = words.find(|word| RISKY.iter().any(|stem| word.starts_with(stem)));
    match (risky, &rule.risk) {
        (Some(word), None) => Err(format!("`fix` says \"{word}\", so the rule needs a `risk`")),
        _ => Ok(()),
    }
}

/// Checks the steps of one fix, which the reader does one after the other.
fn check_sequence(steps: &[&Step]) -> Result<(), String> {
    let actions = steps.iter().flat_map(|step| step.actions());
    let mut after_stop = actions
        .skip_while(|it| *it != Action::StopWorkload)
        .peekable();
    ensure!(
        after_stop.peek().is_none() || after_stop.any(|it| it == Action::StartWorkload),
        "`fix` stops a workload, so a later step needs the action start-workload"
    );
    let commands = Vec::from_iter(steps.iter().filter_map(|step| step.command()));
    let is_repeated = |(index, command): (usize, &&str)| commands[..index].contains(command);
    ensure!(
        !commands.iter().enumerate().any(is_repeated),
        "`fix` has the same command twice"
    );
    for step in &steps[1..] {
        let opening = step.en.split(". ").next().unwrap_or_default();
        ensure!(
            !opening.contains("instead") && !opening.starts_with("Alternatively"),
            "this step replaces the earlier ones, so it needs `alternative: true`: {opening}"
        );
    }
    Ok(())
}

fn check_step(step: &Step) -> Result<(), String> {
    ensure!(
        (step.action).is_none_or(|action| action.command().is_some() && step.command.is_none()),
        "`action` must be one that has a command, and takes the place of `command`"
    );
    let text = step.en.to_ascii_lowercase();
    for (phrases, actions) in ACTION_PHRASES {
        let says = |phrase: &&str| {
            let mut rests = text.split(phrase).skip(1);
            rests.any(|rest| !rest.starts_with(|c: char| c.is_ascii_alphabetic() || c == '\''))
        };
        if let Some(phrase) = phrases.split('|').find(says) {
            let name: &str = actions[0].into();
            ensure!(
                step.actions().any(|action| actions.contains(&action)),
                "a step that says \"{phrase}\" needs an `action`, or `by_hand: [{name}]`"
            );
        }
    }
    if let Some(command) = &step.command {
        ensure!(
            !needs_action(command),
            "this command can stop pods or change a PVC or PV, so it must be an `action`: {command}"
        );
        let unquoted = unquoted(command);
        ensure!(
            !command.contains('\n') && !unquoted.contains([';', '&', '<', '`', '$', '"']),
            "a step has one command, and quotes with ' only: {command}"
        );
    }
    if let Some(yaml) = &step.yaml {
        let target = yaml.lines().next().and_then(|line| line.strip_prefix("# "));
        ensure!(
            yaml.starts_with("apiVersion: ") || target.is_some_and(|t| YAML_TARGETS.contains(&t)),
            "`yaml` must be a whole manifest, or start with a comment that names one of {YAML_TARGETS:?}"
        );
    }
    Ok(())
}

/// Returns whether a command can stop the user's pods, or change or delete a PVC or PV. Restarting
/// a driver, whose namespace is never `NAMESPACE`, does not count.
fn needs_action(command: &str) -> bool {
    let unquoted = unquoted(command);
    unquoted.split('|').any(|stage| {
        let words = Vec::from_iter(stage.split([' ', '/', ',', '=']));
        let Some(tool) = words
            .iter()
            .position(|word| ["kubectl", "oc"].contains(word))
        else {
            return false;
        };
        let has = |options: &str| {
            let is_form_of =
                |option, word: &&str| [Some(*word), word.strip_suffix('s')].contains(&Some(option));
            (options.split(' ')).any(|option| words.iter().any(|word| is_form_of(option, word)))
        };
        let is_harmless = words
            .get(tool + 1)
            .is_some_and(|it| HARMLESS_VERBS.contains(it));
        let is_storage =
            has("pv pvc persistentvolume persistentvolumeclaim namespace ns all -f -k");
        let is_workload = has("pod po deploy deployment sts statefulset ds daemonset job");
        let stops_pods = has("WORKLOAD POD_NAME scale drain taint node")
            || (is_workload && (has("NAMESPACE -A") || !has("-n")));
        !is_harmless && (is_storage || (stops_pods && !has("orphan")))
    })
}

/// Returns a command without its single-quoted text, which the shell does not interpret.
fn unquoted(command: &str) -> String {
    command.split('\'').step_by(2).collect::<Vec<_>>().join("_")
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
        !rule.examples.is_empty() && (rule.parent.is_some() || !rule.near_misses.is_empty()),
        "`examples` and `near_misses` each need at least one message"
    );
    let context = Context::default();
    let is_match = |message: &str| {
        let matches = catalog.matches(message, &context);
        let id = if rule.has_clues() {
            rule.page()
        } else {
            &rule.id
        };
        matches.iter().any(|found| found.rule.id == id)
    };
    for (number, example) in (1..).zip(&rule.examples) {
        let text = normalize(example);
        ensure!(
            rule.patterns
                .iter()
                .any(|pattern| pattern.locate(&text).is_some()),
            "no pattern matches example {number}: {text}\nA pattern is literal text in which * stands for anything, not a regular expression."
        );
        if rule.simulated {
            continue;
        }
        ensure!(
            is_match(example),
            "example {number} lacks the rule's `context`, or is excluded by `unless` or `operation`: {text}"
        );
        if let Some(best) = catalog.best_match(example, &context) {
            let winner = &best.rule.id;
            ensure!(
                *winner == rule.id,
                "{winner} is a better match for example {number}; use a longer pattern, `clues`, `context` or `overrides`"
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
    let unquoted = unquoted(command);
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
            "`{stage}` is not one of the read-only commands in diagnosis/catalog/src/read_only.txt; omit sudo"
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
