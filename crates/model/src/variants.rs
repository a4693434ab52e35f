//! Lists the variants of an enum as an array.

use strum::VariantArray;

/// Returns all variants of `T` in declaration order. Unlike [`VariantArray::VARIANTS`], the result
/// can be iterated and mapped by value.
///
/// # Panics
/// Panics if `T` does not have exactly `N` variants. In a constant, this is a compile error.
#[must_use]
pub const fn variants<T: VariantArray + Copy, const N: usize>() -> [T; N] {
    *T::VARIANTS
        .as_array()
        .expect("the array length must be the number of variants")
}
