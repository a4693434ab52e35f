// The server renders the page. This script patches the DOM to match the latest rendering and leaves
// unchanged nodes alone, which preserves the focus, the selection and running animations.

const RECONNECT_DELAY_MS = 3000;
// The server answers a poll within four seconds, even if nothing has changed.
const MAX_SILENCE_MS = 8000;
const POLL_TIMEOUT_MS = 30_000;
const SLIDER_THROTTLE_MS = 120;
const COUNTDOWN_INTERVAL_MS = 250;

const page = document.querySelector('.watch');
const slider = page.querySelector('input[type=range]');
let abortController = new AbortController();
let receivedAt = performance.now();
let dragging = false;
let throttleTimer = null;

/** Updates `old` in place to equal `fresh`. Children are matched by id, or else by order. */
function patch(old, fresh) {
  if (old.isEqualNode(fresh) || (old === slider && (dragging || throttleTimer))) return;
  if (old.nodeType === Node.TEXT_NODE) {
    old.data = fresh.data;
    return;
  }

  for (const name of old.getAttributeNames()) {
    // Details that the reader has opened stay open.
    if (!fresh.hasAttribute(name) && name !== 'open') old.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  if (old === slider) slider.value = slider.defaultValue;

  const unused = [...old.childNodes];
  const children = [...fresh.childNodes].map(child => {
    const index = unused.findIndex(
      node => node.nodeName === child.nodeName && node.id === child.id,
    );
    if (index < 0) return child;
    patch(unused[index], child);
    return unused.splice(index, 1)[0];
  });
  for (const child of unused) child.remove();
  for (const [index, child] of children.entries()) {
    const current = old.childNodes[index] ?? null;
    if (current !== child) old.insertBefore(child, current);
  }
}

/** Shows that the page is no longer being updated. The next rendering undoes this. */
function showStopped() {
  page.querySelector('#stopped').hidden = false;
  page.dataset.live = 'false';
  const status = page.querySelector('[data-action="live"][aria-current]');
  if (status) status.textContent = page.dataset.offline;
}

/** Renders the view that the URL selects. If that is the live view, keeps it up to date. */
async function follow(onRendered = () => {}) {
  abortController.abort();
  abortController = new AbortController();
  const { signal } = abortController;
  const query = new URLSearchParams(location.search);
  page.ariaBusy = 'true';
  try {
    do {
      // Requests with `after` are long polls that wait for a version newer than that one. The first
      // request has no timeout, because it may run a long simulation.
      const timeout = query.has('after') ? [AbortSignal.timeout(POLL_TIMEOUT_MS)] : [];
      const response = await fetch(`?${query}`, { signal: AbortSignal.any([signal, ...timeout]) });
      const fresh = new DOMParser().parseFromString(await response.text(), 'text/html');
      patch(page, fresh.querySelector('.watch'));
      document.title = fresh.title;
      receivedAt = performance.now();
      if (!query.has('after')) onRendered();
      query.set('after', page.dataset.version);
    } while (page.dataset.follows === 'true');
  } catch {
    if (signal.aborted) return;
    showStopped();
    page.ariaBusy = 'false';
    setTimeout(() => {
      if (!signal.aborted) follow();
    }, RECONNECT_DELAY_MS);
  }
}

page.addEventListener('click', async event => {
  const link = event.target.closest('a[href^="?"]');
  if (link && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    history.pushState(null, '', link.href);
    let scrollTarget = null;
    if ('scrollToTop' in link.dataset) scrollTarget = '.banner';
    else if (link.closest('#nodes')) scrollTarget = '.node.open';
    follow(() => {
      if (link.isConnected) link.focus({ preventScroll: true });
      if (scrollTarget) page.querySelector(scrollTarget)?.scrollIntoView({ block: 'nearest' });
    });
  }
  const copy = event.target.closest('[data-action="copy-command"]');
  if (copy) {
    await navigator.clipboard.writeText(copy.previousElementSibling.textContent);
    copy.ariaLabel = copy.dataset.note = page.dataset.copied;
  }
});

slider.addEventListener('input', () => {
  // Throttle requests, because one drag fires hundreds of events.
  throttleTimer ??= setTimeout(() => {
    throttleTimer = null;
    const query = new URLSearchParams(location.search);
    query.delete('what_if');
    query.set('at', Number(slider.dataset.from) + 1000 * slider.valueAsNumber);
    if (slider.value === slider.max) query.delete('at');
    history.replaceState(null, '', `?${query}`);
    follow();
  }, SLIDER_THROTTLE_MS);
});
slider.addEventListener('pointerdown', () => (dragging = true));
for (const end of ['pointerup', 'pointercancel']) addEventListener(end, () => (dragging = false));
addEventListener('popstate', () => follow());

// If the server is suspended or a tunnel stalls, the request hangs instead of failing, so also
// check how long ago the last response arrived.
setInterval(() => {
  const isSilent = performance.now() - receivedAt > MAX_SILENCE_MS;
  if (isSilent && page.dataset.follows === 'true' && page.querySelector('#stopped').hidden) {
    showStopped();
  }
}, COUNTDOWN_INTERVAL_MS);

// Counts down the recovery time of each object between updates.
setInterval(() => {
  if (page.dataset.live !== 'true') return;
  for (const clock of page.querySelectorAll('[data-seconds]')) {
    const remaining = Math.max(
      0,
      clock.dataset.seconds - Math.floor((performance.now() - receivedAt) / 1000),
    );
    clock.textContent = `${Math.floor(remaining / 60)}:${String(remaining % 60).padStart(2, '0')}`;
  }
}, COUNTDOWN_INTERVAL_MS);

if (page.dataset.follows === 'true') follow();
