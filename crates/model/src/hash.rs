//! A small non-cryptographic hash for tables and checksums.

/// Computes 32-bit FNV-1a. The `cluster` module also has FNV-1, which multiplies first, to match
/// external-provisioner.
pub(crate) fn fnv_1a(bytes: &[u8]) -> u32 {
    bytes.iter().fold(0x811c_9dc5, |hash, &byte| {
        (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)
    })
}
