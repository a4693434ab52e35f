//! Replays 120 traces recorded from the Go package that accompanies the book chapter "CSI and
//! volumes" (see the README), and requires identical results.
//!
//! Set `TSUNAGU_VECTORS=/path/x.jsonl` to use another file in the same format.
// An unreadable vector should fail the test, so helpers may unwrap.
#![allow(clippy::unwrap_used)]

use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::str::FromStr;
use tsunagu_model::Model;
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::volume::{
    ClaimId, ClaimSpec, Command, Node, Rejection, StorageClass, Volume, VolumePhase, World,
};

const BUILT_IN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/vectors/chapter.jsonl");

#[test]
fn every_trace_matches_the_chapter() {
    let override_path = std::env::var("TSUNAGU_VECTORS").ok();
    let path = override_path.as_deref().unwrap_or(BUILT_IN);
    let text = std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{path}: {error}"));
    let mut traces = 0;
    let mut steps = 0;
    let mut failures = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        if line.trim().is_empty() {
            continue;
        }
        let trace: Value =
            serde_json::from_str(line).unwrap_or_else(|error| panic!("{path}:{number}: {error}"));
        traces += 1;
        match replay(&trace) {
            Ok(count) => steps += count,
            Err(failure) => failures.push(format!("{path}:{number}: {failure}")),
        }
    }

    println!(
        "{steps} steps of {traces} traces match; {} traces differ",
        failures.len()
    );
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    match override_path {
        None => assert_eq!(
            (traces, steps),
            (120, 3690),
            "the built-in file is incomplete"
        ),
        Some(_) => assert!(steps > 0, "{path} contains no steps"),
    }
}

/// Replays a trace. Returns the number of steps, or a description of the first mismatch.
fn replay(trace: &Value) -> Result<usize, String> {
    let mut world = initial_world(trace);
    let steps = trace["steps"].as_array().unwrap();
    for (number, step) in (1..).zip(steps) {
        let outcome = parse_command(&world, step).and_then(|command| world.apply(&command));
        let actual = outcome
            .as_ref()
            .map_or_else(|rejection| rejection.rule().as_str(), |_| "ok");
        let mismatch = |label: &str, expected: &dyn Display, actual: &dyn Display| {
            let (id, op) = (&trace["id"], &step["op"]);
            format!("trace {id}, step {number} ({op}): {label} expected {expected}, got {actual}")
        };
        if step["outcome"] != actual {
            return Err(mismatch("outcome", &step["outcome"], &actual));
        }
        let expected = expected_volumes(step);
        let state = actual_volumes(&world);
        if expected != state {
            return Err(mismatch("state", &json!(expected), &json!(state)));
        }
        if let Some(invariant) = world.violated_invariant() {
            return Err(mismatch("invariants", &"none violated", &invariant));
        }
    }
    Ok(steps.len())
}

fn initial_world(trace: &Value) -> World {
    let classes = trace["classes"]
        .as_array()
        .unwrap()
        .iter()
        .map(|class| StorageClass {
            name: name(&class["name"]),
            binding_mode: parse_enum(&class["binding"]),
            reclaim_policy: parse_enum(&class["reclaim"]),
        });
    let nodes = trace["nodes"].as_array().unwrap().iter();
    let nodes = nodes.map(|node| Node {
        name: name(&node["name"]),
        zone: zone(&node["zone"]),
    });
    World::new(classes, nodes).unwrap()
}

/// Resolves the names in a step to IDs. Returns a rejection if a name is unknown.
fn parse_command(world: &World, step: &Value) -> Result<Command, Rejection> {
    let claim = || world.claim_named(&name(&step["claim"]));
    let node = || world.node_named(&name(&step["node"]));
    let maybe_node = || {
        if step["node"].is_null() {
            Ok(None)
        } else {
            node().map(Some)
        }
    };
    Ok(match step["op"].as_str().unwrap() {
        "request" => Command::CreateClaim(ClaimSpec {
            name: name(&step["claim"]),
            class: name(&step["class"]),
            size_gib: u32::try_from(step["size_gib"].as_u64().unwrap()).unwrap(),
            mode: parse_enum(&step["mode"]),
            zone: zone(&step["zone"]),
        }),
        "attach" => {
            let (claim, node) = (claim()?, node()?);
            if let Some(recorded) = zone(&step["zone"]) {
                assert_eq!(
                    world.node(node).unwrap().zone,
                    Some(recorded),
                    "zone of the node at {step}"
                );
            }
            Command::Attach { claim, node }
        }
        "mount" => Command::Mount {
            claim: claim()?,
            node: node()?,
            pod: name(&step["pod"]),
        },
        "unmount" => {
            let (claim, pod) = (claim()?, name(&step["pod"]));
            Command::Unmount {
                claim,
                node: mount_node(world, claim, &pod),
                pod,
            }
        }
        "detach" => Command::Detach {
            claim: claim()?,
            node: maybe_node()?,
        },
        "force-detach" => Command::ForceDetach {
            claim: claim()?,
            node: maybe_node()?,
        },
        "delete-claim" => Command::DeleteClaim { claim: claim()? },
        other => panic!("unknown op: {other}"),
    })
}

/// Returns the node on which `pod` mounts the PVC's volume, because the traces do not record the
/// node of an unmount. Falls back to the first node if the pod has no mount.
fn mount_node(world: &World, claim: ClaimId, pod: &Name) -> NodeId {
    let attachments = world
        .volume_of(claim)
        .map_or(&[][..], |volume| &volume.attachments);
    let node = attachments
        .iter()
        .find(|attachment| attachment.pods.contains(pod))
        .map(|attachment| attachment.node);
    node.or_else(|| world.node_ids().next()).unwrap()
}

/// Returns the volumes that the trace recorded after a step, by name.
fn expected_volumes(step: &Value) -> BTreeMap<String, Value> {
    let mut volumes = BTreeMap::new();
    for volume in step["volumes"].as_array().unwrap() {
        let name = volume["name"].as_str().unwrap().to_owned();
        volumes.insert(name, sort_sets(volume.clone()));
    }
    volumes
}

/// Returns the volumes of the model by name, in the format of the traces.
fn actual_volumes(world: &World) -> BTreeMap<String, Value> {
    let mut volumes = BTreeMap::new();
    for volume in world.volumes() {
        let json = sort_sets(volume_json(world, volume));
        volumes.insert(volume.name.to_string(), json);
    }
    volumes
}

/// Converts a volume to the JSON format of the traces.
fn volume_json(world: &World, volume: &Volume) -> Value {
    let (claim, released) = match volume.phase {
        VolumePhase::Bound { claim } => (claim, false),
        VolumePhase::Released { from } => (from, true),
        phase => panic!("the traces have no {phase:?} volumes"),
    };
    let nodes = volume
        .attachments
        .iter()
        .map(|attachment| world.node(attachment.node).unwrap().name.as_str());
    let pods = volume
        .attachments
        .iter()
        .flat_map(|attachment| &attachment.pods)
        .map(Name::as_str);
    let mut value = json!({
        "name": volume.name.as_str(),
        "claim": world.claim(claim).unwrap().spec.name.as_str(),
        "size_gib": volume.size_gib,
        "mode": volume.mode.as_str(),
        "reclaim": volume.reclaim.as_str(),
        "attached_to": nodes.collect::<Vec<_>>(),
        "mounted_by": pods.collect::<Vec<_>>(),
        "released": released,
    });
    if let Some(zone) = &volume.zone {
        value["zone"] = json!(zone.as_str());
    }
    value
}

/// Sorts the lists of a volume whose order is not significant.
fn sort_sets(mut volume: Value) -> Value {
    for set in ["attached_to", "mounted_by"] {
        volume[set]
            .as_array_mut()
            .unwrap()
            .sort_by(|a, b| a.as_str().cmp(&b.as_str()));
    }
    volume
}

/// Returns the variant whose name is `value`.
fn parse_enum<T: FromStr>(value: &Value) -> T {
    let variant = value.as_str().unwrap().parse();
    variant.unwrap_or_else(|_| panic!("unknown value {value}"))
}

fn name(value: &Value) -> Name {
    Name::new(value.as_str().unwrap())
        .unwrap_or_else(|error| panic!("invalid name {value}: {error}"))
}

fn zone(value: &Value) -> Option<Zone> {
    value
        .as_str()
        .map(|text| Zone::new(text).unwrap_or_else(|error| panic!("invalid zone {value}: {error}")))
}
