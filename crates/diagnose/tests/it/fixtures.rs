//! Every case in every form that people paste.

mod common;

use common::{Verdict, cases, cases_in};

#[test]
fn no_answer_is_wrong_and_nearly_every_whole_paste_is_answered() {
    let mut open = Vec::new();
    let mut bad = Vec::new();
    for case in cases() {
        for (form, text, whole) in case.forms() {
            let verdict = case.judge(&text, whole);
            if whole && verdict != Verdict::Right {
                open.push(format!("{}/{form}", case.name.split('-').next().unwrap_or_default()));
            }
            if verdict == Verdict::Wrong || !whole && verdict == Verdict::Vague {
                bad.push(format!("{}/{form}", case.name));
            }
        }
    }
    assert!(bad.is_empty(), "wrong: {bad:?}");
    // Up to 34, the output lacks a name, a taint or the nodes. The others were recorded within a minute,
    // when a failing unmount or a missing driver still looks like a slow one.
    assert_eq!(
        open.join(" "),
        "13b/all 13c/all 14/all 31/all 34/all 73/all 73/yaml 75/all 75/yaml 97/all 97/yaml"
    );
}

#[test]
fn pastes_written_without_a_look_at_the_program_are_answered() {
    let cases = cases_in("tests/invented");
    let verdicts = cases.iter().map(|case| (case.name.as_str(), case.judge(&case.forms()[0].1, true)));
    let others: Vec<_> = verdicts.filter(|(_, verdict)| *verdict != Verdict::Right).collect();
    // An expert would dare to say more of these; each could be a part of something else, or end either way.
    assert_eq!(
        others,
        ["B30", "B36", "B59", "B65", "B67", "C22", "C23", "C29", "C50", "C59", "D06", "D37"]
            .map(|name| (name, Verdict::Unknown))
    );
}

#[test]
fn a_message_below_a_description_is_not_taken_for_a_part_of_it() {
    let cases = cases();
    let [claim, message] =
        ["R101", "R75"].map(|name| cases.iter().find(|case| case.name == name).expect("a case"));
    assert_eq!(
        message.judge(&format!("{}{}", claim.forms()[0].1, message.forms()[0].1), true),
        Verdict::Right
    );
}

#[test]
fn what_was_once_answered_wrongly_stays_right() {
    let mut cases = cases_in("tests/regressions");
    cases.retain(|case| case.judge(&case.forms()[0].1, true) != Verdict::Right);
    assert_eq!(Vec::from_iter(cases.iter().map(|case| case.name.as_str())), [""; 0]);
}
