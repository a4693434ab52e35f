/** Performs comma-separated actions such as `attach node-a, detach` in order. */
export async function runActions(demo, actions) {
  for (const step of actions
    .split(',')
    .map(step => step.trim())
    .filter(Boolean)) {
    const [action, node] = step.split(' ');
    await (node ? demo.clickOnNode(node, action) : demo.clickAction(action));
  }
}
