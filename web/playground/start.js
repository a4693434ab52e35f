// Starts the playground on its page. The URL fragment names the challenge, or is a link.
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

async function start(script, wasm) {
  addEventListener('tsunagu:panic', reportFailure);
  const module = await load(script, wasm);
  const mount = new module.Mount(document.createElement('div'));
  // Page translators replace text nodes that Yew still references.
  mount.node.translate = false;
  const onEvent = ({ type }) => {
    if (type !== 'ready' || !container.inert) return;
    container.replaceChildren(mount.node);
    container.inert = false;
    const output = container.querySelector('.output');
    output.scrollTop = output.scrollHeight;
    // On a phone, the focus would open the keyboard over the task.
    if (matchMedia('(pointer: fine)').matches) container.querySelector('.prompt textarea')?.focus();
  };
  // The files of the worker and the editor are next to the playground's, and have the same version.
  const urls = [script, wasm].map(
    url => new URL(url.replace('playground', 'why-worker'), location),
  );
  const attributes = {
    lang,
    isPage: true,
    diagnose: question => diagnose(urls, question),
    loadEditor: () => import(script.replace('playground', 'editor')),
  };
  const show = () => mount.show({ ...attributes, state: location.hash.slice(1) }, onEvent);
  addEventListener('hashchange', show);
  show();
}
