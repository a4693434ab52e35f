//! The tables of `kubectl get`.

use crate::Kubectl;
use crate::fields::{
    CLAIM_KIND, POD_KIND, attachment_name, claim_capacity, claim_modes, claim_status, is_running,
    name_or_empty, node_status, pod_status, short_modes, volume_status,
};
use crate::format::table;
use tsunagu_model::time::Millis;

const COLUMN_GAP: &str = "   ";

impl Kubectl {
    /// Returns the output of `kubectl get events -A`.
    #[must_use]
    pub fn events(&self) -> String {
        let header = [
            "NAMESPACE",
            "LAST SEEN",
            "TYPE",
            "REASON",
            "OBJECT",
            "MESSAGE",
        ];
        let rows = self.events.iter().map(|event| {
            [
                event.namespace.clone(),
                self.age_of(event.at),
                event.event_type.into(),
                event.reason.into(),
                format!("{}/{}", event.kind.to_lowercase(), event.name),
                event.message.clone(),
            ]
        });
        table(&header, rows.collect(), COLUMN_GAP)
    }

    /// Returns the output of
    /// `kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments -A -o wide`.
    #[must_use]
    pub fn get(&self) -> String {
        let mut tables = vec![
            self.pod_table(),
            self.claim_table(),
            self.volume_table(),
            self.class_table(),
            self.node_table(),
            self.attachment_table(),
        ];
        // kubectl prints no table for a kind that has no objects.
        tables.retain(|table| !table.is_empty());
        tables.join("\n")
    }

    fn pod_table(&self) -> String {
        let header = [
            "NAMESPACE",
            "NAME",
            "READY",
            "STATUS",
            "RESTARTS",
            "AGE",
            "NODE",
        ];
        let rows = self.pods().map(|pod| {
            let spec = &pod.spec;
            let node = pod
                .node
                .as_ref()
                .map_or("<none>", |(node, _)| node.as_str());
            [
                spec.namespace.to_string(),
                format!("pod/{}", spec.name),
                format!("{}/1", u8::from(is_running(pod))),
                pod_status(pod).into(),
                "0".into(),
                self.age_of(self.created_at(POD_KIND, &spec.namespace, &spec.name)),
                node.into(),
            ]
        });
        table(&header, rows.collect(), COLUMN_GAP)
    }

    fn claim_table(&self) -> String {
        let header = [
            "NAMESPACE",
            "NAME",
            "STATUS",
            "VOLUME",
            "CAPACITY",
            "ACCESS MODES",
            "STORAGECLASS",
            "VOLUMEATTRIBUTESCLASS",
            "AGE",
        ];
        let rows = self.snapshot.claims.iter().map(|claim| {
            let spec = &claim.spec;
            [
                spec.namespace.to_string(),
                format!("persistentvolumeclaim/{}", spec.name),
                claim_status(claim).into(),
                name_or_empty(spec.volume_name.as_ref()).into(),
                claim_capacity(claim).unwrap_or_default(),
                claim_modes(claim),
                name_or_empty(spec.class.as_ref()).into(),
                "<unset>".into(),
                self.age_of(self.created_at(CLAIM_KIND, &spec.namespace, &spec.name)),
            ]
        });
        table(&header, rows.collect(), COLUMN_GAP)
    }

    fn volume_table(&self) -> String {
        let header = [
            "NAME",
            "CAPACITY",
            "ACCESS MODES",
            "RECLAIM POLICY",
            "STATUS",
            "CLAIM",
            "STORAGECLASS",
            "AGE",
        ];
        let rows = self.snapshot.volumes.iter().map(|volume| {
            let spec = &volume.spec;
            let claim = spec
                .claim_ref
                .as_ref()
                .map(|claim| format!("{}/{}", claim.namespace, claim.name));
            [
                format!("persistentvolume/{}", spec.name),
                spec.size.to_string(),
                short_modes(spec.access_modes),
                spec.reclaim_policy.to_string(),
                volume_status(volume).into(),
                claim.unwrap_or_default(),
                name_or_empty(spec.class.as_ref()).into(),
                self.age_of(Millis::ZERO),
            ]
        });
        table(&header, rows.collect(), COLUMN_GAP)
    }

    fn class_table(&self) -> String {
        let header = [
            "NAME",
            "PROVISIONER",
            "RECLAIMPOLICY",
            "VOLUMEBINDINGMODE",
            "ALLOWVOLUMEEXPANSION",
            "AGE",
        ];
        let rows = self.snapshot.classes.iter().map(|class| {
            let default = if class.is_default { " (default)" } else { "" };
            [
                format!("storageclass.storage.k8s.io/{}{default}", class.name),
                class.driver.to_string(),
                class.reclaim_policy.to_string(),
                class.binding_mode.as_str().into(),
                class.allow_volume_expansion.to_string(),
                self.age_of(Millis::ZERO),
            ]
        });
        table(&header, rows.collect(), COLUMN_GAP)
    }

    fn node_table(&self) -> String {
        let header = ["NAME", "STATUS", "ROLES", "AGE", "VERSION"];
        let rows = self.nodes().map(|node| {
            [
                format!("node/{}", node.spec.name),
                node_status(node),
                "<none>".into(),
                self.age_of(Millis::ZERO),
                "v1.36.0".into(),
            ]
        });
        table(&header, rows.collect(), COLUMN_GAP)
    }

    fn attachment_table(&self) -> String {
        let header = ["NAME", "ATTACHER", "PV", "NODE", "ATTACHED", "AGE"];
        let rows = self.snapshot.attachments.iter().map(|attachment| {
            [
                format!(
                    "volumeattachment.storage.k8s.io/{}",
                    attachment_name(attachment)
                ),
                self.driver_of(&attachment.volume).into(),
                attachment.volume.to_string(),
                attachment.node.to_string(),
                attachment.attached.to_string(),
                self.age_of(Millis::ZERO),
            ]
        });
        table(&header, rows.collect(), COLUMN_GAP)
    }
}
