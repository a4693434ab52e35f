//! Short texts that every lesson has, and those of lists.

use crate::texts::texts;

texts! {
    /// A text that names no object of a world.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        Reset: "リセット", "Reset";
        Undo: "元に戻す", "Undo";
        Redo: "やり直す", "Redo";
        Copy: "コピー", "Copy";
        CopyLink: "リンクをコピー", "Copy link";
        Copied: "コピーした", "Copied";
        CopyByHand: "ここからコピー", "Copy from here";
        Terminal: "ターミナルではこう見える", "As a terminal shows it";
        Log: "記録", "Log";
    }
}

texts! {
    /// What only lists say: of rules, on the front page and in the command line, and of lessons, each with a question.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Listing {
        Headline:
            "ReadWriteOnce は、「Pod 一つだけ」ではない。",
            "ReadWriteOnce does not mean one pod.";
        Lead:
            "ディスクが Pod に届くまでを、Kubernetes の本物の規則で動かす。枠の光るボタンから押してみよう。",
            "See how a disk reaches a pod, by the real rules of Kubernetes. Then break it.";
        Lessons: "一つの問いに、一つの画面", "One question each, one screen each";
        Language: "日本語", "English";
        ThemeAuto: "自動", "Auto";
        ThemeLight: "明るく", "Light";
        ThemeDark: "暗く", "Dark";
        Rules: "規則とその出典", "The rules and where they are written";
        Rule: "規則", "Rule";
        Meaning: "意味", "Meaning";
        Source: "出典", "Source";
        RulesLead:
            "上から順に調べ、最初に当てはまった規則が答えになる。",
            "They are checked from the top; the first that applies is the answer.";
        Differs: "本の章と違うところ", "Where this differs from the book";
        AskVolumes:
            "同じノードの Pod は一つのボリュームを分け合う。次のノードが断られるのはなぜか。",
            "Pods of one node share a volume. Why is the next node refused?";
        AskLateBinding:
            "動いているサンドボックスに後から繋ぐ。どの一手を省くと、ファイルが消えるか。",
            "Attach it to a sandbox that runs already. Which step, left out, loses the files?";
        AskQuorum:
            "投票者は三台。それでも、一つ失うだけで書けなくなるのはどこか。",
            "Three voters. Which single loss still stops every write?";
        AskNodeDeath:
            "ノードの電源が落ちた。その Pod は何分後にまた動くか。",
            "A node lost power. How long until its pod runs again?";
        AskBlackout:
            "今夜、どれか一つが消える。書き込めるのは、使えるのは誰か。",
            "One thing disappears tonight. Who can still write, and who is served?";
        AskRuleBook:
            "10G を求める要求と 10Gi を求める要求。同じ実体がもらえるか。",
            "One claim asks for 10G, another for 10Gi. Do they get the same volume?";
        AskReclaim:
            "kubectl delete pvc を打った。データはまだあるか。同じ名前で作り直せば、戻るか。",
            "You ran kubectl delete pvc. Is the data still there, and does a new claim of that name get it back?";
    }
}
