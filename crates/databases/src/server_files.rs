//! Tells the files that a SQL server keeps for itself from the data beside them.

use crate::postgres;
use crate::sql::directory::{MYSQL_CATALOG, POSTGRES_CATALOG};
use crate::startup::UNFINISHED;

/// The files in a data directory, other than tables and the catalog.
const OTHERS: [&str; 6] = [
    UNFINISHED,
    postgres::ACCESS_FILE,
    postgres::CONFIGURATION_FILE,
    postgres::LOCK_FILE,
    postgres::VERSION_FILE,
    postgres::WAL_SEGMENT,
];

/// Removes the files that a server has created for itself in its data directory, which is where its
/// catalog is. Tables stay, and so does any other file there. Each item starts with its path.
#[must_use]
pub fn without_server_files<T>(mut files: Vec<(String, T)>) -> Vec<(String, T)> {
    let mut own = Vec::new();
    for (path, _) in &files {
        let mut catalogs = [MYSQL_CATALOG, POSTGRES_CATALOG].into_iter();
        let directory = catalogs.find_map(|catalog| path.strip_suffix(catalog));
        if let Some(directory) = directory.filter(|it| it.is_empty() || it.ends_with('/')) {
            own.push(path.clone());
            own.extend(OTHERS.map(|name| format!("{directory}{name}")));
        }
    }
    files.retain(|(path, _)| !own.contains(path));
    files
}
