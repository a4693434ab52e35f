//! Inserts the initial view of a page into its HTML file at build time, so that it is shown before
//! any script runs.

use crate::SiteText;
use std::error::Error;
use std::fs;
use std::path::Path;
use tsunagu_i18n::Lang;

/// Rewrites the HTML file at `path` with `style`, and with the HTML that `view` returns for each
/// language. The style sheet shows one of the languages.
///
/// # Errors
/// If the file cannot be read or written, or has no `<div id="tsunagu">`.
pub fn fill_page(
    path: &Path,
    style: &str,
    view: impl Fn(Lang) -> String,
) -> Result<(), Box<dyn Error>> {
    let html = fs::read_to_string(path)
        .map_err(|error| format!("cannot read {}: {error}", path.display()))?;
    let mount_point = r#"<div id="tsunagu">"#;
    let (before, after) = html
        .split_once(mount_point)
        .ok_or_else(|| format!("{} has no {mount_point}", path.display()))?;
    let (mut notices, mut pages) = (String::new(), String::new());
    for lang in Lang::ALL {
        let page = view(lang);
        let tag = lang.tag();
        let no_script = SiteText::NoScript.text(lang);
        let loading = SiteText::Loading.text(lang);
        notices +=
            &format!(r#"<noscript><p class="notice" lang="{tag}">{no_script}</p></noscript>"#);
        let load_failed = SiteText::LoadFailed.text(lang);
        pages += &format!(
            r#"<div lang="{tag}"><p class="notice load-failed" role="alert" hidden>{load_failed}</p>"#
        );
        pages += &format!(r#"{page}<p class="page loading">{loading}</p></div>"#);
    }
    let before = before.replace("</head>", &format!("<style>{style}</style></head>"));
    fs::write(
        path,
        [&before, mount_point, &notices, &pages, after].concat(),
    )?;
    Ok(())
}
