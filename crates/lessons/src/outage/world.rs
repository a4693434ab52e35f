//! The state of the model: a layout and the report of the last simulated outage.

use super::layout::Layout;
use super::report::{OutageReport, build_report};
use super::rule::Rejection;
use super::simulation::{Checkpoint, Outage, Simulation, TimedEvent};
use alloc::boxed::Box;
use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::quorum::DomainId;
use tsunagu_model::time::TimingCase;

/// A command of the outage model.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Simulates an outage, always starting from the healthy cluster.
    SimulateOutage(Outage),
}

/// A layout and the report of the last simulated outage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    layout: Layout,
    report: Option<Box<OutageReport>>,
}

impl World {
    /// Creates a state in which no outage has been simulated.
    #[must_use]
    pub(super) const fn new(layout: Layout) -> World {
        World {
            layout,
            report: None,
        }
    }

    /// Returns the layout of the cluster.
    #[must_use]
    pub const fn layout(&self) -> &Layout {
        &self.layout
    }

    /// Returns the report of the last simulated outage.
    #[must_use]
    pub fn report(&self) -> Option<&OutageReport> {
        self.report.as_deref()
    }

    /// Returns the state of the quorum and cluster models before any outage.
    #[must_use]
    pub fn healthy_checkpoint(&self) -> Checkpoint {
        Simulation::new(self.layout.clone(), TimingCase::Typical).checkpoint()
    }

    /// Returns the failure domain with the given name.
    ///
    /// # Errors
    /// Returns [`Rejection::UnknownDomain`] if there is no such domain.
    pub fn domain_named(&self, name: &str) -> Result<DomainId, Rejection> {
        let missing = || Rejection::UnknownDomain {
            name: Some(name.into()),
        };
        self.layout.domain_named(name).ok_or_else(missing)
    }

    fn simulate(&self, command: &Command) -> Result<OutageReport, Rejection> {
        let Command::SimulateOutage(outage) = command;
        if !outage.failed.is_subset(self.layout.domain_ids()) {
            return Err(Rejection::UnknownDomain { name: None });
        }
        if outage.failed.is_empty() {
            return Err(Rejection::NoFailedDomains);
        }
        Ok(build_report(&self.layout, *outage))
    }
}

impl Model for World {
    type Command = Command;
    type Event = TimedEvent;
    type Rejection = Rejection;

    fn decide(&self, command: &Command) -> Result<Vec<TimedEvent>, Rejection> {
        self.simulate(command).map(|report| report.events)
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<TimedEvent>, Rejection> {
        let report = self.simulate(command)?;
        let events = report.events.clone();
        self.report = Some(Box::new(report));
        Ok(events)
    }

    fn violated_invariant(&self) -> Option<&'static str> {
        let report = self.report()?;
        let checkpoints = [&report.during_outage, &report.end];
        let violation = |checkpoint: &Checkpoint| {
            checkpoint
                .quorum
                .violated_invariant()
                .or_else(|| checkpoint.cluster.violated_invariant())
        };
        let is_temporary = report.outage.duration.is_some();
        match checkpoints.into_iter().find_map(violation) {
            None if is_temporary && !report.end.failed.is_empty() => {
                Some("a domain is still down after a temporary outage")
            }
            violation => violation,
        }
    }

    fn slug(rejection: &Rejection) -> &'static str {
        rejection.rule().as_str()
    }
}
