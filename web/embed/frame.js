// Shows one figure in an iframe (index.html?lesson=volumes&lang=ja) and reports its height to the
// parent page.
import './tsunagu.js?assets-HASH';

const demo = document.createElement('tsunagu-demo');
// Anybody can write the URL, and another attribute such as `onclick` would run their script.
const ATTRIBUTES = ['lesson', 'challenge', 'scenario', 'lang', 'theme', 'state', 'controls'];
for (const [name, value] of new URLSearchParams(location.search))
  if (ATTRIBUTES.includes(name)) demo.setAttribute(name, value);
document.body.style.margin = demo.style.margin = 0;
// The font of the parent page does not reach into a frame.
document.body.style.fontFamily = 'system-ui, sans-serif';
document.body.append(demo);

new ResizeObserver(() => {
  parent.postMessage(
    { source: 'tsunagu', height: Math.ceil(demo.getBoundingClientRect().height) },
    '*',
  );
}).observe(demo);
