//! Plans that keep a pod on the node that has the files of its `hostPath`.

use super::{Context, Fix, Plan};
use crate::diagnostic::action::{Action, PodEdit};
use crate::text::localized;
use tsunagu_convert::{ObjectRef, name};
use tsunagu_effects::Data;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{HOSTNAME, Label};
use tsunagu_parser::observed::Pod;

impl Context<'_> {
    /// Returns the plan that brings the first pod whose files a fix leaves behind to those files.
    pub(super) fn return_to_files(&self, fix: &Fix) -> Option<Plan> {
        fix.missing_data().iter().find_map(|missing| {
            let Data::Files { path, node } = &missing.data else {
                return None;
            };
            let pod = missing.pod.find(&self.input.pods)?;
            (self.restore_labels(pod, path, node.as_deref()))
                .or_else(|| self.tie_to_node(pod, path, node.as_deref()?))
        })
    }

    /// Gives the node with the files the labels that a pod selects, if no node has them. A label of
    /// Kubernetes, such as the zone, describes the machine, and so is not for a person to set.
    fn restore_labels(&self, pod: &Pod, path: &str, node: Option<&str>) -> Option<Plan> {
        let nodes = || self.input.nodes.iter();
        let known = node.and_then(|name| self.input.nodes.get("", name));
        let selected = pod.selector.iter().map(|it| it.value.clone());
        let labels = Vec::from_iter(selected.filter(|label| match known {
            Some(node) => !node.labels.contains(label),
            None => nodes().any(|node| !node.labels.contains(label)),
        }));
        let is_own = |(key, _): &(String, String)| !key.contains("kubernetes.io/");
        if labels.is_empty() || !labels.iter().all(is_own) || nodes().any(|it| pod.selects(it)) {
            return None;
        }
        let list = Vec::from_iter(labels.iter().map(|(key, value)| format!("{key}={value}")));
        let list = list.join(", ");
        let description = match node {
            Some(node) => localized!(
                "{path} のファイルがある {node} に、ラベル {list} を付けます。",
                "Label {node}, which has the files in {path}, with {list}."
            ),
            None => localized!(
                "そのノードにラベル {list} を付けます。",
                "Label that node with {list}."
            ),
        };
        let workload = self.workload(pod).map(|it| it.object);
        let label = Action::LabelNode {
            object: workload.unwrap_or_else(|| ObjectRef::from_object(pod)),
            node: node.map(Into::into),
            path: path.into(),
            labels,
        };
        Some(Plan::new(description, [label]))
    }

    /// Ties a pod to a node, unless other replicas would have to follow it there.
    fn tie_to_node(&self, pod: &Pod, path: &str, node: &str) -> Option<Plan> {
        let world = &self.outcome.world;
        let id = ObjectRef::from_object(pod).find_pod(self.outcome.forecast.world())?;
        let owner = self.workload_id(id).and_then(|it| world.workload(it));
        self.input
            .nodes
            .get("", node)
            .filter(|_| owner.is_none_or(|it| it.spec.replicas == 1))?;
        let node_id = world.node_named(&name(node)?)?;
        let edit = PodEdit::Selector {
            remove: self.conflicting_keys(id, node_id)?,
            host: Some(Label::find(&world.node(node_id)?.labels, HOSTNAME)?.into()),
        };
        let (Text { ja, en }, actions) = self.edit_pod(id, edit)?;
        let description = localized!(
            "{ja}、{path} のファイルがある {node} で実行します。",
            "{en} so that the pod runs on {node}, which has its files in {path}."
        );
        Some(Plan::new(description, actions))
    }
}
