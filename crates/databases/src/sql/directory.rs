//! The data directory of a SQL server, which has a [catalog](Catalog), and a
//! [file of rows](crate::rows) for each table. The names of the files resemble the real ones.
//!
//! Not modeled: the formats and the sizes of the real files, and what a write-ahead log contains.

use super::Result;
use super::catalog::Catalog;
use crate::gap::Gap;
use crate::{Release, has_word, read_text};
use tsunagu_shell::Files;

pub(super) const LOST_AND_FOUND: &str = "lost+found";
pub(crate) const MYSQL_CATALOG: &str = "ibdata1";
pub(crate) const POSTGRES_CATALOG: &str = "global/pg_control";

/// Where a server keeps its files.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct DataDirectory {
    pub(crate) release: Release,
    /// The absolute path, without a slash at its end.
    pub(crate) path: String,
    /// The values of MySQL's `--ignore-db-dir`, separated by spaces.
    pub(crate) ignored: String,
}

impl DataDirectory {
    /// Returns the absolute path of an entry. An empty name gives the directory with a slash.
    pub(crate) fn file(&self, name: &str) -> String {
        format!("{}/{name}", self.path)
    }

    pub(crate) fn catalog_file(&self) -> String {
        if self.release.is_postgres() {
            self.file(POSTGRES_CATALOG)
        } else {
            self.file(MYSQL_CATALOG)
        }
    }

    /// Returns the absolute path of the directory with the tables of a database.
    pub(crate) fn database(&self, name: &str) -> String {
        if self.release.is_postgres() {
            self.file("base/") + name
        } else {
            self.file(name)
        }
    }

    pub(super) fn table_file(&self, database: &str, table: &str) -> String {
        let directory = self.database(database);
        if self.release.is_postgres() {
            format!("{directory}/{table}")
        } else {
            format!("{directory}/{table}.ibd")
        }
    }

    /// Returns whether MySQL ignores the entry `name` of the data directory.
    pub(crate) fn ignores(&self, name: &str) -> bool {
        name.starts_with('.')
            || has_word(&self.ignored, name)
            || (name == LOST_AND_FOUND && !self.release.is_like_mysql_5())
    }

    /// Reads the catalog. One that is missing or damaged is unsupported.
    pub(crate) fn catalog(&self, files: &Files<'_>) -> Result<Catalog> {
        load(files, &self.catalog_file(), Catalog::decode)
    }
}

/// Reads and decodes a file of a server. A failure is unsupported, because what a real server does
/// with damaged files depends on its caches.
pub(super) fn load<T>(
    files: &Files<'_>,
    path: &str,
    decode: impl Fn(&str) -> Option<T>,
) -> Result<T> {
    let text = read_text(files, path).ok();
    text.and_then(|text| decode(&text))
        .ok_or_else(|| Gap::DamagedFile(path).into())
}
