//! The stylesheet of the diagnosis page, which builds on the demo's.

use tsunagu_figures::{BUNDLES, style::stylesheet};
use tsunagu_tests::text::assert_custom_properties_defined;
use tsunagu_ui::style::PAGE_STYLE;

#[test]
fn every_used_css_custom_property_is_defined() {
    let sheet = stylesheet(&BUNDLES) + PAGE_STYLE + include_str!("../../page/src/why.css");
    assert_custom_properties_defined(&sheet);
}
