//! Converts the body of an older link to the current encoding of its figure.
//!
//! The older encodings are written out here as numbers, so that a change to a figure's own types
//! cannot change their meaning. `tests/stored` has samples of each.

use super::{LinkError, read, write};
use crate::late_binding::cold_start;
use crate::outage::request_path;
use crate::quorum::{self, majority};
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

/// Returns the version that introduced the current encoding of a figure's state.
pub(super) fn body_version(figure: &str) -> u8 {
    match figure {
        majority::SLUG => 3,
        request_path::SLUG | cold_start::SLUG | quorum::SLUG => 2,
        _ => 1,
    }
}

/// Returns the body of a link of this version in the current encoding.
pub(super) fn upgrade(figure: &str, version: u8, body: &str) -> Result<String, LinkError> {
    match (figure, version) {
        (request_path::SLUG, 1) => request_path_from_1(body),
        (cold_start::SLUG, 1) => cold_start_from_1(body),
        (quorum::SLUG, 1) => quorum_from_1(body),
        (majority::SLUG, 1 | 2) => majority_from_1(body),
        _ => Ok(body.into()),
    }
}

/// Version 1 has two encodings: the one part that is down, and the clicks of version 2. A click
/// takes two bytes, so no body is valid in both.
fn request_path_from_1(body: &str) -> Result<String, LinkError> {
    let Ok(Some(part)) = read::<Option<u8>>(body) else {
        return Ok(body.into());
    };
    let parts: &[u8] = match part {
        // etcd had lost its two members in site A, which are m1 and m2.
        0 => &[5, 6],
        // The load balancer.
        1 => &[0],
        // The VPN.
        2 => &[1],
        // Site B had lost its only node. It has two now, so the spare fails before node-b1.
        3 => &[3, 2],
        // The storage.
        4 => &[4],
        _ => return Err(LinkError::InvalidState),
    };
    let tick = 0_usize;
    Ok(write(&Vec::from_iter(
        parts.iter().map(|part| (part, tick)),
    )))
}

/// Version 1 has two encodings: the conditions of each race, of which the figure showed the last,
/// and the arrivals of version 2. An arrival takes two bytes or more, so only the empty list is
/// valid in both.
fn cold_start_from_1(body: &str) -> Result<String, LinkError> {
    let Some(conditions) = read::<Vec<u8>>(body).ok().and_then(|mut races| races.pop()) else {
        return Ok(body.into());
    };
    let (count, is_new_user) = match conditions {
        // The user had a volume. The figure no longer distinguishes a cached image, which was 2.
        0 | 2 => (1, false),
        // The volume had to be provisioned.
        1 => (1, true),
        // The pool was empty, so three users take its pods first.
        3 => (4, false),
        _ => return Err(LinkError::InvalidState),
    };
    let at = 0_u64;
    Ok(write(&vec![(at, is_new_user); count]))
}

/// Version 2 ends with the placement that the reader has switched from, which is `None` here.
fn quorum_from_1(body: &str) -> Result<String, LinkError> {
    let mut bytes = URL_SAFE_NO_PAD
        .decode(body)
        .map_err(|_| LinkError::InvalidState)?;
    bytes.push(0);
    Ok(URL_SAFE_NO_PAD.encode(bytes))
}

/// Version 3 adds the leader before the failure, which used to be the first member.
fn majority_from_1(body: &str) -> Result<String, LinkError> {
    Ok(write(&(read::<Option<u8>>(body)?, Some(0_u8))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::late_binding::cold_start::Comparison;
    use crate::outage::request_path::Run;
    use crate::outage::shop::Part;

    #[test]
    fn the_one_failed_part_of_request_path_is_still_down() {
        for (part, down, outcome) in [
            (0_u8, &[Part::M1, Part::M2][..], "no-quorum"),
            (1, &[Part::LoadBalancer], "load-balancer-down"),
            (2, &[Part::Vpn], "no-route"),
            (3, &[Part::NodeB1, Part::NodeB2], "no-working-endpoints"),
            (4, &[Part::Storage], "storage-down"),
        ] {
            let body = upgrade(request_path::SLUG, 1, &write(&Some(part))).expect("a part");
            let run = Run::parse_permalink(&body).expect("a state");
            let mut parts = Part::ALL.to_vec();
            parts.retain(|&part| !run.result().is_on(part));
            assert_eq!((&parts[..], run.result().outcome()), (down, outcome));
        }
    }

    #[test]
    fn the_last_race_of_cold_start_becomes_the_same_kind_of_user() {
        for (races, is_new_user, outcome) in [
            (&[0_u8][..], false, "warm-start"),
            (&[3, 1], true, "warm-start"),
            (&[0, 1, 2], false, "warm-start"),
            (&[1, 0, 3], false, "cold-start"),
        ] {
            let body = upgrade(cold_start::SLUG, 1, &write(&races)).expect("races");
            let comparison = Comparison::parse_permalink(&body).expect("a state");
            let last = comparison.warm.sessions.last().expect("a user");
            assert_eq!(
                (last.arrival.is_new_user, comparison.outcome()),
                (is_new_user, outcome)
            );
        }
    }
}
