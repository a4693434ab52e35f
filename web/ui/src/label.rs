//! The labels of the shared components.

use tsunagu_i18n::texts;

texts! {
    /// A shared label that does not refer to any simulated object.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Reset: "リセット", "Reset";
        Undo: "元に戻す", "Undo";
        Redo: "やり直す", "Redo";
        NothingToUndo: "元に戻せる操作はない。", "There is nothing to undo.";
        NothingToRedo: "やり直せる操作はない。", "There is nothing to redo.";
        TooManySteps: "操作の数が上限に達した。「リセット」で最初から始められる。", "This figure has reached its limit of steps. “Reset” starts again.";
        Copy: "コピー", "Copy";
        CopyLink: "リンクをコピー", "Copy link";
        Copied: "コピー済み", "Copied";
        CopyManually: "ここからコピー", "Copy from here";
        Loading: "読み込み中…", "Loading…";
        Retry: "もう一度試す", "Try again";
        Play: "再生", "Play";
        Pause: "一時停止", "Pause";
        Next: "次へ", "Next";
        Rewind: "最初へ", "Rewind";
        Takeaway: "まとめ：", "Takeaway: ";
        Pods: "使用中の Pod", "Pods using it";
        Unconfirmed: "未確認", "unconfirmed";
        Waits: "待機中", "waiting";
        Blank: "空", "empty";
        Garbled: "壊れた行", "corrupted line";
        NewPod: "新しい Pod", "new pod";
        DragToNode: "ノードへドラッグ", "drag to a node";
        NoDisk: "未接続", "no volume";
    }
}

#[cfg(test)]
mod tests {
    use super::Label;
    use tsunagu_i18n::Lang;

    #[test]
    fn no_label_is_empty() {
        for label in Label::ALL {
            assert!(
                !label.text(Lang::Ja).is_empty() && !label.text(Lang::En).is_empty(),
                "{label:?}"
            );
        }
    }
}
