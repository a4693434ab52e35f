//! The tests that `wasm-pack test --headless --chrome web/embed` runs.

mod harness;
mod history;
mod late_binding;
mod model;
mod node_failure;
mod outage;
mod pv_binding;
mod quorum;
mod reclaim;
mod rollout;
mod volumes;
mod volumes_small;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
