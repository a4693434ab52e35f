// Benchmarks `tsunagu watch`, `what-if` and `why` on a large cluster in a real API server. No
// controllers run, so statuses stay as written. crates/cli/benches/watch.rs runs this as
// `node bench-watch.mjs TSUNAGU KUBECTL`, with KUBECONFIG set.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { launch } from './browser/setup.mjs';

const NODES = 200;
const PODS = 5000;
const CLAIMS = 3000;
const NAMESPACES = 20;
const ZONES = 3;
const ROLLOUTS = 30;

const [tsunagu, kubectl] = process.argv.slice(2);
const kubeconfig = JSON.parse(
  execFileSync(kubectl, 'config view --raw --flatten -o json'.split(' ')),
);
const { cluster } = kubeconfig.clusters[0];
const { user } = kubeconfig.users[0];
const agent = new Agent({
  keepAlive: true,
  maxSockets: 16,
  ca: Buffer.from(cluster['certificate-authority-data'], 'base64'),
});

async function api(method, path, body) {
  const headers = {
    authorization: `Bearer ${user.token}`,
    'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
  };
  const [response] = await once(
    request(cluster.server + path, { method, agent, headers }).end(JSON.stringify(body)),
    'response',
  );
  const responseBody = await text(response);
  // 409 Conflict means that the object already exists.
  assert.ok(response.statusCode < 300 || response.statusCode === 409, `${path}: ${responseBody}`);
}

async function create(path, metadata, spec, status) {
  await api('POST', path, { metadata, spec });
  if (status) await api('PATCH', `${path}/${metadata.name}/status`, { status });
}

const forEachIndex = (count, createOne) =>
  Promise.all(Array.from({ length: count }, (_, index) => createOne(index)));
const ZONE = 'topology.kubernetes.io/zone';
const node = index => `node-${String(index % NODES).padStart(3, '0')}`;
const zone = index => `zone-${1 + ((index % NODES) % ZONES)}`;
const namespace = index => `team-${index % NAMESPACES}`;
const collectionPath = (index, plural) => `/api/v1/namespaces/${namespace(index)}/${plural}`;
const readyCondition = status => ({
  conditions: [{ type: 'Ready', status, lastTransitionTime: new Date().toISOString() }],
});

function createPod(index, { name, nodeIndex, running }) {
  const ownerReferences = [
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid: name, controller: true },
  ];
  const containers = [
    { name: 'app', image: 'app:1', resources: { requests: { cpu: '250m', memory: '512Mi' } } },
  ];
  const volumes =
    index < CLAIMS ? [{ name: 'data', persistentVolumeClaim: { claimName: `data-${index}` } }] : [];
  const state = running
    ? { running: { startedAt: new Date().toISOString() } }
    : { waiting: { reason: 'ContainerCreating' } };
  const status = {
    phase: running ? 'Running' : 'Pending',
    ...readyCondition(running ? 'True' : 'False'),
    containerStatuses: [{ name: 'app', ready: running, state }],
  };
  return create(
    collectionPath(index, 'pods'),
    { name: `${name}-x2x7q`, ownerReferences },
    { nodeName: node(nodeIndex), containers, volumes },
    status,
  );
}

async function createVolume(index) {
  const name = `data-${index}`;
  const volume = `pv-${index}`;
  const driver = 'disk.csi.example';
  const size = { storage: '10Gi' };
  const common = { accessModes: ['ReadWriteOnce'], storageClassName: 'disk' };
  const nodeAffinity = {
    required: {
      nodeSelectorTerms: [
        { matchExpressions: [{ key: ZONE, operator: 'In', values: [zone(index)] }] },
      ],
    },
  };
  const spec = {
    ...common,
    capacity: size,
    nodeAffinity,
    csi: { driver, volumeHandle: volume },
    claimRef: { namespace: namespace(index), name },
  };
  await create('/api/v1/persistentvolumes', { name: volume }, spec, { phase: 'Bound' });
  await create(
    collectionPath(index, 'persistentvolumeclaims'),
    { name },
    { ...common, volumeName: volume, resources: { requests: size } },
    { phase: 'Bound', capacity: size },
  );
  const attachment = {
    attacher: driver,
    nodeName: node(index),
    source: { persistentVolumeName: volume },
  };
  await create('/apis/storage.k8s.io/v1/volumeattachments', { name: `csi-${index}` }, attachment, {
    attached: true,
  });
}

console.log(
  `Creating ${NODES} nodes, ${PODS} pods and ${CLAIMS} PVCs with their PVs and VolumeAttachments`,
);
await forEachIndex(NAMESPACES, index => create('/api/v1/namespaces', { name: namespace(index) }));
await forEachIndex(NAMESPACES, index =>
  create(collectionPath(index, 'serviceaccounts'), { name: 'default' }),
);
await forEachIndex(NODES, index =>
  create(
    '/api/v1/nodes',
    { name: node(index), labels: { [ZONE]: zone(index) } },
    {},
    { ...readyCondition('True'), allocatable: { cpu: '16', memory: '64Gi' } },
  ),
);
await forEachIndex(CLAIMS, createVolume);
await forEachIndex(PODS, index =>
  createPod(index, { name: `app${index}-5d7fd5569f`, nodeIndex: index, running: true }),
);

for (const line of [
  'why -A',
  'what-if drain node-007',
  'what-if lose node-007',
  'what-if lose zone zone-1',
]) {
  const startedAt = performance.now();
  const { stdout, stderr } = spawnSync(tsunagu, [...line.split(' '), '--lang', 'en']);
  const seconds = (performance.now() - startedAt) / 1000;
  const [headline] = `${stdout}${stderr}`.split('\n');
  console.log(`${line}: ${seconds.toFixed(1)} s  ${headline}`);
}

const watch = spawn(tsunagu, ['watch', '-A', '--no-open', '--lang', 'en'], {
  stdio: ['ignore', 'pipe', 'inherit'],
});
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 1400 } });
  await page.goto(String(await once(watch.stdout, 'data')).trim());
  // Let the initial load finish, so that it is not measured.
  await sleep(10_000);
  await page.evaluate(() => {
    window.longFrames = [];
    new PerformanceObserver(list =>
      longFrames.push(...list.getEntries().map(frame => Math.round(frame.duration))),
    ).observe({ type: 'long-animation-frame' });
  });

  let peakMemory = 0;
  function sampleMemory() {
    const residentKibibytes = execFileSync('ps', ['-o', 'rss=', '-p', watch.pid]);
    peakMemory = Math.max(peakMemory, residentKibibytes / 1024);
  }

  /**
   * Returns the milliseconds from the API server acknowledging `change` until the page's heading
   * counts at least `stuckCount` objects.
   */
  async function measureLatency(change, stuckCount) {
    await change;
    const startedAt = performance.now();
    await page.waitForFunction(
      count => parseInt(document.querySelector('h1').textContent) >= count,
      stuckCount,
      { polling: 20 },
    );
    const elapsed = Math.round(performance.now() - startedAt);
    sampleMemory();
    return elapsed;
  }

  const times = [];
  for (let rollout = 0; rollout < ROLLOUTS; rollout += 1) {
    // A random delay keeps the rollouts from synchronizing with the page's updates.
    await sleep(Math.random() * 600);
    // A pod in zone-2 gets a replacement on another node of that zone, which waits for the volume.
    const index = ZONES * rollout + 1;
    const replacement = createPod(index, {
      name: `app${index}-64b84d5f4c`,
      nodeIndex: index + ZONES,
      running: false,
    });
    times.push(await measureLatency(replacement, rollout + 1));
  }
  times.sort((a, b) => a - b);
  console.log(
    `${ROLLOUTS} rollouts deadlock, one at a time: ` +
      `shown after ${times[ROLLOUTS / 2]} ms (median), ${times.at(-1)} ms at most`,
  );

  // Every node in zone-1 becomes unreachable.
  const failedNodes = Math.ceil(NODES / ZONES);
  const outage = forEachIndex(failedNodes, index =>
    api('PATCH', `/api/v1/nodes/${node(ZONES * index)}/status`, {
      status: readyCondition('Unknown'),
    }),
  );
  const podsWithVolumesOnFailedNodes = (failedNodes * CLAIMS) / NODES;
  const latency = await measureLatency(outage, ROLLOUTS + podsWithVolumesOnFailedNodes);
  console.log(`${failedNodes} nodes fail at once: shown after ${latency} ms`);

  // Include the updates that follow the outage in the memory and frame measurements.
  await sleep(6000);
  sampleMemory();
  const frames = await page.evaluate(() => longFrames);
  console.log(`frames above 50 ms: [${frames}]; peak memory ${Math.round(peakMemory)} MiB`);
  await page.screenshot({
    path: new URL('../target/bench-watch.png', import.meta.url).pathname,
    fullPage: true,
  });
} finally {
  watch.kill();
  await browser.close();
  agent.destroy();
}
