//! The tables of `kubectl get`.

use super::Kubectl;
use super::fields::{attachment_name, claim_status, running, short_modes, status, volume_phase};
use super::format::{age, table};
use tsunagu_model::cluster::observed::ClaimPhase;
use tsunagu_model::time::Millis;

impl Kubectl {
    /// Returns the output of `kubectl get events -A`.
    #[must_use]
    pub fn events(&self) -> String {
        let rows = self.events.iter().map(|item| {
            let object = format!("{}/{}", item.kind.to_lowercase(), item.name);
            let age = age(self.snapshot.now - item.at);
            [
                item.namespace.to_string(),
                age,
                item.event_type.into(),
                item.reason.into(),
                object,
                item.message.clone(),
            ]
        });
        let header = [
            "NAMESPACE",
            "LAST SEEN",
            "TYPE",
            "REASON",
            "OBJECT",
            "MESSAGE",
        ];
        table(&header, rows.collect(), "   ")
    }

    /// Returns the output of `kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments -A -o
    /// wide`.
    #[must_use]
    pub fn get(&self) -> String {
        let since = |at: Option<Millis>| age(self.snapshot.now - at.unwrap_or_default());
        let pods = self.pods().map(|pod| {
            let node = pod
                .node
                .as_ref()
                .map_or("<none>".into(), |(node, _)| node.to_string());
            let ready = format!("{}/1", u8::from(running(pod)));
            let created_at = self.created_at("Pod", &pod.spec.namespace, &pod.spec.name);
            let name = format!("pod/{}", pod.spec.name);
            [
                pod.spec.namespace.to_string(),
                name,
                ready,
                status(pod).into(),
                "0".into(),
                since(created_at),
                node,
            ]
        });
        let header = [
            "NAMESPACE",
            "NAME",
            "READY",
            "STATUS",
            "RESTARTS",
            "AGE",
            "NODE",
        ];
        let mut tables = vec![table(&header, pods.collect(), "   ")];
        let claims = self.snapshot.claims.iter().map(|claim| {
            let spec = &claim.spec;
            let bound = claim.phase == ClaimPhase::Bound;
            let size = claim
                .capacity
                .as_ref()
                .filter(|_| bound)
                .map(ToString::to_string);
            let modes = if bound {
                short_modes(spec.access_modes)
            } else {
                String::new()
            };
            let created_at = self.created_at("PersistentVolumeClaim", &spec.namespace, &spec.name);
            let volume = spec
                .volume_name
                .as_ref()
                .map(ToString::to_string)
                .unwrap_or_default();
            let class = spec
                .class
                .as_ref()
                .map(ToString::to_string)
                .unwrap_or_default();
            let name = format!("persistentvolumeclaim/{}", spec.name);
            let status = claim_status(claim).to_owned();
            let row = [
                spec.namespace.to_string(),
                name,
                status,
                volume,
                size.unwrap_or_default(),
            ];
            let rest = [modes, class, "<unset>".into(), since(created_at)];
            row.into_iter().chain(rest).collect::<Vec<_>>()
        });
        let header = [
            "NAMESPACE",
            "NAME",
            "STATUS",
            "VOLUME",
            "CAPACITY",
            "ACCESS MODES",
            "STORAGECLASS",
        ];
        let header: Vec<&str> = header
            .into_iter()
            .chain(["VOLUMEATTRIBUTESCLASS", "AGE"])
            .collect();
        tables.push(table(&header, claims.collect(), "   "));
        let volumes = self.snapshot.volumes.iter().map(|volume| {
            let spec = &volume.spec;
            let claim = spec
                .claim_ref
                .as_ref()
                .map(|claim| format!("{}/{}", claim.namespace, claim.name));
            let status = if volume.deletion_timestamp.is_some() {
                "Terminating"
            } else {
                volume_phase(volume)
            };
            let class = spec
                .class
                .as_ref()
                .map(ToString::to_string)
                .unwrap_or_default();
            let name = format!("persistentvolume/{}", spec.name);
            let row = [
                name,
                spec.size.to_string(),
                short_modes(spec.access_modes),
                spec.reclaim_policy.to_string(),
            ];
            row.into_iter()
                .chain([status.into(), claim.unwrap_or_default(), class, since(None)])
                .collect::<Vec<_>>()
        });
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
        tables.push(table(&header, volumes.collect(), "   "));
        let classes = self.snapshot.classes.iter().map(|class| {
            let default = if class.is_default { " (default)" } else { "" };
            [
                format!("storageclass.storage.k8s.io/{}{default}", class.name),
                class.driver.to_string(),
                class.reclaim_policy.to_string(),
                class.binding_mode.as_str().into(),
                class.allow_volume_expansion.to_string(),
                since(None),
            ]
        });
        let header = [
            "NAME",
            "PROVISIONER",
            "RECLAIMPOLICY",
            "VOLUMEBINDINGMODE",
            "ALLOWVOLUMEEXPANSION",
            "AGE",
        ];
        tables.push(table(&header, classes.collect(), "   "));
        let nodes = self.nodes().map(|node| {
            let ready = if node.ready { "Ready" } else { "NotReady" };
            let cordoned = if node.cordoned {
                ",SchedulingDisabled"
            } else {
                ""
            };
            [
                format!("node/{}", node.spec.name),
                format!("{ready}{cordoned}"),
                "<none>".into(),
                since(None),
                "v1.36.0".into(),
            ]
        });
        let header = ["NAME", "STATUS", "ROLES", "AGE", "VERSION"];
        tables.push(table(&header, nodes.collect(), "   "));
        let attachments = self.snapshot.attachments.iter().map(|item| {
            let name = format!("volumeattachment.storage.k8s.io/{}", attachment_name(item));
            let driver = self.driver_of(&item.volume);
            [
                name,
                driver,
                item.volume.to_string(),
                item.node.to_string(),
                item.attached.to_string(),
                since(None),
            ]
        });
        let header = ["NAME", "ATTACHER", "PV", "NODE", "ATTACHED", "AGE"];
        tables.push(table(&header, attachments.collect(), "   "));
        // kubectl prints no table for a kind that has no objects.
        tables.retain(|table| !table.is_empty());
        tables.join("\n")
    }
}
