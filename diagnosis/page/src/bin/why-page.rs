//! The browser entry point of the diagnosis page.

fn main() {
    tsunagu_why_page::page::start();
}
