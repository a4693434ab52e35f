//! Reading a story file.

use crate::error::{Error, Result, unknown};
use crate::format::{Document, Title};
use crate::models::{MODELS, ModelInfo};
use crate::runner::{ModelAdapter, Report, Runnable, Scenario};
use crate::yaml;
use serde::de::IgnoredAny;
use std::any::Any;
use std::fmt;
use std::sync::Arc;
use tsunagu_i18n::Lang;

/// A story that has been parsed and is ready to run.
#[derive(Clone)]
pub struct Story {
    /// The file name that was passed to [`Story::read`].
    pub file: String,
    /// The title.
    pub title: Title,
    /// The model that the story runs on.
    pub model: &'static ModelInfo,
    scenario: Arc<dyn Runnable>,
}

impl Story {
    /// Parses a story from YAML or JSON. `file` is only used in messages.
    ///
    /// # Errors
    /// Returns the first violation of the format in `docs/story-format.md`.
    pub fn read(file: &str, bytes: &[u8]) -> Result<Story, Error> {
        Story::parse(file, bytes).map_err(|error| error.in_file(file))
    }

    /// Runs the story and checks its expectations. A failed expectation is not an error.
    ///
    /// # Errors
    /// Fails if the simulator rejects the initial state (the `given` field), if a step refers to an
    /// object that does not exist at that point, or if the run exceeds
    /// [`MAX_EVENTS`](crate::limits::MAX_EVENTS).
    pub fn run(&self, lang: Lang) -> Result<Report, Error> {
        self.scenario
            .report(&self.file, lang)
            .map_err(|error| error.in_file(&self.file))
    }

    /// Returns the typed scenario if the story's model is `M`.
    pub(crate) fn scenario<M: ModelAdapter>(&self) -> Option<&Scenario<M>> {
        (&*self.scenario as &dyn Any).downcast_ref()
    }

    fn parse(file: &str, bytes: &[u8]) -> Result<Story> {
        let root = yaml::parse(bytes)?;
        if root.get("apiVersion").is_some() {
            return Err(root.location.error(
                "this is a Kubernetes manifest; \
                 a story has the fields `title`, `model`, `given` and `steps`",
            ));
        }
        // The types of `given`, the steps and the expectations depend on the model, so they are
        // ignored until the model is known.
        let header: Document<IgnoredAny, IgnoredAny, IgnoredAny> = yaml::from_node(&root)?;
        let Some(model) = MODELS.iter().find(|model| model.name == *header.model) else {
            let candidates = MODELS.iter().map(|model| model.name);
            let message = unknown("model", &header.model, candidates);
            return Err(header.model.location.error(message));
        };
        Ok(Story {
            file: file.to_owned(),
            title: header.title.into(),
            model,
            scenario: (model.parse)(&root)?,
        })
    }
}

impl fmt::Debug for Story {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Story")
            .field("file", &self.file)
            .field("model", &self.model.name)
            .finish_non_exhaustive()
    }
}
