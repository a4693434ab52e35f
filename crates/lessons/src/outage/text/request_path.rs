//! Messages for the `request-path` figure.

pub mod truth;

use crate::Verdict;
use crate::outage::shop::{Part, PodState, ShopPod, Status};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "どこを止めると、店は閉まる？", "What does it take to close the shop?";
        Takeaway:
            "店はクォーラムがなくても動く。ただし、失った Pod は作り直されない。",
            "The shop runs without quorum, but then a lost pod is not replaced.";
        Orders: "店への注文", "Orders";
        Succeeded: "成功", "ok";
        Failed: "失敗", "failed";
        SiteA: "拠点 A", "Site A";
        SiteB: "拠点 B", "Site B";
        LoadBalancer: "ロードバランサー", "Load balancer";
        Storage: "ストレージ", "Storage";
        Isolated: "孤立", "isolated";
        NoPod: "Pod なし", "no pod";
        PodStopped: "停止", "stopped";
        PodStarting: "起動中", "starting";
        PodNotReady: "NotReady", "NotReady";
        PodReady: "Ready", "Ready";
    }
}

texts! {
    /// An idea that the figure is meant to show. Its text is the hint that leads to it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        Majority:
            "etcd が 1 台欠けると、何か止まるだろうか。「{part}」を押して止めてみよう。",
            "Does anything stop if one etcd member is down? Click “{part}” to switch it off.";
        NoQuorum:
            "「{part}」も止めると、止まるのは注文か、kubectl か。",
            "Switch off “{part}” too. Do orders stop, or kubectl?";
        NotReplaced:
            "隣のノードは空いている。いま「{part}」が落ちたら、Pod は移るだろうか。",
            "The other node is free. Will the pod move there if “{part}” crashes now?";
        Replaced:
            "クォーラムには 2 台要る。「{part}」をもう一度押して戻そう。",
            "Quorum takes two members. Click “{part}” to switch it on again.";
        PathCut:
            "クォーラムさえあれば安心だろうか。「{part}」を止めてみよう。",
            "Is quorum enough to keep the shop open? Switch off the “{part}”.";
    }
}

texts! {
    /// The hint for a click on the way to a [`Discovery`].
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        SwitchOn:
            "「{part}」が戻ると、どうなるだろう。もう一度押してみよう。",
            "What happens when “{part}” is back? Click it to switch it on.";
    }
}

texts! {
    /// The first sentence of a verdict, about both streams.
    enum Summary {
        BothWork: "注文も kubectl も通っている。", "Orders and kubectl both go through.";
        OnlyOrders: "kubectl は失敗するが、店は開いたままだ。", "kubectl fails, but the shop stays open.";
        OnlyKubectl:
            "kubectl は使えるが、注文は通らない。",
            "kubectl works, but orders fail.";
        Neither: "注文も kubectl も失敗する。", "Orders and kubectl both fail.";
    }
}

texts! {
    /// The reason for a verdict.
    enum Reason {
        AllUp:
            "注文は Pod がディスクに書き、kubectl の変更は etcd が記録する。",
            "The pod writes each order to its disk. etcd records each kubectl apply.";
        Majority:
            "etcd は、3 台中 2 台が通信できれば書き込める。",
            "etcd accepts writes while 2 of its 3 members are connected.";
        NoQuorum:
            "etcd はクォーラムを失ったが、注文は etcd を通らず、動いている Pod も止まらない。",
            "etcd has lost quorum, but orders do not pass through etcd, and the pod keeps running.";
        TookOver:
            "作り直された Pod {pod} が、{node} で同じボリュームを使っている。",
            "The replacement pod, {pod} on {node}, uses the same volume.";
        LoadBalancerDown:
            "入口はロードバランサーだけなので、どちらも接続先がない。",
            "Without the load balancer, both have nothing to connect to.";
        VpnDown:
            "Pod は拠点 B にあり、拠点 A のロードバランサーからは届かない。",
            "The shop is in site B, which the load balancer cannot reach.";
        VpnSplitsEtcd:
            "拠点 B は孤立し、拠点 A に残るメンバーだけでは過半数に足りない。",
            "Site B is cut off, and site A has too few members left for quorum.";
        StorageDown:
            "Pod はディスクを待ち続ける。etcd にボリュームの複製はない。",
            "The pod hangs on its disk, and etcd does not replicate volumes.";
        NotReplaced:
            "Pod の起動には etcd が要る。クォーラムがない限り、何分待っても作り直されない。",
            "Starting a pod needs etcd. Without quorum, no pod is replaced, however long you wait.";
        NotRestarted:
            "ノードは動かす Pod を API に問い合わせるので、クォーラムなしでは何も起動できない。",
            "A node asks the API which pods to run, so without quorum it starts none.";
        StuckNotReady:
            "Pod は動いているが、NotReady という記録をクォーラムなしでは更新できない。",
            "The pod runs, but is recorded as NotReady, which cannot change without quorum.";
        NoNode:
            "Pod を置けるノードがない。ボリュームは拠点 B にあり、拠点 A のノードでは使えない。",
            "The pod has no node left: its volume is in site B, so it cannot move to site A.";
        Unnoticed:
            "Kubernetes はまず、{node} からの報告を 50 秒待つ。",
            "Kubernetes first waits 50 s for a report from {node}.";
        Waiting:
            "Kubernetes は、Pod を作り直す前に {node} の復帰を 5 分待つ。",
            "Kubernetes waits 5 min for {node} to return before it replaces the pod.";
        NotMounted:
            "ストレージが止まっている間、Pod はボリュームをマウントできず、起動しない。",
            "While the storage is down, the pod cannot mount its volume, and does not start.";
        Starting:
            "ノードと Pod の準備ができるまで、注文は通らない。",
            "No order gets through until a node and its pod are ready.";
    }
}

texts! {
    /// A further sentence of a reason.
    enum Remark {
        NotReady: "ノードの報告も途絶え、Pod は NotReady になる。", " The nodes' reports stop too, so the pod is NotReady.";
    }
}

/// Returns the name of a part.
#[must_use]
pub fn part(part: Part, lang: Lang) -> &'static str {
    match part {
        Part::LoadBalancer => Label::LoadBalancer.text(lang),
        Part::Vpn => "VPN",
        Part::Storage => Label::Storage.text(lang),
        Part::NodeB1 | Part::NodeB2 | Part::M1 | Part::M2 | Part::M3 => part.as_str(),
    }
}

/// Returns the verdict, which says whether orders and `kubectl apply` succeed, and why.
#[must_use]
pub fn verdict(status: &Status, lang: Lang) -> Verdict {
    let (tone, summary, reason, remark) = explain(status);
    let (node, pod) = status
        .pod()
        .map_or(("", ""), |(node, pod)| (node.as_str(), pod.name.as_str()));
    let reason = fill(reason.text(lang), &[("node", node), ("pod", pod)]);
    Verdict {
        tone,
        summary: summary.text(lang).into(),
        reason: reason + remark.map_or("", |remark| remark.text(lang)),
    }
}

/// Chooses the sentences of a [`verdict`].
fn explain(status: &Status) -> (Tone, Summary, Reason, Option<Remark>) {
    let (tone, summary) = match (status.is_served(), status.has_api()) {
        (true, true) => (Tone::Success, Summary::BothWork),
        (true, false) => (Tone::Plain, Summary::OnlyOrders),
        (false, true) => (Tone::Danger, Summary::OnlyKubectl),
        (false, false) => (Tone::Danger, Summary::Neither),
    };
    let reason = match status.obstacle() {
        None => why_open(status),
        Some(Part::LoadBalancer) => Reason::LoadBalancerDown,
        Some(Part::Vpn) if status.has_quorum() => Reason::VpnDown,
        Some(Part::Vpn) => Reason::VpnSplitsEtcd,
        Some(Part::Storage) => Reason::StorageDown,
        Some(node) => why_no_pod_answers(status, node),
    };
    let is_cut_off = matches!(status.obstacle(), Some(Part::LoadBalancer | Part::Vpn));
    let is_unreported = |pod: &ShopPod| pod.state == PodState::NotReady && !pod.is_node_ready;
    let is_not_ready = is_cut_off && status.pod().is_some_and(|(_, pod)| is_unreported(pod));
    (
        tone,
        summary,
        reason,
        is_not_ready.then_some(Remark::NotReady),
    )
}

fn why_open(status: &Status) -> Reason {
    let is_replacement = status
        .pod()
        .is_some_and(|(_, pod)| pod.name.as_str() != "shop-1");
    let is_node_off = status.nodes_up() < Part::NODES.len();
    if !status.has_quorum() {
        Reason::NoQuorum
    } else if is_replacement && is_node_off {
        Reason::TookOver
    } else if status.members_up() < Part::MEMBERS.len() {
        Reason::Majority
    } else {
        Reason::AllUp
    }
}

/// Explains why orders stop at `node`, although the load balancer reaches it.
fn why_no_pod_answers(status: &Status, node: Part) -> Reason {
    let pod = status.pod().map(|(_, pod)| pod);
    let is_node_ready = pod.is_some_and(|pod| pod.is_node_ready);
    match (pod.map(|pod| pod.state), status.has_quorum()) {
        (Some(PodState::Starting), _) if !status.is_on(Part::Storage) => Reason::NotMounted,
        (Some(PodState::Starting), _) => Reason::Starting,
        (Some(PodState::NotReady), false) => Reason::StuckNotReady,
        (Some(_), false) if status.is_on(node) => Reason::NotRestarted,
        (_, false) => Reason::NotReplaced,
        _ if status.nodes_up() == 0 => Reason::NoNode,
        (Some(PodState::Stopped), _) if !status.is_on(node) && is_node_ready => Reason::Unnoticed,
        (Some(PodState::Stopped), _) if !status.is_on(node) => Reason::Waiting,
        _ => Reason::Starting,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::outage::request_path::Run;
    use Part::{M1, M2, NodeB1, NodeB2, Storage};

    #[test]
    fn the_reason_just_after_a_click_says_what_the_pod_waits_for() {
        for (parts, reason) in [
            (&[M1, M2, NodeB1][..], "no pod is replaced"),
            (&[M1, M2, NodeB1, NodeB1], "it starts none"),
            (&[Storage, NodeB1, M1, M2], "cannot mount"),
            (
                &[Storage, NodeB1, M1, M2, Storage],
                "until a node and its pod",
            ),
            (&[Storage, NodeB1, NodeB1, NodeB2], "first waits 50 s"),
        ] {
            let actual = verdict(&Run::after(parts).ticks()[0].status, Lang::En).reason;
            assert!(actual.contains(reason), "{parts:?}: {actual}");
        }
    }
}
