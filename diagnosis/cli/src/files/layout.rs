//! Classifies the files in a support bundle, based on the directory layouts of common tools.

use std::collections::HashSet;
use std::ffi::OsStr;
use std::path::Path;
use tsunagu_parser::observed::Kind;

/// The maximum indentation of a top-level field. kubectl indents JSON by four spaces, and the other
/// supported formats use fewer.
const TOP_LEVEL_INDENT: usize = 4;
/// The name that `kubectl cluster-info dump` gives to the log of each pod.
const CLUSTER_INFO_LOG: &str = "logs.txt";

/// The type of a file, as inferred from its name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Content {
    Objects,
    Log,
    Text,
    /// An archive inside the bundle, which is not opened.
    Archive,
}

impl Content {
    fn from_extension(extension: &str) -> Option<Content> {
        match extension {
            "json" | "yaml" | "yml" => Some(Content::Objects),
            "log" => Some(Content::Log),
            "out" | "txt" => Some(Content::Text),
            "tar" | "tgz" | "zip" => Some(Content::Archive),
            _ => None,
        }
    }
}

/// Returns whether the name of a file or directory marks it as hidden.
pub(super) fn is_hidden(name: &str) -> bool {
    name.starts_with('.')
}

/// Returns whether a file has one of the extensions that `kubectl apply` reads from a directory.
pub(crate) fn is_manifest(path: &Path) -> bool {
    let extension = path.extension().and_then(OsStr::to_str);
    extension.and_then(Content::from_extension) == Some(Content::Objects)
}

/// Returns whether a name ends in the extension of a [`Content`] type or in `.gz`.
pub(crate) fn has_known_extension(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, extension)| {
        extension == "gz" || Content::from_extension(extension).is_some()
    })
}

/// Returns what the file at `path` in a bundle contains, or `None` if it is not read.
pub(super) fn content_of(path: &str) -> Option<Content> {
    if path.split('/').any(is_hidden) {
        return None;
    }
    let name = path.rsplit('/').next()?.trim_end_matches(".gz");
    let Some((stem, extension)) = name.rsplit_once('.') else {
        return Some(Content::Text);
    };
    match Content::from_extension(extension) {
        // A stem that ends in `.log` belongs to a rotated log, such as `0.log.1`.
        Some(Content::Text) | None if name == CLUSTER_INFO_LOG || stem.ends_with(".log") => {
            Some(Content::Log)
        }
        content => content,
    }
}

/// Returns the namespace and name of the pod whose log is at `path`, in the layouts of common
/// tools.
pub(super) fn pod_of_log(path: &str) -> Option<(&str, &str)> {
    if content_of(path) != Some(Content::Log) {
        return None;
    }
    match path.split('/').collect::<Vec<_>>()[..] {
        // oc adm must-gather
        [.., "namespaces", namespace, "pods", pod, _, _, "logs", _]
        // kubectl cluster-info dump
        | [.., namespace, pod, CLUSTER_INFO_LOG]
        // troubleshoot.sh, and the support bundles of Longhorn and Harvester
        | [.., "logs", namespace, pod, _] => Some((namespace, pod)),
        // The kubelet's /var/log/pods/NAMESPACE_POD_UID, as in `kind export logs`
        [.., "pods", directory, _, _] => {
            let (namespace, rest) = directory.split_once('_')?;
            Some((namespace, rest.split_once('_')?.0))
        }
        _ => None,
    }
}

/// Returns the text of a YAML or JSON file in a form that the parser reads, or `None` if it has no
/// objects that are relevant to a diagnosis, which is true of most files in a bundle.
pub(super) fn relevant_objects(path: &str, text: String) -> Option<String> {
    // Before 2022, troubleshoot.sh saved a list as a bare array, whose items have no kind.
    if text.starts_with('[')
        && let Some(kind) = troubleshoot_kind(path)
    {
        return Some(format!(
            "{{\"kind\": \"{kind}List\", \"items\": {}}}\n",
            text.trim_end()
        ));
    }

    let fields = |key| text.lines().filter_map(move |line| parse_field(line, key));
    if fields("kind").next().is_none() {
        // The file may be JSON on one line, or cut off before its first `kind`.
        let has_version = fields("apiVersion").any(|(column, _)| column <= TOP_LEVEL_INDENT);
        return (text.contains("\"kind\"") || has_version).then_some(text);
    }
    // Ignore the `kind` in references such as `ownerReferences`. The `kind` of an object or a typed
    // list has the same indentation as a `metadata` key.
    let object_columns: HashSet<usize> = fields("metadata").map(|(column, _)| column).collect();
    let is_relevant = fields("kind").any(|(column, kind)| {
        let kind = kind.trim_end_matches("List");
        object_columns.contains(&column)
            && (Kind::from_name(kind) != Kind::Other || kind.starts_with("VolumeSnapshot"))
    });
    // Keep a truncated file so that the parser reports it. The missing part may be relevant.
    let is_cut_off = text.starts_with(['{', '[']) && !text.trim_end().ends_with(['}', ']']);
    (is_relevant || is_cut_off).then_some(text)
}

/// Returns the column and the value of a line of YAML or JSON, if it has this key.
fn parse_field<'l>(line: &'l str, key: &str) -> Option<(usize, &'l str)> {
    let field = line.trim_start_matches([' ', '-']);
    let rest = field.trim_start_matches('"').strip_prefix(key)?;
    let value = rest.trim_start_matches('"').strip_prefix(':')?;
    let value = value.split(" #").next()?;
    Some((
        line.len() - field.len(),
        value.trim_matches([' ', '"', '\'', ',']),
    ))
}

/// Returns the kind of the objects in a file of a troubleshoot.sh bundle.
fn troubleshoot_kind(path: &str) -> Option<&'static str> {
    let (_, rest) = path.split_once("cluster-resources/")?;
    Some(match rest.strip_suffix(".json")?.split('/').next()? {
        "pods" => "Pod",
        "events" => "Event",
        "nodes" => "Node",
        "pvcs" => "PersistentVolumeClaim",
        "pvs" => "PersistentVolume",
        "storage-classes" => "StorageClass",
        "deployments" => "Deployment",
        "replicasets" => "ReplicaSet",
        "statefulsets" => "StatefulSet",
        "jobs" => "Job",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn logs_are_attributed_to_their_pod() {
        for path in [
            "dump/shop/web-0/logs.txt",
            "bundle/cluster-resources/pods/logs/shop/web-0/app-previous.log",
            "logs/shop/web-0/app.log.1",
            "image/namespaces/shop/pods/web-0/app/app/logs/current.log",
            "node-a/pods/shop_web-0_1f6a/app/0.log",
        ] {
            assert_eq!(pod_of_log(path), Some(("shop", "web-0")), "{path}");
        }
        for path in ["logs/shop/web-0/pod.yaml", "node-a/kubelet.log"] {
            assert_eq!(pod_of_log(path), None, "{path}");
        }
    }

    #[test]
    fn only_files_with_relevant_objects_are_kept() {
        for (text, expected) in [
            (
                "items:\n- kind: Service\n- kind: Pod\n  metadata: {}\nkind: List\n",
                true,
            ),
            ("{\n  \"kind\": \"PodList\",\n  \"metadata\": {}\n}", true),
            ("{\"kind\": \"Pod\"}", true),
            ("metadata:\n  managedFields:\n    - apiVersion: v1\n", false),
            ("kind: Pod # comment\nmetadata: {}\n", true),
            ("{\n  \"apiVersion\": \"v1\",\n  \"ite", true),
            (
                "kind: Secret\nmetadata:\n  ownerReferences:\n  - kind: Pod\n",
                false,
            ),
            ("[\n  {\n    \"kind\": \"APIResourceList\"\n  }\n]", false),
            (
                "items:\n- metadata: {}\n  involvedObject:\n    kind: Pod\n",
                false,
            ),
            ("[{\"severity\": \"debug\"}]", false),
        ] {
            assert_eq!(
                relevant_objects("a", text.into()).is_some(),
                expected,
                "{text}"
            );
        }
    }

    #[test]
    fn a_bare_array_gets_its_kind_from_its_path() {
        let array = "[\n  {\n    \"metadata\": {\"name\": \"web-0\"}\n  }\n]";
        let list = relevant_objects("b/cluster-resources/pods/shop.json", array.into());
        let state = tsunagu_parser::read(&list.unwrap_or_default());
        assert_eq!(
            state.pods.get("", "web-0").map(|pod| pod.meta.line),
            Some(2)
        );
        assert!(!state.has_incomplete_document);
    }
}
