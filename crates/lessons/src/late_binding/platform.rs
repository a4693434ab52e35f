//! A platform that gives each arriving user a sandbox, with or without a warm pool.
//!
//! The [`sandbox`](tsunagu_model::sandbox) simulator decides what happens, but has no clock. This
//! module gives each of its actions the typical duration from [`latency`], and records when each
//! one finishes. Sessions never end, and every new pod has to pull its image.

use super::latency::{self, Phase};
use alloc::vec::Vec;
use core::ops::Range;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use tsunagu_model::Model;
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::{ClaimId, Command, Event, PodId, SandboxId, VolumeId, World, presets};
use tsunagu_model::time::Millis;

/// How long a SandboxClaim waits for a pool whose pods are all still starting, before it gets a new
/// pod. The source is `sandboxclaim_controller.go` in agent-sandbox.
const POOL_TIMEOUT: Millis = Millis::secs(2);

/// A user who asks for a sandbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrival {
    /// When the user arrives.
    pub at: Millis,
    /// Whether the user has no volume yet, so that one must be provisioned.
    pub is_new_user: bool,
}

/// The startup of a pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Startup {
    /// The name of the pod.
    pub name: Name,
    /// When the pod was created, or zero if that was before the first arrival.
    pub created: Millis,
    /// When its container started, or zero if that was before the first arrival.
    pub running: Millis,
}

impl Startup {
    /// Returns the percentage of the pod's startup time that has elapsed, or `None` once the pod is
    /// running.
    #[must_use]
    pub fn progress(&self, now: Millis) -> Option<u64> {
        let total = self.running - self.created;
        (now < self.running).then(|| 100 * (now - self.created).0 / total.0)
    }
}

/// A pod that has been in the warm pool.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PoolMember {
    /// The pod's position in the pool, from 0. A replacement gets the slot of the pod that it
    /// replaces.
    pub slot: usize,
    /// The pod's name and startup times.
    pub pod: Startup,
}

/// What a platform does for one user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    /// The user.
    pub arrival: Arrival,
    /// When a pod was assigned to the user. The pod was not necessarily running yet.
    pub assigned: Millis,
    /// The pod that was assigned to the user.
    pub pod: Startup,
    /// The [slot](PoolMember::slot) that the pod came from, or `None` after a cold start.
    pub slot: Option<usize>,
    /// When the user's volume was mounted in the pod.
    pub mounted: Millis,
    /// When the program in the sandbox started to work on the user's files, which ends the user's
    /// wait.
    pub served: Millis,
}

/// What a user has to wait for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Delay {
    /// Only the mount, because the pod is warm and the volume exists.
    Mount,
    /// The provisioning of a volume, for a warm pod.
    Provisioning,
    /// The remaining startup time of a pod that was taken from the pool before it was warm.
    Refill,
    /// The whole startup of a new pod.
    ColdStart,
}

/// One of the things that a user waits for, one after another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Wait {
    /// A pod of the pool, which is still starting.
    Refill,
    /// The scheduling of the user's own pod.
    Schedule,
    /// The image of that pod.
    Pull,
    /// The start of its container.
    Start,
    /// The provisioning of the user's volume, as far as it outlasts the wait for the pod.
    Provision,
    /// The handover of a running pod, and the mount in it.
    Mount,
}

impl Session {
    /// Returns the parts of the user's wait, each with its times since the arrival.
    pub fn waits(&self) -> impl Iterator<Item = (Wait, Range<Millis>)> {
        let (
            arrival,
            Startup {
                created, running, ..
            },
        ) = (self.arrival.at, &self.pod);
        let (created, running) = (*created, *running);
        let own = |time| self.slot.is_none().then_some(time);
        let volume = arrival + latency::typical(Phase::Provision);
        let ends = [
            (Wait::Refill, Some(own(created).unwrap_or(running))),
            (
                Wait::Schedule,
                own(created + latency::typical(Phase::Schedule)),
            ),
            (
                Wait::Pull,
                own(running - latency::typical(Phase::Start).min(running)),
            ),
            (Wait::Start, own(running)),
            (Wait::Provision, self.arrival.is_new_user.then_some(volume)),
            (Wait::Mount, Some(self.served)),
        ];
        let mut start = arrival;
        ends.into_iter().filter_map(move |(wait, end)| {
            let end = end.filter(|&end| end > start)?;
            Some((
                wait,
                core::mem::replace(&mut start, end) - arrival..end - arrival,
            ))
        })
    }

    /// Returns the main cause of the user's wait.
    #[must_use]
    pub fn delay(&self) -> Delay {
        match self.slot {
            None => Delay::ColdStart,
            Some(_) if self.pod.running > self.arrival.at => Delay::Refill,
            Some(_) if self.arrival.is_new_user => Delay::Provisioning,
            Some(_) => Delay::Mount,
        }
    }

    /// Returns how long the user has waited by `now`, which must not be before the arrival.
    #[must_use]
    pub fn wait(&self, now: Millis) -> Millis {
        now.min(self.served) - self.arrival.at
    }
}

/// Everything that a platform does for a list of arrivals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Platform {
    /// One session for each arrival.
    pub sessions: Vec<Session>,
    /// Every pod that has been in the pool, in order of creation.
    pub members: Vec<PoolMember>,
}

impl Platform {
    /// Simulates a platform whose pool has `pool_size` pods, which are warm when the first user
    /// arrives. The arrivals must be in order of time.
    #[must_use]
    pub fn simulate(pool_size: usize, arrivals: &[Arrival]) -> Platform {
        let mut simulation = Simulation::new(pool_size);
        for &arrival in arrivals {
            simulation.run_until(Some(arrival.at));
            simulation.admit(arrival);
        }
        simulation.run_until(None);

        let members = simulation.members(pool_size);
        let claims = simulation.world.claim_ids().zip(arrivals);
        let sessions = claims.map(|(claim, &arrival)| simulation.session(claim, arrival, &members));
        Platform {
            sessions: sessions.collect(),
            members,
        }
    }

    /// Returns the pod that is in a slot of the pool at this time, whether it is warm or starting.
    #[must_use]
    pub fn pod_in_slot(&self, slot: usize, now: Millis) -> Option<&Startup> {
        let mut members = self.members.iter();
        let member = members.rfind(|member| member.slot == slot && member.pod.created <= now)?;
        Some(&member.pod)
    }
}

/// The sandbox simulator, with a clock.
struct Simulation {
    world: World,
    now: Millis,
    /// The actions that are under way, each with the time at which it finishes.
    timers: Vec<(Millis, Command)>,
    history: Vec<(Millis, Event)>,
}

impl Simulation {
    fn new(pool_size: usize) -> Simulation {
        let mut setup = presets::setup();
        setup.pool.replicas = pool_size as u32;
        // With a second node, the scheduler could change its choice while its timer runs.
        setup.nodes.truncate(1);
        let mut simulation = Simulation {
            world: World::new(setup),
            now: Millis::ZERO,
            timers: Vec::new(),
            history: Vec::new(),
        };
        simulation.apply(&Command::Settle);
        simulation
    }

    fn apply(&mut self, command: &Command) {
        let events = self.world.apply(command).expect("the action is due");
        self.history
            .extend(events.into_iter().map(|event| (self.now, event)));
    }

    /// Creates the SandboxClaim and the volume of the next user. Both have the same index.
    fn admit(&mut self, arrival: Arrival) {
        let index = self.world.claims().len();
        self.now = arrival.at;
        self.apply(&presets::claim(index + 1));
        self.apply(&presets::volume(index + 1));
        if !arrival.is_new_user {
            let volume = VolumeId::from_index(index as u32);
            self.apply(&Command::BindVolume { volume });
        }
    }

    /// Finishes the actions in order of time: up to `end`, or else until none is left.
    fn run_until(&mut self, end: Option<Millis>) {
        loop {
            self.update_timers();
            let next = self.timers.iter().min_by_key(|(time, _)| *time).cloned();
            let Some((time, command)) = next.filter(|it| end.is_none_or(|end| it.0 <= end)) else {
                return;
            };
            self.timers.retain(|(_, other)| *other != command);
            self.now = time;
            self.apply(&command);
        }
    }

    /// Starts a timer for each action that has become due, and cancels those of the others.
    fn update_timers(&mut self) {
        let due = self.due_actions();
        self.timers.retain(|(_, command)| due.contains(command));
        for command in due {
            if self.timers.iter().all(|(_, other)| *other != command) {
                self.timers.push((self.now + duration(&command), command));
            }
        }
    }

    /// Returns the actions of the controllers, and those of the orchestrator.
    fn due_actions(&self) -> Vec<Command> {
        let world = &self.world;
        let mut due = world.due_actions();
        for (claim, volume) in world.claim_ids().zip(world.volume_ids()) {
            due.extend(world.next_start_step(claim, volume));
            if world.is_waiting_for_pool(claim) {
                due.push(Command::ColdStart { claim });
            }
        }
        due
    }

    fn time_of(&self, is_match: impl Fn(&Event) -> bool) -> Millis {
        let found = self.history.iter().find(|(_, event)| is_match(event));
        found.expect("the simulation has finished").0
    }

    fn pod_of(&self, sandbox: SandboxId) -> PodId {
        let pod = self.world.sandbox(sandbox).pod;
        pod.expect("the simulation has finished")
    }

    fn startup(&self, id: PodId) -> Startup {
        Startup {
            name: self.world.pod_name(id).clone(),
            created: self.time_of(|it| matches!(it, Event::PodCreated { pod, .. } if *pod == id)),
            running: self.time_of(|it| *it == Event::PodRunning { pod: id }),
        }
    }

    fn members(&self, pool_size: usize) -> Vec<PoolMember> {
        let mut slots: Vec<Option<SandboxId>> = alloc::vec![None; pool_size];
        let mut members = Vec::new();
        for (_, event) in &self.history {
            let (old, new) = match *event {
                Event::PoolMemberCreated { sandbox } => (None, Some(sandbox)),
                Event::SandboxAdopted { sandbox, .. } => (Some(sandbox), None),
                _ => continue,
            };
            let slot = slots.iter().position(|&it| it == old);
            let slot = slot.expect("the pool has no more members than slots");
            slots[slot] = new;
            members.extend(new.map(|sandbox| PoolMember {
                slot,
                pod: self.startup(self.pod_of(sandbox)),
            }));
        }
        members
    }

    fn session(&self, id: ClaimId, arrival: Arrival, members: &[PoolMember]) -> Session {
        let pod_id = self.world.pod_of(id).expect("the simulation has finished");
        let pod = self.startup(pod_id);
        let member = members.iter().find(|member| member.pod == pod);
        Session {
            arrival,
            assigned: self.time_of(|it| {
                matches!(it, Event::SandboxAdopted { claim, .. } | Event::ColdStarted { claim, .. } if *claim == id)
            }),
            slot: member.map(|member| member.slot),
            pod,
            mounted: self.time_of(|it| matches!(it, Event::Mounted { pod, .. } if *pod == pod_id)),
            served: self
                .time_of(|it| matches!(it, Event::AgentStarted { pod, .. } if *pod == pod_id)),
        }
    }
}

/// Returns the time that an action takes, from the moment at which it is due.
fn duration(command: &Command) -> Millis {
    use latency::typical;
    match command {
        Command::ColdStart { .. } => POOL_TIMEOUT,
        Command::SchedulePod { .. } => typical(Phase::Schedule),
        Command::StartContainers { .. } => typical(Phase::Pull) + typical(Phase::Start),
        Command::BindVolume { .. } => typical(Phase::Provision),
        Command::AdoptSandbox { .. } => typical(Phase::Adopt),
        Command::AddFinalizer { .. } => typical(Phase::AddFinalizer),
        Command::BindMount { .. } => typical(Phase::CallDaemon) + typical(Phase::Mount),
        Command::WakeAgent { .. } => typical(Phase::Poll),
        _ => Millis::ZERO,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the wait of each user in milliseconds, if they arrive at these seconds.
    fn waits(pool_size: usize, seconds: &[u64], is_new_user: bool) -> Vec<u64> {
        let arrivals = Vec::from_iter(seconds.iter().map(|&second| Arrival {
            at: Millis::secs(second),
            is_new_user,
        }));
        let sessions = Platform::simulate(pool_size, &arrivals).sessions;
        Vec::from_iter(sessions.iter().map(|it| it.wait(it.served).0))
    }

    #[test]
    fn a_warm_pod_saves_the_whole_startup() {
        assert_eq!(waits(3, &[0], false), [155]);
        assert_eq!(waits(0, &[0, 1], false), [15_863, 15_863]);
    }

    #[test]
    fn the_parts_of_a_wait_follow_each_other_until_the_user_is_served() {
        use Wait::{Mount, Provision, Pull, Refill, Schedule, Start};
        let parts = |pool_size, users, is_new_user| {
            let at = Millis::secs(1);
            let platform =
                Platform::simulate(pool_size, &alloc::vec![Arrival { at, is_new_user }; users]);
            let last = &platform.sessions[users - 1];
            Vec::from_iter(last.waits().map(|(wait, times)| (wait, times.end.0)))
        };
        let cold = [
            (Schedule, 800),
            (Pull, 12_800),
            (Start, 15_800),
            (Mount, 15_863),
        ];
        assert_eq!(parts(0, 1, true), cold);
        assert_eq!(parts(3, 1, false), [(Mount, 155)]);
        assert_eq!(parts(3, 1, true), [(Provision, 1_500), (Mount, 1_563)]);
        assert_eq!(
            parts(3, 4, false)[..2],
            [(Refill, 2_276), (Schedule, 3_076)]
        );
    }

    #[test]
    fn a_new_volume_is_provisioned_while_the_pod_is_claimed_or_starts() {
        assert_eq!(waits(3, &[0], true), [1_563]);
        assert_eq!(waits(0, &[0], true), [15_863]);
    }

    #[test]
    fn a_rush_empties_the_pool_and_then_gets_cold_starts_after_the_timeout() {
        let expected = [155, 155, 155, 17_863, 17_863];
        assert_eq!(waits(3, &[0, 1, 2, 3, 4], false), expected);
    }

    #[test]
    fn a_pool_keeps_up_with_users_who_arrive_no_faster_than_it_refills() {
        assert_eq!(waits(3, &[0, 6, 12, 18, 24, 30], false), [155; 6]);
    }

    #[test]
    fn a_waiting_user_gets_a_replacement_that_starts_before_the_timeout() {
        assert_eq!(waits(1, &[0, 15], false), [155, 1_047]);
    }

    #[test]
    fn simultaneous_users_never_share_a_pod() {
        let arrival = Arrival {
            at: Millis::ZERO,
            is_new_user: false,
        };
        let sessions = Platform::simulate(3, &[arrival; 4]).sessions;
        let slots = Vec::from_iter(sessions.iter().map(|it| it.slot));
        assert_eq!(slots, [Some(0), Some(1), Some(2), None]);
    }
}
