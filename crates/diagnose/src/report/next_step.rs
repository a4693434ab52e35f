//! Prevents a diagnostic from asking for output that the input already contains.

use crate::answer::{Answer, Ask};
use crate::shell::in_namespace;
use crate::simulation::Ends;
use crate::text::say;
use tsunagu_kubectl::observed::{Kind, Object, Situation, Table};
use tsunagu_kubectl::parse::Get;

/// Returns the commands to suggest for a diagnostic. If it is inconclusive and the input already
/// has everything it asks for, suggests a dump of the namespace, and after that a watch.
pub(crate) fn next_steps(answer: &Answer, seen: &Situation) -> Vec<Ask> {
    let is_new = |ask: &Ask| !has_output(seen, &ask.command);
    let new: Vec<Ask> = answer.ask.iter().filter(|ask| is_new(ask)).cloned().collect();
    let Some(first) = answer.ask.first().filter(|_| new.is_empty() && answer.ends == Ends::Unknown) else {
        return new;
    };
    let namespace = in_namespace(&answer.namespace);
    let dump = Ask::new(
        &format!("kubectl get pod,pvc,pv,node,volumeattachment,event{namespace} -o yaml"),
        first.settles.clone(),
    );
    let watch = Ask::new(
        &format!("kubectl get event{namespace} -w"),
        say!("数分のうちに状況が変わるか", "whether anything changes in the next few minutes"),
    );
    dump.into_iter().chain(watch).filter(is_new).take(1).collect()
}

/// Whether the input has everything that a kubectl command would print.
fn has_output(seen: &Situation, command: &str) -> bool {
    let wanted = Get::read(command);
    // Events and nodes together come from a dump, in which a kind without objects leaves no trace.
    let dump = seen.lists(Kind::Event) && seen.lists(Kind::Node) && wanted.kinds.len() > 1;
    let has_kind = |&kind: &Kind| {
        was_run(seen, &wanted, kind)
            || !wanted.watch && has_objects(seen, &wanted, kind).unwrap_or(dump && kind != Kind::StorageClass)
    };
    !seen.cut && !wanted.kinds.is_empty() && wanted.kinds.iter().all(has_kind)
}

/// Whether a command line in the input covers `wanted` for one kind.
fn was_run(seen: &Situation, wanted: &Get<'_>, kind: Kind) -> bool {
    let namespaced = matches!(kind, Kind::Pod | Kind::Pvc | Kind::Event);
    seen.commands.iter().filter(|command| !command.contains('|')).map(|command| Get::read(command)).any(
        |run| {
            let scope = !namespaced
                || run.all_namespaces
                || !wanted.all_namespaces
                    && (run.namespace.is_empty()
                        || in_namespace(run.namespace) == in_namespace(wanted.namespace));
            let objects = if run.name.is_empty() { !run.filtered } else { run.name == wanted.name };
            let format = run.output == wanted.output
                || matches!((run.output, wanted.output), ("yaml" | "json", _) | ("wide", ""));
            run.verb == wanted.verb
                && run.kinds.contains(&kind)
                && scope
                && objects
                && format
                && (run.watch || !wanted.watch)
        },
    )
}

/// Whether the input shows the wanted objects in the wanted detail. `None` if it has no trace of the kind.
fn has_objects(seen: &Situation, wanted: &Get<'_>, kind: Kind) -> Option<bool> {
    match kind {
        _ if wanted.verb == "logs" || wanted.all_namespaces => Some(false),
        Kind::Pod => shows(seen, wanted, &seen.pods, |pod| {
            pod.status.is_some() && (wanted.output != "wide" || pod.node.is_some())
        }),
        Kind::Pvc => {
            shows(seen, wanted, &seen.claims, |claim| claim.status.is_some() && claim.class.is_some())
        }
        Kind::Pv => {
            shows(seen, wanted, &seen.volumes, |volume| volume.status.is_some() && volume.modes.is_some())
        }
        Kind::Node => shows(seen, wanted, &seen.nodes, |node| node.status.is_some()),
        Kind::StorageClass => shows(seen, wanted, &seen.classes, |class| class.provisioner.is_some()),
        Kind::VolumeAttachment => shows(seen, wanted, &seen.attachments, |one| one.attached.is_some()),
        _ => seen.lists(kind).then_some(true),
    }
}

/// Implements [`has_objects`] for one table. `has_row` returns whether the columns of `kubectl get`
/// are known for an object.
fn shows<T: Object>(
    seen: &Situation,
    wanted: &Get<'_>,
    table: &Table<T>,
    has_row: impl Fn(&T) -> bool,
) -> Option<bool> {
    let has_events = seen.all_followed || !matches!(T::KIND, Kind::Pod | Kind::Pvc);
    let shown = |object: &T| match (wanted.verb, wanted.output) {
        ("describe", _) => object.meta().described || object.meta().dumped && has_events,
        (_, "yaml") => object.meta().dumped && has_row(object),
        _ => has_row(object),
    };
    if !wanted.name.is_empty() {
        return Some(table.get(wanted.namespace, wanted.name).is_some_and(shown));
    }
    let listed = seen.lists(T::KIND) && seen.last_row.as_ref().is_none_or(|(kind, _)| *kind != T::KIND);
    (listed || !table.is_empty()).then(|| (listed || wanted.verb == "describe") && table.iter().all(shown))
}
