//! The browser entry point of the lessons.

use tsunagu_site::layout::start;
use tsunagu_site::page::{Page, PageProps, Route, style};

fn main() {
    start::<Page>(&style(), |lang, theme| PageProps {
        lang,
        theme,
        route: Route::current(),
    });
}
