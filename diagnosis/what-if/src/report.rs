//! Turns simulation results into a verdict and its explanation.
//!
//! There are two results: `likely`, in which the scheduler scores nodes as it does by default, and
//! `arbitrary`, in which it may pick any feasible node. A [`Gap`] is something that could change
//! the result but is missing from the input or is not simulated.

use crate::admission::{Admission, Review};
use crate::simulation::Simulation;
use crate::target::{Target, belongs_to_node};
use crate::{Action, PodOutcome, RunOutcome, Verdict, WhatIf, gaps};
use std::collections::{BTreeSet, HashMap};
use tsunagu_convert::Index;
use tsunagu_convert::coverage::Gap;
use tsunagu_convert::shell::{RETAIN_PATCH, cluster_options, patch, safe_name};
use tsunagu_convert::text::{describe_blocker, describe_unnamed, format_list, format_time_range};
use tsunagu_effects::{
    self as effects, Data, Destination, Effects, Loss, LossCause, LossKind, Reversal,
    rebind_instructions,
};
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::{
    Blocker, DrainBlocker, Eta, Impact, Operator, PodImpact, Rule, WorkloadKind, World,
};
use tsunagu_model::time::Millis;
use tsunagu_parser::observed::{Claim, Kind, Observation, Pod, VolumeStatus};

/// Builds the [`WhatIf`] for a simulated action.
pub(crate) struct Report<'a, 's> {
    pub(crate) index: &'a Index<'s>,
    pub(crate) action: &'a Action,
    pub(crate) target: &'a Target<'s>,
    pub(crate) simulation: &'a Simulation<'s>,
    pub(crate) effects: Effects<'s>,
    pub(crate) admission: Admission<'a, 's>,
    pub(crate) lang: Lang,
}

impl Report<'_, '_> {
    pub(crate) fn build(&self) -> WhatIf {
        let Simulation {
            likely, arbitrary, ..
        } = self.simulation;
        let action_gaps = gaps::action_gaps(self.index, self.action, self.target, self.simulation);
        let mut gaps: BTreeSet<Gap> = action_gaps.into_iter().collect();
        let mut arbitrary_pods = HashMap::new();
        for impact in &arbitrary.pods {
            arbitrary_pods.entry(impact.pod).or_insert(impact);
        }
        let mut pods: Vec<PodOutcome> = self
            .relevant_pods(likely)
            .filter_map(|impact| {
                let arbitrary = arbitrary_pods.get(&impact.pod).unwrap_or(&impact);
                self.outcome(impact, arbitrary, &mut gaps)
            })
            .collect();
        pods.sort_by(|a, b| {
            (a.run_outcome, &a.namespace, &a.pod).cmp(&(b.run_outcome, &b.namespace, &b.pod))
        });

        // A cordon or a NoSchedule taint stops no pods. The report lists the pods
        // that might not be rescheduled if they stopped later.
        if self.action.only_affects_scheduling() {
            pods.retain(|pod| pod.run_outcome != RunOutcome::Yes);
            let headline = match self.action {
                Action::Cordon(_) => localized!(
                    "cordon で停止する Pod はありません。",
                    "cordoning a node does not stop any pods."
                ),
                _ => localized!(
                    "この taint の変更で停止する Pod はありません。",
                    "this change of taints does not stop any pods."
                ),
            };
            return WhatIf {
                verdict: Verdict::NoProblemFound,
                headline: self.localize(&no_problem_found(&headline)),
                stranded: pods,
                ..WhatIf::default()
            };
        }

        if !self.fails(likely) && self.fails(arbitrary) {
            gaps.insert(Gap::Scoring);
        }
        gaps.extend(gaps::effect_gaps(self.index, &self.effects));
        // The sentence about the files says more than that the field is not simulated.
        for missing in &self.effects.missing_data {
            if let Data::Files { .. } = missing.data {
                gaps.remove(&Gap::field(
                    Kind::Pod,
                    &missing.pod.name,
                    "spec.volumes.hostPath",
                ));
            }
        }
        let (losses, earlier): (Vec<&Loss>, Vec<&Loss>) =
            (self.effects.persistent_losses()).partition(|loss| self.is_caused_by_action(loss));
        let mut data_loss = Vec::from_iter(losses.iter().map(|loss| loss.description("")));
        data_loss.extend(self.concurrent_writers());
        let blockers = [
            self.drain_rejections(),
            self.drain_blockers(),
            self.storage_blockers(),
            self.scale_blockers(&pods),
        ]
        .concat();
        let autoscalers = self
            .effects
            .reversals
            .iter()
            .filter(|it| matches!(it, Reversal::Autoscaler { .. }));
        let (overrides, raises): (Vec<_>, Vec<_>) = autoscalers.partition(|it| it.is_immediate());
        let (verdict, headline) =
            match self.worst_consequence(&losses, &data_loss, &blockers, &pods) {
                Some(Text { ja, en }) => (
                    Verdict::ProblemFound,
                    localized!("問題があります: {ja}", "Problem found: {en}"),
                ),
                None if !overrides.is_empty() => {
                    let headline = localized!(
                        "判定不能: この操作は元に戻されます。",
                        "Inconclusive: the action would not last."
                    );
                    (Verdict::Unknown, headline)
                }
                None if gaps.is_empty() => (
                    Verdict::NoProblemFound,
                    no_problem_found(&self.expected_result(&pods)),
                ),
                None => (Verdict::Unknown, crate::inconclusive_headline(gaps.iter())),
            };

        let mut cautions = self.effects.describe_scratch_data("");
        cautions.extend(self.effects.describe_shared_disks());
        cautions.extend(self.effects.outages.iter().map(|it| it.description()));
        cautions.extend(earlier.iter().map(|loss| loss.headline()));
        cautions.extend(raises.iter().map(|it| it.description()));
        let headline = (overrides.iter()).fold(headline, |text, it| text.and(&it.description()));
        WhatIf {
            verdict,
            headline: self.localize(&headline),
            deletes: self.effects.deletes(),
            strands: self.effects.strands(),
            data_loss: self.localize_all(data_loss),
            cautions: self.localize_all(cautions),
            bindings: self.localize_all(self.bindings()),
            retain_commands: self.retain_commands(),
            rebind_hint: self
                .rebind_instructions(&losses)
                .filter(|_| self.target.volume.is_none())
                .map(|text| self.localize(&text)),
            blockers: self.localize_all(blockers),
            is_input_incomplete: gaps.iter().any(Gap::is_omission),
            unknown: self.localize_all(gaps.iter().map(Gap::description)),
            assumptions: self.localize_all(self.assumptions(verdict, &pods)),
            pods,
            ..WhatIf::default()
        }
    }

    fn localize(&self, text: &Text) -> String {
        describe_unnamed(text.clone()).get(self.lang).into()
    }

    fn localize_all(&self, texts: impl IntoIterator<Item = Text>) -> Vec<String> {
        texts.into_iter().map(|text| self.localize(&text)).collect()
    }

    /// Returns the affected pods that are expected to run again. For a cordon, this excludes pods
    /// without a controller. For an outage, it excludes DaemonSet pods and static pods.
    pub(crate) fn relevant_pods<'i>(
        &self,
        impact: &'i Impact,
    ) -> impl Iterator<Item = &'i PodImpact> {
        let is_excluded = |pod: &Pod| match self.action {
            action if action.only_affects_scheduling() => pod.controller().is_none(),
            action if action.removed_kind().is_some() => self.target.stops(pod),
            action => action.is_outage() && belongs_to_node(pod),
        };
        impact
            .pods
            .iter()
            .filter(move |affected| !self.simulation.pod(affected.pod).is_some_and(is_excluded))
    }

    /// Returns whether the action does not complete, or leaves a pod that may not become Ready.
    fn fails(&self, impact: &Impact) -> bool {
        !impact.blocked.is_empty()
            || impact.incomplete_scale.is_some()
            || self
                .relevant_pods(impact)
                .any(|pod| !matches!(pod.ready, Eta::Within(..)))
    }

    /// Returns whether a loss follows from the action, as opposed to a deletion that is under way
    /// regardless of it.
    fn is_caused_by_action(&self, loss: &Loss) -> bool {
        let is_under_way = match loss.cause {
            LossCause::Terminating | LossCause::TerminatingVolume => {
                loss.kind == LossKind::PendingDeletion
            }
            cause => cause == LossCause::Released,
        };
        let is_deleted = |it: &&Claim| it.name() == loss.volume.claim.name;
        !is_under_way || self.target.claims.iter().any(is_deleted)
    }

    /// Returns a warning for each PV that two pods write to in any simulation run.
    fn concurrent_writers(&self) -> Vec<Text> {
        let simulation = self.simulation;
        let corrupted = (simulation.likely.corrupted).union(&simulation.arbitrary.corrupted);
        let volumes = corrupted.filter_map(|id| simulation.slice.volumes.get(id.index()));
        Vec::from_iter(volumes.map(|volume| effects::concurrent_writers(&volume.meta.name)))
    }

    /// Returns the commands that keep the PVs from being deleted.
    fn retain_commands(&self) -> Vec<String> {
        let options = cluster_options(self.index.observed);
        let own = (self.effects.persistent_losses()).filter(|loss| loss.deletes_own_volume());
        let names = own.filter_map(|loss| safe_name(&loss.volume.name));
        let command = |name| {
            format!(
                "kubectl {}{options}",
                patch(&format!("pv {name}"), RETAIN_PATCH)
            )
        };
        names.map(command).collect()
    }

    /// Says which volume each PVC gets that is created, or created again.
    fn bindings(&self) -> Vec<Text> {
        let claims = &self.index.observed.claims;
        let bindings = self.effects.bindings.iter();
        let created = bindings.filter(|it| it.before.is_some() || it.claim.find(claims).is_none());
        let describe = |binding: &effects::Binding| {
            let (claim, user) = (&binding.claim.name, &binding.user.name);
            match &binding.after {
                Destination::Volume(volume) => Some(localized!(
                    "{user} の PVC {claim} は、PV {volume} にバインドされます。",
                    "PVC {claim} of {user} would bind to PV {volume}."
                )),
                Destination::Empty | Destination::Existing if binding.before.is_none() => {
                    Some(localized!(
                        "{user} の PVC {claim} には、新しいボリュームが割り当てられます。",
                        "PVC {claim} of {user} would get a new volume."
                    ))
                }
                _ => None,
            }
        };
        created.filter_map(describe).collect()
    }

    /// Explains how to get the data back, if a PV loses its PVC.
    fn rebind_instructions(&self, losses: &[&Loss]) -> Option<Text> {
        let released = Vec::from_iter(self.effects.released.iter().map(|it| &*it.name));
        if released.is_empty() {
            let stays = |loss: &&Loss| loss.cause != LossCause::TerminatingVolume;
            return losses
                .iter()
                .all(stays)
                .then(rebind_instructions)
                .filter(|_| !losses.is_empty());
        }
        let volumes = format_list(&released);
        let warning = localized!(
            "次の PV はデータを残したまま Released になり、その PVC は削除されます: {volumes}。同じ名前の新しい PVC は空のボリュームになります。",
            "The following PVs keep their data but become Released because their PVCs are deleted: {volumes}. A new PVC with the same name gets an empty volume."
        );
        Some(warning.and(&rebind_instructions()))
    }

    /// Returns the outcome for one pod by combining two results: one with the scheduler's likely
    /// node choices, and one with arbitrary choices. Adds the pod's gaps to `all_gaps`.
    fn outcome(
        &self,
        likely: &PodImpact,
        arbitrary: &PodImpact,
        all_gaps: &mut BTreeSet<Gap>,
    ) -> Option<PodOutcome> {
        let pod = likely.end.pod(likely.pod)?;
        let existing = self.simulation.pod(likely.pod);

        let mut gaps = gaps::pod_gaps(self.index, self.target, self.simulation, likely);
        let review = match (existing, self.target.scaled) {
            (Some(old), _) => self.admission.review_replacement(old),
            (None, Some(workload)) => self.admission.review_added(workload.key()),
            (None, None) => Review::default(),
        };
        gaps.extend(review.gaps);
        let is_rejected = review.rejection.is_some();
        // A Terminating pod counts against a ResourceQuota until the quota controller's next
        // resync, so its replacement may be rejected only temporarily.
        let awaits_resync = !pod.removed
            && likely
                .blockers
                .iter()
                .any(|blocker| blocker.rule == Rule::QuotaExceeded);
        if awaits_resync {
            gaps.push(Gap::QuotaResync {
                pod: pod.name.to_string(),
            });
        }
        let (run_outcome, within, impact_to_explain) = match (likely.ready, arbitrary.ready) {
            _ if is_rejected => (RunOutcome::Never, None, likely),
            (Eta::Within(from, to), Eta::Within(other_from, other_to)) if gaps.is_empty() => (
                RunOutcome::Yes,
                Some([from.min(other_from), to.max(other_to)]),
                likely,
            ),
            (Eta::Within(..), _) => (RunOutcome::Unknown, None, arbitrary),
            _ if awaits_resync => (RunOutcome::Unknown, None, likely),
            (Eta::Never, Eta::Never) => (RunOutcome::Never, None, likely),
            _ => (RunOutcome::Maybe, None, likely),
        };
        all_gaps.extend(gaps);

        // A Job's backoff and `minReadySeconds` add delays that are not simulated.
        let owner = existing.map_or(self.target.scaled, |pod| {
            self.index.observed.controller_of(pod)
        });
        let timing_known =
            owner.is_none_or(|owner| owner.job.is_none() && owner.min_ready_seconds == 0);
        let workload = pod
            .owner
            .and_then(|owner| likely.end.workload(owner.workload));
        // The name of a new Deployment pod is random.
        let is_deployment =
            workload.is_some_and(|workload| workload.spec.kind != WorkloadKind::StatefulSet);
        let added_by = self
            .target
            .scaled
            .filter(|_| existing.is_none() && is_deployment)
            .map(|deployment| deployment.meta.name.clone());
        Some(PodOutcome {
            namespace: pod.spec.namespace.to_string(),
            pod: match &added_by {
                Some(deployment) => format!("{deployment}-…"),
                None => pod.name.to_string(),
            },
            added_by,
            is_rejected,
            claims: pod.spec.claims.iter().map(ToString::to_string).collect(),
            run_outcome,
            within: within
                .filter(|_| timing_known)
                .map(|range| range.map(Millis::as_secs_ceil)),
            reasons: self.localize_all(
                review
                    .rejection
                    .into_iter()
                    .chain(self.reasons(impact_to_explain)),
            ),
        })
    }

    /// Explains why a pod would not, or might not, run.
    fn reasons(&self, impact: &PodImpact) -> Vec<Text> {
        let mut reasons = Vec::new();
        if self.simulation.likely.preempted.contains(&impact.pod) {
            reasons.push(localized!(
                "優先度の高い Pod にプリエンプトされる見込みです。",
                "It is likely to be preempted by a higher-priority pod."
            ));
        }
        if impact
            .end
            .pod(impact.pod)
            .is_some_and(|pod| pod.owner.is_none())
        {
            reasons.push(
                match self.simulation.pod(impact.pod).and_then(Pod::controller) {
                    Some((_, job)) => localized!(
                        "Job {job} は再試行が残っていない (backoffLimit) ため、Pod は再作成されません。",
                        "Job {job} has no retries left (backoffLimit), so the pod is not recreated."
                    ),
                    None => localized!(
                        "コントローラーがないため、再作成されません。",
                        "It has no controller, so it is not recreated."
                    ),
                },
            );
        }
        let blocking_pod = impact
            .blockers
            .first()
            .and_then(|blocker| blocker.refs.pod)
            .filter(|id| impact.successor.is_none() && *id != impact.pod);
        if let Some(name) = blocking_pod.and_then(|id| Some(&impact.end.pod(id)?.name)) {
            reasons.push(localized!(
                "{name} が Ready になるまで再作成されません。",
                "It is not recreated until {name} is Ready."
            ));
        }
        reasons.extend(self.explain(&impact.end, &impact.blockers));
        reasons
    }

    /// Returns one sentence per blocker, starting with volume node affinity.
    fn explain(&self, world: &World, blockers: &[Blocker]) -> Vec<Text> {
        let mut blockers = Vec::from_iter(blockers);
        blockers.sort_by_key(|blocker| blocker.rule != Rule::VolumeNodeAffinityConflict);
        blockers
            .into_iter()
            .map(|blocker| {
                self.describe(world, blocker)
                    .unwrap_or_else(|| describe_blocker(world, blocker))
            })
            .collect()
    }

    /// Describes a blocker in more detail than `describe_blocker`. Returns `None` if there is no
    /// detail to add.
    fn describe(&self, world: &World, blocker: &Blocker) -> Option<Text> {
        let id = blocker.refs.pod?;
        let pod = world.pod(id)?;
        let name = &pod.name;
        let count = blocker.refs.count;
        let find_claim = |name| world.claim(world.claim_named(&pod.spec.namespace, name)?);
        Some(match blocker.rule {
            // These blockers come from how the simulation keeps an unhealthy pod from becoming
            // Ready. They are not the cause in the real cluster.
            Rule::Stalled | Rule::TaintTolerated if self.simulation.unhealthy.contains(&id) => {
                localized!(
                    "{name} は現在 Ready ではありません。",
                    "{name} is currently not Ready."
                )
            }
            Rule::ClaimMissing | Rule::ClaimTerminating => {
                let claim = pod.spec.claims.iter().find(|&name| {
                    find_claim(name).is_none_or(|claim| claim.deletion_requested_at.is_some())
                })?;
                localized!(
                    "PVC {claim} が存在しないか、削除中です。",
                    "PVC {claim} does not exist or is being deleted."
                )
            }
            Rule::NodeAffinityMismatch if !pod.spec.scheduling.excluded_nodes.is_empty() => {
                localized!(
                    "CSI ドライバーがないか、nodeSelector やノードアフィニティに一致しないノード: {count} 台。",
                    "The pod cannot run on {count} node(s) that lack the CSI driver or do not match its nodeSelector or node affinity."
                )
            }
            Rule::VolumeNodeAffinityConflict => {
                let volumes = pod
                    .spec
                    .claims
                    .iter()
                    .filter_map(|name| world.volume(find_claim(name)?.volume?));
                let required = volumes
                    .flat_map(|volume| volume.spec.requirements())
                    .filter(|requirement| requirement.operator == Operator::In);
                let topology: BTreeSet<&str> = required
                    .flat_map(|requirement| &requirement.values)
                    .map(|value| &**value)
                    .collect();
                let topology = format_list(&Vec::from_iter(topology));
                if topology.is_empty() {
                    return None;
                }
                localized!(
                    "ボリュームは {topology} にあり、そこにスケジュールできるノードがありません。",
                    "Its PV is restricted to {topology}, where no node can run the pod."
                )
            }
            _ => return None,
        })
    }

    /// Returns the failures of the checks that `kubectl drain` makes before it evicts anything.
    /// Source: `kubectl/pkg/drain/filters.go`.
    fn drain_rejections(&self) -> Vec<Text> {
        let Action::Drain(_, options) = self.action else {
            return Vec::new();
        };
        let mut rejections = Vec::new();
        if !options.force
            && let Some(pods) = self.format_target_pods(|pod| pod.controller().is_none())
        {
            rejections.push(localized!(
                "コントローラーのない Pod があるため、kubectl は拒否します: {pods}。--force を付けると削除され、再作成されません。",
                "kubectl drain refuses to delete pods that have no controller: {pods}. With --force, they are deleted permanently."
            ));
        }
        if !options.delete_emptydir_data
            && let Some(pods) = self.format_target_pods(|pod| pod.constraints.has_empty_dir)
        {
            rejections.push(localized!(
                "emptyDir を使う Pod があるため、kubectl は拒否します: {pods}。--delete-emptydir-data を付けると、そのデータは失われます。",
                "kubectl drain refuses to delete pods with emptyDir volumes: {pods}. With --delete-emptydir-data, the data in those volumes is lost."
            ));
        }
        rejections
    }

    /// Formats a short list of the pods that the action stops and that satisfy `matches`. Ignores
    /// terminated pods, and returns `None` if the list is empty.
    fn format_target_pods(&self, matches: impl Fn(&Pod) -> bool) -> Option<String> {
        let names: Vec<String> = self
            .target
            .pods
            .iter()
            .filter(|pod| !pod.is_finished() && matches(pod))
            .map(|pod| qualified_name(pod))
            .collect();
        if names.is_empty() {
            return None;
        }
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        Some(format_list(&names))
    }

    /// Explains why some evictions of a drain would not complete.
    fn drain_blockers(&self) -> Vec<Text> {
        let blocked = self
            .simulation
            .likely
            .blocked
            .iter()
            .filter_map(|(id, blocker)| Some((qualified_name(self.simulation.pod(*id)?), blocker)));
        let messages = blocked.map(|(pod, blocker)| match blocker {
            DrainBlocker::Budget(budget) => localized!(
                "PodDisruptionBudget {budget} が {pod} の退避を拒否します。",
                "PodDisruptionBudget {budget} blocks the eviction of {pod}."
            ),
            DrainBlocker::MultipleBudgets => localized!(
                "{pod} は複数の PodDisruptionBudget の対象なので、退避できません。",
                "{pod} cannot be evicted because more than one PodDisruptionBudget covers it."
            ),
            DrainBlocker::StuckTerminating => localized!(
                "ノードが NotReady のため、{pod} は Terminating のままになります。",
                "{pod} stays Terminating because its node is NotReady."
            ),
        });
        messages.collect()
    }

    /// Explains why a deleted PVC or PV would stay Terminating.
    fn storage_blockers(&self) -> Vec<Text> {
        let world = self.simulation.forecast.world();
        let claims = self.simulation.likely.terminating_claims.iter();
        let mut blockers = Vec::new();
        for claim in claims.filter_map(|id| world.claim(*id)) {
            let (namespace, name) = (claim.spec.namespace.as_str(), claim.spec.name.as_str());
            let pods = self.index.consumers(namespace, name).map(Pod::name);
            let pods = format_list(&Vec::from_iter(pods));
            blockers.push(localized!(
                "PVC {name} は、{pods} がなくなるまで Terminating のままになります。削除は取り消せず、新しい Pod はこの PVC を使えません。",
                "PVC {name} stays Terminating while it is used by {pods}. The deletion cannot be canceled, and no new pod can use the PVC."
            ));
        }
        if let Some(volume) = self.target.volume
            && volume.status.is(VolumeStatus::Bound)
        {
            let name = &volume.meta.name;
            blockers.push(localized!(
                "PV {name} は、PVC にバインドされている間 Terminating のままになります。削除は取り消せず、この PV は再アタッチできません。",
                "PV {name} stays Terminating while it is bound to its PVC. The deletion cannot be canceled, and the PV cannot be attached again."
            ));
        }
        blockers
    }

    /// Explains why a workload does not reach its replica count, unless a stuck pod already
    /// explains it.
    fn scale_blockers(&self, pods: &[PodOutcome]) -> Vec<Text> {
        let Some((world, blockers)) = &self.simulation.likely.incomplete_scale else {
            return Vec::new();
        };
        let has_stuck_pod = pods
            .iter()
            .any(|pod| matches!(pod.run_outcome, RunOutcome::Never | RunOutcome::Maybe));
        if has_stuck_pod {
            return Vec::new();
        }
        let object = self.action.object();
        let summary = localized!(
            "{object} は指定したレプリカ数になりません。",
            "{object} does not reach the requested number of replicas."
        );
        vec![
            self.explain(world, blockers)
                .iter()
                .fold(summary, Text::and),
        ]
    }

    /// Describes the worst consequence, or returns `None` if there is none. `pods` must be sorted
    /// with the worst outcome first.
    fn worst_consequence(
        &self,
        losses: &[&Loss],
        data_loss: &[Text],
        blockers: &[Text],
        pods: &[PodOutcome],
    ) -> Option<Text> {
        if losses.iter().any(|loss| loss.is_certain()) {
            return Some(localized!("データが失われます。", "data would be lost."));
        }
        if !data_loss.is_empty() {
            return Some(localized!(
                "データが失われるおそれがあります。",
                "data might be lost."
            ));
        }
        if !blockers.is_empty() {
            return Some(match self.action {
                Action::Drain(..) => {
                    localized!("drain は完了しません。", "the drain would not complete.")
                }
                Action::Taint { .. } => {
                    localized!("退避は完了しません。", "the eviction would not complete.")
                }
                Action::Delete { .. } => {
                    localized!("削除は完了しません。", "the deletion would not complete.")
                }
                _ => localized!(
                    "スケーリングは完了しません。",
                    "scaling would not complete."
                ),
            });
        }
        let worst = pods.first()?;
        let Text { ja, en } = subject(worst);
        match (
            worst.run_outcome,
            pods.iter()
                .filter(|pod| pod.run_outcome == worst.run_outcome)
                .count(),
        ) {
            (RunOutcome::Never, 1) => Some(localized!(
                "{ja} は、対処しない限り起動しません。",
                "{en} would not run without manual action."
            )),
            (RunOutcome::Never, count) => Some(localized!(
                "{count} 個の Pod が、対処しない限り起動しません。",
                "{count} pods would not run without manual action."
            )),
            (RunOutcome::Maybe, 1) => Some(localized!(
                "{ja} は、スケジューリング次第で起動しません。",
                "{en} might not run, depending on scheduling."
            )),
            (RunOutcome::Maybe, count) => Some(localized!(
                "{count} 個の Pod が、スケジューリング次第で起動しません。",
                "{count} pods might not run, depending on scheduling."
            )),
            (RunOutcome::Unknown | RunOutcome::Yes, _) => None,
        }
    }

    /// Returns whether a pod is replaced by one of another name, unlike that of a StatefulSet.
    fn is_renamed(&self, pod: &PodOutcome) -> bool {
        let pod = self.index.observed.pods.get(&pod.namespace, &pod.pod);
        (pod.and_then(Pod::controller)).is_some_and(|(kind, _)| kind != Kind::StatefulSet)
    }

    /// Describes the result of an action that causes no problem.
    fn expected_result(&self, pods: &[PodOutcome]) -> Text {
        let latest = pods
            .iter()
            .try_fold(0, |latest, pod| Some(pod.within?[1].max(latest)));
        let within_ja = latest
            .map(|latest| format_time_range(0, latest, Lang::Ja))
            .unwrap_or_default();
        let within_en = latest
            .map(|latest| format!(" {}", format_time_range(0, latest, Lang::En)))
            .unwrap_or_default();
        let count = pods.len();
        let (object, stopped) = (self.action.object(), self.target.pods.len());
        match pods {
            [] if self.action.removed_kind() == Some(Kind::Pv) => localized!(
                "{object} のディスクは残ります (Retain)。再び使う場合に備え、先に PV のマニフェストを保存してください。",
                "the disk of {object} would be kept (Retain). Save the PV's manifest first if you may need it again."
            ),
            [] if self.action.removed_kind().is_some() && stopped > 0 => localized!(
                "{object} の {stopped} 個の Pod は停止したままになりますが、永続データは失われません。",
                "{stopped} pod(s) of {object} would stop permanently, but no persistent data would be lost."
            ),
            [] => localized!(
                "起動が必要になる Pod も、失われる永続データもありません。",
                "no pod would have to start, and no persistent data would be lost."
            ),
            [PodOutcome { pod, .. }] if self.is_renamed(&pods[0]) => localized!(
                "{pod} の代わりの Pod が{within_ja}起動する見込みです。",
                "the replacement for {pod} should run{within_en}."
            ),
            [pod] => {
                let Text { ja, en } = subject(pod);
                localized!(
                    "{ja} は{within_ja}起動する見込みです。",
                    "{en} should run{within_en}."
                )
            }
            _ => localized!(
                "影響を受ける {count} 個の Pod はすべて{within_ja}起動する見込みです。",
                "all {count} affected pods should run{within_en}."
            ),
        }
    }
}

fn no_problem_found(Text { ja, en }: &Text) -> Text {
    localized!(
        "ストレージとスケジューリングの問題は見つかりませんでした: {ja}",
        "No storage or scheduling problem found: {en}"
    )
}

/// Refers to a pod in a sentence.
fn subject(pod: &PodOutcome) -> Text {
    let name = &pod.pod;
    match &pod.added_by {
        Some(deployment) => localized!(
            "Deployment {deployment} の新しい Pod",
            "a new pod of Deployment {deployment}"
        ),
        None => localized!("{name}", "{name}"),
    }
}

/// Returns the name of a pod as `namespace/name`.
fn qualified_name(pod: &Pod) -> String {
    format!("{}/{}", pod.meta.namespace_or_default(), pod.name())
}
