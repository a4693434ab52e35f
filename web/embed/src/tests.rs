//! The tests that `wasm-pack test --headless --chrome web/embed` runs.

mod model;
mod mount;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
