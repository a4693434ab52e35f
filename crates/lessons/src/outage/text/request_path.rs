//! Messages for the `request-path` figure.

use crate::Verdict;
use crate::outage::Rule;
use crate::outage::request_path::{Part, Status};
use tsunagu_i18n::{Lang, Tone, texts};

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "リクエストはどこを通る？", "What does a request need?";
        Request: "shop へのリクエスト", "A request to shop";
        Write: "API サーバーの etcd 書き込み", "API server's write to etcd";
        Succeeds: "成功", "succeeds";
        Fails: "失敗", "fails";
        Down: "停止中", "down";
        Takeaway:
            "クォーラムが守るのは書き込みだけ。リクエストは etcd を通らない。",
            "Quorum keeps etcd writable, but requests to an app do not use it.";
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
        Node: "shop の Pod を実行", "runs shop's only pod";
        Storage: "shop のデータを保持", "holds shop's volume";
    }
}

texts! {
    /// A question that prompts the reader to take a component down.
    enum Hint {
        Etcd: "etcd が 2 台止まったら、ユーザーは気づく？", "If two etcd members stop, do users notice?";
        LoadBalancer: "etcd は無事でロードバランサーが止まったら？", "What if etcd is up, but the load balancer fails?";
        Vpn: "マシンはすべて動いていて、VPN だけ切れたら？", "What if every machine is up, and only the VPN fails?";
        Node: "ノードが止まったら、Pod は別のノードに移れる？", "If the node fails, can its pod move to another one?";
        Storage: "ストレージが止まったら、etcd にデータの複製はある？", "If the storage fails, does etcd have a copy of the data?";
    }
}

texts! {
    /// The one-sentence outcome.
    enum Summary {
        Healthy: "クォーラムがあり、shop も使える。", "etcd has quorum, and shop works.";
        NoQuorum:
            "クォーラムがなく変更はできないが、shop は応答を続ける。",
            "Without quorum nothing can be changed, but shop keeps answering.";
        LoadBalancerDown:
            "Pod は動いているが、ユーザーも kubectl も接続先がない。",
            "The pod is running, but users and kubectl have nothing to connect to.";
        NoRoute:
            "Pod は拠点 B で動いているが、拠点 A からは届かない。",
            "The pod is running in site B, which the load balancer cannot reach.";
        NoPod:
            "ボリュームのある拠点 B にほかのノードがなく、Pod は移れない。",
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
    /// A question that prompts the reader to take the part down.
    pub hint: &'static str,
}

/// Returns the name, role and hint of a component.
#[must_use]
pub fn part(part: Part, lang: Lang) -> PartText {
    let (name, role, hint) = match part {
        Part::Etcd => (Label::Etcd, Role::Etcd, Hint::Etcd),
        Part::LoadBalancer => (Label::LoadBalancer, Role::LoadBalancer, Hint::LoadBalancer),
        Part::Vpn => (Label::Vpn, Role::Vpn, Hint::Vpn),
        Part::Node => (Label::Node, Role::Node, Hint::Node),
        Part::Storage => (Label::Storage, Role::Storage, Hint::Storage),
    };
    PartText {
        name: name.text(lang),
        role: role.text(lang),
        hint: hint.text(lang),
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
