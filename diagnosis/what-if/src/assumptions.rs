//! Selects the assumptions that the input cannot confirm and that could change the verdict.

use crate::report::Report;
use crate::{PodOutcome, Verdict, gaps};
use std::collections::BTreeSet;
use tsunagu_convert::shell::cluster_warning;
use tsunagu_convert::text::{format_kind, format_list};
use tsunagu_convert::workload_key;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::{Eta, PodImpact};
use tsunagu_parser::observed::Kind;

impl Report<'_, '_> {
    pub(crate) fn assumptions(&self, verdict: Verdict, pods: &[PodOutcome]) -> Vec<Text> {
        let mut assumptions = Vec::from_iter(cluster_warning(self.index.observed));
        if verdict == Verdict::ProblemFound {
            self.add_missing_remedies(pods, &mut assumptions);
        } else {
            self.add_missing_obstacles(pods, &mut assumptions);
        }
        assumptions
    }

    /// Adds what could let a stuck pod run after all.
    fn add_missing_remedies(&self, pods: &[PodOutcome], assumptions: &mut Vec<Text>) {
        let likely = &self.simulation.likely;
        let is_stuck = |impact: &&PodImpact| !matches!(impact.ready, Eta::Within(..));
        let stuck = || self.relevant_pods(likely).filter(is_stuck);
        let mut new_pods = stuck().filter_map(|impact| impact.end.pod(impact.successor?));
        if new_pods.any(|pod| pod.node_id().is_none()) {
            assumptions.push(localized!(
                "オートスケーラーはノードを追加しないものとします。",
                "No autoscaler adds a node."
            ));
        }
        if self.action.is_outage() && stuck().next().is_some() {
            assumptions.push(localized!(
                "Node の削除や out-of-service taint の付与は行われないものとします。",
                "Nothing deletes the Node object or adds the out-of-service taint to it."
            ));
        }
        let is_active = |pod: &PodOutcome| {
            let namespace = self.index.observed.namespaces.get("", &pod.namespace);
            !namespace.is_some_and(|namespace| namespace.is_terminating())
        };
        if pods.iter().any(|pod| pod.is_rejected && is_active(pod)) {
            assumptions.push(localized!(
                "新しい Pod は Pod セキュリティの適用除外ではなく、Admission Webhook にも修正されないものとします。",
                "The new pods are not exempt from Pod Security, and no admission webhook makes them comply."
            ));
        }
    }

    /// Adds what could cause a problem after all.
    fn add_missing_obstacles(&self, pods: &[PodOutcome], assumptions: &mut Vec<Text>) {
        let observed = self.index.observed;
        let stopped = || {
            let impacts = self.relevant_pods(&self.simulation.likely);
            impacts.filter_map(|impact| self.simulation.pod(impact.pod))
        };
        let scaled = self.target.scaled.map(|workload| workload.key());
        let workloads: BTreeSet<_> = stopped().filter_map(workload_key).chain(scaled).collect();
        let replicas = self.action.replicas().unwrap_or(1);
        let active: Vec<&str> = workloads
            .into_iter()
            .flat_map(|key| observed.autoscalers_of(key))
            .filter(|autoscaler| autoscaler.enforced_replicas(replicas).is_some())
            .filter(|autoscaler| autoscaler.max_replicas != Some(autoscaler.min_replicas))
            .map(|autoscaler| &*autoscaler.meta.name)
            .collect();
        if !active.is_empty() {
            let names = format_list(&active);
            assumptions.push(localized!(
                "HorizontalPodAutoscaler {names} は、メトリクスによるスケーリングを行わないものとします。",
                "HorizontalPodAutoscaler {names} does not scale in response to metrics."
            ));
        }

        if !pods.is_empty() {
            let template = |pod| {
                observed
                    .controller_of(pod)
                    .map_or(pod, |owner| &owner.template)
            };
            let kinds: BTreeSet<&str> = stopped()
                .map(template)
                .chain(self.target.scaled.map(|workload| &workload.template))
                .flat_map(|pod| pod.constraints.referenced_kinds.iter().copied())
                .collect();
            if !kinds.is_empty() {
                let kinds = Vec::from_iter(kinds).join(", ");
                assumptions.push(localized!(
                    "新しい Pod が参照する次のリソースは存在し、変更されていないものとします: {kinds}。",
                    "The objects of these kinds that the new pods refer to exist and have not changed: {kinds}."
                ));
            }
        }

        let mut unlisted = gaps::unlisted_policies(observed, self.action, !pods.is_empty());
        unlisted.retain(|kind| !gaps::is_known_unread(observed, *kind));
        if unlisted.pop_if(|kind| *kind == Kind::Namespace).is_some() {
            assumptions.push(localized!(
                "入力に Namespace がないため、Pod セキュリティは新しい Pod を許可するものとします。",
                "Pod Security accepts the new pods. To check this, add the Namespace objects to the input."
            ));
        }
        if !unlisted.is_empty() {
            let kinds = Vec::from_iter(unlisted.into_iter().map(format_kind)).join(", ");
            assumptions.push(localized!(
                "入力にない次のリソースは、クラスターにもないものとします: {kinds}。",
                "The cluster has no objects of the following kinds, because none appear in the input: {kinds}."
            ));
        }
    }
}
