// Accessibility of the page and the element: axe-core's rules in every color scheme and figure
// state.
import assert from 'node:assert/strict';
import { assertAccessible } from './accessibility.mjs';
import { lessons, unfoldFigures } from './figures.mjs';
import {
  choose,
  demo,
  distribute,
  host,
  ready,
  sample,
  site,
  test,
  volumesFigure,
} from './harness.mjs';
import { runActions } from './actions.mjs';
import { builtIn, laptop, phone, settled } from './playground.mjs';

const colorModes = {
  light: { colorScheme: 'light' },
  dark: { colorScheme: 'dark' },
  'forced colors': { forcedColors: 'active' },
};
const targets = {
  page: '/page/ja/volumes/',
  'page in English': '/page/en/volumes/',
  element: host('axe.html', `<main><h1>host</h1>${demo()}</main>`),
};
// The actions that lead to each state from the previous one.
const states = {
  'at the start': '',
  'in the middle': 'attach node-a, mount node-a, mount node-a',
  rejected: 'attach node-b',
  'after a force detach': 'force-detach, attach node-b, mount node-b',
  'link copied': 'copy-link',
};

const combinations = Object.keys(colorModes).flatMap(colorMode =>
  Object.keys(targets).map(target => ({ colorMode, target })),
);

// Testing every fourth of the nine combinations covers each color mode and each target once. A full
// run tests all of them.
for (const [{ colorMode, target }, checked] of distribute(
  Object.keys(states),
  sample(combinations, 4),
)) {
  test(
    `${target}, ${colorMode}`,
    { url: targets[target], reducedMotion: 'reduce', ...colorModes[colorMode] },
    async ({ page }) => {
      for (const [state, actions] of Object.entries(states)) {
        await runActions(volumesFigure(page), actions);
        if (checked.includes(state)) await assertAccessible(page, state);
      }
    },
  );
}

const allPaths = ['', 'rules/', ...Object.keys(lessons).map(slug => `${slug}/`)];
for (const [[lang, colorScheme], paths] of distribute(allPaths, [
  ['ja', 'light'],
  ['en', 'dark'],
])) {
  test(
    `the pages, ${lang}, ${colorScheme}`,
    { reducedMotion: 'reduce', colorScheme },
    async ({ page }) => {
      for (const path of paths) {
        await page.goto(`${site().url}/page/${lang}/${path}`);
        await unfoldFigures(page);
        for (const figure of await page.locator('.figure').all()) {
          await ready(page);
          await figure.locator('.suggested').first().click();
        }
        if (lessons[path.slice(0, -1)]) await page.locator('.terminal > summary').first().click();
        for (const appendix of await page.locator('.appendix:not(:has(.figure)) > summary').all())
          await appendix.click();
        await assertAccessible(page, page.url());
      }
    },
  );
}

for (const [[lang, device], names] of distribute(builtIn, [
  ['en', laptop],
  ['ja', phone],
])) {
  test(`the challenges, ${lang}, at ${device.viewport.width} px`, device, async ({ page }) => {
    for (const name of names) {
      await page.goto('about:blank');
      await page.goto(`${site().url}/page/${lang}/playground/#${name}`);
      await ready(page);
      await settled(page);
      await assertAccessible(page, name);
    }
  });
}

test(
  'node-failure, before and after a failure',
  { url: '/page/ja/node-failure/', reducedMotion: 'reduce' },
  async ({ page }) => {
    await unfoldFigures(page);
    const figure = page.locator('[data-figure="node-failure"]');
    const modes = [
      { colorScheme: 'light' },
      { colorScheme: 'dark' },
      { colorScheme: 'light', forcedColors: 'active' },
    ];
    for (const media of sample(modes, 3)) {
      const mode = Object.values(media).join(', ');
      await page.emulateMedia(media);
      for (const reset of await page.locator('[data-action="reset"]').all()) await reset.click();
      await assertAccessible(page, `${mode}: at the start`);
      // Answer the quiz with "11 minutes", which reveals the outcome.
      await page.locator('.quiz [data-value="11"]').click();
      await page.locator('[data-failure="network"] [data-action="force"]').click();
      await assertAccessible(page, `${mode}: no recovery`);
      await choose(figure, 'failure', 'network');
      await figure.locator('[data-value="force delete"]').click();
      await assertAccessible(page, `${mode}: two writers`);
    }
  },
);

test(
  'no button is disabled, or would submit the form of a host',
  { url: targets.page },
  async ({ page }) => {
    const figure = volumesFigure(page);
    assert.equal(await figure.find('button[disabled]').count(), 0);
    assert.equal(await figure.find('button:not([type="button"])').count(), 0);
  },
);
