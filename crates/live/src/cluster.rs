//! All communication with the API server.

use crate::Time;
use crate::object::{Object, WATCHED, WatchedKind};
use crate::recording::{Recording, Source};
use anyhow::{Context, Result, bail};
use futures::{StreamExt, future, stream};
use kube::api::{Api, DynamicObject, ListParams};
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::runtime::watcher::{self, Event};
use kube::{Client, Config};
use std::convert::Infallible;
use std::path::Path;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tokio::time::{sleep, timeout};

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

    fn api(&self, kind: &WatchedKind, namespace: Option<&str>) -> Api<DynamicObject> {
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
        let lists = future::join_all(WATCHED.iter().map(|kind| self.list(kind, namespace))).await;
        let mut objects = Vec::new();
        let mut forbidden = Vec::new();
        for (kind, list) in WATCHED.iter().zip(lists) {
            match list? {
                Ok(list) => objects.extend(list),
                Err(kube::Error::Api(status)) if status.code == 403 && kind.plural != "pods" => {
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

    /// Lists all objects of a kind. The outer error is a timeout; the inner error is a failed
    /// request.
    async fn list(
        &self,
        kind: &WatchedKind,
        namespace: Option<&str>,
    ) -> Result<kube::Result<Vec<Object>>> {
        let api = self.api(kind, namespace);
        let mut params = ListParams::default().limit(PAGE_SIZE);
        let mut objects = Vec::new();
        loop {
            let response = timeout(LIST_TIMEOUT, api.list(&params))
                .await
                .with_context(|| format!("cannot list {}", kind.plural))?;
            let page = match response {
                Ok(page) => page,
                Err(error) => return Ok(Err(error)),
            };
            objects.extend(page.items.into_iter().filter_map(|item| kind.convert(item)));
            params.continue_token = page.metadata.continue_.filter(|token| !token.is_empty());
            if params.continue_token.is_none() {
                return Ok(Ok(objects));
            }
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
                self.api(kind, source.namespace.as_deref()),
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

/// Loads the client configuration, and returns it with the name of its context. Falls back to the
/// in-cluster configuration if there is no kubeconfig and none was requested.
async fn load_config(kubeconfig: Option<&Path>, context: Option<&str>) -> Result<(Config, String)> {
    let file = match kubeconfig.map_or_else(Kubeconfig::read, Kubeconfig::read_from) {
        Ok(file) => file,
        Err(error) => {
            if kubeconfig.is_none()
                && context.is_none()
                && let Ok(config) = Config::incluster()
            {
                return Ok((config, "in-cluster".into()));
            }
            bail!("{error}");
        }
    };
    let context = context.map(String::from).or(file.current_context.clone());
    let options = KubeConfigOptions {
        context: context.clone(),
        ..KubeConfigOptions::default()
    };
    let config = Config::from_custom_kubeconfig(file, &options).await?;
    Ok((config, context.unwrap_or_default()))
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
