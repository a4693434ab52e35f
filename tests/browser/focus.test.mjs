// The keyboard focus is always visible: nothing covers it, and no action drops it.
import assert from 'node:assert/strict';
import { focusProblem } from './accessibility.mjs';
import { CONTROLS, lessons, openFigure, selectedFigures, unfoldFigures } from './figures.mjs';
import { distribute, host, openSlowly, ready, sample, site, test } from './harness.mjs';
import { TAINT, at, builtIn, laptop, prompt, settled, type, url } from './playground.mjs';

/** A laptop's window at 100%, 200% and 400% zoom. */
const windows = [1, 2, 4].map(zoom => ({
  width: Math.round(laptop.viewport.width / zoom),
  height: Math.round(laptop.viewport.height / zoom),
}));

/** Defines a test twice: with reduced motion, and with motion on. */
function testEachMotion(name, options, body) {
  for (const reducedMotion of ['reduce', 'no-preference'])
    test(`${name} (${reducedMotion})`, { ...options, reducedMotion }, body);
}

const hasFocus = control => control.evaluate(it => it.matches(':focus'));

/**
 * Returns the problems of the tab stops of a page. Shift-Tab first leaves the page from wherever the
 * focus starts, and then goes through all of it. Tab goes back as far as the first text field.
 */
async function problemsOfTabStops(page) {
  const problems = new Set();
  const MAX_STOPS = 900;
  let stops = 0;
  for (const key of ['Shift+Tab', 'Shift+Tab', 'Tab']) {
    while (true) {
      assert.ok(++stops < MAX_STOPS, 'the focus is trapped');
      await page.keyboard.press(key);
      // The focus has left the page, or Tab now completes a command.
      if (!(await page.locator(':focus').count())) break;
      problems.add(await page.evaluate(focusProblem));
      if (key === 'Tab' && (await page.locator('textarea:focus, .cm-focused').count())) break;
    }
  }
  assert.ok(stops > 12, `only ${stops} tab stops were visited`);
  return [...problems].filter(Boolean);
}

const pages = [
  ...['', ...Object.keys(lessons).map(lesson => `${lesson}/`)],
  ...sample(builtIn, 3).map(name => `playground/#${name}`),
];
for (const [viewport, paths] of distribute(pages, windows)) {
  test(
    `every tab stop is visible at ${viewport.width} px`,
    { ...laptop, viewport },
    async ({ page }) => {
      const problems = [];
      for (const path of paths) {
        await page.goto('about:blank');
        await page.goto(`${site().url}/page/en/${path}`);
        await ready(page);
        await unfoldFigures(page);
        for (const problem of await problemsOfTabStops(page)) problems.push(`${path}: ${problem}`);
      }
      assert.deepEqual(problems, []);
    },
  );
}

test(
  'the sticky hints do not cover a focused command at 200%',
  { ...at('pending-pvc'), viewport: windows[1] },
  async ({ page }) => {
    await page.locator('.task').focus();
    await page.keyboard.press('Tab');
    assert.ok(await hasFocus(page.locator('.task .command').first()));
    assert.equal(await page.evaluate(focusProblem), undefined);
  },
);

testEachMotion(
  'no control of a figure drops the focus',
  { ...laptop, url: '/page/en/' },
  async ({ page }) => {
    const MAX_HINTS = 20;
    for (const slug of selectedFigures) {
      const figure = await openFigure(page, slug);
      const activate = async control => {
        await control.press((await control.getAttribute('type')) === 'range' ? 'End' : 'Space');
        assert.equal(await figure.locator(':focus').count(), 1, `${slug} has lost the focus`);
        await figure.evaluate(root => window.hurryToResult(root));
      };
      // `openFigure` has used the mouse.
      await page.keyboard.press('Tab');
      const controls = figure.locator(CONTROLS).filter({ visible: true });
      for (let index = (await controls.count()) - 1; index >= 0; index--)
        if (index < (await controls.count())) await activate(controls.nth(index));
      const suggested = figure.locator('button.suggested, input.suggested, .suggested input');
      for (let hint = 0; hint < MAX_HINTS && (await suggested.count()); hint++)
        await activate(suggested.first());
    }
  },
);

/**
 * Runs in the page. Makes Yew yield to the browser between each render and its effects, for longer
 * than a frame, as it does on a slow device.
 */
function renderSlowly() {
  let now = Date.now();
  Date.now = () => (now += 20);
  const setTimer = setTimeout;
  window.setTimeout = (callback, delay) => setTimer(callback, delay || 50);
}

test(
  'a guess passes the focus on while the figure plays, even if that holds up its effects',
  { url: '/page/en/node-failure/' },
  async ({ page }) => {
    const figure = await openFigure(page, 'downtime');
    await page.keyboard.press('Tab');
    await page.evaluate(renderSlowly);
    await figure.locator('[data-action="guess"]').first().press('Enter');
    await figure.locator('[data-action="play"]:focus').waitFor();
    assert.equal(await figure.getAttribute('data-playback'), 'playing');
  },
);

testEachMotion(
  'feedback that is raised above its figure makes way for the keyboard',
  { url: '/page/en/volumes/', viewport: { width: 375, height: 667 } },
  async ({ page }) => {
    const button = page.locator('#provision [data-action="create-claim"]');
    await button.evaluate(button => button.scrollIntoView({ block: 'end' }));
    await button.click();
    await page.locator('[data-raised]').waitFor();
    await page.keyboard.press('Shift+Tab');
    assert.equal(await page.locator('[data-raised]').count(), 0);
  },
);

const embedded = host(
  'focus.html',
  '<tsunagu-demo lesson="playground" challenge="pending-pvc"></tsunagu-demo><a id="next" href="#">Next</a><iframe title="Comments" srcdoc="<button>Send</button>"></iframe>',
  '<style>body { max-width: none }</style>',
);
for (const [place, options] of Object.entries({
  page: at('pending-pvc'),
  embed: { ...laptop, url: embedded },
})) {
  testEachMotion(
    `a starter command passes the focus to the prompt: ${place}`,
    options,
    async ({ page }) => {
      await page.locator('.starters button').first().press('Enter');
      await settled(page);
      assert.ok(await hasFocus(prompt(page)));
    },
  );
}

test(
  'a short window opens with no focus below the screen',
  { ...at('pending-pvc'), viewport: windows[1] },
  async ({ page }) => {
    assert.match((await page.evaluate(focusProblem)) ?? 'visible', /visible|nothing has the focus/);
  },
);

test(
  'a prompt that was scrolled into view stays there when the playground has loaded',
  { ...laptop, viewport: windows[1] },
  async ({ page }) => {
    const release = await openSlowly(page, `${url}pending-pvc.html`, /\.wasm/);
    await prompt(page).click();
    release();
    await ready(page);
    assert.equal(await page.evaluate(focusProblem), undefined);
  },
);

testEachMotion('a popup closes when the focus moves behind it', at('example'), async ({ page }) => {
  await type(page, 'kubectl get pods');
  await page.locator('[data-action="reset"]').press('Enter');
  await page.locator('.popup button').last().press('Tab');
  await page.locator('.popup').waitFor({ state: 'detached' });
});

testEachMotion(
  'the panel that shares a challenge takes the focus, and returns it',
  at('dead-node'),
  async ({ page }) => {
    await type(page, TAINT);
    const share = page.locator('[data-action="share"]');
    await share.press('Enter');
    await page.locator('.popup :focus').waitFor();
    await page.keyboard.press('Escape');
    assert.ok(await hasFocus(share));
  },
);

test(
  'an expanded embed closes when the focus moves to its host',
  { ...laptop, url: embedded },
  async ({ page }) => {
    for (const control of [page.locator('#next'), page.frameLocator('iframe').locator('button')]) {
      await page.locator('[data-action="expand"]').press('Enter');
      await prompt(page).focus();
      assert.equal(await page.locator(':popover-open').count(), 1);
      await control.focus();
      await page.locator(':popover-open').waitFor({ state: 'detached' });
    }
  },
);

testEachMotion(
  'the last "Skip ahead" passes the focus to the prompt',
  at('example'),
  async ({ page }) => {
    await type(page, 'sim power-off node-a');
    const skip = page.locator('[data-action="skip-ahead"]');
    do {
      await skip.press('Enter');
      await settled(page);
    } while (await skip.count());
    assert.ok(await hasFocus(prompt(page)));
  },
);

test('the introduction keeps the focus while it plays', { url }, async ({ page }) => {
  const button = page.locator('.headline .button');
  await button.press('Enter');
  await page.locator('[data-playing]').waitFor();
  assert.equal(await page.evaluate(focusProblem), undefined);
  await settled(page);
  assert.ok(await hasFocus(button));
});
