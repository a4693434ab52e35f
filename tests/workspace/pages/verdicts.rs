//! Tests that what a figure says is what its own YAML and kubectl panel shows.

use super::html::{between, figure_html};
use std::collections::BTreeSet;
use tsunagu_figures::terminal::{self, Terminal};
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::Scenario as _;
use tsunagu_lessons::late_binding::steps::{GuideRun, Omission};
use tsunagu_lessons::outage::request_path::Run;
use tsunagu_lessons::outage::shop::Part;
use tsunagu_lessons::volumes::{Cluster, NODE_A, Scene, Session, Settings};
use tsunagu_lessons::{node_failure, reclaim, rollout};
use tsunagu_model::time::TimingCase;
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};
use tsunagu_site::lessons::figures;

/// What a verdict that contains a phrase requires of the panel. Each requirement is a list of words
/// that one line must contain or, after a `!`, that no line may contain.
const CLAIMS: &[(&str, &[&str])] = &[
    // volumes
    (
        "Multi-Attach",
        &["FailedAttachVolume Multi-Attach", "! FailedScheduling"],
    ),
    (
        "No other pod can use",
        &["Warning FailedScheduling", "0/1 Pending", "! Multi-Attach"],
    ),
    (
        "allows only one node",
        &["0/1 ContainerCreating", "Multi-Attach"],
    ),
    (
        "cannot use pv-1, which is in",
        &["FailedScheduling", "0/1 Pending", "! Multi-Attach"],
    ),
    ("There is no PVC", &["! data"]),
    ("was provisioned for the PVC", &["data Bound"]),
    (
        "waiting for its first pod",
        &["data Pending", "volumeBindingMode: WaitForFirstConsumer"],
    ),
    ("pv-1 is not attached", &["! pv-1 true", "! Running"]),
    ("pv-1 was unmounted", &["! Running", "! Terminating"]),
    ("No pod sees it", &["pv-1 true", "! Running"]),
    ("on node-a uses pv-1", &["Running node-a"]),
    ("has written an order", &["pv-1 true"]),
    ("on node-b uses pv-1", &["Running node-b"]),
    (
        "2 pods on node-a share",
        &["1/1 Running node-a", "! Running node-b"],
    ),
    (
        "on node-a and node-b share",
        &["Running node-a", "Running node-b"],
    ),
    ("still mounted in", &["1/1 Running"]),
    (
        "until the volume is detached",
        &["0/1 ContainerCreating", "Multi-Attach"],
    ),
    ("got an SSD", &["data Bound fast", "type: SSD"]),
    ("sees all nodes refused", &["Multi-Attach"]),
    (
        "keeps writing, but",
        &["node-a NotReady", "pv-1 node-a true"],
    ),
    ("has stopped responding to", &["node-a NotReady"]),
    ("known to have stopped", &["node-a NotReady", "! web-1"]),
    ("only pods there can mount", &["pv-1 node-b true"]),
    ("the unmount cannot be confirmed", &["web-1 Terminating"]),
    ("The detach waits", &["node-a NotReady", "pv-1 node-a true"]),
    ("had never stopped", &["node-a NotReady", "Running node-b"]),
    ("node-a responds again", &["node-a Ready"]),
    ("start by themselves", &["1/1 Running", "! Multi-Attach"]),
    (
        "is not scheduled",
        &["0/1 Pending", "FailedScheduling", "! Multi-Attach"],
    ),
    // rollout
    (
        "Deadlock",
        &[
            "web-1 Running",
            "web-2 ContainerCreating",
            "ProgressDeadlineExceeded",
        ],
    ),
    ("Updated", &["web-2 Running", "! web-1 node-a", "! Warning"]),
    (
        "both pods can write",
        &["web-1 Terminating", "web-2 Running"],
    ),
    // node-failure
    ("never recovers", &["node-a NotReady", "! Running"]),
    ("runs on node-b", &["Running node-b"]),
    ("runs on node-a", &["node-a Ready", "Running node-a"]),
    ("Two pods write", &["! node-a Ready", "Running node-b"]),
    ("unreachable but still Ready", &["node-a Ready"]),
    ("its pod tolerates", &["node-a NotReady", "! Terminating"]),
    ("bring node-a back", &["! Running node-b"]),
    ("The Node is gone", &["! node-a NotReady"]),
    ("pod is Terminating", &["Terminating"]),
    (
        "waits to be detached",
        &["ContainerCreating node-b", "node-a true"],
    ),
    (
        "stopped responding 10",
        &["node-a NotReady", "web-0 Terminating"],
    ),
    ("the file is intact", &["web-0 Running node-b"]),
    // pv-binding
    ("binds to pv-1", &["data Bound pv-1"]),
    ("all 20Gi of pv-4", &["data Bound pv-4 20Gi"]),
    (
        "cannot start on node-b",
        &["web Pending", "FailedScheduling"],
    ),
    (
        "so the PVC gets pv-4",
        &["data Bound pv-4", "pv-1 Available"],
    ),
    (
        "on a new, empty PV",
        &["data Bound standard", "pv-2 Available", "web Running"],
    ),
    ("stays Pending", &["Pending"]),
    // reclaim
    ("web stays Pending", &["web Pending"]),
    ("not deleted yet", &["uploads Terminating", "web Running"]),
    (
        "will outlive the PVC",
        &["uploads Terminating", "pv-1 Retain Bound"],
    ),
    ("too late", &["! pv-1 RWO"]),
    ("The orders are gone", &["! pv-1 RWO"]),
    ("pv-1 is Released", &["pv-1 Retain Released"]),
    (
        "pv-1 is Available",
        &["pv-1 Available default/uploads", "! uid:"],
    ),
    (
        "its volume is empty",
        &["uploads Bound", "! uploads Bound pv-1"],
    ),
    ("has the original orders", &["uploads Bound pv-1"]),
    // late-binding
    ("using the user", &["warm-1 Running"]),
    ("The pod has stopped", &["warm-1 Terminating"]),
    ("appeared in warm-1", &["warm-1 Running"]),
    ("Without HostToContainer", &["mountPropagation: None"]),
    ("Without force-shared", &["\"false\""]),
    ("never deleted", &["finalizers:", "warm-1 Running"]),
    ("resumes with all files", &["! warm-1", "warm-2 Running"]),
    ("on data-1 were deleted", &["! warm-1 Running"]),
    // quorum and outage
    (
        "Writes stop",
        &["no leader", "! true", "Error from server:"],
    ),
    ("Writes continue", &["true"]),
    ("stops writes", &["m1 Ready", "m3 Ready"]),
    ("writes each order to its disk", &["Running node-b1"]),
    ("kubectl fails", &["no leader", "! true"]),
    (
        "shop-2 on node-b2",
        &["shop-2 Running node-b2", "node-b1 NotReady"],
    ),
    ("load balancer cannot reach", &["node-b1 NotReady"]),
    (
        "has no node left",
        &["node-b1 NotReady", "node-a1 Ready", "Pending"],
    ),
];

/// Checks states against [`CLAIMS`], and records the phrases that occurred.
#[derive(Default)]
struct Checker {
    used: BTreeSet<&'static str>,
}

impl Checker {
    /// Returns the number of claims that the verdict for a permalink code makes.
    fn check(&mut self, code: &str) -> usize {
        let Some(Terminal {
            manifests,
            commands,
            ..
        }) = terminal::observe(code).unwrap()
        else {
            return 0;
        };
        let outputs = commands.into_iter().map(|(_, output)| output);
        let panel: String = manifests.into_iter().chain(outputs).collect();
        let html = figure_html("", code, Lang::En);
        let verdict = between(&html, "data-role=\"verdict\"", "</div>").concat();
        let claims = CLAIMS.iter().filter(|(phrase, _)| verdict.contains(phrase));
        for (phrase, requirements) in claims.clone() {
            self.used.insert(phrase);
            for requirement in *requirements {
                let words = requirement.trim_start_matches("! ").split(' ');
                let is_match = |line: &str| {
                    words
                        .clone()
                        .all(|word| line.split(' ').any(|it| it == word))
                };
                let is_shown = panel.lines().any(is_match);
                let is_met = is_shown != requirement.starts_with('!');
                assert!(
                    is_met,
                    "{code}: `{phrase}` needs `{requirement}`\n{verdict}\n{panel}"
                );
            }
        }
        claims.count()
    }
}

#[test]
fn every_figure_agrees_with_its_panel() {
    let mut checker = Checker::default();
    for figure in figures() {
        let opening = (figure.opening)();
        let has_panel = terminal::observe(&opening).unwrap().is_some();
        let codes = (figure.hints)("").into_iter().map(|step| step.code);
        let claims: usize = codes
            .chain([opening])
            .map(|code| checker.check(&code))
            .sum();
        assert_eq!(claims > 0, has_panel, "{}", figure.slug);
    }
    for code in volumes_states()
        .into_iter()
        .chain(rollout_states())
        .chain(reclaim_states())
        .chain(node_failure_states())
        .chain([&[Part::Vpn][..], &Part::NODES].map(|parts| Run::after(parts).permalink()))
        .chain(Omission::ALL.map(|omission| GuideRun::permalink(&[omission])))
    {
        checker.check(&code);
    }
    let unused = CLAIMS
        .iter()
        .filter(|(phrase, _)| !checker.used.contains(phrase));
    assert_eq!(Vec::from_iter(unused), Vec::<&(&str, &[&str])>::new());
}

/// Returns a link for each different result of up to four clicks in each figure of `volumes`, under
/// all settings.
fn volumes_states() -> Vec<String> {
    let mut level = Vec::from(Scene::ALL.map(Session::opening));
    for mode in AccessMode::ALL {
        for binding in VolumeBindingMode::ALL {
            let settings = [false, true].map(|zones| Settings {
                mode,
                binding,
                zones,
                ..Settings::default()
            });
            level.extend(settings.map(|settings| Session::replay(Scene::Full, settings, [])));
        }
    }
    let (mut seen, mut codes) = (BTreeSet::new(), Vec::new());
    for _ in 0..4 {
        for session in std::mem::take(&mut level) {
            for &action in session.scene().controls() {
                let mut next = session.clone();
                next.apply(action);
                let Cluster {
                    scene,
                    history,
                    waiting,
                    contact,
                    next_class,
                    ..
                } = next.cluster();
                if seen.insert(format!(
                    "{scene:?} {waiting:?} {contact:?} {next_class:?} {:?} {:?}",
                    history.now(),
                    history.last()
                )) {
                    if !waits_for_a_detach_that_has_begun(next.cluster()) {
                        codes.push(next.permalink());
                    }
                    level.push(next);
                }
            }
        }
    }
    codes
}

/// Kubernetes reports no Multi-Attach error once the detach has begun. It begins at once if node-a
/// was cut off after its unmount, whereas the figure waits for the reader's click.
fn waits_for_a_detach_that_has_begun(cluster: &Cluster) -> bool {
    let is_idle = cluster.is_attached_to(NODE_A) && !cluster.is_used_on(NODE_A);
    cluster.is_cut_off() && is_idle && !cluster.waiting.is_empty()
}

/// Returns a link for each frame in each update of `rollout`.
fn rollout_states() -> impl Iterator<Item = String> {
    use rollout::{FigureState, Scenario, Setup, Target};
    let scenarios = Setup::ALL.map(|setup| Target::ALL.map(|target| Scenario::new(setup, target)));
    scenarios.into_iter().flatten().flat_map(|scenario| {
        let frames = scenario.simulate(TimingCase::Typical).frames().len();
        (0..frames).map(move |frame| FigureState { scenario, frame }.permalink())
    })
}

/// Returns a link for each sequence of four clicks in `reclaim`.
fn reclaim_states() -> impl Iterator<Item = String> {
    use reclaim::UserAction::{Reserve, ToggleClaim, TogglePod, TogglePolicy};
    let clicks = [ToggleClaim, TogglePod, TogglePolicy, Reserve];
    (0..256).map(move |bits| {
        reclaim::Scene::Deletion.permalink(&[0, 2, 4, 6].map(|shift| clicks[bits >> shift & 3]))
    })
}

/// Returns a link for each outage and fix in `node-failure`, with the default time of the fix, at
/// every event.
fn node_failure_states() -> impl Iterator<Item = String> {
    use node_failure::{END, FigureState, QUIZ, Scene, simulation::Simulation};
    let outages = node_failure::outages().into_iter();
    let outages = outages.filter(|outage| outage.fix_delay == QUIZ.fix_delay);
    outages.flat_map(|outage| {
        let events = Simulation::new(outage).events().into_iter();
        events.chain([END]).map(move |elapsed| {
            Scene::Full.permalink(FigureState {
                outage,
                guess: None,
                elapsed,
            })
        })
    })
}

#[test]
fn every_manifest_in_a_panel_is_valid_yaml() {
    for step in figures().flat_map(|figure| (figure.hints)("")) {
        for yaml in terminal::observe(&step.code)
            .unwrap()
            .unwrap_or_default()
            .manifests
        {
            let object: serde_json::Value = serde_saphyr::from_str(&yaml).expect(&yaml);
            assert!(
                object["kind"].is_string() && object["metadata"]["name"].is_string(),
                "{yaml}"
            );
        }
    }
}
