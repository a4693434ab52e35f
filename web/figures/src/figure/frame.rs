//! The layout that the figures share: the root element, the title and the toolbar.

use super::{Figure, FigureEvent, FigureProps, HistoryAction, use_change};
use tsunagu_ui::components::{Toolbar, Verdict};
use yew::prelude::*;

/// Properties for [`Frame`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct FrameProps {
    /// The figure that is shown.
    pub(crate) figure: Figure,
    /// The classes that scope the figure's styles.
    pub(crate) class: Classes,
    /// The properties that the host passed to the figure.
    pub(crate) host: FigureProps,
    /// The permalink code of the current state.
    pub(crate) code: AttrValue,
    /// The number of steps taken.
    pub(crate) step: usize,
    /// `data-outcome`: `ok`, the slug of the rule that rejected the last step, or a figure-specific
    /// slug for the current state.
    #[prop_or("ok")]
    pub(crate) outcome: &'static str,
    /// `data-writes`: whether `all`, `some` or `none` of the running etcd voters accept writes.
    #[prop_or_default]
    pub(crate) writes: Option<AttrValue>,
    /// `data-leader`: the name of the etcd leader that can commit.
    #[prop_or_default]
    pub(crate) leader: Option<AttrValue>,
    /// Whether the suggested click is the reset button.
    #[prop_or_default]
    pub(crate) suggest_reset: bool,
    /// Called for a click in the toolbar.
    pub(crate) onhistory: Callback<HistoryAction>,
    /// Everything below the header.
    pub(crate) children: Html,
}

/// The root element of a figure. It reports each change of state to the host.
#[component]
pub(crate) fn Frame(props: &FrameProps) -> Html {
    let FrameProps {
        figure,
        host,
        onhistory,
        ..
    } = props;
    let lang = host.lang;
    let event = FigureEvent::Step {
        lesson: figure.slug,
        step: props.step,
        outcome: props.outcome,
    };
    let on_event = host.on_event.clone();
    use_change((props.step, props.outcome, props.code.clone()), move |_| {
        on_event.emit(event)
    });

    let title = (figure.title)(lang);
    html! {
        <section
            class={classes!("lesson", props.class.clone())}
            aria-label={title}
            data-lesson={figure.slug}
            data-outcome={props.outcome}
            data-writes={props.writes.clone()}
            data-leader={props.leader.clone()}
        >
            <header class="lesson-header">
                <h2>{ title }</h2>
                <Toolbar
                    {lang}
                    full={host.full}
                    code={&props.code}
                    suggest_reset={props.suggest_reset}
                    onundo={onhistory.reform(|()| HistoryAction::Undo)}
                    onredo={onhistory.reform(|()| HistoryAction::Redo)}
                    onreset={onhistory.reform(|()| HistoryAction::Reset)}
                />
            </header>
            { props.children.clone() }
        </section>
    }
}

/// Renders a verdict. If `rejected` is true, it is styled as a failure regardless of its tone.
pub(crate) fn verdict_view(verdict: tsunagu_lessons::Verdict, rejected: bool) -> Html {
    let tsunagu_lessons::Verdict {
        tone,
        summary,
        reason,
    } = verdict;
    html! { <Verdict {rejected} {tone} {summary} {reason} /> }
}
