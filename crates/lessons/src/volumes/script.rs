//! A story in the form that a permalink carries: initial state, steps and expectations.

use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::volume::{Class, Command, Given, Node};

/// A story of `volume`.
///
/// ```
/// use tsunagu_lessons::volumes::{NODE_A, NODE_B, Press, Settings};
/// use tsunagu_lessons::volumes::script::{Expectation, Script, Title};
/// use tsunagu_lessons::permalink;
///
/// let presses = [Press::Attach(NODE_A), Press::Attach(NODE_B)];
/// let timeline = Press::replay(Settings::default(), presses);
/// let title = "A second node is refused";
/// let script = Script {
///     title: Title { ja: title.into(), en: title.into() },
///     given: timeline.start().clone(),
///     steps: timeline.past().iter().map(|step| step.command.clone()).collect(),
///     expectations: vec![Expectation { step: 2, text: "outcome: attached-elsewhere".into() }],
/// };
/// let link = script.link();
/// let body = permalink::decode(&link).map(|(_, body)| body).expect("a valid link");
/// assert_eq!(Script::read(body), Ok(script));
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "EncodedScript", into = "EncodedScript")]
pub struct Script {
    /// What it is called.
    pub title: Title,
    /// What it begins from.
    pub given: Given,
    /// What is asked, in order. Refusals are steps too.
    pub steps: Vec<Command>,
    /// What it says is to be seen.
    pub expectations: Vec<Expectation>,
}

/// A title in both languages, which may be the same.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Title {
    /// In Japanese.
    pub ja: String,
    /// In English.
    pub en: String,
}

/// What is to be seen after a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Expectation {
    /// After how many steps; 0 is the beginning.
    pub step: usize,
    /// One line in no language. `outcome: ` and the slug of what the step comes to can be held
    /// against the step itself, see [`holds`](Expectation::holds).
    pub text: String,
}

/// What stands before the slug in an expectation of an outcome.
const OUTCOME: &str = "outcome: ";

impl Script {
    /// The maximum number of nodes, and of classes, in a link. The page draws a card per node.
    pub const MAX_OBJECTS: usize = 12;

    /// Drops the expectations after `step`, for a reader who took different steps from there on.
    #[must_use]
    pub fn diverged_after(mut self, step: usize) -> Script {
        self.expectations.retain(|expectation| expectation.step <= step);
        self
    }
}

impl Expectation {
    /// Whether a step that came to `outcome` is what was expected; `None` when it is no outcome
    /// that is expected.
    #[must_use]
    pub fn holds(&self, outcome: &str) -> Option<bool> {
        self.text.strip_prefix(OUTCOME).map(|expected| expected == outcome)
    }
}

/// The serialized form of a [`Script`], before validation.
#[derive(Serialize, Deserialize)]
struct EncodedScript {
    title_ja: String,
    /// `None` if it is the same as the Japanese title.
    title_en: Option<String>,
    classes: Vec<Class>,
    nodes: Vec<Node>,
    setup: Vec<Command>,
    steps: Vec<Command>,
    expectations: Vec<Expectation>,
}

impl From<Script> for EncodedScript {
    fn from(Script { title, given, steps, expectations }: Script) -> EncodedScript {
        EncodedScript {
            title_en: (title.en != title.ja).then_some(title.en),
            title_ja: title.ja,
            classes: given.classes().to_vec(),
            nodes: given.nodes().to_vec(),
            setup: given.commands().to_vec(),
            steps,
            expectations,
        }
    }
}

impl TryFrom<EncodedScript> for Script {
    type Error = &'static str;

    fn try_from(encoded: EncodedScript) -> Result<Script, Self::Error> {
        let EncodedScript { title_ja, title_en, classes, nodes, setup, steps, expectations } = encoded;
        if classes.len().max(nodes.len()) > Script::MAX_OBJECTS {
            return Err("too many classes or nodes");
        }
        let given = Given::new(classes, nodes, setup).map_err(|_| "duplicate class or node name")?;
        let title = Title { en: title_en.unwrap_or_else(|| title_ja.clone()), ja: title_ja };
        Ok(Script { title, given, steps, expectations })
    }
}
