//! The verbs and flags that are simulated. The doc comments are their `--help`, so changing one
//! changes the output.
//!
//! Source: kubectl v1.34 `pkg/cmd`. `typos.yaml` lists the real verbs and flags that are missing
//! here, which are refused as not simulated.

use clap::{Arg, Args, Command, Parser, Subcommand, ValueEnum};
use tsunagu_manifests::parse_age;
use tsunagu_manifests::selector::LabelSelector;
use tsunagu_model::time::Millis;

/// The flags of [`Targets`] that a verb lacks if it takes only names and files.
const SELECTORS: &str = "all all-namespaces field-selector ignore-not-found selector";

/// Read and change the simulated cluster
#[derive(Parser)]
#[command(name = "kubectl", args_override_self = true)]
pub(crate) struct KubectlLine {
    /// The namespace of the objects
    #[arg(short, long, global = true)]
    pub(crate) namespace: Option<String>,
    /// Ignored, because there is one cluster
    #[arg(long, global = true)]
    kubeconfig: Option<String>,
    #[command(subcommand)]
    pub(crate) verb: KubectlCommand,
}

#[derive(Subcommand)]
pub(crate) enum KubectlCommand {
    /// List objects
    #[command(mut_args = without("all"))]
    Get(Get),
    /// Show objects with their events
    #[command(mut_args = without("all field-selector ignore-not-found"))]
    Describe(Targets),
    /// List events
    Events {
        /// Only the events of TYPE/NAME
        #[arg(long = "for")]
        object: Option<String>,
        /// Normal or Warning
        #[arg(long, value_delimiter = ',')]
        types: Vec<String>,
        /// In all namespaces
        #[arg(short = 'A', long)]
        all_namespaces: bool,
    },
    /// Explain what is stuck, and how to fix it
    #[command(mut_args = without("all filename ignore-not-found kustomize recursive"))]
    Why(Targets),
    /// Create or update the objects in files
    #[command(mut_args = without("save-config"))]
    Apply(Manifests),
    /// Show what apply would change
    Diff(Sources),
    /// Create the objects in files, or one from flags
    #[command(args_conflicts_with_subcommands = false)]
    Create {
        #[command(flatten)]
        manifests: Manifests,
        #[command(subcommand)]
        generator: Option<CreateCommand>,
    },
    /// Replace objects with those in files
    #[command(mut_args = without("record"))]
    Replace {
        #[command(flatten)]
        manifests: Manifests,
        /// Delete them and create them again
        #[arg(long)]
        force: bool,
    },
    /// Create a pod
    Run(Run),
    /// Create a Service for a pod or a workload
    #[command(mut_args = without(SELECTORS))]
    #[command(mut_args = without("filename kustomize recursive"))]
    Expose(Expose),
    /// Change objects in the editor, or with $KUBE_EDITOR
    #[command(mut_args = without(SELECTORS))]
    Edit(Targets),
    /// Change fields of an object
    #[command(mut_args = without(SELECTORS))]
    Patch(Patch),
    /// Set KEY=VALUE or remove KEY- in the labels
    #[command(mut_args = without("ignore-not-found"))]
    Label(Changes),
    /// Set KEY=VALUE or remove KEY- in the annotations
    #[command(mut_args = without("ignore-not-found"))]
    Annotate(Changes),
    /// Change the containers of a pod or a workload
    #[command(subcommand)]
    #[command(mut_subcommands = each_without("all-namespaces field-selector ignore-not-found overwrite"))]
    Set(Set),
    /// Delete objects
    Delete(Delete),
    /// Set the number of replicas
    #[command(mut_args = without("all-namespaces field-selector ignore-not-found"))]
    Scale {
        #[command(flatten)]
        targets: Targets,
        /// The new number
        #[arg(long, allow_negative_numbers = true)]
        replicas: u32,
    },
    /// Restart, pause, watch, list or undo rollouts
    #[command(subcommand)]
    #[command(mut_subcommands = each_without("all all-namespaces field-selector ignore-not-found"))]
    Rollout(RolloutCommand),
    /// Wait for objects
    #[command(mut_args = without("ignore-not-found kustomize"))]
    Wait {
        #[command(flatten)]
        targets: Targets,
        /// `create`, `delete`, `condition=TYPE` or `jsonpath={.field}=VALUE`
        #[arg(long = "for")]
        condition: String,
        /// How long to wait
        #[arg(long, value_parser = duration, default_value = "30s")]
        timeout: Millis,
    },
    /// Run a command in a container
    Exec(Exec),
    /// Print the log of a container
    Logs(Logs),
    /// Copy files from or to a container
    Cp {
        /// PATH or [NAMESPACE/]POD:PATH
        #[allow(rustdoc::broken_intra_doc_links, reason = "this is a usage line")]
        source: String,
        /// The destination: a pod's path if the source is local, and a local path otherwise
        target: String,
        /// The container, if not the first
        #[arg(short, long)]
        container: Option<String>,
    },
    /// Make a port of a pod reachable at localhost
    PortForward {
        /// POD or TYPE/NAME
        pod: String,
        /// PORT or LOCAL:REMOTE
        ports: String,
    },
    /// Mark nodes as unschedulable
    Cordon(Nodes),
    /// Mark nodes as schedulable
    Uncordon(Nodes),
    /// Cordon nodes and evict their pods
    Drain(Drain),
    /// Add KEY=VALUE:EFFECT to nodes, or remove KEY-
    #[command(mut_args = without("all-namespaces field-selector ignore-not-found"))]
    #[command(mut_args = without("dry-run filename kustomize output record recursive"))]
    Taint(Changes),
    /// Show the context, or change its namespace
    #[command(subcommand)]
    Config(Config),
    /// List the fields of a kind, and their types
    Explain {
        /// A type or a field, such as pvc.spec.resources
        field: String,
        /// Include the fields of the fields
        #[arg(long)]
        recursive: bool,
    },
    /// Fail to show resource usage, because there is no metrics server
    #[command(subcommand)]
    Top(Top),
    /// List the simulated kinds
    ApiResources {
        /// Only namespaced kinds (true) or cluster-scoped kinds (false)
        #[arg(long, require_equals = true)]
        namespaced: Option<bool>,
    },
    /// Print the address of the control plane
    ClusterInfo,
    /// Print the simulated version
    Version {
        /// Only the version of kubectl
        #[arg(long)]
        client: bool,
    },
}

#[derive(Args, Clone, Default)]
pub(crate) struct Sources {
    /// A file, a directory, or - for the standard input
    #[arg(short, long, value_delimiter = ',')]
    pub(crate) filename: Vec<String>,
    /// Include subdirectories
    #[arg(short = 'R', long)]
    pub(crate) recursive: bool,
    /// A directory with a kustomization.yaml
    #[arg(short, long)]
    pub(crate) kustomize: Option<String>,
}

impl Sources {
    pub(crate) fn is_empty(&self) -> bool {
        self.filename.is_empty() && self.kustomize.is_none()
    }
}

#[derive(Args, Clone, Default)]
pub(crate) struct Targets {
    /// TYPE[,TYPE…] [NAME…], or TYPE/NAME…
    #[allow(rustdoc::broken_intra_doc_links, reason = "this is a usage line")]
    pub(crate) operands: Vec<String>,
    #[command(flatten)]
    pub(crate) sources: Sources,
    /// The objects with these labels
    #[arg(short = 'l', long)]
    pub(crate) selector: Option<LabelSelector>,
    /// The objects with these fields
    #[arg(long, value_delimiter = ',')]
    pub(crate) field_selector: Vec<String>,
    /// In all namespaces
    #[arg(short = 'A', long)]
    pub(crate) all_namespaces: bool,
    /// All objects of the types
    #[arg(long)]
    pub(crate) all: bool,
    /// Do not fail if an object is missing
    #[arg(long)]
    pub(crate) ignore_not_found: bool,
}

/// How a request is sent and reported.
#[derive(Args, Clone, Default)]
pub(crate) struct Sending {
    /// Change nothing
    #[arg(long, global = true, require_equals = true, num_args = 0..=1, default_missing_value = "client")]
    pub(crate) dry_run: Option<DryRun>,
    /// Print the result as yaml, json, name or jsonpath=…
    #[arg(short, long, global = true)]
    pub(crate) output: Option<String>,
    /// Record the command line in the rollout history
    #[arg(long)]
    pub(crate) record: bool,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub(crate) enum DryRun {
    Client,
    Server,
}

#[derive(Args)]
pub(crate) struct Manifests {
    #[command(flatten)]
    pub(crate) sources: Sources,
    /// Keep the manifest for a later `apply`
    #[arg(long, global = true)]
    pub(crate) save_config: bool,
    /// How to treat unknown fields
    #[arg(long, global = true, require_equals = true, num_args = 0..=1)]
    #[arg(default_value = "strict", default_missing_value = "strict")]
    pub(crate) validate: FieldValidation,
    #[command(flatten)]
    pub(crate) sending: Sending,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub(crate) enum FieldValidation {
    #[value(alias = "true")]
    Strict,
    Warn,
    #[value(alias = "false")]
    Ignore,
}

#[derive(Args, Default)]
pub(crate) struct Get {
    #[command(flatten)]
    pub(crate) targets: Targets,
    /// wide, yaml, json, name, jsonpath=…, go-template=… or custom-columns=…
    #[arg(short, long, default_value = "", hide_default_value = true)]
    pub(crate) output: String,
    /// A Go template, or the template of -o
    #[arg(long)]
    pub(crate) template: Option<String>,
    /// The JSONPath of a field
    #[arg(long)]
    pub(crate) sort_by: Option<String>,
    /// Add a column with all labels
    #[arg(long)]
    pub(crate) show_labels: bool,
    /// Add a column for each of these labels
    #[arg(short = 'L', long, value_delimiter = ',')]
    pub(crate) label_columns: Vec<String>,
    /// status or scale
    #[arg(long)]
    pub(crate) subresource: Option<String>,
    /// Omit the first line
    #[arg(long)]
    pub(crate) no_headers: bool,
    /// Show the transitions since the last change, and those that follow
    #[arg(short, long)]
    pub(crate) watch: bool,
}

#[derive(Subcommand)]
pub(crate) enum CreateCommand {
    /// Create a ConfigMap
    #[command(alias = "cm")]
    Configmap(Entries),
    /// Create a CronJob
    #[command(alias = "cj", mut_args = without("port"))]
    Cronjob {
        #[command(flatten)]
        container: NewContainer,
        /// When it runs, in the format of cron
        #[arg(long)]
        schedule: String,
        /// OnFailure or Never
        #[arg(long, default_value = "OnFailure")]
        restart: String,
    },
    /// Create a Deployment
    #[command(alias = "deploy")]
    Deployment {
        #[command(flatten)]
        container: NewContainer,
        /// The number of pods
        #[arg(short, long, default_value_t = 1)]
        replicas: u32,
    },
    /// Create a Job
    #[command(mut_arg("image", |image| image.required(false).default_value("").hide_default_value(true)))]
    #[command(mut_args = without("port"))]
    Job {
        #[command(flatten)]
        container: NewContainer,
        /// cronjob/NAME, instead of an image
        #[arg(long, conflicts_with = "words")]
        from: Option<String>,
    },
    /// Create a Namespace
    #[command(alias = "ns")]
    Namespace {
        /// Its name
        name: String,
    },
    /// Create a PodDisruptionBudget
    #[command(alias = "pdb")]
    Poddisruptionbudget(Budget),
    /// Create a ResourceQuota
    #[command(alias = "resourcequota")]
    Quota {
        /// Its name
        name: String,
        /// RESOURCE=QUANTITY,…
        #[arg(long, value_delimiter = ',')]
        hard: Vec<String>,
        /// The pods that it covers, such as BestEffort
        #[arg(long, value_delimiter = ',')]
        scopes: Vec<String>,
    },
    /// Create a Secret
    #[command(subcommand)]
    Secret(Secret),
    /// Create a ServiceAccount
    #[command(alias = "sa")]
    Serviceaccount {
        /// Its name
        name: String,
    },
}

#[derive(Subcommand)]
pub(crate) enum Secret {
    /// From files and literals
    Generic(Entries),
}

#[derive(Args)]
pub(crate) struct Budget {
    /// Its name
    pub(crate) name: String,
    /// The labels of its pods
    #[arg(long)]
    pub(crate) selector: Option<LabelSelector>,
    /// A number or a percentage
    #[arg(long)]
    pub(crate) min_available: Option<String>,
    /// A number or a percentage
    #[arg(long)]
    pub(crate) max_unavailable: Option<String>,
}

#[derive(Args)]
pub(crate) struct Entries {
    /// The name of the object
    pub(crate) name: String,
    /// KEY=VALUE
    #[arg(long)]
    pub(crate) from_literal: Vec<String>,
    /// PATH, KEY=PATH or a directory
    #[arg(long, value_delimiter = ',')]
    pub(crate) from_file: Vec<String>,
    /// A file with lines of KEY=VALUE
    #[arg(long)]
    pub(crate) from_env_file: Vec<String>,
}

#[derive(Args)]
pub(crate) struct NewContainer {
    /// The name of the object
    pub(crate) name: String,
    /// The command, after --
    pub(crate) words: Vec<String>,
    /// The image of the container
    #[arg(long)]
    pub(crate) image: String,
    /// The port on which it listens
    #[arg(long)]
    pub(crate) port: Option<u16>,
}

#[derive(Args)]
pub(crate) struct Run {
    #[command(flatten)]
    pub(crate) container: NewContainer,
    #[command(flatten)]
    pub(crate) sending: Sending,
    #[command(flatten)]
    pub(crate) streams: StreamFlags,
    /// Use the words after -- as the container's command, not as its arguments
    #[arg(long)]
    pub(crate) command: bool,
    /// NAME=VALUE
    #[arg(long)]
    pub(crate) env: Vec<String>,
    /// KEY=VALUE,…
    #[arg(short, long, value_delimiter = ',')]
    pub(crate) labels: Vec<String>,
    /// The restart policy
    #[arg(long, default_value = "Always")]
    pub(crate) restart: String,
    /// The image pull policy
    #[arg(long)]
    pub(crate) image_pull_policy: Option<String>,
    /// A JSON merge patch for the pod
    #[arg(long)]
    pub(crate) overrides: Option<String>,
    /// Show its output, and wait for it
    #[arg(long)]
    pub(crate) attach: bool,
    /// Delete the pod afterwards
    #[arg(long)]
    pub(crate) rm: bool,
}

#[derive(Args)]
pub(crate) struct Expose {
    #[command(flatten)]
    pub(crate) targets: Targets,
    #[command(flatten)]
    pub(crate) sending: Sending,
    /// The name of the Service
    #[arg(long)]
    pub(crate) name: Option<String>,
    /// Its port
    #[arg(long)]
    pub(crate) port: Option<u16>,
    /// The port of the container
    #[arg(long)]
    pub(crate) target_port: Option<u16>,
    /// ClusterIP, NodePort or LoadBalancer
    #[arg(long = "type")]
    pub(crate) kind: Option<String>,
}

#[derive(Args)]
pub(crate) struct StreamFlags {
    /// Pass the standard input on
    #[arg(short = 'i', long)]
    pub(crate) stdin: bool,
    /// Allocate a terminal
    #[arg(short, long)]
    pub(crate) tty: bool,
    /// Print only the output of the command
    #[arg(short, long)]
    pub(crate) quiet: bool,
}

#[derive(Args)]
pub(crate) struct Exec {
    /// POD or TYPE/NAME
    pub(crate) pod: String,
    /// The command, after --
    #[arg(required = true)]
    pub(crate) words: Vec<String>,
    /// The container, if not the first
    #[arg(short, long)]
    pub(crate) container: Option<String>,
    #[command(flatten)]
    pub(crate) streams: StreamFlags,
}

#[derive(Args)]
pub(crate) struct Logs {
    /// POD or TYPE/NAME
    #[arg(required_unless_present = "selector")]
    pub(crate) pod: Option<String>,
    /// The same as --container
    #[arg(conflicts_with = "container")]
    pub(crate) container_name: Option<String>,
    /// The container, if not the first
    #[arg(short, long)]
    pub(crate) container: Option<String>,
    /// The pods with these labels
    #[arg(short = 'l', long, conflicts_with = "pod")]
    pub(crate) selector: Option<LabelSelector>,
    /// Print the logs of every container
    #[arg(long)]
    pub(crate) all_containers: bool,
    /// Keep printing
    #[arg(short, long)]
    pub(crate) follow: bool,
    /// The log from before the last restart
    #[arg(short, long)]
    pub(crate) previous: bool,
    /// Only this many lines from the end
    #[arg(long, allow_negative_numbers = true)]
    pub(crate) tail: Option<isize>,
}

#[derive(Args)]
pub(crate) struct Patch {
    #[command(flatten)]
    pub(crate) targets: Targets,
    #[command(flatten)]
    pub(crate) sending: Sending,
    /// The patch, in JSON or YAML
    #[arg(short, long, required_unless_present = "patch_file")]
    pub(crate) patch: Option<String>,
    /// A file with the patch
    #[arg(long)]
    pub(crate) patch_file: Option<String>,
    /// status or scale
    #[arg(long)]
    pub(crate) subresource: Option<String>,
    /// The format of the patch
    #[arg(long = "type", default_value = "strategic")]
    pub(crate) format: PatchFormat,
}

#[derive(Clone, Copy, ValueEnum)]
pub(crate) enum PatchFormat {
    Strategic,
    Merge,
    Json,
}

/// The arguments of a verb whose operands end with changes such as `KEY=VALUE` or `KEY-`.
#[derive(Args)]
pub(crate) struct Changes {
    #[command(flatten)]
    pub(crate) targets: Targets,
    #[command(flatten)]
    pub(crate) sending: Sending,
    /// Replace an existing value
    #[arg(long)]
    pub(crate) overwrite: bool,
}

#[derive(Subcommand)]
pub(crate) enum Set {
    /// Set CONTAINER=IMAGE
    Image(Changes),
    /// Set NAME=VALUE or remove NAME- in the environment
    #[command(mut_args = without("record"))]
    Env {
        #[command(flatten)]
        changes: Changes,
        /// The container, if not all
        #[arg(short, long, default_value = "*", hide_default_value = true)]
        containers: String,
    },
}

#[derive(Subcommand)]
pub(crate) enum Top {
    /// The resource usage of nodes
    #[command(aliases = ["nodes", "no"])]
    Node(Unread),
    /// The resource usage of pods
    #[command(aliases = ["pods", "po"])]
    Pod(Unread),
}

#[derive(Args)]
pub(crate) struct Unread {
    /// Names and flags, which make no difference
    #[arg(allow_hyphen_values = true)]
    arguments: Vec<String>,
}

#[derive(Args)]
pub(crate) struct Delete {
    #[command(flatten)]
    pub(crate) targets: Targets,
    /// Do not wait for the kubelet
    #[arg(long)]
    pub(crate) force: bool,
    /// The seconds that a pod has to stop
    #[arg(long)]
    pub(crate) grace_period: Option<u64>,
    /// The same as --grace-period=1
    #[arg(long)]
    pub(crate) now: bool,
    /// For the dependents: background, foreground or orphan
    #[arg(long, require_equals = true, num_args = 0..=1, default_missing_value = "background")]
    #[arg(hide_possible_values = true)]
    #[arg(value_parser = ["background", "foreground", "orphan", "true", "false"])]
    pub(crate) cascade: Option<String>,
    /// Wait until the objects are gone, unless --wait=false
    #[arg(long, default_value = "true")]
    pub(crate) wait: bool,
    /// How long to wait
    #[arg(long, value_parser = duration)]
    pub(crate) timeout: Option<Millis>,
    /// Change nothing
    #[arg(long, require_equals = true)]
    pub(crate) dry_run: Option<DryRun>,
}

#[derive(Subcommand)]
pub(crate) enum RolloutCommand {
    /// List the revisions
    History {
        #[command(flatten)]
        targets: Targets,
        /// Show the pod template of this revision
        #[arg(long)]
        revision: Option<u64>,
    },
    /// Keep a Deployment from rolling out changes
    Pause(Targets),
    /// Resume a paused Deployment
    Resume(Targets),
    /// Replace the pods
    Restart(Targets),
    /// Wait until the rollout has finished
    Status {
        #[command(flatten)]
        targets: Targets,
        /// How long to wait
        #[arg(long, value_parser = duration)]
        timeout: Option<Millis>,
        /// Wait until it is complete, unless --watch=false
        #[arg(short, long, default_value = "true")]
        watch: bool,
    },
    /// Return to the previous pod template
    Undo {
        #[command(flatten)]
        targets: Targets,
        /// Return to this revision instead
        #[arg(long, default_value_t = 0)]
        to_revision: u64,
    },
}

#[derive(Args)]
pub(crate) struct Nodes {
    /// The names of the nodes
    #[arg(required_unless_present = "selector")]
    pub(crate) names: Vec<String>,
    /// The nodes with these labels
    #[arg(short = 'l', long)]
    pub(crate) selector: Option<LabelSelector>,
}

#[derive(Args)]
pub(crate) struct Drain {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// Also evict the pods that have no controller
    #[arg(long)]
    pub(crate) force: bool,
    /// Leave the pods of DaemonSets
    #[arg(long)]
    pub(crate) ignore_daemonsets: bool,
    /// Also evict the pods that have an emptyDir
    #[arg(long, alias = "delete-local-data")]
    pub(crate) delete_emptydir_data: bool,
    /// Ignored, because pods stop within seconds
    #[arg(long, allow_negative_numbers = true)]
    grace_period: Option<i64>,
    /// Ignore PodDisruptionBudgets
    #[arg(long)]
    pub(crate) disable_eviction: bool,
    /// How long to wait
    #[arg(long, value_parser = duration)]
    pub(crate) timeout: Option<Millis>,
}

#[derive(Subcommand)]
pub(crate) enum Config {
    /// Print the name of the context
    CurrentContext,
    /// List the only context
    GetContexts,
    /// Select the only context
    UseContext {
        /// Its name
        name: String,
    },
    /// Make --namespace the default
    SetContext {
        /// The name of the context
        #[arg(required_unless_present = "current")]
        name: Option<String>,
        /// The current context
        #[arg(long)]
        current: bool,
    },
}

/// Hides these flags, separated by spaces, from a verb that shares its struct with other verbs. Use
/// it for flags that the verb lacks in kubectl, or that are not simulated for it. Parsing rejects
/// every hidden flag.
pub(super) fn without(flags: &'static str) -> impl Fn(Arg) -> Arg {
    move |argument| {
        let is_listed = flags
            .split(' ')
            .any(|flag| argument.get_long() == Some(flag));
        let is_hidden = is_listed || argument.is_hide_set();
        argument.hide(is_hidden)
    }
}

/// Does the same for each subcommand of a verb.
fn each_without(flags: &'static str) -> impl Fn(Command) -> Command {
    move |subcommand| subcommand.mut_args(without(flags))
}

/// Parses a number of seconds, or a duration such as `1m30s`.
fn duration(text: &str) -> Result<Millis, &'static str> {
    let seconds = text.parse().ok().or_else(|| parse_age(text));
    seconds
        .map(|seconds: u64| Millis(seconds.saturating_mul(1000)))
        .ok_or("expected a duration such as 30s or 5m")
}
