//! The tests that `wasm-pack test --headless --chrome web/embed` runs.

mod harness;
mod model;
mod node_death;
mod quorum;
mod reclaim;
mod volumes;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
