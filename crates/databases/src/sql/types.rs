//! The types of columns, as `CREATE TABLE` spells them and as the servers show them.
//!
//! Not modeled: unsigned, binary, JSON, array and enumerated types, intervals, times of day, and
//! the precision of a timestamp.

use crate::Release;
use serde::{Deserialize, Serialize};

/// The longest `CHAR` that MySQL has.
pub(super) const MAX_CHAR_LENGTH: usize = 255;
const MAX_VARCHAR_LENGTH: usize = 10_000;
const MAX_DECIMAL_DIGITS: usize = 30;

const POSTGRES_TYPES: &[BaseType] = &[
    BaseType::sized("smallint|int2|smallserial", Class::Integer, 16),
    BaseType::sized("integer|int|int4|serial", Class::Integer, 32),
    BaseType::sized("bigint|int8|bigserial", Class::Integer, 64),
    BaseType::new("numeric|decimal", Class::Decimal),
    BaseType::new("real|float4", Class::Float),
    BaseType::new("double precision|float|float8", Class::Float),
    BaseType::new("text", Class::Text),
    BaseType::new("character varying|varchar", Class::Text),
    BaseType::sized("character|char", Class::Character, 1),
    BaseType::new("boolean|bool", Class::Boolean),
    BaseType::new("date", Class::Date),
    BaseType::new("timestamp without time zone|timestamp", Class::Timestamp),
    BaseType::new("timestamp with time zone|timestamptz", Class::TimestampTz),
];

const MYSQL_TYPES: &[BaseType] = &[
    BaseType::sized("tinyint(1)|boolean|bool", Class::Integer, 8),
    BaseType::sized("int|integer|int(11)", Class::Integer, 32),
    BaseType::sized("bigint|bigint(20)", Class::Integer, 64),
    BaseType::sized("decimal|numeric", Class::Decimal, 10),
    BaseType::new("float", Class::Float),
    BaseType::new("double|real", Class::Float),
    BaseType::sized("text", Class::Text, 65_535),
    BaseType::new("varchar", Class::Text),
    BaseType::sized("char", Class::Character, 1),
    BaseType::new("date", Class::Date),
    BaseType::new("datetime", Class::Timestamp),
    BaseType::new("timestamp", Class::Timestamp),
];

/// A family of column types that behave alike, such as the integers of all sizes.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) enum Class {
    Integer,
    Decimal,
    Float,
    Text,
    /// `CHAR`, which is padded with spaces.
    Character,
    /// Only PostgreSQL has it. MySQL uses the integers 0 and 1.
    Boolean,
    Date,
    Timestamp,
    TimestampTz,
    /// `NULL` or a quoted literal, which takes the type that its place needs.
    Unknown,
}

impl Class {
    pub(crate) fn is_numeric(self) -> bool {
        matches!(self, Class::Integer | Class::Decimal | Class::Float)
    }

    pub(super) fn is_text(self) -> bool {
        matches!(self, Class::Text | Class::Character | Class::Unknown)
    }

    pub(super) fn is_time(self) -> bool {
        matches!(self, Class::Date | Class::Timestamp | Class::TimestampTz)
    }

    /// Returns whether the two classes are both numbers, both texts, both times or both Booleans.
    pub(super) fn is_comparable_with(self, other: Class) -> bool {
        self.is_numeric() == other.is_numeric()
            && self.is_text() == other.is_text()
            && self.is_time() == other.is_time()
    }
}

/// The type of a column.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Type {
    /// As the server shows it, such as `character varying(40)`.
    pub(crate) name: String,
    pub(crate) class: Class,
    /// The bits of an integer, the digits of a decimal, or the characters of a text.
    pub(super) size: Option<usize>,
    /// The digits of a decimal after its point.
    pub(super) scale: u8,
}

impl Type {
    /// Returns the type of a computed column, which has no name and no limit.
    pub(super) fn of(class: Class) -> Type {
        Type {
            name: String::new(),
            class,
            size: None,
            scale: 0,
        }
    }

    /// Parses a type in lower case, such as `varchar(40)`. Returns `None` if it is not simulated.
    pub(super) fn parse(text: &str, release: &Release) -> Option<Type> {
        // The whole text comes first, because `int(11)` is a spelling and has no size of 11.
        if let Some(base) = BaseType::find(text, release) {
            return base.with_arguments(&[], release);
        }

        let (spelling, arguments) = text.strip_suffix(')')?.split_once('(')?;
        let arguments: Option<Vec<usize>> = arguments
            .split_terminator(',')
            .map(|argument| argument.parse().ok())
            .collect();
        BaseType::find(spelling, release)?.with_arguments(&arguments?, release)
    }

    /// Returns the declared length of a `CHAR` or a `VARCHAR`, in characters.
    pub(super) fn declared_length(&self) -> Option<usize> {
        self.size
            .filter(|_| self.class.is_text() && self.name != "text")
    }
}

/// A type without the numbers in parentheses that may follow it.
struct BaseType {
    /// Separated by `|`. The server shows the first.
    spellings: &'static str,
    class: Class,
    /// The [size](Type::size) if none is given.
    default_size: Option<usize>,
}

impl BaseType {
    const fn new(spellings: &'static str, class: Class) -> BaseType {
        BaseType {
            spellings,
            class,
            default_size: None,
        }
    }

    const fn sized(spellings: &'static str, class: Class, default_size: usize) -> BaseType {
        BaseType {
            default_size: Some(default_size),
            ..BaseType::new(spellings, class)
        }
    }

    fn find(spelling: &str, release: &Release) -> Option<&'static BaseType> {
        let types = if release.is_postgres() {
            POSTGRES_TYPES
        } else {
            MYSQL_TYPES
        };
        types
            .iter()
            .find(|base| base.spellings.split('|').any(|known| known == spelling))
    }

    /// Returns the type with these numbers in parentheses, or `None` if they are not simulated.
    fn with_arguments(&self, arguments: &[usize], release: &Release) -> Option<Type> {
        let name = self.spellings.split('|').next()?;
        let (size, scale) = match (self.class, arguments) {
            // MySQL's `varchar` needs a length.
            (_, []) if name != "varchar" => (self.default_size, 0),
            (Class::Text, &[size @ 1..=MAX_VARCHAR_LENGTH]) if name != "text" => (Some(size), 0),
            (Class::Character, &[size @ 1..=MAX_CHAR_LENGTH])
            | (Class::Decimal, &[size @ 1..=MAX_DECIMAL_DIGITS]) => (Some(size), 0),
            (Class::Decimal, &[size @ 1..=MAX_DECIMAL_DIGITS, scale]) if scale <= size => {
                (Some(size), scale as u8)
            }
            _ => return None,
        };

        let name = match (self.class, size) {
            (Class::Decimal, Some(size)) => format!("{name}({size},{scale})"),
            (Class::Text | Class::Character, Some(size)) if name != "text" => {
                format!("{name}({size})")
            }
            // These servers show the display width of an integer, as in `int(11)`.
            (Class::Integer, _) if release.is_like_mysql_5() => {
                let mut spellings = self.spellings.split('|');
                spellings.find(|spelling| spelling.contains('('))?.into()
            }
            _ => name.into(),
        };
        Some(Type {
            name,
            class: self.class,
            size,
            scale,
        })
    }
}
