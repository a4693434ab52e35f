// Nothing that is typed in the playground is lost.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { ready, site, test } from './harness.mjs';
import { host } from './setup.mjs';
import {
  SETTLED,
  TAINT,
  at,
  click,
  download,
  enterEditor,
  fileText,
  lastOutput,
  link,
  open,
  outcome,
  openEditor,
  prompt,
  replaceInFile,
  type,
} from './playground.mjs';

const embedded = {
  url: host('steps.html', '<tsunagu-demo state="v5.playground.example"></tsunagu-demo>'),
};
const transcript = page => page.locator(`${SETTLED} .output`).innerText();

async function typeInEditor(page, text) {
  await enterEditor(page);
  await page.keyboard.type(text);
}

async function reload(page) {
  await page.reload();
  await ready(page);
}

test('a reload keeps the draft, the prompt and the history', at('example'), async ({ page }) => {
  await type(page, 'kubectl cordon node-b');
  await page.keyboard.type('kubectl unc');
  await typeInEditor(page, '# draft');
  await reload(page);
  assert.match(await fileText(page), /# draft$/);
  assert.match(await transcript(page), /node-b cordoned/);
  assert.equal(await prompt(page).inputValue(), 'kubectl unc');
  await prompt(page).press('ArrowUp');
  assert.equal(await prompt(page).inputValue(), 'kubectl cordon node-b');
});

test('Back and Forward keep the draft of each challenge', at('dead-node'), async ({ page }) => {
  const original = await fileText(page);
  await open(page, 'A PVC stays Pending');
  await typeInEditor(page, '# draft');
  await page.goBack();
  await page.getByRole('heading', { name: 'A node is dead' }).waitFor();
  assert.equal(await fileText(page), original);
  await page.goForward();
  await page.getByRole('heading', { name: 'A PVC stays Pending' }).waitFor();
  assert.match(await fileText(page), /uploads[^]*# draft$/);
});

test(
  'a read-only command after a rewind keeps the edit and the future',
  at('example'),
  async ({ page }) => {
    await replaceInFile(page, 'replicas: 1', 'replicas: 2');
    await click(page, 'apply');
    await click(page, 'undo');
    assert.doesNotMatch(await type(page, 'kubectl get po'), /db-1/);
    assert.match(await fileText(page), /replicas: 2/);
    await reload(page);
    await click(page, 'redo');
    assert.match(await type(page, 'kubectl get po'), /db-1/);
  },
);

test('a challenge continues after a visit to another', at('pending-pvc'), async ({ page }) => {
  await type(page, 'kubectl delete pvc uploads');
  await typeInEditor(page, '# draft');
  await open(page, 'A rollout never finishes');
  assert.doesNotMatch((await transcript(page)) + (await fileText(page)), /uploads|draft/);
  await open(page, 'A PVC stays Pending');
  assert.match((await transcript(page)) + (await fileText(page)), /deleted[^]*# draft$/);
});

test(
  'a file that is too large stays, and the old one is not applied',
  at('example'),
  async ({ page }) => {
    await replaceInFile(page, /$/, '# comment\n'.repeat(7000));
    await click(page, 'apply');
    assert.match(await page.locator('.notices').innerText(), /app.yaml.*64,000 bytes/);
    assert.doesNotMatch(await transcript(page), /unchanged|configured/);
    await reload(page);
    assert.ok((await fileText(page)).length > 70_000);
    await openEditor(page);
    await click(page, 'revert');
    await click(page, 'apply');
    // kubectl sends a patch every time, because the volumeClaimTemplates omit their defaults.
    assert.match(await lastOutput(page), /db configured/);
  },
);

test('text that Revert has replaced can be restored', at('example'), async ({ page }) => {
  await replaceInFile(page, /$/, '# mine');
  await type(page, 'rm app.yaml');
  for (const [name, isMine] of [
    ['Revert', false],
    ['Restore my text', true],
    ['Revert', false],
  ]) {
    await page.getByRole('button', { name }).click();
    assert.equal((await fileText(page)).endsWith('# mine'), isMine, name);
  }
});

for (const [name, block] of Object.entries({
  full: () => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  },
  blocked: () =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('blocked', 'SecurityError');
      },
    }),
})) {
  const options = { ...at('pending-pvc'), setup: ({ page }) => page.addInitScript(block) };
  test(
    `${name} storage is reported, and the work lasts as long as the page`,
    options,
    async ({ page }) => {
      await type(page, 'kubectl cordon node-b');
      assert.match(await page.locator('.notices').innerText(), /blocked or full/);
      await open(page, 'Free play');
      await open(page, 'A PVC stays Pending');
      assert.match(await transcript(page), /node-b cordoned/);
    },
  );
}

test(
  'a link is made on request, and opening it overwrites nothing',
  at('example'),
  async ({ page }) => {
    await type(page, 'echo shared');
    await typeInEditor(page, '# shared');
    assert.match(page.url(), /example.html$/);
    await click(page, 'copy-link');
    await page.getByText('The link is copied').waitFor();
    const address = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(address, /#v6\.playground\.example~/);
    await type(page, 'echo mine');
    await page.goto(address);
    await page.getByText('You have opened a link').waitFor();
    assert.match(await fileText(page), /# shared$/);
    await type(page, 'echo continued');
    await reload(page);
    assert.match(await transcript(page), /^(?![^]*mine)[^]*shared[^]*continued/);
    await page.getByRole('link', { name: 'Return to it' }).click();
    await page.getByText('$ echo mine').waitFor();
    assert.doesNotMatch(await transcript(page), /continued/);
    await click(page, 'course');
    await page.locator('.saved li', { hasText: 'echo continued' }).getByRole('link').click();
    await page.getByText('$ echo continued').waitFor();
  },
);

test('a link with a Secret is copied only after a warning', at('example'), async ({ page }) => {
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await page.evaluate(() => navigator.clipboard.writeText('earlier'));
  await type(page, 'kubectl create secret generic db --from-literal password=x');
  await click(page, 'copy-link');
  await page.getByText('contains a Secret').waitFor();
  assert.equal(await clipboard(), 'earlier');
  await click(page, 'copy-anyway');
  await page.getByText('The link is copied').waitFor();
  assert.match(await clipboard(), /playground/);
});

test(
  'a hostile link injects nothing, and a bad one is refused',
  { url: link(["cat '<img src=x>'"]) },
  async ({ page }) => {
    assert.match(await transcript(page), /can't open '<img src=x>'/);
    await page.goto(site().url + link(Array(600).fill('ls')));
    await page.getByText('damaged or too large').waitFor();
    await type(page, 'echo kept');
    await reload(page);
    assert.match(await transcript(page), /kept/);
    const newer = `${site().url + link(['ls'], 99)}x`;
    await page.goto(newer);
    await page.getByText('newer version').waitFor();
    assert.equal(new URL(page.url()).hash, new URL(newer).hash);
  },
);

test('a save that cannot be read is kept, listed and exported', at('example'), async ({ page }) => {
  const [key, damaged] = ['tsunagu.playground.work.example', '{"drafts":{"a.yaml":{"text":"typed'];
  await page.evaluate(([key, value]) => (localStorage[key] = value), [key, damaged]);
  await reload(page);
  await page.getByText('This version cannot read').waitFor();
  await type(page, 'echo later');
  await reload(page);
  assert.match(await transcript(page), /later/);
  assert.equal(await page.evaluate(key => localStorage[key], key), damaged);

  await click(page, 'course');
  assert.match(await page.locator('.saved li').innerText(), /Free play\s+this version cannot read/);
  const file = JSON.parse(readFileSync(await download(page, 'Export'), 'utf8'));
  assert.equal(file['tsunagu.playground']['work.example'], damaged);
});

test('renamed files survive Reset', at('empty'), async ({ page }) => {
  for (const name of ['pvc', 'deploy']) {
    await click(page, 'new-file');
    await typeInEditor(page, `# the ${name}`);
    await type(page, `mv new-1.yaml ${name}.yaml`);
  }
  await click(page, 'reset');
  await click(page, 'confirm-reset');
  await reload(page);
  assert.match(await type(page, 'cat pvc.yaml deploy.yaml'), /# the pvc# the deploy/);
});

const twice =
  '<tsunagu-demo lesson="playground" lang="en" challenge="dead-node"></tsunagu-demo>'.repeat(2);
const twoEmbeds = {
  url: host('twice.html', twice),
  viewport: { width: 688, height: 1400 },
  reducedMotion: 'reduce',
  wait: false,
};

async function runIn(embed, line) {
  await embed.locator(SETTLED).waitFor();
  await prompt(embed).fill(line);
  await prompt(embed).press('Enter');
  await embed.locator(`${SETTLED} .output`).getByText(`$ ${line}`).waitFor({ state: 'attached' });
}

test('two embeds of one challenge continue each other', twoEmbeds, async ({ page }) => {
  const embeds = [0, 1].map(index => page.locator('tsunagu-demo').nth(index));
  await runIn(embeds[0], TAINT);
  await embeds[1].locator('[data-outcome="solved"]').waitFor();
  await runIn(embeds[1], 'echo second');
  await page.reload();
  for (const embed of embeds) {
    await embed.getByText('$ echo second').waitFor({ state: 'attached' });
    assert.equal(await outcome(embed), 'solved');
  }
});

test('an embed with a fixed challenge lists its other work', twoEmbeds, async ({ page }) => {
  const embed = page.locator('tsunagu-demo').first();
  await runIn(embed, 'echo mine');
  assert.equal(await embed.locator('[data-action="course"]').count(), 0);
  await page.evaluate(() => {
    localStorage['tsunagu.playground.work.dead-node@2'] = '{"line":"echo other"}';
  });
  await page.reload();
  await embed.locator(SETTLED).waitFor();
  await click(embed, 'course');
  await embed.getByRole('button', { name: '(2)' }).click();
  await embed.locator('.course').waitFor({ state: 'detached' });
  assert.equal(await prompt(embed).inputValue(), 'echo other');
});

test('a tab that becomes visible takes the work of another', at('example'), async ({ page }) => {
  await page.evaluate(() => {
    localStorage['tsunagu.playground.work.example'] = '{"line":"typed elsewhere"}';
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
  });
  assert.equal(await prompt(page).inputValue(), 'typed elsewhere');
});

test(
  'a diagnosis whose worker never answers ends, and the next one gets a new worker',
  {
    ...at('dead-node'),
    setup: async ({ page }) => {
      await page.addInitScript(() => {
        const wait = setTimeout;
        window.setTimeout = (callback, delay) => wait(callback, delay === 30_000 ? 0 : delay);
        window.workers = 0;
        window.Worker = class extends Worker {
          constructor(url) {
            super(url);
            // The first worker is the engine.
            if (window.workers++ > 0) this.postMessage = () => {};
          }
        };
      });
    },
  },
  async ({ page }) => {
    for (const count of [1, 2]) {
      await prompt(page).pressSequentially('kubectl why\n');
      await page
        .getByText('Run the command again')
        .nth(count - 1)
        .waitFor();
      assert.equal(await page.evaluate('workers'), count + 1);
    }
  },
);

test(
  'the host is told the state on the screen, not the commands that were not replayed',
  embedded,
  async ({ page }) => {
    await type(page, 'kubectl cordon node-b');
    await page.addInitScript(() => {
      const key = 'tsunagu.playground.work.example';
      localStorage[key] = JSON.stringify({ ...JSON.parse(localStorage[key]), steps: 'x' });
      addEventListener('tsunagu:step', event => (window.code = event.detail.state));
    });
    await reload(page);
    assert.equal(await page.evaluate('code'), 'v5.playground.example');
    await type(page, 'echo now');
    await page.goto(site().url + at(await page.evaluate('code')).url);
    assert.match(await transcript(page), /echo now/);
  },
);

test(
  'a host that writes the state back does not move the work elsewhere',
  embedded,
  async ({ page }) => {
    await page.evaluate(() =>
      addEventListener('tsunagu:step', it => it.target.setAttribute('state', it.detail.state)),
    );
    for (const line of ['echo one', 'echo two']) await type(page, line);
    await reload(page);
    assert.match(await transcript(page), /one[^]*two/);
  },
);

test('a second tab continues the work of the first', at('example'), async ({ page, context }) => {
  const other = await context.newPage();
  await other.goto(page.url());
  await ready(other);
  await type(other, 'echo one');
  await page.getByText('$ echo one').waitFor();
});

test('Reset warns first, and returns the focus', at('example'), async ({ page }) => {
  await type(page, 'kubectl cordon node-b');
  await click(page, 'reset');
  await page.getByText('only until you change something').waitFor();
  await page.locator('[data-action="close"]').press('Enter');
  assert.match(await transcript(page), /cordoned/);
  await page.keyboard.press('Enter');
  await page.locator('[data-action="reset"]:focus').waitFor();
  await click(page, 'confirm-reset');
  assert.doesNotMatch(await transcript(page), /cordoned/);
});
