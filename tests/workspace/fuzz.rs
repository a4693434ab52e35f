//! Runs the fuzz targets on any toolchain, with their seeds and deterministic mutations of them.
//! By default, the slow targets run a fixed sample. See `fuzz/README.md` for libFuzzer.

#[path = "../../fuzz/src/lib.rs"]
#[allow(
    unreachable_pub,
    reason = "it is also built as a separate crate for libFuzzer"
)]
mod targets;

use std::fs;
use std::panic::{RefUnwindSafe, catch_unwind};
use std::path::Path;
use tsunagu_tests::stride;

/// The number of mutated inputs per target.
const ROUNDS: usize = 5_000;

/// The initial state of the generator. Any nonzero value works.
const RNG_SEED: u64 = 0x7473_756e_6167_7521;

/// Reads all files under these workspace directories, in sorted order.
fn seeds(dirs: &[&str]) -> Vec<Vec<u8>> {
    fn walk(dir: &Path, found: &mut Vec<Vec<u8>>) {
        let mut paths: Vec<_> = fs::read_dir(dir)
            .unwrap()
            .map(|entry| entry.unwrap().path())
            .collect();
        paths.sort();
        for path in paths {
            if path.is_dir() {
                walk(&path, found);
            } else {
                found.push(fs::read(path).unwrap());
            }
        }
    }
    let mut found = Vec::new();
    for dir in dirs {
        let before = found.len();
        walk(
            &Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(dir),
            &mut found,
        );
        assert!(found.len() > before, "{dir} contains no seeds");
    }
    found
}

/// An xorshift generator, which gives the same sequence on every machine and in every run.
struct Rng(u64);

impl Rng {
    /// Returns a number less than `end`, or 0 if `end` is 0.
    fn below(&mut self, end: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        usize::try_from(self.0 >> 11).unwrap() % end.max(1)
    }

    /// Returns a random slice of at most 64 bytes.
    fn slice<'a>(&mut self, bytes: &'a [u8]) -> &'a [u8] {
        let start = self.below(bytes.len() + 1);
        let longest = (bytes.len() - start).min(64);
        &bytes[start..start + self.below(longest + 1)]
    }

    /// Inserts, replaces or deletes a few bytes at a random position.
    fn mutate(&mut self, input: &mut Vec<u8>, seeds: &[Vec<u8>]) {
        const DICTIONARY: [&[u8]; 16] = [
            b"\t",
            b"\r",
            b"\n",
            b"\0",
            b"\"",
            b"'",
            b":",
            b"-",
            b"{",
            b"[",
            b"&a ",
            b"*a ",
            b"99999999999999999999",
            b"---\n",
            b"\xff",
            b"\xef\xbb\xbf",
        ];
        let position = self.below(input.len() + 1);
        let end = (position + self.below(16)).min(input.len());
        // Choose the new bytes: one byte with a flipped bit, nothing, a dictionary entry, a piece
        // of this input, or a piece of a seed.
        let replacement = match self.below(5) {
            0 if position < input.len() => vec![input[position] ^ (1 << self.below(8))],
            1 => Vec::new(),
            2 => DICTIONARY[self.below(DICTIONARY.len())].to_vec(),
            3 => self.slice(input).to_vec(),
            _ => {
                let other = self.below(seeds.len());
                self.slice(&seeds[other]).to_vec()
            }
        };
        // Half of the time, insert them instead of replacing existing bytes.
        let end = if self.below(2) == 0 { position } else { end };
        input.splice(position..end, replacement);
    }
}

/// Runs `target` on every seed and then on mutated seeds.
fn fuzz(target: impl Fn(&[u8]) + RefUnwindSafe, seeds: &[Vec<u8>], rounds: usize) {
    let check = |input: &[u8]| {
        let passed = catch_unwind(|| target(input)).is_ok();
        assert!(
            passed,
            "the target panicked on \"{}\"",
            input.escape_ascii()
        );
    };
    for seed in seeds {
        check(seed);
    }
    let mut rng = Rng(RNG_SEED);
    for _ in 0..rounds {
        let mut input = seeds[rng.below(seeds.len())].clone();
        for _ in 0..=rng.below(4) {
            rng.mutate(&mut input, seeds);
        }
        check(&input);
    }
}

#[test]
fn permalink_parser_does_not_panic() {
    fuzz(
        targets::permalink,
        &seeds(&["fuzz/corpus/permalink"]),
        ROUNDS,
    );
}

#[test]
fn story_parser_does_not_panic() {
    fuzz(
        targets::story,
        &seeds(&[
            "fuzz/corpus/story",
            "tests/stories",
            "dev/story/tests/fixtures",
        ]),
        ROUNDS / stride(10),
    );
}

#[test]
fn playground_does_not_panic() {
    let mut seeds = seeds(&["crates/playground/tests/transcripts"]);
    // Mutating the output in a transcript would have no effect.
    for seed in seeds.iter_mut().filter(|seed| seed.starts_with(b"$")) {
        let lines = seed.split_inclusive(|byte| *byte == b'\n');
        *seed =
            Vec::from_iter(lines.filter(|line| line.starts_with(b"$ ") || line.starts_with(b"> ")))
                .concat();
    }
    let seeds = Vec::from_iter(seeds.into_iter().step_by(stride(4)));
    fuzz(targets::playground, &seeds, ROUNDS / 5 / stride(50));
}

/// Mutated bytes rarely lead to another order of deletions, finalizers and failures.
#[test]
fn playground_survives_storage_commands_in_any_order() {
    /// The comment and the functions at the start of the seed.
    const FIXED_LINES: usize = 4;
    let seed = include_str!("../../fuzz/corpus/playground/storage.txt");
    let mut lines: Vec<&str> = seed.lines().collect();
    let mut rng = Rng(RNG_SEED);
    let mut orders = Vec::new();
    for _ in 0..ROUNDS / 10 / stride(25) {
        orders.push(lines.join("\n").into_bytes());
        for last in FIXED_LINES..lines.len() {
            lines.swap(last, FIXED_LINES + rng.below(last + 1 - FIXED_LINES));
        }
    }
    fuzz(targets::playground, &orders, 0);
}

#[test]
fn playground_links_do_not_panic() {
    fuzz(
        targets::playground_link,
        &seeds(&["fuzz/corpus/playground_link"]),
        ROUNDS / 2 / stride(25),
    );
}

#[test]
fn shell_does_not_panic() {
    let vectors = include_str!("../../crates/shell/tests/busybox.txt").replace("\n> ", "\0");
    let scripts = vectors.lines().filter_map(|line| line.strip_prefix("$ "));
    let seeds = Vec::from_iter(scripts.map(|script| script.replace('\0', "\n").into_bytes()));
    fuzz(targets::shell, &seeds, ROUNDS * 4 / stride(10));
}

#[test]
fn finds_a_planted_bug() {
    let seeds = [
        b"ReadWriteOnce.a0m0xq".to_vec(),
        b"ReadWriteMany.xx".to_vec(),
    ];
    let faulty = |input: &[u8]| assert!(!input.ends_with(b"xqx"), "planted");
    let result = catch_unwind(|| fuzz(faulty, &seeds, ROUNDS));
    assert!(
        result.is_err(),
        "none of {ROUNDS} mutated inputs triggered the planted bug"
    );
}
