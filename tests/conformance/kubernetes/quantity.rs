//! Parsing and comparison of quantities.
//!
//! Known differences: artifacts of 64-bit arithmetic are not reproduced. Where a row says that its
//! number is inexact, ours is exact. A suffix that upstream `String` drops beyond `E` is kept.
//! Upstream `String` returns some inputs verbatim, whereas ours are always canonical.

use super::{same, text};
use serde_json::Value;
use tsunagu_model::cluster::{BadQuantity, Quantity};

pub(crate) fn parse(row: &Value) -> Result<(), String> {
    let input = row["input"].as_str().unwrap();
    // Upstream parses the text between the JSON quotes without decoding escapes.
    let json = serde_json::to_string(input).unwrap();
    let field = Quantity::parse(json[1..json.len() - 1].trim());
    same("json_ok", row["json_ok"].as_bool().unwrap(), field.is_ok())?;
    if let Ok(field) = field {
        canonical("json_canonical", text(&row["json_canonical"]), &field)?;
    }
    let quantity = match Quantity::parse(input) {
        Ok(quantity) => quantity,
        Err(bad) => {
            let told = if bad == BadQuantity::Suffix { "suffix" } else { "format" };
            return same("error", (false, text(&row["error"])), (row["ok"] == true, told));
        }
    };
    same("ok", row["ok"].as_bool().unwrap(), true)?;
    same("sign", row["sign"].as_i64().unwrap(), i64::from(quantity.sign()))?;
    same("format", text(&row["format"]).to_owned(), format!("{:?}", quantity.format()))?;
    canonical("canonical", text(&row["canonical"]), &quantity)?;
    if text(&row["string"]) != input {
        canonical("string", text(&row["string"]), &quantity)?;
    }
    let value = quantity.value();
    same("value_fits", row["value_fits"].as_bool().unwrap(), value.is_some())?;
    match (&row["value_exact"], value) {
        (Value::String(exact), None) if exact == "long" => Ok(()),
        (Value::String(exact), None) => same("exact", exact, &exactly(&quantity)),
        (Value::String(exact), Some(value)) => same("exact", exact, &value.to_string()),
        (_, value) => same("value", row["value"].as_i64(), value),
    }
}

/// Compares the canonical form, allowing for a suffix that upstream drops.
fn canonical(what: &str, expected: &str, seen: &Quantity) -> Result<(), String> {
    let seen = seen.to_string();
    let beyond = seen.strip_suffix('E').filter(|digits| digits.ends_with("000"));
    match beyond {
        Some(digits) => same(what, expected, digits.trim_end_matches("000")),
        None => same(what, expected, &seen),
    }
}

/// Formats the whole-number value with all its digits and no suffix.
fn exactly(quantity: &Quantity) -> String {
    let whole = quantity.whole().to_string();
    let letters = whole.find(|c: char| !c.is_ascii_digit() && c != '-').unwrap_or(whole.len());
    let zeros = match &whole[letters..] {
        "" => 0,
        power if power.len() > 1 => power[1..].parse().unwrap(),
        suffix => 3 + 3 * "kMGTPE".find(suffix).unwrap(),
    };
    whole[..letters].to_owned() + &"0".repeat(zeros)
}

pub(crate) fn compare(row: &Value) -> Result<(), String> {
    let [a, b] = ["a", "b"].map(|key| Quantity::parse(text(&row[key])).unwrap());
    same("cmp", row["cmp"].as_i64().unwrap(), a.cmp(&b) as i64)?;
    same("equal", row["equal"].as_bool().unwrap(), a == b)
}
