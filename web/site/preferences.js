// Runs before the first paint. Takes the language and theme from the URL (`?lang=en&theme=dark`),
// then from the saved preference, then from the browser settings. Also saves the header's choices,
// and whether the reader wants to see kubectl and YAML.
{
  const root = document.documentElement;
  const params = new URLSearchParams(location.search);
  // Both functions ignore the error that is thrown if storage is blocked.
  const saved = name => {
    try {
      return params.get(name) ?? localStorage.getItem(`tsunagu.${name}`);
    } catch {}
  };
  const save = (name, value) => {
    try {
      localStorage.setItem(`tsunagu.${name}`, value);
    } catch {}
    // A value in the URL would override the saved one after a reload.
    const url = new URL(location);
    url.searchParams.delete(name);
    history.replaceState(null, '', url);
  };

  const browserLang = navigator.languages
    .map(tag => tag.slice(0, 2))
    .find(tag => ['ja', 'en'].includes(tag));
  // As in `Lang::from_tag`, any primary subtag other than `en` selects Japanese.
  const lang = /^en(-|$)/i.test(saved('lang') ?? browserLang ?? 'en') ? 'en' : 'ja';
  // Only the diagnosis page and the root of the site have no language in their path.
  if ('anyLang' in root.dataset) root.lang = lang;
  if ('root' in root.dataset && lang !== root.lang)
    location.replace(`${lang}/${location.search}${location.hash}`);

  const themes = ['auto', 'light', 'dark'];
  root.dataset.theme = themes.find(theme => theme === saved('theme')) ?? 'auto';

  const panels = () => [...document.querySelectorAll('.figure .terminal')];
  if (saved('terminal') === 'open') {
    // Each panel opens as soon as it is parsed, so that nothing shifts.
    const parser = new MutationObserver(() => panels().forEach(panel => (panel.open = true)));
    parser.observe(root, { childList: true, subtree: true });
    addEventListener('DOMContentLoaded', () => parser.disconnect());
  }

  const onClick = event => {
    const { target } = event;
    // Following this link would replace the state in the fragment.
    if (target.matches('.banner .skip')) {
      event.preventDefault();
      const main = target.closest('.page').querySelector('main');
      main.tabIndex = -1;
      main.focus();
    }
    if (target.matches('.figure .terminal > summary')) {
      const open = !target.parentElement.open;
      save('terminal', open ? 'open' : 'closed');
      // A change to the panels above would move this one.
      for (const panel of panels().slice(panels().indexOf(target.parentElement) + 1))
        panel.open = open;
    }
    const control = target.closest('.banner [data-control]');
    if (control?.dataset.control === 'theme') {
      root.dataset.theme = themes[(themes.indexOf(root.dataset.theme) + 1) % themes.length];
      save('theme', root.dataset.theme);
    } else if (control) {
      save('lang', control.lang);
      // The fragment holds the state of the figures.
      if (control.href) control.hash = location.hash;
    }
  };
  addEventListener('click', onClick, { capture: true });
}
