// Starts the figures of a page. It is inlined after `early-input.js`, whose functions it uses.
// `src/island.rs` describes the URL fragment.

/** @type {(hash: string) => string[]} Returns the permalink codes in a fragment. */
const codesIn = hash =>
  hash
    .slice(1)
    .split('&')
    .filter(part => part.includes('.'));

/** Returns the figure whose permalink code is last in the fragment. */
function linkedFigure() {
  const slug = codesIn(location.hash).at(-1)?.split('.')[1];
  if (slug === undefined) return;
  const figures = [...document.querySelectorAll('.figure')];
  return figures.find(figure => figure.id === slug) ?? figures[0];
}

function showLinkedFigure() {
  if (!linkedFigure()) return;
  const last = location.hash.split('&').at(-1);
  const section = [...document.querySelectorAll('[id]')].find(({ id }) => encodeURI(id) === last);
  const target = section ?? linkedFigure();
  target.focus({ preventScroll: true });
  target.scrollIntoView();
}

/** Keeps the states of the other figures in the URL when a link within the page is followed. */
function keepStatesAcrossLinks() {
  // The front page has several addresses, and its link to itself must not load another one.
  for (const link of document.querySelectorAll('.banner a[href*="#"]'))
    if (document.getElementById(link.hash.slice(1))) link.href = link.hash;
  let followed;
  addEventListener('click', ({ target }) => (followed = target.closest('a')?.href));
  addEventListener('hashchange', ({ oldURL, newURL }) => {
    if (newURL !== followed) return;
    followed = undefined;
    const target = location.hash.slice(1);
    const others = codesIn(new URL(oldURL).hash).filter(
      code => code.split('.')[1] !== target.split('.')[1],
    );
    history.replaceState(null, '', `#${[...others, target].join('&')}`);
  });
}

/** Records the input to a prerendered figure, and replaces it when its island has rendered. */
function awaitIsland(figure) {
  const stopRecording = recordInput(figure);
  const hadOpenPanel = figure.matches(':has(.terminal[open])');
  const prepareIfLinked = () => {
    if (!location.hash.includes(`.${figure.id}.`)) return;
    figure.closest('.appendix')?.setAttribute('open', '');
    stopRecording().length = 0;
    showPlaceholder(figure);
  };
  prepareIfLinked();
  addEventListener('hashchange', prepareIfLinked);
  figure.addEventListener('rendered', ({ detail: island }) => {
    whenReleased(figure, () => {
      island.querySelector('.terminal')?.toggleAttribute('open', hadOpenPanel);
      replaceFigure(figure, island, stopRecording());
      figure.dataset.ready = '';
    });
  });
}

/**
 * Keeps the page from getting shorter when a figure is clicked. At the end of the page, the browser
 * would scroll, and move the control away from under the pointer.
 */
function keepPageHeight({ target }) {
  const root = document.documentElement;
  root.style.minHeight = target.closest('.figure') ? `${root.offsetHeight}px` : '';
}

/** Shows the marks of the challenges that the playground has recorded as solved. */
function showProgress() {
  try {
    for (const mark of document.querySelectorAll('[data-challenge]')) {
      const key = `tsunagu.playground.solved.${mark.dataset.challenge}`;
      mark.classList.toggle('shown', localStorage.getItem(key) !== null);
    }
  } catch {} // storage is blocked
}

async function start(script, wasm) {
  keepStatesAcrossLinks();
  showProgress();
  addEventListener('pageshow', showProgress);
  document.querySelectorAll('.figure').forEach(awaitIsland);
  addEventListener('click', keepPageHeight, { capture: true });
  const playground = document.querySelector('[data-keeps-state]');
  for (const type of ['pointerdown', 'focus', 'click']) {
    playground?.addEventListener(type, () => {
      const figure = linkedFigure() ?? document.getElementById(playground.dataset.keepsState);
      playground.hash = figure.querySelector('[data-permalink]').dataset.permalink;
    });
  }
  // After a reload or the back button, the browser restores the position itself.
  if (performance.getEntriesByType('navigation')[0]?.type === 'navigate') showLinkedFigure();
  addEventListener('hashchange', showLinkedFigure);
  await load(script, wasm);
  for (const { dataset } of document.querySelectorAll('[data-module]'))
    await load(...[script, wasm].map(url => url.replace(/site-[a-z-]+/, `site-${dataset.module}`)));
}
