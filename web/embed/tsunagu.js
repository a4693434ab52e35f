// The <tsunagu-demo> custom element, which embeds a figure in any page. See docs/embedding.md.
// The generator points each relative path in this file to the directory of the same build.
import {
  recordInput,
  replaceFigure,
  replacePlayground,
  showPlaceholder,
  whenReleased,
} from './early-input.js';
import { figures, sharedStyle } from './figures.js';
import {
  challengeOf,
  currentLink,
  demos,
  figureOf,
  fragmentOf,
  isToCustomChallenge,
  nameOfCopy,
  withState,
} from './links.js';
import { reloadIfRedeployed } from './redeploy.js';
import { followBackground } from './scheme.js';

/**
 * The WebAssembly modules and their CSS. The paths are literals so that bundlers can find them.
 *
 * A `Mount` is a DOM node in which Yew renders a figure. Destroying one leaks its listeners, so
 * unused ones are kept in `spareMounts` and reused.
 */
const bundles = {
  chapter: {
    import: () => import('./chapter.js'),
    importStyle: () => import('./styles/chapter.js'),
    wasm: new URL('./chapter_bg.wasm', import.meta.url),
    spareMounts: [],
  },
  cluster: {
    import: () => import('./cluster.js'),
    importStyle: () => import('./styles/cluster.js'),
    wasm: new URL('./cluster_bg.wasm', import.meta.url),
    spareMounts: [],
  },
  outage: {
    import: () => import('./outage.js'),
    importStyle: () => import('./styles/outage.js'),
    wasm: new URL('./outage_bg.wasm', import.meta.url),
    spareMounts: [],
  },
  'sandbox-quorum': {
    import: () => import('./sandbox-quorum.js'),
    importStyle: () => import('./styles/sandbox-quorum.js'),
    wasm: new URL('./sandbox-quorum_bg.wasm', import.meta.url),
    spareMounts: [],
  },
  playground: {
    import: () => import('./playground.js'),
    importStyle: () => import('./styles/playground.js'),
    importEngine: () => import('./engine.js'),
    wasm: new URL('./playground_bg.wasm', import.meta.url),
    spareMounts: [],
  },
};

const loadEditor = () => import('./editor.js');
const engineUrls = [
  new URL('./engine-worker.js', import.meta.url),
  new URL('./engine-worker_bg.wasm', import.meta.url),
];

/** The `StartOf` of `links.js`, as far as it is known. */
const startOf = challenge => bundles.playground.module?.startOf(challenge) ?? challenge;

/** Returns the code in `state`. An author may have pasted the number of an element with it. */
const stateOf = demo => demo.getAttribute('state')?.split('&')[0];

/** Downloads and instantiates a bundle once, and returns its exports. A failure can be retried. */
async function load(bundle) {
  // Both downloads start at once, which saves a round trip.
  bundle.loading ??= Promise.all([bundle.import(), fetch(bundle.wasm)]).then(
    async ([module, response]) => {
      await module.default({ module_or_path: response });
      return (bundle.module = module);
    },
  );
  try {
    return await bundle.loading;
  } catch (error) {
    bundle.loading = undefined;
    throw error;
  }
}

/** The `CSSStyleSheet` for each string of CSS, shared by all elements. */
const sheets = new Map();

function sheetOf(style) {
  if (!sheets.has(style)) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(style);
    sheets.set(style, sheet);
  }
  return sheets.get(style);
}

/** Loads a figure when it approaches the viewport. */
const viewportObserver = new IntersectionObserver(
  entries => entries.filter(entry => entry.isIntersecting).forEach(entry => entry.target.start()),
  { rootMargin: '400px' },
);

/** Scrolls to the element that the link in the URL is for. Does nothing in an iframe. */
async function scrollToLinkedDemo() {
  // If this download fails, the element reports that when it comes into view.
  if (isToCustomChallenge(location.hash.slice(1))) await load(bundles.playground).catch(() => {});
  if (window === top) currentLink(startOf).demo?.scrollIntoView();
}

class TsunaguDemo extends HTMLElement {
  static observedAttributes = ['lesson', 'lang', 'state', 'controls', 'challenge', 'scenario'];

  // The shadow root may already exist as declarative shadow DOM.
  #root = this.shadowRoot ?? this.attachShadow({ mode: 'open' });
  #mount;
  #mountedBundle;
  #connection; // aborted when the element is disconnected
  #link; // the last link in the host page's URL that was for this element: its `code` and `hash`
  #state; // the `state` attribute, without the changes that only repeat a step event
  #shownState; // the permalink in the last step event
  #stopRecording; // set while the prerendered markup accepts input

  constructor() {
    super();
    // Documentation sites bind single keys to page navigation, so keep those keys in the figure.
    this.#root.addEventListener('keydown', event => {
      const isHostKey =
        event.ctrlKey || event.metaKey || event.altKey || ['Escape', 'Tab'].includes(event.key);
      if (!isHostKey) event.stopPropagation();
    });
  }

  connectedCallback() {
    this.#connection?.abort();
    const { signal } = (this.#connection = new AbortController());
    demos.add(this);
    addEventListener('hashchange', () => this.#openLink(), { signal });
    if (!this.#mount) this.#prepare(); // otherwise the element was only moved
    followBackground(this, this.#root, signal);
  }

  disconnectedCallback() {
    // Moving an element disconnects it and reconnects it immediately.
    queueMicrotask(() => {
      if (this.isConnected) return;
      viewportObserver.unobserve(this);
      demos.delete(this);
      this.#connection.abort();
      // If it is added again, a figure resumes from a repeated step, and the playground from its
      // saved work.
      if (this.#bundle !== bundles.playground) this.#state = stateOf(this);
      this.#root.replaceChildren();
      this.#unmount();
    });
  }

  /** Shows the prerendered markup, until the element approaches the viewport. */
  #prepare() {
    this.#link = undefined;
    if (this.#root.querySelector('.prerendered')) this.#updateRecording();
    else this.#reset();
    viewportObserver.observe(this);
    // Which element a link is for depends on the others, which may still be connecting.
    queueMicrotask(() => this.#openLink());
    // Wait a frame for the host's router, and scroll only if the page is still at the top.
    if (figureOf(location.hash)) requestAnimationFrame(() => scrollY === 0 && scrollToLinkedDemo());
  }

  attributeChangedCallback(name, oldValue, newValue) {
    if (oldValue === newValue) return;
    // A link is for one figure and one challenge.
    if (['lesson', 'challenge', 'scenario'].includes(name)) this.#link = undefined;
    if (name === 'state') {
      // A host may copy each step's permalink into `state`, which must not restart the figure.
      if (this.#mount && newValue === this.#shownState) return;
      this.#takeState();
    }
    if (!this.#mount) {
      if (!this.isConnected) return;
      // Upgrading an element reports each of its attributes as added, and must keep its markup.
      if (oldValue === null) return this.#updateRecording();
      if (name === 'lang' || name === 'controls') this.#loadPrerendered();
      else this.#reset();
      viewportObserver.observe(this); // the previous download may have failed
    } else if (this.#bundle === this.#mountedBundle) {
      this.#showFigure();
    } else {
      // The new figure is in another bundle, so start over as a newly connected element.
      this.#unmount();
      this.#root.replaceChildren();
      this.#prepare();
    }
  }

  /** Reads the `state` attribute. It overrides an earlier link, and a later link overrides it. */
  #takeState() {
    this.#state = stateOf(this);
    this.#link = undefined;
    if (this.#state) withState.add(this);
    else withState.delete(this);
  }

  /** Loads the WebAssembly and replaces the prerendered markup with the interactive figure. */
  async start() {
    viewportObserver.unobserve(this);
    const bundle = this.#bundle;
    let module, style;
    try {
      [module, { style }] = await Promise.all([
        load(bundle),
        bundle.importStyle(),
        bundle.importEngine?.(),
      ]);
    } catch (error) {
      await this.#offerRetry(error, bundle.wasm);
      return this.start();
    }
    if (!this.isConnected || this.#mount) return;
    if (bundle !== this.#bundle) return this.start(); // an attribute changed during the download

    this.#openLink(); // one to a custom challenge can be recognized only now
    this.#adopt(sharedStyle, style);
    this.#mountedBundle = bundle;
    this.#mount = bundle.spareMounts.pop() ?? new module.Mount(document.createElement('div'));
    // Page translators replace text nodes that Yew still references.
    this.#mount.node.translate = false;
    this.#showFigure();
  }

  /** Resolves to a new worker for the playground. */
  #startEngine = async () => {
    const { downloadEngine, startEngine } = await bundles.playground.importEngine();
    let files;
    try {
      files = await downloadEngine(engineUrls, bundles.playground.module.engineSize, this.#root);
    } catch (error) {
      await this.#offerRetry(error, engineUrls[1]);
      return this.#startEngine();
    }
    return startEngine(files);
  };

  /**
   * Reports that the download of `url` has failed. Resolves when the reader wants to try again, or
   * comes back to the page. WebKit cancels the downloads of a page that is being left.
   */
  async #offerRetry(error, url) {
    await new Promise(resolve => {
      const button = this.fail('loadFailed', error.message, resolve);
      const onShow = ({ persisted }) => persisted && button.isConnected && button.click();
      addEventListener('pageshow', onShow, { signal: this.#connection.signal });
    });
    await reloadIfRedeployed(url, import.meta.url);
  }

  /** Makes these strings of CSS the style sheets of the shadow root. */
  #adopt(...styles) {
    this.#root.adoptedStyleSheets = styles.map(sheetOf);
  }

  /** Replaces the prerendered markup. Doing so before Yew has finished would shift the layout. */
  #reveal() {
    if (!this.#mount || this.#mount.node.parentNode) return;
    const replace = this.#bundle === bundles.playground ? replacePlayground : replaceFigure;
    const notices = this.#root.querySelectorAll(':host > .notice');
    replace(this.#root, this.#mount.node, this.#takeInput());
    // The introduction works although the engine has failed to download.
    if (this.#bundle === bundles.playground) this.#root.append(...notices);
  }

  /** Records the input to the prerendered markup, unless a permalink will replace its state. */
  #updateRecording(earlierInput) {
    if (this.#attributes.state && this.#bundle !== bundles.playground) {
      this.#takeInput();
      showPlaceholder(this.#root);
    } else {
      this.#stopRecording ??= recordInput(this.#root, earlierInput);
    }
  }

  /** Stops recording, and returns the input to the prerendered markup. */
  #takeInput() {
    const input = this.#stopRecording?.() ?? [];
    this.#stopRecording = undefined;
    return input;
  }

  /** Opens the link in the page's URL, if it is for this element. */
  #openLink() {
    const { code, demo } = currentLink(startOf);
    if (demo !== this) return;
    // Another element has taken the link if this one was not on the page yet.
    for (const other of demos) {
      const isUnused = [undefined, code].includes(other.#shownState);
      if (other !== this && other.#link?.hash === location.hash && isUnused) other.#showLink();
    }
    this.#showLink({ code, hash: location.hash });
  }

  #showLink(link) {
    this.#link = link;
    if (this.#mount) this.#showFigure();
    else this.#updateRecording();
  }

  #unmount() {
    if (!this.#mount) return;
    this.#mount.clear();
    this.#mountedBundle.spareMounts.push(this.#mount);
    this.#mount = undefined;
  }

  /** The entry of `figures` to show, if there is one. A permalink overrides the `lesson` attribute. */
  get #figure() {
    const { lesson, state } = this.#attributes;
    if (lesson === 'playground') return figures.get(lesson);
    return figures.get(figureOf(state)) ?? figures.get(lesson);
  }

  /** The bundle that contains the figure. For an unknown figure, `chapter` shows the error. */
  get #bundle() {
    return bundles[this.#figure?.bundle ?? 'chapter'];
  }

  get #attributes() {
    const lang = /^en\b/i.test(this.closest('[lang]')?.lang) ? 'en' : 'ja';
    return {
      // The `lesson` attribute takes the name of a figure.
      lesson: this.getAttribute('lesson') ?? 'volumes',
      lang,
      state: this.#link?.code ?? this.#state ?? '',
      challenge: challengeOf(this),
      loadEditor,
      startEngine: this.#startEngine,
      introReplies: bundles.playground.module?.introReplies[lang],
      // Whether to show the undo, redo and permalink controls, and to use the standard terms.
      full: this.getAttribute('controls') !== 'chapter',
    };
  }

  /** Shows the element's children, until the prerendered markup of its figure has loaded. */
  #reset() {
    this.#adopt(sharedStyle);
    this.#root.innerHTML = '<slot></slot>';
    this.#takeInput(); // it was meant for the previous markup
    this.#loadPrerendered();
  }

  /** Replaces the children or the prerendered markup with the markup for the current attributes. */
  async #loadPrerendered() {
    const figure = this.#figure;
    if (!figure) return;
    let markup, style;
    try {
      [{ markup }, { style }] = await Promise.all([
        figure.importMarkup(),
        this.#bundle.importStyle(),
      ]);
    } catch {
      return; // `start` needs no markup, and reports its own failed downloads
    }
    const outdated = this.#root.querySelector('slot, .prerendered');
    if (!outdated) return;
    if (figure !== this.#figure) return this.#loadPrerendered(); // it changed during the download
    const input = this.#takeInput();
    this.#adopt(sharedStyle, style);
    // WebKit refuses to set the `outerHTML` of a shadow root's child.
    outdated.replaceWith(new Range().createContextualFragment(markup(this.#attributes)));
    this.#updateRecording(input);
  }

  #showFigure() {
    this.#shownState = undefined;
    const onEvent = ({ type, ...detail }) => {
      whenReleased(this.#root, () => {
        if (type === 'ready') this.#reveal();
        if (type === 'step') this.#shownState = detail.state;
        this.#emit(type, detail);
      });
    };
    const attributes = { ...this.#attributes, copy: nameOfCopy(this) };
    this.#mount.show(attributes, onEvent, code => fragmentOf(this, code, startOf));
  }

  #emit(type, detail) {
    this.dispatchEvent(
      new CustomEvent(`tsunagu:${type}`, { detail, bubbles: true, composed: true }),
    );
  }

  /** Shows an error and a retry button below the current content. Returns the button. */
  fail(kind, reason, retry) {
    const { lesson: figure, lang } = this.#attributes;
    const notice = document.createElement('p');
    const button = document.createElement('button');
    notice.className = 'notice';
    notice.role = 'alert';
    notice.append(`${texts[lang][kind]}: ${reason} `, button);
    button.type = 'button';
    button.textContent = texts[lang].retry;
    button.addEventListener('click', () => {
      notice.remove();
      retry();
    });
    this.#root.querySelector(':host > .notice')?.remove();
    this.#root.append(notice);
    this.#emit('error', { lesson: figure, reason });
    return button;
  }
}

const texts = {
  ja: { loadFailed: 'デモを読み込めなかった', stopped: 'デモが止まった', retry: 'もう一度試す' },
  en: {
    loadFailed: 'The demo could not be loaded',
    stopped: 'The demo has stopped',
    retry: 'Try again',
  },
};

// After a panic the wasm module is unusable until the page is reloaded.
addEventListener('tsunagu:panic', ({ detail }) => {
  for (const demo of document.querySelectorAll('tsunagu-demo'))
    demo.fail('stopped', detail, () => location.reload());
});

// A page may include this script more than once.
if (!customElements.get('tsunagu-demo')) {
  // `base.css` measures the browser's font size with this. A shadow root's CSS cannot register it.
  CSS.registerProperty?.({
    name: '--tsunagu-browser-font-size',
    syntax: '<length>',
    inherits: true,
    initialValue: '16px',
  });
  addEventListener('hashchange', scrollToLinkedDemo);
  customElements.define('tsunagu-demo', TsunaguDemo);
}
