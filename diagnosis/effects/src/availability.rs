//! Finds the workloads that lose too many pods at once, the driver calls that would fail, and what
//! would undo a change.

use crate::analysis::Analysis;
use std::collections::BTreeMap;
use tsunagu_convert::coverage::Coverage;
use tsunagu_convert::text::format_object;
use tsunagu_convert::{ObjectRef, name_ordinal, workload_key};
use tsunagu_i18n::{Text, localized};
use tsunagu_parser::observed::{Kind, Pod};

/// Pods that are down at the same time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outage {
    /// All of the several running replicas of this workload.
    AllReplicas(ObjectRef),
    /// More than the PodDisruptionBudget with this name allows. It only restricts evictions.
    BudgetBypassed(String),
    /// Fewer pods remain than a PodDisruptionBudget requires.
    BelowBudget {
        /// The name of the budget.
        name: String,
        /// How many of the Ready pods that it covers remain.
        remaining: u32,
        /// How many it requires.
        required: u32,
    },
}

/// Something that would undo a change to a workload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reversal {
    /// The object with the name `owner` manages the workload or its autoscaler.
    Operator {
        /// The workload.
        workload: ObjectRef,
        /// The name in the owner reference.
        owner: String,
    },
    /// A HorizontalPodAutoscaler overrides the number of replicas, or can raise it again.
    Autoscaler {
        /// The autoscaler.
        autoscaler: ObjectRef,
        /// The requested number of replicas.
        requested: u32,
        /// The number that it sets regardless of metrics.
        enforced: u32,
    },
}

impl Outage {
    /// Describes the outage.
    #[must_use]
    pub fn description(&self) -> Text {
        match self {
            Outage::AllReplicas(workload) => {
                let name = format_object(workload.kind, &workload.name);
                localized!(
                    "{name} のレプリカがすべて同時に停止します。",
                    "All replicas of {name} stop at the same time."
                )
            }
            Outage::BudgetBypassed(name) => localized!(
                "PodDisruptionBudget {name} は退避にしか適用されないため、許容数を超える Pod が同時に停止します。",
                "This bypasses PodDisruptionBudget {name}, and stops more pods at once than it allows."
            ),
            Outage::BelowBudget {
                name,
                remaining,
                required,
            } => localized!(
                "残る Ready の Pod は {remaining} 個で、PodDisruptionBudget {name} が求める {required} 個を下回ります。",
                "The number of Ready pods falls to {remaining}, below PodDisruptionBudget {name}, which requires {required}."
            ),
        }
    }
}

impl Reversal {
    /// Returns whether an autoscaler undoes the change regardless of metrics.
    #[must_use]
    pub fn is_immediate(&self) -> bool {
        matches!(self, Reversal::Autoscaler { requested, enforced, .. } if requested != enforced)
    }

    /// Describes what undoes the change.
    #[must_use]
    pub fn description(&self) -> Text {
        match self {
            Reversal::Operator { workload, owner } => {
                let workload = format_object(workload.kind, &workload.name);
                localized!(
                    "{workload} は {owner} (metadata.ownerReferences) に管理されています。直接の変更は元に戻されるので、{owner} 側を変更してください。",
                    "{workload} is managed by {owner} (metadata.ownerReferences). Make the change in that resource; otherwise, its operator will revert the change."
                )
            }
            Reversal::Autoscaler {
                autoscaler: ObjectRef { name, .. },
                requested,
                enforced,
            } if requested != enforced => localized!(
                "HorizontalPodAutoscaler {name} がレプリカ数を {enforced} に変更します。",
                "HorizontalPodAutoscaler {name} would change the number of replicas to {enforced}."
            ),
            Reversal::Autoscaler {
                autoscaler: ObjectRef { name, .. },
                ..
            } => localized!(
                "HorizontalPodAutoscaler {name} は、メトリクスに応じて再びレプリカを増やすことがあります。",
                "HorizontalPodAutoscaler {name} can add replicas again in response to metrics."
            ),
        }
    }
}

impl Analysis<'_, '_> {
    /// Records the outages that the pods that are down cause, and lets these pods come back.
    pub(crate) fn record_outages(&mut self) {
        let down = std::mem::take(&mut self.down);
        let mut outages = Vec::new();
        for budget in self.input.budgets.iter() {
            let deleted = down
                .iter()
                .filter(|(pod, is_evicted)| !is_evicted && budget.covers(pod));
            let deleted = deleted.count();
            let pods = self.input.pods.in_namespace(&budget.meta.namespace);
            let healthy = pods.filter(|pod| pod.is_ready() && budget.covers(pod));
            if deleted > 0
                && healthy.count() < budget.desired_healthy.unwrap_or(0) as usize + deleted
            {
                outages.push(Outage::BudgetBypassed(budget.meta.name.clone()));
            }
        }
        let mut counts = BTreeMap::new();
        for &(pod, is_evicted) in &down {
            let is_paced = is_evicted && self.input.budgets.iter().any(|it| it.covers(pod));
            if let Some(workload) = workload_key(pod).filter(|_| !is_paced) {
                *counts.entry(workload).or_insert(0) += 1;
            }
        }
        for ((kind, namespace, name), count) in counts {
            let replicas = self.index.replicas((kind, namespace, name)).iter();
            if count > 1 && count >= replicas.filter(|pod| pod.is_ready()).count() {
                outages.push(Outage::AllReplicas(ObjectRef::new(kind, namespace, name)));
            }
        }
        outages.retain(|outage| !self.effects.outages.contains(outage));
        self.effects.outages.extend(outages);
    }

    /// Records the budgets that a workload falls below if it is scaled down to `replicas`. A
    /// percentage or a `maxUnavailable` shrinks with the count. The quorum of a StatefulSet does
    /// not, so that is held to what the budget requires now.
    pub(crate) fn check_budgets(&mut self, workload: &ObjectRef, replicas: u32) {
        if self.replicas(workload).is_some_and(|old| old <= replicas) {
            return;
        }
        let own = self.index.pods_of(workload);
        // A StatefulSet keeps its first pods, and another workload its Ready ones.
        let is_stateful = workload.kind == Kind::StatefulSet;
        let mut kept = Vec::from_iter(own.iter().filter(|pod| is_stateful || pod.is_ready()));
        kept.sort_by_key(|pod| name_ordinal(pod.name()));
        let kept = kept.iter().take(replicas as usize);
        let kept = kept.filter(|pod| pod.is_ready()).count();
        let budgets = self.input.budgets.iter();
        for budget in budgets.filter(|budget| own.iter().any(|pod| budget.covers(pod))) {
            let pods = self.input.pods.in_namespace(&budget.meta.namespace);
            let is_other = |pod: &&Pod| !own.iter().any(|own| std::ptr::eq(*own, *pod));
            let others = pods
                .filter(|pod| pod.is_ready() && budget.covers(pod))
                .filter(is_other);
            let remaining = (kept + others.count()) as u32;
            let required =
                (budget.min_available).or(budget.desired_healthy.filter(|_| is_stateful));
            if let Some(required) = required.filter(|it| remaining < *it) {
                self.effects.outages.push(Outage::BelowBudget {
                    name: budget.meta.name.clone(),
                    remaining,
                    required,
                });
            }
        }
    }

    pub(crate) fn record_failing_calls(&mut self) {
        let mut coverage = Coverage::new(self.index);
        for class in &self.classes {
            coverage.check_class_driver(class);
        }
        for pod in self
            .unblocked
            .iter()
            .filter(|pod| !pod.is_ready() && !pod.is_finished())
        {
            coverage.check_setup(pod);
        }
        for stop in &self.effects.stops {
            if let Some(pod) = stop.observed {
                coverage.check_release(pod);
                if stop.is_replaced != Some(false) {
                    coverage.check_setup(pod);
                }
            }
        }
        self.effects.failing_calls = coverage.gaps;
    }

    pub(crate) fn check_operator(&mut self, workload: &ObjectRef) {
        if let Some(owner) = self.manifest(workload).and_then(|it| it.operator()) {
            self.add_operator(workload, owner);
        }
    }

    fn add_operator(&mut self, workload: &ObjectRef, owner: &str) {
        let reversal = Reversal::Operator {
            workload: workload.clone(),
            owner: owner.into(),
        };
        if !self.effects.reversals.contains(&reversal) {
            self.effects.reversals.push(reversal);
        }
    }

    /// Records the autoscalers that work against a new number of replicas. Returns the number that
    /// one of them sets instead.
    pub(crate) fn check_autoscalers(
        &mut self,
        workload: &ObjectRef,
        requested: u32,
    ) -> Option<u32> {
        let is_scaled_down = (self.manifest(workload)).is_none_or(|it| requested < it.replicas);
        let mut overridden = None;
        for autoscaler in self.input.autoscalers_of(workload.key()) {
            // Zero replicas switch an autoscaler off, but not what manages it, such as KEDA.
            if let Some(owner) = autoscaler.meta.owners.first() {
                self.add_operator(workload, &owner.name);
            }
            let is_pinned = self.pinned.contains(&ObjectRef::from_object(autoscaler));
            let Some(enforced) = autoscaler
                .enforced_replicas(requested)
                .filter(|_| !is_pinned)
            else {
                continue;
            };
            let can_raise = autoscaler.max_replicas.is_none_or(|max| max > requested);
            if enforced != requested || (is_scaled_down && can_raise) {
                overridden = overridden.or((enforced != requested).then_some(enforced));
                self.effects.reversals.push(Reversal::Autoscaler {
                    autoscaler: ObjectRef::from_object(autoscaler),
                    requested,
                    enforced,
                });
            }
        }
        overridden
    }
}
