//! Tests the intentional differences between the `volumes` figure and the chapter "CSI and volumes"
//! (see the README). They are listed in `docs/deviations.md`, and those that a story can express
//! are tested in `tests/stories/chapter`.

use tsunagu_lessons::volumes::{NODE_A, NODE_B, Settings};
use tsunagu_model::Model;
use tsunagu_model::volume::{AccessMode, Command};
use tsunagu_tests::volume_fixture::{Fixture, Topology};

#[test]
fn page_offers_all_four_access_modes() {
    assert_eq!(
        AccessMode::ALL.map(AccessMode::as_str),
        [
            "ReadWriteOnce",
            "ReadOnlyMany",
            "ReadWriteMany",
            "ReadWriteOncePod"
        ]
    );
    for mode in AccessMode::ALL {
        let settings = Settings {
            mode,
            ..Settings::default()
        };
        let (mut world, claim) = settings.world();
        let attach = |node| Command::Attach { claim, node };
        assert!(world.apply(&attach(NODE_A)).is_ok());
        assert_eq!(
            world.decide(&attach(NODE_B)).is_ok(),
            mode.is_multi_attach_allowed(),
            "{}",
            mode.as_str()
        );
    }
}

#[test]
fn volumes_sort_in_natural_order() {
    let mut fixture = Fixture::new(Topology::Flat);
    for number in 1..=11 {
        fixture.apply_ok(&format!("create-claim data-{number} immediate"));
    }
    let expected: Vec<String> = (1..=11).map(|number| format!("pv-{number}")).collect();
    assert_eq!(fixture.volumes(), expected);
}
