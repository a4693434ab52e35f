/** Performs comma-separated actions such as `attach node-a, detach` in order. */
export async function runActions(demo, actions) {
  const steps = actions.split(',').map(step => step.trim());
  for (const step of steps.filter(Boolean)) {
    const [action, node] = step.split(' ');
    await (node ? demo.clickOnNode(node, action) : demo.clickAction(action));
  }
}
