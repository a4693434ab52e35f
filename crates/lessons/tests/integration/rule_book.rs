//! Checks that the `rule-book` lesson binds a PVC to static PVs in the same way as the full cluster
//! model.

use tsunagu_lessons::rule_book::static_provisioning::{Field, Fit, Outcome, RULES, Request, VOLUMES};
use tsunagu_model::Model;
use tsunagu_model::cluster::{ClaimId, Command, Modes, Rule};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;

/// Returns every possible request with the given size.
fn requests(size: &str) -> Vec<Request> {
    let mut all = vec![Request { size: size.into(), ..Request::default() }];
    for field in Field::ALL {
        let options = 0..field.options().len();
        all = options
            .flat_map(|at| {
                all.iter().cloned().map(move |mut request| {
                    request.chosen[field as usize] = at;
                    request
                })
            })
            .collect();
    }
    let sets = (0..16).map(|set| {
        AccessMode::ALL
            .into_iter()
            .enumerate()
            .filter(|(at, _)| set >> at & 1 == 1)
            .map(|(_, mode)| mode)
            .collect::<Vec<_>>()
    });
    let sets: Vec<Modes> = sets.map(|modes| Modes::of(&modes)).collect();
    all.into_iter()
        .flat_map(|request| sets.iter().map(move |&modes| Request { modes, ..request.clone() }))
        .collect()
}

#[test]
fn a_claim_gets_what_it_gets_in_a_cluster() {
    let mut seen = Vec::new();
    for (at, request) in ["10G", "10Gi", "13Gi", "60Gi", "0"].into_iter().flat_map(requests).enumerate() {
        let answer = request.answer();
        let mismatches = answer.fits.iter().filter_map(|fit| match fit {
            Fit::Mismatch(rule) => Some(*rule),
            _ => None,
        });
        let told = match answer.outcome {
            Outcome::Invalid(rule) | Outcome::Pending(rule) => Some(rule),
            _ => None,
        };
        for rule in mismatches.chain(told) {
            if !seen.contains(&rule) {
                seen.push(rule);
            }
        }
        // Run every seventh request; 7 is coprime to the option counts.
        if at % 7 != 0 {
            continue;
        }
        let mut world = request.cluster();
        let mut spec = request.claim(request.quantity().unwrap());
        // Only a PVC without a `storageClassName` gets the default StorageClass.
        if request.written(Field::Class).is_empty() {
            spec.class = None;
        }
        let created = world.apply(&Command::CreateClaim(spec));
        if let Outcome::Invalid(rule) = answer.outcome {
            assert_eq!(created.unwrap_err().rule, rule, "{request:?}");
            continue;
        }
        created.unwrap();
        // With Immediate binding, the PVC is bound before the pod exists.
        world.apply(&Command::Advance(Millis::minutes(1))).unwrap();
        world.apply(&Command::CreatePod(request.pod())).unwrap();
        world.apply(&Command::Advance(Millis::minutes(2))).unwrap();
        let claim = world.claim(ClaimId::nth(0)).unwrap();
        let volume = claim.volume.filter(|_| claim.bound).map(|id| id.index());
        let (pod, web) = world.pods().last().unwrap();
        assert_eq!(web.on().is_some(), answer.pod.is_ok(), "{request:?}: {answer:?}");
        match answer.outcome {
            Outcome::Bound(place) => assert_eq!(volume, Some(place), "{request:?}"),
            Outcome::Provisioned => assert_eq!(volume, Some(VOLUMES.len()), "{request:?}"),
            Outcome::Pending(_) => assert_eq!(volume, None, "{request:?}"),
            Outcome::Invalid(_) | Outcome::Unreadable(_) => unreachable!("the PVC was created"),
        }
        if let Err(rule) = answer.pod {
            let of_pod = matches!(rule, Rule::NoVolumeToBind | Rule::VolumeAffinity);
            let why = if of_pod { world.why(pod) } else { world.why_claim(ClaimId::nth(0)) };
            assert!(why.iter().any(|link| link.rule == rule), "{request:?}: {rule:?}, {why:?}");
        }
    }
    let missing: Vec<&Rule> = RULES.iter().filter(|rule| !seen.contains(rule)).collect();
    assert!(missing.is_empty() && seen.len() == RULES.len(), "not covered: {missing:?}; covered: {seen:?}");
}
