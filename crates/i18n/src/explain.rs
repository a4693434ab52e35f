//! Line prefixes and connecting phrases for the output of `cargo xtask story explain`.

use crate::Lang;
use crate::template::fill;
use crate::texts::texts;

texts! {
    /// The prefix that identifies each kind of line in a story's explanation.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum LinePrefix {
        Because: "根拠", "because";
        Time: "時刻", "time";
        Actor: "主体", "actor";
        Outcome: "結果", "result";
        Rejected: "拒否", "rejected";
        Rule: "ルール", "rule";
        Source: "出典", "source";
        State: "状態", "state";
        Expected: "期待", "expected";
    }
}

texts! {
    /// Section headings and summary phrases.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Phrase {
        Given: "前提", "Given";
        End: "最終状態", "Final state";
        Mismatch: "{expected}。実際は {actual}", "{expected}, but got {actual}";
        Summary:
            "期待値：成功 {passed} 件、失敗 {failed} 件。",
            "Expectations: {passed} passed, {failed} failed.";
    }
}

/// Formats an expected value together with the actual one.
#[must_use]
pub fn mismatch(expected: &str, actual: &str, lang: Lang) -> String {
    fill(
        Phrase::Mismatch.text(lang),
        &[("expected", expected), ("actual", actual)],
    )
}

/// Formats the number of expectations that passed and failed.
#[must_use]
pub fn summary(passed: usize, failed: usize, lang: Lang) -> String {
    fill(
        Phrase::Summary.text(lang),
        &[
            ("passed", &passed.to_string()),
            ("failed", &failed.to_string()),
        ],
    )
}
