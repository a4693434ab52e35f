//! Compares the model with the scheduler's VolumeRestrictions, VolumeZone and NodeVolumeLimits
//! plugins. Each `row` is a recorded test vector, with the objects to create and the upstream
//! result.

use super::{array, check_eq, labels, modes, optional_name, parse_name, text};
use serde_json::Value;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    AccessModes, ClaimSpec, Command, CsiDriver, InitialState, NodeSpec, Pod, PodSpec, Quantity,
    Rule, StorageClass, VolumeLimit, VolumeSpec, World,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::volume::VolumeBindingMode;

fn name(value: &Value) -> Name {
    Name::new(text(value)).unwrap_or_else(|error| panic!("invalid name {value}: {error}"))
}

fn node(name: &str) -> NodeSpec {
    NodeSpec {
        // Large enough that resource requests never exclude the node.
        capacity: 1000,
        ..NodeSpec::new(parse_name(name))
    }
}

fn class(name: &str, driver: &str, binding_mode: VolumeBindingMode) -> StorageClass {
    StorageClass {
        binding_mode,
        ..StorageClass::new(parse_name(name), parse_name(driver))
    }
}

fn volume(pv: &Value) -> VolumeSpec {
    VolumeSpec {
        handle: text(&pv["handle"]).into(),
        labels: labels(&pv["labels"]),
        ..VolumeSpec::new(
            name(&pv["name"]),
            parse_name(pv["driver"].as_str().unwrap_or("drv-a")),
            Quantity::from_gib(1),
        )
    }
}

fn claim(claim: &Value) -> ClaimSpec {
    let access_modes = if claim["modes"].is_null() {
        AccessModes::default()
    } else {
        modes(&claim["modes"])
    };
    ClaimSpec {
        namespace: optional_name(&claim["ns"]).unwrap_or_else(|| parse_name("default")),
        class: optional_name(&claim["class"]),
        access_modes,
        volume_name: optional_name(&claim["pv"]),
        ..ClaimSpec::new(name(&claim["name"]), Quantity::from_gib(1))
    }
}

fn initial_state(row: &Value) -> InitialState {
    InitialState {
        drivers: ["drv-a", "drv-b", "drv-c"]
            .map(|name| CsiDriver::disk(parse_name(name)))
            .into(),
        nodes: vec![node("node-a"), node("node-b"), node("node-c")],
        volumes: array(&row["pvs"]).iter().map(volume).collect(),
        claims: array(&row["claims"]).iter().map(claim).collect(),
        ..InitialState::default()
    }
}

/// Creates a pod, assigned to `node` if one is given.
fn create_pod(world: &mut World, pod: &Value, node: &Value) {
    let mut spec = PodSpec::new(
        name(&pod["name"]),
        array(&pod["claims"]).iter().map(name).collect(),
    );
    spec.namespace = pod["ns"].as_str().map_or(spec.namespace, parse_name);
    spec.node_name = optional_name(node);
    world.apply(&Command::CreatePod(spec)).unwrap();
}

fn last_pod(world: &World) -> &Pod {
    world.pods().last().unwrap().1
}

fn pod_named<'w>(world: &'w World, name: &str) -> &'w Pod {
    world
        .pods()
        .map(|(_, pod)| pod)
        .find(|pod| pod.name.as_str() == name)
        .unwrap()
}

/// Returns the name that the test vectors use for a filter result.
fn result_name(result: Result<(), Rule>) -> &'static str {
    match result {
        Ok(()) => "ok",
        Err(Rule::ReadWriteOncePodConflict) => "unschedulable",
        Err(Rule::VolumeZoneConflict) => "zone_mismatch",
        Err(Rule::MaxVolumeCount) => "limit",
        Err(_) => "unresolvable",
    }
}

pub(crate) fn check_read_write_once_pod(row: &Value) -> Result<(), String> {
    let mut world = World::new(initial_state(row)).unwrap();
    for pod in array(&row["existing_pods"]) {
        create_pod(&mut world, pod, &pod["node"]);
        if pod["terminating"] == true {
            let (id, _) = world.pods().last().unwrap();
            world.apply(&Command::DeletePod(id)).unwrap();
        }
    }
    create_pod(&mut world, &row["pod"], &Value::Null);
    let pod = last_pod(&world);
    let restrictions = world.volume_restrictions(pod);
    let result = restrictions
        .clone()
        .and_then(|restrictions| restrictions.check());
    check_eq("result", text(&row["result"]), result_name(result))?;

    for (victim, expected) in row["after_removing"].as_object().into_iter().flatten() {
        let result = restrictions
            .clone()
            .and_then(|restrictions| restrictions.without_pod(pod_named(&world, victim)).check());
        check_eq(victim, text(expected), result_name(result))?;
    }
    Ok(())
}

pub(crate) fn check_zone(row: &Value) -> Result<(), String> {
    let binding_mode = |mode: &Value| match text(mode) {
        "Immediate" => VolumeBindingMode::Immediate,
        _ => VolumeBindingMode::WaitForFirstConsumer,
    };
    let classes = row["classes"].as_object().unwrap().iter();
    let mut initial = initial_state(row);
    initial.classes = classes
        .map(|(name, mode)| class(name, "drv-a", binding_mode(mode)))
        .collect();
    // The model also adds a hostname label, which the zone filter ignores.
    initial.nodes[0].labels = labels(&row["node_labels"]);
    let mut world = World::new(initial).unwrap();
    create_pod(
        &mut world,
        &serde_json::json!({"name": "pod-new", "claims": row["pod_claims"]}),
        &Value::Null,
    );
    let zones = world.volume_zones(last_pod(&world));
    let actual = match &zones {
        Ok(zones) => result_name(zones.check(&world.node(NodeId::from_index(0)).unwrap().labels)),
        Err(_) => "prefilter_unresolvable",
    };
    check_eq("result", text(&row["result"]), actual)
}

pub(crate) fn check_limits(row: &Value) -> Result<(), String> {
    let classes = row["classes"].as_object().unwrap().iter();
    let mut initial = initial_state(row);
    initial.classes = classes
        .map(|(name, driver)| class(name, text(driver), VolumeBindingMode::WaitForFirstConsumer))
        .collect();
    let limits = row["limits"].as_object().unwrap().iter();
    initial.nodes[0].limits = limits
        .map(|(driver, count)| VolumeLimit {
            driver: parse_name(driver),
            advertised: count.as_u64().map(|count| count as u32),
            actual: None,
        })
        .collect();
    initial.attached = array(&row["attachments"])
        .iter()
        .map(|attachment| (name(&attachment["pv"]), name(&attachment["node"])))
        .collect();
    let mut world = World::new(initial).unwrap();
    for pod in array(&row["node_pods"]) {
        create_pod(&mut world, pod, &Value::from("node-a"));
    }
    create_pod(&mut world, &row["pod"], &Value::Null);
    check_eq(
        "result",
        text(&row["result"]),
        result_name(world.check_volume_limits(last_pod(&world), NodeId::from_index(0), &[])),
    )
}
