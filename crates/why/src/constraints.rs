//! What a pod asks of a node, beside its volumes. Only a manifest shows all of it.

use crate::situation::Node;
use crate::tree;
use tsunagu_model::cluster::{HOSTNAME, Label, Operator, Quantity, Requirement, Term, Tolerates};
use tsunagu_model::time::Millis;

pub(crate) const UNREACHABLE: &str = "node.kubernetes.io/unreachable";
pub(crate) const NOT_READY: &str = "node.kubernetes.io/not-ready";
pub(crate) const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service";
/// The taints that the model sets and removes by itself.
const MODELLED: [&str; 4] = [UNREACHABLE, NOT_READY, OUT_OF_SERVICE, "node.kubernetes.io/unschedulable"];
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// CPU in millicores, and memory in MiB.
pub type Resources = [u64; 2];

/// The scheduling constraints of a pod.
#[derive(Clone, Debug, Default)]
pub struct Constraints {
    pub(crate) priority: i32,
    pub(crate) requests: Resources,
    /// Required anti-affinity to pods like itself by host, or a host port.
    pub(crate) one_per_node: bool,
    /// It has other required constraints on its neighbours, which the model does not play.
    pub(crate) unmodelled: bool,
    /// `terminationGracePeriodSeconds`
    pub(crate) grace: u32,
    host_ports: Vec<u16>,
    labels: Vec<Label>,
    /// The pods with which it shares no host.
    repelled: Vec<Vec<Requirement>>,
    pub(crate) node_affinity: Option<Vec<Term>>,
    tolerations: Vec<Toleration>,
}

/// A part that is `None` matches everything.
#[derive(Clone, Debug)]
struct Toleration {
    key: Option<String>,
    value: Option<String>,
    effect: Option<String>,
    seconds: Option<u32>,
}

impl Toleration {
    fn read(node: &tree::Node<'_>) -> Toleration {
        let part = |key| node.text_at(&[key]).map(String::from);
        let any_value = node.text_at(&["operator"]) == Some("Exists");
        Toleration {
            key: part("key"),
            value: (!any_value).then(|| part("value").unwrap_or_default()),
            effect: part("effect"),
            seconds: node.parsed_at(&["tolerationSeconds"]),
        }
    }

    fn matches(&self, taint: [&str; 3]) -> bool {
        let mut parts = [&self.key, &self.value, &self.effect].into_iter().zip(taint);
        parts.all(|(ours, theirs)| ours.as_ref().is_none_or(|ours| ours == theirs))
    }
}

impl Constraints {
    /// Of a pod, or of a template of pods.
    pub(crate) fn read(pod: &tree::Node<'_>) -> Constraints {
        let required = |kind| pod.list_at(&["spec", "affinity", kind, REQUIRED]);
        let own = labels(pod.at(&["metadata", "labels"]));
        let one_per_node = |term: &tree::Node<'_>| {
            let selects = |one| selector(one).iter().all(|wanted| wanted.holds(&own));
            term.text_at(&["topologyKey"]) == Some(HOSTNAME)
                && term.at(&["labelSelector"]).is_some_and(selects)
        };
        let by_host = |term: &tree::Node<'_>| term.text_at(&["topologyKey"]) == Some(HOSTNAME);
        let ports = pod.list_at(&["spec", "containers"]).iter().flat_map(|one| one.list_at(&["ports"]));
        let host_ports: Vec<u16> = ports.filter_map(|port| port.parsed_at(&["hostPort"])).collect();
        let mut spread = pod.list_at(&["spec", "topologySpreadConstraints"]).iter();
        Constraints {
            priority: pod.parsed_at(&["spec", "priority"]).unwrap_or(0),
            requests: requests(pod),
            one_per_node: required("podAntiAffinity").iter().any(one_per_node) || !host_ports.is_empty(),
            host_ports,
            grace: pod.parsed_at(&["spec", "terminationGracePeriodSeconds"]).unwrap_or(30),
            unmodelled: !required("podAffinity").is_empty()
                || !required("podAntiAffinity").iter().all(by_host)
                || spread.any(|one| one.text_at(&["whenUnsatisfiable"]) == Some("DoNotSchedule")),
            node_affinity: pod
                .at(&["spec", "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms"])
                .map(|all| all.list().iter().map(with_fields).collect()),
            tolerations: pod.list_at(&["spec", "tolerations"]).iter().map(Toleration::read).collect(),
            repelled: required("podAntiAffinity")
                .iter()
                .filter(|term| by_host(term))
                .filter_map(|term| term.at(&["labelSelector"]))
                .map(selector)
                .collect(),
            labels: own,
        }
    }

    /// Whether the pod's node affinity and tolerations allow a node with these labels.
    pub(crate) fn allow(&self, node: &Node, labels: &[Label]) -> bool {
        let tolerated = |taint: &str| {
            let (pair, effect) = taint.rsplit_once(':').unwrap_or((taint, ""));
            let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
            MODELLED.contains(&key)
                || effect == "PreferNoSchedule"
                || self.tolerations.iter().any(|one| one.matches([key, value, effect]))
        };
        !node.unfit
            && node.taints.iter().flatten().all(|taint| tolerated(&taint.value))
            && self.node_affinity.as_ref().is_none_or(|terms| {
                let labels = [labels, &[Label::new("metadata.name", &node.meta.name)]].concat();
                terms.iter().any(|term| term.holds(&labels))
            })
    }

    /// Whether two pods cannot share a node.
    pub(crate) fn clash(&self, other: &Constraints, same_namespace: bool) -> bool {
        let repels = |one: &Constraints, other: &Constraints| {
            one.repelled.iter().any(|selector| selector.iter().all(|wanted| wanted.holds(&other.labels)))
        };
        self.host_ports.iter().any(|port| other.host_ports.contains(port))
            || same_namespace && (repels(self, other) || repels(other, self))
    }

    /// How long the pod stays on a node that does not answer.
    pub(crate) fn tolerates(&self) -> Tolerates {
        match self.tolerations.iter().find(|one| one.matches([UNREACHABLE, "", "NoExecute"])) {
            Some(Toleration { seconds: Some(seconds), .. }) => {
                Tolerates::For(Millis::secs((*seconds).into()))
            }
            Some(_)
                if self
                    .tolerations
                    .iter()
                    .any(|one| one.matches([OUT_OF_SERVICE, "nodeshutdown", "NoExecute"])) =>
            {
                Tolerates::Forever
            }
            // The model's `Forever` holds against that taint as well.
            Some(_) => Tolerates::For(Millis::secs(u32::MAX.into())),
            None => Tolerates::default(),
        }
    }
}

/// What runs side by side is added up; an init container that ends needs its share only before.
fn requests(pod: &tree::Node<'_>) -> Resources {
    let init = pod.list_at(&["spec", "initContainers"]);
    let sidecars = init.iter().filter(|one| one.text_at(&["restartPolicy"]) == Some("Always"));
    let running = pod.list_at(&["spec", "containers"]).iter().chain(sidecars);
    [0, 1].map(|which| {
        let of =
            |one: &tree::Node<'_>| one.at(&["resources", "requests"]).map_or(0, |all| resources(all)[which]);
        init.iter().map(of).fold(running.clone().map(of).sum(), u64::max)
    })
}

/// `{cpu: 500m, memory: 1Gi}`
pub(crate) fn resources(node: &tree::Node<'_>) -> Resources {
    let cpu = node.text_at(&["cpu"]).and_then(|text| match text.strip_suffix('m') {
        Some(millis) => millis.parse().ok(),
        None => text.parse::<f64>().ok().map(|cores| (cores * 1000.0).round() as u32),
    });
    let bytes = node.text_at(&["memory"]).and_then(|text| Quantity::parse(text).ok()?.value());
    [cpu, bytes.and_then(|bytes| u32::try_from(bytes >> 20).ok())].map(|one| one.unwrap_or(0).into())
}

/// A term of a pod, in which a field counts as one more label.
fn with_fields(term: &tree::Node<'_>) -> Term {
    let all = ["matchExpressions", "matchFields"].into_iter().flat_map(|key| term.list_at(&[key]));
    Term { expressions: all.filter_map(requirement).collect(), fields: false }
}

/// The `nodeSelectorTerms` of a volume.
pub(crate) fn terms(node: &tree::Node<'_>) -> Vec<Term> {
    let term = |one| Term { expressions: selector(one), fields: !one.list_at(&["matchFields"]).is_empty() };
    node.list().iter().map(term).collect()
}

/// `matchLabels` and `matchExpressions`
pub(crate) fn selector(node: &tree::Node<'_>) -> Vec<Requirement> {
    let expressions = node.list_at(&["matchExpressions"]).iter().filter_map(requirement);
    labels(node.at(&["matchLabels"])).into_iter().map(Requirement::is).chain(expressions).collect()
}

pub(crate) fn labels(node: Option<&tree::Node<'_>>) -> Vec<Label> {
    let pairs = node.map(tree::Node::pairs).unwrap_or_default();
    pairs.iter().map(|(key, value)| Label::new(key, value.text().unwrap_or_default())).collect()
}

fn requirement(one: &tree::Node<'_>) -> Option<Requirement> {
    let operator = one.text_at(&["operator"])?;
    Some(Requirement {
        key: one.text_at(&["key"])?.into(),
        operator: Operator::ALL.into_iter().find(|known| known.as_str() == operator)?,
        values: one.list_at(&["values"]).iter().filter_map(tree::Node::text).map(Into::into).collect(),
    })
}
