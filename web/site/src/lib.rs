//! The site of the interactive lessons.
//!
//! Each of the [`lessons`] is an article (a [`lesson`]) with one or more figures from
//! `tsunagu-figures`. [`page`] routes between them. The diagnosis page is a separate application,
//! which shares the [`layout`].

pub mod layout;
pub mod lesson;
pub mod lessons;
pub mod page;
#[cfg(not(target_arch = "wasm32"))]
pub mod prerender;
mod text;

pub use text::SiteText;
