//! Static matching: which PV a PVC binds to, through the binder, through the scheduler, and by
//! name. Where the upstream result depends on map order, any result listed in the row is accepted.

use super::{array, modes, same, text};
use serde_json::Value;
use tsunagu_model::cluster::{
    ClaimId, ClaimName, ClaimSpec, Label, Operator, Quantity, Requirement, Rule, Seeker, Term, Volume,
    VolumeId, VolumePhase, VolumeSpec,
};
use tsunagu_model::place::Name;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::Reclaim;

fn plain(text: &str) -> Name {
    Name::new(text).unwrap()
}

/// Parses an optional name; null and "" mean none.
fn maybe(value: &Value) -> Option<Name> {
    value.as_str().filter(|text| !text.is_empty()).map(plain)
}

fn labels(value: &Value) -> Vec<Label> {
    value.as_object().into_iter().flatten().map(|(key, value)| Label::new(key, text(value))).collect()
}

fn requirement(row: &Value) -> Requirement {
    let operator = Operator::ALL.into_iter().find(|one| one.as_str() == text(&row["op"]));
    Requirement {
        key: text(&row["key"]).into(),
        operator: operator.unwrap(),
        values: array(&row["values"]).iter().map(|value| text(value).into()).collect(),
    }
}

fn requirements(rows: &Value) -> Vec<Requirement> {
    array(rows).iter().map(requirement).collect()
}

fn claim(row: &Value) -> ClaimSpec {
    let selector = &row["selector"];
    let mut asked: Vec<_> = labels(&selector["match_labels"]).into_iter().map(Requirement::is).collect();
    asked.extend(requirements(&selector["match_expressions"]));
    ClaimSpec {
        namespace: plain(text(&row["namespace"])),
        name: plain(text(&row["name"])),
        class: maybe(&row["class"]),
        size: Quantity::parse(text(&row["size"])).unwrap(),
        modes: modes(&row["modes"]),
        block: row["volume_mode"] == "Block",
        classless: row["class"] == "",
        attributes: maybe(&row["attributes_class"]),
        selector: asked,
        source: None,
        volume: None,
    }
}

const ITSELF: ClaimId = ClaimId::nth(0);
const ANOTHER: ClaimId = ClaimId::nth(1);

fn volume(row: &Value, claim: &Value) -> Volume {
    let term = |row: &Value| Term {
        expressions: requirements(&row["expressions"]),
        fields: !array(&row["fields"]).is_empty(),
    };
    let claim_ref = Some(&row["claim_ref"]).filter(|claim_ref| claim_ref.is_object());
    let name = claim_ref.map(|claim_ref| ClaimName {
        namespace: plain(text(&claim_ref["namespace"])),
        name: plain(text(&claim_ref["name"])),
    });
    // A different name means a different PVC, whatever its UID.
    let uid = claim_ref.filter(|claim_ref| !text(&claim_ref["uid"]).is_empty()).map(|claim_ref| {
        let is = ["namespace", "name", "uid"].iter().all(|key| claim_ref[*key] == claim[*key]);
        if is { ITSELF } else { ANOTHER }
    });
    let spec = VolumeSpec {
        name: plain(text(&row["name"])),
        driver: plain("drv-a"),
        handle: text(&row["name"]).into(),
        class: maybe(&row["class"]),
        size: Quantity::parse(text(&row["size"])).unwrap(),
        modes: modes(&row["modes"]),
        block: row["volume_mode"] == "Block",
        attributes: maybe(&row["attributes_class"]),
        claim_ref: name,
        affinity: row["node_affinity"].as_array().map(|terms| terms.iter().map(term).collect()),
        labels: labels(&row["labels"]),
        read_only: false,
        reclaim: Reclaim::Retain,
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
    let deleted = (row["deleting"] == true).then_some(Millis::ZERO);
    Volume { claim: uid, phase, deleted, ..Volume::new(spec) }
}

fn told(answer: Result<(), Rule>) -> &'static str {
    match answer {
        Ok(()) => "ok",
        Err(Rule::VolumeDeleting) => "deleting",
        Err(Rule::VolumeTooSmall) => "too_small",
        Err(Rule::ClassMismatch) => "class",
        Err(Rule::AttributesMismatch) => "attributes_class",
        Err(Rule::VolumeModeMismatch) => "volume_mode",
        Err(Rule::AccessModesMismatch) => "access_mode",
        Err(other) => other.as_str(),
    }
}

pub(crate) fn matching(row: &Value) -> Result<(), String> {
    let spec = claim(&row["claim"]);
    let seeker = Seeker { id: ITSELF, spec: &spec };
    let volumes: Vec<Volume> = array(&row["pvs"]).iter().map(|pv| volume(pv, &row["claim"])).collect();
    let all = || (0..).map(VolumeId::nth).zip(&volumes);
    let node = labels(&row["node"]["labels"]);
    let of_class = all().filter(|(_, volume)| volume.spec.class == spec.class);
    for (path, answer) in [
        ("immediate", seeker.immediate(all(), false)),
        ("immediate_delayed", seeker.immediate(all(), true)),
        ("scheduler", seeker.on_node(of_class, &node)),
        ("scheduler_all_classes", seeker.on_node(all(), &node)),
    ] {
        let name = answer.map(|id| volumes[id.index()].spec.name.to_string());
        let seen = name.map_or(Value::Null, Value::from);
        if !array(&row[path]).contains(&seen) {
            return Err(format!("{path}: expected {}, got {seen}", row[path]));
        }
    }
    // The per-volume checks must agree with the search results.
    let passes = |at: VolumeId, node| seeker.by_search(&volumes[at.index()], node).is_ok();
    let found = seeker.immediate(all(), false);
    let any = all().any(|(id, _)| passes(id, None));
    same("the immediate search", found.map(|id| passes(id, None)), any.then_some(true))?;
    let found = seeker.on_node(all().filter(|(_, volume)| volume.spec.class == spec.class), &node);
    // A pre-bound PV that the node cannot reach is not skipped in favor of another.
    let waits = all().any(|(_, one)| {
        one.reserved_for(seeker) && seeker.by_search(one, Some(&node)) == Err(Rule::VolumeAffinity)
    });
    let any = all().any(|(id, _)| passes(id, Some(&node)));
    if found.is_some() || !waits {
        same("the scheduler's search", found.map(|id| passes(id, Some(&node))), any.then_some(true))?;
    }
    for volume in &volumes {
        let name = volume.spec.name.as_str();
        same("node affinity", row["node_affinity_ok"][name].as_bool(), Some(volume.spec.reaches(&node)))?;
        same(name, text(&row["named"][name]), told(seeker.by_name(volume)))?;
    }
    Ok(())
}
