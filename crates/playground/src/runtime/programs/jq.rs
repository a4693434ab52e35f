//! `jq` 1.7, on top of the jaq library. This module has its command line, its input and its output.
//!
//! Not modeled:
//! - Options other than those in [`OPTIONS`], `--arg` and `--argjson`.
//! - The wording of errors, and the corners of the language that `docs/playground.md` lists.
//!
//! jaq cannot be interrupted, so the limits apply only between the results of a filter.

mod filter;
mod format;

use filter::{JqState, JqVariable};
use format::{plain, render};
use jaq_core::{Ctx, Exn, ValT, Vars};
use jaq_json::{Error, Val, ValR, read};
use std::iter;
use tsunagu_shell::{Abort, Call, Files, Options, Result, STDERR, STDOUT, Stop, limits};

const OPTIONS: &str = "cejnrsRS compact-output=c exit-status=e join-output=j null-input=n \
    raw-output=r slurp=s raw-input=R sort-keys=S";
/// The work of compiling a program with all definitions.
const COMPILE_STEPS: u64 = 1_000;

// The exit codes of jq.
const FALSE_OUTPUT: u8 = 1;
const USAGE_ERROR: u8 = 2;
const COMPILE_ERROR: u8 = 3;
const NO_OUTPUT: u8 = 4;
const RUNTIME_ERROR: u8 = 5;

pub(super) fn run(call: &mut Call<'_>, files: &Files<'_>) -> Result {
    let (options, mut variables) = parse_arguments(call)?;
    variables.extend(built_in_variables(call));
    let program = options.operands.first().map_or(".", String::as_str);

    call.steps += COMPILE_STEPS;
    let filter = filter::compile(call, program, &variables)?;

    // With `-n`, only `input` and `inputs` read anything, so there may be nothing to wait for.
    let inputs = if options.has('n') && !program.contains("input") {
        Vec::new()
    } else {
        parse_inputs(&read_text(call, files, &options)?, &options)
    };
    evaluate(call, &JqState::new(filter, inputs), variables, &options)
}

/// Returns the options, and the variables from `--arg` and `--argjson`.
fn parse_arguments(call: &mut Call<'_>) -> Result<(Options, Vec<JqVariable>)> {
    // These two take two values each, which the shell's parser of options cannot do.
    let mut words = call.arguments.iter();
    let mut variables = Vec::new();
    let mut others = Vec::new();
    while let Some(word) = words.next() {
        if word != "--arg" && word != "--argjson" {
            others.push(word.clone());
            continue;
        }
        let (Some(name), Some(text)) = (words.next(), words.next()) else {
            return Err(call.fail(USAGE_ERROR, format!("{word} takes two parameters")));
        };
        let value = if word == "--arg" {
            text.clone().into()
        } else {
            read::parse_single(text.as_bytes())
                .map_err(|_| call.fail(USAGE_ERROR, "invalid JSON text passed to --argjson"))?
        };
        variables.push(JqVariable::new(name, value));
    }

    // `--raw-output0` exists, so it is no typo.
    if others.iter().any(|word| word == "--raw-output0") {
        return Err(Stop::unsupported("jq --raw-output0"));
    }
    let options = call
        .parse_options(&others, OPTIONS)
        .inspect_err(|_| call.status = USAGE_ERROR)?;
    Ok((options, variables))
}

/// Returns the variables from which `definitions.jq` takes the environment and the time.
fn built_in_variables(call: &Call<'_>) -> [JqVariable; 2] {
    let string = |text: &str| Val::from(text.to_owned());
    let exports = call.environment.exports();
    let environment = exports.map(|(name, value)| (string(name), string(value)));
    let seconds = call.now as f64 / 1000.0;
    [
        JqVariable::new("ENV", Val::obj(environment.collect())),
        JqVariable::new("__now", seconds.into()),
    ]
}

/// Returns the files after the program, joined, or else the standard input. A file that cannot be
/// read is reported and skipped.
fn read_text(call: &mut Call<'_>, files: &Files<'_>, options: &Options) -> Result<String> {
    let paths = options.operands.get(1..).unwrap_or_default();
    let mut text = String::new();
    if paths.is_empty() {
        text = call.input.take_all()?.text()?;
    }
    for path in paths {
        let contents = match path.as_str() {
            "-" | "/dev/stdin" => Ok(call.input.take_all()?),
            _ => files.read(path),
        };
        match contents {
            Ok(data) => text += &data.text()?,
            Err(errno) => {
                call.complain(format!("error: Could not open file {path}: {errno}"));
                call.status = USAGE_ERROR;
            }
        }
        if text.len() as u64 > limits::TEXT_BYTES {
            return Err(Abort::TooLarge.into());
        }
    }

    call.steps += text.len() as u64 / limits::BYTES_PER_STEP;
    Ok(text)
}

/// Splits text into the inputs of the filter. Only the last one can be an error.
fn parse_inputs(text: &str, options: &Options) -> Vec<ValR> {
    let is_slurped = options.has('s');
    if options.has('R') {
        return if is_slurped {
            vec![Ok(text.to_owned().into())]
        } else {
            let lines = text.split_terminator('\n');
            lines.map(|line| Ok(line.to_owned().into())).collect()
        };
    }

    let mut inputs = Vec::new();
    for parsed in read::parse_many(text.as_bytes()) {
        match parsed {
            Ok(input) => inputs.push(Ok(input)),
            Err(error) => {
                inputs.push(Err(Error::str(format!("parse error: {error}"))));
                // The parser does not stop at an error by itself.
                break;
            }
        }
    }
    if is_slurped {
        vec![inputs.into_iter().collect()]
    } else {
        inputs
    }
}

/// Runs the filter on each input, prints its results, and sets the exit code.
fn evaluate(
    call: &mut Call<'_>,
    state: &JqState,
    variables: Vec<JqVariable>,
    options: &Options,
) -> Result {
    let values = variables.into_iter().map(|variable| variable.value);
    let context = Ctx::<JqState>::new(state, Vars::new(values));
    let inputs: &mut dyn Iterator<Item = ValR> = if options.has('n') {
        &mut iter::once(Ok(Val::Null))
    } else {
        &mut iter::from_fn(|| state.next_input())
    };

    // Only the last input and the last output decide the exit code.
    let mut has_failed = false;
    let mut output_status = NO_OUTPUT;
    for input in inputs {
        let input = input.map_err(|error| call.fail(RUNTIME_ERROR, plain(error.into_val())))?;
        has_failed = false;
        for result in state.filter.id.run((context.clone(), input)) {
            call.write(STDERR, state.take_stderr());
            call.steps += 1;
            call.check_limits()?;
            match result.map_err(Exn::get_err) {
                Ok(output) => {
                    output_status = if output.as_bool() { 0 } else { FALSE_OUTPUT };
                    call.write(STDOUT, render(&output, options)?);
                }
                Err(Ok(error)) => {
                    call.write(STDERR, format!("jq: error: {}\n", plain(error.into_val())));
                    has_failed = true;
                    break;
                }
                // jaq reports `halt` as an exception that is no error.
                Err(Err(halt)) => {
                    call.status = halt.get_halt().map_or(RUNTIME_ERROR, |code| code as u8);
                    return Ok(());
                }
            }
        }
        call.write(STDERR, state.take_stderr());
    }

    // A file that could not be read has set the exit code already.
    if call.status == 0 && has_failed {
        call.status = RUNTIME_ERROR;
    } else if call.status == 0 && options.has('e') {
        call.status = output_status;
    }
    Ok(())
}
