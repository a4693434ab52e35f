//! The shared stylesheets.

/// Colors, typography and the [components](crate::components). Works in a page and in a shadow
/// root.
///
/// The generator lowers `light-dark()` for older browsers, to a form that cannot inherit a host's
/// `color-scheme`. It leaves the second copy of the palette as it is, for the other browsers.
pub const BASE_STYLE: &str = concat!(
    include_str!("style/palette.css"),
    "@supports (color: light-dark(white, black)) {",
    include_str!("style/palette.css"),
    "}",
    include_str!("style/base.css"),
    include_str!("style/components.css")
);

/// The layout of a full page. Must follow [`BASE_STYLE`].
pub const PAGE_STYLE: &str = include_str!("style/page.css");
