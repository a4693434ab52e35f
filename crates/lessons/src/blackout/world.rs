//! The state of the model: a layout and the report of the last simulated outage.

use super::answer::{Answer, Moment, Picture, answer};
use super::layout::Layout;
use super::rule::Refusal;
use super::simulation::Simulation;
use alloc::boxed::Box;
use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::quorum::{DomainId, Domains};
use tsunagu_model::time::{Millis, Pace};

/// A set of failure domains that fail at the same time, and for how long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Question {
    /// The domains that fail.
    pub lost: Domains,
    /// The duration of the outage, or `None` if it is permanent.
    pub lasts: Option<Millis>,
}

/// A command of the outage model.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Simulates an outage, always starting from the healthy cluster.
    Lose(Question),
}

/// A layout and the report of the last simulated outage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    layout: Layout,
    answer: Option<Box<Answer>>,
}

impl World {
    /// Creates a state in which no outage has been simulated.
    #[must_use]
    pub const fn new(layout: Layout) -> World {
        World { layout, answer: None }
    }

    /// Returns the layout of the cluster.
    #[must_use]
    pub const fn layout(&self) -> &Layout {
        &self.layout
    }

    /// Returns the report of the last simulated outage.
    #[must_use]
    pub fn answer(&self) -> Option<&Answer> {
        self.answer.as_deref()
    }

    /// Returns the state of the three models while the cluster is healthy.
    #[must_use]
    pub fn at_work(&self) -> Picture {
        Simulation::new(&self.layout, Pace::Usual).picture()
    }

    /// Returns the failure domain with the given name.
    ///
    /// # Errors
    /// Returns [`Refusal::UnknownDomain`] if there is no such domain.
    pub fn domain_named(&self, name: &str) -> Result<DomainId, Refusal> {
        let missing = || Refusal::UnknownDomain { name: Some(name.into()) };
        self.layout.domain_named(name).ok_or_else(missing)
    }

    fn ask(&self, Command::Lose(question): &Command) -> Result<Answer, Refusal> {
        if !question.lost.inside(self.layout.domain_ids()) {
            return Err(Refusal::UnknownDomain { name: None });
        }
        if question.lost.is_empty() {
            return Err(Refusal::NothingLost);
        }
        Ok(answer(&self.layout, *question))
    }
}

impl Model for World {
    type Command = Command;
    type Event = Moment;
    type Refusal = Refusal;

    fn decide(&self, command: &Command) -> Result<Vec<Moment>, Refusal> {
        self.ask(command).map(|answer| answer.moments)
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Moment>, Refusal> {
        let answer = self.ask(command)?;
        let moments = answer.moments.clone();
        self.answer = Some(Box::new(answer));
        Ok(moments)
    }

    fn broken(&self) -> Option<&'static str> {
        let answer = self.answer()?;
        let pictures = [&answer.dark, &answer.end];
        let fault = |picture: &Picture| {
            picture.quorum.broken().or_else(|| picture.cluster.broken()).or_else(|| picture.sandbox.broken())
        };
        let returned = answer.question.lasts.is_some();
        match pictures.into_iter().find_map(fault) {
            None if returned && !answer.end.failed.is_empty() => Some("a domain is still down after a temporary outage"),
            fault => fault,
        }
    }

    fn slug(refusal: &Refusal) -> &'static str {
        refusal.rule().as_str()
    }
}
