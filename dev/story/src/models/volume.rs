//! The adapter for [`tsunagu_model::volume`].

mod facts;
mod input;

use crate::error::Result;
use crate::expect::Fact;
use crate::format::{Keyword, NameRef, Names, Zone};
use crate::runner::{self, AliasedAction, Aliases, ModelAdapter};
use crate::yaml::Spanned;
use input::{Action, Claim, Given};
use tsunagu_model::Start;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{
    self as model, ClaimId, ClaimSpec, Command, Event, Node, ReclaimPolicy, Rule, StorageClass,
    VolumeBindingMode, World,
};

pub(crate) struct Adapter;

type Context<'a> = runner::Context<'a, Adapter>;

impl ModelAdapter for Adapter {
    type World = World;
    type Given = Given;
    type Action = Action;
    type Facts = facts::Facts;
    type AliasId = ClaimId;

    const NAME: &'static str = "volume";
    const ALIASED_ACTION: Option<AliasedAction> = Some(AliasedAction {
        action: "create-claim",
        kind: "claim",
    });

    fn rules() -> Vec<&'static str> {
        Rule::ALL.iter().map(|rule| rule.as_str()).collect()
    }

    fn declare_names(given: &Given, actions: &[&Action], names: &mut Names) -> Result<()> {
        names.declare_unique("class", given.classes.iter().map(|class| &class.name))?;
        names.declare_unique("node", given.nodes.iter().map(|node| &node.name))?;
        names.declare_unique("claim", given.claims.iter().map(|claim| &claim.name))?;
        for action in actions {
            if let Action::CreateClaim(claim) = action {
                names.declare("claim", &claim.name);
            }
        }
        Ok(())
    }

    fn initial_world(given: &Spanned<Given>, _variant: usize) -> Result<World> {
        let start = initial_state(given)?;
        Ok(Start::initial_state(&start))
    }

    fn setup(given: &Given) -> Vec<Spanned<Action>> {
        let actions = given.claims.iter().map(|claim| Spanned {
            location: claim.location,
            value: Action::CreateClaim(claim.value.clone()),
        });
        actions.collect()
    }

    fn command(action: &Action, context: &Context<'_>) -> Result<Command> {
        let claim_id = |name| resolve_claim(context, name);
        let node_id = |name| resolve_node(context, name);
        Ok(match action {
            Action::CreateClaim(claim) => Command::CreateClaim(claim_spec(claim, context)?),
            Action::Attach { claim, node } => Command::Attach {
                claim: claim_id(claim)?,
                node: node_id(node)?,
            },
            Action::Mount { claim, node, pod } => Command::Mount {
                claim: claim_id(claim)?,
                node: node_id(node)?,
                pod: pod.get(),
            },
            Action::Unmount { claim, node, pod } => Command::Unmount {
                claim: claim_id(claim)?,
                node: node_id(node)?,
                pod: pod.get(),
            },
            Action::UnmountAll { claim } => Command::UnmountAll {
                claim: claim_id(claim)?,
            },
            Action::Detach { claim, node } => Command::Detach {
                claim: claim_id(claim)?,
                node: node.as_ref().map(node_id).transpose()?,
            },
            Action::ForceDetach { claim, node } => Command::ForceDetach {
                claim: claim_id(claim)?,
                node: node.as_ref().map(node_id).transpose()?,
            },
            Action::DeleteClaim { claim } => Command::DeleteClaim {
                claim: claim_id(claim)?,
            },
        })
    }

    fn created_id(events: &[Event]) -> Option<ClaimId> {
        events.iter().find_map(|event| match event {
            Event::ClaimCreated { claim, .. } => Some(*claim),
            _ => None,
        })
    }

    fn observe(world: &World, aliases: &Aliases<ClaimId>) -> Fact {
        facts::observe(world, aliases)
    }

    fn observe_events(world: &World, events: &[Event]) -> Fact {
        Fact::texts(
            events
                .iter()
                .map(|event| facts::describe_event(world, event)),
        )
    }
}

/// Converts the StorageClasses and nodes of `given`.
fn initial_state(given: &Spanned<Given>) -> Result<model::InitialState> {
    let classes = given.classes.iter().map(|class| StorageClass {
        name: class.name.get(),
        binding_mode: Keyword::or(class.volume_binding_mode, VolumeBindingMode::Immediate),
        reclaim_policy: Keyword::or(class.reclaim_policy, ReclaimPolicy::Delete),
    });
    let nodes = given.nodes.iter().map(|node| Node {
        name: node.name.get(),
        zone: node.zone.as_ref().map(Zone::get),
    });
    model::InitialState::new(classes.collect(), nodes.collect(), Vec::new())
        .map_err(|error| given.location.error(error.to_string()))
}

fn claim_spec(claim: &Claim, context: &Context<'_>) -> Result<ClaimSpec> {
    context.check_declared("class", &claim.storage_class_name)?;
    let [Keyword(mode)] = claim.access_modes[..] else {
        let message = "`accessModes` must have exactly one item";
        return Err(claim.access_modes.location.error(message));
    };
    let too_large = |_| {
        let message = format!("`storage` must be at most {}Gi", u32::MAX);
        context.location.error(message)
    };
    Ok(ClaimSpec {
        name: claim.name.get(),
        class: claim.storage_class_name.get(),
        size_gib: u32::try_from(claim.storage.0).map_err(too_large)?,
        mode,
        zone: claim.zone.as_ref().map(Zone::get),
    })
}

fn resolve_claim(context: &Context<'_>, name: &NameRef) -> Result<ClaimId> {
    let world = context.world;
    let found = context
        .alias(name)
        .or_else(|| world.claim_named(&name.get()).ok());
    let claims = world
        .claim_ids()
        .filter_map(|id| Some((id, world.claim(id)?.spec.name.as_str())));
    context.resolve_latest("claim", name, found, claims, ClaimId::UNKNOWN)
}

fn resolve_node(context: &Context<'_>, name: &NameRef) -> Result<NodeId> {
    let world = context.world;
    let nodes = world
        .node_ids()
        .filter_map(|id| Some((id, world.node(id)?.name.as_str())));
    context.resolve_latest("node", name, None, nodes, NodeId::UNKNOWN)
}
