//! A volume, drawn with one of its files.

use crate::{Label, visually_hidden};
use tsunagu_i18n::Lang;
use yew::prelude::*;

/// The number of colors that the style sheet has for writers.
const COLORS: usize = 5;

/// The author of some text in a [`File`], usually a pod. The number, from 0, selects the color in
/// which that text is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Writer(pub usize);

impl Writer {
    /// Returns the value for a `data-writer` attribute. Inside an element with this attribute, the
    /// CSS variable `--tsunagu-pod` is the writer's color.
    #[must_use]
    pub fn attribute(self) -> String {
        (self.0 % COLORS).to_string()
    }
}

/// A text file, or the listing of a directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    name: AttrValue,
    /// The lines, each as pieces of text with their writers. A line has several pieces only if
    /// concurrent writes have garbled it.
    lines: Vec<Vec<(Writer, String)>>,
}

impl File {
    /// The number of lines that fit on the disk.
    pub const VISIBLE_LINES: usize = 3;

    /// Returns a file without lines. The disk is then drawn blank.
    #[must_use]
    pub fn new(name: impl Into<AttrValue>) -> File {
        File {
            name: name.into(),
            lines: Vec::new(),
        }
    }

    /// Returns the name and the whole text, or `None` if the disk is drawn blank.
    #[must_use]
    pub fn contents(&self) -> Option<(&str, String)> {
        let lines = self.lines.iter();
        let pieces = lines.flat_map(|line| line.iter().map(|(_, text)| &**text).chain(["\n"]));
        (!self.lines.is_empty()).then(|| (&*self.name, pieces.collect()))
    }

    /// Adds a line. About 15 characters fit.
    pub fn append(&mut self, writer: Writer, text: String) {
        self.lines.push(vec![(writer, text)]);
    }

    /// Adds two garbled lines, each a mix of pieces of both `lines`, as if two writers had written
    /// to the same disk blocks at once.
    pub fn append_garbled(&mut self, lines: [(Writer, String); 2]) {
        // Where each piece starts in the line that it is taken from.
        for (first, starts) in [(0, [0, 7, 4, 9]), (1, [2, 8, 10, 1])] {
            let piece = |(index, start): (usize, usize)| {
                let (writer, text) = &lines[(first + index) % 2];
                let piece = text
                    .chars()
                    .skip(start)
                    .take(text.chars().count().max(12) / 4 - index % 2);
                (
                    *writer,
                    piece.chain((index % 2 == 1).then_some('▒')).collect(),
                )
            };
            self.lines
                .push(starts.into_iter().enumerate().map(piece).collect());
        }
    }
}

/// Properties for [`FileDisk`].
#[derive(Clone, PartialEq, Properties)]
pub struct FileDiskProps {
    /// The display language.
    pub lang: Lang,
    /// The name of the volume, or `None` to draw only a dashed outline.
    pub volume: Option<AttrValue>,
    /// The label of the dashed outline that is drawn if there is no volume.
    #[prop_or_default]
    pub absent: AttrValue,
    /// What is written on a disk without a file, instead of "empty".
    #[prop_or_default]
    pub blank: Option<&'static str>,
    /// The file. Only its last lines are shown, but the latest garbled line always stays visible.
    pub file: File,
    /// Whether to draw a larger disk, which shows two more lines than [`File::VISIBLE_LINES`].
    #[prop_or_default]
    pub large: bool,
    /// Whether the lines have been deleted. They are struck out, so that the reader sees what is lost.
    #[prop_or_default]
    pub deleted: bool,
}

/// A disk that shows the end of a file, with each line in the color of its writer. Use
/// [`Disk`](super::Disk) for a volume whose contents are unknown.
#[component]
pub fn FileDisk(props: &FileDiskProps) -> Html {
    let FileDiskProps {
        lang,
        volume,
        absent,
        blank,
        file,
        large,
        deleted,
    } = props;
    let line = |pieces: &Vec<(Writer, String)>| {
        let is_garbled = pieces.len() > 1;
        let piece = |(writer, text): &(Writer, String)| {
            let hidden = is_garbled.then_some("true");
            let tag = if *deleted { "del" } else { "span" };
            html! { <@{tag} data-writer={writer.attribute()} aria-hidden={hidden}>{ text }</@> }
        };
        html! {
            <li class={classes!(is_garbled.then_some("garbled"))}>
                { for pieces.iter().map(piece) }
                if is_garbled {
                    { visually_hidden(Label::Garbled.text(*lang)) }
                }
            </li>
        }
    };
    let hidden = file
        .lines
        .len()
        .saturating_sub(File::VISIBLE_LINES + 2 * usize::from(*large));
    let mut shown = Vec::from_iter(&file.lines[hidden..]);
    let garbled = file.lines.iter().rposition(|pieces| pieces.len() > 1);
    if let Some(index) = garbled.filter(|&index| index < hidden) {
        shown[0] = &file.lines[index];
    }
    let label = volume.as_ref().unwrap_or(absent);
    html! {
        <div
            class={classes!("file-disk", large.then_some("large"), volume.is_some().then_some("present"))}
            data-term="pv"
            role="group"
            aria-label={label}
        >
            <b>{ label }</b>
            <div class="file">
                if volume.is_some() && shown.is_empty() {
                    <em>{ blank.unwrap_or(Label::Blank.text(*lang)) }</em>
                } else if volume.is_some() || *deleted {
                    <small>{ &file.name }</small>
                    <ol>{ for shown.into_iter().map(line) }</ol>
                }
            </div>
        </div>
    }
}
