//! Finds the CSI drivers whose controller plugin is in the input, but has no Ready pod.
//!
//! No API object links a pod to its driver, so the names decide: `ebs-csi-controller` belongs to
//! `ebs.csi.aws.com`, with which it has the most words in common.

use super::DriverCall::{self, Attach, Detach, Provision};
use super::Index;
use std::collections::BTreeSet;
use tsunagu_parser::observed::{FormatObject, Kind, Meta, Pod, non_empty};

/// The words that tell no driver from another.
const COMMON_WORDS: [&str; 9] = [
    "com", "csi", "driver", "io", "k8s", "net", "org", "sigs", "storage",
];

/// A sidecar of a driver that runs in no Ready pod.
pub(crate) struct StoppedController {
    pub(crate) driver: String,
    /// The calls that the sidecar makes.
    pub(crate) calls: &'static [DriverCall],
    /// The workload or pod that has the sidecar, as `kind/name`.
    pub(crate) object: String,
}

/// A pod, or the template of a workload, that has a CSI sidecar.
struct Controller<'s> {
    kind: Kind,
    meta: &'s Meta,
    pod: &'s Pod,
    /// The drivers that its name resembles the most. Empty if it resembles none.
    drivers: Vec<&'s str>,
}

impl<'s> Index<'s> {
    /// Returns the attachers and provisioners that are down.
    pub(crate) fn stopped_controllers(&self) -> &[StoppedController] {
        self.stopped_controllers.get_or_init(|| {
            let drivers = self.driver_names();
            let controllers = self.controllers(&drivers);
            let mut stopped = Vec::new();
            for driver in drivers {
                let mut check = |calls, has_sidecar: fn(&Pod) -> bool| {
                    let object = self.find_stopped(&controllers, driver, has_sidecar);
                    stopped.extend(object.map(|object| StoppedController {
                        driver: driver.into(),
                        calls,
                        object,
                    }));
                };
                if self.requires_attach(driver) {
                    check(&[Attach, Detach], |pod| pod.constraints.has_csi_attacher);
                }
                check(&[Provision], |pod| pod.constraints.has_csi_provisioner);
            }
            stopped
        })
    }

    fn driver_names(&self) -> BTreeSet<&'s str> {
        let observed = self.observed;
        let installed = observed.drivers.iter().map(|it| it.meta.name.as_str());
        let used = observed.volumes.iter().map(|it| &it.driver);
        let offered = observed.classes.iter().map(|it| &it.provisioner);
        // The name of a CSI driver has no slash, unlike that of another provisioner.
        let named = used.chain(offered).filter_map(non_empty);
        (installed.chain(named.filter(|name| !name.contains('/')))).collect()
    }

    /// Returns the workloads that have a sidecar, followed by such pods.
    fn controllers(&self, drivers: &BTreeSet<&'s str>) -> Vec<Controller<'s>> {
        let workloads = [Kind::Deployment, Kind::StatefulSet].map(|kind| {
            let workloads = self.observed.workloads(kind).iter();
            workloads.map(move |it| (kind, &it.meta, &it.template))
        });
        let pods = (self.observed.pods.iter()).map(|pod| (Kind::Pod, &pod.meta, pod));
        (workloads.into_iter().flatten().chain(pods))
            .filter(|(.., it)| {
                it.constraints.has_csi_attacher || it.constraints.has_csi_provisioner
            })
            .map(|(kind, meta, pod)| Controller {
                kind,
                meta,
                pod,
                drivers: closest_drivers(meta, drivers),
            })
            .collect()
    }

    /// Returns a controller of `driver` that has a sidecar, if none of them is Ready. A driver
    /// without a controller of its own name may have any that resembles no driver.
    fn find_stopped(
        &self,
        controllers: &[Controller<'s>],
        driver: &str,
        has_sidecar: impl Fn(&Pod) -> bool,
    ) -> Option<String> {
        let all = || controllers.iter().filter(|it| has_sidecar(it.pod));
        let mut own = Vec::from_iter(all().filter(|it| it.drivers.contains(&driver)));
        if own.is_empty() {
            own.extend(all().filter(|it| it.drivers.is_empty()));
        }
        let is_running = |pod: &Pod| {
            let node = pod
                .node_name()
                .and_then(|it| self.observed.nodes.get("", it));
            pod.is_ready()
                && pod.meta.deletion_requested_at.is_none()
                && !node.is_some_and(|node| node.is_not_ready())
        };
        let first = own
            .first()
            .filter(|_| !own.iter().any(|it| is_running(it.pod)))?;
        Some(first.kind.format_object(&first.meta.name))
    }
}

/// Returns the drivers of whose words the namespace and name of an object contain the most.
fn closest_drivers<'s>(meta: &Meta, drivers: &BTreeSet<&'s str>) -> Vec<&'s str> {
    let name = format!("{}/{}", meta.namespace, meta.name);
    let score = |driver: &str| {
        let words = driver.split(['.', '-', '_']);
        let words = BTreeSet::from_iter(words.filter(|word| !COMMON_WORDS.contains(word)));
        words.into_iter().filter(|word| name.contains(word)).count()
    };
    let best = drivers
        .iter()
        .map(|it| score(it))
        .max()
        .filter(|it| *it > 0);
    Vec::from_iter((drivers.iter().copied()).filter(|it| Some(score(it)) == best))
}
