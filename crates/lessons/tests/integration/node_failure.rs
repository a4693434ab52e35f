//! Checks that the diagram in the `node-failure` lesson agrees with the model's outcome table.

use tsunagu_lessons::node_failure::trace::{DURATION, WAIT_RULES, WaitReason, trace_outage};
use tsunagu_lessons::node_failure::{MIN_FIX_DELAY, outages};
use tsunagu_model::cluster::Rule;
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use tsunagu_model::time::Millis;

/// Returns the time of each entry in a series.
fn start_times<T>(series: &[(Millis, T)]) -> Vec<Millis> {
    series.iter().map(|&(time, _)| time).collect()
}

#[test]
fn diagram_recovery_time_matches_the_table() {
    let mut recovering = 0;
    let mut stuck = 0;
    for outage in outages() {
        let trace = trace_outage(&outage);
        let recovered = trace
            .wait_reasons
            .iter()
            .rfind(|(_, wait)| *wait == WaitReason::Ready);
        let stays_ready = trace
            .wait_reasons
            .last()
            .is_some_and(|(_, wait)| *wait == WaitReason::Ready);
        let outcome = outage.outcome();
        match outcome.recovery {
            // The outcome depends on a race, which the diagram does not show.
            Some(_) if !outcome.certain => {
                assert_eq!(
                    outage.fix,
                    Fix::Repair,
                    "{outage:?}: {:?}",
                    trace.wait_reasons
                );
            }
            Some((from, to)) => {
                let &(time, _) = recovered.expect("a pod recovers");
                // Allow a second of tolerance, because the diagram omits states shorter than that.
                assert!(
                    from <= time + Millis::secs(1) && time <= to,
                    "{outage:?}: {time:?} not in {from:?} to {to:?}"
                );
                assert!(stays_ready, "{outage:?}");
                recovering += 1;
            }
            None => {
                assert!(!stays_ready, "{outage:?}: {:?}", trace.wait_reasons);
                stuck += 1;
            }
        }
    }
    assert!(recovering > 100, "only {recovering} outages recover");
    assert!(stuck > 100, "only {stuck} outages never recover");
}

#[test]
fn diagram_shows_two_pods_when_there_are_two_writers() {
    for outage in outages() {
        let [first, second] = trace_outage(&outage).running;
        let is_running = |history: &[(Millis, bool)], instant| {
            history
                .iter()
                .rfind(|(from, _)| *from <= instant)
                .is_some_and(|&(_, running)| running)
        };
        let both = second
            .iter()
            .any(|&(from, _)| is_running(&first, from) && is_running(&second, from));
        assert_eq!(both, outage.outcome().writers > 1, "{outage:?}");
    }
}

#[test]
fn states_are_ordered_and_fit_the_diagram() {
    for outage in outages() {
        let trace = trace_outage(&outage);
        let [first, second] = &trace.running;
        for times in [
            start_times(&trace.wait_reasons),
            start_times(&trace.attached_to),
            start_times(first),
            start_times(second),
        ] {
            assert_eq!(times.first(), Some(&Millis::ZERO), "{outage:?}");
            assert!(
                times.is_sorted_by(|a, b| a < b) && times.iter().all(|&time| time < DURATION),
                "{outage:?}"
            );
        }
    }
}

/// The six-minute force detach timer never starts, because the kubelet never confirms that the old
/// pod has terminated.
#[test]
fn without_a_fix_recovery_is_blocked_by_unconfirmed_termination() {
    for workload in [Workload::Deployment, Workload::StatefulSet] {
        for failure in Failure::ALL {
            let last = trace_outage(&Outage::new(workload, failure, Fix::Wait))
                .wait_reasons
                .pop();
            assert_eq!(
                last.map(|(_, reason)| reason),
                Some(WaitReason::Blocked(Rule::TerminationUnconfirmed))
            );
        }
    }
}

/// Right after the failure, the node is still reported as Ready, so the replacement pod is
/// scheduled onto the same node.
#[test]
fn immediate_force_delete_never_recovers() {
    let outage = Outage::new(Workload::StatefulSet, Failure::Power, Fix::ForceDelete);
    assert!(outage.outcome().recovery.is_some());
    let immediate = Outage {
        fix_delay: MIN_FIX_DELAY,
        ..outage
    };
    assert_eq!(immediate.outcome().recovery, None);
    assert!(trace_outage(&immediate).waits_for(Rule::NodeUnreachable));
    assert!(WAIT_RULES.contains(&Rule::NodeUnreachable));
}

#[test]
fn each_wait_is_explained_by_a_rule_of_the_lesson() {
    // A fix in the first two minutes races with the node becoming NotReady, so it is skipped.
    for outage in outages()
        .into_iter()
        .filter(|outage| outage.fix_delay >= Millis::minutes(2))
    {
        for (_, wait) in trace_outage(&outage).wait_reasons {
            let WaitReason::Blocked(rule) = wait else {
                continue;
            };
            assert!(WAIT_RULES.contains(&rule), "{rule:?}");
        }
    }
}
