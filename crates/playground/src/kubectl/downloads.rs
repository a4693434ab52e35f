//! `-f URL`. The page never downloads anything, so a file in the editor stands in for the URL.

use super::Kubectl;
use crate::error::{Error, Result};
use crate::runtime::{HOME, Place};
use tsunagu_i18n::localized;

/// The file that the reader has been asked to fill.
#[derive(Clone)]
struct Pasting {
    url: String,
    path: String,
}

/// Returns the error for a URL that no file stands in for.
pub(super) fn refuse(url: &str) -> Error {
    Error::NotSimulated(localized!(
        "{url} のダウンロード (内容をエディターに貼り付け、そのファイルを指定する)",
        "downloading {url} (paste its contents into a file in the editor, and use that file)"
    ))
}

impl Kubectl<'_, '_> {
    /// Replaces each URL with the path of the file that stands in for it. This may wait for the
    /// reader to paste the contents, after which the whole command runs again. Call it before
    /// making any change.
    pub(super) fn replace_urls(&mut self, paths: &[String]) -> Result<Vec<String>> {
        let pasted = self.call.recall();
        if let Some(Pasting { url, path }) = &pasted {
            let has_line = !self.call.input.data.is_empty();
            match self.cluster.edit(self.place, path, self.call) {
                // This is the next command of a paste, which must not vanish unnoticed.
                Err(_) if has_line => return Err(refuse(url)),
                result => result?,
            }
            // Forget the request, in case the command waits again for another reason.
            self.call.remember(());
        }

        let replace = |path: &String| match path.split_once("://") {
            Some(("http" | "https", _)) => self.stand_in(path, pasted.as_ref()),
            _ => Ok(path.clone()),
        };
        paths.iter().map(replace).collect()
    }

    /// Returns the path of the file that has the last name of the URL. If that is missing or empty,
    /// the reader is asked to fill it, unless they have just been.
    fn stand_in(&mut self, url: &str, pasted: Option<&Pasting>) -> Result<String> {
        let address = url.split(['?', '#']).next().unwrap_or_default();
        let name = address.rsplit('/').next().unwrap_or_default();
        let path = format!("{HOME}/{name}");
        if self.place != Place::Workstation || self.with_files(|files| files.is_directory(&path)) {
            return Err(refuse(url));
        }

        if self.with_files(|files| files.read(&path).is_ok_and(|data| !data.is_empty())) {
            self.cluster.runtime.notes.say(localized!(
                "{url} はダウンロードせず、代わりにエディターの {name} を使う。",
                "Nothing is downloaded. The editor's {name} is used for {url}."
            ));
            return Ok(path);
        }

        if self.call.input.is_terminal && pasted.is_none_or(|pasting| pasting.path != path) {
            self.note(&localized!(
                "ダウンロードはシミュレートされない。続けるには、{url} の内容を {name} に貼り付ける。",
                "Downloads are not simulated. To go on, paste the contents of {url} into {name}."
            ));
            self.call.remember(Pasting {
                url: url.into(),
                path: path.clone(),
            });
            self.cluster.edit(self.place, &path, self.call)?;
        }
        Err(refuse(url))
    }
}
