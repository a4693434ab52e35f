//! The products and their versions, on which messages, file layouts and defaults depend.
//!
//! Not modeled: patch versions, and the variants of an image, such as `-alpine`.

use serde::Deserialize;
use std::fmt;

pub(crate) const INFORMATION_SCHEMA: &str = "information_schema";
pub(crate) const PERFORMANCE_SCHEMA: &str = "performance_schema";
/// The databases from which PostgreSQL copies new ones.
pub(crate) const TEMPLATES: [&str; 2] = ["template0", "template1"];

/// A database server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, strum::Display)]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "they are proper names")]
pub enum Product {
    #[strum(to_string = "PostgreSQL")]
    Postgres,
    #[strum(to_string = "MySQL")]
    MySql,
    #[strum(to_string = "MariaDB")]
    MariaDb,
    Redis,
}

impl Product {
    /// Returns the latest major version that this crate knows.
    fn latest_major(self) -> u32 {
        match self {
            Product::Postgres => 18,
            Product::MySql => 9,
            Product::MariaDb => 12,
            Product::Redis => 8,
        }
    }

    /// Returns the minor version that a tag such as `5` stands for, where that matters here.
    fn latest_minor(self, major: u32) -> Option<u32> {
        match (self, major) {
            (Product::Postgres, 9) => Some(6),
            (Product::MySql, 5) => Some(7),
            (Product::MySql, 8) => Some(4),
            (Product::MariaDb, 10) => Some(11),
            (Product::MariaDb, 11) => Some(8),
            (Product::Redis, 6) => Some(2),
            (Product::Redis, 7) => Some(4),
            _ => None,
        }
    }
}

/// A version of a server. It is displayed as `PostgreSQL 16 (stand-in)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Release {
    /// The server.
    pub product: Product,
    /// The major version.
    pub major: u32,
    /// `None` stands for the last one.
    minor: Option<u32>,
}

impl Release {
    /// Returns the release in an image with a tag such as `16.4-alpine`. A tag without a version
    /// gets the latest major version that this crate knows.
    #[must_use]
    pub fn new(product: Product, tag: &str) -> Release {
        let mut numbers = tag
            .split(['.', '-', '@'])
            .map_while(|part| part.parse().ok())
            .fuse();
        let major = numbers.next().unwrap_or(product.latest_major());
        Release {
            product,
            major,
            minor: numbers.next().or(product.latest_minor(major)),
        }
    }

    pub(crate) fn is_postgres(&self) -> bool {
        self.product == Product::Postgres
    }

    pub(crate) fn is_mariadb(&self) -> bool {
        self.product == Product::MariaDb
    }

    /// Returns the major and the minor version, for comparisons.
    pub(crate) fn number(&self) -> (u32, u32) {
        (self.major, self.minor.unwrap_or(u32::MAX))
    }

    pub(crate) fn is_before(&self, version: (u32, u32)) -> bool {
        self.number() < version
    }

    /// Returns whether this is MySQL before `version`. It is `false` for any other product,
    /// including MariaDB.
    pub(crate) fn is_mysql_before(&self, version: (u32, u32)) -> bool {
        self.product == Product::MySql && self.is_before(version)
    }

    /// Returns whether it is MySQL before 8, or MariaDB, which has kept many formats of the MySQL
    /// from which it was forked.
    pub(crate) fn is_like_mysql_5(&self) -> bool {
        self.is_mariadb() || self.is_mysql_before((8, 0))
    }

    /// Returns whether a program of this name is the server in the release's image.
    pub(crate) fn is_server(&self, program: &str) -> bool {
        match self.product {
            Product::Postgres => program == "postgres",
            Product::MySql => program == "mysqld",
            Product::MariaDb => program == "mariadbd" || (program == "mysqld" && self.major < 11),
            Product::Redis => program == "redis-server",
        }
    }

    /// Returns the databases whose contents are not simulated.
    pub(crate) fn system_databases(&self) -> &'static [&'static str] {
        let first_with_sys = if self.is_mariadb() { (10, 6) } else { (5, 7) };
        if self.is_postgres() {
            &TEMPLATES
        } else if self.is_before(first_with_sys) {
            &[INFORMATION_SCHEMA, "mysql", PERFORMANCE_SCHEMA]
        } else {
            &[INFORMATION_SCHEMA, "mysql", PERFORMANCE_SCHEMA, "sys"]
        }
    }

    /// Returns `8.4`, or only `16` if the minor version is not known.
    pub(crate) fn version(&self) -> String {
        match self.minor {
            Some(minor) => format!("{}.{minor}", self.major),
            None => self.major.to_string(),
        }
    }

    /// Names the releases that can use each other's files without an upgrade, such as `16`, `9.6`
    /// or `MySQL 8.4`.
    pub(crate) fn series(&self) -> String {
        match self.product {
            Product::Postgres if self.major >= 10 => self.major.to_string(),
            Product::Postgres => self.version(),
            product => format!("{product} {}", self.version()),
        }
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} (stand-in)", self.product, self.version())
    }
}
