//! The elements that the `outage` and `request-path` figures must render for a permalink, as CSS
//! selectors with the expected number of matches.

use crate::Expected;
use tsunagu_lessons::outage::Availability;
use tsunagu_lessons::outage::request_path::{self, Part, Status};
use tsunagu_lessons::outage::state::{Scenario, Scene};
use tsunagu_lessons::permalink::LinkError;

pub(crate) fn expected(scene: Scene, body: &str) -> Result<Expected, LinkError> {
    let scenario = Scenario::after(&scene.parse_permalink(body)?);
    let world = scenario.simulate();
    let report = world.report();
    let now = report.map_or_else(
        || world.healthy_checkpoint(),
        |report| report.during_outage.clone(),
    );
    let outcome = report.map_or("ok", |report| report.outcome().as_str());

    let mut expected = Expected::default();
    expected.one(format!("[data-figure][data-outcome={outcome}]"));
    expected.count("[data-domain]", world.layout().domains().len());
    expected.count("[aria-pressed=true]", report.is_some());
    if let Some(name) = scenario.failed_domain {
        expected.one(format!("[data-domain={name}][aria-pressed=true]"));
        expected.none(format!("[data-enclosure={name}] [data-failed=false]"));
    }
    for machine in world.layout().machines() {
        expected.count(
            format!("[data-domain={}][data-failed=false]", machine.name),
            machine.dependencies.is_satisfied(now.failed),
        );
    }
    expected.count(
        "[data-name=etcd][data-health=healthy]",
        now.quorum.leader().is_some(),
    );

    for (index, (id, workload)) in now.cluster.workloads().enumerate() {
        let app = workload.name();
        let availability = report.map_or(Availability::All, |report| report.availability(index));
        expected.count(
            format!("[data-name={app}][data-health=down]"),
            matches!(availability, Availability::None(_)),
        );
        expected.count(
            format!("[data-name={app}] .cause"),
            availability != Availability::All,
        );
        let running_nodes = now.running_nodes(id);
        for (node_id, node) in now.cluster.nodes() {
            let chip = format!("[data-domain={}] [data-app={app}]", node.spec.name);
            match running_nodes.iter().filter(|&&id| id == node_id).count() {
                0 => expected.none(format!("{chip}:not(.stopped)")),
                count => expected.one(format!("{chip}[data-running='{count}']:not(.stopped)")),
            }
        }
    }
    Ok(expected)
}

pub(crate) fn expected_request_path(body: &str) -> Result<Expected, LinkError> {
    let status = Status::after(&request_path::parse_permalink(body)?);

    let mut expected = Expected::default();
    expected.one(format!("[data-figure][data-outcome={}]", status.outcome()));
    expected.count("[data-path=write][data-succeeds=true]", status.has_quorum);
    expected.count(
        "[data-path=request][data-succeeds=true]",
        status.availability == Availability::All,
    );
    for part in Part::ALL {
        expected.count(
            format!("[data-part={}][aria-pressed=true]", part.as_str()),
            status.failed == Some(part),
        );
    }
    Ok(expected)
}
