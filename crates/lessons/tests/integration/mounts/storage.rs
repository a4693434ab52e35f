//! Replays the experiments on NFS, root squash, stacked mounts, file ownership and timing.
//!
//! A [`Row`] holds the results of one experiment on a real Linux host, as recorded in
//! `tests/vectors/mounts.jsonl`. The `setup` and `action` fields in that file describe the
//! experiment behind each ID, such as `NFSv3-RM-sub`.
//!
//! `row.compare` takes a label, the measured value and the model's value. The number passed to
//! `create_volume` is the number of files on the volume.

use super::harness::{Harness, HostOptions, runc_template};
use super::rows::{Row, count_files, lazy_unmount_with_writer};
use serde_json::{Value, json};
use tsunagu_lessons::late_binding::latency::{self, Phase};
use tsunagu_model::sandbox::MountPropagation::HostToContainer;
use tsunagu_model::sandbox::{
    Command, Event, FileOwner, MountMethod, MountMode, MountTarget, ReadyLocation, TamperAction,
    Template, VolumeId,
};
use tsunagu_model::time::{Millis, Timing};

const EBUSY: i32 = 16;
/// How long an NFS client caches a failed lookup: the default of `acdirmin`.
const NEGATIVE_CACHE_TTL: Millis = Millis(30_000);
/// The shortest delay that is attributed to the lookup cache. The measured delays are about 27 s.
const MIN_CACHE_DELAY: Millis = Millis(20_000);
/// The measured duration of a bind mount, from which the lesson's NFS mount time is estimated.
const BIND_MOUNT: Timing = Timing {
    earliest: Millis(2),
    typical: Millis(3),
    latest: Millis(7),
};

/// Replays an experiment whose ID starts with an NFS version, such as `NFSv3-`.
pub(crate) fn replay_nfs(id: &str, row: &mut Row<'_>) {
    let (version, kind) = id.split_once('-').unwrap();
    let mut harness = Harness::new(runc_template(HostToContainer), MountMethod::Nfs);
    match kind {
        "RM-sub" | "RM-root" | "RM-ro" => {
            let volume = harness.create_volume("a", 4);
            let (mode, target) = match kind {
                "RM-root" => (MountMode::ReadWrite, MountTarget::Root),
                "RM-ro" => (MountMode::ReadOnly, MountTarget::Subdirectory),
                _ => (MountMode::ReadWrite, MountTarget::Subdirectory),
            };
            harness.bind_mount_with(volume, mode, target);
            row.compare_removal("removeall", harness.remove_empty_dir());
            row.compare_files("server_files_after", harness.files_left(volume));
        }
        "RM-bindsub" | "RM-bindtwice" => replay_subdirectory_removal(kind, row),
        "STACK" | "STACK-bind" => replay_stack(kind, row),
        "BUSY-cwd" | "BUSY-openfd" | "BUSY-idle" => {
            let volume = harness.create_volume("a", 1);
            harness.bind_mount(volume);
            row.compare_field("visible_in_container", harness.sees_volume());
            if kind != "BUSY-idle" {
                harness.start_agent(harness.pod);
            }
            row.compare_umount("umount2", harness.umount());
            row.compare_field("container_still_sees", harness.sees_volume());
        }
        "LAZY" => {
            let volume = harness.create_volume("a", 4);
            lazy_unmount_with_writer(&mut harness, volume, row);
            row.compare_field("create_cwd", harness.write(harness.pod));
            row.compare_removal("teardown_first", harness.remove_empty_dir());
            row.compare("files left", 4, harness.files_left(volume));
        }
        "ROOT_SQUASH" | "NO_ROOT_SQUASH" => replay_root_squash(kind == "ROOT_SQUASH", row),
        "GONE" => replay_deleted_export(&mut harness, row),
        "DOWN" => replay_server_down(&mut harness, row),
        "DOWN-idle" => {
            let volume = harness.create_volume("a", 4);
            harness.bind_mount(volume);
            harness.apply(Command::StorageDown);
            row.compare("umount", "ok", harness.umount());
            row.compare_field("mounted_after", harness.mount_count());
        }
        "RPC" => {
            let volume = harness.create_volume_owned_by("a", 1_000, FileOwner::Root);
            let events = harness.bind_mount(volume);
            let calls = row.result["chown_R_1000_files"]["calls"].as_u64().unwrap();
            let chowned = events.iter().find_map(|event| match event {
                Event::Chowned { files, .. } => Some(u64::from(*files)),
                _ => None,
            });
            // There is one call per file, plus a few for the directory.
            row.compare(
                "chown_R_1000_files",
                true,
                chowned.is_some_and(|files| (files..files + 10).contains(&calls)),
            );
        }
        _ => panic!("unknown kind of row: {version}-{kind}"),
    }
}

/// Mounts and removes one session's directory within a share that all sessions use.
fn replay_subdirectory_removal(kind: &str, row: &mut Row<'_>) {
    let mut harness = Harness::new(runc_template(HostToContainer), MountMethod::Bind);
    let own = harness.create_volume("u1", 1);
    let rest = harness.create_volume("rest", 4);
    harness.bind_mount(own);
    if kind == "RM-bindtwice" {
        harness.bind_mount(own);
        row.compare("umount", "ok", harness.umount());
    }
    row.compare_removal("removeall", harness.remove_empty_dir());
    let listing = &row.result["server_files_after"];
    row.compare(
        "users/u1",
        count_files(listing, "users/u1/"),
        harness.files_left(own),
    );
    row.compare(
        "other files",
        count_files(listing, ""),
        harness.files_left(rest),
    );
}

fn replay_deleted_export(harness: &mut Harness, row: &mut Row<'_>) {
    let volume = harness.create_volume("a", 4);
    let pod = harness.pod;
    harness.bind_mount(volume);
    harness.start_agent(pod);
    harness.apply(Command::DeleteVolume { volume });
    // Creating a file in the deleted export fails with ENOENT. The model reports every failed
    // write to a deleted volume as a stale file handle.
    let create = harness.write(pod);
    row.compare(
        "create",
        row.result["create"] == "ERR ENOENT",
        create == "stale-handle",
    );
    row.compare_exit("umount_busy", EBUSY, harness.umount() == "busy");
    row.compare_removal("removeall", harness.remove_empty_dir());
    row.compare_exit("umount_after_exit", 0, harness.umount() == "ok");
}

fn replay_stack(kind: &str, row: &mut Row<'_>) {
    let mount_method = if kind == "STACK" {
        MountMethod::Nfs
    } else {
        MountMethod::Bind
    };
    let mut harness = Harness::new(runc_template(HostToContainer), mount_method);
    let a = harness.create_volume("a", 1);
    let b = harness.create_volume("b", 1);
    harness.bind_mount(a);
    harness.bind_mount(a);
    if kind == "STACK-bind" {
        row.compare_field("mounts", harness.mount_count());
        return;
    }
    row.compare_field("mounts_after_two", harness.mount_count());
    harness.bind_mount(b);
    row.compare_field("mounts_after_three", harness.mount_count());
    row.compare_field("umounts", umount_three_times(&mut harness));
}

/// Unmounts three times and returns the results as umount(2) reports them.
fn umount_three_times(harness: &mut Harness) -> Value {
    let mut results = Vec::new();
    for _ in 0..3 {
        let events = harness.apply(Command::Unmount {
            pod: harness.pod,
            lazy: false,
        });
        results.push(if matches!(events[..], [Event::NothingMounted { .. }]) {
            "EINVAL"
        } else {
            "ok"
        });
    }
    json!(results)
}

fn replay_root_squash(root_squash: bool, row: &mut Row<'_>) {
    let options = HostOptions {
        root_squash,
        ..HostOptions::default()
    };

    // A share owned by root.
    let mut harness =
        Harness::with_options(runc_template(HostToContainer), MountMethod::Nfs, options);
    let volume = harness.create_volume_owned_by("a", 4, FileOwner::Root);
    let chown_denied = harness
        .bind_mount(volume)
        .iter()
        .any(|event| matches!(event, Event::ChownDenied { .. }));
    row.compare_exit("chown", 1, chown_denied);
    if root_squash {
        harness.start_agent(harness.pod);
        row.compare_write(
            "uid1000_create_root_owned_export",
            harness.write(harness.pod),
        );
    }

    // A share owned by the agent.
    let mut harness =
        Harness::with_options(runc_template(HostToContainer), MountMethod::Nfs, options);
    let volume = harness.create_volume("a", 4);
    harness.bind_mount(volume);
    harness.start_agent(harness.pod);
    row.compare_write(
        "uid1000_create_export_owned_by_1000",
        harness.write(harness.pod),
    );
    row.compare_removal("removeall_as_root", harness.remove_empty_dir());
    let kept = count_files(&row.result["server_files_after"], "") > 0;
    row.compare("server_files_after", kept, harness.files_left(volume) > 0);
}

fn replay_server_down(harness: &mut Harness, row: &mut Row<'_>) {
    let volume = harness.create_volume("a", 4);
    let pod = harness.pod;
    harness.bind_mount(volume);
    harness.start_agent(pod);
    harness.apply(Command::StorageDown);
    let events = harness.apply(Command::Write { pod });
    let hangs = matches!(events[..], [Event::WriteBlocked { pod: blocked, .. }] if blocked == pod);
    row.compare("write", row.result["write"]["rc"] == "hung", hangs);
    let umount = harness.umount();
    let hung = row.result["umount_strict_with_blocked_writer"]["rc"] == "hung";
    row.compare(
        "umount_strict_with_blocked_writer",
        hung,
        umount == "storage-unreachable",
    );
    let mount = harness.try_apply(Command::BindMount {
        pod: harness.second_pod(),
        volume,
        mode: MountMode::ReadWrite,
        target: MountTarget::Subdirectory,
    });
    row.compare(
        "mount_new_while_down",
        row.result["mount_new_while_down"]["rc"] != 0,
        mount == "storage-unreachable",
    );
    row.compare_exit("umount_l", 0, harness.umount_lazy() == "ok");
    row.compare_field("mounts_after", harness.mount_count());
    harness.apply(Command::StorageUp);
    let queued = row.result["server_files"]
        .as_array()
        .unwrap()
        .contains(&json!("queued.txt"));
    row.compare("queued write", queued, harness.has_written(pod, volume));
}

/// Replays the remaining experiments. An unknown ID adds no comparisons.
pub(crate) fn replay_other(id: &str, row: &mut Row<'_>) {
    let mut harness = Harness::new(runc_template(HostToContainer), MountMethod::Bind);
    let volume = harness.create_volume("a", 1);
    let pod = harness.pod;
    match id {
        "FD-walk" => {
            let mut harness = Harness::new(Template::LATE_BINDING, MountMethod::Bind);
            let volume = harness.create_volume("a", 1);
            let before = harness.sees_volume();
            harness.bind_mount(volume);
            row.compare_field("dev_changed", before != harness.sees_volume());
        }
        "STACK-bind2" => {
            let mut mounts = Vec::new();
            for _ in 0..2 {
                harness.bind_mount(volume);
                mounts.push(harness.mount_count());
            }
            for _ in 0..2 {
                assert_eq!(harness.umount(), "ok");
                mounts.push(harness.mount_count());
            }
            row.compare_field("mounts", json!(mounts));
            row.compare_field("third_umount", umount_three_times(&mut harness)[0].clone());
        }
        "STACK-inside" => {
            harness.bind_mount(volume);
            harness.bind_mount(volume);
            // Inside the container, the emptyDir itself counts as one more mount.
            row.compare_field("after_two_binds", 1 + harness.mount_count());
            harness.umount();
            row.compare_field("after_one_umount", 1 + harness.mount_count());
            row.compare_field("volume_still_visible", harness.sees_volume());
            harness.umount();
            row.compare_field("after_two_umounts", 1 + harness.mount_count());
        }
        "PERM" => replay_permissions(row),
        "SYMLINK-target" => {
            row.compare("symlink", "ok", harness.tamper(TamperAction::Symlink));
            harness.bind_mount(volume);
            let outside = harness.pod_state().mounts[0].location == MountTarget::HostPath;
            row.compare(
                "mounted_at",
                row.result["mounted_at"] == json!(["W/host/etc-like"]),
                outside,
            );
            row.compare(
                "umount_via_same_path",
                row.result["umount_via_same_path"] == 0,
                harness.umount() == "ok",
            );
        }
        "NFS-CACHE" => replay_negative_cache(&mut harness, volume, row),
        "NFS-CACHE-self" => {
            harness.bind_mount(volume);
            harness.signal_ready(ReadyLocation::Volume);
            let events = harness.apply(Command::WakeAgent { pod });
            let immediate = matches!(
                events[..],
                [Event::AgentStarted {
                    delayed_by_cache: false,
                    ..
                }]
            );
            row.compare_field("visible", immediate);
        }
        "TIME-bind-0ctr" => compare_bind_mount_time("bind_cmd", row),
        "TIME-nsenter-ext4" => compare_bind_mount_time("nsenter_mount_bind_cmd", row),
        "NFS-TIME" => compare_nfs_mount_time(row),
        "NFS-CHOWN" => compare_nfs_chown_time(row),
        _ => {}
    }
}

/// Creates the ready file on the server, where the client's negative lookup cache hides it.
fn replay_negative_cache(harness: &mut Harness, volume: VolumeId, row: &mut Row<'_>) {
    let pod = harness.pod;
    harness.bind_mount(volume);
    harness.signal_ready(ReadyLocation::Server);
    let events = harness.apply(Command::WakeAgent { pod });
    let delayed = matches!(
        events[..],
        [Event::AgentStarted {
            delayed_by_cache: true,
            ..
        }]
    );
    for version in ["v3 default", "v4.1 default"] {
        for seconds in row.result[version].as_array().unwrap() {
            let millis = (seconds.as_f64().unwrap() * 1000.0) as u64;
            row.compare("delayed by the cache", millis > MIN_CACHE_DELAY.0, delayed);
            row.compare("visible within TTL", millis <= NEGATIVE_CACHE_TTL.0, true);
        }
    }
}

fn compare_bind_mount_time(key: &str, row: &mut Row<'_>) {
    row.compare(
        "bind mount command, ms",
        true,
        is_in_range(BIND_MOUNT, &row.result[key]["median_ms"]),
    );
}

fn compare_nfs_mount_time(row: &mut Row<'_>) {
    // These times were measured on an emulated machine, so only the ratio of an NFS mount to a bind
    // mount is meaningful. Each result is an array of the median, minimum and maximum.
    let mount = &row.result["mount_v3_cmd"][0];
    let bind = &row.result["bind_cmd"][0];
    let ratio = mount.as_f64().unwrap() / bind.as_f64().unwrap();
    let scaled = json!(ratio * BIND_MOUNT.typical.0 as f64);
    row.compare(
        "NFS mount time relative to a bind mount",
        true,
        is_in_range(timing_of(Phase::Mount), &scaled),
    );
}

fn compare_nfs_chown_time(row: &mut Row<'_>) {
    for version in ["v3", "v4.1"] {
        let per_file = row.result[version]["first_ms_per_file"].as_f64().unwrap();
        let per_thousand_files = json!(per_file * 1_000.0);
        row.compare(
            "ms for a thousand files",
            true,
            is_in_range(timing_of(Phase::Chown), &per_thousand_files),
        );
    }
}

fn timing_of(phase: Phase) -> Timing {
    latency::warm_start(1_000)
        .iter()
        .find(|entry| entry.phase == phase)
        .unwrap()
        .duration
}

fn is_in_range(timing: Timing, millis: &Value) -> bool {
    let millis = millis.as_f64().unwrap();
    timing.earliest.0 as f64 <= millis && millis <= timing.latest.0 as f64
}

fn replay_permissions(row: &mut Row<'_>) {
    let running_agent = |options| {
        let mut harness =
            Harness::with_options(runc_template(HostToContainer), MountMethod::Bind, options);
        let volume = harness.create_volume_owned_by("a", 1, FileOwner::Root);
        harness.bind_mount(volume);
        harness.start_agent(harness.pod);
        harness
    };

    // Root squash makes `chown` fail, so the files are still owned by root.
    let mut root_owned = running_agent(HostOptions {
        root_squash: true,
        ..HostOptions::default()
    });
    row.compare_write(
        "after_mount_volume_root_owned",
        root_owned.write(root_owned.pod),
    );

    let mut chowned = running_agent(HostOptions::default());
    row.compare_field("after_chown", chowned.write(chowned.pod));
    // The agent cannot replace the mount point while the volume is mounted.
    let rename_while_mounted = chowned.tamper(TamperAction::OwnDirectory);
    row.compare(
        "rename while mounted",
        row.result["rename_user_data_by_1000_while_mounted"] == "EBUSY",
        rename_while_mounted == "busy",
    );

    // Unmounting uncovers the directory that root created. The agent cannot write to it, but can
    // replace it, because the emptyDir is world-writable.
    chowned.umount_lazy();
    let pod = chowned.pod;
    chowned.apply(Command::RestartContainer { pod });
    chowned.apply(Command::WakeAgent { pod });
    row.compare_write("after_umount_new_file", chowned.write(pod));
    row.compare_write("uid1000_in_root_made_dir", chowned.write(pod));
    let rename_after_umount = chowned.tamper(TamperAction::OwnDirectory);
    row.compare(
        "rename",
        row.result["rmdir_user_data_by_1000_in_0777"] == "renamed ok",
        rename_after_umount == "ok",
    );

    let mut unmounted = Harness::new(runc_template(HostToContainer), MountMethod::Bind);
    unmounted.start_agent(unmounted.pod);
    row.compare_field(
        "uid1000_in_emptydir_root_0777",
        unmounted.write(unmounted.pod),
    );
}
