//! A shell with `kubectl`, on a simulated cluster whose volumes hold files.
//!
//! A [`Terminal`] takes what the reader types. A [`Challenge`] sets up a terminal and checks a
//! goal. A [`Session`] adds the history of inputs, which undo and shared links replay, and a
//! [`Workspace`] adds the drafts in the editor.
//!
//! ```
//! use tsunagu_i18n::Lang;
//! use tsunagu_playground::Terminal;
//!
//! let mut terminal = Terminal::new(Lang::En);
//! terminal.run("kubectl run web --image nginx");
//! terminal.run("kubectl exec web -- sh -c 'echo hi > /usr/share/nginx/html/index.html'");
//! assert_eq!(terminal.run("kubectl exec web -- curl localhost").text, "hi\n");
//! ```
//!
//! # Terms
//!
//! - The *reader* is the person who uses the playground.
//! - The *model* is the simulator in `tsunagu_model`, which decides what happens to pods, storage
//!   and nodes.
//! - The *picture* is the diagram of the cluster on the playground's page.
//! - A *note* is a message to the reader, in square brackets, that a real cluster would not print.
//! - The *workstation* is the simulated machine on which the reader's shell runs. It is not a node.
//! - An *input* is one action of the reader, such as typing a command, pressing Ctrl-C or saving a
//!   file.
//! - A program *aborts* when it runs into something that is not simulated. It *fails* when the real
//!   program would report an error.
//! - The clock *catches up* after a change: it keeps advancing while the cluster's next step is
//!   only seconds away, so that the reader sees the outcome without waiting.
//!
//! # Layers
//!
//! Each layer uses only the layers above it in this table. All state can be cloned. That is how a
//! command is rolled back when it runs into something that is not simulated, and how a [`Session`]
//! undoes inputs.
//!
//! | Layer | Responsibility |
//! |---|---|
//! | [`tsunagu_shell`] | Parses scripts with `brush-parser`, within a limit on the work, and runs them. A process is a stack of frames, so it can sleep on the simulated clock. The `System` trait supplies the clock, the disks and additional programs |
//! | [`tsunagu_databases`] | Simulates how a database server starts on its files, and enough commands to write and read data. The `Host` trait supplies the machine and the network. A SQL server keeps no data in memory |
//! | `objects` | Named accessors for the fields of each kind, such as `pod.node_name()` |
//! | `store` | The API server's storage, which holds the objects as JSON: UIDs, defaults, validation, quotas, patches, finalizers and garbage collection. Data files define the kinds (`kinds.yaml`), their fields (the generated `schema.txt`) and the other validation rules (`validate/rules.txt`) |
//! | `template` | JSONPath and Go templates, in kubectl's dialects |
//! | `placement`, `scenario` | Data that describes the machines of a cluster and the failure domains that they share |
//! | `runtime` | The machines: the `kubelet`, its `volumes`, containers as process groups, and the `programs` that containers can run. `images.yaml` describes the images. `mounts` uses the `sandbox` simulator to decide which mounts a container sees, and `domains` runs the `quorum` simulator for etcd |
//! | `controllers` | The controllers for Deployments, ReplicaSets, StatefulSets, DaemonSets, Jobs, CronJobs, ephemeral volumes, disruption budgets, quota usage, endpoints and Agent Sandbox. They write only to the store, through `Api` |
//! | `cluster` | Connects the store and the runtime to the model, which gets pods, storage and nodes, but no workloads. `adapter.rs` says who owns each field of a pod, PVC and PV, and when it is copied. `clock.rs` runs all components in turn. The snapshot controller is here too, because it copies disks |
//! | `kubectl` | The client. `verbs.rs` dispatches a command line to the module of its verb. A verb that waits advances the clock, in `waiting.rs`. Tables and `describe` are rendered from templates |
//! | `terminal` | The prompt: a shell with the additional programs `kubectl`, `ssh` and `sim`. It also runs the shell of an `ssh` login, so those programs work on a node too |
//! | `challenge` | A starting state, and checks that run as scripts on a copy of the cluster |
//! | `session` | The history of inputs, which undo, shared links and saved work replay. `draft` turns the history into a challenge or a solution |
//! | `workspace` | The drafts in the editor, which undo does not revert |
//!
//! # From the prompt to a remounted volume
//!
//! This section traces `kubectl delete pod db-0`, where `db-0` is a PostgreSQL pod of a
//! StatefulSet. Paths are relative to this crate's `src`, unless they start with `crates/` or
//! `web/`.
//!
//! 1. `web/engine/src/change.rs` submits the line to the [`Workspace`], which passes it through the
//!    [`Session`] to the [`Terminal`]. The terminal's shell calls kubectl through
//!    `terminal/workstation.rs`.
//! 2. `kubectl/verbs/delete.rs` sends the delete request to `cluster/requests.rs`, and the store
//!    marks the pod as terminating. kubectl then advances the clock until the pod is gone.
//! 3. At each instant, `Cluster::react` in `cluster/clock.rs` runs the containers, the controllers,
//!    the model and the kubelets in turn. `cluster/forward.rs` tells the model about the deletion.
//! 4. The model's kubelet, in `crates/model/src/cluster/controllers/kubelet.rs`, decides when the
//!    pod stops, when its volumes are unmounted, and when it is removed. After each of these steps,
//!    `cluster/mirror.rs` updates the Pod object and has the runtime's kubelet sync the pod. In
//!    `runtime/kubelet/stop.rs`, the runtime's kubelet signals the containers as soon as the pod is
//!    terminating, and unmounts their volumes once the model sets `process_running` to false.
//! 5. `controllers/stateful_sets.rs` creates a new pod that uses the same PVC, and
//!    `cluster/forward.rs` adds that pod to the model. kubectl returns, and the session lets the
//!    clock catch up: it keeps advancing the clock while further steps follow closely.
//! 6. The model schedules the new pod, attaches its volume if necessary, and starts the pod. Only
//!    then does the runtime mount the PV's disk on the node (`runtime/volumes/persistent.rs`) and
//!    bind-mount it into the container (`runtime/volumes/container_mounts.rs`). The files have
//!    stayed in `Runtime::disks` all along, under a key that `runtime/storage.rs` builds from the
//!    PV's driver and volume handle.
//! 7. `runtime/kubelet/start.rs` runs the image's entry point, and `runtime/programs/databases.rs`
//!    passes that call to `tsunagu_databases`. There, `crates/databases/src/postgres/image.rs`
//!    finds `PG_VERSION` in the data directory, and so skips `initdb`.

mod challenge;
mod cluster;
mod controllers;
mod error;
mod json;
mod kubectl;
pub mod limits;
mod notes;
mod objects;
mod placement;
mod runtime;
mod scenario;
mod schedule;
mod seeds;
mod session;
mod store;
mod template;
mod terminal;
mod timer;
mod typos;
mod why;
mod workspace;
mod yaml;

pub use challenge::data::main_file;
pub use challenge::{
    CHALLENGES, Challenge, Check, ControlKey, Debrief, FREE_PLAY, Prose, ScriptStep, TEMPLATE, Trap,
};
pub use cluster::{Cluster, PodDetails, PodFile, STORAGE_CLASSES, SandboxOwner, Snapshot};
pub use placement::{Machine, Placement};
pub use runtime::{FailureDomains, Supply};
pub use scenario::Scenario;
pub use session::{Entry, Session};
pub use store::schema;
pub use terminal::{Output, Terminal, status};
pub use tsunagu_databases::{has_rows, last_rows};
pub use tsunagu_protocol::{Block, Difficulty, Input, Progress, Status, Step};
pub use tsunagu_shell::{Data, Inode};
pub use why::Question;
pub use workspace::{Link, Workspace};
