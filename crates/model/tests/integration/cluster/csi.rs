//! Checks the cluster model against the CSI specification: access modes, state transitions and
//! error codes. `explore_cluster.rs` checks that the transitions hold in every interleaving.

use tsunagu_model::cluster::csi::{Code, Mode, Rpc, State};
use tsunagu_model::cluster::{Modes, Rule};
use tsunagu_model::volume::AccessMode;

/// Each set of access modes and the CSI mode sent to the driver, without and with the
/// SINGLE_NODE_MULTI_WRITER capability. Sets that are not listed have no CSI equivalent.
const MODES: [(&[&str], Mode, Mode); 7] = [
    (&["ReadWriteOnce"], Mode::SingleNodeWriter, Mode::SingleNodeMultiWriter),
    (&["ReadWriteOncePod"], Mode::SingleNodeWriter, Mode::SingleNodeSingleWriter),
    (&["ReadOnlyMany"], Mode::MultiNodeReaderOnly, Mode::MultiNodeReaderOnly),
    (&["ReadWriteMany"], Mode::MultiNodeMultiWriter, Mode::MultiNodeMultiWriter),
    (&["ReadWriteOnce", "ReadWriteMany"], Mode::MultiNodeMultiWriter, Mode::MultiNodeMultiWriter),
    (&["ReadOnlyMany", "ReadWriteMany"], Mode::MultiNodeMultiWriter, Mode::MultiNodeMultiWriter),
    (
        &["ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany"],
        Mode::MultiNodeMultiWriter,
        Mode::MultiNodeMultiWriter,
    ),
];

#[test]
fn each_set_of_modes_has_one_word_or_none() {
    for set in 0..16_u8 {
        let modes: Vec<AccessMode> =
            AccessMode::ALL.into_iter().filter(|&mode| set & 1 << mode as u8 != 0).collect();
        let names: Vec<&str> = modes.iter().map(|mode| mode.as_str()).collect();
        let found = MODES.iter().find(|(listed, ..)| {
            listed.len() == names.len() && listed.iter().all(|name| names.contains(name))
        });
        let word = |multi_writer| Modes::of(&modes).csi(multi_writer);
        match found {
            Some((_, plain, capable)) => assert_eq!((word(false), word(true)), (Ok(*plain), Ok(*capable))),
            None => assert_eq!(word(false), Err(Rule::ModesConflict), "{names:?}"),
        }
    }
}

/// A set of access modes allows multiple nodes if and only if its CSI mode does.
#[test]
fn what_attaches_to_many_nodes_is_said_so() {
    for set in 1..16_u8 {
        let modes: Vec<AccessMode> =
            AccessMode::ALL.into_iter().filter(|&mode| set & 1 << mode as u8 != 0).collect();
        let modes = Modes::of(&modes);
        if let Ok(mode) = modes.csi(true) {
            let many = matches!(mode, Mode::MultiNodeReaderOnly | Mode::MultiNodeMultiWriter);
            assert_eq!(many, modes.many_nodes(), "{modes:?}");
        }
    }
}

/// A rule that cites CSI names the call and the code with which a driver rejects it, and the error
/// table of that call agrees.
#[test]
fn codes_stand_where_the_rules_say() {
    for &rule in Rule::ALL {
        let source = rule.source();
        let of = Rpc::ALL.iter().filter(|rpc| rpc.refusals().iter().any(|(one, _)| *one == rule));
        let of: Vec<&Rpc> = of.collect();
        assert_eq!(!of.is_empty(), source.document == "CSI", "{rule:?}");
        for rpc in of {
            let code = rule.code().map_or("", Code::as_str);
            let general = source.place.starts_with("error scheme");
            assert!(source.place.contains(code), "{rule:?}: {code} is not in its source");
            assert!(general || source.place.contains(rpc.as_str()), "{rule:?}: {rpc:?}");
        }
    }
}

/// Every state transition has an inverse between the same states.
#[test]
fn the_diagram_can_be_walked_both_ways() {
    let arrows: Vec<(State, State)> = Rpc::ALL.iter().filter_map(|rpc| rpc.arrow()).collect();
    assert_eq!(arrows.len(), 6);
    for (from, to) in &arrows {
        assert!(arrows.contains(&(*to, *from)), "no inverse transition from {to:?}");
    }
    let numbers = [
        Mode::SingleNodeWriter as u8,
        Mode::MultiNodeReaderOnly as u8,
        Mode::MultiNodeMultiWriter as u8,
        Mode::SingleNodeSingleWriter as u8,
        Mode::SingleNodeMultiWriter as u8,
    ];
    assert_eq!(numbers, [1, 3, 5, 6, 7], "enum values in the CSI protocol");
}
