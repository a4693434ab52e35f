//! The page layout: the waiting objects, the timeline and the nodes.

use crate::diagnostics::WaitingObjects;
use crate::nodes::Nodes;
use crate::route::Route;
use crate::text::Label;
use crate::timeline::{History, Slider, format_time};
use std::rc::Rc;
use std::sync::Arc;
use tsunagu_i18n::Lang;
use tsunagu_live::text as messages;
use tsunagu_live::{Connection, Session, Snapshot, Source, Status, Time, Transition};
use tsunagu_ui::components::Brand;
use yew::LocalServerRenderer;
use yew::prelude::*;

/// The data for one render of the page.
pub(crate) struct View {
    pub(crate) lang: Lang,
    pub(crate) route: Route,
    pub(crate) status: Status,
    /// The snapshot at the time that the route selects.
    pub(crate) snapshot: Arc<Snapshot>,
    pub(crate) source: Source,
    /// The start and end of the recording.
    pub(crate) span: (Time, Time),
    pub(crate) transitions: Vec<Transition>,
}

impl View {
    pub(crate) fn new(session: &Session, route: Route) -> View {
        let status = session.status().borrow().clone();
        let snapshot = route.at.map_or_else(
            || Arc::clone(&status.snapshot),
            |at| session.snapshot_at(at),
        );
        let recording = session.recording();

        View {
            lang: session.lang,
            route,
            status,
            snapshot,
            source: recording.source().clone(),
            span: recording.span(),
            transitions: recording.transitions().into(),
        }
    }

    /// Returns whether the page shows the present state of a connected cluster.
    pub(crate) fn is_live(&self) -> bool {
        self.route.follows_cluster() && self.status.connection == Connection::Live
    }
}

#[derive(Properties)]
pub(crate) struct ViewProps {
    pub(crate) view: Rc<View>,
}

impl PartialEq for ViewProps {
    fn eq(&self, other: &ViewProps) -> bool {
        Rc::ptr_eq(&self.view, &other.view)
    }
}

/// Renders the whole HTML document.
pub(crate) async fn render(view: View) -> String {
    let html = LocalServerRenderer::<Page>::with_props(ViewProps { view: view.into() })
        .hydratable(false)
        .render()
        .await;
    format!("<!doctype html>{html}")
}

#[component]
fn Page(ViewProps { view }: &ViewProps) -> Html {
    let View {
        lang,
        source,
        snapshot,
        status,
        ..
    } = &**view;
    let lang = *lang;
    let headline = snapshot.headline(lang);
    let scope = source
        .namespace
        .as_deref()
        .unwrap_or(Label::AllNamespaces.text(lang));
    let updated_at = format_time(status.snapshot.at);
    html! {
        <html lang={lang.tag()}>
            <head>
                <meta charset="utf-8" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <meta name="color-scheme" content="light dark" />
                <title>{ format!("{headline} · {}", source.context) }</title>
                <link rel="icon" href="data:," />
                <link rel="stylesheet" href="watch.css" />
                <script type="module" src="watch.js"></script>
            </head>
            <body>
                <div
                    class="page wide watch"
                    data-version={status.version.to_string()}
                    data-follows={view.route.follows_cluster().to_string()}
                    data-live={view.is_live().to_string()}
                    data-offline={Label::Offline.text(lang)}
                    data-copied={tsunagu_ui::Label::Copied.text(lang)}
                >
                    <header class="banner">
                        <Brand href="?" />
                        <span class="source"><b>{ &source.context }</b>{ " · " }{ scope }</span>
                        <a href="recording.jsonl" download="tsunagu-recording.jsonl">
                            { Label::Save.text(lang) }
                        </a>
                    </header>
                    <main>
                        <Slider view={view.clone()} />
                        <div role="status">
                            <p class="notice" id="stopped" hidden=true>
                                { Label::NotResponding.text(lang) }
                            </p>
                            if let Connection::Lost(reason) = &status.connection {
                                <p class="notice" id="lost">
                                    { messages::disconnected(&updated_at, reason, lang) }
                                </p>
                            }
                            if !source.forbidden.is_empty() {
                                <p class="notice" id="forbidden">
                                    { messages::forbidden(&source.forbidden, lang) }
                                </p>
                            }
                            <h1 id="headline">{ headline }</h1>
                        </div>
                        <WaitingObjects view={view.clone()} />
                        <Nodes view={view.clone()} />
                        <History view={view.clone()} />
                    </main>
                </div>
            </body>
        </html>
    }
}
