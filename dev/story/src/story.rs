//! Reading a story file.

use crate::error::{Error, Result, unknown};
use crate::format::Document;
use crate::limits::MAX_BYTES;
use crate::models::MODELS;
use crate::runner::{ModelAdapter, Report, Runnable, Scenario};
use crate::yaml;
use serde::de::IgnoredAny;
use std::any::Any;
use std::fmt;
use std::fs::File;
use std::io::Read;
use std::path::Path;
use tsunagu_model::{Model, Timeline};

/// A story that has been parsed and is ready to run.
pub struct Story {
    /// The file name that was passed to [`Story::read`].
    pub file: String,
    /// The name of the model that the story runs on.
    pub model: &'static str,
    scenario: Box<dyn Runnable>,
}

impl Story {
    /// Reads a story from a file.
    ///
    /// # Errors
    /// Fails if the file cannot be read, or like [`Story::read`].
    pub fn open(path: &Path) -> Result<Story, Error> {
        let mut bytes = Vec::new();
        // One byte more than the limit is enough to reject an endless pipe.
        File::open(path)
            .and_then(|file| file.take(MAX_BYTES as u64 + 1).read_to_end(&mut bytes))
            .map_err(|error| Error::for_path(path, error))?;
        Story::read(&path.display().to_string(), &bytes)
    }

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
    /// object that does not exist at that point, or if the run produces too many events.
    pub fn run(&self) -> Result<Report, Error> {
        self.scenario
            .report(&self.file)
            .map_err(|error| error.in_file(&self.file))
    }

    /// Runs the story and returns its timeline, or `None` if its simulator is not `W`.
    ///
    /// # Errors
    /// See [`Story::run`].
    pub fn timeline<W: Model + 'static>(&self) -> Result<Option<Timeline<W>>, Error> {
        let timeline = self
            .scenario
            .timeline()
            .map_err(|error| error.in_file(&self.file))?;
        Ok(timeline.downcast().ok().map(|timeline| *timeline))
    }

    /// Returns the typed scenario if the story's model is `M`.
    pub(crate) fn scenario<M: ModelAdapter>(&self) -> Option<&Scenario<M>> {
        (&*self.scenario as &dyn Any).downcast_ref()
    }

    fn parse(file: &str, bytes: &[u8]) -> Result<Story> {
        // The types of `given`, the steps and the expectations depend on the model, so they are
        // ignored until the model is known.
        let header: Document<IgnoredAny, IgnoredAny, IgnoredAny> = yaml::parse(bytes)?;
        let Some(model) = MODELS.iter().find(|model| model.name == *header.model) else {
            let candidates = MODELS.iter().map(|model| model.name);
            let message = unknown("model", &header.model, candidates);
            return Err(header.model.location.error(message));
        };
        Ok(Story {
            file: file.to_owned(),
            model: model.name,
            scenario: (model.parse)(bytes)?,
        })
    }
}

impl fmt::Debug for Story {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Story")
            .field("file", &self.file)
            .field("model", &self.model)
            .finish_non_exhaustive()
    }
}
