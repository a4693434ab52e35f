//! Messages for the `outage` figure.

pub mod truth;

use crate::Verdict;
use crate::outage::inquiry::{Click, Shop};
use crate::outage::shop::Part;
use tsunagu_i18n::{Lang, Tone, texts};

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "注文できるのは、どちらの店？", "Which shop can take your order?";
        Takeaway:
            "クォーラムが守るのは Kubernetes API で、アプリではない。",
            "Quorum protects the Kubernetes API, not your app.";
        FirstShop: "店 1", "Shop 1";
        SecondShop: "店 2", "Shop 2";
        Order: "注文する", "Order";
        Answers: "応答あり", "answers";
        Error: "エラー", "error";
        Unknown: "不明", "unknown";
        Ordered: "注文できた", "Order taken";
        NoResponse: "応答がない", "No response";
        Path: "店 1 への注文が通る道", "Path of an order to shop 1";
        Works: "正常", "works";
        Down: "停止中", "down";
        Node: "ノード", "Node";
    }
}

texts! {
    /// The role of each part on the path of an order.
    enum Role {
        LoadBalancer: "拠点 A の入口", "site A's entry point";
        Vpn: "拠点 A と B を結ぶ", "links sites A and B";
        Node: "拠点 B で Pod を実行", "runs the pod in site B";
        Storage: "注文を保存する", "keeps the orders";
    }
}

texts! {
    /// An idea that the figure is meant to show. Its text is the hint that leads to it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        First:
            "開いている店は 1 つだけだ。どちらかに賭けて、「注文する」を押そう。",
            "Only one shop is open. Guess which, and click “Order”.";
        Other: "もう片方の店でも、「注文する」を押してみよう。", "“Order” from the other shop too.";
        Cause:
            "店 1 は、どこが壊れているのだろう。監視画面を手がかりに、部品を押して調べよう。",
            "What broke shop 1? Use its dashboard, and click the part that you suspect.";
    }
}

texts! {
    /// The first sentence of a verdict.
    enum Summary {
        Opening:
            "同じ構成の 2 つのクラスターで、それぞれ何かが壊れた。",
            "Something has broken in each of two identical clusters.";
        FirstShop:
            "監視画面はすべて正常なのに、店 1 は注文を受けられない。",
            "Every check passes, yet shop 1 takes no orders.";
        SecondShop:
            "etcd が止まっているのに、店 2 には注文できた。",
            "etcd is down, yet shop 2 takes your order.";
        LoadBalancer: "ロードバランサーは正常だった。", "The load balancer works.";
        Vpn: "VPN は繋がっていた。", "The VPN is up.";
        Node: "ノードは動いていた。", "The node is running.";
        Storage: "見つけた。ストレージが止まっていた。", "Found it: the storage is down.";
    }
}

texts! {
    /// The reason for a verdict.
    enum Reason {
        SecondShop:
            "注文は etcd を通らず、動いている Pod はそのまま動き続けるからだ。",
            "An order does not pass through etcd, and running pods keep running.";
        LoadBalancer:
            "ここが止まっていれば、同じ入口を通る kubectl も失敗する。",
            "kubectl uses it too, and would fail if it were down.";
        NodeReports:
            "ノードの報告が途絶えれば、Pod は Ready でなくなる。",
            "If the node's reports had stopped, the pod would not be Ready.";
        Storage:
            "Pod は Ready のままディスクを待っている。注文のデータは etcd には入っていない。",
            "The pod stays Ready while it hangs on its disk. etcd has no copy of the data.";
    }
}

/// Returns the name of a shop.
#[must_use]
pub const fn name(shop: Shop) -> Label {
    match shop {
        Shop::First => Label::FirstShop,
        Shop::Second => Label::SecondShop,
    }
}

/// Returns the name and the role of a part on the [`PATH`](crate::outage::inquiry::PATH).
#[must_use]
pub fn part(part: Part, lang: Lang) -> (&'static str, &'static str) {
    let name = super::request_path::part(part, lang);
    match part {
        Part::LoadBalancer => (name, Role::LoadBalancer.text(lang)),
        Part::Vpn => (name, Role::Vpn.text(lang)),
        Part::Storage => (name, Role::Storage.text(lang)),
        _ => (Label::Node.text(lang), Role::Node.text(lang)),
    }
}

/// Returns the verdict on the reader's latest click, or the opening text if there is none.
#[must_use]
pub fn verdict(last: Option<Click>, lang: Lang) -> Verdict {
    let (tone, summary, reason) = explain(last);
    Verdict {
        tone,
        summary: summary.text(lang).into(),
        reason: reason.map_or("", |reason| reason.text(lang)).into(),
    }
}

/// Chooses the summary and the reason of a [`verdict`].
const fn explain(last: Option<Click>) -> (Tone, Summary, Option<Reason>) {
    match last {
        None => (Tone::Plain, Summary::Opening, None),
        Some(Click::Order(Shop::First)) => (Tone::Danger, Summary::FirstShop, None),
        // etcd is not on the path, so no click inspects it.
        Some(Click::Order(Shop::Second) | Click::Inspect(Part::M1 | Part::M2 | Part::M3)) => {
            (Tone::Success, Summary::SecondShop, Some(Reason::SecondShop))
        }
        Some(Click::Inspect(Part::LoadBalancer)) => (
            Tone::Plain,
            Summary::LoadBalancer,
            Some(Reason::LoadBalancer),
        ),
        Some(Click::Inspect(Part::Vpn)) => (Tone::Plain, Summary::Vpn, Some(Reason::NodeReports)),
        Some(Click::Inspect(Part::NodeB1 | Part::NodeB2)) => {
            (Tone::Plain, Summary::Node, Some(Reason::NodeReports))
        }
        Some(Click::Inspect(Part::Storage)) => {
            (Tone::Success, Summary::Storage, Some(Reason::Storage))
        }
    }
}
