//! Runs stories (test scenarios written in YAML) on the etcd simulator, [`tsunagu_model::quorum`].

mod facts;
mod input;

use super::topology::{find_id, id_from_index, resolve_domains, resolve_needs};
use crate::error::Result;
use crate::expect::Fact;
use crate::format::{NameRef, Names};
use crate::runner::{self, Aliases, ModelAdapter};
use crate::yaml::Spanned;
use input::{Action, Given};
use tsunagu_model::quorum::{
    Command, Link, LinkEnds, Member, MemberId, Members, Placement, Rule, Settings, Timers, World,
};
use tsunagu_model::time::Millis;

pub(crate) struct Adapter;

type Context<'a> = runner::Context<'a, Adapter>;

impl ModelAdapter for Adapter {
    type World = World;
    type Given = Given;
    type Action = Action;
    type Facts = facts::Facts;
    type AliasId = ();

    const NAME: &'static str = "quorum";

    fn rules() -> Vec<&'static str> {
        Rule::ALL.iter().map(|rule| rule.as_str()).collect()
    }

    fn declare_names(given: &Given, _: &[&Action], names: &mut Names) -> Result<()> {
        names.declare_unique("domain", given.domains.iter().map(|domain| &domain.name))?;
        names.declare_unique("member", given.members.iter().map(|member| &member.name))?;
        Ok(())
    }

    fn initial_world(given: &Spanned<Given>, _variant: usize) -> Result<World> {
        let domain_names: Vec<&str> = given
            .domains
            .iter()
            .map(|domain| domain.name.as_str())
            .collect();
        let member_names: Vec<&str> = given
            .members
            .iter()
            .map(|member| member.name.as_str())
            .collect();

        let mut members = Vec::new();
        for member in &given.members {
            let name = member.name.as_str();
            let dependencies = resolve_needs(&member.needs, &domain_names)?;
            members.push(if member.learner {
                Member::learner(name, dependencies)
            } else {
                Member::voter(name, dependencies)
            });
        }
        let links = given
            .links
            .iter()
            .map(|link| resolve_link(link, &domain_names, &member_names));
        let domains = given
            .domains
            .iter()
            .map(|domain| domain.to_model())
            .collect();
        let placement = Placement::new(domains, members, links.collect::<Result<_>>()?)
            .map_err(|error| given.location.error(error.to_string()))?;

        let settings = match &given.settings {
            Some(settings) => resolve_settings(settings)?,
            None => Settings::default(),
        };
        let leader = match &given.leader {
            Some(name) => Some(find_id("member", name, &member_names)?),
            None => None,
        };
        World::new(placement, settings, leader).map_err(|_| {
            let location = given
                .leader
                .as_ref()
                .map_or(given.location, |name| name.location);
            location.error("the leader must be a voting member that can reach a quorum")
        })
    }

    fn command(action: &Action, context: &Context<'_>) -> Result<Command> {
        let all_domains = context.world.placement().domains();
        let member_id = |name| resolve_member(context, name);
        Ok(match action {
            Action::Fail { domains } => {
                Command::Fail(resolve_domains(context, domains, all_domains)?)
            }
            Action::Repair { domains } => {
                Command::Repair(resolve_domains(context, domains, all_domains)?)
            }
            Action::Write { via, replicate_to } => {
                let replicate_to = replicate_to
                    .as_ref()
                    .map(|names| names.iter().map(member_id).collect::<Result<Members>>());
                Command::Write {
                    via: member_id(via)?,
                    replicate_to: replicate_to.transpose()?,
                }
            }
            Action::MoveLeader { member } => Command::MoveLeader(member_id(member)?),
        })
    }

    fn observe(world: &World, _: &Aliases<()>) -> Fact {
        facts::observe(world)
    }
}

fn resolve_link(
    link: &Spanned<input::Link>,
    domain_names: &[&str],
    member_names: &[&str],
) -> Result<Link> {
    let ends = match (&*link.domains, &*link.members) {
        ([a, b], []) => LinkEnds::Domains(
            find_id("domain", a, domain_names)?,
            find_id("domain", b, domain_names)?,
        ),
        ([], [a, b]) => LinkEnds::Members(
            find_id("member", a, member_names)?,
            find_id("member", b, member_names)?,
        ),
        _ => {
            let message = "a link must have either two `domains` or two `members`";
            return Err(link.location.error(message));
        }
    };
    let round_trip = link.round_trip.map_or(Millis::ZERO, |duration| duration.0);
    Ok(Link {
        ends,
        dependencies: resolve_needs(&link.needs, domain_names)?,
        round_trip,
    })
}

fn resolve_settings(input: &Spanned<input::Settings>) -> Result<Settings> {
    let defaults = Settings::default();
    let timers = Timers {
        heartbeat: input
            .heartbeat_interval
            .map_or(defaults.timers.heartbeat, |duration| duration.0),
        election: input
            .election_timeout
            .map_or(defaults.timers.election, |duration| duration.0),
    };
    let timers = timers
        .validate()
        .map_err(|error| input.location.error(error.to_string()))?;
    Ok(Settings {
        pre_vote: input.pre_vote.unwrap_or(defaults.pre_vote),
        continuous_writes: input
            .continuous_writes
            .unwrap_or(defaults.continuous_writes),
        timers,
    })
}

fn resolve_member(context: &Context<'_>, name: &NameRef) -> Result<MemberId> {
    let world = context.world;
    let members = world.placement().members().iter().enumerate();
    let members = members.map(|(index, member)| (id_from_index(index), &*member.name));
    // An ID that no member has, which makes the model reject the command.
    let nonexistent = id_from_index(usize::MAX);
    context.resolve_latest("member", name, None, members, nonexistent)
}
