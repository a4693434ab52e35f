//! The StorageClasses, node labels and volume sources of `platforms.yaml`.

use super::{Cluster, convert};
use crate::error::Result;
use crate::json::JsonExt;
use crate::limits;
use crate::objects::values::milli_value;
use crate::objects::{ClaimExt, ClassExt, ResourceExt, StorageExt, VolumeExt, class, meta};
use crate::store::{DeleteOptions, Key, Kind, Object};
use crate::yaml::built_in;
use regex_lite::Regex;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::LazyLock;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::Command;

/// `platforms.yaml`, which documents the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Platforms {
    classes: Vec<Class>,
    node_labels: BTreeMap<String, [String; 2]>,
    rounds_up: Pattern,
    uses_smb: Pattern,
    sources: Vec<(Pattern, Value)>,
}

#[derive(Deserialize)]
#[serde(try_from = "String")]
struct Pattern(Regex);

impl TryFrom<String> for Pattern {
    type Error = regex_lite::Error;

    fn try_from(text: String) -> std::result::Result<Pattern, Self::Error> {
        Regex::new(&text).map(Pattern)
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Class {
    platform: String,
    names: Vec<String>,
    manifest: Value,
}

static PLATFORMS: LazyLock<Platforms> = LazyLock::new(|| built_in(include_str!("platforms.yaml")));

/// The StorageClasses that appear when a PVC names them.
#[derive(Clone)]
pub(super) struct PlatformClasses {
    /// Those that the cluster has never had, by name.
    available: BTreeMap<&'static str, &'static Class>,
    /// The UIDs of those that have appeared.
    added: Vec<String>,
}

impl Default for PlatformClasses {
    fn default() -> PlatformClasses {
        let named = |class: &'static Class| class.names.iter().map(move |it| (&**it, class));
        PlatformClasses {
            available: PLATFORMS.classes.iter().flat_map(named).collect(),
            added: Vec::new(),
        }
    }
}

impl PlatformClasses {
    pub(super) fn is_available(&self, name: &str) -> bool {
        self.available.contains_key(name)
    }
}

/// Translates the topology label of a driver to the standard one, which the model uses.
pub(super) fn standard_label<'a>(driver: &str, key: &'a str) -> &'a str {
    match PLATFORMS.node_labels.get(driver) {
        Some([own, standard]) if own == key => standard,
        _ => key,
    }
}

/// Returns the volume source of a provisioner that does not use CSI, with its variables.
pub(super) fn source_template(provisioner: &str) -> Option<&'static Value> {
    let (_, source) = PLATFORMS
        .sources
        .iter()
        .find(|(pattern, _)| pattern.0.is_match(provisioner))?;
    Some(source)
}

/// Replaces the CSI source of a new PV, if its provisioner makes another kind.
pub(super) fn replace_source(volume: &mut Value, name: &str) {
    let spec = volume["spec"].clone();
    let variables = [
        ("$namespace", spec.text("/claimRef/namespace")),
        ("$claim", spec.text("/claimRef/name")),
        ("$name", name),
        ("$handle", spec.text("/csi/volumeHandle")),
        ("$fsType", spec.at("/csi/fsType").as_str().unwrap_or("ext4")),
    ];
    let template = source_template(spec.text("/csi/driver"));
    for (kind, source) in template.iter().flat_map(|it| it.fields("")) {
        volume.set("/spec/csi", Value::Null);
        for (field, value) in source.fields("") {
            let expand = |text: String, (name, value)| text.replace::<&str>(name, value);
            let text = variables.into_iter().fold(value.text("").into(), expand);
            volume.set(&format!("/spec/{kind}/{field}"), text);
        }
    }
}

impl Cluster {
    /// Gives a new cluster the StorageClasses of its scenario, and makes the first the default.
    pub(crate) fn set_up_platform(&mut self, classes: &[String], adds_others: bool) {
        for name in classes {
            self.add_class(name, self.platform_classes.available[&**name]);
        }
        if let Some(default) = classes.first() {
            for Object { key, .. } in self.store.active(Kind::CLASS) {
                self.set_field(
                    &key,
                    class::IS_DEFAULT,
                    (*key.name == **default).then_some("true"),
                )
                .expect("the annotation is valid");
            }
            self.settle();
        }
        if !adds_others {
            Rc::make_mut(&mut self.platform_classes).available.clear();
        }
    }

    fn add_class(&mut self, name: &str, class: &Class) -> Object {
        let object = self
            .store
            .create(&Kind::CLASS.key("", name), class.manifest.clone());
        let command = self.prepare_class(&object);
        self.notify(&command);
        object
    }

    /// Installs the driver of a new StorageClass, and returns the command that creates it.
    pub(super) fn prepare_class(&mut self, object: &Object) -> Command {
        let class = convert::class(object);
        self.install_driver(class.driver.as_str());
        // The model has another driver for regional disks.
        self.label_nodes(object.provisioner());
        self.withdraw_platform_class(&object.key.name);
        Command::CreateStorageClass(class)
    }

    /// Keeps a platform's StorageClass from appearing once the cluster has had one of its name.
    pub(super) fn withdraw_platform_class(&mut self, name: &str) {
        Rc::make_mut(&mut self.platform_classes)
            .available
            .remove(name);
    }

    /// Returns whether a PV has this class, which then needs no StorageClass.
    pub(super) fn has_volume_of(&self, class: &str) -> bool {
        self.store
            .list(Kind::VOLUME)
            .any(|it| it.class_name() == Some(class))
    }

    /// Adds the StorageClasses that PVCs are waiting for. This runs after a whole command, which
    /// may have created the reader's own.
    pub(super) fn sync_platform_classes(&mut self) {
        for claim in self.store.active(Kind::CLAIM) {
            let name = claim.class_name().unwrap_or_default();
            if let Some(&class) = self.platform_classes.available.get(name)
                && claim.volume_name().is_none()
                && !self.has_volume_of(name)
                && self.store.list(Kind::CLASS).count() < limits::OBJECTS
            {
                let (object, platform) = (self.add_class(name, class), &class.platform);
                Rc::make_mut(&mut self.platform_classes)
                    .added
                    .push(object.uid().into());
                self.runtime.notes.push(localized!(
                    "{platform} に付属する StorageClass {name} を追加した。これがないクラスターでは、PVC は Pending のままになる。",
                    "Added the StorageClass {name}, which comes with {platform}. On a cluster without it, the PVC would stay Pending."
                ));
            }
        }
    }

    /// Returns the object that a manifest would update. A StorageClass that has appeared by itself
    /// does not count, unless the manifest was exported from it.
    pub(crate) fn counterpart(&self, key: &Key, manifest: &Value) -> Option<Object> {
        let object = self.store.get(key)?;
        let gives_way = self
            .platform_classes
            .added
            .iter()
            .any(|it| it == object.uid())
            && object.at(meta::FINALIZERS).is_null()
            && manifest.at(meta::UID) != object.uid();
        (!gives_way).then(|| object.clone())
    }

    /// Removes such a StorageClass, if the reader's own is valid.
    pub(super) fn make_way(&mut self, key: &Key, manifest: &Value) -> Result {
        if self.store.get(key).is_some() && self.counterpart(key, manifest).is_none() {
            let mut store = self.store.clone();
            store.delete(key, DeleteOptions::default());
            store.check_create(key, manifest.clone())?;
            self.store = store;
            let name = &key.name;
            self.runtime.notes.push(localized!(
                "自動で追加された StorageClass {name} を置き換えた。プロビジョニング済みの PV は変わらない。",
                "Yours replaces the StorageClass {name} that was added. PVs that it has provisioned stay as they are."
            ));
        }
        Ok(())
    }

    /// Says how the real provisioner would have made a new PV differently.
    pub(super) fn note_differences(&mut self, volume: &Object) {
        let provisioner = volume.text("/metadata/annotations/pv.kubernetes.io~1provisioned-by");
        let capacity = volume.capacity();
        let size = capacity.text("");
        if milli_value(capacity).is_some_and(|it| !it.is_multiple_of(1000 << 30))
            && PLATFORMS.rounds_up.0.is_match(provisioner)
        {
            self.runtime.notes.say(localized!(
                "実際の {provisioner} は、{size} を GiB 単位に切り上げる。",
                "The real {provisioner} rounds {size} up to whole GiB."
            ));
        }
        if PLATFORMS.uses_smb.0.is_match(provisioner) {
            self.runtime.notes.say(localized!(
                "ここでは {provisioner} を NFS として扱う。実際のデフォルトは SMB で、所有者とパーミッションはマウント時に固定される。PostgreSQL などが起動しないことがある。",
                "Here, {provisioner} acts like NFS. The real default is SMB, where the mount fixes all owners and permissions, so that a server such as PostgreSQL may not start."
            ));
        }
    }

    /// Adds the topology label of a driver, as each kubelet does when that registers.
    pub(super) fn label_nodes(&mut self, driver: &str) {
        let Some([label, source]) = PLATFORMS.node_labels.get(driver) else {
            return;
        };
        let field = format!("/metadata/labels/{}", label.replace('/', "~1"));
        for node in self.store.active(Kind::NODE) {
            let mut manifest = Value::clone(&node);
            manifest.set_default(&field, node["metadata"]["labels"][source].clone());
            let labels = manifest.labels();
            if let Ok(id) = self.machine(&node.key.name)
                && self.store.update(&node.key, manifest)
            {
                self.notify(&Command::SetNodeLabels(id, labels));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::PlatformClasses;
    use crate::Terminal;
    use tsunagu_i18n::Lang;

    #[test]
    fn every_class_provisions_a_valid_volume_that_a_pod_can_write_to() {
        for class in PlatformClasses::default().available.keys() {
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
