//! The elements that the `pv-binding` figure must render for a permalink, as CSS selectors with
//! their expected number of matches. A count of `true` means one match, and `false` means none.

use crate::Expected;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::pv_binding::parse_permalink;
use tsunagu_lessons::pv_binding::static_provisioning::{
    Field, Outcome, Request, VOLUMES, VolumeMatch,
};

pub(crate) fn expected(body: &str) -> Result<Expected, LinkError> {
    let actions = parse_permalink(body)?;
    let request = Request::from_actions(&actions);
    let result = request.evaluate();

    let mut expected = Expected::default();
    for (kind, field) in [("StorageClass", Field::Binding), ("Pod", Field::Node)] {
        let value = request.value_of(field);
        expected.one(format!("[data-kind={kind}] [data-value={value}]:checked"));
    }
    // The figure hides the binding result until the first click.
    if actions.is_empty() {
        expected.none("[data-volume]:not([data-outcome=not-checked])");
        expected.none("[data-phase]");
        return Ok(expected);
    }

    for (volume, volume_match) in VOLUMES.iter().zip(result.matches) {
        let outcome = match volume_match {
            VolumeMatch::NotChecked => "not-checked",
            VolumeMatch::Chosen => "ok",
            VolumeMatch::Outranked(_) => "outranked",
            VolumeMatch::Mismatch(rule) => rule.as_str(),
        };
        expected.one(format!(
            "[data-volume={}][data-outcome={outcome}]",
            volume.name
        ));
    }
    expected.count(
        "[data-volume=new][data-outcome=ok]",
        result.outcome == Outcome::Provisioned,
    );
    expected.count(
        "[data-kind=PersistentVolumeClaim] [data-phase=Bound]",
        matches!(result.outcome, Outcome::Bound(_) | Outcome::Provisioned),
    );
    expected.count("[data-kind=Pod] [data-phase=Running]", result.pod.is_ok());
    Ok(expected)
}
