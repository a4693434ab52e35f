//! The utilities that change files.

use crate::call::{Call, STDERR, STDOUT};
use crate::data::Data;
use crate::disk::{Content, Inode, join, split};
use crate::error::{Errno, Result, Stop, Wait};
use crate::files::{Entry, Files};
use crate::options::{Options, size};
use std::rc::Rc;

type FileResult = std::result::Result<(), Errno>;

/// Runs an action on each path, and reports its failures as `message`, with the path for `{}`.
fn for_each(
    call: &mut Call<'_>,
    paths: &[String],
    message: &str,
    mut action: impl FnMut(&str) -> FileResult,
) -> Result {
    if call.arguments.iter().all(|it| it.starts_with('-')) {
        return Err(Stop::failed("missing operand"));
    }
    for path in paths {
        if let Err(errno) = action(path) {
            call.complain(format!("{}: {errno}", message.replace("{}", path)));
        }
    }
    Ok(())
}

pub(super) fn touch(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    for_each(call, &call.options("")?.operands, "{}", |path| {
        files.touch(path)
    })
}

pub(super) fn mkdir(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("pm: parents=p mode=m")?;
    let mode = options
        .value('m')
        .map(|it| changed_mode(it, 0o777, true))
        .transpose()?;
    for_each(
        call,
        &options.operands,
        "can't create directory '{}'",
        |path| {
            if options.has('p') {
                files.create_directories(path)?;
            } else {
                files.create(path, Content::Directory(Rc::default()), 0o777)?;
            }
            mode.map_or(Ok(()), |mode| {
                files.set_attributes(path, |inode| inode.mode = mode)
            })
        },
    )
}

pub(super) fn rmdir(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    for_each(call, &call.options("")?.operands, "'{}'", |path| {
        if files.lstat(path)?.is_directory() {
            files.remove(path)
        } else {
            Err(Errno::NotADirectory)
        }
    })
}

pub(super) fn rm(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("rRf recursive=r force=f")?;
    if !options.has('f') {
        options.first_and_rest()?;
    }
    for path in &options.operands {
        match files.lstat(path).map(Inode::is_directory) {
            _ if [".", ".."].contains(&split(path).1) => call.complain("can't remove '.' or '..'"),
            Err(Errno::NotFound) if options.has('f') => {}
            Ok(true) if !options.has('r') && !options.has('R') => {
                call.complain(format!("'{path}' is a directory"))
            }
            _ => remove_tree(call, files, path),
        }
    }
    Ok(())
}

fn remove_tree(call: &mut Call<'_>, files: &mut Files<'_>, path: &str) {
    for Entry { path, inode, .. } in files.walk(path).into_iter().rev() {
        if let Err(errno) = inode.and_then(|_| files.remove(&path)) {
            call.complain(format!("can't remove '{path}': {errno}"));
        }
    }
}

/// Pairs each source with its destination, which is inside the last operand if that is a directory.
fn destinations(options: &Options, files: &Files<'_>) -> Result<Vec<(String, String)>> {
    let (target, sources) = options
        .operands
        .split_last()
        .filter(|it| !it.1.is_empty())
        .ok_or_else(|| Stop::failed("missing operand"))?;
    let is_directory = files.is_directory(target);
    if sources.len() > 1 && !is_directory {
        return Err(Stop::failed(format!("'{target}' is not a directory")));
    }
    let pair = |source: &String| {
        (
            source.clone(),
            if is_directory {
                join(target, split(source).1)
            } else {
                target.clone()
            },
        )
    };
    Ok(sources.iter().map(pair).collect())
}

/// `cp` and `mv`.
pub(super) fn copy(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let is_move = call.name == "mv";
    let options = call.options(if is_move {
        "fnv"
    } else {
        "afnprRv recursive=r archive=a"
    })?;
    let is_recursive = is_move || "arR".chars().any(|it| options.has(it));
    let preserves = is_move || options.has('a') || options.has('p');
    for (source, target) in destinations(&options, files)? {
        let [from, to] = [&source, &target].map(|it| files.resolve(it, true));
        let inode = if is_recursive {
            files.lstat(&source)
        } else {
            files.stat(&source)
        }
        .cloned();
        let tree = match inode {
            _ if options.has('n') && files.lstat(&target).is_ok() => continue,
            Err(errno) => Err(format!(
                "can't {} '{source}': {errno}",
                if is_move { "rename" } else { "stat" }
            )),
            _ if is_move => match files.rename(&source, &target) {
                Ok(is_done) => Ok(if is_done {
                    Vec::new()
                } else {
                    files.walk(&source)
                }),
                Err(errno) => Err(format!("can't rename '{source}': {errno}")),
            },
            _ if from == to => Err(format!("'{source}' and '{target}' are the same file")),
            Ok(_) if is_recursive => Ok(files.walk(&source)),
            Ok(inode) if inode.is_directory() => Err(format!("omitting directory '{source}'")),
            inode => Ok(vec![Entry {
                path: source.clone(),
                depth: 0,
                inode,
            }]),
        };
        let Ok(tree) = tree.map_err(|message| call.complain(message)) else {
            continue;
        };
        if options.has('v') {
            call.print(format!("'{source}' -> '{target}'"));
        }
        let mut is_complete = !tree.is_empty();
        for entry in tree {
            let rest = entry.path[source.trim_end_matches('/').len()..].trim_start_matches('/');
            let copy = if entry.depth == 0 {
                target.clone()
            } else {
                join(&target, rest)
            };
            let inode = files
                .load(&entry)
                .map_err(|errno| format!("can't open '{}': {errno}", entry.path));
            if let Err(message) = inode.and_then(|it| copy_inode(files, &it, &copy, preserves)) {
                call.complain(message);
                is_complete = false;
            }
        }
        if is_move && is_complete {
            remove_tree(call, files, &source);
        }
    }
    Ok(())
}

/// Copies an inode from [`Files::load`] to the path `to`. A directory is created without its
/// entries.
pub(super) fn copy_inode(
    files: &mut Files<'_>,
    inode: &Inode,
    to: &str,
    preserves: bool,
) -> std::result::Result<(), String> {
    let cannot_create = |errno| format!("can't create '{to}': {errno}");
    match &inode.content {
        Content::Directory(_) if files.is_directory(to) => {}
        Content::Directory(_) => files
            .create(to, Content::Directory(Rc::default()), inode.mode | 0o700)
            .map_err(cannot_create)?,
        Content::Symlink(_) => {
            // The link replaces a file, if there is one.
            let _ = files.remove(to);
            return files
                .create(to, inode.content.clone(), 0o777)
                .map_err(cannot_create);
        }
        _ => {
            let data = inode.data().cloned().unwrap_or_default();
            if files.lstat(to).is_err() {
                files
                    .create(to, Content::File(Rc::default()), inode.mode & 0o777)
                    .map_err(cannot_create)?;
            }
            let file = files.open(to, true).map_err(cannot_create)?;
            files
                .append(&file, &data)
                .map_err(|errno| format!("write error: {errno}"))?;
        }
    }
    if preserves {
        // As with the real tools, each attribute is kept only if the user may set it.
        let _ = files.set_attributes(to, |it| {
            (it.mode, it.modified) = (inode.mode, inode.modified)
        });
        let _ = files.set_attributes(to, |it| (it.uid, it.gid) = (inode.uid, inode.gid));
    }
    Ok(())
}

pub(super) fn ln(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("sf")?;
    if !options.has('s') {
        return Err(Stop::unsupported("ln without -s"));
    }
    for (target, link) in destinations(&options, files)? {
        if options.has('f') {
            // If this matters, creating the link fails too.
            let _ = files.remove(&link);
        }
        if let Err(errno) = files.create(&link, Content::Symlink(target.into()), 0o777) {
            call.complain(format!("{link}: {errno}"));
        }
    }
    Ok(())
}

/// Returns the paths, and with `-R` everything below them except symbolic links.
fn affected(options: &Options, paths: &[String], files: &Files<'_>) -> Vec<String> {
    if !options.has('R') {
        return paths.into();
    }
    let all = paths.iter().flat_map(|path| files.walk(path));
    let is_link = |inode: &Inode| matches!(inode.content, Content::Symlink(_));
    all.filter(|it| !it.inode.as_ref().is_ok_and(is_link))
        .map(|it| it.path)
        .collect()
}

pub(super) fn chmod(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("R recursive=R")?;
    let (mode, paths) = options.first_and_rest()?;
    changed_mode(mode, 0, false)?;
    for_each(call, &affected(&options, paths, files), "{}", |path| {
        files.set_attributes(path, |inode| {
            inode.mode = changed_mode(mode, inode.mode, inode.is_directory()).unwrap_or(inode.mode)
        })
    })
}

/// Applies a mode such as `644` or `u+x,go=r`.
fn changed_mode(text: &str, mut mode: u32, is_directory: bool) -> Result<u32> {
    let invalid = || Stop::failed(format!("invalid mode '{text}'"));
    if text.starts_with(|it: char| it.is_ascii_digit()) {
        return u32::from_str_radix(text, 8)
            .ok()
            .filter(|it| *it <= 0o7777)
            .ok_or_else(invalid);
    }
    for clause in text.split(',') {
        let (classes, rest) = clause.split_at(clause.find(['+', '-', '=']).ok_or_else(invalid)?);
        let bits = |letters: &str, table: &[(char, u32)]| {
            letters
                .chars()
                .try_fold(0, |bits, letter| {
                    table.iter().find(|it| it.0 == letter).map(|it| bits | it.1)
                })
                .ok_or_else(invalid)
        };
        let search = if is_directory || mode & 0o111 != 0 {
            0o111
        } else {
            0
        };
        let permissions = bits(
            &rest[1..],
            &[
                ('r', 0o444),
                ('w', 0o222),
                ('x', 0o111),
                ('X', search),
                ('s', 0o6000),
                ('t', 0o1000),
            ],
        )?;
        // Without a class, the usual umask applies.
        let mask = Some(bits(
            classes,
            &[('u', 0o4700), ('g', 0o2070), ('o', 0o1007), ('a', 0o7777)],
        )?)
        .filter(|it| *it != 0)
        .unwrap_or(0o7755);
        mode = match &rest[..1] {
            "+" => mode | (permissions & mask),
            "-" => mode & !(permissions & mask),
            _ => (mode & !mask) | (permissions & mask),
        };
    }
    Ok(mode)
}

/// `chown` and `chgrp`.
pub(super) fn chown(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("R recursive=R")?;
    let (owner, paths) = options.first_and_rest()?;
    let (user, group) = if call.name == "chgrp" {
        ("", owner.as_str())
    } else {
        owner.split_once([':', '.']).unwrap_or((owner, ""))
    };
    // A real image has more accounts, so a missing one is not an error of the reader.
    let id = |name: &str, database| {
        let found = || {
            files
                .accounts(database)
                .into_iter()
                .find(|it| it.0 == name)
                .map(|it| it.1)
        };
        (!name.is_empty())
            .then(|| {
                name.parse()
                    .ok()
                    .or_else(found)
                    .ok_or_else(|| Stop::unsupported(format!("the account {name}")))
            })
            .transpose()
    };
    let (uid, gid) = (id(user, "/etc/passwd")?, id(group, "/etc/group")?);
    for_each(call, &affected(&options, paths, files), "{}", |path| {
        files.set_attributes(path, |inode| {
            (inode.uid, inode.gid) = (uid.unwrap_or(inode.uid), gid.unwrap_or(inode.gid))
        })
    })
}

pub(super) fn fallocate(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("l: length=l")?;
    let length = options
        .size('l')?
        .ok_or_else(|| Stop::failed("missing length"))?;
    for_each(call, &options.operands, "fallocate '{}'", |path| {
        let (file, mut zeros) = (files.open(path, false)?, Data::default());
        zeros.push_zeros(length.saturating_sub(files.stat(path)?.size()));
        files.append(&file, &zeros)
    })
}

/// Only empties files, because none can be sparse.
pub(super) fn truncate(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("s: size=s")?;
    if options.value('s') != Some("0") {
        return Err(Stop::unsupported("truncate other than -s 0"));
    }
    for_each(call, &options.operands, "{}", |path| {
        files.open(path, true).map(drop)
    })
}

pub(super) fn dd(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let mut source = None;
    let mut target = None;
    let mut block = 512;
    let mut count = u64::MAX;
    let mut is_quiet = false;
    for argument in call.arguments {
        match argument.split_once('=').unwrap_or_default() {
            ("if", path) => source = Some(path),
            ("of", path) => target = Some(path),
            ("bs", text) => block = size(text)?.max(1),
            ("count", text) => count = size(text)?,
            ("status", level) => is_quiet = level == "none",
            ("conv", "fsync" | "fdatasync")
            | ("oflag", "direct" | "dsync" | "sync")
            | ("iflag", "direct" | "fullblock") => {}
            _ => return Err(Stop::unsupported(format!("dd {argument}"))),
        }
    }
    let wanted = block.saturating_mul(count);
    let data = match source {
        Some(path) => files
            .read(path)
            .map_err(|errno| Stop::failed(format!("can't open '{path}': {errno}")))?
            .slice(0, wanted),
        None if call.input.is_closed || call.input.data.len() >= wanted => call.input.take(wanted),
        None => return Err(Stop::Wait(Wait::Input)),
    };
    let (mut read, mut written) = (data.len(), data.len());
    match target {
        None => call.write(STDOUT, data),
        Some(target) => {
            let file = files
                .open(target, true)
                .map_err(|errno| Stop::failed(format!("can't open '{target}': {errno}")))?;
            if let Err(errno) = files.append(&file, &data) {
                call.complain(format!("error writing '{target}': {errno}"));
                written = files.stat(target).map_or(0, Inode::size);
                read = read.min((written / block + 1).saturating_mul(block));
            }
        }
    }
    for (bytes, direction) in [(read, "in"), (written, "out")]
        .into_iter()
        .filter(|_| !is_quiet)
    {
        call.write(
            STDERR,
            format!(
                "{}+{} records {direction}\n",
                bytes / block,
                u8::from(bytes % block > 0)
            ),
        );
    }
    Ok(())
}
