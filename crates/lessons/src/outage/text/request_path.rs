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
        NoQuorum: "クォーラムはないが、shop は使える。", "etcd has no quorum, but shop works.";
        NoService: "クォーラムはあるが、shop は使えない。", "etcd has quorum, but shop is down.";
        Neither: "クォーラムがなく、shop も使えない。", "etcd has no quorum, and shop is down.";
    }
}

texts! {
    /// The reason for the outcome.
    enum Reason {
        Instructions: "部品を押すと、それだけが停止する。", "Click a part to take it down, one at a time.";
        NoQuorum:
            "実行中の Pod は動き続ける。ただし、デプロイも Pod の再作成もできない。",
            "Running pods keep serving, but nothing can be deployed or replaced.";
        LoadBalancerDown:
            "Pod は動いているが、ユーザーも kubectl も接続先がない。",
            "The pod is running, but users and kubectl have nothing to connect to.";
        NoRoute:
            "Pod は拠点 B で動いているが、拠点 A からは届かない。",
            "The pod is running in site B, which the load balancer cannot reach.";
        NoPod:
            "ボリュームは拠点 B でしか使えず、そこにほかのノードがない。",
            "Its volume is usable only in site B, which has no other node.";
        StorageDown:
            "Pod は I/O 待ちでハングする。etcd はボリュームを複製しない。",
            "The pod hangs on I/O. etcd does not replicate volumes.";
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

/// Returns whether etcd has quorum and the app is usable, and why.
#[must_use]
pub fn verdict(status: Status, lang: Lang) -> Verdict {
    let failure_reason = status.availability.rule();
    let (tone, summary) = match failure_reason {
        None if status.has_quorum => (Tone::Success, Summary::Healthy),
        None => (Tone::Danger, Summary::NoQuorum),
        Some(_) if status.has_quorum => (Tone::Danger, Summary::NoService),
        Some(_) => (Tone::Danger, Summary::Neither),
    };
    let reason = match failure_reason {
        None if status.has_quorum => Reason::Instructions.text(lang),
        None => Reason::NoQuorum.text(lang),
        Some(Rule::LoadBalancerDown) => Reason::LoadBalancerDown.text(lang),
        Some(Rule::NoRoute) => Reason::NoRoute.text(lang),
        Some(Rule::NoWorkingEndpoints) => Reason::NoPod.text(lang),
        Some(Rule::StorageDown) => Reason::StorageDown.text(lang),
        Some(other) => super::rule(other, lang),
    };
    Verdict {
        tone,
        summary: summary.text(lang).into(),
        reason: reason.into(),
    }
}
