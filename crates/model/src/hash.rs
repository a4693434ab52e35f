//! Small non-cryptographic hashes for tables and checksums.

const FNV_OFFSET_BASIS: u32 = 0x811c_9dc5;
const FNV_PRIME: u32 = 0x0100_0193;

/// Computes 32-bit FNV-1, like Go's `fnv.New32`.
pub(crate) fn fnv_1(bytes: &[u8]) -> u32 {
    bytes.iter().fold(FNV_OFFSET_BASIS, |hash, &byte| {
        hash.wrapping_mul(FNV_PRIME) ^ u32::from(byte)
    })
}

/// Computes 32-bit FNV-1a.
pub(crate) fn fnv_1a(bytes: &[u8]) -> u32 {
    continue_fnv_1a(FNV_OFFSET_BASIS, bytes)
}

/// Computes 32-bit FNV-1a of the concatenation of several strings.
pub(crate) fn fnv_1a_all<'a>(parts: impl IntoIterator<Item = &'a str>) -> u32 {
    let parts = parts.into_iter().map(str::as_bytes);
    parts.fold(FNV_OFFSET_BASIS, continue_fnv_1a)
}

fn continue_fnv_1a(hash: u32, bytes: &[u8]) -> u32 {
    bytes.iter().fold(hash, |hash, &byte| {
        (hash ^ u32::from(byte)).wrapping_mul(FNV_PRIME)
    })
}
