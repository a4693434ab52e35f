// Tests that `cargo xtask serve` builds and serves the site without Trunk, as in a fresh clone.
import { spawn } from 'node:child_process';
import { binaryPath, test } from '../browser/harness.mjs';
import { walkThroughSite } from '../browser/walkthrough.mjs';
import { waitForOutput } from '../dist/support.mjs';

test(
  'the site works without Trunk',
  { locale: 'en', timeout: 15 * 60_000 },
  async ({ page, t }) => {
    const server = spawn(binaryPath('xtask'), ['serve', '--no-trunk']);
    t.after(() => server.kill());
    const [, address] = await waitForOutput(server, /The demo is at (\S+) /);
    await page.goto(address);
    await walkThroughSite(page);
  },
);
