// The figures on a small phone, with real touches: they stay still, and the chapter's demo fits.
import assert from 'node:assert/strict';
import {
  CONTROLS,
  hurryToResult,
  lessons,
  maxHeights,
  openFigure,
  selectedFigures,
} from './figures.mjs';
import { distribute, ready, sample, site, test } from './harness.mjs';

const viewport = { width: 375, height: 667 };
const phone = { viewport, hasTouch: true, isMobile: true, reducedMotion: 'reduce' };

/** Runs in the page. Returns where a control is on the screen, and how far the page has scrolled. */
const measure = control => {
  const { x, y, width, height } = control.getBoundingClientRect();
  return { x, y, width, height, scrollY, exists: control.isConnected };
};

/** Touches a control in the middle of the screen. Returns a problem, if there is one. */
async function tap(page, figure, locator) {
  const control = await locator.elementHandle();
  const { name, action, isSlider, isCovered } = await control.evaluate(control => {
    control.scrollIntoView({ block: 'center' });
    const { x, y, width, height } = control.getBoundingClientRect();
    return {
      name: control.dataset.value ?? control.ariaLabel ?? control.textContent,
      action: control.dataset.action,
      isSlider: control.type === 'range',
      isCovered: !control.contains(document.elementFromPoint(x + width / 2, y + height / 2)),
    };
  });
  if (isCovered) return `${name} is covered`;
  const before = await control.evaluate(measure);
  const x = before.x + (isSlider ? before.width - 2 : before.width / 2);
  await page.touchscreen.tap(x, before.y + before.height / 2);
  await page.evaluate(() => new Promise(requestAnimationFrame));
  const after = await control.evaluate(measure);
  // The answers of a quiz give way to the result, and a “+” to the member that it moves.
  if (!after.exists && !['guess', 'move'].includes(action)) return `${name} disappears`;
  const sentence = await figure.locator('.verdict strong').last().boundingBox();
  const span = sentence.y + sentence.height - before.y;
  if (span > viewport.height) return `${name} and its verdict span ${Math.round(span)} px`;
  const moved = ['scrollY', ...(after.exists ? ['x', 'y'] : [])].find(
    key => Math.abs(after[key] - before[key]) > 1,
  );
  return moved && `${name} changes ${moved} by ${Math.round(after[moved] - before[moved])} px`;
}

// The sample includes `volumes`.
for (const [lang, slugs] of distribute(sample(selectedFigures, 5), ['en', 'ja']))
  test(
    `no tap scrolls the page, moves its control or answers off its screen, ${lang}`,
    { ...phone, url: `/page/${lang}/volumes/` },
    async ({ page }) => {
      const problems = new Set();
      for (const slug of slugs) {
        const figure = await openFigure(page, slug, lang);
        const check = async control => {
          const problem = await tap(page, figure, control);
          if (problem) problems.add(`${slug}: ${problem}`);
        };
        const suggested = figure.locator('.suggested').first();
        for (let step = 0; await suggested.count(); step++) {
          assert.ok(step < 40, `${slug}: the taps do not reach the takeaway`);
          await check(suggested);
          await figure.evaluate(hurryToResult);
        }
        // Then every control, ending with the toolbar.
        const controls = figure.locator(CONTROLS);
        for (let index = (await controls.count()) - 1; index >= 0; index--)
          if (index < (await controls.count())) await check(controls.nth(index));
      }
      assert.deepEqual([...problems], []);
    },
  );

/** Runs in the page. Returns whether an element is entirely on the screen. */
const isOnScreen = element => {
  const { top, bottom } = element.getBoundingClientRect();
  return top >= 0 && bottom <= innerHeight;
};

test(
  'a tap on a control that has only just scrolled into view shows its disk, its chart and its verdict',
  { ...phone, url: '/page/ja/volumes/' },
  async ({ page }) => {
    const problems = [];
    // The folded figures that offer every combination are taller than the screen.
    const fitting = selectedFigures.filter(slug => maxHeights[slug].narrow <= viewport.height);
    for (const slug of sample(fitting, 3)) {
      const figure = await openFigure(page, slug, 'ja');
      const control = await figure.locator('.suggested').first().elementHandle();
      await control.evaluate(control => control.scrollIntoView({ block: 'end' }));
      await page.evaluate(() => new Promise(requestAnimationFrame));
      const before = await control.evaluate(measure);
      await page.touchscreen.tap(before.x + before.width / 2, before.y + before.height / 2);
      await page.evaluate(() => new Promise(requestAnimationFrame));
      if ((await control.evaluate(measure)).scrollY !== before.scrollY)
        problems.push(`${slug}: the page scrolls`);
      // In `request-path`, the parts of the drawing are themselves the controls.
      const results = '.verdict, .file-disk:not(.drawing *), .time, .platforms';
      for (const result of await figure.locator(results).all())
        if (!(await result.evaluate(isOnScreen)))
          problems.push(`${slug}: ${await result.getAttribute('class')} is off the screen`);

      await page.evaluate(() => scrollBy(0, 40));
      await figure.locator('[data-raised]').waitFor({ state: 'detached' });
    }
    assert.deepEqual(problems, []);
  },
);

for (const reducedMotion of ['reduce', 'no-preference'])
  test(
    `a tap on raised feedback or on the text around it puts it back (${reducedMotion})`,
    { ...phone, reducedMotion, url: '/page/en/volumes/' },
    async ({ page }) => {
      for (const distanceAbove of [-20, 40]) {
        const figure = await openFigure(page, 'attach-mount');
        const control = figure.locator('.suggested');
        await control.evaluate(control => control.scrollIntoView({ block: 'end' }));
        await page.evaluate(() => new Promise(requestAnimationFrame));
        await control.tap();
        const raised = figure.locator('[data-raised]');
        const { x, y } = await raised.boundingBox();
        await page.touchscreen.tap(x + 4, y - distanceAbove);
        await raised.waitFor({ state: 'detached' });
      }
    },
  );

for (const lang of ['ja', 'en'])
  test(
    `feedback never covers the site's header, ${lang}`,
    { ...phone, viewport: { width: 375, height: 560 } },
    async ({ page }) => {
      for (const path of ['', ...sample(Object.keys(lessons), 3).map(lesson => `${lesson}/`)]) {
        await page.goto(`${site().url}/page/${lang}/${path}`);
        await ready(page);
        const figure = page.locator('[data-figure]').first();
        const header = await page.locator('.banner').boundingBox();
        for (let step = 0; step < 3 && (await figure.locator('.suggested').count()); step++) {
          // A real tap could need a scroll, which would move the header off the screen.
          await figure.locator('.suggested').first().dispatchEvent('click');
          const { y } = await figure.locator('.feedback').boundingBox();
          assert.ok(y >= header.y + header.height, `${path}: the feedback starts at ${y} px`);
        }
      }
    },
  );

const laptop = { viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' };

for (const lang of ['ja', 'en']) {
  for (const [name, options] of Object.entries({ 'a small phone': phone, 'a laptop': laptop }))
    test(
      `on ${name}, the first screen says what the site is, and has the first button, ${lang}`,
      { ...options, url: `/page/${lang}/` },
      async ({ page }) => {
        const introduction = await page.locator('h1, .lead').allInnerTexts();
        assert.match(introduction.join(), /Kubernetes.*(Attach a volume|ボリュームを繋ぎ)/);
        let bottom = 0;
        for (const part of ['h1', '.lead', '#volumes .file-disk', '#volumes .suggested']) {
          const { y, height } = await page.locator(part).boundingBox();
          assert.ok(y >= bottom, `${part} is below the previous part`);
          bottom = y + height;
        }
        assert.ok(bottom <= options.viewport.height, `the button ends at ${bottom} px`);
      },
    );

  test(
    `on a small phone, the first lesson has its first button on the first screen, ${lang}`,
    { ...phone, url: `/page/${lang}/volumes/` },
    async ({ page }) => {
      const button = page.locator('[data-figure]').first().locator('.suggested');
      assert.ok(await button.evaluate(isOnScreen));
    },
  );

  test(
    `on a small phone, the front page's demo can be followed to its end without scrolling, ${lang}`,
    { ...phone, url: `/page/${lang}/` },
    async ({ page }) => {
      const figure = page.locator('[data-figure="volumes"]');
      await figure.evaluate(figure => figure.scrollIntoView());
      const { y: top } = await figure.boundingBox();
      for (let step = 0; await figure.locator('.suggested').count(); step++) {
        assert.ok(step < 40, 'the taps do not reach the takeaway');
        // A locator would scroll the page if it found the button still rising from the last press.
        const box = await figure.locator('.suggested').boundingBox();
        await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2);
        await page.evaluate(() => new Promise(requestAnimationFrame));
        const { y, height } = await figure.locator('.feedback').boundingBox();
        assert.ok(y + height <= viewport.height, `the hint ends at ${y + height} px`);
        assert.equal((await figure.boundingBox()).y, top);
      }
    },
  );
}
