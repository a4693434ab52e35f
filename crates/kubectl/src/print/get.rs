//! The tables of `kubectl get`.

use super::Kubectl;
use super::fields::{attachment_name, claim_status, running, short, status, volume_phase};
use super::format::{age, table};
use tsunagu_model::cluster::seen::ClaimPhase;
use tsunagu_model::time::Millis;

impl Kubectl {
    /// Returns the output of `kubectl get events -A`.
    #[must_use]
    pub fn events(&self) -> String {
        let rows = self.events.iter().map(|one| {
            let object = format!("{}/{}", one.kind.to_lowercase(), one.name);
            let age = age(self.seen.now - one.at);
            [
                one.namespace.to_string(),
                age,
                one.weight.into(),
                one.reason.into(),
                object,
                one.message.clone(),
            ]
        });
        let head = ["NAMESPACE", "LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"];
        table(&head, rows.collect(), "   ")
    }

    /// Returns the output of `kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments -A -o
    /// wide`.
    #[must_use]
    pub fn get(&self) -> String {
        let since = |at: Option<Millis>| age(self.seen.now - at.unwrap_or_default());
        let pods = self.pods().map(|pod| {
            let node = pod.node.as_ref().map_or("<none>".into(), |(node, _)| node.to_string());
            let ready = format!("{}/1", u8::from(running(pod)));
            let made = self.made("Pod", &pod.spec.namespace, &pod.spec.name);
            let name = format!("pod/{}", pod.spec.name);
            [pod.spec.namespace.to_string(), name, ready, status(pod).into(), "0".into(), since(made), node]
        });
        let head = ["NAMESPACE", "NAME", "READY", "STATUS", "RESTARTS", "AGE", "NODE"];
        let mut tables = vec![table(&head, pods.collect(), "   ")];
        let claims = self.seen.claims.iter().map(|claim| {
            let spec = &claim.spec;
            let bound = claim.phase == ClaimPhase::Bound;
            let size = claim.capacity.as_ref().filter(|_| bound).map(ToString::to_string);
            let modes = if bound { short(spec.modes) } else { String::new() };
            let made = self.made("PersistentVolumeClaim", &spec.namespace, &spec.name);
            let volume = spec.volume.as_ref().map(ToString::to_string).unwrap_or_default();
            let class = spec.class.as_ref().map(ToString::to_string).unwrap_or_default();
            let name = format!("persistentvolumeclaim/{}", spec.name);
            let status = claim_status(claim).to_owned();
            let row = [spec.namespace.to_string(), name, status, volume, size.unwrap_or_default()];
            let rest = [modes, class, "<unset>".into(), since(made)];
            row.into_iter().chain(rest).collect::<Vec<_>>()
        });
        let head = ["NAMESPACE", "NAME", "STATUS", "VOLUME", "CAPACITY", "ACCESS MODES", "STORAGECLASS"];
        let head: Vec<&str> = head.into_iter().chain(["VOLUMEATTRIBUTESCLASS", "AGE"]).collect();
        tables.push(table(&head, claims.collect(), "   "));
        let volumes = self.seen.volumes.iter().map(|volume| {
            let spec = &volume.spec;
            let claim = spec.claim_ref.as_ref().map(|claim| format!("{}/{}", claim.namespace, claim.name));
            let status = if volume.deleted.is_some() { "Terminating" } else { volume_phase(volume) };
            let class = spec.class.as_ref().map(ToString::to_string).unwrap_or_default();
            let name = format!("persistentvolume/{}", spec.name);
            let row = [name, spec.size.to_string(), short(spec.modes), spec.reclaim.to_string()];
            row.into_iter()
                .chain([status.into(), claim.unwrap_or_default(), class, since(None)])
                .collect::<Vec<_>>()
        });
        let head =
            ["NAME", "CAPACITY", "ACCESS MODES", "RECLAIM POLICY", "STATUS", "CLAIM", "STORAGECLASS", "AGE"];
        tables.push(table(&head, volumes.collect(), "   "));
        let classes = self.seen.classes.iter().map(|class| {
            let default = if class.default { " (default)" } else { "" };
            [
                format!("storageclass.storage.k8s.io/{}{default}", class.name),
                class.driver.to_string(),
                class.reclaim.to_string(),
                class.binding.as_str().into(),
                class.expand.to_string(),
                since(None),
            ]
        });
        let head =
            ["NAME", "PROVISIONER", "RECLAIMPOLICY", "VOLUMEBINDINGMODE", "ALLOWVOLUMEEXPANSION", "AGE"];
        tables.push(table(&head, classes.collect(), "   "));
        let nodes = self.nodes().map(|node| {
            let ready = if node.ready { "Ready" } else { "NotReady" };
            let closed = if node.cordoned { ",SchedulingDisabled" } else { "" };
            [
                format!("node/{}", node.spec.name),
                format!("{ready}{closed}"),
                "<none>".into(),
                since(None),
                "v1.36.0".into(),
            ]
        });
        let head = ["NAME", "STATUS", "ROLES", "AGE", "VERSION"];
        tables.push(table(&head, nodes.collect(), "   "));
        let attachments = self.seen.attachments.iter().map(|one| {
            let name = format!("volumeattachment.storage.k8s.io/{}", attachment_name(one));
            let driver = self.driver_of(&one.volume);
            [
                name,
                driver,
                one.volume.to_string(),
                one.node.to_string(),
                one.attached.to_string(),
                since(None),
            ]
        });
        let head = ["NAME", "ATTACHER", "PV", "NODE", "ATTACHED", "AGE"];
        tables.push(table(&head, attachments.collect(), "   "));
        // kubectl prints no table for a kind that has no objects.
        tables.retain(|table| !table.is_empty());
        tables.join("\n")
    }
}
