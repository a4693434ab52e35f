// Every lesson fits on one screen, both in a book's text column and on a phone.
import assert from 'node:assert/strict';
import { assertFitsViewport } from './accessibility.mjs';
import { host, test } from './harness.mjs';

const maxHeights = {
  volumes: 600,
  quorum: 520,
  'node-death': 620,
  'late-binding': 640,
  blackout: 640,
  'rule-book': 680,
};

for (const lang of ['ja', 'en']) {
  for (const [slug, height] of Object.entries(maxHeights)) {
    const url = host(
      `height-${slug}-${lang}.html`,
      `<tsunagu-demo lesson="${slug}" lang="${lang}"></tsunagu-demo>`,
    );
    test(
      `${slug}, ${lang}: at most ${height} px high, and no horizontal scrolling at 360 px`,
      { url },
      async ({ page }) => {
        const actual = await page
          .locator('tsunagu-demo')
          .evaluate(demo => demo.getBoundingClientRect().height);
        assert.ok(actual <= height, `${actual} px`);
        await page.setViewportSize({ width: 360, height: 800 });
        await assertFitsViewport(page);
      },
    );
  }
}

for (const lang of ['ja', 'en']) {
  for (const [width, height] of [
    [688, 600],
    [360, 920],
  ]) {
    test(
      `volumes, ${lang}, ${width} px: at most ${height} px high during 200 random clicks, with at most 12 controls`,
      {
        url: host(`height-${lang}.html`, `<tsunagu-demo lang="${lang}"></tsunagu-demo>`),
        viewport: { width, height: 900 },
      },
      async ({ page }) => {
        const [tallest, lastClicks, controls] = await page
          .locator('tsunagu-demo')
          .evaluate(async demo => {
            const all = selector => [...demo.shadowRoot.querySelectorAll(selector)];
            let random = 1;
            let tallest = 0;
            let lastClicks = '';
            const clicked = [];
            for (let click = 0; click < 200; click++) {
              random = (random * 48271) % 2147483647;
              const candidates = all('button:not([data-action="copy-link"]), input[type="radio"]');
              const control = candidates[random % candidates.length];
              control.click();
              clicked.push(control.dataset.action ?? control.dataset.value);
              await window.rendered();
              const { height } = demo.getBoundingClientRect();
              if (height > tallest) [tallest, lastClicks] = [height, clicked.slice(-8).join(', ')];
            }
            return [
              tallest,
              lastClicks,
              all('fieldset').length +
                all('button').filter(button => !button.closest('.toolbar')).length,
            ];
          });
        assert.ok(tallest <= height, `${tallest} px after ${lastClicks}`);
        assert.ok(controls <= 12, `${controls} controls`);
      },
    );
  }
}
