//! Prints what a figure must draw for a permalink, using only the simulators and none of the
//! components. `tests/browser/figures.test.mjs` compares the result with the page.
//!
//! Reads one permalink per line from standard input. Each line of output has a permalink, a CSS
//! selector and the number of elements that must match it, separated by tabs.

mod late_binding;
mod node_failure;
mod outage;
mod pv_binding;
mod quorum;
mod reclaim;
mod rollout;
mod volumes;

use std::error::Error;
use std::io;
use tsunagu_lessons as lessons;
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_lessons::volumes::Scene;

/// The elements that a picture must contain.
#[derive(Default)]
struct Expected {
    counts: Vec<(String, usize)>,
}

impl Expected {
    /// Expects `count` elements to match `selector`. `true` counts as 1 and `false` as 0.
    fn count(&mut self, selector: impl Into<String>, count: impl Into<usize>) {
        self.counts.push((selector.into(), count.into()));
    }

    /// Expects exactly one element to match `selector`.
    fn one(&mut self, selector: impl Into<String>) {
        self.count(selector, 1_usize);
    }

    /// Expects no element to match `selector`.
    fn none(&mut self, selector: impl Into<String>) {
        self.count(selector, 0_usize);
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    for link in io::stdin().lines() {
        let link = link?;
        let expected = expected_picture(&link).map_err(|error| format!("{link}: {error}"))?;
        for (selector, count) in expected.counts {
            println!("{link}\t{selector}\t{count}");
        }
    }
    Ok(())
}

fn expected_picture(link: &str) -> Result<Expected, LinkError> {
    let link = permalink::decode(link)?;
    let (figure, body) = (link.figure, &*link.body);
    if let Some(scene) = lessons::node_failure::Scene::from_slug(figure) {
        return node_failure::expected(scene, body);
    }
    if let Some(scene) = lessons::pv_binding::Scene::from_slug(figure) {
        return pv_binding::expected(scene, body);
    }
    match figure {
        "unreachable" => node_failure::unreachable(body),
        "reclaim" | "rebind" => reclaim::expected(body),
        "outage" => outage::inquiry(body),
        "request-path" => outage::request_path(body),
        "rollout" => rollout::expected(body),
        "quorum" => quorum::quorum(body),
        "partition" => quorum::partition(body),
        "slow-vpn" => quorum::slow_vpn(body),
        "majority" => quorum::majority(body),
        "placement" => quorum::placement(body),
        "cold-start" => late_binding::cold_start(body),
        "unmount" | "host-mount" => late_binding::host_mount(figure, body),
        "late-binding" => late_binding::steps(body),
        _ => volumes::expected(Scene::from_slug(figure).ok_or(LinkError::NotALink)?, body),
    }
}
