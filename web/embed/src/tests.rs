//! The tests that `wasm-pack test --headless --chrome web/embed` runs.

mod harness;
mod late_binding;
mod model;
mod node_failure;
mod outage;
mod pv_binding;
mod quorum;
mod reclaim;
mod rollout;
mod volumes;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
