//! Before somebody acts: which pods would wait for a disk, how long, and which would not come back.

use crate::answer::{Text, say};
use crate::situation::{Kind, Node, Pod, Situation, Workload};
use crate::world::{Index, Slice, named, stand_in};
use serde::Serialize;
use tsunagu_model::cluster::{Command, Forecast, Impact, Operator, Rule, When, WorkloadKind};
use tsunagu_model::cluster::{Link, World};
use tsunagu_model::time::Millis;
use tsunagu_words::Lang;
use tsunagu_words::watch::Label;

/// Something that is done to a cluster, or happens to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// `kubectl drain NODE --ignore-daemonsets --force`
    Drain(String),
    /// `kubectl cordon NODE`
    Cordon(String),
    /// `kubectl delete pod`
    Delete {
        /// Empty: whichever has the pod.
        namespace: String,
        /// The pod's name.
        pod: String,
    },
    /// `kubectl scale`
    Scale {
        /// Empty: whichever has the workload.
        namespace: String,
        /// Deployment or StatefulSet.
        kind: Kind,
        /// Its name.
        name: String,
        /// How many pods it is to have.
        replicas: u32,
    },
    /// A node loses power for good, and nobody does anything about it.
    LoseNode(String),
    /// Every node of a zone does.
    LoseZone(String),
}

/// What an [`Action`] would do, in the form of `tsunagu what-if --json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WhatIf {
    /// All of it in one sentence.
    pub sentence: String,
    /// The pods with a claim that would stop or be added, the worst first.
    pub pods: Vec<PodOutcome>,
    /// Of a cordon: the pods that go on running, and would find no node if they ever stopped.
    pub stranded: Vec<PodOutcome>,
    /// What was taken for granted.
    pub assumes: Vec<String>,
}

/// What would become of one pod.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PodOutcome {
    /// Its namespace.
    pub namespace: String,
    /// Its name. A new one of a Deployment has that one's name and `-…`.
    pub pod: String,
    /// The claims that it mounts.
    pub claims: Vec<String>,
    /// Whether it runs afterwards, or another in its place.
    pub runs: Runs,
    /// Seconds from the action until then: earliest and latest.
    pub within: Option<[u64; 2]>,
    /// Why not.
    pub because: Vec<String>,
}

/// Whether a pod runs again without anybody's help.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Runs {
    /// It does not.
    Never,
    /// That depends on which node the scheduler takes, or on who is first.
    Perhaps,
    /// It does.
    Yes,
}

impl PodOutcome {
    /// When it runs, in a word or three.
    #[must_use]
    pub fn when(&self, lang: Lang) -> String {
        match (self.runs, self.within) {
            (Runs::Yes, Some([_, latest])) => tsunagu_words::why::within(latest, lang),
            (Runs::Perhaps, _) => Label::RunsPerhaps.text(lang).into(),
            _ => Label::RunsNever.text(lang).into(),
        }
    }
}

impl WhatIf {
    /// Whether every pod comes back.
    #[must_use]
    pub fn safe(&self) -> bool {
        self.pods.iter().all(|pod| pod.runs == Runs::Yes)
    }
}

/// Plays an action in the model.
///
/// # Errors
/// A sentence, when the situation lacks what the action names or a kind that the answer rests on.
pub fn what_if(seen: &Situation, action: &Action, lang: Lang) -> Result<WhatIf, String> {
    // The model has one measure of room, so CPU and memory are played apart, and the worse counts.
    let played = |by_memory| play(seen, action, by_memory, lang).map_err(|why| why.get(lang).to_owned());
    let by_cpu = played(false)?;
    let stuck =
        |found: &WhatIf| found.pods.iter().chain(&found.stranded).filter(|pod| pod.runs != Runs::Yes).count();
    if !by_cpu.pods.is_empty() && stuck(&by_cpu) == by_cpu.pods.len() {
        return Ok(by_cpu);
    }
    Ok(std::cmp::max_by_key(played(true)?, by_cpu, stuck))
}

fn play(seen: &Situation, action: &Action, by_memory: bool, lang: Lang) -> Result<WhatIf, Text> {
    complete(seen, action)?;
    let index = Index::new(seen);
    let (nodes, scaled) = (nodes(seen, action)?, workload(seen, action)?);
    let hit = pods(seen, action, &nodes)?;
    // Pods without a claim are played too: they compete for room.
    let slice = Slice { stand_ins: scaled.is_none(), by_memory, ..index.slice(hit.clone(), scaled) };
    let unplayable =
        || say!("このクラスターはモデルで再現できません。", "The model cannot play this cluster.");
    let forecast = Forecast::new(&index.world(&slice).ok_or_else(unplayable)?).map_err(|bad| {
        let (kind, name) = (bad.kind, bad.name);
        say!(
            "{kind} {name} の状態がほかと食い違っています。まず tsunagu why で確かめてください。",
            "the state of {kind} {name} contradicts the rest; ask tsunagu why first"
        )
    })?;
    let world = forecast.world();
    let ids =
        world.nodes().filter(|(_, one)| nodes.iter().any(|node| node.meta.name == one.spec.name.as_str()));
    let ids = ids.map(|(id, _)| id);
    let deletions = hit.iter().filter_map(|pod| named(&forecast, pod)).map(Command::DeletePod);
    let commands: Vec<Command> = match action {
        Action::Drain(_) | Action::Cordon(_) | Action::Delete { .. } => {
            ids.map(Command::Cordon).chain(deletions).collect()
        }
        Action::LoseNode(_) | Action::LoseZone(_) => ids.map(Command::PowerOff).collect(),
        // The slice has it first.
        Action::Scale { replicas, .. } => {
            world.workloads().take(1).map(|(id, _)| Command::Scale(id, *replicas)).collect()
        }
    };
    let impacts = forecast.impact(&commands).map_err(|_| unplayable())?;
    let mut pods: Vec<PodOutcome> = impacts.iter().filter_map(|impact| outcome(impact, lang)).collect();
    for one in pods.iter_mut().filter(|_| !matches!(action, Action::LoseNode(_) | Action::LoseZone(_))) {
        // The model's pods take the usual 30 s to end, at most.
        let grace = seen.pods.get(&one.namespace, &one.pod).map_or(0, |pod| pod.constraints.grace);
        one.within = one.within.map(|[from, to]| [from, to + u64::from(grace.saturating_sub(30))]);
    }
    pods.sort_by_cached_key(|pod| (pod.runs, pod.namespace.clone(), pod.pod.clone()));
    let mut stranded = Vec::new();
    if let Action::Cordon(_) = action {
        // A cordon stops nothing. It was played as a drain, to see who would have nowhere to go.
        let owned =
            |one: &PodOutcome| seen.pods.get(&one.namespace, &one.pod).and_then(Pod::controller).is_some();
        stranded.extend(pods.drain(..).filter(|pod| pod.runs != Runs::Yes && owned(pod)));
    }
    let assumes = assumptions(seen, action, &pods).iter().map(|text| text.get(lang).into()).collect();
    Ok(WhatIf { sentence: summary(&pods, lang).get(lang).into(), pods, stranded, assumes })
}

/// What was not seen is not taken for well.
fn complete(seen: &Situation, action: &Action) -> Result<(), Text> {
    let mounts = seen.pods.iter().any(|pod| pod.claim_names().next().is_some());
    let storage = [Kind::Pvc, Kind::Pv, Kind::VolumeAttachment].into_iter().filter(|_| mounts);
    let attaches = |volume: &crate::situation::Volume| {
        let driver = volume.driver.as_ref().map(|driver| seen.drivers.get("", &driver.value));
        driver.is_some_and(|driver| driver.is_none_or(|driver| driver.attaches != Some(false)))
    };
    let needed = storage.filter(|kind| *kind != Kind::VolumeAttachment || seen.volumes.iter().any(attaches));
    let classes = matches!(action, Action::Scale { kind: Kind::StatefulSet, replicas: 1.., .. })
        .then_some(Kind::StorageClass);
    let needed = needed.chain(classes);
    let missing = [Kind::Pod, Kind::Node].into_iter().chain(needed).filter(|kind| !seen.lists(*kind));
    let missing = missing.map(Kind::short).collect::<Vec<_>>().join(", ");
    if !missing.is_empty() {
        return Err(say!(
            "次の一覧がないと答えられません: {missing}",
            "this needs the whole list of: {missing}"
        ));
    }
    if seen.pods.iter().any(|pod| pod.claims.is_none()) {
        return Err(say!(
            "表には Pod の PVC がありません。-o yaml の出力を渡してください。",
            "a table does not show the claims of a pod: give the output of -o yaml"
        ));
    }
    Ok(())
}

fn nodes<'s>(seen: &'s Situation, action: &Action) -> Result<Vec<&'s Node>, Text> {
    match action {
        Action::Drain(name) | Action::Cordon(name) | Action::LoseNode(name) => {
            let node = seen.nodes.get("", name).filter(|node| node.status.is_some());
            Ok(vec![node.ok_or_else(|| say!("ノード {name} はありません。", "there is no node {name}"))?])
        }
        Action::LoseZone(zone) => {
            let nodes: Vec<&Node> = seen.nodes.iter().filter(|node| node.zone() == Some(zone)).collect();
            Some(nodes).filter(|nodes| !nodes.is_empty()).ok_or_else(|| {
                say!("ゾーン {zone} にノードはありません。", "there is no node in the zone {zone}")
            })
        }
        Action::Delete { .. } | Action::Scale { .. } => Ok(Vec::new()),
    }
}

fn workload<'s>(seen: &'s Situation, action: &Action) -> Result<Option<&'s Workload>, Text> {
    let Action::Scale { namespace, kind, name, .. } = action else { return Ok(None) };
    let table = if *kind == Kind::StatefulSet { &seen.stateful_sets } else { &seen.deployments };
    only(table.iter().filter(|one| one.strategy.is_some()), *kind, namespace, name).map(Some)
}

/// The pods that the action ends.
fn pods<'s>(seen: &'s Situation, action: &Action, nodes: &[&Node]) -> Result<Vec<&'s Pod>, Text> {
    if let Action::Delete { namespace, pod } = action {
        return Ok(vec![only(seen.pods.iter(), Kind::Pod, namespace, pod)?]);
    }
    // Those of a DaemonSet and static ones are a part of their node.
    let moves =
        |pod: &&Pod| !pod.finished() && !matches!(pod.controller(), Some((Kind::DaemonSet | Kind::Node, _)));
    Ok(seen
        .pods
        .iter()
        .filter(|pod| nodes.iter().any(|node| pod.on() == Some(&node.meta.name)))
        .filter(moves)
        .collect())
}

fn only<'s, T: crate::situation::Object>(
    all: impl Iterator<Item = &'s T>,
    kind: Kind,
    namespace: &str,
    name: &str,
) -> Result<&'s T, Text> {
    let mut found = all
        .filter(|one| one.meta().name == name && (namespace.is_empty() || one.meta().namespace == namespace));
    let kind = kind.short();
    match (found.next(), found.next()) {
        (Some(one), None) => Ok(one),
        (Some(_), Some(_)) => Err(say!(
            "{kind}/{name} は複数の Namespace にあります。-n で選んでください。",
            "several namespaces have {kind}/{name}: choose one with -n"
        )),
        _ if namespace.is_empty() => Err(say!("{kind}/{name} はありません。", "there is no {kind}/{name}")),
        _ => Err(say!(
            "Namespace {namespace} に {kind}/{name} はありません。",
            "there is no {kind}/{name} in the namespace {namespace}"
        )),
    }
}

fn outcome(impact: &Impact, lang: Lang) -> Option<PodOutcome> {
    let world = &impact.end;
    let pod = world.pod(impact.pod).filter(|pod| !pod.spec.claims.is_empty())?;
    let workload = pod.owner.and_then(|owner| world.workload(owner.workload));
    // The model has made up a name where the cluster draws lots for one.
    let next = match workload {
        Some(one) if one.spec.kind != WorkloadKind::StatefulSet => format!("{}-…", one.name()),
        _ => pod.name.to_string(),
    };
    let made_up =
        impact.successor.and_then(|id| world.pod(id)).map_or(next.as_str(), |pod| pod.name.as_str());
    let reason = |link: &tsunagu_model::cluster::Link| {
        let count = link.about.count;
        let text = match link.rule {
            // Here a selector stands for more than labels (`world::placement`).
            Rule::SelectorMismatch => say!(
                "{count} 台のノードは、{next} の条件(ラベル、テイント、リソース、ドライバー、同居する Pod)に合わない。",
                "Nodes that {next} rules out by labels, taints, requests, drivers or neighbours: {count}."
            ),
            _ => sentence(world, link),
        };
        let whole = |word: &str| match word.trim_end_matches([':', '.', ',']) == made_up {
            true => word.replacen(made_up, &next, 1),
            false => word.into(),
        };
        text.get(lang)
            .replace('、', "、 ")
            .split(' ')
            .map(whole)
            .collect::<Vec<_>>()
            .join(" ")
            .replace("、 ", "、")
    };
    let mut because: Vec<String> =
        impact.why.iter().filter(|link| link.rule != Rule::VolumeAffinity).map(reason).collect();
    if impact.why.iter().any(|link| link.rule == Rule::VolumeAffinity) {
        let claims = pod
            .spec
            .claims
            .iter()
            .filter_map(|name| world.claim(world.claim_named(&pod.spec.namespace, name)?));
        let volumes = claims.filter_map(|claim| world.volume(claim.volume?));
        let mut places: Vec<&str> = volumes
            .flat_map(|one| one.spec.requirements())
            .filter(|one| one.operator == Operator::In)
            .flat_map(|one| &one.values)
            .map(|value| &**value)
            .collect();
        places.dedup();
        let places = places.join(", ");
        let text = if places.is_empty() {
            say!("置けるノードからは、ディスクに届きません。", "No node that would take it reaches its disk.")
        } else {
            say!(
                "ディスクは {places} にあり、そこには置けるノードがありません。",
                "Its disk is in {places}, where no node would take it."
            )
        };
        because.insert(0, text.get(lang).into());
    }
    if workload.is_none() {
        let text = say!(
            "コントローラーがないので、誰も作り直しません。",
            "It has no controller, so nobody makes it again."
        );
        because.push(text.get(lang).into());
    }
    let (runs, within) = match impact.ready {
        When::Within(from, to) => (Runs::Yes, Some([from, to].map(Millis::as_secs))),
        When::Perhaps(from, to) => (Runs::Perhaps, Some([from, to].map(Millis::as_secs))),
        When::Never => (Runs::Never, None),
    };
    Some(PodOutcome {
        namespace: pod.spec.namespace.to_string(),
        pod: if impact.successor == Some(impact.pod) { next } else { pod.name.to_string() },
        claims: pod.spec.claims.iter().map(ToString::to_string).collect(),
        runs,
        within,
        because,
    })
}

fn summary(pods: &[PodOutcome], lang: Lang) -> Text {
    let count = |runs: Runs| pods.iter().filter(|pod| pod.runs == runs).count();
    let (all, never, perhaps) = (pods.len(), count(Runs::Never), count(Runs::Perhaps));
    let latest = pods.iter().filter_map(|pod| Some(pod.within?[1])).max().unwrap_or(0);
    let soon = crate::answer::span(0, latest, lang);
    let name = pods.first().map_or("", |pod| &pod.pod);
    match (all, never, perhaps) {
        (0, ..) => {
            say!("ディスクを待つことになる Pod はありません。", "No pod would have to wait for a disk.")
        }
        (1, 1, _) => {
            say!("{name} は、人が手を出すまで動きません。", "{name} would not run until somebody steps in.")
        }
        (1, _, 1) => say!("{name} は動かないかもしれません。", "{name} might not run."),
        (1, ..) => say!("{name} は{soon}動きます。", "{name} would run {soon}."),
        (_, 0, 0) => say!(
            "ディスクを使う {all} 個の Pod は、どれも{soon}動きます。",
            "All {all} pods with a disk would run {soon}."
        ),
        (_, 0, _) => say!(
            "ディスクを使う {all} 個の Pod のうち {perhaps} 個は、動かないかもしれません。",
            "{perhaps} of {all} pods with a disk might not run."
        ),
        _ => say!(
            "ディスクを使う {all} 個の Pod のうち {never} 個は、人が手を出すまで動きません。",
            "{never} of {all} pods with a disk would not run until somebody steps in."
        ),
    }
}

fn assumptions(seen: &Situation, action: &Action, pods: &[PodOutcome]) -> Vec<Text> {
    let those = |is: &dyn Fn(&Pod) -> bool| {
        let found = pods.iter().filter(|one| seen.pods.get(&one.namespace, &one.pod).is_some_and(is));
        let mut names: Vec<&str> = found.map(|one| one.pod.as_str()).take(4).collect();
        names.iter_mut().skip(3).for_each(|name| *name = "…");
        (!names.is_empty()).then(|| names.join(", "))
    };
    let foreign =
        those(&|pod| stand_in(seen, pod) && !matches!(pod.controller(), Some((Kind::StatefulSet, _))));
    let all = [
        Some(say!(
            "ノードは増えず、イメージの取得とアプリの起動にかかる時間は数えていません。",
            "No node is added; pulling images and the application's own start take no time."
        )),
        matches!(action, Action::Drain(_)).then(|| say!("PodDisruptionBudget は退去を止めないものとします。", "No PodDisruptionBudget holds an eviction back.")),
        matches!(action, Action::LoseNode(_) | Action::LoseZone(_)).then(|| {
            say!(
                "コントロールプレーンは動き続け、Node の削除や out-of-service のテイントは誰もしないものとします。",
                "The control plane stays up, and nothing deletes the Node or taints it out-of-service."
            )
        }),
        (!seen.lists(Kind::CsiNode)).then(|| say!("ノードにつなげるディスクの数に上限はないものとします。", "Nodes take any number of disks: no CSINode was seen.")),
        foreign.map(|names| say!("{names} は、消えたあとコントローラーが作り直すものとします。", "Once gone, these are made again by their controller: {names}.")),
        those(&|pod| pod.constraints.unmodelled).map(|names| {
            say!("{names} の Pod アフィニティと分散制約は満たせるものとします。", "The pod affinity and spread constraints of {names} can be met.")
        }),
    ];
    all.into_iter().flatten().filter(|_| !pods.is_empty()).collect()
}

/// What a link says in the words of the model, without when it ends.
fn sentence(world: &World, link: &Link) -> Text {
    let plain = Link { ends: tsunagu_model::cluster::Ends::WithNext, ..link.clone() };
    let [ja, en] = [Lang::Ja, Lang::En].map(|lang| tsunagu_words::cluster::link(world, &plain, lang));
    Text { ja, en }
}
