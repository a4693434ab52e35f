//! The result of running a story.

use crate::error::Location;
use crate::expect::Check;
use crate::format::{Rationale, Title};
use tsunagu_i18n::Lang;
use tsunagu_model::Source;
use tsunagu_model::time::Millis;

/// The result of running a story. Descriptions are in the language that it was run in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The file name that was passed to [`Story::read`](crate::Story::read).
    pub file: String,
    /// The title of the story.
    pub title: Title,
    /// The name of the model.
    pub model: &'static str,
    /// What the story demonstrates.
    pub because: Option<Rationale>,
    /// The objects that exist from the start, such as `nodes {name: node-a, zone: zone-a}`.
    pub given: Vec<String>,
    /// The actions that created the remaining objects in the story's `given` section, such as PVCs
    /// and pods.
    pub setup: Vec<StepReport>,
    /// The steps.
    pub steps: Vec<StepReport>,
    /// The results of the top-level `expect` block.
    pub final_checks: Vec<Check>,
}

/// The result of one step or setup action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepReport {
    /// The position among the steps, or among the setup actions, starting at 1.
    pub number: usize,
    /// The position in the file.
    pub location: Location,
    /// The action as written, such as `attach {claim: data, node: node-a}`. For a setup action,
    /// only its name.
    pub action: String,
    /// Who would perform the action in a real cluster.
    pub actor: &'static str,
    /// `ok`, or the slug of the rule that rejected the action.
    pub outcome: &'static str,
    /// A description of each event.
    pub events: Vec<String>,
    /// Why the action was rejected, if it was.
    pub rejection: Option<Rejection>,
    /// A summary of the resulting state.
    pub state: Vec<String>,
    /// The simulated time after the step, if the model has a clock.
    pub time: Option<Millis>,
    /// The results of the step's `expect` block.
    pub checks: Vec<Check>,
    /// What the step demonstrates.
    pub because: Option<Rationale>,
}

/// Why the simulator rejected an action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    /// A description that names the objects involved.
    pub message: String,
    /// The rule that was violated.
    pub rule: RuleInfo,
}

/// A description of one of a model's rules.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleInfo {
    /// The stable identifier.
    pub slug: &'static str,
    /// The rank, starting at 1. If an action violates several rules, the lowest rank is reported.
    pub precedence: usize,
    /// Why the rule exists.
    pub description: &'static str,
    /// The upstream specification or code that the rule comes from.
    pub source: Source,
}

impl RuleInfo {
    /// Describes `rules`, which must be in order of precedence.
    pub(crate) fn list<R: Copy>(
        rules: &[R],
        slug: fn(R) -> &'static str,
        source: fn(R) -> Source,
        description: fn(R, Lang) -> &'static str,
        lang: Lang,
    ) -> Vec<RuleInfo> {
        let describe = |(precedence, &rule): (usize, &R)| RuleInfo {
            slug: slug(rule),
            precedence,
            description: description(rule, lang),
            source: source(rule),
        };
        (1..).zip(rules).map(describe).collect()
    }
}

impl Report {
    /// Returns the results of all expectations, in the order in which they were checked.
    pub fn checks(&self) -> impl Iterator<Item = &Check> {
        self.steps
            .iter()
            .flat_map(|step| &step.checks)
            .chain(&self.final_checks)
    }

    /// Returns whether all expectations passed.
    #[must_use]
    pub fn passed(&self) -> bool {
        self.checks().all(|check| check.passed)
    }

    /// Returns the numbers of passed and failed expectations.
    #[must_use]
    pub fn count(&self) -> (usize, usize) {
        let passed = self.checks().filter(|check| check.passed).count();
        (passed, self.checks().count() - passed)
    }

    /// Returns one line for each failed expectation, starting with `file:line:column`.
    pub fn failures(&self) -> impl Iterator<Item = String> {
        self.checks().filter(|check| !check.passed).map(|check| {
            let when = match check.step.and_then(|number| self.steps.get(number - 1)) {
                Some(step) => format!("step {}, {}", step.number, step.action),
                None => "at the end".to_owned(),
            };
            let Check {
                location,
                path,
                expected,
                actual,
                ..
            } = check;
            format!(
                "{}:{location}: {when}: {path}: expected {expected}, got {actual}",
                self.file
            )
        })
    }
}
