//! Checks that the diagram in the `node-death` lesson agrees with the model's outcome table.

use tsunagu_lessons::node_death::LATEST;
use tsunagu_lessons::node_death::history::{END, WAITS, Wait, scenes};
use tsunagu_model::cluster::Rule;
use tsunagu_model::cluster::small::{Failure, Outage, Remedy, Workload};
use tsunagu_model::time::Millis;

/// Returns every configuration that a reader can select.
fn all() -> impl Iterator<Item = Outage> {
    let workloads = Workload::ALL.into_iter();
    let failures = workloads.flat_map(|workload| Failure::ALL.map(|failure| (workload, failure)));
    let remedies = failures
        .flat_map(|(workload, failure)| Remedy::ALL.map(|remedy| Outage::new(workload, failure, remedy)));
    let volumes = remedies.flat_map(|outage| [false, true].map(|shared| Outage { shared, ..outage }));
    volumes.flat_map(|outage| {
        (0..=LATEST).map(move |minute| Outage { acts: Millis::minutes(minute.into()), ..outage })
    })
}

#[test]
fn a_pod_is_back_in_the_picture_when_the_table_says_so() {
    let mut seen = [0, 0];
    for outage in all() {
        let scenes = scenes(&outage);
        let over = scenes.waits.iter().rfind(|(_, wait)| *wait == Wait::Over);
        let stays = scenes.waits.last().is_some_and(|(_, wait)| *wait == Wait::Over);
        let outcome = outage.outcome();
        match outcome.back {
            // The outcome depends on a race, which the diagram does not show.
            Some(_) if !outcome.sure => {
                assert_eq!(outage.remedy, Remedy::Repair, "{outage:?}: {:?}", scenes.waits);
            }
            Some((from, to)) => {
                // The diagram omits anything shorter than a second.
                let at = over.map(|over| over.0).expect("a pod recovers");
                assert!(
                    from <= at + Millis::secs(1) && at <= to,
                    "{outage:?}: {at:?} not in {from:?} to {to:?}"
                );
                assert!(stays, "{outage:?}");
                seen[0] += 1;
            }
            None => {
                assert!(!stays, "{outage:?}: {:?}", scenes.waits);
                seen[1] += 1;
            }
        }
    }
    assert!(seen.iter().all(|&seen| seen > 100), "{seen:?}");
}

#[test]
fn two_pods_run_in_the_picture_where_two_write() {
    // At the instant of the failure, the outcome depends on whether the node receives the action.
    for outage in all().filter(|outage| outage.acts > Millis::ZERO) {
        let [one, other] = scenes(&outage).runs;
        let runs = |course: &[(Millis, bool)], moment| {
            course.iter().rfind(|(from, _)| *from <= moment).is_some_and(|(_, runs)| *runs)
        };
        let both = other.iter().any(|&(from, _)| runs(&one, from) && runs(&other, from));
        assert_eq!(both, outage.outcome().writers > 1, "{outage:?}");
    }
}

#[test]
fn states_go_forward_from_the_failure_and_end_before_the_picture_does() {
    for outage in all() {
        let scenes = scenes(&outage);
        let mut courses = vec![
            scenes.waits.iter().map(|one| one.0).collect::<Vec<_>>(),
            scenes.disk.iter().map(|one| one.0).collect(),
        ];
        courses.extend(scenes.runs.iter().map(|course| course.iter().map(|one| one.0).collect()));
        for moments in courses {
            assert_eq!(moments.first(), Some(&Millis::ZERO), "{outage:?}");
            assert!(moments.is_sorted_by(|a, b| a < b) && moments.iter().all(|&at| at < END), "{outage:?}");
        }
    }
}

/// The six-minute timer has not started: everything waits for confirmation that the pod has
/// terminated.
#[test]
fn who_only_waits_waits_for_an_end_that_nobody_confirms() {
    for workload in [Workload::Deployment, Workload::StatefulSet] {
        for failure in Failure::ALL {
            let last = scenes(&Outage::new(workload, failure, Remedy::Wait)).waits.pop();
            assert_eq!(last.map(|last| last.1), Some(Wait::For(Rule::UnconfirmedEnd)));
        }
    }
}

/// While the node still counts as healthy, the new pod is scheduled onto the same node.
#[test]
fn who_force_deletes_at_once_waits_for_ever_too() {
    let outage = Outage::new(Workload::StatefulSet, Failure::Power, Remedy::ForceDelete);
    assert!(outage.outcome().back.is_some());
    assert_eq!(Outage { acts: Millis::ZERO, ..outage }.outcome().back, None);
}

#[test]
fn each_wait_is_explained_by_a_rule_of_the_lesson() {
    for outage in all().filter(|outage| outage.acts >= Millis::minutes(2)) {
        for (_, wait) in scenes(&outage).waits {
            let Wait::For(rule) = wait else { continue };
            assert!(WAITS.contains(&rule) || rule == Rule::NodeGone, "{rule:?}");
        }
    }
}
