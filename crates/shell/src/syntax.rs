//! Parses commands with `brush-parser`, and reduces them to the few forms that a process runs.

use crate::error::{Abort, Result, Stop};
use crate::heredoc::{self, DOCUMENT, Document, Extracted};
use crate::pattern::unescape;
use crate::{guard, limits};
use brush_parser::ast::{self, BinaryPredicate, UnaryPredicate};
use brush_parser::word::{
    self, BraceExpressionMember, BraceExpressionOrText, ParameterExpr, WordPiece,
};
use brush_parser::{ParseError, ParserOptions, Token};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

pub(crate) type Command = Rc<Node>;

pub(crate) enum Node {
    Simple {
        assignments: Vec<(String, Word)>,
        words: Vec<Word>,
        redirects: Vec<Redirect>,
    },
    Redirected(Command, Vec<Redirect>),
    /// An empty list succeeds.
    List(Rc<[Command]>),
    /// `if`, `&&` and `||`. If there is no branch for the condition's outcome, the exit code is
    /// that of the condition.
    If {
        condition: Command,
        branches: Branches,
    },
    Not(Command),
    While(Rc<Loop>),
    For {
        name: Rc<str>,
        words: Vec<Word>,
        body: Command,
    },
    Case {
        subject: Word,
        arms: Vec<(Vec<Word>, Command)>,
    },
    /// Each command runs in a process of its own, so a subshell is a pipeline of one.
    Pipeline(Vec<Command>),
    Background(Command),
    Function(String, Command),
    /// A test with one operand in `[[ … ]]`, such as `-f file`.
    Unary(UnaryPredicate, Word),
    Binary(BinaryPredicate, Word, Word),
}

/// What to run after a condition succeeds, and after it fails.
pub(crate) type Branches = [Option<Command>; 2];

pub(crate) struct Loop {
    pub(crate) condition: Command,
    pub(crate) body: Command,
    /// Runs after each iteration of `for ((…))`.
    pub(crate) step: Option<Command>,
}

pub(crate) struct Redirect {
    pub(crate) descriptor: usize,
    pub(crate) mode: Mode,
    pub(crate) target: Word,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Mode {
    Read,
    Write,
    Clobber,
    Append,
    Duplicate,
    /// A here-document or a here-string. The redirection's target is the input text, not a path.
    Here,
}

pub(crate) type Word = Vec<Part>;

pub(crate) struct Part {
    pub(crate) source: Source,
    pub(crate) is_quoted: bool,
}

pub(crate) enum Source {
    Text(String),
    /// The expansion of a variable, a positional parameter such as `$1`, or a special one such as
    /// `$?`.
    Parameter(String, Modifier),
    Command(Command),
    Arithmetic(Word),
}

pub(crate) enum Modifier {
    None,
    Length,
    /// `${name-word}`, or the same with the operator `=`, `?` or `+`. If `or_empty` is set, a colon
    /// precedes the operator, and an empty value counts as unset.
    Unset {
        operator: char,
        or_empty: bool,
        word: Word,
    },
    Trim {
        is_prefix: bool,
        is_longest: bool,
        pattern: Word,
    },
    Replace {
        is_global: bool,
        pattern: Word,
        replacement: Word,
    },
    Slice {
        offset: Word,
        length: Option<Word>,
    },
}

pub(crate) enum Parsed {
    Complete(Command),
    /// More lines are needed. The string is the delimiter of an unfinished here-document, if there
    /// is one.
    Incomplete(Option<String>),
}

/// Parses whole lines of a script, and adds the cost of parsing to `steps`, which counts against
/// [`limits::STEPS`].
pub(crate) fn parse(
    text: &str,
    aliases: &BTreeMap<String, String>,
    is_bash: bool,
    steps: &Cell<u64>,
) -> Result<Parsed> {
    Parser {
        aliases,
        is_bash,
        steps,
        documents: &RefCell::default(),
        depth: 0,
    }
    .script(text)
}

#[derive(Clone, Copy)]
struct Parser<'a> {
    aliases: &'a BTreeMap<String, String>,
    is_bash: bool,
    steps: &'a Cell<u64>,
    documents: &'a RefCell<Vec<Document>>,
    depth: usize,
}

fn options() -> ParserOptions {
    ParserOptions {
        enable_extended_globbing: false,
        ..ParserOptions::default()
    }
}

fn syntax_error(error: impl ToString) -> Stop {
    Stop::failed(format!(
        "syntax error: {}",
        error.to_string().trim_start_matches("syntax error ")
    ))
}

fn text(text: impl Into<String>, is_quoted: bool) -> Part {
    Part {
        source: Source::Text(text.into()),
        is_quoted,
    }
}

fn list(commands: impl IntoIterator<Item = Command>) -> Command {
    Rc::new(Node::List(commands.into_iter().collect()))
}

fn branch(condition: Command, on_success: Option<Command>, on_failure: Option<Command>) -> Command {
    Rc::new(Node::If {
        condition,
        branches: [on_success, on_failure],
    })
}

impl Parser<'_> {
    fn spend(self, steps: u64) -> Result {
        self.steps.set(self.steps.get().saturating_add(steps));
        if self.steps.get() > limits::STEPS {
            return Err(Abort::TooLarge.into());
        }
        Ok(())
    }

    fn nested(self) -> Result<Self> {
        if self.depth == limits::NESTING {
            return Err(Abort::TooLarge.into());
        }
        Ok(Parser {
            depth: self.depth + 1,
            ..self
        })
    }

    fn script(self, text: &str) -> Result<Parsed> {
        let check = |text: &str| self.spend(guard::script(text)?);
        let text = match heredoc::extract(text, &mut self.documents.borrow_mut(), check)? {
            Extracted::Script(text) => text,
            Extracted::Unterminated(delimiter) => return Ok(Parsed::Incomplete(Some(delimiter))),
        };
        check(&text)?;
        let tokens =
            match brush_parser::uncached_tokenize_str(&text, &options().tokenizer_options()) {
                Ok(tokens) => self.expand_aliases(tokens)?,
                Err(error) if error.is_incomplete() => return Ok(Parsed::Incomplete(None)),
                Err(error) => return Err(syntax_error(error)),
            };
        self.spend(guard::tokens(&tokens)?)?;
        match brush_parser::parse_tokens(&tokens, &options()) {
            Ok(program) => {
                let commands = program.complete_commands.iter().map(|it| self.list(it));
                Ok(Parsed::Complete(list(
                    commands.collect::<Result<Vec<_>>>()?,
                )))
            }
            Err(ParseError::ParsingAtEndOfInput) => Ok(Parsed::Incomplete(None)),
            Err(error) => Err(syntax_error(error)),
        }
    }

    /// Replaces the aliases at the start of commands. Their values are not searched for others.
    fn expand_aliases(self, tokens: Vec<Token>) -> Result<Vec<Token>> {
        const STARTS: [&str; 15] = [
            ";", "&", "&&", "||", "|", "\n", "(", "{", "!", "if", "then", "else", "while", "until",
            "do",
        ];
        let mut expanded: Vec<Token> = Vec::new();
        for token in tokens {
            let is_command = expanded
                .last()
                .is_none_or(|it| STARTS.contains(&it.to_str()));
            match self.aliases.get(token.to_str()).filter(|_| is_command) {
                Some(value) if value.contains("<<") => {
                    return Err(Stop::unsupported("<< in an alias"));
                }
                Some(value) => {
                    self.spend(guard::script(value)?)?;
                    expanded.extend(
                        brush_parser::uncached_tokenize_str(value, &options().tokenizer_options())
                            .map_err(syntax_error)?,
                    );
                }
                None => expanded.push(token),
            }
        }
        Ok(expanded)
    }

    fn list(self, items: &ast::CompoundList) -> Result<Command> {
        let item = |ast::CompoundListItem(chain, separator): &ast::CompoundListItem| {
            let mut command = self.pipeline(&chain.first)?;
            for next in &chain.additional {
                command = match next {
                    ast::AndOr::And(next) => branch(command, Some(self.pipeline(next)?), None),
                    ast::AndOr::Or(next) => branch(command, None, Some(self.pipeline(next)?)),
                };
            }
            Ok(match separator {
                ast::SeparatorOperator::Async => Rc::new(Node::Background(command)),
                ast::SeparatorOperator::Sequence => command,
            })
        };
        Ok(list(items.0.iter().map(item).collect::<Result<Vec<_>>>()?))
    }

    fn pipeline(self, pipeline: &ast::Pipeline) -> Result<Command> {
        if pipeline.timed.is_some() {
            return Err(Stop::unsupported("time"));
        }
        let command = match &pipeline.seq[..] {
            [] => list([]),
            [only] => self.command(only)?,
            all => Rc::new(Node::Pipeline(
                all.iter()
                    .map(|it| self.command(it))
                    .collect::<Result<_>>()?,
            )),
        };
        Ok(if pipeline.bang {
            Rc::new(Node::Not(command))
        } else {
            command
        })
    }

    fn command(self, command: &ast::Command) -> Result<Command> {
        match command {
            ast::Command::Simple(simple) => self.simple(simple),
            ast::Command::Compound(compound, redirects) => {
                self.redirected(self.compound(compound)?, redirects)
            }
            ast::Command::ExtendedTest(test, redirects) => {
                self.redirected(self.test(&test.expr)?, redirects)
            }
            ast::Command::Function(ast::FunctionDefinition { fname, body }) => {
                let body = self.redirected(self.compound(&body.0)?, &body.1)?;
                Ok(Rc::new(Node::Function(fname.value.clone(), body)))
            }
        }
    }

    fn redirected(self, command: Command, list: &Option<ast::RedirectList>) -> Result<Command> {
        let Some(list) = list else { return Ok(command) };
        let mut redirects = Vec::new();
        for redirect in &list.0 {
            redirects.extend(self.redirect(redirect)?);
        }
        Ok(Rc::new(Node::Redirected(command, redirects)))
    }

    fn simple(self, simple: &ast::SimpleCommand) -> Result<Command> {
        use ast::CommandPrefixOrSuffixItem as Item;
        let mut assignments = Vec::new();
        let mut words = Vec::new();
        let mut redirects = Vec::new();
        let name = simple.word_or_name.clone().map(Item::Word);
        let is_declaration = simple
            .word_or_name
            .as_ref()
            .is_some_and(|it| ["export", "local"].contains(&&*it.value));
        let prefix = simple.prefix.iter().flat_map(|it| &it.0);
        let suffix = simple.suffix.iter().flat_map(|it| &it.0);
        for item in prefix.chain(&name).chain(suffix) {
            match item {
                Item::IoRedirect(redirect) => redirects.extend(self.redirect(redirect)?),
                Item::AssignmentWord(assignment, whole) if words.is_empty() || is_declaration => {
                    let (
                        ast::AssignmentName::VariableName(name),
                        ast::AssignmentValue::Scalar(value),
                    ) = (&assignment.name, &assignment.value)
                    else {
                        return Err(Stop::unsupported(whole));
                    };
                    let old = if assignment.append {
                        format!("${{{name}}}")
                    } else {
                        String::new()
                    };
                    let value = self.word(&(old + &value.value), false)?;
                    if is_declaration {
                        let value = value.into_iter().map(|part| Part {
                            is_quoted: true,
                            ..part
                        });
                        words.push(
                            [text(format!("{name}="), true)]
                                .into_iter()
                                .chain(value)
                                .collect(),
                        );
                    } else {
                        assignments.push((name.clone(), value));
                    }
                }
                Item::Word(word) | Item::AssignmentWord(_, word) => words.extend(self.words(word)?),
                Item::ProcessSubstitution(..) => return Err(Stop::unsupported("<(…)")),
            }
        }
        Ok(Rc::new(Node::Simple {
            assignments,
            words,
            redirects,
        }))
    }

    fn compound(self, compound: &ast::CompoundCommand) -> Result<Command> {
        use ast::CompoundCommand as Compound;
        let repeat = |condition, body: &ast::DoGroupCommand, step| -> Result<Node> {
            Ok(Node::While(Rc::new(Loop {
                condition,
                body: self.list(&body.list)?,
                step,
            })))
        };
        Ok(Rc::new(match compound {
            Compound::BraceGroup(group) => return self.list(&group.list),
            Compound::Subshell(group) => Node::Pipeline(vec![self.list(&group.list)?]),
            Compound::Arithmetic(command) => return self.arithmetic(&command.expr),
            Compound::WhileClause(clause) => repeat(self.list(&clause.0)?, &clause.1, None)?,
            Compound::UntilClause(clause) => {
                repeat(Rc::new(Node::Not(self.list(&clause.0)?)), &clause.1, None)?
            }
            Compound::ArithmeticForClause(clause) => {
                let part = |part: &Option<ast::UnexpandedArithmeticExpr>| match part {
                    Some(part) if !part.value.trim().is_empty() => self.arithmetic(part),
                    _ => Ok(list([])),
                };
                let body = repeat(
                    part(&clause.condition)?,
                    &clause.body,
                    Some(part(&clause.updater)?),
                )?;
                return Ok(list([
                    Rc::new(Node::Not(part(&clause.initializer)?)),
                    Rc::new(body),
                ]));
            }
            Compound::ForClause(clause) => {
                let mut words = Vec::new();
                for word in clause
                    .values
                    .as_deref()
                    .unwrap_or(&[ast::Word::new("\"$@\"")])
                {
                    words.extend(self.words(word)?);
                }
                Node::For {
                    name: clause.variable_name.as_str().into(),
                    words,
                    body: self.list(&clause.body.list)?,
                }
            }
            Compound::IfClause(clause) => {
                let mut otherwise = list([]);
                for clause in clause.elses.iter().flatten().rev() {
                    otherwise = match &clause.condition {
                        Some(condition) => branch(
                            self.list(condition)?,
                            Some(self.list(&clause.body)?),
                            Some(otherwise),
                        ),
                        None => self.list(&clause.body)?,
                    };
                }
                return Ok(branch(
                    self.list(&clause.condition)?,
                    Some(self.list(&clause.then)?),
                    Some(otherwise),
                ));
            }
            Compound::CaseClause(clause) => {
                let arm = |item: &ast::CaseItem| {
                    if !matches!(item.post_action, ast::CaseItemPostAction::ExitCase) {
                        return Err(Stop::unsupported(";&"));
                    }
                    let patterns = item.patterns.iter().map(|it| self.word(&it.value, false));
                    Ok((
                        patterns.collect::<Result<_>>()?,
                        item.cmd.as_ref().map_or(Ok(list([])), |it| self.list(it))?,
                    ))
                };
                Node::Case {
                    subject: self.word(&clause.value.value, false)?,
                    arms: clause.cases.iter().map(arm).collect::<Result<_>>()?,
                }
            }
            Compound::Coprocess(_) => return Err(Stop::unsupported("coproc")),
        }))
    }

    /// Returns `((…))`, which succeeds unless its value is 0.
    fn arithmetic(self, expression: &ast::UnexpandedArithmeticExpr) -> Result<Command> {
        let source = Source::Arithmetic(self.nested()?.word(&expression.value, true)?);
        let value = vec![Part {
            source,
            is_quoted: true,
        }];
        Ok(Rc::new(Node::Binary(
            BinaryPredicate::ArithmeticNotEqualTo,
            value,
            vec![text("0", true)],
        )))
    }

    fn test(self, test: &ast::ExtendedTestExpr) -> Result<Command> {
        use ast::ExtendedTestExpr as Test;
        let inner = |test| self.nested()?.test(test);
        let word = |word: &ast::Word| self.word(&word.value, false);
        Ok(match test {
            Test::And(left, right) => branch(inner(left)?, Some(inner(right)?), None),
            Test::Or(left, right) => branch(inner(left)?, None, Some(inner(right)?)),
            Test::Not(test) => Rc::new(Node::Not(inner(test)?)),
            Test::Parenthesized(test) => inner(test)?,
            Test::UnaryTest(predicate, operand) => {
                Rc::new(Node::Unary(predicate.clone(), word(operand)?))
            }
            Test::BinaryTest(predicate, left, right) => {
                Rc::new(Node::Binary(predicate.clone(), word(left)?, word(right)?))
            }
        })
    }

    fn redirect(self, redirect: &ast::IoRedirect) -> Result<Vec<Redirect>> {
        use ast::{IoFileRedirectKind as Kind, IoFileRedirectTarget as Target};
        let unsupported = || Stop::unsupported(redirect);
        let (descriptor, mode, target) = match redirect {
            ast::IoRedirect::File(descriptor, kind, target) => {
                let (default, mode) = match kind {
                    Kind::Read => (0, Mode::Read),
                    Kind::Write => (1, Mode::Write),
                    Kind::Append => (1, Mode::Append),
                    Kind::Clobber => (1, Mode::Clobber),
                    Kind::DuplicateInput => (0, Mode::Duplicate),
                    Kind::DuplicateOutput => (1, Mode::Duplicate),
                    Kind::ReadAndWrite => return Err(unsupported()),
                };
                let target = match target {
                    Target::Filename(word) | Target::Duplicate(word) => {
                        self.word(&word.value, false)?
                    }
                    Target::Fd(number) => vec![text(number.to_string(), true)],
                    Target::ProcessSubstitution(..) => return Err(Stop::unsupported("<(…)")),
                };
                (descriptor.unwrap_or(default), mode, target)
            }
            ast::IoRedirect::HereDocument(..) => return Err(unsupported()),
            ast::IoRedirect::HereString(descriptor, word) => {
                (descriptor.unwrap_or(0), Mode::Here, self.here(&word.value)?)
            }
            ast::IoRedirect::OutputAndError(word, appends) => {
                let mode = if *appends { Mode::Append } else { Mode::Write };
                return Ok(vec![
                    Redirect {
                        descriptor: 1,
                        mode,
                        target: self.word(&word.value, false)?,
                    },
                    Redirect {
                        descriptor: 2,
                        mode: Mode::Duplicate,
                        target: vec![text("1", true)],
                    },
                ]);
            }
        };
        let descriptor = usize::try_from(descriptor)
            .ok()
            .filter(|it| *it < 10)
            .ok_or_else(unsupported)?;
        Ok(vec![Redirect {
            descriptor,
            mode,
            target,
        }])
    }

    /// Parses a here-string, or the here-document that it stands for.
    fn here(self, word: &str) -> Result<Word> {
        let index = word
            .strip_prefix(DOCUMENT)
            .and_then(|it| it.parse::<usize>().ok());
        let document = index.and_then(|it| self.documents.borrow().get(it).cloned());
        let Some(Document { body, is_literal }) = document else {
            let mut line = self.word(word, false)?;
            line.push(text("\n", true));
            return Ok(line);
        };
        self.spend(body.len() as u64 / limits::BYTES_PER_STEP)?;
        if is_literal {
            return Ok(vec![text(body, true)]);
        }
        // An escaped backslash does not join lines.
        let body = Vec::from_iter(body.split(r"\\").map(|it| it.replace("\\\n", ""))).join(r"\\");
        self.spend(guard::word(&body, true)?)?;
        let pieces = word::parse_heredoc(&body, &options()).map_err(syntax_error)?;
        self.parts(pieces, true)
    }

    /// Parses a word, which in Bash can stand for several, as `{a,b}` does.
    fn words(self, word: &ast::Word) -> Result<Vec<Word>> {
        let mut texts = vec![word.value.clone()];
        if self.is_bash
            && word.value.contains('{')
            && (word.value.contains(',') || word.value.contains(".."))
        {
            // Quoted braces, as in JSON, are not parsed as expansions.
            let pieces = word::parse(&word.value, &options()).map_err(syntax_error)?;
            let unquoted = pieces.iter().map(|it| match &it.piece {
                WordPiece::Text(text) => text.matches('{').count(),
                _ => 0,
            });
            match unquoted.sum() {
                0 => {}
                // The parser drops the zeros of `{01..10}`.
                _ if word.value.contains("{0")
                    && word.value.contains("..")
                    && !word.value.contains("{0.") =>
                {
                    return Err(Stop::unsupported(word));
                }
                count => {
                    self.spend(guard::braces(&word.value, count)?)?;
                    let pieces = word::parse_brace_expansions(&word.value, &options())
                        .map_err(syntax_error)?;
                    texts = pieces.map_or(Ok(texts), |pieces| expand_braces(&pieces))?;
                }
            }
        }
        texts.iter().map(|text| self.word(text, false)).collect()
    }

    fn word(self, text: &str, is_quoted: bool) -> Result<Word> {
        self.spend(guard::word(text, false)?)?;
        self.parts(
            word::parse(text, &options()).map_err(syntax_error)?,
            is_quoted,
        )
    }

    fn parts(self, pieces: Vec<word::WordPieceWithSource>, is_quoted: bool) -> Result<Word> {
        let mut parts = Vec::new();
        for word::WordPieceWithSource { piece, .. } in pieces {
            let (source, is_quoted) = match piece {
                WordPiece::Text(text) => (Source::Text(text), is_quoted),
                WordPiece::SingleQuotedText(text) => (Source::Text(text), true),
                WordPiece::AnsiCQuotedText(text) => {
                    let (bytes, _) = unescape(&text.replace("\\'", "'"));
                    (Source::Text(String::from_utf8_lossy(&bytes).into()), true)
                }
                WordPiece::EscapeSequence(text) => {
                    (Source::Text(text[1..].replace('\n', "")), true)
                }
                WordPiece::DoubleQuotedSequence(inner)
                | WordPiece::GettextDoubleQuotedSequence(inner) => {
                    parts.extend(inner.is_empty().then(|| text("", true)));
                    parts.extend(self.parts(inner, true)?);
                    continue;
                }
                WordPiece::TildeExpansion(word::TildeExpr::Home) => {
                    (Source::Parameter("HOME".into(), Modifier::None), true)
                }
                WordPiece::TildeExpansion(_) => return Err(Stop::unsupported("~NAME")),
                WordPiece::ParameterExpansion(expression) => {
                    (self.nested()?.parameter(expression, is_quoted)?, is_quoted)
                }
                WordPiece::CommandSubstitution(script)
                | WordPiece::BackquotedCommandSubstitution(script) => {
                    let script = script
                        .trim_start()
                        .strip_prefix('<')
                        .map_or(format!("{script}\n"), |file| format!("cat {file}"));
                    match self.nested()?.script(&script)? {
                        Parsed::Complete(command) => (Source::Command(command), is_quoted),
                        Parsed::Incomplete(_) => return Err(syntax_error("unexpected \")\"")),
                    }
                }
                WordPiece::ArithmeticExpression(expression) => (
                    Source::Arithmetic(self.nested()?.word(&expression.value, true)?),
                    is_quoted,
                ),
            };
            parts.push(Part { source, is_quoted });
        }
        Ok(parts)
    }

    fn parameter(self, expression: ParameterExpr, is_quoted: bool) -> Result<Source> {
        use ParameterExpr as Expr;
        use word::{Parameter, SpecialParameter as Special, SubstringMatchKind as Match};
        let unsupported = || Stop::unsupported("this form of ${…}");
        let word =
            |text: Option<String>, is_quoted| self.word(&text.unwrap_or_default(), is_quoted);
        let unset = |operator, test, text| -> Result<Modifier> {
            let or_empty = matches!(test, word::ParameterTestType::UnsetOrNull);
            Ok(Modifier::Unset {
                operator,
                or_empty,
                word: word(text, is_quoted)?,
            })
        };
        let trim = |is_prefix, is_longest, text| {
            word(text, false).map(|pattern| Modifier::Trim {
                is_prefix,
                is_longest,
                pattern,
            })
        };
        let (parameter, indirect, modifier) = match expression {
            Expr::Parameter {
                parameter,
                indirect,
            } => (parameter, indirect, Modifier::None),
            Expr::ParameterLength {
                parameter,
                indirect,
            } => (parameter, indirect, Modifier::Length),
            Expr::UseDefaultValues {
                parameter,
                indirect,
                test_type,
                default_value,
            } => (parameter, indirect, unset('-', test_type, default_value)?),
            Expr::AssignDefaultValues {
                parameter,
                indirect,
                test_type,
                default_value,
            } => (parameter, indirect, unset('=', test_type, default_value)?),
            Expr::IndicateErrorIfNullOrUnset {
                parameter,
                indirect,
                test_type,
                error_message,
            } => (parameter, indirect, unset('?', test_type, error_message)?),
            Expr::UseAlternativeValue {
                parameter,
                indirect,
                test_type,
                alternative_value,
            } => (
                parameter,
                indirect,
                unset('+', test_type, alternative_value)?,
            ),
            Expr::RemoveSmallestPrefixPattern {
                parameter,
                indirect,
                pattern,
            } => (parameter, indirect, trim(true, false, pattern)?),
            Expr::RemoveLargestPrefixPattern {
                parameter,
                indirect,
                pattern,
            } => (parameter, indirect, trim(true, true, pattern)?),
            Expr::RemoveSmallestSuffixPattern {
                parameter,
                indirect,
                pattern,
            } => (parameter, indirect, trim(false, false, pattern)?),
            Expr::RemoveLargestSuffixPattern {
                parameter,
                indirect,
                pattern,
            } => (parameter, indirect, trim(false, true, pattern)?),
            Expr::Substring {
                parameter,
                indirect,
                offset,
                length,
            } => {
                let length = length.map(|it| self.word(&it.value, true)).transpose()?;
                (
                    parameter,
                    indirect,
                    Modifier::Slice {
                        offset: self.word(&offset.value, true)?,
                        length,
                    },
                )
            }
            Expr::ReplaceSubstring {
                parameter,
                indirect,
                pattern,
                replacement,
                match_kind: kind @ (Match::FirstOccurrence | Match::Anywhere),
            } => {
                let pattern = word(Some(pattern), false)?;
                let replacement = word(replacement, false)?;
                (
                    parameter,
                    indirect,
                    Modifier::Replace {
                        is_global: matches!(kind, Match::Anywhere),
                        pattern,
                        replacement,
                    },
                )
            }
            _ => return Err(unsupported()),
        };
        let name = match parameter {
            _ if indirect => return Err(unsupported()),
            Parameter::Named(name) => name,
            Parameter::Positional(number) => number.to_string(),
            Parameter::Special(special) => String::from(match special {
                Special::AllPositionalParameters { concatenate: true } => "*",
                Special::AllPositionalParameters { concatenate: false } => "@",
                Special::PositionalParameterCount => "#",
                Special::LastExitStatus => "?",
                Special::CurrentOptionFlags => "-",
                Special::ProcessId => "$",
                Special::LastBackgroundProcessId => "!",
                Special::ShellName => "0",
            }),
            _ => return Err(unsupported()),
        };
        Ok(Source::Parameter(name, modifier))
    }
}

fn expand_braces(pieces: &[BraceExpressionOrText]) -> Result<Vec<String>> {
    let sequence = |start: i64, end: i64, step: i64| {
        let step = step.unsigned_abs().max(1);
        let offsets = (0..=start.abs_diff(end) / step)
            .take(limits::COMMAND_BYTES)
            .map(move |index| index * step);
        offsets.map(move |it| {
            if start <= end {
                start.wrapping_add_unsigned(it)
            } else {
                start.wrapping_sub_unsigned(it)
            }
        })
    };
    let size = |texts: &[String]| texts.iter().map(|it| it.len() + 1).sum::<usize>();
    let mut texts = vec![String::new()];
    for piece in pieces {
        let mut endings = Vec::new();
        match piece {
            BraceExpressionOrText::Text(text) => endings.push(text.clone()),
            BraceExpressionOrText::Expr(members) => {
                for member in members {
                    match *member {
                        BraceExpressionMember::Child(ref pieces) => {
                            endings.extend(expand_braces(pieces)?)
                        }
                        BraceExpressionMember::NumberSequence {
                            start,
                            end,
                            increment,
                        } => {
                            endings.extend(sequence(start, end, increment).map(|it| it.to_string()))
                        }
                        BraceExpressionMember::CharSequence {
                            start,
                            end,
                            increment,
                        } => {
                            let codes =
                                sequence(u32::from(start).into(), u32::from(end).into(), increment);
                            endings.extend(
                                codes
                                    .filter_map(|it| char::from_u32(it as u32))
                                    .map(String::from),
                            );
                        }
                    }
                }
            }
        }
        if size(&texts)
            .saturating_mul(endings.len())
            .saturating_add(size(&endings).saturating_mul(texts.len()))
            > limits::COMMAND_BYTES
        {
            return Err(Abort::TooLarge.into());
        }
        texts = texts
            .iter()
            .flat_map(|text| endings.iter().map(move |ending| format!("{text}{ending}")))
            .collect();
    }
    Ok(texts)
}
