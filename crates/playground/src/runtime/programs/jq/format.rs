//! Formats the values of jaq as jq 1.7 does.

use jaq_core::ValT;
use jaq_json::{Num, Val, write};
use tsunagu_shell::{Options, Result, Stop};

/// From this size on, jq prints a whole number with an exponent.
const EXPONENT_THRESHOLD: f64 = 1e17;

/// Returns a result of the filter as it is printed, with its newline.
pub(super) fn render(value: &Val, options: &Options) -> Result<Vec<u8>> {
    let is_pretty = !options.has('c');
    let is_joined = options.has('j');
    let style = write::Pp {
        indent: is_pretty.then(|| "  ".into()),
        sep_space: is_pretty,
        sort_keys: options.has('S'),
        ..Default::default()
    };

    let mut bytes = Vec::new();
    match value {
        Val::TStr(text) if is_joined || options.has('r') => bytes.extend_from_slice(text),
        _ => write::write(&mut bytes, &style, 0, &normalize(value)).map_err(Stop::failed)?,
    }
    if !is_joined {
        bytes.push(b'\n');
    }
    Ok(bytes)
}

/// Formats a value as compact JSON, but a string without quotes.
pub(super) fn plain(value: Val) -> String {
    match value {
        Val::TStr(bytes) => String::from_utf8_lossy(&bytes).into(),
        _ => normalize(&value).to_string(),
    }
}

/// Makes computed numbers print as in jq: `2` for `2.0`, and `null` for NaN.
pub(super) fn normalize(value: &Val) -> Val {
    match value {
        Val::Num(Num::Float(number)) if number.is_nan() => Val::Null,
        Val::Num(Num::Float(number))
            if number.fract() == 0.0 && number.abs() < EXPONENT_THRESHOLD =>
        {
            Val::from_num(&number.to_string()).unwrap_or_default()
        }
        Val::Arr(elements) => elements.iter().map(normalize).collect(),
        Val::Obj(fields) => {
            let fields = fields.iter();
            Val::obj(
                fields
                    .map(|(key, field)| (key.clone(), normalize(field)))
                    .collect(),
            )
        }
        _ => value.clone(),
    }
}
