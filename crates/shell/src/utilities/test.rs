//! `test`, `[` and the tests of `[[`.

use crate::call::Call;
use crate::disk::Content;
use crate::error::{Abort, Result, Stop};
use crate::files::{EXECUTE, Files, READ, WRITE};
use crate::limits;
use crate::pattern::{glob, regex, translate};
use brush_parser::ast::{BinaryPredicate as Binary, TestExpr, UnaryPredicate as Unary};

pub(super) fn test(call: &mut Call<'_>, files: &mut Files<'_>) -> Result {
    call.status = 2;
    let arguments = match call.arguments.split_last() {
        _ if call.name == "test" => call.arguments,
        Some((last, rest)) if last == "]" => rest,
        _ => return Err(Stop::failed("missing ]")),
    };
    if arguments
        .iter()
        .filter(|it| ["(", "!", "-a", "-o"].contains(&it.as_str()))
        .count()
        > limits::NESTING
    {
        return Err(Abort::TooLarge.into());
    }
    let test = brush_parser::test_command::parse(arguments)
        .map_err(|_| Stop::failed("unknown operand"))?;
    call.status = (!holds(&test, files)?).into();
    Ok(())
}

fn holds(test: &TestExpr, files: &Files<'_>) -> Result<bool> {
    Ok(match test {
        TestExpr::False => false,
        TestExpr::Literal(text) => !text.is_empty(),
        TestExpr::And(left, right) => holds(left, files)? && holds(right, files)?,
        TestExpr::Or(left, right) => holds(left, files)? || holds(right, files)?,
        TestExpr::Not(test) => !holds(test, files)?,
        TestExpr::Parenthesized(test) => holds(test, files)?,
        TestExpr::UnaryTest(predicate, operand) => unary(predicate, operand, files)?,
        TestExpr::BinaryTest(Binary::StringExactlyMatchesPattern, left, right) => left == right,
        TestExpr::BinaryTest(Binary::StringDoesNotExactlyMatchPattern, left, right) => {
            left != right
        }
        TestExpr::BinaryTest(predicate, left, right) => binary(predicate, left, right, files)?,
    })
}

pub(crate) fn unary(predicate: &Unary, operand: &str, files: &Files<'_>) -> Result<bool> {
    let inode = || files.stat(operand).ok();
    let allows = |permission| inode().is_some_and(|it| files.require(it, permission).is_ok());
    Ok(match predicate {
        Unary::StringHasZeroLength => operand.is_empty(),
        Unary::StringHasNonZeroLength => !operand.is_empty(),
        Unary::FileExists => inode().is_some(),
        Unary::FileExistsAndIsDir => files.is_directory(operand),
        Unary::FileExistsAndIsBlockSpecialFile => inode().is_some_and(|it| it.is_block_device()),
        Unary::FileExistsAndIsRegularFile => {
            inode().is_some_and(|it| it.data().is_some() && !it.is_block_device())
        }
        Unary::FileExistsAndIsNotZeroLength => inode().is_some_and(|it| it.size() > 0),
        Unary::FileExistsAndIsSymlink => files
            .lstat(operand)
            .is_ok_and(|it| matches!(it.content, Content::Symlink(_))),
        Unary::FileExistsAndIsReadable => allows(READ),
        Unary::FileExistsAndIsExecutable => allows(EXECUTE),
        Unary::FileExistsAndIsWritable => {
            allows(WRITE)
                && files
                    .resolve(operand, true)
                    .and_then(|it| files.locate(&it))
                    .is_ok_and(|(mount, _)| !mount.is_read_only)
        }
        _ => return Err(Stop::unsupported(format!("test {predicate}"))),
    })
}

pub(crate) fn binary(
    predicate: &Binary,
    left: &str,
    right: &str,
    files: &Files<'_>,
) -> Result<bool> {
    let number = |text: &str| {
        text.trim()
            .parse::<i64>()
            .map_err(|_| Stop::failed(format!("{text}: bad number")))
    };
    let order = || Ok::<_, Stop>(number(left)?.cmp(&number(right)?));
    let age = |path| files.stat(path).ok().map(|it| it.modified);
    Ok(match predicate {
        Binary::StringExactlyMatchesString => left == right,
        Binary::StringDoesNotExactlyMatchString => left != right,
        Binary::StringExactlyMatchesPattern => glob(right)?.is_match(left),
        Binary::StringDoesNotExactlyMatchPattern => !glob(right)?.is_match(left),
        Binary::StringMatchesRegex => regex(&translate(right, true), false)?.is_match(left),
        Binary::StringContainsSubstring => left.contains(right),
        Binary::LeftSortsBeforeRight => left < right,
        Binary::LeftSortsAfterRight => left > right,
        Binary::ArithmeticEqualTo => order()?.is_eq(),
        Binary::ArithmeticNotEqualTo => order()?.is_ne(),
        Binary::ArithmeticLessThan => order()?.is_lt(),
        Binary::ArithmeticLessThanOrEqualTo => order()?.is_le(),
        Binary::ArithmeticGreaterThan => order()?.is_gt(),
        Binary::ArithmeticGreaterThanOrEqualTo => order()?.is_ge(),
        Binary::LeftFileIsNewerOrExistsWhenRightDoesNot => age(left) > age(right),
        Binary::LeftFileIsOlderOrDoesNotExistWhenRightDoes => age(left) < age(right),
        Binary::FilesReferToSameDeviceAndInodeNumbers => return Err(Stop::unsupported("test -ef")),
    })
}
