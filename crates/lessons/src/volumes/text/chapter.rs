//! The everyday Japanese words of the chapter, which its demo has on its buttons.

use crate::volumes::Scene;
use alloc::string::String;
use tsunagu_i18n::Lang;

/// Each phrase of the messages that has a standard term, and the chapter's phrase for it. They are
/// replaced in this order.
const PHRASES: [(&str, &str); 23] = [
    ("強制デタッチした", "応答を待たずに外した"),
    ("強制デタッチ", "応答を待たずに外す操作"),
    ("デタッチした", "外した"),
    ("デタッチできない", "外せない"),
    ("デタッチの前", "外す前"),
    ("デタッチ", "外す操作"),
    ("アンマウントした", "見えなくした"),
    ("アンマウントする", "見えなくする"),
    ("アンマウント", "見えなくする操作"),
    ("へのアタッチ", "に繋ぐ操作"),
    ("アタッチした", "繋いだ"),
    ("アタッチされ", "繋がれ"),
    ("アタッチできない", "繋げない"),
    ("アタッチ先", "繋ぎ先"),
    ("未アタッチ", "未接続"),
    ("でのマウント", "で見せる操作"),
    ("マウントした", "見せた"),
    ("にマウントできる", "に見せられる"),
    ("がマウントできる", "が見せられる"),
    ("マウントできない", "見せられない"),
    ("マウントしている", "見えている"),
    ("マウント中", "見えている"),
    ("ゾーン", "区画"),
];

/// Returns a message in the words that a scene has on its buttons.
#[must_use]
pub fn in_words_of(scene: Scene, message: String, lang: Lang) -> String {
    if (scene, lang) != (Scene::Full, Lang::Ja) {
        return message;
    }
    PHRASES
        .iter()
        .fold(message, |text, (term, word)| text.replace(term, word))
}
