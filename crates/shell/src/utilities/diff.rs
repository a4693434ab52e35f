//! Compares files.

use crate::call::{Call, STDOUT};
use crate::error::{Abort, Result, Stop};
use crate::files::Files;
use crate::limits;
use similar::algorithms::{Capture, Replace, myers};
use similar::{DiffOp, group_diff_ops};
use std::ops::Range;

/// `diff` and `cmp`.
pub(super) fn compare(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    let options = call.options(if call.name == "cmp" { "s" } else { "qu" })?;
    if options.operands.len() != 2 || options.operands.iter().any(|it| files.is_directory(it)) {
        return Err(Stop::unsupported(format!(
            "{} {}",
            call.name,
            options.operands.join(" ")
        )));
    }
    let [(first, a), (second, b)] =
        &call.read_all(files, &options.operands, "can't stat '{}'")?[..]
    else {
        call.status = 2;
        return Ok(());
    };
    call.status = (!a.is_same(b)).into();
    if call.status == 0 || options.has('s') {
        return Ok(());
    }
    if call.name == "cmp" {
        let (a, b) = (a.bytes()?, b.bytes()?);
        let shorter = if a.len() < b.len() { first } else { second };
        let offset = a.iter().zip(&b).position(|(a, b)| a != b);
        let offset = offset.ok_or_else(|| Stop::failed(format!("EOF on {shorter}")))?;
        let (column, line) = (offset + 1, a[..offset].split(|it| *it == b'\n').count());
        call.print(format!(
            "{first} {second} differ: char {column}, line {line}"
        ));
    } else if options.has('q') || a.bytes()?.contains(&0) || b.bytes()?.contains(&0) {
        call.print(format!("Files {first} and {second} differ"));
    } else {
        let (hunks, steps) = unified_diff(&a.text()?, &b.text()?)?;
        files.spend(steps).map_err(|_| Abort::TooLong)?;
        call.write(STDOUT, format!("--- {first}\n+++ {second}\n{hunks}"));
    }
    Ok(())
}

/// Returns the hunks that `diff -u` prints, and the [steps](limits::STEPS) that they count as.
///
/// # Errors
/// Fails if the texts have more than about 5,000 lines together, since the work can be quadratic.
pub fn unified_diff(old: &str, new: &str) -> std::result::Result<(String, u64), Abort> {
    let [old, new] = [old, new].map(|it| Vec::from_iter(it.split_inclusive('\n')));
    let steps = ((old.len() + new.len()) as u64).pow(2) / 100;
    if steps > limits::STEPS {
        return Err(Abort::TooLarge);
    }
    let mut hook = Replace::new(Capture::new());
    let Ok(()) = myers::diff(&mut hook, &old, 0..old.len(), &new, 0..new.len());
    let mut text = String::new();
    for hunk in group_diff_ops(hook.into_inner().into_ops(), 3) {
        let [before, after] = [DiffOp::old_range, DiffOp::new_range].map(|it| span(&hunk, it));
        text += &format!("@@ -{before} +{after} @@\n");
        for change in hunk.iter().flat_map(|it| it.iter_changes(&old, &new)) {
            text += &format!("{}{}", change.tag(), change.value());
            if !text.ends_with('\n') {
                text += "\n\\ No newline at end of file\n";
            }
        }
    }
    Ok((text, steps))
}

/// Formats the lines of one side of a hunk for its header.
fn span(hunk: &[DiffOp], side: fn(&DiffOp) -> Range<usize>) -> String {
    let start = hunk.iter().flat_map(side).next().map_or(0, |it| it + 1);
    match hunk.iter().flat_map(side).count() {
        1 => start.to_string(),
        count => format!("{start},{count}"),
    }
}
