//! Tests of the server-rendered HTML of the lessons, and of their terminal output.

mod html;
mod lessons;
mod quorum;
mod terminal;
mod verdicts;
