//! Tests how changes combine. `why` and `what-if` test the effects on recorded clusters.

use tsunagu_convert::{Index, ObjectRef, VolumeRef};
use tsunagu_effects::{Change, Destination, Effects, Reversal};
use tsunagu_parser::observed::Kind;

/// A StatefulSet whose second replica does not exist, and has a Released PV.
const CLUSTER: &str = "
kind: List
items:
- kind: StatefulSet
  metadata: {name: db, namespace: shop, uid: '1'}
  spec:
    replicas: 1
    template: {spec: {}}
    persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 1Gi}}}}]
- kind: Pod
  metadata:
    name: db-0
    namespace: shop
    ownerReferences: [{kind: StatefulSet, name: db, controller: true}]
  spec:
    nodeName: node-a
    volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]
  status: {phase: Running}
- kind: PersistentVolumeClaim
  metadata: {name: data-db-0, namespace: shop}
  spec: {volumeName: pv-0}
  status: {phase: Bound}
- kind: PersistentVolume
  metadata: {name: pv-0}
  spec:
    capacity: {storage: 1Gi}
    persistentVolumeReclaimPolicy: Delete
    claimRef: {namespace: shop, name: data-db-0, uid: '2'}
  status: {phase: Bound}
- kind: PersistentVolume
  metadata: {name: pv-1}
  spec:
    capacity: {storage: 1Gi}
    persistentVolumeReclaimPolicy: Retain
    claimRef: {namespace: shop, name: data-db-1, uid: '3'}
  status: {phase: Released}
metadata: {}
";

fn object(kind: Kind, name: &str) -> ObjectRef {
    ObjectRef::new(kind, "shop", name)
}

fn volume(ordinal: u32) -> VolumeRef {
    VolumeRef {
        name: format!("pv-{ordinal}"),
        claim: object(Kind::Pvc, &format!("data-db-{ordinal}")),
    }
}

fn with_effects<T>(input: &str, changes: &[Change], read: impl Fn(Effects<'_>) -> T) -> T {
    let input = tsunagu_parser::read(input);
    read(Effects::of(&Index::new(&input), changes))
}

/// Returns the PVs that are deleted, and those that are stranded.
fn losses(input: &str, changes: &[Change]) -> [String; 2] {
    with_effects(input, changes, |it| {
        [it.deletes().join(" "), it.strands().join(" ")]
    })
}

#[test]
fn keeping_the_data_takes_both_retain_and_reserve_in_time() {
    let (retain, reserve) = (Change::Retain(volume(0)), Change::Reserve(volume(0)));
    let replace = [
        Change::Delete(volume(0).claim),
        Change::Stop(object(Kind::Pod, "db-0")),
    ];
    let around =
        |before: &[Change], after: &[Change]| losses(CLUSTER, &[before, &replace, after].concat());
    let both = [retain.clone(), reserve];
    assert_eq!(around(&[], &[]), ["pv/pv-0", "pv/pv-0"]);
    assert_eq!(around(&[retain], &[]), ["", "pv/pv-0"]);
    assert_eq!(around(&both, &[]), ["", ""]);
    assert_eq!(around(&[], &both)[0], "pv/pv-0");

    let larger_template = CLUSTER.replace("requests: {storage: 1Gi}", "requests: {storage: 2Gi}");
    assert_eq!(
        losses(&larger_template, &[both, replace].concat()),
        ["", "pv/pv-0"]
    );
}

#[test]
fn a_replica_that_does_not_exist_gets_its_released_pv_only_if_that_is_reserved() {
    let scale = Change::Scale(object(Kind::StatefulSet, "db"), 2);
    let destination = |changes: &[Change]| {
        with_effects(CLUSTER, changes, |it| {
            (it.bindings[0].after.clone(), it.strands())
        })
    };
    let reserved = [Change::Reserve(volume(1)), scale];
    assert_eq!(
        destination(&reserved),
        (Destination::Volume("pv-1".into()), vec![])
    );
    assert_eq!(
        destination(&reserved[1..]),
        (Destination::Empty, vec!["pv/pv-1".into()])
    );
}

#[test]
fn scaling_back_does_not_restore_what_scaling_down_has_deleted() {
    let set = object(Kind::StatefulSet, "db");
    let changes = [
        Change::RetainClaims(set.clone()),
        Change::Scale(set.clone(), 0),
        Change::ScaleBack(set),
    ];
    assert_eq!(losses(CLUSTER, &changes), ["", ""]);
    assert_eq!(losses(CLUSTER, &changes[1..]), ["pv/pv-0", "pv/pv-0"]);
    let unknown_policy = CLUSTER.replace("whenScaled: Delete", "");
    assert_eq!(losses(&unknown_policy, &changes[1..])[0], "pv/pv-0");
}

#[test]
fn an_autoscaler_can_create_a_replica_that_was_not_requested() {
    let autoscaler = "- kind: HorizontalPodAutoscaler
  metadata: {name: db, namespace: shop}
  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}, minReplicas: 2, maxReplicas: 3}
metadata: {}";
    let input = CLUSTER.replace("metadata: {}", autoscaler);
    let changes = [
        Change::PinAutoscaler(object(Kind::Autoscaler, "db")),
        Change::Scale(object(Kind::StatefulSet, "db"), 1),
    ];
    assert_eq!(losses(&input, &changes), ["", ""]);
    assert_eq!(losses(&input, &changes[1..]), ["", "pv/pv-1"]);
    let reversals = with_effects(&input, &changes[1..], |it| it.reversals);
    assert!(matches!(
        reversals[..],
        [Reversal::Autoscaler { enforced: 2, .. }]
    ));
}

#[test]
fn choosing_one_of_two_released_pvs_settles_where_the_data_is() {
    let second = "- kind: PersistentVolume
  metadata: {name: pv-2}
  spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: shop, name: data-db-1, uid: '4'}}
  status: {phase: Released}
metadata: {}";
    let input = CLUSTER.replace("metadata: {}", second);
    let changes = [
        Change::Reserve(volume(1)),
        Change::Scale(object(Kind::StatefulSet, "db"), 2),
    ];
    assert_eq!(losses(&input, &changes), ["", ""]);
    assert_eq!(losses(&input, &changes[1..]), ["", "pv/pv-1 pv/pv-2"]);
}
