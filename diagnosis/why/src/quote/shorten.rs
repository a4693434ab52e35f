//! Shortens a long message without cutting through its clauses.

use std::ops::Range;
use tsunagu_catalog::Pattern;

/// The length in bytes above which a token in a long message is abbreviated.
const MAX_TOKEN_LEN: usize = 100;
/// About how many bytes are kept at each end of an abbreviated token.
const TOKEN_END_LEN: usize = 48;
/// A clause with fewer words is the label of the value after its colon, as in `RetryAfter: 0s`.
const MIN_CLAUSE_WORDS: usize = 3;
/// The maximum length in bytes of the words that are kept from a first clause that is too long.
const MAX_LEAD_LEN: usize = 60;

/// Shortens a message to about `max_len` bytes, and marks each omission with an ellipsis.
///
/// Keeps every clause with a word that `pattern` matches, or the first clause if there is none. Then
/// keeps the root cause at the end of a wrapped error and the clauses around the match, if they fit.
pub(super) fn shorten(message: &str, pattern: Option<&Pattern>, max_len: usize) -> String {
    let mut text = shorten_diff(message)
        .or_else(|| omit_mount_command(message, pattern, max_len))
        .unwrap_or_else(|| message.into());
    if text.len() > max_len {
        let tokens = text.split_inclusive([' ', '"', ',']);
        text = tokens.map(abbreviate).collect();
    }
    if text.len() <= max_len {
        return text;
    }
    let clauses = split(&text, Boundary::OuterClause, max_len);
    let literals = pattern.map_or(Vec::new(), |pattern| pattern.locate_literals(&text));
    let kept = select(&clauses, &literals, max_len);
    let mut quote = String::new();
    for (index, clause) in clauses.iter().enumerate() {
        if kept[index] {
            quote += clause;
        } else if index == 0 {
            quote += "… ";
        } else if kept[index - 1] {
            quote.truncate(quote.trim_end_matches([' ', ',', ':', ';']).len());
            quote += " … ";
        }
    }
    // Restore an opening quotation mark that was omitted with the start of the message.
    let has_unpaired_mark = |text: &str| text.matches('"').count() % 2 == 1;
    let first_kept = kept.iter().take_while(|&&is_kept| !is_kept).count();
    if has_unpaired_mark(&clauses[..first_kept].concat()) && has_unpaired_mark(&quote) {
        quote.insert(0, '"');
    }
    // An earlier shortening may have left an ellipsis next to a new one.
    remove_unopened_marks(quote.replace("… …", "…").trim_end())
}

/// Removes the quotation marks that follow a closing one and have no opening mark. They end nested
/// quotes whose starts were omitted.
fn remove_unopened_marks(text: &str) -> String {
    let mut result = String::new();
    let mut depth = 0_usize;
    for c in text.chars() {
        if c == '"' {
            match result.chars().next_back() {
                Some('"') if depth == 0 => continue,
                None | Some(' ' | '=' | ':' | ',' | '&' | '(' | '[' | '{') => depth += 1,
                Some(_) => depth = depth.saturating_sub(1),
            }
        }
        result.push(c);
    }
    result
}

/// Omits the unchanged fields from the diff of a spec that the API server appends to a validation
/// error. Returns `None` if the message contains no such diff.
fn shorten_diff(message: &str) -> Option<String> {
    let (before, diff) = message.split_once("Spec{ ")?;
    // The sign is not the first word if the field follows an opening brace or a comment.
    let changes: Vec<&str> = diff
        .split_inclusive(", ")
        .filter(|field| field.split(' ').any(|word| word == "-" || word == "+"))
        .collect();
    (!changes.is_empty()).then(|| format!("{before}Spec{{ … {}… }}", changes.concat()))
}

/// Omits the command line between a mount error and the output of the command. Returns `None` if
/// there is none, if the match ends in it, or if the message would still be too long.
fn omit_mount_command(message: &str, pattern: Option<&Pattern>, max_len: usize) -> Option<String> {
    let start = message.find(" Mounting command:")?;
    let end = start + message[start..].find(" Output:")?;
    let matched = pattern.and_then(|pattern| pattern.locate(message));
    let is_relevant = matched.is_some_and(|matched| start < matched.end && matched.end <= end);
    let text = match &message[end..] {
        // The command printed nothing, so omit the label too.
        " Output:" => message[..start].to_owned(),
        output => format!("{} …{output}", &message[..start]),
    };
    (!is_relevant && text.len() <= max_len).then_some(text)
}

/// Omits the middle of a very long token. A path keeps whole components at both ends.
fn abbreviate(token: &str) -> String {
    if token.len() <= MAX_TOKEN_LEN {
        return token.into();
    }
    let head = &token[..token.floor_char_boundary(TOKEN_END_LEN)];
    let tail = &token[token.ceil_char_boundary(token.len() - TOKEN_END_LEN)..];
    let head = head.rfind('/').map_or(head, |slash| &head[..=slash]);
    let file_name = token.rfind('/').map(|slash| &token[slash..]);
    let file_name = file_name.filter(|name| name.len() <= MAX_TOKEN_LEN);
    let components = tail.find('/').map(|slash| &tail[slash..]);
    let tail = components.or(file_name).unwrap_or(tail);
    if head.len() + tail.len() >= token.len() {
        return token.into();
    }
    format!("{head}…{tail}")
}

/// Where a text may be split.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Boundary {
    /// Between clauses, outside brackets and quotation marks.
    OuterClause,
    /// Between any clauses.
    Clause,
    /// Between words.
    Word,
}

/// Splits a text at `boundary`, and each piece that is still too long at the next finer boundary.
/// The pieces keep their trailing punctuation and space.
fn split(text: &str, boundary: Boundary, max_len: usize) -> Vec<&str> {
    let finer = match boundary {
        Boundary::OuterClause => Boundary::Clause,
        Boundary::Clause => Boundary::Word,
        Boundary::Word => return text.split_inclusive([' ', '"', ',']).collect(),
    };
    let mut pieces = Vec::new();
    let (mut start, mut end, mut words) = (0, 0, 0);
    let (mut depth, mut is_quoted) = (0_usize, false);
    for word in text.split_inclusive(' ') {
        end += word.len();
        words += 1;
        depth += word.matches(['(', '[', '{']).count();
        depth = depth.saturating_sub(word.matches([')', ']', '}']).count());
        is_quoted ^= word.matches('"').count() % 2 == 1;
        let may_split = boundary == Boundary::Clause || (depth == 0 && !is_quoted);
        if end == text.len() || (may_split && ends_clause(word, words, &text[end..])) {
            match &text[start..end] {
                piece if piece.len() > max_len => pieces.extend(split(piece, finer, max_len)),
                piece => pieces.push(piece),
            }
            (start, words) = (end, 0);
        }
    }
    pieces
}

/// Returns whether `word` ends a clause of `words` words. It does not if `rest` starts with a
/// value, such as a number, a path or a quoted name.
fn ends_clause(word: &str, words: usize, rest: &str) -> bool {
    let word = word.trim_end();
    let is_label = word.ends_with(':') && words < MIN_CLAUSE_WORDS;
    word.ends_with([':', '.', ',', ';']) && !is_label && rest.starts_with(char::is_alphabetic)
}

/// Returns how many of `pieces` to keep if the first clause was split into words, because its first
/// word alone says nothing.
fn leading_words(pieces: &[&str]) -> usize {
    let (mut count, mut len) = (0, 0);
    for (index, piece) in pieces.iter().enumerate() {
        len += piece.len();
        if len > MAX_LEAD_LEN || piece.trim_end().contains(' ') {
            break;
        }
        // A piece may also end at an opening quotation mark.
        if piece.ends_with(' ') {
            count = index + 1;
        }
    }
    count
}

/// Returns which of `clauses` to keep. `literals` are the matched byte ranges in their
/// concatenation.
fn select(clauses: &[&str], literals: &[Range<usize>], max_len: usize) -> Vec<bool> {
    let last = clauses.len() - 1;
    let index_at = |offset: usize| {
        let ends = clauses.iter().scan(0, |end, clause| {
            *end += clause.len();
            Some(*end)
        });
        ends.take_while(|&end| end <= offset).count()
    };
    let lead = if literals.is_empty() {
        leading_words(clauses)
    } else {
        0
    };
    // The quote grows outward from the end of the match, or else from the root cause.
    let first = literals.first().map_or(0, |range| index_at(range.start));
    let center = literals
        .last()
        .map_or(last, |range| index_at(range.end - 1));
    let mut kept = vec![false; clauses.len()];
    for range in literals {
        kept[index_at(range.start)..=index_at(range.end - 1)].fill(true);
    }
    (kept[first], kept[center]) = (true, true);
    kept[..lead].fill(true);
    let mut len: usize = (0..=last)
        .filter(|&index| kept[index])
        .map(|index| clauses[index].len())
        .sum();
    let mut keep_while_fitting = |indices: &mut dyn Iterator<Item = usize>| {
        for index in indices {
            if kept[index] {
                continue;
            }
            if len + clauses[index].len() > max_len {
                break;
            }
            len += clauses[index].len();
            kept[index] = true;
        }
    };
    keep_while_fitting(&mut (first..center).rev());
    if matches!(clauses, [.., wrapper, _] if wrapper.ends_with(": ")) {
        keep_while_fitting(&mut (last..=last));
    }
    keep_while_fitting(&mut (center..=last));
    keep_while_fitting(&mut (0..first).rev());
    kept
}
