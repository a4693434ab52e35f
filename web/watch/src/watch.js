// The server renders the page. This script patches the DOM to match the latest rendering and leaves
// unchanged nodes alone, which preserves the focus, the selection and running animations.

const page = document.querySelector(".watch");
const slider = page.querySelector("input[type=range]");
let following = new AbortController();
let received = performance.now();
let dragging = false;
let scrubbing = null;

/** Updates `old` in place to equal `fresh`. Children are matched by id, or else by order. */
function patch(old, fresh) {
  if (old.isEqualNode(fresh) || (old === slider && (dragging || scrubbing))) return;
  if (old.nodeType === Node.TEXT_NODE) return void (old.data = fresh.data);
  for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  if (old === slider) slider.value = slider.defaultValue;
  const unused = [...old.childNodes];
  const children = [...fresh.childNodes].map((child) => {
    const index = unused.findIndex((node) => node.nodeName === child.nodeName && node.id === child.id);
    if (index < 0) return child;
    patch(unused[index], child);
    return unused.splice(index, 1)[0];
  });
  unused.forEach((child) => child.remove());
  children.forEach((child, index) => old.childNodes[index] === child || old.insertBefore(child, old.childNodes[index] ?? null));
}

/** Renders the view that the URL selects. If that is the live view, keeps it up to date. */
async function follow(onRendered = () => {}) {
  following.abort();
  const { signal } = (following = new AbortController());
  const query = new URLSearchParams(location.search);
  page.ariaBusy = "true";
  try {
    do {
      const response = await fetch(`?${query}`, { signal });
      const fresh = new DOMParser().parseFromString(await response.text(), "text/html");
      patch(page, fresh.querySelector(".watch"));
      document.title = fresh.title;
      received = performance.now();
      if (!query.has("after")) onRendered();
      query.set("after", page.dataset.version);
    } while (page.dataset.follows === "true");
  } catch {
    if (signal.aborted) return;
    page.querySelector("#stopped").hidden = false;
    page.dataset.live = page.ariaBusy = "false";
    setTimeout(() => signal.aborted || follow(), 3000);
  }
}

page.addEventListener("click", async (event) => {
  const link = event.target.closest('a[href^="?"]');
  if (link && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    history.pushState(null, "", link.href);
    const scrollTarget = "top" in link.dataset ? ".banner" : link.closest("#nodes") ? ".node.open" : null;
    follow(() => {
      if (link.isConnected) link.focus({ preventScroll: true });
      if (scrollTarget) page.querySelector(scrollTarget)?.scrollIntoView({ block: "nearest" });
    });
  }
  const copy = event.target.closest('[data-action="copy-command"]');
  if (copy) {
    await navigator.clipboard.writeText(copy.previousElementSibling.textContent);
    copy.ariaLabel = copy.dataset.note = page.dataset.copied;
  }
});

slider.addEventListener("input", () => {
  // Throttle requests, because one drag fires hundreds of events.
  scrubbing ??= setTimeout(() => {
    scrubbing = null;
    const query = new URLSearchParams(location.search);
    query.delete("what_if");
    query.set("at", Number(slider.dataset.from) + 1000 * slider.valueAsNumber);
    if (slider.value === slider.max) query.delete("at");
    history.replaceState(null, "", `?${query}`);
    follow();
  }, 120);
});
slider.addEventListener("pointerdown", () => (dragging = true));
for (const end of ["pointerup", "pointercancel"]) addEventListener(end, () => (dragging = false));
addEventListener("popstate", () => follow());

setInterval(() => {
  if (page.dataset.live !== "true") return;
  for (const clock of page.querySelectorAll("[data-seconds]")) {
    const remaining = Math.max(0, clock.dataset.seconds - Math.floor((performance.now() - received) / 1000));
    clock.textContent = `${Math.floor(remaining / 60)}:${String(remaining % 60).padStart(2, "0")}`;
  }
}, 250);

if (page.dataset.follows === "true") follow();
