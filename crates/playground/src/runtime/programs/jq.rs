//! `jq`, on top of the jaq library.
//!
//! jaq cannot be interrupted, so the limits apply only between the results of a filter.

use jaq_core::load::lex::{Lexer, StrPart, Tok, Token};
use jaq_core::load::{self, Arena, File, Loader};
use jaq_core::native::{self, bome, unary, v};
use jaq_core::{Compiler, Ctx, DataT, Exn, Filter, Lut, RunPtr, ValT, Vars, data::HasLut};
use jaq_json::{Error, Num, Val, ValR, read, write};
use std::cell::RefCell;
use std::iter;
use tsunagu_shell::{Abort, Call, Files, Options, Result, STDERR, STDOUT, Stop, limits};

const OPTIONS: &str = "cejnrsRS compact-output=c exit-status=e join-output=j null-input=n \
    raw-output=r slurp=s raw-input=R sort-keys=S";
/// What jq 1.7 has and jaq lacks.
const MISSING: &str = "$ARGS $__loc__ @base32 @base32d JOIN builtins format fromstream \
    get_jq_origin get_prog_origin get_search_list input_filename input_line_number lgamma_r \
    modulemeta tostream truncate_stream";
/// The work of compiling a program with all definitions.
const COMPILE_STEPS: u64 = 1_000;

/// What a running filter can reach.
struct State {
    filter: Filter<State>,
    inputs: RefCell<std::vec::IntoIter<ValR>>,
    stderr: RefCell<String>,
}

impl DataT for State {
    type V<'a> = Val;
    type Data<'a> = &'a State;
}

impl<'a> HasLut<'a, State> for &'a State {
    fn lut(&self) -> &'a Lut<State> {
        &self.filter.lut
    }
}

pub(super) fn jq(call: &mut Call<'_>, files: &Files<'_>) -> Result {
    let (options, variables) = parse_arguments(call)?;
    let program = options.operands.first().map_or(".", String::as_str);
    call.steps += COMPILE_STEPS;
    let state = State {
        filter: compile(call, program, &variables)?,
        inputs: (read_inputs(call, files, &options, program)?.into_iter()).into(),
        stderr: RefCell::default(),
    };
    let context = Ctx::<State>::new(&state, Vars::new(variables.into_iter().map(|it| it.1)));
    let mut null = Some(Ok(Val::Null));
    let inputs = iter::from_fn(|| match options.has('n') {
        true => null.take(),
        false => state.inputs.borrow_mut().next(),
    });
    let (mut status, mut verdict) = (0, 4);
    for input in inputs {
        let input = input.map_err(|error| call.fail(5, plain(error.into_val())))?;
        status = 0;
        for result in state.filter.id.run((context.clone(), input)) {
            call.write(STDERR, state.stderr.take());
            call.steps += 1;
            call.check_limits()?;
            match result.map_err(Exn::get_err) {
                Ok(value) => {
                    verdict = u8::from(!value.as_bool());
                    call.write(STDOUT, render(&value, &options)?);
                }
                Err(Ok(error)) => {
                    call.write(STDERR, format!("jq: error: {}\n", plain(error.into_val())));
                    status = 5;
                    break;
                }
                Err(Err(halt)) => {
                    call.status = halt.get_halt().unwrap_or(5) as u8;
                    return Ok(());
                }
            }
        }
        call.write(STDERR, state.stderr.take());
    }
    if call.status == 0 {
        call.status = status.max(if options.has('e') { verdict } else { 0 });
    }
    Ok(())
}

/// Returns the options and the global variables.
fn parse_arguments(call: &mut Call<'_>) -> Result<(Options, Vec<(String, Val)>)> {
    let (mut words, mut others, mut named) = (call.arguments.iter(), Vec::new(), Vec::new());
    while let Some(word) = words.next() {
        if word != "--arg" && word != "--argjson" {
            others.push(word.clone());
            continue;
        }
        let (name, text) = (words.next().zip(words.next()))
            .ok_or_else(|| call.fail(2, format!("{word} takes two parameters")))?;
        let value = match word.as_str() {
            "--arg" => text.clone().into(),
            _ => read::parse_single(text.as_bytes())
                .map_err(|_| call.fail(2, "invalid JSON text passed to --argjson"))?,
        };
        named.push((format!("${name}"), value));
    }
    let text = |it: &str| Val::from(it.to_owned());
    let exports = call
        .environment
        .exports()
        .map(|it| (text(it.0), text(it.1)));
    named.push(("$ENV".into(), Val::obj(exports.collect())));
    named.push(("$__now".into(), (call.now as f64 / 1000.0).into()));
    // `--raw-output0` exists, so it is no typo.
    if let Some(option) = others.iter().find(|it| *it == "--raw-output0") {
        return Err(Stop::unsupported(format!("jq {option}")));
    }
    let options = call.parse_options(&others, OPTIONS);
    Ok((options.inspect_err(|_| call.status = 2)?, named))
}

fn read_inputs(
    call: &mut Call<'_>,
    files: &Files<'_>,
    options: &Options,
    program: &str,
) -> Result<Vec<ValR>> {
    let mut text = String::new();
    if options.has('n') && !program.contains("input") {
        return Ok(Vec::new());
    } else if options.operands.len() < 2 {
        text = call.input.take_all()?.text()?;
    }
    for path in options.operands.iter().skip(1) {
        match files.read(path) {
            _ if path == "-" || path == "/dev/stdin" => text += &call.input.take_all()?.text()?,
            Ok(data) => text += &data.text()?,
            Err(errno) => {
                call.complain(format!("error: Could not open file {path}: {errno}"));
                call.status = 2;
            }
        }
        if text.len() as u64 > limits::TEXT_BYTES {
            return Err(Abort::TooLarge.into());
        }
    }
    call.steps += text.len() as u64 / limits::BYTES_PER_STEP;
    // The parser does not stop at an error by itself.
    let values = read::parse_many(text.as_bytes()).scan(true, |is_valid, value| {
        let value = value.map_err(|error| Error::str(format!("parse error: {error}")));
        std::mem::replace(is_valid, value.is_ok()).then_some(value)
    });
    let lines = text.split_terminator('\n');
    Ok(match (options.has('R'), options.has('s')) {
        (true, true) => vec![Ok(text.clone().into())],
        (true, false) => lines.map(|it| Ok(it.to_owned().into())).collect(),
        (false, true) => vec![values.collect()],
        (false, false) => values.collect(),
    })
}

fn compile(
    call: &mut Call<'_>,
    program: &str,
    variables: &[(String, Val)],
) -> Result<Filter<State>> {
    let (mut code, arena) = (program.to_owned(), Arena::default());
    match Lexer::new(program).lex().as_deref() {
        Ok([]) => code = ".".into(),
        Ok(tokens) => (tokens.iter().rev()).for_each(|it| interpolate(it, program, &mut code)),
        Err(_) => {}
    }
    let own = load::parse(include_str!("definitions.jq"), |it| it.defs()).expect("valid");
    let definitions = jaq_core::defs()
        .chain(jaq_std::defs())
        .chain(jaq_json::defs());
    let modules = Loader::new(definitions.chain(own))
        .load(
            &arena,
            File {
                code: &code,
                path: (),
            },
        )
        .map_err(|errors| match &errors[..] {
            [(_, load::Error::Io(_))] => Stop::unsupported("jq modules"),
            _ if program.contains("?//") => Stop::unsupported("jq ?//"),
            _ => call.fail(3, format!("error: syntax error in {program}")),
        })?;
    // The first function of a name wins.
    let functions = natives()
        .map(native::run::<State>)
        .into_iter()
        .chain(jaq_core::funs());
    let filter = Compiler::default()
        .with_funs(functions.chain(jaq_std::funs()).chain(jaq_json::funs()))
        .with_global_vars(variables.iter().map(|it| it.0.as_str()))
        .compile(modules);
    filter.map_err(|errors| match errors[0].1[0].0 {
        name if MISSING.split(' ').any(|it| it == name) => Stop::unsupported(format!("jq {name}")),
        name => call.fail(3, format!("error: {name} is not defined")),
    })
}

/// Turns each `\(f)` into `\(f|_normalize)` in `code`, a copy of `program`, from back to front.
fn interpolate(token: &Token<&str>, program: &str, code: &mut String) {
    match &token.1 {
        Tok::Block(tokens) => (tokens.iter().rev()).for_each(|it| interpolate(it, program, code)),
        Tok::Str(parts) => {
            for part in parts.iter().rev() {
                if let StrPart::Term(block) = part {
                    code.insert_str(load::span(program, block.0).end - 1, "|_normalize");
                    interpolate(block, program, code);
                }
            }
        }
        _ => {}
    }
}

fn natives() -> [native::Filter<RunPtr<State>>; 4] {
    [
        ("inputs", v(0), |(context, _)| {
            let next = move || context.data().inputs.borrow_mut().next();
            Box::new(iter::from_fn(next).map(|it| Ok(it?)))
        }),
        ("stderr_empty", v(0), |(context, value)| {
            context.data().stderr.borrow_mut().push_str(&plain(value));
            Box::new(iter::empty())
        }),
        ("_normalize", v(0), |(_, value)| bome(Ok(normalize(&value)))),
        // The `strptime` of jaq opens the time zone database.
        ("_strptime", v(1), |arguments| {
            unary(arguments, |text, format| {
                let time = jiff::fmt::strtime::parse(plain(format), plain(text));
                let time = time.and_then(|it| it.to_datetime()).map_err(Error::str)?;
                Ok(format!("{time}Z").into())
            })
        }),
    ]
}

/// Makes computed numbers print as in jq: `2` for `2.0`, and `null` for NaN.
fn normalize(value: &Val) -> Val {
    match value {
        Val::Num(Num::Float(it)) if it.is_nan() => Val::Null,
        Val::Num(Num::Float(it)) if it.fract() == 0.0 && it.abs() < 1e17 => {
            Val::from_num(&it.to_string()).unwrap_or_default()
        }
        Val::Arr(items) => items.iter().map(normalize).collect(),
        Val::Obj(map) => Val::obj(
            map.iter()
                .map(|it| (it.0.clone(), normalize(it.1)))
                .collect(),
        ),
        _ => value.clone(),
    }
}

fn plain(value: Val) -> String {
    match value {
        Val::TStr(bytes) => String::from_utf8_lossy(&bytes).into(),
        _ => normalize(&value).to_string(),
    }
}

fn render(value: &Val, options: &Options) -> Result<Vec<u8>> {
    let style = write::Pp {
        indent: (!options.has('c')).then(|| "  ".into()),
        sep_space: !options.has('c'),
        sort_keys: options.has('S'),
        ..Default::default()
    };
    let mut bytes = Vec::new();
    match value {
        Val::TStr(text) if options.has('r') || options.has('j') => bytes.extend_from_slice(text),
        _ => write::write(&mut bytes, &style, 0, &normalize(value)).map_err(Stop::failed)?,
    }
    bytes.extend((!options.has('j')).then_some(b'\n'));
    Ok(bytes)
}
