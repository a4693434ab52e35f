//! Maps each row ID to its steps and to the measurements that the model can reproduce.

use super::harness::{Harness, linux_template};
use super::storage::{miscellaneous, nfs};
use serde_json::{Value, json};
use tsunagu_model::sandbox::{
    Command, Event, MountMethod, MountMode, MountPropagation, MountTarget, ReadyLocation, Runtime,
    TamperAction, Template, Wiped,
};

/// The label, the measured value and the modeled value of each comparison.
pub(crate) type Comparisons = Vec<(&'static str, Value, Value)>;

pub(crate) fn compare(
    comparisons: &mut Comparisons,
    label: &'static str,
    measured: impl Into<Value>,
    modeled: impl Into<Value>,
) {
    comparisons.push((label, measured.into(), modeled.into()));
}

pub(crate) fn replay(id: &str, result: &Value) -> Comparisons {
    let mut comparisons = Comparisons::new();
    match id {
        _ if id.starts_with("RM-") => removal(id, result, &mut comparisons),
        _ if id.starts_with("RACE-") => race(id, result, &mut comparisons),
        _ if id.starts_with("PROP-") => propagation(id, result, &mut comparisons),
        _ if id.starts_with("BUSY-") => busy(id, result, &mut comparisons),
        _ if id.starts_with("LAZY-") => lazy(id, result, &mut comparisons),
        _ if id.starts_with("READY-") => ready(id, result, &mut comparisons),
        _ if id.starts_with("PRIV-") || id.starts_with("SLAVE-") => {
            tampering(id, result, &mut comparisons)
        }
        _ if id.starts_with("NFSv") => nfs(id, result, &mut comparisons),
        _ => miscellaneous(id, result, &mut comparisons),
    }
    comparisons
}

/// Converts a measured removal error to the name that the harness uses.
pub(crate) fn removal_result(text: &Value) -> &'static str {
    match text.as_str().unwrap_or_default() {
        text if text.ends_with("RemoveAll ok") => "ok",
        text if text.contains("errno=16") => "busy",
        text if ["errno=30", "errno=13", "errno=116"]
            .iter()
            .any(|errno| text.contains(errno)) =>
        {
            "spared"
        }
        text => panic!("unexpected error: {text}"),
    }
}

/// Counts the files under `dir` in a listing. Empty directories are listed too, and are not
/// counted.
pub(crate) fn count_files(listing: &Value, dir: &str) -> usize {
    let names = listing
        .as_array()
        .unwrap()
        .iter()
        .map(|name| name.as_str().unwrap());
    names
        .filter(|name| name.starts_with(dir) && !name.ends_with('/'))
        .count()
}

fn removal(id: &str, result: &Value, comparisons: &mut Comparisons) {
    let (kind, retry) = match id.strip_suffix("-b") {
        Some(first) => (first, true),
        None => (id, false),
    };
    let kind = kind
        .trim_start_matches("RM-")
        .trim_end_matches("-go119")
        .trim_end_matches("-go124");
    let mount_method = if kind == "sub-direct-fs" {
        MountMethod::Nfs
    } else {
        MountMethod::Bind
    };
    let mut harness = Harness::new(linux_template("rslave"), mount_method);
    let (a, b) = (harness.volume("a", 4, true), harness.volume("b", 2, true));
    let two = ["stack2-umount1-diff", "stack2-umount0", "ro-over-rw"].contains(&kind);
    let sub = MountTarget::Subdirectory;
    match kind {
        "sub-bind-samefs" | "sub-bind-otherfs" | "sub-direct-fs" => {
            harness.bind(a);
        }
        "root-bind" => {
            harness.bind_as(a, MountMode::ReadWrite, MountTarget::Root);
        }
        "stack2-umount1-same" => {
            harness.bind(a);
            harness.bind(a);
            compare(comparisons, "umount", "ok", harness.umount());
        }
        "stack2-umount1-diff" => {
            harness.bind(a);
            harness.bind(b);
            compare(comparisons, "umount", "ok", harness.umount());
        }
        "stack2-umount0" => {
            harness.bind(a);
            harness.bind(b);
        }
        "ro-remount" | "ro-onecmd" => {
            harness.bind_as(a, MountMode::ReadOnly, sub);
        }
        "ro-syscall" => {
            harness.bind_as(a, MountMode::ReadOnlyInOneCall, sub);
        }
        "ro-root" => {
            harness.bind_as(a, MountMode::ReadOnly, MountTarget::Root);
        }
        "ro-over-rw" => {
            harness.bind(a);
            harness.bind_as(b, MountMode::ReadOnly, sub);
        }
        "after-umount" => {
            harness.bind(a);
            compare(comparisons, "umount", "ok", harness.umount());
        }
        "symlink" => {
            harness.apply(Command::SignalReady {
                pod: harness.pod,
                location: ReadyLocation::Directory,
            });
            compare(
                comparisons,
                "symlink",
                "ok",
                harness.tamper(TamperAction::Symlink),
            );
        }
        _ => panic!("unknown kind of row: {id}"),
    }
    let mut error = harness.remove();
    let mut mounts = harness.mounts();
    if retry && error != "ok" {
        while harness.mounts() > 0 {
            compare(comparisons, "umount", "ok", harness.umount());
        }
        // Nothing blocks the removal any more, so the kubelet retries.
        harness.apply(Command::BeginEmptyDirRemoval { pod: harness.pod });
        error = harness.end_removal();
        mounts = harness.mounts();
    }
    compare(
        comparisons,
        "error",
        removal_result(&result["error"]),
        error,
    );
    let listing = &result["volume_files_after"];
    for (volume, dir) in [(a, if two { "a/" } else { "" }), (b, "b/")]
        .into_iter()
        .take(1 + usize::from(two))
    {
        compare(
            comparisons,
            "volume_files_after",
            count_files(listing, dir),
            harness.files_left(volume),
        );
    }
    if let Some(left) = result["mounts_left"].as_u64() {
        compare(comparisons, "mounts_left", left, mounts);
    }
}

fn race(id: &str, result: &Value, comparisons: &mut Comparisons) {
    let (nested, lazy) = (id.contains("nested"), id.contains("lazy"));
    let mut harness = Harness::new(linux_template("rslave"), MountMethod::Bind);
    let volume = harness.volume("a", 20_000, nested);
    harness.bind(volume);
    harness.begin_removal();
    let umount = if lazy {
        harness.umount_lazy()
    } else {
        harness.umount()
    };
    compare(
        comparisons,
        "umount",
        result["umount"]
            .as_str()
            .unwrap()
            .to_lowercase()
            .replace("ebusy", "busy"),
        umount,
    );
    compare(
        comparisons,
        "removeall",
        removal_result(&result["removeall"]),
        harness.end_removal(),
    );
    let left = match result["files_left_at_end"].as_u64().unwrap() {
        0 => Wiped::All,
        _ => Wiped::Partly,
    };
    compare(
        comparisons,
        "files_left_at_end",
        format!("{left:?}"),
        format!("{:?}", harness.wiped(volume)),
    );
}

fn propagation(id: &str, result: &Value, comparisons: &mut Comparisons) {
    let template = linux_template(id.rsplit('-').next().unwrap());
    let mut harness = Harness::with_options(
        template,
        MountMethod::Bind,
        id.contains("hostshared"),
        false,
    );
    let volume = harness.volume("a", 1, true);
    let pod = harness.pod;
    let root = id.contains("-root-");
    let target = if root {
        MountTarget::Root
    } else {
        MountTarget::Subdirectory
    };
    match id {
        _ if id.starts_with("PROP-restart-") => {
            harness.bind(volume);
            harness.apply(Command::RestartContainer { pod });
            compare(
                comparisons,
                "sees_volume",
                result["sees_volume"].clone(),
                harness.sees_volume(),
            );
            compare(
                comparisons,
                "host_umount",
                result["host_umount"].clone(),
                harness.umount(),
            );
            let still = &result["still_sees_volume_after_host_umount"];
            compare(
                comparisons,
                "still_sees_volume_after_host_umount",
                still.clone(),
                harness.sees_volume(),
            );
            harness.start_agent(pod);
            harness.write(pod);
            let lands = &result["write_after_host_umount_lands_on_volume"];
            compare(
                comparisons,
                "write_after_host_umount_lands_on_volume",
                lands.clone(),
                harness.wrote(pod, volume),
            );
        }
        _ if id.starts_with("PROP-inner-umount-") => {
            harness.bind(volume);
            let events = harness.apply(Command::UnmountInside { pod });
            let nothing = matches!(events[..], [Event::NothingMounted { .. }]);
            compare(
                comparisons,
                "umount_in_container",
                result["umount_in_container"][0] == 32,
                nothing,
            );
            let left = result["host_mounts_left"].as_array().unwrap().len();
            compare(comparisons, "host_mounts_left", left, harness.mounts());
            compare(
                comparisons,
                "sees the volume afterwards",
                false,
                harness.sees_volume(),
            );
        }
        _ if id.contains("-umount-") => {
            harness.bind_as(volume, MountMode::ReadWrite, target);
            compare(
                comparisons,
                "host_umount",
                result["host_umount"].clone(),
                harness.umount(),
            );
            let measured = if root {
                &result["sees_volume"]
            } else {
                &result["container_still_sees_volume"]
            };
            compare(
                comparisons,
                "sees the volume",
                measured.clone(),
                harness.sees_volume(),
            );
        }
        _ if root => {
            harness.bind_as(volume, MountMode::ReadWrite, target);
            let by_path = &result["path_lookup_sees_volume"];
            compare(
                comparisons,
                "path_lookup_sees_volume",
                by_path.clone(),
                harness.sees_volume(),
            );
            harness.signal_ready(ReadyLocation::Directory);
            let on_volume = harness.world.volumes()[volume.index()].has_ready_file;
            let key = ".ready written by host after the mount lands on volume";
            compare(
                comparisons,
                "ready lands on the volume",
                result[key].clone(),
                on_volume,
            );
            compare(
                comparisons,
                "ready by path",
                result[".ready seen by path"].clone(),
                harness.sees_ready(),
            );
            // A gVisor gofer keeps the old root open, like the process that held the root fd.
            if template.propagation != MountPropagation::Bidirectional {
                let gvisor = Template {
                    runtime: Runtime::Gvisor,
                    ..template
                };
                let mut harness = Harness::with_options(
                    gvisor,
                    MountMethod::Bind,
                    id.contains("hostshared"),
                    false,
                );
                let volume = harness.volume("a", 1, true);
                harness.bind_as(volume, MountMode::ReadWrite, target);
                harness.signal_ready(ReadyLocation::Directory);
                let measured = &result[".ready seen via root fd/cwd"];
                compare(
                    comparisons,
                    "ready by root fd",
                    measured.clone(),
                    harness.sees_ready(),
                );
                let old = result["via_root_fd_from_before"] == json!(["early.txt", "user_data"]);
                compare(
                    comparisons,
                    "the old directory by root fd",
                    old,
                    !harness.sees_volume(),
                );
            }
        }
        _ => {
            harness.bind(volume);
            compare(
                comparisons,
                "path_lookup_sees_volume",
                result["path_lookup_sees_volume"].clone(),
                harness.sees_volume(),
            );
            let mounts = 1 + u64::from(harness.sees_volume());
            compare(
                comparisons,
                "mounts_in_container",
                result["mounts_in_container"].clone(),
                mounts,
            );
            harness.start_agent(pod);
            harness.write(pod);
            let lands = &result["write_lands_on_volume"];
            compare(
                comparisons,
                "write_lands_on_volume",
                lands.clone(),
                harness.wrote(pod, volume),
            );
        }
    }
}

fn busy(id: &str, result: &Value, comparisons: &mut Comparisons) {
    let mut harness = match id {
        "BUSY-privatecopy" => Harness::new(linux_template("rprivate"), MountMethod::Bind),
        _ => Harness::new(linux_template(id), MountMethod::Bind),
    };
    let volume = harness.volume("a", 1, true);
    let pod = harness.pod;
    harness.bind(volume);
    if id == "BUSY-privatecopy" {
        harness.apply(Command::RestartContainer { pod });
        harness.start_agent(pod);
        compare(
            comparisons,
            "umount2",
            result["umount2"].clone(),
            harness.umount(),
        );
        compare(
            comparisons,
            "new_file",
            result["new_file"].clone(),
            harness.write(pod),
        );
        compare(
            comparisons,
            "on_volume",
            result["on_volume"].clone(),
            harness.wrote(pod, volume),
        );
        return;
    }
    // A working directory stands in for anything that the agent holds open.
    if !id.contains("idle") {
        harness.start_agent(pod);
    }
    let measured = if result["umount2"] == "EBUSY" {
        "busy"
    } else {
        "ok"
    };
    compare(comparisons, "umount2", measured, harness.umount());
    let sees = &result["container_sees_volume_after"];
    compare(
        comparisons,
        "container_sees_volume_after",
        sees.clone(),
        harness.sees_volume(),
    );
}

fn lazy(id: &str, result: &Value, comparisons: &mut Comparisons) {
    let mut harness = Harness::new(linux_template(id), MountMethod::Bind);
    let volume = harness.volume("a", 2, true);
    lazy_unmount_with_writer(&mut harness, volume, comparisons);
    if id.ends_with("-teardown") {
        compare(
            comparisons,
            "error",
            removal_result(&result["error"]),
            harness.remove(),
        );
        compare(
            comparisons,
            "volume_after",
            4,
            result["volume_after"].as_array().unwrap().len(),
        );
        compare(comparisons, "files left", 2, harness.files_left(volume));
        return;
    }
    compare(comparisons, "umount_l", result["umount_l"].clone(), "ok");
    let created = &result["create_via_cwd"];
    compare(
        comparisons,
        "create_via_cwd",
        created.clone(),
        harness.write(harness.pod),
    );
    let second = harness.second_pod();
    let both = harness.wrote(harness.pod, volume) && harness.wrote(second, volume);
    compare(
        comparisons,
        "log_final",
        result["log_final"] == "late1 SECOND late5 ",
        both,
    );
    compare(
        comparisons,
        "writers",
        2,
        harness.world.writers(volume).count(),
    );
}

/// Sets up an agent whose working directory is in the volume, unmounts lazily, and mounts the
/// volume into a second pod.
pub(crate) fn lazy_unmount_with_writer(
    harness: &mut Harness,
    volume: tsunagu_model::sandbox::VolumeId,
    comparisons: &mut Comparisons,
) {
    let (pod, second) = (harness.pod, harness.second_pod());
    harness.bind(volume);
    harness.start_agent(pod);
    compare(comparisons, "umount_l", "ok", harness.umount_lazy());
    compare(
        comparisons,
        "visible by path after the lazy unmount",
        false,
        harness.sees_volume(),
    );
    compare(
        comparisons,
        "write after the lazy unmount",
        "ok",
        harness.write(pod),
    );
    harness.bind_second(volume);
    harness.start_agent(second);
    compare(
        comparisons,
        "the second pod sees it",
        true,
        harness.pod_sees_volume(second),
    );
    compare(
        comparisons,
        "the second pod writes",
        "ok",
        harness.write(second),
    );
}

fn ready(id: &str, result: &Value, comparisons: &mut Comparisons) {
    let mut harness = Harness::new(linux_template("rslave"), MountMethod::Bind);
    let volume = harness.volume("a", 1, true);
    let pod = harness.pod;
    match id {
        "READY-parent" | "READY-after-unbind" => {
            harness.signal_ready(ReadyLocation::Directory);
            harness.bind(volume);
            let parent = id == "READY-parent";
            let before = if parent {
                &result["before_visible"]
            } else {
                &result["before"]
            };
            compare(comparisons, "before", before.clone(), harness.sees_ready());
            harness.signal_ready(ReadyLocation::Directory);
            if !parent {
                compare(comparisons, "umount", "ok", harness.umount());
            }
            let after = if parent {
                &result["after_visible"]
            } else {
                &result["after"]
            };
            compare(comparisons, "after", after.clone(), harness.sees_ready());
            compare(
                comparisons,
                "on_volume",
                false,
                harness.world.volumes()[volume.index()].has_ready_file,
            );
        }
        "READY-hidden-writes" | "READY-hidden-teardown" => {
            compare(
                comparisons,
                "the agent creates its own directory",
                "ok",
                harness.tamper(TamperAction::OwnDirectory),
            );
            harness.start_agent(pod);
            let early = harness.write(pod);
            harness.bind(volume);
            let late = harness.write(pod);
            if id == "READY-hidden-writes" {
                compare(
                    comparisons,
                    "write_before_mount",
                    result["write_before_mount"].clone(),
                    early,
                );
                let creates = &result["writer_with_cwd_from_before_creates"];
                compare(
                    comparisons,
                    "writer_with_cwd_from_before_creates",
                    creates.clone(),
                    late,
                );
            }
            let on_volume = result["cwd_write_on_volume"].as_bool().unwrap_or(false);
            compare(
                comparisons,
                "cwd_write_on_volume",
                on_volume,
                harness.wrote(pod, volume),
            );
            compare(comparisons, "umount", "ok", harness.umount());
            compare(
                comparisons,
                "the writes went to the local directory",
                true,
                harness.pod_state().has_local_work,
            );
            if id == "READY-hidden-teardown" {
                compare(
                    comparisons,
                    "error",
                    removal_result(&result["error"]),
                    harness.remove(),
                );
                compare(
                    comparisons,
                    "the writes are lost",
                    true,
                    harness.pod_state().work_lost,
                );
            }
        }
        "READY-inside-volume" => {
            for (template, inner, root) in [
                ("rprivate", "private_sees_inner", "private_sees_root_ready"),
                ("rslave", "slave_sees_inner", "slave_sees_root_ready"),
            ] {
                let mut harness = Harness::new(linux_template(template), MountMethod::Bind);
                let volume = harness.volume("a", 1, true);
                harness.bind(volume);
                harness.signal_ready(ReadyLocation::Volume);
                compare(
                    comparisons,
                    "inner",
                    result[inner].clone(),
                    harness.sees_ready(),
                );
                harness.signal_ready(ReadyLocation::Directory);
                compare(
                    comparisons,
                    "root",
                    result[root].clone(),
                    harness.sees_ready(),
                );
            }
        }
        _ => {
            harness.bind(volume);
            harness.signal_ready(ReadyLocation::Volume);
            compare(comparisons, "umount", "ok", harness.umount());
            harness.bind_second(volume);
            let second = &harness.world.pods()[harness.second_pod().index()];
            compare(
                comparisons,
                "stale",
                result["stale"].clone(),
                harness.world.sees_ready_file(second),
            );
        }
    }
}

fn tampering(id: &str, result: &Value, comparisons: &mut Comparisons) {
    let slave = id.starts_with("SLAVE-");
    let sticky = id.ends_with("-sticky");
    let template = Template {
        sticky,
        ..linux_template(if slave { "rslave" } else { "rprivate" })
    };
    let mut harness = Harness::new(template, MountMethod::Bind);
    let volume = harness.volume("a", 1, true);
    harness.bind(volume);
    if slave {
        let removed = harness.try_apply(Command::RemoveFiles { pod: harness.pod });
        compare(comparisons, "rm", "ok", removed);
        compare(
            comparisons,
            "the mount point",
            "busy",
            harness.tamper(TamperAction::Remove),
        );
        compare(
            comparisons,
            "volume",
            count_files(&result["volume"], ""),
            harness.files_left(volume),
        );
        compare(
            comparisons,
            "host_mount_left",
            result["host_mount_left"].clone(),
            harness.mounts(),
        );
        return;
    }
    let rmdir = harness.tamper(TamperAction::Remove);
    let rc = result
        .get("rmdir_rc")
        .unwrap_or(&result["rmdir_in_private_container"][0]);
    compare(
        comparisons,
        "rmdir",
        if *rc == 0 { "ok" } else { "permission-denied" },
        rmdir,
    );
    let left = result
        .get("host_mounts_left")
        .unwrap_or(&result["host_mount_left"]);
    compare(
        comparisons,
        "host mounts left",
        left.clone(),
        harness.mounts(),
    );
    if result["volume"].is_array() {
        compare(
            comparisons,
            "volume",
            count_files(&result["volume"], ""),
            harness.files_left(volume),
        );
    }
    if result.get("host_then_writes_to_user_data").is_some() {
        harness.signal_ready(ReadyLocation::Volume);
        compare(
            comparisons,
            "a later host write reaches the volume",
            false,
            harness.world.volumes()[volume.index()].has_ready_file,
        );
    }
}
