//! MySQL and MariaDB: their official images, their servers and their clients.
//!
//! Source: the messages of MySQL 5.7 and 8.4. MariaDB gets MySQL's messages for most errors.
//!
//! Not modeled: storage engines other than InnoDB, the binary log, and replication.

mod image;
mod login;
mod monitor;
mod mysqladmin;
mod mysqld;
mod options;
mod print;

pub(crate) use image::initialize;
pub(crate) use monitor::Monitor;
pub(crate) use mysqladmin::admin;
pub(crate) use mysqld::{shut_down, start};

const PORT: u16 = 3306;
/// The directory of the Unix socket.
const SOCKETS: &str = "/var/run/mysqld";
/// The default data directory, which is also the home directory of the user `mysql`.
const DATA: &str = "/var/lib/mysql";
