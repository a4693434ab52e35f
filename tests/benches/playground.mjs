// Times the first answer on a slow connection. Then times commands on 50 pods with a PVC each, and
// an hour with ten pods that keep writing, from Enter until the page has been laid out again.
// Finally finds the longest task on the page's thread for each hostile input.
import { readFileSync } from 'node:fs';
import { pages } from '../browser/hostile.mjs';
import { click, laptop as stillLaptop, settled } from '../browser/playground.mjs';
import { serve } from '../browser/server.mjs';
import { launch, mounts, ready, repoPath, useSlow4G } from '../browser/setup.mjs';
import { median, record } from './budget.mjs';

/** The tasks that play a change count too. */
const laptop = { ...stillLaptop, reducedMotion: 'no-preference' };
const READ_BUDGET = { target: 50, limit: 100, unit: 'ms' };
const CHANGE_BUDGET = { target: 50, limit: 300, unit: 'ms' };
const LONGEST_TASK_BUDGET = { target: 50, limit: 800, unit: 'ms' };
const FIRST_ANSWER_BUDGET = { target: 3000, limit: 4500, unit: 'ms' };
const RUNS = 15;
const THROTTLED_STARTS = 5;
const READS = [
  'kubectl get pods -o wide',
  'kubectl get pvc,pv',
  'kubectl get pod db-7 -o yaml',
  'kubectl describe pod db-7',
  'kubectl exec db-7 -- ls -l /var/lib/postgresql/data',
];
const CHANGES = [
  'kubectl delete pod db-7',
  'kubectl scale statefulset db --replicas=49',
  'kubectl cordon node-a',
  'sim power-off node-a',
];

const [server, browser] = await Promise.all([serve(mounts), launch()]);

/** Opens a page whose `longest` is the duration of its longest task, or 0 if none exceeds 50 ms. */
async function open(url) {
  const page = await browser.newPage(laptop);
  page.setDefaultTimeout(120_000);
  await page.addInitScript(() => {
    window.longest = 0;
    new PerformanceObserver(list => {
      window.longest = Math.max(window.longest, ...list.getEntries().map(it => it.duration));
    }).observe({ type: 'longtask' });
  });
  await page.goto(server.url + url);
  await ready(page);
  return page;
}

async function reportTasks(page, name) {
  await page.waitForTimeout(1000);
  const longest = await page.evaluate(() => window.longest);
  await page.evaluate(() => (window.longest = 0));
  record(`longest task over 50 ms, ${name}`, longest, LONGEST_TASK_BUDGET);
}

/**
 * Opens a page on slow 4G with an empty cache, and clicks `button` as soon as that takes a click.
 * Returns the milliseconds from the navigation until `answer` matches an element.
 */
async function measureFirstAnswer(url, button, answer) {
  const page = await browser.newPage(laptop);
  page.setDefaultTimeout(120_000);
  await useSlow4G(page);
  await page.goto(url, { waitUntil: 'commit' });
  await page.locator(button).click();
  const isAnswered = answer =>
    (document.querySelector('tsunagu-demo')?.shadowRoot ?? document).querySelector(answer) &&
    performance.now();
  const answered = await (await page.waitForFunction(isAnswered, answer)).jsonValue();
  await page.close();
  return answered;
}

async function reportFirstAnswer() {
  const site = await serve(mounts, { gzip: true });
  const measure = async (path, ...selectors) => {
    const times = [];
    // The first round makes the server compress the files.
    for (let round = 0; round <= THROTTLED_STARTS; round++)
      times.push(await measureFirstAnswer(site.url + path, ...selectors));
    return median(times.slice(1));
  };
  const snippet = readFileSync(repoPath('dist/embed/snippets/playground.en.html'));
  mounts.unshift({ at: '/embedded', from: { 'index.html': `<!doctype html>${snippet}` } });
  for (const [name, path] of [
    ['site', '/page/en/playground/'],
    ['embed', '/embedded'],
  ]) {
    const time = await measure(path, '.headline .button', '.steps li');
    record(`the introduction's first answer on slow 4G, ${name}`, time, FIRST_ANSWER_BUDGET);
  }
  const time = await measure(
    '/page/en/playground/first-volume.html',
    '.step .command',
    '[data-status]',
  );
  record("a challenge's first answer on slow 4G", time, { ...FIRST_ANSWER_BUDGET, limit: 22_000 });
  await site.close();
}

await reportFirstAnswer();
const page = await open('/page/en/playground/example.html');
await reportTasks(page, 'opening free play');
await page.evaluate(() => {
  const root = document.querySelector('.playground');
  const answered = () =>
    new Promise(resolve => {
      const start = performance.now();
      new MutationObserver((_, observer) => {
        if ('busy' in root.dataset || root.querySelector('.entries').lastElementChild === last)
          return;
        observer.disconnect();
        root.getBoundingClientRect();
        resolve({
          time: performance.now() - start,
          line: root.querySelector('.entries > :last-child[data-status="success"] b')?.textContent,
        });
      }).observe(root, { attributes: true, childList: true, subtree: true });
      const last = root.querySelector('.entries').lastElementChild;
    });
  addEventListener('keydown', () => (window.result = answered()), { capture: true });
});

async function run(command) {
  await page.locator('.prompt textarea').fill(command);
  await settled(page);
  await page.keyboard.press('Enter');
  const { time, line } = await page.evaluate(() => window.result);
  if (line !== `$ ${command}`) throw new Error(`${command} was not answered`);
  return time;
}

/** Runs and undoes a command several times, and returns its median time in milliseconds. */
async function measure(command) {
  const times = [];
  for (let round = 0; round < RUNS; round++) {
    times.push(await run(command));
    await click(page, 'undo');
  }
  return median(times);
}

await run('kubectl scale statefulset db --replicas=50');
await run('kubectl rollout status statefulset db');
for (const command of READS) record(command, await measure(command), READ_BUDGET);
for (const command of CHANGES) record(command, await measure(command), CHANGE_BUDGET);

const write = 'echo $(date -u) >> /var/lib/postgresql/data/out.txt';
for (const { writer, container, budget } of [
  {
    writer: 'loop',
    container: { command: ['sh', '-c', `while true; do ${write}; sleep 5; done`] },
    budget: { target: 1000, limit: 1500, unit: 'ms' },
  },
  {
    writer: 'probe',
    container: { livenessProbe: { exec: { command: ['sh', '-c', write] }, periodSeconds: 5 } },
    budget: { target: 1000, limit: 4000, unit: 'ms' },
  },
]) {
  await click(page, 'reset');
  await click(page, 'confirm-reset');
  const spec = { replicas: 10, template: { spec: { containers: [{ name: 'db', ...container }] } } };
  await run(`kubectl patch statefulset db -p '${JSON.stringify({ spec })}'`);
  await run('kubectl rollout status statefulset db');
  record(
    `an hour in which a ${writer} writes in each of ten pods`,
    await measure('sleep 1h'),
    budget,
  );
  await run('test $(kubectl exec db-9 -- cat /var/lib/postgresql/data/out.txt | wc -l) -gt 0');
}
await reportTasks(page, 'all of these commands');
await page.close();

for (const [name, url] of pages) {
  const page = await open(url);
  await reportTasks(page, name);
  await page.close();
}
await Promise.all([browser.close(), server.close()]);
