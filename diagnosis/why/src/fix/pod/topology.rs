//! Plans for a pod that cannot run where its volumes are.

use super::scheduling::NodeFit;
use crate::diagnostic::action::PodEdit;
use crate::diagnostic::plan::PlannedStep;
use crate::fix::{Context, Intent, Plan};
use crate::text::localized;
use std::collections::BTreeSet;
use tsunagu_convert::{is_same_topology, is_zone_key};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Blocker, HOSTNAME, Label, Operator, VolumeSpec};
use tsunagu_parser::message::FilterReason;
use tsunagu_parser::observed::Kind;

impl Context<'_> {
    /// Proposes fixes for a pod that cannot run where its volumes are. `can_relax` is whether a
    /// plan to relax the pod's node selector or node affinity has been proposed.
    pub(super) fn propose_for_topology_conflict(
        &self,
        blocker: &Blocker,
        can_relax: bool,
        plans: &mut Vec<Plan>,
    ) {
        let is_full = self.outcome.resource_shortage(blocker).is_some();
        let is_tainted = self.outcome.is_kept_off_by_taints(blocker);
        if !self.has_disjoint_volumes(blocker) {
            let wrong_zone = self.conflicting_zone(blocker).filter(|_| !can_relax);
            if !can_relax && wrong_zone.is_none() && !self.has_local_volume() && !is_tainted {
                let mut description = self.describe_new_node(blocker);
                if is_full {
                    description = description.and(&localized!(
                        "または、そのゾーンのノードのリソースを空けます。",
                        "Or free up resources on the nodes there."
                    ));
                }
                plans.extend(self.add_matching_node(blocker, description));
            }
            let Some(plan) = self.provide_node_for_volumes(blocker, wrong_zone) else {
                return;
            };
            plans.push(plan);
        }
        // Do not suggest replacing a volume if its node is merely full or tainted.
        let is_unreachable = self.outcome.accessible_nodes(blocker).is_empty();
        if can_relax || (is_unreachable && !is_full && !is_tainted) {
            let consequence = localized!(
                "既存のデータが必要であれば、元の PV からコピーするか、バックアップから復元します。",
                "If the pod needs the existing data, copy it from the old PV or restore it from a backup."
            );
            plans.extend(self.replace_volumes(blocker).map(|plan| Plan {
                intent: Intent::AbandonVolume,
                ..plan.reword(|instruction| instruction.and(&consequence))
            }));
        }
    }

    /// Describes the node to add for a pod that cannot run where its volumes are. No node helps if
    /// the volumes are in different places, or if the pod itself rules out their zone, so the
    /// instruction starts with whichever of these the input leaves open.
    fn describe_new_node(&self, blocker: &Blocker) -> Text {
        let volumes = self.outcome.volumes(blocker);
        let are_located = volumes.iter().all(|volume| {
            let observed = self.input.volumes.get("", volume.spec.name.as_str());
            observed.is_some_and(|it| it.topology.is_some() || it.meta.has_manifest)
        });
        let pod = blocker.refs.pod.and_then(|id| self.representative_pod(id));
        let is_selector_simulated = are_located
            && pod.is_some_and(|pod| pod.meta.has_manifest)
            && self.input.nodes.iter().any(|node| !node.labels.is_empty());

        let mut check = Text::default();
        if volumes.len() > 1 && !are_located {
            check = localized!(
                "Pod の PV が別々のゾーンやノードにある場合は、データを 1 か所に移します。",
                "If the pod's PVs are in different zones or on different nodes, move their data to one."
            );
        }
        let fix = if self.outcome.may_be_kept_off_by_selector(blocker) && !is_selector_simulated {
            localized!(
                "PV のゾーンまたはノードを許可するよう、Pod の nodeSelector か affinity を変更します。すでに許可していれば、そのゾーンに Pod を実行できるノードを追加します。",
                "Change the pod's nodeSelector or affinity to allow the PV's zone or node. If they already do, add a node in that zone that can run the pod."
            )
        } else if self.has_zonal_volume() {
            localized!(
                "Pod のストレージがあるゾーンに、Pod の要件を満たすノードを追加します。",
                "Add a node that is in the same zone as the pod's storage and meets the pod's other requirements."
            )
        } else {
            localized!(
                "ストレージがノードローカルではなくゾーン単位の場合は、そのゾーンに Pod を実行できるノードを追加します。",
                "If the storage is zonal, not node-local, add a node in its zone that can run the pod."
            )
        };
        check.and(&fix)
    }

    /// Returns the zone label in a pod's `nodeSelector` if the pod's volumes are in another zone.
    ///
    /// The scheduler checks volumes only on nodes that match the selector, so a reported conflict
    /// shows this even if the input does not have the zone of the volumes.
    fn conflicting_zone(&self, blocker: &Blocker) -> Option<Label> {
        let id = blocker.refs.pod?;
        let pod = self.representative_pod(id)?;
        let (message, _) = self.outcome.hypothesis.message(Kind::Pod, pod.name())?;
        let is_reported = message.reports(FilterReason::VolumeAffinity);
        self.full_selector(id)
            .into_iter()
            .find(|label| is_zone_key(&label.key))
            .filter(|_| is_reported && !self.has_local_volume())
    }

    /// Provides a node that can access the pod's volumes, and allows the pod to run on it.
    /// `wrong_zone` is the result of [`Context::conflicting_zone`].
    fn provide_node_for_volumes(
        &self,
        blocker: &Blocker,
        wrong_zone: Option<Label>,
    ) -> Option<Plan> {
        let is_local = self.has_local_volume();
        let description = if self.outcome.is_kept_off_by_taints(blocker) {
            localized!(
                "PV のノードアフィニティに一致するノードを確認します。停止していれば起動します。Ready になったら、不要になった taint を削除するか、Pod に toleration を追加します。PV がゾーン単位であれば、そのゾーンにノードを追加しても解決します。",
                "Check the node that matches the PV's node affinity, and start it if it is down. Once it is Ready, remove its taint if that no longer applies, or tolerate it. If the PV is zonal, a new node there also works."
            )
        } else if is_local && self.outcome.accessible_nodes(blocker).is_empty() {
            localized!(
                "ボリュームのあるノードが、PV の nodeAffinity にあるホスト名でクラスターに参加しており、Pod を実行できるようにします。",
                "Make sure that the node that holds the volume is in the cluster, has the hostname in the PV's nodeAffinity, and can run the pod."
            )
        } else if let Some(Label { key, value }) = wrong_zone {
            localized!(
                "Pod の nodeSelector から {key}={value} を削除するか、PV のゾーンに変更します。そのゾーンには、Pod を実行できるノードが必要です。",
                "Remove {key}={value} from the pod's nodeSelector, or change it to the PV's zone. That zone needs a node that can run the pod."
            )
        } else if self.outcome.resource_shortage(blocker).is_some() {
            localized!(
                "ボリュームを利用できるノードのリソースを空けるか、Pod のリソース要求を減らします。",
                "Free up resources on a node that can access the volume, or lower the pod's resource requests."
            )
        } else {
            localized!(
                "ボリュームを利用できるノードに空きを確保し、Pod の nodeSelector と affinity でそのノードを許可します。",
                "Make sure that a node with free capacity can access the volume, and that the pod's nodeSelector and affinity allow that node."
            )
        };
        let (_, edit) = self.edit_pod(blocker.refs.pod?, PodEdit::Unconstrain)?;
        let add_node = self.add_node(blocker, NodeFit::VolumesOnly)?;
        let mut plan = Plan::new(description, [add_node.without_command()]);
        plan.steps
            .extend(edit.into_iter().map(PlannedStep::implied));
        Some(plan)
    }

    /// Returns whether the pod's volumes require different values of one node label, so that not
    /// even a new node could access all of them.
    fn has_disjoint_volumes(&self, blocker: &Blocker) -> bool {
        let allowed_values = |volume: &VolumeSpec, key: &str| -> BTreeSet<_> {
            volume
                .requirements()
                .filter(|required| {
                    required.operator == Operator::In && is_same_topology(&required.key, key)
                })
                .flat_map(|required| required.values.clone())
                .collect()
        };
        let volumes = self.outcome.volumes(blocker);
        let specs = || volumes.iter().map(|volume| &volume.spec);
        specs().flat_map(VolumeSpec::requirements).any(|required| {
            specs()
                .map(|volume| allowed_values(volume, &required.key))
                .filter(|values| !values.is_empty())
                .reduce(|common, values| &common & &values)
                .is_some_and(|common| common.is_empty())
        })
    }

    /// Returns whether one of the simulated PVs is tied to a single node.
    pub(super) fn has_local_volume(&self) -> bool {
        let volumes = self.cluster().volumes.iter();
        volumes
            .flat_map(|volume| &volume.topology)
            .flat_map(|topology| &topology.value)
            .any(|(key, _)| key == HOSTNAME)
    }

    /// Returns whether the input shows that one of the simulated PVs is restricted to a zone.
    pub(super) fn has_zonal_volume(&self) -> bool {
        let volumes = self.cluster().volumes.iter();
        volumes
            .filter_map(|volume| self.input.volumes.get("", &volume.meta.name))
            .flat_map(|volume| &volume.topology)
            .flat_map(|topology| &topology.value)
            .any(|(key, _)| is_zone_key(key))
    }
}
