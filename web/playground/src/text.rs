//! The labels of the playground.

tsunagu_i18n::texts! {
    pub(crate) enum Text {
        Panes: "表示", "View";
        Task: "課題", "Task";
        Picture: "図", "Picture";
        Editor: "エディター", "Editor";
        Terminal: "ターミナル", "Terminal";
        Expand: "拡大", "Expand";
        InvalidLink: "リンクが壊れているか大きすぎるため、開けなかった。", "The link is damaged or too large, so it was not opened.";
        NewerLink: "このリンクは新しいバージョンで作られたため、開けなかった。", "The link was made by a newer version of the playground, so it was not opened.";
        Unreadable:
            "このチャレンジには、このバージョンでは読めない保存データがある。データはそのまま残してあり、エクスポートにも含まれる。",
            "This version cannot read the work that is saved for this challenge. That work is kept unchanged, and an export includes it.";
        Moved:
            "保存済みの作業を上書きしないように、ここからの作業は別に保存する。",
            "Your work continues as a separate entry, so that other saved work on this challenge is not overwritten.";
        ResultDiffers:
            "コマンドを保存した後に、シミュレーターかチャレンジが変わった。そのため、結果が保存時と異なる。",
            "The simulator or the challenge has changed since these commands were saved, and they now have a different result.";
        ResultMayDiffer:
            "コマンドを保存した後に、シミュレーターかチャレンジが変わった。結果が保存時と異なるかもしれない。",
            "The simulator or the challenge has changed since these commands were saved, so their result may differ.";
        NotSaved:
            "ブラウザのストレージが使えないか満杯のため、保存できていない作業がある。ページを閉じる前に、ファイルにエクスポートしよう。",
            "The browser's storage is blocked or full, so some of your work is not saved. Export it to a file before you close this page.";
        Full: "このセッションは上限に達した。元に戻すか、リセットしよう。", "This session has reached its limit. Undo or reset to go on.";
        Running: "実行中…", "Running…";
        Stop: "中断 (Ctrl-C)", "Stop (Ctrl-C)";
        Downloading: "シミュレーターを読み込み中…", "Loading the simulator…";
        NotLoaded: "シミュレーターを読み込めなかった。", "The simulator could not be loaded.";
        Interrupted: "Ctrl-C で中断した。", "Stopped with Ctrl-C.";
        TimedOut:
            "30 秒たっても終わらないため、シミュレーターを再起動した。",
            "The simulator did not finish in 30 seconds, and was restarted.";
        Crashed:
            "シミュレーターが異常終了したため、再起動した。",
            "The simulator crashed, and was restarted.";
        Restored:
            "実行中と実行待ちの入力を取り消し、その前の状態に戻した。",
            " Your work is restored, except for the running command and any queued after it.";
        Dropped:
            "完了していないコマンドを取り消した。入力したチャレンジで ↑ を押すと呼び出せる。",
            "Unfinished commands were canceled. To recall them, press ↑ in the challenge where you typed them.";
        SetupStopped:
            "このチャレンジの準備は終わらなかったため、自動では再実行しない。",
            "This challenge's setup did not finish, so it will not run again automatically.";
        ReplayStopped:
            "完了できなかった入力の手前まで再生した。ここで何かを変更しても、その先の入力は元のリンクか保存済みの作業に残る。",
            "The replay stopped before a command that could not finish. If you continue from here, the link or the saved work still has the rest.";

        LinkCopied: "リンクをコピーした。ここまでのコマンドとファイルが含まれる。", "The link is copied. It has your commands and files up to this moment.";
        ChallengeCopied:
            "リンクをコピーした。開くと、未解決の状態から始まる。",
            "The link is copied. It opens the challenge unsolved.";
        LinkTooLong:
            "リンクが 8,000 文字を超えていて、チャットやメールでは途中で切れることがある。",
            "This link has more than 8,000 characters, and chat or mail programs may cut it off.";
        ChallengeTooLong:
            "チャレンジが大きすぎてリンクにできない。ファイルで送ろう。受け取った人は「チャレンジ」から開ける。",
            "This challenge is too large for a link. Send it as a file, which the recipient can open from Challenges.";
        NotPreviewed:
            "最後の「プレビュー」より後の変更は含まれない。",
            "Your changes since the last Preview are not included.";
        Download: "ファイルに保存", "Save as a file";
        Includes:
            "コマンドのほかに、次のファイルを含む: ",
            "Besides your commands, it contains these files: ";
        Share: "共有", "Share";
        LinkIncomplete: "リンクには、エディターの変更の一部が入らなかった。ファイルは別に保存しよう。", "Some changes in the editor did not fit into the link. Save those files separately.";
        HasSecret:
            "Secret が含まれていて、受け取った人は誰でも読める。",
            "This contains a Secret, which anyone who gets it can read.";
        CopyAnyway: "それでもコピー", "Copy anyway";
        Close: "閉じる", "Close";
        Cancel: "やめる", "Cancel";
        ResetWarning:
            "すべてのコマンドを取り消す。「やり直す」で戻せるのは、次に何かを変更するまでだ。編集したファイルは残る。",
            "This undoes all your commands. Redo can bring them back only until you change something. Your edited files stay.";
        FromLink: "リンクを開いている。ここでの変更は、自分の作業とは別に保存される。", "You have opened a link. Changes here are saved apart from your own work. ";
        OwnWork: "自分の作業に戻る", "Return to it";
        ByOther:
            "これは第三者が作ったチャレンジだ。コマンドを本物のクラスターでそのまま実行しないこと。",
            "Someone else wrote this challenge. Do not trust its commands on a real cluster.";
        ByOtherMark: "他の人が作成", "By someone else";

        DeletePod: "Pod を削除する", "Delete the pod";
        IntroLost: "新しい Pod が引き継いだが、ファイルは古い Pod と一緒に消えた。", "A new pod took over, but the file died with the old one.";
        IntroDare: "次はファイルを残せるだろうか。", "Can you keep the file next time?";
        IntroUndone: "注文は戻った。ただし、本物のクラスターでは元に戻せない。", "The orders are back, but a real cluster has no Undo.";
        FirstChallenge: "チャレンジ 1 を始める", "Start challenge 1";
        SkipIntro: "スキップして自由に試す", "Skip to free play";

        Challenges: "チャレンジ", "Challenges";
        NoGoal: "自由モード", "Without a goal";
        Easy: "初級", "easy";
        Medium: "中級", "medium";
        Hard: "上級", "hard";
        WriteOwn: "例をもとに作る", "Write your own";
        ReceivedChallenges: "受け取ったチャレンジ", "Challenges from others";
        OwnChallenges: "自作のチャレンジ", "Your own challenges";
        Make: "この状態をチャレンジにする", "Make this a challenge";
        OpenChallenge: "チャレンジのファイルを開く", "Open a challenge file";
        Record: "解答として記録", "Record as the solution";
        Progress: "進捗と下書き", "Progress and drafts";
        Export: "ファイルにエクスポート", "Export to a file";
        Import: "ファイルからインポート", "Import from a file";
        ImportAdded: "追加した作業：", "Added: ";
        ImportUnreadable: "このバージョンでは読めなかった作業：", "This version could not read: ";
        ImportNotSaved: "ストレージに入らず、ページを閉じると消える作業：", "Not stored, so available only until you close this page: ";
        ImportNothing: "ファイル内の作業は、すべてこのブラウザに保存済みだ。", "This browser already has all the work in the file.";
        Separator: "、", "; ";
        More: "ほか {count} 件", "and {count} more";
        FileTooLarge: "ファイルが上限の 20 MB を超えている。", "The file is larger than the limit of 20 MB.";
        FileNotRead: "ファイルを読み込めなかった。", "The browser could not read the file.";
        FileNotUtf8:
            "ファイルの文字コードが UTF-8 ではないため、読み込まなかった。UTF-8 で保存し直してから、もう一度選ぼう。",
            "The file was not read, because it is not text in UTF-8. Save it as UTF-8, and choose it again.";
        SavedWork: "保存した作業", "Saved work";
        LinkedWork: "リンクから続けた作業", "Work continued from a link";
        FigureWork: "図から続けた作業", "Work continued from a figure";
        EmbeddedWork: "ページに埋め込まれたチャレンジ", "A challenge embedded in a page";
        OwnChallenge: "自作のチャレンジ", "A challenge of your own";
        FromLinkMark: "（リンクの続き）", ", continued from a link";
        ElsewhereMark: "元のリンクやページから開く", "open its link or page";
        UnreadableMark: "このバージョンでは読めない", "this version cannot read it";
        NotExport: "エクスポートしたファイルではない。", "This is not an exported file.";
        SolvedMark: "解決済み", "solved";
        Passed: "達成: ", "Passed: ";
        NotPassed: "未達成: ", "Not yet: ";
        Hint: "ヒント", "Hint";
        Solution: "解答例", "A solution";
        Solved: "解決した", "Solved";
        NoLoss: "データは無事だ。", "No data lost.";
        NoLossNoHints: "データは無事、ヒントなし。", "No data lost, no hints.";
        NoHints: "ヒントなし。", "No hints used.";
        Lost: "データが失われた", "Data was lost";
        Trapped: "動いたが、まだ解決ではない", "It works, but is not solved";
        NextChallenge: "次のチャレンジ", "Next challenge";
        Cause: "原因:", "Cause:";
        Trap: "落とし穴:", "Trap:";
        Production: "本番では:", "In production:";
        Lesson: "レッスンを読む", "Read the lesson";
        Verified: "記録した解答で解ける。共有しよう。", "Ready to share: the solution solves it.";
        NotVerified: "解けることをまだ確認できていない。", "The challenge is not verified yet.";

        AwaitsPreview: "challenge.yaml の変更は、「プレビュー」を押すと反映される。", "Press Preview to apply your changes to challenge.yaml.";
        TitleField: "タイトル", "Title";
        DescriptionField: "状況と課題", "Description";
        CauseField: "原因 (解決後に表示)", "Cause (shown at the end)";

        Steps: "クラスターで起きたこと", "What the cluster has done";
        HowToHold: "番号を押すと、その場面で止まる。", "Select a step to pause the picture there.";
        Earlier: "過去", "Earlier";
        ShowPresent: "現在へ", "Go to now";
        Replay: "再生", "Replay";
        SkipAhead: "時間を進める", "Skip ahead";
        Attached: "繋がったまま", "still attached";
        WireConnected: "{volume}：このノードに接続済み", "{volume}: connected to this node";
        WireDisconnecting: "{volume}：このノードから切断中", "{volume}: being disconnected from this node";
        WireWaiting: "{volume}：接続待ち", "{volume}: not connected yet";
        WireBlocked: "{volume}：接続できない", "{volume}: cannot be connected";
        Usage: "{percent}% 使用", "{percent}% full";
        Omitted: "ほか {count} 個は省略", "{count} more not drawn";

        Output: "コマンドの出力", "Command output";
        Command: "コマンド", "Command";
        Offered:
            "次のコマンドを、入力欄の手前のボタンで実行できる：{commands}",
            "These commands can now be run with the buttons before the prompt: {commands}";
        ChecksPassed: "{total} 項目中 {count} 項目を達成。", "{count} of {total} checks pass.";
        TabLeadsTo: "Tab → {next}", "Tab → {next}";
        WaitingForInput: "続きの入力待ち。Ctrl-C で中止", "Waiting for more. Ctrl-C cancels";
        Run: "実行", "Run";
        Welcome: "help でコマンドの一覧を表示する。", "Type help for the commands. ";
        PromptKeys:
            "Tab で補完、↑ と Ctrl-R で履歴、Shift-Enter で改行、Shift-Tab でここから出る。",
            "Tab completes, ↑ and Ctrl-R recall, Shift-Enter adds a line, and Shift-Tab leaves.";
        NoMatch: "(一致なし)", "(no match)";
        Diagnosing: "診断中…", "Diagnosing…";
        LongAnswer:
            "診断結果が長すぎて表示できない。オブジェクトを 1 つ指定しよう。",
            "The diagnosis is too long to show. Ask about one object.";
        DiagnosisFailed: "診断を読み込めなかった。もう一度実行するか、ページを再読み込みしよう。", "The diagnosis could not be loaded. Run the command again, or reload the page.";
        NoDiagnosis: "kubectl why は Tsunagu のサイトでだけ使える。", "kubectl why is available only on the Tsunagu site.";
        Continue: "確認した。次へ", "Done, continue";

        File: "ファイル", "File";
        NewFile: "新しいファイル", "New file";
        Revert: "最初の内容に戻す", "Revert";
        Restore: "自分の編集に戻す", "Restore my text";
        Apply: "適用", "Apply";
        SaveAndClose: "保存して閉じる", "Save and close";
        Preview: "プレビュー", "Preview";
        TooLarge: "このファイルが 64,000 バイトを超える間は、コマンドを実行できない。", "No command runs while this file exceeds 64,000 bytes.";
        EditorKeys: "Ctrl-Enter で適用。Esc、Tab の順に押すとここから出る。", "Ctrl-Enter applies. Esc and then Tab leaves.";
        PlainEditor:
            "エディターが使えないため、色分けなしで表示している。",
            "The full editor has failed, so this is a plain text area.";
    }
}
