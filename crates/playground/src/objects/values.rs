//! The values that a manifest may write as a number or as a string: `Quantity` and `IntOrString`,
//! and durations.
//!
//! Source: Kubernetes v1.34 `apimachinery/pkg/api/resource` and `apimachinery/pkg/util/intstr`.

use crate::json::plain;
use serde_json::Value;
use tsunagu_manifests::IntOrPercent;
use tsunagu_model::cluster::Quantity;
use tsunagu_model::time::Millis;

/// The longest duration, in seconds. A larger value in a manifest is clamped to this, because it
/// could overflow as milliseconds.
pub(crate) const MAX_SECONDS: u64 = u32::MAX as u64;

/// Converts a number of seconds from a manifest to milliseconds, after clamping it to
/// [`MAX_SECONDS`].
pub(crate) fn duration(seconds: u64) -> Millis {
    Millis::secs(seconds.min(MAX_SECONDS))
}

/// Reads a number of pods such as `1` or `25%`. A missing one is 0.
pub(crate) fn int_or_percent(value: &Value) -> IntOrPercent {
    plain(value).parse().unwrap_or(IntOrPercent::Int(0))
}

/// Reads a quantity such as `1Gi`, unless it is missing or malformed.
pub(crate) fn quantity(value: &Value) -> Option<Quantity> {
    Quantity::parse(&plain(value)).ok()
}

/// Reads a [`quantity`] in thousandths of its unit.
pub(crate) fn milli_value(value: &Value) -> Option<u64> {
    Some(quantity(value)?.milli_value())
}

/// Divides `amount`, which is in thousandths of a resource's unit, by the `divisor` of a
/// `resourceFieldRef`, and rounds up.
pub(crate) fn in_units_of(divisor: &Value, amount: u64) -> u64 {
    let divisor = milli_value(divisor).filter(|divisor| *divisor > 0);
    amount.div_ceil(divisor.unwrap_or(1000))
}

/// Converts a quantity to bytes, saturating at `u64::MAX`.
pub(crate) fn bytes(size: &Quantity) -> u64 {
    size.value()
        .and_then(|bytes| bytes.try_into().ok())
        .unwrap_or(u64::MAX)
}

/// Formats thousandths of a resource's unit with a decimal or a binary suffix, whichever is
/// shorter.
pub(crate) fn format_resource(amount: u64) -> String {
    let decimal = Quantity::parse(&format!("{amount}m")).ok();
    let binary = amount
        .is_multiple_of(1000)
        .then(|| Quantity::from_bytes(amount / 1000));
    binary
        .into_iter()
        .chain(decimal)
        .map(|quantity| quantity.to_string())
        .min_by_key(String::len)
        .unwrap_or_default()
}
