// Where the demo leads to the diagnosis: links, the panel of a figure, and `kubectl why`.
import assert from 'node:assert/strict';
import nodeTest from 'node:test';
import { assertAccessible } from '../../../tests/browser/accessibility.mjs';
import { ready, site, test, volumesFigure } from '../../../tests/browser/harness.mjs';
import { brokenLinks, pages } from '../../../tests/browser/links.mjs';
import * as hostile from '../../../tests/browser/hostile.mjs';
import { laptop, outcome, prompt, settled, type, url } from '../../../tests/browser/playground.mjs';

nodeTest('every link within the site resolves', () => {
  assert.ok(pages.size > 100);
  assert.deepEqual(brokenLinks([...pages]), []);
});

test(
  'the panel of a figure links to the diagnosis, and going back works',
  { url: '/page/en/volumes/', reducedMotion: 'reduce' },
  async ({ page }) => {
    await volumesFigure(page, '', 'sharing').clickOnNode('node-b', 'start-pod');
    await page.locator('#sharing [data-role="terminal"] > summary').click();
    await page.locator('#sharing [data-role="terminal"] [data-action="diagnose"]').click();
    assert.match(
      await page.locator('.why [data-role="verdict"]').innerText(),
      /web-2 is waiting for a volume that is in use by Pod web-1 on node-a/,
    );
    await page.goBack();
    await page.locator('[data-figure="sharing"][data-outcome="attached-elsewhere"]').waitFor();
  },
);

test(
  'why is loaded on demand, and its buttons fence the node first',
  laptop,
  async ({ page, context }) => {
    const requests = [];
    context.on('request', request => requests.push(request.url()));
    await page.goto(`${site().url}${url}#partitioned-node`);
    await ready(page);
    assert.doesNotMatch(requests.join(), /why-worker/);
    await type(page, 'kubectl why');
    const [buttons, commands] = [page.locator('.answer li button'), []];
    await buttons.first().waitFor();
    await assertAccessible(page);
    // A hasty reader takes the last button, and a click alone does not count as running it.
    while ((await outcome(page)) === 'unsolved') {
      await buttons.last().click();
      const command = await prompt(page).inputValue();
      if (!command) continue;
      assert.equal(await buttons.last().innerText(), command);
      commands.push(command);
      await page.keyboard.press('Enter');
    }
    assert.equal(await outcome(page), 'solved');
    // It counts as a hint.
    assert.equal(await page.locator('.headline p').innerText(), 'No data lost.');
    assert.match(commands.join('\n'), /sim power-off node-a\nkubectl taint/);
  },
);

test(
  'a long answer of why is shown from its start',
  { ...laptop, url: `${url}#partitioned-node`, viewport: { width: 800, height: 650 } },
  async ({ page }) => {
    await type(page, 'kubectl why');
    await page.locator('.answer li button').first().waitFor();
    const [output, entry] = await Promise.all(
      ['.output', '.entries > :last-child'].map(part => page.locator(part).boundingBox()),
    );
    assert.ok(entry.height > output.height, 'the answer does not fit');
    assert.ok(Math.abs(entry.y - output.y) < 2, `it starts ${entry.y - output.y} px from the top`);
  },
);

test(
  'a restart skips the steps of why that it replaces',
  { ...laptop, url: `${url}#partitioned-node` },
  async ({ page }) => {
    await type(page, 'kubectl why');
    await page.locator('.answer li button', { hasText: 'power-on' }).click();
    await page.keyboard.press('Enter');
    await settled(page);
    assert.equal(await page.locator('.answer li button').count(), 0);
    assert.match(await type(page, 'sleep 2m; kubectl get node node-a'), / Ready/);
  },
);

test(
  'a step of why that another program swallows is not done',
  { ...laptop, url: `${url}#terminating-pvc` },
  async ({ page }) => {
    await type(page, 'kubectl why');
    const first = await page.locator('.answer .command').last().innerText();
    for (const line of ['cat > file', first]) await type(page, line);
    await page.keyboard.press('Control+d');
    await settled(page);
    assert.equal(await page.locator('.answer .command').last().innerText(), first);
  },
);

test(
  'an answer that would block the page is not shown',
  { url: new Map(hostile.pages).get('combining marks in a diagnosis, in a link') },
  ({ page }) => page.getByText('too long to show').last().waitFor(),
);
