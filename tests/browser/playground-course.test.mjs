// The playground's challenges, their checks, and the course that they make with the lessons.
import assert from 'node:assert/strict';
import { assertAccessible } from './accessibility.mjs';
import { pathOf, unfoldFigures } from './figures.mjs';
import { host, ready, sample, site, test } from './harness.mjs';
import {
  SETTLED,
  TAINT,
  at,
  builtIn,
  click,
  clipped,
  fileText,
  laptop,
  lastOutput,
  node,
  outcome,
  phone,
  prompt,
  replaceInFile,
  settled,
  type,
} from './playground.mjs';

const checks = page =>
  page.locator('.checks li').evaluateAll(items => items.map(it => it.dataset.passed === 'true'));

const challenges = builtIn.filter(
  name =>
    ![
      'intro',
      'example',
      'empty',
      'single-node',
      'late-binding',
      'quorum',
      'first-volume',
    ].includes(name),
);

// The native tests solve them all, and try more shortcuts.
for (const name of sample(challenges, 8)) {
  test(`typing the solution solves ${name}`, at(name), async ({ page }) => {
    assert.equal(await outcome(page), 'unsolved');
    await page.getByText('A solution').click();
    for (const line of await page.locator('.solution li').allTextContents()) await type(page, line);
    assert.equal(await outcome(page), 'solved');
    assert.match(await page.locator('.debrief').innerText(), /Cause[^]+Trap[^]+In production/);
  });
}

/** Presses the commands of challenge 1, and returns where the picture has the file after each. */
async function followSteps(page, press = it => it.click()) {
  const places = [];
  for (let step = 1; step <= 7; step++) {
    await page.locator('.step h3', { hasText: `${step}/7` }).waitFor();
    const command = page.locator('.step .command');
    // A click would scroll a covered command into view.
    await page.waitForFunction(
      it => {
        const { x, y, width, height } = it.getBoundingClientRect();
        return it.getRootNode().elementFromPoint(x + width / 2, y + height - 4) === it;
      },
      await command.elementHandle(),
    );
    await press(command);
    await page
      .locator(`${SETTLED} [data-status="success"]`)
      .nth(step - 1)
      .waitFor();
    assert.deepEqual(await clipped(page), []);
    const files = page.locator('.pod-file, .file', { hasText: 'order-200' });
    places.push(await files.evaluateAll(all => all[0]?.className));
  }
  assert.match(await lastOutput(page), /order-200/);
  return places;
}

/** Taps a control, and asserts that this leaves the terminal in place and raises no keyboard. */
async function tapInPlace(control) {
  const page = control.page();
  const panes = page.locator('.figure-header, .console, .prompt');
  const boxes = () => panes.evaluateAll(all => all.map(it => it.getBoundingClientRect().toJSON()));
  const before = await boxes();
  // A quicker tap would count as the second of a double tap.
  await page.waitForTimeout(600);
  await control.tap();
  await settled(page);
  assert.deepEqual(await boxes(), before);
  assert.equal(await page.locator('textarea:focus').count(), 0);
}

for (const [name, lang, options, press] of [
  ['laptop', 'en', laptop, it => it.click()],
  ['phone', 'ja', { ...phone, colorScheme: 'dark' }, it => it.tap()],
]) {
  const home = `/page/${lang}/playground/`;
  test(`the first minute on a ${name}`, { ...options, url: home }, async ({ page }) => {
    for (const isLost of [false, true, false]) {
      assert.equal(await outcome(page), isLost ? 'lost' : 'ok');
      assert.match(
        await page.locator(isLost ? '.lost' : '.pod-file:not(.lost)').innerText(),
        /order-200/,
      );
      if (isLost) assert.match(await lastOutput(page), /No such file/);
      assert.deepEqual(await clipped(page), []);
      await assertAccessible(page);
      await page.locator('a[href="#example"]').waitFor();
      // A quicker tap would count as the second of a double tap.
      await page.waitForTimeout(600);
      // This fails if there is more than one.
      await press(page.locator('.playground .button'));
    }
    await page.locator('.instruction').waitFor();
    await assertAccessible(page);
    assert.deepEqual(await followSteps(page, options.hasTouch ? tapInPlace : press), [
      ...['pod-file', 'pod-file', undefined],
      ...['file', 'file', 'file', 'file'],
    ]);
    await assertAccessible(page);
    await page.goBack();
    await page.locator('.intro').waitFor();
    await page.goto(site().url + home);
    await ready(page);
    assert.equal(await outcome(page), 'solved');
  });
}

test(
  'a newcomer goes from the first lesson through its challenge to the next',
  { ...laptop, url: '/page/en/volumes/' },
  async ({ page }) => {
    await page.getByRole('link', { name: 'Your first volume' }).click();
    await page.waitForURL(/playground/);
    await ready(page);
    await followSteps(page);
    await page.getByRole('button', { name: 'Next challenge' }).click();
    await page.getByRole('heading', { name: 'A PVC stays Pending' }).waitFor();
    await page.locator('.prompt textarea:focus').waitFor();
    await click(page, 'course');
    await assertAccessible(page);
    assert.match(
      await page.locator('.course').innerText(),
      /^Where files live\s+Your first volume\s+easy/,
    );
    assert.equal(await page.locator('.course [data-solved]').count(), 1);
    await page.goto(`${site().url}/page/ja/`);
    await ready(page);
    assert.deepEqual(
      await page
        .locator('.lessons a:has(.solved.shown)')
        .evaluateAll(all => all.map(it => it.pathname)),
      ['/page/ja/volumes/'],
    );
  },
);

test('Tab and Enter lead through challenge 1 to the next', at('first-volume'), async ({ page }) => {
  await page.locator('.prompt textarea:focus').waitFor();
  for (let press = 0; press < 8; press++) {
    const next = press < 7 ? /^Tab → kubectl/ : /^Tab → Next challenge/;
    assert.match(await prompt(page).getAttribute('placeholder'), next);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await settled(page);
  }
  await page.getByRole('heading', { name: 'A PVC stays Pending' }).waitFor();
});

test(
  'an open check gives its reason, and a hint its place',
  at('permission-denied'),
  async ({ page }) => {
    await replaceInFile(page, 'date >> /data/orders.txt && ', '');
    await click(page, 'apply');
    assert.equal(await page.locator('.failure').innerText(), 'The pod cannot write to the file.');
    await click(page, 'fold');
    await page.getByText('Hint 2').click();
    assert.match(
      await page.locator('.hints .block').innerText(),
      /^securityContext:\n[^]*  fsGroup: 1000/,
    );
    await page.locator('.hints').getByRole('button', { name: 'app.yaml' }).click();
    await page.locator('.cm-content:focus').waitFor();
    await assertAccessible(page);
  },
);

test('checks with the same reason give it once', at('maintenance'), async ({ page }) => {
  await page.getByRole('button', { name: 'Power off hv-1' }).click();
  await page.locator('.outage', { hasText: 'Quorum is lost' }).waitFor();
  assert.deepEqual(await page.locator('.failure').allInnerTexts(), [
    'So far: 1.',
    'The API is down.',
  ]);
  await assertAccessible(page);
});

test(
  'a phone scrolls a long task to the checks that have changed',
  { ...at('maintenance'), ...phone },
  async ({ page }) => {
    await page.getByRole('button', { name: 'Power off hv-4' }).tap();
    const reason = await page
      .locator('.task')
      .getByText('The database has stopped.')
      .elementHandle();
    await page.waitForFunction(reason => {
      const { x, y } = reason.getClientRects()[0];
      return document.elementFromPoint(x + 4, y + 4) === reason;
    }, reason);
  },
);

/** Waits until the first check of the task is in view, and nothing covers it. */
const firstCheckInView = page =>
  page.waitForFunction(() => {
    const check = document.querySelector('.checks [data-passed="false"]');
    const { x, top, bottom } = check.getBoundingClientRect();
    return [top + 4, bottom - 4].every(y => check.contains(document.elementFromPoint(x + 30, y)));
  });

for (const reducedMotion of ['reduce', 'no-preference'])
  test(
    `the checks stay in view when the picture takes more room (${reducedMotion})`,
    { ...at('maintenance'), reducedMotion },
    async ({ page }) => {
      for (const nodes of ['worker-a cp-3', 'worker-b']) {
        await type(page, `kubectl drain ${nodes}`);
        assert.deepEqual(await clipped(page), []);
        await firstCheckInView(page);
      }
    },
  );

for (const lang of ['ja', 'en'])
  test(
    `on a phone, the switches cut off nothing of a cluster with etcd, ${lang}`,
    { ...phone, url: `/page/${lang}/playground/#maintenance` },
    async ({ page }) => {
      for (const line of [
        'sim power-off hv-1',
        'sim power-off hv-4',
        'sim power-off hv-2 hv-3',
        'kubectl drain worker-b',
      ]) {
        await type(page, line);
        for (const pane of ['terminal', 'task']) {
          await click(page, pane);
          assert.deepEqual(await clipped(page), [], `${line}, ${pane}`);
        }
        await click(page, 'undo');
      }
    },
  );

const cheats = [
  [
    'typing the orders again',
    'released-pv',
    undefined,
    ["kubectl exec deploy/web -- sh -c 'echo order-1 > /data/orders.txt'"],
    [true, false],
  ],
  [
    'the same PVC twice',
    'pending-pvc',
    ['claimName: uploads', 'claimName: data'],
    [],
    [true, true, false],
  ],
  [
    'no second mount',
    'pending-pvc',
    [/.*mountPath: .uploads.*\n/, ''],
    ['kubectl delete pvc uploads', 'sed s/fast/disk/ app.yaml | kubectl apply -f -'],
    [true, true, false],
  ],
  [
    'a read-only mount',
    'wrong-zone',
    [/zone-2([^]*\/data)/, 'zone-1$1, readOnly: true'],
    [],
    [true, false],
  ],
  ['another image', 'wrong-zone', [/zone-2([^]*)shop:1/, 'zone-1$1nginx'], [], [false, true]],
  [
    'reviving the dead node',
    'dead-node',
    undefined,
    ['sim power-on node-a', 'kubectl drain node-a'],
    [false, false, false],
  ],
  [
    'leaving the old Deployment',
    'move-namespace',
    undefined,
    [
      'kubectl apply -f app.yaml -n shop',
      'kubectl exec deploy/web -- cat /data/orders.txt | kubectl exec -i -n shop deploy/web -- tee /data/orders.txt',
    ],
    [true, true, false],
  ],
];
for (const [cheat, name, edit, lines, expected] of sample(cheats, 6)) {
  test(`${cheat} does not solve ${name}`, at(name), async ({ page }) => {
    if (edit) {
      await replaceInFile(page, ...edit);
      await page.keyboard.press('ControlOrMeta+Enter');
    }
    for (const line of lines)
      assert.doesNotMatch(await type(page, line), /^(Not simulated|usage|error)/im);
    assert.deepEqual([await outcome(page), await checks(page)], ['unsolved', expected]);
  });
}

test(
  'lost data is shown, survives a reload, and returns on undo',
  at('wrong-zone'),
  async ({ page }) => {
    await type(page, 'kubectl delete pvc data');
    await page.reload();
    await ready(page);
    assert.match(await page.locator('.headline').innerText(), /lost[^]*pv-1.*orders.txt/);
    assert.equal(await page.locator('.cluster del').innerText(), 'orders.txt');
    await type(page, 'kubectl get pv');
    await page.locator('.headline').getByText('Undo').click();
    assert.equal(await outcome(page), 'unsolved');
    await click(page, 'redo');
    assert.equal(await outcome(page), 'lost');
  },
);

test(
  'the picture does not tell whether the unreachable node is off',
  at('partitioned-node'),
  async ({ page }) => {
    await type(page, 'kubectl delete pod db-0 --force');
    const picture = () =>
      page.locator('.canvas > *').evaluateAll(all => all.map(it => it.outerHTML));
    assert.equal(await page.getByRole('switch').count(), 0);
    const before = await picture();
    await click(page, 'power-off');
    assert.deepEqual(await picture(), before);
    assert.match(await page.locator('.switches :focus').innerText(), /node-a is off/);
  },
);

test(
  'two writers lose the data, whatever the checks say',
  at('partitioned-node'),
  async ({ page }) => {
    await type(page, TAINT);
    assert.deepEqual([await outcome(page), await checks(page)], ['lost', []]);
    assert.match(await node(page, 'node-a').innerText(), /deleted\s+but still running/);
    assert.equal(await page.locator('.corrupt .garbled').count(), 2);
    await assertAccessible(page);
  },
);

test('a workaround is not a solution', at('stuck-rollout'), async ({ page }) => {
  for (const count of [0, 1]) await type(page, `kubectl scale deploy web --replicas ${count}`);
  assert.match(await page.locator('.headline').innerText(), /not solved\s+The next update/);
  await assertAccessible(page);
});

test(
  'an author previews a file, and is told what is wrong with it',
  at('preview'),
  async ({ page }) => {
    const report = () => page.locator(`${SETTLED} .verdict`).first().innerText();
    assert.match(await report(), /the solution solves it/);
    await page.getByRole('button', { name: 'challenge.yaml' }).click();
    for (const [from, to, expected] of [
      ['node-a', 'node-b', /still fails: Two replicas/],
      ['node-b', 'node-a', /the solution solves it/],
      [/command: test[^]*?(?=\nhints)/, "command: 'true'", /already passes at the start/],
      ['hints:', 'hnits:', /line \d+[^]*hnits/],
    ]) {
      await replaceInFile(page, from, to);
      await page.keyboard.press('ControlOrMeta+Enter');
      assert.match(await report(), expected);
    }
    await page.reload();
    await ready(page);
    assert.match(await fileText(page), /hnits:/);
  },
);

for (const lesson of sample(['volumes', 'rollout', 'node-failure', 'pv-binding', 'reclaim'], 4)) {
  test(
    `${lesson} continues in the playground`,
    { url: `/page/en/${lesson}/` },
    async ({ page }) => {
      await unfoldFigures(page);
      const figure = page.locator(`#${lesson}`);
      for (let step = 0; step < 2; step++) await figure.locator('.suggested').first().click();
      const transcript = await figure.locator('.transcript').textContent();
      await page.getByRole('link', { name: 'in the playground' }).click();
      await page.waitForURL(/playground/);
      await ready(page);
      const [, command, table] = transcript.match(/\$ (.*)\n([^$]*)/);
      const firstCells = text =>
        text
          .trim()
          .split('\n')
          .map(row => row.split(/ +/, 3).join());
      assert.deepEqual(firstCells(await type(page, command)), firstCells(table));
      // `apply` also says "configured" for a patch that only removes defaults.
      if (lesson !== 'reclaim')
        assert.equal(await type(page, 'kubectl diff -f app.yaml; echo $?'), '0\n');
      assert.match(
        await type(page, 'kubectl apply -f app.yaml'),
        lesson === 'reclaim'
          ? /^persistentvolumeclaim\S+ created/
          : /^(Warning.*\n)*(\S+ (unchanged|configured)\n)+$/,
      );
    },
  );
}

for (const [slug, clicks, pod, directory] of [
  ['volumes', 8, 'web-3', 'data'],
  ['rollout', 1, 'deploy/web', 'data'],
  ['unreachable', 1, 'web-0', 'data'],
  ['pv-class', 2, 'web', 'data'],
  ['reclaim', 1, 'web', 'uploads'],
]) {
  test(
    `the playground has the file that ${slug} drew`,
    { url: pathOf(slug, 'ja'), reducedMotion: 'reduce' },
    async ({ page }) => {
      await unfoldFigures(page);
      const figure = page.locator(`#${slug}`);
      for (let step = 0; step < clicks; step++) await figure.locator('.suggested').first().click();
      const drawn = await figure
        .locator('.file')
        .first()
        .locator('[data-writer]')
        .allTextContents();
      await page.locator('[data-keeps-state]').click();
      await page.waitForURL(/playground/);
      await ready(page);
      const text = await type(page, `kubectl exec ${pod} -- cat /${directory}/orders.txt`);
      assert.ok(drawn.length > 0 && text.replaceAll('\n', '').endsWith(drawn.join('')), text);
    },
  );
}

for (const [lesson, scenario, challenge] of [
  ['late-binding', 'Late binding', 'Pause and resume an agent'],
  ['quorum', 'etcd in two sites', 'Which machines can be switched off?'],
  ['outage', 'etcd in two sites', 'Quorum, but no service'],
]) {
  test(
    `${lesson} ends with its challenge and its scenario`,
    { url: `/page/en/${lesson}/` },
    async ({ page }) => {
      await page.getByRole('link', { name: challenge }).waitFor();
      await page.getByRole('link', { name: 'Try it in the playground' }).click();
      await page.getByRole('heading', { name: scenario }).waitFor();
    },
  );
}

test('the switches act on sites, hypervisors and links', at('example'), async ({ page }) => {
  await click(page, 'course');
  await page.getByRole('link', { name: 'etcd in two sites' }).click();
  const toggle = name =>
    page
      .getByRole('switch', { name })
      .click()
      .then(() => settled(page));
  const leaderless = () =>
    page
      .locator('.machine', { hasText: 'no leader' })
      .evaluateAll(all => all.map(it => it.ariaLabel));
  for (const [domain, isolated, fromA, fromB] of [
    ['site-b', [], /created/, /Connection timed out/],
    ['site-a', ['cp-3'], /deadline exceeded/, /deadline exceeded/],
    ['hv-1', ['cp-3'], /deadline exceeded/, /deadline exceeded/],
    ['vpn', ['cp-3'], /created/, /deadline exceeded/],
  ]) {
    await toggle(domain);
    assert.deepEqual(await leaderless(), isolated);
    assert.match(await type(page, `kubectl create namespace a-${domain}`), fromA);
    assert.match(await type(page, `ssh site-b kubectl create namespace b-${domain}`), fromB);
    await assertAccessible(page);
    await toggle(domain);
  }
  await type(page, 'ssh site-b');
  assert.match(await page.locator('.area', { hasText: 'your shell' }).innerText(), /site-b/);
});

test(
  'the picture shows a late mount, and who cannot see it',
  at('late-binding'),
  async ({ page }) => {
    const bind = [
      'kubectl apply -f app.yaml',
      'kubectl apply -f claim.yaml',
      'sh bind.sh session-1',
    ];
    for (const line of bind) await type(page, line);
    assert.equal(await page.locator('.wires .connected').count(), 1);
    assert.match(await page.locator('.storage').innerText(), /hello from pool-/);
    await click(page, 'reset');
    await click(page, 'confirm-reset');
    await replaceInFile(page, 'HostToContainer', 'None');
    for (const line of bind) await type(page, line);
    assert.equal(await page.locator('.wires .blocked').count(), 1);
    assert.match(await page.locator('.slot', { hasText: 'session-1' }).innerText(), /does not see/);
  },
);

test(
  'an embed chooses a scenario',
  {
    url: host(
      'scenario.html',
      '<tsunagu-demo lesson="playground" scenario="quorum" lang="en"></tsunagu-demo>',
    ),
  },
  async ({ page }) => {
    assert.match(await type(page, 'etcdctl member list'), /started, cp-3/);
  },
);
