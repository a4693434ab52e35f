//! The event recorder, with which components report on objects.
//!
//! Source: Kubernetes v1.34 `client-go/tools/record`.
//!
//! Not modeled: the rate limit, and the aggregation of events that are only similar.

use super::{Key, Kind, Store};
use crate::json::JsonExt;
use crate::seeds::hash;
use serde_json::json;
use tsunagu_model::cluster::EVENT_TTL;
use tsunagu_printer::yaml::timestamp;

const COUNT: &str = "/count";
const LAST_SEEN: &str = "/lastTimestamp";

/// An Event, without the object that it is about.
pub(crate) struct Notice<'a> {
    pub(crate) is_warning: bool,
    pub(crate) reason: &'a str,
    /// The component that reports it.
    pub(crate) source: &'a str,
    pub(crate) message: String,
}

impl<'a> Notice<'a> {
    pub(crate) fn normal(
        source: &'a str,
        reason: &'a str,
        message: impl Into<String>,
    ) -> Notice<'a> {
        Notice {
            is_warning: false,
            reason,
            source,
            message: message.into(),
        }
    }

    pub(crate) fn warning(
        source: &'a str,
        reason: &'a str,
        message: impl Into<String>,
    ) -> Notice<'a> {
        Notice {
            is_warning: true,
            ..Notice::normal(source, reason, message)
        }
    }

    /// Returns the key of its Event, which a repetition shares. `uid` is that of its object.
    fn key(&self, about: &Key, uid: &str) -> Key {
        let digest = hash(&[uid, self.reason, &self.message].concat());
        let namespace = if about.kind.is_namespaced() {
            &about.namespace
        } else {
            "default"
        };
        Kind::EVENT.key(namespace, &format!("{}.{digest:016x}", about.name))
    }
}

impl Store {
    /// Records an event about an object, or counts it again if it is a repetition. Nothing is
    /// recorded about an object that does not exist.
    pub(crate) fn record(&mut self, about: &Key, notice: Notice<'_>) {
        let Some(object) = self.get(about) else {
            return;
        };
        let key = notice.key(about, object.uid());
        let now = timestamp(self.now);
        if let Some(event) = self.get(&key) {
            let count = event.count(COUNT) + 1;
            self.set(&key, [(COUNT, count.into()), (LAST_SEEN, now.into())]);
            return;
        }

        let event = json!({
            "count": 1,
            "firstTimestamp": now,
            "involvedObject": {
                "apiVersion": about.kind.info().api_version,
                "kind": about.kind.name(),
                "name": &*about.name,
                "namespace": about.kind.is_namespaced().then_some(&*about.namespace),
                "uid": object.uid(),
            },
            "lastTimestamp": now,
            "message": notice.message,
            "reason": notice.reason,
            "reportingComponent": notice.source,
            "source": {"component": notice.source},
            "type": if notice.is_warning { "Warning" } else { "Normal" },
        });
        self.create(&key, event);
    }

    /// Records an event about a lasting state, unless the store still has the same event.
    pub(crate) fn record_once(&mut self, about: &Key, notice: Notice<'_>) {
        if let Some(object) = self.get(about)
            && self.get(&notice.key(about, object.uid())).is_none()
        {
            self.record(about, notice);
        }
    }

    /// Drops the events that have not been repeated for [`EVENT_TTL`].
    pub(crate) fn expire_events(&mut self) {
        if self.now > EVENT_TTL {
            let oldest = timestamp(self.now - EVENT_TTL);
            self.expire(Kind::EVENT, |event| {
                event.text(LAST_SEEN) <= oldest.as_str()
            });
        }
    }
}
