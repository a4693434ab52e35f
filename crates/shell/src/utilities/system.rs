//! The utilities that start programs, wait, or describe the process.

use super::builtins::set_options;
use super::quote_all;
use crate::call::{Call, Request, STDERR, STDOUT, Task};
use crate::disk::split;
use crate::environment::{Environment, User};
use crate::error::{Abort, Errno, Result, Stop, Wait};
use crate::files::{EXECUTE, Files};
use crate::pattern::regex;
use std::rc::Rc;

const SHELLS: [&str; 3] = ["sh", "ash", "bash"];

/// Returns the environment of a new shell. `name` becomes `$0`.
fn shell_environment(
    call: &Call<'_>,
    files: &Files<'_>,
    shell: &str,
    name: &str,
    arguments: &[String],
) -> Environment {
    let mut environment = call.environment.inherited();
    if environment.get("HOSTNAME").is_none() {
        environment.set("HOSTNAME", &read_hostname(files));
    }
    if shell == "bash" {
        let uid = environment.user.uid.to_string();
        environment.set("UID", &uid);
        environment.set("EUID", &uid);
    }
    // Its `echo` always decodes escapes.
    let is_dash = shell == "sh" && files.stat("/bin/dash").is_ok();
    let state = environment.shell_mut();
    state.options.extend(is_dash.then_some('D'));
    (state.name, state.arguments) = (name.into(), arguments.into());
    state.options.extend((shell == "bash").then_some('B'));
    environment
}

pub(super) fn sh(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let mut options = String::new();
    let (rest, given) = set_options(&mut options, call.arguments, "cils")?;
    let (task, name, arguments) = match rest {
        [script, name, arguments @ ..] if given.contains('c') => {
            (Task::Script(script.clone()), name.as_str(), arguments)
        }
        [script] if given.contains('c') => (Task::Script(script.clone()), call.name, &[][..]),
        [] if given.contains('c') => return Err(call.fail(2, "-c requires an argument")),
        [path, arguments @ ..] if !given.contains('s') => {
            let script = files
                .read(path)
                .map_err(|errno| call.fail(2, format!("can't open '{path}': {errno}")))?;
            (Task::Script(script.text()?), path.as_str(), arguments)
        }
        _ => (Task::Input, call.name, rest),
    };
    let mut environment = shell_environment(call, files, call.name, name, arguments);
    environment.shell_mut().options += &options;
    call.spawn(environment, task)
}

/// Runs a program that is not simulated as a script file, from its path or from `$PATH`. If there
/// is no such file, a real machine may still have the program, so the group is aborted. The error
/// is "not found" only if the program is certainly missing.
pub(crate) fn run_script(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let path = call.name;
    let directories = call
        .environment
        .get("PATH")
        .unwrap_or_default()
        .split(':')
        .filter(|_| !path.contains('/'));
    let found = directories
        .map(|it| format!("{it}/{path}"))
        .find(|it| files.stat(it).is_ok());
    let file = found
        .as_deref()
        .or(path.contains('/').then_some(path))
        .unwrap_or_default();
    let script = files
        .stat(file)
        .and_then(|inode| files.require(inode, EXECUTE))
        .and_then(|()| files.read(file));
    let resolved = files.resolve(file, true);
    let is_on_volume = resolved
        .and_then(|it| files.locate(&it))
        .is_ok_and(|(mount, _)| mount.target != "/");
    // A volume may be the root of a node, which has more programs than are simulated.
    let is_surely_missing = path.is_empty()
        || (path.contains('/') && is_on_volume && !split(path).0.ends_with("bin"))
        || (path.starts_with("./") && !call.may_exist);
    let script = match script {
        Ok(script) => script.text()?,
        Err(Errno::NotFound) if is_surely_missing => {
            return Err(call.fail(127, "not found"));
        }
        Err(Errno::NotFound) => return Err(Abort::UnknownProgram(path.into()).into()),
        Err(_) => return Err(call.fail(126, Errno::PermissionDenied)),
    };
    let shebang = script
        .strip_prefix("#!")
        .and_then(|it| it.split('\n').next());
    // The kernel takes a carriage return for a part of the name. Only a shell needs no shebang.
    let error = match shebang {
        Some(line) if line.ends_with('\r') => Some("no such file or directory"),
        // The files in `/bin` are empty, and so are their copies.
        None if call.is_direct && script.is_empty() => return Err(Stop::unsupported(path)),
        None if call.is_direct => Some("exec format error"),
        _ => None,
    };
    match error {
        Some(reason) if call.is_direct => {
            call.write(STDERR, format!("exec {path}: {reason}\n"));
            call.status = 1;
            return Ok(());
        }
        Some(_) => return Err(call.fail(127, "not found")),
        None => {}
    }
    let mut interpreter = shebang.unwrap_or("sh").split_whitespace();
    let shell = interpreter
        .by_ref()
        .map(|it| split(it).1)
        .find(|it| *it != "env")
        .unwrap_or("sh");
    if !SHELLS.contains(&shell) {
        return Err(Abort::UnknownProgram(shell.into()).into());
    }
    let mut environment = shell_environment(call, files, shell, path, call.arguments);
    set_options(
        &mut environment.shell_mut().options,
        &Vec::from_iter(interpreter.map(String::from)),
        "",
    )?;
    call.spawn(environment, Task::Script(script.clone()))
}

pub(super) fn env(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("+i")?;
    let mut environment = call.environment.inherited();
    if options.has('i') {
        environment.variables = Rc::default();
    }
    let mut rest = &options.operands[..];
    while let Some((name, value)) = rest.first().and_then(|it| it.split_once('=')) {
        environment.export(name, value);
        rest = &rest[1..];
    }
    if rest.is_empty() {
        for (name, variable) in environment.variables.iter() {
            if let Some(value) = &variable.value {
                call.print(format!("{name}={value}"));
            }
        }
    } else if call.name == "env" {
        return call.spawn(environment, Task::Program(rest.into()));
    }
    for name in rest {
        match environment.get(name) {
            Some(value) => call.print(value),
            None => call.status = 1,
        }
    }
    Ok(())
}

pub(super) fn envsubst(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    if let Some(names) = call.arguments.first() {
        return Err(Stop::unsupported(format!("envsubst {names}")));
    }
    let text = call.input.take_lines()?;
    let mut end = 0;
    for found in regex(r"\$[A-Za-z_]\w*|\$\{[A-Za-z_]\w*\}", false)?.find_iter(&text) {
        let name = found.as_str().trim_matches(['$', '{', '}']);
        let value = call.environment.exported(name).unwrap_or_default();
        call.write(STDOUT, [&text[end..found.start()], value].concat());
        end = found.end();
    }
    call.write(STDOUT, &text[end..]);
    call.wait_for_more()
}

/// Needs no password, but only root may use it, as in a container without `sudo`.
pub(super) fn sudo(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    if call.environment.user.uid != 0 {
        return Err(call.fail(127, "not found"));
    }
    let options = call.options("+isE")?;
    let arguments = match options.operands_or("bash") {
        words if words == ["su"] || words == ["su", "-"] => vec!["bash".into()],
        words => words,
    };
    call.spawn(call.environment.inherited(), Task::Program(arguments))
}

/// Only root can use it, since nobody has a password.
pub(super) fn su(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("lc:")?;
    let names = Vec::from_iter(options.operands.iter().filter(|it| *it != "-"));
    if call.environment.user.uid != 0 || names.len() > 1 {
        return Err(Stop::unsupported(format!(
            "su {}",
            call.arguments.join(" ")
        )));
    }
    let name = names.first().map_or("root", |it| it);
    let (user, home) = files
        .account(name)
        .ok_or_else(|| Stop::failed(format!("unknown user {name}")))?;
    let mut environment = call.environment.inherited();
    if options.has('l') || names.len() < options.operands.len() {
        environment.variables = Environment::default().variables;
        environment.enter(if files.is_directory(&home) {
            &home
        } else {
            "/"
        });
    }
    environment.user = user;
    environment.log_in(name, &home, "/bin/sh");
    let script = options.value('c').into_iter().flat_map(|it| ["-c", it]);
    call.spawn(
        environment,
        Task::Program(["sh"].into_iter().chain(script).map(Into::into).collect()),
    )
}

/// Parses a duration such as `0.5` or `2m` to milliseconds.
fn duration(text: &str) -> Result<u64> {
    let number = text.trim_end_matches(['s', 'm', 'h', 'd']);
    let unit = [("", 1), ("s", 1), ("m", 60), ("h", 3600), ("d", 86400)]
        .into_iter()
        .find(|it| it.0 == &text[number.len()..]);
    let seconds = number
        .parse::<f64>()
        .ok()
        .filter(|it| *it >= 0.0)
        .zip(unit)
        .map(|(number, (_, unit))| number * f64::from(unit));
    seconds
        .map(|it| (it * 1000.0).ceil() as u64)
        .ok_or_else(|| Stop::failed(format!("invalid number '{text}'")))
}

pub(super) fn sleep(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("")?;
    options.first_and_rest()?;
    let end = options.operands.iter().try_fold(call.now, |end, it| {
        duration(it).map(|it| end.saturating_add(it))
    })?;
    let end = call.recall().unwrap_or(end);
    call.remember(end);
    match end {
        u64::MAX => Err(Stop::Wait(Wait::Forever)),
        _ if end > call.now => Err(Stop::Wait(Wait::Until(end))),
        _ => Ok(()),
    }
}

pub(super) fn timeout(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("+")?;
    let (limit, arguments) = options.first_and_rest()?;
    let deadline = Some(call.now.saturating_add(duration(limit)?));
    call.ask(Request::Spawn {
        environment: call.environment.inherited(),
        task: Task::Program(arguments.into()),
        deadline,
    })
}

/// Shows only the first screen, because the output cannot be redrawn.
pub(super) fn watch(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let command = call.options("+dtn:")?.operands.join(" ");
    call.spawn(
        call.environment.inherited(),
        Task::Script(format!("{command}\nsleep infinity")),
    )
}

pub(super) fn xargs(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("+rn:I:L: no-run-if-empty=r")?;
    let text = call.input.take_all()?.text()?;
    let command = options.operands_or("echo");
    let words = |text: &str| {
        shlex::split(&text.replace('#', "\\#")).ok_or_else(|| Stop::failed("unmatched quote"))
    };
    let lines = || {
        text.lines()
            .map(str::trim_start)
            .filter(|it| !it.is_empty())
    };
    let with = |words: &[String]| [&command, words].concat();
    let mut commands: Vec<Vec<String>> =
        match (options.value('I'), options.size('L')?, options.size('n')?) {
            (Some(mark), ..) => lines()
                .map(|line| command.iter().map(|it| it.replace(mark, line)).collect())
                .take(crate::limits::FRAMES + 1)
                .collect(),
            (_, Some(1), _) => lines()
                .map(|line| Ok(with(&words(line)?)))
                .collect::<Result<_>>()?,
            (_, Some(count), _) => return Err(Stop::unsupported(format!("xargs -L {count}"))),
            (.., count) => words(&text)?
                .chunks(count.map_or(usize::MAX, |it| it.max(1) as usize))
                .map(with)
                .collect(),
        };
    if commands.len() > crate::limits::FRAMES {
        return Err(Abort::TooLong.into());
    }
    if commands.is_empty() && !options.has('r') && !options.has('I') {
        commands.push(command);
    }
    let script: String = commands
        .iter()
        .map(|it| format!("command {} </dev/null || set -- 123\n", quote_all(it)))
        .collect();
    call.spawn(
        call.environment.inherited(),
        Task::Script(script + "exit ${1:-0}"),
    )
}

fn read_hostname(files: &Files<'_>) -> String {
    files
        .read("/etc/hostname")
        .ok()
        .and_then(|it| it.text().ok())
        .unwrap_or_default()
        .trim()
        .into()
}

pub(super) fn hostname(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    match (call.name, &call.arguments.join(" ")[..]) {
        ("hostname", "" | "-s") | ("uname", "-n") => call.print(read_hostname(files)),
        ("uname", "" | "-s") => call.print("Linux"),
        ("hostname", option @ ("-f" | "-i")) => {
            let hosts = call.read_text(files, &["/etc/hosts".into()])?;
            let name = read_hostname(files);
            let entry = hosts
                .lines()
                .find(|line| line.split_whitespace().any(|it| it == name));
            call.print(
                entry
                    .and_then(|it| it.split_whitespace().nth((option == "-f").into()))
                    .ok_or_else(|| Stop::failed("Host name lookup failure"))?,
            );
        }
        (name, arguments) => return Err(Stop::unsupported(format!("{name} {arguments}"))),
    }
    Ok(())
}

pub(super) fn id(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let (options, User { uid, gid, groups }) =
        (call.options("ugGn")?, call.environment.user.clone());
    if let Some(name) = options.operands.first() {
        return Err(Stop::unsupported(format!("id {name}")));
    }
    let name = |database, id| files.account_name(database, id);
    let show = |database, id: u32| match name(database, id) {
        Some(name) if options.has('n') => name,
        Some(name) if call.arguments.is_empty() => format!("{id}({name})"),
        _ => id.to_string(),
    };
    let all = Vec::from_iter(
        [gid]
            .iter()
            .chain(groups.iter().filter(|it| **it != gid))
            .map(|it| show("/etc/group", *it)),
    );
    let user = show("/etc/passwd", uid);
    call.print(
        match ['u', 'g', 'G'].into_iter().find(|it| options.has(*it)) {
            _ if call.name == "whoami" => name("/etc/passwd", uid)
                .ok_or_else(|| Stop::failed(format!("unknown uid {uid}")))?,
            Some('u') => user,
            Some('g') => all[0].clone(),
            Some(_) => all.join(" "),
            None => format!("uid={user} gid={} groups={}", all[0], all.join(",")),
        },
    );
    Ok(())
}
