//! The volumes whose files come from the API: `configMap`, `secret`, `downwardAPI` and `projected`.
//!
//! Source: Kubernetes v1.34 `pkg/volume/util/atomic_writer.go`, and the plugins of these names.
//!
//! Not modeled: the delay of an update, about which the reader is told.

use super::{Backing, MEMORY_BYTES, MountError, MountedVolume, Mounter, tmpfs};
use crate::json::JsonExt;
use crate::runtime::container::file_system::TOKEN;
use crate::runtime::container::references::{container_resource, entries, pod_field};
use crate::runtime::to_unix;
use crate::seeds::hash;
use crate::store::Kind;
use serde_json::Value;
use std::collections::BTreeMap;
use tsunagu_i18n::localized;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::timestamp;
use tsunagu_shell::{Content, Disk, Inode, Mount, normalize};

/// The link through which the files are reached. An update replaces it in one step.
const DATA_LINK: &str = "..data";

/// The files of a volume.
struct Payload {
    /// By their paths from its root.
    files: BTreeMap<String, ProjectedFile>,
    default_mode: u64,
}

#[derive(Debug)]
struct ProjectedFile {
    bytes: Vec<u8>,
    mode: u64,
}

impl Payload {
    /// Adds a file at the `path` of an item, with its `mode` if it has one.
    fn add_item(&mut self, item: &Value, bytes: Vec<u8>) {
        self.add(item.text("/path"), item["mode"].as_u64(), bytes);
    }

    fn add(&mut self, path: &str, mode: Option<u64>, bytes: Vec<u8>) {
        let mode = mode.unwrap_or(self.default_mode);
        self.files
            .insert(normalize(path), ProjectedFile { bytes, mode });
    }
}

impl Mounter<'_> {
    /// Mounts a volume whose `kind` is `configMap`, `secret`, `downwardAPI` or `projected`, and
    /// whose settings are `source`. If its existing mount `old` already has the current files,
    /// returns that mount instead.
    pub(super) fn mount_projection(
        &mut self,
        kind: &str,
        source: &Value,
        old: Option<&MountedVolume>,
    ) -> Result<MountedVolume, MountError> {
        let mut payload = Payload {
            files: BTreeMap::new(),
            default_mode: source.count("/defaultMode"),
        };
        self.collect_files(kind, source, &mut payload)
            .map_err(MountError::SetUp)?;
        let digest = hash(&format!("{:?}", payload.files));
        let backing = Backing::Projection { digest };
        if let Some(old) = old.filter(|old| old.backing == backing) {
            return Ok(old.clone());
        }
        if old.is_some() && kind != "downwardAPI" {
            self.runtime.notes.say(localized!(
                "マウントされたファイルは、ここではすぐに更新される。実際の kubelet では 1 分ほどかかる。subPath のマウントは、ここでも実際の kubelet でも更新されない。",
                "Mounted files are updated at once here. A real kubelet takes about a minute. Neither updates a subPath mount."
            ));
        }

        let mut disk = write_files(payload, self.world.now())?;
        if kind == "configMap" {
            look_like_node_disk(&mut disk);
        }
        let path = self.directory(&kind.to_lowercase());
        let mount = Mount {
            is_read_only: true,
            ..Mount::root(path.as_str().into())
        };
        self.runtime.disks.insert(mount.disk.clone(), disk);
        self.apply_fs_group(&mount);
        self.publish(mount, path, backing)
    }

    fn collect_files(
        &self,
        kind: &str,
        source: &Value,
        payload: &mut Payload,
    ) -> Result<(), String> {
        match kind {
            "projected" => self.collect_sources(source, payload)?,
            "configMap" => self.collect_entries(Kind::CONFIG_MAP, source, payload)?,
            "secret" => self.collect_entries(Kind::SECRET, source, payload)?,
            "downwardAPI" => {
                for item in source.items("/items") {
                    let text = match item.get("resourceFieldRef") {
                        Some(reference) => container_resource(self.pod, "", reference),
                        None => pod_field(self.pod, &item["fieldRef"]),
                    };
                    payload.add_item(item, text.into());
                }
            }
            // That is `serviceAccountToken`, since admission has refused the other kinds.
            _ => payload.add_item(source, TOKEN.into()),
        }
        Ok(())
    }

    /// Adds the files of all sources of a `projected` volume. The error names every source that
    /// fails, in the format of `utilerrors.NewAggregate`.
    fn collect_sources(&self, projected: &Value, payload: &mut Payload) -> Result<(), String> {
        let mut errors = Vec::new();
        let sources = projected.items("/sources").iter();
        for (kind, source) in sources.flat_map(|entry| entry.fields("")) {
            if let Err(error) = self.collect_files(kind, source, payload)
                && !errors.contains(&error)
            {
                errors.push(error);
            }
        }
        match &errors[..] {
            [] => Ok(()),
            [error] => Err(error.clone()),
            _ => Err(format!("[{}]", errors.join(", "))),
        }
    }

    /// Adds the entries of a ConfigMap or a Secret that `items` names, or else all of them.
    fn collect_entries(
        &self,
        kind: Kind,
        source: &Value,
        payload: &mut Payload,
    ) -> Result<(), String> {
        let entries =
            entries(self.store, self.pod, kind, source).map_err(|missing| missing.to_string())?;
        let items = source.items("/items");
        if items.is_empty() {
            for (key, bytes) in entries {
                payload.add(&key, None, bytes);
            }
            return Ok(());
        }
        for item in items {
            let key = item.text("/key");
            match entries.get(key) {
                Some(bytes) => payload.add_item(item, bytes.clone()),
                None if source["optional"] == true => {}
                None if kind == Kind::SECRET => {
                    return Err(format!("references non-existent secret key: {key}"));
                }
                None => {
                    return Err(format!(
                        "configmap references non-existent config key: {key}"
                    ));
                }
            }
        }
        Ok(())
    }
}

/// Returns a tmpfs with the files in a directory that is named after the time. [`DATA_LINK`] leads
/// to that, and each top-level name leads into [`DATA_LINK`].
fn write_files(payload: Payload, time: Millis) -> Result<Disk, MountError> {
    let now = to_unix(time);
    let mut disk = tmpfs("tmpfs", MEMORY_BYTES, now);
    let mut install = |path: String, inode: Inode| {
        let result = disk.install(&path, inode);
        result.map_err(|errno| MountError::SetUp(format!("{path}: {errno}")))
    };
    let link = |target: &str| Inode::new(Content::Symlink(target.into()), 0o777, now);

    let digits = timestamp(time).replace(['-', 'T', ':'], "_");
    let version = format!("..{}", digits.replace('Z', ".0"));
    install(format!("/{version}"), Inode::directory(0o755, now))?;
    install(format!("/{DATA_LINK}"), link(&version))?;
    for (path, file) in payload.files {
        let name = path.split('/').nth(1).unwrap_or_default();
        install(format!("/{name}"), link(&format!("{DATA_LINK}/{name}")))?;
        let inode = Inode::file(file.bytes, file.mode as u32 & 0o777, now);
        install(format!("/{version}{path}"), inode)?;
    }
    Ok(disk)
}

/// A ConfigMap is no secret, so the kubelet writes it to its disk. `df` and `ls` show that.
fn look_like_node_disk(disk: &mut Disk) {
    disk.device = "/dev/sda1".into();
    disk.format = "ext4";
    disk.capacity = 100 << 30;
    disk.set_attributes("/", false, |root| root.mode = 0o777);
}
