//! The utilities that describe files and disks.

use super::printing::format_time;
use super::quote_all;
use crate::call::{Call, Task};
use crate::disk::{Content, Disk, Inode, join, split};
use crate::error::{Abort, Result, Stop};
use crate::files::{Entry, Files};
use crate::mount::Mount;
use crate::options::Options;
use crate::pattern::glob;
use std::cmp::Reverse;

/// Returns the space of an inode in kibibytes, in blocks of 4.
fn kibibytes(inode: &Inode) -> u64 {
    if matches!(inode.content, Content::Symlink(_)) {
        0
    } else {
        inode.size().div_ceil(4096) * 4
    }
}

/// Formats bytes as `-h` does, such as `4.0K`.
fn human(bytes: u64) -> String {
    match bytes.max(1).ilog(1024) {
        0 => bytes.to_string(),
        power => format!(
            "{:.1}{}",
            bytes as f64 / 1024_f64.powi(power as i32),
            char::from(b" KMGTPE"[power as usize])
        ),
    }
}

/// Returns a text such as `drwxr-sr-x`.
pub(super) fn mode_text(inode: &Inode) -> String {
    let mut text = String::from(match inode.content {
        _ if inode.is_block_device() => 'b',
        Content::File(_) => '-',
        Content::Directory(_) => 'd',
        Content::Symlink(_) => 'l',
        Content::Device => 'c',
    });
    for (shift, special, letters) in [
        (6, 0o4000, b"-xSs"),
        (3, 0o2000, b"-xSs"),
        (0, 0o1000, b"-xTt"),
    ] {
        let bits = inode.mode >> shift;
        text.extend(
            [(4, 'r'), (2, 'w')].map(|(bit, letter)| if bits & bit == 0 { '-' } else { letter }),
        );
        text.push(letters[(bits & 1) as usize + 2 * usize::from(inode.mode & special != 0)].into());
    }
    text
}

fn link_count(inode: &Inode) -> usize {
    usize::from(inode.is_directory()) + 1 + inode.entries().filter(|it| it.1.is_directory()).count()
}

/// Returns the names of the owner and the group, or their numbers.
pub(super) fn owners(inode: &Inode, files: &Files<'_>) -> [String; 2] {
    [("/etc/passwd", inode.uid), ("/etc/group", inode.gid)]
        .map(|(database, id)| files.account_name(database, id).unwrap_or(id.to_string()))
}

pub(super) fn ls(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("1AFLRSadhlnprt_ all=a color=_ human-readable=h")?;
    let is_long = options.has('l') || options.has('n');
    let paths = options.operands_or(".");
    let mut plain = Vec::new();
    let mut directories = Vec::new();
    for path in &paths {
        let follows = options.has('L') || !(is_long || options.has('d') || options.has('F'));
        match follows
            .then(|| files.stat(path).ok())
            .flatten()
            .map_or_else(|| files.lstat(path), Ok)
        {
            Ok(inode) if inode.is_directory() && !options.has('d') => {
                directories.push((path.clone(), inode))
            }
            Ok(inode) => plain.push((path.clone(), inode)),
            Err(errno) => call.complain(format!("{path}: {errno}")),
        }
    }
    let mut is_first = plain.is_empty();
    print_entries(call, files, &options, &mut plain)?;
    sort_entries(&options, &mut directories);
    let mut pending = Vec::from_iter(directories.into_iter().rev().map(|it| it.0));
    while let Some(directory) = pending.pop() {
        if paths.len() > 1 || options.has('R') {
            call.print(format!(
                "{}{directory}:",
                if std::mem::take(&mut is_first) {
                    ""
                } else {
                    "\n"
                }
            ));
        }
        let Ok(names) = files
            .list(&directory)
            .map_err(|errno| call.complain(format!("can't open '{directory}': {errno}")))
        else {
            continue;
        };
        let names = [".", ".."]
            .into_iter()
            .filter(|_| options.has('a'))
            .chain(names.iter().map(|it| &**it));
        let mut entries = Vec::new();
        for name in
            names.filter(|name| options.has('a') || options.has('A') || !name.starts_with('.'))
        {
            let path = join(&directory, name);
            match if options.has('L') {
                files.stat(&path)
            } else {
                files.lstat(&path)
            } {
                Ok(inode) => entries.push((name.to_owned(), inode)),
                Err(errno) => call.complain(format!("{path}: {errno}")),
            }
        }
        if is_long {
            let total: u64 = entries.iter().map(|it| kibibytes(it.1)).sum();
            call.print(format!(
                "total {}",
                if options.has('h') && total > 0 {
                    human(total * 1024).replace(".0", "")
                } else {
                    total.to_string()
                }
            ));
        }
        print_entries(call, files, &options, &mut entries)?;
        let below = entries.iter().rev().filter(|(name, inode)| {
            options.has('R') && inode.is_directory() && name != "." && name != ".."
        });
        pending.extend(below.map(|(name, _)| join(&directory, name)));
    }
    Ok(())
}

fn sort_entries(options: &Options, entries: &mut [(String, &Inode)]) {
    let rank = |inode: &Inode| {
        Reverse((
            options.has('S').then(|| inode.size()),
            options.has('t').then_some(inode.modified),
        ))
    };
    entries.sort_by(|a, b| (rank(a.1), &a.0).cmp(&(rank(b.1), &b.0)));
    if options.has('r') {
        entries.reverse();
    }
}

fn print_entries(
    call: &mut Call<'_>,
    files: &Files<'_>,
    options: &Options,
    entries: &mut [(String, &Inode)],
) -> Result {
    sort_entries(options, entries);
    let mut lines = Vec::new();
    let is_long = options.has('l') || options.has('n');
    for (name, inode) in entries {
        let suffix = match &inode.content {
            Content::Symlink(target) if is_long => &format!(" -> {target}"),
            Content::Directory(_) if options.has('F') || options.has('p') => "/",
            Content::Symlink(_) if options.has('F') => "@",
            _ if options.has('F') && inode.mode & 0o111 != 0 => "*",
            _ => "",
        };
        let mut details = String::new();
        if is_long {
            let [user, group] = if options.has('n') {
                [inode.uid, inode.gid].map(|it| it.to_string())
            } else {
                owners(inode, files)
            };
            let size = if inode.is_block_device() {
                " 259,   0".into()
            } else if options.has('h') {
                format!("{:>7}", human(inode.size()))
            } else {
                format!("{:>9}", inode.size())
            };
            let time = format_time("%b %e %H:%M", inode.modified)?;
            details = format!(
                "{} {:4} {user:8.8} {group:8.8} {size} {time} ",
                mode_text(inode),
                link_count(inode)
            );
        }
        lines.push(format!("{details}{name}{suffix}"));
    }
    if !lines.is_empty() {
        call.print(
            lines.join(if call.is_terminal && !is_long && !options.has('1') {
                "  "
            } else {
                "\n"
            }),
        );
    }
    Ok(())
}

pub(super) fn stat(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    const DEFAULT: &str =
        "  File: %n\n  Size: %s\t%F\nAccess: (%#/%A)  Uid: (%u/%U)   Gid: (%g/%G)\nModify: %y";
    let options = call.options("Lc: format=c")?;
    for path in &options.operands {
        let inode = if options.has('L') {
            files.stat(path)
        } else {
            files.lstat(path)
        };
        let Ok(inode) =
            inode.map_err(|errno| call.complain(format!("can't stat '{path}': {errno}")))
        else {
            continue;
        };
        let ([user, group], mut pieces) = (
            owners(inode, files),
            options.value('c').unwrap_or(DEFAULT).split('%'),
        );
        let mut line = pieces.next().unwrap_or_default().to_owned();
        for mut piece in pieces.map(str::chars) {
            line += &match (piece.next().unwrap_or(' '), &inode.content) {
                ('n', _) => path.clone(),
                ('s', _) => inode.size().to_string(),
                ('a', _) => format!("{:o}", inode.mode),
                ('#', _) => format!("{:04o}", inode.mode),
                ('A', _) => mode_text(inode),
                ('u', _) => inode.uid.to_string(),
                ('g', _) => inode.gid.to_string(),
                ('U', _) => user.clone(),
                ('G', _) => group.clone(),
                ('Y', _) => (inode.modified / 1000).to_string(),
                ('y', _) => format_time("%F %T.%N %z", inode.modified)?,
                ('F', _) if inode.is_block_device() => "block special file".into(),
                ('F', Content::File(data)) => if data.is_empty() {
                    "regular empty file"
                } else {
                    "regular file"
                }
                .into(),
                ('F', Content::Directory(_)) => "directory".into(),
                ('F', Content::Symlink(_)) => "symbolic link".into(),
                ('F', Content::Device) => "character special file".into(),
                (letter, _) => return Err(Stop::unsupported(format!("stat -c %{letter}"))),
            };
            line += piece.as_str();
        }
        call.print(line);
    }
    Ok(())
}

/// `readlink` and `realpath`.
pub(super) fn readlink(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("f")?;
    for path in &options.operands {
        match (
            files.lstat(path).map(|it| &it.content),
            files.resolve(path, true),
        ) {
            (_, Ok(resolved)) if options.has('f') || call.name == "realpath" => {
                call.print(resolved)
            }
            (Ok(Content::Symlink(target)), _) if !options.has('f') => call.print(target),
            _ => call.status = 1,
        }
    }
    Ok(())
}

/// Supports the tests `-name`, `-type`, `-maxdepth` and `-mindepth`, all of which must hold.
pub(super) fn find(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let (roots, tests) = call.arguments.split_at(
        call.arguments
            .iter()
            .take_while(|it| !it.starts_with(['-', '!', '(']))
            .count(),
    );
    let (tests, action) = tests.split_at(
        tests
            .iter()
            .position(|it| ["-exec", "-print"].contains(&&**it))
            .unwrap_or(tests.len()),
    );
    let command = match action {
        [] | [_] if action != ["-exec"] => None,
        [name, command @ .., end]
            if name == "-exec" && (end == ";" || end == "+") && !command.contains(end) =>
        {
            Some(command)
        }
        _ => return Err(Stop::unsupported(format!("find {}", action.join(" ")))),
    };
    let (mut names, mut found) = (Vec::new(), Vec::new());
    let mut kind = None;
    let mut depths = 0..=usize::MAX;
    for test in tests.chunks(2) {
        match (
            test[0].as_str(),
            test.get(1),
            test.get(1).and_then(|it| it.parse().ok()),
        ) {
            ("-name", Some(pattern), _) => names.push(glob(pattern)?),
            ("-type", Some(letter), _) => kind = Some(letter.replace('f', "-")),
            ("-maxdepth", _, Some(depth)) => depths = *depths.start()..=depth,
            ("-mindepth", _, Some(depth)) => depths = depth..=*depths.end(),
            (test, ..) => return Err(Stop::unsupported(format!("find {test}"))),
        }
    }
    for Entry { path, depth, inode } in roots
        .iter()
        .map(String::as_str)
        .chain(roots.is_empty().then_some("."))
        .flat_map(|it| files.walk(it))
    {
        match inode {
            _ if depth > *depths.end() => {}
            Err(errno) => call.complain(format!("{path}: {errno}")),
            Ok(inode) => {
                let is_kind = kind
                    .as_ref()
                    .is_none_or(|it| mode_text(&inode).starts_with(it));
                if is_kind
                    && depths.contains(&depth)
                    && names.iter().all(|it| it.is_match(split(&path).1))
                {
                    found.push(path);
                }
            }
        }
    }
    let Some(command) = command else {
        found.iter().for_each(|path| call.print(path));
        return Ok(());
    };
    let mut script = String::new();
    let is_batched = action.last().is_some_and(|it| it == "+");
    for paths in found.chunks(if is_batched { usize::MAX } else { 1 }) {
        let words = command.iter().flat_map(|word| match word.contains("{}") {
            true => paths.iter().map(|path| word.replace("{}", path)).collect(),
            false => vec![word.clone()],
        });
        script += &format!("command {}\n", quote_all(&Vec::from_iter(words)));
        files
            .spend(script.len() as u64 / 256)
            .map_err(|_| Abort::TooLong)?;
    }
    call.spawn(
        call.environment.inherited(),
        Task::Script(format!("{script}exit {}", call.status)),
    )
}

pub(super) fn du(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("ahkmsd: max-depth=d")?;
    let deepest = if options.has('s') {
        0
    } else {
        options.size('d')?.unwrap_or(u64::MAX)
    };
    for root in options.operands_or(".") {
        // In reverse, each directory follows its contents. These are their sizes, by depth.
        let mut sizes = Vec::new();
        for Entry { path, depth, inode } in files.walk(&root).into_iter().rev() {
            let Ok(inode) = inode.map_err(|errno| call.complain(format!("{path}: {errno}"))) else {
                continue;
            };
            let size = kibibytes(&inode) + sizes.drain((depth + 1).min(sizes.len())..).sum::<u64>();
            sizes.resize(depth + 1, 0);
            sizes[depth] += size;
            if depth as u64 <= deepest && (depth == 0 || inode.is_directory() || options.has('a')) {
                call.print(format!("{}\t{path}", format_size(&options, size * 1024)));
            }
        }
    }
    Ok(())
}

fn format_size(options: &Options, bytes: u64) -> String {
    if options.has('h') {
        human(bytes)
    } else {
        bytes
            .div_ceil(if options.has('m') { 1 << 20 } else { 1 << 10 })
            .to_string()
    }
}

pub(super) fn df(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("PThkm human-readable=h")?;
    let line = |[device, format, size, used, free, share, target]: [&str; 7]| {
        let format = if options.has('T') {
            format!(" {format:10}")
        } else {
            String::new()
        };
        format!("{device:20}{format} {size:>9} {used:>9} {free:>9} {share:>4} {target}")
    };
    let row = |(mount, disk): (&Mount, &Disk)| {
        let capacity = disk.capacity.max(1);
        let used = (disk.used("/").div_ceil(4096).saturating_mul(4096)).min(capacity);
        let [size, used_text, free] =
            [capacity, used, capacity.saturating_sub(used)].map(|it| format_size(&options, it));
        let share = format!("{:.0}%", used as f64 * 100.0 / capacity as f64);
        line([
            &mount.device(disk),
            mount.format(disk),
            &size,
            &used_text,
            &free,
            &share,
            &mount.target,
        ])
    };
    let unit = if options.has('h') {
        "Size"
    } else if options.has('m') {
        "1M-blocks"
    } else {
        "1K-blocks"
    };
    call.print(line([
        "Filesystem",
        "Type",
        unit,
        "Used",
        "Available",
        "Use%",
        "Mounted on",
    ]));
    if options.operands.is_empty() {
        files.mounts().for_each(|it| call.print(row(it)));
    }
    for path in &options.operands {
        match files
            .stat(path)
            .and_then(|_| files.locate(&files.resolve(path, true)?))
        {
            Ok((mount, _)) => files
                .mounts()
                .filter(|it| std::ptr::eq(it.0, mount))
                .for_each(|it| call.print(row(it))),
            Err(errno) => call.complain(format!("{path}: {errno}")),
        }
    }
    Ok(())
}

/// Only lists the mounts.
pub(super) fn mount(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    if !call.options("l")?.operands.is_empty() {
        return Err(Stop::unsupported("mount with arguments"));
    }
    for (mount, disk) in files.mounts() {
        let (device, options) = (mount.device(disk), mount.all_options());
        call.print(format!(
            "{device} on {} type {} ({options})",
            mount.target,
            mount.format(disk)
        ));
    }
    Ok(())
}

pub(super) fn mountpoint(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("q")?;
    let (path, _) = options.first_and_rest()?;
    let resolved = files.stat(path).and_then(|_| files.resolve(path, true));
    let resolved = resolved.map_err(|errno| Stop::failed(format!("{path}: {errno}")))?;
    let is_mounted = files.mounts().any(|(mount, _)| mount.target == resolved);
    if !options.has('q') {
        call.print(format!(
            "{path} is {}a mountpoint",
            if is_mounted { "" } else { "not " }
        ));
    }
    call.status = (!is_mounted).into();
    Ok(())
}

/// Lists only the disks that are mounted here.
pub(super) fn lsblk(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    if let Some(argument) = call.arguments.first() {
        return Err(Stop::unsupported(format!("lsblk {argument}")));
    }
    call.print("NAME      SIZE TYPE MOUNTPOINTS");
    let mut seen = Vec::new();
    for (mount, disk) in files.mounts() {
        let Some(name) = disk.device.strip_prefix("/dev/") else {
            continue;
        };
        let target = if files.is_directory(&mount.target) {
            &*mount.target
        } else {
            ""
        };
        let line = if seen.contains(&name) {
            format!("{:20}{target}", "")
        } else {
            format!(
                "{name:8} {:>5} disk {target}",
                human(disk.capacity).replace(".0", "")
            )
        };
        seen.push(name);
        call.print(line.trim_end());
    }
    Ok(())
}

pub(super) fn blockdev(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("s getsize64=s")?;
    let (path, _) = options.first_and_rest()?;
    files
        .stat(path)
        .map_err(|errno| Stop::failed(format!("can't open '{path}': {errno}")))?;
    let mut mounts = files.mounts();
    let found = mounts.find(|(mount, disk)| {
        *disk.device == **path || (mount.target == *path && !files.is_directory(path))
    });
    let (_, disk) = found
        .filter(|_| options.has('s'))
        .ok_or_else(|| Stop::unsupported(format!("blockdev {path}")))?;
    call.print(disk.capacity);
    Ok(())
}
