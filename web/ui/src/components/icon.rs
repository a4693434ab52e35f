//! Inline SVG icons.

use yew::prelude::*;

/// The shape of an icon in a line of text or on a button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Success.
    Check,
    /// Failure.
    Cross,
    /// Not decided yet.
    Dot,
    /// Information.
    Info,
    /// Waiting.
    Clock,
    /// Starts an animation.
    Play,
    /// Unknown.
    Question,
    /// A warning.
    Exclamation,
    /// A write in progress.
    Pencil,
    /// A leader.
    Crown,
    /// Undo.
    Undo,
    /// Redo.
    Redo,
    /// Reset.
    Reset,
    /// A link.
    Link,
    /// Copy to the clipboard.
    Copy,
    /// Pauses an animation.
    Pause,
    /// Switches a machine off or on.
    Power,
    /// A user.
    Person,
    /// A volume.
    Disk,
}

/// Properties for [`Icon`].
#[derive(Clone, PartialEq, Properties)]
pub struct IconProps {
    /// The shape to draw.
    pub shape: Shape,
}

/// One of the [`Shape`]s, in the current text color. Icons are decorative, so they need an
/// accompanying label.
#[component]
pub fn Icon(props: &IconProps) -> Html {
    let path = match props.shape {
        Shape::Check => "M3 8.5l3.2 3.2L13 4.8",
        Shape::Cross => "M4 4l8 8M12 4l-8 8",
        Shape::Dot => "M8 7.9v.2",
        Shape::Info => "M8 3v.2M8 7.2V13",
        Shape::Clock => "M8 4.8V8l2.2 1.4M8 2.2a5.8 5.8 0 1 0 0 11.6A5.8 5.8 0 1 0 8 2.2",
        Shape::Play => "M5 3.5l7 4.5-7 4.5z",
        Shape::Question => "M5.5 6a2.5 2.5 0 1 1 3.6 2.2c-.8.4-1.1.9-1.1 1.8M8 12.8v.2",
        Shape::Exclamation => "M8 3.2v6.3M8 12.8v.2",
        Shape::Pencil => "M3 13l.7-3.2 7-7 2.5 2.5-7 7zM9.2 4.3l2.5 2.5",
        Shape::Crown => "M3.2 12L2 5l3.4 2.6L8 3.4l2.6 4.2L14 5l-1.2 7z",
        Shape::Undo => "M3.5 6.5h6a3.5 3.5 0 0 1 0 7H6M6 3.5l-3 3 3 3",
        Shape::Redo => "M12.5 6.5h-6a3.5 3.5 0 0 0 0 7H10M10 3.5l3 3-3 3",
        Shape::Reset => "M3.2 8a4.8 4.8 0 1 0 1.6-3.6M4.8 1.8v2.8h2.8",
        Shape::Copy => "M6 6h7.5v7.5H6zM10 6V2.5H2.5V10H6",
        Shape::Pause => "M5.5 3.5v9M10.5 3.5v9",
        Shape::Power => "M8 2.2v5.6M4.8 4.4a5 5 0 1 0 6.4 0",
        Shape::Person => "M8 2.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 1 0 0-5M3 13.5a5 4 0 0 1 10 0z",
        Shape::Disk => "M2.5 4.5v7a5.5 2 0 0 0 11 0v-7a5.5 2 0 0 0-11 0 5.5 2 0 0 0 11 0",
        Shape::Link => {
            "M6.7 9.3a2.6 2.6 0 0 0 3.7 0l2.2-2.2a2.6 2.6 0 0 0-3.7-3.7l-.8.8M9.3 6.7a2.6 2.6 0 0 0-3.7 0L3.4 8.9a2.6 2.6 0 0 0 3.7 3.7l.8-.8"
        }
    };
    html! { <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg> }
}
