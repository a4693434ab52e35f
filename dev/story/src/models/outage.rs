//! Runs stories (test scenarios written in YAML) on [`tsunagu_lessons::outage`], which simulates
//! the effect of an outage on etcd and on the workloads of a cluster.

mod facts;
mod input;

use super::topology::{find_id, placement_error, resolve_domains, resolve_needs};
use crate::error::Result;
use crate::expect::Fact;
use crate::runner::{Aliases, Context, ModelAdapter};
use crate::yaml::Spanned;
use input::{Action, Given, WorkloadKind};
use tsunagu_lessons::outage::{
    AppSpec, Command, InvalidLayout, Layout, Machine, Outage, Rule, World,
};
use tsunagu_model::quorum::{Link, LinkEnds};
use tsunagu_model::time::Millis;

/// The maximum number of replicas of one workload.
const MAX_REPLICAS: u32 = 20;
/// The maximum number of agent sessions.
const MAX_SESSIONS: u32 = 20;

pub(crate) struct Adapter;

impl ModelAdapter for Adapter {
    type World = World;
    type Given = Given;
    type Action = Action;
    type Facts = facts::Facts;
    type AliasId = ();

    const NAME: &'static str = "outage";

    fn rules() -> Vec<&'static str> {
        Rule::ALL.iter().map(|rule| rule.as_str()).collect()
    }

    fn initial_world(given: &Spanned<Given>, _variant: usize) -> Result<World> {
        match (given.example, &given.machines) {
            (Some(example), None) => Ok(example.0.world()),
            (None, Some(machines)) => Ok(World::new(build_layout(given, machines)?)),
            _ => {
                let message = "`given` must have either `example` or `machines`";
                Err(given.location.error(message))
            }
        }
    }

    fn command(action: &Action, context: &Context<'_, Self>) -> Result<Command> {
        let Action::SimulateOutage { domains, duration } = action;
        Ok(Command::SimulateOutage(Outage {
            failed: resolve_domains(context, domains, context.world.layout().domains())?,
            duration: duration.map(|duration| duration.0),
        }))
    }

    fn observe(world: &World, _: &Aliases<()>) -> Fact {
        facts::observe(world)
    }
}

fn build_layout(given: &Spanned<Given>, given_machines: &[input::Machine]) -> Result<Layout> {
    let domain_names: Vec<&str> = given
        .domains
        .iter()
        .map(|domain| domain.name.as_str())
        .collect();

    let mut machines = Vec::new();
    for machine in given_machines {
        machines.push(Machine {
            name: machine.name.get(),
            role: machine.role.0,
            dependencies: resolve_needs(&machine.needs, &domain_names)?,
        });
    }

    let mut links = Vec::new();
    for link in &given.links {
        let [a, b] = &*link.domains else {
            return Err(link.location.error("a link must have two `domains`"));
        };
        links.push(Link {
            ends: LinkEnds::Domains(
                find_id("domain", a, &domain_names)?,
                find_id("domain", b, &domain_names)?,
            ),
            dependencies: resolve_needs(&link.needs, &domain_names)?,
            round_trip: link.round_trip.map_or(Millis::ZERO, |duration| duration.0),
        });
    }

    let mut workloads = Vec::new();
    for workload in &given.workloads {
        let replicas = workload.replicas.unwrap_or(1);
        if replicas > MAX_REPLICAS {
            let message = format!("`replicas` must be at most {MAX_REPLICAS}");
            return Err(workload.location.error(message));
        }
        let stateful = matches!(workload.kind, Some(WorkloadKind::StatefulSet));
        workloads.push(AppSpec {
            name: workload.name.get(),
            stateful,
            replicas,
            has_volume: workload.has_volume,
        });
    }

    if given.sessions > MAX_SESSIONS {
        let message = format!("`sessions` must be at most {MAX_SESSIONS}");
        return Err(given.location.error(message));
    }
    let domains = given
        .domains
        .iter()
        .map(|domain| domain.to_model())
        .collect();
    Layout::new(domains, machines, links, workloads, given.sessions as usize).map_err(|error| {
        given.location.error(match error {
            InvalidLayout::Placement(error) => placement_error(&error),
            InvalidLayout::NoSite(name) => format!("machine `{name}` must be in exactly one site"),
            InvalidLayout::DuplicateName(name) => format!("duplicate name `{name}`"),
        })
    })
}
