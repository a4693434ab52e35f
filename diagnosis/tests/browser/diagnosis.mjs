// Inputs and helpers for testing the diagnosis page in any browser.
import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { binaryPath, repoPath } from '../../../tests/browser/setup.mjs';

export const cliPath = binaryPath('tsunagu');

export const example = name =>
  readFileSync(repoPath(`diagnosis/page/src/panel/examples/${name}.txt`), 'utf8');

/** A single log line that matches the rule `nfs-client-missing`. */
export const knownError =
  'mount: wrong fs type, bad option, bad superblock on fileserver:/documents, missing codepage or helper program, or other error (for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program)';

/**
 * Returns every fixture in each form that a user might paste. A fixture consists of sections that
 * each start with a `%% NAME` line and contain the output of a command. A form is a list of the
 * sections to concatenate.
 */
export function cases() {
  const folder = repoPath('diagnosis/why/tests/fixtures');
  const forms = [
    ['get', 'describe-pod', 'describe-pvc', 'events'],
    ['describe-pod'],
    ['events'],
    ['yaml'],
    ['paste'],
  ];
  const files = ['recorded', 'reported'].flatMap(group =>
    readdirSync(`${folder}/${group}`).map(name => `${group}/${name}`),
  );
  return files
    .filter(name => name.endsWith('.txt'))
    .flatMap(name => {
      const parts = readFileSync(`${folder}/${name}`, 'utf8').split(/^%% (.*)\n/m);
      const section = key => (parts.includes(key) ? [parts[parts.indexOf(key) + 1]] : []);
      return forms
        .map(form => ({ name: `${name} ${form[0]}`, text: form.flatMap(section).join('\n') }))
        .filter(({ text }) => text.trim());
    });
}

/** Diagnoses `input` with the CLI and returns the result in the format of `readDiagnosis`. */
export function diagnoseWithCli(input, lang) {
  const { stdout, error } = spawnSync(cliPath, ['why', '--json', '--lang', lang], { input });
  if (error) throw error;
  const { diagnoses, next_steps: nextSteps } = JSON.parse(stdout);
  if (!diagnoses.length) return null;
  const [{ object, resolution, cause, rule, confirm, summary, outlook, evidence, fixes, finding }] =
    diagnoses;
  const isAboutManifests = finding || object === 'manifests';
  return {
    object,
    resolution,
    cause,
    ...(finding && { certainty: finding.certainty }),
    rule: finding?.rule ?? rule ?? diagnoses[0].reference,
    confirm: confirm ? [confirm.summary, confirm.command] : [],
    others: diagnoses.slice(1).map(item => `${item.object} ${item.finding?.rule ?? ''}`.trim()),
    verdict: isAboutManifests ? summary : `${summary} ${outlook}`,
    assumptions: isAboutManifests ? [outlook] : [],
    causes: evidence.filter(item => !item.background).map(item => item.summary),
    // The texts of each step in the order of the page, where risks precede what the reader acts on.
    fixes: inDisplayOrder(fixes).flatMap(fix =>
      fix.steps.flatMap(step => {
        const instruction = step.summary ?? fix.summary;
        const risks = step.risks.map(risk => risk.summary);
        const texts = step.command || step.yaml ? [instruction, ...risks] : [...risks, instruction];
        return texts.concat(step.command ?? [], step.yaml ?? []);
      }),
    ),
    nextSteps: nextSteps.map(item => item.command),
  };
}

/** Puts the fixes of the short answer first: the best one, and its conditional alternatives. */
function inDisplayOrder(fixes) {
  const isBrief = (fix, index) => index === 0 || fix.conditional;
  return [...fixes.filter(isBrief), ...fixes.filter((fix, index) => !isBrief(fix, index))];
}

/** Runs in the page. Enters `text`, if given, and returns the diagnosis once it is complete. */
export const readDiagnosis = async text => {
  if (text) {
    const field = document.querySelector('#why-field');
    field.value = text;
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
  }
  do await new Promise(resolve => setTimeout(resolve, 5));
  while (!document.querySelector('.why:not(.empty) [aria-busy="false"]'));
  const all = selector =>
    [...document.querySelectorAll(`.why :is(${selector})`)].map(item => item.textContent);
  const diagnosis = document.querySelector('.diagnosis');
  return (
    diagnosis && {
      ...diagnosis.dataset,
      rule: all('.rule-id code')[0] ?? null,
      confirm: all('.confirm p, .confirm code'),
      others: all('.objects button').slice(1),
      verdict: all('[data-role="verdict"]')[0],
      assumptions: all('.assumptions'),
      causes: [...document.querySelectorAll('.why .causes .number')]
        .sort((a, b) => a.textContent - b.textContent)
        .map(number => number.nextSibling.textContent),
      fixes: all('.fix :is(.instruction, .risk span, .command code)'),
      nextSteps: all('.next-steps code'),
    }
  );
};

/** Runs in the page or its worker. Tries every way of sending data to `url`. */
export const trySend = async url => {
  const settled = create =>
    new Promise(resolve =>
      Object.assign(create(), { onerror: resolve, onload: resolve, onopen: resolve }),
    );
  const element = (name, attributes) =>
    settled(() =>
      document.head.appendChild(Object.assign(document.createElement(name), attributes)),
    );
  await Promise.allSettled(
    [
      () => navigator.sendBeacon(url, 'secret'),
      () => fetch(url, { method: 'POST', body: 'secret', mode: 'no-cors' }),
      () => importScripts(url),
      () => settled(() => new WebSocket(url.replace('http', 'ws'))),
      () => element('img', { src: url }),
      () => element('script', { src: url }),
      () => element('link', { rel: 'stylesheet', href: url }),
    ].map(async attempt => attempt()),
  );
};

/**
 * Returns an input of `lines` lines: routine events, followed by the node-not-ready example. The
 * header, the blank line and the example take 17 of the lines.
 */
export const longInput = lines =>
  'LAST SEEN   TYPE     REASON    OBJECT   MESSAGE\n' +
  Array.from(
    { length: lines - 17 },
    (_, index) =>
      `${index % 59}m   Normal   Pulled   pod/shop-${index % 997}   Container image "example/shop:${index}" already present on machine\n`,
  ).join('') +
  `\n${example('node-not-ready')}`;

/** The options of a test that opens the diagnosis page on a desktop. */
export const why = {
  url: '/page/why.html',
  locale: 'en',
  viewport: { width: 1240, height: 900 },
  permissions: ['clipboard-read', 'clipboard-write'],
};

/** Pastes `text` through the clipboard, wherever the focus is, and returns the diagnosis. */
export async function paste(page, text) {
  await page.evaluate(text => navigator.clipboard.writeText(text), text);
  await page.keyboard.press('ControlOrMeta+V');
  return page.evaluate(readDiagnosis);
}
