//! What the playground tells the site about a challenge. The site does not depend on the playground.

/// A built-in challenge.
#[derive(Clone, Debug)]
pub struct ChallengeSummary {
    /// Its name, which is also the URL fragment that opens it.
    pub name: &'static str,
    /// Its title.
    pub title: String,
    /// The slug of the lesson that explains it. Each lesson ends with the first of its challenges.
    pub lesson: Option<String>,
}
