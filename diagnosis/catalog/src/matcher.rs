//! Finds the rule that best matches a message.

use crate::pattern::{Pattern, normalize};
use crate::rule::{Confidence, Driver, Operation, Rule};
use aho_corasick::AhoCorasick;
use std::cell::{LazyCell, OnceCell, RefCell};
use std::cmp::Reverse;
use std::collections::HashMap;
use std::sync::OnceLock;

/// Substrings that identify a message as the result of a call to a storage driver.
const DRIVER_CALL_MARKERS: &[&str] = &[
    "failed for volume",
    "provision volume",
    "stage volume",
    "publish volume",
    "attach volume",
    "detach volume",
    "attach disk",
    "detach disk",
    "mapvolume.",
    "createvolume",
    "deletevolume",
    "stagevolume",
    "publishvolume",
    "expandvolume",
    "createsnapshot",
    "snapshot of the volume",
    "volume deletion failed",
    "failed to attach: rpc",
    "failed to detach: rpc",
    "by resizer",
    "provisioningfailed",
    "volumefaileddelete",
    "volumeresizefailed",
    "volumemodifyfailed",
    "csi driver probe failed",
    // The log format of the CSI sidecars and of most drivers.
    "grpc error: ",
    "kubernetes.io/csi: ",
    // The error format of k8s.io/mount-utils.
    "mounting command: ",
    // The log format of democratic-csi.
    "handler error - driver",
];

/// A set of rules and their drivers.
pub struct Catalog {
    drivers: Vec<Driver>,
    rules: Vec<Rule>,
    /// Built on first use, because looking up a rule by its ID does not need it.
    index: OnceLock<Index>,
}

/// Finds the rules that a text may match, in one pass over the text.
struct Index {
    /// Searches for one literal of every pattern.
    literals: AhoCorasick,
    /// The position in [`Catalog::rules`] of the rule that each literal belongs to.
    owners: Vec<usize>,
}

/// The whole input that a message is part of. It is searched lazily, for the additional patterns
/// that some rules require ([`Rule::context`]).
pub struct Surroundings<'c, 'i> {
    catalog: &'c Catalog,
    input: &'i str,
    /// The input, normalized and in lowercase.
    text: OnceCell<String>,
    /// The positions in [`Catalog::drivers`] of the drivers that appear in the input.
    drivers: OnceCell<Vec<usize>>,
    /// For each rule ID, the position of the pattern that [`Self::find`] returned.
    found: RefCell<HashMap<String, Option<usize>>>,
}

impl<'c> Surroundings<'c, '_> {
    /// Returns the driver that appears in the input, if there is exactly one.
    pub fn only_driver(&self) -> Option<&'c Driver> {
        match self.drivers() {
            [position] => self.catalog.drivers.get(*position),
            _ => None,
        }
    }

    fn drivers(&self) -> &[usize] {
        self.drivers.get_or_init(|| {
            let drivers = &self.catalog.drivers;
            (0..drivers.len())
                .filter(|&position| drivers[position].is_named_in(self.input))
                .collect()
        })
    }

    /// Finds one of the clues of a rule if it has any, or else an entry of its context.
    fn find<'r>(&self, rule: &'r Rule) -> Option<&'r Pattern> {
        let patterns = if rule.has_clues() {
            &rule.clues
        } else {
            &rule.context
        };
        let mut found = self.found.borrow_mut();
        let position = found.entry(rule.id.clone()).or_insert_with(|| {
            let text = self
                .text
                .get_or_init(|| normalize(self.input).to_ascii_lowercase());
            let mut patterns = patterns.iter();
            patterns.position(|pattern| pattern.find(text).is_some())
        });
        patterns.get((*position)?)
    }
}

/// What is known about a message apart from its text.
#[derive(Clone, Copy, Default)]
pub struct Context<'a> {
    /// The operation that the message reports as failed.
    pub operation: Option<Operation>,
    /// The CSI driver or provisioner of the volume, such as `ebs.csi.aws.com`.
    pub provisioner: Option<&'a str>,
    /// The rest of the input.
    pub surroundings: Option<&'a Surroundings<'a, 'a>>,
    /// Describes the failing object, with lines such as `image: nginx`. It is called only if a
    /// matching rule has causes with [`Rule::clues`].
    pub object: Option<&'a dyn Fn() -> String>,
    /// Whether [`Self::surroundings`] is only about the failing object, so that its clues count too.
    pub is_only_object: bool,
}

/// A rule that matches a message.
#[derive(Clone, Debug)]
pub struct Match<'c> {
    /// The rule.
    pub rule: &'c Rule,
    /// The longest of its patterns that matches.
    pub pattern: &'c Pattern,
    /// The entry of [`Rule::clues`] that was found outside the message, if it selected the rule.
    pub clue: Option<&'c Pattern>,
    /// The entry of [`Rule::context`] that was found, if the rule has any.
    context: Option<&'c Pattern>,
    /// Whether the rule's operation can block [`Context::operation`]. `true` if that is unknown.
    fits_operation: bool,
}

impl<'c> Match<'c> {
    /// Returns a key that is greater for a more specific match. The ID only breaks ties, so that
    /// the result does not depend on the order in which the rules were loaded.
    fn specificity(&self) -> impl Ord + use<'c> {
        (
            self.rule.confidence != Confidence::Generic,
            self.fits_operation,
            self.context.is_some(),
            // A rule for a class of errors, such as a DNS failure, is more informative than one
            // that only reports that the operation failed.
            self.rule.operation == Operation::AnyDriverCall,
            self.pattern.literal_len(),
            Reverse(&self.rule.id),
        )
    }
}

impl Catalog {
    pub(crate) fn new(drivers: Vec<Driver>, rules: Vec<Rule>) -> Catalog {
        Catalog {
            drivers,
            rules,
            index: OnceLock::new(),
        }
    }

    /// Returns all rules, ordered by driver and ID. Each is followed by its causes.
    pub fn rules(&self) -> &[Rule] {
        &self.rules
    }

    /// Returns the rules that have a page of their own, which also describes their causes.
    pub fn pages(&self) -> impl Iterator<Item = &Rule> {
        self.rules.iter().filter(|rule| rule.parent.is_none())
    }

    /// Returns the other causes of a rule's error, most common first.
    pub fn causes<'c>(&'c self, rule: &'c Rule) -> impl Iterator<Item = &'c Rule> {
        let rules = self.rules.iter();
        rules.filter(|cause| cause.parent.as_ref() == Some(&rule.id))
    }

    /// Returns all drivers, ordered by ID.
    pub fn drivers(&self) -> &[Driver] {
        &self.drivers
    }

    /// Looks up a rule by its ID.
    pub fn rule(&self, id: &str) -> Option<&Rule> {
        self.rules.iter().find(|rule| rule.id == id)
    }

    /// Looks up a driver by its ID.
    pub fn driver(&self, id: &str) -> Option<&Driver> {
        self.drivers.iter().find(|driver| driver.id == id)
    }

    /// Returns the first driver whose provisioner name appears in `text`.
    pub fn driver_named_in(&self, text: &str) -> Option<&Driver> {
        self.drivers.iter().find(|driver| driver.is_named_in(text))
    }

    /// Returns the rules for a pasted message, or for keywords such as `FailedMount`. Unlike
    /// [`Self::best_match`], this includes the rules that are [`Rule::simulated`].
    pub fn search(&self, query: &str) -> Vec<&Rule> {
        if let Some(found) = self.best_match(query, &Context::default()) {
            return vec![found.rule];
        }
        let query = normalize(query).to_ascii_lowercase();
        let is_found = |rule: &&Rule| {
            let Rule {
                id, title, summary, ..
            } = rule;
            let text = format!("{id} {title} {} {}", summary.en, summary.ja).to_ascii_lowercase();
            (rule.simulated && find_any(&rule.patterns, &query).is_some())
                || (!rule.has_clues() && query.split(' ').all(|word| text.contains(word)))
        };
        self.rules.iter().filter(is_found).collect()
    }

    /// Wraps the text of a whole input for [`Context::surroundings`].
    pub fn surroundings<'i>(&self, input: &'i str) -> Surroundings<'_, 'i> {
        Surroundings {
            catalog: self,
            input,
            text: OnceCell::new(),
            drivers: OnceCell::new(),
            found: RefCell::default(),
        }
    }

    /// Returns the most specific rule that matches a message.
    pub fn best_match(&self, message: &str, context: &Context<'_>) -> Option<Match<'_>> {
        self.ranked_matches(message, context).into_iter().next()
    }

    /// Returns the rules that match a message and that no other match overrides, most specific
    /// first.
    pub fn ranked_matches(&self, message: &str, context: &Context<'_>) -> Vec<Match<'_>> {
        let mut matches = self.matches(message, context);
        let overridden: Vec<&String> = matches
            .iter()
            .flat_map(|found| &found.rule.overrides)
            .collect();
        matches.retain(|found| !overridden.contains(&&found.rule.id));
        matches.sort_by(|a, b| b.specificity().cmp(&a.specificity()));
        for found in &mut matches {
            self.select_cause(found, message, context);
        }
        matches
    }

    /// Replaces the rule of a match with the first of its causes that has a clue.
    fn select_cause<'c>(&'c self, found: &mut Match<'c>, message: &str, context: &Context<'_>) {
        let prepare = |text: &str| normalize(text).to_ascii_lowercase();
        let message = LazyCell::new(|| prepare(message));
        let object = LazyCell::new(|| {
            prepare(
                &context
                    .object
                    .map(|describe| describe())
                    .unwrap_or_default(),
            )
        });
        for cause in self.causes(found.rule).filter(|cause| cause.has_clues()) {
            if find_any(&cause.clues, &message).is_some() {
                found.rule = cause;
                return;
            }
            let in_input = || {
                context
                    .surroundings
                    .filter(|_| context.is_only_object)?
                    .find(cause)
            };
            if let Some(clue) = find_any(&cause.clues, &object).or_else(in_input) {
                (found.rule, found.clue) = (cause, Some(clue));
                return;
            }
        }
    }

    /// Returns every rule that matches a message.
    pub(crate) fn matches(&self, message: &str, context: &Context<'_>) -> Vec<Match<'_>> {
        let text = normalize(message).to_ascii_lowercase();
        let index = self.index.get_or_init(|| Index::new(&self.rules));
        index
            .candidates(&text)
            .into_iter()
            .filter_map(|position| self.match_rule(&self.rules[position], &text, context))
            .collect()
    }

    /// Matches one rule against a normalized, lowercase message.
    fn match_rule<'c>(
        &self,
        rule: &'c Rule,
        text: &str,
        context: &Context<'_>,
    ) -> Option<Match<'c>> {
        let pattern = rule
            .patterns
            .iter()
            .filter(|pattern| pattern.find_cut_off(text).is_some())
            .max_by_key(|pattern| pattern.literal_len())?;
        let fits_operation = context
            .operation
            .is_none_or(|reported| rule.operation.can_block(reported));
        // A generic rule matches a symptom, such as a timeout, whose cause depends on the
        // operation, so the operation must fit. Other rules identify a root cause, which can break
        // several operations.
        if (!fits_operation && rule.confidence == Confidence::Generic)
            || find_any(&rule.unless, text).is_some()
        {
            return None;
        }
        if rule.operation == Operation::AnyDriverCall && !is_driver_call(text, context) {
            return None;
        }
        let found_context = if rule.context.is_empty() {
            None
        } else {
            Some(find_any(&rule.context, text).or_else(|| self.find_context(rule, context))?)
        };
        Some(Match {
            rule,
            pattern,
            clue: None,
            context: found_context,
            fits_operation,
        })
    }

    /// Finds an entry of [`Rule::context`] in the provisioner name or in the rest of the input.
    fn find_context<'c>(&self, rule: &'c Rule, context: &Context<'_>) -> Option<&'c Pattern> {
        let driver = self.driver(&rule.driver)?;
        if let Some(provisioner) = context.provisioner {
            let mut names = provisioner.to_ascii_lowercase();
            if driver.is_named_in(provisioner) {
                // A driver can have several provisioner names, and the rule may list any of them.
                names = format!("{names} {}", driver.provisioners.join(" "));
            } else if !driver.provisioners.is_empty() {
                // The volume belongs to another driver, so the rest of the input is not searched.
                return find_any(&rule.context, &names);
            }
            if let Some(found) = find_any(&rule.context, &names) {
                return Some(found);
            }
        }
        let surroundings = context.surroundings?;
        // If the volume's driver is unknown and the input mentions several drivers, a match in the
        // rest of the input may belong to another volume.
        let is_ambiguous = context.provisioner.is_none()
            && !driver.provisioners.is_empty()
            && surroundings.drivers().len() > 1;
        surroundings.find(rule).filter(|_| !is_ambiguous)
    }
}

/// Returns whether a normalized, lowercase message reports a call to a storage driver.
fn is_driver_call(text: &str, context: &Context<'_>) -> bool {
    context.operation.is_some_and(Operation::is_driver_call) || mentions_driver_call(text)
}

/// Returns whether a lowercase message mentions a call to a storage driver.
pub fn mentions_driver_call(text: &str) -> bool {
    DRIVER_CALL_MARKERS
        .iter()
        .any(|marker| text.contains(marker))
}

fn find_any<'p>(patterns: &'p [Pattern], text: &str) -> Option<&'p Pattern> {
    patterns.iter().find(|pattern| pattern.find(text).is_some())
}

impl Index {
    fn new(rules: &[Rule]) -> Index {
        let (owners, literals): (Vec<usize>, Vec<&str>) = (0..)
            .zip(rules)
            .filter(|(_, rule)| !rule.simulated && !rule.has_clues())
            .flat_map(|(position, rule)| {
                let patterns = rule.patterns.iter();
                patterns.map(move |pattern| (position, pattern.required_literal()))
            })
            .unzip();
        Index {
            literals: AhoCorasick::new(literals).expect("the build script builds the same index"),
            owners,
        }
    }

    /// Returns the positions of the rules that have a literal in `text`.
    fn candidates(&self, text: &str) -> Vec<usize> {
        let found = self.literals.find_overlapping_iter(text);
        let mut positions: Vec<usize> = found
            .map(|found| self.owners[found.pattern().as_usize()])
            .collect();
        positions.sort_unstable();
        positions.dedup();
        positions
    }
}
