//! The utilities that print their arguments in another form.

use crate::arithmetic;
use crate::call::{Call, STDOUT};
use crate::disk::split;
use crate::error::{Abort, Result, Stop, Wait};
use crate::files::Files;
use crate::limits;
use crate::pattern::unescape;
use jiff::Timestamp;
use jiff::fmt::strtime;

pub(super) fn echo(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let is_dash = call.environment.has_option('D');
    let letters = if is_dash { "n" } else { "neE" };
    let is_option = |word: &&String| {
        word.strip_prefix('-')
            .is_some_and(|it| !it.is_empty() && it.chars().all(|it| letters.contains(it)))
    };
    let (options, words) = call
        .arguments
        .split_at(call.arguments.iter().take_while(is_option).count());
    let (options, text) = (options.concat(), words.join(" "));
    let (mut bytes, is_cut) = if is_dash || options.contains('e') {
        unescape(&text)
    } else {
        (text.into(), false)
    };
    bytes.extend((!is_cut && !options.contains('n')).then_some(b'\n'));
    call.write(STDOUT, bytes);
    Ok(())
}

pub(super) fn printf(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let arguments = call
        .arguments
        .strip_prefix(&["--".into()])
        .unwrap_or(call.arguments);
    let (format, arguments) = arguments
        .split_first()
        .ok_or_else(|| Stop::failed("missing operand"))?;
    let (mut rest, mut bytes) = (arguments.iter(), Vec::new());
    loop {
        let before = rest.len();
        bytes.extend(render(format, &mut rest)?);
        if bytes.len() as u64 > limits::TEXT_BYTES {
            return Err(Abort::TooLarge.into());
        }
        // The format is used again while it consumes arguments.
        if [0, before].contains(&rest.len()) {
            call.write(STDOUT, bytes);
            return Ok(());
        }
    }
}

/// Applies a format of `printf` once.
fn render<'a>(
    mut format: &str,
    arguments: &mut impl Iterator<Item = &'a String>,
) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    while let Some((text, rest)) = format.split_once('%') {
        bytes.extend(unescape(text).0);
        let mut tail = rest
            .trim_start_matches(|it: char| it.is_ascii_digit() || "-.".contains(it))
            .chars();
        let spec = &rest[..rest.len() - tail.as_str().len()];
        let conversion = tail.next().unwrap_or(' ');
        format = tail.as_str();
        let (width, precision) = spec.split_once('.').map_or((spec, None), |(width, it)| {
            (width, it.parse::<u8>().ok().map(usize::from))
        });
        let argument = (conversion != '%')
            .then(|| arguments.next())
            .flatten()
            .map_or("", |it| it);
        let invalid = || Stop::failed(format!("invalid number '{argument}'"));
        let digits = if argument.is_empty() {
            "0"
        } else {
            argument.trim()
        };
        let integer = || digits.parse::<i64>().map_err(|_| invalid());
        let text = match conversion {
            '%' => "%".into(),
            's' => argument
                .chars()
                .take(precision.unwrap_or(usize::MAX))
                .collect(),
            'b' => String::from_utf8_lossy(&unescape(argument).0).into(),
            'c' => argument.chars().take(1).collect(),
            'd' | 'i' | 'u' => format!("{:01$}", integer()?, precision.unwrap_or(0)),
            'x' => format!("{:x}", integer()?),
            'X' => format!("{:X}", integer()?),
            'o' => format!("{:o}", integer()?),
            'f' => format!(
                "{:.1$}",
                digits.parse::<f64>().map_err(|_| invalid())?,
                precision.unwrap_or(6)
            ),
            _ => return Err(Stop::unsupported(format!("printf %{spec}{conversion}"))),
        };
        let columns = width.trim_start_matches(['-', '0']);
        let columns = if columns.is_empty() {
            0
        } else {
            usize::from(columns.parse::<u8>().map_err(|_| Abort::TooLarge)?)
        };
        bytes.extend(
            match (width.chars().next(), text.strip_prefix('-')) {
                (Some('-'), _) => format!("{text:<columns$}"),
                (Some('0'), Some(digits)) => format!("-{digits:0>0$}", columns.saturating_sub(1)),
                (Some('0'), None) => format!("{text:0>columns$}"),
                _ => format!("{text:>columns$}"),
            }
            .bytes(),
        );
    }
    bytes.extend(unescape(format).0);
    Ok(bytes)
}

/// Formats Unix milliseconds in UTC, as `strftime` does.
pub(super) fn format_time(format: &str, time: u64) -> Result<String> {
    let unsupported = || Stop::unsupported(format!("date +{format}"));
    let time = i64::try_from(time)
        .ok()
        .and_then(|it| Timestamp::from_millisecond(it).ok())
        .ok_or_else(unsupported)?;
    strtime::format(format.replace("%Z", "UTC"), time).map_err(|_| unsupported())
}

pub(super) fn date(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    // The value of `-I` is optional.
    let (iso, others): (Vec<_>, Vec<_>) =
        call.arguments.iter().partition(|it| it.starts_with("-I"));
    let others = Vec::from_iter(
        others
            .into_iter()
            .map(String::as_str)
            .filter(|it| !["-u", "--utc"].contains(it)),
    );
    let format = match (iso.first().map(|it| &it[2..]), &others[..]) {
        (None, []) => "%a %b %e %H:%M:%S %Z %Y",
        (None, ["-R"]) => "%a, %d %b %Y %H:%M:%S %z",
        (None, [format]) if format.starts_with('+') => &format[1..],
        (Some("" | "date"), []) => "%F",
        (Some("s" | "seconds"), []) => "%FT%T%:z",
        _ => {
            return Err(Stop::unsupported(format!(
                "date {}",
                call.arguments.join(" ")
            )));
        }
    };
    call.print(format_time(format, call.now)?);
    Ok(())
}

pub(super) fn path_part(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let options = call.options("")?;
    let (path, suffix) = options.first_and_rest()?;
    let (directory, name) = split(path);
    let stem = suffix
        .first()
        .and_then(|suffix| name.strip_suffix(suffix.as_str()))
        .filter(|it| !it.is_empty());
    call.print(if call.name == "dirname" {
        directory
    } else {
        stem.unwrap_or(name)
    });
    Ok(())
}

pub(super) fn seq(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let is_padded = call.arguments.first().is_some_and(|it| it == "-w");
    let numbers: Option<Vec<i32>> = call.arguments[is_padded.into()..]
        .iter()
        .map(|it| it.parse().ok())
        .collect();
    let (first, step, last) = match numbers.as_deref() {
        Some(&[last]) => (1, 1, last),
        Some(&[first, last]) => (first, 1, last),
        Some(&[first, step, last]) => (first, step, last),
        _ => {
            return Err(Stop::unsupported(format!(
                "seq {}",
                call.arguments.join(" ")
            )));
        }
    };
    let width = if is_padded {
        first.to_string().len().max(last.to_string().len())
    } else {
        0
    };
    let numbers = std::iter::successors(Some(first), |it| it.checked_add(step));
    for number in numbers.take_while(|it| if step < 0 { *it >= last } else { *it <= last }) {
        files.spend(1).map_err(|_| Abort::TooLong)?;
        call.print(format!("{number:0width$}"));
    }
    Ok(())
}

/// Supports only integers.
pub(super) fn expr(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    const OPERATORS: [&str; 13] = [
        "+", "-", "*", "/", "%", "(", ")", "<", "<=", ">", ">=", "!=", "=",
    ];
    let text = call.arguments.join(" ");
    let word = |word: &String| match word.parse::<i64>() {
        Ok(number) => Ok(number.to_string()),
        Err(_) if word == "=" => Ok("==".into()),
        Err(_) if OPERATORS.contains(&word.as_str()) => Ok(word.clone()),
        Err(_) => Err(Stop::unsupported(format!("expr {text}"))),
    };
    let words = call
        .arguments
        .iter()
        .map(word)
        .collect::<Result<Vec<_>>>()?;
    call.status = 2;
    let value = arithmetic::evaluate(&words.join(" "), call.environment)?;
    call.print(value);
    call.status = (value == 0).into();
    Ok(())
}

pub(super) fn yes(call: &mut Call<'_>, _: &mut Files<'_>) -> Result {
    let line = call.options("+")?.operands_or("y").join(" ") + "\n";
    call.write(STDOUT, line.repeat(1024_usize.div_ceil(line.len())));
    Err(Stop::Wait(Wait::Until(call.now)))
}
