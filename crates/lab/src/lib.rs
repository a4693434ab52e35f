//! A real Kubernetes control plane on this machine, without containers or root.
//!
//! etcd, the API server, the controller manager and the scheduler are the real programs. Kubelets and
//! CSI drivers with their sidecars are played, and can be made to fail. `docs/lab.md` shows it by hand.
//!
//! ```no_run
//! use tsunagu_lab::{Call, Lab, Power, Programs};
//!
//! # fn main() -> anyhow::Result<()> {
//! let lab = Lab::start(&Programs::find()?)?;
//! lab.kubectl("create namespace shop")?;
//! lab.fail(Call::Attach, "namespace/shop", "Unavailable: the array is restarting")?;
//! lab.apply(&std::fs::read_to_string("shop.yaml")?)?;
//! lab.wait_for("get events -n shop", "the array is restarting")?;
//! lab.switch("node-a", Power::Off)?;
//! # Ok(())
//! # }
//! ```
//!
//! A test that needs it is `#[ignore]`d and stands in a file `tests/cluster*.rs` of any package:
//! `cargo xtask test cluster` runs those, or says why they are skipped.

mod api;
mod cache;
mod control_plane;
pub mod differential;
mod lab;
mod player;
mod programs;
pub mod stories;

pub use lab::Lab;
pub use player::{Call, Power};
pub use programs::{Missing, Programs, VERSIONS};
