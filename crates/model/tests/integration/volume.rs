//! Tests of the step-by-step volume model.

mod edge_cases;
mod exploration;
