//! Says once what a request has introduced that the playground accepts, but does not act on.

use super::{Cluster, fields, platforms};
use crate::json::JsonExt;
use crate::objects::{ClassExt, PodSpecExt, StorageExt, VolumeExt, WorkloadExt};
use crate::runtime::{Source, is_valid_image, surely_exists};
use crate::store::{Kind, Object};
use tsunagu_i18n::{Text, localized};
use tsunagu_manifests::drivers::{NO_PROVISIONER, is_well_known_class};
use tsunagu_shell::normalize;

const PROGRAM_DIRECTORIES: [&str; 6] = ["/", "/bin", "/lib", "/usr", "/usr/bin", "/usr/lib"];

impl Cluster {
    /// `old` is the version of the object before the request, if it had one.
    pub(super) fn note_assumptions(&mut self, object: &Object, old: Option<&Object>) {
        let ignored = |it| fields::check(it).unwrap_or_default();
        let (mut names, before) = (ignored(object), old.map(ignored).unwrap_or_default());
        names.retain(|it| !before.contains(it) && self.runtime.notes.is_news(it));
        if !names.is_empty() {
            let (key, names) = (&object.key, names.join(", "));
            self.runtime.notes.push(localized!(
                "{key} の次の設定は保存されるが、その効果はシミュレートされない: {names}",
                "These settings of {key} are stored, but their effect is not simulated: {names}"
            ));
        }
        let before = old.map(|it| self.assumptions(it)).unwrap_or_default();
        for note in self.assumptions(object) {
            if !before.contains(&note) {
                self.runtime.notes.say(note);
            }
        }
    }

    /// Returns a note on each thing outside the API that an object relies on.
    fn assumptions(&self, object: &Object) -> Vec<Text> {
        let images = object
            .pod_spec()
            .all_containers()
            .map(|it| it.text("/image"));
        let assumed = images.filter(|it| is_valid_image(it) && !surely_exists(it));
        let mut notes = Vec::from_iter(assumed.map(|image| {
            localized!(
                "イメージ {image} は取得せず、存在するものとして扱う。",
                "The image {image} is assumed to exist. Nothing is pulled."
            )
        }));
        for volume in object.pod_spec().volumes().iter().chain([&object["spec"]]) {
            notes.extend(match Source::of(volume) {
                Source::Export(server, path) => Some(localized!(
                    "エクスポート {server}{path} は、サーバー名を解決できれば、存在して誰でも書き込めるものとして扱う。",
                    "If its server's name resolves, the export {server}{path} is assumed to exist, and to let everybody write."
                )),
                Source::Disk(disk) if !self.runtime.disks.contains_key(&disk) => {
                    let (driver, handle) = disk.split_once('^').unwrap_or_default();
                    self.has_driver(driver).then(|| localized!(
                        "ボリューム {handle} は、存在して中身が空のものとして扱う。",
                        "The volume {handle} is assumed to exist, and to be empty."
                    ))
                }
                _ => None,
            });
        }
        if let Some(name) = object.pod_spec()["serviceAccountName"]
            .as_str()
            .filter(|it| *it != "default")
            && self
                .store
                .get(&object.key.sibling(Kind::SERVICE_ACCOUNT, name))
                .is_none()
        {
            notes.push(localized!(
                "ServiceAccount {name} がまだない。ここでは Pod が動くが、実際のクラスターはそれができるまで Pod を作らない。",
                "There is no ServiceAccount {name} yet. Pods run here without it, but a real cluster refuses to create them."
            ));
        }
        notes.extend(self.parameter_notes(object));
        let mounts = object
            .pod_spec()
            .all_containers()
            .flat_map(|it| it.items("/volumeMounts"));
        let paths = mounts.map(|it| normalize(it.text("/mountPath")));
        for path in paths.filter(|it| PROGRAM_DIRECTORIES.contains(&&**it)) {
            notes.push(localized!(
                "{path} にマウントしたボリュームはイメージのプログラムを隠すため、実際のコンテナは起動しないことが多い。ここでは動く。",
                "A volume at {path} hides the image's programs, so a real container often fails to start. Here, it runs."
            ));
        }
        let driver = match object.key.kind {
            Kind::CLASS => object.provisioner(),
            Kind::CSI_DRIVER => &object.key.name,
            _ => object.csi_driver().unwrap_or_default(),
        };
        if !driver.is_empty() && !self.has_driver(driver) {
            notes.push(localized!(
                "{driver} はこのクラスターで動いていないため、ボリュームの作成もマウントもできない。disk.csi.example は使える。",
                "{driver} does not run in this cluster, so it creates and mounts no volumes. You can use disk.csi.example."
            ));
        } else if driver.contains('/') && driver != NO_PROVISIONER {
            notes.push(provisioner_note(driver));
        }
        let claims = object.claim_templates().iter().chain([&**object]);
        for class in claims.filter_map(|claim| claim.class_name()) {
            if is_well_known_class(class)
                && self.store.get(&Kind::CLASS.key("", class)).is_none()
                && !self.platform_classes.is_available(class)
                && !self.has_volume_of(class)
            {
                notes.push(localized!(
                    "このクラスターに StorageClass {class} はない。一覧は kubectl get sc で確認できる。",
                    "This cluster has no StorageClass {class}. kubectl get sc lists those that it has."
                ));
            }
        }
        notes
    }
}

/// Says how a provisioner that is not a CSI driver differs here.
fn provisioner_note(name: &str) -> Text {
    if platforms::source_template(name).is_none() {
        localized!(
            "{name} の PV は、ここでは CSI ボリュームとして表示される。実際のものは別の種類になる。",
            "The PVs of {name} appear as CSI volumes here. Real ones are of another type."
        )
    } else if name.starts_with("kubernetes.io/") {
        localized!(
            "実際のクラスターは {name} の処理を CSI ドライバーに任せ、イベントやアノテーションにもその名前を使う。",
            "A real cluster hands {name} over to a CSI driver, and names that in events and annotations."
        )
    } else {
        localized!(
            "プロビジョナー {name} は、その Pod の有無や設定に関係なく、動いているものとして扱う。",
            "The provisioner {name} is assumed to run, whatever pods or settings it has."
        )
    }
}
