// The controls of the error reference. Its pages are complete without this script. It runs before
// the body is parsed, so that it misses no click.

addEventListener('click', async ({ target }) => {
  const button = target.closest('[data-action="copy-command"]');
  if (!button) return;
  const command = button.previousElementSibling;
  try {
    await navigator.clipboard.writeText(command.textContent);
    button.ariaLabel = button.dataset.note = document.body.dataset.copied;
  } catch {
    // The clipboard is unavailable, so the reader has to copy the text.
    getSelection().selectAllChildren(command);
  }
});

/**
 * Whether a row contains every word of the query, or the query is an error message that matches one
 * of the row's patterns. In a pattern, `…` stands for any text.
 */
function matches(row, query) {
  const { keywords, patterns } = row.dataset;
  const text = `${row.textContent} ${keywords} ${patterns}`.normalize('NFKC').toLowerCase();
  return (
    query.split(' ').every(word => text.includes(word)) ||
    patterns.split('\n').some(pattern => pattern.split('…').every(part => query.includes(part)))
  );
}

/** Shows the rules of the selected driver that match the text filter. */
function applyFilters(filters) {
  // NFKC turns the full-width letters of a Japanese input method into ASCII.
  const { value } = filters.querySelector('input');
  const query = value.normalize('NFKC').toLowerCase().replace(/\\+"/g, '"').replace(/\s+/g, ' ');
  const driver = filters.querySelector('select').value;
  document.querySelector('.common').hidden = Boolean(query.trim() || driver);
  for (const section of document.querySelectorAll('.index section')) {
    const isSelected = !driver || driver === section.id;
    for (const row of section.querySelectorAll('li')) {
      row.hidden = !(isSelected && matches(row, query));
    }
    section.hidden = !section.querySelector('li:not([hidden])');
  }
  const shown = document.querySelectorAll('.index section li:not([hidden])');
  filters.querySelector('[role="status"] span').textContent = shown.length;
}

addEventListener('DOMContentLoaded', () => {
  const filters = document.querySelector('.filters');
  if (!filters) return;
  const apply = () => applyFilters(filters);
  filters.addEventListener('input', apply);
  // The reader may have used the filters while the list was still arriving, and after the back
  // button, the browser restores them without an `input` event.
  addEventListener('pageshow', () => setTimeout(apply));
});
