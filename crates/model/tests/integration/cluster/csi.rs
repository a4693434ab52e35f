//! Checks the cluster model against the CSI specification: access modes, state transitions and
//! error codes. `explorer.rs` checks that the transitions hold in every interleaving.

use tsunagu_model::cluster::csi::{Code, CsiAccessMode, Rpc, VolumeState};
use tsunagu_model::cluster::{AccessModes, Event, EventKind, ObjectRefs, Rule, VolumeId, World};
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::AccessMode;

/// A completed CSI call.
pub(super) struct RpcCall {
    /// The RPC that was called.
    pub(super) rpc: Rpc,
    /// The volume, or `None` if no volume was created.
    pub(super) volume: Option<VolumeId>,
    /// The node, for RPCs that refer to one.
    pub(super) node: Option<NodeId>,
    /// The resulting status code.
    pub(super) code: Code,
}

/// Returns the CSI calls behind an event, in order. Operations that Kubernetes itself blocks
/// make no call.
pub(super) fn csi_calls(world: &World, event: &Event) -> Vec<RpcCall> {
    let ObjectRefs {
        volume,
        node,
        pod,
        rule,
        ..
    } = event.refs;
    let code = match event.kind {
        EventKind::AttachFailed
        | EventKind::DetachFailed
        | EventKind::ProvisioningFailed
        | EventKind::VolumeResizeFailed
        | EventKind::VolumeNotDeleted => rule.and_then(Rule::code),
        _ => Some(Code::Ok),
    };

    let (Some(rpc), Some(code)) = (rpc(event.kind), code) else {
        return Vec::new();
    };
    if matches!(rpc, Rpc::NodePublishVolume | Rpc::NodeUnpublishVolume) {
        let volumes = pod
            .and_then(|pod| world.pod(pod)?.volumes.as_deref())
            .unwrap_or(&[]);
        return volumes
            .iter()
            .map(|&id| RpcCall {
                rpc,
                volume: Some(id),
                node,
                code,
            })
            .collect();
    }

    Vec::from([RpcCall {
        rpc,
        volume,
        node,
        code,
    }])
}

/// Returns the RPC whose completion an event reports.
fn rpc(kind: EventKind) -> Option<Rpc> {
    Some(match kind {
        EventKind::Provisioned | EventKind::ProvisioningFailed => Rpc::CreateVolume,
        EventKind::VolumeDeleted | EventKind::VolumeNotDeleted => Rpc::DeleteVolume,
        EventKind::Attached | EventKind::AttachFailed => Rpc::ControllerPublishVolume,
        EventKind::Detached | EventKind::DetachFailed => Rpc::ControllerUnpublishVolume,
        EventKind::VolumeResized | EventKind::VolumeResizeFailed => Rpc::ControllerExpandVolume,
        EventKind::FileSystemResized => Rpc::NodeExpandVolume,
        EventKind::Staged => Rpc::NodeStageVolume,
        EventKind::Unstaged => Rpc::NodeUnstageVolume,
        EventKind::Mounted => Rpc::NodePublishVolume,
        EventKind::Unmounted => Rpc::NodeUnpublishVolume,
        _ => return None,
    })
}

/// Returns the states before and after an RPC in the lifecycle diagram. Publishing to another
/// pod, or unpublishing from one of several, leaves the volume PUBLISHED. Drivers that do not
/// attach or stage skip those transitions.
///
/// Returns `None` for an RPC that does not move a volume between two [`VolumeState`]s.
pub(super) fn transition(rpc: Rpc) -> Option<(VolumeState, VolumeState)> {
    match rpc {
        Rpc::CreateVolume
        | Rpc::DeleteVolume
        | Rpc::ControllerExpandVolume
        | Rpc::NodeExpandVolume => None,
        Rpc::ControllerPublishVolume => Some((VolumeState::Created, VolumeState::NodeReady)),
        Rpc::ControllerUnpublishVolume => Some((VolumeState::NodeReady, VolumeState::Created)),
        Rpc::NodeStageVolume => Some((VolumeState::NodeReady, VolumeState::VolReady)),
        Rpc::NodeUnstageVolume => Some((VolumeState::VolReady, VolumeState::NodeReady)),
        Rpc::NodePublishVolume => Some((VolumeState::VolReady, VolumeState::Published)),
        Rpc::NodeUnpublishVolume => Some((VolumeState::Published, VolumeState::VolReady)),
    }
}

/// Returns the CSI mode that a driver receives without and with the SINGLE_NODE_MULTI_WRITER
/// capability. Sets that are not listed have no CSI equivalent.
fn expected_csi_modes(modes: &[AccessMode]) -> Option<[CsiAccessMode; 2]> {
    use AccessMode::{ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod};
    use CsiAccessMode as Csi;
    match modes {
        [ReadWriteOnce] => Some([Csi::SingleNodeWriter, Csi::SingleNodeMultiWriter]),
        [ReadWriteOncePod] => Some([Csi::SingleNodeWriter, Csi::SingleNodeSingleWriter]),
        [ReadOnlyMany] => Some([Csi::MultiNodeReaderOnly; 2]),
        [ReadWriteMany]
        | [ReadWriteOnce, ReadWriteMany]
        | [ReadOnlyMany, ReadWriteMany]
        | [ReadWriteOnce, ReadOnlyMany, ReadWriteMany] => Some([Csi::MultiNodeMultiWriter; 2]),
        _ => None,
    }
}

/// Returns every subset of the access modes, starting with the empty one.
fn access_mode_sets() -> impl Iterator<Item = Vec<AccessMode>> {
    (0..(1_u8 << AccessMode::ALL.len())).map(|bits| {
        AccessMode::ALL
            .into_iter()
            .filter(|&mode| (bits & (1 << (mode as u8))) != 0)
            .collect()
    })
}

#[test]
fn access_modes_map_to_at_most_one_csi_mode() {
    for modes in access_mode_sets() {
        let csi_mode = |multi_writer| AccessModes::from_slice(&modes).to_csi(multi_writer);
        match expected_csi_modes(&modes) {
            Some(expected) => assert_eq!([csi_mode(false), csi_mode(true)], expected.map(Ok)),
            None => assert_eq!(csi_mode(false), Err(Rule::AccessModesConflict), "{modes:?}"),
        }
    }
}

/// A set of access modes allows multiple nodes if and only if its CSI mode does.
#[test]
fn multi_node_access_modes_map_to_multi_node_csi_modes() {
    for modes in access_mode_sets().skip(1) {
        let modes = AccessModes::from_slice(&modes);
        if let Ok(mode) = modes.to_csi(true) {
            let is_multi_node = matches!(
                mode,
                CsiAccessMode::MultiNodeReaderOnly | CsiAccessMode::MultiNodeMultiWriter
            );
            assert_eq!(is_multi_node, modes.is_multi_attach_allowed(), "{modes:?}");
        }
    }
}

/// A rule cites the CSI specification if and only if it appears in the error table of an RPC. Its
/// source must then name that RPC and the gRPC status code.
#[test]
fn error_codes_match_rule_sources() {
    for &rule in Rule::ALL {
        let source = rule.source();
        let rpcs: Vec<&Rpc> = Rpc::ALL
            .iter()
            .filter(|rpc| rpc.errors().iter().any(|(other, _)| *other == rule))
            .collect();
        assert_eq!(!rpcs.is_empty(), source.document == "CSI", "{rule:?}");
        for rpc in rpcs {
            let code = rule.code().map_or("", Code::as_str);
            let applies_to_all_rpcs = source.location.starts_with("error scheme");
            assert!(
                source.location.contains(code),
                "{rule:?}: {code} is not in its source"
            );
            assert!(
                applies_to_all_rpcs || source.location.contains(rpc.as_str()),
                "{rule:?}: {rpc:?}"
            );
        }
    }
}

/// Every state transition has an inverse between the same states.
#[test]
fn every_transition_has_an_inverse() {
    let transitions: Vec<(VolumeState, VolumeState)> =
        Rpc::ALL.into_iter().filter_map(transition).collect();
    // Attach, stage and mount, and their inverses.
    assert_eq!(transitions.len(), 6);
    for (from, to) in &transitions {
        assert!(
            transitions.contains(&(*to, *from)),
            "no inverse transition from {to:?}"
        );
    }
}

#[test]
fn access_mode_values_match_the_csi_protocol() {
    let numbers = [
        CsiAccessMode::SingleNodeWriter as u8,
        CsiAccessMode::MultiNodeReaderOnly as u8,
        CsiAccessMode::MultiNodeMultiWriter as u8,
        CsiAccessMode::SingleNodeSingleWriter as u8,
        CsiAccessMode::SingleNodeMultiWriter as u8,
    ];
    assert_eq!(numbers, [1, 3, 5, 6, 7]);
}
