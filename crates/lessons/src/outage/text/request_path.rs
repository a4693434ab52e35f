//! Messages for the `request-path` figure.

use crate::Verdict;
use crate::outage::Rule;
use crate::outage::request_path::{Part, Status};
use tsunagu_i18n::{Lang, Tone, texts};

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "止めてみると、どうなる？", "What does each part take down?";
        Request: "店への注文", "Ordering";
        Api: "Kubernetes API", "The Kubernetes API";
        Succeeds: "使える", "works";
        Fails: "使えない", "fails";
        Down: "停止中", "down";
        Takeaway:
            "etcd が正常でも、通り道のどこか 1 つが止まれば注文は届かない。",
            "With etcd healthy, any one part on the way can still stop an order.";
        Etcd: "etcd", "etcd";
        LoadBalancer: "ロードバランサー", "Load balancer";
        Vpn: "VPN", "VPN";
        Node: "ノード", "Node";
        Storage: "ストレージ", "Storage";
    }
}

texts! {
    /// The role of a component on the request path.
    enum Role {
        Etcd: "3 台中 2 台が必要", "needs 2 of 3 members";
        LoadBalancer: "拠点 A の入口", "site A's entry point";
        Vpn: "拠点 A と B を結ぶ", "links sites A and B";
        Node: "拠点 B で Pod を実行", "runs the pod in site B";
        Storage: "注文を保存する", "keeps the orders";
    }
}

texts! {
    /// Something to discover, with the hint for the click that shows it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        LoadBalancer:
            "入口の「ロードバランサー」から止めてみよう。",
            "Start at the front door, with the “Load balancer”.";
        Vpn:
            "「VPN」が切れるだけなら、マシンは 1 台も止まらない。",
            "Cutting the “VPN” stops no machine at all.";
        Node:
            "「ノード」の故障なら、Kubernetes が直してくれるだろうか。",
            "Will Kubernetes recover from a failed “Node”?";
    }
}

impl Discovery {
    /// Returns the part to take down.
    #[must_use]
    pub const fn part(self) -> Part {
        match self {
            Discovery::LoadBalancer => Part::LoadBalancer,
            Discovery::Vpn => Part::Vpn,
            Discovery::Node => Part::Node,
        }
    }
}

texts! {
    /// The one-sentence outcome.
    enum Summary {
        Healthy: "クォーラムがあり、注文も通る。", "etcd has quorum, and orders go through.";
        NoQuorum:
            "Kubernetes API は使えないが、注文は通り続ける。",
            "The Kubernetes API is down, but the shop keeps answering.";
        LoadBalancerDown:
            "Pod も etcd も動いているが、ユーザーからも kubectl からも接続できない。",
            "The pod and etcd are running, but users and kubectl have nothing to connect to.";
        NoRoute:
            "Pod は拠点 B で動いているが、拠点 A からは届かない。",
            "The pod is running in site B, which the load balancer cannot reach.";
        NoPod:
            "ボリュームのある拠点 B にはほかのノードがなく、Pod を作り直せない。",
            "The pod cannot move: its volume is in site B, which has no other node.";
        StorageDown:
            "Pod は I/O を待ち続け、etcd にもボリュームの複製はない。",
            "The pod hangs on its disk, and etcd does not replicate volumes.";
    }
}

/// The text for one component on the request path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartText {
    /// The name of the part.
    pub name: &'static str,
    /// What the part does.
    pub role: &'static str,
}

/// Returns the name and the role of a component.
#[must_use]
pub fn part(part: Part, lang: Lang) -> PartText {
    let (name, role) = match part {
        Part::Etcd => (Label::Etcd, Role::Etcd),
        Part::LoadBalancer => (Label::LoadBalancer, Role::LoadBalancer),
        Part::Vpn => (Label::Vpn, Role::Vpn),
        Part::Node => (Label::Node, Role::Node),
        Part::Storage => (Label::Storage, Role::Storage),
    };
    PartText {
        name: name.text(lang),
        role: role.text(lang),
    }
}

/// Returns what stops working, and why.
#[must_use]
pub fn verdict(status: Status, lang: Lang) -> Verdict {
    let summary = match status.availability.rule() {
        None if status.has_quorum => {
            return Verdict::new(Tone::Success, Summary::Healthy.text(lang));
        }
        None => Summary::NoQuorum.text(lang),
        Some(Rule::LoadBalancerDown) => Summary::LoadBalancerDown.text(lang),
        Some(Rule::NoRoute) => Summary::NoRoute.text(lang),
        Some(Rule::NoWorkingEndpoints) => Summary::NoPod.text(lang),
        Some(Rule::StorageDown) => Summary::StorageDown.text(lang),
        Some(other) => super::rule(other, lang),
    };
    Verdict::new(Tone::Danger, summary)
}
