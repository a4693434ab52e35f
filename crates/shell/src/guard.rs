//! Rejects input that `brush-parser` 0.4 cannot handle safely. That parser recurses for every
//! construct, backtracks exponentially in nested ones, and panics on a number that overflows.
//!
//! Each function checks the exact input of one of the parser's entry points, and returns the cost
//! of parsing it, in steps.

use crate::error::{Abort, Result, Stop};
use crate::limits::{CONSTRUCTS, NESTING, STEPS};
use brush_parser::Token;

fn require(is_bounded: bool) -> Result {
    if is_bounded {
        Ok(())
    } else {
        Err(Abort::TooLarge.into())
    }
}

/// Returns whether a text starts with a number that may overflow 32 bits.
fn is_long_number(text: &str) -> bool {
    let digits = text.trim_start_matches(['+', '-']).bytes();
    digits.take_while(u8::is_ascii_digit).count() > 9
}

/// Checks a text for the tokenizer.
pub(crate) fn script(text: &str) -> Result<u64> {
    let joined = text.replace("\\\n", "");
    let is_name = |it: char| it.is_ascii_alphanumeric() || it == '_';
    let can_nest = |rest: &&str| match rest.strip_prefix('{') {
        Some(rest) => !rest.trim_start_matches(is_name).starts_with('}'),
        None => rest.starts_with(['(', '[']),
    };
    let substitutions = joined.split('$').skip(1).filter(can_nest).count();
    require(substitutions <= CONSTRUCTS)?;
    Ok(text.len() as u64 / 2)
}

/// Checks tokens for the parser of commands.
pub(crate) fn tokens(tokens: &[Token]) -> Result<u64> {
    // What closes each open construct. In doubt, a word opens one and does not close one.
    let mut open = Vec::new();
    let (mut constructs, mut cases, mut steps) = (0, 0, 0);
    let mut starts_command = true;
    for (index, token) in tokens.iter().enumerate() {
        let text = token.to_str();
        let is_operator = matches!(token, Token::Operator(..));
        let closes = open.last() == Some(&text) && (is_operator || starts_command || text == "]]");
        let closer = match text {
            "coproc" if starts_command => return Err(Stop::unsupported(text)),
            "(" => Some(")"),
            "{" => Some("}"),
            "[[" => Some("]]"),
            "case" => Some("esac"),
            "for" | "until" | "while" => Some("done"),
            "if" => Some("fi"),
            _ => None,
        };
        open.extend(closer);
        open.truncate(open.len() - usize::from(closes));
        cases += usize::from(text == "case");
        constructs +=
            usize::from(closer.is_some() || ["!", "&&", "||", "coproc", "elif"].contains(&text));
        require(open.len() <= NESTING && cases <= NESTING && constructs <= CONSTRUCTS)?;
        steps += 1 << open.len().saturating_sub(2);
        if !is_operator {
            let is_redirected = |next: &Token| {
                next.to_str().starts_with(['<', '>'])
                    && next.location().start.index == token.location().end.index
            };
            require(!(is_long_number(text) && tokens.get(index + 1).is_some_and(is_redirected)))?;
            // The parser tries every word as an assignment.
            steps = word(text, false)?.saturating_add(steps);
            require(steps <= STEPS)?;
        }
        starts_command = closes || (is_operator && !text.contains(['<', '>']) && text != "|");
    }
    Ok(steps)
}

/// Checks a text for the parser of words. If `is_document` is set, the text is a here-document, in
/// which quotes are special only inside substitutions.
pub(crate) fn word(text: &str, is_document: bool) -> Result<u64> {
    // What closes each open construct, and how often the parser may read its contents.
    let mut open: Vec<(char, u64)> = Vec::new();
    let (mut brackets, mut reads) = (0, 0_u64);
    let mut previous = ' ';
    for (index, character) in text.char_indices() {
        let (closer, passes) = open.last().copied().unwrap_or((' ', 1));
        let is_escaped = previous == '\\' && closer != '\'';
        let is_code = !("'\"".contains(closer) || is_document && open.is_empty());
        let can_open = is_code || (previous == '$' && closer != '\'');
        brackets += usize::from("([{`".contains(character));
        match character {
            '~' if is_code => require(!is_long_number(&text[index + 1..]))?,
            _ if is_escaped => {}
            _ if character == closer && !open.is_empty() => drop(open.pop()),
            '(' if can_open => open.push((')', passes * 3)),
            '{' if can_open && (previous == '$' || !open.is_empty()) => {
                open.push(('}', passes * 3))
            }
            '[' if can_open => open.push((']', passes * 12)),
            '\'' | '"' if is_code => open.push((character, passes)),
            '`' if closer != '\'' => open.push((character, passes)),
            _ => {}
        }
        require(open.len() <= 2 * NESTING && passes <= STEPS)?;
        reads += passes;
        previous = if is_escaped && character == '\\' {
            ' '
        } else {
            character
        };
    }
    // The parser goes back, and takes what seemed to be quoted for code.
    if !open.is_empty() {
        require(brackets <= NESTING / 2)?;
        reads = reads.max(text.len() as u64 * 12_u64.pow(brackets as u32) / 4);
    }
    Ok(2 + reads / 4)
}

/// Checks a word, which has at most `count` brace expansions, for the parser of brace expansions.
pub(crate) fn braces(text: &str, count: usize) -> Result<u64> {
    require(count <= NESTING && !text.split(['{', '.']).skip(1).any(is_long_number))?;
    Ok(text.len() as u64 * 3_u64.pow(count as u32) / 4)
}
