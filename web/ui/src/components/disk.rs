//! The drawing of a disk.

use yew::prelude::*;

/// The number of characters that fit on a disk.
const MAX_LABEL_CHARS: usize = 11;

/// Properties for [`Disk`].
#[derive(Clone, PartialEq, Properties)]
pub struct DiskProps {
    /// The name of the volume, or `None` to draw only the outline.
    pub volume: Option<AttrValue>,
    /// The label of the dashed outline that is drawn if there is no volume.
    pub empty: AttrValue,
}

/// A volume drawn as a disk or, if there is no volume, as a dashed outline.
#[component]
pub fn Disk(DiskProps { volume, empty }: &DiskProps) -> Html {
    let label = volume.as_ref().unwrap_or(empty);
    let truncated = volume.as_deref().map(truncate);
    html! {
        <svg
            class={classes!("disk", volume.is_some().then_some("present"))}
            viewBox="0 0 128 66"
            data-term="pv"
            role="img"
            aria-label={label}
        >
            <path class="tray" d="M4 34v22a8 8 0 0 0 8 8h104a8 8 0 0 0 8-8V34" />
            <g class="ghost">
                <path d="M14 14v34c0 5.5 22 10 50 10s50-4.5 50-10V14" />
                <ellipse cx="64" cy="14" rx="50" ry="10" />
                <text x="64" y="45">{ empty }</text>
            </g>
            // The disk is always rendered, so that attaching and detaching can be animated.
            <g class="body">
                <path d="M14 14v34c0 5.5 22 10 50 10s50-4.5 50-10V14z" />
                <ellipse cx="64" cy="14" rx="50" ry="10" />
                <text x="64" y="45">{ truncated }</text>
            </g>
        </svg>
    }
}

/// Shortens a name to fit on a disk.
fn truncate(name: &str) -> String {
    if name.chars().count() <= MAX_LABEL_CHARS {
        return name.to_owned();
    }
    name.chars()
        .take(MAX_LABEL_CHARS - 1)
        .chain(['…'])
        .collect()
}
