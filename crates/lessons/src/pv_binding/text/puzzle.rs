//! The texts of the rounds of the puzzle.

pub mod truth;

use crate::Verdict;
use crate::pv_binding::puzzle::{Puzzle, Round};
use alloc::string::{String, ToString};
use tsunagu_i18n::template::{Punctuation, fill};
use tsunagu_i18n::{Lang, Tone, texts};

texts! {
    /// A label of the puzzle.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Takeaway:
            "PVC は、クラスが同じで容量の足りる PV のうち、最小のものを丸ごと使う。",
            "A PVC gets the smallest free PV of its class that is large enough, whole.";
        Bet: "予想", "your bet";
        NextRound: "次の問題", "Next round";
        Edit: "PVC を編集", "Edit the PVC";
        Won: "正解。", "Right.";
        Lost: "はずれ。", "Not that one.";
    }
}

texts! {
    /// A label with placeholders.
    enum Phrase {
        Round: "第 {round} 問（全 {rounds} 問）", "Round {round} of {rounds}";
    }
}

texts! {
    /// The hint for each step of the puzzle.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        Bet: "どの PV が選ばれるだろう。予想して、その PV を押そう。", "Which PV does this PVC get? Click the one that you bet on.";
        NextRound: "棚はそのままで、PVC を変える。「次の問題」へ進もう。", "“Next round” has the same shelf, and another PVC.";
        Restart: "「リセット」すると、予想して当てるパズルが始まる。", "“Reset” starts a puzzle, in which you bet on the PV.";
    }
}

texts! {
    /// What a round asks for.
    enum Question {
        OmittedClass:
            "復元した注文は pv-2 にある。pv-2 にはクラスがないので、PVC でもクラスを省略した。",
            "Your restored orders are on pv-2. It has no class, so you omit the PVC's class too.";
        SmallestFit:
            "今度はクラス manual で、15Gi を要求する。ちょうど 15Gi の PV はない。",
            "This PVC asks for 15Gi of the class manual. No PV has exactly 15Gi.";
        Units: "今度は、10Gi を要求する。", "This PVC asks for 10Gi.";
        WrongNode:
            "今度は 5Gi あればよい。Pod は node-b で動かす。",
            "This PVC needs only 5Gi, and its pod has to run on node-b.";
    }
}

texts! {
    /// What the PVC of a round gets.
    enum Answer {
        OmittedClass: "空の PV が新しく作られ、注文は見えない。", "The pod starts on a new, empty PV.";
        SmallestFit: "20Gi の pv-4 を丸ごと使う。", "The PVC gets all 20Gi of pv-4.";
        Units: "10G の pv-1 では足りず、pv-4 が選ばれる。", "10G is too small, so the PVC gets pv-4.";
        WrongNode: "pv-1 が選ばれ、web は起動できない。", "The PVC gets pv-1, and web cannot start on node-b.";
    }
}

texts! {
    /// Why it gets that.
    enum Reason {
        OmittedClass:
            "省略すると、デフォルトのクラス standard になる。pv-2 が欲しければ、\"\" と書く。",
            "An omitted class means the default, standard. To get pv-2, write \"\".";
        SmallestFit:
            "足りる PV のうち、最小のものが選ばれる。余った 5Gi は、ほかの PVC には回らない。",
            "The smallest PV that fits wins. No other PVC can use the spare 5Gi.";
        Units:
            "G は 10⁹ バイト、Gi は 2³⁰ バイト。10G は約 9.3Gi しかない。",
            "G is 10⁹ bytes, and Gi is 2³⁰. 10G is only about 9.3Gi.";
        WrongNode:
            "デフォルトの Immediate は、Pod のノードを見ずに選ぶ。WaitForFirstConsumer なら pv-4 を選ぶ。",
            "Immediate, the default, ignores the pod's node. WaitForFirstConsumer would pick pv-4.";
    }
}

/// Returns the number of the current round, and of all rounds.
#[must_use]
pub fn progress(round: Round, lang: Lang) -> String {
    let [round, rounds] = [round as usize + 1, Round::ALL.len()].map(|it| it.to_string());
    fill(
        Phrase::Round.text(lang),
        &[("round", &round), ("rounds", &rounds)],
    )
}

/// Returns the question of the current round or, after the bet, its answer.
#[must_use]
pub fn verdict(puzzle: &Puzzle, lang: Lang) -> Verdict {
    let (question, answer, reason) = sentences(puzzle.round);
    let Some(bet) = puzzle.bet() else {
        return Verdict {
            tone: Tone::Plain,
            summary: question.text(lang).into(),
            reason: String::new(),
        };
    };
    let (tone, result) = if puzzle.round.is_won_by(bet) {
        (Tone::Success, Label::Won)
    } else {
        (Tone::Danger, Label::Lost)
    };
    Verdict {
        tone,
        summary: [result.text(lang), answer.text(lang)].join(Punctuation::Space.text(lang)),
        reason: reason.text(lang).into(),
    }
}

const fn sentences(round: Round) -> (Question, Answer, Reason) {
    match round {
        Round::OmittedClass => (
            Question::OmittedClass,
            Answer::OmittedClass,
            Reason::OmittedClass,
        ),
        Round::SmallestFit => (
            Question::SmallestFit,
            Answer::SmallestFit,
            Reason::SmallestFit,
        ),
        Round::Units => (Question::Units, Answer::Units, Reason::Units),
        Round::WrongNode => (Question::WrongNode, Answer::WrongNode, Reason::WrongNode),
    }
}
