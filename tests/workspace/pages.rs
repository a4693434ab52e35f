//! Tests of the server-rendered HTML of the lessons.

pub(crate) mod html;
mod lessons;
mod quorum;
mod verdicts;
