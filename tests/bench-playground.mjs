// Times commands on 50 pods with a PVC each, and an hour with ten pods that keep writing, from Enter
// until the page has been laid out again.
import { serve } from './browser/server.mjs';
import { launch, mounts, ready, renderWithoutYielding } from './browser/setup.mjs';

const FRAME_MS = 1000 / 60;
const RUNS = 15;
const COMMANDS = [
  'kubectl get pods -o wide',
  'kubectl get pvc,pv',
  'kubectl get pod db-7 -o yaml',
  'kubectl describe pod db-7',
  'kubectl exec db-7 -- ls -l /data',
  'kubectl delete pod db-7',
  'kubectl scale statefulset db --replicas=49',
  'kubectl cordon node-a',
  'sim power-off node-a',
];

const [server, browser] = await Promise.all([serve(mounts), launch()]);
const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
await page.addInitScript(renderWithoutYielding);
await page.goto(`${server.url}/page/en/playground/#example`);
await ready(page);
// Yew renders in a microtask, which runs between its listener and the last one.
await page.evaluate(() => {
  let start;
  addEventListener('keydown', () => (start = performance.now()), { capture: true });
  addEventListener('keydown', () => {
    document.body.getBoundingClientRect();
    window.result = {
      time: performance.now() - start,
      line: document.querySelector('.output > :last-child[data-status="success"] b')?.textContent,
    };
  });
});

async function run(command) {
  await page.locator('.prompt textarea').fill(command);
  await page.keyboard.press('Enter');
  const { time, line } = await page.evaluate(() => window.result);
  if (line !== `$ ${command}`) throw new Error(`${command} was not answered`);
  return time;
}

async function measure(command, budget) {
  const times = [];
  for (let round = 0; round < RUNS; round++) {
    times.push(await run(command));
    await page.locator('[data-action="undo"]').click();
  }
  const median = times.sort((a, b) => a - b)[RUNS >> 1];
  console.log(`${median.toFixed(1).padStart(6)} ms  ${command}`);
  if (median > budget) process.exitCode = 1;
}

await run('kubectl scale statefulset db --replicas=50');
await run('kubectl rollout status statefulset db');
for (const command of COMMANDS) await measure(command, FRAME_MS);
console.log(`Medians of ${RUNS} runs. The budget is one frame, ${FRAME_MS.toFixed(1)} ms.`);

await page.locator('[data-action="reset"]').click();
await page.locator('[data-action="confirm-reset"]').click();
const command = ['sh', '-c', 'while true; do echo $(date -u) >> /data/out.txt; sleep 5; done'];
const spec = { replicas: 10, template: { spec: { containers: [{ name: 'db', command }] } } };
await run(`kubectl patch statefulset db -p '${JSON.stringify({ spec })}'`);
await run('kubectl rollout status statefulset db');
await measure('sleep 1h', 1000);
await run('test $(kubectl exec db-9 -- cat /data/out.txt | wc -l) -gt 0');
console.log('Ten pods write every five seconds. The budget is one second.');
await Promise.all([browser.close(), server.close()]);
