//! Reads the columns of a `CREATE TABLE`. A table that a real server might reject, or define
//! otherwise, is unsupported.

use super::reader::Reader;
use crate::Release;
use crate::gap::Gap;
use crate::sql::catalog::{Column, ColumnDefault, Key};
use crate::sql::statement::MAX_COLUMNS;
use crate::sql::types::{Class, Type};
use crate::sql::value::Value;
use crate::sql::{Error, Result};

impl Reader<'_> {
    /// Reads what follows the name of the table.
    pub(super) fn columns(&mut self) -> Result<Vec<Column>> {
        let mut columns = Vec::new();
        if self.accept_in_postgres("( )") {
            return Ok(columns);
        }
        self.tuple(|reader| reader.table_element(&mut columns))?;

        // These options only spell out what the stand-in assumes.
        self.accept_in_mysql("ENGINE = InnoDB");
        self.accept_in_mysql("DEFAULT CHARSET = utf8mb4");

        check_simulated(&columns, self.release)?;
        Ok(columns)
    }

    /// Reads a new column, or a `PRIMARY KEY (name)` for one of the earlier ones.
    fn table_element(&mut self, columns: &mut Vec<Column>) -> Result {
        let is_primary_key = self.accept("PRIMARY KEY (");
        let name = self.name()?;
        let earlier = columns
            .iter_mut()
            .find(|column| column.name.eq_ignore_ascii_case(&name));

        match earlier {
            Some(column) if is_primary_key && column.key.is_none() => {
                column.key = Some(Key::Primary);
                column.is_required = true;
                self.expect(")")
            }
            None if !is_primary_key => {
                columns.push(self.column(&name)?);
                Ok(())
            }
            _ => Err(Error::unsupported(name)),
        }
    }

    /// Reads the type and the constraints of a column.
    fn column(&mut self, name: &str) -> Result<Column> {
        let spelling = self.parser.parse_data_type()?.to_string().to_lowercase();
        let Some(ty) = Type::parse(&spelling, self.release) else {
            return Err(Error::unsupported(spelling));
        };
        let mut column = Column::new(name, ty);
        if spelling.ends_with("serial") {
            column.default = Some(ColumnDefault::Sequence);
            column.is_required = true;
        }

        // A constraint that contradicts an earlier one is left over, and so is unsupported.
        loop {
            if self.accept("NOT NULL") {
                column.is_required = true;
            } else if self.accept("PRIMARY KEY") {
                column.key = Some(Key::Primary);
                column.is_required = true;
            } else if self.accept("UNIQUE") {
                column.key.get_or_insert(Key::Unique);
            } else if !column.is_required && (self.accept("NULL") || self.accept("DEFAULT NULL")) {
                // This is what a column has anyway.
            } else if column.default.is_none() && self.accept_in_mysql("AUTO_INCREMENT") {
                column.default = Some(ColumnDefault::Sequence);
                column.is_required = true;
            } else if column.default.is_none() && self.accept("DEFAULT") {
                column.default = Some(self.column_default(&column)?);
            } else {
                return Ok(column);
            }
        }
    }

    /// Reads what follows `DEFAULT`: the current time, or a constant that fits the column.
    fn column_default(&mut self, column: &Column) -> Result<ColumnDefault> {
        for function in ["now ( )", "CURRENT_TIMESTAMP"] {
            if column.is_timestamp() && self.accept(function) {
                return Ok(ColumnDefault::Now(function.replace(' ', "")));
            }
        }

        let literal = self.parser.parse_value()?.value;
        let value = Value::literal(&literal, self.release)?;
        match column.ty.convert(&value, "", self.release) {
            Ok(Some(cell)) => Ok(ColumnDefault::Constant(cell)),
            _ => Err(Error::unsupported(format!("DEFAULT {literal}"))),
        }
    }
}

/// Fails unless a table with these columns is simulated.
fn check_simulated(columns: &[Column], release: &Release) -> Result {
    let is_mysql = !release.is_postgres();
    if is_mysql
        && let Some(column) = columns
            .iter()
            .find(|column| is_special_in_mysql(column, release))
    {
        return Err(Error::unsupported(format!(
            "{} {}",
            column.name, column.ty.name
        )));
    }
    if columns.len() > MAX_COLUMNS || (is_mysql && !fits_innodb(columns)) {
        return Err(Gap::LargeTable.into());
    }

    let sequences = columns.iter().filter(|column| column.has_sequence());
    let primary_keys = columns
        .iter()
        .filter(|column| column.key == Some(Key::Primary));
    if sequences.count() > 1 || primary_keys.count() > 1 {
        return Err(Error::Unsupported(None));
    }
    Ok(())
}

/// Returns whether a column may be an error in MySQL, or has an implicit default in old versions.
fn is_special_in_mysql(column: &Column, release: &Release) -> bool {
    let (has_key, has_default) = (column.key.is_some(), column.default.is_some());
    (column.has_sequence() && (!has_key || column.ty.class != Class::Integer))
        || (column.ty.name == "text" && (has_key || has_default))
        || (column.ty.name == "timestamp" && !has_default && release.is_like_mysql_5())
}

/// Returns whether a table is surely within MySQL's limits on a page, a row and a key, even with
/// four bytes for each character.
fn fits_innodb(columns: &[Column]) -> bool {
    const COLUMNS: usize = 30;
    const ROW_CHARACTERS: usize = 16_000;
    const KEY_CHARACTERS: usize = 767;
    let length = |column: &Column| column.ty.declared_length().unwrap_or(0);
    let mut keys = columns.iter().filter(|column| column.key.is_some());
    columns.len() <= COLUMNS
        && columns.iter().map(length).sum::<usize>() <= ROW_CHARACTERS
        && keys.all(|column| length(column) <= KEY_CHARACTERS)
}
