// Loads the embed from the origin in `?from=…`, as a book would embed a page from another site.
const frame = document.querySelector('#tsunagu');
const params = new URLSearchParams(location.search);

addEventListener('message', ({ source, data }) => {
  if (source === frame.contentWindow && data?.source === 'tsunagu')
    frame.style.height = `${data.height}px`;
});
frame.src = `${params.get('from')}/tsunagu/index.html?${params}`;
