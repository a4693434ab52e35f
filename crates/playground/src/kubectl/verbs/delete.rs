//! `kubectl delete`.
//!
//! The verb only asks for each deletion, through [`Cluster::delete`], and then lets time pass until
//! the objects are gone. Whatever else follows, such as stopping a pod, unmounting its volumes and
//! replacing it, is the work of the kubelets and the controllers during [`Kubectl::wait_until`].
//!
//! Source: kubectl v1.34 `pkg/cmd/delete`.
//!
//! Not modeled: the checks of the API server in `--dry-run=server`, which sends nothing.
//!
//! [`Cluster::delete`]: crate::cluster::Cluster::delete

use crate::error::{Error, Result};
use crate::kubectl::Kubectl;
use crate::kubectl::args::Delete;
use crate::kubectl::send::{deletion, dry_run_suffix};
use crate::store::{DeleteOptions, Key, Propagation};

impl Kubectl<'_, '_> {
    /// Deletes the selected objects, and by default waits until all of them are gone.
    pub(super) fn delete(&mut self, args: &Delete) -> Result {
        let options = DeleteOptions {
            propagation: propagation(args),
            grace: grace_seconds(args)?,
        };
        if args.force {
            self.warn(
                "Warning: Immediate deletion does not wait for confirmation that the running \
                 resource has been terminated. The resource may continue to run on the cluster \
                 indefinitely.",
            );
        }

        let objects = self.select(&args.targets)?;
        if objects.is_empty() && self.should_report_none(&args.targets) {
            self.print("No resources found");
        }
        for object in &objects {
            let result = self.delete_one(&object.key, options, args);
            self.tolerate(result)?;
        }

        // kubectl does not wait after an error.
        if !args.wait || self.has_failed() || args.dry_run.is_some() {
            return Ok(());
        }
        self.wait_until(args.timeout, |kubectl| {
            Ok(objects.iter().all(|object| kubectl.is_gone(object)))
        })
    }

    /// Requests one deletion and reports it. The object may stay for a while, as `Terminating`.
    fn delete_one(&mut self, key: &Key, options: DeleteOptions, args: &Delete) -> Result {
        if args.dry_run.is_none() {
            match self.cluster.store.get(key) {
                Some(_) => self.cluster.delete(key, options)?,
                // It existed when it was selected, so it was named twice.
                None if args.targets.ignore_not_found => return Ok(()),
                None => return Err(key.not_found()),
            }
        }
        let outcome = if args.force {
            "force deleted"
        } else {
            "deleted"
        };
        self.print(deletion(key, outcome) + dry_run_suffix(args.dry_run));
        Ok(())
    }
}

/// Reads `--cascade`, for which `false` and `true` are the deprecated spellings.
fn propagation(args: &Delete) -> Propagation {
    match args.cascade.as_deref() {
        Some("orphan" | "false") => Propagation::Orphan,
        Some("foreground") => Propagation::Foreground,
        _ => Propagation::Background,
    }
}

/// Returns the grace period to ask for, or `None` for the pod's own. Only `--force` gives 0, with
/// which the pod is removed without waiting for its kubelet. Without it, 0 becomes 1.
fn grace_seconds(args: &Delete) -> Result<Option<u64>> {
    let requested = args.grace_period.or(args.now.then_some(1));
    match requested {
        _ if !args.force => Ok(requested.map(|seconds| seconds.max(1))),
        None | Some(0) => Ok(Some(0)),
        Some(_) => Err(Error::client(
            "--force and --grace-period greater than 0 cannot be specified together",
        )),
    }
}
