//! Running a validated story on its simulator.

use super::adapter::{Aliases, Context, ModelAdapter};
use super::report::{Rejection, Report, RuleInfo, StepReport};
use super::scenario::{Scenario, Step};
use crate::error::Result;
use crate::expect::{Check, Matcher};
use crate::limits::MAX_EVENTS;
use std::any::Any;
use tsunagu_i18n::Lang;
use tsunagu_model::{Model, Timeline};

/// A [`Scenario`] of any model.
pub(crate) trait Runnable: Any + Send + Sync {
    /// Runs the story once for each configuration in [`ModelAdapter::VARIANTS`], such as typical or
    /// latest timing. The report describes the first run in `lang`, and a check passes only if it
    /// passes in every run.
    fn report(&self, file: &str, lang: Lang) -> Result<Report>;
}

/// The result of running one variant, without the descriptions of a [`Report`].
pub(crate) struct Trace<W: Model> {
    pub(crate) timeline: Timeline<W>,
    /// The number of commands at the start of the timeline that come from `given`.
    pub(crate) setup_len: usize,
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
            setup_len: self.setup.len(),
            checks,
        })
    }
}

impl<M: ModelAdapter> Runnable for Scenario<M> {
    fn report(&self, file: &str, lang: Lang) -> Result<Report> {
        let rules = (M::FORMATTERS.rules)(lang);
        let mut run = Run::new(self, 0)?;
        let mut setup = Vec::new();
        for (number, step) in (1..).zip(&self.setup) {
            run.set_up(step)?;
            setup.extend(run.describe_step(number, step, Vec::new(), &rules, lang));
        }
        let mut steps = Vec::new();
        for (number, step) in (1..).zip(&self.steps) {
            let checks = run.run_step(number, step)?;
            steps.extend(run.describe_step(number, step, checks, &rules, lang));
        }
        let mut final_checks = run.check_facts(self.expect.as_ref(), None);

        for (variant, name) in M::VARIANTS.iter().enumerate().skip(1) {
            let checks = steps
                .iter_mut()
                .flat_map(|step| &mut step.checks)
                .chain(&mut final_checks);
            for (check, other) in checks.zip(self.trace(variant)?.checks) {
                check.merge_variant(name, &other);
            }
        }
        Ok(Report {
            file: file.to_owned(),
            title: self.title.clone(),
            model: M::NAME,
            because: self.because.clone(),
            given: self.given_lines.clone(),
            setup,
            steps,
            final_checks,
        })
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
            && let Some(rejection) = last.rejection()
        {
            let reason = (M::FORMATTERS.rejection)(self.timeline.now(), rejection, Lang::En);
            let slug = last.slug();
            let message = format!("this entry of `given` is rejected ({slug}): {reason}");
            return Err(step.location.error(message));
        }
        Ok(())
    }

    /// Applies a step and checks its expectations.
    fn run_step(&mut self, number: usize, step: &Step<M::Action>) -> Result<Vec<Check>> {
        self.apply(step)?;
        let mut checks = Vec::new();
        if let Some(last) = self.timeline.last() {
            let results = [
                ("outcome", &step.outcome, last.slug()),
                ("actor", &step.actor, M::actor(&last.command)),
            ];
            for (path, expected, actual) in results {
                let Some(expected) = expected else {
                    continue;
                };
                checks.push(Check {
                    step: Some(number),
                    location: expected.location,
                    path: path.to_owned(),
                    expected: expected.value.clone(),
                    actual: actual.to_owned(),
                    passed: expected.value == actual,
                });
            }
        }
        checks.sort_by_key(|check| check.location);
        checks.extend(self.check_facts(step.facts.as_ref(), Some(number)));
        Ok(checks)
    }

    fn apply(&mut self, step: &Step<M::Action>) -> Result<()> {
        let context = Context::<M> {
            world: self.timeline.now(),
            location: step.arguments_location,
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
        Ok(())
    }

    fn check_facts(&self, expected: Option<&Matcher>, step: Option<usize>) -> Vec<Check> {
        match expected {
            Some(matcher) => matcher.check(&M::observe(self.timeline.now(), &self.aliases), step),
            None => Vec::new(),
        }
    }

    /// Describes the step that was applied last.
    fn describe_step(
        &self,
        number: usize,
        step: &Step<M::Action>,
        checks: Vec<Check>,
        rules: &[RuleInfo],
        lang: Lang,
    ) -> Option<StepReport> {
        let formatters = M::FORMATTERS;
        let world = self.timeline.now();
        let last = self.timeline.last()?;
        let events = last.outcome.as_deref().unwrap_or_default();
        let rule = rules.iter().find(|rule| rule.slug == last.slug());
        let rejection = last
            .rejection()
            .zip(rule)
            .map(|(rejection, rule)| Rejection {
                message: (formatters.rejection)(world, rejection, lang),
                rule: rule.clone(),
            });
        Some(StepReport {
            number,
            location: step.location,
            action: step.text.clone(),
            actor: (formatters.actor)(&last.command, lang),
            outcome: last.slug(),
            events: events
                .iter()
                .map(|event| (formatters.event)(world, event, lang))
                .collect(),
            rejection,
            state: (formatters.state)(world, &last.command, lang),
            time: M::time(world),
            checks,
            because: step.because.clone(),
        })
    }
}
