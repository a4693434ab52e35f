// The test harness for Firefox and for WebKit, the engine of Safari and of the browsers on an
// iPhone. It uses WebDriver, because Playwright drives only its own builds of them.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import nodeTest from 'node:test';
import { Builder, Key } from 'selenium-webdriver';
import firefox from 'selenium-webdriver/firefox.js';
import { findFreePort } from 'selenium-webdriver/net/portprober.js';
import remote from 'selenium-webdriver/remote/index.js';
import { serve } from './server.mjs';
import {
  ACTION_TIMEOUT_MS,
  TEST_TIMEOUT_MS,
  host,
  mounts,
  otherBrowsers,
  renderWithoutYielding,
} from './setup.mjs';

export { Key };

const POLL_INTERVAL_MS = 50;
const CONTROL = process.platform === 'darwin' ? Key.COMMAND : Key.CONTROL;

/** For each browser, starts it with an empty profile, calls `use` with its driver, and ends it. */
const withBrowser = {
  async firefox(use) {
    const options = new firefox.Options()
      .setBinary(process.env.TSUNAGU_FIREFOX ?? '/usr/bin/firefox-esr')
      .addArguments('--headless');
    const builder = new Builder()
      .forBrowser('firefox')
      .setFirefoxOptions(options)
      .setFirefoxService(new firefox.ServiceBuilder('geckodriver'));
    await withDriver(builder, use);
  },

  // WebKitGTK has no headless mode.
  webkit: use =>
    withDisplay(async display => {
      const port = await findFreePort();
      const service = new remote.DriverService(
        process.env.TSUNAGU_WEBKIT_DRIVER ?? 'WebKitWebDriver',
        {
          port,
          args: [`--port=${port}`],
          loopback: true,
          env: { ...process.env, DISPLAY: display },
        },
      );
      try {
        const builder = new Builder()
          .usingServer(await service.start())
          .withCapabilities({ browserName: 'MiniBrowser' });
        await withDriver(builder, use);
      } finally {
        service.kill();
      }
    }),
};

/** Starts a virtual X server, calls `use` with its display, such as `:1`, and ends it. */
async function withDisplay(use) {
  // The server picks a free display, and prints its number.
  const xServer = spawn(
    process.env.TSUNAGU_XVFB ?? 'Xvfb',
    ['-displayfd', '1', '-screen', '0', '1400x1000x24'],
    { stdio: ['ignore', 'pipe', 'ignore'] },
  );
  try {
    const [number] = await Promise.race([once(xServer.stdout, 'data'), once(xServer, 'exit')]);
    assert.equal(xServer.exitCode, null, 'Xvfb did not start');
    await use(`:${Number(number)}`);
  } finally {
    xServer.kill();
  }
}

async function withDriver(builder, use) {
  const driver = await builder.build();
  try {
    await driver.manage().setTimeouts({ script: ACTION_TIMEOUT_MS });
    await driver.manage().window().setRect({ x: 0, y: 0, width: 1366, height: 900 });
    await use(driver);
  } finally {
    await driver.quit();
  }
}

/**
 * Runs first in each page. WebDriver does not report errors, so this keeps them in the storage of
 * the tab, where they outlast a navigation.
 */
function recordErrors() {
  const record = error =>
    (sessionStorage.errors = `${sessionStorage.errors ?? ''}${location.pathname}: ${error}\n`);
  addEventListener('error', ({ message, error }) => record(`${message} ${error?.stack ?? ''}`));
  addEventListener('unhandledrejection', ({ reason }) => record(`${reason} ${reason?.stack}`));
}

/** Runs in the page. Returns the first match, also inside a `<tsunagu-demo>`. */
function query(selector) {
  const shadowRoot = document.querySelector('tsunagu-demo')?.shadowRoot;
  return shadowRoot?.querySelector(selector) ?? document.querySelector(selector);
}

/** Runs in the page. Scrolls to an element, and returns its center unless something covers that. */
function centerOf(element) {
  if (!element) return;
  element.scrollIntoView({ block: 'center', behavior: 'instant' });
  const { left, top, width, height } = element.getClientRects()[0] ?? {};
  const [x, y] = [left + width / 2, top + height / 2].map(Math.round);
  if (width && element.contains(element.getRootNode().elementFromPoint(x, y))) return { x, y };
}

/** The tab of a browser, which is operated with real clicks and keys. */
class Tab {
  /** `site` is the test server. */
  constructor(driver, site) {
    this.driver = driver;
    this.site = site;
  }

  /** Opens a URL or a path of the test server in a new document, as a link from elsewhere does. */
  async open(url) {
    // Otherwise a URL that differs only in its fragment would keep the document.
    await this.driver.get('about:blank');
    await this.driver.get(new URL(url, this.site.url).href);
  }

  /** Opens a path in a frame of this size in pixels. A window cannot be as narrow as a phone. */
  async openInFrame(path, { width, height }) {
    const style = `position: absolute; inset: 0; border: 0; width: ${width}px; height: ${height}px`;
    await this.open(host('frame.html', `<iframe src="${path}" style="${style}"></iframe>`));
    await this.driver.switchTo().frame(0);
  }

  reload = () => this.driver.navigate().refresh();

  back = () => this.driver.navigate().back();

  /** Runs a function in the page, and returns its result. The function may be asynchronous. */
  evaluate = (run, ...args) => this.driver.executeScript(run, ...args);

  /**
   * Runs a function in the page on the first match of `selector`, or on `null`. No element leaves
   * the page, because WebDriver fails on one that is replaced meanwhile, as prerendered ones are.
   */
  evaluateOn = (selector, run) =>
    this.evaluate(`return (${run})((${query})(arguments[0]))`, selector);

  /** Waits until `probe` resolves to something truthy, and returns that. An error ends the wait. */
  waitUntil(probe, description) {
    const poll = async () => {
      await this.assertNoErrors();
      return probe();
    };
    return this.driver.wait(poll, ACTION_TIMEOUT_MS, description, POLL_INTERVAL_MS);
  }

  /** Waits for an element. */
  waitFor(selector) {
    const exists = () => this.evaluateOn(selector, element => element !== null);
    return this.waitUntil(exists, selector);
  }

  /** Returns the text of an element, or an empty string if there is none. */
  text = selector => this.evaluateOn(selector, element => element?.textContent ?? '');

  /** Returns the value of a field. */
  value = selector => this.evaluateOn(selector, field => field.value);

  /** Waits for an element whose text matches `pattern`. */
  waitForText(selector, pattern) {
    const matches = async () => pattern.test(await this.text(selector));
    return this.waitUntil(matches, `${selector} to match ${pattern}`);
  }

  /** Clicks with the mouse. WebKit's `element.click()` refuses an element in a shadow root. */
  async click(selector) {
    const findCenter = () => this.evaluateOn(selector, centerOf);
    const center = await this.waitUntil(findCenter, `${selector} to be clickable`);
    await this.driver
      .actions()
      .move({ ...center, duration: 0 })
      .click()
      .perform();
  }

  /** Clicks a link, and waits for the other page. */
  async follow(selector) {
    const path = () => this.evaluate(() => location.pathname);
    const before = await path();
    await this.click(selector);
    // A script returns null if its page is left meanwhile.
    const hasLeft = async () => ![before, null].includes(await path());
    await this.waitUntil(hasLeft, `the page of ${selector}`);
  }

  /** Types texts and members of `Key` wherever the focus is. */
  type = (...keys) =>
    this.driver
      .actions()
      .sendKeys(...keys)
      .perform();

  /** Presses a key while Control is held, or Command on macOS. */
  pressWithControl = key =>
    this.driver.actions().keyDown(CONTROL).sendKeys(key).keyUp(CONTROL).perform();

  /** Returns the text on the clipboard, by pasting it into a field. */
  async readClipboard() {
    const field = await this.evaluate(() => {
      const field = document.body.appendChild(document.createElement('textarea'));
      field.focus();
      return field;
    });
    await this.pressWithControl('v');
    const text = await this.waitUntil(() => field.getProperty('value'), 'the pasted text');
    await this.evaluate(field => field.remove(), field);
    return text;
  }

  async assertNoErrors() {
    const errors = await this.evaluate(() => sessionStorage.errors);
    if (errors) assert.fail(errors);
  }
}

/** Defines a test for each browser. `body` receives a `Tab`. An uncaught error fails the test. */
export function test(name, body) {
  for (const browser of otherBrowsers)
    nodeTest(`${browser}: ${name}`, { timeout: TEST_TIMEOUT_MS }, async t => {
      const initScript = `(${recordErrors})(); (${renderWithoutYielding})()`;
      const site = await serve(mounts, { initScript });
      t.after(site.close);
      await withBrowser[browser](async driver => {
        const tab = new Tab(driver, site);
        await body(tab);
        await tab.assertNoErrors();
      });
    });
}
