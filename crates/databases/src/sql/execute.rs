//! Passes each statement to the module that runs it, and runs those about accounts.

use super::statement::Statement;
use super::{Error, Outcome, Result, Transaction, fault};
use tsunagu_shell::md5;

impl Transaction<'_, '_> {
    /// Runs a statement, whose changes reach the files with the commit.
    pub(super) fn execute(&mut self, statement: Statement) -> Result<Outcome> {
        match statement {
            Statement::CreateDatabase(name, if_redundant) => {
                self.create_database(name, if_redundant)
            }
            Statement::DropDatabase(name, if_redundant) => self.drop_database(&name, if_redundant),
            Statement::CreateTable {
                table,
                columns,
                if_redundant,
            } => self.create_table(&table, columns, if_redundant),
            Statement::DropTable(table, if_redundant) => self.drop_table(&table, if_redundant),
            Statement::Insert(insert) => self
                .insert(&insert)
                .map_err(|error| self.refuse_unless_strict(error)),
            Statement::Update(update) => self
                .update(&update)
                .map_err(|error| self.refuse_unless_strict(error)),
            Statement::Delete(delete) => self.delete(&delete),
            Statement::Select(select) => Ok(Outcome::Rows(self.select(&select)?.into())),
            Statement::SetPassword {
                user,
                host,
                password,
            } => self.set_password(&user, &host, &password),
            Statement::FlushPrivileges => self.flush_privileges(),
            Statement::ShowDatabases => Ok(Outcome::Rows(self.show_databases())),
            Statement::ShowTables(database) => {
                self.show_tables(database.as_deref()).map(Outcome::Rows)
            }
            Statement::ShowDataDirectory => Ok(Outcome::Rows(self.show_data_directory())),
            Statement::Describe(table) => self.describe(&table).map(Outcome::Rows),
        }
    }

    /// Keeps the rejection of a write only if the server is strict. Before 5.7, MySQL stores what
    /// it can of a value that does not fit, which is unsupported.
    fn refuse_unless_strict(&self, error: Error) -> Error {
        if self.release.is_mysql_before((5, 7)) {
            error.into_unsupported(self.release)
        } else {
            error
        }
    }

    fn set_password(&mut self, user: &str, host: &str, password: &str) -> Result<Outcome> {
        self.require_superuser()?;
        let mut accounts = self.catalog.accounts.iter_mut();
        let Some(account) = accounts.find(|account| account.user == user && account.host == host)
        else {
            return Err(fault::unknown_account(user, host));
        };
        account.password = md5(password);
        Ok(Outcome::done("ALTER ROLE", 0))
    }

    /// Does nothing, because each login reads the accounts from the disk.
    fn flush_privileges(&self) -> Result<Outcome> {
        self.require_superuser()?;
        Ok(Outcome::done("", 0))
    }

    /// What other accounts may do depends on privileges, which are not simulated.
    fn require_superuser(&self) -> Result {
        match self.login.account.grant {
            Some(_) => Err(Error::unsupported("GRANT")),
            None => Ok(()),
        }
    }
}
