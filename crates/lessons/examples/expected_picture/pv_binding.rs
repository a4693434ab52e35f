//! The elements that the `pv-binding` figure must render for a permalink, as CSS selectors with
//! their expected number of matches. A count of `true` means one match, and `false` means none.

use crate::Expected;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::pv_binding::Scene;
use tsunagu_lessons::pv_binding::static_provisioning::{Field, Outcome, VOLUMES, VolumeMatch};

pub(crate) fn expected(scene: Scene, body: &str) -> Result<Expected, LinkError> {
    let actions = scene.parse_permalink(body)?;
    let request = scene.request(&actions);
    let result = request.evaluate();

    let has_pod = matches!(scene, Scene::Node | Scene::Full);
    let mut expected = Expected::default();
    for (kind, field) in [("StorageClass", Field::Binding), ("Pod", Field::Node)] {
        let value = request.value_of(field);
        expected.count(
            format!("[data-kind={kind}] [data-value={value}]:checked"),
            has_pod
                && scene.puzzle(&actions).is_none()
                && (scene == Scene::Full || !actions.is_empty()),
        );
    }
    // The figure hides the binding result until the first click, or the bet.
    if !scene.reveals(&actions) {
        expected.none("[data-volume]:not([data-outcome=not-checked])");
        expected.none("[data-phase]");
        return Ok(expected);
    }

    for &index in request.shelf {
        let volume = &VOLUMES[index];
        let outcome = match result.matches[index] {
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
    expected.count(
        "[data-kind=Pod] [data-phase=Running]",
        has_pod && result.pod.is_ok(),
    );
    Ok(expected)
}
