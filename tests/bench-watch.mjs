// `tsunagu watch`, `what-if` and `why` on a large cluster in a real API server. No controller runs: statuses stay as written.
// Started by crates/cli/benches/watch.rs: node bench-watch.mjs TSUNAGU KUBECTL, with KUBECONFIG set.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { launch } from './browser/ground.mjs';

const [NODES, PODS, CLAIMS, NAMESPACES] = [200, 5000, 3000, 20];
const [tsunagu, kubectl] = process.argv.slice(2);
const { clusters: [{ cluster }], users: [{ user }] } = JSON.parse(execFileSync(kubectl, 'config view --raw --flatten -o json'.split(' ')));
const agent = new Agent({ keepAlive: true, maxSockets: 16, ca: Buffer.from(cluster['certificate-authority-data'], 'base64') });

async function api(method, path, body) {
  const headers = { authorization: `Bearer ${user.token}`, 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' };
  const [response] = await once(request(cluster.server + path, { method, agent, headers }).end(JSON.stringify(body)), 'response');
  const said = await text(response);
  assert.ok(response.statusCode < 300 || response.statusCode === 409, `${path}: ${said}`);
}

async function create(path, metadata, spec, status) {
  await api('POST', path, { metadata, spec });
  if (status) await api('PATCH', `${path}/${metadata.name}/status`, { status });
}

const each = (count, make) => Promise.all(Array.from({ length: count }, (_, at) => make(at)));
const ZONE = 'topology.kubernetes.io/zone';
const node = at => `node-${String(at % NODES).padStart(3, '0')}`;
const zone = at => `zone-${1 + ((at % NODES) % 3)}`;
const namespace = at => `team-${at % NAMESPACES}`;
const within = (at, plural) => `/api/v1/namespaces/${namespace(at)}/${plural}`;
const ready = status => ({ conditions: [{ type: 'Ready', status, lastTransitionTime: new Date().toISOString() }] });

function pod(at, name, on, runs) {
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid: name, controller: true }];
  const containers = [{ name: 'app', image: 'app:1', resources: { requests: { cpu: '250m', memory: '512Mi' } } }];
  const volumes = at < CLAIMS ? [{ name: 'data', persistentVolumeClaim: { claimName: `data-${at}` } }] : [];
  const state = runs ? { running: { startedAt: new Date().toISOString() } } : { waiting: { reason: 'ContainerCreating' } };
  const status = { phase: runs ? 'Running' : 'Pending', ...ready(runs ? 'True' : 'False'), containerStatuses: [{ name: 'app', ready: runs, state }] };
  return create(within(at, 'pods'), { name: `${name}-x2x7q`, ownerReferences }, { nodeName: node(on), containers, volumes }, status);
}

async function disk(at) {
  const [name, volume, driver, size] = [`data-${at}`, `pv-${at}`, 'disk.csi.example', { storage: '10Gi' }];
  const common = { accessModes: ['ReadWriteOnce'], storageClassName: 'disk' };
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: [zone(at)] }] }] } };
  const spec = { ...common, capacity: size, nodeAffinity, csi: { driver, volumeHandle: volume }, claimRef: { namespace: namespace(at), name } };
  await create('/api/v1/persistentvolumes', { name: volume }, spec, { phase: 'Bound' });
  await create(within(at, 'persistentvolumeclaims'), { name }, { ...common, volumeName: volume, resources: { requests: size } }, { phase: 'Bound', capacity: size });
  const attachment = { attacher: driver, nodeName: node(at), source: { persistentVolumeName: volume } };
  await create('/apis/storage.k8s.io/v1/volumeattachments', { name: `csi-${at}` }, attachment, { attached: true });
}

console.log(`Writing ${NODES} nodes, ${PODS} pods and ${CLAIMS} claims with their volumes and attachments`);
await each(NAMESPACES, at => create('/api/v1/namespaces', { name: namespace(at) }));
await each(NAMESPACES, at => create(within(at, 'serviceaccounts'), { name: 'default' }));
await each(NODES, at => create('/api/v1/nodes', { name: node(at), labels: { [ZONE]: zone(at) } }, {}, { ...ready('True'), allocatable: { cpu: '16', memory: '64Gi' } }));
await each(CLAIMS, disk);
await each(PODS, at => pod(at, `app${at}-5d7fd5569f`, at, true));

for (const line of ['why -A', 'what-if drain node-007', 'what-if lose node-007', 'what-if lose zone zone-1']) {
  const began = performance.now();
  const { stdout, stderr } = spawnSync(tsunagu, [...line.split(' '), '--lang', 'en']);
  console.log(`${line}: ${((performance.now() - began) / 1000).toFixed(1)} s  ${`${stdout}${stderr}`.split('\n')[0]}`);
}

const watch = spawn(tsunagu, ['watch', '-A', '--no-open', '--lang', 'en'], { stdio: ['ignore', 'pipe', 'inherit'] });
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 1400 } });
  await page.goto(String(await once(watch.stdout, 'data')).trim());
  await sleep(10_000);
  await page.evaluate(() => {
    window.slow = [];
    new PerformanceObserver(list => slow.push(...list.getEntries().map(frame => Math.round(frame.duration)))).observe({ type: 'long-animation-frame' });
  });
  let memory = 0;
  /** Milliseconds from the server's word that it has taken a change until the page shows it. */
  async function seen(change, waiting) {
    await change;
    const began = performance.now();
    await page.waitForFunction(count => parseInt(document.querySelector('h1').textContent) >= count, waiting, { polling: 20 });
    const took = Math.round(performance.now() - began);
    memory = Math.max(memory, execFileSync('ps', ['-o', 'rss=', '-p', watch.pid]) / 1024);
    return took;
  }
  const times = [];
  for (let at = 0; at < 30; at += 1) {
    await sleep(Math.random() * 600);
    times.push(await seen(pod(3 * at + 1, `app${3 * at + 1}-64b84d5f4c`, 3 * at + 4, false), at + 1));
  }
  times.sort((a, b) => a - b);
  console.log(`30 rollouts deadlock, one by one: seen after ${times[15]} ms (median), ${times[29]} ms at most`);
  const lost = Math.ceil(NODES / 3);
  const outage = each(lost, at => api('PATCH', `/api/v1/nodes/${node(3 * at)}/status`, { status: ready('Unknown') }));
  console.log(`${lost} nodes are lost at once: seen after ${await seen(outage, 30 + (lost * CLAIMS) / NODES)} ms`);
  await sleep(6000);
  await seen(null, 0);
  console.log(`frames above 50 ms: [${await page.evaluate(() => slow)}]; the process had ${Math.round(memory)} MB at most`);
  await page.screenshot({ path: new URL('../target/bench-watch.png', import.meta.url).pathname, fullPage: true });
} finally {
  watch.kill();
  await browser.close();
  agent.destroy();
}
