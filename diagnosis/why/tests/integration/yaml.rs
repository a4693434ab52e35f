//! The files in `fixtures/yaml` express the same manifests in different YAML styles: a PVC that
//! names a PV that is too small.

use crate::support::fixture_files;
use std::fs;
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{Cause, Resolution, diagnose_all};

#[test]
fn every_yaml_style_gives_the_same_diagnosis() {
    let files = fixture_files("yaml");
    assert_eq!(files.len(), 25);
    for file in files {
        let text = fs::read_to_string(file).unwrap();
        let manifests = text.trim_start_matches('\u{feff}');
        let surrounded =
            format!("This is what I applied:\n{manifests}$ kubectl apply -f pvc.yaml\n");
        for input in [&text, &surrounded] {
            let observed = read(input);
            // Some files have the manifest of a PV `ghost` inside a string.
            assert!(
                observed.volumes.get("", "ghost").is_none(),
                "a string was read as an object:\n{input}"
            );
            let diagnostics = diagnose_all(&observed, Lang::En).items;
            let found = diagnostics.iter().any(|diagnostic| {
                (diagnostic.resolution, diagnostic.cause)
                    == (Resolution::NeedsAction, Cause::NoMatchingVolume)
            });
            assert!(found, "{input}");
        }
    }
}
