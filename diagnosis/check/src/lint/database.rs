//! Finds the well-known databases whose data is not on their PVC, is shared by two pods, or cannot
//! be initialized.

use super::{Mistake, setting_words};
use crate::explain::describe;
use crate::fix;
use crate::report::{Certainty, CheckRule, Step};
use std::path::{Path, PathBuf};
use tsunagu_convert::manifests::{group, mounts};
use tsunagu_i18n::localized;
use tsunagu_model::cluster::WorkloadKind;
use tsunagu_parser::observed::Claim;
use tsunagu_parser::unapplied::{Controller, FieldPath, Manifest, Spec};

/// A row of `databases.txt`, for one version of an image.
#[derive(Debug, PartialEq)]
struct Image {
    /// The endings of a first argument that starts the server, separated by commas.
    programs: &'static str,
    /// The default data directory.
    directory: String,
    /// The `VOLUME` of the image that contains that directory.
    volume: Option<&'static str>,
    /// The environment variable or `--option` that moves the directory.
    setting: &'static str,
}

impl Image {
    /// Looks up an image reference such as `docker.io/library/postgres:16-alpine`.
    fn find(reference: &str) -> Option<Image> {
        let (name, digest) = reference.split_once('@').unwrap_or((reference, ""));
        let (name, tag) = name
            .rsplit_once(':')
            .filter(|(_, tag)| !tag.contains('/'))
            .unwrap_or((name, ""));
        let name = match name.split_once('/') {
            Some((registry, rest)) if registry.contains(['.', ':']) => rest,
            _ => name,
        };
        let name = name
            .rsplit("library/")
            .next()?
            .replace("bitnamilegacy/", "bitnami/");
        // Images of PostgreSQL extensions have tags such as `2.17-pg16`.
        let version = tag
            .rsplit("pg")
            .next()?
            .split(|c: char| !c.is_ascii_digit())
            .next()?;
        let major: Option<u32> = version.parse().ok();
        let is_latest = digest.is_empty() && tag.chars().all(|c| c.is_ascii_lowercase());

        include_str!("databases.txt").lines().find_map(|row| {
            let columns = Vec::from_iter(row.split_whitespace());
            let [
                image,
                versions,
                programs,
                directory,
                volume,
                setting,
                _source,
            ] = columns[..]
            else {
                return None;
            };
            let (first, last) = versions.split_once("..").unwrap_or_default();
            let first = first.parse().unwrap_or(0);
            let has_version = match major {
                Some(major) => (first..=last.parse().unwrap_or(u32::MAX)).contains(&major),
                None => versions == "*" || is_latest && last.is_empty(),
            };
            (image == name && has_version).then(|| Image {
                programs,
                directory: directory.replace("{major}", &major.unwrap_or(first).to_string()),
                volume: Some(volume).filter(|volume| *volume != "-"),
                setting,
            })
        })
    }
}

/// A container that runs a database server.
struct Server<'m> {
    workload: &'m Manifest,
    container: FieldPath,
    image: Image,
    /// The manifests of the application, among which its ConfigMaps are looked up.
    manifests: &'m [Manifest],
}

/// Where a server keeps its data.
enum DataLocation {
    /// On this entry of `volumeMounts`.
    Mount(FieldPath),
    /// Somewhere on this entry of `volumeMounts`, which a configuration file or option mentions.
    Configured(FieldPath),
    /// In this directory, which is removed with the pod.
    Container(String),
}

/// Returns the PVC or volume claim template behind the PVC `name` of a workload.
pub(super) fn definition<'m>(
    workload: &'m Manifest,
    name: &str,
    manifests: &[&'m Manifest],
) -> Option<&'m Claim> {
    let key = ("PersistentVolumeClaim", workload.namespace(), name);
    let objects = manifests
        .iter()
        .filter(|other| group::object_key(other) == key);
    let is_template =
        |claim: &&Claim| name.starts_with(&format!("{}-{}-", claim.meta.name, workload.name()));
    let mut claims = objects.flat_map(|object| group::claims(object));
    claims
        .next()
        .or_else(|| group::claims(workload).find(is_template))
}

/// Returns the mistakes of the database servers in a workload. `is_new_disk` tells whether the PVC
/// with some name gets a newly formatted disk.
pub(super) fn mistakes<'m>(
    workload: &'m Manifest,
    manifests: &'m [Manifest],
    is_new_disk: impl Fn(&str) -> bool,
) -> Vec<Mistake<'m>> {
    match &workload.spec {
        Spec::Workload(Controller::Job | Controller::CronJob, _) => return Vec::new(),
        Spec::Workload(_, spec) if group::has_storage(spec) => {}
        _ => return Vec::new(),
    }
    let mistake = |server: Server<'m>| {
        Some(match server.data_location()? {
            DataLocation::Mount(entry) | DataLocation::Configured(entry) => [
                server.concurrent_writers(&entry),
                server.on_volume_root(&entry, &is_new_disk),
            ],
            DataLocation::Container(directory) => [server.data_not_on_volume(&directory), None],
        })
    };
    let mistakes = servers(workload, manifests).filter_map(mistake);
    mistakes.flatten().flatten().collect()
}

/// Returns the name and the data directory of each container that runs a database on a volume.
pub(super) fn directories<'m>(
    workload: &'m Manifest,
    manifests: &'m [Manifest],
) -> Vec<(&'m str, PathBuf)> {
    let on_volume = servers(workload, manifests)
        .filter(|it| matches!(it.data_location(), Some(DataLocation::Mount(_))));
    Vec::from_iter(on_volume.filter_map(|server| {
        Some((
            server.text(&server.container, "name")?,
            server.directory()?.into(),
        ))
    }))
}

fn servers<'m>(
    workload: &'m Manifest,
    manifests: &'m [Manifest],
) -> impl Iterator<Item = Server<'m>> {
    let containers = match workload.spec {
        Spec::Workload(controller, _) => Some(controller.template_path().join("spec.containers")),
        _ => None,
    };
    let containers = containers.into_iter().flat_map(|it| workload.items(it));
    containers.filter_map(move |container| {
        let server = Server {
            workload,
            image: Image::find(workload.text(&container.join("image"))?)?,
            container,
            manifests,
        };
        // The image may only provide a client or a shell.
        let program = server.words().next().filter(|word| !word.starts_with('-'));
        let mut programs = server.image.programs.split(',');
        (program.is_none_or(|path| programs.any(|name| path.ends_with(name)))).then_some(server)
    })
}

impl<'m> Server<'m> {
    fn text(&self, parent: &FieldPath, key: &str) -> Option<&'m str> {
        self.workload.text(&parent.join(key))
    }

    fn items(&self, key: &str) -> impl Iterator<Item = FieldPath> + use<> {
        self.workload.items(self.container.join(key))
    }

    /// Returns the words of `command` and `args`.
    fn words(&self) -> impl Iterator<Item = &'m str> + use<'m> {
        let workload = self.workload;
        let words = self.items("command").chain(self.items("args"));
        words.filter_map(move |word| workload.text(&word))
    }

    /// Returns the ConfigMap or Secret whose name is at `parent.key`.
    fn configuration(&self, kind: &str, parent: &FieldPath, key: &str) -> Option<&'m Manifest> {
        let wanted = (kind, self.workload.namespace(), self.text(parent, key)?);
        self.manifests
            .iter()
            .find(|manifest| group::object_key(manifest) == wanted)
    }

    /// Returns the data directory, or `None` if the input does not show it.
    fn directory(&self) -> Option<&str> {
        let (name, default) = (self.image.setting, self.image.directory.as_str());
        if name.starts_with('-') {
            let mut words = self
                .words()
                .flat_map(|word| word.split(['=', ' ']))
                .skip_while(|word| *word != name);
            return words.nth(1).or(Some(default));
        }
        let data = |key: &str| FieldPath::from("data").key(key);
        if let Some(entry) = self
            .items("env")
            .filter(|entry| self.text(entry, "name") == Some(name))
            .last()
        {
            let reference = entry.join("valueFrom.configMapKeyRef");
            let from_config_map = || {
                let config_map = self.configuration("ConfigMap", &reference, "name")?;
                config_map.text(&data(self.text(&reference, "key")?))
            };
            return self.text(&entry, "value").or_else(from_config_map);
        }
        let mut value = None;
        // A Secret is assumed to hold only credentials, unless the input shows otherwise.
        for source in self.items("envFrom") {
            if let Some(secret) = self.configuration("Secret", &source, "secretRef.name") {
                if secret.has(&data(name)) {
                    return None;
                }
                value = secret
                    .text(&FieldPath::from("stringData").key(name))
                    .or(value);
            } else if self.workload.has(&source.join("configMapRef")) {
                let config_map = self.configuration("ConfigMap", &source, "configMapRef.name")?;
                value = config_map.text(&data(name)).or(value);
            }
        }
        value.or(Some(default))
    }

    /// Returns the writable entries of `volumeMounts` that refer to a PVC.
    fn claim_mounts(&self) -> Vec<FieldPath> {
        let is_claim = |entry: &FieldPath| {
            mounts::claim_of(self.workload, entry).is_some()
                && self.text(entry, "readOnly") != Some("true")
        };
        self.items("volumeMounts").filter(is_claim).collect()
    }

    /// Returns whether an argument, a variable or a mounted ConfigMap has a setting such as
    /// `data_directory` whose value is within `path`, and not on the image's own volume.
    fn is_configured_with(&self, path: &str) -> bool {
        let config_maps = self.items("volumeMounts").filter_map(|entry| {
            self.configuration(
                "ConfigMap",
                &mounts::volume_of(self.workload, &entry)?,
                "configMap.name",
            )
        });
        let files =
            config_maps.flat_map(|config_map| config_map.leaves(&"data".into()).into_values());
        let variables = self
            .items("env")
            .flat_map(|entry| ["name", "value"].map(|key| self.text(&entry, key)));
        let texts = self
            .words()
            .chain(variables.flatten())
            .map(String::from)
            .chain(files);
        let text = Vec::from_iter(texts).join(" ");
        let words = setting_words(&text);
        let words = Vec::from_iter(
            words
                .map(|word| word.trim_start_matches('-'))
                .filter(|word| !word.is_empty()),
        );
        let usual = self.image.volume.unwrap_or(&self.image.directory);
        words.array_windows().any(|[name, value]| {
            let (name, value) = (name.to_lowercase(), Path::new(value));
            let is_data = name.contains("data") || ["d", "dbpath", "dir", "path"].contains(&&*name);
            let is_hidden = value.starts_with(usual) && Path::new(usual).starts_with(path);
            is_data && value.starts_with(path) && !is_hidden
        })
    }

    /// Returns `None` if the input does not show the data directory.
    fn data_location(&self) -> Option<DataLocation> {
        let directory = self.directory()?;
        if !directory.starts_with('/') || directory.contains('$') {
            return None;
        }
        // The runtime mounts the image's VOLUME unless a volume has exactly that path, so a volume
        // on a parent directory gets none of the data.
        let depth = |path: &str| {
            Path::new(directory)
                .starts_with(path)
                .then(|| Path::new(path).iter().count())
        };
        let mounted = self
            .items("volumeMounts")
            .filter_map(|entry| Some((depth(self.text(&entry, "mountPath")?)?, entry)));
        let covering = mounted
            .max()
            .filter(|(own, _)| Some(*own) >= self.image.volume.and_then(depth));
        let mentioned = || {
            let is_mentioned = |entry: &FieldPath| {
                let path = self.text(entry, "mountPath").unwrap_or_default();
                self.is_configured_with(path)
            };
            self.claim_mounts()
                .into_iter()
                .find(is_mentioned)
                .filter(|_| directory == self.image.directory)
        };
        let is_durable = |entry: &FieldPath| {
            mounts::claim_of(self.workload, entry).is_some()
                || mounts::volume_of(self.workload, entry)
                    .is_none_or(|volume| !self.workload.has(&volume.join("emptyDir")))
        };
        let covering = covering.map(|(_, entry)| entry).filter(is_durable);
        let on_volume = covering.map(DataLocation::Mount);
        let on_volume = on_volume.or_else(|| mentioned().map(DataLocation::Configured));
        Some(on_volume.unwrap_or_else(|| DataLocation::Container(directory.into())))
    }

    /// Describes data in the container, if the server has a PVC that was presumably meant for it.
    fn data_not_on_volume(&self, directory: &str) -> Option<Mistake<'m>> {
        let workload = self.workload;
        let entries = self.claim_mounts();
        let field = match entries.first() {
            Some(entry) => entry.join("mountPath"),
            None if mounts::mounts(workload).is_empty() => self.container.join("image"),
            None => return None,
        };
        let object = describe(workload);
        let message = localized!(
            "{object} のデータは PVC の外の {directory} に書き込まれ、Pod を作り直すと失われます",
            "{object} writes its data to {directory}, which is not on its PVC and is lost with the pod"
        );
        let volume = self
            .image
            .volume
            .filter(|volume| Path::new(directory).starts_with(volume));
        let path = volume.unwrap_or(directory);
        let label = match volume.filter(|_| {
            workload
                .text(&field)
                .is_some_and(|own| Path::new(path).starts_with(own))
        }) {
            Some(_) => localized!(
                "イメージの VOLUME が {path} に別のボリュームをマウントします",
                "the image's VOLUME mounts another volume at {path}"
            ),
            None => localized!(
                "{path} には PVC がマウントされていません",
                "no PVC is mounted at {path}"
            ),
        };
        let (ja, en) = if self.needs_empty_directory() && path == directory {
            (" subPath を指定して", " with a subPath")
        } else {
            ("", "")
        };
        // This is not an edit, because the manifest does not show what the PVC already holds.
        let note = localized!(
            "Pod を変更するとデータが失われるため、先にバックアップしてください。次に、{path} に{ja} PVC をマウントして復元します。イメージの更新でディレクトリが変わった場合は、データを移行するまで以前のバージョンを使ってください。",
            "Back up the database first, because any change to the pod loses it. Then mount a PVC at {path}{en}, and restore. If a new image version moved the directory, keep the old version until you have migrated the data."
        );
        Some(Mistake {
            note: Some(note),
            claim: entries
                .first()
                .and_then(|entry| mounts::claim_of(workload, entry)),
            certainty: Certainty::WillFail,
            assumption: Some(localized!(
                "入力にない設定がデータディレクトリを変更していないと想定しています。異なる場合は、このルールを抑制してください。",
                "No configuration outside the input moves the data directory. If one does, suppress the rule."
            )),
            ..Mistake::new(CheckRule::DataNotOnVolume, workload, field, message, label)
        })
    }

    /// Returns whether the image runs `initdb`, which refuses a directory that has any entry.
    ///
    /// Source: PostgreSQL, `create_data_directory` in `src/bin/initdb/initdb.c`.
    fn needs_empty_directory(&self) -> bool {
        self.image.programs == "postgres"
    }

    /// Describes a data directory that is the root of a new file system.
    fn on_volume_root(
        &self,
        entry: &FieldPath,
        is_new_disk: impl Fn(&str) -> bool,
    ) -> Option<Mistake<'m>> {
        let (workload, directory) = (self.workload, self.directory()?);
        let claim = mounts::claim_of(workload, entry)?;
        let is_root = Path::new(self.text(entry, "mountPath")?) == Path::new(directory)
            && ["subPath", "subPathExpr"]
                .iter()
                .all(|key| self.text(entry, key).is_none());
        // An init container may remove the directory.
        let is_handled = || {
            workload
                .leaves(&"spec".into())
                .values()
                .any(|text| text.contains("lost+found"))
        };
        if !self.needs_empty_directory() || !is_root || is_handled() || !is_new_disk(&claim) {
            return None;
        }
        let object = describe(workload);
        let message = localized!(
            "PVC {claim} のルートには lost+found があるため、{object} はデータベースを初期化できません",
            "{object} cannot initialize its database, because the root of PVC {claim} contains lost+found"
        );
        let label = localized!(
            "initdb には空のディレクトリが必要です",
            "initdb needs an empty directory"
        );
        Some(Mistake {
            claim: Some(claim),
            assumption: Some(localized!(
                "ボリュームは新しい ext4 のディスクだと想定しています。異なる場合は、このルールを抑制してください。",
                "The volume is a new disk with ext4. If not, suppress the rule."
            )),
            // This is not an edit, because the manifest does not show whether the volume is new.
            note: Some(localized!(
                "新しいボリュームの場合に限り、このマウントに subPath: pgdata を追加するか、PGDATA をサブディレクトリにしてください。どちらも既存のデータベースを隠すため、PostgreSQL は空の状態で起動します。",
                "For a new volume only, add subPath: pgdata to this mount, or set PGDATA to a subdirectory. Either hides an existing database, so that PostgreSQL starts empty."
            )),
            ..Mistake::new(
                CheckRule::PostgresOnVolumeRoot,
                workload,
                entry.join("mountPath"),
                message,
                label,
            )
        })
    }

    /// Describes the replicas, or the old and new pod of an update, that share a data directory.
    fn concurrent_writers(&self, entry: &FieldPath) -> Option<Mistake<'m>> {
        let workload = self.workload;
        let Spec::Workload(_, spec) = &workload.spec else {
            return None;
        };
        // Each pod has its own volume from a template, and its own directory from `subPathExpr`.
        let claim = mounts::claim_of(workload, entry)?;
        group::claim_name_field(workload, &claim)
            .filter(|_| self.text(entry, "subPathExpr").is_none())?;
        // The scheduler keeps a second pod away from a ReadWriteOncePod PVC.
        let key = (
            "PersistentVolumeClaim",
            workload.namespace(),
            claim.as_str(),
        );
        let is_exclusive = self.manifests.iter().any(|manifest| {
            group::object_key(manifest) == key
                && manifest.text(&FieldPath::from("spec.accessModes").index(0))
                    == Some("ReadWriteOncePod")
        });
        let is_rolling = matches!(spec.strategy, Some(WorkloadKind::RollingUpdate { .. }))
            && workload.kind() == "Deployment";
        let object = describe(workload);
        let mistake = |field: &str, message, label| Mistake {
            claim: Some(claim.clone()),
            ..Mistake::new(
                CheckRule::ConcurrentWriters,
                workload,
                field.into(),
                message,
                label,
            )
        };
        let label = localized!(
            "2 つ目のサーバーは起動に失敗するか、データを破壊します",
            "the second server fails to start, or corrupts the data"
        );
        match spec.replicas {
            _ if is_exclusive => None,
            2.. => {
                let message = localized!(
                    "{object} のレプリカは、PVC {claim} の同じデータベースファイルを使います",
                    "The replicas of {object} use the same database files on PVC {claim}"
                );
                Some(Mistake {
                    note: Some(localized!(
                        "レプリカを 1 個にするか、StatefulSet の volumeClaimTemplates で各レプリカに PVC を用意してください。",
                        "Run one replica, or give each its own PVC with the volumeClaimTemplates of a StatefulSet."
                    )),
                    ..mistake("spec.replicas", message, label)
                })
            }
            1 if is_rolling => {
                let message = localized!(
                    "{object} のローリングアップデートは、PVC {claim} の同じファイルで 2 つのデータベースを実行することがあります",
                    "A rolling update of {object} can run two databases on the same files of PVC {claim}"
                );
                Some(Mistake {
                    step: Step::Rollout,
                    fix: Some(fix::recreate(workload)),
                    ..mistake("spec.strategy.type", message, label)
                })
            }
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Image;

    #[test]
    fn the_directory_depends_on_the_repository_and_the_major_version() {
        let directory = |reference| Image::find(reference).map(|image| image.directory);
        for (reference, expected) in [
            ("postgres:9.6", Some("/var/lib/postgresql/data")),
            (
                "registry.example:5000/library/postgres:17-alpine@sha256:00",
                Some("/var/lib/postgresql/data"),
            ),
            ("postgres:19.1", Some("/var/lib/postgresql/19/docker")),
            ("postgres", Some("/var/lib/postgresql/18/docker")),
            (
                "pgvector/pgvector:0.8.0-pg16",
                Some("/var/lib/postgresql/data"),
            ),
            ("postgres@sha256:00", None),
            ("postgres:${VERSION}", None),
            ("example/postgres:16", None),
        ] {
            assert_eq!(directory(reference).as_deref(), expected, "{reference}");
        }
    }

    #[test]
    fn every_row_has_all_columns() {
        for row in include_str!("databases.txt")
            .lines()
            .filter(|row| !row.starts_with('#'))
        {
            assert_eq!(row.split_whitespace().count(), 7, "{row}");
        }
    }
}
