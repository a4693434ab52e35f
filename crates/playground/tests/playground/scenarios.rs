//! The scenarios against the simulators behind the lessons, and the placements of authors.

use super::{play, start_with};
use tsunagu_model::Model;
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::{
    self, Command, MountMode, MountPropagation, MountTarget, ReadyLocation, Rule, Runtime,
    Template, Violation, World, presets,
};
use tsunagu_playground::{FREE_PLAY, Status, Terminal, limits};

/// How a session ends.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Ending {
    Unmount,
    UnmountLazily,
    StopAndUnmount,
    DeletePod,
}

#[derive(Debug, PartialEq)]
struct Outcome {
    agent_starts: bool,
    is_busy: bool,
    /// Whether the agent can still write to the volume after the ending.
    writes_to_volume: bool,
    /// Whether deleting the pod after the ending erases the volume.
    is_wiped: bool,
    is_stuck: bool,
}

fn in_simulator(template: Template, target: MountTarget, ending: Ending) -> Outcome {
    let (claim, volume, pod) = (presets::SESSION, presets::VOLUME, presets::POD);
    let mut world = World::new(sandbox::Setup {
        template,
        ..presets::setup()
    });
    let mut apply = |command| {
        let result = world.apply(&command).map_err(|it| it.rule);
        world.run_until_stable();
        (result, world.clone())
    };
    let spec = sandbox::VolumeSpec {
        files: 1,
        ..sandbox::VolumeSpec::new(Name::new_unchecked("notes"))
    };
    let bypasses = Rule::GUARDS.iter().map(|&guard| Command::BypassGuard {
        guard,
        bypass: true,
    });
    let (mode, location) = (MountMode::ReadWrite, ReadyLocation::Directory);
    for command in bypasses.chain([
        presets::claim(1),
        Command::CreateVolume { spec },
        Command::SelectVolume { claim, volume },
        Command::BindMount {
            pod,
            volume,
            mode,
            target,
        },
        Command::SignalReady { pod, location },
    ]) {
        apply(command).0.expect("no guard is left");
    }
    let agent_starts = apply(Command::Settle).1.pod(pod).agent != sandbox::Agent::Waiting;
    if ending == Ending::StopAndUnmount {
        apply(Command::StopAgent { pod }).0.expect("the node is up");
    }
    let (result, ended) = apply(match ending {
        Ending::DeletePod => Command::Settle,
        _ => Command::Unmount {
            pod,
            lazy: ending == Ending::UnmountLazily,
        },
    });
    let violations = apply(Command::DeletePod { pod, force: false })
        .1
        .violations();
    Outcome {
        agent_starts,
        is_busy: result == Err(Rule::Busy),
        writes_to_volume: ended.pod(pod).works_in(volume),
        is_wiped: violations.contains(&Violation::FilesWiped(volume)),
        is_stuck: violations.contains(&Violation::EmptyDirStuck(pod)),
    }
}

fn at_prompt(template: Template, target: MountTarget, ending: Ending) -> Outcome {
    let mut terminal = start_with("scenario: late-binding").expect("it starts");
    let (directory, point) = match target {
        MountTarget::Root => ("/work", "/$dir"),
        _ => ("/work/data", "/$dir/data"),
    };
    let runtime = match template.runtime {
        Runtime::Gvisor => "runtimeClassName: gvisor",
        Runtime::Runc => "nodeName: node-a",
    };
    let agent = format!(
        "until [ -f /work/.ready ]; do sleep 0.1; done; cd {directory}; echo started; \
         until [ -f /tmp/stop ]; do if [ -f /tmp/write ]; then touch late; rm /tmp/write; fi; sleep 0.1; done; \
         cd /; sleep infinity"
    );
    let mut manifests = terminal.files()["app.yaml"]
        .replace("runtimeClassName: gvisor", runtime)
        .replace("HostToContainer", template.propagation.as_str())
        .replace("\"true\"", &format!("\"{}\"", template.force_shared));
    let script = manifests.find("# Works in").expect("a script")
        ..manifests.find("sleep infinity").expect("its end") + 14;
    manifests.replace_range(script, &agent);
    terminal.write_file("app.yaml", &manifests);
    let mut succeeds = |line: &str| terminal.run(line).status == Status::Success;
    let setup = format!(
        "set -e; k apply -f app.yaml\nk apply -f claim.yaml\n\
         pod=$(k get sandboxclaim session-1 -o jsonpath={{.status.sandbox.name}})\n\
         node=$(k get pod $pod -o jsonpath={{.spec.nodeName}})\n\
         dir=var/lib/kubelet/pods/$(k get pod $pod -o jsonpath={{.metadata.uid}})/volumes/kubernetes.io~empty-dir/work\n\
         ssh node-c 'mount -t nfs 10.0.0.2:/pv-1 /mnt && touch /mnt/old && chown -R 1000 /mnt'\n\
         ssh $node \"mkdir -p {point} && mount -t nfs 10.0.0.2:/pv-1 {point} && touch /$dir/.ready\"\n\
         set +e; test -n \"$node\""
    );
    assert!(succeeds(&setup));
    let agent_starts = succeeds("k logs $pod | grep -q started");
    if ending == Ending::StopAndUnmount {
        assert!(succeeds("k exec $pod -- touch /tmp/stop"));
    }
    let is_busy = match ending {
        Ending::DeletePod => false,
        Ending::UnmountLazily => !succeeds(&format!("ssh $node umount -l {point}")),
        _ => !succeeds(&format!("ssh $node umount {point}")),
    };
    Outcome {
        agent_starts,
        is_busy,
        writes_to_volume: succeeds(
            "k exec $pod -- touch /tmp/write; sleep 1; ssh node-c test -f /mnt/late",
        ),
        is_stuck: !succeeds("k delete pod $pod --timeout=5m"),
        is_wiped: !succeeds("ssh node-c test -f /mnt/old"),
    }
}

#[test]
fn mounts_have_the_consequences_that_the_sandbox_simulator_gives_them() {
    use Ending::{DeletePod, StopAndUnmount, Unmount, UnmountLazily};
    for runtime in Runtime::ALL {
        for (propagation, force_shared, target) in [
            (
                MountPropagation::HostToContainer,
                true,
                MountTarget::Subdirectory,
            ),
            (
                MountPropagation::HostToContainer,
                false,
                MountTarget::Subdirectory,
            ),
            (MountPropagation::None, true, MountTarget::Subdirectory),
            (MountPropagation::HostToContainer, true, MountTarget::Root),
            (MountPropagation::None, true, MountTarget::Root),
        ] {
            let template = Template {
                runtime,
                propagation,
                force_shared,
                ..Template::LATE_BINDING
            };
            for ending in [Unmount, UnmountLazily, StopAndUnmount, DeletePod] {
                assert_eq!(
                    at_prompt(template, target, ending),
                    in_simulator(template, target, ending),
                    "{template:?} {target:?} {ending:?}"
                );
            }
        }
    }
}

#[test]
fn a_day_of_polling_does_not_use_up_the_session() {
    let lines = [
        "sed -i 's/sleep 0.1/sleep 0.05/; s/replicas: 2/replicas: 10/' app.yaml",
        "k apply -f app.yaml",
        "sleep 23h",
        "k apply -f claim.yaml",
        "sh bind.sh session-1",
        "sh on-node.sh session-1 'grep -c hello data/notes.txt'",
    ];
    let session = play("late-binding", &lines);
    assert_eq!(session.entries()[5].output.text, "1\n");
}

#[test]
fn each_free_play_starts_without_a_goal() {
    for (name, _) in FREE_PLAY {
        assert!(
            play(name, &["sleep 1h"]).progress().passed.is_empty(),
            "{name}"
        );
    }
}

fn accepts_writes(terminal: &Terminal, failure: &str) -> bool {
    let mut terminal = terminal.clone();
    assert_eq!(
        terminal.run(&format!("sim {failure}")).status,
        Status::Success,
        "{failure}"
    );
    terminal.run("k create namespace test").status == Status::Success
}

#[test]
fn three_sites_survive_one_loss_but_not_a_site_and_a_link() {
    let nodes =
        ["a", "b", "c"].map(|it| format!("{{name: cp-{it}, zone: site-{it}, controlPlane: true}}"));
    let links = "{ab: [site-a, site-b], ac: [site-a, site-c], bc: [site-b, site-c]}";
    let placement = format!(
        "placement: {{nodes: [{}], links: {links}}}",
        nodes.join(", ")
    );
    let terminal = start_with(&placement).expect("it is valid");
    for failure in [
        "power-off site-a",
        "power-off site-b",
        "disconnect ab",
        "disconnect cp-a",
    ] {
        assert!(accepts_writes(&terminal, failure), "{failure}");
    }
    assert!(!accepts_writes(
        &terminal,
        "disconnect ab && sim power-off site-c"
    ));
}

#[test]
fn an_author_is_told_what_is_wrong_with_a_placement() {
    let many =
        String::from_iter((0..=limits::NODES).map(|it| format!("{{name: n{it}, zone: z}},")));
    for (fields, expected) in [
        (
            "scenario: qourum",
            "`late-binding`, `quorum`, `single-node`",
        ),
        (
            "placement: {nodes: [{name: a, zone: z, domains: {a/b: c}}]}",
            "kind of domain",
        ),
        ("placement: {nodes: []}", "1 to 9 nodes"),
        (&format!("placement: {{nodes: [{many}]}}"), "1 to 9 nodes"),
        ("placement: {nodes: [{name: a}]}", "needs a name and a zone"),
        ("placement: {nodes: [{name: a, site: z}]}", "site"),
        (
            "placement: {nodes: [{name: a, zone: z, domains: {rack: z}}]}",
            "z names more than one",
        ),
        (
            "placement: {nodes: [{name: a, zone: z}], links: {vpn: [z, x]}}",
            "the link vpn",
        ),
    ] {
        let problem = start_with(fields).err().expect(fields);
        assert!(problem.contains(expected), "{problem}");
    }
}

#[test]
fn watching_many_mounts_counts_as_work() {
    let pod = |name: &str, script: &str| {
        let container = format!(
            "{{name: c, image: busybox, command: [sh, -c, '{script}'], volumeMounts: [{{name: v, mountPath: /h}}]}}"
        );
        format!(
            "k apply -f - <<'EOF'\n{{apiVersion: v1, kind: Pod, metadata: {{name: {name}}}, spec: {{nodeName: node-a, containers: [{container}], volumes: [{{name: v, hostPath: {{path: /mnt}}}}]}}}}\nEOF"
        )
    };
    let session = play(
        "example",
        &[
            "ssh node-a 'for i in $(seq 150); do mkdir /mnt/$i; mount --bind /srv /mnt/$i; done'"
                .into(),
            pod(
                "polls",
                "for i in $(seq 25); do until [ -f /x ]; do sleep 1; done & done; wait",
            ),
            pod("ticks", "while :; do echo; sleep 0.01; done"),
            "sleep 20".into(),
        ],
    );
    assert!(
        session.entries()[3]
            .output
            .text
            .contains("reached its limit")
    );
}
