//! The output of `kubectl describe`.

use super::Kubectl;
use super::events::EventRow;
use super::fields::{GRACE, claim_phase, condition, phase, running, short_modes};
use super::format::{age, table};
use std::fmt::Write;
use tsunagu_model::cluster::PodPhase;
use tsunagu_model::cluster::observed::{ClaimPhase, Pod};
use tsunagu_model::place::Name;

impl Kubectl {
    /// Returns the output of `kubectl describe pod`, or `None` if there is no such pod.
    #[must_use]
    pub fn describe_pod(&self, namespace: &Name, name: &Name) -> Option<String> {
        let pod = self
            .pods()
            .find(|pod| pod.spec.name == *name && pod.spec.namespace == *namespace)?;
        let node = pod
            .node
            .as_ref()
            .map_or("<none>".to_owned(), |(node, _)| format!("{node}/10.0.0.1"));
        let status = match pod.deletion_requested_at {
            Some(since) if self.snapshot.now > since + GRACE => {
                format!(
                    "Terminating (lasts {})",
                    age(self.snapshot.now - since - GRACE)
                )
            }
            Some(_) => "Terminating".to_owned(),
            None => phase(pod).to_owned(),
        };
        let mut text = format!(
            "Name:             {name}\nNamespace:        {namespace}\nPriority:         {}\n",
            pod.spec.priority
        );
        let _ = writeln!(text, "Node:             {node}\nStatus:           {status}");
        if let Some((kind, owner)) = self.owner(pod) {
            let _ = writeln!(text, "Controlled By:    {kind}/{owner}");
        }
        let state = match (running(pod), pod.phase) {
            (true, _) => "Running",
            (_, PodPhase::Succeeded | PodPhase::Failed | PodPhase::Stopped) => "Terminated",
            _ => "Waiting\n      Reason:       ContainerCreating",
        };
        if pod.node.is_some() {
            let ready = if running(pod) { "True" } else { "False" };
            let _ = writeln!(
                text,
                "Containers:\n  main:\n    State:          {state}\n    Ready:          {ready}\n    Restart Count:  0"
            );
        }
        let condition_status = |is_true: bool| if is_true { "True" } else { "False" };
        let _ = writeln!(
            text,
            "Conditions:\n  Type              Status\n  Ready             {} \n  PodScheduled      {} ",
            condition_status(pod.ready),
            condition_status(pod.node.is_some())
        );
        text += "Volumes:\n";
        for claim in &pod.spec.claims {
            let read_only = pod.spec.read_only.contains(claim);
            let _ = writeln!(
                text,
                "  {claim}:\n    Type:       PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)\n    ClaimName:  {claim}\n    ReadOnly:   {read_only}"
            );
        }
        let selector: Vec<String> = pod
            .spec
            .node_selector
            .iter()
            .map(|item| format!("{}={}", item.key, item.value))
            .collect();
        let selector = if selector.is_empty() {
            "<none>".to_owned()
        } else {
            selector.join("\n                             ")
        };
        let _ = writeln!(text, "Node-Selectors:              {selector}");
        Some(text + &self.events_of("Pod", namespace, name))
    }

    /// Returns the output of `kubectl describe pvc`, or `None` if there is no such PVC.
    #[must_use]
    pub fn describe_claim(&self, namespace: &Name, name: &Name) -> Option<String> {
        let claim = self
            .snapshot
            .claims
            .iter()
            .find(|item| item.spec.name == *name && item.spec.namespace == *namespace)?;
        let spec = &claim.spec;
        let bound = claim.phase == ClaimPhase::Bound;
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
        let size = claim
            .capacity
            .as_ref()
            .filter(|_| bound)
            .map(ToString::to_string)
            .unwrap_or_default();
        let modes = if bound {
            short_modes(spec.access_modes)
        } else {
            String::new()
        };
        let status = match claim.deletion_timestamp {
            Some(since) => format!("Terminating (lasts {})", age(self.snapshot.now - since)),
            None => claim_phase(claim).to_owned(),
        };
        let consumers: Vec<String> = self
            .consumers(namespace, name)
            .map(|pod| pod.spec.name.to_string())
            .collect();
        let consumers = if consumers.is_empty() {
            "<none>".to_owned()
        } else {
            consumers.join("\n               ")
        };
        let mode = if spec.block { "Block" } else { "Filesystem" };
        let text = format!(
            "Name:          {name}\nNamespace:     {namespace}\nStorageClass:  {class}\nStatus:        {status}\nVolume:        {volume}\n\
             Labels:        <none>\nFinalizers:    [kubernetes.io/pvc-protection]\nCapacity:      {size}\nAccess Modes:  {modes}\n\
             VolumeMode:    {mode}\nUsed By:       {consumers}\n"
        );
        let conditions = condition(claim).map(|(kind, message)| {
            format!("Conditions:\n  Type  Status  Message\n  {kind}  True  {message}\n")
        });
        Some(
            text + &conditions.unwrap_or_default()
                + &self.events_of("PersistentVolumeClaim", namespace, name),
        )
    }

    fn consumers<'s>(
        &'s self,
        namespace: &'s Name,
        claim: &'s Name,
    ) -> impl Iterator<Item = &'s Pod> {
        self.pods()
            .filter(move |pod| pod.spec.namespace == *namespace && pod.spec.claims.contains(claim))
    }

    fn events_of(&self, kind: &str, namespace: &Name, name: &Name) -> String {
        let is_for_object = |item: &&EventRow| {
            item.kind == kind && item.name == name.as_str() && item.namespace == namespace.as_str()
        };
        let rows: Vec<[String; 5]> = self
            .events
            .iter()
            .filter(is_for_object)
            .map(|item| {
                [
                    item.event_type.into(),
                    item.reason.into(),
                    age(self.snapshot.now - item.at),
                    item.from.clone(),
                    item.message.clone(),
                ]
            })
            .collect();
        if rows.is_empty() {
            return "Events:          <none>\n".to_owned();
        }
        let line = ["----", "------", "----", "----", "-------"].map(String::from);
        let rows = [line].into_iter().chain(rows).collect();
        let lines = table(&["Type", "Reason", "Age", "From", "Message"], rows, "  ");
        lines.lines().fold("Events:\n".to_owned(), |text, line| {
            text + "  " + line + "\n"
        })
    }
}
