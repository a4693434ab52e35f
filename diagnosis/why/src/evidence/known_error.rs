//! Matches the messages in the input against the catalog of known errors.

use super::values::common_values;
use super::{Evidence, Subject, failing_stage};
use crate::quote::{is_hint, quote_match};
use std::ops::Range;
use tsunagu_catalog::{
    Confidence, Context, Driver, Match, Operation, Pattern, Rule, catalog, normalize,
};
use tsunagu_convert::shell::{is_object_name, is_plain};
use tsunagu_parser::message::{Fault, Message, MessageKind};
use tsunagu_parser::observed::{Event, Fact, FormatObject, FreeText, Kind, non_empty};
use tsunagu_parser::{Lines, redact};

/// How many bytes on each side of the matching phrase are searched for credentials.
const REDACTION_MARGIN: usize = 8192;

/// The phrases that are followed by the `NAMESPACE/NAME` of the pod or PVC that an error is about.
const OBJECT_PREFIXES: [&str; 3] = ["for pod ", "for claim \"", "syncing claim \""];

/// Substrings of the pod names of common storage drivers.
const DRIVER_NAMES: [&str; 10] = [
    "csi-",
    "-csi",
    "nfs-provisioner",
    "nfs-client-provisioner",
    "nfs-subdir-",
    "local-path-provisioner",
    "longhorn-",
    "rook-ceph-",
    "openebs-",
    "topolvm-",
];

/// A message that matches a rule of the catalog.
#[derive(Clone, Debug)]
pub(crate) struct KnownError {
    pub(crate) found: Match<'static>,
    /// The relevant part of the message, without credentials.
    pub(crate) quote: String,
    pub(crate) lines: Lines,
    /// The volume that the message refers to: a PV, or an inline volume of a pod.
    pub(crate) volume: Option<String>,
    /// The placeholders whose values are in the message.
    pub(crate) values: Vec<(&'static str, String)>,
    /// The namespace of the pod or PVC that the message refers to.
    pub(crate) namespace: Option<String>,
    /// The pod that logged the message, if its log was read from a cluster.
    pub(crate) logged_by: Option<String>,
    /// The text outside the message that selected the rule among the causes of the error.
    pub(crate) clue: Option<Fact<String>>,
    /// The operation that the message reports as failed.
    pub(crate) stage: Option<Operation>,
    /// The driver that the message comes from.
    pub(crate) driver: Option<&'static Driver>,
    pub(crate) source: Source,
}

/// Where the input has an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// In the events, status or log of the object that fails.
    Object,
    /// In the log of a driver or an operator, whose names are not those of the object that fails.
    Controller,
    /// The input does not say.
    Unknown,
}

impl KnownError {
    /// Quotes a message that is already normalized and redacted.
    fn new(found: Match<'static>, redacted: &str, lines: Lines) -> KnownError {
        let values = found
            .rule
            .values
            .iter()
            .filter_map(|(placeholder, pattern)| {
                let value = pattern
                    .capture(redacted)
                    .filter(|value| is_plain(value) && !value.is_empty())?;
                Some((placeholder.as_str(), value.into()))
            });
        KnownError {
            values: values.chain(common_values(redacted)).collect(),
            quote: quote_match(redacted, found.pattern),
            found,
            lines,
            volume: None,
            namespace: namespace_in(redacted).map(String::from),
            logged_by: None,
            clue: None,
            stage: None,
            driver: None,
            source: Source::Object,
        }
    }

    /// Creates the error for a match in a log entry or a status message. The quote and the line
    /// numbers come from the matching line, or from the whole entry if the match spans lines.
    fn in_free_text(found: Match<'static>, entry: &FreeText) -> KnownError {
        // Redact the whole entry, because a credential can be on the line after its key.
        let redacted = redact_near(&entry.unredacted, found.pattern);
        let lines = entry.unredacted.lines().map(normalize);
        let lines: Vec<(String, u32)> = if entry.log_source.is_some() {
            // A log that was read from a cluster has no line numbers.
            lines.map(|line| (line, 0)).collect()
        } else {
            lines.zip(entry.lines.0..=entry.lines.1).collect()
        };
        let survives_redaction = |line: &str| redacted.contains(line);
        let index = lines
            .iter()
            .position(|(line, _)| found.pattern.locate(line).is_some());
        let with_diff = index.and_then(|index| join_with_diff(&lines[index..]));
        let (text, lines) = match index.map(|index| &lines[..=index]) {
            _ if let Some((text, lines)) = with_diff
                && survives_redaction(&text) =>
            {
                (text, lines)
            }
            // A hint makes sense only with the error above it.
            Some([.., (error, first), (hint, last)])
                if is_hint(error, hint)
                    && survives_redaction(error)
                    && survives_redaction(hint) =>
            {
                let text = format!("{}. {hint}", error.trim_end_matches('.'));
                (text, (*first, *last))
            }
            Some([.., (line, number)]) if survives_redaction(line) => {
                (line.clone(), (*number, *number))
            }
            _ => (redacted, entry.lines),
        };
        KnownError {
            logged_by: entry.log_source.as_ref().map(|log| log.pod.clone()),
            stage: failing_stage(&text),
            driver: catalog().driver_named_in(&text),
            ..KnownError::new(found, &text, lines)
        }
    }

    pub(crate) fn rule(&self) -> &'static Rule {
        self.found.rule
    }

    /// Returns whether the rule only describes a symptom, which another error may explain.
    pub(crate) fn is_symptom(&self) -> bool {
        let rule = self.rule();
        rule.confidence == Confidence::Generic || rule.fault == Some(tsunagu_catalog::Fault::Busy)
    }

    /// Returns whether this error is closer to the root cause than `other`.
    pub(crate) fn explains(&self, other: &KnownError) -> bool {
        let overrides = |a: &KnownError, b: &KnownError| a.rule().takes_precedence_over(b.rule());
        overrides(self, other)
            || (other.is_symptom() && !self.is_symptom() && !overrides(other, self))
    }

    /// Returns the fault that the rule implies, if the simulation treats it specially.
    pub(crate) fn fault(&self) -> Option<Fault> {
        match self.rule().fault? {
            tsunagu_catalog::Fault::VolumeLimit => Some(Fault::VolumeLimit),
            tsunagu_catalog::Fault::InUseElsewhere => Some(Fault::InUseElsewhere),
            _ => None,
        }
    }
}

impl<'s> Evidence<'s> {
    /// Returns the known error that a message reports. `claim` is the namespace and name of the PVC
    /// that the message is about, if any.
    pub(crate) fn match_message(
        &self,
        message: &Message,
        lines: Lines,
        claim: Option<(&str, &str)>,
    ) -> Option<KnownError> {
        let subject = claim.and_then(|(namespace, name)| self.subject(Kind::Pvc, namespace, name));
        self.match_text(&message.text, message, lines, claim, subject)
    }

    /// Like `match_message`, but searches `text`, which is the text of the message with an optional
    /// prefix.
    fn match_text(
        &self,
        text: &str,
        message: &Message,
        lines: Lines,
        claim: Option<(&str, &str)>,
        subject: Option<Subject<'s>>,
    ) -> Option<KnownError> {
        if !may_be_storage_error(message) {
            return None;
        }
        // `WaitForAttach` runs on the node, where it may log in to an iSCSI target, for example.
        // The rules for both mount and attach errors therefore apply.
        let operation = if text.contains("MountVolume.WaitForAttach") {
            Some(Operation::Mount)
        } else {
            failed_operation(message.kind)
        };
        let context = Context {
            operation,
            provisioner: self.provisioner(message, claim),
            surroundings: Some(&self.surroundings),
            object: Some(&|| self.describe(subject)),
            is_only_object: self.is_only_object(subject),
        };
        let found = catalog().best_match(text, &context)?;
        // This kind of message is about a Secret or ConfigMap in a container's environment, so
        // ignore the rules for a missing Secret of a storage driver.
        if message.kind == MessageKind::ConfigMissing
            && found.rule.operation != Operation::StartContainer
        {
            return None;
        }
        let normalized = normalize(&message.text);
        let redacted = match found.pattern.locate(&normalized) {
            // `Message::parse` has already redacted this text, and normalizing did not change it.
            Some(_) if normalized == message.text => normalized,
            Some(_) => redact_near(&normalized, found.pattern),
            None => redact_near(text, found.pattern),
        };
        Some(KnownError {
            volume: message.get("volume").map(String::from),
            clue: self.quote_clue(&found, subject),
            stage: operation,
            driver: self.driver(message, claim),
            ..KnownError::new(found, &redacted, lines)
        })
    }

    /// Returns the known error that an event reports, in its reason or its message.
    pub(crate) fn match_event(&self, event: &Event) -> Option<KnownError> {
        let (reason, message) = (&event.reason, &event.message);
        let text = format!("{reason} {}", message.text);
        let subject = self.subject(event.kind, &event.namespace, &event.name);
        let mut error = self.match_text(&text, message, event.lines, claim_of(event), subject)?;
        // If the match includes the reason, so does the quote. Separate it from the message.
        let pattern = error.found.pattern;
        if let Some((first_word, rest)) = error.quote.split_once(' ')
            && first_word == reason
            && pattern.locate(&normalize(&message.text)).is_none()
        {
            error.quote = format!("{reason}: {rest}");
        }
        Some(error)
    }

    /// Returns the rules that a log entry or a status message matches, at most one per line.
    /// Without timestamps, one entry can hold several errors.
    pub(crate) fn match_free_text(&self, entry: &FreeText) -> Vec<Match<'static>> {
        let subject = self.subject(entry.kind, &entry.namespace, &entry.name);
        let log = entry.log_source.as_deref();
        let log_context = log.map(|log| catalog().surroundings(&log.context));
        let context = Context {
            provisioner: log.and_then(|log| log.provisioner.as_deref()),
            surroundings: log_context.as_ref().or(Some(&self.surroundings)),
            object: Some(&|| self.describe(subject)),
            is_only_object: log.is_some() || self.is_only_object(subject),
            operation: None,
        };
        let mut matches = catalog().ranked_matches(&entry.unredacted, &context);
        if matches.len() > 1 {
            let lines: Vec<String> = entry.unredacted.lines().map(normalize).collect();
            let mut taken: Vec<Option<usize>> = Vec::new();
            matches.retain(|found| {
                let line = lines
                    .iter()
                    .position(|line| found.pattern.locate(line).is_some());
                // Always keep the best match. Keep another only if it is on a different line. If
                // the best match spans lines, the entry is a single wrapped message with one cause.
                let is_new = taken.is_empty()
                    || (line.is_some() && taken[0].is_some() && !taken.contains(&line));
                taken.push(line);
                is_new
            });
        }
        matches
    }

    /// Returns the error for one of the matches of [`Self::match_free_text`].
    pub(crate) fn quote_free_text(&self, found: Match<'static>, entry: &FreeText) -> KnownError {
        let subject = self.subject(entry.kind, &entry.namespace, &entry.name);
        KnownError {
            clue: self.quote_clue(&found, subject),
            ..KnownError::in_free_text(found, entry)
        }
    }

    /// Returns the object that reports an error. If the input does not say, that is its only pod.
    fn subject(&self, kind: Kind, namespace: &str, name: &str) -> Option<Subject<'s>> {
        if kind == Kind::Other && name.is_empty() {
            let mut pods = self.observed.pods.iter();
            return pods
                .next()
                .filter(|_| pods.next().is_none())
                .map(Subject::Pod);
        }
        Subject::find(self.observed, namespace, &kind.format_object(name))
    }

    /// Returns whether any clue in the input can be taken to be about the failing object. If its own
    /// settings are known, only those count.
    fn is_only_object(&self, subject: Option<Subject<'s>>) -> bool {
        let observed = self.observed;
        let counts = [
            observed.pods.iter().take(2).count(),
            observed.claims.iter().take(2).count(),
            observed.volumes.iter().take(2).count(),
            observed.classes.iter().take(2).count(),
        ];
        counts.iter().all(|count| *count <= 1)
            && !matches!(subject, Some(Subject::Pod(pod)) if !pod.settings.is_empty())
    }

    /// Returns the settings of an object and of its storage, in which the catalog looks for clues.
    fn settings(&self, subject: Option<Subject<'s>>) -> Vec<Fact<String>> {
        let (mut settings, claims) = match subject {
            Some(Subject::Pod(pod)) => (pod.settings.clone(), self.claims_of(pod)),
            Some(Subject::Claim(claim)) => (Vec::new(), vec![claim]),
            _ => return Vec::new(),
        };
        // Next to a PVC, a hostPath is usually a small file such as /etc/localtime.
        let has_claims =
            matches!(subject, Some(Subject::Pod(pod)) if pod.claim_names().next().is_some());
        settings.retain(|setting| !(has_claims && setting.value.contains("ostPath")));
        for claim in claims {
            let volume = self.index.volume_of(claim);
            let class =
                non_empty(&claim.class).and_then(|name| self.observed.classes.get("", name));
            let fields = [
                ("storageClassName", claim.class.as_ref()),
                ("driver", volume.and_then(|volume| volume.driver.as_ref())),
                ("provisioner", claim.provisioner.as_ref()),
                (
                    "provisioner",
                    class.and_then(|class| class.provisioner.as_ref()),
                ),
            ];
            settings.extend(fields.into_iter().filter_map(|(key, field)| {
                field.map(|Fact { value, line }| Fact::new(format!("{key}: {value}"), *line))
            }));
        }
        settings
    }

    fn describe(&self, subject: Option<Subject<'s>>) -> String {
        let settings = self.settings(subject).into_iter();
        Vec::from_iter(settings.map(|setting| setting.value)).join("\n")
    }

    /// Returns the setting that has the clue of a match, or else the clue itself. The rest of its
    /// line is not quoted, because it can be anything, such as a command with a password.
    fn quote_clue(&self, found: &Match<'_>, subject: Option<Subject<'s>>) -> Option<Fact<String>> {
        let clue = found.clue?;
        let has_clue = |text: &str| clue.locate(&normalize(text)).is_some();
        let mut settings = self.settings(subject).into_iter();
        if let Some(Fact { value, line }) = settings.find(|setting| has_clue(&setting.value)) {
            return Some(Fact::new(redact(&value), line));
        }
        let mut known_lines = self.clue_lines.borrow_mut();
        let line = known_lines.entry(clue.to_string()).or_insert_with(|| {
            let mut lines = self.observed.unredacted_input.lines().zip(1..);
            lines
                .find(|(line, _)| has_clue(line))
                .map_or(0, |(_, number)| number)
        });
        Some(Fact::new(clue.to_string(), *line))
    }

    /// Returns the root cause of the failure that an event reports. Retries often fail with a mere
    /// symptom, such as a timeout, so the other recent failures of the same operation count too.
    pub(crate) fn root_error(&self, event: &Event) -> Option<KnownError> {
        let key = (event.kind, event.name.as_str(), event.namespace.as_str());
        let is_same_operation = |other: &Event| {
            other.message.kind == event.message.kind
                && other.message.get("volume") == event.message.get("volume")
                && (event.is_outdated() || !other.is_outdated())
        };
        let others = self.events.get(&key).into_iter().flatten();
        let mut others = others
            .filter(|other| is_same_operation(other))
            .filter_map(|other| self.match_event(other));
        match self.match_event(event) {
            Some(latest) => others
                .find(|other| other.explains(&latest))
                .or(Some(latest)),
            None if matches!(event.message.fault, Fault::Timeout | Fault::Transient) => {
                others.min_by_key(KnownError::is_symptom)
            }
            None => None,
        }
    }

    /// Returns whether an event reports that the volume is already attached to another machine.
    pub(crate) fn is_in_use_elsewhere(&self, event: &Event) -> bool {
        let known = self.match_event(event).and_then(|error| error.fault());
        known.unwrap_or(event.message.fault) == Fault::InUseElsewhere
    }

    /// Returns the catalog's entry for the driver that a message comes from. Returns `None` for an
    /// in-tree plugin, which does not run in the driver's pods.
    pub(crate) fn driver(
        &self,
        message: &Message,
        claim: Option<(&str, &str)>,
    ) -> Option<&'static Driver> {
        let provisioner = self.provisioner(message, claim);
        let text = provisioner.unwrap_or(message.text.as_str());
        let Some(driver) = catalog().driver_named_in(text) else {
            return match provisioner {
                Some(_) => None,
                None => self.surroundings.only_driver(),
            };
        };
        let mut names = driver.provisioners.iter();
        let is_in_tree =
            names.any(|name| name.starts_with("kubernetes.io/") && text.contains(name));
        // A gRPC status shows that CSI migration has redirected the call to the CSI driver.
        (!is_in_tree || message.grpc_code().is_some()).then_some(driver)
    }

    /// Returns the CSI driver or provisioner of the volume that a message is about.
    fn provisioner<'a>(
        &'a self,
        message: &'a Message,
        claim: Option<(&str, &str)>,
    ) -> Option<&'a str> {
        let observed = self.observed;
        let claim = claim.and_then(|(namespace, name)| observed.claims.get(namespace, name));
        let volume = message
            .get("volume")
            .and_then(|name| observed.volumes.get("", name));
        let class = message
            .get("class")
            .or_else(|| non_empty(&claim?.class))
            .or_else(|| non_empty(&volume?.class));
        message
            .get("provisioner")
            .or_else(|| non_empty(&volume?.driver))
            .or_else(|| non_empty(&claim?.provisioner))
            .or_else(|| non_empty(&observed.classes.get("", class?)?.provisioner))
    }
}

/// Returns whether the name of a pod or Secret suggests that it belongs to a storage driver.
pub(crate) fn is_driver_name(name: &str) -> bool {
    DRIVER_NAMES.iter().any(|part| name.contains(part))
}

/// Returns the namespace of the pod or PVC that a message names.
fn namespace_in(message: &str) -> Option<&str> {
    OBJECT_PREFIXES.iter().find_map(|prefix| {
        let (namespace, _) = message.split_once(prefix)?.1.split_once('/')?;
        is_object_name(namespace).then_some(namespace)
    })
}

/// Joins the first of the numbered `lines` with the diff of a spec that the API server prints below
/// a validation error. Returns `None` if no complete diff follows that line.
fn join_with_diff(lines: &[(String, u32)]) -> Option<(String, Lines)> {
    lines.get(1).filter(|(line, _)| line.ends_with("Spec{"))?;
    let last = lines.iter().position(|(line, _)| line == "}")?;
    let texts = Vec::from_iter(lines[..=last].iter().map(|(line, _)| line.as_str()));
    Some((texts.join(" "), (lines[0].1, lines[last].1)))
}

fn claim_of(event: &Event) -> Option<(&str, &str)> {
    (event.kind == Kind::Pvc).then_some((&event.namespace, &event.name))
}

/// Returns whether a message can report a storage error. Progress messages cannot, and neither can
/// image errors unless the disk is full.
fn may_be_storage_error(message: &Message) -> bool {
    use MessageKind::*;
    if message.kind == ImageFailed {
        return message.text.contains("no space left on device");
    }
    !message.kind.is_progress() && message.kind != ChangingOwnership
}

/// Returns the operation that a kind of message reports as failed or overdue.
pub(crate) fn failed_operation(kind: MessageKind) -> Option<Operation> {
    Some(match kind {
        MessageKind::ProvisioningFailed | MessageKind::ExternalProvisioning => Operation::Provision,
        MessageKind::Unschedulable | MessageKind::BindingFailed => Operation::Schedule,
        MessageKind::AttachFailed => Operation::Attach,
        MessageKind::MountFailed => Operation::Mount,
        MessageKind::SandboxFailed => Operation::StartContainer,
        MessageKind::ResizeFailed => Operation::Expand,
        MessageKind::UnmountFailed => Operation::Unmount,
        MessageKind::DetachFailed => Operation::Detach,
        MessageKind::DeleteFailed => Operation::Delete,
        MessageKind::CreateFailed | MessageKind::ResizeRejected => Operation::Apply,
        _ => return None,
    })
}

/// Normalizes a message and redacts its credentials. For a very long message, only the part around
/// the match is returned, because this runs once for each rule that matches.
fn redact_near(message: &str, pattern: &Pattern) -> String {
    if message.len() <= 2 * REDACTION_MARGIN {
        let redacted = redact(message);
        let normalized = normalize(&redacted);
        // Some credentials can be recognized only before unescaping and others only after it, so
        // redact both forms.
        return if normalized == redacted {
            redacted
        } else {
            redact(&normalized)
        };
    }
    let text = normalize(message);
    let Range { start, end } = pattern.locate(&text).unwrap_or_default();
    let start = text.ceil_char_boundary(start.saturating_sub(REDACTION_MARGIN));
    redact(&text[start..text.floor_char_boundary(end + REDACTION_MARGIN)])
}
