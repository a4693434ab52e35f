//! The StorageClasses, node labels, attach limits and volume sources of the Kubernetes platforms in
//! `platforms.yaml`.
//!
//! A tutorial takes the classes of its platform for granted, such as `gp2` or `local-path`. No real
//! cluster has them all, so each is added automatically, and only when a PVC names it.

use super::{Cluster, convert, drivers};
use crate::error::Result;
use crate::json::JsonExt;
use crate::limits;
use crate::notes::Notes;
use crate::objects::values::milli_value;
use crate::objects::{ClaimExt, ClassExt, ResourceExt, StorageExt, VolumeExt, class, meta};
use crate::store::{DeleteOptions, Key, Kind, Object, Store};
use crate::yaml::built_in;
use regex_lite::Regex;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::LazyLock;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{Command, VolumeLimit};
use tsunagu_model::names::Name;

static PLATFORMS: LazyLock<Platforms> = LazyLock::new(|| built_in(include_str!("platforms.yaml")));

/// `platforms.yaml`, which documents the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Platforms {
    classes: Vec<PlatformClass>,
    node_labels: BTreeMap<String, [String; 2]>,
    attach_limits: BTreeMap<String, u32>,
    rounds_up: DriverPattern,
    uses_smb: DriverPattern,
    static_only: DriverPattern,
    node_local: BTreeMap<String, NodeLocalLimits>,
    sources: Vec<(DriverPattern, Value)>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PlatformClass {
    platform: String,
    names: Vec<String>,
    manifest: Value,
}

impl PlatformClass {
    fn kind(&self) -> Kind {
        Kind::new(self.manifest.text("/kind")).unwrap_or(Kind::CLASS)
    }
}

/// The PVCs that a provisioner of directories on the selected node refuses.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct NodeLocalLimits {
    /// The access modes that it accepts.
    pub(super) modes: Vec<Value>,
    /// Its error about any other mode.
    pub(super) mode_error: String,
    /// Its error about a data source, by the kind of the source.
    #[serde(default)]
    pub(super) source_errors: BTreeMap<String, String>,
}

/// A regular expression for the names of provisioners.
#[derive(Deserialize)]
#[serde(try_from = "String")]
struct DriverPattern(Regex);

impl TryFrom<String> for DriverPattern {
    type Error = regex_lite::Error;

    fn try_from(text: String) -> std::result::Result<DriverPattern, Self::Error> {
        Regex::new(&text).map(DriverPattern)
    }
}

impl DriverPattern {
    fn matches(&self, provisioner: &str) -> bool {
        self.0.is_match(provisioner)
    }
}

/// The classes that are added automatically when a PVC or a VolumeSnapshot names them.
#[derive(Clone)]
pub(super) struct PlatformClasses {
    /// The classes that can still be added, because the cluster has never had them, by name.
    available: BTreeMap<&'static str, &'static PlatformClass>,
    /// The UIDs of the classes that have been added automatically.
    added: Vec<String>,
}

impl Default for PlatformClasses {
    fn default() -> PlatformClasses {
        let mut available = BTreeMap::new();
        for class in &PLATFORMS.classes {
            available.extend(class.names.iter().map(|name| (name.as_str(), class)));
        }
        PlatformClasses {
            available,
            added: Vec::new(),
        }
    }
}

impl PlatformClasses {
    fn get(&self, key: &Key) -> Option<&'static PlatformClass> {
        let class = self.available.get(&*key.name)?;
        (class.kind() == key.kind).then_some(class)
    }

    /// Keeps a class from being added automatically, because the cluster now has an object with
    /// this key.
    pub(super) fn withdraw(self: &mut Rc<Self>, key: &Key) {
        if self.get(key).is_some() {
            Rc::make_mut(self).available.remove(&*key.name);
        }
    }

    /// Returns whether `object` is an automatically added class that the reader's `manifest`
    /// replaces instead of updating it. A manifest exported from that class is a normal update.
    fn is_replaced_by(&self, object: &Object, manifest: &Value) -> bool {
        self.added.iter().any(|uid| uid == object.uid())
            && object.at(meta::FINALIZERS).is_null()
            && manifest.uid() != object.uid()
    }
}

impl Cluster {
    /// Gives a new cluster the StorageClasses of its scenario, and makes the first the default. If
    /// `adds_others` is false, no further classes are added automatically.
    pub(crate) fn set_up_platform(&mut self, classes: &[String], adds_others: bool) {
        for name in classes {
            add_class(self, name, self.platform_classes.available[name.as_str()]);
        }
        if let Some(default) = classes.first() {
            for Object { key, .. } in self.store.active(Kind::CLASS) {
                let annotation = (*key.name == **default).then_some("true");
                self.set_field(&key, class::IS_DEFAULT, annotation)
                    .expect("the annotation is valid");
            }
            self.settle();
        }
        if !adds_others {
            Rc::make_mut(&mut self.platform_classes).available.clear();
        }
    }

    /// Returns the stored object at `key` that `manifest` would update. Returns `None` if there is
    /// none, or if it is an automatically added class that `manifest` would replace instead.
    pub(crate) fn counterpart(&self, key: &Key, manifest: &Value) -> Option<Object> {
        let object = self.store.get(key)?;
        (!self.platform_classes.is_replaced_by(object, manifest)).then(|| object.clone())
    }
}

/// Adds the classes that PVCs and VolumeSnapshots are waiting for. This runs only after a whole
/// command, because the same command may also create the reader's own class of that name.
pub(super) fn sync_classes(cluster: &mut Cluster) {
    let is_waiting = |claim: &Object| !claim.is_terminating() && claim.volume_name().is_none();
    for claim in cluster.store.select(Kind::CLAIM, is_waiting) {
        if let Some(name) = claim.class_name()
            && !has_volume_of(&cluster.store, name)
        {
            offer_class(cluster, Kind::CLASS, name);
        }
    }
    for snapshot in cluster.store.active(Kind::SNAPSHOT) {
        let name = snapshot.text("/spec/volumeSnapshotClassName");
        offer_class(cluster, Kind::SNAPSHOT_CLASS, name);
    }
}

/// Adds a class and says so, if a platform has one of this name and the cluster has never had it.
fn offer_class(cluster: &mut Cluster, kind: Kind, name: &str) {
    if let Some(class) = cluster.platform_classes.get(&kind.key("", name))
        && cluster.store.list(kind).count() < limits::OBJECTS
    {
        let uid = add_class(cluster, name, class).uid().into();
        Rc::make_mut(&mut cluster.platform_classes).added.push(uid);
        let user = if kind == Kind::CLASS {
            "PVC"
        } else {
            "VolumeSnapshot"
        };
        let (platform, kind) = (&class.platform, kind.name());
        cluster.runtime.notes.push(localized!(
            "{platform} に付属する {kind} {name} を追加した。これがないクラスターでは、{user} は待ち続ける。",
            "Added the {kind} {name}, which comes with {platform}. On a cluster without it, the {user} would keep waiting."
        ));
    }
}

/// Deletes the automatically added class at `key` if the reader's `manifest` replaces it. Fails
/// without deleting anything if the manifest is invalid.
pub(super) fn delete_if_replaced(cluster: &mut Cluster, key: &Key, manifest: &Value) -> Result {
    let object = cluster.store.get(key);
    if !object.is_some_and(|object| cluster.platform_classes.is_replaced_by(object, manifest)) {
        return Ok(());
    }
    let mut without = cluster.store.clone();
    without.delete(key, DeleteOptions::default());
    without.check_create(key, manifest.clone())?;
    cluster.store = without;

    let (kind, name) = (key.kind.name(), &key.name);
    cluster.runtime.notes.push(localized!(
        "自動で追加された {kind} {name} を置き換えた。置き換える前に作成されたオブジェクトは変わらない。",
        "Your {kind} {name} replaces the one that was added automatically. Objects created with the old one do not change."
    ));
    Ok(())
}

/// Installs the driver of a new StorageClass, and returns the command that creates it.
pub(super) fn prepare_class(cluster: &mut Cluster, object: &Object) -> Command {
    let mut class = convert::class(object);
    if drivers::exists(&cluster.model, object.provisioner()) {
        drivers::install(cluster, class.driver.as_str());
    } else {
        class.driver = drivers::install_stand_in(cluster, object.provisioner());
    }
    // The model has another driver for regional disks.
    label_nodes(cluster, object.provisioner());
    Command::CreateStorageClass(class)
}

/// Returns whether any PV has this `storageClassName`. A PVC can bind to such a PV even if no
/// StorageClass has that name.
pub(super) fn has_volume_of(store: &Store, class: &str) -> bool {
    let mut volumes = store.list(Kind::VOLUME);
    volumes.any(|volume| volume.class_name() == Some(class))
}

fn add_class(cluster: &mut Cluster, name: &str, class: &PlatformClass) -> Object {
    let key = class.kind().key("", name);
    let object = cluster.store.create(&key, class.manifest.clone());
    cluster.platform_classes.withdraw(&key);
    if key.kind == Kind::CLASS {
        let command = prepare_class(cluster, &object);
        cluster.model.notify(&command);
    }
    object
}

/// Adds the topology label of a driver to each node, as a kubelet does when the driver registers.
pub(super) fn label_nodes(cluster: &mut Cluster, driver: &str) {
    let Some([own, standard]) = PLATFORMS.node_labels.get(driver) else {
        return;
    };
    let field = format!("{}/{}", meta::LABELS, own.replace('/', "~1"));
    for node in cluster.store.active(Kind::NODE) {
        let mut manifest = Value::clone(&node);
        manifest.set_default(&field, node.label(standard));
        let labels = manifest.labels();
        if let Ok(id) = cluster.machine(&node.key.name)
            && cluster.store.update(&node.key, manifest)
        {
            cluster.model.notify(&Command::SetNodeLabels(id, labels));
        }
    }
}

/// Returns the attach limits, which are the same for every node. A CSINode shows only the limits of
/// the installed drivers.
pub(super) fn attach_limits() -> Vec<VolumeLimit> {
    let limits = PLATFORMS.attach_limits.iter();
    limits
        .map(|(driver, &count)| VolumeLimit {
            driver: Name::new_unchecked(driver),
            advertised: Some(count),
            actual: Some(count),
        })
        .collect()
}

/// Translates the topology label of a driver to the standard one, which the model uses.
pub(super) fn standard_label<'a>(driver: &str, key: &'a str) -> &'a str {
    match PLATFORMS.node_labels.get(driver) {
        Some([own, standard]) if own == key => standard,
        _ => key,
    }
}

/// Returns whether a driver mounts volumes, but has no provisioner.
pub(super) fn is_static_only(driver: &str) -> bool {
    PLATFORMS.static_only.matches(driver)
}

/// Returns the limits of a provisioner that creates a directory on the selected node, or `None`
/// for any other provisioner.
pub(super) fn node_local_limits(provisioner: &str) -> Option<&'static NodeLocalLimits> {
    PLATFORMS.node_local.get(provisioner)
}

/// Returns the template for the volume source of a provisioner that does not use CSI. It has
/// variables such as `$name`, which [`replace_source`] fills in.
pub(super) fn source_template(provisioner: &str) -> Option<&'static Value> {
    let mut sources = PLATFORMS.sources.iter();
    let (_, template) = sources.find(|(pattern, _)| pattern.matches(provisioner))?;
    Some(template)
}

/// Returns whether a well-known provisioner creates directories, with no CSI driver behind it.
pub(super) fn creates_directories(provisioner: &str) -> bool {
    source_template(provisioner).is_some() && !drivers::is_in_tree(provisioner)
}

/// Replaces the CSI source of a new PV, if its provisioner creates another kind of volume source.
pub(super) fn replace_source(volume: &mut Value, name: &str, provisioner: &str) {
    let Some(template) = source_template(provisioner) else {
        return;
    };
    let reference = volume.claim_ref().clone();
    let csi = volume.spec()["csi"].clone();
    let variables = [
        ("$namespace", reference.text("/namespace")),
        ("$claim", reference.text("/name")),
        ("$name", name),
        ("$handle", csi.text("/volumeHandle")),
        ("$fsType", csi["fsType"].as_str().unwrap_or("ext4")),
    ];

    volume.set("/spec/csi", Value::Null);
    for (kind, source) in template.fields("") {
        for (field, value) in source.fields("") {
            let mut text = value.text("").to_owned();
            for (variable, replacement) in variables {
                text = text.replace(variable, replacement);
            }
            volume.set(&format!("/spec/{kind}/{field}"), text);
        }
    }
}

/// Adds notes on how the real provisioner would have created a new PV differently.
pub(super) fn note_differences(notes: &mut Notes, volume: &Object) {
    const MILLI_GIB: u64 = 1000 << 30;
    let provisioner = volume.provisioned_by().unwrap_or_default();
    let size = volume.capacity().text("");
    let is_odd = milli_value(volume.capacity()).is_some_and(|size| !size.is_multiple_of(MILLI_GIB));
    if is_odd && PLATFORMS.rounds_up.matches(provisioner) {
        notes.say(localized!(
            "実際の {provisioner} は、{size} を GiB 単位に切り上げる。",
            "The real {provisioner} rounds {size} up to whole GiB."
        ));
    }
    if PLATFORMS.uses_smb.matches(provisioner) {
        notes.say(localized!(
            "ここでは {provisioner} を NFS として扱う。実際のデフォルトは SMB で、所有者とパーミッションはマウント時に固定される。そのため、PostgreSQL などが起動しないことがある。",
            "Here, {provisioner} acts like NFS. The real default is SMB, where the mount fixes all owners and permissions, so that a server such as PostgreSQL may not start."
        ));
    }
}

#[cfg(test)]
mod tests {
    use super::{Kind, PlatformClasses};
    use crate::Terminal;
    use tsunagu_i18n::Lang;

    #[test]
    fn every_class_provisions_a_valid_volume_that_a_pod_can_write_to() {
        let mut classes = PlatformClasses::default().available;
        classes.retain(|_, class| class.kind() == Kind::CLASS);
        for class in classes.keys() {
            let output = Terminal::new(Lang::En).run(&format!(
                "echo '{{apiVersion: v1, kind: Pod, metadata: {{name: a}}, spec: {{containers: \
                 [{{name: a, image: nginx, volumeMounts: [{{name: v, mountPath: /v}}]}}], volumes: \
                 [{{name: v, ephemeral: {{volumeClaimTemplate: {{spec: {{storageClassName: {class}, \
                 accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}}}}}}}}}]}}}}' \
                 | k apply -f -\nk exec a -- touch /v/file && k label pv pv-1 a=b"
            ));
            assert!(output.text.contains("pv-1 labeled"), "{}", output.text);
        }
    }
}
