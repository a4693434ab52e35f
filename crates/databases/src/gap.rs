//! Describes what is not simulated, where the command or the setting alone would not explain it.

use crate::exit::Exit;
use tsunagu_i18n::{Text, localized};
use tsunagu_shell::{Abort, Stop};

/// A reason to stop the simulation instead of guessing what a real server does.
pub(crate) enum Gap<'a> {
    /// How this text compares depends on the collation.
    Collation(&'a str),
    /// A real server would round this text, or read it by rules of its own.
    Conversion { text: &'a str, type_name: &'a str },
    /// The operands have types that a real server would coerce or reject.
    MixedTypes,
    /// An `INSERT` gives the IDs of some rows, and leaves the others to `AUTO_INCREMENT`.
    MixedIds,
    /// InnoDB has to number the rows of a query, for which it reserves IDs in batches.
    ReservedIds,
    /// A table has too many columns, or may exceed a limit of InnoDB.
    LargeTable,
    /// A condition is an operand without parentheses, as in `a < b = c`.
    Grouping,
    /// This reserved word is used as a name, without quotes.
    ReservedWord(&'a str),
    /// `sqlparser` refuses a statement with this complaint.
    Syntax(&'a str),
    /// This name is not [simple](crate::sql::is_simple_name), or has the wrong quotes.
    Name(&'a str),
    /// This file of a server is missing, unreadable or in an unknown format.
    DamagedFile(&'a str),
    /// This configuration file or directory is not the one of the image.
    Configuration(&'a str),
    /// The data directory has the [marker](crate::startup::UNFINISHED) for init scripts that did
    /// not finish.
    UnfinishedInitialization,
    /// The data files are of another version, which a real server may upgrade or refuse.
    OtherVersion,
    /// A client has connected to the port of another product.
    OtherProtocol,
    /// A server is started as a background job.
    Background,
    /// The machine already has a server, or something listens on the port.
    SecondServer,
    /// A statement begins or ends a transaction.
    Transaction,
    /// psql gets a backslash command that is not simulated.
    MetaCommand,
    /// From this word on, a statement is outside the simulated subset of SQL.
    Rest(&'a str),
    /// `mysqld` starts as root without `--user`.
    Root,
    /// An old image of PostgreSQL starts without a password.
    NoPassword,
    /// A client would ask for a password at the terminal, while its input is redirected.
    PasswordPrompt,
}

impl Gap<'_> {
    /// Returns the phrase that the reader sees in the “not simulated” message.
    pub(crate) fn text(self) -> Text {
        match self {
            Gap::Collation(text) => localized!(
                "'{text}' の比較は照合順序によって変わる",
                "how '{text}' compares depends on the collation"
            ),
            Gap::Conversion { text, type_name } => localized!(
                "'{text}' から {type_name} への変換",
                "converting '{text}' to {type_name}"
            ),
            Gap::MixedTypes => localized!("この型の組み合わせ", "this combination of types"),
            Gap::MixedIds => localized!(
                "指定した ID と自動採番の ID が混在する文",
                "given and generated IDs in one statement"
            ),
            Gap::ReservedIds => localized!(
                "クエリ結果の各行への ID の自動採番",
                "generated IDs for the rows of a query"
            ),
            Gap::LargeTable => localized!("この大きさの行またはキー", "rows or keys of this size"),
            Gap::Grouping => localized!(
                "括弧なしで演算の対象にした条件",
                "a condition as an operand, without parentheses"
            ),
            Gap::ReservedWord(word) => localized!(
                "この位置の予約語 {word}",
                "the reserved word {word} in this place"
            ),
            Gap::Syntax(complaint) => localized!(
                "構文エラーかもしれない。{complaint}",
                "this may be a syntax error. {complaint}"
            ),
            Gap::Name(name) => localized!("名前 {name:?}", "the name {name:?}"),
            Gap::DamagedFile(path) => localized!(
                "{path} がないか、読めないか、壊れているデータベース",
                "a database whose {path} is missing, unreadable or damaged"
            ),
            Gap::Configuration(file) => localized!("独自の {file}", "your own {file}"),
            Gap::UnfinishedInitialization => localized!(
                "初期化スクリプトが途中で止まったデータベース (空のボリュームでやり直す)",
                "a database whose init scripts were left unfinished (start again on an empty volume)"
            ),
            Gap::OtherVersion => localized!(
                "別のバージョンが書いたデータファイル",
                "data files that another version has written"
            ),
            Gap::OtherProtocol => localized!(
                "別の種類のサーバーへの接続",
                "connecting to another kind of server"
            ),
            Gap::SecondServer => localized!(
                "同じコンテナまたは同じポートの 2 つ目のサーバー",
                "a second server in one container or on one port"
            ),
            Gap::Background => localized!(
                "バックグラウンドジョブとして動かすサーバー",
                "a server in a background job"
            ),
            Gap::Transaction => localized!(
                "トランザクションはなく、どの文もすぐに確定する",
                "there are no transactions, and every statement takes effect at once"
            ),
            Gap::Rest(word) => localized!(
                "「{word}」以降が、対象外の構文か書き間違い",
                "what starts at “{word}” is either beyond the stand-in, or mistyped"
            ),
            Gap::MetaCommand => localized!(
                "使えるのは \\l、\\c NAME、\\dt、\\d NAME、\\du、\\q",
                "you can use \\l, \\c NAME, \\dt, \\d NAME, \\du and \\q"
            ),
            Gap::NoPassword => localized!(
                "POSTGRES_PASSWORD のない 12.2 より前の PostgreSQL",
                "PostgreSQL before 12.2 without POSTGRES_PASSWORD"
            ),
            Gap::Root => localized!(
                "イメージのエントリーポイントを通さずに root で動かす mysqld",
                "mysqld as root, without the entry point of its image"
            ),
            Gap::PasswordPrompt => localized!(
                "入力をリダイレクトした状態でのパスワード入力",
                "typing a password while the input is redirected"
            ),
        }
    }
}

impl From<Gap<'_>> for Stop {
    fn from(gap: Gap<'_>) -> Stop {
        Abort::Described(gap.text()).into()
    }
}

impl From<Gap<'_>> for Exit {
    fn from(gap: Gap<'_>) -> Exit {
        Exit::Stop(gap.into())
    }
}
