//! A bit set of up to 64 items. It needs to be fast, because a placement is queried thousands of
//! times.

use core::fmt;
use core::marker::PhantomData;
use serde::{Deserialize, Serialize};

/// An ID that is numbered from 0 and never reused.
pub trait Numbered: Copy {
    /// Returns the ID's number.
    fn number(self) -> u8;
    /// Returns the ID with this number.
    fn numbered(number: u8) -> Self;
}

/// A set of IDs, ordered by number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Set<T> {
    bits: u64,
    of: PhantomData<T>,
}

impl<T> Set<T> {
    /// The maximum number of items.
    pub const MOST: usize = 64;

    /// The empty set.
    pub const EMPTY: Set<T> = Set::of_bits(0);

    const fn of_bits(bits: u64) -> Set<T> {
        Set { bits, of: PhantomData }
    }

    /// Returns the set of the first `count` items.
    #[must_use]
    pub const fn first(count: usize) -> Set<T> {
        Set::of_bits(if count >= Set::<T>::MOST { u64::MAX } else { (1 << count) - 1 })
    }

    /// Returns the number of items in the set.
    #[must_use]
    pub const fn len(self) -> usize {
        self.bits.count_ones() as usize
    }

    /// Returns `true` if the set has no items.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.bits == 0
    }

    /// Returns the items that are in either set.
    #[must_use]
    pub const fn and(self, other: Set<T>) -> Set<T> {
        Set::of_bits(self.bits | other.bits)
    }

    /// Returns the items that are in both sets.
    #[must_use]
    pub const fn within(self, other: Set<T>) -> Set<T> {
        Set::of_bits(self.bits & other.bits)
    }

    /// Returns the items that are in `self` but not in `other`.
    #[must_use]
    pub const fn without(self, other: Set<T>) -> Set<T> {
        Set::of_bits(self.bits & !other.bits)
    }

    /// Returns `true` if all items of `self` are in `other`.
    #[must_use]
    pub const fn inside(self, other: Set<T>) -> bool {
        self.bits & !other.bits == 0
    }
}

impl<T: Numbered> Set<T> {
    /// Returns the set that contains only this item.
    #[must_use]
    pub fn one(thing: T) -> Set<T> {
        Set::of_bits(1 << (thing.number() & 63))
    }

    /// Returns the set with the item added.
    #[must_use]
    pub fn with(self, thing: T) -> Set<T> {
        self.and(Set::one(thing))
    }

    /// Returns `true` if the set contains the item.
    #[must_use]
    pub fn has(self, thing: T) -> bool {
        Set::one(thing).inside(self)
    }

    /// Returns the set without the item, with all higher numbers shifted down by one.
    #[must_use]
    pub fn closed(self, gone: T) -> Set<T> {
        let before = Set::first(usize::from(gone.number()));
        self.within(before).and(Set::of_bits(self.without(before).bits >> 1 & !before.bits))
    }

    /// Returns the item with the lowest number.
    #[must_use]
    pub fn least(self) -> Option<T> {
        (self.bits != 0).then(|| T::numbered(self.bits.trailing_zeros() as u8))
    }

    /// Returns the items in ascending order.
    pub fn iter(self) -> impl Iterator<Item = T> + Clone {
        let mut rest = self.bits;
        core::iter::from_fn(move || {
            let next = Set::of_bits(rest).least();
            rest &= rest.wrapping_sub(1);
            next
        })
    }
}

impl<T> Default for Set<T> {
    fn default() -> Set<T> {
        Set::EMPTY
    }
}

impl<T: Numbered> FromIterator<T> for Set<T> {
    fn from_iter<I: IntoIterator<Item = T>>(things: I) -> Set<T> {
        things.into_iter().fold(Set::EMPTY, Set::with)
    }
}

impl<T: Numbered> fmt::Debug for Set<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter().map(Numbered::number)).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec::Vec;

    impl Numbered for u8 {
        fn number(self) -> u8 {
            self
        }
        fn numbered(number: u8) -> u8 {
            number
        }
    }

    #[test]
    fn a_set_has_both_ends() {
        let ends: Set<u8> = [63, 0, 63].into_iter().collect();
        assert_eq!((ends.len(), ends.least()), (2, Some(0)));
        assert_eq!(ends.iter().collect::<Vec<_>>(), [0, 63]);
        assert_eq!(Set::<u8>::first(64).len(), 64);
        assert_eq!(Set::<u8>::first(3).without(Set::one(1)).iter().collect::<Vec<_>>(), [0, 2]);
        assert_eq!(Set::<u8>::EMPTY.iter().next(), None);
        assert_eq!(ends.closed(0).iter().collect::<Vec<_>>(), [62]);
        assert_eq!(ends.closed(63).iter().collect::<Vec<_>>(), [0]);
        assert_eq!(Set::<u8>::first(4).closed(1).iter().collect::<Vec<_>>(), [0, 1, 2]);
    }
}
