//! Serves the page to the one who started the program, and to nobody else.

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

/// How long a request for the next change is held.
const LONG_POLL: Duration = Duration::from_secs(25);

const HEADERS: [(&str, &str); 4] = [
    (
        "content-security-policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'",
    ),
    // The address is the secret.
    ("referrer-policy", "no-referrer"),
    ("cache-control", "no-store"),
    ("x-content-type-options", "nosniff"),
];

/// A port of the loopback, and the token that opens it.
pub struct Server {
    listener: TcpListener,
    token: String,
    port: u16,
}

impl Server {
    /// Takes a port; for 0, any that is free.
    ///
    /// # Errors
    /// When it is in use.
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

    /// What is opened in a browser.
    #[must_use]
    pub fn address(&self) -> String {
        format!("http://127.0.0.1:{}/{}/", self.port, self.token)
    }

    /// Answers for ever.
    ///
    /// # Errors
    /// When the port is lost.
    pub async fn serve(self, session: Arc<Session>) -> io::Result<()> {
        let typed = |kind| [(header::CONTENT_TYPE, kind)];
        let style = [BASE_STYLE, PAGE_STYLE, include_str!("watch.css")].concat();
        let routes = Router::new()
            .route("/{token}/", get(page))
            .route("/{token}/recording.jsonl", get(recording))
            .route("/{token}/watch.css", get((typed("text/css"), style)))
            .route("/{token}/watch.js", get((typed("text/javascript"), include_str!("watch.js"))))
            .layer(from_fn_with_state((self.token, self.port), guard))
            .with_state(session);
        axum::serve(self.listener, routes).await
    }
}

/// The token keeps out other users of the machine; Host and Origin keep out other sites in the
/// user's browser, also those whose name has come to mean 127.0.0.1.
async fn guard(State((token, port)): State<(String, u16)>, request: Request, next: Next) -> Response {
    let ours = |scheme: &str, value: &HeaderValue| {
        ["127.0.0.1", "localhost"].iter().any(|host| *value == format!("{scheme}{host}:{port}"))
    };
    let given = request.uri().path().split('/').nth(1).unwrap_or_default();
    let allowed = request.headers().get(header::HOST).is_some_and(|host| ours("", host))
        && request.headers().get(header::ORIGIN).is_none_or(|origin| ours("http://", origin))
        && given.as_bytes().ct_eq(token.as_bytes()).into();
    if !allowed {
        return (StatusCode::FORBIDDEN, "Open the address that `tsunagu watch` printed.\n").into_response();
    }
    (HEADERS, next.run(request).await).into_response()
}

#[derive(Deserialize)]
struct Poll {
    /// The version that the browser has: the answer waits for another.
    after: Option<u64>,
}

async fn page(
    State(session): State<Arc<Session>>,
    Query(route): Query<Route>,
    Query(poll): Query<Poll>,
) -> Result<Html<String>, StatusCode> {
    let mut status = session.status();
    let _ =
        tokio::time::timeout(LONG_POLL, status.wait_for(|status| Some(status.version) != poll.after)).await;
    // Playing the model takes a while, and Yew's components stay on one thread.
    let render = move || {
        Handle::current().block_on(LocalSet::new().run_until(page::document(View::new(&session, route))))
    };
    spawn_blocking(render).await.map(Html).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)
}

async fn recording(State(session): State<Arc<Session>>) -> impl IntoResponse {
    let saved = spawn_blocking(move || session.recording().save()).await;
    ([(header::CONTENT_TYPE, "application/jsonl")], saved.map_err(|_| StatusCode::INTERNAL_SERVER_ERROR))
}
