// What is pasted in the tests of the page for a stuck pod, and how its answer is read off. For any browser.
import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { at, program } from './ground.mjs';

export const example = name => readFileSync(at(`web/src/why/examples/${name}.txt`), 'utf8');

/** Every recorded case in each form that a person may have of it (crates/diagnose/tests/cases/README.md). */
export function cases() {
  const folder = at('crates/diagnose/tests/cases');
  const forms = [['get', 'describe-pod', 'describe-pvc', 'events'], ['describe-pod'], ['events'], ['yaml'], ['paste']];
  return readdirSync(folder).filter(name => name.endsWith('.txt')).flatMap(name => {
    const parts = readFileSync(`${folder}/${name}`, 'utf8').split(/^%% (.*)\n/m);
    const section = key => (parts.includes(key) ? [parts[parts.indexOf(key) + 1]] : []);
    return forms.map(form => ({ name: `${name} ${form[0]}`, text: form.flatMap(section).join('\n') })).filter(({ text }) => text.trim());
  });
}

/** Builds the command line; gives what it answers to a text, in the form of `shown`. */
export function commandLine() {
  const executable = program();
  return (input, lang) => {
    const { answers, ask } = JSON.parse(spawnSync(executable, ['why', '--json', '--lang', lang], { input }).stdout);
    if (!answers.length) return null;
    const [{ object, ends, cause, sentence, outlook, because, ways }] = answers;
    return {
      object, ends, cause,
      others: answers.slice(1).map(one => one.object),
      verdict: `${sentence} ${outlook}`,
      because: because.map(one => one.sentence),
      ways: ways.flatMap(way => [way.sentence, way.risk ?? [], way.commands].flat()),
      ask: ask.map(one => one.command),
    };
  };
}

/** In the page: puts a text in the field, if one is given, and reads the answer when it stands. */
export const shown = async text => {
  if (text) {
    const field = document.querySelector('#why-field');
    field.value = text;
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
  }
  // On a busy machine Yew puts off its work to a timer: the old answer may stand for some turns before it is marked as old.
  for (let quiet = 0; quiet < 8; ) {
    await new Promise(done => setTimeout(done));
    quiet = document.querySelector('.why:not(.empty) [aria-busy="false"]') ? quiet + 1 : 0;
  }
  const all = selector => [...document.querySelectorAll(`.why :is(${selector})`)].map(one => one.textContent);
  const answer = document.querySelector('.answer');
  return answer && {
    ...answer.dataset,
    others: all('.objects button').slice(1),
    verdict: all('[data-role="verdict"]')[0],
    because: all('.causes .number + span'),
    ways: all('.ways > li > strong, .risk span, .ways code'),
    ask: all('.asks code'),
  };
};

/** In the page or its worker: tries each way to send something to an address. */
export const send = async url => {
  const fails = make => new Promise(done => Object.assign(make(), { onerror: done, onload: done, onopen: done }));
  const element = (name, attributes) => fails(() => document.head.appendChild(Object.assign(document.createElement(name), attributes)));
  await Promise.allSettled([
    () => navigator.sendBeacon(url, 'secret'),
    () => fetch(url, { method: 'POST', body: 'secret', mode: 'no-cors' }),
    () => importScripts(url),
    () => fails(() => new WebSocket(url.replace('http', 'ws'))),
    () => element('img', { src: url }),
    () => element('script', { src: url }),
    () => element('link', { rel: 'stylesheet', href: url }),
  ].map(async way => way()));
};

/** So many lines of a busy cluster's events, and then a node that died. */
export const long = lines =>
  'LAST SEEN   TYPE     REASON    OBJECT   MESSAGE\n' +
  Array.from({ length: lines - 17 }, (_, at) => `${at % 59}m   Normal   Pulled   pod/shop-${at % 997}   Container image "example/shop:${at}" already present on machine\n`).join('') +
  `\n${example('dead-node')}`;
