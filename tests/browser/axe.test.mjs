// axe-core reports no violations for the page or the element, in any color scheme or lesson state.
import { assertAccessible } from './accessibility.mjs';
import { demo, host, lesson, sample, test } from './harness.mjs';
import { runActions } from './actions.mjs';

const colorModes = {
  light: { colorScheme: 'light' },
  dark: { colorScheme: 'dark' },
  'forced colors': { forcedColors: 'active' },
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

const combinations = Object.keys(colorModes).flatMap(colorMode =>
  Object.keys(targets).map(location => ({ colorMode, location })),
);

// The short form has each color mode and each target once.
for (const { colorMode, location } of sample(combinations, 4)) {
  test(
    `${location}, ${colorMode}`,
    { url: targets[location], reducedMotion: 'reduce', ...colorModes[colorMode] },
    async ({ page }) => {
      for (const [state, actions] of Object.entries(states)) {
        await runActions(lesson(page), actions);
        await assertAccessible(page, state);
      }
    },
  );
}

for (const [lang, colorScheme] of [
  ['ja', 'light'],
  ['en', 'dark'],
]) {
  test(
    `every lesson, ${lang}, ${colorScheme}`,
    { url: `/page/?lang=${lang}`, reducedMotion: 'reduce', colorScheme },
    async ({ page }) => {
      for (const card of await page.locator('.lessons a').all()) {
        await card.click();
        await card.and(page.locator('[aria-current]')).waitFor();
        for (const figure of await page.locator('[data-lesson]').all())
          await figure.locator('.suggested').first().click();
        await assertAccessible(page, page.url());
      }
    },
  );
}
