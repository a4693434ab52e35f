//! Summarizes in a few lines the files on a disk, and the files that a pod has outside PVs.

use super::Painter;
use crate::text::Text;
use crate::view::{LABEL_LENGTH, clip};
use std::cmp::Reverse;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_playground::{Data, Inode, PodFile, has_rows, last_rows, main_file};
use tsunagu_protocol::picture::{self, Disk};
use tsunagu_ui::components::File;

/// The size of a file whose last lines are shown, in bytes.
const SMALL_FILE: u64 = 100_000;
/// How much of each line is shown, in characters.
const LINE_LENGTH: usize = 40;

/// Whether a pod still has a file.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Fate {
    Kept,
    Lost,
}

impl Painter<'_> {
    /// Returns a [`Disk`] in which only the contents are filled in. They are the last rows of the
    /// largest database table below `root`, or the last lines of its only file, or else a listing
    /// of `root`.
    pub(super) fn contents(&self, root: Option<&Inode>) -> Disk {
        let Some(root) = root else {
            return Disk::default();
        };
        let files = root.files();
        let tables = files.iter().filter(|(_, file)| has_rows(file)).count();
        match (main_file(root), &files[..]) {
            (Some((name, table)), _) if tables > 0 => excerpt(title(&name, tables), table),
            (Some(_), [(path, file)]) if (1..=SMALL_FILE).contains(&file.len()) => {
                excerpt(title(path, 1), file)
            }
            // What else a new disk has is of no interest once it has files.
            (Some(_), _) => listing("/", names(root, |name| name != "lost+found")),
            (None, _) => listing(self.text(Text::NoFiles), names(root, |_| true)),
        }
    }

    /// Groups a pod's files by their [`PodFile::source`], and returns one excerpt for each group.
    /// The excerpt is of the largest database table in the group, or else of the largest file.
    pub(super) fn sheets(&self, mut files: Vec<PodFile<'_>>, fate: Fate) -> Vec<picture::PodFile> {
        files.sort_by_key(|file| (file.source, Reverse((has_rows(file.data), file.data.len()))));
        files
            .chunk_by(|file, next| file.source == next.source)
            .map(|files| picture::PodFile {
                caption: self.place_caption(files[0].source, fate),
                title: title(&files[0].path, files.len()),
                lines: last_lines(files[0].data),
                is_lost: fate == Fate::Lost,
            })
            .collect()
    }

    /// Says that a file is or was in its [`PodFile::source`].
    fn place_caption(&self, source: Option<&str>, fate: Fate) -> String {
        let place = match (source, self.terminal.lang()) {
            (None, _) => self.text(Text::Container),
            // A space separates a Latin word from the particle after it.
            (Some(source), Lang::Ja) => &format!("{source} "),
            (Some(source), Lang::En) => source,
        };
        let caption = match fate {
            Fate::Kept => Text::KeptIn,
            Fate::Lost => Text::GoneFrom,
        };
        fill(self.text(caption), &[("place", place)])
    }
}

fn excerpt(title: String, file: &Data) -> Disk {
    Disk {
        title,
        lines: last_lines(file),
        ..Disk::default()
    }
}

fn listing(title: &str, names: Vec<String>) -> Disk {
    Disk {
        title: title.into(),
        lines: names,
        is_listing: true,
        ..Disk::default()
    }
}

/// Names a file that stands for `count` files.
fn title(name: &str, count: usize) -> String {
    let name = clip(name, LABEL_LENGTH);
    if count > 1 {
        format!("{name} +{}", count - 1)
    } else {
        name
    }
}

/// Returns the start of each of the last rows of a table, or lines of a small file.
fn last_lines(file: &Data) -> Vec<String> {
    let lines = match last_rows(file, File::VISIBLE_LINES) {
        Some(rows) => rows,
        None if file.len() <= SMALL_FILE => {
            let text = file.text().unwrap_or_default();
            text.lines().map(Into::into).collect()
        }
        None => Vec::new(),
    };
    let hidden = lines.len().saturating_sub(File::VISIBLE_LINES);
    lines[hidden..]
        .iter()
        .map(|line| line.chars().take(LINE_LENGTH).collect())
        .collect()
}

/// Returns the first names in a directory, with the size of each file of a mebibyte or more.
fn names(directory: &Inode, is_listed: fn(&str) -> bool) -> Vec<String> {
    let entries: Vec<_> = directory
        .entries()
        .filter(|(name, _)| is_listed(name))
        .collect();
    // The last line may have to count the rest.
    let shown = match entries.len() {
        ..=File::VISIBLE_LINES => &entries[..],
        _ => &entries[..File::VISIBLE_LINES - 1],
    };

    let lines = shown.iter().map(|(name, entry)| {
        let name = clip(name, LABEL_LENGTH);
        match entry.data().map(|file| file.len() >> 20) {
            _ if entry.is_directory() => format!("{name}/"),
            Some(mebibytes @ 1..) => format!("{name} {mebibytes}Mi"),
            _ => name,
        }
    });
    let hidden = entries.len() - shown.len();
    lines
        .chain((hidden > 0).then(|| format!("+{hidden}")))
        .collect()
}
