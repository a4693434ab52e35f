//! Tests input above 1 MiB, which is parsed while it is read.

use crate::support::{cli, out, run_with_stdin};

#[test]
fn a_large_dump_is_read_to_its_end_with_its_line_numbers() {
    // Each UID is padded to 400 characters to make the dump large.
    let claim = |name: &str, phase: &str| {
        format!(
            "- apiVersion: v1\n  kind: PersistentVolumeClaim\n  metadata:\n    name: {name}\n    \
             namespace: shop\n    uid: {name:x<400}\n  status:\n    phase: {phase}\n"
        )
    };
    let mut dump = String::from("apiVersion: v1\nitems:\n");
    dump.extend((0..6000).map(|index| claim(&format!("data-{index}"), "Bound")));
    dump += &claim("last", "Lost");
    let lost_phase_line = dump.lines().count();
    dump += "kind: List\n";
    assert!(dump.len() > 2 << 20);

    let output = run_with_stdin(&mut cli(&["why", "--lang", "en"]), &dump);
    let text = out(&output);
    assert!(
        text.contains("PVC last") && text.contains(&format!("{lost_phase_line})")),
        "{text}"
    );
}
