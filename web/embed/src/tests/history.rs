//! Undo, redo and reset, which must behave the same in every figure. A small one has only reset,
//! a running one also the link button, and the chapter's demo has no redo.

use super::harness::MountedFigure;
use crate::FIGURES;
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
async fn reset_returns_to_the_opening_state_and_can_be_undone() {
    for slug in FIGURES.iter().map(|figure| figure.slug) {
        let figure = MountedFigure::new(slug).await;
        let snapshot = || {
            (
                figure.attribute(".toolbar", "data-permalink"),
                figure.outcome(),
            )
        };
        let mut states = vec![snapshot()];
        while states.len() < 3 && !figure.has_takeaway() {
            // The second hint of this figure is Reset itself.
            if slug == "unmount" && states.len() == 2 {
                break;
            }
            figure.click_suggestion().await;
            assert_ne!(states.last(), Some(&snapshot()), "{slug}");
            states.push(snapshot());
        }
        if figure.count("[data-action=undo]") == 0 {
            let tools: &[&str] = match slug {
                "cold-start" | "request-path" => &["reset", "copy-link"],
                _ => &["reset"],
            };
            assert_eq!(
                figure.attributes(".toolbar *", "data-action"),
                tools,
                "{slug}"
            );
            let (code, outcome) = snapshot();
            let linked = MountedFigure::with_state(slug, &code).await;
            assert_eq!(linked.outcome(), outcome, "{slug}");
            figure.click_action("reset").await;
            assert_eq!(snapshot(), states[0], "{slug}");
            continue;
        }
        // The last of each run of undos or redos is one too many, and must change nothing.
        let expected = [
            ("reset", 0),
            ("reset", 0),
            ("undo", 2),
            ("undo", 1),
            ("undo", 0),
            ("undo", 0),
            ("redo", 1),
            ("redo", 2),
            ("redo", 0),
            ("redo", 0),
            ("undo", 2),
        ];
        let has_redo = slug != "volumes";
        assert_eq!(
            figure.count("[data-action=redo]"),
            usize::from(has_redo),
            "{slug}"
        );
        for (tool, index) in expected
            .into_iter()
            .take_while(|it| has_redo || it.0 != "redo")
        {
            figure.click_action(tool).await;
            assert_eq!(snapshot(), states[index], "{slug}: {tool}");
        }

        let linked = MountedFigure::with_state(slug, &states[2].0).await;
        assert_eq!(linked.outcome(), states[2].1, "{slug}");
        linked.click_action("undo").await;
        assert_eq!(
            linked.attribute(".toolbar", "data-permalink"),
            states[0].0,
            "{slug}"
        );
    }
}

#[wasm_bindgen_test]
async fn a_click_after_undo_discards_the_redo_history() {
    let figure = MountedFigure::new("quorum").await;
    figure.click("[data-domain=site-a]").await;
    figure.click_action("undo").await;
    figure.click("[data-domain=site-b]").await;
    let verdict = figure.verdict();
    figure.click_action("redo").await;
    assert_eq!(figure.verdict(), verdict);
}
