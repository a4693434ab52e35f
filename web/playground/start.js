// Starts the playground on its page. It is inlined after `load.js`, `early-input.js` and `engine.js`.
const container = document.querySelector('#playground');
const emptyScreen = container.querySelector('template');
const { lang } = document.documentElement;

/** Runs in a worker, so that the diagnosis neither loads nor runs on the page's thread. */
function serveDiagnoses(script, wasm, lang) {
  let loading;
  onmessage = async ({ data, ports: [port] }) => {
    try {
      port.postMessage({ stage: 'loading' });
      if (typeof wasm_bindgen === 'undefined') importScripts(script);
      await (loading ??= wasm_bindgen({ module_or_path: wasm }));
      port.postMessage({ stage: 'running' });
      port.postMessage({ answer: wasm_bindgen.answer(data, lang) });
    } catch {
      loading = undefined;
      port.postMessage({});
    }
  };
}

const DIAGNOSIS_TIMEOUT_MS = 30_000;

let worker;
/** `urls` are those of the worker's script and module. */
function diagnose(urls, question) {
  const args = JSON.stringify([...urls, lang]);
  const source = new Blob([`(${serveDiagnoses})(...${args})`], { type: 'text/javascript' });
  const asked = (worker ??= new Worker(URL.createObjectURL(source)));
  const { port1, port2 } = new MessageChannel();
  asked.postMessage(question, [port2]);
  return new Promise(resolve => {
    // Nothing reports that a worker has ended, so the next question starts a new one.
    const giveUp = () => {
      asked.terminate();
      if (worker === asked) worker = undefined;
      resolve();
    };
    let timer = setTimeout(giveUp, DIAGNOSIS_TIMEOUT_MS);
    port1.onmessage = ({ data: { stage, answer } }) => {
      // A download may take any time.
      clearTimeout(timer);
      if (stage === 'running') timer = setTimeout(giveUp, DIAGNOSIS_TIMEOUT_MS);
      if (!stage) resolve(answer);
    };
  });
}

const fileName = () => location.pathname.split('/').at(-1);
// WebKit does not match `/(^index)?\.html$/`, which would do both at once.
const pageName = () =>
  fileName()
    .replace(/\.html$/, '')
    .replace(/^index$/, '');
/** The fragment is a link or the name of a challenge. Without one, the page names the challenge. */
const linked = () => location.hash.slice(1) || pageName();

/** Returns whether the prerendered challenge will open, and without the commands of a link. */
function isPrerendered() {
  try {
    const start = linked() || localStorage.getItem('tsunagu.playground.last') || 'intro';
    // A link starts with `v<version>.playground.<challenge>~<commands>`.
    const [challenge, commands] = start.split('~');
    return !commands && challenge.split('.').at(-1) === (pageName() || 'intro');
  } catch {
    return true; // storage is blocked
  }
}

/**
 * Records the input to the prerendered screen. Returns a function that replaces that screen with
 * the live one, and replays the input.
 */
function awaitPlayground() {
  let stopRecording;
  const startRecording = () => {
    // On a phone, the focus would open the keyboard over the task. In a short window, the prompt is
    // below the screen.
    if (matchMedia('(pointer: fine) and (height >= 33em)').matches)
      container.querySelector(PROMPT)?.focus();
    stopRecording = recordInput(container);
  };
  // The input so far goes with the screen that it was meant for.
  const showEmptyScreen = () => {
    container.replaceChildren(emptyScreen.content.cloneNode(true));
    startRecording();
  };
  if (isPrerendered()) startRecording();
  else showEmptyScreen();
  // The reader has followed a link to another challenge.
  addEventListener('popstate', showEmptyScreen);
  return live =>
    whenReleased(container, () => {
      if (live.parentNode) return;
      removeEventListener('popstate', showEmptyScreen);
      replacePlayground(container, live, stopRecording());
    });
}

async function start(script, wasm) {
  // After a panic the module is unusable until the page is reloaded.
  addEventListener('tsunagu:panic', () => offerRetry().then(() => location.reload()));
  const reveal = awaitPlayground();
  // The files of the workers and the editor are next to the playground's.
  const urls = name =>
    [script, wasm].map(url => new URL(url.replace('playground', name), location));
  const module = await load(script, wasm);
  const engine = urls('engine-worker');
  const download = () => downloadEngine(engine, module.engineSize, container);
  const mount = new module.Mount(document.createElement('div'));
  // Page translators replace text nodes that Yew still references.
  mount.node.translate = false;
  const onEvent = ({ type }) => {
    if (type === 'ready') reveal(mount.node);
    // The playground changes the address to that of the challenge's page.
    const translation = document.querySelector('.banner [data-control="lang"]');
    translation.href = new URL(`./${fileName()}`, translation.href);
  };
  const attributes = {
    lang,
    isPage: true,
    diagnose: question => diagnose(urls('why-worker'), question),
    startEngine: () => withRetry(engine[1], download).then(startEngine),
    introReplies: module.introReplies[lang],
    loadEditor: () => importScript(script.replace('playground', 'editor')),
  };
  const show = () => mount.show({ ...attributes, state: linked() }, onEvent);
  addEventListener('popstate', show);
  show();
}
