//! What a controller can do to the cluster.

use crate::error::{Error, Result};
use crate::json::{JsonExt, non_empty};
use crate::notes::Notes;
use crate::objects::selector::selects;
use crate::objects::{ResourceExt, WorkloadExt, meta};
use crate::seeds::{hash, seed, suffix};
use crate::store::{DeleteOptions, Key, Kind, Notice, Object, Store};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Deref;
use std::rc::Rc;
use tsunagu_i18n::localized;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::remove_nulls;

/// What the controllers keep outside the store.
#[derive(Clone, Default)]
pub(crate) struct Memory {
    /// When one of them next acts by itself.
    pub(crate) timer: Option<Millis>,
    /// When a CronJob is next due. This is apart from the timer, because it never ends.
    pub(crate) next_cron_job: Option<Millis>,
    /// When each Job may replace a failed pod, by its UID.
    pub(super) job_backoffs: BTreeMap<String, Millis>,
    /// A digest of each pod template that a workload has had. Its hash follows from its position,
    /// so that a new default does not rename any pod.
    templates: Rc<BTreeMap<Key, Vec<u64>>>,
}

impl Memory {
    /// Asks for the controllers to run at `time`. Returns whether it has come.
    pub(crate) fn is_due(&mut self, time: Millis, now: Millis) -> bool {
        if time > now {
            self.timer = self.timer.into_iter().chain([time]).min();
        }
        time <= now
    }
}

/// Decides whether a valid object can be simulated.
type Admission<'a> = &'a dyn Fn(&Object, &Store) -> Result;

/// A new object, or the reason why it was rejected.
type Creation = std::result::Result<Object, String>;

/// A controller's client. It dereferences to the store, for reading only.
pub(crate) struct Api<'a> {
    store: &'a mut Store,
    admit: Admission<'a>,
    pub(super) memory: &'a mut Memory,
    pub(super) notes: &'a mut Notes,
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
        }
    }

    /// Syncs each object of a kind that is not being deleted.
    pub(super) fn for_each(&mut self, kind: Kind, sync: fn(&mut Api<'_>, &Object)) {
        for object in self.active(kind) {
            sync(self, &object);
        }
    }

    /// Creates an object for `cause`. It is checked like a user's, and the error is the API server's
    /// message.
    pub(super) fn create(&mut self, cause: &Key, key: &Key, manifest: Value) -> Creation {
        let checked = self.check_create(key, manifest);
        match checked.and_then(|it| (self.admit)(&it, self.store).map(|()| it)) {
            Ok(object) => Ok(self.store.create(&object.key, Value::clone(&object))),
            Err(Error::NotSimulated(subject)) => {
                let (kind, ja, en) = (key.kind.name(), &subject.ja, &subject.en);
                self.notes.say(localized!(
                    "{cause} は {kind} を作れない。シミュレート対象外: {ja}。",
                    "{cause} cannot create a {kind}. Not simulated: {en}."
                ));
                Err(format!("Not simulated: {en}"))
            }
            Err(Error::Failed(message) | Error::Typo(message, _)) => {
                Err(without_prefix(&message).into())
            }
            Err(Error::Wait(_)) => unreachable!("only programs wait"),
        }
    }

    /// Creates an object that `owner` controls. An empty name is generated from the owner's.
    pub(super) fn create_dependent(
        &mut self,
        owner: &Object,
        kind: Kind,
        name: &str,
        mut manifest: Value,
    ) -> Creation {
        let prefix = name.is_empty().then(|| format!("{}-", owner.key.name));
        manifest.set(meta::GENERATE_NAME, prefix);
        manifest.set(meta::OWNER_REFERENCES, owner.as_owner());
        self.create(&owner.key, &owner.key.sibling(kind, name), manifest)
    }

    /// Likewise, and reports a rejection in an event of the owner.
    pub(super) fn create_or_warn(
        &mut self,
        owner: &Object,
        kind: Kind,
        name: &str,
        manifest: Value,
    ) -> Creation {
        self.create_dependent(owner, kind, name, manifest)
            .inspect_err(|it| {
                self.warn(&owner.key, "FailedCreate", format!("Error creating: {it}"))
            })
    }

    /// Creates a pod with a generated name, and reports the outcome.
    pub(super) fn create_pod(&mut self, owner: &Object, template: Value) -> Creation {
        let pod = self.create_or_warn(owner, Kind::POD, "", template)?;
        self.record(
            &owner.key,
            "SuccessfulCreate",
            format!("Created pod: {}", pod.key.name),
        );
        Ok(pod)
    }

    /// Deletes a pod, and reports that, unless it is already being deleted.
    pub(super) fn delete_pod(&mut self, owner: &Object, pod: &Object) {
        if !pod.is_terminating() {
            self.delete(&pod.key);
            self.record(
                &owner.key,
                "SuccessfulDelete",
                format!("Deleted pod: {}", pod.key.name),
            );
        }
    }

    /// Sets fields of an object without any checks. It need not exist.
    pub(super) fn publish<'p>(
        &mut self,
        key: &Key,
        fields: impl IntoIterator<Item = (&'p str, Value)>,
    ) {
        if self.get(key).is_none() {
            self.store.create(key, json!({}));
        }
        self.store.set(
            key,
            fields
                .into_iter()
                .map(|(field, value)| (field, without_nulls(value))),
        );
    }

    /// Replaces one field of the metadata.
    pub(super) fn set(&mut self, key: &Key, field: &str, value: impl Into<Value>) {
        self.store.set(key, [(field, value.into())]);
    }

    /// Applies a JSON merge patch, and returns the new version.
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

    /// Replaces or removes the controller of an object. Its other owners stay.
    pub(super) fn set_controller(&mut self, object: &Object, controller: Option<&Object>) {
        let is_replaced = |it: &Value| {
            it["controller"] == true || Some(it.text("/uid")) == controller.map(Object::uid)
        };
        self.replace_owners(object, is_replaced, controller);
    }

    /// Removes some of the `ownerReferences` of an object, and adds its new controller, if any.
    pub(super) fn replace_owners(
        &mut self,
        object: &Object,
        is_replaced: impl Fn(&Value) -> bool,
        controller: Option<&Object>,
    ) {
        let mut owners = object.owner_references().to_vec();
        owners.retain(|it| !is_replaced(it));
        owners.extend(controller.map(|it| it.as_owner()[0].take()));
        self.store
            .set(&object.key, [(meta::OWNER_REFERENCES, non_empty(owners))]);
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

    /// Records an event in the name of the object's controller.
    pub(super) fn record(&mut self, about: &Key, reason: &str, message: impl Into<String>) {
        self.store
            .record(about, Notice::normal(&source(about), reason, message));
    }

    /// Likewise for a warning, which a retry does not repeat.
    pub(super) fn warn(&mut self, about: &Key, reason: &str, message: impl Into<String>) {
        self.record_once(about, Notice::warning(&source(about), reason, message));
    }

    /// Records an event about a lasting state, unless its namespace would delete it again.
    pub(super) fn record_once(&mut self, about: &Key, notice: Notice<'_>) {
        let namespace = self.get(&Kind::NAMESPACE.key("", &about.namespace));
        if !namespace.is_some_and(Object::is_terminating) {
            self.store.record_once(about, notice);
        }
    }

    /// Returns whether a number of seconds has passed since `start`. If not, the controllers run
    /// again when it has.
    pub(super) fn has_passed(&mut self, start: Millis, seconds: u64) -> bool {
        let time = start + Millis::secs(seconds.min(u32::MAX.into()));
        self.memory.is_due(time, self.store.now)
    }

    /// Returns whether a pod has been ready for the `minReadySeconds` of its controller.
    pub(super) fn is_available(&mut self, pod: &Object, owner: &Object) -> bool {
        let delay = owner.min_ready_seconds();
        let since = || pod.condition("Ready").time("/lastTransitionTime");
        pod.is_ready() && (delay == 0 || self.has_passed(since(), delay))
    }

    /// Returns the hash that names the pod template of a workload. As after a real collision, it is
    /// a new one if a ReplicaSet that no longer fits its Deployment has the usual name.
    pub(super) fn template_hash(&mut self, workload: &Object) -> String {
        let (key, template) = (&workload.key, workload.template());
        let known = Rc::make_mut(&mut self.memory.templates)
            .entry(key.clone())
            .or_default();
        let digest = hash(&template.to_string());
        let name = |count: usize| suffix(seed(&key.path(), count as u64), 10);
        let is_free = |count: usize| {
            let set = key.sibling(Kind::REPLICA_SET, &format!("{}-{}", key.name, name(count)));
            self.store.get(&set).is_none()
        };
        let count = (0..known.len()).find(|it| known[*it] == digest && is_free(*it));
        name(count.unwrap_or_else(|| {
            known.push(digest);
            known.len() - 1
        }))
    }

    /// Deletes the oldest of a workload's unused revisions, down to its `revisionHistoryLimit`.
    pub(super) fn trim_history(&mut self, workload: &Object, mut unused: Vec<Object>) {
        unused.sort_by_key(|old| old.revision());
        for old in unused
            .iter()
            .rev()
            .skip(workload.count("/spec/revisionHistoryLimit") as usize)
        {
            self.delete(&old.key);
        }
    }

    /// Adopts the objects without a controller that `owner` selects, releases those of its own that
    /// it no longer selects, and returns all that it then controls.
    ///
    /// Source: Kubernetes v1.34 `pkg/controller/controller_ref_manager.go`.
    pub(super) fn adopt_and_release(
        &mut self,
        owner: &Object,
        kind: Kind,
        is_member: impl Fn(&Object) -> bool,
    ) -> Vec<Object> {
        let (uid, selector) = (owner.uid(), owner.selector());
        let is_candidate = |it: &&Object| {
            it.key.namespace == owner.key.namespace
                && it
                    .controller()
                    .map_or(!it.is_terminating(), |it| it["uid"] == uid)
        };
        let mut candidates = Vec::from_iter(self.list(kind).filter(is_candidate).cloned());
        candidates.retain(|it| {
            let is_own = selects(selector, it) && is_member(it);
            if is_own != it.controller().is_some() {
                self.set_controller(it, is_own.then_some(owner));
            }
            is_own
        });
        candidates
    }
}

fn without_nulls(mut value: Value) -> Value {
    remove_nulls(&mut value);
    value
}

fn source(about: &Key) -> String {
    match about.kind {
        Kind::BUDGET => "controllermanager".into(),
        Kind::POD => "ephemeral_volume".into(),
        kind => format!("{}-controller", kind.name().to_lowercase()),
    }
}

/// Removes what kubectl puts before a message of the API server.
fn without_prefix(message: &str) -> &str {
    let server = message.strip_prefix("Error from server");
    let reason = server.and_then(|it| it.split_once(": "));
    reason.map_or(message.trim_start_matches("The "), |it| it.1)
}
