//! Checks that the `rule-book` lesson binds a PVC to static PVs in the same way as the full cluster
//! model.

use tsunagu_lessons::rule_book::static_provisioning::{
    Field, Outcome, RULES, Request, VOLUMES, VolumeMatch,
};
use tsunagu_model::Model;
use tsunagu_model::cluster::{AccessModes, ClaimId, Command, Rule};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;

/// Returns every possible request with the given size.
fn requests(size: &str) -> Vec<Request> {
    let mut all = vec![Request {
        size: size.into(),
        ..Request::default()
    }];
    for field in Field::ALL {
        let options = 0..field.options().len();
        all = options
            .flat_map(|index| {
                all.iter().cloned().map(move |mut request| {
                    request.selected_options[field as usize] = index;
                    request
                })
            })
            .collect();
    }
    let sets = (0..16).map(|set| {
        AccessMode::ALL
            .into_iter()
            .enumerate()
            .filter(|(index, _)| set >> index & 1 == 1)
            .map(|(_, mode)| mode)
            .collect::<Vec<_>>()
    });
    let sets: Vec<AccessModes> = sets.map(|modes| AccessModes::from_slice(&modes)).collect();
    all.into_iter()
        .flat_map(|request| {
            sets.iter().map(move |&modes| Request {
                modes,
                ..request.clone()
            })
        })
        .collect()
}

#[test]
fn lesson_binding_matches_the_cluster_model() {
    let mut covered = Vec::new();
    for (index, request) in ["10G", "10Gi", "13Gi", "60Gi", "0"]
        .into_iter()
        .flat_map(requests)
        .enumerate()
    {
        let evaluation = request.evaluate();
        let mismatches = evaluation
            .matches
            .iter()
            .filter_map(|volume_match| match volume_match {
                VolumeMatch::Mismatch(rule) => Some(*rule),
                _ => None,
            });
        let outcome_rule = match evaluation.outcome {
            Outcome::Invalid(rule) | Outcome::Pending(rule) => Some(rule),
            _ => None,
        };
        for rule in mismatches.chain(outcome_rule) {
            if !covered.contains(&rule) {
                covered.push(rule);
            }
        }
        // Run every seventh request; 7 is coprime to the option counts.
        if index % 7 != 0 {
            continue;
        }
        let mut world = request.cluster();
        let mut spec = request.claim(request.quantity().unwrap());
        // Only a PVC without a `storageClassName` gets the default StorageClass.
        if request.value_of(Field::Class).is_empty() {
            spec.class = None;
        }
        let created = world.apply(&Command::CreateClaim(spec));
        if let Outcome::Invalid(rule) = evaluation.outcome {
            assert_eq!(created.unwrap_err().rule, rule, "{request:?}");
            continue;
        }
        created.unwrap();
        // With Immediate binding, the PVC is bound before the pod exists.
        world.apply(&Command::Advance(Millis::minutes(1))).unwrap();
        world.apply(&Command::CreatePod(request.pod())).unwrap();
        world.apply(&Command::Advance(Millis::minutes(2))).unwrap();
        let claim = world.claim(ClaimId::from_index(0)).unwrap();
        let volume = claim.volume.filter(|_| claim.bound).map(|id| id.index());
        let (pod, web) = world.pods().last().unwrap();
        assert_eq!(
            web.node_id().is_some(),
            evaluation.pod.is_ok(),
            "{request:?}: {evaluation:?}"
        );
        match evaluation.outcome {
            Outcome::Bound(position) => assert_eq!(volume, Some(position), "{request:?}"),
            Outcome::Provisioned => assert_eq!(volume, Some(VOLUMES.len()), "{request:?}"),
            Outcome::Pending(_) => assert_eq!(volume, None, "{request:?}"),
            Outcome::Invalid(_) | Outcome::InvalidQuantity(_) => {
                unreachable!("the PVC was created")
            }
        }
        if let Err(rule) = evaluation.pod {
            let blocks_pod = matches!(
                rule,
                Rule::NoVolumeToBind | Rule::VolumeNodeAffinityConflict
            );
            let blockers = if blocks_pod {
                world.pod_blockers(pod)
            } else {
                world.claim_blockers(ClaimId::from_index(0))
            };
            assert!(
                blockers.iter().any(|blocker| blocker.rule == rule),
                "{request:?}: {rule:?}, {blockers:?}"
            );
        }
    }
    let missing: Vec<&Rule> = RULES
        .iter()
        .filter(|rule| !covered.contains(rule))
        .collect();
    assert!(
        missing.is_empty() && covered.len() == RULES.len(),
        "not covered: {missing:?}; covered: {covered:?}"
    );
}
