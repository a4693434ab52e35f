//! Edge cases of individual commands, on the example cluster.

use tsunagu_model::Model;
use tsunagu_model::cluster::examples::{self, Workload};
use tsunagu_model::cluster::{
    AccessModes, ClaimRef, Command, Event, EventKind, PodId, Rule, TaintEffect, VolumeId,
    VolumeSpec, WorkloadId, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_model::volume::AccessMode;

const POD: PodId = PodId::from_index(0);
const VOLUME: VolumeId = VolumeId::from_index(0);
const WORKLOAD: WorkloadId = WorkloadId::from_index(0);
const WAIT: Command = Command::Advance(Millis::minutes(10));

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

fn apply_all(world: &mut World, commands: &[Command]) -> Vec<Event> {
    commands
        .iter()
        .flat_map(|command| world.apply(command).unwrap())
        .collect()
}

/// Returns the spec of an unreserved PV that does not exist yet.
fn new_volume(world: &World) -> VolumeSpec {
    VolumeSpec {
        name: name("static"),
        handle: "static".into(),
        claim_ref: None,
        ..world.volume(VOLUME).unwrap().spec.clone()
    }
}

#[test]
fn unmounting_a_detached_volume_loses_its_cached_writes() {
    let mut world = examples::world(Workload::Pod, TimingCase::Typical);
    let node = world.pod(POD).unwrap().node_id().unwrap();
    let taint = Command::TaintOutOfService(node, TaintEffect::NoExecute);
    apply_all(&mut world, &[Command::Disconnect(node), WAIT, taint, WAIT]);
    assert!(world.attachments().is_empty());

    let write = Command::Write {
        pod: POD,
        claim: name("data"),
        record: name("late"),
        sync: false,
    };
    let events = apply_all(&mut world, &[write, Command::Connect(node), WAIT]);
    assert!(world.contents(VOLUME).is_empty());
    assert!(
        events
            .iter()
            .any(|event| event.kind == EventKind::WritesLost)
    );
}

#[test]
fn pod_below_the_partition_is_recreated_at_the_old_revision() {
    let mut world = examples::world(Workload::StatefulSet, TimingCase::Typical);
    let mut spec = world.workload(WORKLOAD).unwrap().spec.clone();
    spec.replicas = 2;
    spec.stateful_set_policy.partition = 1;
    let set_partition = Command::ReplaceWorkload {
        workload: WORKLOAD,
        spec: Box::new(spec),
        revision: 0,
    };
    apply_all(&mut world, &[set_partition, WAIT]);
    apply_all(&mut world, &[Command::Rollout(WORKLOAD), WAIT]);
    apply_all(&mut world, &[Command::DeletePod(POD), WAIT]);

    let pods = &world.workload(WORKLOAD).unwrap().pods;
    let revisions: Vec<u32> = pods
        .iter()
        .map(|&pod| world.pod(pod).unwrap().owner.unwrap().revision)
        .collect();
    assert!(!pods.contains(&POD));
    assert_eq!(revisions, [0, 1]);
}

#[test]
fn pod_below_the_partition_keeps_the_revision_that_was_rolled_out() {
    let mut world = examples::world(Workload::StatefulSet, TimingCase::Typical);
    apply_all(&mut world, &[Command::Rollout(WORKLOAD), WAIT]);
    let workload = world.workload(WORKLOAD).unwrap();
    let (pod, mut spec) = (workload.pods[0], Box::new(workload.spec.clone()));
    spec.stateful_set_policy.partition = 1;
    let set_partition = Command::ReplaceWorkload {
        workload: WORKLOAD,
        spec,
        revision: 1,
    };
    apply_all(&mut world, &[set_partition, Command::DeletePod(pod), WAIT]);

    let pod = world.workload(WORKLOAD).unwrap().pods[0];
    assert_eq!(world.pod(pod).unwrap().owner.unwrap().revision, 1);
}

#[test]
fn a_pv_without_finalizers_goes_while_it_is_attached() {
    let mut world = examples::world(Workload::Pod, TimingCase::Typical);
    let events = apply_all(&mut world, &[Command::ForceDeleteVolume(VOLUME), WAIT]);
    assert!(events.iter().any(|it| it.kind == EventKind::ClaimLost));
    assert!(events.iter().all(|it| it.kind != EventKind::VolumeDeleted));
    assert!(world.pod(POD).unwrap().ready && !world.attachments().is_empty());
    assert_eq!(world.violated_invariant(), None);
}

#[test]
fn the_replicas_and_the_partition_count_from_the_start_ordinal() {
    let mut world = examples::world(Workload::StatefulSet, TimingCase::Typical);
    let ordinals_and_revisions = |world: &World| -> Vec<(u32, u32)> {
        let pods = world.workload(WORKLOAD).unwrap().pods.iter();
        pods.map(|&pod| world.pod(pod).unwrap().owner.unwrap())
            .map(|owner| (owner.ordinal, owner.revision))
            .collect()
    };
    let mut spec = world.workload(WORKLOAD).unwrap().spec.clone();
    spec.replicas = 2;
    spec.stateful_set_policy.start_ordinal = 5;
    spec.stateful_set_policy.partition = 1;
    let set_start = Command::ReplaceWorkload {
        workload: WORKLOAD,
        spec: Box::new(spec),
        revision: 0,
    };
    apply_all(&mut world, &[set_start, WAIT]);
    assert_eq!(ordinals_and_revisions(&world), [(5, 0), (6, 0)]);

    apply_all(&mut world, &[Command::Rollout(WORKLOAD), WAIT]);
    let first = world.workload(WORKLOAD).unwrap().pods[0];
    apply_all(&mut world, &[Command::DeletePod(first), WAIT]);
    assert_eq!(ordinals_and_revisions(&world), [(5, 0), (6, 1)]);
}

#[test]
fn pv_cannot_combine_read_write_once_pod_with_another_mode() {
    let mut world = examples::world(Workload::Pod, TimingCase::Typical);
    let modes = [AccessMode::ReadWriteOncePod, AccessMode::ReadWriteOnce];
    let spec = VolumeSpec {
        access_modes: AccessModes::from_slice(&modes),
        ..new_volume(&world)
    };
    let rejection = world.apply(&Command::CreateVolume(spec)).unwrap_err();
    assert_eq!(rejection.rule, Rule::InvalidAccessModes);
}

#[test]
fn setting_the_first_claim_ref_reserves_a_pv() {
    let mut world = examples::world(Workload::Pod, TimingCase::Typical);
    let create = Command::CreateVolume(new_volume(&world));
    apply_all(&mut world, &[create]);
    let volume = world.volume_named(&name("static")).unwrap();
    let claim = ClaimRef {
        namespace: name("default"),
        name: name("later"),
    };
    let events = apply_all(&mut world, &[Command::SetClaimRef(volume, claim)]);
    assert_eq!(events[0].kind, EventKind::VolumeReserved);
}
