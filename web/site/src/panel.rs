//! The "YAML and kubectl" panel of a figure.
//!
//! The panel gets the permalink code of the figure's state. `web/figures/src/terminal.rs` replays
//! that code, and prints the cluster with `crates/printer`. The panel's link passes the code to the
//! diagnosis page, which does the same.

use crate::{SiteText, paths};
use std::rc::Rc;
use tsunagu_figures::terminal::{Observe, Terminal};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink;
use yew::prelude::*;

/// Properties for [`Panel`].
#[derive(Clone, Properties)]
pub(crate) struct PanelProps {
    pub(crate) observe: Observe,
    /// The permalink code of the figure's state.
    pub(crate) code: AttrValue,
    pub(crate) lang: Lang,
}

impl PartialEq for PanelProps {
    fn eq(&self, other: &PanelProps) -> bool {
        (&self.code, self.lang) == (&other.code, other.lang)
    }
}

/// Shows the manifests and kubectl's output for a figure's state, and highlights the lines that the
/// last click changed. It renders nothing for a figure that has no such output, or that shows the
/// output itself.
#[component]
pub(crate) fn Panel(props: &PanelProps) -> Html {
    let PanelProps { observe, lang, .. } = *props;
    let last = use_mut_ref(|| None::<Rc<Terminal>>);
    let terminals = use_memo(props.code.clone(), |code| {
        let link = permalink::decode(code).ok()?;
        let terminal = observe(link.figure, &link.body).ok()?;
        let terminal = Rc::new(terminal.filter(|it| !it.is_in_figure)?);
        let previous = last.replace(Some(terminal.clone()));
        Some((previous.unwrap_or_else(|| terminal.clone()), terminal))
    });
    let Some((previous, terminal)) = &*terminals else {
        return Html::default();
    };

    let manifests = terminal.manifests.iter().map(|yaml| {
        let kind = yaml.lines().nth(1);
        let same_kind = previous
            .manifests
            .iter()
            .filter(|old| old.lines().nth(1) == kind);
        let before: String = same_kind.cloned().collect();
        // Of a new object, only the kind is highlighted.
        let is_changed = |line: &str| match before.as_str() {
            "" => Some(line) == kind,
            before => lacks(before, line),
        };
        let field = |name| yaml.lines().find_map(|line| line.trim().strip_prefix(name));
        html! {
            <details open={yaml.lines().any(is_changed)}>
                <summary>{ field("kind: ") }{ " " }{ field("name: ") }</summary>
                <pre tabindex="0">{ lines(yaml, is_changed) }</pre>
            </details>
        }
    });
    let commands = terminal.commands.iter().map(|(command, output)| {
        let before = previous.commands.iter().find(|(other, _)| other == command);
        let before = before.map_or("", |(_, output)| output);
        // The header of a table has only capitals.
        let is_changed = |line: &str| line.contains(char::is_lowercase) && lacks(before, line);
        // An event's message is at the end of a long line, so it must wrap to be seen.
        let class = command.contains(" events ").then_some("wrapped");
        html! {
            <span {class}>
                <b>{ "$ " }{ command }{ "\n" }</b>
                { lines(output, is_changed) }
            </span>
        }
    });
    let title = match terminal.commands.last() {
        Some((command, _)) if command.starts_with("etcdctl") => SiteText::EtcdTerminal.text(lang),
        _ if terminal.manifests.is_empty() => "kubectl",
        _ => SiteText::Terminal.text(lang),
    };
    let diagnosis = format!(
        "{}{}#{}",
        paths::TO_ROOT,
        paths::diagnosis(lang),
        props.code
    );
    html! {
        <details class="terminal" data-role="terminal">
            <summary>{ title }</summary>
            if let Some(caveat) = terminal.caveat {
                <p data-role="caveat">{ caveat.text(lang) }</p>
            }
            if !terminal.behind.is_empty() {
                <pre class="behind" tabindex="0">
                    <b>{ SiteText::Behind.text(lang) }</b>
                    { lines(&terminal.behind.join("\n"), |_| true) }
                </pre>
            }
            <pre class="transcript" lang="en" tabindex="0">{ for commands }</pre>
            <div class="documents" lang="en">{ for manifests }</div>
            <p>
                <span>{ SiteText::TerminalNote.text(lang) }</span>
                if terminal.has_dump() {
                    <a href={diagnosis} data-action="diagnose">{ SiteText::Diagnose.text(lang) }</a>
                }
            </p>
        </details>
    }
}

/// Renders the lines of `text`, and highlights those that have changed.
fn lines(text: &str, is_changed: impl Fn(&str) -> bool) -> Html {
    let line = |line: &str| {
        let text = format!("{line}\n");
        if is_changed(line) {
            html! { <mark>{ text }</mark> }
        } else {
            html! { <span>{ text }</span> }
        }
    };
    text.lines().map(line).collect()
}

/// Returns whether `text` has no line with the same words as `line`, however they are aligned.
fn lacks(text: &str, line: &str) -> bool {
    let is_same = |other: &str| other.split_whitespace().eq(line.split_whitespace());
    !text.lines().any(is_same)
}
