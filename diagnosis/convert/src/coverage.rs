//! Finds what the simulation does not cover when a pod is replaced or created.
//!
//! The allowlist in `tsunagu_parser` finds the unmodeled fields of a single manifest. This module
//! collects them from all objects that a pod depends on, and also finds the gaps that arise only
//! from a combination of objects.

use crate::snapshot::DriverCall::{self, Attach, Detach, Mount, Provision, Unmount};
use crate::snapshot::{Index, is_accessible, workload_key};
use crate::text::describe_unnamed;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::{Requirement, TaintEffect};
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};
use tsunagu_parser::observed::{
    Claim, ClaimStatus, FormatObject, Kind, Node, Observation, PER_POD_LABELS, Pod, StorageClass,
    Volume, non_empty, text,
};

/// A reason why a prediction cannot be trusted. Objects are written as `kind/name`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the variants document their fields")]
pub enum Gap {
    /// The input does not include a complete list of this kind.
    MissingKind(Kind),
    /// The input refers to this object but does not contain it.
    MissingObject(String),
    /// The input covers only these namespaces.
    LimitedScope(String),
    /// A List is truncated.
    Truncated,
    /// The input switches to another cluster after some of its output.
    MixedClusters,
    /// The pods come from `kubectl get` tables or `kubectl describe` output.
    NoManifests,
    /// The state of this object contradicts the rest of the input.
    Inconsistent(String),
    /// The object sets a field that is not simulated.
    Field { object: String, path: String },
    /// The pod is owned by a kind of controller that is not simulated.
    CustomController { pod: String, owner: String },
    /// The workload `object` is owned by a custom resource, whose operator may revert a change.
    Operator { object: String, owner: String },
    /// This pod is about to be scheduled, and competes for the same nodes.
    Pending(String),
    /// The status of this object is missing or out of date.
    OutdatedStatus(String),
    /// This object is already failing, for a reason outside the simulation.
    Unhealthy(String),
    /// The new pod violates a LimitRange.
    LimitRange { range: String, pod: String },
    /// Pod Security admission may reject the new pod because of this field.
    PodSecurity { pod: String, field: &'static str },
    /// A webhook may add containers to this new pod, which a policy of its namespace may reject.
    InjectedContainers(String),
    /// The new pod may be scheduled to a node that lacks a CSI driver that it needs.
    MissingDriver { node: String, driver: String },
    /// Nothing shows that the StorageClass can provision the new volume.
    Provisioning { class: String },
    /// A pod needs an operation of this driver, which currently fails for `object` with `error`.
    DriverFailing {
        driver: String,
        object: String,
        error: String,
    },
    /// A pod needs the controller plugin of this driver, and `object`, which runs it, is not Ready.
    ControllerStopped { driver: String, object: String },
    /// A new pod may preempt others.
    Preemption,
    /// The result depends on which feasible node the scheduler picks.
    Scoring,
    /// The action affects a control plane node.
    ControlPlane { node: String },
    /// This Deployment is scaled in the middle of a rollout.
    ProportionalScaling(String),
    /// This workload is waiting for a ResourceQuota, and may take the quota that the action frees.
    QuotaContender(String),
    /// The pod lacks a volume of its StatefulSet's `volumeClaimTemplates`. The controller fails to
    /// add it, and gives up before it reaches the higher ordinals.
    OutdatedVolumes { pod: String },
    /// A new pod does not get its data, or may not, as this sentence says.
    MissingData(Text),
    /// The pod stops while this PV is being deleted, so it cannot be attached again.
    DeletedVolume { volume: String },
    /// The Terminating pod counts against a ResourceQuota until the next resync.
    QuotaResync { pod: String },
    /// The deleted PVC is named by `object`, which has no pod that protects it.
    ClaimStillNeeded { claim: String, object: String },
    /// A namespace is deleted, with objects of kinds that are never read.
    NamespaceContents,
    /// The out-of-service taint is added to a node whose machine may still run.
    Fencing { node: String },
}

impl Gap {
    /// Returns the gap for a field that is not modeled, such as `spec.schedulerName`.
    pub fn field(kind: Kind, name: &str, path: &str) -> Gap {
        Gap::Field {
            object: kind.format_object(name),
            path: path.into(),
        }
    }

    /// Returns a [`Gap::field`] for each path.
    pub fn fields(kind: Kind, name: &str, paths: &[String]) -> impl Iterator<Item = Gap> {
        paths.iter().map(move |path| Gap::field(kind, name, path))
    }

    /// Returns whether a more complete input would close this gap.
    pub fn is_omission(&self) -> bool {
        matches!(
            self,
            Gap::MissingKind(_)
                | Gap::MissingObject(_)
                | Gap::LimitedScope(_)
                | Gap::Truncated
                | Gap::MixedClusters
                | Gap::NoManifests
        )
    }

    /// Describes the gap to the user.
    pub fn description(&self) -> Text {
        describe_unnamed(match self {
            Gap::MissingKind(kind) => {
                let kind = crate::text::format_kind(*kind);
                localized!(
                    "入力に {kind} の完全な一覧がありません。",
                    "The input does not include a complete list of {kind} objects."
                )
            }
            Gap::MissingObject(object) => {
                localized!(
                    "{object} が入力にありません。",
                    "{object} is missing from the input."
                )
            }
            Gap::LimitedScope(name) => localized!(
                "入力には Namespace {name} しか含まれていません。ほかの Namespace の Pod も同じノードを使うため、-A を付けて取得してください。",
                "The input covers only namespace {name}. Pods in other namespaces share the same nodes, so use \"kubectl get -A\"."
            ),
            Gap::Truncated => localized!(
                "入力の YAML または JSON が途中で切れているか、不正な形式です。",
                "A YAML or JSON document in the input is truncated or malformed."
            ),
            Gap::MixedClusters => localized!(
                "入力に複数のクラスターの出力が混在している可能性があります。",
                "The input may mix output from different clusters."
            ),
            Gap::NoManifests => localized!(
                "入力に Pod の spec がありません。含めるには、kubectl get に -o yaml を付けてください。",
                "The input does not include the pod spec. To include it, add \"-o yaml\" to your kubectl get command."
            ),
            Gap::Inconsistent(object) => localized!(
                "{object} の状態をシミュレートできません。まず tsunagu why で確認してください。",
                "The state of {object} cannot be simulated. Run \"tsunagu why\" first."
            ),
            Gap::Field { object, path } => localized!(
                "{object}: {path} はシミュレーションの対象外です。",
                "{object}: {path} is not simulated."
            ),
            Gap::CustomController { pod, owner } => localized!(
                "pod/{pod}: metadata.ownerReferences のコントローラー {owner} はシミュレーションの対象外です。",
                "pod/{pod} is controlled by {owner} (metadata.ownerReferences), and that kind of controller is not simulated."
            ),
            Gap::Operator { object, owner } => localized!(
                "{object} は {owner} (metadata.ownerReferences) に管理されています。そのオペレーターが変更を元に戻す可能性があります。",
                "{object} is managed by {owner} (metadata.ownerReferences), whose operator may revert the change."
            ),
            Gap::Pending(pod) => localized!(
                "pod/{pod} はまもなくスケジュールされ、新しい Pod に必要な空きを使う可能性があります。",
                "pod/{pod} is about to be scheduled and may use the capacity that a new pod needs."
            ),
            Gap::OutdatedStatus(object) => localized!(
                "{object} の status がないか、最新ではありません。",
                "The status of {object} is missing or out of date."
            ),
            Gap::Unhealthy(object) => localized!(
                "{object} は現在正常ではなく、回復するかどうかは予測できません。tsunagu why で確認してください。",
                "{object} is currently unhealthy, and the simulation cannot predict whether it will recover. Run \"tsunagu why\" for details."
            ),
            Gap::LimitRange { range, pod } => localized!(
                "limitrange/{range}: {pod} は spec.limits の範囲外なので、新しい Pod はおそらく拒否されます。",
                "{pod} does not satisfy spec.limits of limitrange/{range}, so the new pod will probably be rejected."
            ),
            Gap::PodSecurity { pod, field } => localized!(
                "{field} が原因で、Pod セキュリティアドミッションが {pod} の新しい Pod を拒否する可能性があります。",
                "Pod Security admission may reject the new pod for {pod} because of {field}."
            ),
            Gap::InjectedContainers(pod) => localized!(
                "Admission Webhook が {pod} の新しい Pod にコンテナを追加する可能性があります。そのため、ResourceQuota や Pod セキュリティが許可するかどうかは判定できません。",
                "An admission webhook may inject containers into the new pod for {pod}, so the pod cannot be checked against the ResourceQuota or Pod Security level of its namespace."
            ),
            Gap::MissingDriver { node, driver } => localized!(
                "csinode/{node}: spec.drivers に {driver} がありません。ここにスケジュールされた Pod は起動しません。",
                "csinode/{node} does not list {driver} in spec.drivers. A pod that is scheduled on that node will not start."
            ),
            Gap::Provisioning { class } => localized!(
                "storageclass/{class}: 新しいボリュームをプロビジョニングできるという根拠が入力にありません。",
                "Nothing in the input shows that storageclass/{class} can provision the new volume."
            ),
            Gap::DriverFailing {
                driver,
                object,
                error,
            } => localized!(
                "必要な {driver} の操作は、{object} で現在失敗しています: {error}",
                "This needs an operation of {driver} that is currently failing for {object}: {error}"
            ),
            Gap::ControllerStopped { driver, object } => localized!(
                "{driver} の CSI コントローラーが必要ですが、Ready の Pod がありません ({object})。",
                "This needs the CSI controller of {driver}, which has no Ready pod ({object})."
            ),
            Gap::Preemption => localized!(
                "spec.priority: 新しい Pod が優先度の低い Pod をプリエンプトする可能性があり、対象は予測できません。",
                "A new pod may preempt lower-priority pods (spec.priority), and the simulation cannot predict which ones."
            ),
            Gap::Scoring => localized!(
                "最も可能性の高い配置では成功しますが、スケジューラーが別のノードや順序を選ぶと失敗します。",
                "This succeeds with the most likely placement, but fails if the scheduler chooses different nodes or schedules the pods in a different order."
            ),
            Gap::ControlPlane { node } => localized!(
                "node/{node} はコントロールプレーンノードです。etcd と API サーバーへの影響はシミュレーションの対象外です。",
                "node/{node} is a control plane node. The effect on etcd and the API server is not simulated."
            ),
            Gap::ProportionalScaling(object) => localized!(
                "{object} はロールアウト中です。比例スケーリングはシミュレーションの対象外です。",
                "{object} is in the middle of a rollout. Proportional scaling is not simulated."
            ),
            Gap::QuotaContender(object) => localized!(
                "{object} は ResourceQuota の空きを待っており、新しい Pod より先にそれを使う可能性があります。",
                "{object} is waiting for ResourceQuota to become available, and may use that quota before a replacement pod can."
            ),
            Gap::OutdatedVolumes { pod } => localized!(
                "{pod} には、volumeClaimTemplates に追加されたボリュームがありません。この Pod を置き換えるまで、StatefulSet は序数がより大きい Pod を作成しないことがあります。",
                "{pod} lacks a volume that was added to volumeClaimTemplates. Until it is replaced, its StatefulSet may create no pod with a higher ordinal."
            ),
            Gap::MissingData(description) => description.clone(),
            Gap::DeletedVolume { volume } => localized!(
                "PV {volume} は削除中のため、Pod が停止すると、再びアタッチできません。",
                "PV {volume} is being deleted, and cannot be attached again once its pod has stopped."
            ),
            Gap::ClaimStillNeeded { claim, object } => localized!(
                "{object} は PVC {claim} を参照しており、それなしでは起動できません。",
                "{object} refers to PVC {claim}, and cannot start without it."
            ),
            Gap::NamespaceContents => localized!(
                "Namespace 内の Secret、VolumeSnapshot、カスタムリソースなども削除されます。これらは調べていません。",
                "The namespace's Secrets, VolumeSnapshots, custom resources and other objects are deleted too. They were not examined."
            ),
            Gap::Fencing { node } => localized!(
                "{node} の電源が切れているかどうかは、API からは分かりません。動いていると、この taint は書き込み中のボリュームをデタッチし、データを壊すおそれがあります。",
                "The API does not show whether {node} is powered off. If it is running, this taint detaches volumes that are being written to, which can corrupt them."
            ),
            Gap::QuotaResync { pod } => localized!(
                "ResourceQuota は、再同期されるまで Terminating の {pod} を数え続けます。再同期はシミュレーションの対象外です。",
                "{pod} is Terminating but counts against the ResourceQuota until the next quota resync, which is not simulated."
            ),
        })
    }
}

/// Collects the reasons why a prediction about some pods cannot be trusted.
pub struct Coverage<'a, 's> {
    index: &'a Index<'s>,
    /// The gaps found so far.
    pub gaps: Vec<Gap>,
    /// The number of generic ephemeral volumes that the action creates. The checks assume the worst
    /// case, in which all of them are on one node.
    pub new_ephemeral_volumes: usize,
}

impl<'a, 's> Coverage<'a, 's> {
    /// Starts with no gaps.
    pub fn new(index: &'a Index<'s>) -> Coverage<'a, 's> {
        Coverage {
            index,
            gaps: Vec::new(),
            new_ephemeral_volumes: 0,
        }
    }

    /// Checks the deletion of a pod and the creation of its replacement.
    pub fn check_replacement(&mut self, pod: &'s Pod) {
        self.check_finalizers(pod);
        let Some((kind, name)) = pod.controller() else {
            return;
        };
        let replacement = self.index.replacement(pod);
        match self.index.observed.controller_of(pod) {
            Some(owner) => self
                .gaps
                .extend(Gap::fields(kind, name, &owner.meta.unmodeled)),
            None if Kind::WORKLOADS.contains(&kind) => self.add_missing(kind, name),
            None => self.gaps.push(Gap::CustomController {
                pod: pod.name().into(),
                owner: name.into(),
            }),
        }
        if let Some(key) = workload_key(pod).filter(|key| self.index.is_rolling_out(*key)) {
            let (kind, namespace, name) = key;
            match self.index.observed.manifest(kind, namespace, name) {
                Some(deployment) => {
                    self.gaps
                        .extend(Gap::fields(kind, name, &deployment.meta.unmodeled))
                }
                None => self.add_missing(kind, name),
            }
            if let Some(latest) = self.index.latest_pod(key) {
                self.check_new_pod(&latest);
            }
        }
        self.check_host_path(&replacement, pod.node_name());
        self.check_new_pod(&replacement);
    }

    /// Reports a gap if a pod depends on a `hostPath` volume and could be scheduled to a node other
    /// than `current_node`. Only that node, on which the pod being replaced runs, is known to have
    /// the path.
    pub fn check_host_path(&mut self, pod: &Pod, current_node: Option<&str>) {
        let is_feasible = self.node_filter(pod);
        let mut nodes = self.index.observed.nodes.iter();
        if pod.constraints.depends_on_host_path
            && nodes.any(|node| current_node != Some(&node.meta.name) && is_feasible(node))
        {
            self.gaps
                .push(Gap::field(Kind::Pod, pod.name(), "spec.volumes.hostPath"));
        }
    }

    /// Checks for finalizers that could delay the deletion of a pod.
    pub fn check_finalizers(&mut self, pod: &Pod) {
        // Every pod of a Job has the job-tracking finalizer, which the Job controller removes
        // promptly.
        if pod
            .meta
            .foreign_finalizers()
            .is_some_and(|finalizers| finalizers != "batch.kubernetes.io/job-tracking")
        {
            self.gaps
                .push(Gap::field(Kind::Pod, pod.name(), "metadata.finalizers"));
        }
    }

    /// Checks the admission, scheduling and volumes of a pod that is about to be created.
    pub fn check_new_pod(&mut self, pod: &Pod) {
        self.gaps.extend(Gap::fields(
            Kind::Pod,
            pod.name(),
            &pod.constraints.unmodeled,
        ));
        if pod.node_name().is_some() && pod.controller().is_none() {
            // A pod with `spec.nodeName` bypasses the scheduler, and the kubelet's admission checks
            // are not simulated.
            self.gaps
                .push(Gap::field(Kind::Pod, pod.name(), "spec.nodeName"));
        }
        self.check_admission(pod);
        self.check_nodes(pod);
        self.check_anti_affinity(pod);
        for claim in self.claims(pod) {
            match self.index.volume_of(claim) {
                Some(volume) => {
                    self.check_volume(volume);
                    self.check_driver(text(&volume.driver), &[Attach, Mount]);
                }
                None => self.check_provisioning(claim, pod),
            }
        }
        for template in &pod.ephemeral_templates {
            self.check_ephemeral(template, pod);
        }
    }

    /// Records that an object is not in the input.
    fn add_missing(&mut self, kind: Kind, name: &str) {
        let listed = self.index.observed.lists(kind);
        self.gaps.push(if listed {
            Gap::MissingObject(kind.format_object(name))
        } else {
            Gap::MissingKind(kind)
        });
    }

    /// Checks that the input has the PV of a bound PVC.
    pub fn check_volume_is_present(&mut self, claim: &Claim) {
        let is_unbound = matches!(
            claim.status.value(),
            Some(ClaimStatus::Pending | ClaimStatus::Lost)
        );
        if !is_unbound
            && self.index.volume_of(claim).is_none()
            && let Some(name) = non_empty(&claim.volume)
        {
            self.add_missing(Kind::Pv, name);
        }
    }

    /// Checks that the input has the PVCs and VolumeAttachments that an existing pod uses.
    pub fn check_storage_is_complete(&mut self, pod: &Pod) {
        let observed = self.index.observed;
        for name in pod.claim_names() {
            // Without a complete PVC list, a PVC may have been inferred from the `claimRef` of its
            // PV, so treat it as missing.
            let Some(claim) = observed
                .claims
                .get(&pod.meta.namespace, name)
                .filter(|_| observed.lists(Kind::Pvc))
            else {
                if pod.phase_running || (pod.node_name().is_some() && !observed.lists(Kind::Pvc)) {
                    self.add_missing(Kind::Pvc, name);
                }
                continue;
            };
            let Some(volume) = self.index.volume_of(claim) else {
                continue;
            };
            let name = &volume.meta.name;
            // Without its PVC, the pods that use the disk through another PV are unknown.
            let aliases = self.index.aliases(name).filter(|alias| alias.is_bound());
            for (namespace, claim) in aliases.filter_map(Volume::claim_ref) {
                if (observed.claims.get(namespace, claim)).is_none_or(|it| !it.meta.has_manifest) {
                    self.add_missing(Kind::Pvc, &format!("{claim} -n {namespace}"));
                }
            }
            // A Ready pod has its volumes attached, so a missing VolumeAttachment means that the
            // input is incomplete.
            if pod.is_ready()
                && text(&volume.driver).is_some_and(|it| self.index.requires_attach(it))
                && self.index.disk_attachments(name).next().is_none()
            {
                self.gaps.push(Gap::MissingKind(Kind::VolumeAttachment));
                if !observed.lists(Kind::CsiDriver) {
                    self.gaps.push(Gap::MissingKind(Kind::CsiDriver));
                }
            }
        }
    }

    fn claims(&self, pod: &Pod) -> Vec<&'s Claim> {
        pod.claim_names()
            .filter_map(|name| self.index.observed.claims.get(&pod.meta.namespace, name))
            .collect()
    }

    /// Returns a predicate that accepts a node if it is schedulable, satisfies the pod's
    /// constraints and can access the pod's volumes. It is slow, so check other conditions first.
    fn node_filter<'p>(&self, pod: &'p Pod) -> impl Fn(&Node) -> bool + use<'p, 's> {
        let volumes: Vec<_> = self
            .claims(pod)
            .into_iter()
            .filter_map(|claim| self.index.volume_of(claim))
            .collect();
        move |node| {
            node.is_schedulable()
                && pod.allows(node)
                && volumes.iter().all(|volume| is_accessible(volume, node))
        }
    }

    /// Checks the ResourceQuotas and LimitRanges that apply to a new pod.
    fn check_admission(&mut self, pod: &Pod) {
        let observed = self.index.observed;
        for quota in observed.quotas.in_namespace(&pod.meta.namespace) {
            self.gaps.extend(Gap::fields(
                Kind::ResourceQuota,
                &quota.meta.name,
                &quota.meta.unmodeled,
            ));
            // A CPU or memory quota rejects pods without requests or limits. If the old pod got
            // those from a LimitRange, the LimitRanges determine whether the new pod is admitted.
            let limits_compute = quota
                .hard
                .iter()
                .any(|(name, _)| name.ends_with(".cpu") || name.ends_with(".memory"));
            if limits_compute
                && pod.constraints.has_limit_range_defaults
                && !observed.lists(Kind::LimitRange)
            {
                self.gaps.push(Gap::MissingKind(Kind::LimitRange));
            }
            if quota.is_status_outdated() {
                self.gaps.push(Gap::OutdatedStatus(
                    Kind::ResourceQuota.format_object(&quota.meta.name),
                ));
            }
        }
        for range in observed.limit_ranges.in_namespace(&pod.meta.namespace) {
            self.gaps.extend(Gap::fields(
                Kind::LimitRange,
                &range.meta.name,
                &range.meta.unmodeled,
            ));
            if !range.admits_pod(&pod.constraints.resources) {
                self.gaps.push(Gap::LimitRange {
                    range: range.meta.name.clone(),
                    pod: pod.name().into(),
                });
            }
        }
    }

    /// Checks the drivers, status and taints of the nodes that a new pod may be scheduled to.
    fn check_nodes(&mut self, pod: &Pod) {
        let index = self.index;
        let scheduling = &pod.constraints.scheduling;
        let drivers: Vec<&str> = index.drivers_of(pod).collect();
        if !drivers.is_empty() && !index.observed.lists(Kind::CsiNode) {
            self.gaps.push(Gap::MissingKind(Kind::CsiNode));
        }
        let is_feasible = self.node_filter(pod);
        for node in index.observed.nodes.iter() {
            let name = &node.meta.name;
            let mut gaps = Vec::new();
            for driver in drivers.iter().filter(|driver| node.lacks_driver(driver)) {
                gaps.push(Gap::MissingDriver {
                    node: name.clone(),
                    driver: (*driver).into(),
                });
            }
            if node.allocatable.is_none() {
                gaps.push(Gap::OutdatedStatus(Kind::Node.format_object(name)));
            }
            let mut no_execute_taints = node
                .custom_taints()
                .filter(|taint| taint.effect == TaintEffect::NoExecute);
            if no_execute_taints.any(|taint| {
                scheduling
                    .toleration(&taint.key, &taint.value, taint.effect)
                    .is_some_and(|toleration| toleration.seconds.is_some())
            }) {
                gaps.push(Gap::field(
                    Kind::Pod,
                    pod.name(),
                    "spec.tolerations.tolerationSeconds",
                ));
            }
            if !gaps.is_empty() && is_feasible(node) {
                self.gaps.extend(gaps);
            }
        }
    }

    /// Checks the unmodeled anti-affinity terms of other pods. Anti-affinity is symmetric, so they
    /// apply to a new pod too.
    fn check_anti_affinity(&mut self, pod: &Pod) {
        let may_match = |requirement: &Requirement| {
            requirement.matches(&pod.constraints.scheduling.labels)
                || PER_POD_LABELS.contains(&&*requirement.key)
        };
        for other in &self.index.unmodeled_anti_affinity {
            let unmodeled = &other.constraints.unmodeled;
            let terms = &other.constraints.scheduling.pod_anti_affinity;
            let mut selectors = terms.iter().filter_map(|term| term.pods.labels.as_ref());
            if selectors.any(|selector| selector.iter().all(may_match)) {
                let paths = unmodeled
                    .iter()
                    .filter(|path| path.contains("podAntiAffinity"));
                self.gaps
                    .extend(paths.map(|path| Gap::field(Kind::Pod, other.name(), path)));
            }
        }
    }

    /// Checks that the drivers of a pod that stops can release its volumes.
    pub fn check_release(&mut self, pod: &Pod) {
        if pod.node_name().is_some() && !pod.is_finished() {
            for driver in self.index.drivers_of(pod) {
                self.check_driver(Some(driver), &[Unmount, Detach]);
            }
        }
    }

    /// Checks only that the drivers of a pod that has to start can provide its volumes.
    pub fn check_setup(&mut self, pod: &Pod) {
        let observed = self.index.observed;
        let claims = pod
            .claim_names()
            .map(|name| observed.claims.get(&pod.meta.namespace, name));
        for claim in claims.flatten() {
            let is_new = pod.ephemeral.contains(&claim.meta.name);
            match self.index.volume_of(claim).filter(|_| !is_new) {
                Some(volume) => self.check_driver(text(&volume.driver), &[Attach, Mount]),
                None => self.check_class_driver(text(&claim.class).unwrap_or_default()),
            }
        }
    }

    /// Checks only that the driver of the StorageClass with this name can provide a new volume.
    pub fn check_class_driver(&mut self, class: &str) {
        let class = self.index.observed.classes.get("", class);
        let driver = class.and_then(|class| text(&class.provisioner));
        self.check_driver(driver, &[Provision, Attach, Mount]);
    }

    /// Reports each of a driver's operations that is failing, for whichever volume, or that no
    /// controller is running to make.
    fn check_driver(&mut self, driver: Option<&str>, calls: &[DriverCall]) {
        let failures = self.index.driver_failures().iter();
        let needed = failures.filter(|it| Some(&*it.driver) == driver && calls.contains(&it.call));
        self.gaps.extend(needed.map(|failure| Gap::DriverFailing {
            driver: failure.driver.clone(),
            object: failure.object.clone(),
            error: failure.error.clone(),
        }));
        let mut stopped = self.index.stopped_controllers().iter();
        let needed = stopped.find(|it| {
            Some(&*it.driver) == driver && it.calls.iter().any(|call| calls.contains(call))
        });
        self.gaps.extend(needed.map(|it| Gap::ControllerStopped {
            driver: it.driver.clone(),
            object: it.object.clone(),
        }));
    }

    /// Checks an existing PV for attach and detach errors. Its unmodeled fields are reported only
    /// if it has no VolumeAttachment.
    fn check_volume(&mut self, volume: &Volume) {
        let name = &volume.meta.name;
        let attachments = self.index.attachments(name);
        // With node affinity, a hostPath PV behaves like a local one.
        let is_local = volume.affinity.is_some() && volume.is_host_path();
        if attachments.is_empty() && !is_local {
            self.gaps
                .extend(Gap::fields(Kind::Pv, name, &volume.meta.unmodeled));
        }
        if attachments.iter().any(|attachment| {
            attachment.attach_error.is_some() || attachment.detach_error.is_some()
        }) {
            self.gaps.push(Gap::Unhealthy(Kind::Pv.format_object(name)));
        }
    }

    fn class_of(&self, claim: &Claim) -> Option<&'s StorageClass> {
        let observed = self.index.observed;
        match non_empty(&claim.class) {
            Some(name) => observed.classes.get("", name),
            None if claim.classless => None,
            None => observed.default_class(),
        }
    }

    /// Looks for evidence that the real driver can provision the PVC, because provisioning always
    /// succeeds in the simulation.
    pub fn check_provisioning(&mut self, claim: &Claim, pod: &Pod) {
        let observed = self.index.observed;
        self.gaps
            .extend(Gap::fields(Kind::Pvc, claim.name(), &claim.meta.unmodeled));
        for range in observed
            .limit_ranges
            .in_namespace(&pod.meta.namespace)
            .filter(|range| range.restricts_claims())
        {
            self.gaps.push(Gap::field(
                Kind::LimitRange,
                &range.meta.name,
                "spec.limits (PersistentVolumeClaim)",
            ));
        }

        let Some(class) = self.class_of(claim).filter(|class| !class.is_static()) else {
            return;
        };
        let name = &class.meta.name;
        let driver = text(&class.provisioner).unwrap_or_default();
        self.gaps
            .extend(Gap::fields(Kind::StorageClass, name, &class.meta.unmodeled));
        if let Some(object) = observed.drivers.get("", driver) {
            self.gaps
                .extend(Gap::fields(Kind::CsiDriver, driver, &object.meta.unmodeled));
        }

        self.check_driver(Some(driver), &[Provision, Attach, Mount]);

        let existing_volumes = || {
            observed
                .volumes
                .iter()
                .filter(|volume| text(&volume.class) == Some(name))
        };
        let registered = |node: &Node| node.drivers.is_some() && !node.lacks_driver(driver);
        let is_csi = observed.nodes.iter().any(registered);
        // The evidence is an existing PV of the class with the same access modes. A registered CSI
        // driver is also assumed to support ReadWriteOnce.
        let is_supported = existing_volumes()
            .any(|volume| volume.modes.value() == claim.modes.value())
            || (is_csi && claim.modes.is(AccessMode::ReadWriteOnce));
        // A provisioner that is not a CSI driver registers nowhere, but its pod is usually named
        // after it, as that of `rancher.io/local-path` is.
        let own_name = driver.rsplit('/').next().unwrap_or(driver);
        let is_provisioner = |pod: &Pod| pod.is_ready() && pod.meta.name.contains(own_name);
        let is_running = is_csi || observed.pods.iter().any(is_provisioner);
        // If the PVC already exists and was handed to the provisioner but still has no PV,
        // provisioning may be failing.
        if !is_running || !is_supported || claim.provisioner.is_some() {
            self.gaps.push(Gap::Provisioning {
                class: name.clone(),
            });
        }
        let is_feasible = self.node_filter(pod);
        for node in observed
            .nodes
            .iter()
            .filter(|node| is_csi && node.lacks_driver(driver) && is_feasible(node))
        {
            self.gaps.push(Gap::MissingDriver {
                node: node.meta.name.clone(),
                driver: driver.into(),
            });
        }

        // With Immediate binding, the provisioner picks a zone before the pod is scheduled. If the
        // pod cannot run on every node, that zone may have no feasible node.
        let is_zonal = || existing_volumes().all(|volume| volume.affinity.is_some());
        let fits = |node: &Node| {
            node.is_schedulable() && pod.allows(node) && self.index.has_room(node, pod)
        };
        let is_restricted = || {
            pod.constraints.scheduling.depends_on_other_pods() || !observed.nodes.iter().all(fits)
        };
        if class.binding.is(VolumeBindingMode::Immediate) && is_zonal() && is_restricted() {
            self.gaps.push(Gap::field(
                Kind::StorageClass,
                name,
                "volumeBindingMode: Immediate",
            ));
        }
    }

    /// Reports a gap if a quota, the StorageClass or an attach limit could keep a generic ephemeral
    /// volume from being used. The PVCs of such volumes are not simulated.
    fn check_ephemeral(&mut self, template: &Claim, pod: &Pod) {
        let mut quotas = self
            .index
            .observed
            .quotas
            .in_namespace(&pod.meta.namespace)
            .flat_map(|quota| quota.hard.iter());
        let has_storage_quota = quotas.any(|(name, _)| {
            name.ends_with("persistentvolumeclaims") || name.ends_with("requests.storage")
        });
        let class = self.class_of(template);
        let driver = class
            .and_then(|class| text(&class.provisioner))
            .unwrap_or_default();
        let needed = pod
            .ephemeral_templates
            .len()
            .max(self.new_ephemeral_volumes) as u32;
        let lacks_slots = |node: &Node| {
            let attached = self.index.attachment_count(&node.meta.name, driver);
            node.attach_limit(driver)
                .is_some_and(|limit| attached.saturating_add(needed) > limit)
        };
        let is_feasible = self.node_filter(pod);
        let mut nodes = self.index.observed.nodes.iter();
        if has_storage_quota
            || class.is_none_or(|class| class.is_static() || class.topology.is_some())
            || nodes.any(|node| lacks_slots(node) && is_feasible(node))
        {
            self.gaps
                .push(Gap::field(Kind::Pod, pod.name(), "spec.volumes.ephemeral"));
        }
        self.check_provisioning(template, pod);
    }
}
