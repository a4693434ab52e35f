//! The adapters of all simulators. To add one, implement `ModelAdapter` and list it in [`MODELS`].

pub(crate) mod cluster;
mod outage;
mod quorum;
mod sandbox;
mod topology;
mod volume;

use crate::error::Result;
use crate::runner::{ModelAdapter, Runnable, Scenario};

/// The models that stories can run on. This is a `const` because a `static` would also be compiled
/// into the unit tests, together with every model's deserializer.
pub(crate) const MODELS: &[ModelInfo] = &[
    ModelInfo::of::<volume::Adapter>(),
    ModelInfo::of::<quorum::Adapter>(),
    ModelInfo::of::<cluster::Adapter>(),
    ModelInfo::of::<sandbox::Adapter>(),
    ModelInfo::of::<outage::Adapter>(),
];

/// A model that stories can run on.
pub(crate) struct ModelInfo {
    /// The value of a story's `model` field.
    pub(crate) name: &'static str,
    pub(crate) parse: fn(&[u8]) -> Result<Box<dyn Runnable>>,
}

impl ModelInfo {
    const fn of<M: ModelAdapter>() -> ModelInfo {
        ModelInfo {
            name: M::NAME,
            parse: |bytes| Ok(Box::new(Scenario::<M>::parse(bytes)?)),
        }
    }
}

/// Returns the name of an event's variant in kebab-case, such as `already-attached`.
fn event_kind(event: &impl std::fmt::Debug) -> String {
    let debug = format!("{event:?}");
    heck::AsKebabCase(debug.split([' ', '(']).next().unwrap_or_default()).to_string()
}
