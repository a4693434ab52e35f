//! YAML as people paste it: objects as kubectl prints them and as they were written by hand, cut
//! off at both ends. Anchors and tags are not followed.

use super::json::Json;
use super::lines::Line;
use super::tree::{DEEPEST, Node, Take, Value};
use std::borrow::Cow;

/// Reads blocks by their indentation.
pub(crate) struct Yaml<'t> {
    lines: &'t [Line<'t>],
    /// The next line, as an index.
    pub(crate) at: usize,
    /// Where in that line to go on, behind a dash.
    column: Option<usize>,
}

/// What stands on a line.
struct Next<'t> {
    indent: usize,
    text: &'t str,
    number: u32,
}

impl<'t> Next<'t> {
    fn dash(&self) -> bool {
        self.text == "-" || self.text.starts_with("- ")
    }
}

/// Whether a line begins a document of Kubernetes.
pub(crate) fn begins(line: &Line<'_>) -> bool {
    let bare = line.bare();
    let bare = bare.strip_prefix("- ").unwrap_or(bare).trim_start();
    let Some((key, rest)) = bare.split_once(':') else { return false };
    let alone = rest.trim().is_empty();
    match key {
        "apiVersion" | "kind" => rest.starts_with(' ') && !rest.trim().contains(' '),
        "metadata" | "spec" | "status" | "items" => alone || rest.trim() == "[]",
        _ => false,
    }
}

/// The key of a line and what stands behind its colon.
fn key(text: &str) -> Option<(Cow<'_, str>, usize)> {
    let quote = text.chars().next().filter(|letter| matches!(letter, '"' | '\''));
    if let Some(quote) = quote {
        let end = text[1..].find(quote)? + 1;
        let rest = &text[end + 1..];
        return rest.starts_with(':').then(|| (text[1..end].into(), end + 2));
    }
    let mut from = 0;
    loop {
        let at = from + text[from..].find(':')?;
        match text.as_bytes().get(at + 1) {
            None | Some(b' ') => return Some((text[..at].into(), at + 1)),
            _ => from = at + 1,
        }
    }
}

impl<'t> Yaml<'t> {
    pub(crate) fn new(lines: &'t [Line<'t>], at: usize) -> Yaml<'t> {
        Yaml { lines, at, column: None }
    }

    fn peek(&mut self) -> Option<Next<'t>> {
        loop {
            let line = self.lines.get(self.at)?;
            let indent = self.column.unwrap_or_else(|| line.indent());
            let text = line.text.get(indent..).unwrap_or_default();
            if !text.is_empty() && !text.starts_with('#') {
                return Some(Next { indent, text, number: line.number });
            }
            self.next_line();
        }
    }

    fn next_line(&mut self) {
        (self.at, self.column) = (self.at + 1, None);
    }

    /// The objects of the document that begins here, up to a line that is no YAML of Kubernetes.
    pub(crate) fn objects(&mut self, take: Take<'_, 't>) {
        while let Some(next) = self.peek() {
            if next.text == "---" || next.text == "..." {
                self.next_line();
            } else if next.dash() {
                self.items(next.indent, 1, take);
            } else if continues(next.text) {
                let mut pairs = Vec::new();
                let line = next.number;
                self.pairs(next.indent, 0, &mut pairs, Some(take));
                take(Node::new(line, Value::Map(pairs)));
            } else {
                return;
            }
        }
    }

    fn items(&mut self, indent: usize, depth: usize, take: Take<'_, 't>) {
        while let Some(next) = self.peek().filter(|next| next.indent == indent && next.dash()) {
            let bare = next.text[1..].trim_start();
            if bare.is_empty() {
                self.next_line();
            } else {
                self.column = Some(indent + next.text.len() - bare.len());
            }
            take(self.block(indent + 1, depth + 1));
        }
    }

    /// What is indented at least so far.
    fn block(&mut self, least: usize, depth: usize) -> Node<'t> {
        let Some(next) = self.peek().filter(|next| next.indent >= least) else { return Node::default() };
        let value = if depth > DEEPEST {
            self.skip(least);
            Value::Nothing
        } else if next.dash() {
            let mut items = Vec::new();
            self.items(next.indent, depth, &mut |item| items.push(item));
            Value::List(items)
        } else if next.text.starts_with(['{', '[']) || key(next.text).is_none() {
            self.inline(next.indent, next.indent, depth)
        } else {
            let mut pairs = Vec::new();
            self.pairs(next.indent, depth, &mut pairs, None);
            Value::Map(pairs)
        };
        Node::new(next.number, value)
    }

    fn skip(&mut self, least: usize) {
        self.next_line();
        while self.peek().is_some_and(|next| next.indent >= least) {
            self.next_line();
        }
    }

    /// The pairs of a map. `items` of a document are given away one by one.
    fn pairs(
        &mut self,
        indent: usize,
        depth: usize,
        pairs: &mut Vec<(Cow<'t, str>, Node<'t>)>,
        mut give: Option<Take<'_, 't>>,
    ) {
        while let Some(next) = self.peek().filter(|next| next.indent >= indent && !next.dash()) {
            let top = depth == 0 && next.indent == 0;
            if top && (!continues(next.text) || again(pairs, next.text)) {
                return;
            }
            let found = if next.indent == indent { key(next.text) } else { None };
            let Some((name, behind)) = found else {
                // Damaged: a line that belongs nowhere.
                self.next_line();
                continue;
            };
            let rest = next.text.get(behind..).unwrap_or_default();
            let bare = rest.trim_start();
            if !bare.is_empty() && !bare.starts_with('#') {
                let column = next.indent + behind + rest.len() - bare.len();
                let value = self.inline(column, indent + 1, depth);
                pairs.push((name, Node::new(next.number, value)));
                continue;
            }
            self.next_line();
            // kubectl does not indent the items of a list.
            let list = self.peek().is_some_and(|below| below.indent == indent && below.dash());
            match give.as_deref_mut().filter(|_| name == "items" && (list || self.deeper_dash(indent))) {
                Some(take) => {
                    pairs.push((name, Node::new(next.number, Value::Nothing)));
                    let at = self.peek().map_or(indent, |below| below.indent);
                    self.items(at, depth + 1, take);
                }
                None => {
                    let mut node = self.block(indent + usize::from(!list), depth + 1);
                    node.line = next.number;
                    pairs.push((name, node));
                }
            }
        }
    }

    fn deeper_dash(&mut self, indent: usize) -> bool {
        self.peek().is_some_and(|below| below.indent > indent && below.dash())
    }

    /// A value that begins in a line, at a column, with the lines below that belong to it.
    fn inline(&mut self, column: usize, least: usize, depth: usize) -> Value<'t> {
        let text = self.lines[self.at].text.get(column..).unwrap_or_default();
        match text.as_bytes().first() {
            Some(b'{' | b'[' | b'"' | b'\'') => {
                let mut json = Json::new(self.lines, (self.at, column));
                let value = json.value(depth).value;
                (self.at, self.column) = (json.at.0 + 1, None);
                value
            }
            Some(b'|' | b'>') if text.len() <= 3 => {
                self.next_line();
                Value::Text(self.below("", least).into())
            }
            _ => {
                let text = text.split(" #").next().unwrap_or(text).trim_end();
                self.next_line();
                let wrapped = self
                    .lines
                    .get(self.at)
                    .is_some_and(|line| line.indent() >= least && !line.text.is_empty());
                match text {
                    _ if wrapped => Value::Text(self.below(text, least).into()),
                    "null" | "~" => Value::Nothing,
                    _ => Value::Text(text.into()),
                }
            }
        }
    }

    /// A text with the lines that go on with it.
    fn below(&mut self, begin: &str, least: usize) -> String {
        let mut text = begin.to_owned();
        while let Some(line) =
            self.lines.get(self.at).filter(|line| line.text.is_empty() || line.indent() >= least.max(1))
        {
            if !text.is_empty() && !line.text.is_empty() {
                text.push(' ');
            }
            text += line.bare();
            self.at += 1;
        }
        text
    }
}

/// Whether a line at the left edge can go on with an object: its keys begin small, those of
/// `kubectl describe` do not.
fn continues(text: &str) -> bool {
    let named = |(name, _): (Cow<'_, str>, usize)| {
        name.starts_with(|letter: char| letter.is_ascii_lowercase())
            && name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
    };
    key(text).is_some_and(named)
}

/// Whether a key comes a second time: another object begins, and the line that keeps them apart
/// is missing.
fn again(pairs: &[(Cow<'_, str>, Node<'_>)], text: &str) -> bool {
    let Some((name, _)) = key(text) else { return false };
    pairs.iter().any(|(known, _)| *known == name)
}

#[cfg(test)]
mod tests {
    use super::Yaml;
    use crate::syntax::lines::clean;
    use crate::syntax::tree::Node;

    fn read(text: &str, check: impl Fn(&[Node<'_>], usize)) {
        let lines = clean(text);
        let mut all = Vec::new();
        let mut yaml = Yaml::new(&lines, 0);
        yaml.objects(&mut |node| all.push(node));
        check(&all, yaml.at);
    }

    const LIST: &str = "\
apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    name: a
    annotations:
      big: |
        {\"x\": 1}

        y: 2
  spec:
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: \"d\"}
    modes: [ReadWriteOnce, 'it''s']
  status:
    message: 'one: two
      three'
    note: four
      five
- kind: Node
kind: List
";

    #[test]
    fn a_list_of_kubectl_gives_its_items() {
        read(LIST, |all, _| {
            assert_eq!(all.len(), 3);
            let pod = &all[0];
            assert_eq!(pod.text_at(&["metadata", "name"]), Some("a"));
            let volume = &pod.list_at(&["spec", "volumes"])[0];
            assert_eq!(volume.text_at(&["persistentVolumeClaim", "claimName"]), Some("d"));
            assert_eq!((volume.line, pod.list_at(&["spec", "modes"])[1].text()), (14, Some("it's")));
            assert_eq!(pod.text_at(&["status", "message"]), Some("one: two three"));
            assert_eq!(pod.text_at(&["status", "note"]), Some("four five"));
            assert_eq!(all[1].text_at(&["kind"]), Some("Node"));
        });
    }

    #[test]
    fn it_ends_where_something_else_begins() {
        read("kind: Pod\nmetadata:\n  name: a\nkind: Pod\nmetadata:\n  name: b\nName:  c\n", |all, at| {
            let names: Vec<_> = all.iter().map(|node| node.text_at(&["metadata", "name"])).collect();
            assert_eq!((names, at), (vec![Some("a"), Some("b")], 6));
        });
    }

    #[test]
    fn any_part_of_it_can_be_read() {
        for start in 0..LIST.len() {
            read(&LIST[start..], |_, _| ());
            read(&LIST[..start], |_, _| ());
        }
        let deep: String = (0..3000).map(|depth| format!("{}a:\n", " ".repeat(depth))).collect();
        read(&deep, |_, _| ());
        read(&"- ".repeat(100_000), |_, _| ());
    }
}
