//! The elements that the `outage` and `request-path` figures must render for a permalink, as CSS
//! selectors with the expected number of matches.

use crate::Expected;
use tsunagu_lessons::outage::inquiry::{Click, Inquiry, Shop};
use tsunagu_lessons::outage::request_path::Run;
use tsunagu_lessons::outage::shop::Part;
use tsunagu_lessons::permalink::LinkError;

pub(crate) fn inquiry(body: &str) -> Result<Expected, LinkError> {
    let inquiry = Inquiry::parse_permalink(body)?;
    let mut expected = Expected::default();
    for shop in Shop::ALL {
        let status = shop.status();
        let scope = format!("[data-shop={}]", <&str>::from(shop));
        expected.count(
            format!("{scope} dd [data-works={}]", status.has_quorum()),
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

/// Returns the picture at the end of the playback.
pub(crate) fn request_path(body: &str) -> Result<Expected, LinkError> {
    let run = Run::parse_permalink(body)?;
    let status = run.result();

    let mut expected = Expected::default();
    expected.one(format!("[data-figure][data-outcome={}]", status.outcome()));
    expected.count("[data-stream=applies][data-flows=true]", status.has_api());
    expected.count("[data-stream=orders][data-flows=true]", status.is_served());
    for part in Part::ALL {
        let (name, is_on) = (part.as_str(), status.is_on(part));
        expected.one(format!("[data-part={name}][aria-checked={is_on}]"));
    }
    for member in Part::MEMBERS {
        let is_isolated = status.is_on(member) && !status.is_in_quorum(member);
        expected.count(
            format!("[data-part={}] .isolated", member.as_str()),
            is_isolated,
        );
    }
    for (part, pod) in Part::NODES.iter().zip(&status.pods) {
        let scope = format!("[data-part={}]", part.as_str());
        match pod {
            Some(pod) => {
                let (name, state) = (&pod.name, <&str>::from(pod.state));
                expected.one(format!("{scope} [data-pod={name}][data-state={state}]"));
            }
            None => expected.none(format!("{scope} [data-pod]")),
        }
    }
    Ok(expected)
}
