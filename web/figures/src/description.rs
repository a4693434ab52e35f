//! Screen reader text for facts that a picture shows only by a position, a line or an icon.

use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, texts};
use tsunagu_ui::visually_hidden;
use yew::prelude::*;

texts! {
    /// A phrase that describes the object next to which it is rendered.
    pub(crate) enum Description {
        Attached: "{name} に接続中", "attached to {name}";
        NotAttached: "{name} には未接続", "not attached to {name}";
        PossiblyInUse: "{name} からは外したが、使用中かもしれない", "detached from {name}, but possibly in use there";
        MountedIn: "{name} がマウント中", "mounted in {name}";
        OpenIn: "アンマウント済みだが、{name} が開いたまま", "unmounted, but still open in {name}";
        Called: "（{name} の呼び出しを受けた）", "received the call {name}";
        Location: "（場所：{name}）", "in {name}";
        UsedBy: "（{name} が依存）", "used by {name}";
        Links: "（{name} を結ぶ）", "links {name}";
        WithoutPool: "ユーザー {name}、プールなし：", "User {name}, without the pool:";
        WithPool: "ユーザー {name}、プールあり：", "User {name}, with the pool:";
    }
}

impl Description {
    /// Renders the phrase for screen readers only. `name` fills its `{name}` placeholder.
    pub(crate) fn render(self, name: &str, lang: Lang) -> Html {
        visually_hidden(&fill(self.text(lang), &[("name", name)]))
    }
}
