//! Presents a rule of the catalog as the root cause of a [`Diagnostic`].

use super::action::Action;
use super::{Cause, Diagnostic, LocalizedConfirmation, ManualStep, Plan, Reason};
use crate::evidence::{KnownError, workload_of};
use crate::quote::brief_quote;
use crate::text::localized;
use tsunagu_catalog::{Confidence, Driver, Fault, Operation, Persistence, Rule, catalog, text};
use tsunagu_convert::shell::{is_object_name, with_cluster_options};
use tsunagu_i18n::{Lang, Text};
use tsunagu_model::cluster::{self, Command};
use tsunagu_parser::observed::{Fact, FormatObject, Kind, Observation, ObservedState, non_empty};

/// Converts the instruction of a step in the catalog.
pub(crate) fn instruction(step: &tsunagu_catalog::Step) -> Text {
    Text {
        ja: step.ja.clone(),
        en: step.en.clone(),
    }
}

/// Returns the sentence that says which operation of which driver failed, if the summary of an
/// error describes a whole family and so cannot. Otherwise it is empty.
fn stage(error: &KnownError) -> Text {
    let rule = error.rule();
    let family = catalog().rule(rule.page()).unwrap_or(rule);
    let operation = error.stage.or(Some(rule.operation));
    let is_shared =
        family.operation == Operation::AnyDriverCall && family.summary.en == rule.summary.en;
    let Some(operation) = operation.filter(|stage| is_shared && stage.is_driver_call()) else {
        return Text::default();
    };
    let own_driver = catalog()
        .driver(&rule.driver)
        .filter(|driver| driver.id != family.driver);
    failure_sentence(operation, own_driver.or(error.driver))
}

/// Returns a sentence such as "Provisioning failed (Amazon EBS)."
pub(crate) fn failure_sentence(operation: Operation, driver: Option<&Driver>) -> Text {
    let [ja, en] = [Lang::Ja, Lang::En].map(|lang| text::operation(operation, lang));
    match driver {
        Some(Driver { name, .. }) => {
            localized!("{ja}に失敗しました({name})。", "{en} failed ({name}).")
        }
        None => localized!("{ja}に失敗しました。", "{en} failed."),
    }
}

impl Cause {
    /// Returns the cause that a rule implies.
    pub(crate) fn of_rule(rule: &Rule) -> Cause {
        Cause::of_failure(rule.operation, rule.fault)
    }

    /// Returns the cause that a failed operation implies.
    pub(crate) fn of_failure(operation: Operation, fault: Option<Fault>) -> Cause {
        match (fault, operation) {
            (Some(Fault::VolumeLimit), _) => Cause::TooManyVolumes,
            (Some(Fault::DriverMissing), _) | (_, Operation::StartDriver) => Cause::DriverMissing,
            (Some(Fault::EtcdNoSpace), _) => Cause::EtcdNoSpace,
            (Some(Fault::EtcdDataDamaged), _) => Cause::EtcdDataDamaged,
            (Some(Fault::QuorumLost), _) => Cause::QuorumLost,
            (_, Operation::Etcd) => Cause::EtcdUnhealthy,
            (Some(Fault::WrongTopology), Operation::Schedule | Operation::Attach) => {
                Cause::ZoneConflict
            }
            (_, Operation::Schedule) => Cause::Unschedulable,
            (_, Operation::Provision | Operation::Restore) => Cause::ProvisioningFailed,
            (_, Operation::Bind) => Cause::NoMatchingVolume,
            (_, Operation::Attach) => Cause::AttachFailed,
            (_, Operation::Mount | Operation::StartContainer) => Cause::MountFailed,
            (_, Operation::UseVolume) => Cause::FailsInContainer,
            (_, Operation::Expand) => Cause::Resize,
            (_, Operation::Unmount | Operation::Detach) => Cause::DetachFailed,
            (_, Operation::Delete) => Cause::Finalizer,
            (_, Operation::Snapshot) => Cause::SnapshotFailed,
            (_, Operation::AnyDriverCall) => Cause::DriverError,
            (_, Operation::Apply) => Cause::ChangeRefused,
        }
    }
}

impl Diagnostic {
    /// Makes a known error the root cause: sets the headline, and adds the quoted message to the
    /// causal chain.
    pub(crate) fn set_known_error(&mut self, error: KnownError, objects: Vec<String>) {
        let summary = stage(&error).and(&error.rule().summary);
        let object = &self.object;
        let Text { ja, en } = &summary;
        // An object whose name is not in the input appears as `pod/?`.
        let is_named = object.contains('/') && !object.ends_with('?');
        self.finding = if is_named {
            localized!("{object}: {ja}", "{object}: {en}")
        } else {
            summary.clone()
        };
        self.symptom = Text::default();
        self.is_likely = false;
        self.root_cause = Some(summary);
        self.cite_known_error(error, objects);
    }

    /// Replaces the cause, the reasons and the fixes with those of a known error.
    pub(crate) fn replace_with_known_error(&mut self, error: KnownError, objects: Vec<String>) {
        self.reasons.clear();
        self.fixes.clear();
        self.cause = Cause::of_rule(error.rule());
        self.set_known_error(error, objects);
        self.add_known_fix();
    }

    /// Adds a known error to the causal chain, but leaves the headline as it is.
    pub(crate) fn cite_known_error(&mut self, error: KnownError, objects: Vec<String>) {
        let quote = &error.quote;
        let node = objects
            .iter()
            .find_map(|object| object.strip_prefix("node/"))
            // Ignore a name that the user has masked, such as `***`.
            .filter(|node| node.contains(char::is_alphanumeric));
        let volume = error
            .volume
            .as_ref()
            .filter(|name| !quote.contains(&format!("\"{name}\"")));
        let introduce = |quote: &str| match (&error.logged_by, volume, node) {
            (Some(pod), _, _) => {
                localized!("Pod {pod} のログ: {quote}", "Log of Pod {pod}: {quote}")
            }
            (None, Some(volume), Some(node)) => localized!(
                "{node} のボリューム {volume}: {quote}",
                "Volume {volume} on {node}: {quote}"
            ),
            (None, Some(volume), None) => {
                localized!("ボリューム {volume}: {quote}", "Volume {volume}: {quote}")
            }
            (None, None, Some(node)) => {
                localized!("{node} でのエラー: {quote}", "On {node}: {quote}")
            }
            (None, None, None) => localized!("メッセージ: {quote}", "Message: {quote}"),
        };
        self.reasons.push(Reason {
            message: introduce(quote),
            brief: Some(introduce(&brief_quote(quote, error.found.pattern))),
            objects,
            lines: vec![error.lines],
        });
        if let Some(Fact { value, line }) = &error.clue {
            self.reasons.push(Reason {
                lines: vec![(*line, *line)],
                ..Reason::new(localized!("手がかり: {value}", "Clue: {value}"))
            });
        }
        self.known_error = Some(error);
    }

    /// Makes the catalog's fix for the known error the first one. It takes the place of a simulated
    /// repair, and replaces the advice to add a node.
    pub(crate) fn add_known_fix(&mut self) {
        let Some(rule) = self.rule() else { return };
        if let Some(fix) = self.fixes.iter_mut().find(|fix| fix.rule.is_some()) {
            fix.rule = Some(rule);
            return;
        }
        let adds_node =
            |action: &Action| matches!(action.manual_effect(), Some(Command::RegisterNode(_)));
        self.fixes.retain(|fix| !fix.iter().all(adds_node));
        let mut fix = match self.fixes.iter().position(is_repair) {
            Some(index) => self.fixes.remove(index),
            None => Plan::manual(ManualStep::Other, Text::default()),
        };
        fix.rule = Some(rule);
        // A fix that gives a PVC existing data stays first.
        let reclaims = |first: &Plan| {
            let mut actions = first.iter();
            actions
                .any(|action| matches!(action, Action::ReclaimVolume(_) | Action::AssignVolume(_)))
        };
        let position = usize::from(self.fixes.first().is_some_and(reclaims));
        self.fixes.insert(position, fix);
    }

    /// Returns the catalog rule that identifies the root cause, if any.
    pub(crate) fn rule(&self) -> Option<&'static Rule> {
        self.known_error.as_ref().map(KnownError::rule)
    }
}

/// Returns whether a fix only tells the user to repair a failing volume operation or container.
fn is_repair(fix: &Plan) -> bool {
    use cluster::Operation::{Attach, Detach, Expand, Mount, Provision, Start, Unmount};
    let mut main_steps = fix.steps.iter().filter(|step| step.instruction.is_main());
    match (main_steps.next(), main_steps.next()) {
        (Some(step), None) => matches!(
            step.action.manual_effect(),
            Some(Command::Repair(
                Provision(_)
                    | Attach(..)
                    | Mount(_)
                    | Expand(_)
                    | Unmount(_)
                    | Detach(_)
                    | Start(_)
            ))
        ),
        _ => false,
    }
}

/// Returns the outlook for a known error if the input does not show whether it is still occurring.
/// Returns `None` if the rule does not tell.
pub(crate) fn uncertain_outlook(rule: &Rule) -> Option<Text> {
    Some(match rule.persistence {
        Persistence::Transient => localized!(
            "通常は再試行で解消します。10 分以上続く場合に対処してください。",
            "A retry usually succeeds. Take action if this continues for over 10 minutes."
        ),
        Persistence::Delayed => localized!(
            "通常は再試行で解消しますが、数時間かかることがあります。",
            "A retry usually succeeds, but the wait can last several hours."
        ),
        Persistence::Permanent => persistent_error_outlook(),
        Persistence::Unknown => return None,
    })
}

/// Returns the outlook for an error that needs action unless it has already stopped.
pub(crate) fn persistent_error_outlook() -> Text {
    localized!(
        "このエラーが現在も続いている場合、対処しない限り復旧しません。",
        "If the error is still occurring, this will not recover without action."
    )
}

/// Returns the command that confirms a rule, with its instruction. Placeholders such as `POD_NAME`
/// are replaced with names from the input where possible. The instruction lists the remaining ones.
pub(crate) fn confirmation(
    rule: &Rule,
    diagnostic: &Diagnostic,
    observed: &ObservedState,
    lang: Lang,
) -> LocalizedConfirmation {
    let names = Placeholders::new(diagnostic, observed);
    let instruction = names.fill_mentions(rule.confirm.instruction(lang));
    let command = names.fill(&rule.confirm.command);
    let unfilled = names.0.iter().map(|(placeholder, _)| *placeholder);
    let unfilled = Vec::from_iter(unfilled.filter(|placeholder| {
        let mut words = command.split(|c| !is_word_char(c));
        words.any(|word| word == *placeholder) && !instruction.contains(placeholder)
    }));
    LocalizedConfirmation {
        command: with_cluster_options(&command, observed),
        instruction: format!("{instruction}{}", replacement_hint(&unfilled).get(lang)),
    }
}

/// Returns whether a rule describes a mere symptom, whose fix depends on its confirmation, and the
/// reader can run that command without first finding a value such as `DRIVER_POD`.
pub(crate) fn is_needed_first((rule, confirm): (&Rule, &LocalizedConfirmation)) -> bool {
    let is_placeholder =
        |word: &str| word.len() > 2 && word.bytes().all(|c| c.is_ascii_uppercase() || c == b'_');
    rule.confidence == Confidence::Generic
        && !confirm.command.split([' ', '/', '=']).any(is_placeholder)
}

/// Each placeholder that a rule can contain, with its value if the input has one.
#[derive(Clone, Default)]
pub(crate) struct Placeholders(Vec<(&'static str, Option<String>)>);

impl Placeholders {
    pub(crate) fn new<'a>(diagnostic: &'a Diagnostic, observed: &'a ObservedState) -> Placeholders {
        let namespace = diagnostic.namespace.as_str();
        let error = diagnostic.known_error.as_ref();
        let cited_name = |kind: Kind| {
            let others = diagnostic
                .reasons
                .iter()
                .rev()
                .flat_map(|reason| &reason.objects);
            let mut objects = [&diagnostic.object].into_iter().chain(others);
            objects.find_map(|object| {
                let (other_kind, name) = object.split_once('/')?;
                (other_kind == kind.short_name() && name != "?").then_some(name)
            })
        };
        let pod = cited_name(Kind::Pod).and_then(|name| observed.pods.get(namespace, name));
        let only_claim = pod.and_then(|pod| {
            let mut claims = pod.claim_names();
            claims.next().filter(|_| claims.next().is_none())
        });
        let claim_name = cited_name(Kind::Pvc).or(only_claim);
        let claim = claim_name.and_then(|name| observed.claims.get(namespace, name));
        // The volume name in a kubelet message may be that of an inline volume rather than a PV.
        let is_pv =
            |name: &&str| name.starts_with("pvc-") || observed.volumes.get("", name).is_some();
        let workload = cited_name(Kind::Pod).map(|name| Kind::Pod.format_object(name));
        let workload = workload_of(
            observed,
            namespace,
            &workload.unwrap_or(diagnostic.object.clone()),
        );
        let set = workload
            .as_ref()
            .filter(|(kind, _)| *kind == Kind::StatefulSet);
        let names = [
            ("POD_NAME", cited_name(Kind::Pod)),
            ("PVC_NAME", claim_name),
            (
                "PV_NAME",
                cited_name(Kind::Pv)
                    .or_else(|| error?.volume.as_deref())
                    .filter(is_pv)
                    .or_else(|| non_empty(&claim?.volume)),
            ),
            (
                "NODE_NAME",
                cited_name(Kind::Node).or_else(|| pod?.node.value().map(String::as_str)),
            ),
            (
                "STORAGE_CLASS",
                cited_name(Kind::StorageClass).or_else(|| non_empty(&claim?.class)),
            ),
            (
                "STATEFULSET_NAME",
                cited_name(Kind::StatefulSet).or(set.map(|(_, name)| name.as_str())),
            ),
            (
                "NAMESPACE",
                Some(namespace)
                    .filter(|name| !name.is_empty())
                    .or_else(|| error?.namespace.as_deref()),
            ),
        ];
        // The input is untrusted, so only valid object names are inserted into a shell command.
        let names = names.map(|(placeholder, name)| {
            (
                placeholder,
                name.filter(|name| is_object_name(name)).map(String::from),
            )
        });
        let workload = workload.filter(|(_, name)| is_object_name(name));
        let workload = (
            "WORKLOAD",
            workload.map(|(kind, name)| kind.format_object(&name)),
        );
        let values = error.into_iter().flat_map(|error| &error.values);
        let values = values.map(|(placeholder, value)| (*placeholder, Some(value.clone())));
        Placeholders(values.chain(names).chain([workload]).collect())
    }

    /// Returns the value of a placeholder, if it is known.
    pub(crate) fn get(&self, placeholder: &str) -> Option<&str> {
        let found = self.0.iter().find(|(name, _)| *name == placeholder);
        found?.1.as_deref()
    }

    /// Sets the value of a placeholder, or makes it unknown.
    pub(crate) fn set(&mut self, placeholder: &'static str, value: Option<String>) {
        self.0.retain(|(name, _)| *name != placeholder);
        self.0.push((placeholder, value));
    }

    /// Replaces the placeholders in `template` whose values are known.
    pub(crate) fn fill(&self, template: &str) -> String {
        let pieces = template.split_inclusive(|c| !is_word_char(c));
        let pieces = pieces.flat_map(|piece| {
            let (word, rest) = piece.split_at(piece.trim_end_matches(|c| !is_word_char(c)).len());
            [self.get(word).unwrap_or(word), rest]
        });
        pieces.collect()
    }

    /// Replaces the known placeholders that a sentence has in parentheses.
    pub(crate) fn fill_mentions(&self, sentence: &str) -> String {
        let pieces = sentence.split_inclusive('(').map(|piece| {
            let mention = piece.split(')').next().unwrap_or_default();
            match self.get(mention) {
                Some(value) => piece.replacen(mention, value, 1),
                None => piece.into(),
            }
        });
        pieces.collect()
    }
}

fn is_word_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Returns a sentence that asks the user to fill in `placeholders`, ready to be appended to another
/// sentence. It is empty if there are none.
fn replacement_hint(placeholders: &[&str]) -> Text {
    let ja = placeholders.join("、");
    match placeholders {
        [] => Text::default(),
        [only] => localized!(
            "{ja} は実際の名前に置き換えてください。",
            " Replace {only} with the actual name."
        ),
        [others @ .., last] => {
            let others = others.join(", ");
            localized!(
                "{ja} は実際の名前に置き換えてください。",
                " Replace {others} and {last} with the actual names."
            )
        }
    }
}
