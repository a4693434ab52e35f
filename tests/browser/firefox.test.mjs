// The figures, the embed and the playground in Firefox.
import assert from 'node:assert/strict';
import { maxHeights, pathOf } from './figures.mjs';
import { site, test } from './firefox.mjs';
import { ENDLESS } from './hostile.mjs';
import { SETTLED } from './playground.mjs';
import { host } from './setup.mjs';

test('every figure responds to a click and fits on one screen', '/page/en/', async page => {
  // Firefox reports an error if the page is left while its second module is loading.
  await page.waitForSelector('#unreachable[data-ready]');
  for (const [slug, { wide }] of Object.entries(maxHeights)) {
    await page.goto(site.url + pathOf(slug, 'en'));
    const figure = await page.waitForSelector(`[data-ready] [data-figure="${slug}"]`);
    const text = () => figure.evaluate(element => element.textContent);
    const before = await text();
    await (await figure.$('.suggested')).click();
    assert.notEqual(await text(), before, slug);
    const height = await figure.evaluate(element => element.offsetHeight);
    assert.ok(height <= wide, `${slug}: ${height} px`);
  }
});

test('<tsunagu-demo> responds to a click', '/one.html', async page => {
  for (const node of ['node-a', 'node-b'])
    await page.click(`tsunagu-demo >>> [data-node="${node}"] [data-action="attach"]`);
  assert.ok(await page.$('tsunagu-demo >>> [data-outcome="attached-elsewhere"]'));
});

const embedded =
  '<tsunagu-demo lesson="playground" challenge="wrong-zone" lang="en"></tsunagu-demo>';
test(
  'an embedded playground is solved in its editor',
  host('playground.html', embedded),
  async page => {
    // `waitForSelector` does not notice a change inside a shadow root.
    const find = selector =>
      page.waitForFunction(
        selector => document.querySelector('tsunagu-demo').shadowRoot.querySelector(selector),
        { polling: 50 },
        selector,
      );
    const click = async selector => (await find(selector)).click();
    const settled = () => find(SETTLED);
    await settled();
    await click('.prompt textarea');
    await page.keyboard.type(`${ENDLESS}\n`);
    await click('.running + .button');
    assert.match(await (await find('.notice')).evaluate(it => it.textContent), /Ctrl-C/);
    await click('.prompt textarea');
    await page.keyboard.type('kubectl get pvc d');
    for (const key of ['Tab', 'Enter']) {
      await page.keyboard.press(key);
      await settled();
    }
    assert.match(await (await find('.output pre')).evaluate(it => it.textContent), /data +Bound/);
    await click('[data-action="expand"]');
    await find(':popover-open');
    await click('.panes [data-action="editor"]');
    await click('.cm-scroller');
    await page.keyboard.down('Control');
    await page.keyboard.press('End');
    await page.keyboard.up('Control');
    // The line with the zone is the tenth from the end.
    for (const key of [...Array(9).fill('ArrowUp'), 'End', 'Backspace', '1'])
      await page.keyboard.press(key);
    await page.keyboard.down('Control');
    await page.keyboard.press('Enter');
    await page.keyboard.up('Control');
    await find('[data-outcome="solved"]');
  },
);
