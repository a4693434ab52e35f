//! Merges the diagnostics of objects that are blocked by the same cause.

use super::has_no_cause;
use crate::diagnostic::{Cause, Diagnostic, ManualStep, Step};
use crate::evidence::{Evidence, Subject, newest};
use crate::explain::SNAPSHOT_PREFIX;
use crate::fix;
use crate::simulation::Resolution;
use crate::text::localized;
use std::collections::BTreeSet;
use tsunagu_catalog::Operation;
use tsunagu_convert::ObjectRef;
use tsunagu_convert::text::{format_english_list, format_list, format_pods};
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{ClaimStatus, FormatObject, Kind, Observation, Volume, non_empty};

/// The maximum number of input messages that a merged diagnostic cites.
const MAX_CITED_MESSAGES: usize = 5;

/// Where a problem comes from. Problems with the same cause and origin are one problem.
#[derive(PartialEq, Eq)]
enum Origin<'s> {
    /// A catalog rule, and the application if the error is specific to one.
    Rule(&'static str, Option<String>),
    /// An unreachable node, as `node/NAME`.
    Node(String),
    /// PVs that no PVC asks for.
    Orphans,
    /// The objects and input that describe the problem, other than the diagnosed object itself.
    Symptom {
        objects: BTreeSet<String>,
        kind: Kind,
        status: Option<String>,
        node: Option<&'s str>,
        message: Option<&'s str>,
    },
}

/// A diagnostic, and the values by which it is compared with others.
struct Problem<'s> {
    diagnostic: Diagnostic,
    origin: Origin<'s>,
    /// The commands of the best fix that change something.
    commands: BTreeSet<String>,
    /// Its other commands, which only read or need the judgment of the user.
    other_commands: BTreeSet<String>,
    /// The manual work that the best fix needs.
    work: Vec<ManualStep>,
    /// The PVCs and PVs of the diagnosed pod, as `kind/name`.
    storage: Vec<String>,
    /// The PVs of those PVCs that the answer warns about, and that its fix does not take care of.
    at_risk: Vec<&'s str>,
    is_pod: bool,
    is_blocked: bool,
}

/// Merges the diagnostics that describe one problem. The one whose fix covers the others is kept, and
/// names their objects. `diagnostics` must be sorted by severity.
pub(super) fn group_by_root_cause(
    evidence: &Evidence<'_>,
    diagnostics: Vec<Diagnostic>,
) -> Vec<Diagnostic> {
    let mut groups: Vec<Problem<'_>> = Vec::new();
    for diagnostic in diagnostics {
        let mut problem = Problem::new(evidence, diagnostic);
        if let Some(group) = groups.iter_mut().find(|group| {
            group.covers(&problem)
                || shares_unresponsive_provisioner(evidence, &problem.diagnostic, &group.diagnostic)
        }) {
            group.absorb(problem);
        } else if let Some(group) = groups.iter_mut().find(|group| problem.covers(group)) {
            std::mem::swap(group, &mut problem);
            group.absorb(problem);
        } else {
            groups.push(problem);
        }
    }
    let mut groups: Vec<_> = groups.into_iter().map(|group| group.diagnostic).collect();
    groups.iter_mut().for_each(name_members);
    groups
}

impl<'s> Problem<'s> {
    fn new(evidence: &Evidence<'s>, diagnostic: Diagnostic) -> Problem<'s> {
        let subject = Subject::find(evidence.observed, &diagnostic.namespace, &diagnostic.object);
        let claims = match subject {
            Some(Subject::Pod(pod)) => evidence.claims_of(pod),
            Some(Subject::Claim(claim)) => vec![claim],
            _ => Vec::new(),
        };
        let is_pod = matches!(subject, Some(Subject::Pod(_)));
        let fixes = fix::check_all(evidence, &diagnostic, fix::Purpose::Compare);
        let is_returned = |it: &Volume| fixes.first().is_some_and(|fix| fix.binds(&it.meta.name));
        let (mut storage, mut at_risk) = (Vec::new(), Vec::new());
        for claim in claims {
            let name = claim.name();
            if is_pod {
                storage.push(Kind::Pvc.format_object(name));
                storage.extend(non_empty(&claim.volume).map(|pv| Kind::Pv.format_object(pv)));
            }
            let earlier = evidence.index.earlier_data(&ObjectRef::from_object(claim));
            let stranded = earlier.volumes.into_iter().filter(|it| !is_returned(it));
            let deleted = evidence.index.volume_of(claim);
            let volumes = stranded.chain(deleted.filter(|pv| pv.is_terminating()));
            at_risk.extend(volumes.map(|volume| volume.meta.name.as_str()));
        }
        let steps = fixes.first().map_or(&[][..], fix::Fix::steps);
        let commands = |is_manual| {
            let steps = steps
                .iter()
                .filter(|step| step.manual.is_some() == is_manual);
            steps.filter_map(|step| step.command.clone()).collect()
        };
        Problem {
            origin: origin(evidence, subject, &diagnostic),
            work: steps.iter().filter_map(Step::work).collect(),
            commands: commands(false),
            other_commands: commands(true),
            storage,
            at_risk,
            is_pod,
            is_blocked: subject.is_some_and(|subject| evidence.is_blocked(subject)),
            diagnostic,
        }
    }

    fn absorb(&mut self, member: Problem<'s>) {
        if member.diagnostic.namespace == self.diagnostic.namespace {
            self.storage.extend(member.storage);
        }
        add_member(&mut self.diagnostic, member.diagnostic);
    }

    /// Returns whether `other` is the same problem, and needs nothing but the fix of this one.
    fn covers(&self, other: &Problem<'_>) -> bool {
        let (own, theirs) = (&self.diagnostic, &other.diagnostic);
        let shares_fix = !other.commands.is_empty();
        let shares_cause = (own.resolution, own.cause) == (theirs.resolution, theirs.cause)
            && own.rule().map(|rule| &rule.id) == theirs.rule().map(|rule| &rule.id);
        // The replicas of a workload can each lose a PV of their own in the same way.
        let is_repeated = shares_cause && shares_fix && other.commands == self.commands;
        let is_covered = (other.commands.difference(&self.commands))
            .all(|it| self.other_commands.contains(it))
            && other.work.iter().all(|work| self.work.contains(work))
            && (is_repeated
                || (theirs.deletes.iter().all(|pv| own.deletes.contains(pv))
                    && other.at_risk.iter().all(|pv| self.at_risk.contains(pv))));
        let is_mergeable =
            |item: &Diagnostic| item.resolution != Resolution::Healthy && item.object.contains('/');
        if !is_covered || !is_mergeable(own) || !is_mergeable(theirs) {
            return false;
        }
        let shares_namespace = own.namespace.is_empty()
            || theirs.namespace.is_empty()
            || own.namespace == theirs.namespace;
        let is_own_storage = shares_namespace && self.storage.contains(&theirs.object);
        let shares_origin = self.origin == other.origin
            && (shares_namespace || matches!(self.origin, Origin::Node(_)));
        // A pod that waits for another pod, or shares the data at stake, is freed by the same fix.
        let is_in_chain = shares_namespace
            && self.is_pod
            && other.is_pod
            && theirs.known_error.is_none()
            && !other.work.contains(&ManualStep::Other)
            && (shares_fix || !other.work.is_empty())
            && (own.mentions(&theirs.object) || !theirs.deletes.is_empty());
        // A StatefulSet cannot create a pod while its PVC is Terminating.
        let waits_for_claim = shares_namespace
            && (own.cause, theirs.cause) == (Cause::InUseProtection, Cause::InUseProtection)
            && theirs.resolution == Resolution::Unknown
            && theirs.mentions(&own.object);
        is_in_chain
            || is_repeated
            || waits_for_claim
            || (shares_cause && (shares_origin || (shares_fix && own.deletes.is_empty())))
            || (is_own_storage
                && (shares_fix || (other.is_blocked && has_no_cause(own) && has_no_cause(theirs))))
            || (shares_fix && theirs.cause == Cause::ClaimDeleted)
    }
}

fn origin<'s>(
    evidence: &Evidence<'s>,
    subject: Option<Subject<'s>>,
    diagnostic: &Diagnostic,
) -> Origin<'s> {
    let objects = || diagnostic.reasons.iter().flat_map(|reason| &reason.objects);
    if let Some(rule) = diagnostic.rule() {
        // An error such as a full volume is specific to one application, whose pods have names that
        // differ only in the last segment.
        let object = diagnostic.object.as_str();
        let owner = object.rsplit_once('-').map_or(object, |(owner, _)| owner);
        return Origin::Rule(
            &rule.id,
            (rule.operation == Operation::UseVolume).then(|| owner.into()),
        );
    }
    if (diagnostic.cause, diagnostic.resolution)
        == (Cause::NodeUnreachable, Resolution::NeedsAction)
        // A group shows the reasons of one member only.
        && !objects().any(|object| object.starts_with(SNAPSHOT_PREFIX))
        && let Some(node) = objects().rfind(|object| object.starts_with("node/"))
    {
        return Origin::Node(node.clone());
    }
    let (status, event) = match subject {
        Some(Subject::Pod(pod)) => (pod.status.display(), newest(evidence.events_of(pod))),
        Some(Subject::Claim(claim)) => (claim.status.display(), newest(evidence.events_of(claim))),
        Some(Subject::Volume(volume))
            if volume.is_released() && diagnostic.cause == Cause::ReleasedPv =>
        {
            return Origin::Orphans;
        }
        Some(Subject::Volume(volume)) => {
            (volume.status.display(), newest(evidence.events_of(volume)))
        }
        // Nothing is known that another object could have in common with it.
        None => (Some(diagnostic.object.clone()), None),
    };
    // The cause may be on the pod's node even if no reason names it.
    let node = match subject {
        Some(Subject::Pod(pod))
            if !matches!(diagnostic.cause, Cause::NotStorage | Cause::Unknown) =>
        {
            pod.node_name()
        }
        _ => None,
    };
    // This event names the pod itself.
    let event = event.filter(|event| event.message.kind != MessageKind::Scheduled);
    Origin::Symptom {
        objects: objects()
            .filter(|object| **object != diagnostic.object)
            .cloned()
            .collect(),
        kind: subject.map_or(Kind::Other, Subject::kind),
        status,
        node,
        message: event.map(|event| event.message.text.as_str()),
    }
}

/// Names the other objects of a group in [`Diagnostic::outlook`].
fn name_members(group: &mut Diagnostic) {
    let objects: Vec<&str> = group.also_affected.iter().map(String::as_str).collect();
    if objects.is_empty() {
        return;
    }
    let ja = format_list(&objects);
    let names = |prefix: &str| -> Option<Vec<&str>> {
        objects
            .iter()
            .map(|&object| object.strip_prefix(prefix))
            .collect()
    };
    let en = if let Some(pods) = names("pod/") {
        format_pods(&pods)
    } else if let Some(claims) = names("pvc/") {
        let kind = if claims.len() == 1 { "PVC" } else { "PVCs" };
        format!("{kind} {}", format_english_list(&claims))
    } else {
        format_english_list(&objects)
    };
    let others = if group.resolution == Resolution::SelfResolving || has_no_cause(group) {
        localized!("{ja} も同じ状態です。", "The same applies to {en}.")
    } else {
        localized!(
            "{ja} でも同じ問題が起きています。",
            "The same problem affects {en}."
        )
    };
    group.outlook = Some(group.outlook().and(&others));
}

/// Returns whether `diagnostic` is about a Pending PVC that has no events, and `group` reports a
/// known error for the unresponsive provisioner of its StorageClass.
fn shares_unresponsive_provisioner(
    evidence: &Evidence<'_>,
    diagnostic: &Diagnostic,
    group: &Diagnostic,
) -> bool {
    let claim_of = |diagnostic: &Diagnostic| match Subject::find(
        evidence.observed,
        &diagnostic.namespace,
        &diagnostic.object,
    )? {
        Subject::Claim(claim) => Some(claim),
        _ => None,
    };
    group.cause == Cause::ProvisionerUnresponsive
        && group.known_error.is_some()
        && group.namespace == diagnostic.namespace
        && has_no_cause(diagnostic)
        && claim_of(diagnostic)
            .zip(claim_of(group))
            .is_some_and(|(claim, other)| {
                claim.status.is(ClaimStatus::Pending)
                    && evidence.events_of(claim).next().is_none()
                    && non_empty(&claim.class)
                        .is_some_and(|class| non_empty(&other.class) == Some(class))
            })
}

/// Lists the object of `member` in the diagnostic of its group.
fn add_member(group: &mut Diagnostic, member: Diagnostic) {
    // Also cite the member's error message, if it is the one that the group quotes.
    if let Some((first, other)) = group.known_error.as_ref().zip(member.known_error)
        && first.quote.eq_ignore_ascii_case(&other.quote)
        && first.volume == other.volume
        && let Some(quote) = group
            .reasons
            .iter_mut()
            .rfind(|reason| reason.lines.contains(&first.lines))
        && quote.lines.len() < MAX_CITED_MESSAGES
        && !quote.lines.contains(&other.lines)
    {
        quote.lines.push(other.lines);
    }
    let mut deletes = member.deletes;
    deletes.retain(|volume| !group.deletes.contains(volume));
    group.deletes.extend(deletes);
    // The next step for a PVC tells more than that for the pod that waits for it.
    if has_no_cause(group) && group.object.starts_with("pod/") && member.object.starts_with("pvc/")
    {
        group.next_steps = member.next_steps;
    }
    let is_foreign =
        ![&*group.namespace, ""].contains(&&*member.namespace) && !group.namespace.is_empty();
    for object in [member.object].into_iter().chain(member.also_affected) {
        // Do not list an object whose name is not in the input, which is written as `kind/?`.
        if is_foreign && object.matches('/').count() == 1 {
            group
                .also_affected
                .push(format!("{}/{object}", member.namespace));
        } else if !object.ends_with('?') {
            group.also_affected.push(object);
        }
    }
}
