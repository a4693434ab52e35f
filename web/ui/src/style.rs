//! The shared stylesheets.

/// Colors, typography and the [components](crate::components). Works in a page and in a shadow
/// root.
pub const BASE_STYLE: &str = concat!(
    include_str!("style/base.css"),
    include_str!("style/components.css")
);

/// The layout of a full page. Must follow [`BASE_STYLE`].
pub const PAGE_STYLE: &str = include_str!("style/page.css");
