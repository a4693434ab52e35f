//! Rows about the storage itself: NFS, root squash, stacked mounts, ownership and timing.

use super::harness::{Harness, linux_template};
use super::rows::{Comparisons, compare, count_files, lazy_unmount_with_writer, removal_result};
use serde_json::{Value, json};
use tsunagu_lessons::late_binding::latency::{self, Phase};
use tsunagu_model::sandbox::{
    Command, Event, FileOwner, MountMethod, MountMode, MountTarget, ReadyLocation, TamperAction,
    Template,
};

pub(crate) fn nfs(id: &str, result: &Value, comparisons: &mut Comparisons) {
    let (version, kind) = id.split_once('-').unwrap();
    let mut harness = Harness::new(linux_template("rslave"), MountMethod::Nfs);
    match kind {
        "RM-sub" | "RM-root" | "RM-ro" => {
            let volume = harness.volume("a", 4, true);
            let (mode, target) = match kind {
                "RM-root" => (MountMode::ReadWrite, MountTarget::Root),
                "RM-ro" => (MountMode::ReadOnly, MountTarget::Subdirectory),
                _ => (MountMode::ReadWrite, MountTarget::Subdirectory),
            };
            harness.bind_as(volume, mode, target);
            compare(
                comparisons,
                "removeall",
                removal_result(&result["removeall"]),
                harness.remove(),
            );
            compare(
                comparisons,
                "server_files_after",
                count_files(&result["server_files_after"], ""),
                harness.files_left(volume),
            );
        }
        "RM-bindsub" | "RM-bindtwice" => {
            // The session's directory within a share that all sessions use.
            let mut harness = Harness::new(linux_template("rslave"), MountMethod::Bind);
            let (own, rest) = (
                harness.volume("u1", 1, true),
                harness.volume("rest", 4, true),
            );
            harness.bind(own);
            if kind == "RM-bindtwice" {
                harness.bind(own);
                compare(comparisons, "umount", "ok", harness.umount());
            }
            compare(
                comparisons,
                "removeall",
                removal_result(&result["removeall"]),
                harness.remove(),
            );
            let listing = &result["server_files_after"];
            compare(
                comparisons,
                "users/u1",
                count_files(listing, "users/u1/"),
                harness.files_left(own),
            );
            compare(
                comparisons,
                "other files",
                count_files(listing, ""),
                harness.files_left(rest),
            );
        }
        "STACK" | "STACK-bind" => stack(kind, result, comparisons),
        "BUSY-cwd" | "BUSY-openfd" | "BUSY-idle" => {
            let volume = harness.volume("a", 1, true);
            harness.bind(volume);
            compare(
                comparisons,
                "visible_in_container",
                result["visible_in_container"].clone(),
                harness.sees_volume(),
            );
            if kind != "BUSY-idle" {
                harness.start_agent(harness.pod);
            }
            let measured = if result["umount2"] == "EBUSY" {
                "busy"
            } else {
                "ok"
            };
            compare(comparisons, "umount2", measured, harness.umount());
            compare(
                comparisons,
                "container_still_sees",
                result["container_still_sees"].clone(),
                harness.sees_volume(),
            );
        }
        "LAZY" => {
            let volume = harness.volume("a", 4, true);
            lazy_unmount_with_writer(&mut harness, volume, comparisons);
            compare(
                comparisons,
                "create_cwd",
                result["create_cwd"].clone(),
                harness.write(harness.pod),
            );
            compare(
                comparisons,
                "teardown_first",
                removal_result(&result["teardown_first"]),
                harness.remove(),
            );
            compare(comparisons, "files left", 4, harness.files_left(volume));
        }
        "ROOT_SQUASH" | "NO_ROOT_SQUASH" => squash(kind == "ROOT_SQUASH", result, comparisons),
        "GONE" => {
            let volume = harness.volume("a", 4, true);
            let pod = harness.pod;
            harness.bind(volume);
            harness.start_agent(pod);
            harness.apply(Command::DeleteVolume { volume });
            let create = harness.write(pod);
            compare(
                comparisons,
                "create",
                result["create"] == "ERR ENOENT",
                create == "stale-handle",
            );
            compare(
                comparisons,
                "umount_busy",
                result["umount_busy"]["rc"] == 16,
                harness.umount() == "busy",
            );
            compare(
                comparisons,
                "removeall",
                removal_result(&result["removeall"]),
                harness.remove(),
            );
            compare(
                comparisons,
                "umount_after_exit",
                result["umount_after_exit"]["rc"] == 0,
                harness.umount() == "ok",
            );
        }
        "DOWN" => down(&mut harness, result, comparisons),
        "DOWN-idle" => {
            let volume = harness.volume("a", 4, true);
            harness.bind(volume);
            harness.apply(Command::StorageDown);
            compare(comparisons, "umount", "ok", harness.umount());
            compare(
                comparisons,
                "mounted_after",
                result["mounted_after"].clone(),
                harness.mounts(),
            );
        }
        "RPC" => {
            let volume = harness.volume_owned_by("a", 1_000, true, FileOwner::Root);
            let events = harness.bind(volume);
            let calls = result["chown_R_1000_files"]["calls"].as_u64().unwrap();
            let chowned = events.iter().find_map(|event| match event {
                Event::Chowned { files, .. } => Some(u64::from(*files)),
                _ => None,
            });
            // There is one call per file, plus a few for the directory.
            compare(
                comparisons,
                "chown_R_1000_files",
                true,
                chowned.is_some_and(|files| (files..files + 10).contains(&calls)),
            );
        }
        _ => panic!("unknown kind of row: {version}-{kind}"),
    }
}

fn stack(kind: &str, result: &Value, comparisons: &mut Comparisons) {
    let mount_method = if kind == "STACK" {
        MountMethod::Nfs
    } else {
        MountMethod::Bind
    };
    let mut harness = Harness::new(linux_template("rslave"), mount_method);
    let (a, b) = (harness.volume("a", 1, true), harness.volume("b", 1, true));
    harness.bind(a);
    harness.bind(a);
    if kind == "STACK-bind" {
        compare(
            comparisons,
            "mounts",
            result["mounts"].clone(),
            harness.mounts(),
        );
        return;
    }
    compare(
        comparisons,
        "mounts_after_two",
        result["mounts_after_two"].clone(),
        harness.mounts(),
    );
    harness.bind(b);
    compare(
        comparisons,
        "mounts_after_three",
        result["mounts_after_three"].clone(),
        harness.mounts(),
    );
    compare(
        comparisons,
        "umounts",
        result["umounts"].clone(),
        umounts(&mut harness),
    );
}

/// Unmounts three times and returns the results as umount(2) reports them.
fn umounts(harness: &mut Harness) -> Value {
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

fn squash(squash: bool, result: &Value, comparisons: &mut Comparisons) {
    let eacces = |value: &Value| {
        if *value == "EACCES" {
            "permission-denied"
        } else {
            "ok"
        }
    };
    // A share owned by root.
    let mut harness =
        Harness::with_options(linux_template("rslave"), MountMethod::Nfs, true, squash);
    let volume = harness.volume_owned_by("a", 4, true, FileOwner::Root);
    let chown_denied = harness
        .bind(volume)
        .iter()
        .any(|event| matches!(event, Event::ChownDenied { .. }));
    compare(
        comparisons,
        "chown",
        result["chown"]["rc"] == 1,
        chown_denied,
    );
    if squash {
        harness.start_agent(harness.pod);
        let create = eacces(&result["uid1000_create_root_owned_export"]);
        compare(
            comparisons,
            "uid1000_create_root_owned_export",
            create,
            harness.write(harness.pod),
        );
    }
    // A share owned by the agent.
    let mut harness =
        Harness::with_options(linux_template("rslave"), MountMethod::Nfs, true, squash);
    let volume = harness.volume("a", 4, true);
    harness.bind(volume);
    harness.start_agent(harness.pod);
    let create = eacces(&result["uid1000_create_export_owned_by_1000"]);
    compare(
        comparisons,
        "uid1000_create_export_owned_by_1000",
        create,
        harness.write(harness.pod),
    );
    compare(
        comparisons,
        "removeall_as_root",
        removal_result(&result["removeall_as_root"]),
        harness.remove(),
    );
    let kept = count_files(&result["server_files_after"], "") > 0;
    compare(
        comparisons,
        "server_files_after",
        kept,
        harness.files_left(volume) > 0,
    );
}

fn down(harness: &mut Harness, result: &Value, comparisons: &mut Comparisons) {
    let (volume, pod) = (harness.volume("a", 4, true), harness.pod);
    harness.bind(volume);
    harness.start_agent(pod);
    harness.apply(Command::StorageDown);
    let hangs = harness.apply(Command::Write { pod }) == [Event::WriteBlocked { pod }];
    compare(comparisons, "write", result["write"]["rc"] == "hung", hangs);
    let strict = harness.umount();
    let hung = result["umount_strict_with_blocked_writer"]["rc"] == "hung";
    compare(
        comparisons,
        "umount_strict_with_blocked_writer",
        hung,
        strict == "storage-unreachable",
    );
    let (second, mode, target) = (
        harness.second_pod(),
        MountMode::ReadWrite,
        MountTarget::Subdirectory,
    );
    let mount = harness.try_apply(Command::BindMount {
        pod: second,
        volume,
        mode,
        target,
    });
    compare(
        comparisons,
        "mount_new_while_down",
        result["mount_new_while_down"]["rc"] != 0,
        mount == "storage-unreachable",
    );
    compare(
        comparisons,
        "umount_l",
        result["umount_l"]["rc"] == 0,
        harness.umount_lazy() == "ok",
    );
    compare(
        comparisons,
        "mounts_after",
        result["mounts_after"].clone(),
        harness.mounts(),
    );
    harness.apply(Command::StorageUp);
    let queued = result["server_files"]
        .as_array()
        .unwrap()
        .contains(&json!("queued.txt"));
    compare(
        comparisons,
        "queued write",
        queued,
        harness.wrote(pod, volume),
    );
}

pub(crate) fn miscellaneous(id: &str, result: &Value, comparisons: &mut Comparisons) {
    let mut harness = Harness::new(linux_template("rslave"), MountMethod::Bind);
    let volume = harness.volume("a", 1, true);
    let pod = harness.pod;
    match id {
        "FD-walk" => {
            let mut harness = Harness::new(Template::LATE_BINDING, MountMethod::Bind);
            let volume = harness.volume("a", 1, true);
            let before = harness.sees_volume();
            harness.bind(volume);
            compare(
                comparisons,
                "dev_changed",
                result["dev_changed"].clone(),
                before != harness.sees_volume(),
            );
        }
        "STACK-bind2" => {
            let mut mounts = Vec::new();
            for step in 0..4 {
                match step {
                    0 | 1 => drop(harness.bind(volume)),
                    _ => assert_eq!(harness.umount(), "ok"),
                }
                mounts.push(harness.mounts());
            }
            compare(
                comparisons,
                "mounts",
                result["mounts"].clone(),
                json!(mounts),
            );
            compare(
                comparisons,
                "third_umount",
                result["third_umount"].clone(),
                umounts(&mut harness)[0].clone(),
            );
        }
        "STACK-inside" => {
            harness.bind(volume);
            harness.bind(volume);
            compare(
                comparisons,
                "after_two_binds",
                result["after_two_binds"].clone(),
                1 + harness.mounts(),
            );
            harness.umount();
            compare(
                comparisons,
                "after_one_umount",
                result["after_one_umount"].clone(),
                1 + harness.mounts(),
            );
            compare(
                comparisons,
                "volume_still_visible",
                result["volume_still_visible"].clone(),
                harness.sees_volume(),
            );
            harness.umount();
            compare(
                comparisons,
                "after_two_umounts",
                result["after_two_umounts"].clone(),
                1 + harness.mounts(),
            );
        }
        "PERM" => permissions(result, comparisons),
        "SYMLINK-target" => {
            compare(
                comparisons,
                "symlink",
                "ok",
                harness.tamper(TamperAction::Symlink),
            );
            harness.bind(volume);
            let outside = harness.pod_state().mounts[0].location == MountTarget::HostPath;
            compare(
                comparisons,
                "mounted_at",
                result["mounted_at"] == json!(["W/host/etc-like"]),
                outside,
            );
            compare(
                comparisons,
                "umount_via_same_path",
                result["umount_via_same_path"] == 0,
                harness.umount() == "ok",
            );
        }
        "NFS-CACHE" => {
            harness.bind(volume);
            harness.signal_ready(ReadyLocation::Server);
            let late = harness.apply(Command::WakeAgent { pod });
            let late = matches!(
                late[..],
                [Event::AgentStarted {
                    delayed_by_cache: true,
                    ..
                }]
            );
            let parts = latency::warm_start(MountMethod::Nfs, 0, ReadyLocation::Server);
            let cache = parts
                .iter()
                .find(|entry| entry.phase == Phase::NegativeCache)
                .unwrap()
                .duration;
            for version in ["v3 default", "v4.1 default"] {
                for seconds in result[version].as_array().unwrap() {
                    let millis = (seconds.as_f64().unwrap() * 1000.0) as u64;
                    let within = (cache.earliest.0..=cache.latest.0).contains(&millis);
                    compare(
                        comparisons,
                        "seconds until visible",
                        millis > 20_000,
                        late && within,
                    );
                }
            }
        }
        "NFS-CACHE-self" => {
            harness.bind(volume);
            harness.signal_ready(ReadyLocation::Volume);
            let woke = harness.apply(Command::WakeAgent { pod });
            let at_once = matches!(
                woke[..],
                [Event::AgentStarted {
                    delayed_by_cache: false,
                    ..
                }]
            );
            compare(comparisons, "visible", result["visible"].clone(), at_once);
        }
        "TIME-bind-0ctr" | "TIME-nsenter-ext4" => {
            let key = if id == "TIME-bind-0ctr" {
                "bind_cmd"
            } else {
                "nsenter_mount_bind_cmd"
            };
            compare(
                comparisons,
                "bind mount command, ms",
                true,
                within(MountMethod::Bind, Phase::Mount, &result[key]["median_ms"]),
            );
        }
        "NFS-TIME" => {
            // The machine is emulated, so only the ratio of an NFS mount to a bind mount is
            // meaningful.
            let (mount, bind) = (&result["mount_v3_cmd"][0], &result["bind_cmd"][0]);
            let ratio = mount.as_f64().unwrap() / bind.as_f64().unwrap();
            let bind = timing_of(MountMethod::Bind, Phase::Mount);
            let scaled = json!(ratio * bind.typical.0 as f64);
            compare(
                comparisons,
                "NFS mount time relative to a bind mount",
                true,
                within(MountMethod::Nfs, Phase::Mount, &scaled),
            );
        }
        "NFS-CHOWN" => {
            for version in ["v3", "v4.1"] {
                let per_file = result[version]["first_ms_per_file"].as_f64().unwrap();
                let thousand = json!(per_file * 1_000.0);
                compare(
                    comparisons,
                    "ms for a thousand files",
                    true,
                    within(MountMethod::Nfs, Phase::Chown, &thousand),
                );
            }
        }
        _ => {}
    }
}

fn timing_of(mount_method: MountMethod, phase: Phase) -> tsunagu_model::time::Timing {
    let parts = latency::warm_start(mount_method, 1_000, ReadyLocation::Directory);
    parts
        .iter()
        .find(|entry| entry.phase == phase)
        .unwrap()
        .duration
}

fn within(mount_method: MountMethod, phase: Phase, millis: &Value) -> bool {
    let timing = timing_of(mount_method, phase);
    let millis = millis.as_f64().unwrap();
    timing.earliest.0 as f64 <= millis && millis <= timing.latest.0 as f64
}

fn permissions(result: &Value, comparisons: &mut Comparisons) {
    let eacces = |value: &Value| {
        if *value == "EACCES" {
            "permission-denied"
        } else {
            "ok"
        }
    };
    let running_agent = |squash: bool| {
        let mut harness =
            Harness::with_options(linux_template("rslave"), MountMethod::Bind, true, squash);
        let volume = harness.volume_owned_by("a", 1, true, FileOwner::Root);
        harness.bind(volume);
        harness.start_agent(harness.pod);
        harness
    };
    // Files stay owned by root unless they are chowned to the agent, which root squash prevents
    // here.
    let mut before = running_agent(true);
    let measured = eacces(&result["after_mount_volume_root_owned"]);
    compare(
        comparisons,
        "after_mount_volume_root_owned",
        measured,
        before.write(before.pod),
    );
    let mut after = running_agent(false);
    compare(
        comparisons,
        "after_chown",
        result["after_chown"].clone(),
        after.write(after.pod),
    );
    let rename = after.tamper(TamperAction::OwnDirectory);
    compare(
        comparisons,
        "rename while mounted",
        result["rename_user_data_by_1000_while_mounted"] == "EBUSY",
        rename == "busy",
    );
    after.umount_lazy();
    let pod = after.pod;
    after.apply(Command::RestartContainer { pod });
    after.apply(Command::WakeAgent { pod });
    compare(
        comparisons,
        "after_umount_new_file",
        eacces(&result["after_umount_new_file"]),
        after.write(pod),
    );
    compare(
        comparisons,
        "uid1000_in_root_made_dir",
        eacces(&result["uid1000_in_root_made_dir"]),
        after.write(pod),
    );
    let renamed = after.tamper(TamperAction::OwnDirectory);
    compare(
        comparisons,
        "rename",
        result["rmdir_user_data_by_1000_in_0777"] == "renamed ok",
        renamed == "ok",
    );
    let mut bare = Harness::new(linux_template("rslave"), MountMethod::Bind);
    bare.start_agent(bare.pod);
    let root = &result["uid1000_in_emptydir_root_0777"];
    compare(
        comparisons,
        "uid1000_in_emptydir_root_0777",
        root.clone(),
        bare.write(bare.pod),
    );
}
