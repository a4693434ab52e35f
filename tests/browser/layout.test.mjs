// Visual checks: overflow, touch target sizes, forced colors and animation.
import assert from 'node:assert/strict';
import { assertFitsViewport } from './accessibility.mjs';
import { demo, host, lesson, test } from './harness.mjs';
import { runActions } from './actions.mjs';

const midLesson = 'attach node-a, mount node-a, mount node-a, attach node-b';
const states = ['', midLesson, 'force-detach, attach node-b, mount node-b, copy-link', 'reset'];

/**
 * Returns the elements that overflow the viewport, clip their text or draw text outside their SVG.
 */
const layoutProblems = root =>
  [...root.querySelectorAll('*')].flatMap(element => {
    const box = element.getBoundingClientRect();
    const style = getComputedStyle(element);
    const visible =
      box.width > 1 && box.height > 1 && style.visibility !== 'hidden' && style.opacity !== '0';
    if (!visible || element.closest('.visually-hidden')) return [];
    const name = `<${element.tagName} class="${element.getAttribute('class') ?? ''}"> ${element.textContent.slice(0, 30)}`;
    if (box.right > innerWidth + 0.5 || box.left < -0.5)
      return [`${name} overflows the viewport: ${box.left} to ${box.right}`];
    const picture =
      element.tagName === 'text' && element.closest('svg[role="img"]')?.getBoundingClientRect();
    if (
      picture &&
      (box.left < picture.left - 1 ||
        box.right > picture.right + 1 ||
        box.bottom > picture.bottom + 1)
    )
      return [`${name} is drawn outside its SVG`];
    const clipped =
      !element.childElementCount &&
      element.clientWidth > 0 &&
      element.scrollWidth > element.clientWidth + 1 &&
      !(element instanceof SVGElement) &&
      element.tagName !== 'INPUT';
    return clipped && style.overflowX !== 'auto' && style.overflowX !== 'scroll'
      ? [`${name} is clipped: ${element.scrollWidth} in ${element.clientWidth}`]
      : [];
  });

for (const width of [320, 688, 1280]) {
  for (const lang of ['ja', 'en']) {
    for (const [target, url] of [
      ['page', `/page/?lang=${lang}`],
      ['element', host(`layout-${lang}.html`, demo(`lang="${lang}"`))],
    ]) {
      test(
        `${target}, ${lang}, ${width} px: everything fits`,
        { url, viewport: { width, height: 800 }, reducedMotion: 'reduce' },
        async ({ page }) => {
          const volumes = lesson(page);
          for (const actions of states) {
            await runActions(volumes, actions);
            assert.deepEqual(await volumes.root.evaluate(layoutProblems), [], actions);
            await assertFitsViewport(page, actions);
          }
          await volumes.choose('zones', 'on');
          assert.deepEqual(await volumes.root.evaluate(layoutProblems), [], 'zones on');
        },
      );
    }
  }
}

test(
  'every target is 24 px or more, the main ones 40 px or more',
  { url: '/one.html', viewport: { width: 320, height: 800 } },
  async ({ page }) => {
    const small = await lesson(page).root.evaluate(root =>
      [...root.querySelectorAll('button, label, summary, a, input:not([type="radio"])')]
        .map(element => [
          element.textContent || element.value,
          element.dataset.action,
          element.getBoundingClientRect(),
        ])
        .filter(
          ([, action, { width, height }]) =>
            width > 0 && Math.min(width, height) < (['attach', 'mount'].includes(action) ? 40 : 24),
        )
        .map(([text, , { width, height }]) => `${text}: ${width} x ${height}`),
    );
    assert.deepEqual(small, []);
  },
);

test(
  'the diagram uses system colors in forced-colors mode',
  { url: '/page/?lang=en', forcedColors: 'active' },
  async ({ page }) => {
    await runActions(lesson(page), midLesson);
    const nonSystemColors = await page.locator('[data-lesson]').evaluate(root => {
      const system = [
        'CanvasText',
        'Canvas',
        'Highlight',
        'HighlightText',
        'GrayText',
        'ButtonText',
        'ButtonFace',
        'LinkText',
        'Mark',
        'MarkText',
      ].map(name => {
        const probe = document.createElement('i');
        probe.style.color = name;
        document.body.append(probe);
        const { color } = getComputedStyle(probe);
        probe.remove();
        return color;
      });
      return [...root.querySelectorAll('svg[role="img"] *')].flatMap(shape => {
        const { fill, stroke, opacity } = getComputedStyle(shape);
        if (opacity === '0' || ['g', 'svg'].includes(shape.tagName)) return [];
        return [fill, stroke]
          .filter(paint => paint !== 'none' && !/, 0\)$/.test(paint) && !system.includes(paint))
          .map(paint => `${shape.tagName}.${shape.getAttribute('class')}: ${paint}`);
      });
    });
    assert.deepEqual(nonSystemColors, []);
  },
);

test(
  'nothing is animated before a click, and animations end within 500 ms',
  { url: '/page/?lang=ja' },
  async ({ page }) => {
    const animationEndTimes = () =>
      page.evaluate(() =>
        document.getAnimations().map(animation => animation.effect.getComputedTiming().endTime),
      );
    assert.deepEqual(await animationEndTimes(), []);
    await runActions(lesson(page), 'unmount-all, detach');
    const times = await animationEndTimes();
    assert.ok(times.length > 0, 'the volume is animated');
    assert.ok(Math.max(...times) <= 500, `${times}`);
  },
);

test(
  'respects prefers-reduced-motion',
  { url: '/page/?lang=ja', reducedMotion: 'reduce' },
  async ({ page }) => {
    await runActions(lesson(page), 'unmount-all, detach');
    assert.deepEqual(await page.evaluate(() => document.getAnimations().length), 0);
  },
);
