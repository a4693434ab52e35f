// `web/example`, the chapter's demo as a plain Yew app that Trunk builds without any hook.
import assert from 'node:assert/strict';
import { mounts, repoPath, test, volumesFigure } from '../browser/harness.mjs';

mounts.unshift({ at: '/example/', from: repoPath('dist/example') });

test(
  'two pods on node-a share the volume, and node-b is rejected',
  // Chrome warns about the `integrity` attribute that Trunk gives every preloaded module.
  { url: '/example/', wait: false, allowedErrors: /`integrity` attribute is currently ignored/ },
  async ({ page }) => {
    const demo = volumesFigure(page);
    for (const action of ['attach', 'mount', 'mount']) {
      await demo.clickOnNode('node-a', action);
      assert.equal(await demo.outcome(), 'ok');
    }
    await demo.clickOnNode('node-b', 'attach');
    assert.equal(await demo.outcome(), 'attached-elsewhere');

    const [nodeA, nodeB] = await Promise.all(
      ['node-a', 'node-b'].map(name => demo.find(`[data-node="${name}"]`).boundingBox()),
    );
    assert.ok(nodeA.x + nodeA.width <= nodeB.x, 'the styles put the nodes side by side');
  },
);
