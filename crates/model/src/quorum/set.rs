//! A bit set of up to 64 IDs, used for sets of etcd members and of failure domains. It needs to be
//! fast, because analyzing the fault tolerance of a cluster takes thousands of set operations.

use core::fmt;
use core::marker::PhantomData;
use serde::{Deserialize, Serialize};

/// An ID that is numbered from 0. In a [`BitSet`], its number must be below [`BitSet::CAPACITY`].
pub trait Numbered: Copy {
    /// Returns the ID's number.
    fn number(self) -> u8;
    /// Returns the ID with this number.
    fn numbered(number: u8) -> Self;
}

/// A set of IDs, ordered by number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct BitSet<T> {
    bits: u64,
    marker: PhantomData<T>,
}

impl<T> BitSet<T> {
    /// The maximum number of items.
    pub const CAPACITY: usize = 64;

    /// The empty set.
    pub const EMPTY: BitSet<T> = BitSet::from_bits(0);

    const fn from_bits(bits: u64) -> BitSet<T> {
        BitSet {
            bits,
            marker: PhantomData,
        }
    }

    /// Returns the set of the first `count` items.
    #[must_use]
    pub const fn first_n(count: usize) -> BitSet<T> {
        BitSet::from_bits(if count >= BitSet::<T>::CAPACITY {
            u64::MAX
        } else {
            (1 << count) - 1
        })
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
    pub const fn union(self, other: BitSet<T>) -> BitSet<T> {
        BitSet::from_bits(self.bits | other.bits)
    }

    /// Returns the items that are in both sets.
    #[must_use]
    pub const fn intersection(self, other: BitSet<T>) -> BitSet<T> {
        BitSet::from_bits(self.bits & other.bits)
    }

    /// Returns the items that are in `self` but not in `other`.
    #[must_use]
    pub const fn difference(self, other: BitSet<T>) -> BitSet<T> {
        BitSet::from_bits(self.bits & !other.bits)
    }

    /// Returns `true` if all items of `self` are in `other`.
    #[must_use]
    pub const fn is_subset(self, other: BitSet<T>) -> bool {
        (self.bits & !other.bits) == 0
    }
}

impl<T: Numbered> BitSet<T> {
    /// Returns the set that contains only this item.
    #[must_use]
    pub fn singleton(item: T) -> BitSet<T> {
        BitSet::from_bits(1 << (usize::from(item.number()) % BitSet::<T>::CAPACITY))
    }

    /// Returns the set with the item added.
    #[must_use]
    pub fn with(self, item: T) -> BitSet<T> {
        self.union(BitSet::singleton(item))
    }

    /// Returns `true` if the set contains the item.
    #[must_use]
    pub fn contains(self, item: T) -> bool {
        BitSet::singleton(item).is_subset(self)
    }

    /// Returns the item with the lowest number.
    #[must_use]
    pub fn lowest(self) -> Option<T> {
        (self.bits != 0).then(|| T::numbered(self.bits.trailing_zeros() as u8))
    }

    /// Returns the items in ascending order.
    pub fn iter(self) -> impl Iterator<Item = T> + Clone {
        let mut rest = self.bits;
        core::iter::from_fn(move || {
            let next = BitSet::from_bits(rest).lowest();
            // Clear the lowest set bit.
            rest &= rest.wrapping_sub(1);
            next
        })
    }
}

impl<T> Default for BitSet<T> {
    fn default() -> BitSet<T> {
        BitSet::EMPTY
    }
}

impl<T: Numbered> FromIterator<T> for BitSet<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> BitSet<T> {
        items.into_iter().fold(BitSet::EMPTY, BitSet::with)
    }
}

impl<T: Numbered> fmt::Debug for BitSet<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set()
            .entries(self.iter().map(Numbered::number))
            .finish()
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
    fn bit_set_handles_first_and_last_index() {
        let set: BitSet<u8> = [63, 0, 63].into_iter().collect();
        assert_eq!((set.len(), set.lowest()), (2, Some(0)));
        assert_eq!(set.iter().collect::<Vec<_>>(), [0, 63]);
        assert_eq!(BitSet::<u8>::first_n(64).len(), 64);
        let difference = BitSet::<u8>::first_n(3).difference(BitSet::singleton(1));
        assert_eq!(difference.iter().collect::<Vec<_>>(), [0, 2]);
        assert_eq!(BitSet::<u8>::EMPTY.iter().next(), None);
    }
}
