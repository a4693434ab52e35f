//! What the components of Kubernetes say, in the words of all versions that people still run.
//!
//! A message is known by its form: the fixed words, with `{name}` where something is filled in.
//! Letters are compared without regard to case, for several changed it over time.

use crate::phrases::Phrases;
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

/// Why a call failed, where the text of the error tells.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fault {
    /// Only the driver's own words tell.
    #[default]
    Other,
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

/// A form of a message.
struct Form<T: 'static> {
    what: T,
    /// Its words, in small letters.
    form: &'static str,
}

const fn form<T>(what: T, form: &'static str) -> Form<T> {
    Form { what, form }
}

/// The attach/detach controller: pkg/controller/volume/attachdetach and
/// pkg/volume/util/operationexecutor of kubernetes/kubernetes. Before 1.9 the volume's unique name
/// stood behind its name.
const ATTACH: &[Form<What>] = &[
    form(
        What::UsedByPods,
        "multi-attach error for volume \"{volume}\"{_}volume is already used by pods {pods} on node {node}",
    ),
    form(
        What::UsedByPods,
        "multi-attach error for volume \"{volume}\"{_}volume is already used by pod(s) {pods}",
    ),
    form(
        What::UsedByOthers,
        "multi-attach error for volume \"{volume}\"{_}volume is already used by {count} pod(s) in different namespaces",
    ),
    form(
        What::AttachedElsewhere,
        "multi-attach error for volume \"{volume}\"{_}already exclusively attached to {node} and can't",
    ),
    form(
        What::AttachedElsewhere,
        "already exclusively attached to one node and can't be attached to another",
    ),
    form(What::HeldSomehow, "multi-attach error for volume \"{volume}\"{error}"),
    form(What::Attached, "attachvolume.attach succeeded for volume \"{volume}\""),
    form(What::AttachFailed, "attach failed for volume \"{volume}\"{error}"),
    form(What::AttachFailed, "attachvolume.newattacher failed for volume \"{volume}\"{error}"),
    form(What::AttachFailed, "failed to attach volume \"{volume}\"{error}"),
    form(What::DetachFailed, "detachvolume.detach failed for volume \"{volume}\"{error}"),
    form(What::DetachFailed, "failed to detach volume \"{volume}\"{error}"),
    form(What::AttachFailed, "timed out waiting for external-attacher of {error}"),
    form(What::AttachFailed, "attachdetachment timeout for volume {volume}"),
];

/// The kubelet: pkg/volume/util/operationexecutor, pkg/kubelet/volumemanager, pkg/kubelet/kuberuntime.
const KUBELET: &[Form<What>] = &[
    form(What::UnmountFailed, "unmountvolume.teardown failed for volume \"{volume}\"{error}"),
    form(What::UnmountFailed, "unmountdevice failed for volume \"{volume}\"{error}"),
    form(What::UnmountFailed, "unmountvolume.{_} failed for volume \"{volume}\"{error}"),
    form(What::UnmountFailed, "unmapvolume.{_} failed for volume \"{volume}\"{error}"),
    form(What::MountFailed, "mountvolume.{step} failed for volume \"{volume}\"{error}"),
    form(What::MountFailed, "mapvolume.{step} failed for volume \"{volume}\"{error}"),
    form(What::MountFailed, "mountvolume.newmounter initialization failed{error}"),
    form(What::ChangingOwner, "setting volume ownership {_}could be slow"),
    form(What::ChangingOwner, "setting volume ownership is taking longer than expected{_}"),
    form(What::MountTimeout, "unable to attach or mount volumes: unmounted volumes=[{mounts}]{error}"),
    form(What::MountTimeout, "unable to mount volumes for pod \"{pod}\"{error}"),
    form(What::MountTimeout, "timeout expired waiting for volumes to attach{error}"),
    form(What::ImageFailed, "failed to pull image \"{image}\"{error}"),
    form(What::ImageFailed, "back-off pulling image \"{image}\""),
    form(What::ImageFailed, "error: errimagepull"),
    form(What::ImageFailed, "error: imagepullbackoff"),
    form(What::ImageFailed, "failed to apply default image tag{error}"),
    form(What::CrashLoop, "back-off restarting failed container{error}"),
    form(What::ConfigMissing, "error: secret \"{secret}\" not found"),
    form(What::ConfigMissing, "error: configmap \"{configmap}\" not found"),
    form(What::ConfigMissing, "error: couldn't find key {key} in {_} {secret}"),
    form(What::Started, "started container {container}"),
    form(What::Started, "container started"),
    form(What::Killing, "stopping container {container}"),
    form(What::Killing, "killing container with id{_}"),
];

/// The scheduler: pkg/scheduler and its plugins.
const SCHEDULER: &[Form<What>] = &[
    form(What::Scheduled, "successfully assigned {pod} to {node}"),
    form(What::ClaimMissing, "persistentvolumeclaim \"{claim}\" not found"),
    form(What::ClaimMissing, "persistentvolumeclaims \"{claim}\" not found"),
    form(What::ClaimMissing, "ephemeral volume {_}: create pvc {claim}: {error}"),
    form(What::ClaimDeleted, "persistentvolumeclaim \"{claim}\" is being deleted"),
    form(What::ClaimLost, "could not find v1.persistentvolume \"{volume}\""),
    form(
        What::ClaimLost,
        "persistentvolumeclaim \"{claim}\" bound to non-existent persistentvolume \"{volume}\"",
    ),
    form(What::BindingFailed, "binding volumes: provisioning failed for pvc \"{claim}\""),
    form(What::BindingFailed, "binding volumes: {error}"),
    form(What::BindingFailed, "selectednode annotation reset for pvc \"{claim}\""),
    form(What::BindingFailed, "volumebinding\" prebind plugin{error}"),
    form(What::Unschedulable, "{free}/{total} nodes are available: {reasons}"),
    form(What::Unschedulable, "no nodes available to schedule pods{reasons}"),
    form(What::Unschedulable, "pod has unbound {reasons}"),
    form(What::Unschedulable, "persistentvolumeclaim is not bound: {reasons}"),
    form(What::Unschedulable, "no nodes are available that match all of the {reasons}"),
    form(What::NodeNotReady, "node is not ready"),
    form(What::NodeNotReady, "status is now: nodenotready"),
    form(What::Evicting, "marking for deletion pod {pod}"),
    form(What::EvictionCancelled, "cancelling deletion of pod {pod}"),
];

/// The binder of claims and volumes: pkg/controller/volume/persistentvolume; external-provisioner
/// and external-resizer of kubernetes-csi. The words about a provisioner changed their quotation
/// marks in 1.27.
const CLAIMS: &[Form<What>] = &[
    form(What::WaitsForConsumer, "waiting for first consumer to be created before binding"),
    form(What::WaitsForPod, "waiting for pod {pod} to be scheduled"),
    form(What::NoClass, "no persistent volumes available for this claim and no storage class is set"),
    form(What::ClassMissing, "storageclass.storage.k8s.io \"{class}\" not found"),
    form(What::ClassMissing, "storageclass \"{class}\" not found"),
    form(What::ProvisionerAsked, "by the external provisioner '{provisioner}' or manually"),
    form(What::ProvisionerAsked, "by external provisioner \"{provisioner}\" or manually"),
    form(What::Provisioning, "external provisioner is provisioning volume for claim \"{claim}\""),
    form(What::Provisioned, "successfully provisioned volume {volume}"),
    form(What::ProvisioningFailed, "failed to provision volume with storageclass \"{class}\"{error}"),
    form(What::ProvisioningFailed, "failed to create a volume{error}"),
    form(What::ProvisioningFailed, "no volume plugin matched{error}"),
    form(What::VolumeTaken, "volume \"{volume}\" already bound to a different claim"),
    form(What::VolumeUnfit, "cannot bind to requested volume \"{volume}\": {error}"),
    form(What::ClaimLost, "bound claim has lost {_}persistentvolume"),
    form(What::ClaimLost, "two claims are bound to the same volume"),
    form(What::Resizing, "external resizer is resizing volume {volume}"),
    form(What::Resizing, "waiting for an external controller to {_} this pvc"),
    form(What::Resizing, "didn't find a plugin capable of expanding the volume"),
    form(What::ResizeOnNode, "require file system resize of volume on node"),
    form(What::ResizeOnNode, "waiting for user to (re-)start a pod to finish file system resize"),
    form(What::Resized, "file system resize successful"),
    form(What::Resized, "nodeexpandvolume succeeded for volume \"{volume}\""),
    form(What::Resized, "resize volume succeeded"),
    form(What::ResizeFailed, "resize volume \"{volume}\" by resizer{error}"),
    form(What::ResizeFailed, "resize volume {volume} failed{error}"),
    form(What::ResizeFailed, "only supports offline expansion{error}"),
    form(What::ResizeFailed, "error expanding volume \"{volume}\"{error}"),
    form(What::DeleteFailed, "persistentvolume {volume} is still attached to node {node}"),
    form(What::DeleteFailed, "error deleting volume{error}"),
    form(What::PodCreated, "created pod: {pod}"),
    form(What::PodCreated, "create pod {pod} in {_} successful"),
    form(What::ScaleUp, "pod triggered scale-up{_}"),
    form(What::CreateFailed, "error creating: {error}"),
    form(What::CreateFailed, "create pod {pod} in {_} failed error: {error}"),
    form(What::CreateFailed, "create claim {claim} for pod {pod} in {_} failed{error}"),
];

/// The API server, through kubectl.
const SERVER: &[Form<What>] = &[
    form(
        What::ResizeRefused,
        "persistentvolumeclaims \"{claim}\" is forbidden: only dynamically provisioned pvc can be resized{_}",
    ),
    form(
        What::ResizeRefused,
        "persistentvolumeclaims \"{claim}\" is forbidden: only bound persistent volume claims can be expanded",
    ),
    form(
        What::ResizeRefused,
        "persistentvolumeclaim \"{claim}\" is invalid: {_}field can not be less than {_}",
    ),
    form(What::NotFound, "error from server (notfound): {kind} \"{name}\" not found"),
    form(What::ForceDeleted, "pod \"{name}\" force deleted"),
    form(What::Forbidden, "error from server (forbidden): {kind} is forbidden{_}"),
];

const ALL: [&[Form<What>]; 5] = [SERVER, ATTACH, KUBELET, SCHEDULER, CLAIMS];

/// Errors inside messages, the more certain first. The sentences of clouds about a machine that
/// takes no more disks are those of EBS, Azure, GCE, Hetzner, Linode and DigitalOcean.
const FAULTS: &[Form<Fault>] = &[
    form(Fault::Secret, "secret \"{name}\" not found"),
    form(Fault::Secret, "secrets \"{name}\" not found"),
    form(Fault::Secret, "references non-existent secret key: {name}"),
    form(Fault::ConfigMap, "configmap \"{name}\" not found"),
    form(Fault::ConfigMap, "configmaps \"{name}\" not found"),
    form(Fault::ConfigMap, "references non-existent config key: {name}"),
    form(Fault::DriverMissing, "driver name {driver} not found in the list of registered csi drivers"),
    form(Fault::DriverMissing, "csinode {node} does not contain driver {driver}"),
    form(Fault::DriverMissing, "no volume plugin matched"),
    form(Fault::SinglePod, "readwriteoncepod access mode and is already in use"),
    form(Fault::TooMany, "maximum number of data disks allowed to be attached"),
    form(Fault::TooMany, "attachmentlimitexceeded"),
    form(Fault::TooMany, "volume_attachment_limit"),
    form(Fault::TooMany, "exceeds the limit of persistent disks"),
    form(Fault::TooMany, "exceed the number of persistent disk"),
    form(Fault::TooMany, "cannot attach more persistent disks"),
    form(Fault::TooMany, "max volume attachments allowed per"),
    form(Fault::TooMany, "server has reached the maximum number of"),
    form(Fault::TooMany, "maximum number of attached"),
    form(Fault::TooMany, "max number of volumes attached"),
    form(Fault::TooMany, "too many volumes"),
    form(Fault::AttachmentDeleted, "volume attachment is being deleted"),
    form(Fault::WrongPlace, "zonemismatch"),
    form(Fault::WrongPlace, "not in the same availability zone"),
    form(Fault::HeldElsewhere, "already attached to the node {node}"),
    form(Fault::HeldElsewhere, "already attached to node({node})"),
    form(Fault::HeldElsewhere, "already attached to {node}"),
    form(Fault::HeldElsewhere, "is still being used"),
    form(Fault::HeldElsewhere, "resource 'volume' is in use"),
    form(Fault::HeldElsewhere, "volume is still in use by node"),
    form(Fault::HeldElsewhere, "already being used by"),
    form(Fault::HeldElsewhere, "volumeinuse"),
    form(Fault::HeldElsewhere, "resource_in_use"),
    form(Fault::HeldElsewhere, "still has watchers"),
    form(Fault::PathMissing, "hostpath type check failed: {path} is not"),
    form(Fault::PathMissing, "path \"{path}\" does not exist"),
    form(Fault::Busy, "an operation with the given volume{_} already exists"),
    form(Fault::WrongPlace, "node affinity check failed"),
    form(Fault::WrongPlace, "no topology key found"),
    form(Fault::Full, "quota"),
    form(Fault::Full, "resourceexhausted"),
    form(Fault::Full, "not enough"),
    form(Fault::Full, "no space left"),
    form(Fault::VolumeGone, "invalidvolume.notfound"),
    form(Fault::Silent, "csi driver to attach volume {volume}"),
    form(Fault::Silent, "code = deadlineexceeded"),
    form(Fault::Silent, "context deadline exceeded"),
    form(Fault::Silent, "timed out"),
    // The kubelet has not read the object yet, or the pod is on its way out.
    form(Fault::Passing, "not registered"),
    form(Fault::Passing, "has get error for volume attachment"),
    form(Fault::Passing, "snapshot {name} is not ready"),
    form(Fault::Passing, "code = unavailable"),
    form(Fault::Passing, "code = aborted"),
    form(Fault::Passing, "connection refused"),
];

/// The longest fixed words of each form: a text without them need not be compared.
fn longest(form: &'static str) -> &'static str {
    let words = form.split('{').map(|part| part.split_once('}').map_or(part, |(_, words)| words));
    words.max_by_key(|words| words.len()).unwrap_or_default()
}

fn forms() -> impl Iterator<Item = &'static Form<What>> {
    ALL.iter().flat_map(|forms| forms.iter())
}

static MESSAGES: LazyLock<Phrases> = LazyLock::new(|| Phrases::new(forms().map(|form| longest(form.form))));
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
    /// Reads one.
    pub(crate) fn read(text: &str) -> Message {
        // Logs write quotation marks inside a text with a backslash.
        let plain =
            if text.contains('\\') { text.replace("\\\"", "\"").replace("\\n", " ") } else { text.into() };
        let text = plain.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
        let (messages, errors) = (MESSAGES.of(&text), ERRORS.of(&text));
        if messages.is_empty() && errors.is_empty() {
            return Message { text, ..Message::default() };
        }
        let small = text.to_ascii_lowercase();
        let known = messages.into_iter().find_map(|at| {
            forms().nth(at).and_then(|form| Some((form.what, fit(form.form, &small, &text)?)))
        });
        let (what, mut filled) = known.unwrap_or_default();
        let fault = errors
            .into_iter()
            .find_map(|at| FAULTS.get(at).and_then(|form| Some((form.what, fit(form.form, &small, &text)?))));
        let (fault, more) = fault.unwrap_or_default();
        filled.extend(more);
        Message { what, fault, text, filled }
    }

    /// What was filled in under this name.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.filled
            .iter()
            .find(|(known, value)| *known == name && !value.is_empty())
            .map(|(_, value)| value.as_str())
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
        forms().filter(|form| form.what == self.what).find_map(|form| restate(form.form, &fault))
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
                filled.push((name, text[begin..found].to_owned()));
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

#[cfg(test)]
mod tests {
    use super::{ALL, FAULTS, Fault, Message, What};

    #[test]
    fn forms_are_in_small_letters() {
        let all = ALL.iter().flat_map(|forms| forms.iter()).map(|form| form.form);
        for form in all.chain(FAULTS.iter().map(|form| form.form)) {
            assert_eq!(form, form.to_ascii_lowercase());
        }
    }

    #[test]
    fn names_are_taken_out() {
        let message = Message::read(
            "Multi-Attach error for volume \"pvc-1\"  Volume is already used by pod(s) web-1, web-2",
        );
        assert_eq!((message.what, message.get("pods")), (What::UsedByPods, Some("web-1, web-2")));
        let message = Message::read(
            "AttachVolume.Attach failed for volume \"v\" : rpc error: code = Internal desc = no way",
        );
        assert_eq!(
            (message.what, message.get("volume"), message.error()),
            (What::AttachFailed, Some("v"), "no way")
        );
        let message =
            Message::read("MountVolume.SetUp failed for volume \"keys\" : secret \"api\" not found");
        assert_eq!((message.fault, message.get("name")), (Fault::Secret, Some("api")));
    }
}
