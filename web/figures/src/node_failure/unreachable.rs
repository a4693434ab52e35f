//! The `unreachable` figure: a node that is off and one that is cut off look the same in kubectl.

use crate::figure::motion::Cue;
use crate::figure::{Context, Figure, Hint, Instruction, State, View, failure_view, figure};
use crate::storage::{Column, Line, Orders, Script};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::text::failure_label;
use tsunagu_lessons::node_failure::unreachable::{
    self, Click, Cluster, FAILED_NODE, Question, Text, UserAction,
};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::cluster::examples::Failure;
use tsunagu_ui::components::{Button, FileDisk, PodPicture, PodState, Pods, Writer};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(unreachable::SLUG, Text::Title, Unreachable::new(Vec::new()));

const POD: &str = "web-0";

/// The reader's clicks, and the two clusters in the order of [`Failure::ALL`].
#[derive(Clone)]
struct Unreachable {
    clicks: Vec<Click>,
    clusters: [Rc<Cluster>; 2],
}

impl Unreachable {
    fn new(clicks: Vec<Click>) -> Unreachable {
        let clusters = Failure::ALL.map(|failure| Rc::new(Cluster::after(failure, &clicks)));
        Unreachable { clicks, clusters }
    }

    /// Returns the cluster that the reader acted on last.
    fn last(&self) -> Option<&Cluster> {
        Some(&self.clusters[self.clicks.last()?.0 as usize])
    }

    /// Returns the cues for the first click on Force in a cluster.
    fn cues(&self) -> Option<Vec<Cue>> {
        let (click, earlier) = self.clicks.split_last()?;
        let cluster = self
            .last()
            .filter(|_| click.1 == UserAction::Force && !earlier.contains(click))?;
        let mut script = Script::new(format!("[data-failure={}]", cluster.failure.as_str()));
        script.detach(Column::Left);
        script.attach(Column::Right);
        script.appear(".right .pods");
        let writers = [(Column::Right, POD), (Column::Left, POD)];
        let count = 1 + usize::from(cluster.is_damaged());
        script.write(&writers[..count], count);
        script.appear("pre span");
        Some(script.finish())
    }
}

impl State for Unreachable {
    type Click = Click;
    type Discovery = Question;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        unreachable::permalink(&self.clicks)
    }

    fn restore(&self, body: &str) -> Result<Unreachable, LinkError> {
        unreachable::parse_permalink(body).map(Unreachable::new)
    }

    fn apply(&mut self, click: Click) {
        self.clicks.push(click);
        self.clusters[click.0 as usize] = Rc::new(Cluster::after(click.0, &self.clicks));
    }

    fn outcome(&self) -> &'static str {
        match self.last() {
            Some(cluster) if cluster.is_damaged() => "concurrent-writers",
            _ => "ok",
        }
    }

    fn discoveries(&self) -> Vec<Question> {
        Question::ALL.to_vec()
    }

    fn shows(&self, question: Question) -> bool {
        let mut forced = self.clusters.iter().filter(|cluster| cluster.is_forced);
        forced.any(|cluster| cluster.is_damaged() == (question == Question::CutOff))
    }

    fn question(&self, question: Question, lang: Lang) -> &'static str {
        question.text(lang)
    }

    fn hint(&self, question: Question, lang: Lang) -> Hint<Click> {
        let failure = match question {
            Question::Off => Failure::Power,
            Question::CutOff if self.clusters[Failure::Network as usize].is_powered() => {
                Failure::Network
            }
            Question::CutOff => return Hint::reset(lang),
        };
        let hint =
            Instruction::ClickUnder.hint((failure, UserAction::Force), Text::Force.text(lang));
        hint.of(failure_label(failure).text(lang))
    }

    fn view(&self, context: &Context<Click>) -> View {
        let clusters = self.clusters.iter().map(|it| cluster(it, context));
        View {
            class: "unreachable".into(),
            body: html! { <div class="clusters">{ for clusters }</div> },
            verdict: failure_view(unreachable::verdict(self.last(), context.lang)),
            takeaway: Text::Takeaway.text(context.lang),
            motion: self.cues().unwrap_or_default(),
            ..View::default()
        }
    }
}

fn cluster(cluster: &Cluster, context: &Context<Click>) -> Html {
    let (lang, failure) = (context.lang, cluster.failure);
    let line = |to, state| {
        Line {
            from: Column::Center,
            to,
            state,
            refusal: None,
        }
        .render()
    };
    let (old_line, new_line) = match (cluster.is_forced, cluster.is_powered()) {
        (false, _) => (Some("attached"), None),
        (true, is_powered) => (is_powered.then_some("stale"), Some("attached")),
    };
    let node = |name: &'static str, column: Column, problem: Option<Text>, runs_pod: bool| {
        let pod = PodPicture {
            name: POD.into(),
            state: PodState::Using,
            writer: Some(writer(column)),
        };
        let attached = cluster.is_forced == (column == Column::Right);
        html! {
            <div class={classes!("node", column.class())} data-term="node" data-node={name} data-attached={attached.to_string()}>
                <b>{ name }</b>
                <em>{ problem.map(|text| text.text(lang)) }</em>
                <Pods {lang} pods={Vec::from_iter(runs_pod.then_some(pod))} {attached} />
            </div>
        }
    };
    let button = |action: &'static str, step, label: Text| {
        let onclick = context.on_click.reform(move |()| (failure, step));
        let suggested = context.next == Some((failure, step));
        html! { <Button {action} {suggested} {onclick}>{ label.text(lang) }</Button> }
    };
    let problem = if cluster.is_powered() {
        Text::CutOff
    } else {
        Text::Off
    };
    let name = failure_label(failure).text(lang);
    html! {
        <div class="stages" role="group" aria-label={name} data-failure={failure.as_str()}>
            <strong>{ name }</strong>
            <div class="volume"><FileDisk {lang} volume="pv-1" file={orders(cluster).file(lang)} /></div>
            { line(Column::Left, old_line) }
            { line(Column::Right, new_line) }
            { node("node-a", Column::Left, Some(problem), cluster.is_powered()) }
            { node("node-b", Column::Right, None, cluster.is_forced) }
            { kubectl(cluster) }
            <div class="actions">
                { button("power-off", UserAction::PowerOff, Text::PowerOff) }
                { button("force", UserAction::Force, Text::Force) }
            </div>
        </div>
    }
}

/// Both pods have the same name, so their node gives them their color.
fn writer(node: Column) -> Writer {
    Writer(usize::from(node == Column::Right))
}

pub(crate) fn orders(cluster: &Cluster) -> Orders {
    let [old, new] = [
        (writer(Column::Left), "node-a"),
        (writer(Column::Right), "node-b"),
    ];
    let mut orders = Orders::default();
    orders.write(old.0, old.1);
    if cluster.is_damaged() {
        orders.collide([old, new]);
    } else if cluster.is_forced {
        orders.write(new.0, new.1);
    }
    orders
}

/// Renders the name and the status of node-a and of the pod, as the API server has them.
fn kubectl(cluster: &Cluster) -> Html {
    let world = &cluster.world;
    let is_ready = world.node(FAILED_NODE).is_some_and(|node| node.is_ready());
    let pod = match world.pods().find(|(_, pod)| !pod.removed) {
        Some((_, pod)) if pod.deletion_requested_at.is_some() => "Terminating",
        Some((_, pod)) if pod.ready => "Running",
        _ => "Pending",
    };
    let node = if is_ready { "Ready" } else { "NotReady" };
    html! {
        <pre lang="en">
            <small>{ "$ kubectl get nodes\n" }</small>{ "node-a  " }{ node }
            <small>{ "\n$ kubectl get pods\n" }</small>{ POD }{ "   " }<span>{ pod }</span>
        </pre>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::testing::explore;

    #[test]
    fn the_hints_work_in_every_state() {
        let clicks = Failure::ALL
            .map(|failure| [UserAction::PowerOff, UserAction::Force].map(|step| (failure, step)));
        explore(
            Unreachable::new(Vec::new()),
            clicks.as_flattened(),
            |state| {
                (state.clusters.each_ref())
                    .map(|it| (it.is_forced, it.is_powered(), it.is_damaged()))
            },
        );
    }
}
