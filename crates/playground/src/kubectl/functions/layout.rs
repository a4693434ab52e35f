//! Turns a template of `describe.yaml`, which is laid out like its output, into a Go template.
//!
//! In Go's own syntax every newline is printed, so a control action could not have its own line.

/// The actions that open, divide or close a control structure.
const CONTROLS: [&str; 5] = ["{{if ", "{{range ", "{{with ", "{{else", "{{end}}"];
/// The functions that return any number of whole lines.
const BLOCKS: [&str; 2] = ["{{include ", "{{fields "];

/// Converts a template of `describe.yaml` to a Go template. If it does not end with a newline, it
/// is only part of a line, and the only change is that each `|` becomes a tab.
pub(super) fn expand(template: &str) -> String {
    let template = template.replace('|', "\t");
    if template.ends_with('\n') {
        template.lines().map(expand_line).collect()
    } else {
        template
    }
}

fn expand_line(line: &str) -> String {
    let text = line.trim_start();
    let margin = &line[..line.len() - text.len()];
    let (action, rest) = text.split_at(text.find("}}").map_or(0, |end| end + 2));

    if BLOCKS.iter().any(|block| action.starts_with(block)) {
        // Each line of the block gets the margin.
        let call = action.trim_matches(['{', '}']);
        format!("{{{{indent {} ({call})}}}}", margin.len())
    } else if !CONTROLS.iter().any(|control| action.starts_with(control)) && !action.contains(":=")
    {
        format!("{line}\n")
    } else if let Some(body) = rest.strip_suffix("{{end}}") {
        // The whole line is optional, or is repeated.
        format!("{action}{margin}{body}\n{{{{end}}}}")
    } else {
        action.into()
    }
}

#[cfg(test)]
mod tests {
    use super::expand;

    #[test]
    fn only_text_keeps_its_margin_and_its_newline() {
        let template =
            "{{with .a}}\n  A:|{{.}}\n  {{if .b}}B{{end}}\n  {{include \"c\" .}}\n{{end}}\n";
        let expected =
            "{{with .a}}  A:\t{{.}}\n{{if .b}}  B\n{{end}}{{indent 2 (include \"c\" .)}}{{end}}";
        assert_eq!(expand(template), expected);
    }
}
