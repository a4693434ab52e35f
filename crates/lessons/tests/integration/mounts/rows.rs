//! Checks the model against experiments that were run on real Linux mounts: it replays each
//! experiment in the model and compares the results.
//!
//! A row is one line of `tests/vectors/mounts.jsonl`. It holds the measurements of one experiment,
//! and its ID, such as `BUSY-cwd-rslave`, encodes the setup.
//!
//! In the experiments, the host mounts a volume into the emptyDir of a running pod. The *agent* is
//! the process in the container, and the *ready file* (`.ready`) signals that it may start.

use super::harness::{Harness, HostOptions, runc_template};
use super::storage::{replay_nfs, replay_other};
use serde_json::{Value, json};
use tsunagu_model::sandbox::MountPropagation::HostToContainer;
use tsunagu_model::sandbox::{
    Command, Event, MountMethod, MountMode, MountPropagation, MountTarget, ReadyLocation, Runtime,
    TamperAction, Template, VolumeId, WipeExtent,
};

/// The exit code of umount(8) if the target is not mounted.
const UMOUNT_FAILED: i32 = 32;

/// A measured value and what the model predicts for it.
pub(crate) struct Comparison {
    pub(crate) label: &'static str,
    pub(crate) measured: Value,
    pub(crate) modeled: Value,
}

/// The measurements of a row, and the comparisons made so far.
pub(crate) struct Row<'a> {
    pub(crate) result: &'a Value,
    comparisons: Vec<Comparison>,
}

impl Row<'_> {
    pub(crate) fn compare(
        &mut self,
        label: &'static str,
        measured: impl Into<Value>,
        modeled: impl Into<Value>,
    ) {
        self.comparisons.push(Comparison {
            label,
            measured: measured.into(),
            modeled: modeled.into(),
        });
    }

    /// Compares the measurement under `key` with the modeled value.
    pub(crate) fn compare_field(&mut self, key: &'static str, modeled: impl Into<Value>) {
        self.compare(key, self.result[key].clone(), modeled);
    }

    /// Compares the number of files in the listing under `key` with the modeled number.
    pub(crate) fn compare_files(&mut self, key: &'static str, modeled: u32) {
        self.compare(key, count_files(&self.result[key], ""), modeled);
    }

    /// Compares whether the command under `key` exited with `code`.
    pub(crate) fn compare_exit(&mut self, key: &'static str, code: i32, modeled: bool) {
        self.compare(key, self.result[key]["rc"] == code, modeled);
    }

    /// Compares the result of the write under `key`, by the name that the harness uses.
    pub(crate) fn compare_write(&mut self, key: &'static str, modeled: &str) {
        let is_denied = self.result[key] == "EACCES";
        let measured = if is_denied { "permission-denied" } else { "ok" };
        self.compare(key, measured, modeled);
    }

    /// Compares the result of the unmount under `key`, by the name that the harness uses.
    pub(crate) fn compare_umount(&mut self, key: &'static str, modeled: &str) {
        let is_busy = self.result[key] == "EBUSY";
        self.compare(key, if is_busy { "busy" } else { "ok" }, modeled);
    }

    /// Compares the removal error under `key` with the modeled result.
    pub(crate) fn compare_removal(&mut self, key: &'static str, modeled: &str) {
        self.compare(key, removal_result(&self.result[key]), modeled);
    }
}

/// Replays a row in the model. The prefix of its ID selects the experiment.
pub(crate) fn replay(id: &str, measurements: &Value) -> Vec<Comparison> {
    let mut row = Row {
        result: measurements,
        comparisons: Vec::new(),
    };
    let (prefix, _) = id.split_once('-').unwrap_or_default();
    match prefix {
        "RM" => replay_removal(id, &mut row),
        "RACE" => replay_race(id, &mut row),
        "PROP" => replay_propagation(id, &mut row),
        "BUSY" => replay_busy(id, &mut row),
        "LAZY" => replay_lazy_unmount(id, &mut row),
        "READY" if id.starts_with("READY-hidden-") => replay_hidden_writes(id, &mut row),
        "READY" if id == "READY-inside-volume" => replay_ready_file_visibility(&mut row),
        "READY" if id == "READY-inside-volume-2" => replay_stale_ready_file(&mut row),
        "READY" => replay_ready_file_in_empty_dir(id, &mut row),
        "PRIV" => replay_rmdir_with_private_propagation(id, &mut row),
        "SLAVE" => replay_rm_with_slave_propagation(&mut row),
        _ if prefix.starts_with("NFSv") => replay_nfs(id, &mut row),
        _ => replay_other(id, &mut row),
    }
    row.comparisons
}

/// Parses the container's mount propagation from a row ID such as `BUSY-cwd-rslave`.
fn parse_propagation(id: &str) -> MountPropagation {
    id.split('-')
        .find_map(|part| match part {
            "rprivate" => Some(MountPropagation::None),
            "rslave" | "slave" => Some(HostToContainer),
            "rshared" | "shared" => Some(MountPropagation::Bidirectional),
            _ => None,
        })
        .unwrap_or_else(|| panic!("no mount propagation in row ID {id}"))
}

/// Converts a measured removal error to the name that the harness uses.
fn removal_result(error: &Value) -> &'static str {
    const EACCES: &str = "errno=13";
    const EBUSY: &str = "errno=16";
    const EROFS: &str = "errno=30";
    const ESTALE: &str = "errno=116";
    let text = error.as_str().unwrap_or_default();
    if text.ends_with("RemoveAll ok") {
        "ok"
    } else if text.contains(EBUSY) {
        "busy"
    } else if [EROFS, EACCES, ESTALE]
        .iter()
        .any(|errno| text.contains(errno))
    {
        "not-wiped"
    } else {
        panic!("unexpected error: {text}")
    }
}

/// Counts the files under `dir` in a listing, ignoring the entries for empty directories.
pub(crate) fn count_files(listing: &Value, dir: &str) -> usize {
    listing
        .as_array()
        .unwrap()
        .iter()
        .map(|name| name.as_str().unwrap())
        .filter(|name| name.starts_with(dir) && !name.ends_with('/'))
        .count()
}

fn replay_removal(id: &str, row: &mut Row<'_>) {
    // Rows with the suffix `-b` measure a second attempt, after everything was unmounted.
    let retry = id.ends_with("-b");
    // The suffixes `-go119` and `-go124` name the Go version that ran `os.RemoveAll`.
    let kind = id
        .trim_end_matches("-b")
        .trim_start_matches("RM-")
        .trim_end_matches("-go119")
        .trim_end_matches("-go124");
    let mount_method = if kind == "sub-direct-fs" {
        MountMethod::Nfs
    } else {
        MountMethod::Bind
    };
    let mut harness = Harness::new(runc_template(HostToContainer), mount_method);
    let a = harness.create_volume("a", 4);
    let b = harness.create_volume("b", 2);
    mount_for_removal(kind, &mut harness, [a, b], row);

    let mut result = harness.remove_empty_dir();
    let mut mounts = harness.mount_count();
    if retry && result != "ok" {
        while harness.mount_count() > 0 {
            row.compare("umount", "ok", harness.umount());
        }
        // Nothing blocks the removal any more, so the kubelet retries.
        harness.apply(Command::BeginEmptyDirRemoval { pod: harness.pod });
        result = harness.finish_removal();
        mounts = harness.mount_count();
    }
    row.compare_removal("error", result);
    let listing = &row.result["volume_files_after"];
    let directories = match kind {
        "stack2-umount1-diff" | "stack2-umount0" | "ro-over-rw" => vec![(a, "a/"), (b, "b/")],
        _ => vec![(a, "")],
    };
    for (volume, dir) in directories {
        row.compare(
            "volume_files_after",
            count_files(listing, dir),
            harness.files_left(volume),
        );
    }
    if let Some(left) = row.result["mounts_left"].as_u64() {
        row.compare("mounts_left", left, mounts);
    }
}

/// Sets up the mounts that an experiment of this kind has when the removal starts.
fn mount_for_removal(kind: &str, harness: &mut Harness, [a, b]: [VolumeId; 2], row: &mut Row<'_>) {
    match kind {
        "sub-bind-samefs" | "sub-bind-otherfs" | "sub-direct-fs" => {
            harness.bind_mount(a);
        }
        "root-bind" => {
            harness.bind_mount_with(a, MountMode::ReadWrite, MountTarget::Root);
        }
        "stack2-umount1-same" => {
            harness.bind_mount(a);
            harness.bind_mount(a);
            row.compare("umount", "ok", harness.umount());
        }
        "stack2-umount1-diff" => {
            harness.bind_mount(a);
            harness.bind_mount(b);
            row.compare("umount", "ok", harness.umount());
        }
        "stack2-umount0" => {
            harness.bind_mount(a);
            harness.bind_mount(b);
        }
        "ro-remount" | "ro-onecmd" => {
            harness.bind_mount_with(a, MountMode::ReadOnly, MountTarget::Subdirectory);
        }
        "ro-syscall" => {
            harness.bind_mount_with(a, MountMode::ReadOnlyInOneCall, MountTarget::Subdirectory);
        }
        "ro-root" => {
            harness.bind_mount_with(a, MountMode::ReadOnly, MountTarget::Root);
        }
        "ro-over-rw" => {
            harness.bind_mount(a);
            harness.bind_mount_with(b, MountMode::ReadOnly, MountTarget::Subdirectory);
        }
        "after-umount" => {
            harness.bind_mount(a);
            row.compare("umount", "ok", harness.umount());
        }
        "symlink" => {
            harness.signal_ready(ReadyLocation::Directory);
            row.compare("symlink", "ok", harness.tamper(TamperAction::Symlink));
        }
        _ => panic!("unknown kind of row: RM-{kind}"),
    }
}

fn replay_race(id: &str, row: &mut Row<'_>) {
    let lazy = id.contains("lazy");
    let mut harness = Harness::new(runc_template(HostToContainer), MountMethod::Bind);
    let volume = if id.contains("nested") {
        harness.create_volume("a", 20_000)
    } else {
        harness.create_flat_volume("a", 20_000)
    };
    harness.bind_mount(volume);
    harness.begin_removal();
    let umount = if lazy {
        harness.umount_lazy()
    } else {
        harness.umount()
    };
    let measured = row.result["umount"].as_str().unwrap().to_lowercase();
    row.compare("umount", measured.replace("ebusy", "busy"), umount);
    row.compare_removal("removeall", harness.finish_removal());
    let wiped = match row.result["files_left_at_end"].as_u64().unwrap() {
        0 => WipeExtent::Full,
        _ => WipeExtent::Partial,
    };
    row.compare(
        "files_left_at_end",
        format!("{wiped:?}"),
        format!("{:?}", harness.wiped(volume)),
    );
}

fn replay_propagation(id: &str, row: &mut Row<'_>) {
    let template = runc_template(parse_propagation(id));
    let options = HostOptions {
        shared_mounts: id.contains("hostshared"),
        ..HostOptions::default()
    };
    let mut harness = Harness::with_options(template, MountMethod::Bind, options);
    let volume = harness.create_volume("a", 1);
    let pod = harness.pod;
    let root = id.contains("-root-");
    let target = if root {
        MountTarget::Root
    } else {
        MountTarget::Subdirectory
    };
    if id.starts_with("PROP-restart-") {
        harness.bind_mount(volume);
        harness.apply(Command::RestartContainer { pod });
        row.compare_field("sees_volume", harness.sees_volume());
        row.compare_field("host_umount", harness.umount());
        row.compare_field("still_sees_volume_after_host_umount", harness.sees_volume());
        harness.start_agent(pod);
        harness.write(pod);
        row.compare_field(
            "write_after_host_umount_lands_on_volume",
            harness.has_written(pod, volume),
        );
    } else if id.starts_with("PROP-inner-umount-") {
        harness.bind_mount(volume);
        let events = harness.apply(Command::UnmountInside { pod });
        let not_mounted = matches!(events[..], [Event::NothingMounted { .. }]);
        row.compare(
            "umount_in_container",
            row.result["umount_in_container"][0] == UMOUNT_FAILED,
            not_mounted,
        );
        let left = row.result["host_mounts_left"].as_array().unwrap().len();
        row.compare("host_mounts_left", left, harness.mount_count());
        row.compare("sees the volume afterwards", false, harness.sees_volume());
    } else if id.contains("-umount-") {
        harness.bind_mount_with(volume, MountMode::ReadWrite, target);
        row.compare_field("host_umount", harness.umount());
        let key = if root {
            "sees_volume"
        } else {
            "container_still_sees_volume"
        };
        row.compare_field(key, harness.sees_volume());
    } else if root {
        harness.bind_mount_with(volume, MountMode::ReadWrite, target);
        row.compare_field("path_lookup_sees_volume", harness.sees_volume());
        harness.signal_ready(ReadyLocation::Directory);
        let on_volume = harness.world.volume(volume).has_ready_file;
        let key = ".ready written by host after the mount lands on volume";
        row.compare_field(key, on_volume);
        row.compare_field(".ready seen by path", harness.sees_ready_file());
        if template.propagation != MountPropagation::Bidirectional {
            replay_held_root_fd(template, options, row);
        }
    } else {
        harness.bind_mount(volume);
        row.compare_field("path_lookup_sees_volume", harness.sees_volume());
        // Inside the container, the emptyDir itself counts as one more mount.
        let mounts = 1 + u64::from(harness.sees_volume());
        row.compare_field("mounts_in_container", mounts);
        harness.start_agent(pod);
        harness.write(pod);
        row.compare_field("write_lands_on_volume", harness.has_written(pod, volume));
    }
}

/// Replays what a process sees through a file descriptor that it opened before the emptyDir was
/// mounted over. In the model, gVisor's file server is such a process.
fn replay_held_root_fd(template: Template, options: HostOptions, row: &mut Row<'_>) {
    let gvisor = Template {
        runtime: Runtime::Gvisor,
        ..template
    };
    let mut harness = Harness::with_options(gvisor, MountMethod::Bind, options);
    let volume = harness.create_volume("a", 1);
    harness.bind_mount_with(volume, MountMode::ReadWrite, MountTarget::Root);
    harness.signal_ready(ReadyLocation::Directory);
    row.compare_field(".ready seen via root fd/cwd", harness.sees_ready_file());
    let sees_old_root = row.result["via_root_fd_from_before"] == json!(["early.txt", "user_data"]);
    row.compare(
        "the root fd still refers to the old directory",
        sees_old_root,
        !harness.sees_volume(),
    );
}

fn replay_busy(id: &str, row: &mut Row<'_>) {
    let propagation = match id {
        "BUSY-privatecopy" => MountPropagation::None,
        _ => parse_propagation(id),
    };
    let mut harness = Harness::new(runc_template(propagation), MountMethod::Bind);
    let volume = harness.create_volume("a", 1);
    let pod = harness.pod;
    harness.bind_mount(volume);
    if id == "BUSY-privatecopy" {
        harness.apply(Command::RestartContainer { pod });
        harness.start_agent(pod);
        row.compare_field("umount2", harness.umount());
        row.compare_field("new_file", harness.write(pod));
        row.compare_field("on_volume", harness.has_written(pod, volume));
        return;
    }
    // The model represents any open file or directory as the agent's working directory.
    if !id.contains("idle") {
        harness.start_agent(pod);
    }
    row.compare_umount("umount2", harness.umount());
    row.compare_field("container_sees_volume_after", harness.sees_volume());
}

fn replay_lazy_unmount(id: &str, row: &mut Row<'_>) {
    let mut harness = Harness::new(runc_template(parse_propagation(id)), MountMethod::Bind);
    let volume = harness.create_volume("a", 2);
    lazy_unmount_with_writer(&mut harness, volume, row);
    if id.ends_with("-teardown") {
        row.compare_removal("error", harness.remove_empty_dir());
        // The experiment ends with four files, including those that it wrote after the unmount.
        // `files_left` counts only the two that the modeled volume starts with.
        let measured_files = row.result["volume_after"].as_array().unwrap().len();
        row.compare("volume_after", measured_files, 4);
        row.compare("files left", 2, harness.files_left(volume));
        return;
    }
    row.compare_field("umount_l", "ok");
    row.compare_field("create_via_cwd", harness.write(harness.pod));
    let second = harness.second_pod();
    let both = harness.has_written(harness.pod, volume) && harness.has_written(second, volume);
    // In the experiment, the first pod appends `late1` and `late5`, and the second `SECOND`.
    row.compare(
        "log_final",
        row.result["log_final"] == "late1 SECOND late5 ",
        both,
    );
    row.compare("writers", 2, harness.world.writers(volume).count());
}

/// Sets up an agent whose working directory is in the volume, unmounts lazily, and mounts the
/// volume into a second pod.
pub(crate) fn lazy_unmount_with_writer(harness: &mut Harness, volume: VolumeId, row: &mut Row<'_>) {
    let (pod, second) = (harness.pod, harness.second_pod());
    harness.bind_mount(volume);
    harness.start_agent(pod);
    row.compare("umount_l", "ok", harness.umount_lazy());
    row.compare(
        "visible by path after the lazy unmount",
        false,
        harness.sees_volume(),
    );
    row.compare("write after the lazy unmount", "ok", harness.write(pod));
    harness.bind_mount_in_second_pod(volume);
    harness.start_agent(second);
    row.compare(
        "the second pod sees the volume",
        true,
        harness.pod_sees_volume(second),
    );
    row.compare("the second pod writes", "ok", harness.write(second));
}

/// Replays an experiment in which the ready file is in the emptyDir, next to the mount point.
fn replay_ready_file_in_empty_dir(id: &str, row: &mut Row<'_>) {
    let mut harness = Harness::new(runc_template(HostToContainer), MountMethod::Bind);
    let volume = harness.create_volume("a", 1);
    harness.signal_ready(ReadyLocation::Directory);
    harness.bind_mount(volume);
    match id {
        "READY-parent" => {
            row.compare_field("before_visible", harness.sees_ready_file());
            harness.signal_ready(ReadyLocation::Directory);
            row.compare_field("after_visible", harness.sees_ready_file());
        }
        "READY-after-unbind" => {
            row.compare_field("before", harness.sees_ready_file());
            harness.signal_ready(ReadyLocation::Directory);
            row.compare("umount", "ok", harness.umount());
            row.compare_field("after", harness.sees_ready_file());
        }
        _ => panic!("unknown row: {id}"),
    }
    let on_volume = harness.world.volume(volume).has_ready_file;
    row.compare("on_volume", false, on_volume);
}

/// Replays an agent that starts too early, and writes to the directory that the mount then hides.
fn replay_hidden_writes(id: &str, row: &mut Row<'_>) {
    let mut harness = Harness::new(runc_template(HostToContainer), MountMethod::Bind);
    let volume = harness.create_volume("a", 1);
    let pod = harness.pod;
    row.compare(
        "the agent creates its own directory",
        "ok",
        harness.tamper(TamperAction::OwnDirectory),
    );
    harness.start_agent(pod);
    let early = harness.write(pod);
    harness.bind_mount(volume);
    let late = harness.write(pod);
    if id == "READY-hidden-writes" {
        row.compare_field("write_before_mount", early);
        row.compare_field("writer_with_cwd_from_before_creates", late);
    }
    let on_volume = row.result["cwd_write_on_volume"].as_bool().unwrap_or(false);
    row.compare(
        "cwd_write_on_volume",
        on_volume,
        harness.has_written(pod, volume),
    );
    row.compare("umount", "ok", harness.umount());
    row.compare(
        "the writes went to the local directory",
        true,
        harness.pod_state().has_local_work,
    );
    if id == "READY-hidden-teardown" {
        row.compare_removal("error", harness.remove_empty_dir());
        row.compare("the writes are lost", true, harness.pod_state().work_lost);
    }
}

/// Replays whether the agent sees a ready file in the volume, and one in the emptyDir, with and
/// without mount propagation.
fn replay_ready_file_visibility(row: &mut Row<'_>) {
    for (propagation, volume_key, empty_dir_key) in [
        (
            MountPropagation::None,
            "private_sees_inner",
            "private_sees_root_ready",
        ),
        (HostToContainer, "slave_sees_inner", "slave_sees_root_ready"),
    ] {
        let mut harness = Harness::new(runc_template(propagation), MountMethod::Bind);
        let volume = harness.create_volume("a", 1);
        harness.bind_mount(volume);
        harness.signal_ready(ReadyLocation::Volume);
        row.compare_field(volume_key, harness.sees_ready_file());
        harness.signal_ready(ReadyLocation::Directory);
        row.compare_field(empty_dir_key, harness.sees_ready_file());
    }
}

/// Replays a ready file that is left in the volume, where the next pod sees it.
fn replay_stale_ready_file(row: &mut Row<'_>) {
    let mut harness = Harness::new(runc_template(HostToContainer), MountMethod::Bind);
    let volume = harness.create_volume("a", 1);
    harness.bind_mount(volume);
    harness.signal_ready(ReadyLocation::Volume);
    row.compare("umount", "ok", harness.umount());
    harness.bind_mount_in_second_pod(volume);
    let second = harness.world.pod(harness.second_pod());
    row.compare_field("stale", harness.world.sees_ready_file(second));
}

/// Replays `rm -rf` of the mount point, in a container that sees the mount.
fn replay_rm_with_slave_propagation(row: &mut Row<'_>) {
    let template = Template {
        sticky: false,
        ..runc_template(HostToContainer)
    };
    let mut harness = Harness::new(template, MountMethod::Bind);
    let volume = harness.create_volume("a", 1);
    harness.bind_mount(volume);
    let removed = harness.try_apply(Command::RemoveFiles { pod: harness.pod });
    row.compare("rm", "ok", removed);
    row.compare(
        "the mount point",
        "busy",
        harness.tamper(TamperAction::Remove),
    );
    row.compare_files("volume", harness.files_left(volume));
    row.compare_field("host_mount_left", harness.mount_count());
}

/// Replays `rmdir` of the mount point, in a container that does not see the mount.
fn replay_rmdir_with_private_propagation(id: &str, row: &mut Row<'_>) {
    let template = Template {
        sticky: id.ends_with("-sticky"),
        ..runc_template(MountPropagation::None)
    };
    let mut harness = Harness::new(template, MountMethod::Bind);
    let volume = harness.create_volume("a", 1);
    harness.bind_mount(volume);
    let rmdir = harness.tamper(TamperAction::Remove);
    // `PRIV-rmdir-mountpoint` records the exit code and the number of mounts under other keys.
    let exit_code = row
        .result
        .get("rmdir_rc")
        .unwrap_or(&row.result["rmdir_in_private_container"][0]);
    let measured = if *exit_code == 0 {
        "ok"
    } else {
        "permission-denied"
    };
    row.compare("rmdir", measured, rmdir);
    let left = row
        .result
        .get("host_mounts_left")
        .unwrap_or(&row.result["host_mount_left"]);
    row.compare("host mounts left", left.clone(), harness.mount_count());
    if row.result["volume"].is_array() {
        row.compare_files("volume", harness.files_left(volume));
    }
    if row.result.get("host_then_writes_to_user_data").is_some() {
        harness.signal_ready(ReadyLocation::Volume);
        row.compare(
            "a later host write reaches the volume",
            false,
            harness.world.volume(volume).has_ready_file,
        );
    }
}
