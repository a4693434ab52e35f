//! Command-line arguments. The doc comments are the `--help` text.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, Parser, Subcommand};
use std::path::PathBuf;
use tsunagu_i18n::Lang;
use tsunagu_story::MODELS;

/// Work with stories: simulator scenarios written in YAML (see docs/story-format.md)
#[derive(Debug, Parser)]
#[command(bin_name = "cargo xtask story", after_help = EXAMPLES)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Run stories and report the expectations that fail
    ///
    /// Exit codes: 0 if all expectations pass, 1 if any fails, 2 on unreadable or invalid input.
    #[command(after_help = RUN_EXAMPLES)]
    Run {
        /// Story files, directories to search for .yaml, .yml and .json files, or - for standard
        /// input
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// Run in real time on a temporary local control plane and report where it differs from
        /// the model. Your own clusters are not used
        #[arg(long)]
        on_cluster: bool,
        /// Skip stories that would take longer than this on the control plane
        #[arg(
            long,
            value_name = "MINUTES",
            default_value_t = 30,
            requires = "on_cluster"
        )]
        max_minutes: u32,
        /// Print the result as JSON
        #[arg(long)]
        json: bool,
    },
    /// Explain each step of a story: the actor, the events or rejection, and the resulting state
    #[command(after_help = EXPLAIN_EXAMPLES)]
    Explain {
        /// A story file, or - for standard input
        file: PathBuf,
        #[command(flatten)]
        language: Language,
        /// Print the simulated time after each step, for models that have a clock
        #[arg(long)]
        time: bool,
    },
    /// List the rules of each model with their precedence, rationale and upstream source
    #[command(after_help = RULES_EXAMPLES)]
    Rules {
        /// List only the rules of this model
        #[arg(long, value_parser = model_parser())]
        model: Option<String>,
        /// Print the list as JSON
        #[arg(long)]
        json: bool,
        #[command(flatten)]
        language: Language,
    },
    /// Create a permalink that opens a `volume` story in the browser demo
    #[command(after_help = LINK_EXAMPLES)]
    Link {
        /// A story file, or - for standard input
        file: PathBuf,
        /// The URL of the demo. Without it, only the URL fragment is printed
        #[arg(long, value_name = "URL")]
        base: Option<String>,
    },
}

#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct Language {
    /// The output language [default: ja in a Japanese locale, otherwise en]
    #[arg(long, value_parser = lang_parser())]
    lang: Option<Lang>,
}

impl Language {
    /// Returns the language from `--lang`, or else from the locale, with POSIX precedence.
    pub(crate) fn resolve(self) -> Lang {
        self.lang.unwrap_or_else(|| {
            let locale = ["LC_ALL", "LC_MESSAGES", "LANG"]
                .into_iter()
                .find_map(|name| std::env::var(name).ok().filter(|value| !value.is_empty()));
            if locale.is_some_and(|locale| locale.starts_with("ja")) {
                Lang::Ja
            } else {
                Lang::En
            }
        })
    }
}

fn model_parser() -> PossibleValuesParser {
    PossibleValuesParser::new(MODELS.iter().map(|model| model.name))
}

fn lang_parser() -> impl TypedValueParser<Value = Lang> {
    PossibleValuesParser::new(["ja", "en"]).map(|tag| Lang::from_tag(&tag))
}

const EXAMPLES: &str = "\
Examples:
  cargo xtask story run tests/stories
  cargo xtask story explain tests/stories/reports/R01-rollout-deadlock.yaml
  cargo xtask story help rules";

const RUN_EXAMPLES: &str = "\
Examples:
  cargo xtask story run tests/stories
  cargo xtask story run one.yaml two.json --json
  cargo xtask story run --on-cluster story.yaml
  cargo xtask story run - < story.yaml";

const EXPLAIN_EXAMPLES: &str = "\
Examples:
  cargo xtask story explain story.yaml
  cargo xtask story explain story.yaml --lang ja
  cargo xtask story explain --time - < story.yaml";

const RULES_EXAMPLES: &str = "\
Examples:
  cargo xtask story rules
  cargo xtask story rules --model volume --lang ja
  cargo xtask story rules --json";

const LINK_EXAMPLES: &str = "\
Examples:
  cargo xtask story link story.yaml
  cargo xtask story link story.yaml --base http://127.0.0.1:8080/";

#[cfg(test)]
mod tests {
    use super::Cli;
    use clap::{CommandFactory, Parser};

    #[test]
    fn arguments_are_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn every_command_has_valid_examples() {
        let root = Cli::command();
        for command in root.get_subcommands().chain([&root]) {
            let help = command
                .get_after_help()
                .map(ToString::to_string)
                .unwrap_or_default();
            let examples: Vec<&str> = help
                .lines()
                .filter_map(|line| line.strip_prefix("  cargo xtask "))
                .collect();
            assert!(examples.len() > 1, "{} has no examples", command.get_name());
            for example in examples {
                let args = example.split_whitespace().take_while(|arg| *arg != "<");
                if let Err(error) = Cli::try_parse_from(args) {
                    assert!(!error.use_stderr(), "{example}: {error}");
                }
            }
        }
    }
}
