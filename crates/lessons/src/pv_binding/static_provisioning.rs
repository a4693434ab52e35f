//! Static provisioning: which existing PV a PVC binds to, and why the others are not selected.
//!
//! This uses the matching code of the cluster model without running a cluster.

use super::Scene;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray, VariantNames};
use tsunagu_model::Source;
use tsunagu_model::cluster::{
    AccessModes, ClaimId, ClaimMatcher, ClaimRef, ClaimSpec, CsiDriver, HOSTNAME, InitialState,
    Label, NodeSpec, ParseQuantityError, PodSpec, Quantity, Requirement, Rule, StorageClass,
    Volume, VolumeId, VolumeSpec, World, terms_for_any_label,
};
use tsunagu_model::names::Name;
use tsunagu_model::variants;
use tsunagu_model::volume::{AccessMode, ReclaimPolicy, VolumeBindingMode};

/// The manifest of a statically provisioned PV.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StaticVolume {
    /// The PV's name.
    pub name: &'static str,
    /// `capacity.storage`
    pub size: &'static str,
    /// `storageClassName`
    pub class: Option<&'static str>,
    /// `accessModes`
    pub modes: &'static [AccessMode],
    /// The node in the PV's node affinity, or `None` if it is accessible from every node.
    pub node: Option<&'static str>,
    /// The value of the `disk` label.
    pub disk: Option<&'static str>,
    /// The PVC in the `claimRef`.
    pub claim: Option<&'static str>,
}

const DEFAULT_VOLUME: StaticVolume = StaticVolume {
    name: "",
    size: "",
    class: Some("manual"),
    modes: &[AccessMode::ReadWriteOnce],
    node: None,
    disk: None,
    claim: None,
};

/// The PVs of the lesson. Links refer to them by index.
pub const VOLUMES: [StaticVolume; 6] = [
    StaticVolume {
        name: "pv-1",
        size: "10G",
        node: Some("node-a"),
        ..DEFAULT_VOLUME
    },
    StaticVolume {
        name: "pv-2",
        size: "12Gi",
        class: None,
        ..DEFAULT_VOLUME
    },
    StaticVolume {
        name: "pv-3",
        size: "15Gi",
        modes: &[AccessMode::ReadWriteOnce, AccessMode::ReadWriteMany],
        ..DEFAULT_VOLUME
    },
    StaticVolume {
        name: "pv-4",
        size: "20Gi",
        disk: Some("ssd"),
        ..DEFAULT_VOLUME
    },
    StaticVolume {
        name: "pv-5",
        size: "30Gi",
        claim: Some("db"),
        ..DEFAULT_VOLUME
    },
    // The puzzle has this in place of the other pv-3, so that access modes play no part in it.
    StaticVolume {
        name: "pv-3",
        size: "40Gi",
        ..DEFAULT_VOLUME
    },
];

/// A field that the reader can set, other than the size and access modes.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
pub enum Field {
    /// `metadata.name`
    #[strum(serialize = "name")]
    Name,
    /// `storageClassName`
    #[strum(serialize = "storageClassName")]
    Class,
    /// `volumeMode`
    #[strum(serialize = "volumeMode")]
    VolumeMode,
    /// `selector`
    #[strum(serialize = "selector")]
    Selector,
    /// The `volumeBindingMode` of both StorageClasses.
    #[strum(serialize = "volumeBindingMode")]
    Binding,
    /// The node that the pod's `nodeSelector` requires. Setting `nodeName` instead would bypass the
    /// scheduler, and a `WaitForFirstConsumer` PVC would stay Pending.
    #[strum(serialize = "nodeSelector")]
    Node,
}

impl Field {
    /// All fields.
    pub const ALL: [Field; 6] = variants();

    /// Returns the name of the field in a manifest.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the values to choose from. An empty value omits the field.
    #[must_use]
    pub const fn options(self) -> &'static [&'static str] {
        match self {
            Field::Name => &["data", "db"],
            Field::Class => <ClassOption as VariantNames>::VARIANTS,
            Field::VolumeMode => <VolumeModeOption as VariantNames>::VARIANTS,
            Field::Selector => <SelectorOption as VariantNames>::VARIANTS,
            Field::Binding => <BindingOption as VariantNames>::VARIANTS,
            Field::Node => &["node-a", "node-b"],
        }
    }
}

/// The options of [`Field::Class`].
#[derive(Clone, Copy, VariantArray, VariantNames)]
enum ClassOption {
    /// A StorageClass without a provisioner.
    #[strum(serialize = "manual")]
    Manual,
    /// The default StorageClass, which has a provisioner.
    #[strum(serialize = "standard")]
    Standard,
    /// An empty name, which explicitly requests no StorageClass.
    #[strum(serialize = "\"\"")]
    NoClass,
    #[strum(serialize = "")]
    Omitted,
}

/// The options of [`Field::VolumeMode`].
#[derive(Clone, Copy, VariantArray, VariantNames)]
enum VolumeModeOption {
    Filesystem,
    Block,
}

/// The options of [`Field::Selector`].
#[derive(Clone, Copy, VariantArray, VariantNames)]
enum SelectorOption {
    #[strum(serialize = "")]
    Omitted,
    #[strum(serialize = "disk: ssd")]
    Ssd,
}

/// The options of [`Field::Binding`].
#[derive(Clone, Copy, VariantArray, VariantNames)]
enum BindingOption {
    Immediate,
    WaitForFirstConsumer,
}

/// The reader's input: a PVC, its StorageClass and the pod that uses it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The figure.
    pub scene: Scene,
    /// The indexes in [`VOLUMES`] of the PVs that exist.
    pub shelf: &'static [usize],
    /// `resources.requests.storage`, exactly as typed.
    pub size: String,
    /// `accessModes`
    pub modes: AccessModes,
    /// The index of the selected option for each [`Field`].
    pub selected_options: [usize; Field::ALL.len()],
}

impl Default for Request {
    fn default() -> Request {
        Request {
            scene: Scene::Full,
            shelf: Scene::Full.volumes(),
            size: "10Gi".into(),
            modes: AccessMode::ReadWriteOnce.into(),
            selected_options: [0; Field::ALL.len()],
        }
    }
}

/// The result of evaluating a [`Request`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MatchResult {
    /// What happens to the PVC.
    pub outcome: Outcome,
    /// The result for each PV in [`VOLUMES`].
    pub matches: [VolumeMatch; VOLUMES.len()],
    /// Whether the pod can start on its node, or the rule that prevents it.
    pub pod: Result<(), Rule>,
}

impl MatchResult {
    /// Returns the index in [`VOLUMES`] of the PV that the PVC binds to, if it is one of those.
    #[must_use]
    pub const fn bound_volume(&self) -> Option<usize> {
        match self.outcome {
            Outcome::Bound(index) => Some(index),
            _ => None,
        }
    }
}

/// What happens to a PVC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The API server cannot parse the size.
    InvalidQuantity(ParseQuantityError),
    /// The PVC fails validation in the API server.
    Invalid(Rule),
    /// The PVC binds to the PV with this index in [`VOLUMES`].
    Bound(usize),
    /// No PV matches, so the provisioner of the `standard` StorageClass creates one.
    Provisioned,
    /// No PV matches, and this rule prevents provisioning.
    Pending(Rule),
}

/// The result of matching one PV against the PVC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VolumeMatch {
    /// The PV was not checked, because the PVC is invalid or the PV is not on the shelf.
    NotChecked,
    /// The PVC binds to this PV.
    Chosen,
    /// The PV does not match.
    Mismatch(Rule),
    /// The PV matches, but another one is preferred.
    Outranked(Preference),
}

/// The criterion by which one matching PV is preferred over another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
pub enum Preference {
    /// A PV that is reserved for the PVC comes first.
    #[strum(serialize = "reserved-first")]
    Reserved,
    /// A PV with fewer access modes comes first, unless the scheduler does the matching.
    #[strum(serialize = "fewer-modes-first")]
    FewerModes,
    /// A smaller PV comes first.
    #[strum(serialize = "smaller-first")]
    Smaller,
}

impl Preference {
    /// All preferences.
    pub const ALL: [Preference; 3] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the upstream source of the preference.
    #[must_use]
    pub const fn source(self) -> Source {
        let location = match self {
            Preference::FewerModes => {
                "pkg/controller/volume/persistentvolume/index.go, findBestMatchForClaim"
            }
            _ => "component-helpers storage/volume/pv_helpers.go, FindMatchingVolume",
        };
        Source {
            document: "kubernetes",
            location,
        }
    }
}

/// The rules that can apply in this lesson: first those about the PVC, then those about a PV.
pub const RULES: [Rule; 15] = [
    Rule::InvalidAccessModes,
    Rule::InvalidSize,
    Rule::NoVolumeToBind,
    Rule::NoStorageClass,
    Rule::NoProvisioner,
    Rule::SelectorUnsupported,
    Rule::MultiNodeUnsupported,
    Rule::ReadOnlyWithoutSource,
    Rule::VolumeAlreadyBound,
    Rule::VolumeTooSmall,
    Rule::StorageClassMismatch,
    Rule::VolumeModeMismatch,
    Rule::AccessModesMismatch,
    Rule::LabelsMismatch,
    Rule::VolumeNodeAffinityConflict,
];

const CLAIM: ClaimId = ClaimId::from_index(0);
/// The `provisioner` of a StorageClass whose PVs are created by an administrator.
const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

impl Request {
    /// Returns the selected value of a field.
    #[must_use]
    pub fn value_of(&self, field: Field) -> &'static str {
        field.options()[self.selected_options[field as usize]]
    }

    /// Returns the selected option of a field. `T` must be the type of that field's options.
    fn option<T: Copy + VariantArray>(&self, field: Field) -> T {
        T::VARIANTS[self.selected_options[field as usize]]
    }

    fn binding_mode(&self) -> VolumeBindingMode {
        match self.option(Field::Binding) {
            BindingOption::Immediate => VolumeBindingMode::Immediate,
            BindingOption::WaitForFirstConsumer => VolumeBindingMode::WaitForFirstConsumer,
        }
    }

    /// Returns `true` if the PVC omits `storageClassName`, and so gets the default StorageClass.
    #[must_use]
    pub fn omits_class(&self) -> bool {
        matches!(self.option(Field::Class), ClassOption::Omitted)
    }

    /// Returns what happens to the PVC and the pod, and the result for each PV.
    #[must_use]
    pub fn evaluate(&self) -> MatchResult {
        let rejected = |outcome, rule| MatchResult {
            outcome,
            matches: [VolumeMatch::NotChecked; VOLUMES.len()],
            pod: Err(rule),
        };
        let spec = match self.quantity() {
            Ok(size) => self.claim(size),
            Err(error) => return rejected(Outcome::InvalidQuantity(error), Rule::InvalidSize),
        };
        if let Err(rule) = spec.validate() {
            return rejected(Outcome::Invalid(rule), rule);
        }

        let matcher = ClaimMatcher {
            id: CLAIM,
            spec: &spec,
        };
        let volumes: Vec<Volume> = VOLUMES
            .iter()
            .map(|volume| Volume::new(volume.spec()))
            .collect();
        let existing = self.shelf;
        let all_volumes = || {
            existing
                .iter()
                .map(|&index| (VolumeId::from_index(index as u32), &volumes[index]))
        };
        let node_labels = [Label::new(HOSTNAME, self.value_of(Field::Node))];
        let is_delayed = self.waits_for_consumer();
        let mut found = matcher.find_best_match(all_volumes(), is_delayed);
        // With delayed binding, the PV controller only binds a reserved PV. If there is none, the
        // scheduler looks for a PV that is accessible from the pod's node.
        let selected_node = (is_delayed && found.is_none()).then_some(&node_labels[..]);
        if let Some(labels) = selected_node {
            let same_class = all_volumes().filter(|(_, volume)| volume.spec.class == spec.class);
            found = matcher.find_match_on_node(same_class, labels);
        }

        let chosen = found.map(|id| &volumes[id.index()]);
        let matches = core::array::from_fn(|index| {
            let volume = &volumes[index];
            if !existing.contains(&index) {
                return VolumeMatch::NotChecked;
            }
            if let Err(rule) = matcher.check_match(volume, selected_node) {
                return VolumeMatch::Mismatch(rule);
            }
            match chosen {
                Some(chosen) if chosen.spec.name == volume.spec.name => VolumeMatch::Chosen,
                Some(chosen) if chosen.is_reserved_for(matcher) => {
                    VolumeMatch::Outranked(Preference::Reserved)
                }
                // A larger PV that is not reserved can only win by having fewer access modes.
                Some(chosen) if chosen.spec.size > volume.spec.size => {
                    VolumeMatch::Outranked(Preference::FewerModes)
                }
                _ => VolumeMatch::Outranked(Preference::Smaller),
            }
        });
        let outcome = match found {
            Some(id) => Outcome::Bound(id.index()),
            None => self.provisioning_outcome(&spec),
        };
        let pod = match (outcome, chosen) {
            (Outcome::Pending(rule), _) => Err(rule),
            (_, Some(chosen)) if !chosen.spec.is_accessible_from(&node_labels) => {
                Err(Rule::VolumeNodeAffinityConflict)
            }
            _ => Ok(()),
        };
        MatchResult {
            outcome,
            matches,
            pod,
        }
    }

    /// Returns what happens to a PVC that no PV matches.
    fn provisioning_outcome(&self, spec: &ClaimSpec) -> Outcome {
        match self.option(Field::Class) {
            ClassOption::Manual if self.waits_for_consumer() => {
                Outcome::Pending(Rule::NoVolumeToBind)
            }
            ClassOption::Manual => Outcome::Pending(Rule::NoProvisioner),
            ClassOption::NoClass => Outcome::Pending(Rule::NoStorageClass),
            _ if !spec.selector.is_empty() => Outcome::Pending(Rule::SelectorUnsupported),
            _ => CsiDriver::disk(Name::new_unchecked("disk"))
                .provisioning_error(spec)
                .map_or(Outcome::Provisioned, Outcome::Pending),
        }
    }

    /// Returns `true` if the PVC waits for its first consumer. A PVC without a StorageClass has no
    /// binding mode and never waits.
    #[must_use]
    pub fn waits_for_consumer(&self) -> bool {
        self.binding_mode() == VolumeBindingMode::WaitForFirstConsumer
            && self.storage_class().is_some()
    }

    /// Returns the name of the PVC's StorageClass, or of the default one if the field is omitted.
    #[must_use]
    pub fn storage_class(&self) -> Option<&'static str> {
        match self.option(Field::Class) {
            ClassOption::Manual => Some("manual"),
            ClassOption::Standard | ClassOption::Omitted => Some("standard"),
            ClassOption::NoClass => None,
        }
    }

    /// Parses the size. Surrounding whitespace is trimmed, as when an object's field is decoded.
    ///
    /// # Errors
    /// Fails if the size is not a valid quantity.
    pub fn quantity(&self) -> Result<Quantity, ParseQuantityError> {
        Quantity::parse(self.size.trim())
    }

    /// Returns a two-node cluster with the PVs of the shelf, before the PVC is created.
    #[must_use]
    pub fn cluster(&self) -> World {
        let class = |name, driver| StorageClass {
            binding_mode: self.binding_mode(),
            is_default: name == "standard",
            ..StorageClass::new(Name::new_unchecked(name), Name::new_unchecked(driver))
        };
        // Provisioned volumes are accessible from every node.
        let disk = CsiDriver {
            topology_key: None,
            ..CsiDriver::disk(Name::new_unchecked("disk"))
        };
        let no_provisioner = CsiDriver {
            has_provisioner: false,
            ..CsiDriver::disk(Name::new_unchecked(NO_PROVISIONER))
        };
        let initial_state = InitialState {
            drivers: [disk, no_provisioner].into(),
            classes: [class("manual", NO_PROVISIONER), class("standard", "disk")].into(),
            nodes: Field::Node
                .options()
                .iter()
                .map(|&name| NodeSpec::new(Name::new_unchecked(name)))
                .collect(),
            volumes: self
                .shelf
                .iter()
                .map(|&index| VOLUMES[index].spec())
                .collect(),
            ..InitialState::default()
        };
        World::new(initial_state).expect("the initial state is valid")
    }

    /// Returns the pod that uses the PVC.
    #[must_use]
    pub fn pod(&self) -> PodSpec {
        let claim = Name::new_unchecked(self.value_of(Field::Name));
        PodSpec {
            node_selector: [Label::new(HOSTNAME, self.value_of(Field::Node))].into(),
            ..PodSpec::new(Name::new_unchecked("web"), [claim].into())
        }
    }

    /// Returns the PVC, with the default StorageClass if the field is omitted.
    #[must_use]
    pub fn claim(&self, size: Quantity) -> ClaimSpec {
        let class = self.storage_class();
        let selector = match self.option(Field::Selector) {
            SelectorOption::Omitted => Vec::new(),
            SelectorOption::Ssd => vec![Requirement::from_label(Label::new("disk", "ssd"))],
        };
        ClaimSpec {
            class: class.map(Name::new_unchecked),
            explicitly_no_class: class.is_none(),
            access_modes: self.modes,
            block: matches!(self.option(Field::VolumeMode), VolumeModeOption::Block),
            selector,
            ..ClaimSpec::new(Name::new_unchecked(self.value_of(Field::Name)), size)
        }
    }
}

impl StaticVolume {
    /// Returns the spec of the PV.
    #[must_use]
    pub fn spec(&self) -> VolumeSpec {
        let optional_label = |key, value: Option<&str>| match value {
            Some(value) => vec![Label::new(key, value)],
            None => Vec::new(),
        };
        VolumeSpec {
            class: self.class.map(Name::new_unchecked),
            access_modes: AccessModes::from_slice(self.modes),
            claim_ref: self.claim.map(|name| ClaimRef {
                namespace: Name::new_unchecked("default"),
                name: Name::new_unchecked(name),
            }),
            node_affinity: terms_for_any_label(optional_label(HOSTNAME, self.node)),
            labels: optional_label("disk", self.disk),
            reclaim_policy: ReclaimPolicy::Retain,
            ..VolumeSpec::new(
                Name::new_unchecked(self.name),
                Name::new_unchecked("disk"),
                self.quantity(),
            )
        }
    }

    /// Returns the capacity of the PV.
    ///
    /// # Panics
    /// If `size` is not a valid quantity.
    #[must_use]
    pub fn quantity(&self) -> Quantity {
        Quantity::parse(self.size).expect("the size is a valid quantity")
    }
}
