//! The cluster, drawn as in the figures: the volumes above, and the nodes with their pods below. A
//! line leads from a disk to each node to which it is attached, and a mount on from there to the pod.
//!
//! Both rows have columns of equal width, so the lines are placed without measuring anything.

mod canvas;
mod fit;
mod layout;

use crate::state::{Action, Playback};
use crate::text::Text;
use crate::{ByAddress, steps};
use canvas::Canvas;
use std::rc::Rc;
use tsunagu_figures::figure::motion::{Cue, Direction, Motion, Token};
use tsunagu_i18n::Lang;
use tsunagu_protocol::picture::{self, Transfer};
use tsunagu_protocol::{Input, View};
use tsunagu_ui::components::{Button, Switch};
use yew::prelude::*;

/// The width that a column needs at the smallest scale, in pixels.
const COLUMN_WIDTH: usize = 90;

#[derive(PartialEq, Properties)]
pub(crate) struct PictureProps {
    pub(crate) lang: Lang,
    pub(crate) view: ByAddress<View>,
    /// While it plays, its frame is drawn in place of the view's picture.
    pub(crate) playback: Playback,
    /// Without it, the picture has no controls.
    #[prop_or_default]
    pub(crate) dispatch: Option<Callback<Action>>,
}

#[component]
pub(crate) fn Picture(props: &PictureProps) -> Html {
    let PictureProps {
        lang,
        ref view,
        ref playback,
        ref dispatch,
    } = *props;
    let (viewport, selection) = (use_node_ref(), use_state(|| None));
    let width = fit::use_fit(&viewport, playback.is_playing());
    let shown = playback
        .frame()
        .map_or(&view.picture, |frame| &frame.picture);
    let mut picture = shown.clone();
    if let Some(width) = width {
        layout::narrow(&mut picture, (width / COLUMN_WIDTH).max(2));
    }
    let cues: Rc<[Cue]> = picture.transfers.iter().map(cue).collect();
    let mut switches = view.picture.switches.iter();
    let switches = switches.find(|(selected, _)| *selected == *selection);
    let switches = switches.into_iter().flat_map(|(_, switches)| switches);
    let canvas = Canvas {
        selection,
        dispatch,
        lang,
    };
    html! {
        <div class="cluster" role="group" aria-label={Text::Picture.text(lang)}>
            <div class="viewport" ref={viewport}>
                { canvas.draw(&picture) }
                <Motion run={std::ptr::from_ref(shown).addr()} {cues} />
            </div>
            if let Some(dispatch) = dispatch {
                <div class="switches">{ for switches.map(|it| switch(it, dispatch)) }</div>
            }
            { steps::captions(view, playback, dispatch.as_ref(), lang) }
        </div>
    }
}

fn switch(switch: &picture::Switch, dispatch: &Callback<Action>) -> Html {
    let action: &str = switch.action.into();
    let line = format!("sim {action} {}", switch.operand);
    let onclick = dispatch.reform(move |()| Action::input(Input::Click(line.trim_end().into())));
    match switch.is_on {
        Some(on) => {
            html! { <Switch {action} {on} suggested=false ontoggle={onclick}>{ &switch.label }</Switch> }
        }
        None => html! { <Button {action} {onclick}>{ &switch.label }</Button> },
    }
}

fn cue((disk, pod, transfer): &(usize, usize, Transfer)) -> Cue {
    let (token, direction) = match transfer {
        Transfer::Refusal => (Token::Rejected, Direction::Bounce),
        Transfer::Write => (Token::Data, Direction::Backward),
    };
    let route = [
        format!("[data-disk='{disk}'] :is(.file-disk, .pvc)"),
        format!("[data-pod='{pod}']"),
    ];
    Cue::travel(0, 600, token, &route, direction)
}
