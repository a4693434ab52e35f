// axe-core reports no violations for the page or the element, in any colour scheme or lesson state.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { demo, host, lesson, test } from './harness.mjs';
import { runActions } from './actions.mjs';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

const colorModes = {
  light: { colorScheme: 'light' },
  dark: { colorScheme: 'dark' },
  'forced colours': { forcedColors: 'active' },
};
const targets = {
  page: '/page/?lang=ja',
  'page in English': '/page/?lang=en',
  element: host('axe.html', `<main><h1>host</h1>${demo()}</main>`),
};
const states = {
  'at the start': '',
  'in the middle': 'attach node-a, mount node-a, mount node-a',
  rejected: 'attach node-b',
  'after a force detach': 'force-detach, attach node-b, mount node-b',
  'link copied': 'copy-link',
};

for (const [colorMode, media] of Object.entries(colorModes)) {
  for (const [location, url] of Object.entries(targets)) {
    test(`${location}, ${colorMode}`, { url, reducedMotion: 'reduce', ...media }, async ({ page }) => {
      await page.evaluate(axe);
      for (const [state, actions] of Object.entries(states)) {
        await runActions(lesson(page), actions);
        const { violations, passes } = await page.evaluate(() => window.axe.run());
        assert.ok(passes.length > 10, 'axe ran its checks');
        const found = violations.map(({ id, nodes }) => `${state}: ${id}: ${nodes.map(({ target, failureSummary }) => `${target} ${failureSummary}`).join(' | ')}`);
        assert.deepEqual(found, []);
      }
    });
  }
}
