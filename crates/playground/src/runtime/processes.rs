//! The process table of all machines, and the scheduler that runs it on the simulated clock.
//!
//! A process is a whole process group of [`tsunagu_shell`]. It runs until it sleeps, waits or ends,
//! which takes no simulated time.
//!
//! Not modeled: process IDs, and signals between the processes of different groups.

use super::{Container, Host, Place, Runtime, from_unix, to_unix};
use crate::error::describe_abort;
use crate::json::JsonExt;
use crate::objects::{PodSpecExt, ResourceExt};
use crate::placement::WORKSTATION;
use crate::store::Store;
use std::rc::Rc;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::World;
use tsunagu_model::time::Millis;
use tsunagu_shell::{Abort, ProcessGroup};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ProcessId(u32);

#[derive(Clone)]
pub(crate) struct Process {
    pub(crate) place: Place,
    pub(crate) group: ProcessGroup,
    /// Whether a client takes its output. Otherwise that goes to the log of its container.
    pub(crate) is_attached: bool,
    /// Whether that client is the kubelet, and not the terminal.
    is_probe: bool,
    /// Whether it has read the clock, or anything outside its own container.
    pub(super) is_volatile: bool,
    started_at: Millis,
}

/// The process table.
impl Runtime {
    /// Adds a process without running it. It first runs in the next [`Runtime::run_due`], unless
    /// the caller runs it earlier.
    pub(crate) fn start(
        &mut self,
        place: Place,
        mut group: ProcessGroup,
        is_attached: bool,
        now: Millis,
    ) -> ProcessId {
        let owner = match place {
            Place::Container(pod, _) => {
                let sandbox = self.sandboxes.get(&pod);
                sandbox.map_or("", |sandbox| sandbox.pod.uid())
            }
            Place::Node(node) => &self.domains.placement().nodes[node.index()].name,
            Place::Workstation => WORKSTATION,
        };
        group.seed(self.seeds.take(owner));

        self.last_process += 1;
        let id = ProcessId(self.last_process);
        let process = Process {
            place,
            group,
            is_attached,
            is_probe: false,
            is_volatile: false,
            started_at: now,
        };
        self.processes.insert(id, Rc::new(process));
        id
    }

    /// Adds a process whose output goes to the kubelet, and not to the container's log or the
    /// terminal.
    pub(super) fn start_probe(
        &mut self,
        place: Place,
        group: ProcessGroup,
        now: Millis,
    ) -> ProcessId {
        let id = self.start(place, group, true, now);
        if let Some(process) = self.process_mut(id) {
            process.is_probe = true;
        }
        id
    }

    /// Returns a process, unless it has been killed. One that has exited stays.
    pub(crate) fn process(&self, id: ProcessId) -> Option<&Process> {
        self.processes.get(&id).map(Rc::as_ref)
    }

    pub(crate) fn process_mut(&mut self, id: ProcessId) -> Option<&mut Process> {
        self.processes.get_mut(&id).map(Rc::make_mut)
    }

    /// Removes a process from the table and returns it. The caller either drops it, or runs it with
    /// access to the whole cluster and then calls [`Runtime::return_process`].
    pub(crate) fn take_process(&mut self, id: ProcessId) -> Option<Process> {
        self.processes.remove(&id).map(Rc::unwrap_or_clone)
    }

    /// Undoes [`Runtime::take_process`].
    pub(crate) fn return_process(&mut self, id: ProcessId, process: Process) {
        self.processes.insert(id, Rc::new(process));
    }

    /// Ends the connection to a process. The process is removed, unless it has background jobs or
    /// is a container's main process.
    pub(crate) fn detach(&mut self, id: ProcessId) {
        let place = self.process(id).map(|process| process.place);
        let is_main = place.is_some_and(|place| self.is_main_process(place, id));
        match self.process_mut(id) {
            Some(process) if is_main || process.group.has_jobs() => process.is_attached = false,
            _ => {
                self.processes.remove(&id);
            }
        }
    }

    pub(super) fn kill_all(&mut self, place: Place) {
        self.processes.retain(|_, process| process.place != place);
    }

    /// Returns why the main process of a container is idle, if it has run into something that is
    /// not simulated.
    pub(super) fn idle_reason(&self, container: &Container) -> Option<&Abort> {
        self.process(container.process()?)?.group.abort()
    }

    /// Returns whether a process runs the command of a container.
    fn is_main_process(&self, place: Place, id: ProcessId) -> bool {
        self.container(place)
            .is_some_and(|container| container.process() == Some(id))
    }
}

/// The scheduler.
impl Runtime {
    /// Returns the earliest time at which a kubelet's timer ends, a sleeping process wakes up or a
    /// probe is due. Only processes and containers that started at or after `since` count.
    pub(crate) fn next_wakeup(&self, since: Millis) -> Option<Millis> {
        let processes = self
            .processes
            .values()
            .filter(|process| process.started_at >= since)
            .filter_map(|process| process.group.next_wakeup())
            .map(from_unix);
        let sandboxes = self.sandboxes.values();
        let kubelets = sandboxes.filter_map(|sandbox| sandbox.next_wakeup(since));
        processes.chain(kubelets).min()
    }

    /// Runs the processes that can go on, and marks the pods that are due for a sync.
    pub(crate) fn run_due(&mut self, store: &Store, world: &World) {
        let now = to_unix(world.now());
        let due: Vec<ProcessId> = self
            .processes
            .iter()
            .filter(|(_, process)| process.group.next_wakeup().is_some_and(|time| time <= now))
            .map(|(id, _)| *id)
            .collect();
        for id in due {
            self.run(store, world, id);
        }
        // A loop that goes on has to sleep before it is suspended again, so this ends.
        while let Some(id) = self.notified_process(world) {
            self.run(store, world, id);
        }
        self.notice_changes(world);
        self.mark_retries(store);
        self.mark_due(world.now());
    }

    /// Returns a process with a suspended loop that is polling files, which have changed.
    fn notified_process(&mut self, world: &World) -> Option<ProcessId> {
        for (id, process) in &self.processes {
            let loops = process.group.polling_loops();
            if loops == 0 {
                continue;
            }
            let mounts = self.mounts(world, process.place);
            self.steps += (loops * mounts.len()) as u64;
            if process.group.sees_change(&self.disks, &mounts) {
                return Some(*id);
            }
        }
        None
    }

    /// Runs a process until it blocks, and marks its pod if the kubelet has to react.
    pub(crate) fn run(&mut self, store: &Store, world: &World, id: ProcessId) {
        // Its programs get the whole runtime, so it cannot stay in there.
        let Some(mut shared) = self.processes.remove(&id) else {
            return;
        };
        let process = Rc::make_mut(&mut shared);
        let was_aborted = process.group.abort().is_some();
        self.run_group(store, world, process);
        let new_abort = process.group.abort().filter(|_| !was_aborted);
        let unsimulated = new_abort.map(describe_abort);

        if !process.is_attached {
            self.log(process.place, &process.group.take_text());
            if let Some(subject) = &unsimulated {
                self.report_idling(process.place, id, subject);
            }
        }
        let has_ended = unsimulated.is_some() || process.group.exit_code().is_some();
        if let Place::Container(pod, _) = process.place
            && (has_ended || self.eviction_message(pod).is_some())
        {
            self.mark_dirty(pod);
        }
        self.processes.insert(id, shared);
    }

    fn run_group(&mut self, store: &Store, world: &World, process: &mut Process) {
        // A client has to know when its command next wakes up.
        process.group.suspends_polling = !process.is_attached;
        let mut host = Host::new(self, store, world, process.place);
        host.has_client = process.is_attached && !process.is_probe;
        let steps = process.group.run(&mut host);
        process.is_volatile |= host.is_volatile;
        self.steps += steps;
    }

    /// Adds to the log of a container. Any other place has none.
    fn log(&mut self, place: Place, text: &str) {
        if !text.is_empty()
            && let Some(container) = self.container_mut(place)
        {
            container.log.push(text);
        }
    }

    /// Says that a process has met something that is not simulated: in the log of its container, and
    /// in a note, which its replicas and restarts do not repeat.
    fn report_idling(&mut self, place: Place, id: ProcessId, subject: &Text) {
        let Text { ja, en } = subject;
        let line = localized!(
            "[シミュレート対象外: {ja}。以降は何もせず待機する。]\n",
            "[Not simulated: {en}. The process idles from here on.]\n"
        );
        self.log(place, line.get(self.lang));

        let Place::Container(pod, index) = place else {
            return;
        };
        let pod = self.pod(pod);
        let Some(spec) = pod.and_then(|pod| pod.spec().all_containers().nth(index)) else {
            return;
        };
        let name = spec.text("/name");
        let note = if self.is_main_process(place, id) {
            localized!(
                "コンテナ {name} は待機するだけで、ファイルを書くことも、失敗や終了をすることもない。シミュレート対象外: {ja}。",
                "Container {name} only idles: it will not write files, fail or finish. Not simulated: {en}."
            )
        } else {
            localized!(
                "コンテナ {name} のフックまたはジョブは途中で止まる。シミュレート対象外: {ja}。",
                "A hook or a job in container {name} goes no further. Not simulated: {en}."
            )
        };
        self.notes.say(note);
    }
}
