//! The `request-path` figure: the [`shop`] keeps running while the reader switches its parts off
//! and on.
//!
//! An *order* is a customer's request to the shop.
//!
//! The figure advances in [`Tick`]s, and draws one order and one `kubectl apply` in each. A click
//! simulates all the ticks that follow from it. The next click takes effect at the tick that is on
//! screen, and replaces the ticks after it.

use super::shop::{self, Part, Status};
use super::simulation::{Checkpoint, Simulation, TimedEvent};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::time::Millis;

/// The figure's name in permalinks.
pub const SLUG: &str = "request-path";

/// The playback time of each tick. A tick also covers this much simulated time, except that it is
/// fast-forwarded while the cluster waits for a timer.
pub const TICK: Millis = Millis(600);
/// The number of ticks for which the shop keeps running after the last change.
const FINAL_TICKS: u64 = 25;
/// How far ahead a click is simulated. It is longer than Kubernetes takes to replace a pod.
const HORIZON: Millis = Millis::minutes(10);

/// A click on a part, which switches it off or on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Click {
    /// The part.
    pub part: Part,
    /// The index of the tick that was on screen, among the [`Run::ticks`] of the previous click.
    pub tick: usize,
}

/// How many requests of one kind have been sent since the figure opened. One is sent in each
/// [`TICK`] of simulated time, so a tick that is fast-forwarded counts many.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// The number that succeeded.
    pub succeeded: usize,
    /// The number that failed.
    pub failed: usize,
}

impl Tally {
    fn count(&mut self, requests: usize, have_succeeded: bool) {
        if have_succeeded {
            self.succeeded += requests;
        } else {
            self.failed += requests;
        }
    }
}

/// One step of the figure's playback.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tick {
    /// The simulated time since the last click.
    pub elapsed: Millis,
    /// The state of the cluster.
    pub status: Status,
    /// How many orders succeeded and failed in all earlier ticks.
    pub orders: Tally,
    /// How many `kubectl apply` commands succeeded and failed in all earlier ticks.
    pub applies: Tally,
}

/// The shop after the reader's clicks, and what follows if there is no further click.
#[derive(Clone)]
pub struct Run {
    clicks: Vec<Click>,
    /// The simulation just after the last click.
    simulation: Simulation,
    /// The state just before the last click.
    previous: Status,
    ticks: Vec<Tick>,
}

impl Default for Run {
    /// Returns the shop with every part switched on.
    fn default() -> Run {
        let simulation = shop::simulation();
        Run {
            clicks: Vec::new(),
            previous: shop::status(&simulation),
            ticks: forecast(simulation.clone(), Tally::default(), Tally::default()),
            simulation,
        }
    }
}

impl Run {
    /// Returns the shop after toggling each of these parts, and letting the cluster settle each
    /// time.
    #[must_use]
    pub fn after(parts: &[Part]) -> Run {
        let mut run = Run::default();
        for &part in parts {
            run.apply(run.click_at_end(part));
        }
        run
    }

    /// Returns a click that toggles `part` at the last tick, when the cluster has settled.
    #[must_use]
    pub fn click_at_end(&self, part: Part) -> Click {
        let tick = self.ticks.len() - 1;
        Click { part, tick }
    }

    /// Switches a part off or on. A tick beyond the last one counts as the last.
    pub fn apply(&mut self, click: Click) {
        let index = click.tick.min(self.ticks.len() - 1);
        let tick = self.ticks.swap_remove(index);
        self.simulation.advance_by(tick.elapsed);
        shop::toggle(&mut self.simulation, click.part);
        self.ticks = forecast(self.simulation.clone(), tick.orders, tick.applies);
        self.previous = tick.status;
        self.clicks.push(Click {
            tick: index,
            ..click
        });
    }

    /// Returns whether the reader has clicked a part.
    #[must_use]
    pub const fn has_clicks(&self) -> bool {
        !self.clicks.is_empty()
    }

    /// Returns the shop's state at each [`Tick`] of the playback since the last click. The slice is
    /// never empty.
    #[must_use]
    pub fn ticks(&self) -> &[Tick] {
        &self.ticks
    }

    /// Returns the index of the tick from which the cluster no longer changes or waits.
    #[must_use]
    pub const fn settled_tick(&self) -> usize {
        self.ticks.len() - FINAL_TICKS as usize
    }

    /// Returns the state just before the last click.
    #[must_use]
    pub const fn previous(&self) -> &Status {
        &self.previous
    }

    /// Returns the state that the last click leads to.
    #[must_use]
    pub fn result(&self) -> &Status {
        &self.ticks[self.settled_tick()].status
    }

    /// Returns the state of the quorum and cluster simulators once the cluster has settled after
    /// the last click, and all their events until then.
    #[must_use]
    pub fn history(&self) -> (Checkpoint, Vec<TimedEvent>) {
        let mut simulation = self.simulation.clone();
        simulation.advance_by(self.ticks[self.settled_tick()].elapsed);
        (simulation.checkpoint(), simulation.into_events())
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, &self.clicks)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or has a click on a tick that does not
    /// exist.
    pub fn parse_permalink(body: &str) -> Result<Run, LinkError> {
        let clicks: Vec<Click> = permalink::read(body)?;
        let mut run = Run::default();
        for click in clicks {
            if click.tick >= run.ticks.len() {
                return Err(LinkError::InvalidState);
            }
            run.apply(click);
        }
        Ok(run)
    }
}

/// Returns the ticks that follow if nothing is clicked. The tallies are those of the first tick.
fn forecast(simulation: Simulation, mut orders: Tally, mut applies: Tally) -> Vec<Tick> {
    let changes = changes(simulation);
    let mut ticks = Vec::new();
    for (index, (start, status)) in changes.iter().enumerate() {
        let (count, wait) = match changes.get(index + 1) {
            Some(&(end, _)) => (ticks_for(end - *start), (end - *start).0),
            None => (FINAL_TICKS, FINAL_TICKS * TICK.0),
        };
        for step in 0..count {
            ticks.push(Tick {
                elapsed: *start + Millis(wait * step / count),
                status: status.clone(),
                orders,
                applies,
            });
            let requests = (wait / count).div_ceil(TICK.0) as usize;
            orders.count(requests, status.is_served());
            applies.count(requests, status.has_api());
        }
    }
    ticks
}

/// Returns the current state and each later one, with the time until it begins.
fn changes(mut simulation: Simulation) -> Vec<(Millis, Status)> {
    let start = simulation.now();
    let mut changes = Vec::from([(Millis::ZERO, shop::status(&simulation))]);
    while simulation.advance_to_wakeup(start + HORIZON) {
        let status = shop::status(&simulation);
        if changes.last().is_some_and(|(_, last)| *last != status) {
            changes.push((simulation.now() - start, status));
        }
    }
    // That no pod comes back can only be seen by waiting for one.
    let status = shop::status(&simulation);
    if !status.has_running_pod() {
        changes.push((HORIZON, status));
    }
    changes
}

/// Returns the number of ticks in which a wait is shown. A short one plays in real time. A longer
/// one takes long enough to read its sentence, and one more tick for every two minutes, which
/// is the pace of the other figures with a clock.
fn ticks_for(wait: Millis) -> u64 {
    let compressed = 4 + wait.0 / Millis::minutes(2).0;
    wait.0.div_ceil(TICK.0).min(compressed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use Part::{LoadBalancer, M1, M2, M3, NodeB1, NodeB2, Storage, Vpn};

    /// Returns where orders stop, and whether `kubectl` works, once these parts have been switched.
    fn streams(parts: &[Part]) -> (Option<Part>, bool) {
        let run = Run::after(parts);
        (run.result().obstacle(), run.result().has_api())
    }

    #[test]
    fn losing_members_of_etcd_stops_no_order() {
        assert_eq!(streams(&[M1]), (None, true));
        assert_eq!(streams(&[M1, M2]), (None, false));
        assert_eq!(streams(&[M1, M2, M3]), (None, false));
    }

    #[test]
    fn each_part_on_the_path_stops_orders_despite_quorum() {
        assert_eq!(streams(&[LoadBalancer]), (Some(LoadBalancer), false));
        assert_eq!(streams(&[Vpn]), (Some(Vpn), true));
        assert_eq!(streams(&[NodeB2, NodeB1]), (Some(NodeB1), true));
        assert_eq!(streams(&[Storage]), (Some(Storage), true));
    }

    #[test]
    fn two_members_on_either_side_of_a_cut_vpn_have_no_quorum() {
        assert_eq!(streams(&[M1, Vpn]), (Some(Vpn), false));
        assert_eq!(streams(&[M3, Vpn]), (Some(Vpn), true));
    }

    #[test]
    fn a_pod_is_replaced_only_once_the_quorum_is_back() {
        let mut run = Run::after(&[M1, M2, NodeB1]);
        assert_eq!(run.ticks[run.settled_tick()].elapsed, HORIZON);
        assert!(run.ticks.iter().all(|it| it.status.pods[1].is_none()));

        run.apply(run.click_at_end(M1));
        let (node, pod) = run.result().pod().expect("a pod");
        assert_eq!((node, pod.name.as_str()), (NodeB2, "shop-2"));
        assert!(run.result().is_served());
        let outage = run.ticks[run.settled_tick()].elapsed;
        assert!((Millis::minutes(5)..Millis::minutes(7)).contains(&outage));
    }

    #[test]
    fn a_rebooted_node_cannot_start_its_pod_without_quorum() {
        assert_eq!(streams(&[M1, M2, NodeB1, NodeB1]), (Some(NodeB1), false));
    }

    #[test]
    fn a_new_pod_starts_only_once_it_can_mount_its_volume() {
        for parts in [&[Storage, NodeB1][..], &[Storage, NodeB2, NodeB1, NodeB1]] {
            let mut run = Run::after(parts);
            assert!(!run.result().has_running_pod(), "{parts:?}");
            run.apply(run.click_at_end(Storage));
            assert!(run.result().is_served(), "{parts:?}");
        }
    }

    #[test]
    fn a_click_interrupts_the_wait_at_the_tick_on_screen() {
        let mut run = Run::after(&[NodeB1]);
        let before = run.ticks[2].clone();
        run.apply(Click {
            part: NodeB1,
            tick: 2,
        });
        assert_eq!(run.ticks[0].orders, before.orders);
        assert_eq!(before.elapsed, Millis::secs(25));
        assert_eq!(before.orders.failed, 42);
        // The node is back before its pod is evicted.
        let (node, pod) = run.result().pod().expect("a pod");
        assert_eq!((node, pod.name.as_str()), (NodeB1, "shop-1"));
        assert!(run.result().is_served());
    }

    #[test]
    fn a_link_opens_the_same_state() {
        let run = Run::after(&[M1, NodeB1, Vpn]);
        let parsed = Run::parse_permalink(&permalink::body(&run.permalink()));
        assert_eq!(parsed.map(|it| it.ticks), Ok(run.ticks));
    }

    #[test]
    fn a_link_with_an_impossible_tick_is_invalid() {
        let tick = FINAL_TICKS as usize;
        let link = permalink::create(SLUG, &alloc::vec![Click { part: M1, tick }]);
        let parsed = Run::parse_permalink(&permalink::body(&link));
        assert_eq!(parsed.err(), Some(LinkError::InvalidState));
    }
}
