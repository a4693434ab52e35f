//! The icon of the volume and its files.

use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::text::host_mount as messages;
use yew::prelude::*;

/// The number of file icons that fit on the volume.
const MAX_ICONS: u32 = 4;
/// The horizontal distance from one file icon to the next.
const ICON_SPACING: f64 = 11.0;
/// The x coordinate on which the row of icons is centered.
const ROW_CENTER: f64 = 28.5;

/// Properties for [`Volume`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct VolumeProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The number of files on the volume.
    pub(super) files: u32,
}

/// A volume with one icon per file, crossed out if it is empty.
#[component]
pub(super) fn Volume(VolumeProps { lang, files }: &VolumeProps) -> Html {
    let icons = MAX_ICONS.min(*files);
    let left = ROW_CENTER - f64::from(icons) * ICON_SPACING / 2.0;
    let file = |index: u32| {
        let x = left + f64::from(index) * ICON_SPACING;
        html! { <path class="file" d={format!("M{x} 18h6l4 4v9h-10z")} /> }
    };
    html! {
        <svg
            class={classes!("volume", (*files == 0).then_some("empty"))}
            viewBox="0 0 56 40"
            data-term="pv"
            role="img"
            aria-label={messages::files(*files, *lang)}
            data-files={files.to_string()}
        >
            <path class="body" d="M2 8v24c0 3.5 11.6 6.5 26 6.5s26-3 26-6.5V8z" />
            <ellipse class="lid" cx="28" cy="8" rx="26" ry="6.5" />
            { for (0..icons).map(file) }
            if *files == 0 {
                <path class="cross" d="M22 19l12 12M34 19l-12 12" />
            }
        </svg>
    }
}
