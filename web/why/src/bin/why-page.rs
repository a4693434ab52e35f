//! The browser entry point of the diagnosis page.

use tsunagu_site::layout::start;
use tsunagu_why_page::page::{Page, PageProps, style};

fn main() {
    start::<Page>(&style(), |lang, theme| PageProps { lang, theme });
}
