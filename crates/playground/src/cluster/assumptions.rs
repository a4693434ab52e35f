//! Adds a note when a request introduces something that the playground accepts, but ignores or
//! cannot check. Each note is shown once. A real cluster prints none of this.

use super::{Cluster, drivers, fields, platforms, provisioner};
use crate::json::JsonExt;
use crate::notes::Notes;
use crate::objects::{ClassExt, ContainerExt, PodSpecExt, ResourceExt, VolumeExt, pod};
use crate::runtime::{Source, is_valid_image, serving_node, surely_exists};
use crate::store::{Kind, Object};
use std::collections::BTreeSet;
use tsunagu_i18n::{Text, localized};
use tsunagu_manifests::drivers::NO_PROVISIONER;
use tsunagu_shell::normalize;

const PROGRAM_DIRECTORIES: [&str; 6] = ["/", "/bin", "/lib", "/usr", "/usr/bin", "/usr/lib"];

/// Adds the notes that apply to an object, except those that already applied to its `old` version.
pub(super) fn note(cluster: &mut Cluster, object: &Object, old: Option<&Object>) {
    note_ignored_fields(&mut cluster.runtime.notes, object, old);
    note_images(&mut cluster.runtime.notes, object, old);
    let known = old.map(|old| assumptions(cluster, old)).unwrap_or_default();
    for note in assumptions(cluster, object) {
        if !known.contains(&note) {
            cluster.runtime.notes.say(note);
        }
    }
}

fn note_ignored_fields(notes: &mut Notes, object: &Object, old: Option<&Object>) {
    let ignored = |object| fields::check(object).unwrap_or_default();
    let known = old.map(ignored).unwrap_or_default();
    let mut names = ignored(object);
    names.retain(|name| !known.contains(name) && notes.is_news(name));
    if !names.is_empty() {
        let (key, names) = (&object.key, names.join(", "));
        notes.push(localized!(
            "{key} の次の設定は保存されるが、その効果はシミュレートされない: {names}",
            "These settings of {key} are stored, but their effect is not simulated: {names}"
        ));
    }
}

/// Returns a note on each thing outside the API that an object relies on.
fn assumptions(cluster: &Cluster, object: &Object) -> Vec<Text> {
    let mut notes = Vec::new();
    // The spec of a PV has the same fields as a volume.
    let volumes = object.pod_spec().volumes().iter().chain([object.spec()]);
    notes.extend(volumes.filter_map(|volume| storage_note(cluster, Source::of(volume))));
    notes.extend(service_account_note(cluster, object));
    notes.extend(provisioner::parameter_notes(&cluster.model, object));
    notes.extend(hidden_program_notes(object));
    notes.extend(repeated_claim_note(object));
    notes.extend(driver_note(cluster, object));
    notes
}

/// Says once for all images that they are not pulled, at the first new one that may not exist.
fn note_images(notes: &mut Notes, object: &Object, old: Option<&Object>) {
    let known = old.map(doubtful_images).unwrap_or_default();
    if let Some(image) = doubtful_images(object)
        .iter()
        .find(|image| !known.contains(image))
        && notes.is_news(Notes::IMAGES)
    {
        notes.push(localized!(
            "イメージは取得しない。{image} を含め、どのイメージも存在するものとして扱う。",
            "Nothing is pulled. Every image is assumed to exist, including {image}."
        ));
    }
}

/// Returns the images of an object that a registry may lack.
fn doubtful_images(object: &Object) -> Vec<&str> {
    object
        .pod_spec()
        .all_containers()
        .map(ContainerExt::image)
        .filter(|image| is_valid_image(image) && !surely_exists(image))
        .collect()
}

fn storage_note(cluster: &Cluster, source: Source) -> Option<Text> {
    match source {
        Source::Export(server, path) if serving_node(&cluster.model, &server).is_some() => {
            Some(localized!(
                "{server}{path} はノードのディレクトリだ。存在すれば、エクスポート済みとして扱う。ここでは、そのノードが停止してもアクセスできる。",
                "{server}{path} is a directory of a node, and is assumed to be exported if it exists. Here, it stays available while that node is down."
            ))
        }
        Source::Export(server, path) => Some(localized!(
            "サーバー名を解決できれば、エクスポート {server}{path} は存在し、誰でも書き込めるものとして扱う。",
            "If its server's name resolves, the export {server}{path} is assumed to exist, and to let everybody write."
        )),
        Source::Disk(disk) if !cluster.runtime.disks.contains_key(&disk) => {
            let (driver, handle) = disk.split_once('^')?;
            drivers::runs(&cluster.model, driver).then(|| {
                localized!(
                    "ボリューム {handle} は、存在して中身が空のものとして扱う。",
                    "The volume {handle} is assumed to exist, and to be empty."
                )
            })
        }
        Source::Disk(_) | Source::Host(_) => None,
    }
}

fn service_account_note(cluster: &Cluster, object: &Object) -> Option<Text> {
    let name = object.pod_spec()["serviceAccountName"].as_str()?;
    let key = object.key.sibling(Kind::SERVICE_ACCOUNT, name);
    if name == "default" || cluster.store.get(&key).is_some() {
        return None;
    }
    Some(localized!(
        "ServiceAccount {name} がまだない。ここでは Pod が動くが、実際のクラスターはそれができるまで Pod を作らない。",
        "There is no ServiceAccount {name} yet. Pods run here without it, but a real cluster refuses to create them."
    ))
}

fn hidden_program_notes(object: &Object) -> impl Iterator<Item = Text> {
    object
        .pod_spec()
        .all_containers()
        .flat_map(ContainerExt::volume_mounts)
        .map(|mount| normalize(mount.text("/mountPath")))
        .filter(|path| PROGRAM_DIRECTORIES.contains(&path.as_str()))
        .map(|path| {
            localized!(
                "{path} にマウントしたボリュームはイメージのプログラムを隠すため、実際のコンテナは起動しないことが多い。ここでは動く。",
                "A volume at {path} hides the image's programs, so a real container often fails to start. Here, it runs."
            )
        })
}

/// Source: `WaitForAttachAndMount` in `pkg/kubelet/volumemanager`, which knew a PV under only one of
/// its names in a pod.
fn repeated_claim_note(object: &Object) -> Option<Text> {
    let mut seen = BTreeSet::new();
    let volumes = object.pod_spec().volumes().iter();
    let name = volumes
        .filter_map(pod::claim_name)
        .find(|name| !seen.insert(*name))?;
    Some(localized!(
        "PVC {name} を複数のボリュームで指定した Pod は、Kubernetes 1.34 までは ContainerCreating のままになる。ここでは 1.35 以降と同じく動く。",
        "Up to Kubernetes 1.34, a pod that names PVC {name} in two volumes stays in ContainerCreating. Here it runs, as it does from 1.35."
    ))
}

/// Returns the note on the driver that a StorageClass, a CSIDriver or a PV names.
fn driver_note(cluster: &Cluster, object: &Object) -> Option<Text> {
    let driver = match object.key.kind {
        Kind::CLASS => object.provisioner(),
        Kind::CSI_DRIVER => &object.key.name,
        _ => object.csi_driver()?,
    };
    let is_class = object.key.kind == Kind::CLASS;
    match drivers::implementation(cluster, driver) {
        Some(known) if is_class && platforms::is_static_only(known) => Some(localized!(
            "{driver} はボリュームを作成しない。既存のバケットを指す PV が必要だ。",
            "{driver} creates no volumes. It needs a PV for an existing bucket."
        )),
        Some(known) if known == driver => {
            (driver.contains('/') && driver != NO_PROVISIONER).then(|| provisioner_note(driver))
        }
        Some(known) if is_class => Some(localized!(
            "{driver} を宣言する Pod が動いている間、このプロビジョナーはデフォルト設定の {known} として動く。",
            "While a pod that declares {driver} is running, that provisioner acts like {known} with default settings."
        )),
        _ => Some(absent_driver_note(driver, is_class)),
    }
}

fn absent_driver_note(name: &str, is_class: bool) -> Text {
    if drivers::is_in_tree(name) {
        localized!(
            "Kubernetes 自体は {name} でボリュームを作成できない。disk.csi.example は使える。",
            "Kubernetes itself cannot provision volumes with {name}. You can use disk.csi.example."
        )
    } else if is_class {
        localized!(
            "{name} は、動作中の Pod が PROVISIONER_NAME などで宣言しない限り、このクラスターでは動かない。disk.csi.example と share.csi.example は使える。",
            "{name} does not run in this cluster unless a running pod declares it, as with PROVISIONER_NAME. You can use disk.csi.example or share.csi.example."
        )
    } else {
        localized!(
            "{name} はこのクラスターで動いていないため、ボリュームの作成もマウントもできない。disk.csi.example は使える。",
            "{name} does not run in this cluster, so it creates and mounts no volumes. You can use disk.csi.example."
        )
    }
}

/// Says how a provisioner that is not a CSI driver differs here.
fn provisioner_note(name: &str) -> Text {
    if platforms::source_template(name).is_none() {
        localized!(
            "{name} の PV は、ここでは CSI ボリュームとして表示される。実際の PV は別の種類になる。",
            "The PVs of {name} appear as CSI volumes here. Real ones are of another type."
        )
    } else if drivers::is_in_tree(name) {
        localized!(
            "実際のクラスターは {name} の処理を CSI ドライバーに任せ、イベントやアノテーションにもそのドライバーの名前を使う。",
            "A real cluster hands {name} over to a CSI driver, and names that driver in events and annotations."
        )
    } else {
        localized!(
            "プロビジョナー {name} は、その Pod の有無や設定に関係なく、動いているものとして扱う。",
            "The provisioner {name} is assumed to be running, regardless of its pods and settings."
        )
    }
}
