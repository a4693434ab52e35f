//! One claim before volumes that an administrator wrote: which does it get, and why not the others?
//! Static provisioning, answered by the code that moves a cluster, without the cluster.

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

/// A PersistentVolume, as it is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StaticVolume {
    /// Its name.
    pub name: &'static str,
    /// `capacity.storage`
    pub size: &'static str,
    /// `storageClassName`; empty: none.
    pub class: &'static str,
    /// `accessModes`
    pub modes: &'static [AccessMode],
    /// The node in its node affinity; empty: every node will do.
    pub node: &'static str,
    /// The value of its label `disk`; empty: it has none.
    pub disk: &'static str,
    /// The claim in its `claimRef`; empty: none.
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

/// The volumes, the smallest first.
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

/// What is written around size and access modes, each with its options.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray)]
pub enum Field {
    /// `metadata.name`
    #[strum(serialize = "name")]
    Name,
    /// `storageClassName`. The class `standard` is the default and has a driver that makes disks;
    /// of `manual` nobody makes any. The last option: it is not written.
    #[strum(serialize = "storageClassName")]
    Class,
    /// `volumeMode`
    #[strum(serialize = "volumeMode")]
    VolumeMode,
    /// `selector`; the first option: none.
    #[strum(serialize = "selector")]
    Selector,
    /// `volumeBindingMode` of both classes.
    #[strum(serialize = "volumeBindingMode")]
    Binding,
    /// The node of the pod that uses the claim.
    #[strum(serialize = "nodeName")]
    Node,
}

impl Field {
    /// All of them.
    pub const ALL: [Field; 6] = variants();

    /// What it is called in manifests.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// What can be written there; empty: it is left out.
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

/// A claim as somebody writes it, its class, and the pod that uses it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// `resources.requests.storage`, as it was typed.
    pub size: String,
    /// `accessModes`
    pub modes: Modes,
    /// Of each [`Field`], which option.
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

/// What becomes of a [`Request`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// What becomes of the claim.
    pub outcome: Outcome,
    /// What is said of each of [`VOLUMES`].
    pub fits: [Fit; VOLUMES.len()],
    /// What keeps the pod from starting on its node.
    pub pod: Result<(), Rule>,
}

/// What becomes of a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The API server cannot read the size.
    Unreadable(BadQuantity),
    /// The API server reads the claim and refuses it.
    Invalid(Rule),
    /// It gets one of [`VOLUMES`], by its place there.
    Bound(usize),
    /// Nothing fits, and the driver of `standard` makes a disk.
    Provisioned,
    /// Nothing fits, and this is why no disk is made either.
    Pending(Rule),
}

/// What is said of a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    /// Nobody looked at it.
    Unseen,
    /// The claim gets it.
    Chosen,
    /// The claim cannot have it.
    Mismatch(Rule),
    /// It fits, and another comes first.
    After(Preference),
}

/// What comes first among the volumes that fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
pub enum Preference {
    /// What is reserved for the claim.
    #[strum(serialize = "reserved-first")]
    Reserved,
    /// What has fewer modes, where no node is looked at.
    #[strum(serialize = "fewer-modes-first")]
    FewerModes,
    /// What is smaller.
    #[strum(serialize = "smaller-first")]
    Smaller,
}

impl Preference {
    /// All of them.
    pub const ALL: [Preference; 3] = variants();

    /// The stable name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Where it is written down.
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

/// The rules that can speak here: first of the claim, then of a volume.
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
/// The `provisioner` of a class whose volumes an administrator makes.
const BY_HAND: &str = "kubernetes.io/no-provisioner";

impl Request {
    /// The option that is chosen.
    #[must_use]
    pub fn written(&self, field: Field) -> &'static str {
        field.options()[self.chosen[field as usize]]
    }

    /// What becomes of claim and pod, and what is said of each volume.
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

    /// Whether the claim waits for its pod. Without a class there is no binding mode, and nobody waits.
    #[must_use]
    pub fn waits(&self) -> bool {
        self.chosen[Field::Binding as usize] == 1 && self.written(Field::Class) != "\"\""
    }

    /// The size. An object's field is read without the white space around it.
    ///
    /// # Errors
    /// When it is none.
    pub fn quantity(&self) -> Result<Quantity, BadQuantity> {
        Quantity::parse(self.size.trim())
    }

    /// The [`VOLUMES`] in a cluster of two nodes, before the claim is written there.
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
        // Every node can have a disk that is made.
        let disk = Driver { topology: None, ..Driver::disk(Name::made("disk")) };
        let none = Driver { provisions: false, ..Driver::disk(Name::made(BY_HAND)) };
        let given = Given {
            drivers: [disk, none].into(),
            classes: [class("manual", BY_HAND), class("standard", "disk")].into(),
            nodes: Field::Node.options().iter().map(|name| node(name)).collect(),
            volumes: VOLUMES.iter().map(StaticVolume::spec).collect(),
            ..Given::default()
        };
        // Nothing here is given twice or leads nowhere, so nothing is refused.
        World::new(given).unwrap_or_else(|_| unreachable!())
    }

    /// The pod that uses the claim.
    #[must_use]
    pub fn pod(&self) -> PodSpec {
        let selector = [Label::new(HOSTNAME, self.written(Field::Node))].into();
        PodSpec {
            selector,
            ..PodSpec::new(Name::made("web"), [Name::made(self.written(Field::Name))].into())
        }
    }

    /// The claim, with the default class where none is written.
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
    /// What an administrator writes.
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

    /// Its size.
    #[must_use]
    pub fn quantity(&self) -> Quantity {
        Quantity::parse(self.size).unwrap_or(Quantity::bytes(0))
    }
}
