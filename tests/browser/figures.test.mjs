// Tests every figure with real mouse clicks: follows its hints, clicks at random, and follows the
// hints again. After each click, the control must be where it was, the layout must be intact and
// the DOM must match the model.
//
// TSUNAGU_FIGURES=a,b selects the figures to test, and TSUNAGU_SEED changes the random clicks.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { CONTROLS, maxHeights, openFigure, selectedFigures } from './figures.mjs';
import { binaryPath, distribute, isFullRun, test } from './harness.mjs';

/** The number of random clicks for each combination of figure, language and screen width. */
const RANDOM_CLICKS = isFullRun ? 200 : 30;
const MAX_HINTS = 40;

/** The viewport widths in pixels. On the wide one, the page's margins leave a 688 px column. */
const screens = { wide: 720, narrow: 375 };

/**
 * Runs in the page. Defines `window.inspect`, which checks the layout of the figure, saves a DOM
 * snapshot in `window.states` and picks the next click.
 */
const defineInspect = ({ slug, controls, maxHeight, seed }) => {
  // The Park-Miller generator, because Math.random() cannot be seeded.
  const random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
  window.states = new Map();
  let hasMoved = () => false;
  window.inspect = async mode => {
    const root = document.querySelector(`[data-figure="${slug}"]`);
    const moved = hasMoved();
    hasMoved = () => false;
    // A running system is clicked while it plays, and only now and then at rest.
    if (root.dataset.playback === 'playing' && (mode === 'hint' || random() < 0.15))
      await window.hurryToResult(root, mode === 'random');
    const { top, height } = root.getBoundingClientRect();
    if (top < 0 || top + height > innerHeight) await window.scrollToFigure(root);

    const problems = window.layoutProblems(root);
    if (moved) problems.push(`the click moved ${moved}`);
    // Only the settings that follow the puzzle may be taller than a phone.
    if (height > (root.matches('.puzzle') ? Math.min(maxHeight, 667) : maxHeight))
      problems.push(`${height} px high`);
    const { permalink } = root.querySelector('[data-permalink]').dataset;
    // The expected picture of these figures is that of the result, wherever their clock stands.
    const expectsResult =
      /^(unreachable|cold-start|request-path|slow-vpn|majority|placement|quorum)$/.test(slug);
    if (!root.dataset.playback || !expectsResult)
      window.states.set(permalink, [...(window.states.get(permalink) ?? []), root.cloneNode(true)]);

    const candidates = root.querySelectorAll(mode === 'hint' ? '.suggested' : controls);
    const clicked = candidates[Math.floor(random() * candidates.length)];
    if (!clicked) return { problems, permalink };
    const box = clicked.getBoundingClientRect();
    hasMoved = () => {
      const { x, y } = clicked.getBoundingClientRect();
      return clicked.isConnected && Math.hypot(x - box.x, y - box.y) > 1.5 && clicked.outerHTML;
    };
    const onSlider = mode === 'hint' ? 0.99 : random();
    const x = box.left + box.width * (clicked.type === 'range' ? onSlider : 0.5);
    return { problems, permalink, point: [x, box.top + box.height / 2] };
  };
};

/** Asserts that each DOM snapshot taken by `window.inspect` matches the simulator's state. */
async function assertPicturesMatchModel(page) {
  const permalinks = await page.evaluate(() => [...window.states.keys()]);
  const output = execFileSync(binaryPath('examples/expected_picture'), {
    input: permalinks.join('\n'),
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  const mismatches = await page.evaluate(
    rows =>
      rows.flatMap(([permalink, selector, expected]) =>
        window.states
          .get(permalink)
          .map(root => root.querySelectorAll(selector).length + root.matches(selector))
          .filter(actual => actual !== Number(expected))
          .map(actual => `#${permalink}: ${actual} of ${selector}, expected ${expected}`),
      ),
    output
      .trim()
      .split('\n')
      .map(line => line.split('\t')),
  );
  assert.deepEqual(mismatches.slice(0, 5), []);
}

// `inspect` and `click` use the DevTools protocol directly, which is faster than Playwright's API.

async function inspect(devTools, mode) {
  const { result, exceptionDetails } = await devTools.send('Runtime.evaluate', {
    expression: `inspect('${mode}')`,
    returnByValue: true,
    awaitPromise: true,
  });
  assert.ifError(exceptionDetails?.exception.description);
  return result.value;
}

/** Presses and releases the left mouse button, as real input that the browser hit-tests. */
function click(devTools, [x, y]) {
  const send = type =>
    devTools.send('Input.dispatchMouseEvent', { type, x, y, button: 'left', clickCount: 1 });
  return Promise.all([send('mousePressed'), send('mouseReleased')]);
}

/** Clicks through one figure. `settings` are its `lang` and those of `defineInspect`. */
async function exercise(page, devTools, settings) {
  /** Checks the figure, then clicks. Returns false if there is nothing to click. */
  const step = async mode => {
    const { problems, permalink, point } = await inspect(devTools, mode);
    assert.deepEqual(problems, [], `#${permalink}: ${problems.join('; ')}`);
    if (point) await click(devTools, point);
    return Boolean(point);
  };
  const followHints = async () => {
    let hints = 0;
    while (await step('hint')) assert.ok(++hints < MAX_HINTS, 'the hints never end');
    return hints;
  };

  await openFigure(page, settings.slug, settings.lang);
  // Painting has no effect on layout or hit testing, so skip it.
  await page.addStyleTag({ content: 'body { opacity: 0 }' });
  await page.evaluate(defineInspect, settings);
  assert.ok((await followHints()) >= 1, 'the figure opens with a hint');
  // Start again, to check that the hints can still be followed after a few random clicks.
  await openFigure(page, settings.slug, settings.lang);
  for (let count = 1; count <= RANDOM_CLICKS; count++) {
    await step('random');
    if (count === 5) await followHints();
  }
  await followHints();
  await assertPicturesMatchModel(page);
}

let seed = Number(process.env.TSUNAGU_SEED ?? 1) * 1000;
const combinations = ['ja', 'en'].flatMap(lang =>
  Object.entries(screens).map(([screen, width]) => ({ lang, screen, width })),
);
for (const [{ lang, screen, width }, slugs] of distribute(selectedFigures, combinations)) {
  test(
    `${lang}, ${width} px: figures work without console errors`,
    {
      url: `/page/${lang}/volumes/`,
      viewport: { width, height: 1000 },
      reducedMotion: 'reduce',
    },
    async ({ page, context, t }) => {
      const devTools = await context.newCDPSession(page);
      for (const slug of slugs) {
        await t.test(
          `${slug}, ${lang}, ${width} px: hints and ${RANDOM_CLICKS} random clicks`,
          () =>
            exercise(page, devTools, {
              slug,
              lang,
              controls: CONTROLS,
              maxHeight: maxHeights[slug][screen],
              seed: ++seed,
            }),
        );
      }
    },
  );
}
