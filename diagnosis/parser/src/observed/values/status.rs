//! The STATUS column of `kubectl get`, which combines the phase with other fields.

use std::fmt;
use strum::{Display, EnumString};

/// The suffixes of the reasons that the kubelet reports for a container that is not running
/// (pkg/kubelet/images, pkg/kubelet/kuberuntime).
const FAILURE_SUFFIXES: &[&str] = &[
    "Error",
    "ErrImagePull",
    "ErrImageNeverPull",
    "BackOff",
    "InvalidImageName",
    "OOMKilled",
    "ContainerCannotRun",
    "DeadlineExceeded",
    "ContainerStatusUnknown",
    "StartError",
];

/// The status of a pod. Source: `printPod` in `pkg/printers/internalversion/printers.go`.
#[derive(Clone, Debug, PartialEq, Eq, Display, EnumString)]
pub enum PodStatus {
    /// The phase is Pending, and no container reports a reason.
    Pending,
    /// A scheduling gate keeps the pod from being scheduled.
    SchedulingGated,
    /// The kubelet is preparing volumes, the sandbox or images.
    ContainerCreating,
    /// Like `ContainerCreating`, for a pod with init containers.
    PodInitializing,
    /// The phase is Running. The containers need not be ready.
    Running,
    /// The pod has a `deletionTimestamp`.
    Terminating,
    /// A container has exited with code 0.
    Completed,
    /// The phase is Succeeded.
    Succeeded,
    /// The phase is Failed.
    Failed,
    /// A container has exited with a non-zero code.
    Error,
    /// A container keeps crashing.
    CrashLoopBackOff,
    /// An init container has exited with a non-zero code.
    #[strum(serialize = "Init:Error")]
    InitError,
    /// An init container keeps crashing.
    #[strum(serialize = "Init:CrashLoopBackOff")]
    InitCrashLoopBackOff,
    /// The kubelet has evicted the pod.
    Evicted,
    /// The pod was terminated by a graceful node shutdown.
    Shutdown,
    /// Another name for `Shutdown`.
    NodeShutdown,
    /// The pod's state cannot be obtained, usually because its node is unreachable.
    Unknown,
    /// The pod's node is unreachable.
    NodeLost,
    /// Any other reason, such as `Init:0/2` or `ImagePullBackOff`.
    #[strum(default)]
    Other(String),
}

impl PodStatus {
    /// Whether the status is usually that of a pod in the Succeeded or Failed phase.
    pub(crate) fn is_terminal(&self) -> bool {
        use PodStatus::{Completed, Error, Evicted, Failed, NodeShutdown, Shutdown, Succeeded};
        matches!(
            self,
            Completed | Succeeded | Evicted | Error | Failed | Shutdown | NodeShutdown
        )
    }

    /// Whether the pod is Pending or its containers are being created.
    pub fn is_starting(&self) -> bool {
        matches!(
            self,
            Self::Pending | Self::ContainerCreating | Self::PodInitializing
        )
    }

    /// Whether the status has the `Init:` prefix.
    pub(crate) fn is_initializing(&self) -> bool {
        matches!(self, Self::InitError | Self::InitCrashLoopBackOff)
            || self.other().starts_with("Init:")
    }

    /// Whether the status counts the finished init containers, as `Init:0/2` does.
    pub fn is_init_progress(&self) -> bool {
        self.is_initializing() && self.other().contains('/')
    }

    /// Whether a container or init container keeps crashing.
    pub fn is_crash_loop(&self) -> bool {
        matches!(self, Self::CrashLoopBackOff | Self::InitCrashLoopBackOff)
    }

    /// Whether a container cannot be started or has failed.
    pub fn is_container_failure(&self) -> bool {
        self.has_crashed()
            || FAILURE_SUFFIXES
                .iter()
                .any(|reason| self.other().ends_with(reason))
    }

    /// Whether the reason is an error or a back-off, which the kubelet keeps retrying.
    pub fn is_error_or_backoff(&self) -> bool {
        self.has_crashed() || self.other().ends_with("BackOff") || self.other().contains("Err")
    }

    /// Whether a container fails because of its image or its memory limit.
    pub fn is_image_or_memory_failure(&self) -> bool {
        self.is_image_failure() || self.other().ends_with("OOMKilled")
    }

    /// Whether the image of a container cannot be pulled.
    pub fn is_image_failure(&self) -> bool {
        self.other().contains("Image")
    }

    pub(crate) fn has_crashed(&self) -> bool {
        self.is_crash_loop() || matches!(self, Self::Error | Self::InitError)
    }

    /// The text of [`PodStatus::Other`]; empty for any other variant.
    fn other(&self) -> &str {
        if let Self::Other(reason) = self {
            reason
        } else {
            ""
        }
    }
}

/// The status of a PersistentVolumeClaim.
#[derive(Clone, Debug, PartialEq, Eq, Display, EnumString)]
pub enum ClaimStatus {
    /// Not bound yet.
    Pending,
    /// Bound to a PV.
    Bound,
    /// Its PV no longer exists.
    Lost,
    /// It has a `deletionTimestamp`, whatever its phase.
    Terminating,
    /// Unrecognized text.
    #[strum(default)]
    Other(String),
}

/// The status of a PersistentVolume.
#[derive(Clone, Debug, PartialEq, Eq, Display, EnumString)]
pub enum VolumeStatus {
    /// Not bound to a PVC.
    Available,
    /// Bound to a PVC.
    Bound,
    /// Its PVC was deleted, and it has not been reclaimed.
    Released,
    /// Reclaiming it has failed.
    Failed,
    /// It has a `deletionTimestamp`, whatever its phase.
    Terminating,
    /// The transient Pending phase, or unrecognized text.
    #[strum(default)]
    Other(String),
}

impl VolumeStatus {
    /// Returns whether it shows that no PVC is bound to the PV.
    pub fn is_unbound(&self) -> bool {
        matches!(self, Self::Available | Self::Released | Self::Failed)
    }
}

/// The Ready condition of a node.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
pub enum Readiness {
    /// The condition is True.
    Ready,
    /// The condition is False or Unknown.
    NotReady,
    /// The node has no Ready condition.
    Unknown,
    /// Unrecognized text.
    #[strum(default)]
    Other(String),
}

/// The status of a node, such as `Ready,SchedulingDisabled`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeStatus {
    /// The Ready condition.
    pub readiness: Readiness,
    /// `spec.unschedulable`
    pub cordoned: bool,
}

impl NodeStatus {
    /// Ready and schedulable.
    pub const READY: Self = Self {
        readiness: Readiness::Ready,
        cordoned: false,
    };
    /// NotReady, and not cordoned.
    pub const NOT_READY: Self = Self {
        readiness: Readiness::NotReady,
        cordoned: false,
    };
    /// Ready, but cordoned.
    pub const CORDONED: Self = Self {
        readiness: Readiness::Ready,
        cordoned: true,
    };

    pub(crate) const fn new(ready: bool, cordoned: bool) -> Self {
        Self {
            readiness: if ready {
                Readiness::Ready
            } else {
                Readiness::NotReady
            },
            cordoned,
        }
    }
}

impl From<&str> for NodeStatus {
    fn from(text: &str) -> Self {
        // In a damaged table, the next column can run into this one.
        let readiness = match text.split(',').next().unwrap_or_default() {
            word if word.starts_with("Ready") => Readiness::Ready,
            word if word.starts_with("NotReady") => Readiness::NotReady,
            word if word.starts_with("Unknown") => Readiness::Unknown,
            word => Readiness::Other(word.into()),
        };
        Self {
            readiness,
            cordoned: text.contains("SchedulingDisabled"),
        }
    }
}

impl fmt::Display for NodeStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.readiness)?;
        if self.cordoned {
            f.write_str(",SchedulingDisabled")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::{NodeStatus, PodStatus, Readiness};

    #[test]
    fn pod_statuses_round_trip() {
        for text in [
            "Running",
            "Init:Error",
            "Init:0/2",
            "ImagePullBackOff",
            "Runn",
        ] {
            assert_eq!(PodStatus::from(text).to_string(), text);
        }
        assert!(PodStatus::from("Init:0/2").is_init_progress());
        assert!(PodStatus::from("Init:ImagePullBackOff").is_container_failure());
    }

    #[test]
    fn scheduling_disabled_is_parsed_as_cordoned() {
        assert_eq!(
            NodeStatus::from("Ready,SchedulingDisabled"),
            NodeStatus::CORDONED
        );
    }

    #[test]
    fn a_truncated_node_status_is_unrecognized() {
        assert_eq!(
            NodeStatus::from("Rea").readiness,
            Readiness::Other("Rea".into())
        );
    }
}
