//! The elements that the `rollout` figure must render for a permalink, as CSS selectors with their
//! expected number of matches. A count of `true` means one match, and `false` means none.

use crate::Expected;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::rollout::FigureState;
use tsunagu_model::cluster::Rule;
use tsunagu_model::time::TimingCase;

pub(crate) fn expected(body: &str) -> Result<Expected, LinkError> {
    let state = FigureState::parse_permalink(body)?;
    let run = state.scenario.simulate(TimingCase::Typical);
    let frame = &run.frames()[state.frame];
    let world = &frame.world;
    let pods = || world.pods().filter(|(_, pod)| !pod.removed);
    let final_world = &run.last().world;
    let is_deadlocked = pods()
        .flat_map(|(id, _)| final_world.pod_blockers(id))
        .any(|blocker| blocker.rule == Rule::RolloutWaiting);

    let mut expected = Expected::default();
    expected.one(format!("[data-figure][data-outcome={}]", frame.outcome()));
    expected.count(".timeline small", state.frame + 1);
    // In a deadlock, each of the two pods has an arrow to the other.
    expected.count(".wait", 2 * usize::from(is_deadlocked));
    expected.count(".attachment.blocked", frame.multi_attach.is_some());
    expected.count(".evidence", frame.multi_attach.is_some());
    expected.count("[data-pod]", pods().count());
    for (id, node) in world.nodes() {
        let card = format!("[data-node={}]", node.spec.name);
        let pods_here = || pods().filter(|(_, pod)| pod.node_id() == Some(id));
        let mut attachments = world.attachments().iter();
        let has_volume = attachments.any(|entry| entry.node == id && entry.attached)
            || pods_here().any(|(_, pod)| pod.mounted_at.is_some());
        expected.count(format!("{card}[data-attached=true]"), has_volume);
        for (_, pod) in pods_here() {
            let status = match pod.deletion_requested_at {
                Some(_) => "Terminating",
                None if pod.ready => "Running",
                None => "ContainerCreating",
            };
            expected.one(format!(
                "{card} [data-pod={}][data-status={status}]",
                pod.name
            ));
        }
    }
    Ok(expected)
}
