//! The tests that `wasm-pack test --headless --chrome web/embed` runs.

mod blackout;
mod harness;
mod late_binding;
mod model;
mod node_death;
mod quorum;
mod reclaim;
mod rollout;
mod rule_book;
mod volumes;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
