//! Helpers that several test modules share.

use std::fs;
use std::path::Path;
use tsunagu_model::Timeline;
use tsunagu_model::cluster::World;
use tsunagu_model::time::TimingCase;
use tsunagu_story::{Story, cluster};

/// Runs every story of the `cluster` model and returns its file stem and timeline.
pub(crate) fn cluster_stories(timing_case: TimingCase) -> Vec<(String, Timeline<World>)> {
    let mut stories = Vec::new();
    for file in tsunagu_story::files(Path::new(tsunagu_tests::STORIES)).unwrap() {
        let name = file.file_stem().unwrap().to_str().unwrap().to_owned();
        let story = Story::read(&name, &fs::read(&file).unwrap()).unwrap();
        if let Some(timeline) = cluster::timeline(&story, timing_case).unwrap() {
            stories.push((name, timeline));
        }
    }
    stories
}
