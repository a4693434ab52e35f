//! What comes back to the person who pasted.

pub(crate) mod action;

use crate::shell::is_safe;
use crate::simulation::Ends;
use crate::text::{Text, say, span};
use action::Action;
use serde::{Deserialize, Serialize};
use tsunagu_kubectl::{Lines, placeholder};
use tsunagu_words::Lang;

/// Why it waits. The slugs are a contract (DESIGN.md, section 3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[allow(missing_docs)]
pub enum Cause {
    HeldByRunningPod,
    NodeDead,
    ForceDetachWait,
    WaitsForFirstConsumer,
    ZoneConflict,
    NoClass,
    ClassUnknown,
    ProvisionerSilent,
    ProvisioningFailed,
    NoMatchingVolume,
    ReleasedPv,
    InUseProtection,
    Rwop,
    AttachFailed,
    DetachFailed,
    MountFailed,
    DriverMissing,
    TooManyVolumes,
    ClaimMissing,
    ClaimLost,
    Resize,
    Finalizer,
    NodeNameSet,
    SlowButNormal,
    NotStorage,
    QuorumLost,
    QuorumAtRisk,
    MemberMismatch,
    Healthy,
    /// Nothing tells.
    Unknown,
}

/// A link of the chain of causes.
#[derive(Clone, Debug)]
pub(crate) struct Because {
    /// What is so.
    pub(crate) sentence: Text,
    /// The objects that it is about, as `kind/name`.
    pub(crate) objects: Vec<String>,
    /// Where the paste says it.
    pub(crate) lines: Vec<Lines>,
}

/// A fix.
#[derive(Clone, Debug, Default)]
pub(crate) struct Remedy {
    /// What is to be done.
    pub(crate) sentence: Text,
    /// What is to be typed; nothing where it is no matter of a command.
    pub(crate) commands: Vec<String>,
    /// Seconds until the pod runs: earliest and latest.
    pub(crate) after: Option<[u64; 2]>,
    /// What it costs, and when it must not be done.
    pub(crate) risk: Option<Text>,
    /// See [`LocalizedRemedy::deletes`].
    pub(crate) deletes: Vec<String>,
    /// Whether it loses data, or stops a running pod without recovering the workload.
    pub(crate) harmful: bool,
    /// See [`LocalizedRemedy::manual`].
    pub(crate) manual: bool,
    /// See [`LocalizedRemedy::manual_steps`].
    pub(crate) manual_steps: Vec<ManualStep>,
    /// The steps from which the commands and the simulation are derived.
    pub(crate) actions: Vec<Action>,
}

/// A command whose answer settles what the paste leaves open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Ask {
    /// What is to be typed.
    pub(crate) command: String,
    /// What it settles.
    pub(crate) settles: Text,
}

impl Ask {
    /// `None` where the command is not safe to type.
    pub(crate) fn new(command: &str, settles: Text) -> Option<Ask> {
        // Without a name kubectl shows all.
        let command = command.split(' ').filter(|word| !placeholder::is(word)).collect::<Vec<_>>().join(" ");
        is_safe(&command).then_some(Ask { command, settles })
    }
}

/// The answer about one object, in both languages.
#[derive(Clone, Debug)]
pub(crate) struct Answer {
    /// `kind/name`; `pod/?` when the paste does not name it.
    pub(crate) object: String,
    /// Its namespace; empty where it has none, or none was seen.
    pub(crate) namespace: String,
    /// What happens if nobody does anything.
    pub(crate) ends: Ends,
    /// When it ends by itself: seconds from the moment of the paste, earliest and latest.
    pub(crate) within: Option<[u64; 2]>,
    /// Why it waits.
    pub(crate) cause: Cause,
    /// What waits for what.
    pub(crate) sentence: Text,
    /// Whether it ends, and when.
    pub(crate) outlook: Text,
    /// The chain of causes, from the object to the first cause.
    pub(crate) because: Vec<Because>,
    /// See [`LocalizedAnswer::deletes`].
    pub(crate) deletes: Vec<String>,
    /// The ways out, least harm first.
    pub(crate) ways: Vec<Remedy>,
    /// What would settle what is open.
    pub(crate) ask: Vec<Ask>,
}

/// All answers in one language, in the form of `tsunagu why --json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answers {
    /// One for each object that waits, the most certain first; one that is healthy when none does.
    pub answers: Vec<LocalizedAnswer>,
    /// What was not seen, and would settle it.
    pub ask: Vec<LocalizedAsk>,
    /// Lines that were not understood.
    pub unread: Vec<Lines>,
}

/// An answer in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct LocalizedAnswer {
    pub object: String,
    pub namespace: String,
    pub ends: Ends,
    pub within: Option<[u64; 2]>,
    pub cause: Cause,
    pub sentence: String,
    pub outlook: String,
    pub because: Vec<LocalizedBecause>,
    /// The PVs that will be deleted even if nobody acts, as `pv/NAME`.
    pub deletes: Vec<String>,
    pub ways: Vec<LocalizedRemedy>,
}

/// A link of the chain of causes in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct LocalizedBecause {
    pub sentence: String,
    pub objects: Vec<String>,
    pub lines: Vec<Lines>,
}

/// A fix in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedRemedy {
    /// What to do.
    pub sentence: String,
    /// Commands for `sh -c`, in order. Steps that depend on each other are lines of one entry, joined with `&&`.
    pub commands: Vec<String>,
    /// Earliest and latest recovery, in seconds. `None` if it depends on human work or cannot be predicted.
    pub after: Option<[u64; 2]>,
    /// Data loss, preconditions and side effects. Must be shown above the commands.
    pub risk: Option<String>,
    /// The PVs that are deleted if the fix is applied, as `pv/NAME` (`pv/?` if the input does not name one).
    pub deletes: Vec<String>,
    /// Whether recovery needs human work beyond the commands.
    pub manual: bool,
    /// That work, in order, as far as it is known.
    pub manual_steps: Vec<ManualStep>,
}

/// A kind of human work in a fix.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ManualStep {
    /// Restart a node or its kubelet.
    StartNode,
    /// Remove the cause of a failing volume operation.
    RepairDriver,
    /// Add a node on which the pod can run.
    AddNode,
    /// Raise a ResourceQuota.
    RaiseQuota,
    /// Create a missing PVC.
    CreateClaim,
    /// Anything else, such as editing a manifest.
    Other,
}

impl ManualStep {
    /// Whether it only restores something that has failed, and needs no decision.
    pub(crate) fn is_repair(self) -> bool {
        matches!(self, ManualStep::StartNode | ManualStep::RepairDriver)
    }
}

/// An open question with its command, in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct LocalizedAsk {
    pub command: String,
    pub settles: String,
}

impl Answer {
    pub(crate) fn localized(&self, lang: Lang) -> LocalizedAnswer {
        let because = self.because.iter().map(|link| LocalizedBecause {
            sentence: link.sentence.get(lang).into(),
            objects: link.objects.clone(),
            lines: link.lines.iter().copied().filter(|lines| lines.0 > 0).collect(),
        });
        let ways = self.ways.iter().map(|way| LocalizedRemedy {
            sentence: way.sentence.get(lang).into(),
            commands: way.commands.clone(),
            after: way.after,
            deletes: way.deletes.clone(),
            manual: way.manual,
            manual_steps: way.manual_steps.clone(),
            risk: way.risk.as_ref().map(|risk| risk.get(lang).into()),
        });
        LocalizedAnswer {
            object: self.object.clone(),
            namespace: self.namespace.clone(),
            ends: self.ends,
            within: self.within,
            cause: self.cause,
            sentence: self.sentence.get(lang).into(),
            outlook: self.outlook.get(lang).into(),
            because: because.collect(),
            deletes: self.deletes.clone(),
            ways: ways.collect(),
        }
    }

    /// An answer that still says nothing of its reasons. How it ends is said in the plainest words.
    pub(crate) fn new(object: String, ends: Ends, cause: Cause, sentence: Text) -> Answer {
        let outlook = Answer::plain_outlook(ends);
        Answer {
            object,
            namespace: String::new(),
            ends,
            within: None,
            cause,
            sentence,
            outlook,
            because: Vec::new(),
            deletes: Vec::new(),
            ways: Vec::new(),
            ask: Vec::new(),
        }
    }

    pub(crate) fn plain_outlook(ends: Ends) -> Text {
        match ends {
            Ends::Never => say!("このままでは終わりません。", "This does not end by itself."),
            Ends::Itself => say!("待っていれば終わります。", "It ends by itself."),
            Ends::Healthy => Text::default(),
            Ends::Unknown => {
                say!("いつ終わるかは、ここからは分かりません。", "Whether it ends cannot be told from this.")
            }
        }
    }

    pub(crate) fn within(mut self, earliest: u64, latest: u64) -> Answer {
        self.within = Some([earliest, latest]);
        let (ja, en) = (span(earliest, latest, Lang::Ja), span(earliest, latest, Lang::En));
        self.outlook = say!("待っていれば{ja}終わります。", "It ends by itself {en}.");
        self
    }

    pub(crate) fn outlook(mut self, outlook: Text) -> Answer {
        self.outlook = outlook;
        self
    }

    pub(crate) fn because(mut self, sentence: Text, objects: &[String], lines: &[Lines]) -> Answer {
        self.because.push(Because { sentence, objects: objects.to_vec(), lines: lines.to_vec() });
        self
    }

    /// Advice that the model of the cluster cannot try, and so has no time.
    pub(crate) fn advice(mut self, sentence: Text, commands: &[String], risk: Option<Text>) -> Answer {
        let commands =
            if commands.iter().all(|command| is_safe(command)) { commands.into() } else { Vec::new() };
        self.ways.push(Remedy { sentence, commands, risk, manual: true, ..Remedy::default() });
        self
    }

    pub(crate) fn ask(mut self, command: String, settles: Text) -> Answer {
        self.ask.extend(Ask::new(&command, settles));
        self
    }
}
