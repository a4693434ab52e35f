//! The commands and flags that are simulated. The doc comments are their `--help`.

use clap::{ArgAction, Args, Parser, Subcommand, ValueEnum};
use tsunagu_model::time::Millis;
use tsunagu_parser::parse_age;
use tsunagu_parser::selector::LabelSelector;

/// A shell with a simulated cluster. To edit an object, run `kubectl get TYPE NAME -o yaml > FILE`,
/// and apply the file from the editor
#[derive(Parser)]
#[command(multicall = true, name = "")]
pub(crate) enum Program {
    /// Read and change the cluster
    #[command(alias = "k")]
    Kubectl {
        #[arg(short, long, global = true)]
        namespace: Option<String>,
        #[command(subcommand)]
        verb: Box<Verb>,
    },
    /// Act on the machines, the application and the driver
    #[command(subcommand)]
    Sim(Sim),
    /// Let time pass, such as 30 or 5m
    Sleep {
        #[arg(value_parser = duration)]
        duration: Millis,
    },
    /// List the files
    Ls,
    /// Print a file
    Cat { file: String },
}

#[derive(Subcommand)]
pub(crate) enum Sim {
    /// Stop a machine and its pods without notice
    PowerOff { node: String },
    /// Boot a machine
    PowerOn { node: String },
    /// Cut a machine off from the API server. Its pods keep running
    Disconnect { node: String },
    /// Restore a machine's connection
    Connect { node: String },
    /// Make a pod write a record to each of its PVCs
    Write {
        pod: String,
        #[arg(short, long, default_value = "default")]
        namespace: String,
    },
    /// Make every attach and detach fail
    FailDriver,
    /// Let the next retries succeed
    RepairDriver,
}

#[derive(Subcommand)]
pub(crate) enum Verb {
    /// List objects
    Get(Get),
    /// Show objects with their events
    Describe(Targets),
    /// List events
    Events {
        /// TYPE/NAME
        #[arg(long = "for")]
        object: Option<String>,
        #[arg(long, value_delimiter = ',')]
        types: Vec<String>,
        #[arg(short = 'A', long)]
        all_namespaces: bool,
    },
    /// Explain what is stuck, and how to fix it
    Why(Targets),
    /// Create or update the objects in a file
    Apply {
        #[arg(short, long, required = true)]
        filename: Vec<String>,
        #[arg(long, require_equals = true)]
        dry_run: Option<DryRun>,
    },
    /// Create the objects in a file, or `namespace NAME`
    Create {
        #[arg(required_unless_present = "filename", conflicts_with = "filename")]
        operands: Vec<String>,
        #[arg(short, long)]
        filename: Vec<String>,
        #[arg(long, require_equals = true)]
        dry_run: Option<DryRun>,
    },
    /// Change fields of an object
    Patch(Patch),
    /// Set KEY=VALUE or remove KEY- in the annotations
    Annotate(Edit),
    /// Delete objects
    Delete(Delete),
    /// Set the number of replicas
    Scale {
        #[command(flatten)]
        targets: Targets,
        #[arg(long, allow_negative_numbers = true)]
        replicas: u32,
    },
    /// Restart, watch or undo a rollout
    #[command(subcommand)]
    Rollout(Rollout),
    /// Wait for `delete`, `condition=Ready` or `jsonpath={.field}=VALUE`
    Wait {
        #[command(flatten)]
        targets: Targets,
        #[arg(long = "for")]
        condition: String,
        #[arg(long, value_parser = duration, default_value = "30s")]
        timeout: Millis,
    },
    /// Mark nodes as unschedulable
    Cordon(Nodes),
    /// Mark nodes as schedulable
    Uncordon(Nodes),
    /// Cordon nodes and evict their pods
    Drain(Drain),
    /// Add KEY=VALUE:EFFECT to nodes, or remove KEY-
    Taint(Edit),
}

#[derive(Args, Clone, Default)]
pub(crate) struct Targets {
    /// TYPE[,TYPE…] [NAME…], or TYPE/NAME…
    #[allow(rustdoc::broken_intra_doc_links, reason = "this is a usage line")]
    pub(crate) operands: Vec<String>,
    #[arg(short, long, conflicts_with = "operands")]
    pub(crate) filename: Vec<String>,
    #[arg(short = 'l', long)]
    pub(crate) selector: Option<LabelSelector>,
    #[arg(long, value_delimiter = ',')]
    pub(crate) field_selector: Vec<String>,
    #[arg(short = 'A', long)]
    pub(crate) all_namespaces: bool,
    #[arg(long, conflicts_with = "selector")]
    pub(crate) all: bool,
    #[arg(long)]
    pub(crate) ignore_not_found: bool,
}

#[derive(Args, Default)]
pub(crate) struct Get {
    #[command(flatten)]
    pub(crate) targets: Targets,
    /// wide, yaml, json, name, jsonpath=… or go-template=…
    #[arg(short, long, default_value = "", hide_default_value = true)]
    pub(crate) output: String,
    #[arg(long)]
    pub(crate) show_labels: bool,
    #[arg(long)]
    pub(crate) no_headers: bool,
    #[arg(short, long)]
    pub(crate) watch: bool,
}

#[derive(Args)]
pub(crate) struct Patch {
    #[command(flatten)]
    pub(crate) targets: Targets,
    #[arg(short, long)]
    pub(crate) patch: String,
    #[arg(long = "type", default_value = "strategic")]
    pub(crate) format: PatchFormat,
    #[arg(long, require_equals = true)]
    pub(crate) dry_run: Option<DryRun>,
    #[arg(short, long)]
    pub(crate) output: Option<String>,
}

#[derive(Clone, Copy, ValueEnum)]
pub(crate) enum PatchFormat {
    Strategic,
    Merge,
    Json,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub(crate) enum DryRun {
    Client,
    Server,
}

#[derive(Args)]
pub(crate) struct Edit {
    #[command(flatten)]
    pub(crate) targets: Targets,
    #[arg(long)]
    pub(crate) overwrite: bool,
}

#[derive(Args)]
pub(crate) struct Delete {
    #[command(flatten)]
    pub(crate) targets: Targets,
    #[arg(long)]
    pub(crate) force: bool,
    #[arg(long, value_parser = ["0"])]
    pub(crate) grace_period: Option<String>,
    #[arg(long, require_equals = true, value_parser = ["background", "orphan"])]
    pub(crate) cascade: Option<String>,
    #[arg(long, action = ArgAction::Set, require_equals = true, num_args = 0..=1)]
    #[arg(default_value = "true", default_missing_value = "true")]
    pub(crate) wait: bool,
    #[arg(long, value_parser = duration)]
    pub(crate) timeout: Option<Millis>,
}

#[derive(Subcommand)]
pub(crate) enum Rollout {
    /// Replace the pods
    Restart(Targets),
    /// Wait until the rollout has finished
    Status {
        #[command(flatten)]
        targets: Targets,
        #[arg(long, value_parser = duration)]
        timeout: Option<Millis>,
    },
    /// Return to the previous pod template
    Undo {
        #[command(flatten)]
        targets: Targets,
        #[arg(long, default_value_t = 0)]
        to_revision: u64,
    },
}

#[derive(Args)]
pub(crate) struct Nodes {
    #[arg(required_unless_present = "selector")]
    pub(crate) names: Vec<String>,
    #[arg(short = 'l', long)]
    pub(crate) selector: Option<LabelSelector>,
}

#[derive(Args)]
pub(crate) struct Drain {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    #[arg(long)]
    pub(crate) force: bool,
    #[arg(long)]
    ignore_daemonsets: bool,
    #[arg(long)]
    pub(crate) delete_emptydir_data: bool,
    #[arg(long)]
    pub(crate) disable_eviction: bool,
    #[arg(long, value_parser = duration)]
    pub(crate) timeout: Option<Millis>,
}

/// Parses a number of seconds, or a duration such as `1m30s`.
fn duration(text: &str) -> Result<Millis, &'static str> {
    let seconds = text.parse().ok().or_else(|| parse_age(text));
    seconds
        .map(|it: u64| Millis(it.saturating_mul(1000)))
        .ok_or("expected a duration such as 30s or 5m")
}
