//! The labels of the playground.

tsunagu_i18n::texts! {
    pub(crate) enum Text {
        Panes: "表示", "View";
        Task: "課題", "Task";
        Picture: "図", "Picture";
        Editor: "エディター", "Editor";
        Terminal: "ターミナル", "Terminal";
        Expand: "拡大", "Expand";
        Collapse: "閉じる", "Close";
        InvalidLink: "リンクが壊れているか大きすぎるため、開けなかった。", "The link is damaged or too large, so it was not opened.";
        OtherVersion: "このリンクは別のバージョンで作られたため、開けなかった。", "The link was made by another version of the playground, so it was not opened.";
        NotRestored:
            "保存されていた操作を再生できなかった。編集したファイルと、↑ の履歴は残っている。",
            "Your saved commands could not be replayed. Your edited files are kept, and ↑ still recalls the commands.";
        NotSaved:
            "ブラウザのストレージが使えないか満杯のため、ページを閉じると作業内容が消える。残すにはリンクをコピーしよう。",
            "The browser's storage is blocked or full, so your work ends with this page. Copy a link to keep it.";
        Full: "このセッションは上限に達した。元に戻すか、リセットしよう。", "This session has reached its limit. Undo or reset to go on.";

        LinkCopied: "リンクをコピーした。ここまでのコマンドとファイルが含まれる。", "The link is copied. It has your commands and files up to this moment.";
        LinkIncomplete: "リンクには、エディターの変更の一部が入らなかった。ファイルは別に保存しよう。", "Some changes in the editor did not fit into the link. Save those files separately.";
        HasSecret: "このリンクには Secret が含まれ、受け取った人は誰でも読める。", "This link contains a Secret, which anyone who gets it can read.";
        CopyAnyway: "それでもコピー", "Copy anyway";
        ShareFile: "プレビューにはリンクがない。challenge.yaml そのものを共有しよう。", "A preview has no link. Share challenge.yaml itself.";
        Close: "閉じる", "Close";
        Cancel: "やめる", "Cancel";
        ResetWarning:
            "すべてのコマンドを取り消す。「やり直す」で戻せるのは、次に何かを変更するまでだ。編集したファイルは残る。",
            "This takes back all your commands. Redo can bring them back only until you change something. Your edited files stay.";
        FromLink: "リンクを開いている。自分の作業は別に保存されている。", "You have opened a link. Your own work is kept apart. ";
        OwnWork: "自分の作業に戻る", "Return to it";

        DeletePod: "Pod を削除する", "Delete the pod";
        IntroLost: "新しい Pod が引き継いだが、ファイルは古い Pod と一緒に消えた。", "A new pod took over, but the file died with the old one.";
        IntroDare: "次はファイルを残せるだろうか。", "Can you keep the file next time?";
        IntroUndone: "注文は戻った。本物のクラスターでは元に戻せない。", "The orders are back, but a real cluster has no Undo.";
        FirstChallenge: "チャレンジ 1 を始める", "Start challenge 1";
        SkipIntro: "飛ばして自由に試す", "Skip to free play";

        Challenges: "チャレンジ", "Challenges";
        NoGoal: "課題なし", "Without a goal";
        Easy: "初級", "easy";
        Medium: "中級", "medium";
        Hard: "上級", "hard";
        WriteOwn: "チャレンジを作る", "Write your own";
        SolvedMark: "解決済み", "solved";
        Passed: "達成: ", "Passed: ";
        NotPassed: "未達成: ", "Not yet: ";
        Waiting: "クラスターは処理の途中で、時計が止まっている。時間を進めるには `sleep 1m`", "The cluster is still at work, but its clock stands still. To let time pass, run `sleep 1m`";
        Hint: "ヒント", "Hint";
        Solution: "解答例", "A solution";
        Solved: "解決した", "Solved";
        Lost: "データが失われた", "Data was lost";
        Trapped: "動いたが、まだ解決ではない", "It works, but is not solved";
        NextChallenge: "次のチャレンジ", "Next challenge";
        Cause: "原因:", "Cause:";
        Trap: "落とし穴:", "Trap:";
        Production: "本番では:", "In production:";
        Lesson: "レッスンを読む", "Read the lesson";
        Verified: "開始時は未解決で、solution で解決する。", "The start is unsolved, and the solution solves it.";
        NotVerified: "challenge.yaml に問題がある。", "challenge.yaml has a problem.";

        Power: "{domain} の電源", "{domain} power";
        PowerOff: "{domain} の電源を切る", "Power off {domain}";
        TurnOn: "{domain} はオフ。オンにする", "{domain} is off. Turn it on";
        Network: "{domain} の通信", "{domain} network";
        Disconnect: "{domain} を切断する", "Disconnect {domain}";
        Clock: "時計", "Clock";
        SkipAhead: "時間を進める", "Skip ahead";
        PoweredOff: "電源オフ", "powered off";
        Disconnected: "通信断", "disconnected";
        StillListed: "記録上は {status}", "listed as {status}";
        Off: "{domain} ごと停止中", "off with {domain}";
        Leader: "リーダー", "leader";
        Follower: "フォロワー", "follower";
        NoLeader: "リーダーなし", "no leader";
        Votes: "etcd: {total} 票中 {count} 票が接続、必要なのは {needed} 票。", "etcd: {count} of {total} voters connected, {needed} needed.";
        NoQuorum: "API は止まり、表示は最後に記録された状態。", "The API is down, so each status is the last one recorded.";
        YourShell: "シェルはここ", "your shell";
        Warm: "ウォーム", "warm";
        NotVisible: " だがマウントが見えない", ", but does not see the mount";
        Driver: "CSI ドライバー", "CSI driver";
        Unscheduled: "ノードなし", "No node";
        NoVolume: "PV なし", "no PV";
        Attached: "アタッチ中", "attached";
        NoEviction: "退避不可", "no eviction";
        Container: "コンテナ", "container";
        KeptIn: "保存先: {place}", "in the {place}";
        GoneFrom: "消失 ({place})", "lost from the {place}";
        Omitted: "図にないもの: {count} 個", "{count} more not drawn";
        Deleted: "削除済み", "deleted";
        DiskLost: "のディスクは消失", "has lost its disk";
        StillRunning: "だが実行中", ", but still running";
        Stopped: " だが停止中", ", but stopped";
        Damaged: "破損のおそれ", "may be corrupt";

        Output: "コマンドの出力", "Command output";
        Command: "コマンド", "Command";
        Run: "実行", "Run";
        Welcome: "help でコマンドの一覧を表示する。", "Type help for the commands. ";
        PromptKeys:
            "Tab で補完、↑ と Ctrl-R で履歴、Shift-Enter で改行、Shift-Tab でここから出る。",
            "Tab completes, ↑ and Ctrl-R recall, Shift-Enter adds a line, and Shift-Tab leaves.";
        NoMatch: "(一致なし)", "(no match)";
        Edited: "を編集", "edited";
        Diagnosing: "診断中…", "Diagnosing…";
        DiagnosisFailed: "診断を読み込めなかった。もう一度実行しよう。", "The diagnosis could not be loaded. Run the command again.";
        NoDiagnosis: "kubectl why は Tsunagu のサイトでだけ使える。", "kubectl why is available only on the Tsunagu site.";
        Continue: "確認した。次へ", "Done, continue";

        File: "ファイル", "File";
        NewFile: "新しいファイル", "New file";
        Revert: "最初の内容に戻す", "Revert";
        Apply: "適用", "Apply";
        SaveAndClose: "保存して閉じる", "Save and close";
        Preview: "プレビュー", "Preview";
        TooLarge: "64,000 バイトを超えているため、コマンドを実行できない。", "No command runs while this file exceeds 64,000 bytes.";
        EditorKeys: "Ctrl-Enter で適用。Esc の後の Tab でここから出る。", "Ctrl-Enter applies. Esc and then Tab leaves.";
        PlainEditor:
            "エディターが使えないため、色分けなしで表示している。",
            "The full editor has failed, so this is a plain text area.";
    }
}
