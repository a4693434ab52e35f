//! The utilities that read files or the standard input.

use crate::call::{Call, STDERR, STDOUT};
use crate::data::Data;
use crate::error::{Abort, Result, Stop, Wait};
use crate::files::{Files, OpenFile};
use crate::limits;
use crate::options::{Options, size};
use crate::pattern::{regex, translate, unescape};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use md5::{Digest, Md5};
use regex_lite::Regex;
use sha2::Sha256;
use std::cmp::Ordering;

const CANNOT_OPEN: &str = "can't open '{}'";

/// Splits text into lines. Unlike [`str::lines`], this keeps carriage returns.
pub(super) fn lines(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split_terminator('\n')
}

/// Counts the worst-case cost of a regex search against the step limit. The search covers `bytes`
/// of text, and finds all matches if `is_global` is set.
pub(super) fn pay_for_search(
    files: &Files<'_>,
    regex: &Regex,
    bytes: usize,
    is_global: bool,
) -> Result {
    /// About how many states fit in a compiled expression, which a counted repetition can fill.
    const MAX_STATES: u64 = 500;
    /// How many states are advanced by one byte in one step.
    const PER_STEP: u64 = 128;
    let (pattern, bytes) = (regex.as_str(), bytes as u64);
    let bounds = pattern.split('{').skip(1).map(|rest| {
        let numbers = rest.split('}').next().unwrap_or_default().split(',');
        numbers.flat_map(str::parse).max().unwrap_or(1_u64)
    });
    let states = bounds
        .fold(pattern.len() as u64, u64::saturating_mul)
        .min(MAX_STATES);
    // Each match can look ahead to the end, although lines of the usual length do not feel it.
    let passes = if is_global && pattern.contains(['*', '+', '{']) {
        1 + bytes / 64
    } else {
        1
    };
    Ok(files
        .spend(1 + bytes * states * passes / PER_STEP)
        .map_err(|_| Abort::TooLong)?)
}

pub(super) fn cat(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("n")?;
    if options.has('n') {
        for (number, line) in (1..).zip(lines(&call.read_text(files, &options.operands_or("-"))?)) {
            call.print(format!("{number:6}\t{line}"));
        }
    } else if options.operands.is_empty() {
        let data = call.input.take(u64::MAX);
        call.write(STDOUT, data);
        return call.wait_for_more();
    } else {
        // An error appears between the files around it, unless the call has to wait for input.
        let batch = if options.operands.iter().any(|it| it == "-") {
            usize::MAX
        } else {
            1
        };
        for names in options.operands.chunks(batch) {
            let message = if files.is_directory(&names[0]) {
                "read error"
            } else {
                CANNOT_OPEN
            };
            for (_, data) in call.read_all(files, names, message)? {
                call.write(STDOUT, data);
            }
        }
    }
    Ok(())
}

pub(super) fn tee(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("a append=a")?;
    let (opened, status): (Vec<OpenFile>, u8) = call.recall().unwrap_or_else(|| {
        let mut opened = Vec::new();
        for path in options.operands.iter().filter(|it| *it != "/dev/stderr") {
            match files.open(path, !options.has('a')) {
                Ok(file) => opened.push(file),
                Err(errno) => call.complain(format!("{path}: {errno}")),
            }
        }
        (opened, call.status)
    });
    call.status = status;
    let data = call.input.take(u64::MAX);
    call.write(STDOUT, data.clone());
    if options.operands.iter().any(|it| it == "/dev/stderr") {
        call.write(STDERR, data.clone());
    }
    for file in opened.iter().filter(|_| !data.is_empty()) {
        if let Err(errno) = files.append(file, &data) {
            call.complain(format!("{}: {errno}", file.path));
        }
    }
    call.remember((opened, call.status));
    call.wait_for_more()
}

/// Prints a part of each file, after its name if there are several.
fn print_parts(
    call: &mut Call<'_>,
    contents: &[(String, Data)],
    part: impl Fn(&Data) -> Result<Data>,
) -> Result {
    for (index, (name, data)) in contents.iter().enumerate() {
        if contents.len() > 1 {
            call.print(format!(
                "{}==> {name} <==",
                if index == 0 { "" } else { "\n" }
            ));
        }
        call.write(STDOUT, part(data)?);
    }
    Ok(())
}

pub(super) fn head(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("#c:n: bytes=c lines=n")?;
    if options.value('n').is_some_and(|it| it.starts_with('-')) {
        return Err(Stop::unsupported("head -n -COUNT"));
    }
    let bytes = options.size('c')?;
    let count = options.size('n')?.unwrap_or(10);
    let end = |data: &Data| match bytes {
        Some(bytes) => Ok((bytes <= data.len()).then_some(bytes)),
        None => data.end_of_line(count),
    };
    let contents = match end(&call.input.data)?.filter(|_| options.operands.is_empty()) {
        Some(end) => vec![(String::new(), call.input.take(end))],
        None => call.read_all(files, &options.operands_or("-"), "{}")?,
    };
    print_parts(call, &contents, |data| {
        Ok(data.slice(0, end(data)?.unwrap_or(u64::MAX)))
    })
}

pub(super) fn tail(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("#Ffc:n: bytes=c lines=n follow=f")?;
    let amount = options.value('c').or(options.value('n')).unwrap_or("10");
    let count = size(amount.trim_start_matches(['+', '-']))?;
    let is_from_start = amount.starts_with('+');
    let part = |data: &Data| {
        let start = match (options.has('c'), is_from_start) {
            (true, true) => count.saturating_sub(1),
            (true, false) => data.len().saturating_sub(count),
            (false, true) => data
                .end_of_line(count.saturating_sub(1))?
                .unwrap_or(u64::MAX),
            (false, false) => {
                let total = data.bytes()?.split_inclusive(|it| *it == b'\n').count() as u64;
                data.end_of_line(total.saturating_sub(count))?
                    .unwrap_or(u64::MAX)
            }
        };
        Ok(data.slice(start, u64::MAX))
    };
    let follows = (options.has('f') || options.has('F')) && !options.operands.is_empty();
    let inodes = Vec::from_iter(
        options
            .operands
            .iter()
            .map(|path| files.stat(path).ok().and_then(|it| it.data())),
    );
    match call.recall::<Vec<u64>>() {
        Some(offsets) => {
            for (data, offset) in inodes
                .iter()
                .zip(offsets)
                .filter_map(|(data, offset)| Some(((*data)?, offset)))
            {
                call.write(
                    STDOUT,
                    data.slice(if offset > data.len() { 0 } else { offset }, u64::MAX),
                );
            }
        }
        None => {
            let contents = call.read_all(files, &options.operands_or("-"), CANNOT_OPEN)?;
            if contents.is_empty() && !options.has('F') {
                return Err(Stop::failed("no files"));
            }
            print_parts(call, &contents, part)?;
        }
    }
    call.remember(Vec::from_iter(
        inodes.iter().map(|data| data.map_or(0, Data::len)),
    ));
    match &options.operands[..] {
        _ if !follows => Ok(()),
        [path] if path == "/dev/null" => Err(Stop::Wait(Wait::Forever)),
        _ => Err(Stop::Wait(Wait::Poll(call.now + 1000))),
    }
}

/// How far `grep` has come in one file.
#[derive(Clone, Default)]
struct Search {
    lines: u64,
    matches: u64,
    last_printed: Option<u64>,
    /// How many lines of context still have to follow the last match.
    after: u64,
    /// The lines before the next match.
    before: Vec<String>,
}

pub(super) fn grep(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let mut options = call.options(
        "EFHRchilnoqrsvwx_A:B:C:e:m: color=_ line-buffered=_ \
         ignore-case=i invert-match=v count=c quiet=q",
    )?;
    let mut patterns = Vec::from_iter(options.values('e').map(String::from));
    if patterns.is_empty() {
        patterns.push(
            options
                .first_and_rest()
                .inspect_err(|_| call.status = 2)?
                .0
                .clone(),
        );
        options.operands.remove(0);
    }
    let convert = |pattern| {
        if options.has('F') {
            regex_lite::escape(pattern)
        } else {
            translate(pattern, options.has('E') || call.name == "egrep")
        }
    };
    let any = Vec::from_iter(patterns.iter().flat_map(|it| it.split('\n')).map(convert)).join("|");
    let (start, end) = if options.has('x') {
        ("^", "$")
    } else if options.has('w') {
        (r"\b", r"\b")
    } else {
        ("", "")
    };
    let regex = regex(&format!("{start}(?:{any}){end}"), options.has('i'))?;
    let is_recursive = options.has('r') || options.has('R');
    let mut matches = 0;
    if is_recursive {
        let found = options
            .operands_or(".")
            .into_iter()
            .flat_map(|it| files.walk(&it));
        options.operands = found
            .filter(|it| it.inode.as_ref().ok().is_none_or(|it| it.data().is_some()))
            .map(|it| it.path)
            .collect();
    } else if options.operands.is_empty() {
        let mut search = call.recall().unwrap_or_default();
        let text = call.input.take_lines()?;
        let is_done = search_lines(call, files, &options, &regex, "", &text, &mut search)?;
        call.remember(search.clone());
        if !is_done {
            call.wait_for_more()?;
        }
        matches = summarize(call, &options, "", &search);
    }
    for (name, data) in call.read_all(files, &options.operands, "{}")? {
        let has_name = options.has('l')
            || ((options.operands.len() > 1 || is_recursive || options.has('H'))
                && !options.has('h'));
        let name = if has_name { &name } else { "" };
        let mut search = Search::default();
        search_lines(
            call,
            files,
            &options,
            &regex,
            name,
            &data.text()?,
            &mut search,
        )?;
        matches += summarize(call, &options, name, &search);
    }
    if options.has('s') {
        call.output.retain(|(descriptor, _)| *descriptor == STDOUT);
    }
    call.status = if call.status == 0 || (options.has('q') && matches > 0) {
        (matches == 0).into()
    } else {
        2
    };
    Ok(())
}

/// Returns whether the rest of the input cannot matter.
fn search_lines(
    call: &mut Call<'_>,
    files: &Files<'_>,
    options: &Options,
    regex: &regex_lite::Regex,
    name: &str,
    text: &str,
    search: &mut Search,
) -> Result<bool> {
    let context = |letter| Ok::<_, Stop>(options.size(letter)?.or(options.size('C')?).unwrap_or(0));
    let (before, after) = (context('B')?, context('A')?);
    let limit = if options.has('q') || options.has('l') {
        1
    } else {
        options.size('m')?.unwrap_or(u64::MAX)
    };
    let is_silent = "qlc".chars().any(|it| options.has(it));
    let mut print = |last_printed: &mut Option<u64>, number: u64, separator: char, line: &str| {
        if last_printed
            .replace(number)
            .is_some_and(|last| before + after > 0 && last + 1 < number)
        {
            call.print("--");
        }
        let labels = [
            (!name.is_empty()).then(|| name.to_owned()),
            options.has('n').then(|| number.to_string()),
        ];
        call.print(
            labels
                .iter()
                .flatten()
                .map(|it| format!("{it}{separator}"))
                .collect::<String>()
                + line,
        );
    };
    for line in lines(text) {
        search.lines += 1;
        pay_for_search(files, regex, line.len() + name.len(), options.has('o'))?;
        let is_match = search.matches < limit && regex.is_match(line) != options.has('v');
        search.matches += u64::from(is_match);
        if is_silent {
            continue;
        } else if is_match && options.has('o') {
            regex
                .find_iter(line)
                .filter(|it| !it.is_empty())
                .for_each(|it| print(&mut search.last_printed, search.lines, ':', it.as_str()));
        } else if is_match {
            for (number, line) in
                (search.lines - search.before.len() as u64..).zip(search.before.drain(..))
            {
                print(&mut search.last_printed, number, '-', &line);
            }
            print(&mut search.last_printed, search.lines, ':', line);
            search.after = after;
        } else if search.after > 0 {
            search.after -= 1;
            print(&mut search.last_printed, search.lines, '-', line);
        } else if before > 0 {
            search.before.push(line.into());
            search.before.drain(
                ..search
                    .before
                    .len()
                    .saturating_sub(before.min(1000) as usize),
            );
        }
    }
    Ok(search.matches >= limit && search.after == 0)
}

/// Prints the result of `-c` or `-l`, and returns the number of matches.
fn summarize(call: &mut Call<'_>, options: &Options, name: &str, search: &Search) -> u64 {
    if options.has('l') && search.matches > 0 {
        call.print(if name.is_empty() {
            "(standard input)"
        } else {
            name
        });
    } else if options.has('c') {
        call.print(format!(
            "{name}{}{}",
            if name.is_empty() { "" } else { ":" },
            search.matches
        ));
    }
    search.matches
}

pub(super) fn cut(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("sc:d:f: delimiter=d fields=f")?;
    let list = options
        .value('f')
        .or(options.value('c'))
        .ok_or_else(|| Stop::failed("expected a list of bytes, characters, or fields"))?;
    let bound = |text: &str, default| {
        if text.is_empty() {
            Ok(default)
        } else {
            size(text)
        }
    };
    let range = |item: &str| {
        let (first, last) = item.split_once('-').unwrap_or((item, item));
        Ok(bound(first, 1)?..=bound(last, u64::MAX)?)
    };
    let ranges = list
        .split(',')
        .take(limits::CONSTRUCTS)
        .map(range)
        .collect::<Result<Vec<_>>>()?;
    let is_selected = |number: &u64| ranges.iter().any(|it| it.contains(number));
    let delimiter = options
        .value('d')
        .and_then(|it| it.chars().next())
        .unwrap_or('\t');
    for line in lines(&call.read_lines(files, &options)?) {
        if !options.has('f') {
            call.print(String::from_iter(
                (1..)
                    .zip(line.chars())
                    .filter(|it| is_selected(&it.0))
                    .map(|it| it.1),
            ));
        } else if line.contains(delimiter) {
            let fields = (1..)
                .zip(line.split(delimiter))
                .filter(|it| is_selected(&it.0));
            call.print(Vec::from_iter(fields.map(|it| it.1)).join(&delimiter.to_string()));
        } else if !options.has('s') {
            call.print(line);
        }
    }
    call.wait_for_lines(&options)
}

/// Returns the bytes of a set such as `a-z[:digit:]\n`.
fn byte_set(text: &str) -> Vec<u8> {
    const CLASSES: [(&str, &str); 6] = [
        ("alnum", "0-9A-Za-z"),
        ("alpha", "A-Za-z"),
        ("digit", "0-9"),
        ("lower", "a-z"),
        ("upper", "A-Z"),
        ("space", "\t-\r "),
    ];
    let text = CLASSES
        .iter()
        .fold(text.to_owned(), |text, (name, members)| {
            text.replace(&format!("[:{name}:]"), members)
        });
    let (bytes, mut set) = (unescape(&text).0, Vec::new());
    let mut rest = &bytes[..];
    while let [first, tail @ ..] = rest {
        let (last, tail) = if let [b'-', last, tail @ ..] = tail {
            (last, tail)
        } else {
            (first, tail)
        };
        set.extend(*first..=*last);
        rest = tail;
    }
    set
}

pub(super) fn tr(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("+cds")?;
    let (first, second) = options.first_and_rest()?;
    let mut from = byte_set(first);
    let to = second.first().map(|it| byte_set(it)).unwrap_or_default();
    if options.has('c') {
        from = (0..=u8::MAX).filter(|it| !from.contains(it)).collect();
    }
    let (mut table, mut is_squeezed): ([_; 256], _) =
        (std::array::from_fn(|byte| Some(byte as u8)), [false; 256]);
    for (index, byte) in from.iter().enumerate() {
        table[usize::from(*byte)] =
            (!options.has('d')).then(|| *to.get(index).or(to.last()).unwrap_or(byte));
    }
    for byte in if to.is_empty() { &from } else { &to } {
        is_squeezed[usize::from(*byte)] = options.has('s');
    }
    // It takes a little at a time, so that `head` can end an endless input.
    let mut last = call.recall::<Option<u8>>().flatten();
    let mut output = Vec::new();
    for byte in call
        .input
        .take(4096)
        .bytes()?
        .into_iter()
        .filter_map(|it| table[usize::from(it)])
    {
        output.extend(
            (last.replace(byte) != Some(byte) || !is_squeezed[usize::from(byte)]).then_some(byte),
        );
    }
    call.write(STDOUT, output);
    call.remember(last);
    if call.input.data.is_empty() {
        call.wait_for_more()
    } else {
        Err(Stop::Wait(Wait::Until(call.now)))
    }
}

pub(super) fn wc(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("lwc lines=l")?;
    let shown = Vec::from_iter(
        "lwc"
            .chars()
            .filter(|it| options.has(*it) || !"lwc".chars().any(|it| options.has(it))),
    );
    let count = |data: &Data, letter| match letter {
        'l' => Ok(data.text()?.matches('\n').count() as u64),
        'w' => Ok(data.text()?.split_whitespace().count() as u64),
        _ => Ok(data.len()),
    };
    let mut rows: Vec<(Vec<u64>, String)> = Vec::new();
    for (name, data) in call.read_all(files, &options.operands_or("-"), "{}")? {
        rows.push((
            shown
                .iter()
                .map(|it| count(&data, *it))
                .collect::<Result<_>>()?,
            name,
        ));
    }
    if options.operands.len() > 1 {
        let total = |column: usize| {
            rows.iter()
                .fold(0_u64, |sum, it| sum.saturating_add(it.0[column]))
        };
        rows.push(((0..shown.len()).map(total).collect(), "total".into()));
    }
    let width = if shown.len() == 1 && options.operands.len() <= 1 {
        0
    } else {
        9
    };
    for (counts, name) in rows {
        let cells = counts
            .iter()
            .map(|it| format!("{it:width$}"))
            .chain((!options.operands.is_empty()).then_some(name));
        call.print(Vec::from_iter(cells).join(" "));
    }
    Ok(())
}

/// Returns the number with which a text starts, or 0.
fn leading_number(text: &str) -> f64 {
    let text = text.trim_start();
    let end = text
        .char_indices()
        .find(|(index, it)| !(it.is_ascii_digit() || *it == '.' || (*index == 0 && *it == '-')));
    text[..end.map_or(text.len(), |it| it.0)]
        .parse()
        .unwrap_or(0.0)
}

pub(super) fn sort(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("nruk:t:")?;
    let range = options.value('k').unwrap_or("1");
    let field = |text: &str| {
        text.parse::<usize>()
            .ok()
            .filter(|it| *it > 0)
            .ok_or_else(|| Stop::unsupported(format!("sort -k {range}")))
    };
    let (first, last) = range
        .split_once(',')
        .map_or(Ok((range, usize::MAX)), |(first, last)| {
            field(last).map(|it| (first, it))
        })?;
    let first = field(first)? - 1;
    let key = |line: &str| match options.value('t') {
        _ if !options.has('k') => line.to_owned(),
        Some(separator) => {
            Vec::from_iter(line.split(separator).take(last).skip(first)).join(separator)
        }
        None => Vec::from_iter(line.split_whitespace().take(last).skip(first)).join(" "),
    };
    let order = |a: &String, b: &String| {
        if options.has('n') {
            leading_number(a).total_cmp(&leading_number(b))
        } else {
            a.cmp(b)
        }
    };
    let text = call.read_text(files, &options.operands_or("-"))?;
    let mut sorted = Vec::from_iter(lines(&text).map(|line| (key(line), line)));
    sorted.sort_by(|a, b| order(&a.0, &b.0).then(a.1.cmp(b.1)));
    if options.has('r') {
        sorted.reverse();
    }
    sorted.dedup_by(|a, b| options.has('u') && order(&a.0, &b.0) == Ordering::Equal);
    sorted.iter().for_each(|it| call.print(it.1));
    Ok(())
}

pub(super) fn uniq(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("cdu")?;
    let text = call.read_text(files, &options.operands_or("-")[..1])?;
    for run in Vec::from_iter(lines(&text))
        .chunk_by(|a, b| a == b)
        .filter(|it| !options.has(if it.len() == 1 { 'd' } else { 'u' }))
    {
        call.print(if options.has('c') {
            format!("{:7} {}", run.len(), run[0])
        } else {
            run[0].into()
        });
    }
    Ok(())
}

pub(super) fn base64(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("dw: decode=d wrap=w")?;
    for (_, data) in call.read_all(files, &options.operands_or("-"), "{}")? {
        if options.has('d') {
            let text = String::from_iter(data.text()?.split_whitespace());
            call.write(
                STDOUT,
                STANDARD
                    .decode(text)
                    .map_err(|_| Stop::failed("invalid input"))?,
            );
            continue;
        }
        let text = STANDARD.encode(data.bytes()?);
        let width = options.size('w')?.unwrap_or(76) as usize;
        if width == 0 {
            call.write(STDOUT, text);
        } else {
            text.as_bytes()
                .chunks(width)
                .for_each(|line| call.write(STDOUT, [line, b"\n"].concat()));
        }
    }
    Ok(())
}

fn digest<D: Digest>(data: &Data) -> String {
    let hash = data
        .chunks()
        .fold(D::new(), Digest::chain_update)
        .finalize();
    hash.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Returns the MD5 of a text in hexadecimal, as `md5sum` prints it.
#[must_use]
pub fn md5(text: &str) -> String {
    digest::<Md5>(&text.into())
}

pub(super) fn checksum(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let is_md5 = call.name == "md5sum";
    let sum = |data: &Data| {
        // The largest file takes half of the steps.
        let steps = data.len() / (2 * limits::CHECKSUM_BYTES / limits::STEPS);
        match files.spend(steps) {
            _ if data.len() > limits::CHECKSUM_BYTES => Err(Abort::TooLarge),
            Ok(()) if is_md5 => Ok(digest::<Md5>(data)),
            Ok(()) => Ok(digest::<Sha256>(data)),
            Err(_) => Err(Abort::TooLong),
        }
    };
    let options = call.options("c check=c")?;
    if !options.has('c') {
        for (name, data) in call.read_all(files, &options.operands_or("-"), CANNOT_OPEN)? {
            call.print(format!("{}  {name}", sum(&data)?));
        }
        return Ok(());
    }
    let list = call.read_text(files, &options.operands_or("-"))?;
    let mut failures = 0;
    for line in list.lines() {
        let (expected, name) = line.split_once("  ").unwrap_or_default();
        let mut is_same = false;
        for (_, data) in call.read_all(files, &[name.into()], CANNOT_OPEN)? {
            is_same = sum(&data)? == expected;
        }
        call.print(format!("{name}: {}", if is_same { "OK" } else { "FAILED" }));
        failures += usize::from(!is_same);
    }
    if failures > 0 {
        let count = list.lines().count();
        call.complain(format!(
            "WARNING: {failures} of {count} computed checksums did NOT match"
        ));
    }
    Ok(())
}

/// Has only the canonical format of `-C`.
pub(super) fn hexdump(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options("Cv")?;
    if !options.has('C') {
        return Err(Stop::unsupported("hexdump without -C"));
    }
    let mut data = Data::default();
    for (_, part) in call.read_all(files, &options.operands_or("-"), "{}")? {
        data.append(&part);
    }
    let bytes = data.bytes()?;
    files.spend(data.len() / 4).map_err(|_| Abort::TooLong)?;
    let rows = Vec::from_iter(bytes.chunks(16).enumerate());
    for run in rows.chunk_by(|a, b| a.1 == b.1 && !options.has('v')) {
        let (index, row) = run[0];
        let hex = String::from_iter(row.iter().map(|it| format!("{it:02x} ")));
        let (left, right) = hex.split_at(hex.len().min(24));
        let shown = |it: &u8| char::from(if (32..127).contains(it) { *it } else { b'.' });
        let text = String::from_iter(row.iter().map(shown));
        let repeats = if run.len() > 1 { "\n*" } else { "" };
        call.print(format!(
            "{index:07x}0  {left:25}{right:25}|{text}|{repeats}"
        ));
    }
    if !bytes.is_empty() {
        call.print(format!("{:08x}", bytes.len()));
    }
    Ok(())
}
