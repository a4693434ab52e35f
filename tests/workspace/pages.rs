//! Tests of the server-rendered HTML of the lessons.

mod html;
mod lessons;
mod quorum;
mod verdicts;
