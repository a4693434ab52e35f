//! The hints of the `volumes` lesson, each of which suggests the next click. The hints of
//! [the chapter's demo](crate::volumes::Scene::Full) use the book chapter's Japanese words. The
//! others have only words that are in both vocabularies, besides the label of their control.

use tsunagu_i18n::texts;

texts! {
    /// A behavior that the reader can discover. Its text is the hint for the click that
    /// demonstrates the behavior. `{control}` is the label of the control to click, and `{node}` is
    /// the node on which the control is drawn.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        Provisioned:
            "「{control}」を押して、20 GiB のディスクを要求してみよう。",
            "Ask for a 20 GiB disk with “{control}”.";
        Deleted:
            "「{control}」を押したら、ディスクは残るだろうか。",
            "Will the disk outlive its request? Try “{control}”.";
        OtherKind:
            "もう一度「{control}」を押すと、同じ要求から何ができるだろう。",
            "What does the same request get from this class? Try “{control}”.";
        Attached:
            "まずは、{node} の「{control}」から始めよう。",
            "“{control}” on {node} is the first step.";
        Mounted:
            "あとは {node} の「{control}」を押せば、Pod から使える。",
            "“{control}” on {node} lets a pod use the volume.";
        SecondPod:
            "同じ {node} でもう一度、「{control}」を押してみよう。",
            "Add a second pod on {node} with “{control}”.";
        SecondNode:
            "では、別のノードならどうか。{node} の「{control}」で試せる。",
            "Now for the other node: try “{control}” on {node}.";
        Moved:
            "これで、{node} の「{control}」が通るはずだ。",
            "“{control}” on {node} should work now.";
        StillMounted:
            "Pod が使っている最中に、「{control}」を押してみよう。",
            "Try “{control}” while it is still in use.";
        Unanswered:
            "この状態で「{control}」を押すと、Pod は止まるだろうか。",
            "Will the pod stop now? Try “{control}”.";
        DetachWaits:
            "では、「{control}」は通るだろうか。",
            "Will “{control}” go through?";
        Forced:
            "ノードが応答しないときの最後の手段が、「{control}」だ。",
            "If a node stops responding, the last resort is “{control}”.";
        TwoWriters:
            "{node} の「{control}」を押して、ファイルがどうなるか見てみよう。",
            "Click “{control}” on {node}, and watch the file.";
        FullZone:
            "zone-a には Pod を置く空きがない。「{control}」を押すと、どちらの Pod が動くだろう。",
            "zone-a is full. After “{control}”, which pod will run?";
        WrongZone:
            "実体とは区画の違う {node} で、「{control}」を押してみよう。",
            "Try “{control}” on {node}, which is in the other zone.";
        RightZone:
            "今度は、{node} の「{control}」が通るだろうか。",
            "Will “{control}” on {node} work this time?";
    }
}

texts! {
    /// The hint for an intermediate click on the way to a [`Discovery`], such as the attach before
    /// a mount. `{control}` is the label of the control to click, and `{node}` is the control's
    /// node.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum StepHint {
        CreateClaim:
            "まず「{control}」で、ディスクを要求する。",
            "Ask for a disk first, with “{control}”.";
        UseClass:
            "次は、「{control}」に切り替えてみよう。",
            "Next, switch to “{control}”.";
        DeleteClaim:
            "作り直すために、いったん「{control}」を押す。",
            "Make room for a new PVC with “{control}”.";
        CutOff:
            "{node} の「{control}」をオンにして、応答を止めてみよう。",
            "Make {node} stop responding with “{control}”.";
        Attach:
            "先に {node} の「{control}」を済ませておく。",
            "“{control}” on {node} has to come first.";
        StartPod:
            "{node} の「{control}」で、使う Pod を用意する。",
            "First add a pod with “{control}” on {node}.";
        Unmount:
            "移す前に、「{control}」で今の Pod を止める。",
            "Before a move, end the current pod with “{control}”.";
        Detach:
            "次は「{control}」で、node-a からディスクを取り戻す。",
            "Next, “{control}” takes it off node-a.";
        AttachAfterForce:
            "古い Pod を残したまま、{node} の「{control}」が通ってしまう。",
            "Nothing stops “{control}” on {node} now.";
        Zones:
            "「{control}」にすると、ノードが 2 つの区画に分かれる。",
            "“{control}” puts each node in a zone of its own.";
        Binding:
            "「{control}」を選ぶと、作る時機が変わる。",
            "“{control}” changes when the volume is made.";
        ResetToMove:
            "「リセット」して、今度は安全に移してみよう。",
            "“Reset”, and move it safely this time.";
        ResetToCutOff:
            "「リセット」して、今度は node-a の応答を止めてから、ふつうの手順で移してみよう。",
            "“Reset”, and try the normal move with node-a cut off first.";
    }
}
