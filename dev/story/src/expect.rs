//! Expectations about the state of a simulator.
//!
//! An `expect` block is deserialized into a model's [`Pattern`] types and compiled to a
//! [`Matcher`]. Comparing the matcher with the observed [`Fact`]s yields one [`Check`] per value.

mod fact;
mod matcher;
mod pattern;

pub(crate) use fact::Fact;
pub use matcher::Check;
pub(crate) use matcher::{FieldMatcher, Matcher};
pub(crate) use pattern::{
    ClaimName, ClassName, Count, DomainName, Expect, ExpectBlock, List, Literal, Map, MemberName,
    NodeName, Number, Pattern, Scope, Time, Variant, compile_field, facts, is_expected_unknown,
    non_null,
};
