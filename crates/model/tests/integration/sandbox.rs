//! Tests of the late-binding sandbox model.

mod exploration;
mod lifecycle;
