//! Every moment of every story, as `kubectl` shows it, is answered as the model itself answers.
// A file that cannot be read is a failed test, so the test may unwrap.
#![allow(clippy::unwrap_used)]

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use tsunagu_model::Model;
use tsunagu_model::cluster::{Event, Forecast, When, World};
use tsunagu_model::time::{Millis, Pace};
use tsunagu_story::{Story, cluster};
use tsunagu_why::kubectl::Kubectl;
use tsunagu_why::{Ends, answer, answer_about, read};
use tsunagu_words::Lang;

/// Stories, or steps of them, whose end hangs on something that is not printed.
const INVISIBLE: [(&str, &str); 5] = [
    ("R22-no-execute-or-not 5 text", "a taint, in a table of nodes"),
    ("what-a-kubelet-waits-for 7 ", "that a node has lost power a second ago"),
    ("R18-node-returns", "that a machine is starting again"),
    ("event-missed", "that the scheduler has missed an event"),
    ("never-forced", "the flags of the controller manager"),
];

/// The world as YAML, and as tables, descriptions and events.
fn printed(world: &World, history: &[Event]) -> [(&'static str, String); 2] {
    let kubectl = Kubectl::new(world, history);
    let get = "$ kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments";
    let pods = world
        .pods()
        .filter(|(_, pod)| !pod.gone)
        .filter_map(|(_, pod)| kubectl.describe_pod(&pod.spec.namespace, &pod.name));
    let claims = world
        .claims()
        .filter_map(|(_, claim)| kubectl.describe_claim(&claim.spec.namespace, &claim.spec.name));
    let described = pods.chain(claims).collect::<Vec<_>>().join("\n");
    [
        ("yaml", format!("{get},csinodes,csidrivers,events -A -o yaml\n{}", kubectl.yaml())),
        ("text", format!("{get} -A -o wide\n{}\n{described}\n{}$\n", kubectl.get(), kubectl.events())),
    ]
}

#[test]
fn what_kubectl_shows_of_a_world_is_answered_as_the_world_answers() {
    let (mut wrong, mut counts) = (Vec::new(), BTreeMap::new());
    for file in tsunagu_story::files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("stories")).unwrap() {
        let name = file.file_stem().unwrap().to_str().unwrap().to_owned();
        let story = Story::read(&name, &fs::read(&file).unwrap()).unwrap();
        let Some(timeline) = cluster::timeline(&story, Pace::Usual).unwrap() else { continue };
        let mut world = timeline.start().clone();
        let mut history = Vec::new();
        for (at, step) in timeline.past().iter().enumerate() {
            history.extend(world.apply(&step.command).unwrap_or_default());
            // Nobody types between two moves of one instant.
            if !world.due().is_empty() {
                continue;
            }
            let forecast = Forecast::from(&world);
            let seen = printed(&world, &history).map(|(form, text)| (form, read(&text)));
            for (id, pod) in world.pods().filter(|(_, pod)| !pod.gone) {
                let expected = match forecast.ready(id) {
                    When::Within(_, Millis::ZERO) => Ends::Healthy,
                    When::Within(..) => Ends::Itself,
                    When::Perhaps(..) => Ends::Unknown,
                    When::Never => Ends::Never,
                };
                for (form, seen) in &seen {
                    let object = format!("pod/{}", pod.name);
                    let all = answer(seen, Lang::En).answers.into_iter();
                    let mut all = all.chain(answer_about(seen, &[&object], Lang::En).unwrap().answers);
                    let Some(found) =
                        all.find(|one| one.object == object && one.namespace == pod.spec.namespace.as_str())
                    else {
                        continue;
                    };
                    let verdict = match found.ends {
                        ends if ends == expected => "right",
                        Ends::Unknown => "unknown",
                        _ if INVISIBLE
                            .iter()
                            .any(|(story, _)| format!("{name} {at} {form}").starts_with(story)) =>
                        {
                            "invisible"
                        }
                        ends => {
                            let why: Vec<_> = world.why(id).iter().map(|link| link.rule).collect();
                            wrong.push(format!(
                                "{name} {at} {form}: {expected:?} {why:?}, answered {ends:?}: {}",
                                found.sentence
                            ));
                            "wrong"
                        }
                    };
                    *counts.entry(verdict).or_insert(0) += 1;
                }
            }
        }
    }
    println!("{counts:?}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(counts["right"] > 10 * counts["unknown"], "{counts:?}");
}
