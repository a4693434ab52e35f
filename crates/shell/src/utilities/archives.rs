//! The utilities of backups and migrations: `tar` and a local `rsync`.

use super::files::copy_inode;
use super::listing::{mode_text, owners};
use super::printing::format_time;
use crate::call::{Call, STDERR, STDOUT};
use crate::data::Data;
use crate::disk::{Content, Inode, join, split};
use crate::error::{Abort, Result, Stop};
use crate::files::Files;
use crate::limits;
use crate::options::Options;
use flate2::Compression;
use flate2::read::{GzDecoder, GzEncoder};
use std::io::Read;
use std::rc::Rc;
use tar::{EntryType, Header};

const BLOCK: u64 = 512;
const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// With `-z`, an archive of more than [`limits::TEXT_BYTES`] stays uncompressed.
pub(super) fn tar(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let mut arguments = call.arguments.to_vec();
    // In the traditional form, `f` need not be the last letter.
    if let Some(letters) = arguments.first_mut().filter(|it| !it.starts_with('-')) {
        let file = if letters.contains('f') { "f" } else { "" };
        *letters = format!("-{}{file}", letters.replace('f', ""));
    }
    let options = call.parse_options(&arguments, "cptvxzC:f: directory=C file=f")?;
    let path = options.value('f').unwrap_or("-");
    let modes = String::from_iter("ctx".chars().filter(|it| options.has(*it)));
    match &*modes {
        _ if options.values('C').count() > 1 => Err(Stop::unsupported("tar -C twice")),
        "c" => {
            let mut data = pack(call, files, &options, path)?;
            if let Some(bytes) = data.bytes().ok().filter(|_| options.has('z')) {
                data = read_limited(GzEncoder::new(&bytes[..], Compression::fast()))?;
            }
            if path == "-" {
                call.write(STDOUT, data);
            } else if let Err(errno) = files.write(path, &data) {
                call.complain(format!("can't write '{path}': {errno}"));
            }
            Ok(())
        }
        "t" | "x" if options.operands.is_empty() => {
            let archive = call
                .read_all(files, &[path.into()], "can't open '{}'")?
                .pop();
            archive.map_or(Ok(()), |(_, data)| extract(call, files, &options, data))
        }
        _ => Err(Stop::unsupported(format!(
            "tar {}",
            call.arguments.join(" ")
        ))),
    }
}

fn read_limited(reader: impl Read) -> Result<Data> {
    let mut bytes = Vec::new();
    reader
        .take(limits::TEXT_BYTES + 1)
        .read_to_end(&mut bytes)
        .map_err(Stop::failed)?;
    if bytes.len() as u64 > limits::TEXT_BYTES {
        return Err(Abort::TooLarge.into());
    }
    Ok(bytes.into())
}

fn pack(call: &mut Call<'_>, files: &Files<'_>, options: &Options, own_path: &str) -> Result<Data> {
    options
        .first_and_rest()
        .map_err(|_| Stop::failed("empty archive"))?;
    if options.operands.iter().any(|it| it.starts_with('/')) {
        call.write(STDERR, "tar: removing leading '/' from member names\n");
    }
    let (mut archive, own) = (Data::default(), files.resolve(own_path, true));
    for operand in &options.operands {
        let directory = options.value('C').filter(|_| !operand.starts_with('/'));
        let root = join(directory.unwrap_or_default(), operand);
        for entry in files.walk(&root) {
            let name = &entry.path[root.len() - operand.len()..];
            let name = name.rsplit("../").next().unwrap_or(name).trim_matches('/');
            let inode = match files.load(&entry) {
                Ok(_) if files.resolve(&entry.path, false) == own => continue,
                Ok(inode) => inode,
                Err(errno) => {
                    call.complain(format!("{name}: {errno}"));
                    continue;
                }
            };
            let name = format!("{name}{}", if inode.is_directory() { "/" } else { "" });
            if options.has('v') {
                call.write(
                    if own_path == "-" { STDERR } else { STDOUT },
                    format!("{name}\n"),
                );
            }
            let header = header(&name, &inode)
                .ok_or_else(|| Stop::unsupported(format!("tar of the long path {name}")))?;
            archive.push(header.as_bytes());
            archive.append(inode.data().unwrap_or(&Data::default()));
            archive.push_zeros(archive.len().wrapping_neg() % BLOCK);
            if archive.allocated() > limits::TEXT_BYTES {
                return Err(Abort::TooLarge.into());
            }
        }
    }
    archive.push_zeros(2 * BLOCK);
    Ok(archive)
}

/// Returns `None` if the name does not fit.
fn header(name: &str, inode: &Inode) -> Option<Header> {
    let mut header = Header::new_ustar();
    header.set_mode(inode.mode);
    header.set_uid(inode.uid.into());
    header.set_gid(inode.gid.into());
    header.set_mtime(inode.modified / 1000);
    header.set_size(inode.data().map_or(0, Data::len));
    // `set_path` would drop the `./` that `tar -t` shows.
    match header.as_old_mut().name.get_mut(..name.len()) {
        Some(field) => field.copy_from_slice(name.as_bytes()),
        None => header.set_path(name).ok()?,
    }
    header.set_entry_type(match &inode.content {
        Content::Directory(_) => EntryType::Directory,
        Content::Symlink(_) => EntryType::Symlink,
        _ => EntryType::Regular,
    });
    if let Content::Symlink(target) = &inode.content {
        header.set_link_name_literal(&**target).ok()?;
    }
    header.set_cksum();
    Some(header)
}

/// Returns the name and the inode of the member whose contents start at `offset`.
fn member(header: &Header, archive: &Data, offset: u64) -> std::io::Result<(String, Inode)> {
    let content = match header.link_name_bytes() {
        Some(target) => Content::Symlink(String::from_utf8_lossy(&target).into()),
        None if header.entry_type().is_dir() => Content::Directory(Rc::default()),
        None => Content::File(Rc::new(archive.slice(offset, header.size()?))),
    };
    let mut inode = Inode::new(
        content,
        header.mode()?,
        header.mtime()?.saturating_mul(1000),
    );
    (inode.uid, inode.gid) = (header.uid()? as u32, header.gid()? as u32);
    Ok((String::from_utf8_lossy(&header.path_bytes()).into(), inode))
}

/// Returns a file without its gzip compression, if it has any.
///
/// # Errors
/// Fails if the compressed file is damaged, or exceeds [`limits::TEXT_BYTES`].
pub fn decompressed(file: Data) -> Result<Data> {
    if file.slice(0, 2).bytes()? == GZIP_MAGIC {
        return read_limited(GzDecoder::new(&file.bytes()?[..]));
    }
    Ok(file)
}

/// Lists or extracts the members.
fn extract(call: &mut Call<'_>, files: &mut Files<'_>, options: &Options, archive: Data) -> Result {
    let archive = decompressed(archive)?;
    let directory = options.value('C').unwrap_or(".");
    files.list(directory).map_err(|errno| {
        Stop::failed(format!("can't change directory to '{directory}': {errno}"))
    })?;
    let mut offset = 0;
    loop {
        let block = archive.slice(offset, BLOCK).bytes()?;
        if block.len() as u64 != BLOCK {
            return Err(Stop::failed("short read"));
        } else if block.iter().all(|it| *it == 0) {
            return Ok(());
        }
        files.spend(BLOCK / 8).map_err(|_| Abort::TooLong)?;
        let (name, inode) = member(Header::from_byte_slice(&block), &archive, offset + BLOCK)
            .map_err(|_| Stop::failed("invalid tar magic"))?;
        let size = inode.data().map_or(0, Data::len);
        offset = offset
            .saturating_add(BLOCK)
            .saturating_add(size.div_ceil(BLOCK).saturating_mul(BLOCK));
        if options.has('t') && options.has('v') {
            let [user, group] = owners(&inode, files);
            let time = format_time("%F %T", inode.modified)?;
            call.print(format!(
                "{} {user}/{group} {size:9} {time} {name}",
                mode_text(&inode)
            ));
        } else if options.has('t') || options.has('v') {
            call.print(&name);
        }
        if options.has('x')
            && let Err(message) = replace(files, &inode, &join(directory, &name))
        {
            call.complain(message);
        }
    }
}

/// Writes an inode with its attributes, but not through a link that is in its place.
fn replace(files: &mut Files<'_>, inode: &Inode, path: &str) -> std::result::Result<(), String> {
    let path = path.trim_end_matches('/');
    let path = if path.is_empty() { "/" } else { path };
    let mut prepared = files.create_directories(split(path).0);
    if !inode.is_directory()
        && files
            .lstat(path)
            .is_ok_and(|it| matches!(it.content, Content::Symlink(_)))
    {
        prepared = files.remove(path);
    }
    prepared.map_err(|errno| format!("can't open '{path}': {errno}"))?;
    copy_inode(files, inode, path, true)
}

/// Lists what it copies if it is verbose, but prints no statistics.
pub(super) fn rsync(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options =
        call.options("AHPSXahvxz_ archive=a verbose=v progress=v info=_ numeric-ids=_ delete=D")?;
    let is_local = !options.operands.iter().any(|it| it.contains(':'));
    let (true, Some((target, sources @ [_, ..]))) =
        (is_local && options.has('a'), options.operands.split_last())
    else {
        return Err(Stop::unsupported(format!(
            "rsync {}",
            call.arguments.join(" ")
        )));
    };
    let mut report = vec![String::from("sending incremental file list")];
    for source in sources {
        // With a slash at its end, a directory stands for its contents.
        let name = if source.ends_with('/') {
            ""
        } else {
            split(source).1
        };
        let renames = sources.len() == 1
            && !target.ends_with('/')
            && !files.is_directory(source)
            && !files.is_directory(target);
        let root = if renames {
            target.clone()
        } else {
            join(target, name)
        };
        let below = |root: &str, path: &str| path[root.len()..].trim_start_matches('/').to_owned();
        for old in files
            .walk(&root)
            .iter()
            .rev()
            .filter(|it| options.has('D') && it.depth > 0)
        {
            let rest = below(&root, &old.path);
            if files.is_directory(source)
                && files.lstat(&join(source, &rest)).is_err()
                && files.remove(&old.path).is_ok()
            {
                report.push(format!("deleting {}", join(name, &rest)));
            }
        }
        for entry in files.walk(source) {
            let rest = below(source, &entry.path);
            let copy = join(&root, &rest);
            let inode = files
                .load(&entry)
                .map_err(|errno| format!("\"{}\" failed: {errno}", entry.path));
            let result = inode.and_then(|inode| {
                let stamp = |it: &Inode| (it.size(), (!it.is_directory()).then_some(it.modified));
                if files.lstat(copy.trim_end_matches('/')).map(stamp) != Ok(stamp(&inode)) {
                    let shown = join(name, &rest);
                    let shown = if shown.is_empty() {
                        "."
                    } else {
                        shown.trim_end_matches('/')
                    };
                    report.push(format!(
                        "{shown}{}",
                        if inode.is_directory() { "/" } else { "" }
                    ));
                }
                replace(files, &inode, &copy)
            });
            if let Err(message) = result {
                call.complain(message);
            }
        }
    }
    if options.has('v') || options.has('P') {
        call.print(report.join("\n"));
    }
    Ok(())
}
