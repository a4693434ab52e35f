//! Reads the [statements](super::statement) that are simulated.
//!
//! They are read clause by clause with `sqlparser`, instead of from its tree of a whole statement.
//! A clause that is not simulated then remains as unread input, so it can never be ignored by
//! mistake.
//!
//! Not modeled: most syntax errors. What cannot be read here may still be valid, so it is
//! unsupported and not rejected.

mod columns;
mod query;
mod reader;

use super::name::is_simple_name;
use super::statement::{Assignment, Delete, IfRedundant, Insert, InsertSource, Statement, Update};
use super::{Error, Result};
use crate::gap::Gap;
use crate::{Release, has_word};
use reader::Reader;
use sqlparser::dialect::{Dialect, MySqlDialect, PostgreSqlDialect};
use sqlparser::parser::Parser;
use sqlparser::tokenizer::{Token, TokenWithSpan, Tokenizer};

/// How deeply the parser may recurse, which bounds the stack.
const MAX_NESTING: usize = 10;
/// The most keywords, names and operators in a statement. This bounds the depth of a tree that the
/// parser builds in a loop, as for `1 + 1 + 1`.
const MAX_WORDS: usize = 1_000;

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

/// Parses statements that are separated by semicolons. It fails if any of them cannot be read.
pub(super) fn parse(text: &str, release: &Release) -> Result<Vec<Statement>> {
    let dialect: &dyn Dialect = if release.is_postgres() {
        &PostgreSqlDialect {}
    } else {
        &MySqlDialect {}
    };
    let parser = Parser::new(dialect)
        .with_recursion_limit(MAX_NESTING)
        .with_tokens_with_locations(tokenize(text, dialect)?);
    let mut reader = Reader {
        parser,
        text,
        release,
    };

    match reader.statements() {
        // Name the word at which reading has stopped, unless it is the first one.
        Err(Error::Unsupported(None))
            if reader.parser.index() > 0 && !reader.is_at_end_of_statement() =>
        {
            Err(Gap::Rest(&reader.peek().to_string()).into())
        }
        result => result,
    }
}

/// Splits a request into tokens. Fails for one that is too long, or that `sqlparser` would misread.
fn tokenize(text: &str, dialect: &dyn Dialect) -> Result<Vec<TokenWithSpan>> {
    let tokens = Tokenizer::new(dialect, text)
        .tokenize_with_location()
        .map_err(|error| Error::from(Gap::Syntax(&error.message)))?;

    for statement in tokens.split(|token| token.token == Token::SemiColon) {
        let words = statement.iter().filter(|token| !is_data(&token.token));
        if words.count() > MAX_WORDS {
            return Err(Error::TooLarge);
        }
    }
    // `sqlparser` takes it for `=`.
    if tokens.iter().any(|token| token.token == Token::DoubleEq) {
        return Err(Gap::Syntax("==").into());
    }
    // MySQL runs what is in such a comment, depending on its version.
    if text.contains("/*!") {
        return Err(Error::unsupported("/*!"));
    }
    Ok(tokens)
}

/// Returns whether a token can be in a list of constants, which may be long.
fn is_data(token: &Token) -> bool {
    use Token::{Comma, LParen, Number, RParen, SingleQuotedString, Whitespace};
    matches!(
        token,
        Whitespace(_) | Comma | LParen | RParen | Number(..) | SingleQuotedString(_)
    )
}

// The method for a statement reads what follows the keywords by which `statement` has chosen it.
impl Reader<'_> {
    fn statements(&mut self) -> Result<Vec<Statement>> {
        let mut statements = Vec::new();
        loop {
            if !self.is_at_end_of_statement() {
                statements.push(self.statement()?);
            }
            if self.parser.consume_token(&Token::EOF) {
                return Ok(statements);
            }
            self.expect(";")?;
        }
    }

    fn statement(&mut self) -> Result<Statement> {
        if self.accept("SELECT") {
            self.select().map(Statement::Select)
        } else if self.accept("INSERT INTO") {
            self.insert().map(Statement::Insert)
        } else if self.accept("UPDATE") {
            self.update().map(Statement::Update)
        } else if self.accept("DELETE FROM") {
            self.delete().map(Statement::Delete)
        } else if self.accept("CREATE DATABASE") {
            self.create_database()
        } else if self.accept("DROP DATABASE") {
            let if_redundant = self.if_redundant("IF EXISTS");
            Ok(Statement::DropDatabase(self.name()?, if_redundant))
        } else if self.accept("CREATE TABLE") {
            self.create_table()
        } else if self.accept("DROP TABLE") {
            let if_redundant = self.if_redundant("IF EXISTS");
            Ok(Statement::DropTable(self.table_name()?, if_redundant))
        } else if self.accept("ALTER USER") || self.accept_in_postgres("ALTER ROLE") {
            self.set_password()
        } else if self.accept_in_mysql("FLUSH PRIVILEGES") {
            Ok(Statement::FlushPrivileges)
        } else if self.accept_in_mysql("SHOW DATABASES") {
            Ok(Statement::ShowDatabases)
        } else if self.accept_in_mysql("SHOW TABLES") {
            self.clause("FROM", Self::name).map(Statement::ShowTables)
        } else if self.accept_in_postgres("SHOW data_directory")
            || self.accept_in_mysql("SHOW VARIABLES LIKE 'datadir'")
        {
            Ok(Statement::ShowDataDirectory)
        } else if self.accept_in_mysql("DESCRIBE") || self.accept_in_mysql("DESC") {
            self.table_name().map(Statement::Describe)
        } else {
            Err(self.unknown_statement())
        }
    }

    fn insert(&mut self) -> Result<Insert> {
        let table = self.table_name()?;
        let columns = if *self.peek() == Token::LParen {
            self.tuple(Self::ident)?
        } else {
            Vec::new()
        };
        let source = if self.accept("VALUES") {
            InsertSource::Values(self.list(|reader| reader.tuple(Self::expression))?)
        } else {
            self.expect("SELECT")?;
            InsertSource::Query(Box::new(self.select()?))
        };
        Ok(Insert {
            table,
            columns,
            source,
        })
    }

    fn update(&mut self) -> Result<Update> {
        let table = self.table_name()?;
        self.expect("SET")?;
        Ok(Update {
            table,
            assignments: self.list(Self::assignment)?,
            filter: self.filter()?,
        })
    }

    fn assignment(&mut self) -> Result<Assignment> {
        let column = self.ident()?;
        self.expect("=")?;
        let expression = self.expression()?;
        Ok(Assignment { column, expression })
    }

    fn delete(&mut self) -> Result<Delete> {
        Ok(Delete {
            table: self.table_name()?,
            filter: self.filter()?,
        })
    }

    fn create_database(&mut self) -> Result<Statement> {
        let if_redundant = if self.release.is_postgres() {
            IfRedundant::Fail
        } else {
            self.if_redundant("IF NOT EXISTS")
        };
        let name = self.name()?;
        self.accept_in_mysql("CHARACTER SET utf8mb4");
        Ok(Statement::CreateDatabase(name, if_redundant))
    }

    fn create_table(&mut self) -> Result<Statement> {
        Ok(Statement::CreateTable {
            if_redundant: self.if_redundant("IF NOT EXISTS"),
            table: self.table_name()?,
            columns: self.columns()?,
        })
    }

    /// Reads `IF EXISTS` or `IF NOT EXISTS`, whichever `phrase` is, if it comes next.
    fn if_redundant(&mut self, phrase: &str) -> IfRedundant {
        if self.accept(phrase) {
            IfRedundant::Skip
        } else {
            IfRedundant::Fail
        }
    }

    fn set_password(&mut self) -> Result<Statement> {
        let (user, host) = if self.release.is_postgres() {
            let role = self.name()?;
            self.accept("WITH");
            self.accept("ENCRYPTED");
            self.expect("PASSWORD")?;
            (role, String::new())
        } else {
            let account = self.mysql_account()?;
            self.expect("IDENTIFIED BY")?;
            account
        };

        // Apart from these keywords, a word is a password with the wrong quotes or none.
        if self
            .peek_word()
            .is_some_and(|word| !has_word("null password random", &word))
        {
            return Err(self.syntax_error());
        }
        Ok(Statement::SetPassword {
            user,
            host,
            password: self.string()?,
        })
    }

    /// Reads `'user'@'host'`, and returns the user and the host. Without a host, it is `%`.
    fn mysql_account(&mut self) -> Result<(String, String)> {
        let user = self.parser.parse_identifier()?.value;
        if !is_simple_name(&user) {
            return Err(Error::unsupported(user));
        }
        let host = self.clause("@", Self::string)?.unwrap_or("%".into());
        Ok((user, host))
    }

    /// Rejects a statement whose first word no real server knows. Any other is unsupported.
    fn unknown_statement(&mut self) -> Error {
        const TRANSACTION: [&str; 4] = ["BEGIN", "COMMIT", "ROLLBACK", "START TRANSACTION"];
        if TRANSACTION.iter().any(|phrase| self.accept(phrase)) {
            Gap::Transaction.into()
        } else if self.peek_word().is_some_and(|word| !has_word(VERBS, &word)) {
            self.syntax_error()
        } else {
            Error::Unsupported(None)
        }
    }
}
