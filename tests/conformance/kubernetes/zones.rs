//! Zone disruption states and the rate at which their nodes are tainted.

use super::{array, check_eq, text};
use serde_json::Value;
use std::collections::BTreeMap;
use tsunagu_model::cluster::{EvictionInterval, NodeCounts, ZoneState, Zones};
use tsunagu_model::names::Zone;
use tsunagu_model::time::Millis;

/// Checks the state of a zone with the given numbers of Ready and NotReady nodes. Also checks its
/// eviction rate, both when another zone is healthy and when it is the only zone.
pub(crate) fn check_state(row: &Value) -> Result<(), String> {
    let count = |key: &str| row[key].as_u64().unwrap() as u32;
    let (ready, not_ready) = (count("ready"), count("not_ready"));
    check_eq(
        "state",
        text(&row["state"]),
        ZoneState::from_counts(ready, not_ready).as_str(),
    )?;
    let zone_a = NodeCounts {
        zone: Zone::new("zone-a").ok(),
        ready,
        not_ready,
    };
    let healthy_zone = NodeCounts {
        zone: Zone::new("zone-b").ok(),
        ready: 1,
        not_ready: 0,
    };
    for (key, observed) in [
        ("rate_other_zone_up", vec![zone_a.clone(), healthy_zone]),
        ("rate_only_zone", vec![zone_a]),
    ] {
        if let Some(rate) = row[key].as_f64() {
            let mut zones = Zones::default();
            zones.observe(&observed);
            check_eq(key, rate, eviction_rate(zones.all()[0].eviction_interval))?;
        }
    }
    Ok(())
}

/// Checks a sequence of updates. In each step, `in` maps every zone to its `[ready, not ready]`
/// node counts, and `out` maps it to the expected state and eviction rate.
pub(crate) fn check_steps(row: &Value) -> Result<(), String> {
    let mut zones = Zones::default();
    for (index, step) in array(&row["steps"]).iter().enumerate() {
        let parse_counts = |(zone, counts): (&String, &Value)| {
            let count = |index: usize| counts[index].as_u64().unwrap() as u32;
            NodeCounts {
                zone: Zone::new(zone).ok(),
                ready: count(0),
                not_ready: count(1),
            }
        };
        let observed: Vec<NodeCounts> = step["in"]
            .as_object()
            .unwrap()
            .iter()
            .map(parse_counts)
            .collect();
        zones.observe(&observed);

        let mut expected = BTreeMap::new();
        for (zone, status) in step["out"].as_object().unwrap() {
            let rate = status["rate"].as_f64().unwrap();
            expected.insert(zone.as_str(), (text(&status["state"]), rate));
        }
        let mut actual = BTreeMap::new();
        for status in zones.all() {
            let zone = status.zone.as_ref().map_or("", Zone::as_str);
            let state = status.state.map_or("", ZoneState::as_str);
            actual.insert(zone, (state, eviction_rate(status.eviction_interval)));
        }
        check_eq(&format!("step {index}"), expected, actual)?;
    }
    Ok(())
}

/// Converts an eviction interval to nodes per second.
fn eviction_rate(interval: EvictionInterval) -> f64 {
    interval.map_or(0.0, |Millis(interval)| 1000.0 / interval as f64)
}
