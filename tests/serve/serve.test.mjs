// Tests that `cargo xtask serve` builds and serves the site without Trunk, as in a fresh clone.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { binaryPath, test } from '../browser/harness.mjs';
import { startTwoPods, walkThroughSite } from '../browser/walkthrough.mjs';
import { waitForOutput } from '../dist/support.mjs';

test(
  'the lessons work as soon as the address is printed, and the other pages follow',
  { locale: 'en', timeout: 45 * 60_000 },
  async ({ page, context, t }) => {
    const server = spawn(binaryPath('xtask'), ['serve']);
    t.after(() => server.kill());
    const finished = waitForOutput(server, /The whole site is ready|Error: .*/);
    const [, address] = await waitForOutput(server, /The demo is at (\S+) /);
    // If this shows the placeholder, it must turn into the diagnosis page by itself.
    const diagnosis = await context.newPage();
    await diagnosis.goto(`${address}why.html`);
    await page.goto(address);
    await startTwoPods(page);

    assert.equal((await finished)[0], 'The whole site is ready');
    await diagnosis.locator('#why-field').waitFor();
    await walkThroughSite(page);
  },
);
