//! Renders each object of the picture.

use super::layout::{self, Layout, Stack};
use crate::state::Action;
use crate::text::Text;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_protocol::picture::{
    Disk, Look, Machine, Mount, Object, PodFile, Selection, Slot, Span, Wire,
};
use tsunagu_ui::components::{File, FileDisk, Icon, Shape, Writer};
use tsunagu_ui::{unbroken, visually_hidden, with_word_breaks};
use yew::prelude::*;

/// How full a disk has to be for a warning, in percent.
const NEARLY_FULL: u8 = 90;

pub(super) struct Canvas<'a> {
    /// If `None`, nothing can be clicked.
    pub(super) controls: Option<Controls<'a>>,
    pub(super) lang: Lang,
}

/// What the click handlers of the picture need: the selection to update, and the callback that
/// dispatches actions.
pub(super) struct Controls<'a> {
    pub(super) selection: UseStateHandle<Option<Selection>>,
    pub(super) dispatch: &'a Callback<Action>,
}

impl Canvas<'_> {
    pub(super) fn draw(&self, layout: &Layout) -> Html {
        let (picture, stacks) = (&layout.picture, layout.stacks());
        let zones = stacks.chunk_by(|left, right| left[0].zone == right[0].zone);
        let columns = total_columns(&stacks).max(picture.disks.len());
        let omitted = fill(
            Text::Omitted.text(self.lang),
            &[("count", &picture.omitted.to_string())],
        );
        html! {
            <div class="scene" data-columns={columns.to_string()}>
                if !picture.disks.is_empty() {
                    <div class="disks">{ for picture.disks.iter().map(|disk| self.disk(disk)) }</div>
                    <div class="wires" aria-hidden="true">{ for layout.wires().into_iter().map(wire) }</div>
                }
                <div class="areas" data-columns={total_columns(&stacks).to_string()}>{ for zones.map(|zone| self.zone(zone, &picture.disks)) }</div>
                <p class={classes!("legend", picture.has_lost_quorum.then_some("outage"))}>
                    if !picture.legend.is_empty() { <span>{ label(&picture.legend) }</span> }
                    if picture.omitted > 0 { <span class="omitted">{ omitted }</span> }
                </p>
            </div>
        }
    }

    /// Renders an object, with more after its label. A click offers its commands, and selects or deselects it.
    fn object(&self, class: &'static str, object: &Object, more: Option<Html>) -> Html {
        let label = html! { <span>{ label(&object.label) }{ more }</span> };
        let Object {
            offers, selects, ..
        } = object.clone();
        let Some(controls) =
            (self.controls.as_ref()).filter(|_| !offers.is_empty() || selects.is_some())
        else {
            return html! { <span {class}>{ label }</span> };
        };
        let selection = controls.selection.setter();
        let pressed =
            matches!(selects, Some(Selection::Domain(_))).then(|| *controls.selection == selects);
        let onclick = controls.dispatch.reform(move |_| {
            selection.set(selects.clone().filter(|_| pressed != Some(true)));
            Action::Offer(offers.clone())
        });
        html! { <button type="button" {class} aria-pressed={pressed.map(|it| it.to_string())} {onclick}>{ label }</button> }
    }

    fn zone(&self, stacks: &[Stack<'_>], disks: &[Disk]) -> Html {
        let zone = &stacks[0][0].zone;
        html! {
            <div class="area" role={(!zone.label.is_empty()).then_some("group")} data-columns={total_columns(stacks).to_string()}>
                // The name is drawn below the nodes, and read before them.
                if !zone.label.is_empty() { { self.object("area-name", zone, None) } }
                for stack in stacks {
                    <div class="stack" data-columns={layout::width(stack).to_string()}>
                        { for stack.iter().map(|it| self.machine(it, disks)) }
                    </div>
                }
            </div>
        }
    }

    fn machine(&self, machine: &Machine, disks: &[Disk]) -> Html {
        let slots = html! { <div class="slots">{ for machine.slots.iter().map(|it| self.slot(it, disks)) }</div> };
        let Some(node) = &machine.node else {
            return html! { <div class="machine nowhere">{ slots }</div> };
        };
        html! {
            <div
                class="machine" role="group" aria-label={node.name.clone()}
                data-down={node.is_down.to_string()} data-attached={node.is_attached.to_string()}
            >
                { slots }
                <p class="role">for role in &node.roles { <span>{ label(role) }</span> }</p>
                { self.object("machine-name", &node.object, None) }
            </div>
        }
    }

    fn slot(&self, slot: &Slot, disks: &[Disk]) -> Html {
        let Some(pod) = &slot.pod else {
            return html! { <div class="slot">{ self.describe_wires(slot, disks) }<span class="socket">{ Text::Attached.text(self.lang) }</span></div> };
        };
        let shape = match pod.look {
            Look::Healthy => Shape::Check,
            Look::Unconfirmed => Shape::Question,
            Look::Crashing | Look::Ended => Shape::Cross,
            Look::Waiting => Shape::Clock,
        };
        html! {
            <div key={pod.id} class="slot">
                { self.describe_wires(slot, disks) }
                <div class="mounts">
                    for Mount { path, wire } in &pod.mounts {
                        <span class={<&str>::from(wire)}>{ breakable(path) }</span>
                    }
                </div>
                <div class={classes!("pod", <&str>::from(pod.look), pod.is_active.then_some("active"))} data-pod={pod.id.to_string()}>
                    { self.object("pod-name", &pod.object, Some(html! { <span class="pod-status"><Icon {shape} />{ label(&pod.status) }</span> })) }
                    { for pod.files.iter().map(pod_file) }
                </div>
                { for pod.notes.iter().map(|it| self.object("", it, None)) }
            </div>
        }
    }

    /// Tells a screen reader what the lines from the disks to a slot show.
    fn describe_wires(&self, slot: &Slot, disks: &[Disk]) -> Html {
        let describe = |(wire, disk): (&Option<Wire>, &Disk)| {
            let text = match (*wire)? {
                Wire::Connected | Wire::Connecting => Text::WireConnected,
                Wire::Disconnecting => Text::WireDisconnecting,
                Wire::Waiting => Text::WireWaiting,
                Wire::Blocked => Text::WireBlocked,
            };
            Some(visually_hidden(&fill(
                text.text(self.lang),
                &[("volume", &disk.name)],
            )))
        };
        slot.wires.iter().zip(disks).filter_map(describe).collect()
    }

    fn disk(&self, disk: &Disk) -> Html {
        let (name, file) = (AttrValue::from(disk.name.clone()), shown_file(disk));
        let class = classes!(
            "storage",
            disk.is_snapshot.then_some("snapshot"),
            disk.is_listing.then_some("listing"),
            disk.is_corrupt.then_some("corrupt"),
            disk.is_active.then_some("active"),
        );
        html! {
            <div {class} data-disk={disk.id.to_string()}>
                { for disk.facts.iter().map(|it| self.object("facts", it, None)) }
                <FileDisk lang={self.lang} volume={disk.exists.then(|| name.clone())} absent={&name} {file} />
                { disk.usage.map(|percent| self.usage(percent)) }
                { for disk.claim.iter().map(|it| self.object("pvc", it, None)) }
            </div>
        }
    }

    fn usage(&self, percent: u8) -> Html {
        let text = fill(
            Text::Usage.text(self.lang),
            &[("percent", &percent.to_string())],
        );
        html! {
            <p class={classes!("usage", (percent >= NEARLY_FULL).then_some("full"))}>
                <svg viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true"><rect width={percent.to_string()} height="1" /></svg>
                { text }
            </p>
        }
    }
}

/// Renders a line as an image of its own, which can be uncovered from the disk downward. The line
/// that a step makes or removes lies on a glow, which stays when the line has gone.
fn wire((wire, from, to): (Wire, f64, f64)) -> Html {
    let image = |class: Classes| {
        html! {
            <svg {class} viewBox="0 0 100 32" preserveAspectRatio="none">
                <path d={format!("M{from:.2} 0C{from:.2} 22 {to:.2} 10 {to:.2} 32")} />
            </svg>
        }
    };
    let state = <&str>::from(wire);
    html! {
        <>
            if matches!(wire, Wire::Connecting | Wire::Disconnecting) { { image(classes!("glow", state)) } }
            { image(classes!(state)) }
        </>
    }
}

/// Returns the file that a disk shows. Two garbled lines are appended if the disk is corrupt.
fn shown_file(disk: &Disk) -> File {
    let mut file = File::new(disk.title.clone());
    for line in &disk.lines {
        file.append(Writer(0), line.clone());
    }
    if disk.is_corrupt {
        let ends = [disk.lines.first(), disk.lines.last()];
        file.append_garbled(ends.map(|line| (Writer(0), line.cloned().unwrap_or_default())));
    }
    file
}

fn pod_file(file: &PodFile) -> Html {
    html! {
        <div class={classes!("pod-file", file.is_lost.then_some("lost"))}>
            <small>{ &file.caption }</small>
            <b>{ breakable(&file.title) }</b>
            <ol>for line in &file.lines { <li>{ line }</li> }</ol>
        </div>
    }
}

/// Renders a path that wraps after its slashes.
fn breakable(path: &str) -> Html {
    html! { for part in path.split_inclusive('/') { { part }<wbr /> } }
}

fn total_columns(stacks: &[Stack<'_>]) -> usize {
    stacks.iter().copied().map(layout::width).sum()
}

fn label(spans: &[Span]) -> Html {
    let render = |span: &Span| match span {
        Span::Plain(text) => html! { <span>{ with_word_breaks(text) }</span> },
        Span::Name(text) => html! { <b>{ text }</b> },
        Span::Warning(text) => html! { <em>{ unbroken(text) }</em> },
        Span::Deleted(text) => html! { <del>{ text }</del> },
        Span::Hidden(text) => visually_hidden(text),
    };
    html! { for span in spans { { render(span) }{ " " } } }
}
