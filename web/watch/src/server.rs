//! Serves the page only to the user who started the process.

use crate::page::{self, View};
use crate::route::Route;
use axum::Router;
use axum::extract::{Query, Request, State};
use axum::http::{HeaderValue, StatusCode, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use serde::Deserialize;
use std::io;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;
use subtle::ConstantTimeEq;
use tokio::net::TcpListener;
use tokio::runtime::Handle;
use tokio::task::{LocalSet, spawn_blocking};
use tsunagu_live::Session;
use tsunagu_ui::style::{BASE_STYLE, PAGE_STYLE};

/// How long a long-poll request waits for the next change. It must be well below
/// `MAX_SILENCE_MS` in `watch.js`.
const LONG_POLL: Duration = Duration::from_secs(4);

const HEADERS: [(&str, &str); 4] = [
    (
        "content-security-policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'",
    ),
    // The URL contains the secret token.
    ("referrer-policy", "no-referrer"),
    ("cache-control", "no-store"),
    ("x-content-type-options", "nosniff"),
];

/// A server on a loopback port, protected by a random token.
pub struct Server {
    listener: TcpListener,
    token: String,
    port: u16,
}

impl Server {
    /// Binds to `port`, or to any free port if it is 0.
    ///
    /// # Errors
    /// Returns an error if the port is in use.
    pub async fn bind(port: u16) -> io::Result<Server> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await?;
        let mut random = [0; 16];
        getrandom::fill(&mut random)?;
        Ok(Server {
            port: listener.local_addr()?.port(),
            listener,
            token: format!("{:032x}", u128::from_le_bytes(random)),
        })
    }

    /// Returns the URL to open in a browser.
    #[must_use]
    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}/{}/", self.port, self.token)
    }

    /// Serves requests indefinitely.
    ///
    /// # Errors
    /// Returns an error if the listener fails.
    pub async fn serve(self, session: Arc<Session>) -> io::Result<()> {
        let content_type = |kind| [(header::CONTENT_TYPE, kind)];
        let style = [
            BASE_STYLE,
            PAGE_STYLE,
            tsunagu_diagnosis_view::STYLE,
            include_str!("watch.css"),
        ]
        .concat();
        let routes = Router::new()
            .route("/{token}/", get(page))
            .route("/{token}/recording.jsonl", get(recording))
            .route("/{token}/watch.css", get((content_type("text/css"), style)))
            .route(
                "/{token}/watch.js",
                get((content_type("text/javascript"), include_str!("watch.js"))),
            )
            .layer(from_fn_with_state((self.token, self.port), guard))
            .with_state(session);
        axum::serve(self.listener, routes).await
    }
}

/// Rejects unauthorized requests. The token keeps out other users of the machine. The Host and
/// Origin checks keep out other sites in the user's browser, including those that use DNS rebinding
/// to 127.0.0.1.
async fn guard(
    State((token, port)): State<(String, u16)>,
    request: Request,
    next: Next,
) -> Response {
    let is_own_origin = |scheme: &str, value: &HeaderValue| {
        ["127.0.0.1", "localhost"]
            .iter()
            .any(|host| *value == format!("{scheme}{host}:{port}"))
    };
    let request_token = request.uri().path().split('/').nth(1).unwrap_or_default();
    let headers = request.headers();
    let host_ok = headers
        .get(header::HOST)
        .is_some_and(|host| is_own_origin("", host));
    let origin_ok = headers
        .get(header::ORIGIN)
        .is_none_or(|origin| is_own_origin("http://", origin));
    let token_ok = bool::from(request_token.as_bytes().ct_eq(token.as_bytes()));
    if !(host_ok && origin_ok && token_ok) {
        return (
            StatusCode::FORBIDDEN,
            "Open the URL that `tsunagu watch` printed.\n",
        )
            .into_response();
    }
    (HEADERS, next.run(request).await).into_response()
}

#[derive(Deserialize)]
struct Poll {
    /// The version that the browser already has. The response is held until there is a different
    /// one.
    after: Option<u64>,
}

async fn page(
    State(session): State<Arc<Session>>,
    Query(route): Query<Route>,
    Query(poll): Query<Poll>,
) -> Result<Html<String>, StatusCode> {
    let mut status = session.status();
    let changed = status.wait_for(|status| Some(status.version) != poll.after);
    // After a timeout, the unchanged page is rendered.
    let _ = tokio::time::timeout(LONG_POLL, changed).await;

    // Simulation is slow and Yew components are not `Send`, so render on a blocking thread.
    let render = move || {
        Handle::current()
            .block_on(LocalSet::new().run_until(page::render(View::new(&session, route))))
    };
    spawn_blocking(render)
        .await
        .map(Html)
        .map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)
}

async fn recording(State(session): State<Arc<Session>>) -> impl IntoResponse {
    let jsonl = spawn_blocking(move || session.to_jsonl()).await;
    (
        [(header::CONTENT_TYPE, "application/jsonl")],
        jsonl.map_err(|_| StatusCode::INTERNAL_SERVER_ERROR),
    )
}
