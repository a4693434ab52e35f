//! The Yew components and stylesheets that the figures and the diagnosis page share.

pub mod clipboard;
pub mod components;
mod focus;
mod history;
mod label;
mod panic;
pub mod style;
mod text;

pub use focus::use_focus_successor;
pub use history::{fragment, replace_url};
pub use panic::panic_hook;
pub use text::{
    ARROW, inline_code, inline_code_with, title_text, unbroken, visually_hidden, with_word_breaks,
};

pub use label::Label;
