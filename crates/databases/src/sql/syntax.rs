//! The statements that are simulated.
//!
//! They are read clause by clause with `sqlparser`, instead of from its tree of a whole statement.
//! A clause that is not asked for is then left over, and can never be ignored by mistake.

use super::catalog::{Column, ColumnDefault, Key};
use super::name::{fold, is_simple_name};
use super::types::{Class, Type};
use super::value::Value;
use super::{Error, Result};
use crate::gap::Gap;
use crate::{Release, has_word};
use sqlparser::ast::{Expr, Ident};
use sqlparser::dialect::{Dialect, MySqlDialect, PostgreSqlDialect};
use sqlparser::parser::Parser;
use sqlparser::tokenizer::{Location, Token, TokenWithSpan, Tokenizer};

/// These two bound the depth of a syntax tree, and so the stack.
const MAX_NESTING: usize = 10;
const MAX_WORDS: usize = 1_000;
/// The number of columns of a table or a query.
pub(super) const MAX_COLUMNS: usize = 100;

/// The first words of all statements of the real servers and their clients.
const VERBS: &str = "abort alter analyse analyze backup begin binlog cache call case change \
    charset check checkpoint checksum clear clone close cluster comment commit connect copy create \
    deallocate declare delete delimiter desc describe discard do drop edit end execute exit \
    explain fetch flush for get grant handler help if import insert install kill listen load lock \
    loop merge move nopager notee notify nowarning optimize pager prepare print prompt purge quit \
    reassign refresh rehash reindex release rename repair repeat replace reset resignal restart \
    revoke rollback savepoint security select set show shutdown signal source start status stop \
    system table tee truncate uninstall unlisten unlock update use vacuum values warnings while \
    with xa";

pub(crate) enum Statement {
    /// The Boolean of these four stands for `IF EXISTS` or `IF NOT EXISTS`.
    CreateDatabase(bool, String),
    DropDatabase(bool, String),
    CreateTable(bool, TableName, Vec<Column>),
    DropTable(bool, TableName),
    Insert(TableName, Vec<Ident>, Source),
    Update(TableName, Vec<(Ident, Expr)>, Option<Box<Expr>>),
    Delete(TableName, Option<Box<Expr>>),
    Select(Select),
    SetPassword {
        user: String,
        host: String,
        password: String,
    },
    FlushPrivileges,
    ShowDatabases,
    ShowTables(Option<String>),
    ShowDataDirectory,
    Describe(TableName),
}

pub(crate) struct TableName {
    /// The schema in PostgreSQL, and the database in MySQL.
    pub(super) qualifier: Option<Ident>,
    pub(super) name: Ident,
}

pub(crate) enum Source {
    Values(Vec<Vec<Expr>>),
    Query(Box<Select>),
}

pub(crate) struct Select {
    /// Each expression with the name of its column, or `None` for `*`.
    pub(super) items: Vec<Option<(Expr, String)>>,
    pub(super) from: Option<Relation>,
    pub(super) filter: Option<Box<Expr>>,
    /// A column, and whether the order is descending.
    pub(super) order: Option<(Ident, bool)>,
    pub(super) limit: Option<u64>,
}

pub(super) enum Relation {
    Table(TableName),
    /// `generate_series`, with the name of its column.
    Series(std::ops::RangeInclusive<u64>, String),
}

/// Parses statements that are separated by semicolons.
pub(super) fn parse(text: &str, release: &Release) -> Result<Vec<Statement>> {
    let dialect: &dyn Dialect = if release.is_postgres() {
        &PostgreSqlDialect {}
    } else {
        &MySqlDialect {}
    };
    let tokens = Tokenizer::new(dialect, text)
        .tokenize_with_location()
        .map_err(|it| Error::from(Gap::Syntax(&it.message)))?;
    let mut statements = tokens.split(|it| it.token == Token::SemiColon);
    if statements.any(|it| it.iter().filter(|it| !is_data(&it.token)).count() > MAX_WORDS) {
        return Err(Error::TooLarge);
    }
    // `sqlparser` takes it for `=`.
    if tokens.iter().any(|it| it.token == Token::DoubleEq) {
        return Err(Gap::Syntax("==").into());
    }
    if text.contains("/*!") {
        return Err(Error::unsupported("/*!"));
    }
    let parser = Parser::new(dialect)
        .with_recursion_limit(MAX_NESTING)
        .with_tokens_with_locations(tokens);
    let mut reader = Reader {
        parser,
        text,
        release,
    };
    reader
        .statements()
        .map_err(|error| match (error, reader.parser.peek_token().token) {
            (Error::Unsupported(None), token)
                if !matches!(token, Token::SemiColon | Token::EOF) && reader.parser.index() > 0 =>
            {
                Gap::Rest(&token.to_string()).into()
            }
            (error, _) => error,
        })
}

/// Returns whether a token can be in a list of constants, which may be long.
fn is_data(token: &Token) -> bool {
    use Token::{Comma, LParen, Number, RParen, SingleQuotedString, Whitespace};
    matches!(
        token,
        Whitespace(_) | Comma | LParen | RParen | Number(..) | SingleQuotedString(_)
    )
}

/// Returns whether a table is surely within MySQL's limits on a page, a row and a key, even with
/// four bytes for each character.
fn fits_innodb(columns: &[Column]) -> bool {
    const COLUMNS: usize = 30;
    const ROW_CHARACTERS: usize = 16_000;
    const KEY_CHARACTERS: usize = 767;
    let lengths = || {
        columns
            .iter()
            .filter_map(|it| Some((it.key, it.ty.declared_length()?)))
    };
    columns.len() <= COLUMNS
        && lengths().map(|it| it.1).sum::<usize>() <= ROW_CHARACTERS
        && lengths().all(|(key, length)| key.is_none() || length <= KEY_CHARACTERS)
}

struct Reader<'a> {
    parser: Parser<'a>,
    text: &'a str,
    release: &'a Release,
}

impl Reader<'_> {
    /// Consumes these keywords and symbols, if they all come next.
    fn accept(&mut self, phrase: &str) -> bool {
        let mut words = phrase.split(' ').enumerate();
        let is_next = words.all(|(index, word)| {
            self.parser
                .peek_nth_token_ref(index)
                .token
                .to_string()
                .eq_ignore_ascii_case(word)
        });
        if is_next {
            phrase.split(' ').for_each(|_| self.parser.advance_token());
        }
        is_next
    }

    fn accept_in_mysql(&mut self, phrase: &str) -> bool {
        !self.release.is_postgres() && self.accept(phrase)
    }

    fn accept_in_postgres(&mut self, phrase: &str) -> bool {
        self.release.is_postgres() && self.accept(phrase)
    }

    fn expect(&mut self, phrase: &str) -> Result {
        self.accept(phrase)
            .then_some(())
            .ok_or(Error::Unsupported(None))
    }

    /// Reads a clause, if its keywords come next.
    fn clause<T>(
        &mut self,
        phrase: &str,
        read: impl FnOnce(&mut Self) -> Result<T>,
    ) -> Result<Option<T>> {
        self.accept(phrase).then(|| read(self)).transpose()
    }

    fn list<T>(&mut self, mut read: impl FnMut(&mut Self) -> Result<T>) -> Result<Vec<T>> {
        let mut items = vec![read(self)?];
        while self.accept(",") {
            items.push(read(self)?);
        }
        Ok(items)
    }

    fn tuple<T>(&mut self, read: impl FnMut(&mut Self) -> Result<T>) -> Result<Vec<T>> {
        self.expect("(")?;
        let items = self.list(read)?;
        self.expect(")").map(|()| items)
    }

    fn ident(&mut self) -> Result<Ident> {
        let ident = self.parser.parse_identifier()?;
        Ok(Ident {
            value: fold(&ident, self.release)?,
            ..ident
        })
    }

    fn name(&mut self) -> Result<String> {
        Ok(self.ident()?.value)
    }

    fn expression(&mut self) -> Result<Expr> {
        Ok(self.parser.parse_expr()?)
    }

    fn integer(&mut self) -> Result<u64> {
        Ok(self.parser.parse_literal_uint()?)
    }

    fn string(&mut self) -> Result<String> {
        match self.parser.next_token().token {
            Token::SingleQuotedString(text) | Token::DoubleQuotedString(text) => Ok(text),
            other => Err(Error::unsupported(other)),
        }
    }

    fn filter(&mut self) -> Result<Option<Box<Expr>>> {
        Ok(self.clause("WHERE", Self::expression)?.map(Box::new))
    }

    fn table(&mut self) -> Result<TableName> {
        let first = self.ident()?;
        Ok(match self.clause(".", Self::ident)? {
            Some(name) => TableName {
                qualifier: Some(first),
                name,
            },
            None => TableName {
                qualifier: None,
                name: first,
            },
        })
    }

    fn statements(&mut self) -> Result<Vec<Statement>> {
        let mut statements = Vec::new();
        loop {
            if !matches!(
                self.parser.peek_token_ref().token,
                Token::SemiColon | Token::EOF
            ) {
                statements.push(self.statement()?);
            }
            if self.parser.consume_token(&Token::EOF) {
                return Ok(statements);
            }
            self.expect(";")?;
        }
    }

    fn statement(&mut self) -> Result<Statement> {
        Ok(if self.accept("SELECT") {
            Statement::Select(self.select()?)
        } else if self.accept("INSERT INTO") {
            self.insert()?
        } else if self.accept("UPDATE") {
            let table = self.table()?;
            self.expect("SET")?;
            let assignments =
                self.list(|it| Ok((it.ident()?, it.expect("=").and_then(|()| it.expression())?)))?;
            Statement::Update(table, assignments, self.filter()?)
        } else if self.accept("DELETE FROM") {
            Statement::Delete(self.table()?, self.filter()?)
        } else if self.accept("CREATE DATABASE") {
            let statement =
                Statement::CreateDatabase(self.accept_in_mysql("IF NOT EXISTS"), self.name()?);
            self.accept_in_mysql("CHARACTER SET utf8mb4");
            statement
        } else if self.accept("DROP DATABASE") {
            Statement::DropDatabase(self.accept("IF EXISTS"), self.name()?)
        } else if self.accept("CREATE TABLE") {
            Statement::CreateTable(self.accept("IF NOT EXISTS"), self.table()?, self.columns()?)
        } else if self.accept("DROP TABLE") {
            Statement::DropTable(self.accept("IF EXISTS"), self.table()?)
        } else if self.accept("ALTER USER") || self.accept_in_postgres("ALTER ROLE") {
            self.set_password()?
        } else if self.accept_in_mysql("FLUSH PRIVILEGES") {
            Statement::FlushPrivileges
        } else if self.accept_in_mysql("SHOW DATABASES") {
            Statement::ShowDatabases
        } else if self.accept_in_mysql("SHOW TABLES") {
            Statement::ShowTables(self.clause("FROM", Self::name)?)
        } else if self.accept_in_postgres("SHOW data_directory")
            || self.accept_in_mysql("SHOW VARIABLES LIKE 'datadir'")
        {
            Statement::ShowDataDirectory
        } else if self.accept_in_mysql("DESCRIBE") || self.accept_in_mysql("DESC") {
            Statement::Describe(self.table()?)
        } else {
            return Err(self.unknown_statement());
        })
    }

    /// Returns the next keyword or name in lower case, without consuming it.
    fn next_word(&self) -> Option<String> {
        match &self.parser.peek_token_ref().token {
            Token::Word(it) => Some(it.value.to_lowercase()),
            _ => None,
        }
    }

    fn unknown_statement(&mut self) -> Error {
        if ["BEGIN", "COMMIT", "ROLLBACK", "START TRANSACTION"]
            .iter()
            .any(|it| self.accept(it))
        {
            Gap::Transaction.into()
        } else if self.next_word().is_some_and(|it| !has_word(VERBS, &it)) {
            self.syntax_error()
        } else {
            Error::Unsupported(None)
        }
    }

    /// Returns the error about the next token.
    fn syntax_error(&self) -> Error {
        let TokenWithSpan { token, span } = self.parser.peek_token();
        let mysql = format!(
            "You have an error in your SQL syntax; check the manual that corresponds to your {} \
             server version for the right syntax to use near '{:.80}' at line {}",
            self.release.product,
            &self.text[self.offset(span.start)..],
            span.start.line
        );
        Error::new(
            format!("syntax error at or near \"{token}\""),
            "1064 (42000)",
            mysql,
        )
        .at(span)
    }

    fn set_password(&mut self) -> Result<Statement> {
        let (user, host);
        if self.release.is_postgres() {
            (user, host) = (self.name()?, String::new());
            self.accept("WITH");
            self.accept("ENCRYPTED");
            self.expect("PASSWORD")?;
        } else {
            user = self.parser.parse_identifier()?.value;
            if !is_simple_name(&user) {
                return Err(Error::unsupported(user));
            }
            host = self.clause("@", Self::string)?.unwrap_or("%".into());
            self.expect("IDENTIFIED BY")?;
        }
        if self
            .next_word()
            .is_some_and(|it| !has_word("null password random", &it))
        {
            return Err(self.syntax_error());
        }
        Ok(Statement::SetPassword {
            user,
            host,
            password: self.string()?,
        })
    }

    fn insert(&mut self) -> Result<Statement> {
        let table = self.table()?;
        let has_columns = self.parser.peek_token_ref().token == Token::LParen;
        let columns = if has_columns {
            self.tuple(Self::ident)?
        } else {
            Vec::new()
        };
        let source = if self.accept("VALUES") {
            Source::Values(self.list(|it| it.tuple(Self::expression))?)
        } else {
            self.expect("SELECT")?;
            Source::Query(self.select()?.into())
        };
        Ok(Statement::Insert(table, columns, source))
    }

    fn select(&mut self) -> Result<Select> {
        let mut count = 0;
        let items = self.list(|it| {
            count += 1;
            if count > MAX_COLUMNS {
                Err(Error::TooLarge)
            } else {
                it.item()
            }
        })?;
        Ok(Select {
            items,
            from: self.clause("FROM", Self::relation)?,
            filter: self.filter()?,
            order: self.clause("ORDER BY", |it| {
                Ok((it.ident()?, !it.accept("ASC") && it.accept("DESC")))
            })?,
            limit: self.clause("LIMIT", Self::integer)?,
        })
    }

    fn item(&mut self) -> Result<Option<(Expr, String)>> {
        if self.accept("*") {
            return Ok(None);
        }
        let start = self.parser.peek_token_ref().span.start;
        let expression = self.expression()?;
        let end = self.parser.peek_token_ref().span.start;
        let name = match (self.clause("AS", Self::name)?, &expression) {
            (Some(alias), _) => alias,
            _ if self.release.is_postgres() => self
                .postgres_name(&expression)?
                .unwrap_or("?column?".into()),
            (_, Expr::Identifier(ident)) => ident.value.clone(),
            (_, Expr::Value(it)) if let Some(text) = it.value.clone().into_string() => text,
            _ => self.text[self.offset(start)..self.offset(end)]
                .trim_end()
                .into(),
        };
        Ok(Some((expression, name)))
    }

    fn postgres_name(&self, expression: &Expr) -> Result<Option<String>> {
        Ok(match expression {
            Expr::Identifier(ident) => Some(fold(ident, self.release)?),
            Expr::Function(it) => Some(it.name.to_string().to_lowercase()),
            Expr::Nested(inner) => self.postgres_name(inner)?,
            Expr::Cast { expr, .. } => self.postgres_name(expr)?.or(Some("text".into())),
            _ => None,
        })
    }

    /// Returns the byte offset of a location. That of the end of the text is empty.
    fn offset(&self, Location { line, column }: Location) -> usize {
        let Some(lines) = (line as usize).checked_sub(1) else {
            return self.text.len();
        };
        let start = self
            .text
            .split_inclusive('\n')
            .take(lines)
            .map(str::len)
            .sum();
        let characters = self.text[start..].chars().take(column as usize - 1);
        start + characters.map(char::len_utf8).sum::<usize>()
    }

    fn relation(&mut self) -> Result<Relation> {
        const SERIES: &str = "generate_series";
        if !self.accept_in_postgres(SERIES) {
            return self.table().map(Relation::Table);
        }
        let [first, last] = self.tuple(Self::integer)?[..] else {
            return Err(Error::unsupported(SERIES));
        };
        let has_alias = self.accept("AS")
            || self
                .next_word()
                .is_some_and(|it| fold(&Ident::new(it), self.release).is_ok());
        Ok(Relation::Series(
            first..=last,
            if has_alias {
                self.name()?
            } else {
                SERIES.into()
            },
        ))
    }

    fn columns(&mut self) -> Result<Vec<Column>> {
        let mut columns = Vec::<Column>::new();
        if self.accept_in_postgres("( )") {
            return Ok(columns);
        }
        self.tuple(|it| {
            let key = it.clause("PRIMARY KEY (", Self::name)?;
            let name = key.clone().map_or_else(|| it.name(), Ok)?;
            match (
                key,
                columns
                    .iter_mut()
                    .find(|it| it.name.eq_ignore_ascii_case(&name)),
            ) {
                (Some(_), Some(column)) if column.key.is_none() => {
                    (column.key, column.is_required) = (Some(Key::Primary), true);
                    it.expect(")")
                }
                (None, None) => it.column(&name).map(|column| columns.push(column)),
                _ => Err(Error::unsupported(name)),
            }
        })?;
        self.accept_in_mysql("ENGINE = InnoDB");
        self.accept_in_mysql("DEFAULT CHARSET = utf8mb4");
        let count = |test: fn(&Column) -> bool| columns.iter().filter(|it| test(it)).count();
        // Each of these is an error in MySQL, or has an implicit default in old versions.
        let is_special_in_mysql = |it: &Column| {
            (it.has_sequence() && (it.key.is_none() || it.ty.class != Class::Integer))
                || (it.ty.name == "text" && (it.key.is_some() || it.default.is_some()))
                || (it.ty.name == "timestamp"
                    && it.default.is_none()
                    && self.release.is_like_mysql_5())
        };
        if let Some(column) = columns
            .iter()
            .find(|it| !self.release.is_postgres() && is_special_in_mysql(it))
        {
            return Err(Error::unsupported(format!(
                "{} {}",
                column.name, column.ty.name
            )));
        }
        if columns.len() > MAX_COLUMNS || (!self.release.is_postgres() && !fits_innodb(&columns)) {
            return Err(Gap::LargeTable.into());
        }
        if count(Column::has_sequence) > 1 || count(|it| it.key == Some(Key::Primary)) > 1 {
            return Err(Error::Unsupported(None));
        }
        Ok(columns)
    }

    fn column(&mut self, name: &str) -> Result<Column> {
        let spelling = self.parser.parse_data_type()?.to_string().to_lowercase();
        let ty =
            Type::parse(&spelling, self.release).ok_or_else(|| Error::unsupported(&spelling))?;
        let mut column = Column::new(name, ty);
        column.default = spelling
            .ends_with("serial")
            .then_some(ColumnDefault::Sequence);
        loop {
            column.is_required |= column.has_sequence() || column.key == Some(Key::Primary);
            if self.accept("NOT NULL") {
                column.is_required = true;
            } else if self.accept("PRIMARY KEY") {
                column.key = Some(Key::Primary);
            } else if self.accept("UNIQUE") {
                column.key.get_or_insert(Key::Unique);
            } else if !column.is_required && (self.accept("NULL") || self.accept("DEFAULT NULL")) {
                // This is what a column has anyway.
            } else if column.default.is_none() && self.accept_in_mysql("AUTO_INCREMENT") {
                column.default = Some(ColumnDefault::Sequence);
            } else if column.default.is_none() && self.accept("DEFAULT") {
                column.default = Some(self.default(&column)?);
            } else {
                return Ok(column);
            }
        }
    }

    fn default(&mut self, column: &Column) -> Result<ColumnDefault> {
        for function in ["now ( )", "CURRENT_TIMESTAMP"] {
            if column.is_timestamp() && self.accept(function) {
                return Ok(ColumnDefault::Now(function.replace(' ', "")));
            }
        }
        let literal = self.parser.parse_value()?.value;
        let value = Value::literal(&literal, self.release)?;
        let text = column.ty.convert(&value, "", self.release).ok().flatten();
        text.map(ColumnDefault::Constant)
            .ok_or_else(|| Error::unsupported(format!("DEFAULT {literal}")))
    }
}
