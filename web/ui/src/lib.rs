//! The Yew components and stylesheets that the lessons, the diagnosis page and `tsunagu watch`
//! share.

pub mod clipboard;
pub mod components;
pub mod diagnosis;
pub mod style;
