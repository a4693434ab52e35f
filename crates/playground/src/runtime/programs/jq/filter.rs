//! Compiles a program of jq with jaq. `definitions.jq` and the native functions here replace those
//! of jaq that differ from jq 1.7, or that would read the real machine.

use super::COMPILE_ERROR;
use super::format::{normalize, plain};
use jaq_core::load::lex::{Lexer, StrPart, Tok, Token};
use jaq_core::load::{self, Arena, File, Loader};
use jaq_core::native::{self, bome, unary, v};
use jaq_core::{Compiler, DataT, Filter, Lut, RunPtr, data::HasLut};
use jaq_json::{Error, Val, ValR};
use std::cell::RefCell;
use std::{iter, vec};
use tsunagu_shell::{Call, Result, Stop};

/// What jq 1.7 has and jaq lacks. Using one of these is not simulated, rather than an error.
const MISSING: &str = "$ARGS $__loc__ @base32 @base32d JOIN builtins format fromstream \
    get_jq_origin get_prog_origin get_search_list input_filename input_line_number lgamma_r \
    modulemeta tostream truncate_stream";

/// A global variable.
pub(super) struct JqVariable {
    /// Its name, with the `$`.
    name: String,
    pub(super) value: Val,
}

impl JqVariable {
    /// Creates a variable. `name` is given without the `$`.
    pub(super) fn new(name: &str, value: Val) -> JqVariable {
        JqVariable {
            name: format!("${name}"),
            value,
        }
    }
}

/// What a running filter can reach. jaq hands it to native functions by shared reference.
pub(super) struct JqState {
    pub(super) filter: Filter<JqState>,
    /// The inputs that neither the main loop nor `input` has taken yet.
    inputs: RefCell<vec::IntoIter<ValR>>,
    stderr: RefCell<String>,
}

impl JqState {
    pub(super) fn new(filter: Filter<JqState>, inputs: Vec<ValR>) -> JqState {
        JqState {
            filter,
            inputs: RefCell::new(inputs.into_iter()),
            stderr: RefCell::default(),
        }
    }

    pub(super) fn next_input(&self) -> Option<ValR> {
        self.inputs.borrow_mut().next()
    }

    /// Returns what the filter has written to the standard error since the last call.
    pub(super) fn take_stderr(&self) -> String {
        self.stderr.take()
    }
}

impl DataT for JqState {
    type V<'a> = Val;
    type Data<'a> = &'a JqState;
}

impl<'a> HasLut<'a, JqState> for &'a JqState {
    fn lut(&self) -> &'a Lut<JqState> {
        &self.filter.lut
    }
}

/// Compiles `program` to a filter, which must be run with the values of `variables`, in that order.
/// Fails if the program is invalid, and aborts if it uses a feature that jq has but jaq lacks.
pub(super) fn compile(
    call: &mut Call<'_>,
    program: &str,
    variables: &[JqVariable],
) -> Result<Filter<JqState>> {
    let code = preprocess(program);
    let file = File {
        code: code.as_str(),
        path: (),
    };

    // The last definition of a name wins.
    let own = load::parse(include_str!("definitions.jq"), |parser| parser.defs()).expect("valid");
    let definitions = jaq_core::defs()
        .chain(jaq_std::defs())
        .chain(jaq_json::defs())
        .chain(own);
    let arena = Arena::default();
    let modules = Loader::new(definitions)
        .load(&arena, file)
        .map_err(|errors| match &errors[..] {
            [(_, load::Error::Io(_))] => Stop::unsupported("jq modules"),
            _ if program.contains("?//") => Stop::unsupported("jq ?//"),
            _ => call.fail(COMPILE_ERROR, format!("error: syntax error in {program}")),
        })?;

    // The first native function of a name wins.
    let functions = native_functions()
        .map(native::run::<JqState>)
        .into_iter()
        .chain(jaq_core::funs())
        .chain(jaq_std::funs())
        .chain(jaq_json::funs());
    Compiler::default()
        .with_funs(functions)
        .with_global_vars(variables.iter().map(|variable| variable.name.as_str()))
        .compile(modules)
        .map_err(|errors| {
            let (_, undefined) = &errors[0];
            let (name, _) = undefined[0];
            if MISSING.split(' ').any(|missing| missing == name) {
                Stop::unsupported(format!("jq {name}"))
            } else {
                call.fail(COMPILE_ERROR, format!("error: {name} is not defined"))
            }
        })
}

/// Returns code with which jaq does what jq does with `program`.
fn preprocess(program: &str) -> String {
    let mut code = program.to_owned();
    match Lexer::new(program).lex().as_deref() {
        // jq takes an empty program for the identity.
        Ok([]) => code = ".".into(),
        Ok(tokens) => normalize_interpolations(tokens, program, &mut code),
        // The loader reports the error.
        Err(_) => {}
    }
    code
}

/// Turns each `\(f)` into `\(f|_normalize)` in `code`, a copy of `program`. It goes from back to
/// front, so that the offsets in `program` stay valid for what is left.
fn normalize_interpolations(tokens: &[Token<&str>], program: &str, code: &mut String) {
    for Token(_, kind) in tokens.iter().rev() {
        match kind {
            Tok::Block(inner) => normalize_interpolations(inner, program, code),
            Tok::Str(parts) => {
                for part in parts.iter().rev() {
                    if let StrPart::Term(block @ Token(text, _)) = part {
                        let closing_parenthesis = load::span(program, text).end - 1;
                        code.insert_str(closing_parenthesis, "|_normalize");
                        normalize_interpolations(std::slice::from_ref(block), program, code);
                    }
                }
            }
            _ => {}
        }
    }
}

/// Returns the name, the parameters and the body of each function that is written in Rust.
fn native_functions() -> [native::Filter<RunPtr<JqState>>; 4] {
    [
        ("inputs", v(0), |(context, _)| {
            let inputs = iter::from_fn(move || context.data().next_input());
            Box::new(inputs.map(|input| Ok(input?)))
        }),
        ("stderr_empty", v(0), |(context, input)| {
            context.data().stderr.borrow_mut().push_str(&plain(input));
            Box::new(iter::empty())
        }),
        ("_normalize", v(0), |(_, input)| bome(Ok(normalize(&input)))),
        // The `strptime` of jaq opens the time zone database.
        ("_strptime", v(1), |arguments| unary(arguments, parse_time)),
    ]
}

/// Reads a time by a format of `strptime`, and returns it in ISO 8601, as a time in UTC.
fn parse_time(text: Val, format: Val) -> ValR {
    let fields = jiff::fmt::strtime::parse(plain(format), plain(text)).map_err(Error::str)?;
    let time = fields.to_datetime().map_err(Error::str)?;
    Ok(format!("{time}Z").into())
}
