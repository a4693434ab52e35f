//! What a controller can do to the cluster. It stands for the clients and the event recorder that a
//! real one is given.
//!
//! Source: Kubernetes v1.34 `pkg/controller/controller_utils.go`, for the events about pods.
//!
//! Not modeled: conflicts, and the validation of any write but [`Api::create`].

use super::memory::Memory;
use crate::error::{self, Error};
use crate::json::JsonExt;
use crate::notes::Notes;
use crate::objects::values::duration;
use crate::objects::{PodExt, WorkloadExt, meta};
use crate::store::{DeleteOptions, Key, Kind, Notice, Object, Store, Watcher};
use serde_json::{Value, json};
use std::fmt::{self, Display};
use std::ops::Deref;
use tsunagu_i18n::localized;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::remove_nulls;

/// Pass this as the name of a new dependent to give it a generated name, such as `web-x7k2p`.
pub(super) const GENERATED_NAME: &str = "";

/// Decides whether a valid object can be simulated.
type Admission<'a> = &'a dyn Fn(&Object, &Store) -> error::Result;

/// Why an object was not created. It is displayed as a controller quotes it in an event.
pub(super) enum Rejection {
    /// The API server has rejected it with this message.
    Server(String),
    /// The object uses a feature that is not simulated. The string names that feature in English.
    NotSimulated(String),
}

impl Display for Rejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Rejection::Server(message) => f.write_str(message),
            Rejection::NotSimulated(subject) => write!(f, "Not simulated: {subject}"),
        }
    }
}

/// A controller's client. It dereferences to the store, for reading only.
pub(crate) struct Api<'a> {
    store: &'a mut Store,
    admit: Admission<'a>,
    pub(super) memory: &'a mut Memory,
    pub(super) notes: &'a mut Notes,
    /// Whether the current sync has to be repeated in the next round, even if nothing changes.
    is_requeued: bool,
}

impl Deref for Api<'_> {
    type Target = Store;

    fn deref(&self) -> &Store {
        self.store
    }
}

impl<'a> Api<'a> {
    pub(crate) fn new(
        store: &'a mut Store,
        admit: Admission<'a>,
        memory: &'a mut Memory,
        notes: &'a mut Notes,
    ) -> Api<'a> {
        Api {
            store,
            admit,
            memory,
            notes,
            is_requeued: false,
        }
    }

    /// Calls `sync` on each object of a kind that is not being deleted. The objects are listed
    /// once, so a call does not get the changes that earlier calls have made to its object.
    pub(super) fn sync_all(&mut self, kind: Kind, sync: fn(&mut Api<'_>, &Object)) {
        for object in self.active(kind) {
            sync(self, &object);
        }
    }

    /// Like [`Self::sync_all`], but only for the objects in the [work set](super::work_set).
    pub(super) fn sync_changed(&mut self, kind: Kind, sync: fn(&mut Api<'_>, &Object)) {
        for object in self.active(kind) {
            self.update_work_set();
            if !self.memory.work_set.contains(&object) {
                continue;
            }

            let version = self.version;
            self.is_requeued = false;
            sync(self, &object);
            // An earlier sync of this loop may have changed the object.
            if !self.is_requeued && self.version == version && self.is_current(&object) {
                self.memory.work_set.settle(&object);
            }
        }
    }

    fn update_work_set(&mut self) {
        for change in self.store.take_changes(Watcher::Controllers) {
            self.memory.work_set.notice(self.store, &change);
        }
    }
}

/// Creating.
impl Api<'_> {
    /// Creates an object, after the same checks as for a user's request. If the object uses a
    /// feature that is not simulated, a note tells the reader that `cause`, the object being
    /// synced, cannot create it.
    pub(super) fn create(
        &mut self,
        cause: &Key,
        key: &Key,
        manifest: Value,
    ) -> Result<Object, Rejection> {
        let admitted = self.check_and_admit(key, manifest);
        self.is_requeued |= admitted.is_err();
        match admitted {
            Ok(object) => Ok(self.store.create(&object.key, Value::clone(&object))),
            Err(Error::NotSimulated(subject)) => {
                let kind = key.kind.name();
                let (ja, en) = (&subject.ja, &subject.en);
                self.notes.say(localized!(
                    "{cause} は {kind} を作れない。シミュレート対象外: {ja}。",
                    "{cause} cannot create a {kind}. Not simulated: {en}."
                ));
                Err(Rejection::NotSimulated(subject.en))
            }
            Err(Error::Failed(message) | Error::Typo(message, _)) => {
                Err(Rejection::Server(without_prefix(&message).into()))
            }
            Err(Error::Wait(_)) => unreachable!("only programs wait"),
        }
    }

    /// Creates an object that `owner` controls. Its name may be [`GENERATED_NAME`].
    pub(super) fn create_dependent(
        &mut self,
        owner: &Object,
        kind: Kind,
        name: &str,
        mut manifest: Value,
    ) -> Result<Object, Rejection> {
        let prefix = (name == GENERATED_NAME).then(|| format!("{}-", owner.key.name));
        manifest.set(meta::GENERATE_NAME, prefix);
        manifest.set(meta::OWNER_REFERENCES, owner.as_owner());
        self.create(&owner.key, &owner.key.sibling(kind, name), manifest)
    }

    /// Creates a [dependent](Self::create_dependent), and reports a rejection in an event of its
    /// owner.
    pub(super) fn create_or_warn(
        &mut self,
        owner: &Object,
        kind: Kind,
        name: &str,
        manifest: Value,
    ) -> Result<Object, Rejection> {
        let created = self.create_dependent(owner, kind, name, manifest);
        if let Err(rejection) = &created {
            let message = format!("Error creating: {rejection}");
            self.warn(&owner.key, "FailedCreate", message);
        }
        created
    }

    /// Creates a pod with a generated name, and reports either outcome in an event of its owner.
    pub(super) fn create_pod(
        &mut self,
        owner: &Object,
        template: Value,
    ) -> Result<Object, Rejection> {
        let pod = self.create_or_warn(owner, Kind::POD, GENERATED_NAME, template)?;
        let message = format!("Created pod: {}", pod.key.name);
        self.record(&owner.key, "SuccessfulCreate", message);
        Ok(pod)
    }

    /// Sets fields of an object, after creating it without any checks if it is missing.
    pub(super) fn publish<'p>(
        &mut self,
        key: &Key,
        fields: impl IntoIterator<Item = (&'p str, Value)>,
    ) {
        if self.get(key).is_none() {
            self.store.create(key, json!({}));
        }
        let fields = fields
            .into_iter()
            .map(|(pointer, value)| (pointer, without_nulls(value)));
        self.store.set(key, fields);
    }

    fn check_and_admit(&mut self, key: &Key, manifest: Value) -> error::Result<Object> {
        let object = self.store.check_create(key, manifest)?;
        (self.admit)(&object, self.store)?;
        Ok(object)
    }
}

/// Changing and deleting. A write that would change nothing is left out.
impl Api<'_> {
    /// Returns why the API server would reject a new version of an object, if it would.
    pub(super) fn update_rejection(&self, key: &Key, manifest: Value) -> Option<Rejection> {
        match self.store.check_update(key, manifest).err()? {
            Error::Failed(message) => Some(Rejection::Server(without_prefix(&message).into())),
            _ => None,
        }
    }

    /// Replaces one field of the metadata. Null removes it.
    pub(super) fn set(&mut self, key: &Key, pointer: &str, value: impl Into<Value>) {
        self.store.set(key, [(pointer, value.into())]);
    }

    /// Applies a JSON merge patch to the latest version of an object, and returns the new one.
    pub(super) fn patch(&mut self, object: &Object, patch: &Value) -> Object {
        let mut manifest = Value::clone(self.get(&object.key).unwrap_or(object));
        json_patch::merge(&mut manifest, patch);
        self.store.update(&object.key, manifest);
        self.get(&object.key).unwrap_or(object).clone()
    }

    /// Replaces the status, in which null stands for an omitted field.
    pub(super) fn set_status(&mut self, key: &Key, status: Value) {
        self.store.set(key, [(meta::STATUS, without_nulls(status))]);
    }

    pub(super) fn remove_finalizer(&mut self, key: &Key, name: &str) {
        self.store.remove_finalizer(key, name);
    }

    pub(super) fn delete(&mut self, key: &Key) {
        self.delete_with(key, DeleteOptions::default());
    }

    pub(super) fn delete_with(&mut self, key: &Key, options: DeleteOptions) {
        self.store.delete(key, options);
    }

    /// Deletes an object unless it is already being deleted, and reports that in an event of its
    /// owner with this message.
    pub(super) fn delete_dependent(
        &mut self,
        owner: &Object,
        dependent: &Object,
        message: fmt::Arguments<'_>,
    ) {
        if !dependent.is_terminating() {
            self.delete(&dependent.key);
            self.record(&owner.key, "SuccessfulDelete", message.to_string());
        }
    }

    /// Deletes a pod as a [dependent](Self::delete_dependent), with the message
    /// `Deleted pod: NAME`.
    pub(super) fn delete_pod(&mut self, owner: &Object, pod: &Object) {
        self.delete_dependent(owner, pod, format_args!("Deleted pod: {}", pod.key.name));
    }
}

/// Events.
impl Api<'_> {
    /// Records a normal event in the name of the controller for the object's kind.
    pub(super) fn record(&mut self, about: &Key, reason: &str, message: impl Into<String>) {
        let source = event_source(about.kind);
        self.store
            .record(about, Notice::normal(&source, reason, message));
    }

    /// Records a warning [once](Self::record_once), so that a retry does not repeat it.
    pub(super) fn warn(&mut self, about: &Key, reason: &str, message: impl Into<String>) {
        let source = event_source(about.kind);
        self.record_once(about, Notice::warning(&source, reason, message));
    }

    /// Records an event about a lasting state, unless the store still has that event. Records
    /// nothing in a terminating namespace, where the event would be deleted again.
    pub(super) fn record_once(&mut self, about: &Key, notice: Notice<'_>) {
        self.is_requeued = true;
        let namespace = self.get(&Kind::NAMESPACE.key("", &about.namespace));
        if !namespace.is_some_and(Object::is_terminating) {
            self.store.record_once(about, notice);
        }
    }
}

/// Questions about time. If time alone will change the answer, the controllers run again then.
impl Api<'_> {
    pub(super) fn is_due(&mut self, time: Millis) -> bool {
        let is_due = self.memory.is_due(time, self.store.now);
        // Each round sets the timers anew.
        self.is_requeued |= !is_due;
        is_due
    }

    /// Makes the controllers run again when a CronJob is next due.
    pub(super) fn wake_for_cron_job(&mut self, time: Millis) {
        self.memory.wake_for_cron_job(time);
        self.is_requeued = true;
    }

    /// Returns whether a number of seconds has passed since `start`.
    pub(super) fn has_passed(&mut self, start: Millis, seconds: u64) -> bool {
        self.is_due(start + duration(seconds))
    }

    /// Returns whether a pod has been ready for the `minReadySeconds` of its controller.
    pub(super) fn is_available(&mut self, pod: &Object, owner: &Object) -> bool {
        let delay = owner.min_ready_seconds();
        pod.is_ready() && (delay == 0 || self.has_passed(pod.readiness_changed_at(), delay))
    }
}

fn without_nulls(mut value: Value) -> Value {
    remove_nulls(&mut value);
    value
}

/// Returns the component that reports on objects of a kind.
fn event_source(kind: Kind) -> String {
    match kind {
        Kind::BUDGET => "controllermanager".into(),
        // No other controller here reports on pods.
        Kind::POD => "ephemeral_volume".into(),
        _ => format!("{}-controller", kind.name().to_lowercase()),
    }
}

/// Removes what kubectl puts before a message of the API server: `Error from server (REASON): `, or
/// the article in `The Pod "a" is invalid`.
fn without_prefix(message: &str) -> &str {
    if let Some(rest) = message.strip_prefix("Error from server")
        && let Some((_, text)) = rest.split_once(": ")
    {
        return text;
    }
    message.trim_start_matches("The ")
}
