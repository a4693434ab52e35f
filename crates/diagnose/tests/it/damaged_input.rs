//! Tests with inputs that are truncated, concatenated, shuffled or not text at all.

use crate::support::{Verdict, all_cases, cases, is_full_run, judge};
use std::collections::BTreeMap;
use tsunagu_diagnose::{Ends, answer, pictures};
use tsunagu_kubectl::read;
use tsunagu_words::Lang;

/// A deterministic pseudorandom number generator (SplitMix64).
struct Dice(u64);

impl Dice {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % end.max(1) as u64) as usize
    }
}

fn char_at(text: &str, mut at: usize) -> usize {
    while !text.is_char_boundary(at) {
        at -= 1;
    }
    at
}

/// Here the object itself is well, and only another one shows what is wrong: a part without that
/// one is, letter for letter, a part of a healthy cluster (two cases in `reported` want "healthy" for just so
/// much). The answer then has to name what was not seen.
const SHOWN_ELSEWHERE: [&str; 4] =
    ["node-dead-notready", "pv-deleted-while-bound", "detach-fails", "expansion-waits-for-pod"];

/// The number of random cuts per input. `TSUNAGU_CUTS` overrides it.
fn rounds() -> usize {
    let default = if is_full_run() { 100 } else { 4 };
    std::env::var("TSUNAGU_CUTS").map_or(default, |count| count.parse().expect("TSUNAGU_CUTS should be a number"))
}

#[test]
fn no_cut_makes_an_answer_wrong() {
    let mut dice = Dice(7);
    let mut bad = BTreeMap::new();
    for case in cases() {
        let may_look_well = SHOWN_ELSEWHERE.contains(&case.name.as_str());
        for (form, text, whole) in case.forms() {
            for round in 0..rounds() {
                // Users truncate at the end of a line, and buffers truncate anywhere.
                let mut cut = || {
                    let at = char_at(&text, dice.below(text.len()));
                    if round % 2 == 0 { at } else { text[..at].rfind('\n').map_or(0, |end| end + 1) }
                };
                let (a, b) = (cut(), cut());
                for range in [0..a, b..text.len(), a.min(b)..a.max(b)] {
                    let answers = answer(&read(&text[range.clone()]), Lang::En);
                    // Nothing is expected of an excerpt that does not show the blocked object.
                    let Some(about) = case.about(&answers) else { continue };
                    let excused = may_look_well && about.ends == Ends::Healthy && !answers.ask.is_empty();
                    if judge(&case.want, &answers, whole) == Verdict::Wrong && !excused {
                        let lines = [range.start, range.end].map(|at| text[..at].lines().count());
                        bad.insert(
                            format!("{}/{form}: {}", case.name, about.sentence),
                            format!("bytes {range:?} of {}, lines {lines:?}", text.len()),
                        );
                    }
                }
            }
        }
    }
    assert!(bad.is_empty(), "{bad:#?}");
}

#[test]
fn anything_can_be_read() {
    let mut dice = Dice(11);
    let all: Vec<String> =
        cases().iter().flat_map(|case| case.forms().into_iter().map(|(_, text, _)| text)).collect();
    for round in 0..400 {
        let one = &all[dice.below(all.len())];
        let other = &all[dice.below(all.len())];
        let mut text = match round % 4 {
            0 => format!(
                "{}{}",
                &one[..char_at(one, dice.below(one.len()))],
                &other[char_at(other, dice.below(other.len()))..]
            ),
            1 => {
                let mut lines: Vec<&str> = one.lines().collect();
                for at in 0..lines.len() {
                    let with = dice.below(lines.len());
                    lines.swap(at, with);
                }
                lines.join("\n")
            }
            2 => one.split_whitespace().collect::<Vec<_>>().join(" "),
            _ => one.lines().map(str::trim).collect::<Vec<_>>().join("\r\n"),
        }
        .into_bytes();
        for _ in 0..dice.below(20) {
            let at = dice.below(text.len());
            if let Some(byte) = text.get_mut(at) {
                *byte = dice.below(256) as u8;
            }
        }
        let seen = read(&String::from_utf8_lossy(&text));
        for lang in Lang::ALL {
            let _ = answer(&seen, lang);
        }
    }
}

/// Corrupted text mostly fails to parse. These inputs stay parseable, so they feed inconsistent
/// clusters to the model, the fixes and the pictures.
#[test]
fn any_state_can_be_answered() {
    const ALIKE: [&[&str]; 8] = [
        &["Running", "Terminating", "Pending", "ContainerCreating", "Completed", "Succeeded"],
        &["Bound", "Pending", "Lost", "Released", "Available", "Terminating"],
        &[" Ready ", " NotReady ", " Ready,SchedulingDisabled "],
        &["True", "False", "Unknown"],
        &["true", "false"],
        &["ReadWriteOnce", "ReadWriteMany", "ReadWriteOncePod"],
        &["node-a", "node-b", "node-d", "n1", "n2"],
        &["ReplicaSet", "StatefulSet", "DaemonSet", "Job"],
    ];
    let mut dice = Dice(13);
    let cases = all_cases().into_iter();
    let all: Vec<String> = cases.flat_map(|case| case.forms()).map(|(_, text, _)| text).collect();
    for round in 0..100 * rounds() {
        let mut text = all[dice.below(all.len())].clone();
        if round % 2 == 0 {
            text += &all[dice.below(all.len())];
        }
        for _ in 0..12 {
            let words = ALIKE[dice.below(ALIKE.len())];
            let (old, new) = (words[dice.below(words.len())], words[dice.below(words.len())]);
            let (head, tail) = text.split_at(char_at(&text, dice.below(text.len())));
            text = head.to_owned() + &tail.replacen(old, new, 1 + dice.below(2));
        }
        let seen = read(&text);
        for answer in answer(&seen, Lang::En).answers {
            let all = format!("{answer:?} {:?}", pictures(&seen, &answer));
            assert!(!all.contains("\\u{"), "a placeholder name leaked: {all}");
        }
    }
}
