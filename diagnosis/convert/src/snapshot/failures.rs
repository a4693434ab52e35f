//! Finds the operations that are currently failing for each storage driver.

use super::Index;
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{ClaimStatus, Event, FormatObject, Kind, Observation, text};
use tsunagu_parser::{redact, redact_unnamed};

/// The maximum number of characters that are quoted from an error.
const MAX_ERROR_CHARS: usize = 200;

/// An operation of a storage driver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DriverCall {
    Provision,
    Attach,
    Mount,
    Unmount,
    Detach,
}

/// An operation of a driver that fails for some volume.
pub(crate) struct DriverFailure {
    pub(crate) driver: String,
    pub(crate) call: DriverCall,
    /// The object that it fails for, as `kind/name`.
    pub(crate) object: String,
    /// The start of the error, without credentials.
    pub(crate) error: String,
}

impl<'s> Index<'s> {
    /// Returns the first failure of each operation of each driver.
    pub(crate) fn driver_failures(&self) -> &[DriverFailure] {
        self.driver_failures.get_or_init(|| {
            let attachments = self.observed.attachments.iter().flat_map(|attachment| {
                let object = Kind::Pv.format_object(text(&attachment.volume).unwrap_or_default());
                let errors = [
                    (DriverCall::Attach, &attachment.attach_error),
                    (DriverCall::Detach, &attachment.detach_error),
                ];
                errors.into_iter().filter_map(move |(call, error)| {
                    Some((
                        text(&attachment.driver)?,
                        call,
                        object.clone(),
                        text(error)?,
                    ))
                })
            });
            let events = self.observed.events.iter().filter_map(|event| {
                let (driver, call) = self.failed_call(event)?;
                let object = event.kind.format_object(&event.name);
                Some((driver, call, object, event.message.error()))
            });
            let mut failures: Vec<DriverFailure> = Vec::new();
            for (driver, call, object, error) in attachments.chain(events) {
                if failures
                    .iter()
                    .all(|it| (&*it.driver, it.call) != (driver, call))
                {
                    let error = redact_unnamed(&redact(error), self.observed, false);
                    failures.push(DriverFailure {
                        driver: driver.into(),
                        call,
                        object,
                        error: error.chars().take(MAX_ERROR_CHARS).collect(),
                    });
                }
            }
            failures
        })
    }

    /// Returns the driver and the operation that an event reports as failed, unless its object has
    /// recovered or is gone.
    fn failed_call(&self, event: &'s Event) -> Option<(&'s str, DriverCall)> {
        let observed = self.observed;
        let pod = || observed.pods.get(&event.namespace, &event.name);
        let call = match event.message.kind {
            _ if event.is_outdated() => return None,
            MessageKind::ProvisioningFailed => {
                let claim = observed.claims.get(&event.namespace, &event.name);
                let claim = claim.filter(|claim| claim.status.is(ClaimStatus::Pending))?;
                let class = observed.classes.get("", text(&claim.class)?)?;
                return Some((text(&class.provisioner)?, DriverCall::Provision));
            }
            MessageKind::AttachFailed if !pod()?.phase_running => DriverCall::Attach,
            MessageKind::MountFailed if !pod()?.phase_running => DriverCall::Mount,
            MessageKind::UnmountFailed if pod().is_some() => DriverCall::Unmount,
            _ => return None,
        };
        let volume = observed.volumes.get("", event.message.get("volume")?)?;
        Some((text(&volume.driver)?, call))
    }
}
