//! The commands that change the shell itself.

use crate::call::{Call, Request, STDERR};
use crate::error::{Errno, Result, Stop};
use crate::files::{EXECUTE, Files};
use crate::process::{LEADER, TERMINATED};
use crate::signal::{EXIT, TERM};
use std::rc::Rc;

/// Parses the only argument as a number.
fn count(call: &Call<'_>, default: usize) -> Result<usize> {
    let parse = |text: &String| {
        text.parse()
            .map_err(|_| Stop::failed(format!("Illegal number: {text}")))
    };
    call.arguments.first().map_or(Ok(default), parse)
}

pub(super) fn fail(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    call.status = 1;
    Ok(())
}

pub(super) fn exit(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    call.request = Some(if call.name == "return" {
        Request::Return
    } else {
        Request::Exit
    });
    // This is the code if the argument is not a number.
    call.status = 2;
    call.status = count(call, call.last_status.into())? as u8;
    Ok(())
}

pub(super) fn leave_loop(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let count = count(call, 1)?;
    call.ask(if call.name == "break" {
        Request::Break(count)
    } else {
        Request::Continue(count)
    })
}

pub(super) fn shift(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let count = count(call, 1)?;
    let arguments = &mut call.environment.shell_mut().arguments;
    match arguments.get(count..) {
        Some(rest) => *arguments = rest.into(),
        None => call.status = 1,
    }
    Ok(())
}

pub(super) fn eval(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    call.ask(Request::Source {
        script: call.arguments.join(" "),
        is_file: false,
    })
}

pub(super) fn source(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let [path] = call.arguments else {
        return Err(Stop::unsupported("source with arguments"));
    };
    let script = files
        .read(path)
        .map_err(|errno| call.fail(2, format!("can't open '{path}': {errno}")))?;
    call.ask(Request::Source {
        script: script.text()?,
        is_file: true,
    })
}

pub(super) fn exec(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let arguments = call.options("+")?.operands;
    call.ask(Request::Run {
        exits: !arguments.is_empty(),
        arguments,
    })
}

pub(super) fn command(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("+v")?;
    if call.name == "command" && !options.has('v') {
        return call.ask(Request::Run {
            arguments: options.operands,
            exits: false,
        });
    }
    for name in &options.operands {
        let place = if super::is_builtin(name) && call.name != "which" {
            if call.name == "type" {
                "a shell builtin".into()
            } else {
                name.clone()
            }
        } else if super::find(name).is_some() || call.programs.contains(&name.as_str()) {
            format!("/bin/{name}")
        } else {
            call.status = 1;
            continue;
        };
        call.print(if call.name == "type" {
            format!("{name} is {place}")
        } else {
            place
        });
    }
    Ok(())
}

pub(super) fn pwd(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    call.options("L")?;
    call.print(call.environment.directory.clone());
    Ok(())
}

pub(super) fn cd(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let environment = call.environment.clone();
    let path = match call.arguments.first().map(String::as_str) {
        None => environment.get("HOME").unwrap_or("/"),
        Some("-") => environment
            .get("OLDPWD")
            .inspect(|path| call.print(path))
            .unwrap_or("."),
        Some(path) => path,
    };
    // The directory keeps the names of the links that lead to it.
    let directory = environment.absolute(path);
    let entered = files.stat(&directory).and_then(|inode| {
        if !inode.is_directory() {
            return Err(Errno::NotADirectory);
        }
        files.require(inode, EXECUTE).map(|()| directory)
    });
    let directory =
        entered.map_err(|errno| call.fail(2, format!("can't cd to {path}: {errno}")))?;
    call.environment.enter(&directory);
    call.environment.set("OLDPWD", &environment.directory);
    Ok(())
}

pub(super) fn declare(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let split = |word: &String| {
        word.split_once('=')
            .map_or((word.clone(), None), |(name, value)| {
                (name.into(), Some(value.to_owned()))
            })
    };
    let variables = Vec::from_iter(call.options("+")?.operands.iter().map(split));
    if call.name == "local" {
        return call.ask(Request::Local(variables));
    }
    if variables.is_empty() {
        return Err(Stop::unsupported("export without a name"));
    }
    for (name, value) in variables {
        let variable = call.environment.variable_mut(&name);
        variable.is_exported = true;
        variable.value = value.map(Into::into).or(variable.value.take());
    }
    Ok(())
}

pub(super) fn unset(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("fv")?;
    for name in &options.operands {
        if call.name == "unalias" {
            call.environment.shell_mut().aliases.remove(name);
        } else if options.has('f') {
            call.environment.shell_mut().functions.remove(name);
        } else {
            Rc::make_mut(&mut call.environment.variables).remove(name.as_str());
        }
    }
    Ok(())
}

pub(super) fn alias(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let aliases = call.environment.shell.aliases.clone();
    let all = aliases.keys().filter(|_| call.arguments.is_empty());
    for word in all.chain(call.arguments) {
        match (word.split_once('='), aliases.get(word)) {
            (Some((name, value)), _) => drop(
                call.environment
                    .shell_mut()
                    .aliases
                    .insert(name.into(), value.into()),
            ),
            (_, Some(value)) => call.print(format!("{word}='{value}'")),
            _ => call.complain(format!("{word} not found")),
        }
    }
    Ok(())
}

pub(super) fn set(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    if call.arguments.is_empty() {
        return Err(Stop::unsupported("set without arguments"));
    }
    let (rest, _) = set_options(
        &mut call.environment.shell_mut().options,
        call.arguments,
        "",
    )?;
    if !rest.is_empty() || call.arguments.last().is_some_and(|it| it == "--") {
        call.environment.shell_mut().arguments = rest.into();
    }
    Ok(())
}

/// Applies arguments such as `-eu` and `+o pipefail`. Returns the remaining arguments, and which of
/// the option letters in `extra` were given.
pub(super) fn set_options<'a>(
    options: &mut String,
    arguments: &'a [String],
    extra: &str,
) -> Result<(&'a [String], String)> {
    const NAMES: [(&str, char); 7] = [
        ("allexport", 'a'),
        ("errexit", 'e'),
        ("noclobber", 'C'),
        ("noglob", 'f'),
        ("nounset", 'u'),
        ("pipefail", 'p'),
        ("xtrace", 'x'),
    ];
    let (mut rest, mut given) = (arguments.iter(), String::new());
    while let Some(word) = rest.clone().next().filter(|it| it.starts_with(['-', '+'])) {
        rest.next();
        if word == "--" || word == "-" {
            break;
        }
        for letter in word.chars().skip(1) {
            let name = (letter == 'o').then(|| rest.next()).flatten();
            match NAMES
                .iter()
                .find(|it| name.map_or(it.1 == letter && letter != 'p', |name| it.0 == name))
            {
                Some((_, letter)) => {
                    options.retain(|it| it != *letter);
                    options.extend(word.starts_with('-').then_some(letter));
                }
                None if extra.contains(letter) => given.push(letter),
                None => {
                    return Err(Stop::unsupported(
                        format!("set {word} {}", name.map_or("", |it| it)).trim_end(),
                    ));
                }
            }
        }
    }
    Ok((rest.as_slice(), given))
}

pub(super) fn read(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("+rsp:")?;
    if let Some(prompt) = options
        .value('p')
        .filter(|_| call.input.is_terminal && call.recall::<()>().is_none())
    {
        call.write(STDERR, prompt);
        call.remember(());
    }
    let mut line = call.input.take_line()?;
    call.status = (!line.ends_with('\n')).into();
    if !options.has('r') {
        line = Vec::from_iter(line.split("\\\\").map(|it| it.replace('\\', ""))).join("\\");
    }
    let separators = call.environment.get("IFS").unwrap_or(" \t\n").to_owned();
    let is_space = |it: char| it.is_whitespace() && separators.contains(it);
    let names = options.operands_or("REPLY");
    let mut rest = line.trim_end_matches('\n').trim_matches(is_space);
    for (index, name) in names.iter().enumerate() {
        let split = rest
            .split_once(|it| separators.contains(it))
            .filter(|_| index + 1 < names.len());
        let (field, tail) = split.unwrap_or((rest, ""));
        call.environment.set(name, field);
        rest = tail.trim_start_matches(is_space);
    }
    Ok(())
}

pub(super) fn trap(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let (script, signals) = call
        .arguments
        .split_first()
        .ok_or_else(|| Stop::unsupported("trap without arguments"))?;
    let name = |signal: &String| match signal.to_uppercase().trim_start_matches("SIG") {
        "0" => Ok(EXIT.into()),
        "15" => Ok(TERM.into()),
        "ERR" | "DEBUG" | "RETURN" => Err(Stop::unsupported(format!("trap {signal}"))),
        name => Ok(name.into()),
    };
    call.ask(Request::Trap {
        signals: signals.iter().map(name).collect::<Result<_>>()?,
        script: script.clone(),
    })
}

/// `kill` and `wait`. `kill` supports only SIGTERM and SIGKILL, and both end a job at once.
pub(super) fn jobs(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let is_kill = |word: &String| ["-9", "-KILL", "-SIGKILL"].contains(&word.as_str());
    let is_term = |word: &String| ["-15", "-TERM", "-SIGTERM"].contains(&word.as_str());
    let is_signal = |word: &&String| call.name == "kill" && (is_kill(word) || is_term(word));
    let pid = |word: &String| {
        word.parse()
            .map_err(|_| Stop::unsupported(format!("{} {word}", call.name)))
    };
    let jobs: Vec<u32> = call
        .arguments
        .iter()
        .skip_while(is_signal)
        .map(pid)
        .collect::<Result<_>>()?;
    match &jobs[..] {
        _ if call.name == "wait" => call.ask(Request::WaitForJobs(jobs)),
        // PID 1 gets only the signals that it handles, and nothing can handle this one.
        [1] if call.arguments.iter().any(is_kill) => Ok(()),
        [1] => call.ask(Request::Run {
            arguments: vec!["pkill".into(), "1".into()],
            exits: false,
        }),
        [LEADER] => {
            call.status = TERMINATED;
            call.ask(Request::Exit)
        }
        _ => call.ask(Request::Kill(jobs)),
    }
}

pub(super) fn umask(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    match call.arguments.first() {
        None => call.print(format!("{:04o}", call.environment.umask)),
        Some(mask) => {
            call.environment.umask = u32::from_str_radix(mask, 8)
                .map_err(|_| Stop::unsupported(format!("umask {mask}")))?
                & 0o777
        }
    }
    Ok(())
}

/// `history`, which lists or clears the typed commands as Bash does.
pub(super) fn history(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("c")?;
    if options.has('c') {
        call.environment.shell_mut().history.clear();
    }
    let all = call.environment.shell.history.clone();
    let count = options.operands.first().map_or(Ok(all.len()), |it| {
        it.parse()
            .map_err(|_| Stop::failed(format!("{it}: numeric argument required")))
    })?;
    for (number, command) in &all[all.len().saturating_sub(count)..] {
        call.print(format!("{number:5}  {command}"));
    }
    Ok(())
}
