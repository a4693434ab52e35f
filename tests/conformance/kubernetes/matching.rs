//! Checks which existing PV the PV controller and the scheduler select for a PVC, and whether the
//! PVC can bind to a PV named in its `volumeName`.
//!
//! Each *row* is a test case with the results recorded from the Kubernetes code. Where a result
//! depends on map iteration order, the row lists several, and any of them is accepted.

use super::{array, check_eq, labels, modes, optional_name, parse_name, text};
use serde_json::Value;
use tsunagu_model::cluster::{
    ClaimId, ClaimMatcher, ClaimRef, ClaimSpec, NodeSelectorTerm, Operator, Quantity, Requirement,
    Rule, Volume, VolumeId, VolumePhase, VolumeSpec,
};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::ReclaimPolicy;

fn requirement(row: &Value) -> Requirement {
    let operator = Operator::ALL
        .into_iter()
        .find(|operator| operator.as_str() == text(&row["op"]));
    Requirement {
        key: text(&row["key"]).into(),
        operator: operator.unwrap(),
        values: array(&row["values"])
            .iter()
            .map(|value| text(value).into())
            .collect(),
    }
}

fn requirements(rows: &Value) -> Vec<Requirement> {
    array(rows).iter().map(requirement).collect()
}

fn claim(row: &Value) -> ClaimSpec {
    let selector = &row["selector"];
    let mut selector_requirements: Vec<_> = labels(&selector["match_labels"])
        .into_iter()
        .map(Requirement::from_label)
        .collect();
    selector_requirements.extend(requirements(&selector["match_expressions"]));
    ClaimSpec {
        namespace: parse_name(text(&row["namespace"])),
        name: parse_name(text(&row["name"])),
        class: optional_name(&row["class"]),
        size: Quantity::parse(text(&row["size"])).unwrap(),
        access_modes: modes(&row["modes"]),
        block: row["volume_mode"] == "Block",
        explicitly_no_class: row["class"] == "",
        attributes_class: optional_name(&row["attributes_class"]),
        selector: selector_requirements,
        data_source: None,
        volume_name: None,
    }
}

const THIS_CLAIM: ClaimId = ClaimId::from_index(0);
const OTHER_CLAIM: ClaimId = ClaimId::from_index(1);

fn volume(row: &Value, claim: &Value) -> Volume {
    let term = |row: &Value| NodeSelectorTerm {
        expressions: requirements(&row["expressions"]),
        has_match_fields: !array(&row["fields"]).is_empty(),
    };
    let claim_ref = Some(&row["claim_ref"]).filter(|claim_ref| claim_ref.is_object());
    let reserved_for = claim_ref.map(|claim_ref| ClaimRef {
        namespace: parse_name(text(&claim_ref["namespace"])),
        name: parse_name(text(&claim_ref["name"])),
    });
    // A `claimRef` with a UID identifies this PVC only if the namespace, name and UID all match.
    let claim_id = claim_ref
        .filter(|claim_ref| !text(&claim_ref["uid"]).is_empty())
        .map(|claim_ref| {
            let is_same = ["namespace", "name", "uid"]
                .iter()
                .all(|key| claim_ref[*key] == claim[*key]);
            if is_same { THIS_CLAIM } else { OTHER_CLAIM }
        });
    let spec = VolumeSpec {
        name: parse_name(text(&row["name"])),
        driver: parse_name("drv-a"),
        handle: text(&row["name"]).into(),
        class: optional_name(&row["class"]),
        size: Quantity::parse(text(&row["size"])).unwrap(),
        access_modes: modes(&row["modes"]),
        block: row["volume_mode"] == "Block",
        attributes_class: optional_name(&row["attributes_class"]),
        claim_ref: reserved_for,
        node_affinity: row["node_affinity"]
            .as_array()
            .map(|terms| terms.iter().map(term).collect()),
        labels: labels(&row["labels"]),
        read_only: false,
        reclaim_policy: ReclaimPolicy::Retain,
    };
    let phase = match text(&row["phase"]) {
        "Available" => VolumePhase::Available,
        "Bound" => VolumePhase::Bound,
        // The model has no Pending phase, because it syncs a new PV immediately. A Pending PV is
        // not available either.
        "Released" | "Pending" => VolumePhase::Released,
        "Failed" => VolumePhase::Failed,
        other => panic!("unknown phase {other}"),
    };
    let deletion_requested_at = (row["deleting"] == true).then_some(Millis::ZERO);
    Volume {
        claim: claim_id,
        phase,
        deletion_requested_at,
        ..Volume::new(spec)
    }
}

/// Converts a result to the name that the rows use for it.
fn result_name(result: Result<(), Rule>) -> &'static str {
    match result {
        Ok(()) => "ok",
        Err(Rule::VolumeDeleting) => "deleting",
        Err(Rule::VolumeTooSmall) => "too_small",
        Err(Rule::StorageClassMismatch) => "class",
        Err(Rule::AttributesMismatch) => "attributes_class",
        Err(Rule::VolumeModeMismatch) => "volume_mode",
        Err(Rule::AccessModesMismatch) => "access_mode",
        Err(other) => other.as_str(),
    }
}

/// Compares the model's PV selection with one row, and returns the first difference as an error.
pub(crate) fn check_match(row: &Value) -> Result<(), String> {
    let spec = claim(&row["claim"]);
    let matcher = ClaimMatcher {
        id: THIS_CLAIM,
        spec: &spec,
    };
    let volumes: Vec<Volume> = array(&row["pvs"])
        .iter()
        .map(|pv| volume(pv, &row["claim"]))
        .collect();
    let all = || (0..).map(VolumeId::from_index).zip(&volumes);
    let node_labels = labels(&row["node"]["labels"]);
    let same_class = || all().filter(|(_, volume)| volume.spec.class == spec.class);
    let immediate = matcher.find_best_match(all(), /* delayed */ false);
    let delayed = matcher.find_best_match(all(), /* delayed */ true);
    for (key, result) in [
        ("immediate", immediate),
        ("immediate_delayed", delayed),
        (
            "scheduler",
            matcher.find_match_on_node(same_class(), &node_labels),
        ),
        (
            "scheduler_all_classes",
            matcher.find_match_on_node(all(), &node_labels),
        ),
    ] {
        let name = result.map(|id| volumes[id.index()].spec.name.to_string());
        let actual = name.map_or(Value::Null, Value::from);
        if !array(&row[key]).contains(&actual) {
            return Err(format!("{key}: expected {}, got {actual}", row[key]));
        }
    }

    // Each search must agree with `ClaimMatcher::check_match`: it returns a PV if and only if some
    // PV passes the check, and the PV that it returns passes.
    let is_match = |id: VolumeId, labels| matcher.check_match(&volumes[id.index()], labels).is_ok();
    let has_match = all().any(|(id, _)| is_match(id, None));
    check_eq(
        "the immediate search",
        immediate.map(|id| is_match(id, None)),
        has_match.then_some(true),
    )?;

    let found = matcher.find_match_on_node(same_class(), &node_labels);
    // If the node cannot reach a pre-bound PV, the search fails even if another PV matches.
    let is_prebound_elsewhere = all().any(|(_, volume)| {
        volume.is_reserved_for(matcher)
            && matcher.check_match(volume, Some(&node_labels))
                == Err(Rule::VolumeNodeAffinityConflict)
    });
    let has_match = all().any(|(id, _)| is_match(id, Some(&node_labels)));
    if found.is_some() || !is_prebound_elsewhere {
        check_eq(
            "the scheduler's search",
            found.map(|id| is_match(id, Some(&node_labels))),
            has_match.then_some(true),
        )?;
    }

    for volume in &volumes {
        let name = volume.spec.name.as_str();
        check_eq(
            "node affinity",
            row["node_affinity_ok"][name].as_bool(),
            Some(volume.spec.is_accessible_from(&node_labels)),
        )?;
        check_eq(
            name,
            text(&row["named"][name]),
            result_name(matcher.check_prebound(volume)),
        )?;
    }
    Ok(())
}
