//! Checks that every event, rejection and label has a complete message in both languages.

mod outage;
mod quorum;
mod sandbox;
mod volume;
