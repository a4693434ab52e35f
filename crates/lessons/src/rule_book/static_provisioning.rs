//! Static provisioning: which of several existing PVs a PVC binds to, and why not the others.
//!
//! This uses the matching code of the cluster model without running a cluster.

use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::Source;
use tsunagu_model::cluster::{
    BadQuantity, ClaimId, ClaimName, ClaimSpec, Class, Driver, Given, HOSTNAME, Label, Modes, NodeSpec,
    PodSpec, Quantity, Requirement, Rule, Seeker, Volume, VolumeId, VolumeSpec, World, one_of,
};
use tsunagu_model::place::Name;
use tsunagu_model::variants;
use tsunagu_model::volume::{AccessMode, Binding, Reclaim};

/// The manifest of a statically provisioned PV.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StaticVolume {
    /// The PV's name.
    pub name: &'static str,
    /// `capacity.storage`
    pub size: &'static str,
    /// `storageClassName`, or empty for none.
    pub class: &'static str,
    /// `accessModes`
    pub modes: &'static [AccessMode],
    /// The node in the PV's node affinity, or empty if it is accessible from every node.
    pub node: &'static str,
    /// The value of the `disk` label, or empty if the PV has none.
    pub disk: &'static str,
    /// The PVC in the `claimRef`, or empty for none.
    pub claim: &'static str,
}

const FREE: StaticVolume = StaticVolume {
    name: "",
    size: "",
    class: "manual",
    modes: &[AccessMode::ReadWriteOnce],
    node: "",
    disk: "",
    claim: "",
};

/// The PVs of the lesson, smallest first.
pub const VOLUMES: [StaticVolume; 5] = [
    StaticVolume { name: "pv-1", size: "10G", node: "node-a", ..FREE },
    StaticVolume { name: "pv-2", size: "12Gi", class: "", ..FREE },
    StaticVolume {
        name: "pv-3",
        size: "15Gi",
        modes: &[AccessMode::ReadWriteOnce, AccessMode::ReadWriteMany],
        ..FREE
    },
    StaticVolume { name: "pv-4", size: "20Gi", disk: "ssd", ..FREE },
    StaticVolume { name: "pv-5", size: "30Gi", claim: "db", ..FREE },
];

/// A field that the reader can set, other than the size and access modes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray)]
pub enum Field {
    /// `metadata.name`
    #[strum(serialize = "name")]
    Name,
    /// `storageClassName`. `standard` is the default StorageClass and has a provisioner, while
    /// `manual` has none. The last option omits the field.
    #[strum(serialize = "storageClassName")]
    Class,
    /// `volumeMode`
    #[strum(serialize = "volumeMode")]
    VolumeMode,
    /// `selector`. The first option omits the field.
    #[strum(serialize = "selector")]
    Selector,
    /// The `volumeBindingMode` of both StorageClasses.
    #[strum(serialize = "volumeBindingMode")]
    Binding,
    /// The node of the pod that uses the PVC.
    #[strum(serialize = "nodeName")]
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
            Field::Class => &["manual", "standard", "\"\"", ""],
            Field::VolumeMode => &["Filesystem", "Block"],
            Field::Selector => &["", "disk: ssd"],
            Field::Binding => &["Immediate", "WaitForFirstConsumer"],
            Field::Node => &["node-a", "node-b"],
        }
    }
}

/// The reader's input: a PVC, its StorageClass and the pod that uses it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// `resources.requests.storage`, exactly as typed.
    pub size: String,
    /// `accessModes`
    pub modes: Modes,
    /// The index of the selected option for each [`Field`].
    pub chosen: [usize; Field::ALL.len()],
}

impl Default for Request {
    fn default() -> Request {
        Request {
            size: "10Gi".into(),
            modes: AccessMode::ReadWriteOnce.into(),
            chosen: [0; Field::ALL.len()],
        }
    }
}

/// The result of evaluating a [`Request`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// What happens to the PVC.
    pub outcome: Outcome,
    /// The result for each PV in [`VOLUMES`].
    pub fits: [Fit; VOLUMES.len()],
    /// Whether the pod can start on its node, or the rule that prevents it.
    pub pod: Result<(), Rule>,
}

/// What happens to a PVC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The API server cannot parse the size.
    Unreadable(BadQuantity),
    /// The PVC fails validation in the API server.
    Invalid(Rule),
    /// The PVC binds to the PV with this index in [`VOLUMES`].
    Bound(usize),
    /// No PV matches, so the provisioner of `standard` creates one.
    Provisioned,
    /// No PV matches, and this rule prevents provisioning.
    Pending(Rule),
}

/// The result of matching one PV against the PVC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    /// The PV was not checked.
    Unseen,
    /// The PVC binds to this PV.
    Chosen,
    /// The PV does not match.
    Mismatch(Rule),
    /// The PV matches, but another one is preferred.
    After(Preference),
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
        let place = match self {
            Preference::FewerModes => {
                "pkg/controller/volume/persistentvolume/index.go, findBestMatchForClaim"
            }
            _ => "component-helpers storage/volume/pv_helpers.go, FindMatchingVolume",
        };
        Source { document: "kubernetes", place }
    }
}

/// The rules that can apply in this lesson: first those about the PVC, then those about a PV.
pub const RULES: [Rule; 15] = [
    Rule::InvalidModes,
    Rule::InvalidSize,
    Rule::NoVolumeToBind,
    Rule::NoClass,
    Rule::NoProvisioner,
    Rule::SelectorUnsupported,
    Rule::ManyNodesUnsupported,
    Rule::EmptyReadOnly,
    Rule::VolumeTaken,
    Rule::VolumeTooSmall,
    Rule::ClassMismatch,
    Rule::VolumeModeMismatch,
    Rule::AccessModesMismatch,
    Rule::LabelsMismatch,
    Rule::VolumeAffinity,
];

const CLAIM: ClaimId = ClaimId::nth(0);
/// The `provisioner` of a StorageClass whose PVs are created by an administrator.
const BY_HAND: &str = "kubernetes.io/no-provisioner";

impl Request {
    /// Returns the selected value of a field.
    #[must_use]
    pub fn written(&self, field: Field) -> &'static str {
        field.options()[self.chosen[field as usize]]
    }

    /// Returns what happens to the PVC and the pod, and the result for each PV.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let unseen = [Fit::Unseen; VOLUMES.len()];
        let size = match self.quantity() {
            Ok(size) => size,
            Err(bad) => {
                return Answer {
                    outcome: Outcome::Unreadable(bad),
                    fits: unseen,
                    pod: Err(Rule::InvalidSize),
                };
            }
        };
        let spec = self.claim(size);
        if let Err(rule) = spec.valid() {
            return Answer { outcome: Outcome::Invalid(rule), fits: unseen, pod: Err(rule) };
        }
        let seeker = Seeker { id: CLAIM, spec: &spec };
        let volumes: Vec<Volume> = VOLUMES.iter().map(|volume| Volume::new(volume.spec())).collect();
        let all = || (0..).map(VolumeId::nth).zip(&volumes);
        let node = [Label::new(HOSTNAME, self.written(Field::Node))];
        let waits = self.waits();
        let mut found = seeker.immediate(all(), waits);
        let looks_at = (waits && found.is_none()).then_some(&node[..]);
        if let Some(node) = looks_at {
            found = seeker.on_node(all().filter(|(_, volume)| volume.spec.class == spec.class), node);
        }
        let chosen = found.map(|id| &volumes[id.index()]);
        let fits = core::array::from_fn(|at| match (seeker.by_search(&volumes[at], looks_at), chosen) {
            (Err(rule), _) => Fit::Mismatch(rule),
            (Ok(()), Some(chosen)) if chosen.spec.name == volumes[at].spec.name => Fit::Chosen,
            (Ok(()), Some(chosen)) if chosen.reserved_for(seeker) => Fit::After(Preference::Reserved),
            (Ok(()), Some(chosen)) if chosen.spec.size > volumes[at].spec.size => {
                Fit::After(Preference::FewerModes)
            }
            (Ok(()), _) => Fit::After(Preference::Smaller),
        });
        let outcome = match (found, self.written(Field::Class)) {
            (Some(id), _) => Outcome::Bound(id.index()),
            (None, "manual") if waits => Outcome::Pending(Rule::NoVolumeToBind),
            (None, "manual") => Outcome::Pending(Rule::NoProvisioner),
            (None, "\"\"") => Outcome::Pending(Rule::NoClass),
            _ if !spec.selector.is_empty() => Outcome::Pending(Rule::SelectorUnsupported),
            _ => {
                Driver::disk(Name::made("disk")).refuses(&spec).map_or(Outcome::Provisioned, Outcome::Pending)
            }
        };
        let pod = match (outcome, chosen) {
            (Outcome::Pending(rule), _) => Err(rule),
            (_, Some(chosen)) if !chosen.spec.reaches(&node) => Err(Rule::VolumeAffinity),
            _ => Ok(()),
        };
        Answer { outcome, fits, pod }
    }

    /// Returns `true` if the PVC waits for its first consumer. A PVC without a StorageClass has no
    /// binding mode and never waits.
    #[must_use]
    pub fn waits(&self) -> bool {
        self.chosen[Field::Binding as usize] == 1 && self.written(Field::Class) != "\"\""
    }

    /// Parses the size. Surrounding whitespace is trimmed, as when an object's field is decoded.
    ///
    /// # Errors
    /// Fails if the size is not a valid quantity.
    pub fn quantity(&self) -> Result<Quantity, BadQuantity> {
        Quantity::parse(self.size.trim())
    }

    /// Returns a two-node cluster with the [`VOLUMES`], before the PVC is created.
    #[must_use]
    pub fn cluster(&self) -> World {
        let class = |name, driver| Class {
            name: Name::made(name),
            driver: Name::made(driver),
            binding: Binding::ALL[self.chosen[Field::Binding as usize]],
            reclaim: Reclaim::Retain,
            expand: false,
            default: name == "standard",
            allowed: Vec::new(),
        };
        let node = |name| NodeSpec { room: 100, ..NodeSpec::new(Name::made(name)) };
        // Provisioned volumes are accessible from every node.
        let disk = Driver { topology: None, ..Driver::disk(Name::made("disk")) };
        let none = Driver { provisions: false, ..Driver::disk(Name::made(BY_HAND)) };
        let given = Given {
            drivers: [disk, none].into(),
            classes: [class("manual", BY_HAND), class("standard", "disk")].into(),
            nodes: Field::Node.options().iter().map(|name| node(name)).collect(),
            volumes: VOLUMES.iter().map(StaticVolume::spec).collect(),
            ..Given::default()
        };
        // This cannot fail, because there are no duplicate or unknown names.
        World::new(given).unwrap_or_else(|_| unreachable!())
    }

    /// Returns the pod that uses the PVC.
    #[must_use]
    pub fn pod(&self) -> PodSpec {
        let selector = [Label::new(HOSTNAME, self.written(Field::Node))].into();
        PodSpec {
            selector,
            ..PodSpec::new(Name::made("web"), [Name::made(self.written(Field::Name))].into())
        }
    }

    /// Returns the PVC, with the default StorageClass if the field is omitted.
    #[must_use]
    pub fn claim(&self, size: Quantity) -> ClaimSpec {
        let class = match self.written(Field::Class) {
            "\"\"" => None,
            "manual" => Some("manual"),
            _ => Some("standard"),
        };
        let labelled = self.chosen[Field::Selector as usize] == 1;
        ClaimSpec {
            namespace: Name::made("default"),
            name: Name::made(self.written(Field::Name)),
            class: class.map(Name::made),
            classless: class.is_none(),
            size,
            modes: self.modes,
            block: self.chosen[Field::VolumeMode as usize] == 1,
            source: None,
            attributes: None,
            selector: labelled.then(|| Requirement::is(Label::new("disk", "ssd"))).into_iter().collect(),
            volume: None,
        }
    }
}

impl StaticVolume {
    /// Returns the spec of the PV.
    #[must_use]
    pub fn spec(&self) -> VolumeSpec {
        let named = |text: &str| (!text.is_empty()).then(|| Name::made(text));
        let labelled =
            |key, text: &str| (!text.is_empty()).then(|| Label::new(key, text)).into_iter().collect();
        VolumeSpec {
            name: Name::made(self.name),
            driver: Name::made("disk"),
            handle: self.name.into(),
            class: named(self.class),
            size: self.quantity(),
            modes: Modes::of(self.modes),
            block: false,
            attributes: None,
            claim_ref: named(self.claim).map(|name| ClaimName { namespace: Name::made("default"), name }),
            affinity: one_of(labelled(HOSTNAME, self.node)),
            labels: labelled("disk", self.disk),
            reclaim: Reclaim::Retain,
            read_only: false,
        }
    }

    /// Returns the capacity of the PV.
    #[must_use]
    pub fn quantity(&self) -> Quantity {
        Quantity::parse(self.size).unwrap_or(Quantity::bytes(0))
    }
}
