//! The tables of `kubectl get`.

use crate::Printer;
use crate::events::{EventRow, WARNING};
use crate::fields::{
    CLAIM_KIND, POD_KIND, VOLUME_KIND, attachment_name, claim_capacity, claim_modes, claim_status,
    is_running, name_or_empty, node_status, pod_status, short_modes, volume_status,
};
use crate::format::table;
use tsunagu_model::cluster::VolumePhase;
use tsunagu_model::cluster::observed::ClaimPhase;
use tsunagu_model::time::Millis;

const COLUMN_GAP: &str = "   ";

/// The columns that an abridged table omits, so that the others fit next to a figure.
const OMITTED_COLUMNS: [&str; 6] = [
    "NAMESPACE",
    "AGE",
    "LAST SEEN",
    "RESTARTS",
    "ATTACHER",
    "VOLUMEATTRIBUTESCLASS",
];

/// A kind of object that `kubectl get` lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are Kubernetes' kinds")]
pub enum Resource {
    Pods,
    Claims,
    Volumes,
    Classes,
    Nodes,
    Attachments,
}

impl Resource {
    /// Returns the usual arguments of `kubectl get` for [`Printer::list`].
    #[must_use]
    pub const fn arguments(self) -> &'static str {
        match self {
            Resource::Pods => "pods -o wide",
            Resource::Claims => "pvc",
            Resource::Volumes => "pv",
            Resource::Classes => "storageclasses",
            Resource::Nodes => "nodes",
            Resource::Attachments => "volumeattachments",
        }
    }
}

/// A table before it is formatted. If its objects have a namespace, that is the first column.
struct Table {
    header: Vec<&'static str>,
    rows: Vec<Vec<String>>,
}

impl Table {
    fn new<const N: usize>(
        header: [&'static str; N],
        rows: impl Iterator<Item = [String; N]>,
    ) -> Table {
        Table {
            header: header.into(),
            rows: rows.map(Vec::from).collect(),
        }
    }

    fn has_namespace(&self) -> bool {
        self.header[0] == "NAMESPACE"
    }

    /// Formats the table as for one namespace and one kind, without the [`OMITTED_COLUMNS`] and
    /// without repeating a row.
    fn format_abridged(mut self) -> String {
        match (self.rows.is_empty(), self.has_namespace()) {
            (true, true) => return "No resources found in default namespace.\n".into(),
            (true, false) => return "No resources found\n".into(),
            (false, _) => {}
        }
        let is_shown = |name: &&str| !OMITTED_COLUMNS.contains(name);
        let mut rows: Vec<Vec<String>> = Vec::new();
        for row in self.rows {
            let cells = self
                .header
                .iter()
                .zip(row)
                .filter(|(name, _)| is_shown(name));
            let row = cells.map(|(_, cell)| cell).collect();
            if !rows.contains(&row) {
                rows.push(row);
            }
        }
        self.header.retain(is_shown);
        table(&self.header, rows, COLUMN_GAP)
    }

    /// Formats the table as one of several, in which each name starts with its kind.
    fn format_with_kind(mut self, kind: &str) -> String {
        let name = usize::from(self.has_namespace());
        for row in &mut self.rows {
            row[name] = format!("{kind}/{}", row[name]);
        }
        table(&self.header, self.rows, COLUMN_GAP)
    }
}

impl Printer {
    /// Returns the output of `kubectl get events -A`.
    #[must_use]
    pub fn events(&self) -> String {
        let Table { header, rows } = self.event_table(|_| true);
        table(&header, rows, COLUMN_GAP)
    }

    /// Returns the abridged output of `kubectl get events --field-selector type=Warning`, for the
    /// objects that are not ready or bound now, or `None` if there are no such warnings.
    #[must_use]
    pub fn warnings(&self) -> Option<String> {
        let pods = self.pods().filter(|pod| !pod.ready);
        let claims = self.snapshot.claims.iter();
        let claims = claims.filter(|claim| claim.phase != ClaimPhase::Bound);
        let volumes = self.snapshot.volumes.iter();
        let volumes = volumes.filter(|volume| volume.phase != VolumePhase::Bound);
        let objects: Vec<(&str, &str)> = pods
            .map(|pod| (POD_KIND, pod.spec.name.as_str()))
            .chain(claims.map(|claim| (CLAIM_KIND, claim.spec.name.as_str())))
            .chain(volumes.map(|volume| (VOLUME_KIND, volume.spec.name.as_str())))
            .collect();
        let table = self.event_table(|event| {
            event.event_type == WARNING && objects.contains(&(event.kind, &event.name))
        });
        (!table.rows.is_empty()).then(|| table.format_abridged())
    }

    /// Returns the abridged output of `kubectl get` with [`Resource::arguments`], for a cluster
    /// that uses only the default namespace.
    #[must_use]
    pub fn list(&self, resource: Resource) -> String {
        let table = match resource {
            Resource::Pods => self.pod_table(),
            Resource::Claims => self.claim_table(),
            Resource::Volumes => self.volume_table(),
            Resource::Classes => self.class_table(),
            Resource::Nodes => self.node_table(),
            Resource::Attachments => self.attachment_table(),
        };
        table.format_abridged()
    }

    /// Returns the output of
    /// `kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments -A -o wide`.
    #[must_use]
    pub fn get(&self) -> String {
        let tables = [
            (self.pod_table(), "pod"),
            (self.claim_table(), "persistentvolumeclaim"),
            (self.volume_table(), "persistentvolume"),
            (self.class_table(), "storageclass.storage.k8s.io"),
            (self.node_table(), "node"),
            (self.attachment_table(), "volumeattachment.storage.k8s.io"),
        ];
        let mut tables = Vec::from(tables.map(|(table, kind)| table.format_with_kind(kind)));
        // kubectl prints no table for a kind that has no objects.
        tables.retain(|table| !table.is_empty());
        tables.join("\n")
    }

    fn event_table(&self, is_selected: impl Fn(&&EventRow) -> bool) -> Table {
        let header = [
            "NAMESPACE",
            "LAST SEEN",
            "TYPE",
            "REASON",
            "OBJECT",
            "MESSAGE",
        ];
        let rows = self.events.iter().filter(is_selected).map(|event| {
            [
                event.namespace.clone(),
                self.age_of(event.at),
                event.event_type.into(),
                event.reason.into(),
                format!("{}/{}", event.kind.to_lowercase(), event.name),
                event.message.clone(),
            ]
        });
        Table::new(header, rows)
    }

    fn pod_table(&self) -> Table {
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
            // Events are found by name, so they may be those of a pod that this one has replaced.
            let (node, created_at) = match &pod.node {
                Some((node, scheduled_at)) => (node.as_str(), *scheduled_at),
                None => (
                    "<none>",
                    self.created_at(POD_KIND, &spec.namespace, &spec.name),
                ),
            };
            [
                spec.namespace.to_string(),
                spec.name.to_string(),
                format!("{}/1", u8::from(is_running(pod))),
                pod_status(pod).into(),
                "0".into(),
                self.age_of(created_at),
                node.into(),
            ]
        });
        Table::new(header, rows)
    }

    fn claim_table(&self) -> Table {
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
                spec.name.to_string(),
                claim_status(claim).into(),
                name_or_empty(spec.volume_name.as_ref()).into(),
                claim_capacity(claim).unwrap_or_default(),
                claim_modes(claim, &self.snapshot.volumes),
                name_or_empty(spec.class.as_ref()).into(),
                "<unset>".into(),
                self.age_of(self.created_at(CLAIM_KIND, &spec.namespace, &spec.name)),
            ]
        });
        Table::new(header, rows)
    }

    fn volume_table(&self) -> Table {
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
                spec.name.to_string(),
                spec.size.to_string(),
                short_modes(spec.access_modes),
                spec.reclaim_policy.to_string(),
                volume_status(volume).into(),
                claim.unwrap_or_default(),
                name_or_empty(spec.class.as_ref()).into(),
                self.age_of(Millis::ZERO),
            ]
        });
        Table::new(header, rows)
    }

    fn class_table(&self) -> Table {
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
                format!("{}{default}", class.name),
                class.driver.to_string(),
                class.reclaim_policy.to_string(),
                class.binding_mode.as_str().into(),
                class.allow_volume_expansion.to_string(),
                self.age_of(Millis::ZERO),
            ]
        });
        Table::new(header, rows)
    }

    fn node_table(&self) -> Table {
        let header = ["NAME", "STATUS", "ROLES", "AGE", "VERSION"];
        let rows = self.nodes().map(|node| {
            [
                node.spec.name.to_string(),
                node_status(node),
                "<none>".into(),
                self.age_of(Millis::ZERO),
                "v1.36.0".into(),
            ]
        });
        Table::new(header, rows)
    }

    fn attachment_table(&self) -> Table {
        let header = ["NAME", "ATTACHER", "PV", "NODE", "ATTACHED", "AGE"];
        let rows = self.snapshot.attachments.iter().map(|attachment| {
            [
                attachment_name(&attachment.volume, &attachment.node),
                self.driver_of(&attachment.volume).into(),
                attachment.volume.to_string(),
                attachment.node.to_string(),
                attachment.attached.to_string(),
                self.age_of(Millis::ZERO),
            ]
        });
        Table::new(header, rows)
    }
}
