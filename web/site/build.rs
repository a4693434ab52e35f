//! Converts the lessons' articles from Markdown to HTML, so that the page needs no Markdown parser.

use pulldown_cmark::{Options, Parser, html};
use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=articles");
    let out_dir = PathBuf::from(env::var("OUT_DIR")?);
    for entry in fs::read_dir("articles")? {
        let entry = entry?;
        let mut markdown = fs::read_to_string(entry.path())?;
        if entry.file_name().to_string_lossy().ends_with(".ja.md") {
            markdown = unwrap_japanese(&markdown);
        }
        let mut output = String::new();
        html::push_html(
            &mut output,
            Parser::new_ext(&markdown, Options::ENABLE_TABLES),
        );
        let path = out_dir.join(entry.file_name()).with_extension("html");
        fs::write(path, output)?;
    }
    Ok(())
}

/// Joins lines that end in Japanese punctuation to the next line of their paragraph. Browsers would
/// show the line break as a space.
fn unwrap_japanese(markdown: &str) -> String {
    let mut output = String::new();
    for line in markdown.lines() {
        let text = line.trim_start_matches([' ', '>']);
        let is_list_item = text.starts_with("- ")
            || text
                .split_once(". ")
                .is_some_and(|(number, _)| number.parse::<u8>().is_ok());
        let is_continuation = !text.is_empty() && !is_list_item;
        if is_continuation && (output.ends_with("。\n") || output.ends_with("、\n")) {
            output.pop();
            output.push_str(text);
        } else {
            output.push_str(line);
        }
        output.push('\n');
    }
    output
}
