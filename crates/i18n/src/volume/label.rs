//! Short labels for the `volumes` lesson: buttons, headings and hints.

use crate::texts::texts;

texts! {
    /// A label that does not refer to any simulated object.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "一つのディスク、二つのノード", "One disk, two nodes";
        Question:
            "node-b の Pod も、同じディスクを使えるだろうか。",
            "Could a pod on node-b use the same disk?";
        Mode: "アクセスモード", "Access mode";
        Binding: "実体を作る時期", "Volume binding";
        Zones: "区画", "Zones";
        ZonesOff: "区画なし", "One zone";
        ZonesOn: "区画あり", "Two zones";
        Attach: "繋ぐ", "Attach";
        Mount: "Pod に見せる", "Mount";
        UnmountAll: "すべて見えなくする", "Unmount all";
        Detach: "ノードから外す", "Detach";
        ForceDetach: "応答を待たずに外す", "Force detach";
        Pods: "見えている Pod", "Pods using it";
        Unconfirmed: "未確認", "unconfirmed";
        Waits: "待っている", "waiting";
        Claim: "要求", "PVC";
        NoDisk: "ディスクなし", "no disk";
    }
}

texts! {
    /// Labels shown only when a link contains a story.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum StoryLabel {
        Expected: "期待する結果", "Expected";
        Passed: "一致", "passed";
        Failed: "不一致", "failed";
    }
}
