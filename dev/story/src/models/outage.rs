//! Runs stories (test scenarios written in YAML) on [`tsunagu_lessons::outage`], which simulates
//! the effect of an outage on etcd and on the workloads of a cluster.

mod facts;
mod input;

use super::topology::resolve_domains;
use crate::error::Result;
use crate::expect::Fact;
use crate::runner::{Aliases, Context, ModelAdapter};
use crate::yaml::Spanned;
use input::{Action, Given};
use tsunagu_lessons::outage::{Command, Outage, Rule, World};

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
        Ok(given.example.0.world())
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
