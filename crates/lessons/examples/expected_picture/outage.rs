//! The elements that the `outage` and `request-path` figures must render for a permalink, as CSS
//! selectors with the expected number of matches.

use crate::Expected;
use tsunagu_lessons::outage::inquiry::{Click, Inquiry, Shop};
use tsunagu_lessons::outage::request_path::{self, Part, Status};
use tsunagu_lessons::permalink::LinkError;

pub(crate) fn inquiry(body: &str) -> Result<Expected, LinkError> {
    let inquiry = Inquiry::parse_permalink(body)?;
    let mut expected = Expected::default();
    for shop in Shop::ALL {
        let status = Status::new(Some(shop.broken_part()));
        let scope = format!("[data-shop={}]", <&str>::from(shop));
        expected.count(
            format!("{scope} dd [data-works={}]", status.has_quorum),
            3_usize,
        );
        expected.count(
            format!("{scope} .answer [data-works={}]", status.is_served()),
            inquiry.has_tried(Click::Order(shop)),
        );
    }
    expected.count("[aria-pressed=true]", inquiry.is_solved());
    Ok(expected)
}

pub(crate) fn request_path(body: &str) -> Result<Expected, LinkError> {
    let status = Status::new(request_path::parse_permalink(body)?);

    let mut expected = Expected::default();
    expected.one(format!("[data-figure][data-outcome={}]", status.outcome()));
    expected.count("[data-path=api] [data-works=true]", status.has_api);
    expected.count("[data-path=request] [data-works=true]", status.is_served());
    for part in Part::ALL {
        expected.count(
            format!("[data-part={}][aria-pressed=true]", part.as_str()),
            status.failed == Some(part),
        );
    }
    Ok(expected)
}
