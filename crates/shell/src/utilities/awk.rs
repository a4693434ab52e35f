//! The one-line form of `awk` that picks columns: `[CONDITION] [{print ITEM, …}]`.

use super::filters::{lines, pay_for_search};
use crate::call::Call;
use crate::error::{Abort, Result, Stop};
use crate::files::Files;
use crate::limits;
use crate::pattern::{regex, translate, unescape};

/// A field, `NR`, `NF`, a string or an integer.
const ITEM: &str = r#"\$\d+|\$NF|NR|NF|"[^"]*"|\d+"#;

pub(super) fn awk(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let mut options = call.options("+F:")?;
    let program = options.first_and_rest()?.0.clone();
    options.operands.remove(0);
    let condition = format!(r"(!?)/([^/]+)/|({ITEM}) *(==|!=|>=|<=|>|<) *({ITEM})");
    let syntax = regex(
        &format!(r"^\s*(?:{condition})?\s*(?:\{{\s*print((?:[ ,]|{ITEM})*);?\s*\}})?\s*$"),
        false,
    )?;
    let parts = syntax
        .captures(&program)
        .ok_or_else(|| Stop::unsupported(format!("awk '{program}'")))?;
    let part = |index| parts.get(index).map_or("", |it| it.as_str());
    let pattern = regex(&translate(part(2), true), false)?;
    let tokens = regex(&format!(",|{ITEM}"), false)?;
    let printed = Vec::from_iter(
        tokens
            .find_iter(if part(6).trim().is_empty() {
                "$0"
            } else {
                part(6)
            })
            .map(|it| it.as_str()),
    );
    let separator = match options.value('F').filter(|it| *it != " ") {
        Some(text) if text.len() == 1 => Some(regex(&regex_lite::escape(text), false)?),
        text => text
            .map(|it| regex(&translate(it, true), false))
            .transpose()?,
    };
    let mut number: u64 = call.recall().unwrap_or(0);
    for line in lines(&call.read_lines(files, &options)?) {
        files
            .spend((printed.len() * line.len() + program.len()) as u64 / limits::BYTES_PER_STEP)
            .map_err(|_| Abort::TooLong)?;
        for regex in separator.iter().chain([&pattern]) {
            pay_for_search(files, regex, line.len(), true)?;
        }
        number += 1;
        let fields: Vec<&str> = separator.as_ref().map_or_else(
            || line.split_whitespace().collect(),
            |it| it.split(line).collect(),
        );
        let value = |item: &str| match (
            item,
            item.strip_prefix('$')
                .map(|it| it.parse().unwrap_or(fields.len())),
        ) {
            (_, Some(0)) => line.into(),
            (_, Some(index)) => fields.get(index - 1).copied().unwrap_or_default().into(),
            (",", _) => " ".into(),
            ("NR", _) => number.to_string(),
            ("NF", _) => fields.len().to_string(),
            _ => String::from_utf8_lossy(&unescape(item.trim_matches('"')).0).into_owned(),
        };
        let (left, right) = (value(part(3)), value(part(5)));
        let order = left
            .parse::<f64>()
            .ok()
            .zip(right.parse().ok())
            .map_or(left.cmp(&right), |(a, b)| a.total_cmp(&b));
        let is_selected = match part(4) {
            "" => pattern.is_match(line) == part(1).is_empty(),
            "==" => order.is_eq(),
            "!=" => order.is_ne(),
            "<" => order.is_lt(),
            "<=" => order.is_le(),
            ">" => order.is_gt(),
            _ => order.is_ge(),
        };
        if is_selected {
            call.print(printed.iter().map(|it| value(it)).collect::<String>());
        }
    }
    call.remember(number);
    call.wait_for_lines(&options)
}
