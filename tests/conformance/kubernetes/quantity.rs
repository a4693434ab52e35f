//! Parsing and comparison of quantities.
//!
//! The model differs from apimachinery in these known ways:
//!
//! - It returns the exact value where upstream's 64-bit arithmetic does not.
//! - It keeps the suffix of quantities of 1000E and above, which upstream's `String` drops.
//! - It always prints the canonical form, whereas upstream's `String` returns some inputs verbatim.

use super::{check_eq, text};
use serde_json::Value;
use tsunagu_model::cluster::{ParseQuantityError, Quantity};

/// Checks the model against one row of test vectors: the results that apimachinery returned for
/// `row["input"]`, both as a JSON field and as a plain string.
pub(crate) fn check_parse(row: &Value) -> Result<(), String> {
    let input = row["input"].as_str().unwrap();
    // Upstream parses the text between the JSON quotes without decoding escapes.
    let json = serde_json::to_string(input).unwrap();
    let field = Quantity::parse(json[1..json.len() - 1].trim());
    check_eq("json_ok", row["json_ok"].as_bool().unwrap(), field.is_ok())?;
    if let Ok(field) = field {
        check_canonical("json_canonical", text(&row["json_canonical"]), &field)?;
    }
    let quantity = match Quantity::parse(input) {
        Ok(quantity) => quantity,
        Err(error) => {
            let error_kind = if error == ParseQuantityError::Suffix {
                "suffix"
            } else {
                "format"
            };
            let upstream_accepts = row["ok"] == true;
            check_eq("ok", upstream_accepts, false)?;
            return check_eq("error", text(&row["error"]), error_kind);
        }
    };
    check_eq("ok", row["ok"].as_bool().unwrap(), true)?;
    check_eq(
        "sign",
        row["sign"].as_i64().unwrap(),
        i64::from(quantity.sign()),
    )?;
    check_eq(
        "format",
        text(&row["format"]).to_owned(),
        format!("{:?}", quantity.format()),
    )?;
    check_canonical("canonical", text(&row["canonical"]), &quantity)?;
    // Skip the inputs that upstream's `String` returns verbatim.
    if text(&row["string"]) != input {
        check_canonical("string", text(&row["string"]), &quantity)?;
    }
    let value = quantity.value();
    check_eq(
        "value_fits",
        row["value_fits"].as_bool().unwrap(),
        value.is_some(),
    )?;
    match (&row["value_exact"], value) {
        // The vectors record `long` in place of a value that has too many digits.
        (Value::String(exact), None) if exact == "long" => Ok(()),
        (Value::String(exact), None) => check_eq("exact", exact, &exact_digits(&quantity)),
        (Value::String(exact), Some(value)) => check_eq("exact", exact, &value.to_string()),
        (_, value) => check_eq("value", row["value"].as_i64(), value),
    }
}

/// Compares the canonical form. There is no suffix above `E`, so upstream drops the multiplier and
/// prints `1` where the model prints `1000E`.
fn check_canonical(label: &str, expected: &str, actual: &Quantity) -> Result<(), String> {
    let actual = actual.to_string();
    let beyond_exa = actual
        .strip_suffix('E')
        .filter(|digits| digits.ends_with("000"));
    match beyond_exa {
        Some(digits) => check_eq(label, expected, digits.trim_end_matches("000")),
        None => check_eq(label, expected, &actual),
    }
}

/// Formats the whole-number value with all its digits and no suffix.
fn exact_digits(quantity: &Quantity) -> String {
    let whole = quantity.round_to_bytes().to_string();
    let suffix_start = whole
        .find(|c: char| !c.is_ascii_digit() && c != '-')
        .unwrap_or(whole.len());
    let zeros = match &whole[suffix_start..] {
        "" => 0,
        exponent if exponent.len() > 1 => exponent[1..].parse().unwrap(),
        // Each SI suffix adds three zeros.
        suffix => 3 * (1 + "kMGTPE".find(suffix).unwrap()),
    };
    whole[..suffix_start].to_owned() + &"0".repeat(zeros)
}

pub(crate) fn check_compare(row: &Value) -> Result<(), String> {
    let [a, b] = ["a", "b"].map(|key| Quantity::parse(text(&row[key])).unwrap());
    check_eq("cmp", row["cmp"].as_i64().unwrap(), a.cmp(&b) as i64)?;
    check_eq("equal", row["equal"].as_bool().unwrap(), a == b)
}
