//! Short texts of the lesson `volumes`: buttons, headings, hints.

use crate::texts::texts;

texts! {
    /// A text that names no object of a world.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        Title: "一つのディスク、二つのノード", "One disk, two nodes";
        Question: "node-b の Pod も、同じディスクを使えるだろうか。", "Could a pod on node-b have the same disk?";
        Mode: "アクセスモード", "Access mode";
        Binding: "実体を作る時期", "Volume binding";
        Zones: "区画", "Zones";
        ZonesOff: "区画なし", "One zone";
        ZonesOn: "区画あり", "Two zones";
        Attach: "繋ぐ", "Attach";
        Mount: "Pod に見せる", "Show to a pod";
        UnmountAll: "すべて見えなくする", "Hide from all pods";
        Detach: "ノードから外す", "Detach";
        ForceDetach: "応答を待たずに外す", "Detach without an answer";
        Pods: "見えている Pod", "Pods that see it";
        Unconfirmed: "未確認", "unconfirmed";
        Waits: "待っている", "waits";
        Claim: "要求", "claim";
        NoDisk: "ディスクなし", "no disk";
    }
}

texts! {
    /// What only a story says, which comes with a link.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum StoryLabel {
        Expected: "ここで見えるはずのこと", "What should be seen";
        Holds: "そのとおり", "holds";
        HoldsNot: "違う", "does not hold";
    }
}
