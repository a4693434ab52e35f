//! The interactive lessons and the diagnosis page.
//!
//! Each of the [`lessons`] is a Yew component that implements the interface in [`lesson`] and is
//! built from the shared components of `tsunagu-ui`. [`page`] is the site around them, and [`why`]
//! diagnoses pasted output.

pub mod article;
pub mod lesson;
pub mod lessons;
pub mod page;
pub mod style;
pub mod why;
