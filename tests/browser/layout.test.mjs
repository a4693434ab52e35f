// Visual checks: overflow, phones, touch target sizes and forced colors.
import assert from 'node:assert/strict';
import { assertFitsViewport } from './accessibility.mjs';
import {
  clocks,
  layoutProblems,
  lessons,
  linesOf,
  memberStates,
  openFigure,
  problemsWhileFollowingHints,
} from './figures.mjs';
import {
  demo,
  distribute,
  host,
  openSlowly,
  ready,
  sample,
  site,
  test,
  volumesFigure,
} from './harness.mjs';
import { runActions } from './actions.mjs';

const midway = 'attach node-a, mount node-a, mount node-a, attach node-b';

// figures.test.mjs covers 375 and 688 px. A 656 px screen leaves a 624 px column.
const combinations = [320, 656].flatMap(width => ['ja', 'en'].map(lang => ({ width, lang })));
for (const [{ width, lang }, slugs] of distribute(sample(Object.keys(lessons), 4), combinations)) {
  test(
    `the lessons fit a ${width} px screen, ${lang}`,
    { url: `/page/${lang}/volumes/`, viewport: { width, height: 1200 }, reducedMotion: 'reduce' },
    async ({ page }) => {
      const problems = [];
      for (const slug of slugs) {
        await openFigure(page, slug, lang);
        problems.push(...(await page.evaluate(problemsWhileFollowingHints)));
      }
      assert.deepEqual(problems, []);
    },
  );
}

for (const lang of ['ja', 'en'])
  test(
    `on a phone, every value of a table has the heading of its column, ${lang}`,
    { viewport: { width: 320, height: 667 }, javaScriptEnabled: false },
    async ({ page }) => {
      for (const path of [...Object.keys(lessons), 'rules']) {
        await page.goto(`${site().url}/page/${lang}/${path}/`);
        const unlabeled = await page.evaluate(() => {
          for (const details of document.querySelectorAll('details')) details.open = true;
          const hasHeading = cell =>
            cell.closest('table').tHead.checkVisibility() ||
            /^".+"$/.test(getComputedStyle(cell, '::before').content);
          return [...document.querySelectorAll('tbody td + td')]
            .filter(cell => !cell.closest('.figure') && !hasHeading(cell))
            .map(cell => cell.textContent);
        });
        assert.deepEqual(unlabeled, [], path);
        await assertFitsViewport(page, path);
      }
    },
  );

test(
  'the tokens of a paused figure follow it when the window is narrowed',
  { url: '/page/ja/rollout/', viewport: { width: 704, height: 900 } },
  async ({ page }) => {
    const figure = await openFigure(page, 'rollout', 'ja');
    await figure.locator(clocks.rollout[0]).click();
    await figure.evaluate(async root => {
      window.frameTime = 20;
      const isOnRight = token =>
        getComputedStyle(token).opacity === '1' && token.getBoundingClientRect().left > 400;
      while (![...root.querySelectorAll('.motion i')].some(isOnRight))
        await new Promise(requestAnimationFrame);
      root.querySelector('[data-action="play"]').click();
    });
    await page.locator('[data-playback="paused"] .motion i').first().waitFor();
    await page.setViewportSize({ width: 360, height: 900 });
    await assertFitsViewport(page);
    await page.waitForFunction(() => {
      const tokens = [...document.querySelectorAll('[data-figure="rollout"] .motion i')];
      return tokens.length && tokens.every(token => token.getBoundingClientRect().right < 360);
    });
  },
);

for (const lang of ['ja', 'en']) {
  test(
    `volumes: the settings fill two rows in a 624 px column, ${lang}`,
    {
      url: host(`column-${lang}.html`, demo(`lang="${lang}"`)),
      viewport: { width: 624, height: 900 },
    },
    async ({ page }) => {
      const { root, find } = volumesFigure(page);
      const [mode, zones, binding] = await find('[data-control]').evaluateAll(controls =>
        controls.map(control => control.getBoundingClientRect()),
      );
      assert.deepEqual(
        [zones.top, zones.left, binding.right],
        [binding.top, mode.left, mode.right],
      );
      assert.deepEqual(await root.evaluate(layoutProblems), []);
      const controls = await find('fieldset, button:not(.toolbar *)').count();
      assert.ok(controls <= 12, 'the figure has at most 12 controls');
    },
  );
}

test(
  `volumes: controls="chapter" offers the book's two access modes, also before it has loaded`,
  {},
  async ({ page }) => {
    const url = host('chapter.html', demo('controls="chapter"'));
    const release = await openSlowly(page, url, /\.wasm/);
    const offered = () =>
      page
        .locator('[data-control="mode"] input:visible')
        .evaluateAll(inputs => inputs.map(input => input.dataset.value));
    await page.locator('.prerendered').waitFor();
    assert.deepEqual(await offered(), ['ReadWriteOnce', 'ReadWriteMany']);
    release();
    await ready(page);
    assert.deepEqual(await offered(), ['ReadWriteOnce', 'ReadWriteMany']);
  },
);

test(
  'volumes: a Japanese setting does not break in mid-word in the column of a 320 px book',
  { url: '/one.html', viewport: { width: 272, height: 900 } },
  async ({ page }) => {
    assert.deepEqual(await page.getByText('区画なし').evaluate(linesOf), ['区画なし']);
  },
);

test(
  "the front page's list of challenges has no blank rows",
  { url: '/page/ja/', viewport: { width: 1280, height: 800 } },
  async ({ page }) => {
    const height = async () => (await page.locator('.challenges > ol').boundingBox()).height;
    const heightWithMarks = await height();
    await page.locator('.solved').evaluateAll(marks => marks.forEach(mark => mark.remove()));
    assert.equal(heightWithMarks, await height());
  },
);

test(
  'volumes: three pods fit on a node in the column of a 320 px book',
  { url: '/one.html', viewport: { width: 272, height: 900 }, reducedMotion: 'reduce' },
  async ({ page }) => {
    const demo = volumesFigure(page);
    await runActions(demo, 'attach node-a, mount node-a, mount node-a, mount node-a');
    assert.equal(await demo.find('[data-pod]:not(.visually-hidden)').count(), 3);
    assert.deepEqual(await demo.root.evaluate(layoutProblems), []);
  },
);

test(
  "in a 624 px column, the playground's title has at most two lines, and a gap follows it",
  {
    url: host(
      'book.html',
      `<tsunagu-demo lesson="playground" challenge="first-volume"></tsunagu-demo>${demo()}`,
    ),
    viewport: { width: 624, height: 900 },
  },
  async ({ page }) => {
    const box = selector => page.locator(selector).boundingBox();
    assert.ok((await box('.playground .figure-header h2')).height <= 40);
    const { y, height } = await box('.playground');
    assert.ok((await box('[lesson="volumes"]')).y - y - height >= 16);
  },
);

test(
  'touch targets are at least 24 px, and the attach and mount buttons at least 40 px',
  { url: '/one.html', viewport: { width: 320, height: 800 } },
  async ({ page }) => {
    const small = await volumesFigure(page).root.evaluate(root =>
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
  { url: '/page/en/volumes/', forcedColors: 'active' },
  async ({ page }) => {
    await runActions(volumesFigure(page), midway);
    const nonSystemColors = await volumesFigure(page).root.evaluate(root => {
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
      const isTransparent = paint => paint === 'none' || /, 0\)$/.test(paint);
      return [...root.querySelectorAll('svg[role="img"] *')].flatMap(shape => {
        const { fill, stroke, opacity } = getComputedStyle(shape);
        if (opacity === '0' || ['g', 'svg'].includes(shape.tagName)) return [];
        return [fill, stroke]
          .filter(paint => !isTransparent(paint) && !system.includes(paint))
          .map(paint => `${shape.tagName}.${shape.getAttribute('class')}: ${paint}`);
      });
    });
    assert.deepEqual(nonSystemColors, []);
  },
);

test(
  'quorum: on a phone, a tap anywhere on its title fails a site, and every switch has a label',
  { url: '/page/en/quorum/', reducedMotion: 'reduce', viewport: { width: 380, height: 900 } },
  async ({ page }) => {
    const figure = await openFigure(page, 'quorum');
    const site = figure.locator('[data-domain="site-a"]');
    const { width, height } = await site.boundingBox();
    for (const x of [0.1, 0.25, 0.5, 0.75, 0.9])
      for (const y of [0.1, 0.5, 0.9]) {
        // The states of the three etcd members after failing the site, and after restoring it.
        for (const expected of ['down down stale', 'writes writes writes']) {
          await site.click({ position: { x: x * width, y: y * height } });
          assert.equal(await memberStates(figure), expected, `at ${x}, ${y}`);
        }
      }

    // The table's links open every placement, including those that the figure does not offer.
    const links = await page.locator('.reference td a').all();
    assert.equal(links.length, 7);
    for (const link of links) {
      const code = (await link.getAttribute('href')).slice(1);
      await link.click();
      await figure.locator(`[data-permalink="${code}"]`).waitFor();
      for (const toggle of await figure.getByRole('switch').all()) {
        const name = await toggle.innerText();
        // A touch target must be 44 px tall. Allow for subpixel rounding.
        assert.ok((await toggle.boundingBox()).height >= 43.5, `${name} is easy to tap`);
        assert.ok((await toggle.locator('strong').boundingBox()).width > 15, `${name} is labeled`);
      }
    }
  },
);
