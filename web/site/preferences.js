// Runs before the first paint. Takes the language and theme from the URL (`?lang=en&theme=dark`),
// then from the saved preference, then from the browser settings.
{
  const root = document.documentElement;
  const params = new URLSearchParams(location.search);
  const saved = name => {
    try {
      return localStorage.getItem(`tsunagu.${name}`);
    } catch {
      return null; // storage is blocked
    }
  };
  const browserLang = navigator.languages
    .map(tag => tag.slice(0, 2))
    .find(tag => ['ja', 'en'].includes(tag));
  const tag = params.get('lang') ?? saved('lang') ?? browserLang ?? 'en';
  // As in `Lang::from_tag`, any primary subtag other than `en` selects Japanese.
  const lang = /^en(-|$)/i.test(tag) ? 'en' : 'ja';
  // The error reference has a separate page for each language, so those pages keep their `lang`.
  if (!('fixedLang' in root.dataset)) root.lang = lang;
  root.dataset.theme = params.get('theme') ?? saved('theme') ?? 'auto';
  // If the URL selects another route, set a flag so that the CSS hides the prerendered front page.
  if (location.hash || params.has('lesson')) root.dataset.deepLink = '';
}
