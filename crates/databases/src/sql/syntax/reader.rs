//! A cursor over the tokens of a request, which reads the parts that all statements are made of.

use crate::Release;
use crate::sql::name::fold;
use crate::sql::statement::TableName;
use crate::sql::{Error, Result};
use sqlparser::ast::{Expr, Ident};
use sqlparser::parser::Parser;
use sqlparser::tokenizer::{Location, Token, TokenWithSpan};

pub(super) struct Reader<'a> {
    pub(super) parser: Parser<'a>,
    /// The whole request, of which column names and errors quote parts.
    pub(super) text: &'a str,
    pub(super) release: &'a Release,
}

impl Reader<'_> {
    /// Consumes the keywords and symbols of a phrase, if they all come next. Single spaces separate
    /// them, as in `PRIMARY KEY (`, and case does not matter.
    pub(super) fn accept(&mut self, phrase: &str) -> bool {
        let is_next = phrase.split(' ').enumerate().all(|(index, word)| {
            let token = &self.parser.peek_nth_token_ref(index).token;
            token.to_string().eq_ignore_ascii_case(word)
        });
        if is_next {
            for _ in phrase.split(' ') {
                self.parser.advance_token();
            }
        }
        is_next
    }

    pub(super) fn accept_in_mysql(&mut self, phrase: &str) -> bool {
        !self.release.is_postgres() && self.accept(phrase)
    }

    pub(super) fn accept_in_postgres(&mut self, phrase: &str) -> bool {
        self.release.is_postgres() && self.accept(phrase)
    }

    /// Consumes a phrase. Anything else is unsupported, since a real server may accept it.
    pub(super) fn expect(&mut self, phrase: &str) -> Result {
        if self.accept(phrase) {
            Ok(())
        } else {
            Err(Error::Unsupported(None))
        }
    }

    /// Reads a clause, if its keywords come next.
    pub(super) fn clause<T>(
        &mut self,
        phrase: &str,
        read: impl FnOnce(&mut Self) -> Result<T>,
    ) -> Result<Option<T>> {
        if self.accept(phrase) {
            read(self).map(Some)
        } else {
            Ok(None)
        }
    }

    /// Reads one or more elements that are separated by commas.
    pub(super) fn list<T>(
        &mut self,
        mut read: impl FnMut(&mut Self) -> Result<T>,
    ) -> Result<Vec<T>> {
        let mut elements = vec![read(self)?];
        while self.accept(",") {
            elements.push(read(self)?);
        }
        Ok(elements)
    }

    /// Reads a list in parentheses.
    pub(super) fn tuple<T>(&mut self, read: impl FnMut(&mut Self) -> Result<T>) -> Result<Vec<T>> {
        self.expect("(")?;
        let elements = self.list(read)?;
        self.expect(")")?;
        Ok(elements)
    }

    /// Reads a name, and returns it [folded](fold), together with its location in the text.
    pub(super) fn ident(&mut self) -> Result<Ident> {
        let ident = self.parser.parse_identifier()?;
        Ok(Ident {
            value: fold(&ident, self.release)?,
            ..ident
        })
    }

    /// Reads a name, and returns it [folded](fold).
    pub(super) fn name(&mut self) -> Result<String> {
        Ok(self.ident()?.value)
    }

    pub(super) fn table_name(&mut self) -> Result<TableName> {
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

    pub(super) fn expression(&mut self) -> Result<Expr> {
        Ok(self.parser.parse_expr()?)
    }

    pub(super) fn integer(&mut self) -> Result<u64> {
        Ok(self.parser.parse_literal_uint()?)
    }

    pub(super) fn string(&mut self) -> Result<String> {
        match self.parser.next_token().token {
            Token::SingleQuotedString(text) | Token::DoubleQuotedString(text) => Ok(text),
            other => Err(Error::unsupported(other)),
        }
    }

    /// Reads the condition of a `WHERE` clause, if one comes next.
    pub(super) fn filter(&mut self) -> Result<Option<Box<Expr>>> {
        Ok(self.clause("WHERE", Self::expression)?.map(Box::new))
    }

    /// Returns the next token, without consuming it.
    pub(super) fn peek(&self) -> &Token {
        &self.parser.peek_token_ref().token
    }

    /// Returns the next keyword or name in lower case, without consuming it.
    pub(super) fn peek_word(&self) -> Option<String> {
        match self.peek() {
            Token::Word(word) => Some(word.value.to_lowercase()),
            _ => None,
        }
    }

    pub(super) fn is_at_end_of_statement(&self) -> bool {
        matches!(self.peek(), Token::SemiColon | Token::EOF)
    }

    /// Returns the byte offset of a token's location in the text.
    pub(super) fn offset(&self, Location { line, column }: Location) -> usize {
        // Lines and columns count from 1, and the end of the text has the line 0.
        let Some(earlier_lines) = (line as usize).checked_sub(1) else {
            return self.text.len();
        };
        let lines = self.text.split_inclusive('\n').take(earlier_lines);
        let line_start = lines.map(str::len).sum();
        let characters = self.text[line_start..].chars().take(column as usize - 1);
        line_start + characters.map(char::len_utf8).sum::<usize>()
    }

    /// Returns a syntax error at the next token. Use it only for input that is certainly invalid.
    pub(super) fn syntax_error(&self) -> Error {
        let TokenWithSpan { token, span } = self.parser.peek_token();
        let mysql = format!(
            "You have an error in your SQL syntax; check the manual that corresponds to your {} \
             server version for the right syntax to use near '{:.80}' at line {}",
            self.release.product,
            &self.text[self.offset(span.start)..],
            span.start.line
        );
        Error::postgres(format!("syntax error at or near \"{token}\""))
            .or_mysql("1064 (42000)", mysql)
            .at(span)
    }
}
