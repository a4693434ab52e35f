//! Chooses the commands to suggest next, leaving out those whose output the input already has.

use crate::diagnostic::{Diagnostic, NextStep};
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_catalog::Operation;
use tsunagu_convert::shell::namespace_option;
use tsunagu_parser::observed::{FormatObject, Kind, Object, ObservedState, Table};
use tsunagu_parser::parse::KubectlArgs;

/// Returns the commands to suggest for a diagnostic.
///
/// If the diagnostic is inconclusive and the input already contains the output of all its commands,
/// suggests dumping the namespace as YAML. If the input also contains that dump, suggests watching
/// the namespace's events.
pub(crate) fn next_steps(diagnostic: &Diagnostic, observed: &ObservedState) -> Vec<NextStep> {
    // An error from the catalog already has a command that confirms it. More output is needed only
    // to determine whether the error persists.
    let is_known = diagnostic.known_error.is_some();
    if is_known && diagnostic.resolution != Resolution::Unknown {
        return Vec::new();
    }
    // A failed unmount is reported only in the kubelet's log, and its pod may no longer exist.
    let is_unmount = diagnostic
        .rule()
        .is_some_and(|rule| rule.operation == Operation::Unmount);
    if is_unmount && diagnostic.object == Kind::Pod.format_object("") {
        return Vec::new();
    }
    let log_step = diagnostic
        .log_step
        .clone()
        .filter(|step| !is_known && !observed.commands.contains(&step.command));
    let steps = log_step
        .into_iter()
        .chain(missing_output(diagnostic, observed));
    steps.collect()
}

/// Returns the commands that would answer the open questions of a diagnostic.
fn missing_output(diagnostic: &Diagnostic, observed: &ObservedState) -> Vec<NextStep> {
    let is_new = |step: &NextStep| !has_output(observed, &step.command);
    let new_steps: Vec<NextStep> = diagnostic
        .next_steps
        .iter()
        .filter(|step| is_new(step))
        .cloned()
        .collect();
    if !new_steps.is_empty() || diagnostic.resolution != Resolution::Unknown {
        return new_steps;
    }
    let Some(first) = diagnostic.next_steps.first() else {
        return Vec::new();
    };
    if let Some(step) = missing_claim_events(&first.command, observed) {
        return vec![step];
    }

    // The input may show the namespace only for a related object, such as the pod's PVC.
    let namespace = if diagnostic.namespace.is_empty() {
        namespace_option(&KubectlArgs::parse(&first.command).namespace)
    } else {
        namespace_option(&diagnostic.namespace)
    };
    let dump = NextStep::new(
        &format!("kubectl get pod,pvc,pv,node,volumeattachment,event{namespace} -o yaml"),
        localized!(
            "関連するオブジェクトの詳細",
            "the related objects in more detail"
        ),
    );
    let watch = NextStep::new(
        &format!("kubectl get event{namespace} -w"),
        localized!(
            "数分のうちに状況が変わるか",
            "whether anything changes in the next few minutes"
        ),
    );
    dump.into_iter()
        .chain(watch)
        .filter(is_new)
        .take(1)
        .collect()
}

/// If `command` describes a PVC, and the input has its output only up to some point before the
/// events, returns the command that lists those events. `command` must be safe to run.
fn missing_claim_events(command: &str, observed: &ObservedState) -> Option<NextStep> {
    let args = KubectlArgs::parse(command);
    let name = &args.name;
    if args.verb != "describe" || args.kinds != [Kind::Pvc] || name.is_empty() {
        return None;
    }
    let claim = observed.claims.get(&args.namespace, name)?;
    // Unlike a table or a manifest, the output of `kubectl describe pvc` has no age.
    let is_cut_off = claim.status.is_some()
        && claim.meta.creation_timestamp.min_age_secs.is_none()
        && !claim.meta.has_manifest
        && !claim.meta.described;
    let command = format!(
        "kubectl events --for pvc/{name}{}",
        namespace_option(&args.namespace)
    );
    let has_events = observed.events.iter().any(|event| event.kind == Kind::Pvc)
        || observed
            .commands
            .iter()
            .any(|run| run.starts_with(&command));
    (is_cut_off && !has_events).then(|| NextStep {
        command,
        topic: localized!("PVC {name} のイベント", "the events of PVC {name}"),
        reads_logs: false,
    })
}

/// Returns whether the input has everything that a kubectl command would print.
fn has_output(observed: &ObservedState, command: &str) -> bool {
    let wanted = KubectlArgs::parse(command);
    // An input that lists both events and nodes is taken to be a dump of several kinds. If a kind
    // does not appear in a dump, the cluster has no objects of that kind. StorageClasses are the
    // exception, because dumps often omit them.
    let is_dump =
        observed.lists(Kind::Event) && observed.lists(Kind::Node) && wanted.kinds.len() > 1;
    let has_kind = |&kind: &Kind| {
        was_run(observed, &wanted, kind)
            || (!wanted.watch
                && has_objects(observed, &wanted, kind)
                    .unwrap_or(is_dump && kind != Kind::StorageClass))
    };
    !observed.truncated && !wanted.kinds.is_empty() && wanted.kinds.iter().all(has_kind)
}

/// Returns whether the input contains a command whose output includes that of `wanted` for `kind`.
fn was_run(observed: &ObservedState, wanted: &KubectlArgs, kind: Kind) -> bool {
    let namespaced = matches!(kind, Kind::Pod | Kind::Pvc | Kind::Event);
    observed
        .commands
        .iter()
        // A pipe, such as `| grep`, may have removed part of the output.
        .filter(|command| !command.contains('|'))
        .map(|command| KubectlArgs::parse(command))
        .any(|run| {
            let covers_scope = !namespaced
                || run.all_namespaces
                || (!wanted.all_namespaces
                    && (run.namespace.is_empty() || run.namespace == wanted.namespace));
            let covers_objects = if run.name.is_empty() {
                !run.filtered
            } else {
                run.name == wanted.name
            };
            let covers_format = run.output == wanted.output
                || matches!(
                    (&*run.output, &*wanted.output),
                    ("yaml" | "json", _) | ("wide", "")
                );
            run.verb == wanted.verb
                && run.kinds.contains(&kind)
                && covers_scope
                && covers_objects
                && covers_format
                && (run.watch || !wanted.watch)
        })
}

/// Returns whether the input shows the requested objects in enough detail, or `None` if it has no
/// objects of this kind.
fn has_objects(observed: &ObservedState, wanted: &KubectlArgs, kind: Kind) -> Option<bool> {
    match kind {
        _ if wanted.verb == "logs" || wanted.all_namespaces => Some(false),
        Kind::Pod => has_table_objects(observed, wanted, &observed.pods, |pod| {
            pod.status.is_some() && (wanted.output != "wide" || pod.node.is_some())
        }),
        Kind::Pvc => has_table_objects(observed, wanted, &observed.claims, |claim| {
            claim.status.is_some() && claim.class.is_some()
        }),
        Kind::Pv => has_table_objects(observed, wanted, &observed.volumes, |volume| {
            volume.status.is_some() && volume.modes.is_some()
        }),
        Kind::Node => has_table_objects(observed, wanted, &observed.nodes, |node| {
            node.status.is_some()
        }),
        Kind::StorageClass => has_table_objects(observed, wanted, &observed.classes, |class| {
            class.provisioner.is_some()
        }),
        Kind::VolumeAttachment => {
            has_table_objects(observed, wanted, &observed.attachments, |attachment| {
                attachment.attached.is_some()
            })
        }
        _ => observed.lists(kind).then_some(true),
    }
}

/// Implements [`has_objects`] for one table. `has_row` returns whether the input contains the
/// fields that `kubectl get` would print for an object.
fn has_table_objects<T: Object>(
    observed: &ObservedState,
    wanted: &KubectlArgs,
    table: &Table<T>,
    has_row: impl Fn(&T) -> bool,
) -> Option<bool> {
    let has_events = |object: &T| {
        !matches!(T::KIND, Kind::Pod | Kind::Pvc)
            || observed.has_all_events(T::KIND, &object.meta().name)
    };
    let is_shown = |object: &T| match (&*wanted.verb, &*wanted.output) {
        ("describe", _) => {
            object.meta().described || (object.meta().has_manifest && has_events(object))
        }
        (_, "yaml") => object.meta().has_manifest && has_row(object),
        _ => has_row(object),
    };
    if !wanted.name.is_empty() {
        return Some(
            table
                .get(&wanted.namespace, &wanted.name)
                .is_some_and(is_shown),
        );
    }
    // A table at the very end of the input may have been cut off.
    let listed = observed.lists(T::KIND)
        && observed
            .last_row
            .as_ref()
            .is_none_or(|(kind, _)| *kind != T::KIND);
    (listed || !table.is_empty())
        .then(|| (listed || wanted.verb == "describe") && table.iter().all(is_shown))
}
