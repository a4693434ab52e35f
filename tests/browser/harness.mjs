// The browser test harness: one Chromium per file, a fresh context per test, and no ignored errors.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test as nodeTest } from 'node:test';
import {
  ACTION_TIMEOUT_MS,
  TEST_TIMEOUT_MS,
  launch,
  mounts,
  ready,
  renderWithoutYielding,
  repoPath,
} from './setup.mjs';
import { serve } from './server.mjs';

export * from './setup.mjs';

let browser;
let server;

/** Returns the server for this test file, as in `site().url`. */
export const site = () => server;

before(async () => {
  server = await serve(mounts);
  browser = await launch();
});
after(async () => {
  await browser?.close();
  await server?.close();
});

/**
 * Defines a browser test. `body` receives a page in a fresh context. If `url` is given, the page is
 * opened there and, unless `wait` is false, is already interactive.
 *
 * The test fails on an uncaught error in any page of the context, unless the test provokes one
 * that matches `provokedError`. It also fails on any console error or warning, failed request or
 * HTTP status of 400 or above, unless that matches `allowedErrors`.
 */
export function test(
  name,
  {
    url,
    allowedErrors,
    provokedError,
    wait = true,
    setup,
    timeout = TEST_TIMEOUT_MS,
    ...contextOptions
  },
  body,
) {
  nodeTest(name, { timeout }, async t => {
    const context = await browser.newContext({
      viewport: { width: 688, height: 900 },
      locale: 'ja-JP',
      ...contextOptions,
    });
    t.after(() => context.close());
    const page = await context.newPage();
    context.setDefaultTimeout(ACTION_TIMEOUT_MS);
    const errors = [];
    const recordError = text => {
      if (!allowedErrors?.test(text)) errors.push(text);
    };
    page.on('console', line => {
      if (['error', 'warning'].includes(line.type())) recordError(`${line.type()}: ${line.text()}`);
    });
    context.on('weberror', event => {
      const { message } = event.error();
      if (!provokedError?.test(message)) errors.push(`uncaught: ${message}`);
    });
    // A test that navigates away early aborts the download of a web worker.
    const abortedByNavigation = request =>
      /-worker|^blob:/.test(request.url()) && request.failure()?.errorText === 'net::ERR_ABORTED';
    page.on('requestfailed', request => {
      // Chromium also reports the missing body of a HEAD request as aborted.
      if (abortedByNavigation(request) || request.method() === 'HEAD') return;
      recordError(`failed: ${request.url()} ${request.failure()?.errorText}`);
    });
    page.on('response', response => {
      if (response.status() >= 400) recordError(`${response.status()}: ${response.url()}`);
    });
    await context.addInitScript(renderWithoutYielding);
    await setup?.({ page });
    try {
      if (url) await page.goto(server.url + url);
      if (url && wait && contextOptions.javaScriptEnabled !== false) await ready(page);
      await body({ page, context, t });
    } catch (error) {
      // A panic in the page would otherwise show up only as a timeout.
      if (errors.length)
        throw new Error(`${error.message}\nThe page reported:\n${errors.join('\n')}`);
      throw error;
    }
    assert.deepEqual(errors, [], 'the page reported no errors');
  });
}

/** A `setup` that removes the clipboard API, as browsers do on a page that is not served securely. */
export const removeClipboard = ({ page }) =>
  page.addInitScript(() => delete Navigator.prototype.clipboard);

/** Returns the options of a test in which the first request that matches `pattern` fails. */
export const failingOnce = pattern => ({
  wait: false,
  allowedErrors: /ERR_FAILED|Failed to fetch/,
  setup: ({ page }) => page.route(pattern, route => route.abort(), { times: 1 }),
});

/** Waits for the notice that a download has failed, and clicks its button. */
export const tryAgain = page =>
  page
    .getByRole('alert')
    .filter({ hasText: 'could not be loaded' })
    .getByRole('button', { name: 'Try again' })
    .click();

/** Returns the text of the label that says that a prerendered figure is loading, if it has one. */
export const loadingLabel = figure =>
  figure.evaluate(figure => getComputedStyle(figure, '::after').content.match(/"(.+)"/)?.[1]);

/** Holds back the requests that match `pattern`. Returns a function that lets them through. */
export async function delayRequests(page, pattern) {
  let release;
  const released = new Promise(resolve => (release = resolve));
  await page.route(pattern, async route => {
    await released;
    await route.continue();
  });
  return release;
}

/** Opens a page without the responses that match `pattern`. Returns a function that sends them. */
export async function openSlowly(page, url, pattern) {
  const release = await delayRequests(page, pattern);
  await page.goto(site().url + url, { waitUntil: 'commit' });
  return release;
}

/** Opens a page of which only the HTML before `text` arrives, until the result is called. */
export async function openPartly(page, file, text) {
  let release;
  const pause = { before: text, until: new Promise(resolve => (release = resolve)) };
  const html = readFileSync(repoPath(`dist/page/${file}`), 'utf8');
  mounts.unshift({ at: `/page/${file}`, from: { 'index.html': html }, pause });
  await page.goto(`${site().url}/page/${file}`, { waitUntil: 'commit' });
  mounts.shift();
  return release;
}

/** Clicks the label of a radio button as a user would, because the input itself may be restyled. */
export const choose = (scope, control, value) =>
  scope.locator(`[data-control="${control}"] label:has([data-value="${value}"])`).click();

/**
 * Returns a page object for a figure of the `volumes` lesson in `scope`, a selector ('' for the
 * whole page).
 */
export function volumesFigure(page, scope = '', slug = 'volumes') {
  const root = page.locator(`${scope} [data-figure="${slug}"]`);
  const find = selector => root.locator(selector);
  const state = () =>
    root.evaluate(root => {
      const podPath = pod => `${pod.closest('[data-node]')?.dataset.node}/${pod.dataset.pod}`;
      const all = selector => [...root.querySelectorAll(selector)];
      return {
        provisioned: root.dataset.provisioned,
        zone: root.dataset.volumeZone ?? null,
        attached: all('[data-node][data-attached="true"]').map(card => card.dataset.node),
        pods: all('[data-pod]:not([data-unconfirmed], .waiting)').map(podPath),
        unconfirmed: all('[data-pod][data-unconfirmed]').map(podPath),
      };
    });
  return {
    root,
    find,
    state,
    clickAction: action => find(`[data-action="${action}"]`).click(),
    clickOnNode: (node, action) => find(`[data-node="${node}"] [data-action="${action}"]`).click(),
    choose: (control, value) => choose(root, control, value),
    chosen: control =>
      find(`[data-control="${control}"] :checked`).evaluate(
        input => input.closest('[data-value]').dataset.value,
      ),
    outcome: () => root.getAttribute('data-outcome'),
    attached: async node => (await state()).attached.includes(node),
    /** Copies the link and returns it, once the button confirms the copy. */
    copyLink: async () => {
      await find('[data-action="copy-link"]').click();
      await root.getByRole('button', { name: /^(Copied|コピー済み)$/ }).waitFor();
      return page.evaluate(() => navigator.clipboard.readText());
    },
    pods: async () => (await state()).pods,
    verdict: () => find('[data-role="verdict"]').innerText(),
    /** The visible state: the data attributes, the badge, the verdict and the node cards. */
    snapshot: async () => {
      const texts = await find(
        '[data-role="badge"], [data-role="verdict"], [data-node]',
      ).allInnerTexts();
      return JSON.stringify([await root.getAttribute('data-outcome'), await state(), texts]);
    },
  };
}
