//! Runs a real Kubernetes control plane on this machine, without containers or root.
//!
//! etcd, the API server, the controller manager and the scheduler are the real binaries. Kubelets,
//! CSI drivers and their sidecars are fakes that support fault injection. `docs/lab.md` describes
//! interactive use.
//!
//! ```no_run
//! use tsunagu_lab::{Binaries, Call, Lab, Power};
//!
//! # fn main() -> anyhow::Result<()> {
//! let lab = Lab::start(&Binaries::find()?)?;
//! lab.kubectl("create namespace shop")?;
//! lab.fail(Call::Attach, "namespace/shop", "Unavailable: the array is restarting")?;
//! lab.apply(&std::fs::read_to_string("shop.yaml")?)?;
//! lab.wait_for("get events -n shop", "the array is restarting")?;
//! lab.set_power("node-a", Power::Off)?;
//! # Ok(())
//! # }
//! ```
//!
//! Tests that need the lab are marked `#[ignore]` and live in a test target named `cluster*`, in
//! any package. `cargo xtask test cluster` runs them or reports why they are skipped.

mod api;
mod binaries;
mod cache;
mod control_plane;
pub mod differential;
mod fake;
mod lab;
pub mod stories;

pub use binaries::{Binaries, MissingBinaries, VERSIONS};
pub use fake::{Call, Power};
pub use lab::Lab;
