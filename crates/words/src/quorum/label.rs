//! Short texts of the lesson: buttons, headings, what stands beside a vote.

use crate::texts::texts;

texts! {
    /// A text of the lesson that names no object of a world.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        Title: "どの拠点なら失える？", "Which site can you lose?";
        Question: "片方の拠点が停電しても、もう片方で書き続けられるだろうか。", "If one site loses power, does the other carry on?";
        Placement: "投票者の置き場所", "Where the voters are";
        NotKnown: "？", "?";
        Writes: "書ける", "writes";
        OldReads: "古い値だけ", "old reads";
        Down: "停止", "down";
        Learner: "学習者", "learner";
        NeverStarted: "未起動", "not started";
        Votes: "票", "Votes";
        OwnMembers: "自分の etcdctl member list を貼って、この図で見る", "Paste your own etcdctl member list, and see it in this picture";
        Compared: "置き場所を比べる", "Placements compared";
        NeededOfAll: "必要な票", "Votes needed";
        SmallestCut: "止まるのは", "What stops it";
        SparedSites: "失える拠点", "Sites that may be lost";
        Questions: "承認する前の四つの問い（2 拠点の場合）", "Four questions before you approve it, answered for two sites";
        QuestionPower: "一度に電源を失うのは何台か。", "How many lose power at once?";
        QuestionSite: "どの拠点なら失えるか。", "Which site may be lost?";
        QuestionLine: "回線が切れたとき、リーダーはどこか。", "Where is the leader when a line is cut?";
        QuestionLeft: "残った拠点は何ができるか。", "What can the sites that are left do?";
        GoesOn: "書けないあいだ、Kubernetes で続くこと", "What goes on in Kubernetes while nobody can write";
        Runbook: "2 拠点の runbook に写す文", "A text for the runbook of two sites";
        Loose: "記事がゆるい、または違うところ", "Where the article is loose or wrong";
    }
}
