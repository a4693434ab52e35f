// `cargo xtask serve`, from its first build to the rebuild after an edit.
import { spawn } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { binaryPath, mounts, repoPath, site, test } from '../browser/harness.mjs';
import { temporaryDirectory, waitForOutput } from '../dist/support.mjs';
import { attachToBothNodes, walkThroughSite } from '../dist/walkthrough.mjs';

const timeout = 45 * 60_000;

test(
  'the lessons work first, the other pages follow, and an edit appears in the browser',
  // Trunk's script for reloading cannot connect to the test's own server.
  { locale: 'en', timeout, allowedErrors: /__trunk_address__/ },
  async ({ page, t }) => {
    const server = spawn(binaryPath('xtask'), ['serve']);
    t.after(() => server.kill());
    // Trunk survives a failed build. Stopping it fails the test with its output.
    waitForOutput(server, /hook call .* bad status/).then(
      () => server.kill(),
      () => {},
    );
    // This is how Trunk reports the end of a build.
    const built = waitForOutput(server, /The whole site is ready[^]*success/);
    const [, address] = await waitForOutput(server, /The demo is at (\S+) /);

    // Test a copy of the first build, because the second may replace it at any moment.
    const first = temporaryDirectory();
    cpSync(repoPath('dist/serve'), first, {
      recursive: true,
      filter: path => !path.endsWith('.stage'),
    });
    mounts.unshift({ at: '/first/', from: first });
    await page.goto(`${site().url}/first/`);
    await attachToBothNodes(page);
    await page.getByRole('link', { name: 'Diagnose', exact: true }).click();
    await page.getByText('has not been built').waitFor();

    await built;
    await page.goto(address);
    await walkThroughSite(page);

    await page.goto(`${address}en/reclaim/`);
    const article = repoPath('web/site/articles/reclaim.en.md');
    const original = readFileSync(article, 'utf8');
    process.on('exit', () => writeFileSync(article, original));
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
    const edit = `Added by serve.test.mjs at ${Date.now()}.`;
    writeFileSync(article, `${original}\n${edit}\n`);
    // The end of an article is a folded appendix.
    await page.getByText(edit).waitFor({ state: 'attached', timeout });
  },
);
