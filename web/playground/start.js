// Starts the playground on its page. It is inlined after `early-input.js` and `engine.js`.
const container = document.querySelector('#playground');
const { lang } = document.documentElement;

/** Runs in a worker, so that the diagnosis neither loads nor runs on the page's thread. */
function serveDiagnoses(script, wasm, lang) {
  let loading;
  onmessage = async ({ data, ports: [port] }) => {
    try {
      if (typeof wasm_bindgen === 'undefined') importScripts(script);
      await (loading ??= wasm_bindgen({ module_or_path: wasm }));
      port.postMessage(wasm_bindgen.answer(data, lang));
    } catch {
      loading = undefined;
      port.postMessage(undefined);
    }
  };
}

let worker;
/** `urls` are those of the worker's script and module. */
function diagnose(urls, question) {
  const args = JSON.stringify([...urls, lang]);
  const source = new Blob([`(${serveDiagnoses})(...${args})`], { type: 'text/javascript' });
  worker ??= new Worker(URL.createObjectURL(source));
  const { port1, port2 } = new MessageChannel();
  worker.postMessage(question, [port2]);
  return new Promise(resolve => (port1.onmessage = ({ data }) => resolve(data)));
}

const fileName = () => location.pathname.split('/').at(-1);
const pageName = () => fileName().replace(/(^index)?\.html$/, '');
/** The fragment is a link or the name of a challenge. Without one, the page names the challenge. */
const linked = () => location.hash.slice(1) || pageName();

/** Returns whether the challenge that will open is the one that is prerendered. */
function isPrerendered() {
  try {
    const start = linked() || localStorage.getItem('tsunagu.playground.last') || 'intro';
    return start.split(/[.~]/).includes(pageName() || 'intro');
  } catch {
    return true; // storage is blocked
  }
}

async function start(script, wasm) {
  addEventListener('tsunagu:panic', reportFailure);
  if (!isPrerendered()) container.replaceChildren(container.querySelector('template').content);
  // On a phone, the focus would open the keyboard over the task.
  if (matchMedia('(pointer: fine)').matches) container.querySelector('.prompt textarea')?.focus();
  const module = await load(script, wasm);
  const mount = new module.Mount(document.createElement('div'));
  // Page translators replace text nodes that Yew still references.
  mount.node.translate = false;
  const onEvent = ({ type }) => {
    if (type === 'ready' && !mount.node.parentNode) replacePlayground(container, mount.node);
    // The playground changes the address to that of the challenge's page.
    const translation = document.querySelector('.banner [data-control="lang"]');
    translation.href = new URL(`./${fileName()}`, translation.href);
  };
  // The files of the workers and the editor are next to the playground's, and have the same version.
  const urls = name =>
    [script, wasm].map(url => new URL(url.replace('playground', name), location));
  const attributes = {
    lang,
    isPage: true,
    diagnose: question => diagnose(urls('why-worker'), question),
    startEngine: () => startEngine(urls('engine-worker')),
    loadEditor: () => import(script.replace('playground', 'editor')),
  };
  const show = () => mount.show({ ...attributes, state: linked() }, onEvent);
  addEventListener('popstate', show);
  show();
}
