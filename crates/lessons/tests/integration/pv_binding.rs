//! Checks that the `pv-binding` figure binds a PVC to static PVs in the same way as the full cluster
//! model.

use std::collections::BTreeSet;
use tsunagu_lessons::pv_binding::static_provisioning::{
    Field, Outcome, RULES, Request, VolumeMatch,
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
        let mut expanded = Vec::new();
        for index in 0..field.options().len() {
            for mut request in all.iter().cloned() {
                request.selected_options[field as usize] = index;
                expanded.push(request);
            }
        }
        all = expanded;
    }
    all.iter()
        .flat_map(|request| {
            access_mode_sets().map(|modes| Request {
                modes,
                ..request.clone()
            })
        })
        .collect()
}

/// Returns every subset of the access modes.
fn access_mode_sets() -> impl Iterator<Item = AccessModes> {
    (0..1_u32 << AccessMode::ALL.len()).map(|bits| {
        let modes: Vec<AccessMode> = AccessMode::ALL
            .into_iter()
            .filter(|&mode| bits & (1 << mode as u32) != 0)
            .collect();
        AccessModes::from_slice(&modes)
    })
}

#[test]
fn figure_binding_matches_the_cluster_model() {
    let mut covered = BTreeSet::new();
    let sizes = ["10G", "10Gi", "13Gi", "60Gi", "0"];
    for (index, request) in sizes.into_iter().flat_map(requests).enumerate() {
        let evaluation = request.evaluate();
        for volume_match in evaluation.matches {
            if let VolumeMatch::Mismatch(rule) = volume_match {
                covered.insert(rule);
            }
        }
        if let Outcome::Invalid(rule) | Outcome::Pending(rule) = evaluation.outcome {
            covered.insert(rule);
        }

        // Simulate only every seventh request, to save time. Because 7 is coprime to the number of
        // options of each field, every option is still covered.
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
        let (pod_id, pod) = world.pods().last().unwrap();
        assert_eq!(
            pod.node_id().is_some(),
            evaluation.pod.is_ok(),
            "{request:?}: {evaluation:?}"
        );
        match evaluation.outcome {
            Outcome::Bound(position) => assert_eq!(volume, Some(position), "{request:?}"),
            // A provisioned PV comes after the static PVs.
            Outcome::Provisioned => assert_eq!(volume, Some(request.shelf.len()), "{request:?}"),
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
                world.pod_blockers(pod_id)
            } else {
                world.claim_blockers(ClaimId::from_index(0))
            };
            assert!(
                blockers.iter().any(|blocker| blocker.rule == rule),
                "{request:?}: {rule:?}, {blockers:?}"
            );
        }
    }
    assert_eq!(covered, BTreeSet::from(RULES), "every rule is triggered");
}
