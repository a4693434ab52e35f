//! The value of a field such as `maxUnavailable`.

/// A number of pods, or a percentage of a total.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IntOrPercent {
    /// A number such as `1`.
    Int(u32),
    /// A percentage such as `25%`.
    Percent(u32),
}

impl IntOrPercent {
    /// Returns the number of pods, with a percentage of `total` rounded down.
    pub fn round_down(self, total: u32) -> u32 {
        match self {
            IntOrPercent::Int(count) => count,
            IntOrPercent::Percent(percent) => percent.saturating_mul(total) / 100,
        }
    }

    /// Returns the number of pods, with a percentage of `total` rounded up.
    pub fn round_up(self, total: u32) -> u32 {
        match self {
            IntOrPercent::Int(count) => count,
            IntOrPercent::Percent(percent) => percent.saturating_mul(total).div_ceil(100),
        }
    }
}

impl std::str::FromStr for IntOrPercent {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<IntOrPercent, Self::Err> {
        match text.strip_suffix('%') {
            Some(percent) => percent.parse().map(IntOrPercent::Percent),
            None => text.parse().map(IntOrPercent::Int),
        }
    }
}
