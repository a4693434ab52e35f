// The <tsunagu-demo> custom element, which embeds a lesson in any page. See docs/embedding.md.
import init, { Mount } from './tsunagu_embed.js';
import { markup, style } from './prerendered.js';

const sheet = new CSSStyleSheet();
sheet.replaceSync(style);

const spareMounts = []; // unused mounts, kept for reuse

/** Loads a lesson when it approaches the viewport. */
const viewportObserver = new IntersectionObserver(
  entries => entries.filter(entry => entry.isIntersecting).forEach(entry => entry.target.start()),
  { rootMargin: '400px' },
);

class TsunaguDemo extends HTMLElement {
  static observedAttributes = ['lesson', 'lang', 'state', 'controls'];

  #root = this.shadowRoot ?? this.attachShadow({ mode: 'open' }); // may already exist as declarative shadow DOM
  #mount;
  #earlyClick; // the control that was clicked before the lesson was interactive

  constructor() {
    super();
    this.#root.adoptedStyleSheets = [sheet];
    this.#root.addEventListener('click', ({ target }) => {
      if (!this.#mount) this.#earlyClick = target.closest('button, input');
    });
    // Book themes bind single keys to page navigation, so keep those keys inside the lesson.
    this.#root.addEventListener('keydown', event => {
      const forHost =
        event.ctrlKey || event.metaKey || event.altKey || ['Escape', 'Tab'].includes(event.key);
      if (!forHost) event.stopPropagation();
    });
  }

  connectedCallback() {
    if (this.#mount) return; // the element was only moved
    if (!this.#root.childElementCount) this.#showPrerendered();
    viewportObserver.observe(this);
  }

  disconnectedCallback() {
    // Moving an element disconnects it and reconnects it immediately.
    queueMicrotask(() => {
      if (this.isConnected) return;
      viewportObserver.unobserve(this);
      this.#root.replaceChildren();
      if (!this.#mount) return;
      this.#mount.clear();
      spareMounts.push(this.#mount);
      this.#mount = undefined;
    });
  }

  attributeChangedCallback(name, oldValue, newValue) {
    if (oldValue === newValue) return;
    if (this.#mount) this.#showLesson();
    else if (oldValue !== null && this.isConnected) this.#showPrerendered();
  }

  async start() {
    viewportObserver.unobserve(this);
    try {
      await init();
    } catch (error) {
      return this.fail('loadFailed', error.message, () => this.start());
    }
    if (!this.isConnected || this.#mount) return;
    const controls = () => [...this.#root.querySelectorAll('button, input')];
    const earlyIndex = controls().indexOf(this.#earlyClick);
    this.#mount = spareMounts.pop() ?? new Mount(document.createElement('div'));
    this.#mount.node.translate = false; // page translators replace text nodes that Yew still references
    this.#showLesson();
    // Yew renders before the next paint, so replacing the prerendered markup is not visible.
    this.#root.replaceChildren(this.#mount.node);
    if (earlyIndex >= 0) setTimeout(() => controls()[earlyIndex]?.click());
  }

  get #attributes() {
    const lesson = this.getAttribute('lesson') ?? 'volumes';
    const link = location.hash.slice(1); // as written by the lesson's copy-link button
    return {
      lesson,
      lang: /^en\b/i.test(this.closest('[lang]')?.lang) ? 'en' : 'ja',
      state: this.getAttribute('state') ?? (link.split('.')[1] === lesson ? link : ''),
      full: this.getAttribute('controls') !== 'chapter',
    };
  }

  /** Shows the prerendered initial state, or the element's children if the lesson is unknown. */
  #showPrerendered() {
    const { lesson, lang } = this.#attributes;
    this.#root.innerHTML = markup[`${lesson}.${lang}`] ?? '<slot></slot>';
  }

  #showLesson() {
    this.#mount.show(this.#attributes, ({ type, ...detail }) => this.#emit(type, detail));
  }

  #emit(type, detail) {
    const event = new CustomEvent(`tsunagu:${type}`, {
      detail,
      bubbles: true,
      composed: true,
      cancelable: true,
    });
    const notCancelled = this.dispatchEvent(event);
    if (type === 'open' && notCancelled) this.setAttribute('lesson', detail.lesson);
  }

  /** Shows an error and a retry button below the current content. */
  fail(kind, reason, retry) {
    const { lesson, lang } = this.#attributes;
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
    this.#root.append(notice);
    this.#emit('error', { lesson, reason });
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
if (!customElements.get('tsunagu-demo')) customElements.define('tsunagu-demo', TsunaguDemo);
