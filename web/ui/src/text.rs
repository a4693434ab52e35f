//! Formatting of plain text.

use yew::prelude::*;

/// An arrow for the end of a link's text. A no-break space keeps it next to the last word.
pub const ARROW: &str = "\u{a0}→";

/// Renders text, formatting the spans between backticks as code.
pub fn inline_code(text: &str) -> Html {
    inline_code_with(text, |_| None)
}

/// Like [`inline_code`], but calls `replace` with the text of each span of code. If it returns
/// `Some`, that HTML is rendered instead of the `<code>` element.
pub fn inline_code_with(text: &str, replace: impl Fn(&str) -> Option<Html>) -> Html {
    let span = |(index, span): (usize, &str)| {
        if index % 2 == 1 {
            replace(span).unwrap_or_else(|| html! { <code>{ span }</code> })
        } else {
            html! { { span } }
        }
    };
    text.split('`').enumerate().map(span).collect()
}

/// Renders text that only screen readers present. Spaces keep it apart from the words around it.
pub fn visually_hidden(text: &str) -> Html {
    html! { <span class="visually-hidden">{ " " }{ text }{ " " }</span> }
}

/// Renders text without line breaks in a name such as `node-a`, or between a number and its
/// unit, as in `20 ms` and `1 台`. No-break characters would spoil searching and copying.
pub fn unbroken(text: &str) -> Html {
    // A longer name may have to wrap.
    const MAX_BYTES: usize = 16;
    const UNITS: &str = "ms s min つ 台 個 行 分 秒 ミリ秒 票 か所";
    let is_word = |ch: char| ch.is_ascii_alphanumeric() || ch == '-';
    let (mut parts, mut rendered, mut end) = (Vec::new(), 0, 0);
    while let Some(start) = text[end..].find(is_word).map(|offset| end + offset) {
        let rest = text[start..].trim_start_matches(is_word);
        end = text.len() - rest.len();
        let word = &text[start..end];
        let after_unit = UNITS.split(' ').find_map(|unit| {
            let after = rest.strip_prefix(' ')?.strip_prefix(unit)?;
            (!after.starts_with(is_word)).then_some(after)
        });
        end = text.len() - after_unit.unwrap_or(rest).len();
        if word.len() <= MAX_BYTES && (after_unit.is_some() || word.contains('-')) {
            parts.push(Html::from(&text[rendered..start]));
            parts.push(html! { <span class="unbroken">{ &text[start..end] }</span> });
            rendered = end;
        }
    }
    parts.push(Html::from(&text[rendered..]));
    parts.into_iter().collect()
}

/// Renders a label with `<wbr>` between the words that no space separates, as in `ReadWriteOnce`
/// and 応答を待たずに外す.
///
/// With `word-break: keep-all`, Japanese wraps only at a `<wbr>`. `auto-phrase` would find those
/// places itself, but only Chromium has it.
///
/// Chromium reads `<wbr>` as a space in an accessible name, so give a control an `aria-label`.
pub fn with_word_breaks(label: &str) -> Html {
    words(label, |word| word.into())
}

/// Renders a title that wraps as in [`with_word_breaks`], and keeps its names [`unbroken`].
pub fn title_text(title: &str) -> Html {
    words(title, unbroken)
}

/// Renders each word of a label with `render`, and a `<wbr>` between the words.
fn words(label: &str, render: fn(&str) -> Html) -> Html {
    let characters: Vec<char> = label.chars().collect();
    let words = characters.chunk_by(|&before, &after| !is_word_boundary(before, after));
    html! {
        for (index, word) in words.enumerate() {
            if index > 0 { <wbr /> }
            { render(&String::from_iter(word)) }
        }
    }
}

/// Returns whether a label may wrap between two characters: at a capital letter in a CamelCase
/// name, or after a Japanese phrase. Such a phrase ends with its particles and inflections, which
/// are written in hiragana. Punctuation stays with the phrase before it.
fn is_word_boundary(before: char, after: char) -> bool {
    let is_hiragana = |character| matches!(character, 'ぁ'..='ん');
    let is_camel_case = before.is_ascii_lowercase() && after.is_ascii_uppercase();
    let is_punctuation = matches!(after, '、' | '。' | '：' | '？' | '」' | '）');
    is_camel_case || (is_hiragana(before) && !is_hiragana(after) && !is_punctuation)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_line_starts_with_punctuation() {
        assert!(is_word_boundary('に', '耐'));
        assert!(!is_word_boundary('ら', '、'));
        assert!(!is_word_boundary('る', '？'));
    }
}
