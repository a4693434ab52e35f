//! Validating a story against its model.

use super::adapter::ModelAdapter;
use crate::error::{Location, Result, unknown};
use crate::expect::{Matcher, Pattern, Scope};
use crate::format::{self, Document, Names, Rationale, STEP_FIELDS, ShortText, Title};
use crate::limits::MAX_STEPS;
use crate::yaml::{self, Spanned, YamlNode};
use tsunagu_i18n::Lang;

/// A step as it is deserialized, before validation.
type RawStep<M> = format::Step<<M as ModelAdapter>::Action, <M as ModelAdapter>::Facts>;

/// A validated story of the model `M`.
pub(crate) struct Scenario<M: ModelAdapter> {
    pub(crate) given: Spanned<M::Given>,
    pub(super) title: Title,
    pub(super) because: Option<Rationale>,
    /// The entries of `given` that are not setup actions, as written.
    pub(super) given_lines: Vec<String>,
    pub(super) names: Names,
    pub(super) setup: Vec<Step<M::Action>>,
    pub(super) steps: Vec<Step<M::Action>>,
    pub(super) expect: Option<Matcher>,
}

/// A validated step or setup action.
pub(super) struct Step<Action> {
    pub(super) location: Location,
    pub(super) arguments_location: Location,
    /// The action as written.
    pub(super) text: String,
    pub(super) action: Action,
    pub(super) alias: Option<String>,
    pub(super) outcome: Option<Spanned<String>>,
    pub(super) actor: Option<Spanned<String>>,
    pub(super) facts: Option<Matcher>,
    pub(super) because: Option<Rationale>,
}

/// Returns `ok`, followed by the slugs of the model's rules.
pub(super) fn outcomes<M: ModelAdapter>() -> Vec<&'static str> {
    let slugs = (M::FORMATTERS.rules)(Lang::En)
        .into_iter()
        .map(|rule| rule.slug);
    ["ok"].into_iter().chain(slugs).collect()
}

impl<M: ModelAdapter> Scenario<M> {
    pub(crate) fn parse(root: &YamlNode) -> Result<Self> {
        let document: Document<M::Given, RawStep<M>, M::Facts> = yaml::from_node(root)?;
        if document.steps.len() > MAX_STEPS {
            let message = format!(
                "expected at most {MAX_STEPS} steps, found {}",
                document.steps.len()
            );
            return Err(document.steps.location.error(message));
        }
        let setup = M::setup(&document.given);

        let mut names = Names::default();
        let actions: Vec<_> = document.steps.iter().map(|step| &step.action).collect();
        M::declare_names(&document.given, &actions, &mut names)?;
        if let Some(aliased) = M::ALIASED_ACTION {
            let setup_aliases = setup.iter().map(|entry| &entry.alias);
            let step_aliases = document.steps.iter().map(|step| &step.alias);
            for alias in setup_aliases.chain(step_aliases).flatten() {
                names.declare_alias(aliased.kind, alias)?;
            }
        }

        let setup = setup.into_iter().map(|entry| Step {
            location: entry.location,
            arguments_location: entry.location,
            text: entry.name.to_owned(),
            action: entry.action,
            alias: entry.alias.map(|alias| alias.as_str().to_owned()),
            outcome: None,
            actor: None,
            facts: None,
            because: None,
        });
        let outcomes = outcomes::<M>();
        let step_nodes = root
            .get("steps")
            .and_then(YamlNode::as_list)
            .unwrap_or_default();
        let mut steps = Vec::new();
        for (step, node) in document.steps.value.into_iter().zip(step_nodes) {
            steps.push(Self::validate_step(step.value, node, &names, &outcomes)?);
        }

        let scope = Scope {
            names: &names,
            outcome: None,
        };
        Ok(Scenario {
            given: document.given,
            title: document.title.into(),
            given_lines: root.get("given").map(Self::given_lines).unwrap_or_default(),
            setup: setup.collect(),
            steps,
            expect: document
                .expect
                .map(|facts| facts.compile(facts.location, &scope))
                .transpose()?,
            because: document
                .because
                .map(|text| validate_rationale(text, &outcomes))
                .transpose()?,
            names,
        })
    }

    fn validate_step(
        step: RawStep<M>,
        node: &YamlNode,
        names: &Names,
        outcomes: &[&str],
    ) -> Result<Step<M::Action>> {
        let (name, arguments) = node
            .entries()
            .find(|(key, _)| !STEP_FIELDS.contains(key))
            .unwrap_or(("", node));
        if let Some(alias) = &step.alias
            && M::ALIASED_ACTION.is_none_or(|aliased| aliased.action != name)
        {
            let message = format!("`as` cannot be used with `{name}`");
            return Err(alias.location.error(message));
        }

        let mut validated = Step {
            location: node.location,
            arguments_location: arguments.location,
            text: format!("{name} {arguments}"),
            action: step.action,
            alias: step.alias.map(|alias| alias.as_str().to_owned()),
            outcome: None,
            actor: None,
            facts: None,
            because: step
                .because
                .map(|text| validate_rationale(text, outcomes))
                .transpose()?,
        };
        if let Some(expect) = step.expect {
            validated.outcome = expect
                .outcome
                .map(|value| require_one_of("outcome", value, outcomes))
                .transpose()?;
            validated.actor = expect
                .actor
                .map(|value| require_one_of("actor", value, M::ACTORS))
                .transpose()?;
            let scope = Scope {
                names,
                outcome: validated.outcome.as_ref().map(|outcome| outcome.as_str()),
            };
            validated.facts = Some(expect.facts.compile(expect.facts.location, &scope)?);
        }
        Ok(validated)
    }

    /// Formats `given` with one line per value or list item, such as `nodes {name: node-a}`.
    fn given_lines(given: &YamlNode) -> Vec<String> {
        let mut lines = Vec::new();
        for (key, value) in given.entries() {
            if M::SETUP_KEYS.contains(&key) {
                continue;
            }
            let items = value.as_list().unwrap_or(std::slice::from_ref(value));
            lines.extend(items.iter().map(|item| format!("{key} {item}")));
        }
        lines
    }
}

fn require_one_of(kind: &str, value: Spanned<String>, allowed: &[&str]) -> Result<Spanned<String>> {
    if allowed.contains(&value.as_str()) {
        Ok(value)
    } else {
        let message = unknown(kind, &value, allowed.iter().copied());
        Err(value.location.error(message))
    }
}

/// Classifies a `because` value. Text that looks like a slug must name a rule, so that typos are
/// caught.
fn validate_rationale(text: Spanned<ShortText>, outcomes: &[&str]) -> Result<Rationale> {
    let text = Spanned {
        location: text.location,
        value: text.value.0,
    };
    let is_slug = text
        .bytes()
        .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    if !is_slug {
        return Ok(Rationale::Text(text.value));
    }
    // The first outcome is `ok`, which is not a rule.
    Ok(Rationale::Rule(
        require_one_of("rule", text, &outcomes[1..])?.value,
    ))
}
