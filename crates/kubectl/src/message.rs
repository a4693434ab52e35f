//! What the components of Kubernetes say, in the words of all versions that people still run.
//!
//! A message is known by its form: the fixed words, with `{name}` where something is filled in.
//! Letters are compared without regard to case, for several changed it over time.

#[cfg(test)]
mod document;
pub(crate) mod forms;
#[cfg(test)]
mod tests;

use crate::phrases::Phrases;
use forms::{EVENT_REASONS, FAULTS, MESSAGES};
use std::sync::LazyLock;

/// What a message says.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum What {
    /// Not known.
    #[default]
    Other,
    /// The volume is attached elsewhere, and these pods there want it.
    UsedByPods,
    /// The volume is attached elsewhere, and pods of other namespaces want it.
    UsedByOthers,
    /// The volume is attached elsewhere, and no pod there wants it any more.
    AttachedElsewhere,
    /// The volume is attached elsewhere; how the message ends was not seen.
    HeldSomehow,
    /// Attaching failed.
    AttachFailed,
    /// Attached.
    Attached,
    /// Detaching failed.
    DetachFailed,
    /// Unmounting failed.
    UnmountFailed,
    /// Mounting failed.
    MountFailed,
    /// The kubelet gave up waiting for the volumes, and begins again.
    MountTimeout,
    /// The scheduler found no node.
    Unschedulable,
    /// The scheduler chose a node, and the volumes did not come.
    BindingFailed,
    /// The scheduler found a node.
    Scheduled,
    /// The claim waits for a pod.
    WaitsForConsumer,
    /// The claim waits for this pod to get a node.
    WaitsForPod,
    /// No volume fits, and the claim has no class.
    NoClass,
    /// There is no such class.
    ClassMissing,
    /// A provisioner was asked for a volume.
    ProvisionerAsked,
    /// The provisioner has begun.
    Provisioning,
    /// The provisioner failed.
    ProvisioningFailed,
    /// The volume is made.
    Provisioned,
    /// The volume that the claim names belongs to another claim.
    VolumeTaken,
    /// The volume that the claim names does not fit.
    VolumeUnfit,
    /// The claim's volume is gone.
    ClaimLost,
    /// The claim does not exist.
    ClaimMissing,
    /// The claim is being deleted.
    ClaimDeleted,
    /// The volume grows.
    Resizing,
    /// The file system has to grow, on a node.
    ResizeOnNode,
    /// The volume could not grow.
    ResizeFailed,
    /// A change of the size was refused.
    ResizeRefused,
    /// The volume has grown.
    Resized,
    /// The volume could not be deleted.
    DeleteFailed,
    /// The kubelet gives every file on the volume a new owner first.
    ChangingOwner,
    /// The node does not answer.
    NodeNotReady,
    /// The pod is being deleted, since its node does not answer.
    Evicting,
    /// That deletion was called off, or the pod is gone.
    EvictionCancelled,
    /// The pod's sandbox, with its network, could not be made.
    SandboxFailed,
    /// An image could not be pulled.
    ImageFailed,
    /// A container ends again and again.
    CrashLoop,
    /// A Secret, ConfigMap or the like is missing.
    ConfigMissing,
    /// A container runs.
    Started,
    /// A container is ended.
    Killing,
    /// A controller made this pod.
    PodCreated,
    /// More machines were asked for.
    ScaleUp,
    /// A pod or a claim could not be made at all.
    CreateFailed,
    /// What kubectl asked for does not exist.
    NotFound,
    /// kubectl has removed a pod without waiting for its node.
    ForceDeleted,
    /// What kubectl asked for is not allowed to be seen.
    Forbidden,
}

impl What {
    /// Whether it is one of the four endings of the Multi-Attach error.
    pub(crate) fn is_multi_attach(self) -> bool {
        matches!(self, What::UsedByPods | What::UsedByOthers | What::AttachedElsewhere | What::HeldSomehow)
    }
}

/// Why a call failed, where the text of the error tells.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fault {
    /// Only the driver's own words tell.
    #[default]
    Other,
    /// The claim of a pod that has its node is not bound.
    ClaimUnbound,
    /// That claim is being deleted.
    ClaimDeleted,
    /// That claim does not exist.
    ClaimMissing,
    /// The volume that a claim names is too small.
    TooSmall,
    /// It has another class.
    OtherClass,
    /// It has another volumeMode.
    VolumeMode,
    /// It lacks an access mode.
    AccessMode,
    /// It is being deleted.
    VolumeDeleted,
    /// A Secret is missing.
    Secret,
    /// A ConfigMap is missing.
    ConfigMap,
    /// The kubelet knows no such driver.
    DriverMissing,
    /// The node takes no more volumes.
    TooMany,
    /// The driver did not answer.
    Silent,
    /// The attachment is being deleted.
    AttachmentDeleted,
    /// The storage has it attached to another machine.
    HeldElsewhere,
    /// A folder or file of the node is missing.
    PathMissing,
    /// Another pod has the ReadWriteOncePod volume.
    SinglePod,
    /// An earlier call for the same volume has not ended.
    Busy,
    /// The account, or the storage, has no more room.
    Full,
    /// The node is not the volume's.
    WrongPlace,
    /// It may work next time.
    Passing,
    /// The volume is gone.
    VolumeGone,
}

/// A row of a table in `forms.rs`.
pub(crate) struct Form<T> {
    pub(crate) what: T,
    /// Its words, in small letters.
    pub(crate) form: &'static str,
    /// Component, versions, source.
    #[cfg(test)]
    origin: [&'static str; 3],
}

/// A driver's error with nothing around it.
const RPC_ERROR: &str = "rpc error: code = {_} desc = {error}";

/// The longest fixed words of each form: a text without them need not be compared.
fn longest(form: &'static str) -> &'static str {
    let words = form.split('{').map(|part| part.split_once('}').map_or(part, |(_, words)| words));
    words.max_by_key(|words| words.len()).unwrap_or_default()
}

static KNOWN: LazyLock<Phrases> =
    LazyLock::new(|| Phrases::new(MESSAGES.iter().map(|form| longest(form.form))));
static ERRORS: LazyLock<Phrases> =
    LazyLock::new(|| Phrases::new(FAULTS.iter().map(|form| longest(form.form))));

/// A message: what it says, and with which names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// What it says.
    pub what: What,
    /// Why, when it tells of a failure.
    pub fault: Fault,
    /// Its text, in one line.
    pub text: String,
    /// What was filled in, by name.
    filled: Vec<(&'static str, String)>,
}

impl Message {
    /// Parses a message. All free text in an answer or a share link comes through here, so credentials
    /// are redacted first.
    pub(crate) fn read(text: &str) -> Message {
        // Logs write quotation marks inside a text with a backslash.
        let plain =
            if text.contains('\\') { text.replace("\\\"", "\"").replace("\\n", " ") } else { text.into() };
        let text = crate::redact(&plain.split_ascii_whitespace().collect::<Vec<_>>().join(" "));
        let (messages, errors) = (KNOWN.of(&text), ERRORS.of(&text));
        if messages.is_empty() && errors.is_empty() {
            return Message { text, ..Message::default() };
        }
        let small = text.to_ascii_lowercase();
        let known = messages.into_iter().find_map(|at| {
            MESSAGES.get(at).and_then(|form| Some((form.what, fit(form.form, &small, &text)?)))
        });
        let (what, mut filled) = known.unwrap_or_default();
        let fault = errors
            .into_iter()
            .find_map(|at| FAULTS.get(at).and_then(|form| Some((form.what, fit(form.form, &small, &text)?))));
        let (fault, more) = fault.unwrap_or_default();
        filled.extend(more);
        Message { what, fault, text, filled }
    }

    /// Reads that of an event. Where it is only a driver's error, as from external-provisioner 6.0 on,
    /// the event's reason tells what failed.
    pub(crate) fn of_event(reason: &str, text: &str) -> Message {
        let mut message = Message::read(text);
        if message.what == What::Other
            && let Some(known) = EVENT_REASONS.iter().find(|known| known.form.eq_ignore_ascii_case(reason))
            && let Some(filled) = fit(RPC_ERROR, &message.text.to_ascii_lowercase(), &message.text)
        {
            message.what = known.what;
            message.filled.extend(filled);
        }
        message
    }

    /// What was filled in under this name.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.filled
            .iter()
            .find(|(known, value)| *known == name && !value.is_empty())
            .map(|(_, value)| value.as_str())
    }

    /// The pods that a Multi-Attach error names. Logs write the namespace in front.
    pub(crate) fn pods(&self) -> Vec<&str> {
        let words = self.get("pods").unwrap_or_default().split([',', ' ', '|', '`']);
        words
            .take_while(|word| *word != "and")
            .filter_map(|name| name.rsplit('/').next())
            .filter(|name| !name.is_empty())
            .collect()
    }

    /// Kind and name of the Secret or ConfigMap that a pod lacks.
    pub(crate) fn missing_object(&self) -> Option<(&'static str, &str)> {
        let missing = self.what == What::ConfigMissing
            || self.what == What::MountFailed && matches!(self.fault, Fault::Secret | Fault::ConfigMap);
        let name =
            ["secret", "configmap", "name"].iter().find_map(|place| self.get(place)).filter(|_| missing)?;
        Some((
            if self.text.to_ascii_lowercase().contains("configmap") { "ConfigMap" } else { "Secret" },
            name,
        ))
    }

    /// What stands in a restated message for free text.
    pub(crate) const LEFT_OUT: &str = "(details left out)";

    /// The same message in the words of its form. `fill` is given each place's name and what stood there;
    /// of an error only the words stay by which its [`Fault`] is known.
    pub(crate) fn restated(&self, fill: &dyn Fn(&str, &str) -> String) -> Option<String> {
        let small = self.text.to_ascii_lowercase();
        let restate = |form: &'static str, error: &str| {
            let filled = fit(form, &small, &self.text)?;
            let spelled = |words: &str| small.find(words).map_or("", |at| &self.text[at..at + words.len()]);
            let mut parts = form.split('{');
            let mut text = spelled(parts.next()?).to_owned();
            for (part, (name, value)) in parts.zip(filled) {
                text += &match name {
                    "_" if value.trim().is_empty() => value,
                    "_" => " … ".into(),
                    "error" => format!(" : {error} {}", Message::LEFT_OUT),
                    _ => fill(name, &value),
                };
                text += spelled(part.split_once('}')?.1);
            }
            Some(text.split_ascii_whitespace().collect::<Vec<_>>().join(" "))
        };
        let fault =
            FAULTS.iter().filter(|form| form.what == self.fault).find_map(|form| restate(form.form, ""));
        let fault = fault.unwrap_or_default();
        let own = MESSAGES.iter().filter(|form| form.what == self.what).map(|form| form.form);
        let bare = EVENT_REASONS.iter().any(|reason| reason.what == self.what).then_some(RPC_ERROR);
        own.chain(bare).find_map(|form| restate(form, &fault))
    }

    /// Whether its error is too short to be all that was said.
    pub(crate) fn cut_off(&self) -> bool {
        let error = self.error();
        self.fault == Fault::Other && (error.len() < 12 || error.starts_with("rpc error"))
    }

    /// What the failing side said itself, without what stands around it.
    pub(crate) fn error(&self) -> &str {
        let error = self
            .filled
            .iter()
            .find(|(name, _)| *name == "error")
            .map_or(self.text.as_str(), |(_, error)| error);
        let error = error.trim_start_matches([' ', ':', '"', ',']);
        rpc_description(error).trim()
    }
}

/// The driver's own words in `rpc error: code = … desc = …`; any other error as it is.
pub(crate) fn rpc_description(error: &str) -> &str {
    error.rsplit_once("desc = ").map_or(error, |(_, inner)| inner)
}

/// Whether a text has a form, and what is filled in there.
fn fit(form: &'static str, small: &str, text: &str) -> Option<Vec<(&'static str, String)>> {
    let mut filled = Vec::new();
    let mut rest = form;
    let mut at = 0;
    // What to fill in next, and where it begins.
    let mut open: Option<(&'static str, usize)> = None;
    loop {
        let (words, name, behind) = match rest.split_once('{') {
            Some((words, more)) => {
                let (name, behind) = more.split_once('}')?;
                (words, Some(name), behind)
            }
            None => (rest, None, ""),
        };
        if !words.is_empty() {
            let found = at + small.get(at..)?.find(words)?;
            if let Some((name, begin)) = open.take() {
                // A name in quotation marks ends at the first of them.
                if words.starts_with('"') && text[begin..found].contains('"') {
                    return None;
                }
                // A blank in it is where the line was wrapped.
                let value = &text[begin..found];
                filled.push((
                    name,
                    if words.starts_with('"') && name != "_" { value.replace(' ', "") } else { value.into() },
                ));
            }
            at = found + words.len();
        }
        match name {
            Some(name) => open = Some((name, at)),
            None => break,
        }
        rest = behind;
        if rest.is_empty() {
            break;
        }
    }
    if let Some((name, begin)) = open {
        filled.push((name, text[begin..].to_owned()));
    }
    Some(filled)
}
