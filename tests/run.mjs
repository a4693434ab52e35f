// Runs the browser test suites in parallel. The last line of output is `N passed, M failed`.
// `node run.mjs element` runs only the files whose name contains "element".
// Firefox, WebKit, mdBook and the size budgets are tested only with TSUNAGU_FULL=1.
// `--diagnosis`, `--dist`, `--example` and `--serve` select other suites than the demo's.
import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename } from 'node:path';
import { run } from 'node:test';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { otherBrowsers } from './browser/setup.mjs';

const SUITE_TIMEOUT_MS = 60 * 60_000;
/** The slowest suites. They start first to shorten the total run time. */
const SLOW_SUITES = [
  'cross-browser.test.mjs',
  'figures.test.mjs',
  'hosts.test.mjs',
  'why.test.mjs',
];

const DIRECTORIES = {
  demo: ['browser/'],
  diagnosis: ['../diagnosis/tests/browser/'],
  dist: ['dist/', '../diagnosis/tests/dist/'],
  example: ['example/'],
  serve: ['serve/'],
};

const { values, positionals } = parseArgs({
  options: Object.fromEntries(Object.keys(DIRECTORIES).map(name => [name, { type: 'boolean' }])),
  allowPositionals: true,
});
const [group = 'demo'] = Object.keys(values);
const [filter = ''] = positionals;
const isSlow = file => SLOW_SUITES.includes(basename(file));
const files = DIRECTORIES[group]
  .map(directory => fileURLToPath(new URL(directory, import.meta.url)))
  .flatMap(directory => readdirSync(directory).map(name => directory + name))
  .filter(file => file.endsWith('.test.mjs') && basename(file).includes(filter))
  .filter(file => basename(file) !== 'cross-browser.test.mjs' || otherBrowsers.length > 0)
  .sort((a, b) => isSlow(b) - isSlow(a) || a.localeCompare(b));

const total = { passed: 0, failed: 0 };
if (!files.length) {
  console.log(`no ${group} suite has "${filter}" in its name`);
  total.failed = 1;
}
// Each worker takes the next file from the shared iterator.
const queue = files.values();
const workers = Array.from({ length: Math.min(availableParallelism(), 4) }, async () => {
  for (const file of queue) await runAndReport(file);
});
await Promise.all(workers);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed ? 1 : 0;

/** Runs one file, prints its result and adds it to the total. */
async function runAndReport(file) {
  const start = Date.now();
  const { passed, failed } = await runSuite(file);
  total.passed += passed;
  total.failed += failed;
  const seconds = Math.round((Date.now() - start) / 1000);
  console.log(`${basename(file, '.test.mjs')}: ${passed} passed, ${failed} failed (${seconds} s)`);
}

/** Runs one file and prints its failures. A file that crashes or runs no test counts as failed. */
async function runSuite(file) {
  const counts = { passed: 0, failed: 0 };
  let stderr = '';
  await new Promise(resolve => {
    run({ files: [file], concurrency: 1, timeout: SUITE_TIMEOUT_MS })
      .on('test:pass', test => {
        if (isTestCase(test)) counts.passed += 1;
      })
      .on('test:fail', test => {
        counts.failed += 1;
        const crashed = test.name.endsWith('.test.mjs');
        const details = crashed ? stderr : formatError(test.details.error);
        console.log(`  FAILED ${test.name}\n${indent(details)}`);
      })
      .on('test:stderr', ({ message }) => (stderr += message))
      .once('close', resolve)
      .resume();
  });
  if (counts.passed + counts.failed === 0) {
    console.log(`  FAILED ${file}: it ran no test`);
    counts.failed = 1;
  }
  return counts;
}

/** Excludes skipped tests, and the file itself, which older versions of Node report as a test. */
function isTestCase({ name, details, skip, todo }) {
  return !skip && !todo && details.type !== 'suite' && !name.endsWith('.test.mjs');
}

function formatError(error) {
  const cause = error?.cause ?? error;
  return cause?.stack ?? cause?.message ?? String(cause);
}

function indent(text) {
  const lines = String(text).split('\n').slice(0, 30);
  return lines.map(line => `    ${line}`).join('\n');
}
