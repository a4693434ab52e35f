//! The labels that the engine puts in a view.

tsunagu_i18n::texts! {
    pub(crate) enum Text {
        InvalidLink:
            "リンクが壊れているか、その名前のチャレンジがない。",
            "The link is damaged, or there is no challenge with this name.";

        // The captions of the steps. Their Japanese verbs are those of the chapter.
        Provision: "{volume} を作る", "Provision {volume}";
        Bind: "PVC {claim} に PV が用意される", "Find a PV for PVC {claim}";
        Schedule: "{pod} の配置先が決まる", "Find a node for {pod}";
        Attach: "{volume} を {node} に繋ぐ", "Attach {volume} to {node}";
        Mount: "{volume} を {pod} に見せる", "Mount {volume} in {pod}";
        Start: "{pod} を起動する", "Start {pod}";
        Stop: "{pod} を止める", "Stop {pod}";
        ForceDelete: "応答を待たずに {pod} を消す", "Force delete {pod}";
        Unmount: "{volume} を {pod} から隠す", "Unmount {volume} from {pod}";
        Detach: "{volume} を {node} から外す", "Detach {volume} from {node}";
        ForceDetach: "応答を待たずに {volume} を {node} から外す", "Force detach {volume} from {node}";
        Expand: "{volume} を拡張する", "Expand {volume}";
        DeleteClaim: "PVC {claim} を消す", "Delete PVC {claim}";
        DeleteVolume: "{volume} をディスクごと消す", "Delete {volume} and its disk";
        Old: "古い", "old";
        New: "新しい", "new";
        MissingClaim: "存在しない PVC {claim} を待っている", "Waiting for PVC {claim}, which does not exist";
        Awaited: "{step}のを待っている", "Waiting to {step}";

        Power: "{domain} の電源", "{domain} power";
        PowerOff: "{domain} の電源を切る", "Power off {domain}";
        TurnOn: "{domain} はオフ。オンにする", "{domain} is off. Turn it on";
        Network: "{domain} の通信", "{domain} network";
        Disconnect: "{domain} を切断する", "Disconnect {domain}";
        PoweredOff: "電源オフ", "powered off";
        Disconnected: "通信できない", "disconnected";
        StillListed: "記録上は {status}", "listed as {status}";
        Off: "{domain} ごと停止中", "off with {domain}";
        Leader: "リーダー", "leader";
        Follower: "フォロワー", "follower";
        NoLeader: "リーダーなし", "no leader";
        MemberDown: "停止", "down";
        Votes: "etcd は {total} 台のうち {count} 台がつながっている。必要なのは {needed} 台。", "etcd: {count} of {total} voters connected, {needed} needed.";
        NoQuorum: "クォーラムが失われ、API が止まっている。", "Quorum is lost, and the API is down.";
        LastRecorded: "各ステータスは最後に記録された値だ。", "Each status is the last one recorded.";
        ApiViewOnly: "Kubernetes が把握している状態だけを描いている。", "Only what Kubernetes knows is drawn.";
        YourShell: "シェルはここ", "your shell";
        Warm: "ウォーム", "warm";
        NotVisible: "マウントが見えていない", "does not see the mount";
        Driver: "CSI ドライバー", "CSI driver";
        Unscheduled: "ノードなし", "No node";
        CannotTake: "✕ 待機中の {pod} を置けない", "✕ cannot take pending {pod}";
        Tainted: "✕ テイントあり", "✕ has a taint";
        NotSelected: "✕ {pod} の指定外", "✕ not selected by {pod}";
        OutOfReach: "✕ {volume} に届かない", "✕ cannot reach {volume}";
        NoVolume: "PV なし", "no PV";
        Directory: "{node} のディレクトリ", "directory on {node}";
        NoEviction: "退避できない", "cannot be evicted";
        Cordoned: "cordon 中", "cordoned";
        Outdated: "旧版", "outdated";
        NoFiles: "ファイルなし", "no files";
        Container: "コンテナ", "container";
        KeptIn: "{place}の中", "in the {place}";
        GoneFrom: "{place}から消えた", "lost from the {place}";
        Deleted: "削除済み", "deleted";
        ObjectDeleted: "PV は削除済み", "PV deleted";
        FilesRemain: "（ファイルは残っている）", "(files remain)";
        VolumeDeleted: "{volume} は削除された", "{volume} deleted";
        DiskLost: "{volume} のディスクは失われた", "{volume} has lost its disk";
        StillRunning: "実際はまだ動いている", "but still running";
        Stopped: "実際は止まっている", "but stopped";
        NotReady: "Ready でない", "not ready";
        Damaged: "壊れたおそれがある", "may be corrupt";
        Edited: "を編集", "edited";
        NotStarted: "チャレンジは開始されていない。", "The challenge was not started.";
        Cut:
            "[先頭の {count} バイトは表示していない。head や grep で絞り込もう。]",
            "[The first {count} bytes are not shown. Filter with head or grep.]";
        Incomplete:
            "エディターのファイルを保存できない。大きすぎるか、セッションが上限に達している。",
            "A file in the editor cannot be saved. It is too large, or the session is full.";
    }
}
