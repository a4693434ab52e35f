//! Running a validated story on its simulator.

use super::adapter::{Aliases, Context, ModelAdapter};
use super::report::Report;
use super::scenario::{Scenario, Step};
use crate::error::Result;
use crate::expect::{Check, Fact, Matcher};
use crate::limits::MAX_EVENTS;
use std::any::Any;
use tsunagu_model::{Model, Timeline};

/// A [`Scenario`] of any model.
pub(crate) trait Runnable: Any + Send + Sync {
    /// Runs the story once for each configuration in [`ModelAdapter::VARIANTS`], such as typical or
    /// latest timing. A check passes only if it passes in every run.
    fn report(&self, file: &str) -> Result<Report>;

    /// Runs the first variant, and returns its [`Timeline`].
    fn timeline(&self) -> Result<Box<dyn Any>>;
}

/// The result of running one variant.
pub(crate) struct Trace<W: Model> {
    pub(crate) timeline: Timeline<W>,
    pub(crate) checks: Vec<Check>,
}

impl<M: ModelAdapter> Scenario<M> {
    /// Runs the variant with this index in [`ModelAdapter::VARIANTS`].
    pub(crate) fn trace(&self, variant: usize) -> Result<Trace<M::World>> {
        let mut run = Run::new(self, variant)?;
        for step in &self.setup {
            run.set_up(step)?;
        }
        let mut checks = Vec::new();
        for (number, step) in (1..).zip(&self.steps) {
            checks.extend(run.run_step(number, step)?);
        }
        checks.extend(run.check_facts(self.expect.as_ref(), None));
        Ok(Trace {
            timeline: run.timeline,
            checks,
        })
    }
}

impl<M: ModelAdapter> Runnable for Scenario<M> {
    fn report(&self, file: &str) -> Result<Report> {
        let mut checks = self.trace(0)?.checks;
        for (variant, name) in M::VARIANTS.iter().enumerate().skip(1) {
            for (check, other) in checks.iter_mut().zip(self.trace(variant)?.checks) {
                check.merge_variant(name, &other);
            }
        }
        Ok(Report {
            file: file.to_owned(),
            setup_len: self.setup.len(),
            checks,
        })
    }

    fn timeline(&self) -> Result<Box<dyn Any>> {
        Ok(Box::new(self.trace(0)?.timeline))
    }
}

/// A run in progress.
struct Run<'a, M: ModelAdapter> {
    scenario: &'a Scenario<M>,
    timeline: Timeline<M::World>,
    aliases: Aliases<M::AliasId>,
    event_count: usize,
}

impl<'a, M: ModelAdapter> Run<'a, M> {
    fn new(scenario: &'a Scenario<M>, variant: usize) -> Result<Self> {
        let timeline = Timeline::new(M::initial_world(&scenario.given, variant)?);
        Ok(Run {
            scenario,
            timeline,
            aliases: Aliases::new(),
            event_count: 0,
        })
    }

    /// Applies a setup action. Unlike a step, it must not be rejected.
    fn set_up(&mut self, step: &Step<M::Action>) -> Result<()> {
        self.apply(step)?;
        if let Some(last) = self.timeline.last()
            && last.outcome.is_err()
        {
            let message = format!("this entry of `given` is rejected ({})", last.slug());
            return Err(step.location.error(message));
        }
        Ok(())
    }

    /// Applies a step and checks its expectations.
    fn run_step(&mut self, number: usize, step: &Step<M::Action>) -> Result<Vec<Check>> {
        self.apply(step)?;
        let mut checks = Vec::new();
        if let Some((expected, last)) = step.outcome.as_ref().zip(self.timeline.last()) {
            checks.push(Check {
                step: Some(number),
                location: expected.location,
                path: "outcome".to_owned(),
                expected: expected.value.clone(),
                actual: last.slug().to_owned(),
                passed: expected.value == last.slug(),
            });
        }
        checks.extend(self.check_facts(step.facts.as_ref(), Some(number)));
        Ok(checks)
    }

    fn apply(&mut self, step: &Step<M::Action>) -> Result<()> {
        let context = Context::<M> {
            world: self.timeline.now(),
            location: step.location,
            aliases: &self.aliases,
            names: &self.scenario.names,
            expected_outcome: step.outcome.as_ref().map(|outcome| outcome.as_str()),
        };
        let command = M::command(&step.action, &context)?;
        let outcome = &self.timeline.apply(command).outcome;
        let events = outcome.as_deref().unwrap_or_default();

        self.event_count += events.len();
        if self.event_count > MAX_EVENTS {
            let message = format!(
                "the story produces more than {MAX_EVENTS} events; simulate less time or fewer pods"
            );
            return Err(step.location.error(message));
        }
        if let Some(alias) = &step.alias
            && let Some(id) = M::created_id(events)
        {
            self.aliases.insert(alias.clone(), id);
        }
        if let Some(invariant) = self.timeline.now().violated_invariant() {
            let message = format!("this step reveals a bug in the simulator: {invariant}");
            return Err(step.location.error(message));
        }
        Ok(())
    }

    fn check_facts(&self, expected: Option<&Matcher>, step: Option<usize>) -> Vec<Check> {
        let Some(matcher) = expected else {
            return Vec::new();
        };
        let world = self.timeline.now();
        let mut facts = M::observe(world, &self.aliases);
        if let (Fact::Record(fields), Some(last)) = (&mut facts, self.timeline.last()) {
            let events = last.outcome.as_deref().unwrap_or_default();
            fields.push(("events".to_owned(), M::observe_events(world, events)));
        }
        matcher.check(&facts, step)
    }
}
