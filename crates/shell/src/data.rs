//! The contents of a file or a pipe.

use crate::error::Abort;
use crate::limits;
use std::rc::Rc;

/// Appending to a clone copies at most this many bytes.
const EXTENT_BYTES: usize = 8192;

/// A sequence of bytes. Clones share memory, and a run of zeros takes none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Data {
    extents: Vec<Extent>,
    len: u64,
    allocated: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Extent {
    Bytes(Rc<Vec<u8>>),
    Zeros(u64),
}

impl<T: AsRef<[u8]>> From<T> for Data {
    fn from(bytes: T) -> Data {
        let mut data = Data::default();
        data.push(bytes.as_ref());
        data
    }
}

impl Data {
    /// Returns whether both start with the same memory, as a file and its copy by `cp` do.
    #[must_use]
    pub fn shares_memory_with(&self, other: &Data) -> bool {
        match (self.extents.first(), other.extents.first()) {
            (Some(Extent::Bytes(own)), Some(Extent::Bytes(other))) => Rc::ptr_eq(own, other),
            _ => false,
        }
    }

    /// Returns the length in bytes.
    #[must_use]
    pub fn len(&self) -> u64 {
        self.len
    }

    /// Returns whether there are no bytes.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the number of bytes that take memory.
    pub(crate) fn allocated(&self) -> u64 {
        self.allocated
    }

    /// Appends bytes.
    pub fn push(&mut self, bytes: &[u8]) {
        self.len = self.len.saturating_add(bytes.len() as u64);
        self.allocated += bytes.len() as u64;
        for chunk in bytes.chunks(EXTENT_BYTES) {
            match self.extents.last_mut() {
                Some(Extent::Bytes(last)) if last.len() + chunk.len() <= EXTENT_BYTES => {
                    Rc::make_mut(last).extend(chunk);
                }
                _ => self.extents.push(Extent::Bytes(Rc::new(chunk.into()))),
            }
        }
    }

    pub(crate) fn push_zeros(&mut self, count: u64) {
        self.len = self.len.saturating_add(count);
        match self.extents.last_mut() {
            Some(Extent::Zeros(last)) => *last = last.saturating_add(count),
            _ => self
                .extents
                .extend((count > 0).then_some(Extent::Zeros(count))),
        }
    }

    /// Appends other data.
    pub fn append(&mut self, other: &Data) {
        if self.is_empty() {
            return self.clone_from(other);
        }
        for extent in &other.extents {
            match extent {
                Extent::Bytes(bytes) => self.push(bytes),
                Extent::Zeros(count) => self.push_zeros(*count),
            }
        }
    }

    /// Returns up to `count` bytes from the offset `start`.
    #[must_use]
    pub fn slice(&self, mut start: u64, count: u64) -> Data {
        let mut slice = Data::default();
        for extent in &self.extents {
            let len = match extent {
                Extent::Bytes(bytes) => bytes.len() as u64,
                Extent::Zeros(count) => *count,
            };
            let skipped = start.min(len);
            let taken = (len - skipped).min(count - slice.len);
            start -= skipped;
            match extent {
                Extent::Zeros(_) => slice.push_zeros(taken),
                Extent::Bytes(_) if taken == len => {
                    slice.extents.push(extent.clone());
                    slice.len += len;
                    slice.allocated += len;
                }
                Extent::Bytes(bytes) => slice.push(&bytes[skipped as usize..][..taken as usize]),
            }
        }
        slice
    }

    /// Returns the bytes in pieces.
    pub(crate) fn chunks(&self) -> impl Iterator<Item = &[u8]> {
        static ZEROS: [u8; 512] = [0; 512];
        self.extents.iter().flat_map(|extent| {
            let (bytes, len): (&[u8], u64) = match extent {
                Extent::Bytes(bytes) => (bytes, bytes.len() as u64),
                Extent::Zeros(count) => (&ZEROS, *count),
            };
            let size = bytes.len() as u64;
            (0..len.div_ceil(size))
                .map(move |index| &bytes[..(len - index * size).min(size) as usize])
        })
    }

    /// Returns the length of the first `count` lines, or `None` if there are fewer. Fails if it has
    /// to search more than [`limits::TEXT_BYTES`].
    pub(crate) fn end_of_line(&self, count: u64) -> Result<Option<u64>, Abort> {
        let bytes = self.chunks().flatten().take(limits::TEXT_BYTES as usize);
        let ends = (1..).zip(bytes).filter(|(_, byte)| **byte == b'\n');
        let mut ends = std::iter::once(0).chain(ends.map(|(end, _)| end));
        match ends.nth(usize::try_from(count).unwrap_or(usize::MAX)) {
            None if self.len > limits::TEXT_BYTES => Err(Abort::TooLarge),
            end => Ok(end),
        }
    }

    /// Compares the bytes. Runs of zeros take no time.
    pub(crate) fn is_same(&self, other: &Data) -> bool {
        // The bytes other than zero, with their offsets.
        fn nonzero(data: &Data) -> impl Iterator<Item = (u64, u8)> {
            let mut offset = 0_u64;
            data.extents.iter().flat_map(move |extent| {
                let (bytes, len): (&[u8], u64) = match extent {
                    Extent::Bytes(bytes) => (bytes, bytes.len() as u64),
                    Extent::Zeros(count) => (&[], *count),
                };
                let start = offset;
                offset = offset.saturating_add(len);
                let offsets = (0..).map(move |index| start.saturating_add(index));
                offsets.zip(bytes.iter().copied()).filter(|it| it.1 != 0)
            })
        }
        self.len == other.len && nonzero(self).eq(nonzero(other))
    }

    /// Returns the bytes.
    ///
    /// # Errors
    /// Fails if there are more than [`limits::TEXT_BYTES`].
    pub fn bytes(&self) -> Result<Vec<u8>, Abort> {
        if self.len > limits::TEXT_BYTES {
            return Err(Abort::TooLarge);
        }
        Ok(Vec::from_iter(self.chunks()).concat())
    }

    /// Returns the bytes as text, with U+FFFD for those that are not UTF-8.
    ///
    /// # Errors
    /// As for [`Data::bytes`].
    pub fn text(&self) -> Result<String, Abort> {
        Ok(String::from_utf8_lossy(&self.bytes()?).into())
    }
}
