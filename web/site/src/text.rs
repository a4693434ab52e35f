//! The text of the site's front page and navigation.

use tsunagu_i18n::texts;

texts! {
    /// Texts for the front page, the site navigation and the rule tables, and the question that
    /// introduces each lesson.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum SiteText {
        // Without the no-break space, a phone would start the second line with a particle.
        FrontTitle: "動かして学ぶ Kubernetes\u{a0}のボリューム", "Interactive lessons on Kubernetes volumes";
        FrontDescription:
            "Kubernetes のボリュームの仕組みと壊れ方を、シミュレーターで動かして学ぶ。",
            "A short course on how Kubernetes volumes work and fail, with a simulator in every lesson.";
        Lead: "ボリュームを繋ぎ、壊して、仕組みを確かめよう。", "Attach a volume, break it, and see why.";
        Start: "最初のレッスンから始める", "Start with lesson 1";
        BetLead:
            "午前 3 時、2 つのクラスターで Pod が止まった。コマンド 1 つで別のノードへ移せる。",
            "It is 3 a.m., and a pod is stuck in two clusters. One command would move it to another node.";
        BetLesson: "レッスン 3 で理由を確かめる", "Find out why in lesson 3";
        Chapter: "『sharin』の章「CSI とボリューム」のデモ", "From the chapter “CSI とボリューム” of the book sharin";
        Embedding: "本に埋め込む", "Embed it in your book";
        EmbeddingPage:
            "章にはこう書く。すでに `<script setup>` がある章では、`import` の行をその中に足す。",
            "Add this to a chapter. If the chapter already has a `<script setup>`, put the `import` line into that one.";
        EmbeddingCommit:
            "章、`package.json`、ロックファイルと一緒に、アーカイブもコミットする。CI がこのアーカイブからインストールするからだ。",
            "Commit the archive together with the chapter, `package.json` and the lockfile, because your CI installs from it.";
        // In these two, the brackets mark the text of a link.
        EmbeddingInstall:
            "[Tsunagu のリポジトリ]で `cargo xtask dist npm` を実行し、`dist/release` にできたアーカイブを VitePress の本の `package.json` と同じディレクトリにコピーする。そこで、本が使っているパッケージマネージャーのコマンドを実行する。",
            "Run `cargo xtask dist npm` in [Tsunagu's repository], and copy the archive from `dist/release` next to the `package.json` of your VitePress book. In that directory, run the command of the package manager that the book uses:";
        OtherHosts:
            "ほかの図と、mdBook、HTML、iframe での手順は、リポジトリの [`docs/embedding.md`] にある。",
            "[`docs/embedding.md`] in the repository lists the other figures, and covers mdBook, plain HTML and iframes.";
        SourceCode: "Tsunagu のソースコード", "Tsunagu's source code";
        Position: "レッスン {number} / {count}", "Lesson {number} of {count}";
        Terminal: "YAML と kubectl", "YAML and kubectl";
        EtcdTerminal: "kubectl と etcdctl", "kubectl and etcdctl";
        Behind: "この操作の裏側", "Behind this click";
        TerminalNote: "一部を省略。操作で変わった行には色が付く。", "Abridged. A click highlights the lines that it changes.";
        Diagnose: "この状態を診断する", "Diagnose this state";
        Lessons: "レッスン", "Lessons";
        Playground: "プレイグラウンド", "Playground";
        TryPlayground: "プレイグラウンドで試す", "Try it in the playground";
        ContinueInPlayground: "この図のクラスターをプレイグラウンドで操作する", "Continue with this figure's cluster in the playground";
        Challenge: "チャレンジ", "Challenge";
        Solved: "解決済み", "Solved";
        PlaygroundLead:
            "シミュレートしたクラスターを kubectl で操作し、障害をデータを失わずに解決する。",
            "Type kubectl at a simulated cluster, and solve incidents without losing data.";
        NotBuilt:
            "このページはまだビルドされていません。cargo xtask serve の実行中は、完了すると自動的に表示されます。レッスンはすでに使えます。",
            "This page has not been built yet. While cargo xtask serve runs, it appears when it is ready. The lessons already work.";
        NotFound: "ページが見つかりません", "Page not found";
        ToFrontPage: "Tsunagu のトップページへ", "Go to Tsunagu's front page";
        DiagnosisLink: "診断", "Diagnose";
        DiagnosisTitle: "Pod が動かないとき", "Is your pod stuck?";
        DiagnosisLead:
            "kubectl の出力を貼ると、原因と対処が分かる。入力はブラウザの外に送信されない。",
            "Paste kubectl output to find the cause and a fix. Your input never leaves the browser.";
        ReferenceTitle: "エラーメッセージから調べる", "Look up an error message";
        Skip: "本文へ移動", "Skip to content";
        LoadFailed: "ページの一部を読み込めませんでした。", "Part of this page could not be loaded.";
        NoScript:
            "図の操作と診断には JavaScript が必要です。",
            "The figures and the diagnosis need JavaScript.";
        Language: "日本語", "English";
        ThemeAuto: "テーマ: 自動", "Theme: auto";
        ThemeLight: "テーマ: ライト", "Theme: light";
        ThemeDark: "テーマ: ダーク", "Theme: dark";
        Rules: "シミュレーターのルールと出典", "The simulator's rules and their sources";
        Rule: "ルール", "Rule";
        Meaning: "意味", "Meaning";
        Source: "出典", "Source";
        RulesLead:
            "各レッスンの図が従うルール。上から順に評価し、最初に該当したルールが適用される。",
            "These are the rules behind each lesson. They are checked from top to bottom, and the first match applies.";
        NextLesson: "次のレッスン", "Next lesson";
        VolumesQuestion:
            "1 つのボリュームを、2 つの Pod で使えるか。2 台のノードではどうか。",
            "Can two pods use one volume? Can two nodes?";
        RolloutQuestion:
            "イメージのタグを変えただけなのに、ローリングアップデートが終わらないのはなぜか。",
            "You only changed the image tag. Why does the rolling update never finish?";
        LateBindingQuestion:
            "起動に 16 秒かかる Pod を、0.2 秒で渡す方法がある。その代償は何か。",
            "A pod that takes 16 s to start can be ready in 0.2 s. What is the price?";
        QuorumQuestion:
            "etcd のメンバーは 3 台ある。スイッチ 1 つの故障で止まるのはなぜか。",
            "etcd has three members. How can one switch stop it?";
        NodeFailureQuestion:
            "同じ表示のターミナルが 2 つ。強制してもデータが壊れないのはどちらか。",
            "Two terminals show the same stuck pod. Which one can you force without losing data?";
        OutageQuestion:
            "etcd が正常な店と、止まっている店がある。注文できるのはどちらか。",
            "One shop's etcd is healthy, and the other's is down. Which one takes your order?";
        PvBindingQuestion:
            "復元したデータの PV があるのに、Pod に見えるのは空のボリュームだ。なぜか。",
            "A PV holds your restored data. Why does the pod get an empty volume?";
        ReclaimQuestion:
            "kubectl delete pvc を実行した。データは残っているか。同名で再作成すれば戻るか。",
            "You ran kubectl delete pvc. Is the data still there, and does recreating the PVC bring it back?";
    }
}
