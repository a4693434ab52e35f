//! Validating a story against its model.

use super::adapter::ModelAdapter;
use crate::error::{Location, Result, unknown};
use crate::expect::{ExpectBlock, Matcher, Scope};
use crate::format::{self, Document, Names, ShortText};
use crate::limits::MAX_STEPS;
use crate::yaml::{self, Spanned};

/// A step as it is deserialized, before validation.
type RawStep<M> = format::Step<<M as ModelAdapter>::Action, <M as ModelAdapter>::Facts>;

/// A validated story of the model `M`.
pub(crate) struct Scenario<M: ModelAdapter> {
    pub(super) given: Spanned<M::Given>,
    pub(super) names: Names,
    pub(super) setup: Vec<Step<M::Action>>,
    pub(super) steps: Vec<Step<M::Action>>,
    pub(super) expect: Option<Matcher>,
}

/// A validated step or setup action.
pub(super) struct Step<Action> {
    pub(super) location: Location,
    pub(super) action: Action,
    pub(super) alias: Option<String>,
    pub(super) outcome: Option<Spanned<String>>,
    pub(super) facts: Option<Matcher>,
}

impl<M: ModelAdapter> Scenario<M> {
    pub(crate) fn parse(bytes: &[u8]) -> Result<Self> {
        let document: Document<M::Given, RawStep<M>, M::Facts> = yaml::parse(bytes)?;
        if document.steps.len() > MAX_STEPS {
            let message = format!(
                "expected at most {MAX_STEPS} steps, found {}",
                document.steps.len()
            );
            return Err(document.steps.location.error(message));
        }
        Self::validate_rationale(document.because.as_ref())?;

        let mut names = Names::default();
        let actions: Vec<_> = document.steps.iter().map(|step| &step.action).collect();
        M::declare_names(&document.given, &actions, &mut names)?;
        for step in document.steps.iter() {
            let Some(alias) = &step.alias else { continue };
            let Some(aliased) = M::ALIASED_ACTION.filter(|aliased| aliased.action == step.name)
            else {
                let message = format!("`as` cannot be used with `{}`", step.name);
                return Err(alias.location.error(message));
            };
            names.declare_alias(aliased.kind, alias)?;
        }

        let setup = M::setup(&document.given).into_iter().map(|action| Step {
            location: action.location,
            action: action.value,
            alias: None,
            outcome: None,
            facts: None,
        });
        let steps = document.steps.value.into_iter();
        let steps = steps.map(|step| Self::validate_step(step, &names));

        if let Some(outcome) = document.expect.as_ref().and_then(|block| block.outcome()) {
            return Err(outcome
                .location
                .error("only a step can expect an `outcome`"));
        }
        let scope = Scope {
            names: &names,
            outcome: None,
        };
        Ok(Scenario {
            given: document.given,
            setup: setup.collect(),
            steps: steps.collect::<Result<_>>()?,
            expect: document
                .expect
                .map(|block| compile_block(&block, &scope))
                .transpose()?,
            names,
        })
    }

    fn validate_step(step: Spanned<RawStep<M>>, names: &Names) -> Result<Step<M::Action>> {
        let Spanned {
            location,
            value: step,
        } = step;
        Self::validate_rationale(step.because.as_ref())?;
        let outcome = step.expect.as_ref().and_then(|block| block.outcome());
        if let Some(outcome) = outcome {
            let outcomes = [vec!["ok"], M::rules()].concat();
            require_one_of("outcome", outcome, outcome.location, &outcomes)?;
        }
        let scope = Scope {
            names,
            outcome: outcome.map(|outcome| outcome.as_str()),
        };
        let facts = step.expect.as_ref();
        Ok(Step {
            location,
            action: step.action,
            alias: step.alias.map(|alias| alias.as_str().to_owned()),
            outcome: outcome.cloned(),
            facts: facts
                .map(|block| compile_block(block, &scope))
                .transpose()?,
        })
    }

    /// Checks a `because` value. Text that looks like a slug must name a rule, so that typos are
    /// caught.
    fn validate_rationale(text: Option<&Spanned<ShortText>>) -> Result<()> {
        let is_slug_byte = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
        match text {
            Some(text) if text.0.bytes().all(is_slug_byte) => {
                require_one_of("rule", &text.0, text.location, &M::rules())
            }
            _ => Ok(()),
        }
    }
}

/// Compiles an `expect` block. An empty one is an error, because it would always pass.
fn compile_block(block: &Spanned<impl ExpectBlock>, scope: &Scope<'_>) -> Result<Matcher> {
    let matcher = block.compile(block.location, scope)?;
    let has_no_facts = matches!(&matcher, Matcher::Record(fields) if fields.is_empty());
    if has_no_facts && block.outcome().is_none() {
        return Err(block.location.error("`expect` must not be empty"));
    }
    Ok(matcher)
}

fn require_one_of(kind: &str, value: &str, location: Location, allowed: &[&str]) -> Result<()> {
    if allowed.contains(&value) {
        return Ok(());
    }
    Err(location.error(unknown(kind, value, allowed.iter().copied())))
}
