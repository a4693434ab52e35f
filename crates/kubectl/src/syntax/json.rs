//! JSON, and what YAML has of it inside a line. Nothing is an error: what is cut off ends there.

use super::lines::Line;
use super::tree::{DEEPEST, Node, Take, Value};
use std::borrow::Cow;

/// Reads lines as one stream of letters.
pub(crate) struct Json<'t> {
    lines: &'t [Line<'t>],
    /// The line, as an index, and the byte in it.
    pub(crate) at: (usize, usize),
}

impl<'t> Json<'t> {
    pub(crate) fn new(lines: &'t [Line<'t>], at: (usize, usize)) -> Json<'t> {
        Json { lines, at }
    }

    fn rest(&self) -> &'t str {
        let (line, byte) = self.at;
        self.lines.get(line).and_then(|line| line.text.get(byte..)).unwrap_or_default()
    }

    fn number(&self) -> u32 {
        self.lines.get(self.at.0).map_or(0, |line| line.number)
    }

    /// The next letter that is no blank, on this line or a later one.
    fn peek(&mut self) -> Option<u8> {
        loop {
            let rest = self.rest();
            let bare = rest.trim_start();
            self.at.1 += rest.len() - bare.len();
            match bare.bytes().next() {
                Some(byte) => return Some(byte),
                None if self.at.0 + 1 < self.lines.len() => self.at = (self.at.0 + 1, 0),
                None => return None,
            }
        }
    }

    fn eat(&mut self, byte: u8) -> bool {
        let there = self.peek() == Some(byte);
        self.at.1 += usize::from(there);
        there
    }

    /// The objects of the document that begins here: it, or what is in its `items`.
    pub(crate) fn objects(&mut self, take: Take<'_, 't>) {
        let line = self.number();
        if self.peek() == Some(b'[') {
            self.at.1 += 1;
            self.each(|json| {
                let node = json.value(1);
                take(node);
            });
        } else if self.eat(b'{') {
            let mut pairs = Vec::new();
            while let Some(key) = self.key() {
                if key == "items" && self.peek() == Some(b'[') {
                    pairs.push((key, Node::new(self.number(), Value::Nothing)));
                    self.at.1 += 1;
                    self.each(|json| {
                        let node = json.value(2);
                        take(node);
                    });
                } else {
                    pairs.push((key, self.value(1)));
                }
            }
            take(Node::new(line, Value::Map(pairs)));
        }
    }

    /// A value; inside a map or a list it ends where the next begins.
    pub(crate) fn value(&mut self, depth: usize) -> Node<'t> {
        let first = self.peek();
        let line = self.number();
        let value = match first {
            None => Value::Nothing,
            Some(b'{' | b'[') if depth > DEEPEST => {
                // Too deep to be an object of Kubernetes: the rest of the line is left out.
                self.at.1 += self.rest().len();
                Value::Nothing
            }
            Some(b'{') => {
                self.at.1 += 1;
                let mut pairs = Vec::new();
                while let Some(key) = self.key() {
                    pairs.push((key, self.value(depth + 1)));
                }
                Value::Map(pairs)
            }
            Some(b'[') => {
                self.at.1 += 1;
                let mut items = Vec::new();
                self.each(|json| items.push(json.value(depth + 1)));
                Value::List(items)
            }
            Some(quote @ (b'"' | b'\'')) => Value::Text(self.quoted(quote)),
            Some(_) => {
                let rest = self.rest();
                let end = rest.find([',', '}', ']']).unwrap_or(rest.len());
                self.at.1 += end;
                match rest[..end].trim() {
                    "null" | "~" | "" => Value::Nothing,
                    text => Value::Text(text.into()),
                }
            }
        };
        Node::new(line, value)
    }

    /// Reads the items of a list, up to its end.
    fn each(&mut self, mut item: impl FnMut(&mut Self)) {
        while let Some(next) = self.peek() {
            let before = self.at;
            match next {
                b']' => {
                    self.at.1 += 1;
                    return;
                }
                b',' => self.at.1 += 1,
                _ => item(self),
            }
            self.go_on(before);
        }
    }

    /// The next key of a map, with its colon; `None` at the end of the map.
    fn key(&mut self) -> Option<Cow<'t, str>> {
        loop {
            let before = self.at;
            match self.peek()? {
                b'}' => {
                    self.at.1 += 1;
                    return None;
                }
                quote @ (b'"' | b'\'') => {
                    let key = self.quoted(quote);
                    if self.eat(b':') {
                        return Some(key);
                    }
                }
                b',' => self.at.1 += 1,
                _ => {
                    let rest = self.rest();
                    let end = rest.find([':', ',', '}']).unwrap_or(rest.len());
                    self.at.1 += end;
                    if self.eat(b':') {
                        return Some(rest[..end].trim().into());
                    }
                }
            }
            self.go_on(before);
        }
    }

    /// Whatever stands there: reading never stays where it is.
    fn go_on(&mut self, before: (usize, usize)) {
        if self.at == before {
            self.at.1 += self.rest().chars().next().map_or(0, char::len_utf8);
        }
    }

    /// A quoted text, up to its closing quote; one that goes on in the next line was wrapped.
    pub(crate) fn quoted(&mut self, quote: u8) -> Cow<'t, str> {
        self.at.1 += 1;
        let rest = self.rest();
        let plain = rest.bytes().position(|byte| byte == quote || byte == b'\\');
        if let Some(end) = plain.filter(|&end| rest.as_bytes()[end] == quote) {
            // In YAML '' is one quote inside a text.
            if quote == b'"' || rest.as_bytes().get(end + 1) != Some(&b'\'') {
                self.at.1 += end + 1;
                return Cow::Borrowed(&rest[..end]);
            }
        }
        let mut text = String::new();
        loop {
            let rest = self.rest();
            let mut letters = rest.char_indices();
            while let Some((at, letter)) = letters.next() {
                match letter {
                    '\'' if quote == b'\'' && rest[at + 1..].starts_with('\'') => {
                        letters.next();
                        text.push('\'');
                    }
                    '\\' if quote == b'"' => escaped(&mut letters, &mut text),
                    _ if letter == char::from(quote) => {
                        self.at.1 += at + 1;
                        return text.into();
                    }
                    _ => text.push(letter),
                }
            }
            if self.at.0 + 1 >= self.lines.len() {
                self.at.1 += rest.len();
                return text.into();
            }
            self.at = (self.at.0 + 1, 0);
            let bare = self.rest().trim_start();
            self.at.1 = self.rest().len() - bare.len();
            if !text.ends_with(' ') {
                text.push(' ');
            }
        }
    }
}

/// What stands behind a backslash.
fn escaped(letters: &mut std::str::CharIndices<'_>, text: &mut String) {
    match letters.next().map(|(_, letter)| letter) {
        Some('n' | 'r' | 't') => text.push(' '),
        Some('u') => {
            let digits = letters.as_str().get(..4).unwrap_or_default();
            if let Ok(code) = u32::from_str_radix(digits, 16) {
                text.push(char::from_u32(code).unwrap_or('\u{fffd}'));
                letters.nth(3);
            }
        }
        // YAML folds a line after a backslash.
        Some(other) => text.push(other),
        None => {}
    }
}

#[cfg(test)]
mod tests {
    use super::Json;
    use crate::syntax::lines::clean;
    use crate::syntax::tree::Node;

    fn read(text: &str, check: impl Fn(&[Node<'_>])) {
        let lines = clean(text);
        let mut all = Vec::new();
        Json::new(&lines, (0, 0)).objects(&mut |node| all.push(node));
        check(&all);
    }

    #[test]
    fn a_list_gives_its_items_one_by_one_and_each_value_has_its_line() {
        read(
            "{\"items\": [\n{\"kind\": \"Pod\",\n \"spec\": {\"n\": [1, \"a\\\"\\u0041\"]}}, {\"kind\": null}\n], \"kind\": \"List\"}",
            |all| {
                assert_eq!(all.len(), 3);
                assert_eq!(all[0].text_at(&["kind"]), Some("Pod"));
                let numbers = all[0].list_at(&["spec", "n"]);
                assert_eq!(
                    (numbers[0].text(), numbers[1].text(), numbers[1].line),
                    (Some("1"), Some("a\"A"), 3)
                );
                assert_eq!(all[2].text_at(&["kind"]), Some("List"));
            },
        );
    }

    #[test]
    fn what_is_cut_off_ends_there() {
        let whole =
            r#"{"kind": "Pod", "metadata": {"name": "a", "labels": {"x": "y"}}, "spec": [1, {"a": 2}]}"#;
        for end in 0..whole.len() {
            read(&whole[..end], |all| assert!(all.len() <= 1));
            read(&whole[end..], |_| ());
        }
        read(&"[".repeat(100_000), |_| ());
        read(&"{\"a\":".repeat(100_000), |_| ());
    }
}
