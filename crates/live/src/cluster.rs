//! All communication with the API server.

use crate::Time;
use crate::object::{NAMESPACES, Object, WATCHED, WatchedKind};
use crate::recording::{Recording, Source};
use anyhow::{Context, Result, bail, ensure};
use futures::{StreamExt, future, stream};
use http::StatusCode;
use kube::api::{Api, ApiResource, DynamicObject, ListParams, PartialObjectMeta};
use kube::config::{KubeConfigOptions, Kubeconfig, KubeconfigError};
use kube::core::DynamicResourceScope;
use kube::runtime::watcher::{self, Event};
use kube::{Client, Config, Resource};
use serde::de::DeserializeOwned;
use std::convert::Infallible;
use std::fmt::Debug;
use std::io::ErrorKind;
use std::path::Path;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tokio::time::{sleep, timeout};
use tsunagu_kubectl::observed::Kind;

/// The number of objects per list page, the same as kubectl's default.
const PAGE_SIZE: u32 = 500;
/// The timeout for a version request.
const PING_TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout for one list page.
const LIST_TIMEOUT: Duration = Duration::from_secs(60);
/// The interval between version requests during a watch.
const PING_INTERVAL: Duration = Duration::from_secs(2);
/// The largest clock skew that is ignored, in milliseconds.
const MAX_IGNORED_SKEW: Time = 3000;

/// A connection to a cluster whose API server has responded.
#[derive(Clone)]
pub struct Cluster {
    client: Client,
    source: Source,
    /// How far the server's clock is ahead of the local clock, in milliseconds.
    skew: Time,
}

/// An update from the watches.
pub(crate) enum Update {
    /// A full list of objects, sent at the start and after a reconnect.
    Listed(Vec<Object>),
    Applied(Object),
    Deleted(Object),
}

impl Cluster {
    /// Connects as kubectl would with `--kubeconfig` and `--context`.
    ///
    /// # Errors
    /// If the configuration cannot be loaded or the API server does not respond.
    pub async fn connect(kubeconfig: Option<&Path>, context: Option<&str>) -> Result<Cluster> {
        let explicit_context = context.is_some();
        let (config, context) = load_config(kubeconfig, context).await?;
        let address = config.cluster_url.clone();
        let kubeconfig = kubeconfig.map(|path| path.display().to_string());
        let source = Source {
            context,
            explicit_context,
            kubeconfig,
            ..Source::default()
        };
        let mut cluster = Cluster {
            client: config.try_into()?,
            source,
            skew: 0,
        };

        let date = cluster
            .ping()
            .await
            .with_context(|| format!("cannot connect to {address}"))?;
        // Ignore a small skew: the `Date` header has a resolution of one second, and the response
        // took time to arrive.
        cluster.skew = date
            .map(|date| date - cluster.now())
            .filter(|skew| skew.abs() > MAX_IGNORED_SKEW)
            .unwrap_or(0);
        Ok(cluster)
    }

    /// Returns the default namespace of the context.
    #[must_use]
    pub fn namespace(&self) -> &str {
        self.client.default_namespace()
    }

    /// Returns the current time according to the cluster's clock.
    pub(crate) fn now(&self) -> Time {
        unix_millis(SystemTime::now()) + self.skew
    }

    /// Pings the API server and returns its time from the `Date` header, if present.
    async fn ping(&self) -> Result<Option<Time>> {
        let request = http::Request::get("/version").body(Vec::new().into())?;
        let response = timeout(PING_TIMEOUT, self.client.send(request))
            .await?
            .map_err(root_cause)?;
        let date = response
            .headers()
            .get(http::header::DATE)
            .and_then(|date| date.to_str().ok());
        Ok(date
            .and_then(|date| httpdate::parse_http_date(date).ok())
            .map(unix_millis))
    }

    fn api<K>(&self, kind: &WatchedKind, namespace: Option<&str>) -> Api<K>
    where
        K: Resource<DynamicType = ApiResource, Scope = DynamicResourceScope>,
    {
        match namespace.filter(|_| kind.namespaced) {
            Some(namespace) => {
                Api::namespaced_with(self.client.clone(), namespace, &kind.resource())
            }
            None => Api::all_with(self.client.clone(), &kind.resource()),
        }
    }

    /// Reads the current state of one namespace, or of all namespaces. Kinds that the user may not
    /// list are skipped and recorded in [`Source::forbidden`].
    ///
    /// # Errors
    /// If a request fails, or if the user may not list pods.
    pub async fn read(&self, namespace: Option<&str>) -> Result<Recording> {
        let lists = WATCHED.iter().map(|kind| {
            let api = self.api::<DynamicObject>(kind, namespace);
            list(api, ListParams::default(), |item| kind.convert(item))
        });
        let mut objects = Vec::new();
        let mut forbidden = Vec::new();
        for (kind, list) in WATCHED.iter().zip(future::join_all(lists).await) {
            match list {
                Ok(list) => objects.extend(list),
                Err(error) if has_code(&error, StatusCode::FORBIDDEN) && kind.plural != "pods" => {
                    forbidden.push(kind.plural.into())
                }
                Err(error) => {
                    return Err(root_cause(error).context(format!("cannot list {}", kind.plural)));
                }
            }
        }
        let source = Source {
            namespace: namespace.map(Into::into),
            forbidden,
            ..self.source.clone()
        };
        Ok(Recording::new(source, self.now(), objects))
    }

    /// Lists the names of the objects of one kind, in one namespace or in all. Only their metadata
    /// is transferred. Returns `None` if the user may not list them.
    ///
    /// # Errors
    /// If a request fails for another reason, or if `kind` is [`Kind::Other`].
    pub async fn names(&self, kind: Kind, namespace: Option<&str>) -> Result<Option<Vec<String>>> {
        let kind = WatchedKind::of(kind).context("cannot list objects of an unknown kind")?;
        self.list_names(kind, namespace).await
    }

    /// Lists the names of the namespaces. Returns `None` if the user may not list them.
    ///
    /// # Errors
    /// If a request fails for another reason.
    pub async fn namespaces(&self) -> Result<Option<Vec<String>>> {
        self.list_names(&NAMESPACES, None).await
    }

    async fn list_names(
        &self,
        kind: &WatchedKind,
        namespace: Option<&str>,
    ) -> Result<Option<Vec<String>>> {
        let api = self.api::<PartialObjectMeta<DynamicObject>>(kind, namespace);
        match list(api, ListParams::default(), |item| item.metadata.name).await {
            Ok(names) => Ok(Some(names)),
            Err(error) if has_code(&error, StatusCode::FORBIDDEN) => Ok(None),
            Err(error) => Err(root_cause(error).context(format!("cannot list {}", kind.plural))),
        }
    }

    /// Calls `on_update` with a full list and then with each change until the connection is lost.
    /// Returns the error that ended the watch.
    pub(crate) async fn watch(
        &self,
        source: &Source,
        on_update: impl FnMut(Update),
    ) -> anyhow::Error {
        // Ping regularly, because a watch cannot distinguish a dead connection from an idle
        // cluster.
        let pings = async {
            loop {
                sleep(PING_INTERVAL).await;
                if let Err(error) = self.ping().await {
                    return error;
                }
            }
        };
        tokio::select! {
            Err(error) = self.stream_updates(source, on_update) => error,
            error = pings => error,
        }
    }

    /// Watches every allowed kind until one of the watches fails or restarts.
    async fn stream_updates(
        &self,
        source: &Source,
        mut on_update: impl FnMut(Update),
    ) -> Result<Infallible> {
        let mut events = stream::SelectAll::new();
        for kind in source.allowed_kinds() {
            let watch = watcher::watcher(
                self.api::<DynamicObject>(kind, source.namespace.as_deref()),
                watcher::Config::default().page_size(PAGE_SIZE),
            );
            events.push(watch.map(move |event| (kind, event)).boxed());
        }

        // A partial state would give wrong diagnoses, so report nothing until every kind has been
        // listed.
        let mut pending_lists = events.len();
        let mut listed = Vec::new();
        let mut changes = Vec::new();
        while let Some((kind, event)) = events.next().await {
            match event.map_err(root_cause)? {
                Event::Init => {}
                Event::InitApply(object) => listed.extend(kind.convert(object)),
                // A watch has restarted and listed its objects again.
                Event::InitDone if pending_lists == 0 => break,
                Event::InitDone => {
                    pending_lists -= 1;
                    if pending_lists == 0 {
                        on_update(Update::Listed(std::mem::take(&mut listed)));
                    }
                }
                Event::Apply(object) => changes.extend(kind.convert(object).map(Update::Applied)),
                Event::Delete(object) => changes.extend(kind.convert(object).map(Update::Deleted)),
            }
            if pending_lists == 0 {
                changes.drain(..).for_each(&mut on_update);
            }
        }
        bail!("the watch ended")
    }
}

/// Lists objects page by page, and keeps only what `convert` returns for each.
async fn list<K: Clone + Debug + DeserializeOwned + Resource, T>(
    api: Api<K>,
    params: ListParams,
    convert: impl Fn(K) -> Option<T>,
) -> Result<Vec<T>> {
    let mut params = params.limit(PAGE_SIZE);
    let mut items = Vec::new();
    loop {
        let page = timeout(LIST_TIMEOUT, api.list(&params)).await??;
        items.extend(page.items.into_iter().filter_map(&convert));
        params.continue_token = page.metadata.continue_.filter(|token| !token.is_empty());
        if params.continue_token.is_none() {
            return Ok(items);
        }
    }
}

/// Returns whether the API server answered with this status code.
fn has_code(error: &anyhow::Error, code: StatusCode) -> bool {
    matches!(error.downcast_ref(), Some(kube::Error::Api(status)) if status.code == code)
}

/// Loads the client configuration, and returns it with the name of its context. Falls back to the
/// in-cluster configuration if there is no kubeconfig and none was requested.
async fn load_config(kubeconfig: Option<&Path>, context: Option<&str>) -> Result<(Config, String)> {
    const HINT: &str = "To use a cluster, set KUBECONFIG or pass --kubeconfig, as for kubectl.\n\
        To use saved kubectl output instead, run: tsunagu why FILE";
    let file = match kubeconfig.map_or_else(Kubeconfig::read, Kubeconfig::read_from) {
        Ok(file) => file,
        Err(error) => {
            if kubeconfig.is_none()
                && context.is_none()
                && let Ok(config) = Config::incluster()
            {
                return Ok((config, "in-cluster".into()));
            }
            match error {
                KubeconfigError::ReadConfig(error, path) if error.kind() == ErrorKind::NotFound => {
                    bail!("no kubeconfig found at {}\n{HINT}", path.display())
                }
                KubeconfigError::ReadConfig(error, path) => {
                    bail!("cannot read the kubeconfig {}: {error}", path.display())
                }
                KubeconfigError::FindPath => bail!("no kubeconfig found\n{HINT}"),
                error => bail!("{error}"),
            }
        }
    };
    let names: Vec<&str> = file.contexts.iter().map(|named| &*named.name).collect();
    ensure!(!names.is_empty(), "the kubeconfig has no contexts\n{HINT}");
    let choices = format!("Pass --context with one of: {}", names.join(", "));
    let context = match context.or(file.current_context.as_deref()) {
        None | Some("") => bail!("the kubeconfig has no current context\n{choices}"),
        Some(name) if names.contains(&name) => name.to_owned(),
        Some(name) => bail!("the kubeconfig has no context named {name}\n{choices}"),
    };
    let options = KubeConfigOptions {
        context: Some(context.clone()),
        ..KubeConfigOptions::default()
    };
    let config = Config::from_custom_kubeconfig(file, &options).await?;
    Ok((config, context))
}

/// Keeps only the root cause, because each layer of the client repeats the message of the layer
/// below.
fn root_cause(error: impl Into<anyhow::Error>) -> anyhow::Error {
    anyhow::Error::msg(error.into().root_cause().to_string())
}

fn unix_millis(time: SystemTime) -> Time {
    time.duration_since(UNIX_EPOCH)
        .map_or(0, |elapsed| elapsed.as_millis() as Time)
}
