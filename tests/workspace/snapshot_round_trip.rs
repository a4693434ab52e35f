//! Checks that the observable state is sufficient: at every step of every story, a simulation
//! resumed from a snapshot continues like the original.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use tsunagu_model::Model;
use tsunagu_model::cluster::seen::{self, BadSeen, Claim, Node, Pod, Seen, Wrong};
use tsunagu_model::cluster::{Attachment, Command, Driver, Flight, Link, PodSpec, Volume, World};
use tsunagu_model::place::Name;
use tsunagu_model::time::{Millis, Pace};
use tsunagu_story::{Story, cluster};

/// Returns the state after each step of each cluster story, with the story name and the step index.
fn moments(pace: Pace) -> Vec<(String, usize, World)> {
    let mut all = Vec::new();
    for file in tsunagu_story::files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("stories")).unwrap() {
        let name = file.file_stem().unwrap().to_str().unwrap().to_owned();
        let story = Story::read(&name, &fs::read(&file).unwrap()).unwrap();
        let Some(timeline) = cluster::timeline(&story, pace).unwrap() else { continue };
        let mut world = timeline.start().clone();
        for (at, step) in timeline.past().iter().enumerate() {
            let _ = world.apply(&step.command);
            all.push((name.clone(), at, world.clone()));
        }
    }
    assert!(all.len() > 400);
    all
}

/// Summarizes what `kubectl` would show a day later.
fn fate(start: &World) -> BTreeMap<String, String> {
    let mut world = start.clone();
    let _ = world.apply(&Command::Settle(Millis::hours(24)));
    let binder = start.claims().any(|(_, claim)| !claim.gone && !claim.bound);
    // Volumes provisioned from now on may get different names.
    let called = |volume: &Volume| {
        let name = &volume.spec.name;
        start.volume_named(name).map_or("new".to_owned(), |_| name.to_string())
    };
    let pods = world.pods().filter(|(_, pod)| !pod.gone).map(|(id, pod)| {
        let on = pod.on().and_then(|id| world.node(id)).map(|node| node.spec.name.to_string());
        let rules: Vec<_> = world.why(id).iter().map(|link| link.rule).collect();
        // The phases of the controller loops and of the volume binder's sync period are not
        // observable.
        let since = pod.running_since.filter(|_| !binder).map(|since| since.0 / 1000);
        let fate = format!("{:?} {:?} {on:?} since {since:?} {rules:?}", pod.phase, pod.ready);
        (format!("pod {}/{}", pod.spec.namespace, pod.name), fate)
    });
    let claims = world.claims().filter(|(_, claim)| !claim.gone).map(|(id, claim)| {
        let rules: Vec<_> = world.why_claim(id).iter().map(|link| link.rule).collect();
        let at = |one: &Attachment| (world.node(one.node).unwrap().spec.name.to_string(), one.attached);
        let volume = claim.volume.and_then(|id| Some((id, world.volume(id)?)));
        let volume = volume.map(|(id, volume)| {
            let nodes: Vec<_> = world.attachments_of(id).map(at).collect();
            (called(volume), volume.phase, nodes)
        });
        (format!("claim {}/{}", claim.spec.namespace, claim.spec.name), format!("{volume:?} {rules:?}"))
    });
    let volumes = world.volumes().filter(|(_, volume)| volume.exists());
    let volumes =
        volumes.map(|(_, volume)| (format!("volume {}", called(volume)), format!("{:?}", volume.phase)));
    pods.chain(claims).chain(volumes).collect()
}

/// Returns the current blockers of each pod.
fn why(world: &World) -> BTreeMap<String, String> {
    let link = |link: &Link| format!("{:?} {:?}", link.rule, link.ends);
    let pods = world.pods().filter(|(_, pod)| !pod.gone);
    let told = pods.map(|(id, pod)| {
        (
            format!("{}/{}", pod.spec.namespace, pod.name),
            world.why(id).iter().map(link).collect::<Vec<_>>().join(", "),
        )
    });
    told.collect()
}

/// Shows both texts around their first difference.
fn parting(a: &str, b: &str) -> String {
    let at = a.bytes().zip(b.bytes()).take_while(|(a, b)| a == b).count();
    let around = |text: &str| text.chars().skip(at.saturating_sub(60)).take(160).collect::<String>();
    format!("{}\n      {}", around(a), around(b))
}

fn differences(what: &str, a: &BTreeMap<String, String>, b: &BTreeMap<String, String>) -> Vec<String> {
    let differs = a.iter().filter(|(name, said)| b.get(*name) != Some(*said));
    differs.map(|(name, said)| format!("{what} {name}: {said}\n      {:?}", b.get(name))).collect()
}

#[test]
fn what_is_seen_is_enough_to_go_on_from() {
    for pace in Pace::ALL {
        let (mut wrong, mut all) = (Vec::new(), 0);
        for (story, step, mut world) in moments(pace) {
            // First run everything that is due at this instant.
            let _ = world.apply(&Command::Settle(Millis::ZERO));
            // Skip what is not observable: a fault injected into an in-flight call, and a call
            // whose VolumeAttachment is gone.
            let hidden = |flight: &Flight| {
                let mut there = world.attachments_of(flight.call.volume);
                flight.fault.is_some() || !there.any(|one| one.node == flight.call.node)
            };
            if world.flights().iter().any(hidden) {
                continue;
            }
            all += 1;
            let again = match World::resume(world.seen()) {
                Ok(again) => again,
                Err(bad) => {
                    wrong.push(format!("{story} {step}: {bad:?}"));
                    continue;
                }
            };
            let mut differs = differences("fate", &fate(&world), &fate(&again));
            differs.extend(differences("why", &why(&world), &why(&again)));
            let (a, b) = (format!("{:?}", world.seen()), format!("{:?}", again.seen()));
            if a != b {
                differs.push(parting(&a, &b));
            }
            if !differs.is_empty() {
                wrong.push(format!("{story} {step}: {}", differs.join("\n   ")));
            }
        }
        assert!(wrong.is_empty(), "{pace:?}: {} of {all} states\n{}", wrong.len(), wrong.join("\n"));
    }
}

/// An inconsistent snapshot is rejected with the offending object and the reason.
#[test]
fn what_cannot_be_so_says_what_is_wrong() {
    let name = |text: &str| Name::new(text).unwrap();
    let good = || {
        let mut seen = Seen::at(Millis::hours(1));
        seen.drivers = vec![Driver::disk(name("disk"))];
        seen.nodes = vec![Node::ready(name("node-a")), Node::ready(name("node-b"))];
        seen.volumes = vec![seen::Volume::bound(name("pv"), name("disk"), name("default"), name("data"))];
        seen.claims = vec![Claim::bound(name("default"), name("data"), name("pv"))];
        let spec = PodSpec::new(name("web"), vec![name("data")]);
        seen.pods = vec![Pod::running(spec, name("node-a"), Millis::ZERO)];
        seen.attachments = vec![seen::Attachment::attached(name("pv"), name("node-a"))];
        seen
    };
    assert!(World::resume(good()).is_ok());
    type Spoil = fn(&mut Seen);
    let cases: [(Spoil, &str, &str, Wrong); 8] = [
        (|seen| seen.nodes.push(seen.nodes[0].clone()), "node", "node-a", Wrong::Twice),
        (|seen| seen.pods.push(seen.pods[0].clone()), "pod", "web", Wrong::Twice),
        (|seen| seen.drivers.clear(), "pv", "pv", Wrong::Unknown("csidriver", name("disk"))),
        (|seen| seen.volumes.clear(), "pvc", "data", Wrong::Unknown("pv", name("pv"))),
        (|seen| drop(seen.nodes.remove(0)), "pod", "web", Wrong::Unknown("node", name("node-a"))),
        (|seen| seen.pods[0].node = None, "pod", "web", Wrong::Nowhere),
        (|seen| seen.claims[0].spec.volume = None, "pvc", "data", Wrong::Nowhere),
        (
            |seen| {
                let second =
                    seen::Attachment { node: Name::new("node-b").unwrap(), ..seen.attachments[0].clone() };
                seen.attachments.push(second);
            },
            "volumeattachment",
            "pv",
            Wrong::TwoNodes(name("node-a")),
        ),
    ];
    for (spoil, kind, of, wrong) in cases {
        let mut seen = good();
        spoil(&mut seen);
        assert_eq!(World::resume(seen), Err(BadSeen { kind, name: name(of), wrong }));
    }
}
