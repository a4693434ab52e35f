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
pub const FIGURE: Figure = figure!(request_path::SLUG, Label::Title, Status::new(None));

/// The name and the parts of each path.
const PATHS: [(&str, &[Part]); 2] = [("request", &Part::PATH), ("api", &[Part::Etcd])];

impl State for Status {
    /// Takes a part down instead of any other or, if it is down, restores it.
    type Click = Part;
    type Discovery = Discovery;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        request_path::permalink(self.failed)
    }

    fn restore(&self, body: &str) -> Result<Status, LinkError> {
        request_path::parse_permalink(body).map(Status::new)
    }

    fn apply(&mut self, click: Part) {
        *self = Status::new((self.failed != Some(click)).then_some(click));
    }

    fn outcome(&self) -> &'static str {
        Status::outcome(*self)
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn shows(&self, discovery: Discovery) -> bool {
        self.failed == Some(discovery.part())
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Part>> {
        Some(Hint::click(discovery.part(), discovery.text(lang)))
    }

    fn motion(&self, _: Option<&Clock>) -> Vec<Cue> {
        let mut cues = path::requests(PATHS[0].0, !self.is_served());
        // Without the load balancer, no request sets out for the API.
        if self.has_api || !self.has_quorum {
            cues.extend(path::requests(PATHS[1].0, !self.has_quorum));
        }
        cues
    }

    fn view(&self, context: &Context<Part>) -> View {
        let (status, lang) = (*self, context.lang);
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
                    { path(PATHS[1], Label::Api, status.has_api) }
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
        explore(Status::new(None), &Part::ALL, State::permalink);
    }
}
