//! The `request-path` figure: an order and the Kubernetes API depend on different parts.

use super::path::{self, Stop};
use crate::figure::motion::Cue;
use crate::figure::{Clock, Context, Figure, Hint, State, View, failure_view, figure};
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::request_path::{self, Part, Status};
use tsunagu_lessons::outage::text::request_path::{self as messages, Discovery, Label};
use tsunagu_lessons::permalink::LinkError;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(
    request_path::SLUG,
    Label::Title,
    RequestPath::new(Vec::new())
);

/// The name and the parts of each path.
const PATHS: [(&str, &[Part]); 2] = [("request", &Part::PATH), ("api", &[Part::Etcd])];

/// The reader's clicks, and their result.
#[derive(Clone)]
struct RequestPath {
    clicks: Vec<Part>,
    status: Status,
}

impl RequestPath {
    fn new(clicks: Vec<Part>) -> RequestPath {
        RequestPath {
            status: Status::new(request_path::failed_part(&clicks)),
            clicks,
        }
    }
}

impl State for RequestPath {
    type Click = Part;
    type Discovery = Discovery;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        request_path::permalink(&self.clicks)
    }

    fn restore(&self, body: &str) -> Result<RequestPath, LinkError> {
        request_path::parse_permalink(body).map(RequestPath::new)
    }

    fn apply(&mut self, click: Part) {
        self.clicks.push(click);
        self.status = Status::new(request_path::failed_part(&self.clicks));
    }

    fn outcome(&self) -> &'static str {
        self.status.outcome()
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn shows(&self, discovery: Discovery) -> bool {
        self.status.failed == Some(discovery.part())
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Part>> {
        Some(Hint::click(discovery.part(), discovery.text(lang)))
    }

    fn motion(&self, _: Option<&Clock>) -> Vec<Cue> {
        let requests = |(name, parts): (&str, &[Part])| {
            let is_broken = self.status.failed.is_some_and(|part| parts.contains(&part));
            path::requests(name, is_broken)
        };
        PATHS.into_iter().flat_map(requests).collect()
    }

    fn view(&self, context: &Context<Part>) -> View {
        let (status, lang) = (self.status, context.lang);
        let stop = |&part: &Part| Stop {
            part,
            is_down: status.failed == Some(part),
            note: None,
            suggested: context.next == Some(part),
            onclick: context.on_click.reform(move |_| part),
        };
        let path = |(name, parts): (&'static str, &[Part]), label: Label, works: bool| {
            let result = if works { Label::Succeeds } else { Label::Fails };
            let header = html! { <><span>{ label.text(lang) }</span>{ path::result(works, result.text(lang)) }</> };
            path::view(name, header, parts.iter().map(stop), lang)
        };
        View {
            class: "outage".into(),
            body: html! {
                <div class="paths">
                    { path(PATHS[0], Label::Request, status.is_served()) }
                    { path(PATHS[1], Label::Api, status.has_quorum) }
                </div>
            },
            verdict: failure_view(messages::verdict(status, lang)),
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::testing::explore;

    #[test]
    fn the_hints_work_in_every_state() {
        explore(RequestPath::new(Vec::new()), &Part::ALL, |it| {
            request_path::failed_part(&it.clicks).map(Part::as_str)
        });
    }
}
