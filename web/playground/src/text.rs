//! The labels of the playground.

tsunagu_i18n::texts! {
    pub(crate) enum Text {
        Challenge: "チャレンジ", "Challenge";
        Hint: "ヒント", "Hint";
        Solution: "解答例", "A solution";
        Solved: "解決した。", "Solved.";
        HasData: "アプリケーションは動いていて、データも残っている。", "The application is running, and it has its data.";
        Unsolved: "まだ解決していない。", "Not solved yet.";
        Lost: "データが失われた。元に戻して、別の方法を試そう。", "Data was lost. Undo, and try another way.";
        InvalidLink: "リンクが壊れているか大きすぎるため、開けなかった。", "The link is damaged or too large, so it was not opened.";
        Full: "このセッションは上限に達した。元に戻すか、リセットしよう。", "This session has reached its limit. Undo or reset to go on.";
        Power: "電源", "Power";
        Network: "ネットワーク", "Network";
        Driver: "CSI ドライバー", "CSI driver";
        Write: "書き込む", "Write";
        Elsewhere: "ノードの外", "Not on a node";
        Deleted: "削除済み", "deleted";
        StillRunning: "削除済みだが実行中", "deleted, but still running";
        Stopped: "実際は停止中", "actually stopped";
        Empty: "空", "empty";
        Damaged: "破損のおそれ", "may be corrupt";
        Output: "コマンドの出力", "Command output";
        Command: "コマンド", "Command";
        Run: "実行", "Run";
        Welcome: "help でコマンドの一覧を表示する。Tab で補完、↑ で履歴。", "Type help for the commands. Tab completes, and ↑ recalls.";
        Edited: "を編集", "edited";
        File: "ファイル", "File";
        Apply: "適用", "Apply";
        Diagnosing: "診断中…", "Diagnosing…";
        DiagnosisFailed: "診断を読み込めなかった。もう一度実行しよう。", "The diagnosis could not be loaded. Run the command again.";
        NoDiagnosis: "kubectl why は Tsunagu のサイトでだけ使える。", "kubectl why is available only on the Tsunagu site.";
    }
}
