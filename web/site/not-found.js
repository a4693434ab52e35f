// The script of `404.html` in a site that was built without knowing its own URL.
//
// A host serves that page at any missing address, so a relative link would lead anywhere. The root
// of the site is the nearest directory above that address that really has a `404.html`.

async function findRoot() {
  let directory = new URL('./', location);
  while (directory.pathname !== '/') {
    const response = await fetch(new URL('404.html', directory), { method: 'HEAD' });
    if (response.ok) break;
    directory = new URL('../', directory);
  }
  return directory;
}

const root = await findRoot();
for (const link of document.querySelectorAll('a[href^="/"]'))
  link.href = root + link.getAttribute('href').slice(1);
